#pragma once
// The lab's timeline, as lanes over time and as a table. A click on the lanes selects the nearest row.

#include "models/lab/lab_state.h"
#include "ui/widgets/card.h"

namespace models {
class PlainTableModel;
}
namespace ui::widgets {
class SegmentedChoice;
class TableView;
} // namespace ui::widgets

namespace ui::lab {

class TimelineCard : public widgets::Card {
    Q_OBJECT
public:
    explicit TimelineCard(QWidget* parent);
    void setContent(const models::lab::LabState::Content& content, qint64 nowMs);
    /// The filter and the range are indexes of their choices. Others are taken for the first.
    void setChoices(int filter, int range);

signals:
    void choicesChanged(int filter, int range);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    class Lanes;
    void choose(int filter, int range);
    void showRangeMenu();
    void fill();
    void fit();
    [[nodiscard]] bool passes(const models::lab::TimelineEntry& entry) const;

    widgets::SegmentedChoice* m_filter;
    QAction* m_rangeAction;
    QWidget* m_rangeButton;
    Lanes* m_lanes;
    models::PlainTableModel* m_model;
    widgets::TableView* m_table;
    QList<models::lab::TimelineEntry> m_entries;
    QHash<int, theme::Tone> m_faultTones; ///< Of the active faults, by ID.
    QHash<qint64, theme::Tone> m_rowTones;
    QString m_filled; ///< Identifies what the table shows.
    qint64 m_nowMs = 0;
    int m_range = 0;
    bool m_isCut = false;
};

} // namespace ui::lab
