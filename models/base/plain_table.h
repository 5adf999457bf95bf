#pragma once
// A table whose cells are worded in advance, on any thread: for lists that need no model of their own.

#include "models/base/certainty.h"
#include "models/base/doubt_role.h"
#include "models/base/format.h"
#include "models/base/snapshot_table_model.h"

#include <QJsonValue>

namespace models {

enum class CellState { Normal, Quiet, Busy, Warning, Error };

struct PlainCell {
    QString text;
    std::optional<double> number = {}; ///< sorted by; negative = not known
    CellState state = CellState::Normal;
    std::optional<double> share = {};        ///< 0..1, shown as a bar
    QJsonValue json = QJsonValue::Undefined; ///< What programs get, where that is neither the number nor the text.
    QString doubt = {};                      ///< What the window's tables get as kDoubtRole.
    bool operator==(const PlainCell&) const = default;
};
inline PlainCell countCell(qint64 count) {
    return {format::count(count), static_cast<double>(count)};
}
inline PlainCell bytesCell(qint64 bytes) {
    return {format::bytes(bytes), static_cast<double>(bytes)};
}
inline PlainCell durationCell(qint64 ms) {
    return {format::duration(ms), static_cast<double>(ms)};
}
inline PlainCell idCell(qint64 id) {
    return {QString::number(id), static_cast<double>(id)};
}
inline PlainCell stateCell(const QString& text, CellState state) {
    return {text, {}, state};
}
/// For the window. A terminal cannot underline a doubt, and takes operations::figureCell().
inline PlainCell doubtedCell(const Figure& figure, const QString& text) {
    return {.text = figureText(figure, text),
            .number = static_cast<double>(figure.value),
            .doubt = explanation(figure.certainty)};
}
/// Negative = not known.
inline PlainCell shareCell(double share) {
    return share < 0 ? countCell(-1) : PlainCell{format::percent(share), share, CellState::Normal, share};
}

struct PlainRow {
    QString key;
    QList<PlainCell> cells;
    bool operator==(const PlainRow&) const = default;
};
struct PlainTable {
    QList<Column> columns;
    QList<PlainRow> rows = {};
};

class PlainTableModel : public SnapshotTableModel<PlainRow> {
public:
    PlainTableModel(QList<Column> columns, QObject* parent)
        : SnapshotTableModel(std::move(columns), parent) {
        setCellFunction([](const PlainRow& row, int column, int role) -> QVariant {
            const auto& value = row.cells.at(column);
            if ((role == SortRole || role == NumberRole) && value.number)
                return *value.number;
            if (role == kDoubtRole && !value.doubt.isEmpty())
                return value.doubt;
            return role == Qt::DisplayRole || role == SortRole ? value.text : QVariant();
        });
    }

protected:
    QString keyOf(const PlainRow& row) const override { return row.key; }
};

} // namespace models
