#include "models/activity/topic_headline.h"

#include "models/activity/text.h"
#include "models/base/format.h"
#include "models/base/time_zone.h"
#include "models/diagnosis/silence_rule.h"
#include "models/past/arrivals.h"

#include <cmath>

namespace models::activity {
namespace {

/// Fewer messages than this may come or stay away by chance.
constexpr double kNoticeableMessages = 20;

class TopicHeadline {
public:
    TopicHeadline(TopicActivity& activity, const past::TopicLog& log)
        : m_activity(activity)
        , m_log(log)
        , m_steps(activity.steps)
        , m_total(activity.sum(0, activity.steps.size())) {}

    void write() {
        if (isUncountable())
            sayUncountable();
        else if (m_total.messages == 0)
            sayEmpty();
        else if (const auto silence = unusualSilence(); !silence)
            sayTotal();
        else if (m_activity.sum(silence->first, silence->last).isExact)
            saySilence(*silence);
        else
            sayUnconfirmedSilence(*silence);
    }

private:
    /// The steps [first, last).
    struct Run {
        qsizetype first = 0;
        qsizetype last = 0;
        [[nodiscard]] qsizetype size() const { return last - first; }
    };

    /// Misdated steps have had messages, so empty ones beside them do not make the period look empty.
    [[nodiscard]] bool isUncountable() const {
        const auto isMisdated = [](const ActivityStep& step) {
            return step.messages < 0 && step.reason == past::whyMisdated();
        };
        return m_total.messages < 0 || (m_total.messages == 0 && std::ranges::any_of(m_steps, isMisdated));
    }

    void say(const QString& headline, const QString& detail) {
        m_activity.headline = headline.trimmed();
        m_activity.detail = detail.trimmed();
        m_activity.doubt = doubt();
    }

    /// Here the reason is all that there is to say, so it is no doubt.
    void sayUncountable() {
        m_activity.headline = Text::tr("The messages of this period cannot be counted.");
        m_activity.detail = doubt();
    }

    void sayTotal() {
        say(totalSentence(), shapeSentence() + u' ' + weekSentence());
        m_activity.headlineHasTotal = true;
    }

    [[nodiscard]] bool isToday(qint64 timeMs) const {
        return zone::at(timeMs).date() == zone::at(std::max(m_activity.readMs, m_activity.period.toMs)).date();
    }

    [[nodiscard]] QString timeText(qint64 timeMs) const {
        const bool withSeconds = m_activity.period.stepMs < series::kMinuteMs;
        return isToday(timeMs) ? format::clock(timeMs, false).left(withSeconds ? 8 : 5)
                               : format::dayAndClock(timeMs, withSeconds);
    }

    /// For a time that is only known to a step.
    [[nodiscard]] QString roughTimeText(qint64 timeMs) const {
        return Text::tr("about %1", "a time of day").arg(timeText(timeMs));
    }

    [[nodiscard]] bool reachesPresent() const {
        return m_activity.period.toMs >= m_activity.readMs - std::min(m_activity.period.stepMs, series::kMinuteMs);
    }

    /// A sentence about the newest step that is unknown, or else approximate. It is empty if the total is exact, or if
    /// the headline speaks only of timestamps.
    [[nodiscard]] QString doubt() const {
        const auto step = std::find_if(m_steps.rbegin(), m_steps.rend(), [this](const ActivityStep& each) {
            return m_total.hasUnknownSteps ? each.messages < 0 : !each.isExact && each.messages > 0;
        });
        if (step == m_steps.rend())
            return m_total.isExact || m_total.messages <= 0
                       ? QString()
                       : Text::tr("The figures are approximate because %1.").arg(past::whyUnconfirmed());
        if (isUncountable())
            return Text::tr("That is because %1.").arg(step->reason);
        return m_total.hasUnknownSteps ? Text::tr("A part of the period is unknown because %1.").arg(step->reason)
                                       : Text::tr("The figures are approximate because %1.").arg(step->reason);
    }

