#include "ui/sql/rows_card.h"

#include "models/base/flag_hints.h"
#include "models/masking/mask_column.h"
#include "models/serdes/decode.h"
#include "ui/messages/cell_text.h"
#include "ui/messages/value_grid.h"
#include "ui/sql/result_chart.h"
#include "ui/theme/icons.h"
#include "ui/theme/style.h"
#include "ui/widgets/button.h"
#include "ui/widgets/column_sum.h"
#include "ui/widgets/dialog.h"
#include "ui/widgets/label.h"
#include "ui/widgets/state_view.h"

#include <QHeaderView>
#include <QMenu>
#include <QPainter>

namespace ui::sql {
namespace {

using namespace Qt::StringLiterals;

constexpr qsizetype kFilterCharactersMax = 60;

using Holds = ui::messages::ValueGrid::Holds;

Holds holdsOf(const QString& name, models::sql::ColumnType type) {
    using enum models::sql::ColumnType;
    switch (type) {
    case Integer:
        return name == u"offset" ? Holds::Offsets : Holds::Numbers;
    case Real:
    case Decimal:
    case Unsigned:
        return Holds::Numbers;
    case Boolean:
        return Holds::Booleans;
    case Time:
        return Holds::Times;
    case Timestamp:
        return Holds::Milliseconds;
    case Duration:
        return Holds::Durations;
    case Object:
    case List:
        return Holds::Documents;
    default:
        return Holds::Anything;
    }
}

bool hasOnlyNumbers(const models::PlainTable& table, qsizetype column) {
    return std::ranges::all_of(table.rows, [column](const models::PlainRow& row) {
        return row.cells[column].json.isNull() || ui::messages::NumberColumn().measure(row.cells[column].text);
    });
}

} // namespace

/// The most important things to know about a result. A button shows the rest.
class NoteBand : public QWidget {
public:
    explicit NoteBand(QWidget* parent)
        : QWidget(parent)
        , m_text(new widgets::PlainLabel({}, this))
        , m_more(widgets::localAction(
              this, RowsCard::tr("All notes"),
              [this] {
                  auto* dialog = new widgets::Dialog(RowsCard::tr("About this result"), m_notes.join(u"\n\n"), this);
                  dialog->addChoice(RowsCard::tr("Close"), theme::ButtonKind::Normal, [dialog] { dialog->dismiss(); });
                  dialog->open();
              }))
        , m_button((new widgets::Button(m_more, theme::ButtonKind::Normal, this))->small()) {
        m_text->setWordWrap(true);
        auto* line = new QHBoxLayout(this);
        line->setContentsMargins(3 * theme::kGap + kIcon, kAir, theme::kGap + kAir, kAir);
        line->addWidget(m_text, 1);
        line->addWidget(m_button);
    }
    void setNotes(const QStringList& notes) {
        m_notes = notes;
        m_text->setText(notes.mid(0, kShownMax).join(u'\n'));
        m_more->setText(RowsCard::tr("%1 more").arg(notes.size() - kShownMax));
        m_button->setVisible(notes.size() > kShownMax);
        setVisible(!notes.isEmpty());
    }

protected:
    void paintEvent(QPaintEvent* /*event*/) override {
        const theme::Theme& theme = theme::of(this);
        QPainter painter(this);
        theme::drawBox(&painter, rect().adjusted(theme::kGap, 0, -theme::kGap, 0), theme.warnBg, {});
        const QRect icon(2 * theme::kGap, (height() - kIcon) / 2, kIcon, kIcon);
        theme::drawIcon(&painter, QStyle::visualRect(layoutDirection(), rect(), icon), u"warning"_s, theme.warn);
    }

private:
    static constexpr int kIcon = 16, kAir = 6, kShownMax = 3;
    widgets::PlainLabel* m_text;
    QAction* m_more;
    QWidget* m_button;
    QStringList m_notes;
};

RowsCard::RowsCard(QWidget* parent)
    : Card(tr("Result"), {}, parent)
    , m_note(new NoteBand(this))
    , m_filterLine(new QWidget(this))
    , m_filterText(new widgets::PlainLabel({}, m_filterLine))
    , m_chart(new ResultChart(this))
    , m_area(new QWidget(this))
    , m_stack(new widgets::StateStack(m_area, this)) {
    constexpr int kGap = 6;
    keepNoteInHead();
    body()->addWidget(m_note);
    auto* showAll = widgets::localAction(this, tr("Show all rows"), [this] {
        m_filters.clear();
        applyFilters();
        m_table->setFocus();
    });
    auto* filters = new QHBoxLayout(m_filterLine);
    filters->setContentsMargins(theme::kPad, 0, theme::kPad, kGap);
    m_filterText->setWordWrap(true);
    filters->addWidget(m_filterText, 1);
    filters->addWidget((new widgets::Button(showAll, theme::ButtonKind::Normal, m_filterLine))->small());
    body()->addWidget(m_filterLine);
    body()->addWidget(m_chart);
    (new QVBoxLayout(m_area))->setContentsMargins({});
    m_stack->state()->asSecond();
    fill(m_stack);
}

widgets::StateView* RowsCard::clear() {
    delete std::exchange(m_table, nullptr);
    m_rows = {};
    m_selectionText.clear();
    m_sources.clear();
    m_namesMessages = false;
    m_note->setNotes({});
    m_filters.clear();
    m_filterLine->hide();
    showChart();
    setTitle({});
    setAccessibleName(tr("Result"));
    setNote({});
    m_stack->showState();
    m_stack->state()->showEmpty({}, {}); // This resets the elapsed time.
    return m_stack->state();
}

void RowsCard::showRows(const models::sql::TableResult& result) {
    clear();
    const auto& report = result.report;
    m_rows = result.table;
    if (!result.maskedFields.isEmpty()) { // Exported and copied rows take this mark along.
        m_rows.columns.append({models::masking::kMaskColumn, models::masking::kMaskColumn});
        for (auto& row : m_rows.rows)
            row.cells.append({result.maskedFields});
    }
    m_sources = result.sources;
    m_namesMessages = std::ranges::any_of(m_sources, [](const auto& source) { return source.has_value(); });
    m_isComplete = report.gaps.isEmpty();
    QStringList notes = report.notes;
    if (!m_isComplete) // Without rows, the notes say best why there are none.
        notes.insert(m_rows.rows.isEmpty() ? std::min<qsizetype>(notes.size(), 2) : 0,
                     tr("The result is incomplete: %1.").arg(models::withoutFlagHints(report.gaps.join(u"; "))));
    m_note->setNotes(notes);
    setTitle(tr("%Ln row(s)", nullptr, static_cast<int>(m_rows.rows.size())));
    setNote(report.readText());
    makeTable(result);
    m_stack->showContent();
    showChart();
}

void RowsCard::makeTable(const models::sql::TableResult& result) {
    QList<Holds> holds;
    QStringList names;
    for (qsizetype i = 0; i < result.types.size(); ++i) {
        auto& column = m_rows.columns[i];
        names.append(column.id);
        holds.append(holdsOf(column.id, result.types[i]));
        // Times and flags are no amounts, but decimals are even when they are too long for a number.
        column.numeric = holds[i] != Holds::Milliseconds && holds[i] != Holds::Booleans &&
                         (column.numeric || (holds[i] == Holds::Numbers && hasOnlyNumbers(m_rows, i)));
    }
    m_table = new ui::messages::ValueGrid(tr("Result"), m_area);
    m_table->setTable(m_rows, holds);
    m_table->setEmptyText(m_isComplete ? tr("The query has no rows.") : tr("No row was found in what was read."));
    // SELECT * has the whole value and the headers before the fields, which they would push out of view.
    if (const QStringList star{u"partition"_s, u"offset"_s, u"timestamp"_s, u"key"_s, u"value"_s, u"headers"_s};
        names.size() > star.size() && names.first(star.size()) == star)
        for (int moved = 0; moved < 2; ++moved)
            m_table->horizontalHeader()->moveSection(static_cast<int>(star.indexOf(u"value")),
                                                     static_cast<int>(names.size()) - 1);
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this, [this] {
        m_selectionText = describeSelection();
        emit selectionChanged();
    });
    connect(m_table, &widgets::TableView::currentKeyChanged, this, &RowsCard::selectionChanged);
    connect(m_table, &widgets::TableView::rowActivated, this, &RowsCard::activated);
    m_table->setRowMenu([this](QMenu* menu, const QString&) { fillRowMenu(menu); });
    // The chart follows the order and the filters of the table.
    connect(m_table->model(), &QAbstractItemModel::layoutChanged, this, &RowsCard::showChart, Qt::QueuedConnection);
    connect(m_table->model(), &QAbstractItemModel::modelReset, this, &RowsCard::showChart, Qt::QueuedConnection);
    connect(m_table, &widgets::TableView::shownCountChanged, this, &RowsCard::showChart, Qt::QueuedConnection);
    m_area->layout()->addWidget(m_table);
}

