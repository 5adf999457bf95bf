#pragma once
// The JSON that a schema takes, described alike for Avro, Protobuf and JSON Schema. It guides samples, completion and
// test data. It is an approximation: only Encoder decides whether a value fits. Values; any thread.

#include "models/serdes/json_value.h"
#include "models/serdes/schema.h"

#include <functional>
#include <optional>

namespace models::serdes {

struct OutlineField {
    std::string name;
    int type = 0;
    bool isRequired = true;
    int oneof = -1; ///< Fields with the same number exclude each other.
};

struct OutlineType {
    enum class Kind {
        Any,
        Opaque, ///< Samsa cannot make up a value, as for a Protobuf Any.
        Null,
        Bool,
        Integer,
        Number,
        Text,
        Bytes, ///< As base64.
        Uuid,
        Date,
        Time,
        Timestamp,
        Duration,
        Enum,
        Record,
        List,
        Map,
        Choice,
    };
    static constexpr int kEndless = 1 << 20;

    Kind kind = Kind::Any;
    std::string label = {};                ///< "shop.Order", "long, timestamp-millis"
    std::vector<OutlineField> fields = {}; ///< Of a Record.
    std::vector<JsonValue> symbols = {};   ///< Of an Enum.
    std::vector<JsonValue> examples = {};  ///< What the schema's author suggests.
    std::vector<int> branches = {};        ///< Of a Choice; of a List, the types of its first elements.
    int items = -1;                        ///< Of a List or a Map.
    int keys = -1;                         ///< Of a Map; -1 for any text.

    // Numbers. The bounds are included.
    std::optional<double> minimum = {}, maximum = {};
    double multipleOf = 0;
    int scale = -1; ///< The digits after the point; -1 if the schema does not say.

    // The length of a Text, of Bytes, or of a List or a Map.
    qint64 lengthMin = 0;
    std::optional<qint64> lengthMax = {};
    bool hasUniqueItems = false;

    std::string pattern = {}; ///< Of a Text, in ECMA-262's syntax.
    /// Of a Text, JSON Schema's "format". Of a Timestamp, "local" if it has no zone. Of a Time, "zoned" if it has one.
    /// Of a Duration, "seconds" if it is written as "3.5s".
    std::string format = {};

    /// How many levels its smallest value has; kEndless if every value would contain another one of its kind.
    int height = kEndless;

    [[nodiscard]] const OutlineField* field(std::string_view name) const;
};

/// The types are a flat list, so that a recursive type is an index.
struct Outline {
    std::vector<OutlineType> types;
    int root = 0;

    [[nodiscard]] const OutlineType& at(int index) const { return types[static_cast<std::size_t>(index)]; }
    /// The type itself, or for a Choice all that it can be. It is empty for -1.
    [[nodiscard]] std::vector<int> alternatives(int index) const;
    /// The only alternative besides null; -1 if there are several or none.
    [[nodiscard]] int soleAlternative(int index) const;
    /// The type of a member, or of an element by its index as text; -1 if it is not known. `parent` may be null; its
    /// other members tell the records of a Choice apart.
    [[nodiscard]] int typeOfChild(int index, std::string_view step, const JsonValue* parent) const;
    /// Sets each type's height. The functions below call it.
    void measure();
};

/// `message` is the index of a Protobuf message type, and is ignored for other schemas.
Outline outlineOf(const Schema& schema, int message);
/// `resolve` returns the document at an address, or null.
Outline outlineOfJsonSchema(const JsonValue& document,
                            const std::function<const JsonValue*(const std::string& address)>& resolve);

/// Reads text that a person or a file gives for a whole key or value. It is JSON, but where the schema takes text, the
/// quotes may be left out. If `mayBeQuoted` is false, quotes are then part of the text. `problem` receives the reason
/// why it is not JSON.
std::optional<JsonValue> readForOutline(const QByteArray& text, const Outline& outline, bool mayBeQuoted,
                                        QString* problem);
/// Converts the members of a table's row, which are all text, to the types of their fields. An empty cell becomes null
/// or is left out where the field does not take text.
void convertCells(JsonValue& row, const Outline& outline);

} // namespace models::serdes
