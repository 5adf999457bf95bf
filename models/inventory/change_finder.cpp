#include "models/inventory/change_finder.h"

#include "models/base/names.h"
#include "models/changes/cluster_reads.h"
#include "models/changes/command_notes.h"
#include "models/inventory/cluster_keys.h"
#include "models/inventory/compare.h"
#include "models/inventory/text.h"
#include "models/providers/provider_admin.h"
#include "models/series/history.h"
#include "models/wire/admin_client.h"
#include "models/wire/wire_client.h"

#include <QDateTime>
#include <algorithm>
#include <mutex>

namespace models::inventory {
namespace {

/// A cluster with more topics is asked less, because watching its offsets takes most of the traffic that Samsa allows.
constexpr qsizetype kSmallClusterTopicsMax = 500;
/// Of each of the topics, the ACLs, the quotas and the brokers' settings.
constexpr qint64 kSmallBytesPerSecond = 8000, kLargeBytesPerSecond = 1500;
/// The settings of one topic are an answer of about 3 kB.
constexpr qsizetype kSmallTopicsPerLook = 100, kLargeTopicsPerLook = 25;
/// A longer time between two looks, as during a sleep, is a break in watching.
constexpr qint64 kBreakMs = 4 * ChangeFinder::kLookEveryMs;
/// The audit log is read from this long before the oldest part, because a change may run for a while.
constexpr qint64 kAuditLeadMs = 3'600'000;
/// A change is believed when this many brokers show it, because a broker that lags behind shows an earlier state.
constexpr qsizetype kWitnesses = 2;

qint64 wallMs() {
    return QDateTime::currentMSecsSinceEpoch();
}

QStringList topicsWithSettingsIn(const QList<Difference>& differences) {
    QStringList topics;
    for (const auto& each : differences)
        if (each.place.first.startsWith(kTopicPartPrefix))
            topics.append(each.place.first.sliced(kTopicPartPrefix.size()));
    topics.removeDuplicates();
    return topics;
}

bool hasPart(const QList<Difference>& differences, const QString& part) {
    return std::ranges::any_of(differences, [&part](const Difference& each) { return each.place.first == part; });
}

} // namespace

struct ChangeFinder::Private {
    /// Runs `work` as one transaction, and waits for it.
    template <class Work>
    auto compare(const Reading& reading, Work work) -> std::invoke_result_t<Work&, Comparison&> {
        std::invoke_result_t<Work&, Comparison&> result;
        const auto inside = [&](store::Connection& connection) -> Result<void> {
            Comparison comparison{{connection, cluster.key}, {connection, cluster.key}, reading, own, watchedSinceMs};
            result = work(comparison);
            return result ? Result<void>() : std::unexpected(result.error());
        };
        const auto transact = [&inside](store::Connection& connection) -> Result<void*> {
            TRY(connection.transaction(inside));
            return nullptr;
        };
        TRY(history->run<void*>(transact).result());
        return result;
    }

    /// The client that asks this broker, or any broker if `server` is empty.
    std::shared_ptr<wire::AdminClient> adminOf(const QString& server = {}) {
        client::ClientConfig config = cluster.config;
        if (!server.isEmpty())
            config.bootstrapServers = server;
        const std::lock_guard lock(mutex);
        auto& admin = admins[server];
        if (admin == nullptr)
            admin = std::make_shared<wire::AdminClient>(config);
        if (isCancelled)
            admin->cancel();
        return admin;
    }

    [[nodiscard]] bool isLarge() const { return topics.size() > kSmallClusterTopicsMax; }

    [[nodiscard]] qint64 intervalMs(const QString& part) const {
        return bytes.value(part) * 1000 / (isLarge() ? kLargeBytesPerSecond : kSmallBytesPerSecond);
    }

    /// Returns whether the look reads the part, and counts it as asked if so.
    bool takeTurn(const Look& look, const QString& part, bool isWanted, qint64 nowMs) {
        const bool isDue = look.whatIsDue && std::abs(nowMs - askedMs.value(part)) >= intervalMs(part);
        if (!look.everything && !isWanted && !isDue)
            return false;
        askedMs.insert(part, nowMs);
        return true;
    }

