#include "ui/changes/settings_editor.h"

#include "models/backup/keep_copy.h"
#include "models/changes/change_service.h"
#include "models/topics/alter_config.h"
#include "ui/changes/change_flow.h"
#include "ui/changes/setting_dialog.h"
#include "ui/shell/error_text.h"
#include "ui/widgets/card.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/state_view.h"
#include "ui/widgets/table_view.h"

#include <QHeaderView>
#include <QMenu>
#include <QScrollBar>
#include <QTimer>
#include <QVBoxLayout>

namespace ui::changes {

using models::topics::SettingTableModel;

namespace {
constexpr int kNameAtLeast = 230, kNameAtMost = 380, kMeaningAtLeast = 280, kWide = 1000;
} // namespace

SettingsEditor::SettingsEditor(models::changes::ChangeService* service, ChangeFlow* flow, QWidget* parent)
    : QWidget(parent)
    , m_service(service)
    , m_flow(flow)
    , m_model(new SettingTableModel(this))
    , m_card(new widgets::Card(tr("All settings"), {}, this)) {
    m_search = new widgets::SearchField(tr("Filter settings"), m_card);
    m_card->head()->addWidget(m_search);
    m_table = new widgets::TableView(m_card);
    m_table->setSource(m_model);
    m_table->setAccessibleName(tr("Settings"));
    m_table->setCellStyle([](const QModelIndex& index) {
        widgets::CellStyle look;
        const QString state = index.data(models::StateRole).toString();
        if (index.column() == SettingTableModel::NameColumn)
            look.face = theme::Face::Mono;
        if (index.column() == SettingTableModel::NowColumn && state == u"changed")
            look.pill = theme::Tone::Warn;
        if (index.column() == SettingTableModel::NowColumn && state == u"set")
            look.face = theme::Face::Strong;
        if (state == u"off" || index.column() >= SettingTableModel::SourceColumn)
            look.ink = theme::Ink::Secondary;
        look.wraps = index.column() == SettingTableModel::MeaningColumn;
        return look;
    });
    m_table->setEmptyText(tr("No setting matches the filter."));
    m_table->setRowMenu([this](QMenu* menu, const QString& name) {
        menu->addAction(tr("Change…"), this, [this, name] { edit(name); });
        const auto* setting = m_model->find(name);
        menu->addAction(tr("Reset to default"), this, [this, name] { m_model->revert(name); })
            ->setEnabled(setting != nullptr && setting->setHere && !setting->entry.readOnly);
        menu->addAction(tr("Undo edit"), this, [this, name] { m_model->drop(name); })
            ->setEnabled(setting != nullptr && setting->changes);
    });
    connect(m_table, &widgets::TableView::rowActivated, this, [this](const QString& name) { edit(name); });
    m_stack = new widgets::StateStack(m_table, m_card);
    m_card->fill(m_stack);
    auto* whole = new QVBoxLayout(this);
    whole->setContentsMargins({});
    whole->addWidget(m_card);

    // Each row is as high as its explanation, which depends on the column's width.
    auto* fitRows = new QTimer(this);
    fitRows->setSingleShot(true);
    connect(fitRows, &QTimer::timeout, m_table, &QTableView::resizeRowsToContents);
    const auto fitSoon = [fitRows] { fitRows->start(0); };
    connect(m_table->horizontalHeader(), &QHeaderView::sectionResized, this, fitSoon);
    connect(m_table->horizontalHeader(), &QHeaderView::geometriesChanged, this, fitSoon);
    connect(m_table->model(), &QAbstractItemModel::modelReset, this, fitSoon);
    connect(m_table->model(), &QAbstractItemModel::layoutChanged, this, fitSoon);
    connect(m_table->model(), &QAbstractItemModel::rowsInserted, this, fitSoon);
    connect(m_table->model(), &QAbstractItemModel::rowsMoved, this, fitSoon);
    connect(m_table->model(), &QAbstractItemModel::dataChanged, this, fitSoon);
    connect(m_table->horizontalScrollBar(), &QScrollBar::valueChanged, this, fitSoon);

    connect(service, &models::changes::ChangeService::applied, this, [this](const models::operations::Plan& plan) {
        if (models::backup::withoutCopyChoice(plan.change).as<models::topics::AlterConfig>() != nullptr)
            emit applied();
    });
    connect(m_model, &SettingTableModel::pendingEditsChanged, this, &SettingsEditor::changed);
}

void SettingsEditor::addTool(QWidget* tool) {
    m_card->head()->insertWidget(m_card->head()->indexOf(m_search), tool);
}

void SettingsEditor::setNote(const QString& note) {
    m_card->setNote(note);
}

void SettingsEditor::fit() {
    const int room = width();
    // Names in full where there is room for them: the beginnings of many are the same.
    int name = kNameAtLeast;
    const QFontMetrics mono(theme::of(this).font(theme::Face::Mono));
    for (int i = 0; i < m_model->rowCount(); ++i)
        name = std::max(name, static_cast<int>(mono.horizontalAdvance(
                                                   m_model->index(i, SettingTableModel::NameColumn).data().toString()) /
                                               std::max(1.0, theme::of(this).textScale)) +
                                  24);
    name = std::min(name, room >= theme::scaled(this, kWide) ? kNameAtMost : kNameAtLeast);
    if (m_fitted == name)
        return; // widths that somebody gave stay
    m_fitted = name;
    m_table->setNarrow(
        {{QStringLiteral("name"), name}, {QStringLiteral("source"), 130}, {QStringLiteral("meaning"), kMeaningAtLeast}},
        {QStringLiteral("source"), QStringLiteral("meaning")});
    m_table->setInitialWidths({{QStringLiteral("name"), name},
                               {QStringLiteral("now"), room >= theme::scaled(this, kWide) ? 200 : 150},
                               {QStringLiteral("source"), 130}},
                              QStringLiteral("meaning"));
}

void SettingsEditor::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    fit();
}

