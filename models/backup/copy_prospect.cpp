#include "models/backup/copy_prospect.h"

#include "models/backup/busy_cut.h"
#include "models/backup/probes.h"
#include "models/backup/text.h"
#include "models/backup/transaction_cut.h"
#include "models/changes/cluster_reads.h"
#include "models/operations/harm.h"
#include "models/topics/topic_contents.h"
#include "models/wire/admin_client.h"
#include "models/wire/batch_writer.h"

#include <QDeadlineTimer>
#include <thread>

namespace models::backup {

using namespace Qt::StringLiterals;
using operations::Context;

namespace {

constexpr int kSampleBytes = 1 << 20;
constexpr std::chrono::milliseconds kSamplePatience{5000};
constexpr int kSettingsThreads = 16;
constexpr std::chrono::milliseconds kTransactionWaitMax{2000};
constexpr std::chrono::milliseconds kTransactionPause{100};
/// A purge can end inside a transaction, whose marker is looked for in so many further offsets.
constexpr qint64 kMarkerDistanceMax = 10'000;

/// Counts the bytes and the offsets of the batches that a scan reads.
class SizeSample final : public wire::ScanSink {
public:
    Result<void> take(int, const wire::ScanBatch& batch) override {
        const std::scoped_lock lock(m_mutex);
        m_bytes += static_cast<qint64>(batch.wire.size());
        m_offsets += batch.lastOffset - batch.baseOffset + 1;
        return {};
    }
    void problem(const wire::ScanProblem& problem) override {
        const std::scoped_lock lock(m_mutex);
        const bool wasDeletedMeanwhile = problem.error.code == ErrorCode::NotFound && problem.to >= 0;
        if (!wasDeletedMeanwhile)
            m_error = problem.error;
    }

