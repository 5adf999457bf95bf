#include "models/state/cluster_comparison.h"

#include "models/changes/cluster_reads.h"
#include "models/state/cluster_pair.h"
#include "models/state/comparison.h"
#include "models/state/schema_contrast.h"
#include "models/state/schema_text.h"
#include "models/state/text.h"

namespace models::state {
namespace {

using namespace Qt::StringLiterals;

QMap<QString, Subject> subjectsIn(const ClusterState& state) {
    return state.schemas.value_or(Schemas()).subjects.value_or(QMap<QString, Subject>());
}

/// The values of a topic that only one side has.
QList<ComparedValue> valuesOfTopic(const Topic& topic, QString ComparedValue::* side) {
    QList<ComparedValue> values{{}};
    values.last().*side = shapeOfTopic(topic.partitions, topic.replicas);
    const Settings settings = topic.config.value_or(Settings());
    for (const auto& [name, value] : settings.asKeyValueRange()) {
        values.append({.property = name, .isSetting = true});
        values.last().*side = value;
    }
    return values;
}

class ClusterComparer {
public:
    ClusterComparer(operations::Context& target, ClusterPair pair, const CompareOptions& options)
        : m_target(target)
        , m_pair(std::move(pair))
        , m_options(options) {}

    Result<ClusterComparison> compare() {
        m_ofSource = TRY(readCluster(m_pair.source, {m_options.kinds}));
        m_declared = m_pair.declaredBy(m_ofSource.state);
        m_ofTarget = TRY(readCluster(m_target, {m_options.kinds}, &m_declared));
        m_pair.leaveOutUnpaired(m_ofTarget.state);
        m_sourceSubjects = subjectsIn(m_declared);
        m_targetSubjects = subjectsIn(m_ofTarget.state);
        countReferencedVersions(m_targetSubjects);

        m_result.sourceName = m_pair.source.cluster().name;
        m_result.sourceKey = m_pair.source.cluster().key;
        m_result.hasRenamedCopies = m_pair.hasRenamedCopies;
        notePairing();
        for (const Kind kind : m_options.kinds) {
            const bool isSourceRead = noteGaps(kind, m_ofSource, m_pair.source);
            if (!noteGaps(kind, m_ofTarget, m_target) || !isSourceRead)
                continue;
            const auto compared = compareItemsOf(kind);
            if (!compared && compared.error().code == ErrorCode::Cancelled)
                return std::unexpected(compared.error());
            if (!compared)
                noteUncompared(kind, compared.error().toString());
        }
        m_result.hasRegistry =
            m_declared.schemas || m_ofTarget.state.schemas || m_result.certainty.contains(Kind::Schemas);
        for (const auto& item : std::as_const(m_items))
            if (!item.values.isEmpty() || item.isUnknown())
                m_result.items.append(item);
        return m_result;
    }

private:
    using Action = Difference::Action;
    using Promotion = ComparedItem::Promotion;
    using Side = ComparedItem::Side;

    void notePairing() {
        for (const auto& flow : {m_pair.toTarget, m_pair.toSource})
            if (flow)
                m_result.notes.append(Text::tr("Each topic of %1 is compared with its copy, %2.")
                                          .arg(flow->source, flow->copyName(Text::tr("TOPIC"))));
        if (m_pair.toTarget.has_value() != m_pair.toSource.has_value())
            m_result.notes.append(Text::tr("The other topics of %1 are left out.")
                                      .arg((m_pair.toTarget ? m_target : m_pair.source).cluster().name));
    }

    /// Returns whether anything of this kind could be read.
    bool noteGaps(Kind kind, const Reading& reading, const operations::Context& cluster) {
        const QString& name = cluster.cluster().name;
        const bool isRead = !reading.unreadable.contains(lineKey(kind, {}));
        for (const auto& gap : reading.state.gaps) {
            if (gap.kind != kind)
                continue;
            m_result.notes.append(
                Text::tr("On %1: %2").arg(name, gap.text.endsWith(u'.') ? gap.text : gap.text + u'.'));
            const Certainty own = isRead ? Certainty::atLeast(Text::tr("%1 could be read only in part").arg(name))
                                         : Certainty::unknown(Text::tr("they could not be read on %1").arg(name));
            m_result.certainty[kind] = weakest(m_result.certainty.value(kind), own);
        }
        return isRead;
    }

    void noteUncompared(Kind kind, const QString& reason) {
        m_result.certainty[kind] = Certainty::unknown(reason);
        m_result.notes.append(Text::tr("%1 were not compared: %2.").arg(titleOf(kind), reason));
        m_items.removeIf([kind](const auto& each) { return each.value().kind == kind; });
    }

    Result<void> compareItemsOf(Kind kind) {
        if (kind == Kind::Topics)
            return addTopics();
        return kind == Kind::Acls ? addAcls() : addSubjects();
    }

