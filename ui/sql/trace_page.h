#pragma once
// The story of one ID: its messages in all topics, in time order.

#include "models/search/trace.h"
#include "ui/shell/page.h"

class QLineEdit;

namespace models::changes {
class ChangeService;
}
namespace models::masking {
class ClusterMasks;
}
namespace models::session {
class ClusterSession;
}
namespace ui::widgets {
class Card;
class PlainLabel;
class PlainTableView;
class StateStack;
} // namespace ui::widgets

namespace ui::sql {

class TracePage : public shell::Page {
    Q_OBJECT
public:
    /// `masks` is null if the cluster can have no masking rules.
    TracePage(shell::PageContext& context, const models::session::ClusterSession* session,
              models::changes::ChangeService* changes, models::masking::ClusterMasks* masks, QWidget* parent);
    ~TracePage() override;

    /// The view has the ID as "text", "topics" and "since". With "do" set to "run", the trace starts.
    void open(const shell::Location& place) override;
    [[nodiscard]] shell::Location location() const override;
    [[nodiscard]] shell::PageHeader header() const override;
    [[nodiscard]] models::Certainty certainty() const override { return m_certainty; }
    [[nodiscard]] QWidget* firstFocus() override;
    [[nodiscard]] QString workInProgress() const override { return m_running ? tr("searching") : QString(); }

private:
    struct Story;
    QLayout* makeForm();
    void clear();
    void run();
    void showStory(const models::Result<Story>& story);

    const models::session::ClusterSession* m_session;
    models::changes::ChangeService* m_changes;
    QMap<QString, QLineEdit*> m_fields; ///< By their keys in the view.
    widgets::Card* m_card;
    widgets::PlainLabel* m_gaps;
    widgets::PlainLabel* m_value = nullptr; ///< Of the current step.
    QWidget* m_further = nullptr;
    widgets::PlainTableView* m_steps;
    widgets::StateStack* m_stack;
    shell::Action* m_run = nullptr;
    shell::Action* m_stop = nullptr;
    std::shared_ptr<models::search::Trace> m_running;
    QList<shell::Location> m_places; ///< Of each step's message.
    models::Certainty m_certainty;
};

} // namespace ui::sql
