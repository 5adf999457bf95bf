#pragma once
// The ACLs that each kind of client needs. Producers and consumers get the same as from kafka-acls.sh. Pure.

#include "models/access/names.h"

namespace models::access {

enum class Preset {
    Producer,              ///< writes to the topic; may make it
    TransactionalProducer, ///< and has a transactional id
    Consumer,              ///< reads the topic as a member of the group
    Admin,                 ///< everything, everywhere
    Streams,               ///< A Kafka Streams application that reads the topic.
};

/// A name and how it is meant.
struct Pattern {
    QString name;
    client::AclPattern kind = client::AclPattern::Literal;
};

struct PresetRequest {
    Preset preset = Preset::Producer;
    QString principal;
    QString host = kWildcard;
    Pattern topic;
    Pattern group;           ///< of a consumer
    Pattern transactionalId; ///< of a transactional producer
    bool idempotentCluster = false; ///< brokers before Kafka 2.8 ask a producer for IdempotentWrite on the cluster
    QString applicationId;          ///< Of a Streams application.
    QList<Pattern> outputTopics;    ///< Those to which a Streams application writes.
};

QList<client::AclRule> rulesOf(const PresetRequest& wish);

} // namespace models::access
