#include "app/search/search_command.h"

#include "app/common/exit_code.h"
#include "app/common/interrupts.h"
#include "app/common/open_cluster.h"
#include "app/common/progress_line.h"
#include "app/common/terminal.h"
#include "embedded-broker/platform/descriptor.h"
#include "models/base/format.h"
#include "models/client/cluster_handle.h"
#include "models/masking/masker.h"
#include "models/masking/saved_masks.h"
#include "models/messages/json_lines.h"
#include "models/registry/registry.h"
#include "models/search/search_run.h"
#include "models/serdes/decode.h"
#include "models/sql/topic_source.h"

#include <cerrno>
#include <cstdio>
#include <cstring>
#include <mutex>

namespace app::search {
namespace {

using namespace models;
using common::printToStderr;
using models::search::SearchEnd;
using models::search::SearchProgress;
using models::search::SearchRun;
using Clock = std::chrono::steady_clock;
using namespace std::chrono_literals;

constexpr std::size_t kWriteBytes = 64 << 10;
constexpr auto kWriteWait = 20ms; ///< a match is not kept back for longer

/// Gathers lines of all workers and writes them in large pieces, the first ones at once.
class Printer : public models::search::MatchSink {
public:
    /// `decoders`: what keys and values say is printed, too.
    Printer(std::string topic, bool count, const models::search::Decoders& decoders)
        : m_topic(std::move(topic))
        , m_count(count)
        , m_decoders(decoders)
        , m_lines(wire::TopicScan::kWorkersMax) {}

    /// Call it before the search starts.
    void maskWith(const masking::Masks& masks, const QString& topic, const models::search::Decoders& decoders) {
        m_maskers.resize(m_lines.size());
        for (auto& masker : m_maskers)
            masker = std::make_unique<masking::Masker>(masks, topic, decoders.key, decoders.value);
    }

