#pragma once
// Inside models/masking: one rewriter for each family of formats.
//
// Those for Avro, Protobuf and JSON make one pass over the bytes. They copy what no rule reaches, and they meet every
// occurrence of a field, including those that a decoder would pass over. The others go through serdes::Editable.

#include "models/masking/substitutes.h"
#include "models/serdes/editable.h"

namespace models::serdes {
class AvroSchema;
struct ProtobufTypes;
} // namespace models::serdes

namespace models::masking {

class SchemaGuide;

/// Why a key or a value cannot be masked.
enum class Obstacle {
    None,
    Damaged,
    UnknownFields, ///< Protobuf fields that the schema lacks may hold what a rule names.
    Embedded,      ///< A rule leads into a text or bytes that have fields of their own.
    Invalid,       ///< The schema does not allow the masked value.
};

struct Rewrite {
    RuleTree& rules;
    Substitutes& substitutes;
    std::string& to; ///< It gets all of the masked key or value. After an obstacle its content means nothing.
};

/// The bytes before `begin` are the framing, which is copied.
Obstacle maskAvro(const serdes::AvroSchema& schema, std::string_view bytes, qsizetype begin, const Rewrite& rewrite);
Obstacle maskProtobuf(const serdes::ProtobufTypes& types, int type, std::string_view bytes, qsizetype begin,
                      const Rewrite& rewrite);
/// It checks the syntax itself, and knows no schema.
Obstacle maskJson(std::string_view bytes, qsizetype begin, const Rewrite& rewrite);

/// A field's text or bytes with the JSON inside masked by the rules at `node`. It is empty if the field holds no JSON,
/// or if that cannot be masked.
std::optional<std::string> maskInside(std::string_view field, RuleNode& node, const Rewrite& rewrite);

/// Connect's converter also reads envelopes that are indented, begin with the payload or have a null schema.
bool hasConnectSchema(const serdes::JsonValue& root);

/// What a JsonValue does not tell about a message.
struct TreeHints {
    const SchemaGuide* guide = nullptr; ///< Its JSON Schema.
    bool isConnectEnvelope = false;
    bool isUuid = false;
    std::vector<qsizetype> binaryValues = {}; ///< Where the values that are shown as base64 begin, in rising order.
    std::vector<qsizetype> timestamps = {};   ///< The same for timestamps.
};
Obstacle maskTree(const serdes::Editable& message, const TreeHints& hints, const Rewrite& rewrite);

} // namespace models::masking
