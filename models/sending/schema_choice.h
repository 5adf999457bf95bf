#pragma once
// The schema with which keys or values are to be written, and what becomes of the IDs that they have. Values.

#include "models/serdes/id_placement.h"

#include <QStringList>

class QJsonObject;

namespace models::sending {

struct SchemaChoice {
    QString subject = {}; ///< Empty for the topic's own subject.
    int version = -1;     ///< -1 for the latest.
    QString message = {}; ///< The Protobuf message type. If empty, it is the one that the topic uses, or the first.
    std::optional<serdes::IdPlacement> placement = {}; ///< If empty, it is the one that the topic uses.
    bool operator==(const SchemaChoice&) const = default;
};

/// What happens to the schema IDs in the messages.
enum class SchemaIds {
    Check, ///< They stay, and the plan is refused if one means another schema on the target.
    Keep,  ///< They stay in any case.
    Copy,  ///< Their schemas are registered on the target, and they are replaced by the IDs there.
};

QJsonObject toJson(const SchemaChoice& choice);
SchemaChoice schemaChoiceFromJson(const QJsonObject& json);

} // namespace models::sending
