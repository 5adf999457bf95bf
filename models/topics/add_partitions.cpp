#include "models/topics/add_partitions.h"

#include "models/base/format.h"
#include "models/changes/cluster_reads.h"
#include "models/operations/harm.h"
#include "models/providers/provider_admin.h"
#include "models/topics/text.h"
#include "models/topics/topic_contents.h"
#include "models/topics/topic_plans.h"
#include "models/wire/admin_client.h"

using namespace Qt::StringLiterals;

namespace models::topics {

operations::ChangeType AddPartitions::type() {
    return {{{u"AddPartitions"_s, Text::tr("Add partitions")}}, {.kafka = true}};
}

QJsonObject AddPartitions::toJson() const {
    return {{u"kind"_s, u"AddPartitions"_s}, {u"topic"_s, topic}, {u"total"_s, totalCount}};
}

Result<AddPartitions> AddPartitions::fromJson(const QJsonObject& json) {
    return AddPartitions{json[u"topic"].toString(), json[u"total"].toInt()};
}

QList<QStringList> AddPartitions::commands() const {
    return {{u"topic"_s, u"add-partitions"_s, topic, u"--total"_s, QString::number(totalCount)}};
}

Result<operations::Plan> AddPartitions::plan(operations::Context& context) const {
    const QString what = Text::tr("add partitions to %1").arg(topic);
    const auto state = TRY(findTopic(context, topic, what));
    const auto now = state.partitions.size();
    if (totalCount == now)
        return fail(ErrorCode::NothingToDo, what, Text::tr("it already has %1").arg(changes::partitionCount(now)));
    if (totalCount < now)
        return fail(ErrorCode::Invalid, what, Text::tr("the partition count is %1 and can only be increased").arg(now));
    auto& provider = providers::providerOf(context);
    if (const auto rules = TRY(provider.topicRules()); !rules.addsPartitions)
        return fail(ErrorCode::Unsupported, what,
                    Text::tr("%1 cannot add partitions to a topic; create a larger topic and copy the messages")
                        .arg(rules.provider));
    operations::Plan plan;
    plan.title = Text::tr("Add partitions to %1").arg(topic);
    plan.action = Text::tr("Add partitions");
    plan.doneText = Text::tr("Added %1 to %2").arg(changes::partitionCount(totalCount - now), topic);
    plan.headline = Text::tr("%1 will have %2. The number cannot be reduced later.")
                        .arg(topic, changes::partitionCount(totalCount));
    plan.result = {.page = u"partitions"_s, .name = topic, .text = Text::tr("Open partitions")};
    plan.target = plan.subject = topic;
    plan.lines.append({Text::tr("partitions"), format::count(now), format::count(totalCount)});
    plan.linesOmitTarget = true;
    plan.consequences.append(Text::tr("New messages may go to a different partition than older ones with the same "
                                      "key, so their order is no longer guaranteed."));
    if (topicSetting(context, topic, u"cleanup.policy"_s).value_or(QString()).contains(u"compact") &&
        contentsOf(context, state).messages().value > 0)
        plan.harms.append(
            {operations::HarmKind::WrongPartition,
             Text::tr("%1 is compacted. A key that moves keeps its old value in the old partition, and no "
                      "tombstone will reach it. Copy the messages to a larger topic instead.")
                 .arg(topic)});
    plan.assumptions.append(changes::assumeSameTopic(state));
    plan.safety = operations::Safety::Disruptive;
    plan.undoText = Text::tr("Cannot be undone: partitions cannot be removed.");
    plan.expectation = operations::fingerprint({u"partitions"_s, topic, QString::number(now)});
    plan.command = context.kafkaCommand(
        "kafka-topics.sh", u"--alter %1 --partitions %2"_s.arg(topicOption(topic), QString::number(totalCount)));
    TRY(provider.describe(providers::Area::Topics, plan));
    return plan;
}

Result<QString> AddPartitions::apply(const client::ApprovedPlan& approved, operations::Context& context) const {
    auto* admin = TRY(context.backend<wire::AdminClient>());
    TRY(admin->createPartitions(approved, topic, totalCount));
    return QString();
}

Result<operations::Verified> AddPartitions::verify(const operations::Plan&, operations::Context& context) const {
    const auto metadata = TRY(changes::metadataOf(context));
    const auto* state = changes::topicIn(metadata, topic);
    const auto count = state == nullptr ? 0 : state->partitions.size();
    return operations::Verified{Text::tr("%1 has %2").arg(topic, changes::partitionCount(count)), count == totalCount};
}

void declareAddPartitions(operations::Registry& registry) {
    registry.addChange<AddPartitions>();
    registry.add(
        {.id = u"topic add-partitions"_s,
         .title = Text::tr("Add partitions to a topic"),
         .parameters = {topicParameter(Text::tr("The topic.")),
                        {.name = u"total"_s,
                         .type = operations::Parameter::Type::Integer,
                         .help = Text::tr("The number of partitions that the topic will have afterwards."),
                         .required = true}},
         .examples = {{u"orders"_s, u"--total"_s, u"6"_s}},
         .change = [](const operations::Arguments& arguments, operations::Context&) -> Result<operations::Change> {
             return AddPartitions{arguments.text(u"topic"_s), arguments.integer(u"total"_s)};
         }});
}

} // namespace models::topics
