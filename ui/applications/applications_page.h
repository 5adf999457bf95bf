#pragma once
// The Kafka Streams and Flink applications of a cluster, and the topics of the selected one. A Location's name selects
// an application.

#include "models/applications/application.h"
#include "ui/changes/list_state.h"
#include "ui/changes/polled_page.h"

namespace ui::widgets {
class Card;
class SearchField;
class StateStack;
} // namespace ui::widgets

namespace ui::applications {

class ApplicationsPage : public changes::PolledPage {
    Q_OBJECT
public:
    ApplicationsPage(shell::PageContext& context, models::session::ClusterSession* session,
                     models::changes::ChangeService* changes, QWidget* parent = nullptr);

    /// The page polls only this. Topics and groups come from the session.
    void setEvidence(const models::applications::ProducerEvidence& evidence);
    void open(const shell::Location& place) override;
    [[nodiscard]] shell::PageHeader header() const override;
    [[nodiscard]] shell::Location location() const override;
    [[nodiscard]] QString tabTitle() const override { return tr("Applications"); }
    [[nodiscard]] QWidget* firstFocus() override { return m_list; }

private:
    void showAnswer(const models::operations::Answer& answer) override;
    void updateActions() override;
    void findApplications();
    void showApplications(const models::PlainTable& table);
    void showSelected();
    void resetSelected();
    /// Returns null if none is selected.
    [[nodiscard]] const models::applications::Application* selected() const;
    [[nodiscard]] models::Certainty completeness() const;

    std::optional<models::applications::ProducerEvidence> m_evidence;
    QList<models::applications::Application> m_applications;
    widgets::SearchField* m_search;
    widgets::PlainTableView* m_list = nullptr;
    widgets::StateStack* m_listStack = nullptr;
    widgets::Card* m_topicCard = nullptr;
    widgets::PlainTableView* m_topics = nullptr;
    shell::Action* m_reset = nullptr;
    shell::Action* m_openGroup = nullptr;
    shell::Action* m_openTransactions = nullptr;
    changes::ListState m_listState;
};

} // namespace ui::applications
