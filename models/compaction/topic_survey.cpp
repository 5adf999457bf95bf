#include "models/compaction/topic_survey.h"

#include "models/base/format.h"
#include "models/base/reason.h"
#include "models/localcluster/local_storage.h"
#include "models/wire/topic_scan.h"

#include <QCoreApplication>
#include <QDateTime>
#include <algorithm>
#include <atomic>
#include <map>
#include <mutex>
#include <thread>

namespace models::compaction {

namespace {

using namespace std::chrono_literals;
constexpr int kProblemsMax = 20;
constexpr std::size_t kExampleKeysMax = 128;
constexpr qsizetype kExamplePartitionsMax = 8;

class Gather : public wire::ScanSink {
public:
    std::map<int, PartitionGatherer> partitions; ///< made before the scan; one thread at a time at each
    std::map<int, KeyHistoryGatherer> examples;  ///< Likewise.
    std::atomic<qint64> records{0};
    std::atomic<bool> sawMarker{false};

    Result<void> take(int, const wire::ScanBatch& batch) override {
        const auto found = partitions.find(batch.partition);
        if (found == partitions.end())
            return {};
        records.fetch_add(batch.recordCount, std::memory_order_relaxed);
        if (const auto keys = examples.find(batch.partition); keys != examples.end())
            keys->second.take(batch);
        if (!found->second.take(batch)) {
            found->second.incomplete();
            return fail(ErrorCode::Corrupt, Attempt::tr("partition %1").arg(batch.partition),
                        Reason::tr("corrupt messages after offset %1").arg(batch.baseOffset));
        }
        return {};
    }
    void marker(int, int partition, qint64 first, qint64 last) override {
        sawMarker = true;
        if (const auto found = partitions.find(partition); found != partitions.end())
            found->second.skip(first, last + 1);
    }
    void problem(const wire::ScanProblem& problem) override {
        const std::lock_guard lock(m_mutex);
        if (m_problems.size() < kProblemsMax)
            m_problems.append(problem.error.toString());
        m_holes.append(problem);
    }
    [[nodiscard]] QStringList problems() const {
        const std::lock_guard lock(m_mutex);
        return m_problems;
    }
    /// After the scan: whose partitions are not known whole.
    void markIncomplete() {
        const std::lock_guard lock(m_mutex);
        for (const auto& hole : m_holes)
            for (auto& [partition, gatherer] : partitions)
                if (hole.partition < 0 || hole.partition == partition)
                    gatherer.incomplete();
    }

private:
    mutable std::mutex m_mutex; ///< guards what is below
    QStringList m_problems;
    QList<wire::ScanProblem> m_holes;
};

/// Tells how far a scan is and ends it when its job is cancelled; TopicScan blocks the job's own thread.
class Watch {
public:
    Watch(wire::TopicScan& scan, const SurveyProgress& progress, const QMap<int, qint64>& begins, qint64 total)
        : m_thread([this, &scan, &progress, begins, total] {
            std::unique_lock lock(m_mutex);
            while (!m_changed.wait_for(lock, 100ms, [this] { return m_over; })) {
                qint64 done = 0;
                const auto positions = scan.positions();
                for (auto it = positions.cbegin(); it != positions.cend(); ++it)
                    done += std::max<qint64>(0, it.value() - begins.value(it.key(), it.value()));
                if (!progress(done, total, scan.bytesRead()))
                    scan.cancel();
            }
        }) {}
    ~Watch() {
        {
            const std::lock_guard lock(m_mutex);
            m_over = true;
        }
        m_changed.notify_all();
        m_thread.join();
    }

private:
    std::mutex m_mutex; ///< guards m_over
    std::condition_variable m_changed;
    bool m_over = false;
    std::thread m_thread;
};

void tellWhatIsKnown(PartitionGatherer& gatherer, const wire::TopicScan::Span& span, const LocalLog& log,
                     const wire::TopicScan::Span& stable) {
    if (!log.segmentBases.isEmpty())
        gatherer.setFiles(std::clamp(log.cleanOffset.value_or(span.begin), span.begin, std::max(span.begin, span.end)),
                          log.segmentBases);
    if (!stable.error && stable.end < span.end)
        gatherer.setOpenTransaction(stable.end);
}

} // namespace

SurveyOptions withLocalStorage(SurveyOptions options, const QString& clusterKey) {
    auto storage = localcluster::storageOf(clusterKey);
    options.local.ofBroker = std::move(storage.logDirectories);
    options.clock = std::move(storage.clock);
    return options;
}

bool TopicSurvey::isSampled() const {
    return std::ranges::any_of(partitions, [](const PartitionSurvey& partition) { return partition.weight > 1; });
}

bool TopicSurvey::complete() const {
    return std::all_of(partitions.begin(), partitions.end(), [](const auto& partition) { return partition.complete; });
}

qint64 TopicSurvey::records() const {
    qint64 sum = 0;
    for (const auto& partition : partitions)
        sum += partition.records;
    return sum;
}

qint64 TopicSurvey::keyless() const {
    qint64 sum = 0;
    for (const auto& partition : partitions)
        sum += partition.keyless;
    return sum;
}

Result<TopicSurvey> surveyTopic(const client::ClientConfig& config, const QString& topic, const SurveyOptions& options, JobControl& control) {
    auto survey = surveyTopic(config, topic, options, [&control](qint64 done, qint64 total, qint64 bytes) {
        control.setProgress(done, total, format::bytes(bytes));
        return !control.cancelled();
    });
    if (control.cancelled())
        return JobControl::cancelledError();
    return survey;
}

Result<TopicSurvey> surveyTopic(const client::ClientConfig& config, const QString& topic, const SurveyOptions& options,
                                const SurveyProgress& progress) {
    TopicSurvey survey;
    survey.topic = topic;
    auto scan = TRY(wire::TopicScan::open(config));
    // The files first: what is cleaned while it is read shows as clean in the messages, too.
    const auto logs = readLocalLogs(options.local, topic);
    survey.fromFiles = !logs.isEmpty();
    auto spans = TRY(scan->spans(topic, {}));
    // Asked second, the last stable offset is below the end only if a transaction is open.
    const auto stable =
        scan->spans(topic, {.fromMs = {}, .partitions = {}, .readCommitted = true}).value_or(decltype(spans)());
    survey.takenMs = QDateTime::currentMSecsSinceEpoch();
    Gather gather;
    QList<wire::ScanRange> ranges;
    QMap<int, qint64> begins;
    qint64 total = 0;
    const auto keysMax = options.keysMax / static_cast<std::size_t>(std::max<qsizetype>(1, spans.size()));
    for (auto it = spans.cbegin(); it != spans.cend(); ++it) {
        auto& gatherer = gather.partitions.try_emplace(it.key(), it.key(), it->begin, it->end, keysMax, survey.takenMs).first->second;
        if (it->error) {
            gather.problem({it.key(), -1, -1, *it->error});
            continue;
        }
        tellWhatIsKnown(gatherer, *it, logs.value(it.key()), stable.value(it.key(), *it));
        gatherer.setClock(options.clock);
        if (it->begin >= it->end)
            continue;
        ranges.append({it.key(), it->begin, it->end});
        begins.insert(it.key(), it->begin);
        total += it->end - it->begin;
    }
    const auto ofExamples = ranges.mid(0, options.keepsExamples ? kExamplePartitionsMax : 0);
    for (const auto& range : ofExamples)
        gather.examples.try_emplace(range.partition, kExampleKeysMax / static_cast<std::size_t>(ofExamples.size()));
    if (!ranges.isEmpty()) {
        wire::ScanOptions how;
        how.bytesPerSecond = options.bytesPerSecond;
        how.bytesMax = options.bytesMax;
        how.patience = options.timeout;
        const Watch watch(*scan, progress, begins, total);
        const auto ended = TRY(scan->run(topic, ranges, how, gather));
        if (ended == wire::ScanEnd::Cancelled)
            return JobControl::cancelledError();
        if (ended == wire::ScanEnd::Budget)
            gather.problem({-1, -1, -1,
                            Error{ErrorCode::Cancelled,
                                  {},
                                  QCoreApplication::translate("Compaction", "only the first %1 were read")
                                      .arg(format::bytes(options.bytesMax))}});
    }
    gather.markIncomplete();
    survey.problems = gather.problems();
    survey.bytesRead = scan->bytesRead();
    survey.hasTransactions = gather.sawMarker;
    for (const auto& [partition, keys] : gather.examples)
        survey.examples += keys.finish();
    std::ranges::stable_sort(survey.examples, std::greater(), &KeyHistory::count);
    for (auto& [partition, gatherer] : gather.partitions)
        survey.partitions.append(gatherer.finish());
    return survey;
}

} // namespace models::compaction
