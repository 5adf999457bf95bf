#include "models/messages/message_reader.h"

#include "models/base/reason.h"
#include "models/base/task.h"
#include "models/wire/fetch_reader.h"

#include <QDateTime>
#include <algorithm>

namespace models::messages {
namespace {

using namespace std::chrono_literals;
using Clock = std::chrono::steady_clock;

constexpr qint64 kBytesPerRead = 16 << 20;
constexpr auto kSilenceMax = 8s; ///< a partition that brings nothing for so long is given up
constexpr auto kRemoteAfter = 1500ms; ///< and after so long the broker gets more time for each answer
constexpr qint64 kClockAheadMsMax = 600'000;
constexpr qint64 kJitterMs = 2000; ///< concurrent producers mix up timestamps by this much without hiding anything

} // namespace

qint64 latestPlausibleMs() {
    return QDateTime::currentMSecsSinceEpoch() + kClockAheadMsMax;
}

MessageReader::MessageReader(client::ClientConfig config, QString topic, bool committed, Handler handler)
    : m_config(std::move(config)), m_topic(std::move(topic)), m_committed(committed), m_handler(std::move(handler)) {}

MessageReader::~MessageReader() = default;

void MessageReader::start() {
    task::startThread("message-reader", [self = shared_from_this()] {
        self->run();
        self->m_reader.reset();
    });
}

void MessageReader::stop() {
    m_stopped.store(true);
    const std::lock_guard lock(m_mutex);
    m_orders.clear();
    m_changed.notify_all();
}

void MessageReader::post(std::function<void()> order) {
    const std::lock_guard lock(m_mutex);
    m_orders.push_back(std::move(order));
    m_changed.notify_all();
}

void MessageReader::open(quint64 number, const OpenAt& at, double fraction, const QSet<int>& partitions) {
    m_newest.store(number);
    post([this, number, at, fraction, partitions] {
        if (outdated(number))
            return;
        auto opened = openNow(number, at, fraction, partitions);
        if (!outdated(number))
            m_handler.opened(number, std::move(opened));
    });
}

void MessageReader::read(quint64 number, bool forward, const QList<Range>& ranges) {
    post([this, number, forward, ranges] {
        if (outdated(number))
            return;
        auto pieces = readNow(number, ranges);
        if (!forward && m_partitions.size() > 1 && !outdated(number))
            markLateStarts(pieces);
        if (!outdated(number))
            m_handler.read(number, forward, std::move(pieces));
    });
}

void MessageReader::watch(quint64 number, int everyMs) {
    post([this, number, everyMs] {
        m_watchMs = everyMs;
        m_watchNumber = number;
        if (const auto spans = spansNow(m_partitions); spans && !outdated(number))
            m_handler.spans(number, *spans);
    });
}

void MessageReader::run() {
    std::unique_lock lock(m_mutex);
    while (!m_stopped.load()) {
        const auto wake = [this] { return m_stopped.load() || !m_orders.empty(); };
        bool woken = true;
        if (m_watchMs > 0)
            woken = m_changed.wait_for(lock, std::chrono::milliseconds(m_watchMs), wake);
        else
            m_changed.wait(lock, wake);
        if (m_stopped.load())
            return;
        std::function<void()> order;
        if (woken) {
            order = std::move(m_orders.front());
            m_orders.pop_front();
        }
        lock.unlock();
        if (order) {
            order();
        } else if (const auto spans = spansNow(m_partitions); spans && !outdated(m_watchNumber)) {
            m_handler.spans(m_watchNumber, *spans);
        }
        order = {};
        lock.lock();
    }
}

Result<void> MessageReader::connected(client::RecordReader::Wait wait) {
    if (m_reader == nullptr || m_wait != wait) {
        auto reader = TRY(wire::openReader(m_config, m_topic, m_committed, false, wait));
        m_reader = std::move(reader);
        m_wait = wait;
    }
    return {};
}

Result<QMap<int, OffsetSpan>> MessageReader::spansNow(const QList<int>& partitions) {
    if (m_reader == nullptr || partitions.isEmpty())
        return QMap<int, OffsetSpan>();
    QList<client::OffsetQuery> earliest, latest;
    for (const int partition : partitions)
        earliest.append({{m_topic, partition}, client::OffsetAt::Earliest});
    const auto begins = TRY(m_reader->offsets(earliest, m_committed));
    for (const auto& answer : begins)
        if (answer.offset >= 0) // a silent leader is waited for only once
            latest.append({answer.partition, client::OffsetAt::Latest});
    // Before the committed end, or messages that arrive in between would count as held back.
    const auto written = TRY(m_reader->offsets(m_committed ? latest : QList<client::OffsetQuery>(), false));
    const auto ends = TRY(m_reader->offsets(latest, m_committed));
    QMap<int, OffsetSpan> spans;
    for (const auto& answer : begins)
        if (answer.offset >= 0)
            spans[answer.partition.partition] = {answer.offset, answer.offset};
    for (const auto& answer : ends)
        if (answer.offset < 0) // without its end it would look empty, or recreated
            spans.remove(answer.partition.partition);
        else if (spans.contains(answer.partition.partition))
            spans[answer.partition.partition].end = answer.offset;
    for (const auto& answer : written)
        if (const auto span = spans.find(answer.partition.partition); span != spans.end())
            span->heldBack = std::max<qint64>(0, answer.offset - span->end);
    return spans;
}

Result<Opened> MessageReader::openNow(quint64 number, OpenAt at, double fraction, const QSet<int>& partitions) {
    const QString what = Attempt::tr("read %1").arg(m_topic);
    TRY(connected());
    const auto topic = TRY(m_reader->topicState(6s));
    Opened opened;
    m_partitions.clear();
    for (const auto& partition : topic.partitions) {
        if (!partitions.isEmpty() && !partitions.contains(partition.partition))
            continue;
        if (partition.leader < 0)
            opened.partitionErrors.insert(
                partition.partition,
                {ErrorCode::Unreachable, what, Reason::tr("partition %1 has no leader").arg(partition.partition), 0});
        else
            m_partitions.append(partition.partition);
    }
    auto spans = TRY(spansNow(m_partitions));
    if (spans.isEmpty())
        return fail(ErrorCode::Unreachable, what, Reason::tr("no partition can be read"));
    opened.spans = spans;
    for (const int partition : std::as_const(m_partitions))
        if (!spans.contains(partition))
            opened.partitionErrors.insert(
                partition, {ErrorCode::Unreachable, what, Reason::tr("its leader is not responding"), 0});
    m_partitions = spans.keys(); // one that turned up later would count as new, with all its history
    if (fraction >= 0) {
        // That share of the longest partition; the others at the time of the record found there, so that the merged order has no seam.
        const auto longest = std::max_element(spans.cbegin(), spans.cend(), [](const auto& a, const auto& b) {
            return a.end - a.begin < b.end - b.begin;
        });
        at.kind = fraction > 0 ? OpenAt::Kind::Offset : OpenAt::Kind::Beginning;
        at.partition = longest.key();
        at.offset = longest->begin + static_cast<qint64>(fraction * static_cast<double>(longest->end - longest->begin));
    }
    for (auto it = spans.cbegin(); it != spans.cend(); ++it) {
        switch (at.kind) {
        case OpenAt::Kind::Beginning: opened.position[it.key()] = it->begin; break;
        case OpenAt::Kind::Exact: opened.position[it.key()] = at.position.value(it.key(), it->end); break;
        case OpenAt::Kind::Offset: opened.position[it.key()] = at.partition < 0 ? at.offset : it->end; break;
        default: opened.position[it.key()] = it->end; break;
        }
    }
    qint64 timestamp = -1;
    if (at.kind == OpenAt::Kind::Time)
        timestamp = at.timestampMs;
    if (at.kind == OpenAt::Kind::Offset && at.partition >= 0 && spans.contains(at.partition)) {
        // The other partitions are opened at the time of this record, so that what surrounds it stands around it.
        const auto span = spans.value(at.partition);
        opened.position[at.partition] = std::clamp(at.offset, span.begin, span.end);
        if (opened.position[at.partition] < span.end) {
            const auto pieces = readNow(number, {{at.partition, opened.position[at.partition], opened.position[at.partition] + 1}});
            if (!pieces.isEmpty() && !pieces.first().records.isEmpty())
                timestamp = pieces.first().records.first().timestampMs;
        }
    }
    if (timestamp >= 0) {
        QList<client::OffsetQuery> queries;
        for (const int partition : m_partitions)
            if (at.kind == OpenAt::Kind::Time || partition != at.partition)
                queries.append({{m_topic, partition}, client::OffsetAt::Timestamp, timestamp});
        const auto answers = TRY(m_reader->offsets(queries, m_committed));
        for (const auto& answer : answers)
            if (answer.error)
                opened.partitionErrors.insert(answer.partition.partition, *answer.error);
            else
                opened.position[answer.partition.partition] =
                    answer.offset >= 0 ? answer.offset : spans.value(answer.partition.partition).end;
    }
    return opened;
}

/// Asks the brokers whether a piece begins with late messages, such as a replay's, that follow newer ones. The run of
/// late messages can be longer than any piece. Without an answer the merge goes by the records alone.
void MessageReader::markLateStarts(QList<Piece>& pieces) {
    const qint64 latestMs = latestPlausibleMs();
    QList<client::OffsetQuery> queries;
    QHash<int, Piece*> asked;
    for (auto& piece : pieces) {
        if (piece.error || piece.records.isEmpty() || piece.range.from == 0 ||
            piece.records.first().timestampMs > latestMs)
            continue;
        queries.append({{m_topic, piece.range.partition},
                        client::OffsetAt::Timestamp,
                        std::max<qint64>(0, piece.records.first().timestampMs) + kJitterMs});
        asked.insert(piece.range.partition, &piece);
    }
    if (queries.isEmpty() || m_reader == nullptr)
        return;
    const auto answers = m_reader->offsets(queries, m_committed).value_or(QList<client::OffsetResult>());
    for (const auto& answer : answers)
        if (auto* piece = asked.value(answer.partition.partition);
            piece != nullptr && !answer.error && answer.offset >= 0 && answer.offset < piece->range.from &&
            answer.timestampMs <= latestMs)
            piece->startsLate = true;
}

QList<Piece> MessageReader::readNow(quint64 number, const QList<Range>& ranges) {
    QHash<int, Piece> open;
    QList<Piece> done;
    QList<client::RecordReader::Start> starts;
    for (const auto& range : ranges) {
        if (range.to <= range.from) {
            done.append({range, range.from, {}, std::nullopt});
            continue;
        }
        open.insert(range.partition, {range, range.from, {}, std::nullopt});
        starts.append({range.partition, range.from});
    }
    const auto finish = [this, &open, &done](int partition) {
        m_reader->drop(partition);
        if (const auto it = open.find(partition); it != open.end()) {
            done.append(std::move(*it));
            open.erase(it);
        }
    };
    if (open.isEmpty())
        return done;
    const auto failAll = [&](const Error& error) {
        for (auto& piece : open) {
            if (piece.records.isEmpty())
                piece.error = error;
            done.append(std::move(piece));
        }
        open.clear();
    };
    using Wait = client::RecordReader::Wait;
    const auto begin = [&](Wait wait) -> Result<void> {
        TRY(connected(wait));
        return m_reader->assign(starts);
    };
    const bool remote = std::ranges::any_of(
        ranges, [this](const Range& range) { return range.from < m_remoteUntil.value(range.partition, -1); });
    if (auto begun = begin(remote ? Wait::Long : Wait::Short); !begun) {
        failAll(begun.error());
        return done;
    }
    auto silentSince = Clock::now();
    QHash<int, Error> failures; // the latest of each partition
    qint64 bytes = 0;
    while (!open.isEmpty() && !outdated(number) && bytes < kBytesPerRead) {
        auto batch = m_reader->poll(2000, kBytesPerRead, 100ms);
        if (!batch) {
            failAll(batch.error());
            break;
        }
        if (!batch->records.isEmpty() || batch->throttled.count() > 0)
            silentSince = Clock::now() + batch->throttled; // a quota is no silence
        failures.insert(batch->failed);
        for (auto& record : batch->records) {
            const auto it = open.find(record.partition);
            if (it == open.end())
                continue;
            if (record.offset >= it->range.to) { // compaction or markers left a hole before the end of the range
                it->covered = it->range.to;
                finish(record.partition);
                continue;
            }
            it->covered = record.offset + 1;
            if (m_wait == Wait::Long)
                m_remoteUntil[record.partition] = std::max(m_remoteUntil.value(record.partition), it->covered);
            bytes += record.sizeBytes();
            const int partition = record.partition;
            it->records.append(std::move(record));
            if (it->covered >= it->range.to)
                finish(partition);
        }
        for (const int partition : batch->endReached) {
            if (const auto it = open.find(partition); it != open.end()) {
                it->covered = it->range.to; // nothing but markers is left below the high watermark
                finish(partition);
            }
        }
        if (m_wait == Wait::Short && !m_reader->adaptsWait() && !open.isEmpty() && batch->failed.isEmpty() &&
            Clock::now() - silentSince > kRemoteAfter) {
            starts.clear();
            for (const auto& piece : open)
                starts.append({piece.range.partition, piece.covered});
            if (auto begun = begin(Wait::Long); !begun) {
                failAll(begun.error());
                break;
            }
            silentSince = Clock::now();
            continue;
        }
        // The reader goes on trying after a failure; only silence or a missing permission ends it.
        const auto denied = std::find_if(failures.cbegin(), failures.cend(),
                                         [](const Error& error) { return error.code == ErrorCode::NotAuthorized; });
        if (denied != failures.cend()) {
            failAll(*denied);
            break;
        }
        if (Clock::now() - silentSince > kSilenceMax) {
            QHash<int, Error> lost;
            for (auto it = open.begin(); it != open.end(); ++it)
                lost.insert(it.key(), failures.value(it.key(), {ErrorCode::TimedOut,
                                                                Attempt::tr("read %1-%2").arg(m_topic).arg(it.key()),
                                                                Reason::tr("its leader is not responding"), 0}));
            for (auto& piece : open) {
                piece.error = lost.value(piece.range.partition);
                done.append(std::move(piece));
            }
            open.clear();
        }
    }
    for (auto& piece : open)
        done.append(std::move(piece));
    (void)m_reader->assign({}); // The results are complete, and the next read assigns again.
    return done;
}

} // namespace models::messages
