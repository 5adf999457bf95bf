#pragma once
// The card of the Activity tab that has the bars, the strips and the panel about the selection. It keeps the selection.

#include "ui/topics/selection_panel.h"
#include "ui/widgets/card.h"

#include <memory>

class QGridLayout;

namespace ui::topics {

class ActivityChart;
class PartitionStrips;
class StripFigures;

class ActivityCard : public widgets::Card {
    Q_OBJECT
public:
    /// `showKeys` is offered for a partition that gets far more than its share.
    ActivityCard(const SelectionPanel::Actions& actions, QAction* showKeys, QWidget* parent);

    /// Either may be null. An activity must have steps. The selection stays as long as a part of it is shown.
    void setActivity(const std::shared_ptr<const TopicActivity>& activity,
                     const std::shared_ptr<const models::session::GroupsSnapshot>& groups);
    void select(const charts::Stretch& time);
    [[nodiscard]] Steps selection() const;
    /// The partition that the remark on skew names, or -1.
    [[nodiscard]] int skewedPartition() const { return m_skewedPartition; }
    [[nodiscard]] ActivityChart* chart() const { return m_chart; }
    void setNarrow(bool isNarrow);

signals:
    void selectionChanged();

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    QWidget* makeStripsHead(QAction* showKeys);
    void showSelection();
    void showStrips();

    std::shared_ptr<const TopicActivity> m_activity;
    std::shared_ptr<const models::session::GroupsSnapshot> m_groups;
    charts::Stretch m_selection;
    int m_skewedPartition = -1;
    bool m_isNarrow = false;

    QGridLayout* m_grid;
    ActivityChart* m_chart;
    SelectionPanel* m_panel;
    QWidget* m_stripsHead = nullptr;
    widgets::PlainLabel* m_skew = nullptr;
    QWidget* m_keys = nullptr;
    PartitionStrips* m_strips;
    StripFigures* m_figures;
};

} // namespace ui::topics
