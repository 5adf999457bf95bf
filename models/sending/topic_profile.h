#pragma once
// The topic that messages go to: its limits, and what its producers use, so that new messages can be written like
// theirs. The functions that take a ClientConfig ask the brokers and the schema registry, so only workers call them.

#include "models/client/admin_types.h"
#include "models/client/client_config.h"
#include "models/sending/finding.h"
#include "models/sending/message_summary.h"
#include "models/sending/partitioner_detection.h"
#include "models/sending/schema_choice.h"

#include <memory>

namespace models::serdes {
class Encoder;
}

namespace models::sending {

struct EventType {
    QString subject = {};
    QString message = {}; ///< The Protobuf message type; empty for other schemas.
    bool operator==(const EventType&) const = default;
};

/// What the keys, or the values, of a topic use.
struct PartProfile {
    /// TOPIC-value or TOPIC-key, or else the subject of the newest messages' schema. Empty if there is none.
    QString subject = {};
    QString message = {};             ///< The Protobuf message type of the newest messages.
    QList<EventType> eventTypes = {}; ///< Those of the newest messages, sorted, if they have more than one.
    serdes::IdPlacement placement = serdes::IdPlacement::Prefix;
    bool isPlacementSeen = false; ///< Whether the newest messages show `placement`, or it is only the default.
};

/// What the newest messages of a topic are like.
struct TargetSample {
    MessageSummary messages = {};
    KeySample keys = {};
    QMap<int, qint64> newestMs = {}; ///< The latest timestamp in each partition that has a sampled message.
    std::optional<Error> error = {}; ///< If set, the topic could not be read.
};
TargetSample sampleTarget(const client::ClientConfig& config, const QString& topic, int partitionCount);

struct TopicProfile {
    QString topic = {};
    int partitionCount = 0;
    QMap<QString, QString> settings = {}; ///< Empty if the login is not allowed to read them.
    bool isNew = false;                   ///< It is created just before the messages are sent.
    TargetSample newest = {};

    // Only profileTopic() sets these. They are needed to encode messages, but not to check them.
    bool hasRegistry = false; ///< Whether the connection names a schema registry.
    PartProfile key = {}, value = {};
    std::optional<Error> registryError = {}; ///< If set, an empty subject means "unknown".

    [[nodiscard]] const PartProfile& part(bool ofKey) const { return ofKey ? key : value; }
    /// A setting, if it is known and a number.
    [[nodiscard]] std::optional<qint64> number(const QString& setting) const;
    [[nodiscard]] std::optional<qint64> messageBytesMax() const;
    [[nodiscard]] bool isCompacted() const;
    /// It is also true if the settings are unknown.
    [[nodiscard]] bool mayBeCompacted() const;
    /// These return a sentence, or nothing if the topic has no objection.
    [[nodiscard]] QString whyNeedsKeys() const;
    [[nodiscard]] QString whyLacksPartition(int partition) const;
};

/// For TopicProfile::settings.
QMap<QString, QString> settingsOf(const Result<QList<client::ConfigEntry>>& entries);

/// Fails only if the brokers do not answer or have no such topic. A topic that `mayBeNew` can be missing, and its
/// profile then has only the subjects.
Result<TopicProfile> profileTopic(const client::ClientConfig& config, const QString& topic, bool mayBeNew = false);

/// The names of all subjects, sorted. The list is empty if the connection has no registry.
Result<QStringList> listSubjects(const client::ClientConfig& config);

/// A schema that is ready to write with. Immutable; any thread.
struct LoadedSchema {
    SchemaChoice choice = {}; ///< With everything decided: subject, version number, message type and placement.
    int id = 0;
    QList<int> versions = {};     ///< All versions of the subject, oldest first.
    QStringList messages = {};    ///< Protobuf: the message types to choose from.
    QString language = {};        ///< "Avro", "Protobuf" or "JSON Schema"
    QList<Finding> findings = {}; ///< For the plan.
    /// If the choice has left several event types open, this sentence asks for one, and the newest one is loaded.
    QString question = {};
    std::shared_ptr<const serdes::Encoder> encoder = {};

    /// "Avro, schema ID 14"
    [[nodiscard]] QString title() const;
    /// "Avro, orders-value version 7, schema ID 14, ID before the data"
    [[nodiscard]] QString description() const;
};

/// Fetches the schema with its references. The profile supplies what `choice` leaves open.
Result<LoadedSchema> loadSchema(const client::ClientConfig& config, const TopicProfile& profile,
                                const SchemaChoice& choice, bool ofKey);

} // namespace models::sending
