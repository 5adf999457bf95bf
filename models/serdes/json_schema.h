#pragma once
// JSON Schema: messages are read without it, and new and edited ones are checked against it.

#include "models/serdes/json_value.h"
#include "models/serdes/outline.h"
#include "models/serdes/schema.h"

#include <mutex>

namespace models::serdes {

/// The outcome of a check, in translated sentences. Both are empty only if the whole schema was applied and is met.
struct SchemaCheck {
    QString fault = {};                              ///< names the first field that is wrong, and what it must be
    QString unchecked = {};                          ///< says what could not be checked, and why
    ValueFault::Kind kind = ValueFault::Kind::Wrong; ///< of `fault`
    std::vector<std::string> location = {};          ///< of `fault`, as in ValueFault
};

class JsonSchema : public Schema {
public:
    JsonSchema(const QString& name, QByteArray text, QList<SchemaText> references)
        : Schema(SchemaKind::Json, name)
        , m_text(std::move(text))
        , m_references(std::move(references)) {}
    [[nodiscard]] Fault walk(const Payload& payload, Sink&) const override {
        return {Fault::Kind::Unknown, payload.begin};
    } // JSON is read as JSON

    /// Checks `value`. If it is an edit of `original`, the faults that `original` already had do not count.
    [[nodiscard]] SchemaCheck check(const JsonValue& value, const JsonValue* original = nullptr) const;
    [[nodiscard]] Outline outline() const;
    [[nodiscard]] const QByteArray& text() const { return m_text; }
    [[nodiscard]] const QList<SchemaText>& references() const { return m_references; }

private:
    struct Compiled;
    [[nodiscard]] const Compiled& compiled() const; ///< the first check compiles the schema
    const QByteArray m_text;
    const QList<SchemaText> m_references;
    mutable std::once_flag m_compileOnce;
    mutable std::shared_ptr<const Compiled> m_compiled;
};

/// `references` are the only other documents that its "$ref" can name; nothing is fetched.
std::shared_ptr<Schema> jsonSchema(const QByteArray& text, const QList<SchemaText>& references);

} // namespace models::serdes
