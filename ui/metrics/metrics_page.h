#pragma once
// What only Prometheus knows of a cluster: bytes in and out, latency, idle handlers, and weeks of messages and lag.
// A Location's name is a topic, and its view has "by" (cluster, broker or topic) and "span" (such as 6h).

#include "models/client/client_config.h"
#include "ui/shell/page.h"

namespace models::changes {
class ChangeService;
}
namespace models::session {
class ClusterSession;
}
namespace ui::charts {
class TimeAxis;
}
namespace ui::widgets {
class ChoiceBox;
class SegmentedChoice;
class StateStack;
} // namespace ui::widgets

namespace ui::metrics {

class MeasureCard;

class MetricsPage : public shell::Page {
    Q_OBJECT
public:
    MetricsPage(shell::PageContext& context, models::session::ClusterSession* session,
                models::changes::ChangeService* changes, QWidget* parent = nullptr);

    void open(const shell::Location& place) override;
    [[nodiscard]] shell::PageHeader header() const override;
    [[nodiscard]] QStringList status() const override;
    [[nodiscard]] shell::Location location() const override;
    [[nodiscard]] QWidget* firstFocus() override;

private:
    QWidget* makeContent();
    void addActions(models::changes::ChangeService* changes);
    void listTopics();
    void tick();
    /// Gives every chart a new reader, with the current settings and choices.
    void readAgain();

    models::session::ClusterSession* m_session;
    models::client::ClientConfig m_config; ///< What the charts' readers were made from.
    QString m_topic;                       ///< Empty for the busiest topics.
    quint64 m_topicsGeneration = 0;        ///< Of the snapshot that m_topics lists.
    charts::TimeAxis* m_axis;
    widgets::StateStack* m_stack = nullptr;
    widgets::SegmentedChoice* m_by = nullptr;
    widgets::ChoiceBox* m_topics = nullptr;
    widgets::SegmentedChoice* m_span = nullptr;
    QList<MeasureCard*> m_cards;
    shell::Action* m_refresh = nullptr;
    shell::Action* m_setUp = nullptr;
};

} // namespace ui::metrics
