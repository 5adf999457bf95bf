#pragma once
// The details of the selected node: its state, and each of its edges with the evidence for it.

#include "models/flow/graph.h"
#include "ui/widgets/card.h"

class QAction;

namespace ui::widgets {
class PillLabel;
class PlainTableView;
} // namespace ui::widgets

namespace ui::flow {

class NodePanel : public widgets::Card {
    Q_OBJECT
public:
    /// The actions become buttons, of which only the last has a border.
    NodePanel(const QList<QAction*>& actions, QWidget* parent);
    void showNode(const models::flow::Graph& graph, int node);

signals:
    void neighborChosen(const QString& id);

private:
    class Icon;
    Icon* m_icon;
    widgets::PlainLabel* m_name;
    widgets::PlainLabel* m_summary;
    widgets::PillLabel* m_status;
    widgets::PlainLabel* m_details;
    widgets::PlainTableView* m_edges;
};

} // namespace ui::flow
