#pragma once
// What a registry needs of a schema, whatever its language: is it one, is it the same as another, and who can read
// whose data. Immutable; any thread.

#include "embedded-broker/base/error.h"

#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace app::registry {

/// A schema that another one refers to by `name`.
struct NamedText {
    std::string name;
    std::string text;
};

class Schema {
public:
    virtual ~Schema() = default;
    /// As it is kept and handed out.
    [[nodiscard]] const std::string& text() const { return m_text; }
    /// Two schemas that mean the same have the same, however they are written.
    [[nodiscard]] const std::string& identity() const { return m_identity; }
    /// Like identity(), but also the same for schemas that differ only in an order that has no meaning: of JSON keys,
    /// of Protobuf fields. For Avro it includes the references, so it does not matter whether they are written out.
    [[nodiscard]] virtual std::string normalized() const = 0;
    /// Why a reader with this schema cannot read what was written with `writer`, a sentence each. Empty: it can.
    [[nodiscard]] virtual std::vector<std::string> cannotRead(const Schema& writer) const = 0;
    /// The same under compatibilityPolicy=LENIENT, which matters only to JSON Schema.
    [[nodiscard]] virtual std::vector<std::string> cannotReadLeniently(const Schema& writer) const {
        return cannotRead(writer);
    }
    /// "serialized": Protobuf's descriptor in base64, for clients that have no parser. Any other name: text().
    [[nodiscard]] virtual std::string formatted(std::string_view format) const {
        (void)format;
        return m_text;
    }

protected:
    std::string m_text;
    std::string m_identity;
};
using SchemaPointer = std::shared_ptr<const Schema>;

inline constexpr std::size_t kReasonsMax = 50;

/// Brackets within brackets, beyond what any schema has: what writes JSON goes down with it and would have no ground.
bool isTooDeep(std::string_view json);

/// InvalidArgument: what is wrong with it. `isNew`: defaults are checked, too; older registries did not.
broker::Result<SchemaPointer> parseAvro(const std::string& text, const std::vector<NamedText>& references, bool isNew);
broker::Result<SchemaPointer> parseProtobuf(const std::string& text, const std::vector<NamedText>& references);
broker::Result<SchemaPointer> parseJson(const std::string& text, const std::vector<NamedText>& references);
/// `type`: AVRO, PROTOBUF or JSON. InvalidArgument for any other.
broker::Result<SchemaPointer> parseSchema(const std::string& type, const std::string& text,
                                          const std::vector<NamedText>& references, bool isNew = false);

} // namespace app::registry