    QStringList takeTopicsForSettings(const Look& look, qint64 nowMs) {
        const auto askedMsOf = [this](const QString& topic) { return askedMs.value(kTopicPartPrefix + topic); };
        const qsizetype perLook = isLarge() ? kLargeTopicsPerLook : kSmallTopicsPerLook;
        QStringList chosen = topics;
        if (!look.everything) {
            if (!look.whatIsDue) // The settings of a new topic are read at once.
                chosen.removeIf([&](const QString& topic) { return !look.topics || askedMsOf(topic) != 0; });
            std::ranges::stable_sort(chosen, {}, askedMsOf);
            chosen = chosen.mid(0, perLook) + look.settingsOf.mid(0, kSmallTopicsPerLook);
            chosen.removeIf(isInternalTopic);
            chosen.removeDuplicates();
        }
        for (const auto& topic : std::as_const(chosen))
            askedMs.insert(kTopicPartPrefix + topic, nowMs);
        return chosen;
    }

    Result<void> readTopicList(Reading& reading) {
        const auto backends = std::make_shared<operations::Backends>();
        backends->provide<wire::AdminClient>([admin = adminOf()] { return admin; });
        operations::Context context(cluster, backends);
        TRY(takeTopics(changes::metadataOf(context), reading));
        reading.seesAllTopics = !hasAuthorizer || changes::topicVisibility(context).isExact();
        if (hasAuthorizer) // The check reads the log directories, which are as large again.
            reading.bytes[kTopicsPart] *= 2;
        brokers = reading.metadata.brokers;
        clusterId = reading.metadata.clusterId;
        const Values& listed = reading.parts[kTopicsPart];
        topics = listed.keys();
        topics.removeIf(isInternalTopic);
        askedMs.removeIf([&listed](const auto& it) {
            return it.key().startsWith(kTopicPartPrefix) && !listed.contains(it.key().sliced(kTopicPartPrefix.size()));
        });
        return {};
    }

    Result<void> read(const Look& look, Reading& reading) {
        const qint64 nowMs = reading.startMs;
        const auto isSuspect = [&](const QString& part) {
            return look.troubleSinceMs != 0 &&
                   (intervalMs(part) <= kLookEveryMs || askedMs.value(part) < look.troubleSinceMs + kLookEveryMs);
        };
        // A provider keeps ACLs of its own, which Samsa's changes go to and which Kafka does not list.
        if (!providers::hasProviderAdmin(cluster.config) && takeTurn(look, kAclsPart, isSuspect(kAclsPart), nowMs)) {
            readAcls(*adminOf(), reading);
            hasAuthorizer = reading.hasAuthorizer;
        }
        if (takeTurn(look, kTopicsPart, look.topics || brokers.isEmpty(), nowMs))
            TRY(readTopicList(reading));
        if (takeTurn(look, kQuotasPart, isSuspect(kQuotasPart), nowMs))
            readQuotas(*adminOf(), reading);
        if (takeTurn(look, kBrokerPartPrefix, false, nowMs))
            readBrokerSettings(*adminOf(), brokers, reading);
        readTopicSettings(*adminOf(), takeTopicsForSettings(look, nowMs), reading);
        return {};
    }

    /// The audit log is read after the cluster, so that it has every change of Samsa's that the reading shows.
    Result<void> readOwnChanges(const Reading& reading) {
        own.clear();
        if (profile == nullptr)
            return {};
        const auto seen = TRY(compare(reading, [](Comparison& each) { return each.inventory.seenTimes(); }));
        qint64 sinceMs = lookedMs != 0 ? lookedMs : reading.startMs;
        for (auto part = reading.parts.keyBegin(); part != reading.parts.keyEnd(); ++part)
            sinceMs = std::min(sinceMs, seen.value(*part, sinceMs));
        audit::AuditLog log(profile);
        (void)changes::takeCommandNotes(log);
        sinceMs -= kAuditLeadMs;
        const QStringList keys = TRY(auditKeysOf(*profile, cluster.config, clusterId, brokers, sinceMs));
        const auto entries = TRY(log.find({.clusterKey = cluster.key, .addresses = keys, .sinceMs = sinceMs}).result());
        for (const auto& entry : entries)
            if (const auto change = OwnChange::of(entry, entry.clusterKey != cluster.key))
                own.append(*change);
        std::ranges::sort(own, {}, [](const OwnChange& each) { return each.entry().id; });
        return {};
    }

