#include "models/diagnosis/history.h"

#include <QJsonArray>
#include <concepts>

namespace models::diagnosis {
namespace {

/// Calls `field` with the name and the address of each member, so that one list serves reading and writing.
template <class T, class Field>
void forEachField(Field field) {
#define FIELD(name) field(QLatin1String(#name), &T::name)
    if constexpr (std::same_as<T, client::TopicPartition>) {
        FIELD(topic), FIELD(partition);
    } else if constexpr (std::same_as<T, Certainty>) {
        FIELD(kind), FIELD(reason), FIELD(sinceMs);
    } else if constexpr (std::same_as<T, Figure>) {
        FIELD(value), FIELD(certainty);
    } else if constexpr (std::same_as<T, Availability>) {
        FIELD(broker), FIELD(downSinceMs);
    } else if constexpr (std::same_as<T, OpenTransaction>) {
        FIELD(offset), FIELD(id), FIELD(startMs), FIELD(timeoutMs), FIELD(hanging);
    } else if constexpr (std::same_as<T, Retention>) {
        FIELD(isKnown), FIELD(ms), FIELD(bytes);
    } else if constexpr (std::same_as<T, Log>) {
        FIELD(ends), FIELD(earlierEnds), FIELD(leader), FIELD(bytesPerOffset), FIELD(retention), FIELD(transaction);
    } else if constexpr (std::same_as<T, PartitionHistory>) {
        FIELD(partition), FIELD(log), FIELD(commits), FIELD(hasCommit), FIELD(position), FIELD(lag), FIELD(clearMs);
        FIELD(unreadSinceMs), FIELD(deletedUnread), FIELD(transactionAt), FIELD(memberId), FIELD(ownerSinceMs);
        FIELD(resetMs), FIELD(resetBy), FIELD(resets);
    } else if constexpr (std::same_as<T, Member>) {
        FIELD(id), FIELD(clientId), FIELD(instanceId), FIELD(host), FIELD(joinedMs), FIELD(leftMs);
    } else if constexpr (std::same_as<T, FetchQuota>) {
        FIELD(clientId), FIELD(user), FIELD(entity), FIELD(bytesPerSecond), FIELD(requestPercent);
    } else {
        FIELD(group), FIELD(fromMs), FIELD(nowMs), FIELD(isShare), FIELD(hasProtocol), FIELD(lag), FIELD(problem);
        FIELD(idleNote), FIELD(coordinator), FIELD(commitsRefusedSinceMs), FIELD(rebalancingSinceMs);
        FIELD(disturbedMs), FIELD(rebalancesMs), FIELD(members), FIELD(departed), FIELD(partitions), FIELD(quotas);
        FIELD(quotasAreKnown), FIELD(seesTransactions);
    }
#undef FIELD
}

template <class T>
concept Sequence = std::same_as<T, QList<typename T::value_type>>;

/// A trail is a flat list of times and offsets, each as the difference from the point before.
template <class T>
QJsonValue encoded(const T& value) {
    if constexpr (std::is_enum_v<T>) {
        return static_cast<int>(value);
    } else if constexpr (std::is_arithmetic_v<T> || std::same_as<T, QString>) {
        return value;
    } else if constexpr (std::same_as<T, Trail>) {
        QJsonArray steps;
        Trail::Point before;
        for (const auto& point : value.points) {
            steps << point.timeMs - before.timeMs << point.offset - before.offset;
            before = point;
        }
        return steps;
    } else if constexpr (Sequence<T>) {
        QJsonArray items;
        for (const auto& item : value)
            items.append(encoded(item));
        return items;
    } else {
        QJsonObject object;
        const T usual{};
        forEachField<T>([&](QLatin1String name, auto member) {
            // A Figure starts as unknown and a Certainty as exact, so the kind has no default to leave out.
            if (value.*member != usual.*member || std::same_as<T, Certainty>)
                object.insert(name, encoded(value.*member));
        });
        return object;
    }
}

template <class T>
void decode(const QJsonValue& json, T& value) {
    if constexpr (std::same_as<T, bool>) {
        value = json.toBool();
    } else if constexpr (std::same_as<T, double>) {
        value = json.toDouble();
    } else if constexpr (std::is_enum_v<T> || std::is_integral_v<T>) {
        value = static_cast<T>(json.toInteger());
    } else if constexpr (std::same_as<T, QString>) {
        value = json.toString();
    } else if constexpr (std::same_as<T, Trail>) {
        const QJsonArray steps = json.toArray();
        Trail::Point point;
        for (qsizetype i = 0; i + 1 < steps.size(); i += 2) {
            point = {point.timeMs + steps[i].toInteger(), point.offset + steps[i + 1].toInteger()};
            value.points.append(point);
        }
    } else if constexpr (Sequence<T>) {
        for (const auto item : json.toArray())
            decode(item, value.emplaceBack());
    } else {
        const QJsonObject object = json.toObject();
        forEachField<T>([&](QLatin1String name, auto member) {
            if (object.contains(name))
                decode(object[name], value.*member);
        });
    }
}

} // namespace

QJsonObject toJson(const History& history) {
    return encoded(history).toObject();
}

History historyFromJson(const QJsonObject& json) {
    History history;
    decode(json, history);
    return history;
}

} // namespace models::diagnosis