    [[nodiscard]] QString totalSentence() const {
        const QString count = format::count(m_total.messages);
        // Only the known steps tell how exact the known partitions of the other steps are.
        const auto hasMessages = [this](bool isExact) {
            return std::ranges::any_of(
                m_steps, [isExact](const ActivityStep& step) { return step.messages > 0 && step.isExact == isExact; });
        };
        const bool hasEstimates = hasMessages(false) || !hasMessages(true);
        if (m_total.hasUnknownSteps && hasEstimates && m_total.messages > 1)
            return Text::tr("About %1 messages in the known part of this period.").arg(count);
        if (m_total.hasUnknownSteps)
            return m_total.messages == 1 ? Text::tr("At least one message in this period.")
                                         : Text::tr("At least %1 messages in this period.").arg(count);
        if (m_total.messages == 1)
            return m_total.isExact ? Text::tr("One message in this period.")
                                   : Text::tr("About one message in this period.");
        return m_total.isExact ? Text::tr("%1 messages in this period.").arg(count)
                               : Text::tr("About %1 messages in this period.").arg(count);
    }

    [[nodiscard]] QString rateText(qint64 messagesPerStep) const {
        const QString step = format::duration(m_activity.period.stepMs);
        return messagesPerStep == 1 ? Text::tr("one message every %1").arg(step)
                                    : Text::tr("%1 messages every %2").arg(format::count(messagesPerStep), step);
    }

    [[nodiscard]] double lengthInSteps(Run run) const {
        return static_cast<double>(m_steps[run.last - 1].toMs - m_steps[run.first].fromMs) /
               static_cast<double>(m_activity.period.stepMs);
    }

    /// The known counts of the whole steps, sorted.
    [[nodiscard]] QList<qint64> sortedCounts(Run run) const {
        QList<qint64> counts;
        for (const auto& step : m_steps.mid(run.first, run.size()))
            if (step.messages >= 0 && step.toMs - step.fromMs == m_activity.period.stepMs)
                counts.append(step.messages);
        std::ranges::sort(counts);
        return counts;
    }

    /// The steps before it are known to be empty.
    [[nodiscard]] qsizetype firstBusyStep() const {
        return std::ranges::find_if(m_steps, [](const ActivityStep& step) { return step.messages != 0; }) -
               m_steps.begin();
    }

    /// The median of the steps just before a run, or 0 unless enough of them are known and nearly all have messages.
    [[nodiscard]] double usualBefore(Run run) const {
        constexpr qsizetype kStepsMin = 5, kStepsMax = 12;
        const auto counts = sortedCounts({std::max(firstBusyStep(), run.first - kStepsMax), run.first});
        if (counts.size() < kStepsMin || counts[counts.size() / 10] == 0)
            return 0;
        return static_cast<double>(counts[counts.size() / 2]);
    }

    /// Traffic that was there at the start of the period may have begun at any earlier time.
    [[nodiscard]] bool wasSteadyBefore(Run run) const {
        const qsizetype first = firstBusyStep();
        return first == 0 || diagnosis::isSteadyTraffic(m_steps[run.first].fromMs - m_steps[first].fromMs,
                                                        static_cast<double>(m_activity.sum(0, run.first).messages));
    }

    [[nodiscard]] std::optional<Run> unusualSilence() const {
        QList<Run> runs;
        for (qsizetype i = 0; i < m_steps.size(); ++i) {
            if (m_steps[i].messages == 0 && !runs.isEmpty() && runs.last().last == i)
                ++runs.last().last;
            else if (m_steps[i].messages == 0)
                runs.append({i, i + 1});
        }
        // Before its first message, a topic is not silent but new.
        runs.removeIf([](Run run) { return run.first == 0; });
        std::ranges::stable_sort(runs, std::greater(), &Run::size);
        if (runs.isEmpty() || (runs.size() > 2 && runs[0].size() < 3 * runs[2].size()))
            return std::nullopt;
        const Run run = runs.first();
        const double expected = usualBefore(run) * lengthInSteps(run);
        const qint64 weekBefore = m_activity.sum(run.first, run.last).weekBefore;
        const bool isHabit =
            m_total.weekBefore != 0 && weekBefore >= 0 && static_cast<double>(weekBefore) < expected / 10;
        if (expected < diagnosis::kSilenceMessages || !wasSteadyBefore(run) || lengthInSteps(run) < 1 || isHabit)
            return std::nullopt;
        return run;
    }

