#include "models/applications/folds.h"

#include "models/applications/text.h"

namespace models::applications {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype kFoldedRowsMin = 2;

/// The figures and the problems of all internal topics together.
session::Topic sumOfTopics(const Application& application, const session::TopicsSnapshot& topics) {
    session::Topic sum;
    sum.name = application.id + u' ' +
               Text::tr("(%Ln internal topic(s))", nullptr, static_cast<int>(application.internalTopics.size()));
    sum.messagesPerSecond = sum.bytesPerSecond = 0;
    const auto addRate = [](double& total, double rate) { total = total < 0 || rate < 0 ? -1 : total + rate; };
    FigureSum messages, bytes;
    for (const auto& each : application.internalTopics) {
        const auto& topic = *topics.find(each.name);
        sum.partitions += topic.partitions;
        sum.replicationFactor = std::max(sum.replicationFactor, topic.replicationFactor);
        messages.add({topic.messages, topic.messageCertainty});
        bytes.add({topic.bytes, topic.byteCertainty});
        addRate(sum.messagesPerSecond, topic.messagesPerSecond);
        addRate(sum.bytesPerSecond, topic.bytesPerSecond);
        sum.underReplicated += topic.underReplicated;
        sum.offline += topic.offline;
        sum.moving += topic.moving;
        sum.underMinIsr += topic.underMinIsr;
        sum.leaderSilent += topic.leaderSilent;
        sum.health = weakest(sum.health, topic.health);
        sum.minIsrCertainty = weakest(sum.minIsrCertainty, topic.minIsrCertainty);
        if (topic.error)
            sum.error = topic.error;
    }
    sum.messages = messages.total().value;
    sum.messageCertainty = messages.total().certainty;
    sum.bytes = bytes.total().value;
    sum.byteCertainty = bytes.total().certainty;
    return sum;
}

} // namespace

Folds foldTopics(const session::TopicsSnapshot& topics, const session::GroupsSnapshot& groups,
                 QList<session::Topic>& rows) {
    Folds folds;
    const qsizetype count = rows.size();
    for (auto& application : findApplications(topics, groups)) {
        application.internalTopics.removeIf([](const InternalTopic& topic) { return !topic.isProven(); });
        if (application.internalTopics.size() < kFoldedRowsMin)
            continue;
        rows.append(sumOfTopics(application, topics));
        folds.applicationOfFold.insert(rows.last().name, application.id);
        for (const auto& topic : application.internalTopics)
            folds.applicationOfRow.insert(topic.name, application.id);
    }
    if (rows.size() > count)
        std::ranges::inplace_merge(rows, rows.begin() + count, {}, &session::Topic::name);
    return folds;
}

Folds foldProducers(const maintenance::TransactionReport& report, const session::GroupsSnapshot& groups,
                    PlainTable& producers) {
    QHash<QString, QString> keyOfId;
    for (const auto& transaction : report.transactions)
        keyOfId.insert(transaction.id, QString::number(transaction.producerId));
    QHash<QString, QList<client::TopicPartition>> partitionsOfKey;
    for (const auto& producer : report.producers)
        partitionsOfKey[QString::number(producer.id)].append(producer.partition);
    const auto lastColumn = std::ranges::find(producers.columns, u"last"_s, &Column::id) - producers.columns.begin();
    QHash<QString, PlainCell> lastOfKey;
    for (const auto& row : std::as_const(producers.rows))
        lastOfKey.insert(row.key, row.cells.value(lastColumn));

    Folds folds;
    for (const auto& application : findApplications({}, groups, {.transactions = report.transactions})) {
        QStringList keys;
        QSet<client::TopicPartition> partitions;
        PlainCell last = countCell(-1);
        for (const auto& id : application.transactionalIds) {
            const QString key = keyOfId.value(id);
            if (!lastOfKey.contains(key))
                continue;
            keys.append(key);
            for (const auto& partition : partitionsOfKey.value(key))
                partitions.insert(partition);
            if (const auto& age = lastOfKey[key]; age.number >= 0 && (last.number < 0 || age.number < last.number))
                last = age;
        }
        if (keys.size() < kFoldedRowsMin)
            continue;
        const QString fold = u"application "_s + application.id;
        producers.rows.prepend({fold,
                                {{Text::tr("%Ln producer(s)", nullptr, static_cast<int>(keys.size())), -1},
                                 {Text::tr("%1 (%2)").arg(application.id, kindName(application.kind))},
                                 countCell(-1),
                                 last,
                                 {maintenance::partitionList(partitions.values())}}});
        folds.applicationOfFold.insert(fold, application.id);
        for (const auto& key : std::as_const(keys))
            folds.applicationOfRow.insert(key, application.id);
    }
    return folds;
}

} // namespace models::applications
