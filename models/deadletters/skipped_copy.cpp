#include "models/deadletters/skipped_copy.h"

#include "models/base/failure_names.h"
#include "models/base/format.h"
#include "models/base/refusal.h"
#include "models/changes/cluster_reads.h"
#include "models/deadletters/dead_letter.h"
#include "models/masking/saved_masks.h"
#include "models/messages/partition_sample.h"
#include "models/sending/sender.h"
#include "models/topics/create_topic.h"

#include <QCoreApplication>
#include <QDateTime>

namespace models::deadletters {

using namespace Qt::StringLiterals;

namespace {

struct CopyText {
    Q_DECLARE_TR_FUNCTIONS(SkipMessage)
};

constexpr qint64 kLettersSearched = 5000;
/// Room for the headers of the failure and the batch, and the smallest default limit of brokers and clients.
constexpr qint64 kLetterOverheadBytes = 4096, kDefaultMessageBytesMax = 1'000'000;

qint64 letterBytes(const client::Record& message) {
    return message.sizeBytes() + kLetterOverheadBytes;
}

/// Each message has one possible partition, so that an earlier copy is cheap to find.
int letterPartition(const SkipMessage& skip, const client::TopicState& topic) {
    return skip.partition.partition % std::max(1, static_cast<int>(topic.partitions.size()));
}

QString letterPlace(const SkipMessage& skip, int partition, qint64 offset) {
    return CopyText::tr("partition %1 of %2, at offset %3")
        .arg(QString::number(partition), skip.deadLetterTopic, format::count(offset));
}

struct EarlierCopy {
    qint64 offset = -1;
    bool isCertain = true; ///< False if older letters were not searched.
};

Result<EarlierCopy> findEarlierCopy(const SkipMessage& skip, const client::Record& message, int partition,
                                    const operations::Context& context) {
    auto sample = TRY(messages::PartitionSample::open(context.cluster().config, skip.deadLetterTopic, partition));
    const auto letters = TRY(sample.before(sample.end(), kLettersSearched));
    for (const auto& record : letters) {
        const auto letter = deadLetterOf(record.headers);
        if (letter && letter->topic == skip.partition.topic && letter->partition == skip.partition.partition &&
            letter->offset == message.offset && letter->group == skip.group && record.key == message.key &&
            record.value == message.value)
            return EarlierCopy{record.offset};
    }
    return EarlierCopy{-1, sample.begin() == sample.end() ||
                               (!letters.isEmpty() && letters.first().offset == sample.begin())};
}

topics::CreateTopic letterTopicFor(const SkipMessage& skip, const client::Record& message,
                                   const client::ClusterMetadata& metadata) {
    client::NewTopic topic{skip.deadLetterTopic, 1, -1, {{u"cleanup.policy"_s, u"delete"_s}}};
    if (const auto* source = changes::topicIn(metadata, skip.partition.topic);
        source != nullptr && !source->partitions.isEmpty())
        topic.replicationFactor =
            static_cast<int>(std::min(source->partitions.first().replicas.size(), metadata.brokers.size()));
    if (letterBytes(message) > kDefaultMessageBytesMax)
        topic.configs.insert(u"max.message.bytes"_s, QString::number(letterBytes(message)));
    return {topic};
}

/// The topic that the message names if it is itself the copy of a skipped message. Its own copy loses that header.
QString earlierOriginOf(const client::Record& message) {
    const auto letter = deadLetterOf(message.headers);
    return letter && letter->source == DeadLetter::Source::Samsa ? letter->topic : QString();
}

/// The copy is not masked, because it has to be sent back as it was. Readers mask it by the topics that its headers
/// name, unless a rule of its own topic shows the field.
Result<void> checkMasksCover(const SkipMessage& skip, const client::Record& message, const operations::Context& context,
                             const QString& what) {
    const QString& source = skip.partition.topic;
    const auto masks = TRY(masking::masksForReading(context, source, false));
    if (!masks.problem.isEmpty())
        return fail(ErrorCode::Refused, what, CopyText::tr("the masking rules are unknown: %1").arg(masks.problem));
    if (masks.hidesConnectSecretsIn(source))
        return fail(ErrorCode::Refused, what,
                    CopyText::tr("%1 holds secrets of Kafka Connect, so skip the message without a copy").arg(source));
    const auto ofSource = masks.rulesFor(source), ofTarget = masks.rulesFor(skip.deadLetterTopic);
    const auto isCovered = [&](const masking::Rule& rule) {
        const bool hasOwnRule = std::ranges::count(ofTarget, rule.field, &masking::Rule::field) > 0;
        return rule.method == masking::Method::Show ||
               std::ranges::any_of(hasOwnRule ? ofTarget : ofSource, [&rule](const masking::Rule& other) {
                   return other.field == rule.field && other.method != masking::Method::Show;
               });
    };
    for (const QString& topic : {source, earlierOriginOf(message)})
        if (!topic.isEmpty() && !std::ranges::all_of(masks.rulesFor(topic), isCovered))
            return fail(
                ErrorCode::Refused, what,
                CopyText::tr("the masking rules of %1 do not cover %2; choose a name such as %1.DLT, which they do")
                    .arg(topic, skip.deadLetterTopic));
    return {};
}

client::Record letterOf(const SkipMessage& skip, const client::Record& message) {
    return {.key = message.key,
            .value = message.value,
            .headers = headersOfSkipped(message, skip.partition.topic, skip.group)};
}

Result<sending::AdmissionPointer> admitLetter(const SkipMessage& skip, const client::Record& message,
                                              const client::ClusterMetadata& metadata, operations::Context& context,
                                              operations::Plan& plan) {
    const QString& name = skip.deadLetterTopic;
    sending::Transfer transfer{.config = context.cluster().config,
                               .target = {.topic = name, .partitionCount = 1},
                               .origin = sending::Transfer::Origin::SameCluster,
                               .source = {.topic = skip.partition.topic, .isWithinCluster = true},
                               .checksOnlyLimits = true};
    if (const auto* topic = changes::topicIn(metadata, name)) {
        transfer.target.partitionCount = static_cast<int>(topic->partitions.size());
        transfer.target.settings =
            sending::settingsOf(changes::settingsOf(context, {client::ResourceKind::Topic, name}));
    } else {
        const auto created = letterTopicFor(skip, message, metadata).topic;
        for (const auto& [setting, value] : created.configs.asKeyValueRange())
            transfer.target.settings.insert(setting, value);
    }
    transfer.messages.add(letterOf(skip, message));
    auto admission = TRY(sending::admit(context, std::move(transfer), plan));
    TRY(sending::addFindings(admission->findings(), CopyText::tr("copy the message to %1").arg(name), plan));
    return admission;
}

Result<void> planNewLetterTopic(const SkipMessage& skip, const client::Record& message, operations::Context& context,
                                operations::Plan& plan) {
    const auto creation = TRY(letterTopicFor(skip, message, TRY(changes::metadataOf(context))).plan(context));
    if (creation.subject != skip.deadLetterTopic)
        return fail(ErrorCode::Invalid, creation.title,
                    CopyText::tr("on this cluster, the topic has to be called %1").arg(creation.subject));
    plan.consequences.append(
        CopyText::tr("The topic %1 will be created, with the cluster's default retention.").arg(skip.deadLetterTopic));
    plan.servers += creation.servers;
    return {};
}

/// Returns whether the topic has the copy already.
Result<bool> planExistingLetterTopic(const SkipMessage& skip, const client::Record& message,
                                     const client::TopicState& topic, operations::Context& context,
                                     operations::Plan& plan) {
    plan.assumptions.append(changes::assumeSameTopic(topic));
    const int partition = letterPartition(skip, topic);
    const auto earlier = findEarlierCopy(skip, message, partition, context);
    if (earlier && earlier->offset >= 0) {
        plan.consequences.append(CopyText::tr("A copy is already in %1, so the message is not copied again.")
                                     .arg(letterPlace(skip, partition, earlier->offset)));
        return true;
    }
    if (!earlier)
        plan.warnings.append(CopyText::tr("If the message was copied before, it will be in %1 twice. Samsa could not "
                                          "check that: %2")
                                 .arg(topic.name, earlier.error().why));
    else if (!earlier->isCertain)
        plan.details.append(
            CopyText::tr("Samsa searched only the newest messages of %1 for an earlier copy.").arg(topic.name));
    return false;
}

/// Returns the letter's offset, if the broker has reported it.
Result<qint64> writeSkippedLetter(sending::Sender& sender, const QString& topic, client::Record letter, int partition) {
    if (letter.timestampMs <= 0)
        letter.timestampMs = QDateTime::currentMSecsSinceEpoch();
    const auto write = [&](bool idempotent) -> Result<qint64> {
        TRY(sender.open({.topic = topic, .transactionalId = {}, .idempotent = idempotent, .reportsArrivals = true}));
        TRY(sender.send(letter, partition, {}, {}));
        TRY(sender.commit({}, {}, std::chrono::seconds(30)));
        return sender.arrivals().value({topic, partition}).first;
    };
    const auto offset = write(true);
    return !offset && client::mayNotBeIdempotent(offset.error()) ? write(false) : offset;
}

} // namespace

Result<void> planSkippedCopy(const SkipMessage& skip, const client::Record& message, operations::Context& context,
                             operations::Plan& plan) {
    const QString& name = skip.deadLetterTopic;
    const QString what = CopyText::tr("copy the message to %1").arg(name);
    if (name == skip.partition.topic)
        return fail(
            ErrorCode::Invalid, what,
            CopyText::tr("the group would get stuck on the copy; choose another topic, such as %1.DLT").arg(name));
    if (name.startsWith(u'_'))
        return fail(ErrorCode::Invalid, what,
                    CopyText::tr("names that begin with an underscore are for internal topics; choose another topic"));
    TRY(checkMasksCover(skip, message, context, what));
    const auto metadata = TRY(changes::metadataOf(context));
    bool isThere = false;
    if (const auto* topic = changes::topicIn(metadata, name))
        isThere = TRY(planExistingLetterTopic(skip, message, *topic, context, plan));
    else
        TRY(planNewLetterTopic(skip, message, context, plan));
    if (!isThere) {
        TRY(admitLetter(skip, message, metadata, context, plan));
        plan.lines.append({CopyText::tr("copy in"), {}, name});
        plan.consequences.prepend(
            CopyText::tr("The message is copied to %1 first, so that it can be sent again later.").arg(name));
        if (!isNamedForDeadLetters(name))
            plan.warnings.append(
                CopyText::tr("%1 is not named like a dead-letter topic, and its consumers will get the copy.")
                    .arg(name));
        plan.hasSteps = true;
    }
    plan.undoIsPartial = true;
    plan.undoText += u' ' + CopyText::tr("The copy stays in %1.").arg(name);
    return {};
}

Result<QString> makeSkippedCopy(const SkipMessage& skip, const client::Record& message,
                                const client::ApprovedPlan& approved, operations::Context& context) {
    const auto metadata = TRY(changes::metadataOf(context));
    int partition = 0;
    if (const auto* topic = changes::topicIn(metadata, skip.deadLetterTopic)) {
        partition = letterPartition(skip, *topic);
        const auto earlier = findEarlierCopy(skip, message, partition, context);
        if (earlier && earlier->offset >= 0)
            return letterPlace(skip, partition, earlier->offset);
        if (!earlier && earlier.error().code != ErrorCode::NotAuthorized) // The plan has warned of that one.
            return std::unexpected(earlier.error());
    } else {
        const auto creation = TRY(letterTopicFor(skip, message, metadata).plan(context));
        TRY(asStep(true, creation.change->apply(approved, context)));
    }
    const bool isFirst = changes::topicIn(metadata, skip.deadLetterTopic) != nullptr;
    operations::Plan again; // The admission cannot be stored with the change, so it is made a second time.
    const auto admission = TRY(asStep(isFirst, admitLetter(skip, message, metadata, context, again)));
    sending::Sender sender(approved, context, {admission});
    const auto sent = writeSkippedLetter(sender, skip.deadLetterTopic, letterOf(skip, message), partition);
    // Other refusals, such as too few replicas, can come after the message was stored.
    const qint64 offset = TRY(asStep(isFirst && !sent && sent.error().code == ErrorCode::NotAuthorized, sent));
    return letterPlace(skip, partition, offset);
}

} // namespace models::deadletters
