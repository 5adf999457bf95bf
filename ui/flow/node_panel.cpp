#include "ui/flow/node_panel.h"

#include "ui/flow/wording.h"
#include "ui/theme/icons.h"
#include "ui/widgets/button.h"
#include "ui/widgets/label.h"
#include "ui/widgets/pill.h"
#include "ui/widgets/plain_table_view.h"
#include "ui/widgets/row_links.h"

#include <QPainter>

namespace ui::flow {

using namespace Qt::StringLiterals;

class NodePanel::Icon : public QWidget {
public:
    explicit Icon(QWidget* parent)
        : QWidget(parent) {
        setFixedSize(16, 16);
    }
    void setName(const QString& name) {
        m_name = name;
        update();
    }

protected:
    void paintEvent(QPaintEvent*) override {
        QPainter painter(this);
        theme::drawIcon(&painter, rect(), m_name, theme::of(this).ink2);
    }

private:
    QString m_name;
};

NodePanel::NodePanel(const QList<QAction*>& actions, QWidget* parent)
    : Card(parent) {
    auto* content = new QWidget(this);
    m_icon = new Icon(content);
    m_name = (new widgets::PlainLabel({}, content, theme::Face::Strong))->shrinkable();
    m_name->setElide(Qt::ElideMiddle);
    m_summary = (new widgets::PlainLabel({}, content, theme::Face::Text, theme::Ink::Secondary))->shrinkable();
    m_status = new widgets::PillLabel({}, theme::Tone::Neutral, content);
    auto* line = new QHBoxLayout;
    line->setContentsMargins(12, 6, 8, 6);
    line->setSpacing(theme::kGap);
    for (QWidget* widget : std::initializer_list<QWidget*>{m_icon, m_name, m_summary, m_status})
        line->addWidget(widget, 0, Qt::AlignVCenter);
    line->addStretch(1);
    for (QAction* action : actions)
        line->addWidget(new widgets::Button(
            action, action == actions.last() ? theme::ButtonKind::Normal : theme::ButtonKind::Quiet, content));

    m_details = (new widgets::PlainLabel({}, content, theme::Face::Small, theme::Ink::Secondary))->shrinkable();
    auto* detailsLine = new QHBoxLayout;
    detailsLine->setContentsMargins(12, 0, 12, 6);
    detailsLine->addWidget(m_details);
    m_edges = new widgets::PlainTableView(tr("Edges of the selection"), edgesOf({}, -1),
                                          {{u"name"_s, 200}, {u"role"_s, 80}, {u"rate"_s, 84}, {u"lag"_s, 96}},
                                          u"evidence"_s, content);
    m_edges->setEmptyText(tr("No reader or writer is known."));
    widgets::openRowsByClick(m_edges);
    connect(m_edges, &widgets::TableView::rowActivated, this,
            [this](const QString& key) { emit neighborChosen(neighborOfRow(key)); });

    auto* column = new QVBoxLayout(content);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addLayout(line);
    column->addLayout(detailsLine);
    column->addWidget(widgets::hairline(content));
    column->addWidget(m_edges, 1);
    fill(content);
    setMinimumHeight(150);
}

void NodePanel::showNode(const models::flow::Graph& graph, int node) {
    const auto& shown = graph.nodes[node];
    m_icon->setName(iconOf(shown.kind));
    m_name->setText(shown.name);
    m_summary->setText(summaryOf(shown));
    m_status->set(shown.status, toneOf(shown.severity));
    m_status->setVisible(!shown.status.isEmpty());
    QStringList details = shown.details.split(u'\n', Qt::SkipEmptyParts);
    if (!shown.folded.isEmpty())
        details << tr("Internal topics: %1").arg(shown.folded.join(u", "_s));
    m_details->setText(details.join(u" · "_s));
    m_details->setVisible(!details.isEmpty());
    m_edges->setRows(edgesOf(graph, node));
}

} // namespace ui::flow
