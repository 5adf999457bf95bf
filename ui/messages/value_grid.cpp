#include "ui/messages/value_grid.h"

#include "models/base/time_role.h"
#include "ui/messages/cell_text.h"
#include "ui/theme/text_line.h"
#include "ui/widgets/table_delegate.h"

#include <QDateTime>

namespace ui::messages {
namespace {

using Holds = ValueGrid::Holds;
using models::PlainCell;

constexpr int kGridMeasuredRows = 200, kGridCharactersMax = 48, kGridTipMax = 2000;
constexpr qint64 kLastMillisecond = 253'402'300'799'999; ///< Of the year 9999.

std::optional<qint64> timeIn(const PlainCell& cell, Holds holds) {
    constexpr qsizetype kShortest = 16, kLongest = 40; // From minutes to nanoseconds with an offset.
    if (const qint64 ms = cell.json.toInteger(-1); holds == Holds::Milliseconds)
        return ms >= 0 && ms <= kLastMillisecond ? std::optional(ms) : std::nullopt;
    if (holds != Holds::Times || cell.text.size() < kShortest || cell.text.size() > kLongest)
        return std::nullopt;
    // Qt would round the digits after the milliseconds, and take a time without an offset for local time.
    QString text = cell.text;
    const qsizetype point = text.indexOf(u'.');
    while (point >= 0 && point + 4 < text.size() && text[point + 4].isDigit())
        text.remove(point + 4, 1);
    const auto offset = QStringView(text).sliced(kShortest);
    const bool hasOffset = offset.endsWith(u'Z') || offset.contains(u'+') || offset.contains(u'-');
    const auto time = QDateTime::fromString(hasOffset ? text : QString(text + u'Z'), Qt::ISODateWithMs);
    return time.isValid() ? std::optional(time.toMSecsSinceEpoch()) : std::nullopt;
}

bool isNumberIn(const PlainCell& cell, Holds holds) {
    return cell.json.isDouble() || (holds == Holds::Numbers && NumberColumn().measure(cell.text));
}

/// How the cells of one column are written.
struct GridColumn {
    Holds holds = Holds::Anything;
    NumberColumn numbers = {};
    bool isOfNumbers = false; ///< Most of its values are numbers.
    bool hasMilliseconds = false;

    /// A text among numbers would be taken for one.
    [[nodiscard]] bool isOdd(const PlainCell& cell) const {
        return isOfNumbers && holds != Holds::Worded && !cell.json.isNull() && !isNumberIn(cell, holds);
    }
    [[nodiscard]] QString text(const PlainCell& cell) const {
        const qint64 whole = cell.json.toInteger(-1);
        if (const auto ms = timeIn(cell, holds))
            return timeText(*ms, hasMilliseconds);
        if (holds == Holds::Booleans && (whole == 0 || whole == 1))
            return whole == 1 ? QStringLiteral("true") : QStringLiteral("false");
        if (holds == Holds::Offsets && whole >= 0)
            return models::format::count(whole);
        if (holds == Holds::Durations && cell.json.isDouble() && std::abs(cell.json.toDouble()) < kLastMillisecond)
            return (cell.json.toDouble() < 0 ? QStringLiteral("-") : QString()) +
                   models::format::duration(std::llround(std::abs(cell.json.toDouble())));
        if (isOdd(cell) && !cell.text.startsWith(u'"') && cell.text != u"true" && cell.text != u"false")
            return u'"' + cell.text + u'"';
        return isOfNumbers && holds != Holds::Worded ? numbers.text(cell.text) : cell.text;
    }
};

GridColumn gridColumnOf(const models::PlainTable& table, qsizetype index, Holds holds) {
    GridColumn column{holds};
    qsizetype balance = 0;
    for (const auto& row : table.rows) {
        const auto& cell = row.cells.at(index);
        if (cell.json.isNull())
            continue;
        const bool isNumber = isNumberIn(cell, holds);
        if (isNumber)
            column.numbers.measure(cell.text);
        // A double has lost the zero of 45.90, and most numbers with a short fraction are money.
        if (cell.json.isDouble() && cell.text.contains(u'.'))
            column.numbers.measure(u"0.00");
        balance += isNumber ? 1 : -1;
        column.isOfNumbers = (column.isOfNumbers || isNumber) && balance >= 0;
        column.hasMilliseconds = column.hasMilliseconds ||
                                 (holds == Holds::Milliseconds && !cell.text.endsWith(u"000")) ||
                                 (holds == Holds::Times && cell.text.contains(u'.') && !cell.text.contains(u".000"));
    }
    if (holds == Holds::Worded)
        column.isOfNumbers = table.columns[index].numeric;
    else if (holds == Holds::Milliseconds || holds == Holds::Booleans || holds == Holds::Times)
        column.isOfNumbers = false;
    return column;
}

struct GridRow {
    models::PlainRow plain;
    QList<Holds> holds; ///< All rows share it. Sorting runs on another thread, and sees only rows.
    bool operator==(const GridRow&) const = default;
};

QVariant sortValueOf(const PlainCell& cell, Holds holds) {
    if (cell.json.isNull())
        return {};
    if (holds == Holds::Worded && cell.number)
        return *cell.number;
    if (cell.json.isDouble())
        return cell.json.toVariant();
    if (const auto ms = timeIn(cell, holds))
        return *ms;
    if (!isNumberIn(cell, holds))
        return cell.text;
    bool isUnsigned = false;
    const qulonglong large = cell.text.toULongLong(&isUnsigned);
    return isUnsigned ? QVariant(large) : QVariant(cell.text.toDouble());
}

/// The cell function gives the values, for sorting and exports. Only the view asks cell().
class GridModel : public models::SnapshotTableModel<GridRow> {
public:
    GridModel(const QList<models::Column>& columns, QList<GridColumn> looks, QObject* parent)
        : SnapshotTableModel(columns, parent)
        , m_looks(std::move(looks)) {
        setCellFunction([](const GridRow& row, int column, int role) -> QVariant {
            const auto& cell = row.plain.cells.at(column);
            if (role == models::kTimeRole)
                return -1;
            if (role == models::SortRole)
                return sortValueOf(cell, row.holds.at(column));
            if (role == models::NumberRole && row.holds.at(column) == Holds::Worded)
                return cell.number ? QVariant(*cell.number) : QVariant();
            if (role == models::NumberRole)
                return cell.json.isUndefined() && isNumberIn(cell, row.holds.at(column)) ? QVariant(cell.text)
                                                                                         : cell.json.toVariant();
            return role == Qt::DisplayRole ? cell.text : QVariant();
        });
    }

