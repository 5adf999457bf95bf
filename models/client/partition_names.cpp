#include "models/client/partition_names.h"

#include "models/base/format.h"
#include "models/client/admin_types.h"

#include <QCoreApplication>
#include <QHash>
#include <algorithm>

namespace models::client {
namespace {

struct PartitionNamesText {
    Q_DECLARE_TR_FUNCTIONS(PartitionNames)
};

QString withCountOfOthers(const QStringList& shown, qsizetype others) {
    const QString text = shown.join(u", ");
    return others == 0 ? text : PartitionNamesText::tr("%1 and %2 more").arg(text, format::count(others));
}

QString partitionsOfTopicText(const QString& topic, QList<int> numbers) {
    constexpr qsizetype kItemsMax = 6, kRangeMin = 3;
    if (numbers.size() == 1)
        return partitionName({topic, numbers.first()});
    std::ranges::sort(numbers);
    QStringList items;
    qsizetype next = 0;
    while (next < numbers.size() && items.size() < kItemsMax) {
        qsizetype length = 1;
        while (next + length < numbers.size() && numbers[next + length] == numbers[next] + length)
            ++length;
        length = length < kRangeMin ? 1 : length;
        items.append(QString::number(numbers[next]));
        if (length > 1)
            items.last() += u'\u2013' + QString::number(numbers[next + length - 1]);
        next += length;
    }
    return PartitionNamesText::tr("%1 (partitions %2)").arg(topic, withCountOfOthers(items, numbers.size() - next));
}

} // namespace

QString partitionsText(const QList<TopicPartition>& partitions) {
    constexpr qsizetype kTopicsMax = 3;
    QStringList topics;
    QHash<QString, QList<int>> numbers;
    for (const auto& each : partitions) {
        if (!numbers.contains(each.topic))
            topics.append(each.topic);
        numbers[each.topic].append(each.partition);
    }
    QStringList shown;
    qsizetype others = partitions.size();
    for (const QString& topic : topics.mid(0, kTopicsMax)) {
        shown.append(partitionsOfTopicText(topic, numbers[topic]));
        others -= numbers[topic].size();
    }
    return withCountOfOthers(shown, others);
}

} // namespace models::client
