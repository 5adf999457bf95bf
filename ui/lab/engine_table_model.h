#pragma once
// A table that shows, sorts and filters the engine's sentences in the user's language, and exports them in English.

#include "models/base/language.h"
#include "models/base/plain_table.h"

namespace ui::lab {

inline models::PlainCell engineCell(const QString& shown, const QString& english) {
    return {.text = shown, .json = english};
}

class EngineTableModel : public models::PlainTableModel {
public:
    EngineTableModel(QList<models::Column> columns, QObject* parent)
        : PlainTableModel(std::move(columns), parent) {
        setCellFunction([](const models::PlainRow& row, int column, int role) -> QVariant {
            const auto& cell = row.cells.at(column);
            if ((role == models::SortRole || role == models::NumberRole) && cell.number)
                return *cell.number;
            if (role != Qt::DisplayRole && role != models::SortRole)
                return {};
            return models::language::InEnglish::isActive() ? cell.json.toString(cell.text) : cell.text;
        });
    }
};

} // namespace ui::lab