    ComparedItem& itemOf(Kind kind, const QString& name, const QString& resource = {}) {
        ComparedItem& item = m_items[{kind, name, resource}];
        if (item.name.isEmpty()) {
            item.kind = kind;
            item.name = item.sourceName = name;
            item.resource = resource;
        }
        return item;
    }

    /// Why the source's side of a topic or a subject could not be read, or an empty text.
    [[nodiscard]] QString whyUnreadOnSource(Kind kind, const QString& name) const {
        const QString reason = m_ofSource.unreadable.value(lineKey(kind, name));
        return reason.isEmpty() ? reason : Text::tr("Reading it from the cluster failed: %1").arg(reason);
    }

    static void notePromotion(ComparedItem& item, const Difference& difference) {
        if (difference.action == Action::Create || difference.action == Action::Update)
            item.promotion = Promotion::ToTarget;
        else if (difference.action == Action::Unlisted && item.promotion == Promotion::None)
            item.promotion = Promotion::ToSource;
        else if (difference.action == Action::Impossible)
            item.obstacle = difference.note;
    }

    Result<void> addTopics() {
        const Drift drift = TRY(driftOfKind(m_target, Kind::Topics, m_declared, m_ofTarget));
        for (const auto& difference : drift.differences)
            addToTopic(itemOf(Kind::Topics, difference.name), difference);
        QStringList lacking;
        for (const auto& name : m_ofTarget.state.topics->keys()) {
            ComparedItem& item = itemOf(Kind::Topics, name);
            item.sourceName = m_pair.onSource(name);
            item.sourceUnknown = whyUnreadOnSource(Kind::Topics, item.sourceName);
            if (item.side == Side::Target)
                lacking.append(item.sourceName);
        }
        for (const auto& name : TRY(hiddenAmong(m_pair.source, m_ofSource, lacking)))
            itemOf(Kind::Topics, m_pair.onTarget(name)).sourceUnknown =
                Text::tr("This login is not allowed to describe the topic.");
        for (const auto& [name, value] : std::as_const(m_ofSource.topicDefaults).asKeyValueRange())
            if (const QString other = m_ofTarget.topicDefaults.value(name, value); other != value)
                itemOf(Kind::Topics, {}).values.append({name, value, other, true});
        return {};
    }

    void addToTopic(ComparedItem& item, const Difference& difference) {
        const QString& name = difference.name;
        notePromotion(item, difference);
        if (difference.action == Action::Unknown)
            item.targetUnknown = difference.note;
        if (!m_ofTarget.state.topics->contains(name)) {
            item.name = item.sourceName = m_pair.onSource(name);
            item.side = Side::Source;
            item.values = valuesOfTopic(m_declared.topics->value(name), &ComparedValue::source);
            item.sourceUnknown = whyUnreadOnSource(Kind::Topics, item.sourceName);
        } else if (!m_declared.topics->contains(name)) {
            item.side = Side::Target;
            item.values = valuesOfTopic(m_ofTarget.state.topics->value(name), &ComparedValue::target);
        } else if (difference.property == u"partitions" || difference.property == u"replicas") {
            item.values.append({difference.property, difference.declared, difference.actual});
        } else if (!difference.property.isEmpty()) {
            addSetting(item, difference);
        }
    }

    /// A side that does not set it has its cluster's default.
    void addSetting(ComparedItem& item, const Difference& difference) {
        const QString& name = difference.property;
        const auto applied = [&name](const Topic& topic, const Reading& reading) {
            return topic.config.value_or(Settings()).value(name, reading.topicDefaults.value(name));
        };
        const ComparedValue value{name, applied(m_declared.topics->value(difference.name), m_ofSource),
                                  applied(m_ofTarget.state.topics->value(difference.name), m_ofTarget), true};
        if (value.source != value.target)
            item.values.append(value);
        if (difference.action == Action::Unlisted) {
            item.hasOwnSettings = true;
            item.promotion = Promotion::ToTarget;
        }
    }

    Result<void> addAcls() {
        const auto onOrOff = [](const ClusterState& state) { return state.acls ? Text::tr("on") : Text::tr("off"); };
        if (m_declared.acls.has_value() != m_ofTarget.state.acls.has_value())
            itemOf(Kind::Acls, {})
                .values.append({Text::tr("authorizer"), onOrOff(m_declared), onOrOff(m_ofTarget.state)});
        if (!m_declared.acls || !m_ofTarget.state.acls)
            return {};
        const Drift drift = TRY(driftOfKind(m_target, Kind::Acls, m_declared, m_ofTarget));
        for (const auto& difference : drift.differences) {
            const client::AclRule rule = difference.acl.value_or(client::AclRule());
            const Side side = difference.action == Action::Create ? Side::Source : Side::Target;
            const bool isOfSourceTopic = side == Side::Source && namesTopics(rule);
            ComparedItem& item =
                itemOf(Kind::Acls, difference.name, isOfSourceTopic ? m_pair.onSource(rule.name) : rule.name);
            item.side = item.values.isEmpty() || item.side == side ? side : Side::Both;
            item.values.append({difference.property, difference.declared, difference.actual});
            notePromotion(item, difference);
            if (isOfSourceTopic && rule.pattern == client::AclPattern::Literal)
                item.topic = item.resource;
        }
        return {};
    }

