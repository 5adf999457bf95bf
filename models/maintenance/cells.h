#pragma once
// Table cells that show people one thing and give programs another.

#include "models/base/plain_table.h"

namespace models::maintenance {

inline PlainCell withJson(PlainCell cell, const QJsonValue& json) {
    cell.json = json;
    return cell;
}

/// Shows the translated text. Programs get the code, which never changes.
inline PlainCell codeCell(const char* code, const QString& text, CellState state = CellState::Normal) {
    return withJson(stateCell(text, state), QLatin1String(code));
}

} // namespace models::maintenance
