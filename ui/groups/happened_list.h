#pragma once
// "What happened": a group's changes and problems in the period of its page, the newest first.

#include "ui/groups/event_lanes.h"
#include "ui/widgets/card.h"

class QGridLayout;

namespace ui::widgets {
class Button;
} // namespace ui::widgets

namespace ui::groups {

class HappenedList : public widgets::Card {
    Q_OBJECT
public:
    explicit HappenedList(QWidget* parent = nullptr);

    /// `events` are oldest first. Without any, the card is hidden.
    void showEvents(const GroupEvents& events, qint64 nowMs);

    static constexpr qsizetype kRowsAtFirst = 5;
    static constexpr qsizetype kRowsMore = 20;

private:
    class Sign;
    struct Row {
        widgets::PlainLabel* time;
        Sign* sign;
        widgets::PlainLabel* title;
        widgets::PlainLabel* detail;
    };
    void addRow();
    void refreshRows();

    GroupEvents m_events;
    qint64 m_nowMs = 0;
    qsizetype m_rowsMax = kRowsAtFirst;
    QGridLayout* m_grid;
    widgets::Button* m_more = nullptr;
    QList<Row> m_rows;
};

} // namespace ui::groups
