#pragma once
// What the sub-tabs Activity, Partitions and Settings share. The Location's name is the topic.

#include "models/session/cluster_session.h"
#include "ui/changes/list_state.h"
#include "ui/topics/topic_actions.h"

namespace ui::widgets {
class StateView;
}

namespace ui::topics {

class TopicPage : public shell::Page {
    Q_OBJECT
public:
    void open(const shell::Location& place) final;
    [[nodiscard]] shell::Location location() const override { return m_listState.applyTo(m_place); }

protected:
    TopicPage(const QString& kind, shell::PageContext& context, models::session::ClusterSession* session,
              models::changes::ChangeService* changes, QWidget* parent);
    void showEvent(QShowEvent* event) override;

    /// Forgets everything about the previous topic.
    virtual void switchTopic() = 0;
    /// Shows what the session knows. It is not called for news that arrives while the page is hidden.
    virtual void showTopic() = 0;
    /// Calls showTopic() and updates the actions and the header, unless the page is hidden.
    void follow();

    /// Returns null while the topic is not known.
    [[nodiscard]] const models::session::Topic* topic() const;
    /// Says why topic() is null.
    void explainMissingTopic(widgets::StateView* state) const;
    void setView(const QString& key, const QString& value);

    [[nodiscard]] const shell::Location& place() const { return m_place; }
    [[nodiscard]] models::session::ClusterSession* cluster() const { return m_session; }
    [[nodiscard]] changes::ChangeFlow* flow() const { return m_flow; }
    [[nodiscard]] TopicActions* topicActions() const { return m_actions; }
    [[nodiscard]] shell::Action* refreshAction() const { return m_refresh; }
    [[nodiscard]] changes::ListState& listState() { return m_listState; }

private:
    void updatePage();

    models::session::ClusterSession* m_session;
    changes::ChangeFlow* m_flow;
    TopicActions* m_actions;
    shell::Action* m_refresh;
    changes::ListState m_listState;
    shell::Location m_place;
};

} // namespace ui::topics
