#include "models/compose/route.h"

#include "models/base/format.h"
#include "models/compose/text.h"

namespace models::compose {
namespace {

QList<int> distinctInOrder(QList<int> numbers) {
    std::ranges::sort(numbers);
    numbers.erase(std::ranges::unique(numbers).begin(), numbers.end());
    return numbers;
}

QString listOfNumbers(const QList<int>& numbers) {
    QStringList texts;
    for (const int number : numbers)
        texts.append(QString::number(number));
    return QLocale().createSeparatedList(texts);
}

/// "partition 2", "partitions 2 and 5"
QString namedPartitions(const QList<int>& partitions) {
    return (partitions.size() == 1 ? Text::tr("partition %1") : Text::tr("partitions %1"))
        .arg(listOfNumbers(partitions));
}

QString hashingText(const sending::PartitionerChoice& choice) {
    const auto& detection = choice.detection;
    if (detection.partitionCount == 1 || detection.partitioner == choice.partitioner)
        return {};
    const QString name = client::nameOf(*choice.partitioner);
    if (detection.partitioner)
        return Text::tr("Samsa hashes the key with %1, but this topic\u2019s producers use %2.")
            .arg(name, client::nameOf(*detection.partitioner));
    if (choice.isGiven)
        return {};
    if (sending::isCustom(detection))
        return Text::tr("Samsa hashes the key with %1, but no known partitioner explains this topic\u2019s keys.")
            .arg(name);
    return Text::tr("Samsa assumes %1, like Java\u2019s producer.").arg(name);
}

class RouteFinder {
public:
    RouteFinder(const Draft& draft, const Destination& destination, const NextMessage& next, const KeyPast& past)
        : m_draft(draft)
        , m_topic(destination.profile)
        , m_partitioner(destination.partitionerFor(draft))
        , m_next(next)
        , m_past(past)
        , m_followsKey(draft.value.format == PartFormat::Null && m_topic.mayBeCompacted() && next.hasKey()) {}

    [[nodiscard]] Route route() const {
        Route route{.partitions = m_followsKey ? tombstonePartitions() : valuePartitions()};
        route.headline = headline(route.partitions);
        route.method = method(route.partitions);
        if (m_draft.count > 1 && m_next.isKeyGenerated && m_draft.partition < 0)
            route.method = QString(Text::tr("This is the first of %1 messages.").arg(format::count(m_draft.count)) +
                                   u' ' + route.method)
                               .trimmed();
        if (!route.partitions.isEmpty()) {
            const bool ignoresDeleted = m_followsKey || m_topic.isCompacted();
            route.otherPartitions = ignoresDeleted ? partitionsWithValue() : m_past.history.valueCounts.keys();
            route.otherPartitions.removeIf([&route](int each) { return route.partitions.contains(each); });
        }
        route.earlierValues = route.otherPartitions.isEmpty() ? calmText(route) : warningText(route);
        route.tombstoneEffect = tombstoneEffect();
        return route;
    }

private:
    [[nodiscard]] QList<int> valuePartitions() const {
        if (m_draft.partition >= 0)
            return {m_draft.partition};
        const int partition = m_next.hasKey() ? m_partitioner.partitionOf(m_next.key, m_topic.partitionCount) : -1;
        return partition >= 0 ? QList<int>{partition} : QList<int>();
    }

    /// A send looks further than an incomplete history did, so it may find the key elsewhere.
    [[nodiscard]] QList<int> tombstonePartitions() const {
        if (m_draft.partition >= 0)
            return {m_draft.partition};
        if (!m_past.isComplete())
            return {};
        QList<int> partitions = m_past.history.tombstonePartitions;
        if (partitions.removeAll(-1) > 0)
            partitions += valuePartitions();
        return distinctInOrder(partitions);
    }

    [[nodiscard]] QList<int> partitionsWithValue() const {
        QList<int> partitions;
        for (const auto& place : m_past.history.places)
            partitions.append(place.partition);
        return distinctInOrder(partitions);
    }

    [[nodiscard]] QString headline(const QList<int>& partitions) const {
        if (!partitions.isEmpty())
            return (partitions.size() == 1 ? Text::tr("Partition %1") : Text::tr("Partitions %1"))
                .arg(listOfNumbers(partitions));
        if (m_followsKey && !m_past.isComplete())
            return Text::tr("Where the key is stored");
        const bool isKeyOpen = !m_next.hasKey() && m_next.keyState != NextMessage::KeyState::Null;
        return isKeyOpen ? Text::tr("Not known yet") : Text::tr("Any partition");
    }

