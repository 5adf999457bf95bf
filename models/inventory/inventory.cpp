#include "models/inventory/inventory.h"

#include "models/base/names.h"
#include "models/client/config_scope.h"
#include "models/maintenance/quotas.h"
#include "models/topics/setting_guide.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QLocale>
#include <algorithm>

namespace models::inventory {
namespace {

using Kind = ClusterChange::Kind;

/// It separates the fields of a key or a value.
constexpr QChar kFieldMark = u'\x1f';

std::optional<Kind> kindOfTopicDifference(const Difference& difference) {
    if (difference.before == difference.after || difference.before == kHiddenValue || difference.after == kHiddenValue)
        return std::nullopt;
    if (!difference.before || !difference.after)
        return difference.after ? Kind::TopicCreated : Kind::TopicDeleted;
    const TopicShape before = shapeIn(*difference.before), after = shapeIn(*difference.after);
    const bool hasOtherId = !before.id.isEmpty() && !after.id.isEmpty() && before.id != after.id;
    if (hasOtherId || after.partitions < before.partitions)
        return Kind::TopicRecreated;
    return after.partitions > before.partitions ? std::optional(Kind::PartitionsAdded) : std::nullopt;
}

} // namespace

QList<Difference> differencesOf(const QString& part, const Values& before, const Values& after) {
    QList<Difference> all;
    if (before == after)
        return all;
    for (const auto& [key, value] : before.asKeyValueRange())
        if (const auto now = valueIn(after, key); now != value)
            all.append({{part, key}, value, now});
    for (const auto& [key, value] : after.asKeyValueRange())
        if (!before.contains(key))
            all.append({{part, key}, std::nullopt, value});
    return all;
}

std::optional<ClusterChange> changeOf(const Difference& difference) {
    const auto& [part, key] = difference.place;
    const auto change = [&difference](Kind kind, const QString& subject, const QString& name = {}) {
        return ClusterChange{.kind = kind, .items = {{subject, name, difference.before, difference.after}}};
    };
    if (part == kTopicsPart) {
        const auto kind = isInternalTopic(key) ? std::nullopt : kindOfTopicDifference(difference);
        return kind ? std::optional(change(*kind, key)) : std::nullopt;
    }
    if (isSameValue(difference.before, difference.after))
        return std::nullopt;
    if (part == kAclsPart)
        return change(difference.after ? Kind::AclAdded : Kind::AclRemoved, key);
    if (part == kQuotasPart)
        return change(Kind::Quota, key.section(kFieldMark, 1), key.section(kFieldMark, 0, 0));
    return change(part.startsWith(kTopicPartPrefix) ? Kind::TopicSetting : Kind::BrokerSetting, part.section(u'/', 1),
                  key);
}

Place placeOf(Kind kind, const ClusterChange::Item& item) {
    switch (kind) {
    case Kind::TopicSetting:
        return {kTopicPartPrefix + item.subject, item.name};
    case Kind::BrokerSetting:
        return {kBrokerPartPrefix + item.subject, item.name};
    case Kind::AclAdded:
    case Kind::AclRemoved:
        return {kAclsPart, item.subject};
    case Kind::Quota:
        return {kQuotasPart, item.name + kFieldMark + item.subject};
    default:
        return {kTopicsPart, item.subject};
    }
}

void spanItems(ClusterChange& change) {
    change.fromMs = std::ranges::min_element(change.items, {}, &ClusterChange::Item::fromMs)->fromMs;
    change.toMs = std::ranges::max_element(change.items, {}, &ClusterChange::Item::toMs)->toMs;
}

std::optional<QString> valueIn(const Values& values, const QString& key) {
    const auto found = values.constFind(key);
    return found == values.cend() ? std::nullopt : std::optional(*found);
}

void setValue(Values& values, const QString& key, const std::optional<QString>& value) {
    if (value)
        values.insert(key, *value);
    else
        values.remove(key);
}

bool isSameValue(const std::optional<QString>& one, const std::optional<QString>& other) {
    if (!one || !other)
        return one == other;
    bool isOneNumber = false;
    bool isOtherNumber = false;
    const bool haveSameAmount = one->toDouble(&isOneNumber) == other->toDouble(&isOtherNumber);
    if (isOneNumber && isOtherNumber)
        return haveSameAmount;
    return QString(*one).remove(u' ').compare(QString(*other).remove(u' '), Qt::CaseInsensitive) == 0;
}

QString textOf(const client::TopicState& topic) {
    qsizetype replicas = topic.partitions.value(0).replicas.size();
    for (const auto& partition : topic.partitions) // A moving partition has extra replicas.
        replicas = std::min(replicas, partition.replicas.size());
    return QStringList{topic.topicId, QString::number(topic.partitions.size()), QString::number(replicas)}.join(
        kFieldMark);
}

TopicShape shapeIn(const QString& text) {
    const QStringList fields = text.split(kFieldMark);
    return {fields.value(0), fields.value(1).toInt(), fields.value(2).toInt()};
}

QString keyOf(const client::AclRule& rule) {
    const auto number = [](auto value) { return QString::number(static_cast<int>(value)); };
    return QStringList{rule.principal,
                       number(rule.resource),
                       number(rule.pattern),
                       number(rule.permission),
                       number(rule.operation),
                       rule.host,
                       rule.name}
        .join(kFieldMark);
}

client::AclRule aclIn(const QString& key) {
    constexpr int kNameField = 6;
    const QStringList fields = key.split(kFieldMark);
    return {.resource = static_cast<client::AclResource>(fields.value(1).toInt()),
            .name = fields.mid(kNameField).join(kFieldMark),
            .pattern = static_cast<client::AclPattern>(fields.value(2).toInt()),
            .principal = fields.value(0),
            .host = fields.value(kNameField - 1),
            .operation = static_cast<client::AclOperation>(fields.value(4).toInt()),
            .permission = static_cast<client::AclPermission>(fields.value(3).toInt())};
}

QString subjectOf(const client::QuotaEntity& entity) {
    return QString::fromUtf8(QJsonDocument(maintenance::entityJson(entity)).toJson(QJsonDocument::Compact));
}

client::QuotaEntity entityIn(const QString& subject) {
    const QJsonObject names = QJsonDocument::fromJson(subject.toUtf8()).object();
    client::QuotaEntity entity;
    for (auto it = names.begin(); it != names.end(); ++it)
        entity.insert(it.key(), it->isNull() ? std::nullopt : std::optional(it->toString()));
    return entity;
}

QString quotaKey(const client::QuotaEntity& entity, const QString& limit) {
    return placeOf(Kind::Quota, {subjectOf(entity), limit}).second;
}

QString quotaValue(double limit) {
    return QString::number(limit, 'f', QLocale::FloatingPointShortest);
}

Values valuesOf(const QList<client::Quota>& quotas) {
    Values values;
    for (const auto& quota : quotas)
        for (const auto& [name, limit] : quota.limits.asKeyValueRange())
            values.insert(quotaKey(quota.entity, name), quotaValue(limit));
    return values;
}

QString partOf(const client::ConfigResource& resource) {
    return (resource.kind == client::ResourceKind::Topic ? kTopicPartPrefix : kBrokerPartPrefix) + resource.name;
}

Values valuesOf(const client::ConfigResource& resource, const QList<client::ConfigEntry>& entries) {
    Values values;
    for (const auto& entry : entries) {
        // A broker also reports a value under the names of its synonyms.
        const bool isOwnName = resource.kind == client::ResourceKind::Topic || entry.synonyms.isEmpty() ||
                               entry.synonyms.first().name == entry.name;
        if (!client::isSetOn(resource, entry) || !isOwnName || entry.name.contains(u".throttled."))
            continue;
        const bool isSecret = entry.sensitive || !entry.value || topics::isSecretSetting(entry.name);
        values.insert(entry.name, isSecret ? kHiddenValue : *entry.value);
    }
    return values;
}

} // namespace models::inventory