    Result<QList<Difference>> suspect(Reading& reading) {
        defaults.insert(reading.defaults);
        reading.defaults = defaults;
        reading.endMs = wallMs();
        TRY(readOwnChanges(reading));
        return compare(reading, [](Comparison& comparison) -> Result<QList<Difference>> {
            TRY(takeOwnChanges(comparison));
            return suspectedDifferences(comparison);
        });
    }

    /// One act often changes a setting of many topics. Asking all the others for that setting alone costs little.
    Result<void> readSimilarTopics(const QList<Difference>& differences, Reading& reading) {
        QStringList names;
        for (const auto& each : differences)
            if (each.place.first.startsWith(kTopicPartPrefix) && !names.contains(each.place.second))
                names.append(each.place.second);
        QStringList others = names.isEmpty() ? QStringList() : topics;
        others.removeIf([&reading](const QString& topic) { return reading.parts.contains(kTopicPartPrefix + topic); });
        Reading sample;
        readTopicSettings(*adminOf(), others, sample, names);
        auto similar = TRY(compare(sample, suspectedDifferences));
        similar.removeIf([&names](const Difference& each) { return !names.contains(each.place.second); });
        readTopicSettings(*adminOf(), topicsWithSettingsIn(similar), reading);
        return {};
    }

    /// Asks one broker for the parts that have differences.
    Reading askWitness(const client::Node& broker, const QList<Difference>& differences) {
        const QString host = broker.host.contains(u':') ? u'[' + broker.host + u']' : broker.host;
        const auto admin = adminOf(host + u':' + QString::number(broker.port));
        Reading answer;
        if (hasPart(differences, kTopicsPart))
            (void)takeTopics(admin->metadata(), answer);
        if (hasPart(differences, kAclsPart))
            readAcls(*admin, answer);
        if (hasPart(differences, kQuotasPart))
            readQuotas(*admin, answer);
        readTopicSettings(*admin, topicsWithSettingsIn(differences), answer);
        return answer;
    }

    QSet<Place> confirm(QList<Difference> open, Reading& reading) {
        QStringList vanished;
        for (const auto& each : std::as_const(open))
            if (each.place.first == kTopicsPart && !each.after)
                vanished.append(each.place.second);
        checkVanishedTopics(*adminOf(), vanished, reading);
        const bool canChoose = brokers.size() >= kWitnesses && wire::WireClient::supportsConfig(cluster.config);
        QSet<Place> confirmed;
        QHash<Place, int> witnesses;
        const auto takeConfirmed = [&](const Difference& each) {
            // The settings of brokers have come from each broker itself.
            const bool isConfirmed =
                !canChoose || each.place.first.startsWith(kBrokerPartPrefix) || witnesses[each.place] >= kWitnesses;
            if (isConfirmed)
                confirmed.insert(each.place);
            return isConfirmed;
        };
        open.removeIf(takeConfirmed);
        for (qsizetype i = 0; i < std::min(brokers.size(), kWitnesses + 1) && !open.isEmpty(); ++i) {
            const Reading answer = askWitness(brokers[nextWitness++ % brokers.size()], open);
            for (const auto& each : std::as_const(open))
                if (const auto part = answer.parts.constFind(each.place.first);
                    part != answer.parts.cend() && valueIn(*part, each.place.second) == each.after)
                    ++witnesses[each.place];
            open.removeIf(takeConfirmed);
        }
        if (!open.isEmpty())
            reading.unread.append(Text::tr("the brokers do not agree on a recent change yet"));
        return confirmed;
    }

