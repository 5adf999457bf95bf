#pragma once
// The two charts: what goes through the cluster, and how far its readers are behind. They stack when the row is narrow.
// While it is visible, it has the past of their lines read from the cluster.

#include "ui/charts/chart_points.h"
#include "ui/charts/time_axis.h"
#include "ui/shell/page.h"

#include <QDeadlineTimer>
#include <QWidget>

class QBoxLayout;

namespace models::activity {
class PastRequest;
}
namespace models::session {
class ClusterSession;
}

namespace ui::overview {

class ChartCard;

class ChartRow : public QWidget {
    Q_OBJECT
public:
    /// Registers what the charts can show as actions of `page`.
    ChartRow(shell::PageContext& context, models::session::ClusterSession* session, charts::TimeAxis* axis, shell::Page* page);

    enum class By { Topic, Broker, Cluster };
    void choose(By by, bool bytes);
    [[nodiscard]] By by() const { return m_by; }
    [[nodiscard]] bool bytes() const { return m_bytes; }
    /// Charts the groups' lag in messages instead of their time behind.
    void chooseLag(bool inMessages);
    [[nodiscard]] bool showsLagInMessages() const { return m_showsLagInMessages; }
    /// Chooses the lines again.
    void refresh();
    /// Does the same, but only every few seconds while the charts are live and nothing new has been recorded.
    void refreshIfOutdated();
    /// Where the second chart draws its lines, in the row's coordinates.
    [[nodiscard]] QRect lagPlotRect() const;
    [[nodiscard]] bool isReadingPast() const;

    /// The period that the page opens on, unless the cluster is younger.
    static constexpr qint64 kUsualSpanMs = 15 * 60'000;

signals:
    void chosen(); ///< by the user: to be remembered

protected:
    void resizeEvent(QResizeEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    void addChoices(shell::PageContext& context, shell::Page* page);
    void retitle();
    void refreshTraffic();
    void refreshGroups();
    void wantPast();
    /// A period that was shortened to the cluster's lifetime is read whole, because the cluster may prove to be older.
    [[nodiscard]] qint64 wantedFromMs() const;
    /// Whether the period begins before Samsa began to watch in this run.
    [[nodiscard]] bool reachesBack() const;

    models::session::ClusterSession* m_session;
    charts::TimeAxis* m_axis;
    models::activity::PastRequest* m_past;
    QBoxLayout* m_layout;
    ChartCard* m_traffic;
    ChartCard* m_groups;
    QList<std::pair<QAction*, std::function<bool()>>> m_choices; ///< Each with the test of whether it is taken.
    QStringList m_likelyTopics;
    QStringList m_formerlyTroubledGroups;
    quint64 m_chosenAtRevision = 0;
    QDeadlineTimer m_choiceValidity;
    By m_by = By::Topic;
    bool m_bytes = false;
    bool m_showsLagInMessages = false;
};

} // namespace ui::overview
