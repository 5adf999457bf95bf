#pragma once
// Turns the timeline's values into JSON and back. A field that has its default value is left out, and one that is not
// known is ignored. history.db holds these names, so a field is never renamed.

#include "models/timeline/timeline.h"

#include <QJsonArray>
#include <QJsonObject>
#include <concepts>

namespace models::timeline {

/// `each` calls `field` with the name and the address of each member, so that one list serves reading and writing.
template <class T>
struct Fields;

/// Specializes Fields. The further arguments are SAMSA_FIELD(name), or SAMSA_FIELDS_OF(Base).
#define SAMSA_FIELDS(Type, ...)                                                                                        \
    template <>                                                                                                        \
    struct Fields<Type> {                                                                                              \
        using T = Type;                                                                                                \
        static void each(const auto& field) {                                                                          \
            __VA_ARGS__;                                                                                               \
        }                                                                                                              \
    }
#define SAMSA_FIELD(name) field(QLatin1String(#name), &T::name)
#define SAMSA_FIELDS_OF(Base) Fields<Base>::each(field)

SAMSA_FIELDS(client::TopicPartition, SAMSA_FIELD(topic), SAMSA_FIELD(partition));
SAMSA_FIELDS(Availability, SAMSA_FIELD(broker), SAMSA_FIELD(downSinceMs));
SAMSA_FIELDS(Sizing, SAMSA_FIELD(timeMs), SAMSA_FIELD(begin), SAMSA_FIELD(end), SAMSA_FIELD(bytes));
SAMSA_FIELDS(Log, SAMSA_FIELD(ends), SAMSA_FIELD(slackMs), SAMSA_FIELD(leader), SAMSA_FIELD(underMinIsrSinceMs),
             SAMSA_FIELD(bytes), SAMSA_FIELD(bytesPerOffset), SAMSA_FIELD(bytesPerNewOffset), SAMSA_FIELD(sizedFrom));
SAMSA_FIELDS(TopicRecord, SAMSA_FIELD(id), SAMSA_FIELD(partitions), SAMSA_FIELD(countedUntilMs));
SAMSA_FIELDS(Progress, SAMSA_FIELD(partition), SAMSA_FIELD(commits), SAMSA_FIELD(hasCommit), SAMSA_FIELD(position),
             SAMSA_FIELD(lag), SAMSA_FIELD(clearMs), SAMSA_FIELD(unreadSinceMs), SAMSA_FIELD(deletedUnread),
             SAMSA_FIELD(transactionAt), SAMSA_FIELD(memberId), SAMSA_FIELD(ownerSinceMs), SAMSA_FIELD(resetMs),
             SAMSA_FIELD(resetBy), SAMSA_FIELD(resets), SAMSA_FIELD(reading), SAMSA_FIELD(unreadTimestampMs),
             SAMSA_FIELD(hasEpoch), SAMSA_FIELD(pastEnds));
SAMSA_FIELDS(Jump, SAMSA_FIELD(kind), SAMSA_FIELD(timeMs), SAMSA_FIELD(partition), SAMSA_FIELD(from), SAMSA_FIELD(to));
SAMSA_FIELDS(Run, SAMSA_FIELD(fromMs), SAMSA_FIELD(toMs), SAMSA_FIELD(pauseMs), SAMSA_FIELD(caughtUp));
SAMSA_FIELDS(Member, SAMSA_FIELD(id), SAMSA_FIELD(clientId), SAMSA_FIELD(instanceId), SAMSA_FIELD(host),
             SAMSA_FIELD(joinedMs), SAMSA_FIELD(leftMs));
SAMSA_FIELDS(GroupState, SAMSA_FIELD(group), SAMSA_FIELD(fromMs), SAMSA_FIELD(resumedMs), SAMSA_FIELD(nowMs),
             SAMSA_FIELD(isShare), SAMSA_FIELD(hasProtocol), SAMSA_FIELD(coordinator),
             SAMSA_FIELD(commitsRefusedSinceMs), SAMSA_FIELD(rebalancingSinceMs), SAMSA_FIELD(disturbedMs),
             SAMSA_FIELD(rebalancesMs), SAMSA_FIELD(members), SAMSA_FIELD(departed), SAMSA_FIELD(membersChangedMs),
             SAMSA_FIELD(memberlessMs), SAMSA_FIELD(jumps), SAMSA_FIELD(runs));
SAMSA_FIELDS(GroupRecord, SAMSA_FIELDS_OF(GroupState), SAMSA_FIELD(partitions), SAMSA_FIELD(slackMs),
             SAMSA_FIELD(waitingAtRunStart), SAMSA_FIELD(writtenUntilMs), SAMSA_FIELD(readUntilMs));
SAMSA_FIELDS(Timeline, SAMSA_FIELD(clusterId), SAMSA_FIELD(topics), SAMSA_FIELD(groups), SAMSA_FIELD(nowMs),
             SAMSA_FIELD(resumedMs), SAMSA_FIELD(breakMs), SAMSA_FIELD(countedUntilMs));

template <class T>
concept Sequence = std::same_as<T, QList<typename T::value_type>>;
template <class T>
concept Dictionary = std::same_as<T, QHash<QString, typename T::mapped_type>>;

/// A trail is a flat list of times and offsets, each as the difference from the point before. A thinned one has
/// `observedFromMs` at the end.
QJsonArray encodedTrail(const Trail& trail);
Trail decodedTrail(const QJsonArray& steps);

/// Its fields are all written, because the default of an enclosing value may differ from its own.
template <class T>
inline constexpr bool kIsWrittenWhole = false;

template <class T>
QJsonValue encoded(const T& value) {
    if constexpr (std::is_enum_v<T>) {
        return static_cast<int>(value);
    } else if constexpr (std::is_arithmetic_v<T> || std::same_as<T, QString>) {
        return value;
    } else if constexpr (std::same_as<T, Trail>) {
        return encodedTrail(value);
    } else if constexpr (Sequence<T>) {
        QJsonArray items;
        for (const auto& item : value)
            items.append(encoded(item));
        return items;
    } else if constexpr (Dictionary<T>) {
        QStringList keys = value.keys();
        keys.sort(); // QJsonObject is a sorted list, so any other order would take quadratic time.
        QJsonObject items;
        for (const auto& key : std::as_const(keys))
            items.insert(key, encoded(value[key]));
        return items;
    } else {
        QJsonObject object;
        const T usual{};
        Fields<T>::each([&](QLatin1String name, auto member) {
            if (value.*member != usual.*member || kIsWrittenWhole<T>)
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
        value = decodedTrail(json.toArray());
    } else if constexpr (Sequence<T>) {
        for (const auto item : json.toArray())
            decode(item, value.emplaceBack());
    } else if constexpr (Dictionary<T>) {
        const QJsonObject items = json.toObject();
        for (auto item = items.begin(); item != items.end(); ++item)
            decode(item.value(), value[item.key()]);
    } else {
        const QJsonObject object = json.toObject();
        Fields<T>::each([&](QLatin1String name, auto member) {
            if (object.contains(name))
                decode(object[name], value.*member);
        });
    }
}

} // namespace models::timeline
