#include "app/search/match_printer.h"

#include "app/common/terminal.h"
#include "embedded-broker/platform/descriptor.h"
#include "embedded-broker/platform/terminal.h"

#include <cerrno>

namespace app::search {
namespace {

using namespace models;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

constexpr std::size_t kWriteBytes = 64 << 10;
constexpr std::size_t kSortedBytesMax = 32 << 20; ///< A larger tail is sorted in pieces of this size.
constexpr auto kWriteWait = 20ms;                 ///< A match is not kept back for longer.
constexpr int kReportedProblemsMax = 20;

} // namespace

bool isWorthWaitingFor(const Error& error) {
    using enum ErrorCode;
    return !QList{NotAuthorized, AuthenticationFailed, TlsFailed, Corrupt, Unsupported, ChangedMeanwhile}.contains(
        error.code);
}

MatchPrinter::MatchPrinter(const Request& request, const QString& topic, const models::search::Decoders& decoders,
                           const masking::Masks& masks)
    : m_request(request)
    , m_topic(topic.toStdString())
    , m_decoding(request.decode || request.decodesBinary
                     ? messages::Decoding{decoders.key.get(), decoders.value.get(), !request.decode}
                     : messages::Decoding())
    , m_isTerminal(platform::isTerminal(platform::kStandardOutput))
    , m_workers(wire::TopicScan::kWorkersMax)
    , m_sorts(request.tail.has_value()) {
    for (auto& worker : m_workers)
        worker.message.topic = m_topic;
    maskWith(masks, decoders);
}

void MatchPrinter::maskWith(const masking::Masks& masks, const models::search::Decoders& decoders) {
    const QString topic = QString::fromStdString(m_topic);
    for (auto& worker : m_workers)
        worker.masker = masks.mayApplyTo(topic)
                            ? std::make_unique<masking::Masker>(masks, topic, decoders.key, decoders.value)
                            : nullptr;
}

void MatchPrinter::append(std::string& lines, const messages::MessageView& message) {
    if (message.isWithheld())
        withheld.add(message.mask->withheld);
    if (!m_request.format)
        messages::appendJsonLine(lines, message);
    const QString why = m_request.format ? m_request.format->append(lines, message, m_decoding, m_isTerminal)
                                         : messages::appendDecoded(lines, message, m_decoding);
    if (!why.isEmpty())
        undecoded.add(why);
}

void MatchPrinter::match(int worker, const wire::ScanBatch& batch, const wire::RawRecord& record) {
    if (m_request.count)
        return;
    auto& [lines, message, masker] = m_workers[static_cast<std::size_t>(worker)];
    message.assign(batch, record);
    if (masker && masker->appliesTo(message.headers)) {
        if (!masker->isActive() && m_request.format && !m_request.quiet && !m_hasMaskedLetters.exchange(true))
            common::printToStderr(
                u"%1 holds dead letters of masked topics, so those are not the original messages"_s.arg(
                    QString::fromStdString(m_topic)));
        append(lines, message.assign(masker->maskOrWithhold(wire::recordOf(batch, record))));
    } else {
        append(lines, message);
    }
    if (m_sorts) {
        const std::lock_guard lock(m_mutex);
        qint64& timeMs = m_newestMs[batch.partition]; // A partition keeps its order, whatever its timestamps say.
        timeMs = std::max(timeMs, record.timestampMs);
        m_tailBytes += lines.capacity() + 100; // The map's node counts, too.
        m_tail.emplace(timeMs, std::exchange(lines, {}));
        if (m_tailBytes > kSortedBytesMax)
            releaseTail();
    } else if (lines.size() > kWriteBytes) {
        flush(worker);
    }
}

void MatchPrinter::flush(int worker) {
    auto& lines = m_workers[static_cast<std::size_t>(worker)].lines;
    const std::lock_guard lock(m_mutex);
    if (m_pending.empty())
        m_pending.swap(lines);
    m_pending += lines;
    lines.clear();
    if (m_pending.size() > kWriteBytes || Clock::now() - m_lastWrite > kWriteWait)
        write();
}

void MatchPrinter::problem(const wire::ScanProblem& problem) {
    const std::lock_guard lock(m_mutex);
    const bool isHeldBack = models::search::isOpenTransaction(problem);
    if (m_request.follow && (isHeldBack || (problem.from >= 0 && problem.to < 0))) {
        if (isWorthWaitingFor(problem.error))
            return reportDelay(problem);
        isStuck = true;
    }
    ++(isHeldBack ? heldBack : problems);
    if (problems + heldBack > kReportedProblemsMax && !m_request.follow)
        return;
    QString where;
    if (problem.from >= 0)
        where = problem.to < 0 ? u" from offset %1 on"_s.arg(problem.from)
                               : u", offsets %1 to %2,"_s.arg(problem.from).arg(problem.to - 1);
    common::printToStderr(u"partition %1%2 not read: %3"_s.arg(problem.partition).arg(where, problem.error.toString()));
}

void MatchPrinter::reportDelay(const wire::ScanProblem& problem) {
    if (m_delayReported.contains(problem.partition) && Clock::now() - m_delayReported[problem.partition] < 1min)
        return;
    m_delayReported.insert(problem.partition, Clock::now());
    const QString topic = QString::fromStdString(m_topic);
    common::printToStderr(u"waiting for %1: %2"_s.arg(
        problem.partition < 0 ? topic : u"partition %1 of %2"_s.arg(problem.partition).arg(topic), problem.error.why));
}

void MatchPrinter::remoteData(qint64 offsets) {
    common::printToStderr((m_request.localOnly
                               ? u"%1: skipping the oldest %2 offsets, which are in remote storage"_s
                               : u"%1: warning: the oldest %2 offsets are in remote storage, which is slow to read and "
                                 "may be billed; --local-only skips them"_s)
                              .arg(QString::fromStdString(m_topic), QString::number(offsets)));
}

void MatchPrinter::tick() {
    const std::lock_guard lock(m_mutex);
    write();
}

void MatchPrinter::finishStored() {
    const std::lock_guard lock(m_mutex);
    m_sorts = false;
    releaseTail();
}

void MatchPrinter::releaseTail() {
    for (const auto& [timeMs, lines] : std::exchange(m_tail, {}))
        m_pending += lines;
    m_tailBytes = 0;
    write();
}

void MatchPrinter::write() {
    if (outputError == 0 && !platform::writeAll(platform::kStandardOutput, m_pending)) {
        outputError = errno;
        onClosed();
    }
    m_pending.clear();
    m_lastWrite = Clock::now();
}

} // namespace app::search
