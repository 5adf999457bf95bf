#include "ui/compose/generator_form.h"

#include "ui/compose/compose_fields.h"
#include "ui/compose/composer.h"
#include "ui/compose/fitted_table.h"
#include "ui/widgets/flow_layout.h"

#include <QMenu>

using namespace Qt::StringLiterals;

namespace ui::compose {

using models::CellState;
using models::format::count;

namespace {

constexpr qint64 kRateMax = 10'000'000;
constexpr qsizetype kPlaceholdersInMenu = 17;

models::PlainCell partitionCell(const models::compose::PreviewRow& row) {
    if (row.partition >= 0)
        return models::idCell(row.partition);
    const bool isTombstone = row.record && row.record->key && !row.record->value;
    return models::stateCell(isTombstone ? GeneratorForm::tr("where the key is") : GeneratorForm::tr("any"),
                             CellState::Quiet);
}

models::PlainTable previewTable(models::compose::Preview preview, const QString& keyField) {
    // The field that is the key needs no second column, unless it is wrong.
    const qsizetype keyColumn = preview.columns.indexOf(keyField.startsWith(u"value.") ? keyField.mid(6) : keyField);
    const auto isWrongThere = [keyColumn](const auto& row) { return row.cells.value(keyColumn).isWrong; };
    if (keyColumn >= 0 && preview.columns.size() > 1 && std::ranges::none_of(preview.rows, isWrongThere)) {
        preview.columns.removeAt(keyColumn);
        for (auto& row : preview.rows)
            if (keyColumn < row.cells.size())
                row.cells.removeAt(keyColumn);
    }
    models::PlainTable table{{{u"number"_s, GeneratorForm::tr("No."), true},
                              {kDataColumn + u"key"_s, GeneratorForm::tr("Key")},
                              {u"partition"_s, GeneratorForm::tr("Partition"), true}}};
    const QStringList columns = preview.columns.isEmpty() ? QStringList(u"value"_s) : preview.columns;
    for (qsizetype i = 0; i < columns.size(); ++i)
        table.columns.append({kDataColumn + u"value."_s + columns[i],
                              columns[i] == u"value" ? GeneratorForm::tr("Value") : columns[i],
                              !preview.rows.isEmpty() && preview.rows.first().cells.value(i).isNumber});
    const auto cellOf = [](const models::compose::PreviewCell& cell) {
        return models::stateCell(cell.text, cell.isWrong ? CellState::Error : CellState::Normal);
    };
    for (const auto& row : std::as_const(preview.rows)) {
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

GeneratorForm::GeneratorForm(Composer* composer, QAction* shuffle, QAction* startOver, QWidget* parent)
    : QWidget(parent)
    , m_composer(composer)
    , m_count(new NumberField(tr("Count"), {}, models::compose::kCountMax, this))
    , m_rate(new NumberField(tr("Rate"), tr("per second"), kRateMax, this))
    , m_seed(new NumberField(tr("Seed"), {}, std::numeric_limits<quint32>::max(), this)) {
    m_rate->setPlaceholderText(tr("no limit"));
    m_seed->setGroupsDigits(false);
    m_seed->setToolTip(tr("The same seed gives the same messages."));
    const auto listPlaceholders = [this](QMenu* menu) {
        for (const auto& placeholder : models::compose::placeholders()) {
            if (menu->actions().size() == kPlaceholdersInMenu) // All of them would not fit a small screen.
                menu = menu->addMenu(tr("More"));
            menu->addAction(placeholder.example + u'\t' + placeholder.description, this,
                            [this, example = placeholder.example] { emit placeholderChosen(example); });
        }
    };
    auto* fields = new widgets::FlowLayout(theme::kGap);
    fields->setContentsMargins({});
    for (auto* field : {m_count, m_rate, m_seed})
        fields->addWidget(field);
    fields->addWidget(new widgets::Button(shuffle, theme::ButtonKind::Quiet, this));
    fields->addWidget(new MenuButton(tr("Insert a placeholder"), listPlaceholders, this));

    m_scope = fieldNote(u"previewScope"_s, this);
    auto* title = fieldRow();
    title->addWidget(new widgets::PlainLabel(tr("Next messages"), this, theme::Face::Medium));
    title->addWidget(m_scope, 1);
    title->addWidget((new widgets::Button(startOver, theme::ButtonKind::Quiet, this))->small());
    auto* head = new QVBoxLayout;
    head->setContentsMargins(kFormMargin, 0, kFormMargin, 0);
    head->setSpacing(theme::kGap);
    head->addLayout(fields);
    head->addLayout(title);

    m_table = new FittedTable(tr("Next messages"), this);
    m_table->setEmptyText(tr("The messages appear here once the draft can be read."));
    m_table->setRowStyle([this](const models::PlainRow&, int, widgets::CellStyle& look) {
        if (!m_composer->isChecked())
            look.ink = theme::Ink::Tertiary;
    });
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->setSpacing(0);
    column->addLayout(head);
    column->addWidget(m_table);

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
    connect(composer, &Composer::changed, this, [this] { refresh(); });
    refresh();
}

QString GeneratorForm::numberProblem() const {
    for (const auto* field : {m_count, m_rate, m_seed})
        if (QString problem = field->problem(); !problem.isEmpty())
            return problem;
    return {};
}

QString GeneratorForm::summary() const {
    const auto& draft = m_composer->draft();
    if (draft.count == 1)
        return {};
    if (draft.rate == 0)
        return tr("%1 messages").arg(count(draft.count));
    return tr("%1 messages at %2 per second, which takes %3")
        .arg(count(draft.count), count(draft.rate), models::format::duration(draft.count * 1000 / draft.rate));
}

void GeneratorForm::refresh() {
    const auto& draft = m_composer->draft();
    m_seed->setNumber(draft.seed);
    m_count->setNumber(draft.count);
    m_rate->setNumber(draft.rate);
    const auto table =
        previewTable(m_composer->check().preview, draft.key.format == PartFormat::Null ? QString() : draft.key.field);
    QStringList lastFirst;
    for (const auto& column : table.columns.mid(4))
        lastFirst.prepend(column.id);
    m_table->showTable(table, table.columns.at(table.columns.at(3).numeric ? 1 : 3).id, lastFirst);
    m_table->setRowsShown(static_cast<int>(std::clamp<qint64>(draft.count, 1, Composer::kPreviewRows)));

    QStringList scope;
    if (const qsizetype shown = table.rows.size(); shown > 0 && shown < draft.count)
        scope << tr("the first %1 of %2").arg(count(shown), count(draft.count));
    if (draft.skip > 0 && !draft.origin)
        scope << tr("continuing after %1").arg(count(draft.skip));
    if (!m_composer->isChecked() && !table.rows.isEmpty())
        scope = {tr("out of date")};
    m_scope->setText(scope.join(u", "));
}

} // namespace ui::compose
