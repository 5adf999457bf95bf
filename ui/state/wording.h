#pragma once
// How the page "State as code" words an export and a comparison. Pure.

#include "models/base/summary.h"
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
};

} // namespace ui::state
