#include "models/mirrors/mirror_flow.h"

#include "models/base/format.h"
#include "models/changes/cluster_reads.h"
#include "models/mirrors/mirror_topics.h"
#include "models/mirrors/text.h"
#include "models/mirrors/topic_reader.h"
#include "models/serdes/mirror_records.h"
#include "models/wire/admin_client.h"

#include <QDateTime>
#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>
#include <set>

namespace models::mirrors {

using namespace Qt::StringLiterals;

namespace {

/// MirrorMaker writes a heartbeat every second unless it is told otherwise.
constexpr qint64 kRecentHeartbeatMs = 30'000;
/// A heartbeat from further in the future shows that the clocks differ too much to measure a delay.
constexpr qint64 kClockDifferenceMs = 2'000;
constexpr qint64 kHeartbeatsRead = 32;
constexpr qint64 kRecordsRead = 2'000;

using AliasPair = std::pair<QString, QString>; ///< The source and the target in a heartbeat's key.

class FlowFinder {
public:
    FlowFinder(operations::Context& context, client::ClusterMetadata metadata)
        : m_context(context)
        , m_metadata(std::move(metadata)) {}

    MirrorFlows find() {
        using Kind = serdes::MirrorTopicKind;
        QMap<Kind, QStringList> names;
        for (const auto& topic : std::as_const(m_metadata.topics))
            if (const Kind kind = serdes::mirrorTopicKind(topic.name.toStdString()); kind != Kind::None)
                names[kind].append(topic.name);
        if (names.isEmpty())
            return {};
        for (const auto& topic : std::as_const(m_metadata.topics))
            m_names.insert(topic.name);
        for (const auto& name : names.value(Kind::Heartbeats))
            addHeartbeats(name);
        for (const auto& name : names.value(Kind::Checkpoints))
            addCheckpoints(name);
        for (auto& flow : m_inbound)
            findPolicy(flow);
        for (const auto& name : names.value(Kind::OffsetSyncs))
            addOffsetSyncs(name);
        findAliases();
        for (auto& flow : m_inbound) {
            flow.target = flow.target.isEmpty() ? m_found.alias : flow.target;
            listCopies(flow);
            measureDelay(flow);
        }
        for (auto& flow : m_outbound)
            flow.source = m_found.alias;
        m_found.flows = m_inbound.values() + m_outbound.values();
        return m_found;
    }

private:
    /// Returns whether the whole topic was read.
    bool read(const QString& topic, qint64 offsetsMax, const TopicReader::Visit& visit) {
        const auto whole = readTail(m_context, topic, offsetsMax, visit);
        if (!whole) {
            const QString reason = Text::tr("%1 cannot be read (%2)").arg(topic, whole.error().why);
            m_unreadable.insert(topic, reason);
            m_found.certainty = Certainty::atLeast(reason);
        }
        return whole.value_or(false);
    }

    MirrorFlow& inbound(const QString& alias, const QString& separator) {
        if (!m_inbound.contains(alias))
            m_inbound.insert(alias, {.source = alias, .separator = separator});
        return m_inbound[alias];
    }

    /// A copy of another cluster's heartbeats has that cluster's alias in its name and in its keys. A copy of a copy
    /// has two aliases in its name, and proves no flow.
    void addHeartbeats(const QString& name) {
        QMap<AliasPair, qint64> newest;
        read(name, kHeartbeatsRead, [&newest](std::string_view key, std::string_view value, qint64) {
            if (const auto beat = serdes::parseHeartbeat(key, value); beat && beat->timestampMs > 0)
                newest.insert({QString::fromUtf8(beat->source), QString::fromUtf8(beat->target)}, beat->timestampMs);
        });
        const QString prefix = name.chopped(u"heartbeats"_s.size());
        if (prefix.isEmpty())
            m_ownHeartbeats = newest;
        for (const auto& [aliases, time] : std::as_const(newest).asKeyValueRange())
            for (const QString& alias : {aliases.second, aliases.first}) {
                if (!prefix.startsWith(alias) || !isSeparator(QStringView(prefix).sliced(alias.size())))
                    continue;
                auto& flow = inbound(alias, prefix.sliced(alias.size()));
                flow.heartbeatsTopic = name;
                flow.lastHeartbeatMs = std::max(flow.lastHeartbeatMs, time);
                if (newest.size() == 1)
                    flow.target = alias == aliases.first ? aliases.second : aliases.first;
            }
    }

    void addCheckpoints(const QString& name) {
        static const QRegularExpression pattern(uR"(^(.+)([._-]+)checkpoints\2internal$)"_s);
        const auto match = pattern.match(name);
        if (!match.hasMatch())
            return;
        auto& flow = inbound(match.captured(1), match.captured(2));
        flow.checkpointsTopic = name;
        auto& copies = m_namedCopies[flow.source];
        read(name, kRecordsRead, [&copies](std::string_view key, std::string_view value, qint64) {
            if (const auto point = serdes::parseCheckpoint(key, value))
                copies.insert(QString::fromUtf8(point->topic));
        });
    }

