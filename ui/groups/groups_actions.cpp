// The commands of the groups page, and when each is possible.
#include "models/base/format.h"
#include "models/changes/batch_change.h"
#include "models/changes/change_service.h"
#include "models/groups/delete_group.h"
#include "models/session/cluster_session.h"
#include "ui/changes/change_flow.h"
#include "ui/groups/alert_dialog.h"
#include "ui/groups/group_view.h"
#include "ui/groups/groups_page.h"
#include "ui/groups/protocol_dialog.h"
#include "ui/groups/reset_dialog.h"
#include "ui/shell/error_text.h"
#include "ui/widgets/many.h"

namespace ui::groups {

using models::session::SessionState;
namespace format = models::format;

void GroupsPage::makeActions() {
    auto& actions = context().actions();
    const QString here = QStringLiteral("groups");
    m_delete = actions.add({.id = QStringLiteral("groups.delete"),
                            .text = tr("Delete group"),
                            .key = QKeySequence(tr("Shift+Del")),
                            .context = here,
                            .safety = shell::Safety::Destructive,
                            .explanation = tr("Delete the group and its committed offsets"),
                            .run =
                                [this] {
                                    QList<models::operations::Change> all;
                                    for (const auto& group : targets())
                                        all.append(models::groups::DeleteGroup{group});
                                    if (all.isEmpty())
                                        return;
                                    const bool open = !m_place.name.isEmpty();
                                    m_flow->start(models::changes::makeBatch(all), true, [this, open] {
                                        if (open)
                                            context().go({m_place.cluster, QStringLiteral("groups"), {}, {}});
                                    });
                                }},
                           this);
    m_reset = actions.add({.id = QStringLiteral("groups.reset"),
                           .text = tr("Reset offsets"),
                           .key = QKeySequence(tr("Ctrl+Shift+R")),
                           .context = here,
                           .safety = shell::Safety::Changes,
                           .explanation = tr("Change where this group continues reading"),
                           .run = [this] { resetOffsets(); }},
                          this);
    m_undo = actions.add({.id = QStringLiteral("groups.undo"),
                          .text = tr("Undo the last change"),
                          .key = QKeySequence(tr("Ctrl+Z")),
                          .context = here,
                          .safety = shell::Safety::Changes,
                          .explanation = tr("Restore the offsets from before the last change made here"),
                          .run = [this] { m_flow->undoLast(); }},
                         this);
    connect(m_flow, &changes::ChangeFlow::undoChanged, this, [this] { refresh(); });
    m_access = actions.add({.id = QStringLiteral("groups.access"),
                            .text = tr("Show ACLs"),
                            .context = here,
                            .explanation = tr("Show the ACLs for this group"),
                            .run =
                                [this] {
                                    context().go({m_place.cluster,
                                                  QStringLiteral("access"),
                                                  {},
                                                  {{QStringLiteral("resource"), QStringLiteral("Group")},
                                                   {QStringLiteral("of"), target()},
                                                   {QStringLiteral("about"), QStringLiteral("1")}}});
                                }},
                           this);
    m_again = actions.add({.id = QStringLiteral("groups.again"),
                           .text = tr("Refresh"),
                           .key = QKeySequence(tr("F5")),
                           .context = here,
                           .explanation = tr("Reload the groups"),
                           .run = [this] { m_session->refresh(); }},
                          this);
    m_alert = actions.add({.id = QStringLiteral("groups.alert"),
                           .text = tr("Lag alert"),
                           .key = QKeySequence(tr("Ctrl+Shift+A")),
                           .context = here,
                           .explanation = tr("Get a desktop notification when this group falls behind"),
                           .run = [this] { promptForAlert(); }},
                          this);
    const auto showDetails = [this] {
        if (const auto* group = m_group->group())
            (new ProtocolDialog(m_session, m_changes, *group, this))->open();
    };
    m_details = context().actions().add({.id = QStringLiteral("groups.details"),
                                         .text = tr("Topology and tasks"),
                                         .context = QStringLiteral("groups"),
                                         .explanation = tr("Show the details of a share or streams group"),
                                         .run = showDetails},
                                        this);
}

void GroupsPage::resetOffsets() {
    if (target().isEmpty())
        return;
    (new ResetDialog(m_session, target(), m_group->selectedPartitions(), m_flow, this))->open();
}

void GroupsPage::promptForAlert() {
    const QString id = target();
    if (id.isEmpty())
        return;
    const auto* group = m_session->groups() ? m_session->groups()->find(id) : nullptr;
    QString now;
    if (group != nullptr && group->lag >= 0 && group->lagCertainty.kind != models::Certainty::Kind::Stale)
        now = tr("Now %1 message(s) behind.", nullptr, widgets::many(group->lag))
                  .arg(models::qualified(format::count(group->lag), group->lagCertainty));
    (new AlertDialog(m_alerts, *m_flow, id, now, this))->open();
}

void GroupsPage::refreshActions() {
    const auto refusal = m_changes->refusal();
    m_delete->setRefusal(refusal              ? shell::whatFailed(*refusal)
                         : target().isEmpty() ? tr("Select a group first")
                                              : QString());
    const auto count = static_cast<int>(targets().size());
    const QString notOne = count > 1 ? tr("Select a single group") : QString(); // what is selected is what is meant
    m_delete->setText(count > 1 ? tr("Delete %n group(s)", nullptr, count) : tr("Delete group"));
    m_reset->setRefusal(!notOne.isEmpty() ? notOne : m_delete->refusal());
    m_undo->setRefusal(refusal                         ? shell::whatFailed(*refusal)
                       : m_flow->undoTitle().isEmpty() ? tr("There is nothing to undo")
                                                       : QString());
    m_access->setRefusal(target().isEmpty() ? tr("Select a group first") : notOne);
    m_again->setRefusal(m_session->state() == SessionState::Idle ? tr("The cluster is not connected") : QString());
    m_alert->setRefusal(target().isEmpty() ? tr("Select a group first") : notOne);
    const QString protocol = m_group->group() != nullptr ? m_group->group()->type.toLower() : QString();
    const bool special = protocol == u"share" || protocol == u"streams";
    m_details->setText(protocol == u"share" ? tr("Deliveries") : tr("Topology and tasks"));
    m_details->setRefusal(special ? QString() : tr("Open a share or streams group first"));
}

} // namespace ui::groups
