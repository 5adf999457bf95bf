#include "ui/overview/sentences.h"

#include "models/base/format.h"
#include "models/groups/verdict_text.h"
#include "models/topics/topic_status.h"
#include "ui/overview/text.h"
#include "ui/shell/cluster_notice.h"
#include "ui/shell/health_tone.h"

namespace ui::overview {

namespace format = models::format;
using models::session::Group;
using models::session::GroupHealth;
using models::session::QuorumState;
using models::topics::PartitionProblem;
using theme::Tone;

namespace {

const QString kTopics = QStringLiteral("topics");

/// "killed 14 s ago", or "killed" when nobody knows since when.
QString ago(const QString& word, qint64 sinceMs, qint64 nowMs) {
    if (sinceMs <= 0)
        return word;
    // Whole seconds: a tenth that counts up draws the eye.
    const qint64 age = std::max<qint64>(0, nowMs - sinceMs);
    return age < 1000 ? Text::tr("%1 just now").arg(word) : Text::tr("%1 %2").arg(word, format::age(age - age % 1000));
}

/// "shipping falls behind".
QString wordOf(const Group& group) {
    // A pill is cut at its end, so a long name would push the verdict out of it.
    constexpr qsizetype kNameEndLength = 12;
    const QString name = group.id.size() > 2 * kNameEndLength + 1
                             ? group.id.left(kNameEndLength) + QChar(0x2026) + group.id.right(kNameEndLength)
                             : group.id;
    switch (groupHealth(group)) {
    case GroupHealth::Rewound:
        return Text::tr("%1 was rewound").arg(name);
    case GroupHealth::Stopped:
        return Text::tr("%1 is stopped").arg(name);
    case GroupHealth::Stalled:
        return Text::tr("%1 is stalled").arg(name);
    case GroupHealth::LagGrowing:
        return Text::tr("%1 is falling behind").arg(name);
    case GroupHealth::Lagging:
        return Text::tr("%1 is still behind").arg(name);
    case GroupHealth::Recovering:
        return Text::tr("%1 is catching up").arg(name);
    case GroupHealth::Fine:
    case GroupHealth::Unknown:
        break;
    }
    return group.id;
}

Tone toneOf(GroupHealth standing) {
    switch (standing) {
    case GroupHealth::Rewound:
    case GroupHealth::LagGrowing:
    case GroupHealth::Stopped:
        return Tone::Warn;
    case GroupHealth::Stalled:
        return Tone::Bad;
    case GroupHealth::Recovering:
        return Tone::Info;
    default: return Tone::Neutral;
    }
}

Sentence problemSentence(PartitionProblem problem, int count, const models::Certainty& certainty) {
    const auto status = models::topics::statusOf(problem, count, certainty);
    return {status.text,
            shell::toneOf(status.level),
            status.explanation,
            kTopics,
            {},
            problem == PartitionProblem::UnderMinIsr ? QStringLiteral("under-min-isr") : QStringLiteral("faulty")};
}

/// Says "14 partitions have 2 of 3 replicas" if that is true of each of them.
Sentence underReplicatedSentence(const models::session::TopicsSnapshot& topics, const models::Certainty& certainty) {
    const int count = topics.underReplicated;
    Sentence sentence = problemSentence(PartitionProblem::UnderReplicated, count, certainty);
    std::optional<std::pair<qsizetype, qsizetype>> common;
    for (const auto& topic : topics.topics) {
        for (const auto& partition : topic.partitions) {
            if (!partition.underReplicated())
                continue;
            const std::pair own(partition.inSync.size(), partition.replicas.size());
            if (common && *common != own)
                return sentence;
            common = own;
        }
    }
    if (common && certainty.isExact())
        sentence.pill = (count == 1 ? Text::tr("1 partition has %1 of %2 replicas")
                                    : Text::tr("%n partition(s) have %1 of %2 replicas", nullptr, count))
                            .arg(common->first)
                            .arg(common->second);
    return sentence;
}

/// Names the first health figure that is unknown. The header shows this instead of "all replicas in sync".
std::optional<Sentence> doubtSentence(const models::session::ClusterHealth& health) {
    for (const auto* figure : {&health.offline, &health.underMinIsr, &health.brokersDown}) {
        if (figure->value >= 0)
            continue;
        if (figure == &health.underMinIsr && !health.offline.certainty.isExact())
            continue; // The count of offline partitions already says that more may be wrong.
        const QString what = figure == &health.offline       ? Text::tr("partition health unknown")
                             : figure == &health.underMinIsr ? Text::tr("min ISR unknown")
                                                             : Text::tr("broker health unknown");
        return Sentence{what, Tone::Neutral, models::explanation(figure->certainty)};
    }
    return std::nullopt;
}

Sentence notRespondingSentence(const QList<BrokerFacts>& brokers) {
    constexpr qsizetype kBrokersNamedMax = 3;
    QStringList ids;
    for (const auto& broker : brokers)
        if (broker.state == BrokerFacts::State::NotResponding)
            ids.append(QString::number(broker.id));
    if (ids.size() == 1)
        return {Text::tr("broker %1 not responding").arg(ids.first()), Tone::Bad, {}};
    const QString named = Text::tr("brokers %1 not responding").arg(ids.join(u", "));
    if (ids.size() <= kBrokersNamedMax)
        return {named, Tone::Bad, {}};
    return {Text::tr("%n broker(s) not responding", nullptr, static_cast<int>(ids.size())), Tone::Bad, named};
}

} // namespace

Sentence stateSentence(const BrokerFacts& facts, qint64 nowMs) {
    switch (facts.state) {
    case BrokerFacts::State::Up:
        if (facts.notInSync > 0 && facts.leadership.isExact())
            return {Text::tr("%n replica(s) behind", nullptr, facts.notInSync), Tone::Warn, {}};
        return facts.quorumLeader ? Sentence{Text::tr("quorum leader"), Tone::Accent, {}} : Sentence{};
    case BrokerFacts::State::Starting: return {Text::tr("starting"), Tone::Info, {}};
    case BrokerFacts::State::Joining:
        return {Text::tr("joining"), Tone::Info, {}};
    case BrokerFacts::State::NotResponding:
        return {Text::tr("not responding"), Tone::Bad, {}};
    case BrokerFacts::State::Stopping: return {Text::tr("stopping"), Tone::Info, {}};
    case BrokerFacts::State::Paused: return {ago(Text::tr("paused"), facts.sinceMs, nowMs), Tone::Warn, {}};
    case BrokerFacts::State::Down: return {ago(Text::tr("down"), facts.sinceMs, nowMs), Tone::Bad, {}};
    case BrokerFacts::State::Killed: return {ago(Text::tr("killed"), facts.sinceMs, nowMs), Tone::Bad, {}};
    case BrokerFacts::State::Crashed: return {ago(Text::tr("died"), facts.sinceMs, nowMs), Tone::Bad, {}};
    case BrokerFacts::State::Stopped: return {ago(Text::tr("stopped"), facts.sinceMs, nowMs), Tone::Bad, {}};
    case BrokerFacts::State::Unknown:
        return {Text::tr("state unknown"), Tone::Neutral, {}};
    }
    return {};
}

QList<Sentence> healthSentences(const QList<BrokerFacts>& brokers, const models::session::ClusterHealth& health,
                                const models::session::TopicsSnapshot* topics) {
    using State = BrokerFacts::State;
    const auto inState = [&brokers](State state) {
        return static_cast<int>(std::ranges::count(brokers, state, &BrokerFacts::state));
    };
    const auto all = static_cast<int>(brokers.size());
    const auto dead = static_cast<int>(std::ranges::count_if(brokers, &BrokerFacts::isDead));
    const int silent = inState(State::NotResponding);
    const int paused = inState(State::Paused);
    const int starting = inState(State::Starting) + inState(State::Joining);
    const bool stale = health.brokersDown.certainty.kind == models::Certainty::Kind::Stale;
    QList<Sentence> sentences;
    if (health.quorum.state == QuorumState::Lost) {
        const auto pill = shell::noQuorumPill(health.quorum, dead > 0 && brokers.first().local);
        sentences.append({pill.text, pill.tone, pill.toolTip});
    }
    if (dead > 0) {
        // The supervisor knows of a death before the session does, so the metadata must agree before it reassures.
        const bool allLed = health.offline == models::Figure{0, {}} && health.underMinIsr.value == 0 &&
                            health.brokersDown.value >= dead;
        const QString down = dead == all ? Text::tr("all brokers down") : Text::tr("%n broker(s) down", nullptr, dead);
        sentences.append(
            {allLed && dead < all ? Text::tr("%1, every partition has a leader").arg(down) : down, Tone::Bad, {}});
    }
    if (silent > 0 && !stale)
        sentences.append(notRespondingSentence(brokers));
    const bool countsPartitions = topics != nullptr && !stale && dead < all;
    if (countsPartitions && topics->offline > 0)
        sentences.append(problemSentence(PartitionProblem::Offline, topics->offline, health.offline.certainty));
    if (countsPartitions && topics->leaderSilent > 0)
        sentences.append(
            problemSentence(PartitionProblem::LeaderSilent, topics->leaderSilent, health.offline.certainty));
    if (countsPartitions && topics->underMinIsr > 0)
        sentences.append(
            problemSentence(PartitionProblem::UnderMinIsr, topics->underMinIsr, health.underMinIsr.certainty));
    if (paused > 0)
        sentences.append({Text::tr("%n broker(s) paused", nullptr, paused), Tone::Warn, {}});
    if (starting > 0)
        sentences.append({Text::tr("%n broker(s) starting", nullptr, starting), Tone::Info, {}});
    if (const int stopping = inState(State::Stopping); stopping > 0)
        sentences.append({Text::tr("%n broker(s) stopping", nullptr, stopping), Tone::Info, {}});
    if (countsPartitions && topics->underReplicated > 0)
        sentences.append(underReplicatedSentence(*topics, health.underReplicated.certainty));
    if (health.mayHideTopics)
        sentences.append({Text::tr("limited access: topics may be hidden"), Tone::Info, {}});
    if (const auto doubt = doubtSentence(health); doubt && !stale && dead < all)
        sentences.append(*doubt);
    if (sentences.isEmpty() && health.level == models::session::HealthLevel::Good && all > 0)
        sentences.append({Text::tr("%n broker(s), all replicas in sync", nullptr, all), Tone::Good,
                          health.quorum.state == QuorumState::NotVisible && !health.quorum.reason.isEmpty()
                              ? Text::tr("The quorum is not checked because %1.").arg(health.quorum.reason)
                              : QString()});
    return sentences;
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

Sentence lagSentence(const models::session::GroupsSnapshot* groups, qint64 nowMs) {
    if (!groups || groups->groups.isEmpty())
        return {}; // the chart says so
    const Group* worst = nullptr;
    int behind = 0;
    bool known = true;
    models::Certainty doubt;
    QStringList readers;
    for (const auto& group : groups->groups) {
        if (group.readsNothing())
            continue;
        readers.append(group.id);
        const auto standing = groupHealth(group);
        if (const auto lag = group.lagFigure(); !lag.certainty.isUpperBound() && doubt.reason.isEmpty())
            doubt = models::Certainty::unknown(lag.certainty.reason);
        known = known && (standing != GroupHealth::Unknown || group.lag == 0);
        behind += isBehind(standing);
        if (standing > GroupHealth::Fine &&
            (!worst || standing > groupHealth(*worst) || (standing == groupHealth(*worst) && group.lag > worst->lag)))
            worst = &group;
    }
    const auto count = static_cast<int>(readers.size());
    if (count == 0)
        return {{}, Tone::Neutral, Text::tr("No known group reads a topic.")};
    if (!worst && !doubt.reason.isEmpty())
        return {Text::tr("lag unknown"), Tone::Neutral, models::explanation(doubt)};
    if (!worst && (!known || !doubt.isExact()))
        return {{},
                Tone::Neutral,
                Text::tr("%n group(s). Not enough data yet to tell whether they are keeping up.", nullptr, count)};
    if (!worst && !groups->completeness.isExact())
        return {Text::tr("visible groups keeping up"), Tone::Neutral,
                Text::tr("There may be other groups because %1.").arg(groups->completeness.reason)};
    if (!worst)
        return {count == 1 ? Text::tr("%1 is keeping up").arg(readers.first()) : Text::tr("all groups keeping up"),
                Tone::Good, Text::tr("%n group(s)", nullptr, count)};
    QString reason = models::groups::healthReason(*worst, nowMs);
    if (reason.endsWith(u'.'))
        reason.chop(1);
    if (const int more = behind - (isBehind(groupHealth(*worst)) ? 1 : 0); more > 0)
        reason += Text::tr("; %n more group(s) behind", nullptr, more);
    return {wordOf(*worst), toneOf(groupHealth(*worst)), reason, QStringLiteral("groups"), worst->id};
}

} // namespace ui::overview
