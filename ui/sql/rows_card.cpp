#include "ui/sql/rows_card.h"

#include "models/base/flag_hints.h"
#include "models/masking/mask_column.h"
#include "models/serdes/decode.h"
#include "ui/sql/result_chart.h"
#include "ui/widgets/button.h"
#include "ui/widgets/column_sum.h"
#include "ui/widgets/label.h"
#include "ui/widgets/state_view.h"
#include "ui/widgets/table_view.h"

#include <QMenu>

namespace ui::sql {
namespace {

using namespace Qt::StringLiterals;

constexpr qsizetype kFilterCharactersMax = 60;

class ResultModel : public models::SnapshotTableModel<models::PlainRow> {
public:
    ResultModel(const models::PlainTable& table, QObject* parent)
        : SnapshotTableModel(table.columns, parent) {
        setCellFunction([](const models::PlainRow& row, int column, int role) -> QVariant {
            const auto& cell = row.cells.at(column);
            if (role == models::NumberRole || (role == models::SortRole && !cell.json.isUndefined()))
                return cell.json.isDouble() || role == models::NumberRole ? cell.json.toVariant() : QVariant();
            return role == Qt::DisplayRole || role == models::SortRole ? cell.text : QVariant();
        });
        setRows(table.rows);
    }

protected:
    [[nodiscard]] QString keyOf(const models::PlainRow& row) const override { return row.key; }
};

QHash<QString, int> widthsOf(const models::PlainTable& table, const QFontMetrics& metrics) {
    constexpr qsizetype kMeasuredRows = 100;
    constexpr qsizetype kMeasuredCharacters = 60;
    constexpr int kPadding = 44;
    QHash<QString, int> widths;
    for (qsizetype i = 0; i < table.columns.size(); ++i) {
        int width = metrics.horizontalAdvance(table.columns[i].title.left(kMeasuredCharacters));
        for (const auto& row : table.rows.mid(0, kMeasuredRows))
            width = std::max(width, metrics.horizontalAdvance(row.cells[i].text.left(kMeasuredCharacters)));
        widths.insert(table.columns[i].id, width + kPadding);
    }
    return widths;
}

} // namespace

RowsCard::RowsCard(QWidget* parent)
    : Card(tr("Result"), {}, parent)
    , m_gaps(new widgets::PlainLabel({}, this, theme::Face::Text, theme::Ink::Warn))
    , m_notes(new widgets::PlainLabel({}, this, theme::Face::Small, theme::Ink::Secondary))
    , m_filterLine(new QWidget(this))
    , m_filterText(new widgets::PlainLabel({}, m_filterLine))
    , m_chart(new ResultChart(this))
    , m_area(new QWidget(this))
    , m_stack(new widgets::StateStack(m_area, this)) {
    constexpr int kGap = 6;
    for (auto* label : {m_gaps, m_notes}) {
        label->setWordWrap(true);
        auto* line = new QHBoxLayout;
        line->setContentsMargins(theme::kPad, 0, theme::kPad, kGap);
        line->addWidget(label);
        body()->addLayout(line);
    }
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
    m_gaps->hide();
    m_notes->hide();
    m_filters.clear();
    m_filterLine->hide();
    showChart();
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
    m_namesMessages = result.namesMessages;
    m_isComplete = report.gaps.isEmpty();
    m_onlyTopic = report.messages.size() == 1 ? report.messages.firstKey() : QString();
    m_gaps->setText(tr("The result is incomplete: %1.").arg(models::withoutFlagHints(report.gaps.join(u"; "))));
    m_gaps->setVisible(!report.gaps.isEmpty());
    m_notes->setText(report.notes.join(u' '));
    m_notes->setVisible(!report.notes.isEmpty());
    setNote(tr("%Ln row(s).", nullptr, static_cast<int>(m_rows.rows.size())) + u' ' + report.readText());

    m_table = new widgets::TableView(m_area);
    m_table->setAccessibleName(tr("Result"));
    auto* model = new ResultModel(m_rows, m_table);
    m_table->setSource(model);
    const auto widths = widthsOf(m_rows, m_table->fontMetrics());
    m_table->setInitialWidths(
        widths, m_rows.columns.isEmpty() || m_rows.columns.last().numeric ? QString() : m_rows.columns.last().id);
    m_table->setNarrow(widths, {}); // Every column was asked for, so the table scrolls rather than drop one.
    m_table->sortByColumn(-1, Qt::AscendingOrder);
    m_table->setSelectionMode(QAbstractItemView::ExtendedSelection);
    m_table->setEmptyText(report.gaps.isEmpty() ? tr("The query has no rows.")
                                                : tr("No row was found in what was read."));
    m_table->setCellStyle([model](const QModelIndex& index) {
        const bool isNull = model->rowAt(index.row()).cells.at(index.column()).json.isNull();
        return widgets::CellStyle{.ink = isNull ? std::optional(theme::Ink::Tertiary) : std::nullopt};
    });
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this, [this] {
        m_selectionText = describeSelection();
        emit selectionChanged();
    });
    connect(m_table, &widgets::TableView::rowActivated, this, &RowsCard::activated);
    m_table->setRowMenu([this](QMenu* menu, const QString&) { fillRowMenu(menu); });
    // The chart follows the order and the filters of the table.
    connect(m_table->model(), &QAbstractItemModel::layoutChanged, this, &RowsCard::showChart, Qt::QueuedConnection);
    connect(m_table->model(), &QAbstractItemModel::modelReset, this, &RowsCard::showChart, Qt::QueuedConnection);
    connect(m_table, &widgets::TableView::shownCountChanged, this, &RowsCard::showChart, Qt::QueuedConnection);
    m_area->layout()->addWidget(m_table);
    m_stack->showContent();
    showChart();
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
    for (const auto& key : isShown ? shownKeys() : QStringList())
        shown.rows.append(m_rows.rows.at(key.toInt()));
    m_chart->setRows(shown);
    m_chart->setVisible(isShown);
}

