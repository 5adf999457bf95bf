#include "models/applications/application_tables.h"

#include "models/applications/text.h"
#include "models/groups/group_table_model.h"
#include "models/operations/answer.h"

namespace models::applications {

using namespace Qt::StringLiterals;

namespace {

PlainCell groupStateCell(const session::Group* group) {
    if (group == nullptr)
        return {.text = Text::tr("no group visible"), .state = CellState::Quiet, .json = QJsonValue()};
    return {.text = groups::stateText(*group), .json = group->state};
}

} // namespace

PlainTable applicationTable(const QList<Application>& applications, const session::GroupsSnapshot& groups) {
    PlainTable table{{{u"application"_s, Text::tr("Application")},
                      {u"kind"_s, Text::tr("Kind")},
                      {u"state"_s, Text::tr("Group state")},
                      {u"lag"_s, Text::tr("Lag"), true},
                      {u"inputs"_s, Text::tr("Reads")},
                      {u"outputs"_s, Text::tr("Writes")},
                      {u"internalTopics"_s, Text::tr("Internal topics"), true},
                      {u"transactionalIds"_s, Text::tr("Transactional IDs"), true}}};
    QHash<QString, const session::Group*> byId;
    for (const auto& group : groups.groups)
        byId.insert(group.id, &group);
    for (const auto& each : applications) {
        const auto* group = each.group.isEmpty() ? nullptr : byId.value(each.group);
        table.rows.append(
            {each.id,
             {{each.id},
              {.text = kindName(each.kind), .json = each.kind == Kind::Streams ? u"streams"_s : u"flink"_s},
              groupStateCell(group),
              operations::figureCell(group != nullptr
                                         ? group->lagFigure()
                                         : Figure{-1, Certainty::unknown(Text::tr("no group is visible"))}),
              group != nullptr ? operations::listCell(each.inputs) : operations::nullCell(),
              each.outputs.isEmpty() ? operations::nullCell() : operations::listCell(each.outputs),
              countCell(each.internalTopics.size()),
              countCell(each.transactionalIds.size())}});
    }
    return table;
}

PlainTable topicTable(const Application& application, const session::TopicsSnapshot& topics) {
    PlainTable table{{{u"topic"_s, Text::tr("Topic")},
                      {u"role"_s, Text::tr("Role")},
                      {u"doubt"_s, Text::tr("Uncertain because"), false,
                       Text::tr("A reset leaves such a topic alone unless you include it")},
                      {u"partitions"_s, Text::tr("Partitions"), true},
                      {u"messages"_s, Text::tr("Messages"), true}}};
    const auto add = [&](const QString& name, const QString& code, const QString& role, const QString& doubt = {}) {
        if (const auto* topic = topics.find(name))
            table.rows.append(
                {code + u' ' + name,
                 {{.text = name,
                   .doubt = doubt.isEmpty()
                                ? QString()
                                : Text::tr("It may not belong to this application, because %1.").arg(doubt)},
                  {.text = role, .json = code},
                  doubt.isEmpty() ? PlainCell{.text = {}, .json = QJsonValue()} : PlainCell{doubt},
                  countCell(topic->partitions.isEmpty() ? -1 : topic->partitions.size()),
                  operations::figureCell({topic->messages, topic->messageCertainty})}});
    };
    for (const auto& name : application.inputs)
        add(name, u"input"_s, Text::tr("input"));
    for (const auto& topic : application.internalTopics)
        add(topic.name,
            topic.role == InternalTopic::Role::Changelog     ? u"changelog"_s
            : topic.role == InternalTopic::Role::Repartition ? u"repartition"_s
                                                             : u"foreign-key-join"_s,
            roleText(topic.role), topic.doubt);
    for (const auto& name : application.outputs)
        add(name, u"output"_s, Text::tr("output"));
    return table;
}

QString roleText(InternalTopic::Role role) {
    return role == InternalTopic::Role::Changelog     ? Text::tr("changelog")
           : role == InternalTopic::Role::Repartition ? Text::tr("repartition")
                                                      : Text::tr("foreign-key join");
}

QString limitsNote() {
    return Text::tr(
        "Flink jobs and output topics are visible only with exactly-once delivery. Spark is never visible.");
}

} // namespace models::applications
