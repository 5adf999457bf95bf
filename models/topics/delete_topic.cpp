#include "models/topics/delete_topic.h"

#include "models/changes/batch_change.h"
#include "models/changes/cluster_reads.h"
#include "models/providers/provider_admin.h"
#include "models/topics/text.h"
#include "models/topics/topic_contents.h"
#include "models/topics/topic_plans.h"
#include "models/wire/admin_client.h"
#include <QDateTime>

using namespace Qt::StringLiterals;

namespace models::topics {
namespace {

void describeDeletedMessages(const QString& topic, const TopicContents& contents, operations::Plan& plan) {
    const Figure messages = contents.messages();
    auto assumption = changes::assumeMessageCount(topic, std::max<qint64>(0, messages.value));
    if (!messages.certainty.isExact()) {
        plan.losses.append(
            messages.value > 0
                ? Text::tr("All its messages will be permanently deleted. Only %1 could be counted, because %2.")
                      .arg(messagesText(messages.value), messages.certainty.reason)
                : Text::tr("All its messages will be permanently deleted. They could not be counted, because %1.")
                      .arg(messages.certainty.reason));
        // The key stays, so that a plan that counted the messages is not applied once they cannot be counted.
        assumption = {assumption.key, u"unknown"_s, Text::tr("The number of messages in %1 is unknown.").arg(topic),
                      Text::tr("the messages in %1 can be counted now").arg(topic)};
    } else if (messages.value > 0) {
        plan.losses.append(deletionSentence(messages.value));
        plan.consequences.append(Text::tr("Messages that arrive before you confirm are deleted, too."));
    } else {
        plan.consequences.append(Text::tr("It contains no messages."));
    }
    plan.assumptions.append(assumption);
}

/// Kafka does not list a topic's producers, so this looks for a message with a recent timestamp.
void warnOfWriters(operations::Context& context, const QString& topic, const TopicContents& contents,
                   operations::Plan& plan) {
    constexpr qint64 kRecentMs = 600'000;
    QList<client::OffsetQuery> queries;
    for (const auto& [id, partition] : contents.partitions.asKeyValueRange())
        if (partition.messages() > 0)
            queries.append({{topic, id}, client::OffsetAt::Timestamp, QDateTime::currentMSecsSinceEpoch() - kRecentMs});
    const auto admin = context.backend<wire::AdminClient>();
    if (queries.isEmpty() || !admin)
        return;
    const auto found = (*admin)->offsetsQuickly(queries).value_or(QList<client::OffsetResult>());
    if (std::ranges::any_of(found, [](const auto& each) { return !each.error && each.offset >= 0; }))
        plan.warnings.append(
            Text::tr("It has received messages in the last ten minutes, so a producer may still write to it."));
}

} // namespace

operations::ChangeType DeleteTopic::type() {
    return {{{u"DeleteTopic"_s, Text::tr("Delete topic")}}, {.kafka = true}};
}

QJsonObject DeleteTopic::toJson() const {
    return {{u"kind"_s, u"DeleteTopic"_s}, {u"topic"_s, topic}};
}

Result<DeleteTopic> DeleteTopic::fromJson(const QJsonObject& json) {
    return DeleteTopic{json[u"topic"].toString()};
}

QList<QStringList> DeleteTopic::commands() const {
    return {{u"topic"_s, u"delete"_s, topic}};
}

Result<operations::Plan> DeleteTopic::plan(operations::Context& context) const {
    const auto state = TRY(findTopic(context, topic, Text::tr("delete topic %1").arg(topic)));
    auto& provider = providers::providerOf(context);
    TRY(provider.reserve(context, topic, 0));
    startLookingForReaders(context);
    operations::Plan plan;
    plan.title = Text::tr("Delete topic %1").arg(topic);
    plan.titleOfMany = [](int count) { return Text::tr("Delete %n topic(s)", nullptr, count); };
    plan.action = Text::tr("Delete topic");
    plan.doneText = Text::tr("Deleted topic %1").arg(topic);
    plan.target = plan.subject = topic;
    plan.lines.append({topic, changes::sized(state), {}});
    plan.assumptions.append(changes::assumeSameTopic(state));
    const auto contents = contentsOf(context, state);
    describeDeletedMessages(topic, contents, plan);
    warnOfReaders(context, topic, plan);
    warnOfWriters(context, topic, contents, plan);
    warnOfRegistryTopic(topic, plan);
    if (state.internal)
        plan.warnings.append(Text::tr("Kafka itself keeps its state in this topic."));
    plan.safety = operations::Safety::Destructive;
    plan.undoText = Text::tr("Cannot be undone.");
    plan.expectation =
        operations::fingerprint({u"topic"_s, topic, QString::number(state.partitions.size()), state.topicId});
    plan.command = context.kafkaCommand("kafka-topics.sh", u"--delete "_s + topicOption(topic));
    TRY(provider.describe(providers::Area::Topics, plan));
    return plan;
}

Result<QString> DeleteTopic::apply(const client::ApprovedPlan& approved, operations::Context& context) const {
    auto* admin = TRY(context.backend<wire::AdminClient>());
    TRY(admin->deleteTopic(approved, topic));
    return QString();
}

Result<operations::Verified> DeleteTopic::verify(const operations::Plan&, operations::Context& context) const {
    const auto metadata = TRY(changes::metadataOf(context));
    const auto* state = changes::topicIn(metadata, topic);
    const bool gone = state == nullptr || state->partitions.isEmpty();
    return operations::Verified{(gone ? Text::tr("%1 is gone") : Text::tr("%1 is still listed")).arg(topic), gone};
}

void declareDeleteTopic(operations::Registry& registry) {
    registry.addChange<DeleteTopic>();
    registry.add(
        {.id = u"topic delete"_s,
         .title = Text::tr("Delete topics and their messages"),
         .parameters = {topicParameter(Text::tr("The topics to delete."), true)},
         .examples = {{u"payments"_s}, {u"test-1"_s, u"test-2"_s}},
         .change = [](const operations::Arguments& arguments, operations::Context&) -> Result<operations::Change> {
             auto names = arguments.texts(u"topic"_s);
             names.removeDuplicates();
             QList<operations::Change> all;
             for (const auto& name : std::as_const(names))
                 all.append(DeleteTopic{name});
             return changes::makeBatch(all);
         }});
}

} // namespace models::topics
