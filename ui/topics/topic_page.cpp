#include "ui/topics/topic_page.h"

#include "ui/shell/topic_commands.h"
#include "ui/shell/unreachable.h"
#include "ui/widgets/state_view.h"

namespace ui::topics {

using namespace Qt::StringLiterals;

TopicPage::TopicPage(const QString& kind, shell::PageContext& context, models::session::ClusterSession* session,
                     models::changes::ChangeService* changes, QWidget* parent)
    : Page(context, parent)
    , m_session(session)
    , m_flow(new changes::ChangeFlow(changes, context, this))
    , m_actions(new TopicActions(
          context, session, m_flow, kind,
          [this] { return m_place.name.isEmpty() ? QStringList() : QStringList{m_place.name}; }, this))
    , m_refresh(context.actions().add({.id = kind + u".again"_s,
                                       .text = tr("Refresh"),
                                       .key = QKeySequence(tr("F5")),
                                       .context = kind,
                                       .explanation = tr("Reload this topic"),
                                       .run = [session] { session->refresh(); }},
                                      this)) {
    shell::setTopicCommands(this, m_actions->ofOneTopic());
    using models::session::ClusterSession;
    connect(session, &ClusterSession::topicsChanged, this, &TopicPage::follow);
    connect(session, &ClusterSession::stateChanged, this, &TopicPage::follow);
    connect(session, &ClusterSession::readOnlyChanged, this, &TopicPage::follow);
    connect(m_actions, &TopicActions::deleted, this, [this] {
        if (isVisible())
            this->context().go({m_place.cluster, u"topics"_s, {}, {}});
    });
}

void TopicPage::open(const shell::Location& place) {
    const bool other = m_place.isEmpty() || place.name != m_place.name;
    m_place = place;
    {
        const QSignalBlocker halfOpened(this);
        if (other)
            switchTopic();
        updatePage();
        m_listState.restore(place);
    }
    emit headerChanged();
}

void TopicPage::showEvent(QShowEvent* event) {
    Page::showEvent(event);
    follow();
}

void TopicPage::follow() {
    if (isVisible() && !m_place.isEmpty())
        updatePage();
}

void TopicPage::updatePage() {
    m_session->lookAtTopic(m_place.name);
    m_actions->refresh();
    m_refresh->setRefusal(m_session->state() == models::session::SessionState::Idle ? tr("The cluster is not connected")
                                                                                    : QString());
    showTopic();
    emit headerChanged();
}

const models::session::Topic* TopicPage::topic() const {
    return m_session->topics() ? m_session->topics()->find(m_place.name) : nullptr;
}

void TopicPage::explainMissingTopic(widgets::StateView* state) const {
    const auto brokers = m_session->brokers();
    if (brokers && brokers->visibility.hiddenTopics.contains(m_place.name))
        state->showEmpty(tr("%1 is not visible to this login").arg(m_place.name),
                         tr("Ask an administrator for an ACL with the Describe operation."), nullptr, u"lock"_s);
    else if (!m_session->topics())
        shell::showNoAnswerYet(state, context().actions(), *m_session,
                               tr("Loading the topic from %1").arg(m_session->name()), m_refresh);
    else if (m_place.name.isEmpty())
        shell::showNoTopic(state, context().actions());
    else if (m_session->hasLimitedAccess())
        state->showEmpty(tr("No topic %1 is visible").arg(m_place.name),
                         tr("It does not exist, or this login is not allowed to describe it."));
    else
        state->showEmpty(tr("There is no topic %1").arg(m_place.name),
                         tr("It may have been deleted, or does not exist yet."));
}

void TopicPage::setView(const QString& key, const QString& value) {
    m_place.view.insert(key, value);
    emit locationChanged();
}

} // namespace ui::topics