    /// The size of the whole part, if its other messages are like those that were read.
    Result<qint64> estimate(wire::TopicScan& scan, const DoomedPart& part) {
        const wire::ScanOptions options{.bytesMax = kSampleBytes,
                                        .fetchBytesMax = kSampleBytes,
                                        .patience = kSamplePatience,
                                        .keepsConnections = true,
                                        .leavesCompressed = true};
        const auto ended = TRY(scan.run(part.topic, part.ranges, options, *this));
        if (m_error)
            return std::unexpected(*m_error);
        if (ended == wire::ScanEnd::Finished || m_offsets == 0)
            return m_bytes;
        double offsets = 0;
        for (const auto& range : part.ranges)
            offsets += static_cast<double>(range.to - range.from);
        return static_cast<qint64>(offsets * static_cast<double>(m_bytes) / static_cast<double>(m_offsets));
    }

private:
    std::mutex m_mutex; ///< Guards the members below while the scan runs.
    qint64 m_bytes = 0;
    qint64 m_offsets = 0;
    std::optional<Error> m_error;
};

DoomedPart doomedPartOf(const QString& topic, const topics::TopicContents& contents, const Doomed& doomed) {
    DoomedPart part{topic};
    const auto limits = doomed.limits.constFind(topic);
    for (const auto& [number, partition] : contents.partitions.asKeyValueRange()) {
        const qint64 end =
            limits == doomed.limits.cend() ? partition.end : std::min(partition.end, limits->value(number));
        if (partition.error || end <= partition.first)
            continue;
        part.ranges.append({number, partition.first, end});
        const double share = static_cast<double>(end - partition.first) / static_cast<double>(partition.messages());
        const bool isKnown = part.bytes >= 0 && partition.bytes >= 0;
        part.bytes = isKnown ? part.bytes + static_cast<qint64>(static_cast<double>(partition.bytes) * share) : -1;
    }
    return part;
}

struct SettingFindings {
    QStringList unreadable;
    QStringList tiered; ///< The sizes that brokers report for these topics leave out the remote segments.
};

SettingFindings examineSettings(wire::AdminClient& admin, const QStringList& topics) {
    SettingFindings found;
    std::mutex mutex;
    const auto isTiering = [](const client::ConfigEntry& entry) {
        return entry.name == u"remote.storage.enable" && entry.value == u"true"_s;
    };
    (void)inParallel(topics.size(), kSettingsThreads, [&](qsizetype i, int) -> Result<void> {
        const auto entries = admin.configs({client::ResourceKind::Topic, topics[i]});
        const std::scoped_lock lock(mutex);
        if (!entries)
            found.unreadable.append(topics[i]);
        else if (std::ranges::any_of(*entries, isTiering))
            found.tiered.append(topics[i]);
        return {};
    });
    found.unreadable.sort();
    return found;
}

/// Waits briefly for the transactions that have written doomed messages. Returns the offsets from the start of those
/// that stay open to the end of the doomed messages, by topic.
Result<QMap<QString, QList<wire::ScanRange>>> awaitTransactions(wire::AdminClient& admin,
                                                                const DoomedMessages& messages) {
    QMap<client::TopicPartition, wire::ScanRange> doomed;
    QList<client::OffsetQuery> queries;
    for (const auto& part : messages.parts)
        for (const auto& range : part.ranges) {
            doomed.insert({part.topic, range.partition}, range);
            queries.append({{part.topic, range.partition}, client::OffsetAt::Latest});
        }
    QMap<QString, QList<wire::ScanRange>> open;
    for (const QDeadlineTimer deadline(kTransactionWaitMax); !queries.isEmpty();) {
        open.clear();
        for (const auto& stable : TRY(admin.offsets(queries, true)))
            if (const auto range = doomed.value(stable.partition); stable.offset < range.to)
                open[stable.partition.topic].append({range.partition, std::max(range.from, stable.offset), range.to});
        if (open.isEmpty() || deadline.hasExpired())
            break;
        std::this_thread::sleep_for(kTransactionPause);
    }
    return open;
}

/// Whether the ranges have a message that belongs to no transaction, or to one that has been committed.
Result<bool> hasCommitted(Context& context, const QString& topic, const QList<wire::ScanRange>& ranges) {
    const auto scan = TRY(wire::TopicScan::open(context.cluster().config));
    const auto written = TRY(scan->spans(topic, {}));
    Probe probe{.readCommitted = false, .takesMarkers = true};
    QMap<int, qint64> ends;
    for (const auto& range : ranges) {
        ends.insert(range.partition, range.to);
        const qint64 to = std::clamp(written.value(range.partition).end, range.to, range.to + kMarkerDistanceMax);
        probe.ranges.append({range.partition, range.from, to});
    }
    bool isFound = false;
    QSet<std::pair<int, qint64>> writers; // The partition and the producer of each transaction that has not ended.
    probe.take = [&](const wire::ScanBatch& batch) -> Result<void> {
        using enum TransactionCut::Batch::Kind;
        const auto kind = kindOf(batch);
        const std::pair<int, qint64> writer{batch.partition, batch.producerId};
        if (kind == Commit || kind == Abort) {
            isFound = (writers.remove(writer) && kind == Commit) || isFound;
        } else if (batch.baseOffset < ends.value(batch.partition)) {
            isFound = isFound || kind == Plain;
            writers.insert(writer);
        }
        return {};
    };
    TRY(probe.run(*scan, topic));
    return isFound;
}

} // namespace

qint64 DoomedMessages::bytes() const {
    qint64 total = 0;
    for (const auto& part : parts) {
        if (part.bytes < 0)
            return -1;
        total += part.bytes;
    }
    return whyUncounted.isEmpty() ? total : -1;
}

Result<DoomedMessages> findDoomedMessages(Context& context, const Doomed& doomed) {
    const auto metadata = TRY(changes::metadataOf(context));
    topics::TopicList states;
    for (const auto& name : doomed.topics)
        if (const auto* state = changes::topicIn(metadata, name))
            states.append(state);
    auto contents = topics::contentsOf(context, states);
    DoomedMessages messages;
    for (const auto* state : std::as_const(states)) {
        auto& own = contents[state->name];
        if (const QString why = own.whyUncounted(); !why.isEmpty())
            messages.whyUncounted = Text::tr("in %1, %2").arg(state->name, why);
        if (own.messages().value <= 0)
            continue;
        topics::addSizes(context, *state, own);
        if (const DoomedPart part = doomedPartOf(state->name, own, doomed); !part.ranges.isEmpty())
            messages.parts.append(part);
    }
    return messages;
}

Result<OpenTransactions> findOpenTransactions(Context& context, const DoomedMessages& messages) {
    const auto open = TRY(awaitTransactions(*TRY(context.backend<wire::AdminClient>()), messages));
    QStringList holding;
    for (const auto& [topic, ranges] : open.asKeyValueRange())
        if (TRY(hasCommitted(context, topic, ranges)))
            holding.append(topic);
    OpenTransactions found{open.keys()};
    if (!holding.isEmpty())
        found.harms.append(
            {operations::HarmKind::DataLoss,
             Text::tr("An open transaction keeps committed messages of %1 out of the copy, so undo could "
                      "not bring them back. Wait for the transaction, abort it, or decline the copy "
                      "(--no-copy).")
                 .arg(changes::someOf(holding))});
    return found;
}

Result<CopyProspect> prospectOfCopy(Context& context, const Doomed& doomed, const DoomedMessages& messages) {
    if (!messages.whyUncounted.isEmpty())
        return fail(ErrorCode::Unreachable, {}, messages.whyUncounted);
    const auto scan = TRY(wire::TopicScan::open(context.cluster().config));
    if (scan->route() != wire::TopicScan::Route::Native)
        return fail(ErrorCode::Unsupported, {}, Text::tr("Samsa cannot restore messages with this kind of login"));
    auto& admin = *TRY(context.backend<wire::AdminClient>());
    const SettingFindings settings = examineSettings(admin, doomed.topics);
    const auto rights = TRY(wire::BatchWriter(context.cluster().config).rights(doomed.topics));

    CopyProspect prospect;
    QStringList unwritable;
    for (const auto& part : messages.parts) {
        const auto own = rights.constFind(part.topic);
        if (own != rights.cend() && !own->mayWrite)
            unwritable.append(part.topic);
        const bool needsSample =
            own == rights.cend() || !own->mayRead || part.bytes < 0 || settings.tiered.contains(part.topic);
        const auto estimate = needsSample ? SizeSample().estimate(*scan, part) : part.bytes;
        if (!estimate)
            return fail(estimate.error().code, {},
                        Text::tr("%1 cannot be read (%2)").arg(part.topic, estimate.error().why));
        prospect.bytes += part.bytes < 0 || settings.tiered.contains(part.topic) ? *estimate : part.bytes;
        if (prospect.bytes > kUnaskedCopyBytesMax)
            return prospect;
    }

    const auto addLack = [&prospect](const QStringList& topics, const QString& kind, const QString& sentence) {
        for (const auto& topic : topics)
            prospect.lacks.append({topic, kind, sentence});
    };
    const OpenTransactions open = TRY(findOpenTransactions(context, messages));
    prospect.harms = open.harms;
    addLack(
        open.topics, u"open-transaction"_s,
        Text::tr("A transaction is open in %1, so the copy ends where it began.").arg(changes::someOf(open.topics)));
    const QStringList withoutSettings = doomed.deletedAmong(settings.unreadable);
    addLack(
        withoutSettings, u"settings"_s,
        Text::tr("The settings of %1 cannot be read, so the copy lacks them.").arg(changes::someOf(withoutSettings)));
    if (const Certainty groups = changes::groupVisibility(context); !groups.isExact())
        addLack(doomed.deletedAmong(doomed.topics), u"groups"_s,
                Text::tr("The copy may lack the offsets of groups, because %1.").arg(groups.reason));
    addLack(unwritable, u"rights"_s,
            Text::tr("This login may not write to %1, so it needs more rights for an undo.")
                .arg(changes::someOf(unwritable)));
    return prospect;
}

} // namespace models::backup
