// `topic describe`

#include "models/changes/cluster_reads.h"
#include "models/topics/setting_arguments.h"
#include "models/topics/silent_brokers.h"
#include "models/topics/text.h"
#include "models/topics/tiered_storage.h"
#include "models/topics/topic_contents.h"
#include "models/topics/topic_plans.h"

using namespace Qt::StringLiterals;

namespace models::topics {
namespace {

operations::Section summarySection(const client::TopicState& topic, const TopicContents& contents,
                                   const QString& policy) {
    const PlainTable table{{{u"name"_s, Text::tr("Name")},
                            {u"id"_s, Text::tr("ID")},
                            {u"partitions"_s, Text::tr("Partitions"), true},
                            {u"messages"_s, Text::tr("Messages"), true},
                            {u"bytes"_s, Text::tr("Size"), true, Text::tr("Not counting replicas")},
                            {u"internal"_s, Text::tr("Internal")}},
                           {{topic.name,
                             {{topic.name},
                              topic.topicId.isEmpty() ? operations::nullCell() : PlainCell{topic.topicId},
                              countCell(topic.partitions.size()),
                              operations::figureCell(allowingForCompaction(contents.messages(), policy)),
                              operations::figureCell(contents.bytes(), operations::Unit::Bytes),
                              operations::flagCell(topic.internal)}}}};
    return {.id = u"topic"_s, .title = Text::tr("Topic"), .table = table, .isRecord = true};
}

operations::Section partitionsSection(const client::TopicState& topic, const TopicContents& contents,
                                      const QString& policy, const QList<int>& silent) {
    PlainTable table{{{u"partition"_s, Text::tr("Partition"), true},
                      {u"leader"_s, Text::tr("Leader"), true},
                      {u"replicas"_s, Text::tr("Replicas")},
                      {u"inSync"_s, Text::tr("In sync")},
                      {u"firstOffset"_s, Text::tr("First offset"), true},
                      {u"nextOffset"_s, Text::tr("Next offset"), true},
                      {u"messages"_s, Text::tr("Messages"), true},
                      {u"bytes"_s, Text::tr("Size"), true}}};
    for (const auto& state : topic.partitions) {
        const auto held = contents.partitions.value(state.partition);
        const Figure messages{held.messages(), held.error ? Certainty::unknown(held.error->why) : Certainty()};
        const bool confirmed = std::ranges::none_of(state.inSync, [&silent](int id) { return silent.contains(id); });
        table.rows.append({QString::number(state.partition),
                           {idCell(state.partition),
                            state.leader < 0 ? PlainCell{Text::tr("none"), -1, CellState::Error} : idCell(state.leader),
                            operations::listCell(state.replicas),
                            confirmed ? operations::listCell(state.inSync) : operations::nullCell(),
                            countCell(held.first), countCell(held.end),
                            operations::figureCell(allowingForCompaction(messages, policy)), bytesCell(held.bytes)}});
    }
    return {.id = u"partitions"_s, .title = Text::tr("Partitions"), .table = table};
}

operations::Section readersSection(operations::Context& context, const QString& topic) {
    constexpr qsizetype kListedMax = 20; // groupsOf() stops there.
    operations::Section section{.id = u"groups"_s,
                                .title = Text::tr("Read by"),
                                .table = {{{u"group"_s, Text::tr("Group")}}},
                                .certainty = changes::groupVisibility(context)};
    for (const auto& group : changes::groupsOf(context, topic))
        section.table.rows.append({group, {{group}}});
    if (section.table.rows.size() >= kListedMax)
        section.certainty = Certainty::atLeast(Text::tr("only the first %1 groups are listed").arg(kListedMax));
    section.emptyText = section.certainty.isExact() ? Text::tr("No group has offsets in this topic.")
                                                    : Text::tr("No visible group has offsets in this topic.");
    return section;
}

Result<operations::Answer> describeTopic(const operations::Arguments& arguments, operations::Context& context) {
    const QString name = arguments.text(u"topic"_s);
    const auto topic = TRY(findTopic(context, name, Text::tr("describe topic %1").arg(name)));
    if (topic.error && topic.partitions.isEmpty())
        return std::unexpected(*topic.error);
    auto contents = contentsOf(context, topic);
    addSizes(context, topic, contents);

    const client::ConfigResource resource{client::ResourceKind::Topic, name};
    const auto entries = changes::settingsOf(context, resource);
    auto settings = settingsSection(resource, entries.value_or(QList<client::ConfigEntry>()), true);
    if (!entries) {
        settings.certainty = Certainty::unknown(entries.error().why);
        settings.emptyText = Text::tr("The settings could not be read.");
    }
    const QString policy = entries ? topicSetting(context, name, u"cleanup.policy"_s).value_or(QString()) : QString();
    auto* admin = TRY(context.backend<wire::AdminClient>());
    const auto silent = silentBrokers(*admin, TRY(changes::metadataOf(context)));
    operations::Answer answer{{summarySection(topic, contents, policy),
                               partitionsSection(topic, contents, policy, silent), settings,
                               readersSection(context, name)}};
    if (entries && isTiered(*entries)) {
        for (auto& section : answer.sections)
            for (auto& column : section.table.columns)
                if (column.id == u"bytes")
                    column.title = Text::tr("Local size");
        answer.sections.insert(2, TRY(tiersSection(context, topic, contents)));
    }
    for (const int id : silent)
        answer.notes.append(
            Text::tr("Broker %1 does not answer, so it is unknown whether it leads or is in sync.").arg(id));
    if (const QString why = contents.whyUncounted(); !why.isEmpty()) {
        answer.notes.append(Text::tr("Some offsets are unknown because %1.").arg(why));
        answer.ok = false;
    }
    return answer;
}

} // namespace

void declareDescribeTopic(operations::Registry& registry) {
    registry.add(
        {.id = u"topic describe"_s,
         .title = Text::tr("Show a topic's partitions, settings and readers"),
         .description = Text::tr("The settings that were set on the topic come first. Sizes count one replica."),
         .parameters = {topicParameter(Text::tr("The topic."))},
         .examples = {{u"orders"_s}},
         .query = describeTopic});
}

} // namespace models::topics
