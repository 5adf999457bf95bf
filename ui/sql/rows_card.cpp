#include "ui/sql/rows_card.h"

#include "ui/widgets/label.h"
#include "ui/widgets/state_view.h"
#include "ui/widgets/table_view.h"

namespace ui::sql {
namespace {

using namespace Qt::StringLiterals;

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
    setNote({});
    m_stack->showState();
    m_stack->state()->showEmpty({}, {}); // This resets the elapsed time.
    return m_stack->state();
}

void RowsCard::showRows(const models::sql::TableResult& result) {
    clear();
    const auto& report = result.report;
    m_rows = result.table;
    m_namesMessages = result.namesMessages;
    m_onlyTopic = report.messages.size() == 1 ? report.messages.firstKey() : QString();
    m_gaps->setText(tr("The result is incomplete: %1.").arg(report.gaps.join(u"; ")));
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
    m_area->layout()->addWidget(m_table);
    m_stack->showContent();
}

shell::Location RowsCard::currentMessage() const {
    const QString key = m_table != nullptr ? m_table->currentKey() : QString();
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
    constexpr int kDigits = 15; // More would show the noise of adding doubles.
    const QStringList keys = m_table != nullptr ? m_table->selectedKeys() : QStringList();
    if (keys.size() < 2)
        return {};
    QStringList parts{tr("%Ln row(s) selected", nullptr, static_cast<int>(keys.size()))};
    for (qsizetype i = 0; i < m_rows.columns.size(); ++i) {
        const auto& column = m_rows.columns[i];
        if (!column.numeric || QStringList{u"partition"_s, u"offset"_s, u"timestamp"_s, u"key"_s}.contains(column.id))
            continue;
        long double sum = 0;
        for (const auto& key : keys)
            sum += m_rows.rows.at(key.toInt()).cells.at(i).json.toDouble();
        parts.append(tr("sum of %1: %2").arg(column.title, QString::number(static_cast<double>(sum), 'g', kDigits)));
    }
    return parts;
}

} // namespace ui::sql
