#pragma once
// A decoded value that can be changed: numbers keep every digit, members their order, and what came from a message
// knows its bytes there.

#include "models/serdes/json_text.h"

#include <QString>
#include <string>
#include <utility>
#include <vector>

namespace models::serdes {

struct JsonValue {
    enum class Kind { Null, Bool, Number, Text, Object, Array } kind = Kind::Null;
    std::string name = {}; ///< of a member
    bool truth = false;
    std::string text = {};                  ///< the digits of a number, or a text as it is meant; UTF-8
    std::vector<JsonValue> children = {};   ///< members or elements
    qsizetype begin = -1, end = -1;         ///< [begin, end) of the message; -1 = it did not come from one
    qsizetype nameBegin = -1, nameEnd = -1; ///< of JSON: the member's name with its quotes
    bool isDefault = false;                 ///< the message leaves it out: see Spot

    [[nodiscard]] bool isGroup() const { return kind == Kind::Object || kind == Kind::Array; }
    [[nodiscard]] const JsonValue* find(std::string_view member) const; ///< the last one of that name; null = none
    [[nodiscard]] JsonValue* find(std::string_view member) {
        return const_cast<JsonValue*>(std::as_const(*this).find(member));
    }
    /// A member by its name, or an element by its index as text; null = none.
    [[nodiscard]] const JsonValue* child(std::string_view step) const;
    [[nodiscard]] JsonValue* child(std::string_view step) {
        return const_cast<JsonValue*>(std::as_const(*this).child(step));
    }
    static JsonValue number(std::string digits) { return {.kind = Kind::Number, .text = std::move(digits)}; }
    static JsonValue string(std::string text) { return {.kind = Kind::Text, .text = std::move(text)}; }
    static JsonValue object(std::vector<JsonValue> members) {
        return {.kind = Kind::Object, .children = std::move(members)};
    }
    JsonValue named(std::string member) && {
        name = std::move(member);
        return std::move(*this);
    }
};

/// Why a value does not fit a schema.
struct ValueFault {
    enum class Kind { Wrong, Missing, Unknown };
    Kind kind = Kind::Wrong;
    std::vector<std::string> location = {}; ///< The names and indexes that lead to the value, from the root.
    QString text = {};                      ///< A translated sentence that names the field.
};

/// The same JSON, wherever it came from. Names of elements and of the values themselves do not count.
bool same(const JsonValue& a, const JsonValue& b);

/// False: it is not one JSON value; `problem` says where. `offset` is added to all places.
bool readJson(const QByteArray& bytes, JsonValue* value, QString* problem = nullptr, qsizetype offset = 0);

void appendJson(std::string& to, const JsonValue& value, JsonWriter::Style style = JsonWriter::Style::Line);

/// Keeps all that a decoder tells.
class ValueSink final : public Sink {
public:
    explicit ValueSink(JsonValue* root)
        : m_root(root) {}
    bool field(std::string_view name) override;
    bool element(std::size_t index) override;
    void open(bool object, const ValueSpan& spot) override;
    void close(qsizetype end) override;
    void leaf(const Leaf& leaf, const ValueSpan& spot) override;
    void restart() override;

private:
    JsonValue* next(const ValueSpan& spot);
    JsonValue* m_root;
    std::vector<JsonValue*> m_path; ///< the open groups: a parent only grows while no child is open
    std::string m_name;
};

} // namespace models::serdes
