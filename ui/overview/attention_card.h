#pragma once
// "Needs attention": each problem as one sentence, its duration and one button. Muted problems share one gray row.
// Without problems it is a single line.

#include "ui/overview/problems.h"
#include "ui/shell/sentence_label.h"
#include "ui/widgets/card.h"

class QGridLayout;

namespace ui::widgets {
class Button;
class DoubtedLabel;
} // namespace ui::widgets
namespace ui::shell {
class FlatButton;
}

namespace ui::overview {

class AttentionCard : public widgets::Card {
    Q_OBJECT
public:
    explicit AttentionCard(QWidget* parent = nullptr);
    /// It changes only the widgets that say something else now.
    void setAttention(const Attention& attention, qint64 nowMs);
    void setNames(const shell::ClusterNames& names);
    /// Makes it a list of several clusters' problems: it shows more rows, and each names the cluster of its place.
    void setClusters(const QHash<QString, QString>& namesByKey);
    /// Good only if everything was checked, and nothing was found or muted.
    [[nodiscard]] theme::Tone tone() const;

    static constexpr int kRowsAtFirst = 4; ///< More would push the charts out of view.
    static constexpr int kRowsOfClustersAtFirst = 15;
    static constexpr int kRowsAddedMax = 30; ///< Each row has its own widgets, so a long list unfolds in steps.

signals:
    void chosen(const ui::shell::Location& place);
    /// A time of 0 unmutes them. `cluster` is that of the row's place.
    void muteWanted(const QList<qint64>& records, qint64 untilMs, const QString& cluster);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    class Icon;
    class ClusterCell;
    struct Row {
        QWidget* line;
        ClusterCell* cluster;
        Icon* icon;
        widgets::PlainLabel* label;
        shell::SentenceLabel* sentence;
        widgets::DoubtedLabel* duration;
        shell::FlatButton* mute;
        widgets::Button* button;
    };
    void addRow();
    void refresh();
    void refreshHeading();
    void refreshRow(qsizetype index);
    void refreshTimes();
    void muteOrUnmute(qsizetype index);
    [[nodiscard]] bool hasRoomForLabels() const;
    [[nodiscard]] int rowsMax() const;
    [[nodiscard]] bool isMutedRow(qsizetype index) const;

    Attention m_attention;
    QList<shell::Problem> m_shown; ///< One for each visible row.
    shell::ClusterNames m_names;
    qint64 m_nowMs = 0;
    QHash<QString, QString> m_clusters;
    int m_rowsAdded = 0;
    bool m_showsLabels = true; ///< In a narrow list of several clusters, the sentences get their room.
    Icon* m_icon;
    widgets::DoubtedLabel* m_heading;
    widgets::Button* m_more;
    QGridLayout* m_grid;
    QList<Row> m_rows; ///< They are reused, so a button keeps the focus while its sentence changes.
};

} // namespace ui::overview
