#pragma once
// How two clusters differ in topics, their settings, ACLs and schemas. It is the target's drift from the source's
// state, gathered into one item for each thing that can be promoted.

#include "models/base/certainty.h"
#include "models/operations/context.h"
#include "models/state/cluster_state.h"

namespace models::state {

/// One difference of an item. A side's value is empty if that side does not have it.
struct ComparedValue {
    QString property = {}; ///< "partitions", "retention.ms", or an ACL's resource. It is empty for the whole item.
    QString source = {};
    QString target = {};
    bool isSetting = false; ///< It is a topic's setting, with the values as Kafka has them.
};

/// A topic, a subject, or the ACLs of a principal for one name. An item without a name is about the whole cluster.
struct ComparedItem {
    enum class Side { Both, Source, Target };
    enum class Promotion {
        None,
        ToTarget,
        ToSource, ///< The target has all that the source has, and more.
    };

    Kind kind = Kind::Topics;
    QString name = {};       ///< On the target, unless only the source has it.
    QString sourceName = {}; ///< What Promote takes.
    QString resource = {};   ///< The name in the ACLs' resource: on the source, unless only the target has them.
    QString topic = {};      ///< The source's topic to which the subject or the ACLs belong, if there is one.
    Side side = Side::Both;
    QList<ComparedValue> values = {};
    QString sourceUnknown = {}; ///< A sentence that says why the source's side could not be read, or an empty text.
    QString targetUnknown = {};
    Promotion promotion = Promotion::None;
    QString obstacle = {};       ///< A sentence that says why a difference cannot be promoted, or an empty text.
    bool hasOwnSettings = false; ///< The target's topic has settings that the source's does not set.

    [[nodiscard]] bool isUnknown() const { return !sourceUnknown.isEmpty() || !targetUnknown.isEmpty(); }
    /// It is the same after the clusters are swapped, for every item that can be promoted to the source.
    [[nodiscard]] QString key() const { return idOf(kind) + u'/' + name + u'/' + resource; }
};

struct CompareOptions {
    QString source; ///< A name that -c takes.
    QList<Kind> kinds = {Kind::Topics, Kind::Acls, Kind::Schemas};
    bool sameNames = false; ///< Pairs topics by name, even if MirrorMaker gives copies a prefix.
    /// Schema IDs matter only where messages are copied. Without this, they are compared only if a mirror is found.
    bool comparesIds = false;
};

struct ClusterComparison {
    QString sourceName = {};
    QString sourceKey = {};
    QList<ComparedItem> items = {};       ///< By kind, and then by name.
    QMap<Kind, Certainty> certainty = {}; ///< Only for the kinds that were not compared completely.
    QStringList notes = {};               ///< Sentences about what was paired, left out or not read.
    bool hasRenamedCopies = false;        ///< CompareOptions::sameNames makes a difference.
    bool hasRegistry = false;             ///< At least one side has a schema registry.
};

/// Reads both clusters and changes nothing. It blocks.
Result<ClusterComparison> compareClusters(operations::Context& target, const CompareOptions& options);

} // namespace models::state