QStringList RowsCard::shownKeys() const {
    QStringList keys;
    for (int row = 0; m_table != nullptr && row < m_table->model()->rowCount(); ++row)
        keys << m_table->model()->index(row, 0).data(models::KeyRole).toString();
    return keys;
}

bool RowsCard::canChart() const {
    return !m_rows.rows.isEmpty() && !ResultChart::seriesOf(m_rows.columns).isEmpty();
}

void RowsCard::setChartWanted(bool wanted) {
    m_isChartWanted = wanted;
    showChart();
}

void RowsCard::showChart() {
    const bool isShown = m_isChartWanted && canChart();
    models::PlainTable shown{m_rows.columns, {}};
    for (const auto& key : isShown ? shownKeys() : QStringList()) {
        auto& row = shown.rows.emplaceBack(m_rows.rows.at(key.toInt()));
        for (int i = 0; shown.rows.size() <= ResultChart::kRowsMax && i < row.cells.size(); ++i)
            if (!isAmount(shown.columns[i]))
                row.cells[i].text = m_table->shownText(key.toInt(), i);
    }
    m_chart->setRows(shown);
    m_chart->setVisible(isShown);
}

void RowsCard::fillRowMenu(QMenu* menu) {
    const int column = m_table->currentIndex().column();
    const QString cell = u"%1 = %2"_s
                             .arg(m_rows.columns.value(column).title.left(kFilterCharactersMax),
                                  models::serdes::safeText(
                                      m_table->currentIndex().data().toString().trimmed().left(kFilterCharactersMax)))
                             .replace(u'&', u"&&"_s);
    menu->addAction(tr("Show only %1").arg(cell), this, [this] { filterByCurrentCell(true); });
    menu->addAction(tr("Leave out %1").arg(cell), this, [this] { filterByCurrentCell(false); });
    menu->addSeparator();
    menu->addActions(m_rowActions);
}