    Result<void> readAndRecord(const Look& look, Reading& reading) {
        TRY(read(look, reading));
        auto differences = TRY(suspect(reading));
        const qsizetype partsRead = reading.parts.size();
        // Only the metadata tells whether this is still the same cluster, and the same topic.
        if (!differences.isEmpty() && !reading.parts.contains(kTopicsPart))
            TRY(readTopicList(reading));
        TRY(readSimilarTopics(differences, reading));
        if (reading.parts.size() != partsRead)
            differences = TRY(suspect(reading));
        const QSet<Place> confirmed = confirm(differences, reading);
        bytes.insert(reading.bytes);
        TRY(compare(reading, [&](Comparison& comparison) { return record(comparison, confirmed); }));
        lookedMs = reading.startMs;
        return {};
    }

    /// The first look continues the turns of the last process that looked.
    Result<void> resume(Comparison& comparison) {
        lookedMs = TRY(comparison.inventory.origin()).lookedMs;
        askedMs = TRY(comparison.inventory.seenTimes());
        return {};
    }

    Result<void> load(Comparison& comparison) {
        if (const QString now = TRY(comparison.changes.version()); now != version) {
            records = TRY(comparison.changes.all());
            version = now;
        }
        return {};
    }

    operations::ClusterInfo cluster;
    std::shared_ptr<store::Database> history;
    std::shared_ptr<store::Database> profile;
    QList<OwnChange> own = {};
    QStringList topics = {}; ///< Without the internal ones.
    QList<client::Node> brokers = {};
    QString clusterId = {};
    bool hasAuthorizer = true;
    Values defaults = {};
    QHash<QString, qint64> askedMs = {}; ///< By part.
    QHash<QString, qint64> bytes = {};
    qint64 lookedMs = 0;
    qint64 watchedSinceMs = 0;
    qsizetype nextWitness = 0;
    QList<ClusterChange> records = {};
    QString version = {};

    std::mutex mutex = {}; ///< Guards the members below.
    QHash<QString, std::shared_ptr<wire::AdminClient>> admins = {};
    bool isCancelled = false;
};

ChangeFinder::ChangeFinder(const operations::ClusterInfo& cluster, std::shared_ptr<store::Database> history,
                           std::shared_ptr<store::Database> profile)
    : m_private(new Private{cluster, std::move(history), std::move(profile)}) {}

ChangeFinder::~ChangeFinder() = default;

Result<Changes> ChangeFinder::look(const Look& look) {
    Private& self = *m_private;
    Reading reading{.startMs = wallMs()};
    if (self.watchedSinceMs == 0)
        TRY(self.compare(reading, [&self](Comparison& comparison) { return self.resume(comparison); }));
    if (self.watchedSinceMs == 0 || std::abs(reading.startMs - self.lookedMs) > kBreakMs)
        self.watchedSinceMs = reading.startMs;
    const bool isFirstLook = self.lookedMs == 0;
    if (const auto done = self.readAndRecord(look, reading); !done) {
        if (done.error().code == ErrorCode::Storage)
            return std::unexpected(done.error());
        reading.unread = {Text::tr("the cluster could not be read (%1)").arg(done.error().why)};
    }
    TRY(self.compare(reading, [&self](Comparison& comparison) { return self.load(comparison); }));
    reading.unread.removeDuplicates();
    return Changes{self.records, reading.unread, isFirstLook};
}

void ChangeFinder::cancel() {
    const std::lock_guard lock(m_private->mutex);
    m_private->isCancelled = true;
    for (const auto& admin : std::as_const(m_private->admins))
        admin->cancel();
}

void forgetInventory(store::Database& history, const QString& cluster) {
    history.run<void*>([cluster](store::Connection& connection) -> Result<void*> {
        TRY(InventoryStore(connection, cluster).clear());
        return nullptr;
    });
}

Result<Changes> lookOnce(const operations::Context& context, const Look& look) {
    auto* history = TRY(context.backend<series::History>());
    auto* log = TRY(context.backend<audit::AuditLog>());
    return ChangeFinder(context.cluster(), history->database(), log->database()).look(look);
}

Result<QList<ClusterChange>> recordedChanges(const operations::Context& context) {
    auto* history = TRY(context.backend<series::History>());
    const auto read = [key = context.cluster().key](store::Connection& connection) {
        return ChangeStore(connection, key).all();
    };
    return history->database()->run<QList<ClusterChange>>(read).result();
}

} // namespace models::inventory
