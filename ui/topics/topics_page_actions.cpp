// The commands of the topic list.
#include "models/changes/change_service.h"
#include "models/providers/provider_admin.h"
#include "models/session/cluster_session.h"
#include "models/topics/create_topic.h"
#include "ui/shell/error_text.h"
#include "ui/topics/create_topic_dialog.h"
#include "ui/topics/topic_actions.h"
#include "ui/topics/topics_page.h"
#include "ui/widgets/chosen_row.h"

#include <algorithm>

namespace ui::topics {

using namespace Qt::StringLiterals;

void TopicsPage::makeActions() {
    const auto add = [this](const QString& id, const QString& text, const QString& key, const QString& explanation,
                            const std::function<void()>& run, shell::Safety safety = shell::Safety::Harmless) {
        return context().actions().add({.id = u"topics."_s + id,
                                        .text = text,
                                        .key = QKeySequence(key),
                                        .context = u"topics"_s,
                                        .safety = safety,
                                        .explanation = explanation,
                                        .run = run},
                                       this);
    };
    const auto openAs = [this](const QString& kind, const QMap<QString, QString>& view = {}) {
        return [this, kind, view] { context().go({m_place.cluster, kind, targets().value(0), view}); };
    };
    m_links = {
        add(u"messages"_s, tr("Messages"), tr("Ctrl+M"), tr("Read the messages in this topic"), openAs(u"messages"_s)),
        add(u"showPartitions"_s, tr("Partitions"), {}, tr("Show this topic's leaders, replicas and offsets"),
            openAs(u"partitions"_s)),
        add(u"activity"_s, tr("Activity"), {}, tr("Show this topic's messages over time, and the groups that read it"),
            openAs(u"activity"_s)),
        add(u"settings"_s, tr("Settings"), {}, tr("Show and edit this topic's settings"), openAs(u"topic-settings"_s)),
        add(u"compaction"_s, tr("Cleanup"), tr("Ctrl+Shift+O"),
            tr("Choose between retention and compaction, and see what each removes"),
            openAs(u"topic-settings"_s, {{u"compaction"_s, u"1"_s}})),
        add(u"newTab"_s, tr("Open in a new tab"), {}, tr("Read this topic's messages in a new tab"),
            [this] { context().goInNewTab({m_place.cluster, u"messages"_s, targets().value(0), {}}); })};
    m_create = add(
        u"create"_s, tr("Create topic"), tr("Ctrl+N"), tr("Create a topic on this cluster"), [this] { createTopic(); },
        shell::Safety::Changes);
    m_again = add(u"again"_s, tr("Refresh"), tr("F5"), tr("Reload the topics"), [this] { m_session->refresh(); });
    const auto toggled = [this](const QString& key, const QAction* action) {
        context().setState(m_place, key, action->isChecked());
        m_place.view.insert(key, action->isChecked() ? u"1"_s : u"0"_s);
        filterRows();
        refresh();
        emit locationChanged();
    };
    m_internal = add(u"internal"_s, tr("Internal topics"), tr("Ctrl+I"), tr("Show or hide internal topics"),
                     [this, toggled] { toggled(u"internal"_s, m_internal); });
    m_grouped = add(u"grouped"_s, tr("Group by prefix"), {}, tr("Browse the topics by the prefixes of their names"),
                    [this, toggled] { toggled(u"grouped"_s, m_grouped); });
    m_favorite = add(u"favorite"_s, tr("Pin"), {}, tr("Pin the selected topics to the sidebar, or unpin them"),
                     [this] { toggleFavorites(); });
    for (auto* action : {m_internal, m_grouped, m_favorite})
        action->setCheckable(true);
    m_actions = new TopicActions(context(), m_session, m_flow, u"topics"_s, [this] { return targets(); }, this);
}

QStringList TopicsPage::targets() const {
    auto names = m_table->selectedKeys();
    if (names.size() <= 1)
        names = {widgets::chosenKey(m_table)};
    names.removeIf([](const QString& name) { return name.isEmpty() || models::applications::isTopicFold(name); });
    return names;
}

void TopicsPage::refreshActions() {
    m_actions->refresh();
    const auto refusal = m_flow->service()->refusal();
    m_create->setRefusal(refusal ? shell::whatFailed(*refusal) : QString());
    for (auto* link : std::as_const(m_links))
        link->setRefusal(m_actions->showAcls->refusal());
    const auto names = targets();
    m_favorite->setRefusal(names.isEmpty() ? tr("Select a topic first") : QString());
    m_favorite->setChecked(!names.isEmpty() &&
                           std::ranges::all_of(names, [this](const auto& name) { return m_favorites.contains(name); }));
    m_again->setRefusal(m_session->state() == models::session::SessionState::Idle ? tr("The cluster is not connected")
                                                                                  : QString());
    emit headerChanged();
}

/// Pins belong to the cluster, so the sidebar or another tab may have changed them.
void TopicsPage::loadFavorites() {
    const auto favorites = context().state(m_place, u"favorites"_s).toStringList();
    m_favorites = {favorites.begin(), favorites.end()};
    filterRows();
}

void TopicsPage::toggleFavorites() {
    const auto names = targets();
    const QSet<QString> selected(names.begin(), names.end());
    m_favorites = m_favorites.contains(selected) ? m_favorites - selected : m_favorites + selected;
    context().setState(m_place, u"favorites"_s, m_favorites.values());
    filterRows();
    m_table->viewport()->update();
    refresh();
}

void TopicsPage::createTopic() {
    const auto topics = m_session->topics();
    const auto brokers = m_session->brokers();
    CreateTopicDialog::Facts facts;
    facts.cluster = m_session->name();
    // A broker that is down counts too, so that a topic created during a restart gets all its replicas.
    if (brokers)
        facts.brokers = static_cast<int>(brokers->brokers.size());
    if (topics)
        for (const auto& topic : topics->topics)
            facts.taken.insert(topic.name);
    auto* dialog = new CreateTopicDialog(facts, this);
    const auto create = [this, dialog](const models::client::NewTopic& topic, bool sendsNext) {
        const auto refused = [dialog](const models::Error& error) { dialog->showRefusal(shell::whatFailed(error)); };
        const auto select = [this, name = topic.name, sendsNext] {
            m_table->selectKey(name);
            if (sendsNext && isVisible())
                context().go({m_session->key(), QStringLiteral("send"), name, {}});
        };
        // A provider may add to what the form says, so its plan is always shown.
        if (models::providers::hasProviderAdmin(m_session->config().client))
            m_flow->startFrom(dialog, models::topics::CreateTopic{topic}, refused, select);
        else
            m_flow->saveFrom(dialog, models::topics::CreateTopic{topic}, refused, select);
    };
    connect(dialog, &CreateTopicDialog::requested, this, create);
    dialog->open();
}

} // namespace ui::topics
