#include "models/replay/produce_message.h"

#include "models/base/format.h"
#include "models/base/moment.h"
#include "models/changes/cluster_reads.h"
#include "models/changes/masked_messages.h"
#include "models/client/producer.h"
#include "models/messages/comparison.h"
#include "models/replay/consumer_check.h"
#include "models/replay/text.h"
#include "models/topics/topic_plans.h"

#include <QUrl>

using namespace Qt::StringLiterals;

namespace models::replay {
namespace {

client::Record recordToSend(const ProduceMessage& message) {
    client::Record record;
    record.key = message.key;
    record.value = message.value;
    record.headers = message.headers;
    return record;
}

/// The link that opens a message in the window; see ui/shell/location.h.
QString messageLink(const operations::ClusterInfo& cluster, const QString& topic, int partition, qint64 offset) {
    return u"samsa:%1/messages/%2?offset=%3&partition=%4"_s.arg(
        QString::fromLatin1(QUrl::toPercentEncoding(cluster.key)), topic, QString::number(offset),
        QString::number(partition));
}

void describeContent(const ProduceMessage& message, operations::Plan& plan) {
    const auto start = [](const std::optional<QByteArray>& bytes) {
        client::Record part;
        part.value = bytes;
        return bytes && bytes->isEmpty() ? Text::tr("empty") : describe(part);
    };
    const auto size = [](const std::optional<QByteArray>& bytes) {
        return bytes ? format::bytes(bytes->size()) : Text::tr("null");
    };
    plan.lines.append({Text::tr("key"), {}, start(message.key), {}, true});
    plan.lines.append({Text::tr("value"), {}, start(message.value), {}, true});
    if (!message.headers.isEmpty())
        plan.lines.append({Text::tr("headers"), {}, format::count(message.headers.size())});
    plan.lines.append({Text::tr("size"), {}, Text::tr("key %1, value %2").arg(size(message.key), size(message.value))});
}

/// The audit log gets the names of the changed fields. Their values are only shown.
void describeChangedFields(const ProduceMessage& message, const EditedOriginal& original, operations::Plan& plan) {
    constexpr qsizetype kValuesShown = 8;
    constexpr qsizetype kNamesListed = 50;
    constexpr qsizetype kCharactersShown = 200;
    auto edited = original.record;
    edited.key = message.key;
    edited.value = message.value;
    edited.headers = message.headers;
    const auto comparison = messages::compare(original.record, edited, original.decoders, original.decoders);
    QStringList names;
    QList<operations::PlanLine> values;
    for (const auto& line : comparison.lines) {
        if (line.group || line.state == messages::ComparedLine::State::Same)
            continue;
        names.append(line.path);
        if (values.size() < kValuesShown)
            values.append({line.path, line.left.left(kCharactersShown), line.right.left(kCharactersShown), {}, true});
    }
    names.removeDuplicates();
    QString listed = names.mid(0, kNamesListed).join(u", ");
    if (names.isEmpty())
        listed = comparison.identical ? Text::tr("none") : Text::tr("none that could be named, but the bytes differ");
    else if (names.size() > kNamesListed || comparison.cut)
        listed = Text::tr("%1, and possibly more").arg(listed);
    plan.lines.append({Text::tr("changed fields"), {}, listed});
    plan.lines += values;
}

/// Adds what the topic's consumers would not expect of the message.
void addConsumerFindings(const ProduceMessage& message, const client::ClientConfig& config, int partitionCount,
                         operations::Plan& plan) {
    Transfer transfer{.target = config,
                      .topic = message.topic,
                      .partitionCount = partitionCount,
                      .byKey = message.partition < 0,
                      .key = message.key};
    transfer.messages.add(recordToSend(message));
    for (const auto& finding : checkConsumers(transfer))
        (finding.level == Finding::Level::Note ? plan.consequences : plan.warnings).append(finding.text);
}

Result<operations::Change> makeProduceMessage(const operations::Arguments& arguments, operations::Context&) {
    const auto given = [&arguments](const QString& name) { return arguments.has(name) ? 1 : 0; };
    const auto part = [&arguments](const QString& name) -> std::optional<QByteArray> {
        for (const auto& parameter : {name, QString(name + u"-file"_s)})
            if (arguments.has(parameter))
                return arguments.bytes(parameter);
        return std::nullopt;
    };
    const QString what = Text::tr("send a message");
    if (given(u"value"_s) + given(u"value-file"_s) + (arguments.flag(u"tombstone"_s) ? 1 : 0) != 1)
        return fail(ErrorCode::Invalid, what, Text::tr("give exactly one of VALUE, --value-file and --tombstone"));
    if (given(u"key"_s) + given(u"key-file"_s) > 1)
        return fail(ErrorCode::Invalid, what, Text::tr("give only one of --key and --key-file"));
    if (arguments.integer(u"partition"_s, 0) < 0)
        return fail(ErrorCode::Invalid, what, Text::tr("a partition cannot be negative"));
    ProduceMessage message{
        arguments.text(u"topic"_s), arguments.integer(u"partition"_s), part(u"key"_s), part(u"value"_s), {}};
    const auto headers = arguments.texts(u"header"_s) +
                         arguments.fileText(u"headers-file"_s).remove(u'\r').split(u'\n', Qt::SkipEmptyParts);
    for (const auto& header : headers) {
        const auto equals = header.indexOf(u'=');
        if (equals <= 0)
            return fail(ErrorCode::Invalid, what, Text::tr("write each header as NAME=VALUE"));
        message.headers.append({header.left(equals).toUtf8(), header.mid(equals + 1).toUtf8()});
    }
    if (arguments.has(u"timestamp"_s))
        message.timestampMs = TRY(parseMoment(arguments.text(u"timestamp"_s)));
    return message;
}

} // namespace

void describeOrigin(const ProduceMessage& message, const operations::ClusterInfo& cluster, operations::Plan& plan) {
    if (!message.basedOn.isEmpty())
        plan.lines.append({Text::tr("based on"), {}, message.basedOn});
    if (const auto& original = message.original) {
        plan.lines.append({Text::tr("original"),
                           {},
                           messageLink(cluster, original->topic, original->partition, original->record.offset)});
        describeChangedFields(message, *original, plan);
    }
    if (message.sentBefore)
        plan.warnings.append(Text::tr("It has already been sent again. Sending it once more creates a duplicate."));
}

operations::ChangeType ProduceMessage::type() {
    return {{{u"ProduceMessage"_s, Text::tr("Send message")}}, {.kafka = true}};
}

QJsonObject ProduceMessage::toJson() const {
    return {{u"kind"_s, u"ProduceMessage"_s}, {u"topic"_s, topic}, {u"partition"_s, partition}};
}

Result<ProduceMessage> ProduceMessage::fromJson(const QJsonObject& json) {
    ProduceMessage message{json[u"topic"].toString(), json[u"partition"].toInt(-1), {}, {}, {}};
    message.lacksContent = true;
    return message;
}

QList<QStringList> ProduceMessage::commands() const {
    // The audit log keeps commands, so the content is named as files.
    QStringList words{u"topic"_s, u"send"_s, topic};
    if (key)
        words << u"--key-file"_s << u"<key.bin>"_s;
    words += value ? QStringList{u"--value-file"_s, u"<value.bin>"_s} : QStringList{u"--tombstone"_s};
    if (!headers.isEmpty())
        words << u"--headers-file"_s << u"<headers.txt>"_s;
    if (partition >= 0)
        words << u"--partition"_s << QString::number(partition);
    if (timestampMs >= 0)
        words << u"--timestamp"_s << momentText(timestampMs);
    return {words};
}

Result<operations::Plan> ProduceMessage::plan(operations::Context& context) const {
    const QString what = Text::tr("send a message to %1").arg(topic);
    if (lacksContent)
        return fail(ErrorCode::Invalid, what,
                    Text::tr("the content of messages is not stored, so it must be entered again"));
    const auto state = TRY(topics::findTopic(context, topic, what));
    if (partition >= state.partitions.size())
        return fail(ErrorCode::NotFound, what, Text::tr("there is no partition %1").arg(partition));
    // A login that may not read the settings gets this error from the broker.
    if (!key && topics::topicSetting(context, topic, u"cleanup.policy"_s).value_or(QString()).contains(u"compact"))
        return fail(ErrorCode::Invalid, what, Text::tr("the topic is compacted, so the message needs a key"));
    operations::Plan plan;
    TRY(changes::admitMessages(context, plan, {.topics = {topic}}));
    plan.title = Text::tr("Send message to %1").arg(topic);
    plan.action = Text::tr("Send message");
    plan.doneText = Text::tr("Sent a message to %1").arg(topic);
    plan.target = plan.subject = topic;
    plan.lines.append({Text::tr("partition"), {}, partition < 0 ? Text::tr("by key") : QString::number(partition)});
    describeContent(*this, plan);
    describeOrigin(*this, context.cluster(), plan);
    if (!value)
        plan.warnings.append(Text::tr("A null value is a tombstone: in a compacted topic it deletes its key."));
    plan.consequences.append(Text::tr("All consumers of the topic will receive it."));
    addConsumerFindings(*this, context.cluster().config, static_cast<int>(state.partitions.size()), plan);
    plan.assumptions.append(changes::assumeSameTopic(state));
    plan.safety = operations::Safety::Disruptive;
    plan.undoText = Text::tr("Cannot be undone.");
    plan.expectation = operations::fingerprint({u"produce"_s, topic, QString::number(state.partitions.size())});
    return plan;
}

Result<QString> ProduceMessage::apply(const client::ApprovedPlan& approved, operations::Context& context) const {
    const auto send = [&](bool idempotent) -> Result<client::Delivery> {
        const auto producer = TRY(client::Producer::open(approved, context.cluster().config, idempotent));
        return producer->send({topic, partition, key, value, headers, timestampMs}).result();
    };
    bool idempotent = client::allowsIdempotence(context.cluster().config);
    auto arrived = send(idempotent);
    if (!arrived && idempotent && client::mayNotBeIdempotent(arrived.error())) {
        idempotent = false;
        arrived = send(false);
    }
    if (!arrived)
        return std::unexpected(arrived.error());
    if (delivery)
        *delivery = *arrived;
    QString place = Text::tr("partition %1, offset %2").arg(arrived->partition).arg(arrived->offset);
    if (!idempotent)
        place = Text::tr("%1; without idempotence, a retry may have stored it twice").arg(place);
    return place + u'\n' + messageLink(context.cluster(), topic, arrived->partition, arrived->offset);
}

Result<operations::Verified> ProduceMessage::verify(const operations::Plan&, operations::Context&) const {
    return operations::Verified{{}, true}; // All in-sync replicas have acknowledged it.
}

void declareProduceMessage(operations::Registry& registry) {
    using Type = operations::Parameter::Type;
    registry.addChange<ProduceMessage>();
    registry.add(
        {.id = u"topic send"_s,
         .title = Text::tr("Send one message"),
         .description = Text::tr("The key and the value are sent as they are given. To encode them with a schema or to "
                                 "generate test data, use "
                                 "samsa send. To send a file of messages, use samsa import."),
         .parameters =
             {topics::topicParameter(Text::tr("The topic.")),
              {.name = u"value"_s, .help = Text::tr("The value, as text."), .positional = true},
              {.name = u"value-file"_s, .type = Type::File, .help = Text::tr("A file whose bytes are the value.")},
              {.name = u"tombstone"_s,
               .type = Type::Flag,
               .help = Text::tr("Send a null value, which deletes the key in a compacted topic.")},
              {.name = u"key"_s, .help = Text::tr("The key, as text. Without one, the key is null.")},
              {.name = u"key-file"_s, .type = Type::File, .help = Text::tr("A file whose bytes are the key.")},
              {.name = u"header"_s, .help = Text::tr("A header as NAME=VALUE."), .repeated = true},
              {.name = u"headers-file"_s,
               .type = Type::File,
               .help = Text::tr("A file with one header on each line, as NAME=VALUE.")},
              {.name = u"partition"_s,
               .type = Type::Integer,
               .help = Text::tr("The partition. Without it, the key decides, as in Java's producer.")},
              {.name = u"timestamp"_s,
               .help = Text::tr("The message's timestamp, such as 2026-11-26T14:00. Without it, the time is now.")}},
         .examples = {{u"payments"_s, uR"({"amount": 12.5})"_s, u"--key"_s, u"A-1042"_s, u"--header"_s,
                       u"source=web"_s},
                      {u"customers"_s, u"--key"_s, u"C-17"_s, u"--tombstone"_s}},
         .change = makeProduceMessage});
}

} // namespace models::replay
