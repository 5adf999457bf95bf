#include "ui/overview/sentences.h"

#include "models/base/format.h"
#include "models/base/names.h"
#include "ui/charts/chart_points.h"
#include "ui/overview/text.h"

namespace ui::overview {

namespace format = models::format;
using models::session::Group;
using theme::Tone;

namespace {

/// "killed 14 s ago", or "killed" when nobody knows since when.
QString ago(const QString& word, qint64 sinceMs, qint64 nowMs) {
    if (sinceMs <= 0)
        return word;
    // Whole seconds: a tenth that counts up draws the eye.
    const qint64 age = std::max<qint64>(0, nowMs - sinceMs);
    return age < 1000 ? Text::tr("%1 just now").arg(word) : Text::tr("%1 %2").arg(word, format::age(age - age % 1000));
}

Sentence upSentence(const BrokerFacts& facts, qint64 nowMs) {
    if (facts.notInSync > 0 && facts.leadership.isExact())
        return {Text::tr("up, %Ln replica(s) behind", nullptr, facts.notInSync), Tone::Warn};
    if (facts.sinceMs <= 0)
        return {Text::tr("up"), Tone::Good,
                Text::tr("It was already running when Samsa connected. Kafka does not report its start time.")};
    return {Text::tr("up for %1").arg(lastedText(facts.sinceMs, nowMs)), Tone::Good};
}

} // namespace

QString timeText(qint64 timeMs, qint64 nowMs) {
    return charts::minuteLabel(timeMs, nowMs);
}

QString minutesText(qint64 ms) {
    return ms < 60'000 ? Text::tr("under 1 min") : format::duration(ms - ms % 60'000);
}

QString lastedText(qint64 fromMs, qint64 toMs) {
    const qint64 age = std::max<qint64>(1000, toMs - fromMs);
    return format::duration(age - age % (age < 60'000 ? 1000 : 60'000));
}

QStringList namesOf(const models::problems::Problem& problem) {
    QStringList names{problem.subject};
    if (!problem.partitions.isEmpty())
        names.append(problem.partitions.first().topic);
    return names;
}

Sentence stateSentence(const BrokerFacts& facts, qint64 nowMs) {
    const auto since = [&](const QString& word, Tone tone) {
        return Sentence{ago(word, facts.sinceMs, nowMs), tone, facts.reason};
    };
    const auto lasting = [&](const QString& word, const QString& withTime, Tone tone) {
        return Sentence{facts.sinceMs > 0 ? withTime.arg(lastedText(facts.sinceMs, nowMs)) : word, tone, facts.reason};
    };
    switch (facts.state) {
    case BrokerFacts::State::Up:
        return upSentence(facts, nowMs);
    case BrokerFacts::State::Starting:
        return {Text::tr("starting"), Tone::Info};
    case BrokerFacts::State::Joining:
        return {Text::tr("joining"), Tone::Info};
    case BrokerFacts::State::NotResponding:
        return {Text::tr("not responding"), Tone::Bad, facts.reason};
    case BrokerFacts::State::Stopping:
        return {Text::tr("stopping"), Tone::Info};
    case BrokerFacts::State::Paused:
        return lasting(Text::tr("paused"), Text::tr("paused for %1"), Tone::Warn);
    case BrokerFacts::State::Down:
        return lasting(Text::tr("down"), Text::tr("down for %1"), Tone::Bad);
    case BrokerFacts::State::Killed:
        return since(Text::tr("killed"), Tone::Bad);
    case BrokerFacts::State::Crashed:
        return since(Text::tr("crashed"), Tone::Bad);
    case BrokerFacts::State::Stopped:
        return since(Text::tr("stopped"), Tone::Bad);
    case BrokerFacts::State::Unknown:
        break;
    }
    return {Text::tr("state unknown"), Tone::Neutral, facts.reason};
}

Sentence brokersSummary(const QList<BrokerFacts>& brokers, const models::session::ClusterHealth& health) {
    using models::session::HealthLevel;
    const auto all = static_cast<int>(brokers.size());
    const auto up = std::ranges::count(brokers, BrokerFacts::State::Up, &BrokerFacts::state);
    if (!health.brokersDown.certainty.isExact())
        return {models::explanation(health.brokersDown.certainty)};
    if (up < all)
        return {Text::tr("%1 of %2 up.").arg(up).arg(all),
                std::ranges::any_of(brokers, &BrokerFacts::isFailing) ? Tone::Bad : Tone::Warn};
    if (health.level != HealthLevel::Good || health.mayHideTopics)
        return {Text::tr("%1 of %2 up.").arg(up).arg(all)};
    QString text = all == 1 ? Text::tr("The broker is up, and every replica is in sync.")
                            : Text::tr("All %1 are up, and every replica is in sync.").arg(all);
    if (health.quorum.state == models::session::QuorumState::NotVisible && !health.quorum.reason.isEmpty())
        text += u' ' + Text::tr("The quorum is not checked because %1.").arg(health.quorum.reason);
    return {text, Tone::Good};
}

QString emptyTrafficText(const models::session::BrokersSnapshot* brokers, const models::session::TopicsSnapshot* topics,
                         bool bytes) {
    using models::session::Topic;
    if (brokers == nullptr || topics == nullptr)
        return Text::tr("Collecting data…");
    if (topics->health.kind == models::Certainty::Kind::Stale)
        return Text::tr("Traffic is unknown while there is no connection.");
    if (topics->leaderSilent + topics->offline > 0)
        return Text::tr("Traffic is unknown while partition leaders do not answer.");
    const bool isLimited = brokers->visibility.isLimited();
    if (topics->topics.isEmpty() && isLimited)
        return Text::tr("No topics are visible to this login.");
    // A rate above zero has a line in a moment, and one below zero has not been measured.
    const auto isAwaited = [bytes](const Topic& topic) {
        return (topic.messagesPerSecond != 0 || (bytes && topic.bytesPerSecond != 0)) &&
               !models::isInternalTopic(topic.name);
    };
    if (std::ranges::any_of(topics->topics, isAwaited))
        return Text::tr("Collecting data…");
    if (std::ranges::any_of(topics->topics, [](const Topic& topic) { return topic.messagesPerSecond > 0; }))
        return Text::tr("Only internal topics have traffic at the moment.");
    return isLimited ? Text::tr("The topics that this login can see have no traffic at the moment.")
                     : Text::tr("No traffic at the moment.");
}

QString emptyLagText(const models::session::GroupsSnapshot* groups, bool limitedAccess) {
    if (limitedAccess && groups && groups->groups.isEmpty())
        return Text::tr("No consumer groups are visible to this login.");
    if (groups && groups->groups.isEmpty() && !groups->completeness.isExact())
        return Text::tr("No consumer groups are known, but %1.").arg(groups->completeness.reason);
    // The chart leaves out a lag that is only a lower bound, so waiting would not fill it.
    if (limitedAccess && groups && std::ranges::all_of(groups->groups, [](const Group& group) {
            return !group.pending && !group.lagCertainty.isUpperBound();
        }))
        return Text::tr("This login cannot see the whole lag.");
    return groups && groups->groups.isEmpty() ? Text::tr("No consumer groups in this cluster.")
                                              : Text::tr("Collecting data…");
}

} // namespace ui::overview
