#include "ui/connect/worker_dialogs.h"

#include "models/base/flag_hints.h"
#include "ui/changes/change_form.h"
#include "ui/connect/connector_actions.h"
#include "ui/connect/connector_feed.h"
#include "ui/widgets/button.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/plain_table_view.h"
#include "ui/widgets/state_view.h"

#include <QBoxLayout>

namespace ui::connect {

using namespace models::connect;
using namespace Qt::StringLiterals;
using changes::ChangeForm;
using models::changes::Poller;
using models::operations::Answer;

namespace {

constexpr QSize kWorkerDialogSize(860, 600);

/// The key is "TYPE CLASS VERSION", because a class can have several types and versions.
QList<models::PlainRow> pluginRows(const Answer& answer) {
    QList<models::PlainRow> rows;
    for (const auto& plugin : std::any_cast<const QList<Plugin>&>(answer.detail))
        rows.append({QStringList{plugin.type, plugin.className, plugin.version}.join(u' '),
                     {{shortClassName(plugin.className), static_cast<double>(rows.size())},
                      {plugin.type},
                      {plugin.version},
                      {plugin.className}}});
    return rows;
}

QList<models::PlainRow> loggerRows(const Answer& answer) {
    QList<models::PlainRow> rows;
    for (const auto& logger : std::any_cast<const QList<Logger>&>(answer.detail))
        rows.append({logger.name, {{logger.name}, {logger.level}, models::operations::timeCell(logger.modifiedMs)}});
    return rows;
}

QList<ConnectCluster> connectClustersIn(const changes::ChangeFlow& flow) {
    return connectClustersOf(flow.service()->target().info().config);
}

} // namespace

WorkerTable::WorkerTable(const Spec& spec, models::changes::ChangeService* changes, const QString& cluster,
                         QWidget* parent)
    : QWidget(parent)
    , m_spec(spec)
    , m_poller(new Poller(changes, {}, {}, this, kNeedsConnect))
    , m_clusters(new QComboBox(this)) {
    m_clusters->setAccessibleName(tr("Connect cluster"));
    for (const auto& one : spec.clusters)
        m_clusters->addItem(one.name);
    m_clusters->setCurrentText(cluster);
    m_clusters->setVisible(spec.clusters.size() > 1);
    auto* search = new widgets::SearchField(tr("Filter"), this, {});
    m_table = new widgets::PlainTableView(spec.title, {spec.columns},
                                          {{spec.columns.first().id, 330}, {u"type"_s, 140}, {u"changed"_s, 190}},
                                          spec.columns.last().id, this);
    m_table->setSelectionMode(QAbstractItemView::SingleSelection);
    m_table->setEmptyText(tr("Nothing matches."));
    m_stack = new widgets::StateStack(m_table, this);
    auto* bar = new QHBoxLayout;
    bar->addWidget(m_clusters);
    bar->addWidget(search, 1);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->addLayout(bar);
    layout->addWidget(m_stack, 1);

    connect(search, &widgets::SearchField::searched, m_table, &widgets::TableView::setFilterText);
    connect(search, &widgets::SearchField::leftDown, m_table, qOverload<>(&QWidget::setFocus));
    connect(m_clusters, &QComboBox::currentIndexChanged, this, &WorkerTable::load);
    connect(m_poller, &Poller::answered, this, [this](const Answer& answer) {
        m_table->setRows({m_spec.columns, m_spec.rows(answer)});
        m_stack->showContent();
    });
    auto* again = widgets::localAction(this, tr("Try again"), [this] { load(); });
    connect(m_poller, &Poller::finished, this, [this, again] {
        if (const auto& error = m_poller->error())
            m_stack->state()->showFailed(troubleText(this->cluster(), *error), models::withoutFlagHints(error->why), {},
                                         again);
    });
    m_stack->state()->asSecond();
    load();
}

QString WorkerTable::cluster() const {
    return m_clusters->currentText();
}

void WorkerTable::load() {
    m_table->setRows({m_spec.columns});
    m_stack->state()->showLoading(tr("Asking Connect %1").arg(cluster()));
    m_stack->showState();
    m_poller->setQuery(m_spec.query(cluster()));
    m_poller->poll();
}

void openPluginsDialog(shell::PageContext& context, changes::ChangeFlow* flow, const QString& cluster,
                       QWidget* parent) {
    auto* dialog = new widgets::Dialog(WorkerTable::tr("Plugins"),
                                       WorkerTable::tr("These are installed on the worker that answered."), parent);
    QObject::connect(flow, &QObject::destroyed, dialog, &QObject::deleteLater);
    auto* list = new WorkerTable({WorkerTable::tr("Plugins"),
                                  {{u"plugin"_s, WorkerTable::tr("Plugin")},
                                   {u"type"_s, WorkerTable::tr("Type")},
                                   {u"version"_s, WorkerTable::tr("Version")},
                                   {u"class"_s, WorkerTable::tr("Class")}},
                                  connectClustersIn(*flow),
                                  pluginsQuery,
                                  pluginRows},
                                 flow->service(), cluster, dialog);
    dialog->body()->addWidget(list, 1);
    dialog->setPanelSize(kWorkerDialogSize);
    dialog->addChoice(WorkerTable::tr("Close"), theme::ButtonKind::Quiet, [dialog] { dialog->dismiss(); });
    const auto useSelected = [&context, dialog, list, key = flow->service()->clusterKey()] {
        const shell::Location place{key,
                                    kConnectorsKind,
                                    {},
                                    {{u"do"_s, u"new"_s},
                                     {u"connect"_s, list->cluster()},
                                     {u"plugin"_s, list->table()->currentKey().section(u' ', 1, 1)}}};
        dialog->dismiss();
        context.go(place);
    };
    auto* create = dialog->addChoice(WorkerTable::tr("New connector"), theme::ButtonKind::Primary, useSelected);
    create->setEnabled(false);
    QObject::connect(list->table(), &widgets::TableView::currentKeyChanged, create, [create](const QString& key) {
        create->setEnabled(Plugin{{}, key.section(u' ', 0, 0)}.isConnector());
    });
    QObject::connect(list->table(), &widgets::TableView::rowActivated, create, &QAction::trigger);
    dialog->open();
}

void openLogLevelsDialog(changes::ChangeFlow* flow, const QString& cluster, QWidget* parent) {
    auto* form = new ChangeForm(WorkerTable::tr("Log levels"),
                                WorkerTable::tr("Select a logger, or enter any package or class. A level lasts until "
                                                "the workers restart."),
                                flow, parent);
    auto clusters = connectClustersIn(*flow);
    clusters.removeIf([](const ConnectCluster& one) { return one.isCloud; });
    auto* list = new WorkerTable({WorkerTable::tr("Loggers"),
                                  {{u"logger"_s, WorkerTable::tr("Logger")},
                                   {u"level"_s, WorkerTable::tr("Level")},
                                   {u"changed"_s, WorkerTable::tr("Changed")}},
                                  clusters,
                                  loggersQuery,
                                  loggerRows},
                                 flow->service(), cluster, form);
    form->body()->insertWidget(0, list, 1);
    form->setPanelSize(kWorkerDialogSize);
    auto* logger = form->addLine(WorkerTable::tr("Logger"), u"org.apache.kafka.connect"_s);
    auto* level = form->addChoices(WorkerTable::tr("New level"), logLevels());
    level->setCurrentText(u"DEBUG"_s);
    QObject::connect(list->table(), &widgets::TableView::currentKeyChanged, logger, [logger](const QString& key) {
        if (!key.isEmpty())
            logger->setText(key);
    });
    form->ask([list, logger, level]() -> ChangeForm::Outcome {
        if (logger->text().trimmed().isEmpty())
            return ChangeForm::wrong(WorkerTable::tr("Select or enter a logger."));
        return models::operations::Change(SetLogLevel{list->cluster(), logger->text().trimmed(), level->currentText()});
    });
}

} // namespace ui::connect
