#pragma once
// One cluster at a glance: what needs attention, traffic and lag, its brokers, and recent events. The brokers of a
// local cluster can be killed, paused and started here.

#include "ui/overview/brokers_card.h"
#include "ui/overview/leadership_history.h"
#include "ui/shell/page.h"

namespace models::changes {
class ChangeService;
}
namespace models::localcluster {
class LocalClusterService;
}
namespace models::maintenance {
class ThrottleCleaner;
}
namespace models::session {
class ClusterSession;
}
namespace ui::changes {
class ChangeFlow;
}
namespace ui::charts {
class TimeAxis;
}
namespace ui::widgets {
class StateStack;
}

namespace ui::overview {

class AttentionCard;
class ChartRow;
class EventsCard;
class ProblemWatch;

class OverviewPage : public shell::Page {
    Q_OBJECT
public:
    /// `local` is null and `localName` empty for a remote cluster. All must outlive the page.
    OverviewPage(shell::PageContext& context, models::session::ClusterSession* session,
                 models::changes::ChangeService* changes, ProblemWatch* problems,
                 models::localcluster::LocalClusterService* local, const QString& localName, QWidget* parent = nullptr);

    void open(const shell::Location& place) override;
    [[nodiscard]] shell::PageHeader header() const override;
    [[nodiscard]] QString tabTitle() const override { return tr("Overview"); }
    [[nodiscard]] QStringList status() const override;
    [[nodiscard]] shell::Location location() const override;
    [[nodiscard]] QWidget* firstFocus() override;

private:
    void makeActions();
    void refresh();      ///< brokers, states, header; after any snapshot
    void note(qint64 nowMs); ///< what the charts tell later, also while nobody looks
    void refreshCards(qint64 nowMs);
    void refreshState();
    void refreshActions();
    void tick();
    void carryOut(int broker, BrokerCommand wish);
    void showLogOf(int broker);
    void follow(const shell::Location& problem);
    [[nodiscard]] bool clusterStopped() const; ///< a local one without a supervisor

    models::session::ClusterSession* m_session;
    models::changes::ChangeService* m_changes;
    ProblemWatch* m_problems;
    models::maintenance::ThrottleCleaner* m_throttles; ///< Null if the cluster has none.
    models::localcluster::LocalClusterService* m_local;
    QString m_localName;
    changes::ChangeFlow* m_flow;
    charts::TimeAxis* m_axis;
    LeadershipHistory m_history;
    QList<BrokerFacts> m_facts;
    int m_ticks = 0;
    bool m_refreshPending = false;
    bool m_moreChanged = false; ///< than the brokers

    widgets::StateStack* m_stack;
    AttentionCard* m_attention;
    ChartRow* m_charts;
    BrokersCard* m_brokers;
    EventsCard* m_happened;
    shell::Action* m_copyAddress;
    shell::Action* m_start = nullptr;
    shell::Action* m_stop = nullptr;
    shell::Action* m_tryAgain;
    QMap<BrokerCommand, shell::Action*> m_brokerActions; ///< They act on the selected broker.
    shell::Location m_place;
    shell::PageHeader m_lastHeader;
    QStringList m_lastStatus;
};

} // namespace ui::overview