void RowsCard::filterByCurrentCell(bool keepsEqual) {
    if (m_table == nullptr || m_table->currentKey().isEmpty())
        return;
    const int column = m_table->currentIndex().column();
    const int row = m_table->currentKey().toInt();
    m_filters.append(
        {column, m_rows.rows.at(row).cells.at(column), m_table->shownText(row, column).trimmed(), keepsEqual});
    applyFilters();
}

void RowsCard::applyFilters() {
    const auto accepts = [rows = m_rows.rows, filters = m_filters](int row) {
        return std::ranges::all_of(filters, [&](const CellFilter& filter) {
            const auto& cell = rows.at(row).cells.at(filter.column);
            return (cell.text == filter.cell.text && cell.json == filter.cell.json) == filter.keepsEqual;
        });
    };
    m_table->setRowFilter(accepts);
    QStringList conditions;
    for (const auto& [column, cell, shown, keepsEqual] : std::as_const(m_filters))
        conditions << m_rows.columns[column].title + (keepsEqual ? u" = "_s : u" ≠ "_s) +
                          models::serdes::safeText(shown.left(kFilterCharactersMax));
    int count = 0;
    for (int row = 0; row < m_rows.rows.size(); ++row)
        count += accepts(row) ? 1 : 0;
    m_filterText->setText(tr("%Ln row(s) with %1", nullptr, count).arg(conditions.join(u", ")));
    m_filterLine->setVisible(!m_filters.isEmpty());
}

std::optional<models::replay::Selection> RowsCard::messages(bool selectedOnly) const {
    const QStringList selected = m_table != nullptr ? m_table->selectedKeys() : QStringList();
    models::replay::Selection selection;
    for (const auto& key : selectedOnly ? selected : shownKeys()) {
        const auto& place = m_sources.at(key.toInt());
        if (!place || (!selection.topic.isEmpty() && selection.topic != place->topic))
            return std::nullopt;
        selection.topic = place->topic;
        selection.ranges.append({place->partition, place->offset, place->offset + 1});
    }
    selection.ranges = models::replay::joined(selection.ranges); // A join may have repeated a message.
    for (const auto& range : std::as_const(selection.ranges))
        selection.messages += range.until - range.first;
    const auto count = static_cast<int>(selection.messages);
    selection.what = selectedOnly   ? tr("%Ln selected message(s)", nullptr, count)
                     : m_isComplete ? tr("%Ln message(s) of a query", nullptr, count)
                                    : tr("%Ln message(s) of an incomplete query", nullptr, count);
    return count > 0 ? std::optional(selection) : std::nullopt;
}

std::optional<models::sql::MessagePlace> RowsCard::currentMessage() const {
    if (m_table == nullptr || !m_table->selectionModel()->hasSelection() || m_table->currentKey().isEmpty())
        return std::nullopt;
    return m_sources.at(m_table->currentKey().toInt());
}

QStringList RowsCard::describeSelection() const {
    const QStringList keys = m_table != nullptr ? m_table->selectedKeys() : QStringList();
    if (keys.size() < 2)
        return {};
    QStringList parts{tr("%Ln row(s) selected", nullptr, static_cast<int>(keys.size()))};
    for (qsizetype i = 0; i < m_rows.columns.size(); ++i) {
        widgets::ColumnSum sum;
        for (const auto& key : isAmount(m_rows.columns[i]) ? keys : QStringList())
            if (const auto& cell = m_rows.rows.at(key.toInt()).cells.at(i); !cell.json.isNull())
                sum.add(cell.text);
        if (sum.hasNumbers())
            parts.append(sum.text(m_rows.columns[i].title));
    }
    return parts;
}

} // namespace ui::sql
