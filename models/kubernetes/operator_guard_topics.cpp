// What the Topic Operator does to topics, and the Cluster Operator to the settings of brokers.
#include "models/applications/reset_application.h"
#include "models/kubernetes/operator_guard_review.h"
#include "models/maintenance/move_partitions.h"
#include "models/topics/add_partitions.h"
#include "models/topics/alter_config.h"
#include "models/topics/create_topic.h"
#include "models/topics/delete_topic.h"

namespace models::kubernetes::guard {
namespace {

using namespace Qt::StringLiterals;
using client::ConfigChange;
using strimzi::valueAt;

/// Returns null if the operator leaves the topic alone, or if that is unknown.
Draft* managedTopic(const QString& topic, Review& review) {
    Declared* topics = review.topics();
    if (topics == nullptr || !topics->isOperated || !topics->drafts.contains(topic))
        return nullptr;
    Draft& draft = topics->drafts[topic];
    if (strimzi::annotationOf(draft.found, u"strimzi.io/managed"_s) == u"false") {
        review.note(Review::tr("Strimzi's Topic Operator leaves %1 alone, because strimzi.io/managed is \"false\"."),
                    topic);
        return nullptr;
    }
    return draft.wanted.isEmpty() ? nullptr : &draft;
}

void offerTopic(const QString& sentence, const QString& topic, Review& review) {
    review.warnOfRevert(sentence, topic, *review.topics());
    review.markOffered();
}

/// Makes the changes in the map at `path`. Returns whether the map said something else.
bool editSettings(QJsonObject& resource, const QString& path, const QList<ConfigChange>& changes) {
    const QJsonObject before = valueAt(resource, path).toObject();
    QJsonObject after = before;
    for (const auto& change : changes)
        if (change.op == ConfigChange::Op::Reset)
            after.remove(change.name);
        else if (!after.contains(change.name) || strimzi::settingText(after.value(change.name)) != change.value)
            after.insert(change.name, change.value);
    if (after == before)
        return false;
    strimzi::setValueAt(resource, path, after.isEmpty() ? QJsonValue(QJsonValue::Undefined) : after);
    return true;
}

/// A count that the resource leaves open is not enforced.
bool editCount(Draft& draft, const QString& path, qsizetype count) {
    const QJsonValue declared = valueAt(draft.wanted, path);
    if (count <= 0 || declared.isUndefined() || declared.toInteger() == count)
        return false;
    strimzi::setValueAt(draft.wanted, path, static_cast<qint64>(count));
    return true;
}

bool hasCruiseControl(Review& review) {
    return review.kafka() != nullptr && valueAt(review.kafka()->found, u"spec/cruiseControl"_s).isObject();
}

bool isThrottleSetting(const ConfigChange& change) {
    return change.name.contains(u".replication.throttled.");
}

void reviewTopicSettings(const QString& topic, QList<ConfigChange> changes, Review& review) {
    Draft* draft = managedTopic(topic, review);
    if (draft == nullptr)
        return;
    if (hasCruiseControl(review))
        changes.removeIf([draft](const ConfigChange& change) {
            return isThrottleSetting(change) && valueAt(draft->found, u"spec/config"_s)[change.name].isUndefined();
        });
    if (editSettings(draft->wanted, u"spec/config"_s, changes))
        offerTopic(Review::tr("Strimzi's Topic Operator will revert the settings of %1 to what the KafkaTopic says."),
                   topic, review);
}

void reviewCreation(const client::NewTopic& topic, Review& review) {
    Draft* draft = managedTopic(topic.name, review);
    if (draft == nullptr)
        return;
    QList<ConfigChange> changes;
    for (const auto& name : valueAt(draft->wanted, u"spec/config"_s).toObject().keys())
        if (!topic.configs.contains(name))
            changes.append({ConfigChange::Op::Reset, name, {}});
    for (const auto& [name, value] : topic.configs.asKeyValueRange())
        changes.append({ConfigChange::Op::Set, name, value});
    bool differs = editSettings(draft->wanted, u"spec/config"_s, changes);
    differs |= editCount(*draft, u"spec/partitions"_s, topic.partitions);
    differs |= editCount(*draft, u"spec/replicas"_s, topic.replicationFactor);
    if (differs)
        offerTopic(Review::tr("A KafkaTopic already declares %1 differently, and Strimzi's Topic Operator will "
                              "enforce what it says."),
                   topic.name, review);
}

void reviewPartitions(const topics::AddPartitions& change, Review& review) {
    Draft* draft = managedTopic(change.topic, review);
    if (draft != nullptr && valueAt(draft->wanted, u"spec/partitions"_s).toInt() < change.totalCount &&
        editCount(*draft, u"spec/partitions"_s, change.totalCount))
        offerTopic(Review::tr("The KafkaTopic of %1 has fewer partitions. Strimzi's Topic Operator cannot remove "
                              "partitions, so it will report the resource as not ready."),
                   change.topic, review);
}

void reviewDeletion(const QString& topic, Review& review) {
    Draft* draft = managedTopic(topic, review);
    if (draft == nullptr)
        return;
    draft->wanted = {};
    offerTopic(Review::tr("Strimzi's Topic Operator will create %1 again, without messages, as long as the KafkaTopic "
                          "exists. Deleting the KafkaTopic also deletes the topic."),
               topic, review);
}

void reviewMove(const maintenance::MovePartitions& move, Review& review) {
    QMap<QString, qsizetype> replicas;
    for (const auto& [partition, brokers] : move.targets.asKeyValueRange())
        replicas.insert(partition.topic, brokers.size());
    for (const auto& [topic, count] : replicas.asKeyValueRange()) {
        Draft* draft = managedTopic(topic, review);
        if (draft == nullptr)
            continue;
        const bool reverts = hasCruiseControl(review);
        if (editCount(*draft, u"spec/replicas"_s, count))
            offerTopic(reverts ? Review::tr("Strimzi's Topic Operator will revert the replication factor of %1 to "
                                            "what the KafkaTopic says.")
                               : Review::tr("The KafkaTopic of %1 has another replication factor. Without Cruise "
                                            "Control, Strimzi cannot change it, so apply this plan as well as the "
                                            "resource."),
                       topic, review);
        if (move.throttle > 0 && !reverts)
            review.warnOfRevert(Review::tr("Strimzi's Topic Operator will remove the throttle of %1, because the "
                                           "KafkaTopic does not list it. The move then runs at full speed."),
                                topic, *review.topics());
    }
}

void reviewBrokerSettings(const topics::AlterConfig& change, Review& review) {
    QList<ConfigChange> changes = change.changes;
    changes.removeIf(isThrottleSetting);
    Draft* kafka = changes.isEmpty() ? nullptr : review.kafka();
    if (kafka == nullptr)
        return;
    const QString& name = review.cluster().name;
    const bool hasSecrets =
        changes.removeIf([&change](const ConfigChange& each) { return change.secrets.contains(each.name); }) > 0;
    const bool differs = editSettings(kafka->wanted, u"spec/kafka/config"_s, changes);
    if (!differs && !hasSecrets)
        return;
    review.warnOfRevert(Review::tr("Strimzi's Cluster Operator may revert broker settings that differ from the Kafka "
                                   "resource %1. A setting in that resource applies to all brokers, and may restart "
                                   "them."),
                        name, {.drafts = {{name, *kafka}}});
    if (!hasSecrets)
        review.markOffered();
}

} // namespace

void reviewTopics(const operations::Change& step, Review& review) {
    if (const auto* creation = step.as<topics::CreateTopic>())
        reviewCreation(creation->topic, review);
    if (const auto* partitions = step.as<topics::AddPartitions>())
        reviewPartitions(*partitions, review);
    if (const auto* deletion = step.as<topics::DeleteTopic>())
        reviewDeletion(deletion->topic, review);
    if (const auto* move = step.as<maintenance::MovePartitions>())
        reviewMove(*move, review);
    if (const auto* settings = step.as<topics::AlterConfig>()) {
        if (settings->resource.kind == client::ResourceKind::Topic)
            reviewTopicSettings(settings->resource.name, settings->changes, review);
        else if (settings->resource.kind == client::ResourceKind::Broker)
            reviewBrokerSettings(*settings, review);
    }
    if (const auto* reset = step.as<applications::ResetApplication>())
        for (const auto& topic : reset->deleted)
            if (managedTopic(topic, review) != nullptr)
                review.warnOfRevert(Review::tr("Strimzi's Topic Operator will create %1 again, without messages."),
                                    topic, *review.topics());
}

} // namespace models::kubernetes::guard
