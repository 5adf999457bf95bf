#include "models/maintenance/transaction_report.h"

#include "models/base/certainty.h"
#include "models/maintenance/cells.h"
#include "models/maintenance/text.h"
#include "models/wire/maintenance_client.h"

#include <QJsonArray>

namespace models::maintenance {

using namespace Qt::StringLiterals;

namespace {

qint64 longestTimeoutMs(wire::MaintenanceClient& cluster, const QList<client::Node>& brokers) {
    const QString name = u"transaction.max.timeout.ms"_s;
    qint64 longest = 0;
    for (const auto& entries : cluster.brokerConfigs(brokers, {name}))
        for (const auto& entry : entries.value_or(QList<client::ConfigEntry>()))
            if (entry.name == name)
                longest = std::max(longest, entry.value.value_or(QString()).toLongLong());
    return longest > 0 ? longest : 900'000; // Kafka's default
}

qint64 ageMs(qint64 thenMs, qint64 nowMs) {
    return thenMs < 0 ? -1 : std::max<qint64>(0, nowMs - thenMs);
}

PlainCell partitionsCell(const QList<client::TopicPartition>& partitions) {
    QJsonArray json;
    for (const auto& each : partitions)
        json.append(QJsonObject{{u"topic"_s, each.topic}, {u"partition"_s, each.partition}});
    return withJson({partitionList(partitions)}, json);
}

} // namespace

QList<StrayTransaction> findStrays(const QList<client::PartitionProducer>& producers,
                                   const client::Gathered<client::Transaction>& known, qint64 expiredMs) {
    QHash<qint64, QString> ids;
    QHash<qint64, QSet<client::TopicPartition>> covered;
    for (const auto& each : known.items) {
        ids.insert(each.producerId, each.id);
        if (each.isOpen())
            covered.insert(each.producerId, {each.partitions.begin(), each.partitions.end()});
    }
    QList<StrayTransaction> strays;
    for (const auto& each : producers)
        if (each.transactionStart >= 0 && !covered.value(each.id).contains(each.partition))
            strays.append({each, ids.value(each.id),
                           ids.contains(each.id) || (!known.missing && each.lastTimestampMs < expiredMs)});
    return strays;
}

TransactionReport reportTransactions(wire::MaintenanceClient& cluster, const client::ClusterMetadata& metadata,
                                     const QSet<client::TopicPartition>& only) {
    const auto producers = cluster.producers(metadata, only);
    QSet<qint64> ids;
    for (const auto& each : producers.items)
        if (each.transactionStart >= 0 || each.coordinatorEpoch >= 0)
            ids.insert(each.id);
    auto known = cluster.transactions(metadata.brokers, ids);
    for (const auto& topic : metadata.topics)
        if (topic.name == u"__transaction_state" &&
            std::ranges::any_of(topic.partitions, [](const auto& each) { return each.leader < 0; }))
            known.missing = Error{ErrorCode::Unreachable, Text::tr("transactions"),
                                  Text::tr("a transaction coordinator is offline")};
    TransactionReport report{producers.items, known.items, findStrays(producers.items, known, 0),
                             known.missing ? known.missing : producers.missing};
    if (report.strays.isEmpty())
        return report;

    // One that ended between the two questions looks the same. It counts only if it is still open afterwards.
    QSet<client::TopicPartition> partitions;
    QSet<QString> suspects;
    for (const auto& each : report.strays) {
        partitions.insert(each.producer.partition);
        suspects.insert(transactionKey(each.producer));
    }
    auto again = cluster.producers(metadata, partitions);
    again.items.removeIf([&](const auto& each) { return !suspects.contains(transactionKey(each)); });
    report.strays = findStrays(again.items, known,
                               QDateTime::currentMSecsSinceEpoch() - longestTimeoutMs(cluster, metadata.brokers));
    if (!report.missing)
        report.missing = again.missing;
    return report;
}

Summary summarizeTransactions(const TransactionReport& report, bool mayBeHidden) {
    const qint64 hanging = std::ranges::count(report.strays, true, &StrayTransaction::hanging);
    const qint64 open = std::ranges::count_if(report.transactions, &client::Transaction::isOpen);
    Summary summary;
    if (report.missing)
        summary.doubt = explanation(Certainty::atLeast(report.missing->why));
    else if (mayBeHidden)
        summary.doubt = explanation(Certainty::atLeast(Text::tr("some topics may be hidden from this login")));
    if (hanging > 0) {
        summary.headline = hanging == 1 ? Text::tr("A transaction is hanging")
                                        : Text::tr("%1 transactions are hanging").arg(format::count(hanging));
        summary.sentences = {Text::tr("A hanging transaction blocks read_committed consumers until you abort it.")};
        summary.state = CellState::Error;
    } else if (!report.strays.isEmpty()) {
        summary.headline = Text::tr("A transaction may be hanging");
        summary.state = CellState::Warning;
    } else if (open > 0) {
        summary.headline = open == 1 ? Text::tr("One transaction is open")
                                     : Text::tr("%1 transactions are open").arg(format::count(open));
    } else {
        summary.headline =
            summary.doubt.isEmpty() ? Text::tr("No transaction is open") : Text::tr("No open transaction was found");
    }
    return summary;
}

QString transactionKey(const client::Transaction& transaction) {
    return u"%1/%2/%3"_s.arg(transaction.producerId).arg(transaction.epoch).arg(transaction.startMs);
}

QString transactionKey(const client::PartitionProducer& producer) {
    return u"%1/%2/%3@%4"_s.arg(producer.id)
        .arg(producer.epoch)
        .arg(producer.transactionStart)
        .arg(client::partitionName(producer.partition));
}

QString partitionList(QList<client::TopicPartition> partitions) {
    std::sort(partitions.begin(), partitions.end());
    QString text, topic;
    for (const auto& each : partitions) {
        text += each.topic == topic ? u", "_s : (text.isEmpty() ? QString() : u" \u00b7 "_s) + each.topic + u' ';
        text += QString::number(each.partition);
        topic = each.topic;
    }
    return text;
}

PlainTable transactionTable(const TransactionReport& report, qint64 nowMs) {
    PlainTable table{{{u"id"_s, Text::tr("Transactional ID")},
                      {u"state"_s, Text::tr("State")},
                      {u"age"_s, Text::tr("Age"), true,
                       Text::tr("Since it began; for a hanging transaction, since its last message")},
                      {u"timeout"_s, Text::tr("Timeout"), true},
                      {u"producer"_s, Text::tr("Producer ID"), true},
                      {u"partitions"_s, Text::tr("Partitions")}}};
    for (const auto& [producer, id, hanging] : report.strays)
        table.rows.append(
            {transactionKey(producer),
             {id.isEmpty() ? withJson(stateCell(Text::tr("not known"), CellState::Quiet), {}) : PlainCell{id},
              hanging ? codeCell("hanging", Text::tr("hanging"), CellState::Error)
                      : codeCell("possibly-hanging", Text::tr("possibly hanging"), CellState::Warning),
              durationCell(ageMs(producer.lastTimestampMs, nowMs)), countCell(-1), idCell(producer.id),
              withJson({Text::tr("%1, from offset %2")
                            .arg(partitionList({producer.partition}), format::count(producer.transactionStart))},
                       QJsonArray{QJsonObject{{u"topic"_s, producer.partition.topic},
                                              {u"partition"_s, producer.partition.partition},
                                              {u"startOffset"_s, producer.transactionStart}}})}});
    auto oldestFirst = report.transactions;
    std::ranges::stable_sort(oldestFirst, {}, &client::Transaction::startMs);
    for (const auto& each : oldestFirst) {
        if (!each.isOpen())
            continue;
        const qint64 age = ageMs(each.startMs, nowMs);
        const QString state = each.state == u"Ongoing"         ? Text::tr("open")
                              : each.state == u"PrepareCommit" ? Text::tr("committing")
                                                               : Text::tr("aborting");
        const char* code = each.state == u"Ongoing"         ? "open"
                           : each.state == u"PrepareCommit" ? "committing"
                                                            : "aborting";
        table.rows.append(
            {transactionKey(each),
             {{each.id},
              age > each.timeoutMs ? codeCell(code, Text::tr("%1, overdue").arg(state), CellState::Warning)
                                   : codeCell(code, state, CellState::Quiet),
              durationCell(age),
              durationCell(each.timeoutMs),
              idCell(each.producerId),
              partitionsCell(each.partitions)}});
    }
    return table;
}

PlainTable producerTable(const TransactionReport& report, qint64 nowMs) {
    PlainTable table{{{u"producer"_s, Text::tr("Producer ID")},
                      {u"id"_s, Text::tr("Transactional ID")},
                      {u"epoch"_s, Text::tr("Epoch"), true},
                      {u"last"_s, Text::tr("Last message"), true},
                      {u"partitions"_s, Text::tr("Partitions")}}};
    struct Producer {
        int epoch = 0;
        qint64 lastMs = -1;
        QList<client::TopicPartition> partitions;
    };
    std::map<qint64, Producer, std::greater<>> all;
    for (const auto& each : report.producers) {
        auto& producer = all[each.id];
        producer.epoch = std::max(producer.epoch, each.epoch);
        producer.lastMs = std::max(producer.lastMs, each.lastTimestampMs);
        producer.partitions.append(each.partition);
    }
    QHash<qint64, QString> ids;
    for (const auto& each : report.transactions)
        ids.insert(each.producerId, each.id);
    for (const auto& [id, each] : all) {
        const qint64 age = ageMs(each.lastMs, nowMs);
        table.rows.append({QString::number(id),
                           {idCell(id),
                            {ids.value(id)},
                            idCell(each.epoch),
                            age < 0 ? countCell(-1) : PlainCell{format::age(age), static_cast<double>(age)},
                            partitionsCell(each.partitions)}});
    }
    return table;
}

} // namespace models::maintenance
