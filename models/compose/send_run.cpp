#include "models/compose/send_run.h"

#include "models/base/format.h"
#include "models/compose/line_feed.h"
#include "models/compose/text.h"
#include "models/sending/sender.h"
#include "models/topics/topic_plans.h"

namespace models::compose {
namespace {

using namespace std::chrono_literals;

/// Sends in portions and waits for each one to arrive, so that the count is exact whenever it stops.
class PortionSender {
public:
    PortionSender(const SendMessages& change, sending::Sender& sender)
        : m_change(change)
        , m_control(*change.control)
        , m_sender(sender)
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
            TRY(m_sender.begin());
            const auto queued = queuePortion();
            TRY(awaitPortion());
            if (m_change.lines)
                m_change.lines->confirm();
            report(replay::Progress::Phase::Sending);
            TRY(queued);
        }
        return {};
    }

    /// After a failure: finds out which messages of the last portion have arrived. Returns how many are unknown.
    qint64 settle(Remainder& left) {
        if (m_numbers.empty())
            return 0;
        const auto losses = m_sender.settle(m_control.stopping() ? 0s : kSettleTimeout);
        QHash<qint64, bool> lost; // Whether it is certain. A tombstone may have been several messages.
        for (const auto& loss : losses.value_or(QList<client::BulkProducer::Loss>()))
            lost[loss.number] = loss.isCertain && lost.value(loss.number, true);
        qint64 arrived = 0, uncertain = 0;
        bool hasLost = false;
        for (const qint64 number : m_numbers) {
            if (losses && !lost.contains(number)) {
                ++arrived;
                left.hasHoles = left.hasHoles || hasLost;
                continue;
            }
            hasLost = true;
            const bool isCertain = lost.value(number, false);
            (isCertain ? left.notSent : left.unknown).add(number, number);
            uncertain += isCertain ? 0 : 1;
        }
        m_progress.tally.sent += arrived;
        report(replay::Progress::Phase::Sending);
        return uncertain;
    }

    /// Whether the producer has rejected a line that the sender had already placed.
    [[nodiscard]] bool hasFailedToQueue() const { return m_hasFailedToQueue; }

private:
    using Clock = std::chrono::steady_clock;
    // A portion fits the producer's queue, so queueing never waits.
    static constexpr qint64 kPortionMessages = 80'000;
    static constexpr qint64 kPortionBytes = 24 << 20;
    static constexpr auto kPortionTime = 250ms;
    static constexpr auto kArrivalTimeout = 60s;
    static constexpr auto kArrivalTimeoutAfterStop = 5s;
    static constexpr auto kSettleTimeout = 10s;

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
        m_record.offset = m_change.draft.skip + number + 1;
        const auto queued = m_sender.send(m_record, m_change.draft.partition, {}, {});
        if (!queued && m_sender.hasRefused())
            return fail(
                queued.error().code, {},
                Text::tr("message %1 was not sent: %2").arg(format::count(m_record.offset), queued.error().why));
        TRY(queued);
        return true;
    }

    /// Returns false if no line has come in time. A pause in the input thus sends what is queued.
    Result<bool> queueLine() {
        auto& lines = *m_change.lines;
        if (!TRY(lines.next(m_record, m_queued > 0 ? 5ms : kPortionTime, m_control)))
            return false;
        auto queued = lines.hasMasks() ? m_sender.admitMasked() : Result<void>();
        if (queued)
            queued = m_sender.send(m_record, m_change.draft.partition, {}, {});
        m_hasFailedToQueue = !queued && !m_sender.hasRefused();
        if (!queued)
            return lines.refuse(queued.error().why, queued.error().code, queued.error().kafkaCode);
        return true;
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
            m_numbers.push_back(m_record.offset);
            m_queuedBytes += m_record.sizeBytes();
        }
        return {};
    }

    Result<void> awaitPortion() {
        constexpr auto kSlice = 500ms;
        auto deadline = Clock::now() + kArrivalTimeout;
        for (;;) {
            const auto before = Clock::now();
            auto arrived = m_sender.commit({}, {}, kSlice);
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
        m_numbers.clear();
        m_progress.tally.sent += std::exchange(m_queued, 0);
        m_progress.tally.bytes += std::exchange(m_queuedBytes, 0);
        return {};
    }

    const SendMessages& m_change;
    replay::ReplayControl& m_control;
    sending::Sender& m_sender;
    Composer m_composer;
    client::Record m_record;
    replay::Throttle m_throttle;
    replay::Progress m_progress;
    const Clock::time_point m_start = Clock::now();
    qint64 m_queued = 0, m_queuedBytes = 0;
    bool m_hasFailedToQueue = false;
    std::vector<qint64> m_numbers; ///< Of the queued lines or messages.
};