void SettingsEditor::setResource(const models::client::ConfigResource& resource, const QString& of,
                                 const QStringList& names) {
    m_of = of;
    m_model->setResource(resource, names);
}

void SettingsEditor::setEntries(const QList<models::client::ConfigEntry>* entries, const models::Error* error) {
    if (entries != nullptr) {
        m_model->setEntries(*entries);
        fit();
        m_stack->showContent();
    } else if (error != nullptr) {
        m_stack->state()->showFailed(tr("The settings could not be read"), shell::whatFailed(*error),
                                     shell::nextStep(*error), m_refreshAction);
        m_stack->showState();
    } else if (m_stack->showsContent()) {
        m_model->setEntries({});
        m_stack->state()->showLoading(tr("Loading the settings"));
        m_stack->showState();
    }
}

QString SettingsEditor::refusal() const {
    if (const auto refused = m_service->refusal())
        return shell::whatFailed(*refused);
    return pendingEditCount() == 0 ? tr("No settings were edited") : QString();
}

void SettingsEditor::edit(const QString& name) {
    const auto* row = m_model->find(name);
    if (row == nullptr)
        return;
    SettingFacts facts{m_of,
                       name,
                       row->entry.value.value_or(QString()),
                       row->without.value_or(QString()),
                       models::topics::sourceText(row->entry.source),
                       row->setHere,
                       row->entry.readOnly,
                       row->entry.sensitive,
                       row->entry.synonyms,
                       row->changes && row->wanted ? *row->wanted : QString(),
                       tr("Add to plan")};
    openSettingDialog(this, facts, [this, name](const std::optional<QString>& value) {
        value ? m_model->stageEdit(name, *value) : m_model->revert(name);
    });
}

void SettingsEditor::apply() {
    const auto pendingEdits = m_model->pendingEdits();
    if (!pendingEdits.isEmpty())
        m_flow->start(models::topics::AlterConfig{m_model->resource(), pendingEdits}, true,
                      [this, resource = m_model->resource()] { m_model->dropAllOf(resource); });
}

} // namespace ui::changes