void RowsCard::fillRowMenu(QMenu* menu) {
    const int column = m_table->currentIndex().column();
    const QString cell =
        u"%1 = %2"_s
            .arg(m_rows.columns.value(column).title.left(kFilterCharactersMax),
                 models::serdes::safeText(m_table->currentIndex().data().toString().left(kFilterCharactersMax)))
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
    m_filters.append({column, m_rows.rows.at(m_table->currentKey().toInt()).cells.at(column), keepsEqual});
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
    for (const auto& [column, cell, keepsEqual] : std::as_const(m_filters))
        conditions << m_rows.columns[column].title + (keepsEqual ? u" = "_s : u" ≠ "_s) +
                          models::serdes::safeText(cell.text.left(kFilterCharactersMax));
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
        const auto place = messageOf(key);
        if (place.isEmpty() || (!selection.topic.isEmpty() && selection.topic != place.name))
            return std::nullopt;
        selection.topic = place.name;
        const qint64 offset = place.view.value(u"offset"_s).toLongLong();
        selection.ranges.append({place.view.value(u"partition"_s).toInt(), offset, offset + 1});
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

shell::Location RowsCard::currentMessage() const {
    return messageOf(m_table != nullptr ? m_table->currentKey() : QString());
}

shell::Location RowsCard::messageOf(const QString& key) const {
    if (key.isEmpty() || !m_namesMessages)
        return {};
    const auto cell = [this, &key](const QString& id) {
        const auto column = std::ranges::find(m_rows.columns, id, &models::Column::id) - m_rows.columns.begin();
        return m_rows.rows.at(key.toInt()).cells.value(column);
    };
    const QString topic = cell(u"topic"_s).text.isEmpty() ? m_onlyTopic : cell(u"topic"_s).text;
    if (topic.isEmpty() || cell(u"partition"_s).json.toInteger(-1) < 0 || cell(u"offset"_s).json.toInteger(-1) < 0)
        return {};
    return {
        {}, u"messages"_s, topic, {{u"partition"_s, cell(u"partition"_s).text}, {u"offset"_s, cell(u"offset"_s).text}}};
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
