#pragma once
// How the pages word an export, and a comparison with a file or another cluster. Pure.

#include "models/base/summary.h"
#include "models/state/cluster_comparison.h"
#include "models/state/drift.h"

#include <QCoreApplication>

namespace ui::state {

/// What the page says about an export or a comparison: in all, and of each kind.
struct Findings {
    models::Summary summary;
    QMap<models::state::Kind, QString> kinds = {};
};

struct Wording {
    Q_DECLARE_TR_FUNCTIONS(ui::state::Wording)
public:
    /// What an export is for. The page shows it until the cluster has been read.
    static Findings beforeExport(const QString& cluster);
    static Findings ofExport(const QString& cluster, const models::state::ClusterState& state,
                             const models::state::Scope& scope);

    static Findings beforeComparison(const QString& cluster, const QString& fileName);
    static Findings ofDrift(const QString& cluster, const QString& fileName, const models::state::Drift& drift,
                            const models::state::Scope& scope);
    /// "Topic orders: retention.ms is 1 day in the cluster, and 7 days in the file"
    static QString sentenceOf(const models::state::Difference& difference);

    /// `source` is empty while none is chosen.
    static models::Summary beforeClusterComparison(const QString& target, const QString& source);
    static models::Summary ofClusterComparison(const QString& target,
                                               const models::state::ClusterComparison& comparison);
};

} // namespace ui::state