    [[nodiscard]] QString method(const QList<int>& partitions) const {
        if (m_draft.partition >= 0 || m_next.keyState == NextMessage::KeyState::Null)
            return {};
        if (m_next.keyState == NextMessage::KeyState::FollowsClock)
            return Text::tr("The key depends on the time of sending.");
        if (!m_next.hasKey())
            return Text::tr("The partition depends on the key.");
        if (m_followsKey && (!m_past.isComplete() || !m_past.history.places.isEmpty()))
            return Text::tr("A tombstone goes to each partition in which its key has a value.");
        return partitions.isEmpty() ? QString() : hashingText(m_partitioner);
    }

    [[nodiscard]] QString warningText(const Route& route) const {
        const QString others = namedPartitions(route.otherPartitions);
        if (m_followsKey)
            return Text::tr("The key keeps its value in %1.").arg(others);
        if (m_topic.isCompacted())
            return Text::tr("The key has earlier values in %1. This message will not replace them.").arg(others);
        return Text::tr("The key has earlier values in %1. Consumers may read this message before them.").arg(others);
    }

    [[nodiscard]] QString calmText(const Route& route) const {
        if (m_past.state != KeyPast::State::Read || route.partitions.isEmpty())
            return {};
        if (!m_past.isComplete())
            return Text::tr("Samsa has not read all of the topic, so the key may have values in another partition.");
        if (m_past.valueCount == 0 || m_followsKey) // A tombstone's effect says what it reaches.
            return {};
        if (m_topic.isCompacted() && m_past.history.places.isEmpty())
            return Text::tr("The key has been deleted. This message gives it a value again.");
        if (m_past.history.valueCounts.keys() != route.partitions) // The others have been deleted.
            return Text::tr("The key\u2019s current value is there too.");
        return m_past.valueCount == 1
                   ? Text::tr("The key\u2019s earlier value is there too.")
                   : Text::tr("The key\u2019s %1 earlier values are there too.").arg(format::count(m_past.valueCount));
    }

    [[nodiscard]] QString tombstoneEffect() const {
        if (!m_topic.mayBeCompacted())
            return Text::tr("Sends a null value. Nothing is deleted.");
        if (!m_topic.isCompacted())
            return Text::tr("Deletes the key only if the topic is compacted, which Samsa cannot tell.");
        if (!m_next.hasKey())
            return Text::tr("Deletes the key.");
        if (!m_past.isComplete())
            return Text::tr("Deletes the key %1, if it has a value.").arg(m_next.keyText);
        const auto& counts = m_past.history.valueCounts;
        if (m_past.history.places.isEmpty() && std::ranges::any_of(counts, [](qint64 count) { return count > 0; }))
            return Text::tr(
                       "The key %1 is deleted already. Another tombstone can let compaction remove its old values.")
                .arg(m_next.keyText);
        if (m_past.history.places.isEmpty())
            return Text::tr("Deletes nothing, because the key %1 has no value.").arg(m_next.keyText);
        QList<int> reached = partitionsWithValue();
        reached.removeIf([targets = tombstonePartitions()](int each) { return !targets.contains(each); });
        if (reached.isEmpty())
            return Text::tr("Deletes nothing, because the key\u2019s value is in %1.")
                .arg(namedPartitions(partitionsWithValue()));
        qint64 values = 0;
        for (const int partition : std::as_const(reached))
            values += m_past.history.valueCounts.value(partition);
        if (values == 0) // They belong to a transaction that is still open.
            return Text::tr("Deletes the key %1, if it has a value.").arg(m_next.keyText);
        return Text::tr("Deletes the key %1: %2 in %3.")
            .arg(m_next.keyText, valuesText(values), namedPartitions(reached));
    }

    const Draft& m_draft;
    const sending::TopicProfile& m_topic;
    const sending::PartitionerChoice m_partitioner;
    const NextMessage& m_next;
    const KeyPast& m_past;
    const bool m_followsKey; ///< The draft is a tombstone that goes where its key is stored.
};

} // namespace

Route routeOf(const Draft& draft, const Destination& destination, const NextMessage& next, const KeyPast& past) {
    return RouteFinder(draft, destination, next, past).route();
}

} // namespace models::compose
