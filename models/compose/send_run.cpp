#include "models/compose/send_run.h"

#include "models/base/format.h"
#include "models/changes/masked_messages.h"
#include "models/client/bulk_producer.h"
#include "models/client/producer.h"
#include "models/compose/line_feed.h"
#include "models/compose/text.h"
#include "models/topics/topic_plans.h"

namespace models::compose {
namespace {

using namespace std::chrono_literals;

/// Sends in portions and waits for each one to arrive, so that the count is exact whenever it stops.
class PortionSender {
public:
    PortionSender(const SendMessages& change, client::BulkProducer& producer, operations::Context& context)
        : m_change(change)
        , m_context(context)
        , m_control(*change.control)
        , m_producer(producer)
        , m_composer(change.draft, *change.destination) {
        m_progress.offsetsTotal = change.draft.count;
    }

    Result<void> run() {
        while (hasMore() && !m_control.stopping()) {
            if (m_control.paused()) {
                report(replay::Progress::Phase::Paused);
                m_control.waitWhilePaused();
                continue;
            }
            report(replay::Progress::Phase::Sending);
            TRY(m_producer.begin());
            const auto queued = queuePortion();
            TRY(awaitPortion());
            if (m_change.lines)
                m_change.lines->confirm();
            report(replay::Progress::Phase::Sending);
            TRY(queued);
        }
        return {};
    }

    /// The messages that were handed over, but are not known to have arrived.
    [[nodiscard]] qint64 uncertain() const { return m_queued - m_producer.refused(); }

private:
    using Clock = std::chrono::steady_clock;
    // A portion fits the producer's queue, so queueing never waits.
    static constexpr qint64 kPortionMessages = 80'000;
    static constexpr qint64 kPortionBytes = 24 << 20;
    static constexpr auto kPortionTime = 250ms;
    static constexpr auto kArrivalTimeout = 60s;
    static constexpr auto kArrivalTimeoutAfterStop = 5s;

    [[nodiscard]] bool hasMore() const {
        return m_change.lines ? !m_change.lines->hasEnded() : m_progress.tally.sent + m_queued < m_change.draft.count;
    }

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

    Result<bool> queueDrafted(qint64 number) {
        // The reason is left out, because it quotes the message and this error goes into the audit log.
        if (!composeMessage(m_change, m_composer, number, m_record))
            return fail(ErrorCode::Refused, {},
                        Text::tr("message %1 does not fit the schema (to see why, plan the same with --skip %2)")
                            .arg(format::count(number + 1), QString::number(m_change.draft.skip + number)));
        m_record.offset = number + 1; // The producer's errors name it.
        TRY(m_producer.send(m_record, m_record.partition, {}));
        return true;
    }

    /// Returns false if no line has come in time. A pause in the input thus sends what is queued.
    Result<bool> queueLine() {
        auto& lines = *m_change.lines;
        if (!TRY(lines.next(m_record, m_queued > 0 ? 5ms : kPortionTime, m_control)))
            return false;
        auto queued = lines.hasMasks() && !m_hasAdmittedMasks ? admitMasks() : Result<void>();
        if (queued)
            queued = m_producer.send(m_record, m_change.draft.partition, {});
        if (!queued)
            return lines.refuse(queued.error().why, queued.error().code, queued.error().kafkaCode);
        return true;
    }

    /// The plan has seen no line, so the rule for masked messages is applied when the first one comes.
    Result<void> admitMasks() {
        operations::Plan plan;
        TRY(changes::admitMessages(
            m_context, plan,
            {.topics = {m_change.draft.topic}, .areMasked = true, .isAllowed = m_change.allowsMasked}));
        changes::rememberMaskedTopics(m_context, plan);
        m_hasAdmittedMasks = true;
        return {};
    }

