#pragma once
// The page's last line: whether Samsa keeps watching after the window has closed, and which clusters have alerts.

#include "ui/clusters/cluster_facts.h"
#include "ui/shell/page.h"
#include "ui/widgets/card.h"

class QAbstractButton;

namespace ui::clusters {

class WatchingCard : public widgets::Card {
    Q_OBJECT
public:
    WatchingCard(shell::PageContext& context, QWidget* parent);
    void setClusters(const QList<ClusterFacts>& clusters);

private:
    void refresh();
    void offerAlerts();

    shell::PageContext& m_context;
    QList<ClusterFacts> m_clusters;
    QAbstractButton* m_switch;
    widgets::PlainLabel* m_lead;
    widgets::PlainLabel* m_note;
    QWidget* m_alerts;
};

} // namespace ui::clusters
