// The ledger of a one-time source. It finds out from the delivery reports which messages are missing.

#include "models/base/format.h"
#include "models/replay/edited_original.h"
#include "models/replay/one_time_source.h"
#include "models/replay/run/run_ledger.h"
#include "models/replay/text.h"
#include "models/topics/topic_plans.h"

namespace models::replay {
namespace {

class OneTimeLedger final : public RunLedger {
public:
    OneTimeLedger(const Parts& parts, operations::Context& context)
        : m_run(parts)
        , m_context(context) {}

    [[nodiscard]] bool hasBegun() const override { return true; }
    void noteSent(qint64 offset) override { m_unacknowledged.push_back(offset); }
    void notePortionRepeated() override { m_unacknowledged.clear(); }

    Result<void> noteArrived(const client::Arrivals& arrivals, qint64) override {
        m_unacknowledged.clear();
        m_outcome.arrivals = arrivals;
        m_source.confirm(nextNumber());
        return {};
    }

    Result<Report> close(Result<Report> report) override {
        m_outcome.next = nextNumber();
        m_outcome.sent = m_run.arrived.tally.sent;
        if (!report) {
            settle();
            report.error().why = failureText(report.error().why);
            m_outcome.failure = report.error();
        }
        if (m_run.prepared.transactional)
            (void)m_run.target.forgetPosition(); // Otherwise the group disappears when its offsets expire.
        m_outcome.wasStopped = m_run.control.stopping();
        const QStringList notes = m_source.finish(m_outcome, m_run.target.sender(), m_context);
        if (report)
            report->result = resultText(*report, notes);
        return report;
    }

private:
    [[nodiscard]] qint64 nextNumber() const { return m_run.next.value(0, m_numbers.first); }
    [[nodiscard]] bool isSingle() const { return m_numbers.count == 1; }

    /// Finds out which messages of the portion that has failed have arrived anyway.
    void settle() {
        if (m_unacknowledged.empty() || isSingle())
            return;
        const auto losses = m_run.target.sender().settle(std::chrono::seconds(m_run.control.stopping() ? 0 : 10));
        QHash<qint64, bool> lost; // The value says whether that is certain. A tombstone may be several messages.
        for (const auto& loss : losses.value_or(QList<client::BulkProducer::Loss>()))
            lost[loss.number] = loss.isCertain && lost.value(loss.number, true);
        Remainder& missing = m_outcome.missing;
        for (const qint64 number : m_unacknowledged) {
            if (losses && !lost.contains(number)) {
                ++m_outcome.sent;
                missing.hasHoles = !missing.notSent.isEmpty() || !missing.unknown.isEmpty();
                continue;
            }
            const bool isCertain = lost.value(number, false);
            (isCertain ? missing.notSent : missing.unknown).add(number, number);
            m_outcome.uncertain += isCertain ? 0 : 1;
        }
        TargetPosition arrived = m_run.arrived;
        arrived.tally.sent = m_outcome.sent;
        m_run.progress.setArrived(arrived);
    }

    /// "7 of 10 messages"
    [[nodiscard]] QString shareText() const {
        return m_numbers.count
                   ? Text::tr("%1 of %2").arg(format::count(m_outcome.sent), topics::messagesText(*m_numbers.count))
                   : topics::messagesText(m_outcome.sent);
    }

    [[nodiscard]] QString failureText(const QString& why) const {
        constexpr qsizetype kRangesNamed = 50;
        if (isSingle())
            return why;
        QString text = m_outcome.uncertain > 0 ? Text::tr("%1; %2 arrived, and up to %3 more may have")
                                                     .arg(why, shareText(), format::count(m_outcome.uncertain))
                                               : Text::tr("%1; %2 arrived").arg(why, shareText());
        if (!m_numbers.count) // The command that reads lines lists them, together with the way to continue.
            return text;
        const Remainder& missing = m_outcome.missing;
        if (missing.hasHoles && !missing.notSent.isEmpty())
            text = Text::tr("%1; these messages did not arrive: %2").arg(text, missing.notSent.text(kRangesNamed));
        if (!missing.unknown.isEmpty())
            text = Text::tr("%1; these messages may have arrived: %2").arg(text, missing.unknown.text(kRangesNamed));
        return text;
    }

    /// The result of a single message names its partition and offset, and has its link on a second line.
    [[nodiscard]] QString resultText(const Report& report, const QStringList& notes) const {
        QStringList places, links;
        for (const auto& [place, arrival] : m_outcome.arrivals.asKeyValueRange()) {
            places << (arrival.count == 1 ? Text::tr("partition %1, offset %2").arg(place.partition).arg(arrival.first)
                                          : Text::tr("partition %1, offsets %2 to %3")
                                                .arg(place.partition)
                                                .arg(arrival.first)
                                                .arg(arrival.last));
            links << messageLink(m_context.cluster(), place.topic, place.partition, arrival.first);
        }
        // Ctrl+C also ends the program that writes the lines, so their end does not count after it.
        const bool isComplete = report.finished && (m_numbers.count || !m_outcome.wasStopped);
        QString text = !isComplete        ? Text::tr("stopped after %1 had arrived").arg(shareText())
                       : places.isEmpty() ? topics::messagesText(m_outcome.sent)
                                          : places.join(u"; ");
        if (report.tally.repeatedMax > 0)
            text = (isSingle() ? Text::tr("%1; without idempotence, a retry may have stored it twice")
                               : Text::tr("%1; without idempotence, a retry may have repeated or reordered some"))
                       .arg(text);
        if (!notes.isEmpty())
            text = Text::tr("%1. %2").arg(text, notes.join(u' '));
        return (QStringList(text) + links).join(u'\n');
    }

    const Parts m_run;
    operations::Context& m_context;
    OneTimeSource& m_source = *m_run.prepared.order.oneTimeSource;
    const OneTimeSource::Numbers m_numbers = m_source.numbers();
    std::vector<qint64> m_unacknowledged; ///< The numbers of the messages in the open portion.
    OneTimeSource::Outcome m_outcome;
};

} // namespace

std::unique_ptr<RunLedger> oneTimeLedger(const RunLedger::Parts& parts, operations::Context& context) {
    return std::make_unique<OneTimeLedger>(parts, context);
}

} // namespace models::replay
