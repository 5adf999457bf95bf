// `broker health`: one look at the brokers, the quorum and the partitions, judged as the window and alerts judge them.
#include "models/maintenance/text.h"
#include "models/operations/operation.h"
#include "models/session/observer.h"
#include "models/session/whole_health.h"
#include "models/wire/coordinator_check.h"

namespace models::maintenance {

using namespace Qt::StringLiterals;

namespace {

PlainCell healthLevelCell(session::HealthLevel level) {
    const QString name = stableName(level);
    switch (level) {
    case session::HealthLevel::Good:
        return {.text = Text::tr("healthy"), .json = name};
    case session::HealthLevel::Unknown:
        return {.text = Text::tr("unknown"), .state = CellState::Warning, .json = name};
    case session::HealthLevel::Warning:
        return {.text = Text::tr("degraded"), .state = CellState::Warning, .json = name};
    case session::HealthLevel::Bad:
        break;
    }
    return {.text = Text::tr("unhealthy"), .state = CellState::Error, .json = name};
}

PlainCell quorumHealthCell(session::QuorumState state) {
    const QString name = stableName(state);
    switch (state) {
    case session::QuorumState::HasLeader:
        return {.text = Text::tr("has a leader"), .json = name};
    case session::QuorumState::Lost:
        return {.text = Text::tr("lost"), .state = CellState::Error, .json = name};
    case session::QuorumState::InDoubt:
        return {.text = Text::tr("unknown"), .state = CellState::Warning, .json = name};
    case session::QuorumState::NotVisible:
        break;
    }
    return {.text = Text::tr("not visible"), .state = CellState::Quiet, .json = name};
}

PlainCell brokerHealthCell(session::BrokerState state) {
    const QString name = stableName(state);
    switch (state) {
    case session::BrokerState::Up:
        return {.text = Text::tr("up"), .json = name};
    case session::BrokerState::Down:
        return {.text = Text::tr("down"), .state = CellState::Error, .json = name};
    case session::BrokerState::NotResponding:
        return {.text = Text::tr("not responding"), .state = CellState::Error, .json = name};
    case session::BrokerState::Unknown:
        break;
    }
    return {.text = Text::tr("unknown"), .state = CellState::Warning, .json = name};
}

PlainCell problemCell(const Figure& count, CellState ifFound) {
    PlainCell cell = operations::figureCell(count);
    if (count.value > 0)
        cell.state = ifFound;
    return cell;
}

operations::Section brokerHealthSection(const session::BrokersSnapshot& brokers, const Certainty& down,
                                        const Certainty& inSync) {
    PlainTable table{{{u"id"_s, Text::tr("Broker"), true},
                      {u"address"_s, Text::tr("Address")},
                      {u"state"_s, Text::tr("State")},
                      {u"leaders"_s, Text::tr("Leaders"), true},
                      {u"replicas"_s, Text::tr("Replicas"), true},
                      {u"outOfSync"_s, Text::tr("Out of sync"), true},
                      {u"reason"_s, Text::tr("Why")}}};
    for (const auto& broker : brokers.brokers)
        table.rows.append(
            {QString::number(broker.id),
             {idCell(broker.id),
              broker.host.isEmpty() ? operations::nullCell()
                                    : PlainCell{broker.host + u':' + QString::number(broker.port)},
              brokerHealthCell(broker.state), countCell(broker.leaders), countCell(broker.replicas),
              problemCell(session::problemCount(broker.notInSync,
                                                broker.state == session::BrokerState::Up
                                                    ? inSync
                                                    : Certainty::unknown(Text::tr("the broker does not answer"))),
                          CellState::Warning),
              broker.stateReason.isEmpty() ? operations::nullCell() : PlainCell{broker.stateReason}}});
    return {u"brokers"_s, Text::tr("Brokers"), table, down.isExact() ? Certainty() : Certainty::atLeast(down.reason)};
}

operations::Section troubledTopicSection(const session::TopicsSnapshot& topics, const Certainty& certainty) {
    PlainTable table{{{u"topic"_s, Text::tr("Topic")},
                      {u"offline"_s, Text::tr("Offline"), true},
                      {u"underMinIsr"_s, Text::tr("Under min ISR"), true},
                      {u"underReplicated"_s, Text::tr("Under-replicated"), true}}};
    for (const auto& topic : topics.topics) {
        const int offline = topic.offline + topic.leaderSilent;
        if (offline + topic.underMinIsr + topic.underReplicated > 0)
            table.rows.append(
                {topic.name,
                 {{topic.name},
                  problemCell(session::problemCount(offline, topic.health), CellState::Error),
                  problemCell(session::problemCount(topic.underMinIsr, weakest(topic.health, topic.minIsrCertainty)),
                              CellState::Error),
                  problemCell(session::problemCount(topic.underReplicated, topic.health), CellState::Warning)}});
    }
    return {u"topics"_s, Text::tr("Topics with problems"),
            table,       certainty.isExact() ? Certainty() : Certainty::atLeast(certainty.reason),
            false,       certainty.isExact() ? Text::tr("All replicas are in sync.") : Text::tr("None was found.")};
}

/// Raises `level` for coordinators that are out of service or could not be checked, and returns a note about each.
QStringList judgeCoordinators(const client::ClientConfig& config, const session::BrokersSnapshot& brokers,
                              session::HealthLevel& level) {
    QList<client::Node> answering;
    for (const auto& broker : brokers.brokers)
        if (broker.state == session::BrokerState::Up)
            answering.append({broker.id, broker.host, broker.port, broker.rack});
    QStringList notes;
    for (const auto& problem : wire::checkCoordinators(config, answering)) {
        level = std::max(level, problem.isOutOfService ? session::HealthLevel::Bad : session::HealthLevel::Unknown);
        const QString sentence =
            problem.isOutOfService
                ? Text::tr("A coordinator on broker %1 is out of service (%2). The broker's log says why.")
                : Text::tr("A coordinator on broker %1 could not be checked (%2).");
        notes.append(sentence.arg(QString::number(problem.broker), problem.error.toString()));
    }
    return notes;
}

Result<operations::Answer> checkBrokerHealth(const operations::Arguments&, operations::Context& context) {
    auto* observer = TRY(context.backend<session::Observer>());
    const auto seen = TRY(observer->observeHealth());
    auto health = session::ofWholeCluster(session::assessCluster(seen.brokers.get(), seen.topics.get()));
    const auto coordinatorNotes = judgeCoordinators(context.cluster().config, *seen.brokers, health.level);
    const int leader = seen.brokers->quorumLeader;
    const PlainTable summary{
        {{u"health"_s, Text::tr("Health")},
         {u"brokersDown"_s, Text::tr("Brokers down")},
         {u"quorum"_s, Text::tr("Quorum")},
         {u"quorumLeader"_s, Text::tr("Quorum leader")},
         {u"offline"_s, Text::tr("Offline partitions")},
         {u"underMinIsr"_s, Text::tr("Under min ISR")},
         {u"underReplicated"_s, Text::tr("Under-replicated")}},
        {{u"cluster"_s,
          {healthLevelCell(health.level), problemCell(health.brokersDown, CellState::Error),
           quorumHealthCell(health.quorum.state), leader < 0 ? operations::nullCell() : idCell(leader),
           problemCell(health.offline, CellState::Error), problemCell(health.underMinIsr, CellState::Error),
           problemCell(health.underReplicated, CellState::Warning)}}}};
    operations::Answer answer{
        {{u"cluster"_s, Text::tr("Cluster"), summary, {}, true},
         brokerHealthSection(*seen.brokers, health.brokersDown.certainty, health.underReplicated.certainty),
         troubledTopicSection(*seen.topics, health.offline.certainty)}};
    if (health.quorum.state == session::QuorumState::Lost)
        answer.notes.append(Text::tr("The quorum is lost because %1.").arg(health.quorum.reason));
    else if (health.quorum.state != session::QuorumState::HasLeader)
        answer.notes.append(Text::tr("The quorum could not be checked because %1.").arg(health.quorum.reason));
    if (health.underMinIsr.certainty != health.offline.certainty && health.offline.certainty.isExact())
        answer.notes.append(
            Text::tr("More partitions may be under min ISR, because %1.").arg(health.underMinIsr.certainty.reason));
    if (health.underMinIsr.value > 0)
        answer.notes.append(Text::tr("Partitions under min ISR refuse writes with acks=all."));
    answer.notes += coordinatorNotes;
    answer.ok = health.level == session::HealthLevel::Good;
    return answer;
}

} // namespace

void declareBrokerHealth(operations::Registry& registry) {
    registry.add({
        .id = u"broker health"_s,
        .title = Text::tr("Check the cluster's health"),
        .description =
            Text::tr("Checks that every broker answers and serves its groups and transactions, that the quorum has a "
                     "leader and that all replicas are in sync. The check also fails if that cannot be found out, for "
                     "example because the login is not allowed to see every topic."),
        .examples = {{}},
        .query = checkBrokerHealth,
    });
}

} // namespace models::maintenance