    Result<void> addSubjects() {
        if (!m_declared.schemas && !m_ofTarget.state.schemas)
            return {};
        if (!m_declared.schemas || !m_ofTarget.state.schemas)
            return fail(ErrorCode::Unsupported, {},
                        Text::tr("%1 has no schema registry")
                            .arg((m_declared.schemas ? m_target : m_pair.source).cluster().name));
        ClusterState declared = m_declared;
        const QString level = std::exchange(declared.schemas->compatibility, {});
        if (const QString other = m_ofTarget.state.schemas->compatibility; other != level)
            itemOf(Kind::Schemas, {}).values.append({u"compatibility"_s, level, other});
        const Drift drift = TRY(driftOfKind(m_target, Kind::Schemas, declared, m_ofTarget));
        QSet<QString> differing; // The registry has judged their versions, so mere spelling does not count.
        for (const auto& difference : drift.differences) {
            ComparedItem& item = itemOf(Kind::Schemas, difference.name);
            notePromotion(item, difference);
            if (difference.action == Action::Unknown)
                item.targetUnknown = difference.note;
            else if (difference.property == u"compatibility")
                item.values.append({difference.property, difference.declared, difference.actual});
            else
                differing.insert(difference.name);
            if (difference.action == Action::Impossible) // The plan gives the registry's reasons.
                item.promotion = Promotion::ToTarget;
        }
        QStringList names = m_sourceSubjects.keys() + m_targetSubjects.keys();
        names.removeDuplicates();
        for (const auto& name : std::as_const(names))
            describeSubject(itemOf(Kind::Schemas, name), differing.contains(name));
        return {};
    }

    void describeSubject(ComparedItem& item, bool differs) {
        const auto source = m_sourceSubjects.constFind(item.name);
        const auto target = m_targetSubjects.constFind(item.name);
        const QString unlisted = Text::tr("The registry does not list all of its subjects.");
        item.topic = registry::topicOfSubject(
            item.name, [this](const QString& name) { return changes::topicIn(m_ofSource.metadata, name) != nullptr; });
        if (target == m_targetSubjects.cend()) {
            item.side = Side::Source;
            item.values.prepend({.source = newestVersionText(*source)});
            if (m_ofTarget.mayHideSubjects)
                item.targetUnknown = unlisted;
        } else if (source == m_sourceSubjects.cend()) {
            item.side = Side::Target;
            item.values.prepend({.target = newestVersionText(*target)});
            item.sourceUnknown = m_ofSource.mayHideSubjects ? unlisted : whyUnreadOnSource(Kind::Schemas, item.name);
        } else {
            compareNewest(item, *source, *target, differs);
        }
    }

    void compareNewest(ComparedItem& item, const Subject& source, const Subject& target, bool differs) const {
        const auto isSourcesNewest = [newest = compactSchema(source.versions.last())](const auto& version) {
            return compactSchema(version) == newest;
        };
        // The drift does not count the order of versions that both registries have.
        const bool isReordered =
            !isSourcesNewest(target.versions.last()) && std::ranges::any_of(target.versions, isSourcesNewest);
        const int sourceId = m_ofSource.newestIds.value(item.name);
        const int targetId = m_ofTarget.newestIds.value(item.name);
        if (differs || isReordered) {
            const auto [left, right] = contrastNewest(source, target);
            item.values.prepend({{}, left, right});
        } else if (sourceId != targetId && (m_options.comparesIds || m_pair.isMirrored)) {
            // Copied messages keep the source's ID, so they cannot be read with another one.
            item.values.append({Text::tr("schema ID"), QString::number(sourceId), QString::number(targetId)});
        }
    }

    operations::Context& m_target;
    ClusterPair m_pair;
    const CompareOptions& m_options;
    Reading m_ofSource;
    Reading m_ofTarget;
    ClusterState m_declared;
    QMap<QString, Subject> m_sourceSubjects; ///< In both, references count versions from 1.
    QMap<QString, Subject> m_targetSubjects;
    QMap<std::tuple<Kind, QString, QString>, ComparedItem> m_items; ///< By their names on the target.
    ClusterComparison m_result;
};

} // namespace

Result<ClusterComparison> compareClusters(operations::Context& target, const CompareOptions& options) {
    return ClusterComparer(target, TRY(pairWith(target, options.source, options.sameNames)), options).compare();
}

} // namespace models::state
