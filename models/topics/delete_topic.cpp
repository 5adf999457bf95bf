#include "models/topics/delete_topic.h"

#include "models/base/format.h"
#include "models/changes/batch_change.h"
#include "models/changes/cluster_reads.h"
#include "models/changes/name_patterns.h"
#include "models/operations/harm.h"
#include "models/providers/provider_admin.h"
#include "models/topics/text.h"
#include "models/topics/topic_contents.h"
#include "models/topics/topic_plans.h"
#include "models/wire/admin_client.h"
#include <QDateTime>
#include <atomic>
#include <mutex>

using namespace Qt::StringLiterals;

namespace models::topics {
namespace {

/// Counts the messages of the topics that one plan deletes. The threads that plan a large batch share it.
class DeletedContents {
public:
    TopicContents of(operations::Context& context, const client::TopicState& topic) {
        if (++m_asked <= kOneByOneMax)
            return contentsOf(context, topic);
        std::call_once(m_read, [&] {
            const auto metadata = changes::metadataOf(context).value_or(client::ClusterMetadata());
            TopicList all;
            for (const auto& each : metadata.topics)
                all.append(&each);
            m_all = contentsOf(context, all);
        });
        return m_all.value(topic.name);
    }

private:
    /// Beyond so many topics, it is faster to ask about all of the cluster's at once.
    static constexpr int kOneByOneMax = 24;
    std::atomic<int> m_asked = 0;
    std::once_flag m_read;
    QHash<QString, TopicContents> m_all;
};

void describeDeletedMessages(const QString& topic, const TopicContents& contents, operations::Plan& plan) {
    const Figure messages = contents.messages();
    const auto addLine = [&plan](const QString& amount) {
        plan.lines.append({.what = Text::tr("Messages"), .before = amount, .after = {}, .isInCopy = true});
    };
    auto assumption = changes::assumeMessageCount(topic, std::max<qint64>(0, messages.value));
    if (!messages.certainty.isExact()) {
        const QString uncounted =
            messages.value > 0 ? Text::tr("Only %1 could be counted, because %2.")
                                     .arg(messagesText(messages.value), messages.certainty.reason)
                               : Text::tr("They could not be counted, because %1.").arg(messages.certainty.reason);
        plan.headline = Text::tr("The topic and all its messages will be permanently deleted.");
        plan.losses.append(Text::tr("All its messages will be permanently deleted.") + u' ' + uncounted);
        plan.lossesWithCopy.append(Text::tr("The topic and all its messages will be deleted.") + u' ' + uncounted);
        addLine(Text::tr("unknown"));
        // The key stays, so that a plan that counted the messages is not applied once they cannot be counted.
        assumption = {assumption.key, u"unknown"_s, Text::tr("The number of messages in %1 is unknown.").arg(topic),
                      Text::tr("the messages in %1 can be counted now").arg(topic)};
    } else if (messages.value > 0) {
        const QString amount = messagesText(messages.value);
        plan.headline = Text::tr("The topic and up to %1 will be permanently deleted.").arg(amount);
        plan.losses.append(plan.headline);
        plan.lossesWithCopy.append(Text::tr("The topic and up to %1 will be deleted.").arg(amount));
        plan.details.append(Text::tr("Messages that arrive before you confirm are deleted, too."));
        addLine(Text::tr("up to %1").arg(format::count(messages.value)));
    } else {
        plan.consequences.append(Text::tr("It contains no messages."));
        plan.headline = Text::tr("The topic will be permanently deleted.") + u' ' + plan.consequences.last();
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
    operations::Affected producers{operations::Affected::Kind::Producers, Text::tr("Producers"),
                                   Text::tr("No message has a timestamp in the last ten minutes.")};
    if (std::ranges::any_of(found, [](const auto& each) { return !each.error && each.offset >= 0; })) {
        producers.effect = Text::tr("They may still be writing: messages arrived in the last ten minutes.");
        producers.replaces =
            Text::tr("It has received messages in the last ten minutes, so a producer may still be writing to it.");
        producers.isHarmed = true;
        plan.warnings.append(producers.replaces);
    } else if (found.size() < queries.size() || !contents.messages().certainty.isExact() ||
               std::ranges::any_of(found, [](const auto& each) { return each.error.has_value(); })) {
        producers.effect = Text::tr("Samsa could not find out whether they are still writing to it.");
        producers.isHarmed = true;
    }
    plan.affected.append(producers);
}

Result<void> checkStillIdle(const QString& what, qint64 idleEnds, const TopicContents& contents, bool hasReaders) {
    if (!contents.messages().certainty.isExact())
        return fail(ErrorCode::Refused, what,
                    Text::tr("it may no longer be idle, because %1").arg(contents.messages().certainty.reason));
    qint64 ends = 0;
    for (const auto& partition : contents.partitions)
        ends += partition.end;
    if (ends != idleEnds)
        return fail(ErrorCode::Refused, what, Text::tr("it has been written since it was found to be idle"));
    if (hasReaders)
        return fail(ErrorCode::Refused, what, Text::tr("a group has begun to read it since it was found to be idle"));
    return {};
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
    plan.headlineOfMany = [](int count) {
        return Text::tr("%n topic(s) and their messages will be permanently deleted.", nullptr, count);
    };
    plan.action = Text::tr("Delete topic");
    plan.doneText = Text::tr("Deleted topic %1").arg(topic);
    plan.target = plan.subject = topic;
    plan.lines.append({topic, changes::sized(state), {}});
    plan.assumptions.append(changes::assumeSameTopic(state));
    const auto contents =
        context.once(u"topics/deleted-contents"_s, [] { return std::make_shared<DeletedContents>(); })
            ->of(context, state);
    describeDeletedMessages(topic, contents, plan);
    warnOfReaders(context, topic, plan);
    if (idleEnds)
        TRY(checkStillIdle(Text::tr("delete topic %1").arg(topic), *idleEnds, contents, !plan.affected.isEmpty()));
    if (const auto readers = static_cast<int>(plan.affected.size()); readers > 0)
        plan.lines.append({.what = Text::tr("Committed offsets"),
                           .before = readers >= kReadersListedMax ? Text::tr("at least %n group(s)", nullptr, readers)
                                                                  : Text::tr("%n group(s)", nullptr, readers),
                           .after = {},
                           .isInCopy = true});
    plan.linesOmitTarget = true;
    plan.details.append(Text::tr("ACLs and schemas that name the topic are not deleted."));
    warnOfWriters(context, topic, contents, plan);
    protectRegistryTopic(topic, plan);
    if (state.internal)
        plan.harms.append({operations::HarmKind::DataLoss,
                           Text::tr("Kafka keeps its own state in this topic, such as the offsets of all groups.")});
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
    registry.add({.id = u"topic delete"_s,
                  .title = Text::tr("Delete topics and their messages"),
                  .parameters = {topicParameter(Text::tr("The topics to delete, or patterns such as 'test-*'."), true)},
                  .examples = {{u"payments"_s}, {u"test-1"_s, u"test-2"_s}, {u"test-*"_s}},
                  .change = [](const operations::Arguments& arguments,
                               operations::Context& context) -> Result<operations::Change> {
                      const auto names = TRY(changes::topicsNamed(context, arguments.texts(u"topic"_s)));
                      QList<operations::Change> all;
                      for (const auto& name : names)
                          all.append(DeleteTopic{name});
                      return changes::makeBatch(all);
                  }});
}

} // namespace models::topics