    void sayEmpty() {
        const qint64 lastMs = m_activity.lastMessageMs;
        QString headline = m_total.hasUnknownSteps ? Text::tr("No messages in the known part of this period.")
                           : m_total.isExact       ? Text::tr("No messages in this period.")
                                                   : Text::tr("No message is dated in this period.");
        if (lastMs >= 0 && lastMs < m_activity.period.fromMs) {
            const QDate day = zone::at(lastMs).date();
            const bool withYear = day.year() != zone::at(m_activity.readMs).date().year() &&
                                  m_activity.readMs - lastMs > 180 * series::kDayMs;
            headline += u' ';
            headline += Text::tr("The last message is dated %1.")
                            .arg(isToday(lastMs) ? timeText(lastMs) : format::day(day, withYear));
        }
        say(headline, weekSentence());
    }

    /// The time of the first message in a step, if the lookups have found it.
    [[nodiscard]] std::optional<qint64> firstMessageMsIn(const ActivityStep& step) const {
        if (!step.isExact || step.messages <= 0)
            return std::nullopt;
        qint64 firstMs = step.toMs;
        for (int partition = 0; partition < m_log.partitions.size(); ++partition) {
            const auto end = past::endAt(m_log, partition, step.fromMs);
            if (!end)
                return std::nullopt;
            qint64 quietUntilMs = step.fromMs;
            for (const auto ends = past::knownEnds(m_log, partition); const auto& [timeMs, offset] : ends.points)
                if (offset == *end)
                    quietUntilMs = std::max(quietUntilMs, timeMs);
            firstMs = std::min(firstMs, quietUntilMs);
        }
        return firstMs < step.toMs ? std::optional(firstMs) : std::nullopt;
    }

    /// Messages with old timestamps may have arrived in it, so this speaks only of timestamps.
    void sayUnconfirmedSilence(Run silence) {
        const QString from = roughTimeText(m_steps[silence.first].fromMs);
        say(silence.last == m_steps.size() && reachesPresent()
                ? Text::tr("No message is dated after %1.").arg(from)
                : Text::tr("No message is dated between %1 and %2.")
                      .arg(from, timeText(m_steps[silence.last - 1].toMs)),
            usualSentence(usualBefore(silence)));
    }

    [[nodiscard]] QString usualSentence(double usual) const {
        return Text::tr("Before that, it got about %1.").arg(rateText(std::llround(usual)));
    }

    void saySilence(Run silence) {
        const auto endMs = firstMessageMsIn(m_steps.value(silence.last));
        m_activity.silentFromMs = m_steps[silence.first].fromMs;
        m_activity.silentToMs = endMs.value_or(m_steps[silence.last - 1].toMs);
        const QString from = roughTimeText(m_activity.silentFromMs);
        const QString to = endMs ? timeText(*endMs) : roughTimeText(m_activity.silentToMs);
        const double usual = usualBefore(silence);
        const QString before = usualSentence(usual);
        if (silence.last == m_steps.size() && reachesPresent()) {
            const qint64 lastMs = m_activity.lastMessageMs;
            say(Text::tr("Silent since %1.")
                    .arg(lastMs >= 0 && lastMs < m_activity.silentFromMs ? timeText(lastMs) : from),
                before);
            return;
        }
        // The first step after the silence may be mostly silent itself.
        const auto isBusy = [&](qsizetype i) { return static_cast<double>(m_steps.value(i).messages) > 2 * usual + 5; };
        Run burst{silence.last, silence.last};
        if (!isBusy(burst.last) && isBusy(burst.last + 1) && m_steps[burst.last].messages >= 0)
            ++burst.last;
        while (isBusy(burst.last))
            ++burst.last;
        QString headline = burst.size() > 0 ? Text::tr("Silent from %1 to %2, then a burst.").arg(from, to)
                                            : Text::tr("Silent from %1 to %2.").arg(from, to);
        if (isNormal({burst.last, m_steps.size()}, usual)) {
            headline += u' ';
            headline += burst.size() > 0
                            ? Text::tr("Back to normal since %1.").arg(roughTimeText(m_steps[burst.last].fromMs))
                            : Text::tr("Back to normal since then.");
        }
        say(headline, burst.size() > 0 ? burstSentence(silence, burst, usual) : before);
    }

