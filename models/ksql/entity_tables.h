#pragma once
// Turns the server's answer to SHOW, DESCRIBE or EXPLAIN into tables. It knows no list of entity types, so it also
// shows those of newer servers.

#include "models/operations/answer.h"

#include <QJsonArray>

namespace models::ksql {

/// Each list of objects becomes a section, and all other values are rows of the section "details".
void appendEntities(operations::Answer& answer, const QJsonArray& entities);

} // namespace models::ksql
