#include "app/search/match_printer.h"

#include "app/common/terminal.h"
#include "embedded-broker/platform/descriptor.h"
#include "embedded-broker/platform/pipe.h"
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

} // namespace

bool isWorthWaitingFor(const Error& error) {
    using enum ErrorCode;
    return !QList{NotAuthorized, AuthenticationFailed, TlsFailed, Corrupt, Unsupported, ChangedMeanwhile}.contains(
        error.code);
}

MatchPrinter::MatchPrinter(const Request& request, const QString& topic, const models::search::Decoders& decoders)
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
    platform::widenPipe(platform::kStandardOutput);
}

void MatchPrinter::append(std::string& lines, const messages::MessageView& message) {
    if (!m_request.format) {
        const std::size_t start = lines.size();
        messages::appendJsonLine(lines, message);
        if (!hasPrintedBase64 && lines.find(R"(Encoding":"base64")", start) != std::string::npos)
            hasPrintedBase64 = true;
    }
    const QString why = m_request.format ? m_request.format->append(lines, message, m_decoding, m_isTerminal)
                                         : messages::appendDecoded(lines, message, m_decoding);
    if (!why.isEmpty()) // A line of JSON has all of the bytes, so nothing is missing unless --decode asks for more.
        countUndecoded(why, m_request.acceptsUndecoded ||
                                (!m_request.format && !m_request.decode && why == messages::kUnknownFormat));
}

void MatchPrinter::match(int worker, const wire::ScanBatch& batch, const wire::RawRecord& record) {
    if (m_request.count)
        return;
    auto& [lines, message] = m_workers[static_cast<std::size_t>(worker)];
    message.assign(batch, record);
    if (needsMask(worker, message.headers)) {
        const client::Record shown = masked(worker, wire::recordOf(batch, record));
        message.assign(shown);
        message.transaction = batch.transaction;
        append(lines, message);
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

bool MatchPrinter::waitsFor(const wire::ScanProblem& problem) {
    const bool concernsTheRest = problem.from >= 0 && problem.to < 0;
    if (!m_request.follow || !concernsTheRest)
        return false;
    if (!isWorthWaitingFor(problem.error)) {
        isStuck = true;
        return false;
    }
    const std::lock_guard lock(m_mutex);
    reportDelay(problem);
    return true;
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
    if (!m_request.localOnly)
        common::printToStderr(
            u"%1: warning: the oldest %2 offsets are in remote storage, which is slow to read and may "
            "be billed; --local-only skips them"_s.arg(QString::fromStdString(m_topic), QString::number(offsets)));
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
