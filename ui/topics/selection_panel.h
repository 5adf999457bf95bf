#pragma once
// Describes the selected bars, or the whole period without a selection, above the buttons that take that period.

#include "ui/topics/activity_figures.h"

#include <QWidget>

class QBoxLayout;

namespace ui::widgets {
class PlainLabel;
}

namespace ui::topics {

class SelectionPanel : public QWidget {
    Q_OBJECT
public:
    struct Actions {
        QAction* open = nullptr;
        QAction* sendAgain = nullptr;
        QAction* clear = nullptr;
    };
    SelectionPanel(const Actions& actions, QWidget* parent);

    /// `activity` and `groups` are null while they are not known.
    void describe(const TopicActivity* activity, const Steps& selection, const models::session::GroupsSnapshot* groups);
    /// Makes it a row instead of a column.
    void setNarrow(bool isNarrow);

private:
    /// A line with a name on the left and a value on the right.
    struct Line {
        widgets::PlainLabel* name = nullptr;
        widgets::PlainLabel* value = nullptr;
        /// An empty value leaves the line blank, so that nothing moves while the user drags.
        void set(const QString& nameText, const QString& valueText, const QString& explanation = {}) const;
    };
    Line addLine(QBoxLayout* column);

    QBoxLayout* m_layout;
    widgets::PlainLabel* m_title;
    QWidget* m_clear;
    widgets::PlainLabel* m_time;
    widgets::PlainLabel* m_amount;
    widgets::PlainLabel* m_weekBefore;
    widgets::PlainLabel* m_arrivals;
    QList<Line> m_lines;
};

} // namespace ui::topics
