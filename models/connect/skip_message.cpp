#include "models/base/format.h"
#include "models/connect/connector_offsets.h"
#include "models/connect/diagnosis.h"
#include "models/connect/sink_reader.h"
#include "models/connect/text.h"

#include <QRegularExpression>

namespace models::connect {

using namespace Qt::StringLiterals;
using operations::Plan;
using operations::Verified;

namespace {

constexpr std::chrono::seconds kCountTimeout{10};

/// The uncommitted messages before the one to skip.
struct EarlierMessages {
    qint64 start = 0;
    qint64 count = 0;
    bool isExact = false;
    QString unchecked = {}; ///< Why Kafka was not asked.
};

Result<EarlierMessages> earlierMessages(operations::Context& context, const FoundConnector& found,
                                        const SkipMessage& skip, const SinkOffsets& committed) {
    const qint64 start = committed.value({skip.topic, skip.partition}, 0);
    EarlierMessages earlier{start, skip.offset - start, skip.offset == start};
    qint64 counted = 0;
    bool exists = false;
    const auto read = [&]() -> Result<QList<Backlog>> {
        TRY(requireSinkCluster(context, *found.client));
        return readBacklog(context.cluster().config, found.connector, skip.topic, skip.partition, committed,
                           QDeadlineTimer(kCountTimeout), [&](const client::Record& record) {
                               exists = record.offset == skip.offset;
                               counted += record.offset < skip.offset ? 1 : 0;
                               return record.offset < skip.offset;
                           });
    }();
    if (!read) {
        earlier.unchecked = read.error().why;
        return earlier;
    }
    if (read->isEmpty() || skip.offset >= read->first().end || (read->first().isComplete && !exists))
        return fail(ErrorCode::NotFound, {},
                    Text::tr("%1-%2 has no message at offset %3 that the sink has yet to read.")
                        .arg(skip.topic, QString::number(skip.partition), QString::number(skip.offset)));
    const auto& backlog = read->first();
    return EarlierMessages{backlog.start, backlog.isComplete ? counted : skip.offset - backlog.start,
                           backlog.isComplete};
}

bool readsTopic(const Connector& sink, const QString& topic) {
    const QRegularExpression pattern(QRegularExpression::anchoredPattern(sink.topicsRegex()));
    return sink.configuredTopics().contains(topic) || !pattern.isValid() || pattern.match(topic).hasMatch() ||
           sink.config.value(u"topics"_s).contains(u"${");
}

Result<operations::Change> skipFromArguments(const operations::Arguments& arguments, operations::Context& context) {
    SkipMessage skip{arguments.text(u"connect"_s), arguments.text(u"connector"_s), arguments.text(u"topic"_s),
                     arguments.integer(u"partition"_s)};
    skip.withEarlier = arguments.flag(u"with-earlier"_s);
    if (arguments.has(u"offset"_s)) {
        bool isNumber = false;
        skip.offset = arguments.text(u"offset"_s).toLongLong(&isNumber);
        if (!isNumber || skip.topic.isEmpty() || !arguments.has(u"partition"_s))
            return fail(ErrorCode::Invalid, u"--offset"_s,
                        Text::tr("Give a number, together with --topic and --partition."));
        return skip;
    }
    auto diagnosis = TRY(diagnose(context, skip.cluster, skip.name));
    diagnosis.suspects.removeIf([&skip](const Suspect& each) {
        return each.confidence == Confidence::Possible || (!skip.topic.isEmpty() && each.topic != skip.topic) ||
               (skip.partition >= 0 && each.partition != skip.partition);
    });
    if (diagnosis.suspects.isEmpty())
        return fail(
            ErrorCode::Refused, {},
            (QStringList{diagnosis.summary} + diagnosis.notes << Text::tr(
                 "To skip a message anyway, name its topic, partition and offset (--topic, --partition and --offset)."))
                .join(u' '));
    return skipOf(diagnosis.connector, diagnosis.suspects.first(), skip.withEarlier);
}

} // namespace

operations::ChangeType SkipMessage::type() {
    return {{{u"SkipConnectorMessage"_s, Text::tr("Skip message")}}, kNeedsConnect};
}

QJsonObject SkipMessage::toJson() const {
    auto json = changeJson(u"SkipConnectorMessage"_s, cluster, name);
    json.insert(u"topic", topic);
    json.insert(u"partition", partition);
    json.insert(u"offset", offset);
    json.insert(u"withEarlier", withEarlier);
    return json;
}

Result<SkipMessage> SkipMessage::fromJson(const QJsonObject& json) {
    return SkipMessage{json[u"connect"].toString(),  json[u"name"].toString(),      json[u"topic"].toString(),
                       json[u"partition"].toInt(-1), json[u"offset"].toInteger(-1), json[u"withEarlier"].toBool()};
}

QList<QStringList> SkipMessage::commands() const {
    QStringList options{u"--topic"_s,           topic, u"--partition"_s, QString::number(partition), u"--offset"_s,
                        QString::number(offset)};
    if (withEarlier)
        options.append(u"--with-earlier"_s);
    return {commandWords(u"skip"_s, cluster, name, options)};
}

Result<Plan> SkipMessage::plan(operations::Context& context) const {
    if (topic.isEmpty() || partition < 0 || offset < 0 || offset == std::numeric_limits<qint64>::max())
        return fail(ErrorCode::Invalid, {}, Text::tr("Name the message by its topic, partition and offset."));
    const auto found = TRY(findConnector(context, cluster, name));
    const auto& sink = found.connector;
    if (sink.type != ConnectorType::Sink)
        return fail(ErrorCode::Invalid, {}, Text::tr("%1 is not a sink. Change its offsets instead.").arg(name));
    if (!readsTopic(sink, topic))
        return fail(ErrorCode::Invalid, {}, Text::tr("%1 does not read %2.").arg(name, topic));
    Plan plan = TRY(startPlan(context, *found.client, name));
    const auto committed = TRY(committedBy(context, *found.client, sink));
    const qint64 current = committed.value({topic, partition}, -1);
    const Offset before = Offset::ofSink(topic, partition, current < 0 ? std::nullopt : std::optional(current));
    const Offset after = Offset::ofSink(topic, partition, offset + 1);
    const QString place = Text::tr("offset %1 of %2").arg(QString::number(offset), after.partitionText());
    if (current > offset)
        return fail(ErrorCode::NothingToDo, {}, Text::tr("%1 is already past %2").arg(name, place));

    const auto earlier = TRY(earlierMessages(context, found, *this, committed));
    const auto plural = static_cast<int>(std::min<qint64>(earlier.count, std::numeric_limits<int>::max()));
    const QString others =
        (earlier.isExact
             ? Text::tr("%Ln earlier message(s), from offset %1 on, would be skipped too.", nullptr, plural)
             : Text::tr("Up to %Ln earlier message(s), from offset %1 on, would be skipped too.", nullptr, plural))
            .arg(earlier.start);
    if (earlier.count > 0 && !withEarlier)
        return fail(ErrorCode::Refused, {},
                    others + u' ' +
                        Text::tr("To have them delivered first, set consumer.override.max.poll.records=1 and skip when "
                                 "the sink has failed again. You can also skip them (--with-earlier)."));
    TRY(addOffsetSteps(plan, context, found, {after}));

    plan.change = SkipMessage{sink.cluster, name, topic, partition, offset, withEarlier && earlier.count > 0, doubt};
    plan.title = Text::tr("Make %1 skip %2").arg(name, place);
    plan.action = earlier.count > 0 ? Text::tr("Skip messages") : Text::tr("Skip message");
    plan.doneText = Text::tr("%1 skipped %2").arg(name, place);
    plan.headline = (earlier.count > 0 ? Text::tr("%1 will skip %2, and the uncommitted messages before it.")
                                       : Text::tr("%1 will skip %2, and continue after it."))
                        .arg(name, place);
    plan.lines.append({after.partitionText(), before.offsetText(), after.offsetText(),
                       (earlier.isExact ? Text::tr("%1 skipped") : Text::tr("up to %1 skipped"))
                           .arg(format::count(earlier.count + 1))});
    plan.consequences.append(Text::tr("The message stays in the topic, but the sink never delivers it."));
    if (earlier.count > 0)
        plan.losses.append(others + u' ' +
                           Text::tr("The sink has not committed them, and has probably not delivered them."));
    if (!doubt.isEmpty())
        plan.warnings.append(doubt);
    if (!earlier.unchecked.isEmpty())
        plan.warnings.append(Text::tr("Samsa could not check that the message exists. %1").arg(earlier.unchecked));
    if (sink.state > State::Degraded && sink.state != State::Stopped)
        plan.warnings.append(Text::tr("No task of %1 has failed.").arg(name));
    plan.safety = earlier.count > 0 ? operations::Safety::Destructive : operations::Safety::Disruptive;
    plan.assumptions.append({.key = u"connector-skipped:%1"_s.arg(name),
                             .value = QString::number(earlier.count),
                             .statement = earlier.count == 0 ? Text::tr("No other message is skipped.") : QString(),
                             .ifBroken = Text::tr("more messages would be skipped now"),
                             .atMost = earlier.count});
    plan.undo = AlterOffsets{sink.cluster, name, {before}};
    plan.undoText = Text::tr("Undo moves the sink back, so that it reads this message and all later ones again.");
    plan.expectation = operations::fingerprint({u"connector-skip"_s, name});
    return plan;
}

Result<QString> SkipMessage::apply(const client::ApprovedPlan& approved, operations::Context& context) const {
    const auto found = TRY(findConnector(context, cluster, name));
    // Tasks commit as they stop. Moving back behind what they have delivered would deliver it twice.
    const auto isStillAhead = [&]() -> Result<void> {
        const auto committed = TRY(committedBy(context, *found.client, found.connector));
        if (committed.value({topic, partition}, -1) > offset)
            return fail(ErrorCode::ChangedMeanwhile, {},
                        Text::tr("%1 has moved past the message by itself.").arg(name));
        return {};
    };
    TRY(alterWhileStopped(approved, *found.client, name, {Offset::ofSink(topic, partition, offset + 1)}, isStillAhead));
    return QString();
}

Result<Verified> SkipMessage::verify(const Plan&, operations::Context& context) const {
    const auto [client, sink] = TRY(findConnector(context, cluster, name));
    const qint64 now = TRY(committedBy(context, *client, sink)).value({topic, partition}, -1);
    return Verified{now > offset ? Text::tr("it continues at offset %1").arg(now)
                                 : Text::tr("the worker still shows the old offset"),
                    now > offset};
}

void declareSkipMessage(operations::Registry& registry) {
    using operations::Parameter;
    registry.addChange<SkipMessage>();
    registry.add(
        {.id = u"connector skip"_s,
         .title = Text::tr("Make a sink skip the message that it failed on"),
         .description = Text::tr("Without --offset, Samsa looks for the message as 'connector diagnose' does. It "
                                 "refuses to skip other messages unless --with-earlier is given."),
         .parameters =
             {connectorParameter(),
              {.name = u"topic"_s, .help = Text::tr("The message's topic."), .completion = Parameter::Names::Topics},
              {.name = u"partition"_s, .type = Parameter::Type::Integer, .help = Text::tr("The message's partition.")},
              {.name = u"offset"_s, .help = Text::tr("The message's offset.")},
              {.name = u"with-earlier"_s,
               .type = Parameter::Type::Flag,
               .help = Text::tr("Also skip the messages before it that the sink has not committed.")},
              connectParameter()},
         .needs = kNeedsConnect,
         .examples = {{u"orders-search"_s, u"--topic"_s, u"orders"_s, u"--partition"_s, u"0"_s, u"--offset"_s, u"17"_s},
                      {u"orders-search"_s}},
         .change = skipFromArguments});
}

} // namespace models::connect
