#pragma once
// What both clusters say before anything is sent, and what follows from it. `prepareReplay` blocks (a worker); `judge`
// is pure.

#include "models/client/kafka_types.h"
#include "models/deadletters/letter_plan.h"
#include "models/masking/suggestions.h"
#include "models/providers/provider_admin_types.h"
#include "models/replay/file_source.h"
#include "models/replay/letters/resend_plan.h"
#include "models/replay/order.h"
#include "models/replay/replay_store.h"
#include "models/replay/schema_copy.h"
#include "models/sending/finding.h"
#include "models/sending/message_summary.h"
#include "models/sending/partitioner_detection.h"
#include "models/wire/packing.h"

#include <QMap>
#include <optional>

namespace models::sending {
class Admission;
}

namespace models::replay {

struct SourceFacts {
    QString clusterId;
    int partitions = 0;
    qint64 messageBytesMax = -1; ///< the topic's max.message.bytes; -1 = not known
    sending::MessageSummary sample; ///< Of the messages as they will be sent.
    FileFacts file; ///< of an order with a file; its sample is then of all messages
    QMap<QString, QString> configs = {}; ///< The topic's settings. Empty if they may not be read.
    wire::Packing packing = {};          ///< Of the sampled batches.
};

struct TargetFacts {
    QString clusterId;
    bool exists = false;
    int partitions = 0;
    int withoutLeader = 0; ///< partitions that cannot be written to now
    int brokers = 0;
    QMap<QString, QString> configs; ///< of the topic; empty = may not be asked
    std::optional<bool> transactions; ///< none = could not be found out
    int transactionReplicas = -1;     ///< replicas that the topic of its transactions will have; -1 = it is there, or not known
    /// Its first transaction waits for brokers that are not there.
    [[nodiscard]] bool transactionsMustWait() const { return transactionReplicas > brokers; }
    QString topicId = {};             ///< Empty if the brokers do not report it.
    providers::TopicRules rules = {}; ///< What the cluster's provider allows, if the topic is to be created.
    bool isEmpty = false;             ///< The topic is known to hold no message.
    bool deniesTransactions = false;  ///< The login may not use the transactional ID.
};

using sending::Finding;
using sending::HarmKind;

/// A sampled message in which something is masked.
struct MaskExample {
    struct Values {
        QString before; ///< The original. Show it only after that was audited, and never store it.
        QString after;  ///< Empty if the field is removed.
    };
    int partition = 0;
    qint64 offset = 0;
    QMap<QString, Values> fields; ///< By the field of the rule.
};

struct MaskingFacts {
    qint64 sampled = 0;
    QMap<QString, qint64> hits; ///< By the field of each rule: the sampled messages that have it.
    QList<MaskExample> examples;
    QList<masking::Suggestion> suggestions;
    QList<masking::Rule> inherited; ///< The target topic gets these rules before it gets the originals.
    bool revealsSecrets = false;    ///< Kafka Connect's secrets go where Samsa does not hide them.
};

/// What a sample of the source topic will become.
struct SampledMessages {
    struct OfTarget {
        sending::MessageSummary summary;
        QList<client::Record> records; ///< The first few megabytes, with the partition that each may ask for.
    };
    QMap<QString, OfTarget> byTarget;
    sending::KeySample keys; ///< As the source has them.
    bool isComplete = false; ///< The sample has every message.
};

struct EditPreview;
struct PlanMemory;

/// A replay that can be begun or gone on with.
struct Prepared {
    Order order; ///< with ranges
    SourceFacts source;
    TargetFacts target;
    bool transactional = false;
    std::optional<StoredReplay> earlier; ///< the same request, not finished: goes on from there
    QMap<int, qint64> positions;         ///< next offset by partition
    std::optional<qint64> messagesLeft;  ///< Set if planning read every message that is left.
    std::optional<qint64> duplicates;    ///< How many messages `options.distinct` leaves out, if the plan has read all.
    QList<Range> heldBack;               ///< What is left of the ranges behind an open transaction.
    QList<Finding> findings;
    std::shared_ptr<const EditPreview> editPreview; ///< what the edits come to (edit_preview.h); null: there are none
    std::optional<qint64> messagesGuess;            ///< Set if planning filtered only the first messages.
    bool withinCluster = false;
    std::optional<client::NewTopic> newTopic; ///< The run creates it, and `target` describes it as it will be.
    sending::PartitionerChoice partitioner;
    SampledMessages sampled;
    QList<std::shared_ptr<const sending::Admission>> admissions; ///< admitPart() sets them.
    SchemaCopyPlan schemas;
    MaskingFacts masking;
    bool hasSchemaIds = false;            ///< Sampled messages name schemas.
    std::optional<ResendPlan> resend;     ///< It is set if the run sends dead letters again.
    QMap<QString, TargetFacts> originals; ///< The topics that dead letters go back to.
    deadletters::LetterPlan letters;      ///< Of dead letters that go back: which are sent, and which are not.

    [[nodiscard]] bool done() const {
        return earlier && earlier->state == ReplayState::Done;
    } ///< one with a name: there is nothing left to do
    [[nodiscard]] bool blocked() const;
    [[nodiscard]] bool goesBack() const; ///< Whether these are dead letters that go to the topics where they failed.
    [[nodiscard]] QStringList targetTopics() const;
    [[nodiscard]] qint64 offsetsLeft() const;
    /// Sentences about messages that it was asked for and will never send.
    [[nodiscard]] QStringList leftOut() const;
    [[nodiscard]] qint64 bytesGuess() const; ///< of what is left; -1 = nothing was seen
};

/// How many messages a plan sends.
struct PlannedCount {
    qint64 messages = 0; ///< Exact, or else an upper bound.
    bool isExact = true;
    std::optional<qint64> guess = {}; ///< From the first messages, if a filter was not applied to all.
    qint64 bytes = 0;                 ///< An estimate, or -1.
};
PlannedCount countOf(const QList<Prepared>& parts);

/// Asks both clusters and reads a few messages. With an id, or when the same request was begun earlier, it goes on with that one.
Result<Prepared> prepareReplay(const Order& order, ReplayStore& store, ReplayControl& control,
                               PlanMemory* kept = nullptr);

/// Checks the replay as a whole. models/sending checks its messages.
QList<Finding> judge(const Order& order, const SourceFacts& source, const TargetFacts& target, bool transactional);

/// "r-" and 8 hexadecimal digits.
QString newReplayId();

} // namespace models::replay