    Result<void> queuePortion() {
        const qint64 rate = m_control.rate();
        const auto end = Clock::now() + kPortionTime;
        while (hasMore() && m_queued < kPortionMessages && m_queuedBytes < kPortionBytes) {
            const bool looksUp = m_queued > 0 && (rate > 0 || m_queued % 64 == 0);
            if ((looksUp && (Clock::now() > end || m_control.stopping())) || (rate > 0 && !awaitTurn(rate, end)))
                break;
            if (!TRY(m_change.lines ? queueLine() : queueDrafted(m_progress.tally.sent + m_queued)))
                break;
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
    operations::Context& m_context;
    replay::ReplayControl& m_control;
    client::BulkProducer& m_producer;
    Composer m_composer;
    client::Record m_record;
    replay::Throttle m_throttle;
    replay::Progress m_progress;
    const Clock::time_point m_start = Clock::now();
    qint64 m_queued = 0, m_queuedBytes = 0;
    bool m_hasAdmittedMasks = false;
};

/// The report of a single message names its partition and offset.
Result<QString> sendSingle(const SendMessages& change, const client::ApprovedPlan& approved,
                           operations::Context& context) {
    Composer composer(change.draft, *change.destination);
    client::Record record;
    if (!composeMessage(change, composer, 0, record))
        return fail(ErrorCode::Refused, {}, Text::tr("the message does not fit the schema"));
    const auto arrived = TRY(client::sendOne(approved, context.cluster().config, change.draft.topic, record));
    if (change.firstDelivery)
        *change.firstDelivery = arrived;
    replay::Progress progress;
    progress.tally = {1, record.sizeBytes()};
    progress.offsetsDone = progress.offsetsTotal = 1;
    change.control->tell(progress);
    QString place = Text::tr("partition %1, offset %2").arg(arrived.partition).arg(arrived.offset);
    if (!arrived.isIdempotent)
        place = Text::tr("%1; without idempotence, a retry may have stored it twice").arg(place);
    return place + u'\n' +
           replay::messageLink(context.cluster(), change.draft.topic, arrived.partition, arrived.offset);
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

Result<QString> runSend(const SendMessages& change, std::optional<qint64> messageBytesMax,
                        const client::ApprovedPlan& approved, operations::Context& context) {
    const auto& draft = change.draft;
    auto& control = *change.control;
    if (!change.lines && draft.count == 1 && !control.stopping())
        return sendSingle(change, approved, context);
    control.setRate(draft.rate);
    qint64 uncertain = 0;
    bool wasIdempotent = true;
    auto config = context.cluster().config;
    if (change.lines) {
        // The producer places the keys of lines, because the topic may get more partitions while they come.
        if (const auto partitioner = draft.partitioner ? draft.partitioner : change.destination->partitioner)
            config = client::withPartitioner(config, *partitioner);
        if (const QString& compression = change.lines->options().compression; !compression.isEmpty())
            config.properties.insert(QStringLiteral("compression.type"), compression);
    }
    const auto send = [&](bool idempotent) -> Result<void> {
        const auto producer = TRY(client::BulkProducer::open(approved, config,
                                                             {.topic = draft.topic,
                                                              .transactionalId = {},
                                                              .messageBytesMax = messageBytesMax.value_or(1 << 20),
                                                              .idempotent = idempotent,
                                                              .fillsBatches = change.lines && messageBytesMax,
                                                              .groupsMessages = change.lines != nullptr}));
        wasIdempotent = producer->idempotent();
        if (change.lines)
            change.lines->rewind();
        PortionSender sender(change, *producer, context);
        auto done = sender.run();
        uncertain = sender.uncertain();
        return done;
    };
    auto done = send(true);
    if (!done && control.progress().tally.sent == 0 && client::mayNotBeIdempotent(done.error()))
        done = send(false);
    const qint64 sent = control.progress().tally.sent;
    const QString share = change.lines
                              ? topics::messagesText(sent)
                              : Text::tr("%1 of %2").arg(format::count(sent), topics::messagesText(draft.count));
    if (change.lines)
        change.lines->uncertain = uncertain;
    if (done) {
        const QString outcome = (change.lines ? change.lines->hasEnded() : sent == draft.count)
                                    ? topics::messagesText(sent)
                                    : Text::tr("stopped after %1 had arrived").arg(share);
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