    [[nodiscard]] widgets::CellStyle styleAt(const QModelIndex& index) const {
        const auto& cell = rowAt(index.row()).plain.cells.at(index.column());
        const auto& look = m_looks.at(index.column());
        const bool isQuiet = look.holds == Holds::Milliseconds || look.holds == Holds::Offsets ||
                             look.holds == Holds::Documents || look.holds == Holds::Times;
        return {.ink = cell.json.isNull() ? theme::Ink::Tertiary
                       : look.isOdd(cell) ? theme::Ink::Warn
                       : isQuiet          ? theme::Ink::Secondary
                                          : theme::Ink::Primary,
                .face = theme::Face::Mono,
                .bar = cell.share};
    }

protected:
    [[nodiscard]] QString keyOf(const GridRow& row) const override { return row.plain.key; }
    [[nodiscard]] QVariant cell(const GridRow& row, int column, int role) const override {
        if (role != Qt::DisplayRole && role != Qt::ToolTipRole)
            return SnapshotTableModel::cell(row, column, role);
        const auto& value = row.plain.cells.at(column);
        const QString shown = m_looks.at(column).text(value);
        if (role == Qt::DisplayRole)
            return shown;
        if (const auto ms = timeIn(value, row.holds.at(column)))
            return QStringLiteral("%1 (%2)").arg(models::format::dateTime(*ms), value.text);
        return shown != value.text || shown.size() > kGridTipMax ? QVariant(value.text.left(kGridTipMax)) : QVariant();
    }

private:
    const QList<GridColumn> m_looks;
};

} // namespace

ValueGrid::ValueGrid(const QString& name, QWidget* parent)
    : TableView(parent) {
    setAccessibleName(name);
    setCellStyle([this](const QModelIndex& index) { return static_cast<const GridModel*>(source())->styleAt(index); });
}

void ValueGrid::setTable(const models::PlainTable& table, const QList<Holds>& holds) {
    QList<Holds> all = holds;
    all.resize(table.columns.size(), Holds::Anything);
    auto columns = table.columns;
    QList<GridColumn> looks;
    QHash<QString, int> widths;
    const QFont mono = theme::of(this).font(theme::Face::Mono);
    for (qsizetype i = 0; i < columns.size(); ++i) {
        const GridColumn look = looks.emplaceBack(gridColumnOf(table, i, all[i]));
        columns[i].numeric = look.isOfNumbers;
        int width = theme::textWidth(mono, QString(look.isOfNumbers ? look.numbers.characters() : 0, u'0'));
        // The first and the last rows of a sorted result have its longest and its shortest values.
        for (qsizetype row = 0; row < table.rows.size(); ++row)
            if (row < kGridMeasuredRows || row >= table.rows.size() - kGridMeasuredRows)
                width = std::max(width,
                                 theme::textWidth(mono, look.text(table.rows[row].cells[i]).left(kGridCharactersMax)));
        // TableView scales its widths with the text, which has been measured at its real size.
        widths.insert(columns[i].id, static_cast<int>((width + 3 * widgets::TableDelegate::kCellPad) /
                                                      std::max(1.0, theme::of(this).textScale)));
    }
    QList<GridRow> rows;
    rows.reserve(table.rows.size());
    for (const auto& row : table.rows)
        rows.append({row, all});
    auto* model = new GridModel(columns, looks, this);
    const std::unique_ptr<QAbstractItemModel> previous(source());
    setSource(model);
    sortByColumn(-1, Qt::AscendingOrder);
    model->setRows(rows);
    const auto lastText = std::ranges::find(columns.crbegin(), columns.crend(), false, &models::Column::numeric);
    setNarrow(widths, {});
    setInitialWidths(widths, lastText == columns.crend() ? QString() : lastText->id);
}

QString ValueGrid::shownText(int row, int column) const {
    return source()->index(row, column).data().toString();
}

} // namespace ui::messages
