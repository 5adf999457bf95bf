// How a reset of offsets is written down: as JSON, and as the command `group reset`.
#include "models/base/moment.h"
#include "models/base/utc.h"
#include "models/changes/cluster_reads.h"
#include "models/groups/offset_plans.h"
#include "models/groups/offsets_file.h"
#include "models/groups/text.h"
#include "models/operations/operation.h"

#include <QDateTime>
#include <QJsonArray>
#include <QRegularExpression>

namespace models::groups {

using namespace Qt::StringLiterals;

namespace {

/// The options that choose the new position, in the order of ResetOffsets::To. JSON uses the same words.
const QStringList& positionOptions() {
    static const QStringList options{u"to-earliest"_s, u"to-latest"_s, u"to-time"_s,
                                     u"to-offset"_s,   u"shift-by"_s,  u"set"_s};
    return options;
}

std::unexpected<Error> badReset(const QString& why) {
    return fail(ErrorCode::Invalid, Text::tr("reset offsets"), why);
}

Result<QList<client::CommittedOffset>> parseTargets(const QStringList& texts) {
    static const QRegularExpression pattern(uR"(^([^:=]+):(\d{1,9})=(\d{1,18}|none)$)"_s);
    QList<client::CommittedOffset> targets;
    QSet<client::TopicPartition> named;
    for (const auto& text : texts) {
        const auto match = pattern.match(text);
        if (!match.hasMatch())
            return badReset(
                Text::tr("--set takes TOPIC:PARTITION=OFFSET, such as orders:0=42, but got '%1'").arg(text));
        client::CommittedOffset target;
        target.partition = {match.captured(1), match.captured(2).toInt()};
        target.offset = match.captured(3) == u"none" ? client::kUnknown : match.captured(3).toLongLong();
        if (named.contains(target.partition))
            return badReset(Text::tr("--set names %1 twice").arg(client::partitionName(target.partition)));
        named.insert(target.partition);
        targets.append(target);
    }
    return targets;
}

Result<void> addWholeTopic(const QString& name, operations::Context& context, ResetOffsets& change) {
    const auto metadata = TRY(changes::metadataOf(context));
    const auto* topic = changes::topicIn(metadata, name);
    if (topic == nullptr || topic->partitions.isEmpty())
        return fail(ErrorCode::NotFound, Text::tr("reset offsets"), Text::tr("there is no topic %1").arg(name));
    for (const auto& partition : topic->partitions)
        change.partitions.append({name, partition.partition});
    return {};
}

Result<void> selectPartitions(const QStringList& selectors, operations::Context& context, ResetOffsets& change) {
    if (selectors.size() == 1 && !selectors.first().isEmpty() && !selectors.first().contains(u':')) {
        change.topic = selectors.first();
        return {};
    }
    for (const auto& text : selectors) {
        const TopicSelector selector = TRY(parseTopicSelector(text));
        for (const int partition : selector.partitions)
            change.partitions.append({selector.topic, partition});
        if (selector.partitions.isEmpty())
            TRY(addWholeTopic(selector.topic, context, change));
    }
    return {};
}

/// The reset for --from-file or --from-group.
Result<operations::Change> makeCopy(const operations::Arguments& arguments, operations::Context& context) {
    ResetOffsets change{.group = arguments.text(u"group"_s),
                        .to = ResetOffsets::To::Given,
                        .share = arguments.flag(u"share"_s),
                        .isCopied = true};
    const QString source = arguments.text(u"from-group"_s);
    const QString file = TRY(arguments.fileText(u"from-file"_s));
    const auto offsets =
        TRY(arguments.has(u"from-file"_s) ? parseOffsetsFile(file, change.group) : currentOffsets(context, source));
    change.targets = TRY(selectedOffsets(offsets, arguments.texts(u"topic"_s)));
    if (!arguments.has(u"topic"_s))
        change.sourceGroup = source;
    return change;
}

Result<operations::Change> makeReset(const operations::Arguments& arguments, operations::Context& context) {
    using To = ResetOffsets::To;
    const QStringList all = positionOptions() + QStringList{u"from-file"_s, u"from-group"_s};
    QStringList given = all;
    given.removeIf([&](const QString& name) {
        const bool isFlag = name == u"to-earliest" || name == u"to-latest";
        return isFlag ? !arguments.flag(name) : !arguments.has(name);
    });
    if (given.size() != 1)
        return badReset(Text::tr("choose exactly one of %1").arg(u"--"_s + all.join(u", --"_s)));
    const QString option = given.first();
    if (!positionOptions().contains(option))
        return makeCopy(arguments, context);
    ResetOffsets change{arguments.text(u"group"_s), static_cast<To>(positionOptions().indexOf(option))};
    change.share = arguments.flag(u"share"_s);
    if (change.to == To::Given) {
        if (arguments.has(u"topic"_s))
            return badReset(Text::tr("--set names its own partitions, so leave out --topic"));
        QStringList texts;
        for (const auto& text : arguments.texts(option)) {
            ResetOffsets whole; // TOPIC=none stands for all partitions of the topic.
            if (text.endsWith(u"=none") && !text.contains(u':'))
                TRY(addWholeTopic(text.section(u'=', 0, -2), context, whole));
            else
                texts.append(text);
            for (const auto& partition : std::as_const(whole.partitions))
                texts.append(u"%1:%2=none"_s.arg(partition.topic).arg(partition.partition));
        }
        change.targets = TRY(parseTargets(texts));
    } else if (change.to == To::Time) {
        change.value = TRY(parseMoment(arguments.text(option)));
    } else if (change.to == To::Offset || change.to == To::Shift) {
        bool ok = false;
        change.value = arguments.text(option).toLongLong(&ok);
        if (!ok)
            return badReset(Text::tr("--%1 takes a whole number, but got '%2'").arg(option, arguments.text(option)));
        if (change.to == To::Offset && change.value < 0)
            return badReset(Text::tr("an offset cannot be negative; to go back, use --shift-by"));
    }
    TRY(selectPartitions(arguments.texts(u"topic"_s), context, change));
    return change;
}

} // namespace

operations::ChangeType ResetOffsets::type() {
    const QString title = Text::tr("Reset offsets");
    return {{{u"ResetOffsets"_s, title}, {u"ResetShareOffsets"_s, title}}, {.kafka = true}};
}

// Offsets are stored as text, because JSON's numbers end at 2^53.
QJsonObject ResetOffsets::toJson() const {
    QJsonArray offsets;
    for (const auto& target : targets)
        offsets.append(QJsonObject{{u"topic"_s, target.partition.topic},
                                   {u"partition"_s, target.partition.partition},
                                   {u"offset"_s, QString::number(target.offset)},
                                   {u"epoch"_s, target.leaderEpoch},
                                   {u"metadata"_s, target.metadata}});
    QJsonObject json{
        {u"kind"_s, share ? u"ResetShareOffsets"_s : u"ResetOffsets"_s}, {u"group"_s, group}, {u"offsets"_s, offsets}};
    if (isCopied)
        json.insert(u"copiedFrom"_s, sourceGroup);
    if (to == To::Given)
        return json;
    QJsonArray selected;
    for (const auto& partition : partitions)
        selected.append(QJsonArray{partition.topic, partition.partition});
    json.insert(u"to"_s, positionOptions().at(static_cast<int>(to)));
    json.insert(u"value"_s, QString::number(value));
    json.insert(u"topic"_s, topic);
    json.insert(u"partitions"_s, selected);
    return json;
}

Result<ResetOffsets> ResetOffsets::fromJson(const QJsonObject& json) {
    const auto position = positionOptions().indexOf(json[u"to"].toString(u"set"_s));
    ResetOffsets change{json[u"group"].toString(), To::Given, json[u"value"].toString().toLongLong(),
                        json[u"topic"].toString()};
    change.share = json[u"kind"].toString() == u"ResetShareOffsets";
    change.isCopied = json.contains(u"copiedFrom");
    change.sourceGroup = json[u"copiedFrom"].toString();
    for (const QJsonValue each : json[u"partitions"].toArray())
        change.partitions.append({each[0].toString(), each[1].toInt()});
    bool readable = position >= 0;
    for (const QJsonValue each : json[u"offsets"].toArray()) {
        bool ok = false;
        change.targets.append({{each[u"topic"].toString(), each[u"partition"].toInt()},
                               each[u"offset"].toString().toLongLong(&ok),
                               each[u"epoch"].toInt(),
                               each[u"metadata"].toString(),
                               std::nullopt});
        readable = readable && ok;
    }
    if (readable)
        change.to = static_cast<To>(position);
    if (!readable || (change.to == To::Given && change.targets.isEmpty()))
        return fail(ErrorCode::Corrupt, Text::tr("reset offsets"), Text::tr("the stored offsets cannot be read"));
    return change;
}

QList<QStringList> ResetOffsets::commands() const {
    QStringList words{u"group"_s, u"reset"_s, group};
    const QString option = u"--"_s + positionOptions().at(static_cast<int>(to));
    if (to == To::Given) {
        for (const auto& target : targets)
            words << option
                  << u"%1:%2=%3"_s.arg(target.partition.topic, QString::number(target.partition.partition),
                                       target.offset < 0 ? u"none"_s : QString::number(target.offset));
    } else {
        for (const auto& selector : topicSelectors(*this))
            words << u"--topic"_s << selector;
        words << option;
        if (to == To::Time)
            words << utcTime(value).toString(Qt::ISODateWithMs);
        else if (to == To::Offset || to == To::Shift)
            words << QString::number(value);
    }
    if (share)
        words << u"--share"_s;
    return {words};
}

void declareGroupReset(operations::Registry& registry) {
    using Type = operations::Parameter::Type;
    using Names = operations::Parameter::Names;
    registry.addChange<ResetOffsets>();
    registry.add({
        .id = u"group reset"_s,
        .title = Text::tr("Reset a group's offsets"),
        .description = Text::tr("Changes where the group continues reading. Its consumers must be stopped. Without "
                                "--topic, it covers the topics in which the group has an offset."),
        .parameters =
            {
                {.name = u"group"_s,
                 .help = Text::tr(
                     "The group. If it does not exist, it is created with offsets in the topics that you name."),
                 .positional = true,
                 .required = true,
                 .completion = Names::Groups},
                {.name = u"topic"_s,
                 .help = Text::tr("A topic, or some of its partitions: orders:0,2."),
                 .repeated = true,
                 .completion = Names::Topics},
                {.name = u"to-earliest"_s, .type = Type::Flag, .help = Text::tr("Read all messages again.")},
                {.name = u"to-latest"_s, .type = Type::Flag, .help = Text::tr("Skip all unread messages.")},
                {.name = u"to-time"_s,
                 .help = Text::tr(
                     "Continue with the first message at or after this time, such as yesterday or 2026-03-01T12:00.")},
                {.name = u"to-offset"_s, .help = Text::tr("Continue at this offset.")},
                {.name = u"shift-by"_s, .help = Text::tr("Move by this many offsets. A negative number moves back.")},
                {.name = u"set"_s,
                 .help = Text::tr(
                     "Set one partition's offset: orders:0=42. The offset \"none\" deletes it, and orders=none deletes "
                     "all in the topic. A running group can delete those of a topic that it no longer reads."),
                 .repeated = true},
                {.name = u"from-file"_s,
                 .type = Type::File,
                 .help = Text::tr("Take the offsets from a CSV file, as samsa group export and "
                                  "kafka-consumer-groups.sh write it.")},
                {.name = u"from-group"_s,
                 .help = Text::tr("Take the offsets that this other group has now."),
                 .completion = Names::Groups},
                {.name = u"share"_s,
                 .type = Type::Flag,
                 .help = Text::tr("If the group does not exist, create it as a share group.")},
            },
        .examples = {{u"billing"_s, u"--topic"_s, u"orders"_s, u"--to-earliest"_s},
                     {u"billing"_s, u"--topic"_s, u"orders:0,2"_s, u"--shift-by"_s, u"-10"_s},
                     {u"billing"_s, u"--to-time"_s, u"yesterday"_s},
                     {u"billing-v2"_s, u"--from-group"_s, u"billing"_s}},
        .change = makeReset,
    });
}

} // namespace models::groups
