#pragma once
// How a cluster differs from a declared state.

#include "models/operations/answer.h"
#include "models/operations/change.h"
#include "models/state/cluster_state.h"

namespace models::state {

struct ApplyOptions {
    Scope scope = {};
    bool prune = false; ///< Removes what the state does not list.
    /// Adapts the state to a development cluster: replicas and min.insync.replicas are capped to its brokers, and
    /// what it cannot have is skipped, such as vendor settings and connectors. The notes say each adaptation.
    bool fit = false;
    bool hasPlugins = false; ///< Keeps `fit` from skipping the settings that need plugins, such as tiered storage.
};

struct Difference {
    enum class Action {
        Create,
        Update,
        Delete,     ///< Only with `prune`.
        Unlisted,   ///< The cluster has it and the state does not. It is kept.
        Impossible, ///< Nothing can be applied while there is one. `note` says why.
        Unknown,    ///< It could not be compared, so nothing can be applied. `note` says why.
    };
    Action action = Action::Update;
    Kind kind = Kind::Topics;
    QString name = {};                       ///< "orders"
    QString property = {};                   ///< "retention.ms"; empty for the whole resource.
    QString actual = {};                     ///< In the cluster. Never a secret.
    QString declared = {};                   ///< In the state. Never a secret.
    QString note = {};                       ///< A translated sentence, or empty.
    int line = 0;                            ///< In the file, if it is known.
    std::optional<client::AclRule> acl = {}; ///< One of the ACLs that it is about. They differ only in their operation.
};
/// "create", "unlisted": stable and untranslated.
QString idOf(Difference::Action action);
/// "Create", "Not in the file": translated.
QString titleOf(Difference::Action action);

struct Drift {
    QList<Difference> differences = {};
    QList<operations::Change> changes = {}; ///< What removes the differences, in order.
    QStringList notes = {};                 ///< Sentences about what was skipped, adapted or kept.
    QList<Gap> gaps = {};                   ///< What the login cannot see, so that there may be more differences.

    [[nodiscard]] int count(Difference::Action action) const;
};

/// Reads the cluster and changes nothing. It blocks.
Result<Drift> findDrift(operations::Context& context, const ClusterState& declared, const ApplyOptions& options = {});

/// What the query "state plan" returns: the section "drift", with the Drift as its `detail`. It is not `ok` if there is
/// any difference or gap.
operations::Answer driftAnswer(const Drift& drift);

} // namespace models::state