    /// Where a dedicated MirrorMaker keeps its position in the source's topics. Empty if there is no such topic.
    [[nodiscard]] QString positionsTopic(const MirrorFlow& flow) const {
        for (const QString& separator : {flow.separator, u"."_s})
            if (QString name = u"mm2-offsets%1%2%1internal"_s.arg(separator, flow.source); m_names.contains(name))
                return name;
        return {};
    }

    void findPolicy(MirrorFlow& flow) {
        const QString prefix = flow.copyName({});
        auto& copies = m_namedCopies[flow.source];
        const auto hasPrefix = [&prefix](const QString& name) { return name.startsWith(prefix); };
        const auto isCopy = [&](const QString& name) { return hasPrefix(name) && !isMirrorTopic(name); };
        const bool keepsNames = !std::ranges::all_of(copies, hasPrefix);
        if (!keepsNames && std::ranges::any_of(m_names, isCopy)) {
            flow.policy = Policy::Default;
            return;
        }
        std::set<std::string, std::less<>> keys;
        if (const QString positions = positionsTopic(flow); !positions.isEmpty())
            read(positions, kRecordsRead, [&keys](std::string_view key, std::string_view, qint64) {
                if (!keys.contains(key))
                    keys.emplace(key);
            });
        bool hasSameName = false;
        for (const auto& key : keys) {
            const QJsonValue position = QJsonDocument::fromJson(QByteArray::fromStdString(key)).array().at(1);
            const QString topic = position[u"topic"].toString();
            if (position[u"cluster"].toString() == flow.source && m_names.contains(topic) && !isMirrorTopic(topic)) {
                copies.insert(topic);
                hasSameName = true;
            }
        }
        flow.policy = keepsNames || hasSameName ? Policy::Identity : Policy::Unknown;
    }

    /// The topic is named after the other cluster. It is on the source by default, and on the target if MirrorMaker is
    /// told so; only the topics that it names say which side this is.
    void addOffsetSyncs(const QString& name) {
        static const QRegularExpression pattern(uR"(^mm2-offset-syncs([._-]+)(.+)\1internal$)"_s);
        const auto match = pattern.match(name);
        if (!match.hasMatch())
            return;
        const QString alias = match.captured(2);
        QMap<client::TopicPartition, qint64> upstream;
        read(name, kRecordsRead, [&upstream](std::string_view key, std::string_view value, qint64) {
            if (const auto sync = serdes::parseOffsetSync(key, value))
                upstream.insert({QString::fromUtf8(sync->topic), sync->partition}, sync->upstream);
        });
        upstream.removeIf([](const auto& entry) { return isMirrorTopic(entry.key().topic); });
        QStringList topics;
        for (const auto& partition : upstream.keys())
            topics.append(partition.topic);
        topics.removeDuplicates();

        const bool hasInbound = m_inbound.contains(alias);
        const auto known = m_inbound.value(alias, {.source = alias, .separator = match.captured(1)});
        const auto hasCopy = [&](const QString& topic) { return m_names.contains(known.copyName(topic)); };
        const auto hasOriginal = [this](const QString& topic) { return m_names.contains(topic); };
        const bool mayBeTarget = std::ranges::any_of(topics, hasCopy);
        if (known.policy == Policy::Identity || (mayBeTarget && !wereWrittenHere(upstream, known))) {
            auto& flow = inbound(alias, known.separator);
            flow.offsetSyncsTopic = name;
            flow.policy = flow.policy == Policy::Unknown ? Policy::Default : flow.policy;
            for (const auto& topic : std::as_const(topics))
                m_namedCopies[alias].insert(flow.copyName(topic));
            return;
        }
        // Copies that keep their names look just like originals, unless MirrorMaker's positions rule that out.
        const bool mayKeepNames = known.policy == Policy::Unknown && positionsTopic(known).isEmpty();
        if (hasInbound && (mayKeepNames || std::ranges::none_of(topics, hasOriginal)))
            return;
        MirrorFlow flow{.direction = MirrorFlow::Direction::Out, .target = alias, .separator = known.separator};
        flow.offsetSyncsTopic = name;
        flow.delayMs.certainty = Certainty::unknown(Text::tr("a delay can be measured only on the target"));
        flow.topicsCertainty = Certainty::atLeast(Text::tr("the source only shows what was copied recently"));
        for (const auto& topic : std::as_const(topics))
            if (hasOriginal(topic))
                flow.topics.append({topic, {}});
        m_outbound.insert(alias, flow);
    }

    /// Whether the synced messages can be this cluster's own. Both clusters may have a topic of the same name.
    bool wereWrittenHere(const QMap<client::TopicPartition, qint64>& upstream, const MirrorFlow& inbound) {
        QList<client::OffsetQuery> queries;
        for (const auto& partition : upstream.keys()) {
            if (m_names.contains(partition.topic))
                queries.append({partition, client::OffsetAt::Latest});
            else if (m_names.contains(inbound.copyName(partition.topic)))
                return false;
        }
        const auto admin = m_context.backend<wire::AdminClient>();
        const auto ends = admin ? (*admin)->offsetsQuickly(queries) : std::unexpected(admin.error());
        return ends && std::ranges::all_of(*ends, [&upstream](const client::OffsetResult& end) {
                   return !end.error && upstream.value(end.partition) < end.offset;
               });
    }