    void match(int worker, const wire::ScanBatch& batch, const wire::RawRecord& record) override {
        if (m_count)
            return;
        auto& lines = m_lines[static_cast<std::size_t>(worker)];
        if (m_maskers.empty()) {
            models::messages::appendJsonLine(lines, m_topic, batch, record);
            appendDecoded(lines, record);
        } else {
            const auto masked =
                m_maskers[static_cast<std::size_t>(worker)]->maskOrWithhold(wire::recordOf(batch, record));
            if (masked.mask && !masked.mask->withheld.isEmpty())
                m_withheld.add(masked.mask->withheld);
            models::messages::appendJsonLine(lines, m_topic, masked);
            appendDecoded(lines, masked);
        }
        if (lines.size() > kWriteBytes)
            flush(worker);
    }
    void flush(int worker) override {
        auto& lines = m_lines[static_cast<std::size_t>(worker)];
        const std::lock_guard lock(m_mutex);
        m_pending += lines;
        lines.clear();
        if (m_pending.size() > kWriteBytes || Clock::now() - m_lastWrite > kWriteWait)
            write();
    }
    void problem(const wire::ScanProblem& problem) override {
        const std::lock_guard lock(m_mutex);
        ++(models::search::isOpenTransaction(problem) ? m_heldBack : m_problems);
        if (m_problems + m_heldBack > 20)
            return;
        QString where;
        if (problem.from >= 0)
            where = problem.to < 0 ? QStringLiteral(" from offset %1 on").arg(problem.from) : QStringLiteral(", offsets %1 to %2,").arg(problem.from).arg(problem.to - 1);
        printToStderr(
            QStringLiteral("partition %1%2 not read: %3").arg(problem.partition).arg(where, problem.error.toString()));
    }
    void remoteData(qint64 offsets) override {
        printToStderr(
            (skipsRemoteData
                 ? QStringLiteral("%1: skipping the oldest %2 offsets, which are in remote storage")
                 : QStringLiteral("%1: warning: the oldest %2 offsets are in remote storage, which is slow to "
                                  "read and may be billed; --local-only skips them"))
                .arg(QString::fromStdString(m_topic), QString::number(offsets)));
    }
    /// What stands there for longer than kWriteWait.
    void tick() {
        const std::lock_guard lock(m_mutex);
        write();
    }
    /// At once.
    void text(const std::string& text) {
        const std::lock_guard lock(m_mutex);
        m_pending += text;
        write();
    }
    [[nodiscard]] bool closed() const { return m_closed; }
    /// errno of what standard output refused: matches are lost then; 0 = nothing.
    [[nodiscard]] int failure() const { return m_failure; }
    [[nodiscard]] int problems() const { return m_problems; }
    /// The number of partitions in which the search ended at an open transaction.
    [[nodiscard]] int heldBack() const { return m_heldBack; }
    /// The matches that were printed without their decoded key or value.
    [[nodiscard]] const serdes::Unread& undecoded() const { return m_undecoded; }
    /// The matches that could not be masked.
    [[nodiscard]] const serdes::Unread& withheld() const { return m_withheld; }
    std::function<void()> onClosed;
    bool skipsRemoteData = false;

private:
    template <class Record>
    void appendDecoded(std::string& lines, const Record& record) {
        if (m_decoders)
            if (const QString why = models::messages::appendDecoded(lines, record, *m_decoders.key, *m_decoders.value);
                !why.isEmpty())
                m_undecoded.add(why);
    }
    void write() {
        if (!m_closed && !platform::writeAll(platform::kStandardOutput, m_pending)) {
            if (errno != EPIPE) // `| head` has seen enough
                m_failure = errno;
            m_closed = true;
            if (onClosed)
                onClosed();
        }
        m_pending.clear();
        m_lastWrite = Clock::now();
    }
    const std::string m_topic;
    const bool m_count;
    const models::search::Decoders m_decoders;
    serdes::Unread m_undecoded;
    serdes::Unread m_withheld;
    std::vector<std::unique_ptr<masking::Masker>> m_maskers; ///< by worker; empty if the topic has no rules
    std::vector<std::string> m_lines; ///< by worker
    std::mutex m_mutex;               ///< guards the two below
    std::string m_pending;
    Clock::time_point m_lastWrite;
    std::atomic<bool> m_closed{false};
    std::atomic<int> m_failure{0};
    std::atomic<int> m_problems{0};
    std::atomic<int> m_heldBack{0};
};

QString progressLine(const SearchProgress& progress) {
    QString line = QStringLiteral("%1 scanned, %2 matched, %3 left, %4 messages/s, %5/s")
                       .arg(progress.scanned)
                       .arg(progress.matched)
                       .arg(progress.left)
                       .arg(static_cast<qint64>(progress.messagesPerSecond()))
                       .arg(format::bytes(progress.elapsedMs > 0 ? progress.bytes * 1000 / progress.elapsedMs : 0));
    if (progress.oldestMs >= 0)
        line += QStringLiteral(", oldest %1, newest %2").arg(format::dateTime(progress.oldestMs), format::dateTime(progress.newestMs));
    return line;
}

/// What is not JSON is read by these.
Result<models::search::Decoders> decodersOf(const Request& request, const QString& topic,
                                            const client::ClientConfig& config) {
    const auto [key, value] = TRY(common::choicesOf(request.decoding));
    const auto schemas = registry::Registry::of(config);
    return models::search::Decoders{std::make_shared<serdes::Decoder>(key, schemas, topic),
                                    std::make_shared<serdes::Decoder>(value, schemas, topic),
                                    std::make_shared<serdes::Unread>()};
}

/// "1 match", "2 matches"
QString many(qint64 count, const char* one, const char* more) {
    return QStringLiteral("%1 %2").arg(count).arg(QLatin1String(count == 1 ? one : more));
}

void printReasons(const serdes::Unread& unread) {
    for (const auto& [why, count] : unread.reasons())
        printToStderr(QStringLiteral("  %1: %2").arg(count).arg(why));
}

/// Messages that the condition could not be asked of, and why.
void printUnread(const serdes::Unread& unread) {
    printToStderr(QStringLiteral("%1 could not be decoded, so the condition was not checked for %2:")
                      .arg(many(unread.count(), "message", "messages"),
                           unread.count() == 1 ? QStringLiteral("it") : QStringLiteral("them")));
    printReasons(unread);
}

int failed(const Error& error) {
    printToStderr(error.toString());
    return error.code == ErrorCode::Invalid ? kUsage : kFailure;
}

/// Where a condition is wrong, shown under it.
int wrongPattern(const QString& text, const models::search::ExpressionProblem& problem) {
    printToStderr(toText(problem));
    if (!text.contains(u'\n') && text.size() <= 200) {
        printToStderr(QStringLiteral("  ") + text);
        printToStderr(QStringLiteral("  ") + QString(problem.position, u' ') +
                      QString(std::max<qsizetype>(1, problem.length), u'^'));
    }
    return kUsage;
}

/// Of the topics that were searched so far.
struct Totals {
    qint64 matched = 0, bytes = 0;
    int searched = 0;
    models::search::Evaluator::SkipCounts skipped;
    bool over = false;                           ///< the other topics are not searched
    std::shared_ptr<workbench::Cluster> cluster; ///< Opened for the first topic.
};

int outputRefused(const Printer& printer) {
    printToStderr(QStringLiteral("cannot write to standard output (%1): not all matches were written")
                      .arg(QString::fromLocal8Bit(std::strerror(printer.failure()))));
    return kFailure;
}

/// Reads all keys of the topic, and limits the search to their newest messages. Returns an exit code.
int keepLatest(workbench::Cluster& cluster, const QString& topic, models::search::SearchOptions& options) {
    auto context = cluster.context();
    models::sql::Reads reads(context, {.bytesMax = options.scan.bytesMax,
                                       .bytesPerSecond = options.scan.bytesPerSecond,
                                       .readsRemote = options.remote == models::search::RemoteData::Read});
    const auto source = models::sql::TopicSource::open(reads, topic);
    const auto latest = source ? (*source)->latest() : std::unexpected(source.error());
    if (!latest)
        return failed(latest.error());
    options.accepts = [all = std::make_shared<const models::sql::OffsetLists>(**latest)](int partition, qint64 offset) {
        return all->contains(partition) && std::ranges::binary_search(all->at(partition), offset);
    };
    for (const auto& note : reads.account.notes)
        printToStderr(note);
    for (const auto& gap : reads.account.gaps)
        printToStderr(QStringLiteral("a key may have a newer message: ") + gap);
    return reads.account.gaps.isEmpty() ? kOk : kIncomplete;
}

int searchTopic(workbench::Workbench& workbench, const Request& request, const QString& topic, Totals& totals) {
    totals.over = true;
    using models::search::Pattern;
    using models::search::PatternKind;
    const auto kind = request.where ? PatternKind::Condition : request.regex ? PatternKind::Regex : PatternKind::Text;
    const QString text = QString::fromStdString(request.where ? *request.where : request.regex ? *request.regex : request.text.value_or(std::string()));
    auto pattern = Pattern::make(kind, text);
    if (!pattern)
        return wrongPattern(text, pattern.error());
    if (!totals.cluster) {
        const auto opened = common::openCluster(workbench, request.cluster);
        if (!opened)
            return failed(opened.error());
        totals.cluster = *opened;
    }
    const client::ClientConfig config = totals.cluster->info().config;
    const auto decoders = decodersOf(request, topic, config);
    if (!decoders)
        return failed(decoders.error());
    pattern->setDecoders(*decoders);
    const auto masks = request.count
                           ? masking::Masks()
                           : masking::masksForReading(totals.cluster->context(), topic, request.showOriginals);
    if (!masks)
        return failed(masks.error());
    auto scan = wire::TopicScan::open(config);
    if (!scan)
        return failed(scan.error());
    if ((*scan)->route() == wire::TopicScan::Route::Librdkafka && !request.quiet)
        printToStderr(QStringLiteral("reading through librdkafka, which is slower: %1").arg((*scan)->routeReason()));

    models::search::SearchOptions options;
    options.times = request.times;
    options.partitions = QSet<int>(request.partitions.begin(), request.partitions.end());
    options.scan.readCommitted =
        request.committed || request.latest ||
        config.properties.value(QStringLiteral("isolation.level")) == QLatin1String("read_committed");
    options.remote = request.localOnly ? models::search::RemoteData::Skip : models::search::RemoteData::Read;
    options.scan.checkCrc = request.checkCrc;
    options.scan.bytesMax =
        request.bytesMax == 0 ? 0 : std::max<qint64>(1, static_cast<qint64>(request.bytesMax) - totals.bytes);
    options.scan.bytesPerSecond = static_cast<qint64>(request.bytesPerSecond);
    options.matchesMax = request.limit == 0 ? 0 : request.limit - totals.matched;

    const auto latest = request.latest ? keepLatest(*totals.cluster, topic, options) : kOk;
    if (latest != kOk && latest != kIncomplete)
        return latest;

    const auto route = (*scan)->route();
    Printer printer(topic.toStdString(), request.count, request.decode ? *decoders : models::search::Decoders());
    printer.skipsRemoteData = request.localOnly;
    if (masks->appliesTo(topic))
        printer.maskWith(*masks, topic, *decoders);
    SearchRun search(std::move(*scan), std::move(*pattern), printer);
    printer.onClosed = [&] { search.stop(); };
    std::atomic<bool> interrupted{false};
    const common::InterruptScope interrupts([&] {
        interrupted = true;
        search.stop();
    });
    const auto end = [&] {
        const std::function<QString()> line = [&search] {
            const auto now = search.progress();
            return now.total == 0 && now.scanned == 0 ? QStringLiteral("looking for messages to read")
                                                      : progressLine(now);
        };
        const common::ProgressLine progress(request.quiet ? nullptr : line, [&printer] { printer.tick(); });
        return search.run(topic, options);
    }();
    printer.tick();
    if (route == wire::TopicScan::Route::Librdkafka)
        (void)client::waitForDestroyed(2s);
    totals.over = interrupted || printer.closed() ||
                  (end ? *end != SearchEnd::Finished
                       : end.error().code != ErrorCode::NotFound && end.error().code != ErrorCode::NotAuthorized);
    if (!end && interrupted) { // The signal came before the first message was read.
        printToStderr(QStringLiteral("interrupted"));
        return kInterrupted;
    }
    if (!end)
        return failed(end.error());
    const auto progress = search.progress();
    ++totals.searched;
    totals.matched += progress.matched;
    totals.bytes += progress.bytes;
    if (printer.failure() != 0)
        return outputRefused(printer);
    QString why;
    int code = latest;
    switch (*end) {
    case SearchEnd::Finished: why = QStringLiteral("done"); break;
    case SearchEnd::Enough:
        why = QStringLiteral("stopped after %1 (--limit)").arg(many(request.limit, "match", "matches"));
        break;
    case SearchEnd::Budget:
        why = QStringLiteral("stopped after reading %1 (--bytes-max)").arg(format::bytes(totals.bytes));
        code = kIncomplete;
        break;
    case SearchEnd::Stopped:
        why = interrupted ? QStringLiteral("interrupted") : QStringLiteral("stopped: standard output was closed");
        code = interrupted ? kInterrupted : kOk;
        break;
    }
    if (printer.heldBack() > 0 && code == kOk) {
        why = QStringLiteral("incomplete: stopped at an open transaction in %1")
                  .arg(many(printer.heldBack(), "partition", "partitions"));
        if (printer.problems() > 0)
            why += QStringLiteral(", and %1 could not be read").arg(many(printer.problems(), "part", "parts"));
        code = kIncomplete;
    }
    if (printer.problems() > 0 && code == kOk) {
        why += QStringLiteral(", incomplete: %1 could not be read").arg(many(printer.problems(), "part", "parts"));
        code = kIncomplete;
    }
    if (search.aside().hasCutLists && code == kOk) {
        why += QStringLiteral(", incomplete");
        code = kIncomplete;
    }
    if (decoders->unread->count() > 0) {
        printUnread(*decoders->unread);
        code = code == kOk ? kIncomplete : code;
    }
    if (printer.undecoded().count() > 0) {
        printToStderr(
            QStringLiteral("%1 could not be decoded:").arg(many(printer.undecoded().count(), "match", "matches")));
        printReasons(printer.undecoded());
        code = code == kOk ? kIncomplete : code;
    }
    if (printer.withheld().count() > 0) {
        printToStderr(QStringLiteral("%1 could not be masked and %2 withheld:")
                          .arg(many(printer.withheld().count(), "match", "matches"),
                               printer.withheld().count() == 1 ? QStringLiteral("was") : QStringLiteral("were")));
        printReasons(printer.withheld());
        code = code == kOk ? kIncomplete : code;
    }
    if (!request.quiet)
        printToStderr((request.topics.size() > 1 ? topic + QStringLiteral(": ") : QString()) + why +
                      QStringLiteral(": ") + progressLine(progress));
    const auto skipped = search.aside();
    if (const QString aside = toText(skipped, progress.matched);
        !aside.isEmpty() &&
        (!request.quiet || progress.matched == 0 || skipped.hasCutLists || !skipped.mistake().isEmpty()))
        printToStderr(aside);
    totals.skipped.add(skipped);
    return interrupted ? kInterrupted : code;
}

} // namespace

int run(const Request& request) {
    QStringList topics;
    for (const auto& topic : request.topics)
        topics.append(QString::fromStdString(topic));
    topics.removeDuplicates();
    workbench::Workbench workbench(common::commandLineOptions());
    Totals totals;
    int code = kOk;
    for (const auto& topic : std::as_const(topics)) {
        if (const int one = searchTopic(workbench, request, topic, totals);
            code == kOk || (one != kOk && one != kIncomplete))
            code = one;
        if (totals.over)
            break;
    }
    // Only a look at all of the messages shows that none of them has a field.
    if (code == kOk && !totals.over && !totals.skipped.mistake().isEmpty())
        return kUsage;
    if (!request.count || totals.searched == 0)
        return code;
    Printer printer({}, true, {});
    printer.text(std::to_string(totals.matched) + '\n');
    return printer.failure() != 0 ? outputRefused(printer) : code;
}

} // namespace app::search
