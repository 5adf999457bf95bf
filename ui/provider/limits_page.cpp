#include "ui/provider/limits_page.h"

#include "models/changes/batch_change.h"
#include "models/groups/delete_group.h"
#include "models/providers/provider_admin_limits.h"
#include "ui/changes/operation_form.h"
#include "ui/widgets/card.h"

#include <QVBoxLayout>

namespace ui::provider {

using namespace Qt::StringLiterals;

LimitsPage::LimitsPage(shell::PageContext& context, models::session::ClusterSession* session,
                       models::changes::ChangeService* changes, QWidget* parent)
    : PolledPage(u"limits"_s, models::providers::listRecentLimits, {}, context, session, changes, parent) {
    m_create =
        addChange(u"createGroup"_s, tr("Create group"), tr("Create a consumer group, so that consumers can join it"),
                  shell::Safety::Changes, [this] { changes::openOperationForm(u"group create"_s, {}, flow(), this); });
    m_delete = addChange(u"deleteGroup"_s, tr("Delete group"), tr("Delete the selected groups and their offsets"),
                         shell::Safety::Destructive, [this] { deleteGroups(); });
    auto* limits = new widgets::Card(tr("Limits of the plan"), {}, this);
    m_limits = new widgets::PlainTableView(tr("Limits"), models::providers::emptyLimitTable(),
                                           {{u"used"_s, 120}, {u"limit"_s, 120}, {u"share"_s, 180}}, u"name"_s, limits);
    limits->fill(m_limits);
    cards()->addWidget(limits, 1);
    auto* groups = new widgets::Card(tr("Consumer groups"), tr("that consumers may join"), this);
    m_groups = new widgets::PlainTableView(tr("Consumer groups"), models::providers::emptyRegisteredGroupTable(), {},
                                           u"group"_s, groups);
    groups->fill(m_groups);
    cards()->addWidget(groups, 1);
    groups->hide();
    m_groupsCard = groups;
    watch(m_groups, {m_delete});
}

void LimitsPage::showAnswer(const models::operations::Answer& answer) {
    m_hasGroups = false;
    for (const auto& section : answer.sections) {
        auto* table = section.id == u"groups" ? m_groups : m_limits;
        table->setRows(section.table);
        table->setEmptyText(section.emptyText);
        m_hasGroups = m_hasGroups || table == m_groups;
    }
    m_groupsCard->setVisible(m_hasGroups);
    m_notes = answer.notes;
    contentArrived();
}

void LimitsPage::deleteGroups() {
    QList<models::operations::Change> all;
    for (const auto& group : m_groups->selectedKeys())
        all.append(models::groups::DeleteGroup{group});
    if (!all.isEmpty())
        flow()->start(models::changes::makeBatch(all));
}

void LimitsPage::updateActions() {
    const QString unneeded = tr("Groups need not be created on this cluster");
    allow(m_create, m_hasGroups, unneeded);
    allow(m_delete, m_hasGroups && !m_groups->selectedKeys().isEmpty(),
          m_hasGroups ? tr("Select a group first") : unneeded);
}

shell::PageHeader LimitsPage::header() const {
    shell::PageHeader header{tr("Limits")};
    if (m_hasGroups) {
        header.pills.append({tr("shared plan"), theme::Tone::Accent, m_notes.join(u' ')});
        header.actions = {m_delete, m_create};
        header.quiet = {m_delete};
        header.primary = m_create;
    }
    return header;
}

} // namespace ui::provider
