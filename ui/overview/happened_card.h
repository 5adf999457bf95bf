#pragma once
// "What happened": the problems that ended in the period of the page, and the changes to the cluster. Each has a bar or
// a diamond below the chart of lag.

#include "ui/overview/watched_time.h"
#include "ui/shell/sentence_label.h"
#include "ui/widgets/card.h"

#include <variant>

class QGridLayout;

namespace models::series {
class MetricsStore;
class PastView;
} // namespace models::series
namespace models::problems {
class ProblemLog;
}
namespace ui::charts {
class TimeAxis;
}
namespace ui::widgets {
class Button;
class DoubtedLabel;
} // namespace ui::widgets

namespace ui::overview {

class ProblemLane;

class HappenedCard : public widgets::Card {
    Q_OBJECT
public:
    /// The head has a button for `allEvents`. All arguments must outlive the card.
    HappenedCard(const models::problems::ProblemLog* log, const models::series::MetricsStore* store,
                 const charts::TimeAxis* axis, QAction* allEvents, QWidget* parent = nullptr);

    /// Reads the log and the watched time again. It changes only the widgets that say something else now.
    void refresh();
    /// The times for which the problems of all groups were read afterwards. Call refresh() after it.
    void setReconstructed(const QList<Stretch>& reconstructed) { m_reconstructed = reconstructed; }
    using Changes = std::shared_ptr<const QList<models::timeline::ClusterChange>>;
    /// Call refresh() after it.
    void setChanges(const Changes& changes) { m_changes = changes; }
    void setNames(const shell::ClusterNames& names);
    /// Puts the lane below a chart's plot, which is given in the coordinates of the card's parent. There is no lane
    /// if the plot takes more than half of the card's width.
    void alignWith(const QRect& plot);

    static constexpr qsizetype kRowsAtFirst = 5;
    static constexpr qsizetype kRowsMore = 20; ///< Each click on the button shows this many more.

signals:
    void undoWanted(const models::timeline::ClusterChange& change);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    /// A problem or a change. It is worded only if it is shown.
    using Entry = std::variant<models::problems::Problem, models::timeline::ClusterChange>;
    struct Row {
        QWidget* line;
        widgets::PlainLabel* label;
        shell::SentenceLabel* sentence;
        widgets::Button* undo;
        widgets::DoubtedLabel* times;
    };
    [[nodiscard]] QList<Entry> entriesIn(const Stretch& period) const;
    void addRow();
    void fill(const Row& row, const models::problems::Problem& problem);
    void fill(const Row& row, const models::timeline::ClusterChange& change);
    void refreshRows();
    void refreshLane();

    const models::problems::ProblemLog* m_log;
    const charts::TimeAxis* m_axis;
    models::series::PastView* m_past;
    Changes m_changes;
    QList<Entry> m_entries; ///< The newest come first.
    QList<Stretch> m_watched;
    QList<Stretch> m_reconstructed;
    qint64 m_todayMs = 0; ///< The rows are worded again when the day or the time zone changes.
    shell::ClusterNames m_names;
    qsizetype m_rowsMax = kRowsAtFirst;
    QRect m_plot;
    QWidget* m_table;
    QGridLayout* m_grid;
    ProblemLane* m_lane;
    widgets::DoubtedLabel* m_empty;
    widgets::Button* m_more;
    QList<Row> m_rows;
};

} // namespace ui::overview
