#include "models/compose/send_run.h"

#include "models/base/format.h"
#include "models/client/bulk_producer.h"
#include "models/client/producer.h"
#include "models/compose/text.h"
#include "models/topics/topic_plans.h"

namespace models::compose {
namespace {

using namespace std::chrono_literals;

/// Sends in portions and waits for each one to arrive, so that the count is exact whenever it stops.
class PortionSender {
public:
    PortionSender(const SendMessages& change, client::BulkProducer& producer)
        : m_change(change)
        , m_control(*change.control)
        , m_producer(producer)
        , m_composer(change.draft, *change.destination) {
        m_progress.offsetsTotal = change.draft.count;
    }

    Result<void> run() {
        while (m_progress.tally.sent < m_change.draft.count && !m_control.stopping()) {
            if (m_control.paused()) {
                report(replay::Progress::Phase::Paused);
                m_control.waitWhilePaused();
                continue;
            }
            report(replay::Progress::Phase::Sending);
            TRY(m_producer.begin());
            const auto queued = queuePortion();
            TRY(awaitPortion());
            report(replay::Progress::Phase::Sending);
            TRY(queued);
        }
        return {};
    }

    /// The messages that were handed over, but are not known to have arrived.
    [[nodiscard]] qint64 uncertain() const { return m_queued; }

private:
    using Clock = std::chrono::steady_clock;
    // A portion fits the producer's queue, so queueing never waits.
    static constexpr qint64 kPortionMessages = 80'000;
    static constexpr qint64 kPortionBytes = 24 << 20;
    static constexpr auto kPortionTime = 250ms;
    static constexpr auto kArrivalTimeout = 60s;
    static constexpr auto kArrivalTimeoutAfterStop = 5s;

    void report(replay::Progress::Phase phase) {
        m_progress.phase = phase;
        m_progress.offsetsDone = m_progress.tally.sent;
        m_progress.elapsedMs = std::chrono::duration_cast<std::chrono::milliseconds>(Clock::now() - m_start).count();
        m_progress.perSecond =
            1000.0 * static_cast<double>(m_progress.tally.sent) / static_cast<double>(m_progress.elapsedMs + 1);
        m_control.tell(m_progress);
    }

    /// Returns false if the portion should end before the rate allows the next message.
    bool awaitTurn(qint64 rate, Clock::time_point portionEnd) {
        for (auto wait = m_throttle.take(rate, Clock::now()); wait > 0s; wait = m_throttle.take(rate, Clock::now())) {
            const bool isLate = m_queued > 0 && Clock::now() + wait > portionEnd;
            if (isLate || !m_control.waitFor(std::chrono::ceil<std::chrono::milliseconds>(wait)))
                return false;
        }
        return true;
    }

    Result<void> queuePortion() {
        const qint64 first = m_progress.tally.sent;
        const qint64 size = std::min(kPortionMessages, m_change.draft.count - first);
        const qint64 rate = m_control.rate();
        const auto end = Clock::now() + kPortionTime;
        while (m_queued < size && m_queuedBytes < kPortionBytes) {
            const bool looksUp = m_queued > 0 && (rate > 0 || m_queued % 64 == 0);
            if ((looksUp && (Clock::now() > end || m_control.stopping())) || (rate > 0 && !awaitTurn(rate, end)))
                break;
            // The reason is left out, because it quotes the message and this error goes into the audit log.
            if (!composeMessage(m_change, m_composer, first + m_queued, m_record))
                return fail(ErrorCode::Refused, {},
                            Text::tr("message %1 does not fit the schema (to see why, plan the same with --skip %2)")
                                .arg(format::count(first + m_queued + 1),
                                     QString::number(m_change.draft.skip + first + m_queued)));
            m_record.offset = first + m_queued + 1; // The producer's errors name it.
            TRY(m_producer.send(m_record, m_record.partition, {}));
            ++m_queued;
            m_queuedBytes += m_record.sizeBytes();
        }
        return {};
    }

