#pragma once
// A topic's Activity tab: its messages over time, by partition, and the groups that read it. The view's key "period" is
// a PeriodChoice's text, and "selected" is a group.

#include "ui/topics/activity_figures.h"
#include "ui/topics/topic_page.h"

namespace models::activity {
class PastRequest;
}
namespace ui::changes {
class SummaryCard;
}
namespace ui::charts {
class PeriodChoice;
class TimeAxis;
} // namespace ui::charts

namespace ui::topics {

class ActivityCard;
class ReadersCard;

class ActivityPage : public TopicPage {
    Q_OBJECT
public:
    ActivityPage(shell::PageContext& context, models::session::ClusterSession* session,
                 models::changes::ChangeService* changes, QWidget* parent = nullptr);

    [[nodiscard]] shell::PageHeader header() const override;
    [[nodiscard]] models::Certainty certainty() const override;
    [[nodiscard]] QStringList status() const override;
    [[nodiscard]] shell::Location location() const override;
    [[nodiscard]] QWidget* firstFocus() override;

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void makeActions();
    void makeCards();
    void fitPeriodChoice();
    void switchTopic() override;
    void showTopic() override;
    /// Moves the axis to the present, and tells the request what the page shows.
    void askForPast();
    void showActivity();
    void updateActions();
    [[nodiscard]] bool isOfThisView(const TopicActivity& activity) const;

    /// The selection, or the whole period without one. It needs an activity.
    [[nodiscard]] Steps chosenSteps() const;
    /// The same as "since" and "until" of a view.
    [[nodiscard]] QMap<QString, QString> chosenView() const;
    void sendAgain();
    void showKeys();
    void openGroup(const QString& group);

    charts::TimeAxis* m_axis;
    charts::PeriodChoice* m_period;
    QWidget* m_periodInHeader = nullptr; ///< These two hold the period in turn.
    QWidget* m_periodInPage = nullptr;
    models::activity::PastRequest* m_past;
    std::shared_ptr<const TopicActivity> m_activity; ///< It is null, or has steps.
    QString m_shownPeriod;
    bool m_isShown = false; ///< Unlike isVisible(), it is false while the window is minimized.

    changes::SummaryCard* m_summary = nullptr;
    ActivityCard* m_card = nullptr;
    ReadersCard* m_readers = nullptr;
    widgets::StateView* m_missing = nullptr;
    shell::Action* m_openMessages = nullptr;
    shell::Action* m_sendAgain = nullptr;
    shell::Action* m_clear = nullptr;
    shell::Action* m_showKeys = nullptr;
    shell::Action* m_showTable = nullptr;
    shell::Action* m_openGroup = nullptr;
};

} // namespace ui::topics