    /// A heartbeat is written to its target, unless the connector's producer was pointed at the source.
    void findAliases() {
        for (const auto& [source, target] : m_ownHeartbeats.keys()) {
            const bool isOnSource = m_outbound.contains(target) && !m_outbound.contains(source);
            m_found.alias = isOnSource ? source : target;
            m_found.peers.append(isOnSource ? target : source);
        }
        m_found.peers.removeDuplicates();
        for (const auto& flow : std::as_const(m_inbound))
            if (m_found.alias.isEmpty())
                m_found.alias = flow.target;
    }

    void listCopies(MirrorFlow& flow) const {
        const auto named = m_namedCopies.value(flow.source);
        const QString prefix = flow.copyName({});
        for (const auto& topic : m_metadata.topics)
            if (!isMirrorTopic(topic.name) &&
                (flow.policy == Policy::Identity ? named.contains(topic.name) : topic.name.startsWith(prefix)))
                flow.topics.append({flow.originalName(topic.name), topic.name});
        if (flow.policy != Policy::Default)
            flow.topicsCertainty = Certainty::atLeast(
                Text::tr("a copy that keeps its name is recognized only if MirrorMaker has mentioned it recently"));
    }

    void measureDelay(MirrorFlow& flow) const {
        const qint64 now = QDateTime::currentMSecsSinceEpoch();
        const qint64 age = now - flow.lastHeartbeatMs;
        bool isRunning = false;
        for (const auto& [aliases, time] : m_ownHeartbeats.asKeyValueRange())
            isRunning = isRunning || (aliases.first == flow.source && now - time <= kRecentHeartbeatMs);
        if (flow.lastHeartbeatMs < 0) {
            flow.delayMs.certainty = Certainty::unknown(
                m_unreadable.value(flow.source + flow.separator + u"heartbeats"_s,
                                   Text::tr("no heartbeat has been copied from %1").arg(flow.source)));
        } else if (age < -kClockDifferenceMs) {
            flow.delayMs.certainty = Certainty::unknown(
                Text::tr("MirrorMaker's clock is at least %1 ahead of this computer's").arg(format::duration(-age)));
        } else if (age <= kRecentHeartbeatMs || isRunning) {
            flow.state = age <= kRecentHeartbeatMs ? MirrorFlow::State::Copying : MirrorFlow::State::Behind;
            flow.delayMs = {std::max<qint64>(0, age),
                            Certainty::atMost(Text::tr("it is the age of the newest heartbeat that was copied"))};
        } else {
            flow.state = MirrorFlow::State::Silent;
            flow.delayMs.certainty = Certainty::unknown(
                Text::tr("no heartbeat has arrived since %1").arg(format::dayAndClock(flow.lastHeartbeatMs)));
        }
    }

    operations::Context& m_context;
    const client::ClusterMetadata m_metadata;
    QSet<QString> m_names;
    QMap<QString, MirrorFlow> m_inbound, m_outbound; ///< By the other cluster's alias.
    QHash<QString, QSet<QString>> m_namedCopies;     ///< By source: the copies that MirrorMaker's records mention.
    QMap<AliasPair, qint64> m_ownHeartbeats;         ///< The newest times in the topic "heartbeats".
    QHash<QString, QString> m_unreadable;            ///< The reasons, by topic.
    MirrorFlows m_found;
};

} // namespace

Result<MirrorFlows> findFlows(operations::Context& context) {
    return context.once(u"mirror-flows"_s, [&context]() -> Result<MirrorFlows> {
        return FlowFinder(context, TRY(changes::metadataOf(context))).find();
    });
}

Result<MirrorFlow> chooseFlow(const MirrorFlows& found, const QString& alias, bool inboundOnly) {
    auto flows = found.flows;
    flows.removeIf([inboundOnly](const MirrorFlow& flow) { return inboundOnly && !flow.isInbound(); });
    QStringList aliases;
    for (const auto& flow : std::as_const(flows))
        aliases.append(flow.remote());
    if (const auto at = aliases.indexOf(alias); at >= 0)
        return flows[at];
    aliases.removeDuplicates();
    if (alias.isEmpty() && aliases.size() == 1)
        return flows.first();
    const QString what = Text::tr("choose a mirror");
    if (!aliases.isEmpty())
        return fail(alias.isEmpty() ? ErrorCode::Invalid : ErrorCode::NotFound, what,
                    Text::tr("name the other cluster by one of these aliases: %1").arg(aliases.join(u", ")));
    if (!found.certainty.isExact())
        return fail(ErrorCode::NotFound, what, Text::tr("no mirror was found, but %1").arg(found.certainty.reason));
    return fail(ErrorCode::NotFound, what,
                Text::tr("MirrorMaker does not copy to this cluster; use the cluster that it copies to"));
}

} // namespace models::mirrors
