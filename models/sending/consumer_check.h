#pragma once
// Compares the messages of a send, a replay or an import with what the target's consumers expect: the schemas that
// their IDs name, and the partition of each key. The broker accepts a mismatch silently, so only a plan can report it.
//
//     Transfer transfer{.target = config, .topic = "payments", .partitionCount = 6};
//     transfer.messages.add(record);
//     const auto findings = checkConsumers(transfer);

#include "models/client/client_config.h"
#include "models/client/kafka_types.h"
#include "models/sending/finding.h"
#include "models/sending/schema_choice.h"
#include "models/serdes/framing.h"

#include <QSet>
#include <map>

namespace models::sending {

/// How the keys, or the values, of some messages name their schemas.
struct SchemaUse {
    static constexpr std::size_t kIdsMax = 20;
    struct Example {
        client::Record record;
        bool mayBeNumber = false; ///< a 64-bit number starts with the same bytes as a schema ID
    };
    qint64 withId = 0;
    qint64 withoutId = 0;                         ///< null and empty ones are not counted
    std::map<serdes::SchemaId, Example> examples; ///< the first message with each ID
    bool hasMoreIds = false;                      ///< than kIdsMax
    /// Whether most of them name a schema. Other binary data starts like an ID only by chance.
    [[nodiscard]] bool mostlyNamesSchemas() const;
};

/// What the checks need to know about some messages. Its size does not depend on their number.
struct MessageSummary {
    qint64 count = 0;
    qint64 keyed = 0;
    SchemaUse keys, values;
    void add(const client::Record& record);
};

/// Some keys of a topic, and the partitions that they were found in.
struct KeySample {
    int partitionCount = 0;
    QSet<std::pair<QByteArray, int>> keys = {};
    void add(const client::Record& record);
};

struct Transfer {
    enum class Origin { Form, File, SameCluster, OtherCluster };

    client::ClientConfig target = {};
    QString topic = {};
    int partitionCount = 0;
    bool byKey = true; ///< the producer's partitioner places at least some of the messages
    MessageSummary messages = {};
    bool isSample = false; ///< `messages` covers only some of what will be sent

    Origin origin = Origin::Form;
    std::optional<QByteArray> key = {}; ///< of the single message of a form
    client::ClientConfig source = {};   ///< this and the rest are set when the messages come from a topic
    QString sourceTopic = {};
    KeySample sourceKeys = {};
    /// With Check, an ID that means another schema on the target is a blocker. With Copy, IDs are not looked at.
    SchemaIds schemaIds = SchemaIds::Keep;
};

/// What the newest messages of the target are like, or why that is unknown.
struct TargetSample {
    Result<MessageSummary> messages;
    Result<KeySample> keys;
};
/// It blocks.
TargetSample sampleTarget(const client::ClientConfig& config, const QString& topic, int partitionCount);

/// Reads the target's newest messages and asks the schema registries, so only workers call it. It returns a warning for
/// each mismatch, and says which checks it could not make. Only `schemaIds` can make it return a blocker.
QList<Finding> checkConsumers(const Transfer& transfer);
/// The same for a target that was sampled already.
QList<Finding> checkConsumers(const Transfer& transfer, const TargetSample& target);

/// The part of checkConsumers that is about schemas. `newest` is what the target holds now, or why that is unknown.
QList<Finding> checkSchemas(const Transfer& transfer, const Result<MessageSummary>& newest);

/// The part that is about partitions. It is pure.
QList<Finding> checkPartitioner(const Transfer& transfer, const Result<KeySample>& targetKeys);

} // namespace models::sending
