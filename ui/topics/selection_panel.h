#pragma once
// Describes the selected bars, or the whole period without a selection, above the buttons that take that period.

#include "ui/topics/activity_figures.h"

#include <QWidget>

class QBoxLayout;

namespace ui::widgets {
class DoubtedLabel;
class PlainLabel;
} // namespace ui::widgets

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
    void showAmount(const TopicActivity& activity, const Steps& steps);
    void showReaders(const ReadBy& read);

    QBoxLayout* m_layout;
    widgets::PlainLabel* m_title;
    QWidget* m_clear;
    widgets::PlainLabel* m_time;
    widgets::DoubtedLabel* m_amount;
    widgets::PlainLabel* m_weekBefore;
    widgets::DoubtedLabel* m_readBy;
};

} // namespace ui::topics
