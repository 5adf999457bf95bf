#include "ui/compose/preview_card.h"

#include "models/base/plain_table.h"
#include "ui/compose/compose_fields.h"
#include "ui/compose/composer.h"
#include "ui/theme/text_line.h"
#include "ui/widgets/button.h"
#include "ui/widgets/label.h"
#include "ui/widgets/table_view.h"

#include <QHeaderView>

using namespace Qt::StringLiterals;

namespace ui::compose {

using models::CellState;
using models::format::count;

namespace {

constexpr qint64 kRateMax = 10'000'000;
constexpr int kPreviewColumnMax = 260;

models::PlainCell partitionCell(const models::compose::PreviewRow& row) {
    if (row.partition >= 0)
        return models::idCell(row.partition);
    const bool isTombstone = row.record && row.record->key && !row.record->value;
    return models::stateCell(isTombstone ? PreviewCard::tr("where the key is") : PreviewCard::tr("any"),
                             CellState::Quiet);
}

models::PlainTable previewTable(models::compose::Preview preview, const QString& keyField, int rowsMax) {
    // The field that is the key needs no second column, unless it is wrong.
    const qsizetype keyColumn = preview.columns.indexOf(keyField.startsWith(u"value.") ? keyField.mid(6) : keyField);
    const auto isWrongThere = [keyColumn](const auto& row) { return row.cells.value(keyColumn).isWrong; };
    if (keyColumn >= 0 && preview.columns.size() > 1 && std::ranges::none_of(preview.rows, isWrongThere)) {
        preview.columns.removeAt(keyColumn);
        for (auto& row : preview.rows)
            if (keyColumn < row.cells.size())
                row.cells.removeAt(keyColumn);
    }
    models::PlainTable table{{{u"number"_s, PreviewCard::tr("No."), true},
                              {u"key"_s, PreviewCard::tr("Key")},
                              {u"partition"_s, PreviewCard::tr("Partition"), true}}};
    const QStringList columns = preview.columns.isEmpty() ? QStringList(u"value"_s) : preview.columns;
    for (qsizetype i = 0; i < columns.size(); ++i)
        table.columns.append({u"field:"_s + columns[i], columns[i] == u"value" ? PreviewCard::tr("Value") : columns[i],
                              !preview.rows.isEmpty() && preview.rows.first().cells.value(i).isNumber});
    const auto cellOf = [](const models::compose::PreviewCell& cell) {
        return models::stateCell(cell.text, cell.isWrong ? CellState::Error : CellState::Normal);
    };
    for (const auto& row : preview.rows.mid(0, rowsMax)) {
        QList<models::PlainCell> cells{{count(row.number), static_cast<double>(row.number), CellState::Quiet},
                                       cellOf(row.key),
                                       partitionCell(row)};
        for (qsizetype i = 0; i < columns.size(); ++i)
            cells.append(cellOf(row.cells.value(i)));
        table.rows.append({QString::number(table.rows.size()), cells});
    }
    return table;
}

} // namespace

PreviewCard::PreviewCard(Composer* composer, const Actions& actions, QWidget* parent)
    : Card(parent)
    , m_composer(composer) {
    using theme::ButtonKind;
    setAccessibleName(tr("Next messages"));
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    auto* top = cardHead(this);
    top->addWidget(new widgets::PlainLabel(tr("Next messages"), this, theme::Face::Strong));
    m_scope = (new widgets::PlainLabel({}, this, theme::Face::Small, theme::Ink::Secondary))->shrinkable();
    top->addWidget(m_scope);
    top->addWidget((new widgets::Button(actions.startOver, ButtonKind::Quiet, this))->small());
    top->addStretch(1);
    m_seed = new NumberField(tr("Seed"), {}, std::numeric_limits<quint32>::max(), this);
    m_seed->setGroupsDigits(false);
    m_seed->setToolTip(tr("The same seed gives the same messages."));
    top->addWidget(m_seed);
    m_shuffle = (new widgets::Button(actions.shuffle, ButtonKind::Quiet, this))->small();
    top->addWidget(m_shuffle);

    m_table = new widgets::TableView(this);
    m_table->setAccessibleName(tr("Next messages"));
    m_table->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_table->setCellStyle([this](const QModelIndex& index) {
        const auto state = m_model->rowAt(index.row()).cells.at(index.column()).state;
        widgets::CellStyle look{.face = theme::Face::Mono};
        if (!m_composer->isChecked())
            look.ink = theme::Ink::Tertiary;
        else if (state != CellState::Normal)
            look.ink = state == CellState::Error ? theme::Ink::Bad : theme::Ink::Secondary;
        return look;
    });
    body()->addWidget(m_table);

    auto* foot = new QHBoxLayout;
    foot->setContentsMargins(12, theme::kGap, 10, 5);
    foot->setSpacing(theme::kGap);
    m_count = new NumberField(tr("Count"), {}, models::compose::kCountMax, this);
    m_rate = new NumberField(tr("Rate"), tr("per second"), kRateMax, this);
    m_rate->setPlaceholderText(tr("no limit"));
    m_duration = (new widgets::PlainLabel({}, this, theme::Face::Text, theme::Ink::Secondary))->shrinkable();
    m_verdict = (new widgets::PlainLabel({}, this))->shrinkable();
    m_verdict->setObjectName(u"verdict"_s);
    m_sendOne = new widgets::Button(actions.sendOne, tr("Send 1"), ButtonKind::Primary, this);
    foot->addWidget(m_count);
    foot->addWidget(m_rate);
    foot->addWidget(m_duration);
    foot->addStretch(1);
    foot->addWidget(m_verdict);
    foot->addWidget(new widgets::Button(actions.leaveEmpty, ButtonKind::Quiet, this));
    foot->addWidget(m_sendOne);
    foot->addWidget(new widgets::Button(actions.sendAll, ButtonKind::Primary, this));
    foot->addWidget(new widgets::Button(actions.stop, tr("Stop"), ButtonKind::Normal, this));
    body()->addLayout(foot);

    connect(m_seed, &NumberField::numberEdited, this, [this](qint64 seed) {
        m_composer->editOpen([seed](OpenDraft& open) {
            open.draft.seed = static_cast<quint32>(seed);
            open.draft.skip = 0;
            open.isSeedChosen = true;
        });
    });
    connect(m_count, &NumberField::numberEdited, this,
            [this](qint64 number) { m_composer->edit([number](Draft& draft) { draft.count = number; }); });
    connect(m_rate, &NumberField::numberEdited, this,
            [this](qint64 number) { m_composer->edit([number](Draft& draft) { draft.rate = number; }); });
    connect(m_verdict, &widgets::PlainLabel::clicked, this, &PreviewCard::verdictClicked);
    connect(composer, &Composer::changed, this, [this] { refresh(); });
    setRowsShown(Composer::kPreviewRows);
}

void PreviewCard::setRowsShown(int rows) {
    m_rowsShown = rows;
    refresh();
}

void PreviewCard::setVerdict(const QString& text, theme::Ink ink) {
    m_verdict->setText(text);
    m_verdict->setInk(ink);
}

QString PreviewCard::numberProblem() const {
    for (const auto* field : {m_count, m_rate, m_seed})
        if (QString problem = field->problem(); !problem.isEmpty())
            return problem;
    return {};
}

void PreviewCard::refresh() {
    const auto& draft = m_composer->draft();
    m_seed->setNumber(draft.seed);
    m_count->setNumber(draft.count);
    m_rate->setNumber(draft.rate);
    // A repair of one message has nothing to generate, until the user types a placeholder.
    const bool isRepair = draft.origin && draft.count <= 1 && numberProblem().isEmpty() &&
                          !draft.key.text.contains(u"{{") && !draft.value.text.contains(u"{{");
    for (auto* widget : std::initializer_list<QWidget*>{m_seed, m_shuffle, m_count, m_rate})
        widget->setVisible(!isRepair);
    m_duration->setText(draft.rate > 0 && draft.count > 1
                            ? tr("Takes %1").arg(models::format::duration(draft.count * 1000 / draft.rate))
                            : QString());
    m_sendOne->setKind(draft.count > 1 ? theme::ButtonKind::Normal : theme::ButtonKind::Primary);
    refreshTable();

    QStringList scope;
    if (const int shown = m_model->rowCount(); shown > 0 && shown < draft.count)
        scope << tr("the first %1 of %2").arg(count(shown), count(draft.count));
    if (draft.skip > 0 && !draft.origin)
        scope << tr("continuing after %1").arg(count(draft.skip));
    if (!m_composer->isChecked() && m_model->rowCount() > 0)
        scope = {tr("out of date")};
    m_scope->setText(scope.join(u", "));
}

void PreviewCard::refreshTable() {
    const auto& key = m_composer->draft().key;
    const auto table =
        previewTable(m_composer->check().preview, key.format == PartFormat::Null ? QString() : key.field, m_rowsShown);
    QStringList columns;
    for (const auto& column : table.columns)
        columns.append(column.id + (column.numeric ? u'#' : u' '));
    if (std::exchange(m_columns, columns) != columns) {
        auto* earlier = std::exchange(m_model, new models::PlainTableModel(table.columns, m_table));
        m_table->setSource(m_model);
        m_table->horizontalHeader()->setSortIndicatorShown(false);
        m_table->horizontalHeader()->setSectionsClickable(false);
        delete earlier;
    }
    m_model->setRows(table.rows);

    const auto& theme = theme::of(this);
    QHash<QString, int> widths;
    QStringList lastFirst;
    for (qsizetype i = 0; i < table.columns.size(); ++i) {
        int width = theme::textWidth(theme.font(theme::Face::SmallMedium), table.columns[i].title) + theme::kPad;
        for (const auto& row : table.rows)
            width = std::max(width, theme::textWidth(theme.font(theme::Face::Mono), row.cells[i].text.left(80)));
        widths.insert(table.columns[i].id, std::min(width + theme::kPad + theme::kGap, kPreviewColumnMax));
        if (i > 3)
            lastFirst.prepend(table.columns[i].id);
    }
    if (std::exchange(m_widths, widths) != widths) {
        m_table->setInitialWidths(widths, table.columns.at(table.columns.at(3).numeric ? 1 : 3).id);
        m_table->setNarrow(widths, lastFirst);
    }
    const auto rows = static_cast<int>(std::clamp<qint64>(m_composer->draft().count, 1, m_rowsShown));
    m_table->setEmptyText(tr("The messages appear here once the draft can be read."));
    m_table->setFixedHeight(m_table->horizontalHeader()->sizeHint().height() + rows * theme.rowHeight());
    m_table->viewport()->update();
}

} // namespace ui::compose
