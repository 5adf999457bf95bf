// Finds the blockers and warnings of a replay as a whole in what both clusters have reported.

#include "models/base/format.h"
#include "models/client/producer.h"
#include "models/replay/facts.h"
#include "models/replay/plan_readers.h"
#include "models/replay/run/replay_position.h"
#include "models/replay/text.h"

#include <limits>

namespace models::replay {

QList<Finding> judge(const Order& order, const SourceFacts& source, const TargetFacts& target, bool transactional) {
    using Level = Finding::Level;
    QList<Finding> all = source.file.findings;
    const auto add = [&all](Level level, const QString& text) { all.append({level, text}); };
    for (const auto& caveat : source.file.caveats)
        add(Level::Warning, caveat);
    QStringList named; // A wrong encoding gives every line the same problem.
    for (const auto& [line, problem] : source.file.problems) {
        if (named.contains(problem))
            continue;
        named.append(problem);
        add(Level::Blocker, Text::tr("Line %1: %2").arg(format::count(line), problem));
    }
    if (const qint64 more = source.file.problemCount - named.size(); more > 0)
        add(Level::Blocker,
            (more == 1 ? Text::tr("%1 more line is not a message.") : Text::tr("%1 more lines are not messages."))
                .arg(format::count(more)));
    if (!target.exists) {
        add(Level::Blocker, Text::tr("The topic %1 does not exist on the target. Check its name, or have it created "
                                     "(--create-topics).")
                                .arg(order.targetTopic));
    } else {
        if (order.placement == Placement::ByKey && target.partitions < source.partitions)
            add(Level::Detail, Text::tr("The partition count of %1 is %2 and the source's is %3, so order is kept only "
                                        "among messages with the same key.")
                                   .arg(order.targetTopic)
                                   .arg(target.partitions)
                                   .arg(source.partitions));
        if (target.withoutLeader > 0)
            add(Level::Warning,
                Text::tr("%1 has no leader for %n of its partitions. Sending waits, and fails if no leader is elected.",
                         nullptr, target.withoutLeader)
                    .arg(order.targetTopic));
    }
    if (const int inSync = target.configs.value(QStringLiteral("min.insync.replicas")).toInt(); inSync > target.brokers)
        add(Level::Warning, Text::tr("min.insync.replicas is %1, but the number of running brokers is %2: nothing can "
                                     "be written until more are up.")
                                .arg(inSync)
                                .arg(target.brokers));
    if (!source.clusterId.isEmpty() && source.clusterId == target.clusterId && order.sourceTopic == order.targetTopic)
        add(Level::Warning, sameTopicWarning());
    if (!order.file.isEmpty() && order.placement == Placement::Keep && source.file.placed < source.file.messages)
        add(Level::Detail, (source.file.messages - source.file.placed == 1
                                ? Text::tr("%1 message has no partition and is partitioned by key.")
                                : Text::tr("%1 messages have no partition and are partitioned by key."))
                               .arg(format::count(source.file.messages - source.file.placed)));
    if (transactional && target.partitions > 0) {
        TargetPosition last;
        for (const auto& range : order.ranges)
            last.positions[range.partition] = std::max(last.positions.value(range.partition), range.until);
        last.tally.sent = last.tally.bytes = std::numeric_limits<qint64>::max();
        if (!toCommitted(last, order.targetTopic, target.partitions))
            add(Level::Blocker,
                Text::tr("The progress of %1 source partitions does not fit into the offsets that the target can store "
                         "for %2. Send fewer partitions at a time, or without transactions.")
                    .arg(last.positions.size())
                    .arg(target.partitions));
    }
    if (transactional && target.transactionsMustWait())
        add(Level::Warning,
            Text::tr("The target cannot start its first transaction: the transaction log needs %1 replicas "
                     "(transaction.state.log.replication.factor), but the number of running brokers is %n. Sending "
                     "waits for more brokers, unless you run it without transactions.",
                     nullptr, target.brokers)
                .arg(target.transactionReplicas));
    else if (transactional)
        add(Level::Detail,
            Text::tr("Samsa sends in transactions, so consumers with isolation.level=read_committed get each message "
                     "once, even if Samsa is killed. After an interruption, other consumers may get some twice."));
    else if (order.withoutTransactions)
        add(Level::Note,
            Text::tr(
                "Without transactions, as requested: after a crash up to %1 messages may arrive twice. None are lost.")
                .arg(format::count(kPlainChunkMessages)));
    else if (target.deniesTransactions)
        add(Level::Warning,
            Text::tr(
                "This login is not allowed to use transactions: after a crash up to %1 messages may arrive twice. None "
                "are lost. For transactions, it needs access to the transactional IDs and groups that begin with %2.")
                .arg(format::count(kPlainChunkMessages), groupOf({})));
    else if (target.transactions.value_or(true))
        add(Level::Note, Text::tr("Sending began without transactions and continues that way: after a crash up "
                                  "to %1 messages may arrive twice. None are lost.")
                             .arg(format::count(kPlainChunkMessages)));
    else
        add(Level::Warning, Text::tr("The target does not support transactions: after a crash up to %1 messages may "
                                     "arrive twice. None are lost.")
                                .arg(format::count(kPlainChunkMessages)));
    if (!transactional && !client::allowsIdempotence(order.target))
        add(Level::Warning, Text::tr("The client settings have enable.idempotence=false, so a retry may repeat "
                                     "messages or change their order, even without a crash."));
    return all;
}

} // namespace models::replay