/// The sentences that only the run has found, for the report.
QString withNotes(const QString& report, const sending::Sender& sender) {
    const QStringList notes = sender.notes();
    return notes.isEmpty() ? report : Text::tr("%1. %2").arg(report, notes.join(u' '));
}

/// The report of a single message names its partition and offset.
Result<QString> sendSingle(const SendMessages& change, sending::Sender& sender,
                           const operations::ClusterInfo& cluster) {
    Composer composer(change.draft, *change.destination);
    client::Record record;
    if (!composeMessage(change, composer, 0, record))
        return fail(ErrorCode::Refused, {}, Text::tr("the message does not fit the schema"));
    const auto deliveries = TRY(sender.sendAlone(record, change.draft.partition));
    if (change.firstDelivery)
        *change.firstDelivery = deliveries.first();
    replay::Progress progress;
    progress.tally = {1, record.sizeBytes()};
    progress.offsetsDone = progress.offsetsTotal = 1;
    change.control->tell(progress);
    QStringList places, links;
    for (const auto& arrived : deliveries) {
        places << Text::tr("partition %1, offset %2").arg(arrived.partition).arg(arrived.offset);
        links << replay::messageLink(cluster, change.draft.topic, arrived.partition, arrived.offset);
    }
    QString report = places.join(u"; ");
    if (!deliveries.first().isIdempotent)
        report = Text::tr("%1; without idempotence, a retry may have stored it twice").arg(report);
    return withNotes(report, sender) + u'\n' + links.join(u'\n');
}

/// Names the messages of a draft that are missing among those that have arrived.
QString withMissing(const QString& report, const Remainder& left) {
    constexpr qsizetype kRangesNamed = 50;
    QString text = report;
    if (left.hasHoles && !left.notSent.isEmpty())
        text = Text::tr("%1; these messages did not arrive: %2").arg(text, left.notSent.text(kRangesNamed));
    if (!left.unknown.isEmpty())
        text = Text::tr("%1; these messages may have arrived: %2").arg(text, left.unknown.text(kRangesNamed));
    return text;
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

Result<QString> runSend(const SendMessages& change, const client::ApprovedPlan& approved,
                        operations::Context& context) {
    if (!change.admission)
        return fail(ErrorCode::Internal, {}, Text::tr("it has not been planned"));
    const auto& draft = change.draft;
    auto& control = *change.control;
    sending::Sender sender(approved, context, {change.admission},
                           change.lines ? change.lines->options().listener : sending::Listener());
    if (!change.lines && draft.count == 1 && !control.stopping())
        return sendSingle(change, sender, context.cluster());
    control.setRate(draft.rate);
    std::optional<PortionSender> portions;
    bool wasIdempotent = true;
    const auto send = [&](bool idempotent) -> Result<void> {
        portions.emplace(change, sender);
        if (change.lines)
            change.lines->rewind();
        TRY(sender.open({.topic = draft.topic,
                         .transactionalId = {},
                         .idempotent = idempotent,
                         .fillsBatches = change.lines != nullptr,
                         .groupsMessages = change.lines != nullptr}));
        wasIdempotent = sender.idempotent();
        return portions->run();
    };
    auto done = send(true);
    if (!done && control.progress().tally.sent == 0 && client::mayNotBeIdempotent(done.error()))
        done = send(false);
    Remainder left;
    const qint64 uncertain = portions->settle(left);
    const qint64 sent = control.progress().tally.sent;
    const QString share = change.lines
                              ? topics::messagesText(sent)
                              : Text::tr("%1 of %2").arg(format::count(sent), topics::messagesText(draft.count));
    if (change.lines) {
        change.lines->finish(left, uncertain, control.stopping());
        const QStringList keyNotes = sender.keyNotes();
        if (!keyNotes.isEmpty() && (!left.all().isEmpty() || portions->hasFailedToQueue()))
            change.lines->notes << Text::tr("The following applies only to the tombstones that arrived.");
        change.lines->notes += sender.notes() + keyNotes;
    }
    if (done) {
        const bool isComplete = change.lines ? change.lines->hasEnded() && !control.stopping() : sent == draft.count;
        const QString outcome =
            isComplete ? topics::messagesText(sent) : Text::tr("stopped after %1 had arrived").arg(share);
        const QString report =
            wasIdempotent || sent == 0
                ? outcome
                : Text::tr("%1; without idempotence, a retry may have repeated or reordered some").arg(outcome);
        return change.lines ? report : withNotes(report, sender);
    }
    Error error = done.error();
    error.why =
        uncertain > 0
            ? Text::tr("%1; %2 arrived, and up to %3 more may have").arg(error.why, share, format::count(uncertain))
            : Text::tr("%1; %2 arrived").arg(error.why, share);
    if (!change.lines)
        error.why = withMissing(error.why, left);
    return std::unexpected(error);
}

} // namespace models::compose
