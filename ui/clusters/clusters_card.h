#pragma once
// The headline, and a row for each cluster. Rows keep their places while the pointer is over them.

#include "ui/clusters/cluster_facts.h"
#include "ui/widgets/card.h"

#include <QPointer>

namespace models::activity {
class PastRequest;
}
namespace models::series {
class PastView;
}
namespace ui::widgets {
class Button;
}

namespace ui::clusters {

class ClusterRow;

class ClustersCard : public widgets::Card {
    Q_OBJECT
public:
    explicit ClustersCard(QWidget* parent);
    /// `clusters` must be sorted. `sessions` has the session of each, by its key.
    void setClusters(const QList<ClusterFacts>& clusters,
                     const QHash<QString, models::session::ClusterSession*>& sessions, qint64 nowMs);

    static constexpr int kRowsAtFirst = 8; ///< More would push the problems out of view.

signals:
    void chosen(const QString& key);
    void reviewWanted(const QString& key);
    void remedyWanted(const QString& key, ui::clusters::Remedy remedy);

protected:
    void hideEvent(QHideEvent* event) override;

private:
    class Titles;
    struct Row {
        ClusterRow* widget = nullptr;
        models::series::PastView* past = nullptr;
        models::activity::PastRequest* request = nullptr;
        QPointer<models::session::ClusterSession> session;
    };
    Row makeRow(const QString& key, models::session::ClusterSession* session);
    void arrange();
    void refreshTraffic(qint64 nowMs);

    widgets::PlainLabel* m_headline;
    Titles* m_titles;
    QVBoxLayout* m_list;
    widgets::Button* m_more;
    QHash<QString, Row> m_rows; ///< By key, so the focus stays with a cluster that moves.
    QStringList m_order;
    bool m_showsAll = false;
};

} // namespace ui::clusters
