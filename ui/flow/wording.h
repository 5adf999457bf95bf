#pragma once
// Nodes and edges in words and tables. Any thread.

#include "models/base/plain_table.h"
#include "models/flow/graph.h"
#include "ui/shell/location.h"
#include "ui/theme/theme.h"

#include <QCoreApplication>

namespace ui::flow {

struct Wording {
    Q_DECLARE_TR_FUNCTIONS(FlowWording)
};

QString iconOf(models::flow::NodeKind kind);
theme::Tone toneOf(models::flow::Severity severity);
/// The second line of a node: "6 partitions, 420/s".
QString summaryOf(const models::flow::Node& node);
/// Whether the last line of labelOf() is the lag.
bool isLagLabeled(const models::flow::Edge& edge);
/// The lines of an edge's label: its rate if that is known, and its lag unless that is zero or unknown.
QStringList labelOf(const models::flow::Edge& edge);
/// For tooltips and screen readers.
QString describe(const models::flow::Graph& graph, int node);
QString describe(const models::flow::Graph& graph, const models::flow::Edge& edge);

/// The node's own page. It is empty if there is none.
shell::Location placeOf(const models::flow::Node& node, const QString& cluster);

/// One row for each node, whose key is its ID. Unknown producers appear only in their topics' rows.
models::PlainTable listOf(const models::flow::Graph& graph);
/// One row for each edge of a node, or none if `node` is -1. neighborOfRow() reads a row's key.
models::PlainTable edgesOf(const models::flow::Graph& graph, int node);
QString neighborOfRow(const QString& key);

} // namespace ui::flow