    Result<void> awaitPortion() {
        constexpr auto kSlice = 500ms;
        auto deadline = Clock::now() + kArrivalTimeout;
        for (;;) {
            const auto before = Clock::now();
            auto arrived = m_producer.commit({}, {}, kSlice);
            if (arrived)
                break;
            if (m_control.stopping())
                deadline = std::min(deadline, before + kArrivalTimeoutAfterStop);
            const bool isStillWaiting =
                arrived.error().code == ErrorCode::TimedOut && Clock::now() - before >= kSlice / 2;
            if (!isStillWaiting || Clock::now() > deadline)
                return arrived;
            m_progress.waitingFor = Text::tr("Waiting for the brokers");
            report(replay::Progress::Phase::Waiting);
        }
        m_progress.waitingFor.clear();
        m_progress.tally.sent += std::exchange(m_queued, 0);
        m_progress.tally.bytes += std::exchange(m_queuedBytes, 0);
        return {};
    }

    const SendMessages& m_change;
    replay::ReplayControl& m_control;
    client::BulkProducer& m_producer;
    Composer m_composer;
    client::Record m_record;
    replay::Throttle m_throttle;
    replay::Progress m_progress;
    const Clock::time_point m_start = Clock::now();
    qint64 m_queued = 0, m_queuedBytes = 0;
};

/// A single message is sent as `samsa topic send` does, which reports its partition and offset.
Result<QString> sendSingle(const SendMessages& change, const client::ApprovedPlan& approved,
                           operations::Context& context) {
    Composer composer(change.draft, *change.destination);
    client::Record record;
    if (!composeMessage(change, composer, 0, record))
        return fail(ErrorCode::Refused, {}, Text::tr("the message does not fit the schema"));
    replay::ProduceMessage message{change.draft.topic, record.partition, record.key,
                                   record.value,       record.headers,   record.timestampMs};
    message.delivery = change.firstDelivery;
    QString report = TRY(message.apply(approved, context));
    replay::Progress progress;
    progress.tally = {1, record.sizeBytes()};
    progress.offsetsDone = progress.offsetsTotal = 1;
    change.control->tell(progress);
    return report;
}

} // namespace

std::expected<void, QString> composeMessage(const SendMessages& change, Composer& composer, qint64 number,
                                            client::Record& record) {
    if (!change.values.isEmpty())
        TRY(composer.setLiteralValue(change.values[number]));
    if (const auto failed = composer.compose(number, record))
        return std::unexpected(failed->ofKey ? Text::tr("In the key: %1").arg(failed->fault.text) : failed->fault.text);
    return {};
}

Result<QString> runSend(const SendMessages& change, qint64 messageBytesMax, const client::ApprovedPlan& approved,
                        operations::Context& context) {
    const auto& draft = change.draft;
    auto& control = *change.control;
    if (draft.count == 1 && !control.stopping())
        return sendSingle(change, approved, context);
    control.setRate(draft.rate);
    qint64 uncertain = 0;
    bool wasIdempotent = true;
    const auto send = [&](bool idempotent) -> Result<void> {
        const auto producer = TRY(client::BulkProducer::open(approved, context.cluster().config,
                                                             {draft.topic, {}, messageBytesMax, idempotent}));
        wasIdempotent = producer->idempotent();
        PortionSender sender(change, *producer);
        auto done = sender.run();
        uncertain = sender.uncertain();
        return done;
    };
    auto done = send(true);
    if (!done && control.progress().tally.sent == 0 && client::mayNotBeIdempotent(done.error()))
        done = send(false);
    const qint64 sent = control.progress().tally.sent;
    const QString share = Text::tr("%1 of %2").arg(format::count(sent), topics::messagesText(draft.count));
    if (done) {
        const QString outcome =
            sent == draft.count ? topics::messagesText(sent) : Text::tr("stopped after %1 had arrived").arg(share);
        return wasIdempotent || sent == 0
                   ? outcome
                   : Text::tr("%1; without idempotence, a retry may have repeated or reordered some").arg(outcome);
    }
    Error error = done.error();
    error.why =
        uncertain > 0
            ? Text::tr("%1; %2 arrived, and up to %3 more may have").arg(error.why, share, format::count(uncertain))
            : Text::tr("%1; %2 arrived").arg(error.why, share);
    return std::unexpected(error);
}

} // namespace models::compose
