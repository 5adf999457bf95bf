#include "ui/groups/protocol_dialog.h"

#include "models/changes/poller.h"
#include "models/groups/protocol_tables.h"
#include "models/session/cluster_session.h"
#include "models/topics/setting_guide.h"
#include "ui/shell/error_text.h"
#include "ui/widgets/plain_table_view.h"

#include <QVBoxLayout>

namespace ui::groups {

using namespace Qt::StringLiterals;

ProtocolDialog::ProtocolDialog(models::session::ClusterSession* session, models::changes::ChangeService* changes,
                               const models::session::Group& group, QWidget* near)
    : Dialog(tr("Topology and tasks"), tr("For %1.").arg(group.id), near) {
    if (group.type.toLower() == u"share") {
        showDeliveries(session, changes, group.id);
        showSettings(session, group.id);
    } else {
        showTopology(group);
    }
    setPanelSize({880, 600});
    addChoice(tr("Close"), theme::ButtonKind::Primary, [this] { dismiss(); });
}

void ProtocolDialog::showTopology(const models::session::Group& group) {
    const auto topology = models::groups::topologyTable(group);
    models::PlainTable tasks{
        {{u"client"_s, tr("Client")}, {u"active"_s, tr("Active tasks")}, {u"standby"_s, tr("Standby tasks")}}};
    for (const auto& each : group.members)
        tasks.rows.append(
            {each.memberId, {{each.clientId}, {each.activeTasks.join(u", ")}, {each.standbyTasks.join(u", ")}}});
    auto* topologyView = new widgets::PlainTableView(tr("Topology"), topology,
                                                     {{u"reads"_s, 230}, {u"writes"_s, 230}, {u"changelogs"_s, 230}},
                                                     u"changelogs"_s, this);
    auto* taskView = new widgets::PlainTableView(
        tr("Tasks"), tasks, {{u"client"_s, 334}, {u"active"_s, 230}, {u"standby"_s, 230}}, u"standby"_s, this);
    topologyView->setEmptyText(tr("The group has no topology yet."));
    taskView->setEmptyText(tr("The group has no active members."));
    body()->addWidget(topologyView, 1);
    body()->addWidget(taskView, 1);
}

void ProtocolDialog::showDeliveries(models::session::ClusterSession* session, models::changes::ChangeService* changes,
                                    const QString& group) {
    using namespace models;
    setTitle(tr("Deliveries"));
    setText(tr("Messages in flight in %1. Kafka records a delivery only when it ends.").arg(group));
    const PlainTable empty{models::groups::deliveryColumns()};
    auto* view = new widgets::PlainTableView(
        tr("Deliveries"), empty, {{u"partition"_s, 260}, {u"first"_s, 130}, {u"state"_s, 200}}, u"state"_s, this);
    body()->addWidget(view, 1);
    operations::Arguments arguments;
    arguments.add(u"group"_s, group);
    auto* poller = new models::changes::Poller(changes, models::groups::shareDeliveries, arguments, this);
    connect(poller, &models::changes::Poller::answered, this,
            [view](const operations::Answer& answer) { view->setRows(answer.sections.first().table); });
    connect(poller, &models::changes::Poller::finished, this, [=] {
        view->setEmptyText(poller->error() ? shell::whatFailed(*poller->error())
                                           : tr("No message is waiting to be delivered again."));
    });
    const auto load = [=] {
        view->setRows(empty);
        view->setEmptyText(session->state() == session::SessionState::Connected ? tr("Loading…")
                                                                                : tr("The cluster is not connected."));
        poller->refresh();
    };
    connect(session, &session::ClusterSession::stateChanged, this, load);
    addChoice(tr("Refresh"), theme::ButtonKind::Quiet, load);
    load();
}

void ProtocolDialog::showSettings(models::session::ClusterSession* session, const QString& group) {
    const models::PlainTable empty{{{u"name"_s, tr("Setting")}, {u"value"_s, tr("Value")}}};
    auto* view = new widgets::PlainTableView(tr("Delivery settings"), empty, {{u"name"_s, 340}}, u"value"_s, this);
    body()->addWidget(view, 1);
    const auto fill = [=] {
        const auto configs = session->configs({models::client::ResourceKind::Group, group});
        auto table = empty;
        for (const auto& entry : configs ? configs->entries : QList<models::client::ConfigEntry>())
            if (entry.name.startsWith(u"share.") || entry.name.startsWith(u"errors."))
                table.rows.append(
                    {entry.name,
                     {{entry.name}, {models::topics::settingShown(entry.name, entry.value.value_or(QString()))}}});
        view->setRows(table);
        view->setEmptyText(!configs.errors.isEmpty() ? shell::whatFailed(configs.errors.begin()->error)
                           : configs                 ? tr("The cluster reports none.")
                                                     : tr("Loading…"));
    };
    connect(session, &models::session::ClusterSession::configChanged, this, fill);
    fill();
}

} // namespace ui::groups
