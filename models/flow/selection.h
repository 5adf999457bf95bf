#pragma once
// Chooses the part of a graph to show, and says what was left out.

#include "models/flow/graph.h"

namespace models::flow {

struct Scope {
    /// A node's ID or name, or a pattern with * and ?. Only what is upstream or downstream of it is shown.
    QString around = {};
    QString find = {}; ///< The same for a part of a name, in any case. Only direct neighbors are added.
    bool problemsOnly = false;
    int nodesMax = 0; ///< Zero for no limit.
    /// The topic that an earlier selection of a large graph was centered on, so that the map does not jump.
    QString anchor = {};
    bool operator==(const Scope&) const = default;
    [[nodiscard]] bool isFiltered() const { return !around.isEmpty() || !find.isEmpty() || problemsOnly; }
};

struct Selection {
    Graph graph;
    QStringList matches = {}; ///< The IDs of the nodes that the scope asked for, without their neighbors.
    QString anchor = {};      ///< The ID of the topic that was chosen for a large graph.
    QString leftOut = {};     ///< Sentences, if the limit kept something from being shown.
};

Selection select(const Graph& graph, const Scope& scope);

/// The positions of the nodes that have a problem, the worst first.
QList<int> problemsOf(const Graph& graph);

} // namespace models::flow
