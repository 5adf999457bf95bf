#pragma once
// Inside models/serdes: what is needed of Protobuf's descriptors to read a message, without the library that made them.

#include "models/serdes/schema.h"

#include <map>
#include <string>
#include <vector>

namespace models::serdes {

struct ProtobufField {
    enum class Type {
        Double,
        Float,
        Int,
        Uint,
        Sint,
        Fixed32,
        Fixed64,
        Sfixed32,
        Sfixed64,
        Bool,
        String,
        Bytes,
        Enum,
        Message,
        Group
    };
    int number = 0;
    Type type = Type::Int;
    bool isInt32 = false; ///< of Int and Uint: the upper half of what was written does not count
    bool repeated = false;
    bool packed = false;   ///< its writers put all values of it into one field
    bool map = false;      ///< `message` is the type of its entries
    bool presence = false; ///< when it is not there it is not set; else it has its default
    bool required = false;
    int message = -1; ///< a type of the schema
    int enumeration = -1;
    int oneof = -1;
    std::string name, jsonName;
    std::string label; ///< "int64", "shop.Address"
    Leaf preset;       ///< its default; the text is `presetText`
    std::string presetText;
};

struct ProtobufMessage {
    enum class Shape {
        Plain,
        Transparent, ///< its one field stands for it: wrappers, Struct, Value, ListValue
        Timestamp,
        Duration,
        Decimal, ///< confluent.type.Decimal, or Debezium's VariableScaleDecimal
        Any,
        Unknown, ///< of an import that is missing: read by its numbers
    } shape = Shape::Plain;
    std::string name;
    std::vector<ProtobufField> fields;         ///< as they are declared
    std::vector<std::pair<int, int>> byNumber; ///< number and place in `fields`, rising
    int oneofs = 0;
    int unscaledNumber = 1, scaleNumber = 3;     ///< the field numbers of a Decimal
    [[nodiscard]] int fieldOf(int number) const; ///< -1 = there is none
};

struct ProtobufEnum {
    std::map<int, std::string> names;
};

/// The types of a file and of all that it imports.
struct ProtobufTypes {
    std::vector<ProtobufMessage> messages;
    std::vector<ProtobufEnum> enums;
    std::map<std::string, int, std::less<>> byName;
    /// Paths of message indexes to types, as the file has them; and as those count who also count the entries of maps.
    std::map<std::vector<int>, int> byIndexes, byAllIndexes;
    std::vector<int> sorted;    ///< the file's own messages by full name
    int first = -1;             ///< what is meant where nothing is named
    bool isFirstChosen = false; ///< the user named `first`
};

class ProtobufSchema : public Schema {
public:
    ProtobufSchema(QString name, ProtobufTypes types)
        : Schema(SchemaKind::Protobuf, std::move(name))
        , m_types(std::move(types)) {}
    [[nodiscard]] Fault walk(const Payload& payload, Sink& sink) const override;
    [[nodiscard]] QStringList types() const override;
    [[nodiscard]] const ProtobufTypes& all() const { return m_types; }
    /// The same as walk; `type` is the message that it was read as; `unusual` is set if its indexes only fit
    /// in another way than Confluent's Java serializer writes them.
    [[nodiscard]] Fault find(const Payload& payload, Sink& sink, int* type, bool* unusual = nullptr) const;

private:
    const ProtobufTypes m_types;
};

/// A message of a known type. `unknownFields`: fields that it does not have, or has otherwise: the type is another one,
/// or older than the message.
Fault walkProtobuf(const ProtobufTypes& types, int type, std::string_view bytes, qsizetype begin, Sink& sink,
                   int* unknownFields);

/// A message that nobody knows the schema of: fields by their numbers, texts and messages within it as well as they can
/// be told apart.
Fault walkBareProtobuf(std::string_view bytes, qsizetype begin, Sink& sink);

} // namespace models::serdes
