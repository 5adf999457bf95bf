#pragma once
// All clusters on one page. It looks at them once a second, and only while it is visible.

#include "ui/clusters/cluster_facts.h"
#include "ui/shell/page.h"

#include <QElapsedTimer>

class QScrollArea;

namespace ui::widgets {
class StateStack;
}

namespace ui::clusters {

class ClustersCard;
class WatchingCard;

/// The card that lists the problems of all clusters.
struct ProblemList {
    QWidget* widget = nullptr;
    std::function<void(const QList<ClusterFacts>& sorted, qint64 nowMs)> show;
};

/// What the page needs from the window.
struct ClusterAccess {
    std::function<QList<WatchedCluster>()> clusters;
    std::function<void(const QString& key)> open;
    std::function<void(const QString& key, Remedy remedy)> remedy;
    /// The list calls `changed` after it has muted something.
    std::function<ProblemList(shell::PageContext& context, std::function<void()> changed, QWidget* parent)>
        makeProblemList;
};

class ClustersPage : public shell::Page {
    Q_OBJECT
public:
    ClustersPage(shell::PageContext& context, ClusterAccess access, QWidget* parent);
    void open(const shell::Location& place) override;
    [[nodiscard]] shell::PageHeader header() const override;
    [[nodiscard]] shell::Location location() const override;
    [[nodiscard]] QWidget* firstFocus() override;

protected:
    void showEvent(QShowEvent* event) override;

private:
    void makeCards();
    void refresh();
    void connectAll();

    ClusterAccess m_access;
    QList<ClusterFacts> m_facts;
    QElapsedTimer m_sinceRefresh;
    widgets::StateStack* m_stack = nullptr;
    QScrollArea* m_scroll = nullptr;
    ClustersCard* m_clusters = nullptr;
    ProblemList m_problems;
    WatchingCard* m_watching = nullptr;
    shell::Action* m_connectAll;
    bool m_offersConnectAll = false;
};

} // namespace ui::clusters