    /// Whether the run lasts until now, and nearly all its steps are near the usual count or that of the week before.
    [[nodiscard]] bool isNormal(Run run, double usual) const {
        if (run.size() < 3 || !reachesPresent())
            return false;
        const auto isNear = [](double count, double other) { return count >= other / 2.5 && count <= other * 2.5; };
        qsizetype odd = 0;
        for (qsizetype i = run.first; i < run.last - 1; ++i) { // The last step is not over.
            const auto count = static_cast<double>(m_steps[i].messages);
            if (count <= 0)
                return false;
            if (!isNear(count, usual) && !isNear(count, static_cast<double>(m_steps[i].weekBefore)))
                odd += i + 2 == run.last ? run.size() : 1;
        }
        return odd <= run.size() / 5;
    }

    [[nodiscard]] QString burstSentence(Run silence, Run burst, double usual) const {
        const double missing = usual * lengthInSteps(silence);
        const double extra =
            static_cast<double>(m_activity.sum(burst.first, burst.last).messages) - usual * lengthInSteps(burst);
        const QString sentence =
            extra > 0.7 * missing && extra < 1.4 * missing
                ? Text::tr("The burst roughly made up for the gap: about %1 fewer messages than usual, then %2 more.")
                : Text::tr("The topic got about %1 fewer messages than usual, then %2 more than usual.");
        return sentence.arg(format::count(std::llround(missing)), format::count(std::llround(extra)));
    }

    [[nodiscard]] QString weekSentence() const {
        if (m_total.weekBefore <= 0)
            return {};
        return Text::tr("The same period a week earlier had %1.").arg(format::count(m_total.weekBefore));
    }

    /// What stands out in the counts, or nothing.
    [[nodiscard]] QString shapeSentence() const {
        const auto total = static_cast<double>(m_total.messages), before = static_cast<double>(m_total.weekBefore);
        if (before > 0 && total >= 2 * before + kNoticeableMessages)
            return Text::tr("That is far more than a week earlier.");
        if (!m_total.hasUnknownSteps && before >= 2 * total + kNoticeableMessages)
            return Text::tr("That is far fewer than a week earlier.");
        const auto counts = sortedCounts({0, m_steps.size()});
        if (counts.size() < 5 || m_total.hasUnknownSteps)
            return {};
        const qint64 median = counts[counts.size() / 2];
        const auto busiest = std::ranges::max_element(m_steps, {}, &ActivityStep::messages);
        if (static_cast<double>(busiest->messages) >= static_cast<double>(4 * median) + kNoticeableMessages)
            return Text::tr("The peak was %1 messages in %2, starting at %3.")
                .arg(format::count(busiest->messages), format::duration(busiest->toMs - busiest->fromMs),
                     timeText(busiest->fromMs));
        if (median > 0 && 2 * counts.first() >= median && busiest->messages <= 2 * median)
            return Text::tr("They arrived steadily, at about %1.").arg(rateText(median));
        return {};
    }

    TopicActivity& m_activity;
    const past::TopicLog& m_log;
    const QList<ActivityStep>& m_steps;
    const ActivitySum m_total;
};

} // namespace

void addHeadline(TopicActivity& activity, const past::TopicLog& log) {
    TopicHeadline(activity, log).write();
}

} // namespace models::activity
