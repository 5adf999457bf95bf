// `connector set-offsets` and `connector reset-offsets`.

#include "models/connect/connector_offsets.h"

#include "models/base/format.h"
#include "models/base/refusal.h"
#include "models/base/time_as_offset.h"
#include "models/connect/config_text.h"
#include "models/connect/sink_reader.h"
#include "models/connect/text.h"

#include <QJsonArray>
#include <QRegularExpression>

namespace models::connect {

using namespace Qt::StringLiterals;
using operations::Plan;
using operations::Verified;

namespace {

/// A source may have a partition for each of a million files.
constexpr qsizetype kOffsetLinesMax = 1000;

bool isIdle(const Connector& connector) {
    return connector.state == State::Stopped || connector.state == State::Paused || connector.state == State::Failed;
}

QString movementOf(const Offset& before, const Offset& after) {
    if (before.kafkaOffset() < 0 || after.kafkaOffset() < 0)
        return {};
    const qint64 distance = after.kafkaOffset() - before.kafkaOffset();
    return (distance > 0 ? Text::tr("up to %1 skipped") : Text::tr("up to %1 delivered again"))
        .arg(format::count(std::abs(distance)));
}

Result<void> checkForm(const Connector& connector, const Offset& offset) {
    const bool isOfSink =
        !offset.topic().isEmpty() && offset.kafkaPartition() >= 0 && (!offset.offset || offset.kafkaOffset() >= 0);
    if (connector.type == ConnectorType::Sink && !isOfSink)
        return fail(
            ErrorCode::Invalid, {},
            Text::tr("%1 is a sink, so each offset needs a topic, a partition and a number.").arg(connector.name));
    return {};
}

/// A consumer whose offset is beyond the end starts over, so such an offset would do the opposite of what was meant.
Result<void> checkAgainstKafka(operations::Context& context, const FoundConnector& found,
                               const QList<Offset>& offsets) {
    if (found.connector.type != ConnectorType::Sink || !requireSinkCluster(context, *found.client))
        return {};
    QHash<QString, std::optional<QList<Backlog>>> topics;
    for (const auto& offset : offsets) {
        if (!offset.offset)
            continue;
        if (!topics.contains(offset.topic())) {
            const auto read =
                readBacklog(context.cluster().config, found.connector, offset.topic(), -1, {}, QDeadlineTimer(), {});
            if (!read && read.error().code == ErrorCode::NotFound)
                return fail(ErrorCode::Invalid, {}, Text::tr("There is no topic %1.").arg(offset.topic()));
            topics.insert(offset.topic(), read ? std::optional(*read) : std::nullopt);
        }
        const auto backlogs = topics.value(offset.topic());
        if (!backlogs)
            continue;
        const auto backlog = std::ranges::find(*backlogs, offset.kafkaPartition(), &Backlog::partition);
        if (backlog == backlogs->end())
            return fail(ErrorCode::Invalid, {}, Text::tr("There is no partition %1.").arg(offset.partitionText()));
        TRY(checkIsNoTime(offset.kafkaOffset(), backlog->end));
        if (offset.kafkaOffset() > backlog->end)
            return fail(ErrorCode::Invalid, {},
                        Text::tr("%1 ends at offset %2.").arg(offset.partitionText(), QString::number(backlog->end)));
    }
    return {};
}

Result<Offset> parseOffsetArgument(const QString& text) {
    static const QRegularExpression ofSink(u"\\A([A-Za-z0-9._-]+)-(\\d{1,9})=(\\d{1,18}|none)\\z"_s);
    if (const auto match = ofSink.match(text.trimmed()); match.hasMatch())
        return Offset::ofSink(match.captured(1), match.captured(2).toInt(),
                              match.captured(3) == u"none" ? std::nullopt
                                                           : std::optional(match.captured(3).toLongLong()));
    if (const auto parsed = parseOffsets(u'[' + text + u']'); parsed && parsed->size() == 1)
        return parsed->first();
    return fail(
        ErrorCode::Invalid, u"--offset"_s,
        Text::tr(
            "Write TOPIC-PARTITION=OFFSET, such as orders-0=120, or a JSON object with \"partition\" and \"offset\"."));
}

Result<operations::Change> offsetChangeOf(const operations::Arguments& arguments, operations::Context&) {
    AlterOffsets change{arguments.text(u"connect"_s), arguments.text(u"connector"_s)};
    if (arguments.has(u"file"_s)) {
        const QString file = TRY(arguments.fileText(u"file"_s));
        change.offsets = TRY(parseOffsets(file));
    }
    for (const auto& text : arguments.texts(u"offset"_s))
        change.offsets.append(TRY(parseOffsetArgument(text)));
    return change;
}

} // namespace

Result<void> addOffsetSteps(Plan& plan, operations::Context& context, const FoundConnector& found,
                            const QList<Offset>& offsets) {
    const auto& [client, connector] = found;
    const QString& name = connector.name;
    if (client->cluster().isCloud) {
        QJsonObject body = offsets.isEmpty() ? QJsonObject() : offsetsJson(offsets);
        body.insert(u"type", offsets.isEmpty() ? u"DELETE"_s : u"PATCH"_s);
        plan.command = curlLine(*client, "POST", name, u"/offsets/request"_s, jsonLine(body));
        plan.consequences.append(Text::tr("Confluent Cloud interrupts the connector while it changes the offsets."));
        return {};
    }
    TRY(requireVersion(context, *client, 3, 6, Text::tr("change a connector's offsets")));
    plan.command = offsets.isEmpty() ? curlLine(*client, "DELETE", name, u"/offsets"_s)
                                     : curlLine(*client, "PATCH", name, u"/offsets"_s, jsonLine(offsetsJson(offsets)));
    if (connector.ownState == State::Stopped) {
        plan.consequences.append(Text::tr("The connector stays stopped until it is resumed."));
        return {};
    }
    const bool isPaused = connector.ownState == State::Paused;
    plan.hasSteps = true;
    plan.command = QStringList{curlLine(*client, "PUT", name, u"/stop"_s), plan.command,
                               curlLine(*client, "PUT", name, isPaused ? u"/pause"_s : u"/resume"_s)}
                       .join(u'\n');
    plan.consequences.append(isPaused ? Text::tr("The connector is stopped for the change, and then paused again.")
                                      : Text::tr("The connector is stopped for the change, and then resumed."));
    return {};
}

Result<void> alterWhileStopped(const client::ApprovedPlan& approved, ConnectClient& client, const QString& name,
                               const QList<Offset>& offsets, const std::function<Result<void>()>& checkWhenStopped) {
    const State before = TRY(client.describe(name)).ownState;
    const auto alter = [&]() -> Result<void> {
        if (checkWhenStopped)
            TRY(checkWhenStopped());
        return client.alterOffsets(approved, name, offsets);
    };
    if (client.cluster().isCloud || before == State::Stopped)
        return asStep(true, alter());
    const State after = before == State::Paused ? State::Paused : State::Running;
    auto stopped = asStep(true, client.setState(approved, name, State::Stopped));
    if (!stopped && stopped.error().changedNothing)
        return stopped;
    const auto altered = [&]() -> Result<void> {
        TRY(stopped);
        const auto isStopped = [](const Connector& now) {
            return now.ownState == State::Stopped && now.tasks.isEmpty();
        };
        if (!TRY(client.waitFor(name, isStopped)))
            return fail(ErrorCode::Busy, {},
                        Text::tr("%1 did not stop in time, so its offsets were not changed.").arg(name));
        return alter();
    }();
    // Whatever became of the offsets, the connector must not be left stopped unnoticed.
    if (const auto restored = client.setState(approved, name, after); !restored)
        return fail(altered ? restored.error().code : altered.error().code, {},
                    altered ? Text::tr("The offsets were changed, but %1 may still be stopped, so resume it. %2")
                                  .arg(name, restored.error().why)
                            : Text::tr("%2 %1 may still be stopped, so resume it.").arg(name, altered.error().why));
    (void)client.waitFor(name, [](const Connector& now) { return now.ownState != State::Stopped; });
    return altered;
}

operations::ChangeType AlterOffsets::type() {
    return {{{u"AlterConnectorOffsets"_s, Text::tr("Change connector offsets")}}, kNeedsConnect};
}

QJsonObject AlterOffsets::toJson() const {
    auto json = changeJson(u"AlterConnectorOffsets"_s, cluster, name);
    json.insert(u"offsets", offsetsJson(offsets).value(u"offsets"));
    json.insert(u"resetAll", resetAll);
    return json;
}

Result<AlterOffsets> AlterOffsets::fromJson(const QJsonObject& json) {
    const auto offsets = TRY(parseOffsets(jsonLine(json)));
    return AlterOffsets{json[u"connect"].toString(), json[u"name"].toString(), offsets, json[u"resetAll"].toBool()};
}

QList<QStringList> AlterOffsets::commands() const {
    if (resetAll)
        return {commandWords(u"reset-offsets"_s, cluster, name)};
    QStringList options;
    for (const auto& each : offsets)
        options << u"--offset"_s
                << (each.kafkaPartition() < 0
                        ? jsonLine(offsetsJson({each}).value(u"offsets").toArray().first().toObject())
                        : u"%1=%2"_s.arg(each.partitionText(), each.offset ? each.offsetText() : u"none"_s));
    return {commandWords(u"set-offsets"_s, cluster, name, options)};
}

Result<Plan> AlterOffsets::plan(operations::Context& context) const {
    if (!resetAll && offsets.isEmpty())
        return fail(ErrorCode::Invalid, {}, Text::tr("Give at least one offset."));
    const auto found = TRY(findConnector(context, cluster, name));
    const auto& connector = found.connector;
    Plan plan = TRY(startPlan(context, *found.client, name));
    const auto current = TRY(found.client->offsets(name));
    QHash<QString, Offset> byPartition;
    QList<Offset> wanted = resetAll ? QList<Offset>() : offsets;
    for (const auto& each : current) {
        byPartition.insert(each.partitionText(), each);
        if (resetAll)
            wanted.append({each.partition});
    }

    AlterOffsets decided{connector.cluster, name, {}, resetAll};
    AlterOffsets undo{connector.cluster, name};
    QSet<QString> named;
    for (const auto& after : std::as_const(wanted)) {
        TRY(checkForm(connector, after));
        const QString partition = after.partitionText();
        if (named.contains(partition))
            return fail(ErrorCode::Invalid, {}, Text::tr("%1 is given twice.").arg(partition));
        named.insert(partition);
        const Offset before = byPartition.value(partition, {after.partition});
        if (before.offset == after.offset && isIdle(connector))
            continue;
        if (!resetAll)
            decided.offsets.append(after);
        undo.offsets.append(before);
        if (plan.lines.size() < kOffsetLinesMax)
            plan.lines.append({partition, before.offsetText(), after.offsetText(), movementOf(before, after)});
        // The offsets of a running connector move all the time, so no plan can rely on them.
        if (isIdle(connector))
            plan.assumptions.append({u"connector-offset:%1:%2"_s.arg(name, partition),
                                     before.offsetText(),
                                     {},
                                     Text::tr("the offset of %1 has moved").arg(partition)});
        if (connector.type == ConnectorType::Source && !before.offset && after.offset && !current.isEmpty())
            plan.warnings.append(
                Text::tr("The connector has no offset for %1 yet. If that is a typing mistake, it has no effect.")
                    .arg(partition));
    }
    if (undo.offsets.isEmpty())
        return fail(ErrorCode::NothingToDo, {},
                    (resetAll ? Text::tr("%1 has no offsets") : Text::tr("%1 already has these offsets")).arg(name));
    TRY(checkAgainstKafka(context, found, decided.offsets));
    TRY(addOffsetSteps(plan, context, found, decided.offsets));

    plan.change = decided;
    plan.title = (resetAll ? Text::tr("Reset the offsets of %1") : Text::tr("Change the offsets of %1")).arg(name);
    plan.action = resetAll ? Text::tr("Reset offsets") : Text::tr("Change offsets");
    plan.doneText =
        (resetAll ? Text::tr("Reset the offsets of %1", "done") : Text::tr("Changed the offsets of %1")).arg(name);
    plan.headline = (resetAll ? Text::tr("%1 will forget its offsets, and start over.")
                              : Text::tr("%1 will continue from the new offsets."))
                        .arg(name);
    if (const auto more = static_cast<int>(undo.offsets.size() - plan.lines.size()); more > 0)
        plan.consequences.append(Text::tr("%n more partition(s) change as well.", nullptr, more));
    if (resetAll)
        plan.warnings.append(
            connector.type == ConnectorType::Sink
                ? Text::tr("The sink starts over, and usually delivers every message of its topics again.")
                : Text::tr("The source starts over, and usually writes all its data to Kafka again."));
    if (!isIdle(connector))
        plan.details.append(Text::tr("The connector is running, so its offsets may move on until it has stopped."));
    plan.safety = operations::Safety::Disruptive;
    plan.undo = undo;
    plan.undoText = Text::tr(
        "Undo restores the offsets that this plan shows. It does not take back data that was moved meanwhile.");
    plan.expectation = operations::fingerprint({u"connector-offsets"_s, name});
    return plan;
}

Result<QString> AlterOffsets::apply(const client::ApprovedPlan& approved, operations::Context& context) const {
    if (!resetAll && offsets.isEmpty()) // The client would take that for a reset.
        return fail(ErrorCode::Invalid, {}, Text::tr("Give at least one offset."));
    auto* client = TRY(clientOf(context, cluster));
    TRY(alterWhileStopped(approved, *client, name, resetAll ? QList<Offset>() : offsets));
    return QString();
}

Result<Verified> AlterOffsets::verify(const Plan&, operations::Context& context) const {
    const auto [client, connector] = TRY(findConnector(context, cluster, name));
    if (connector.state != State::Stopped) // It may have moved on already.
        return Verified{Text::tr("the worker accepted the offsets"), true};
    const auto now = TRY(client->offsets(name));
    const auto isThere = [&now](const Offset& wanted) {
        const auto found = std::ranges::find(now, wanted.partition, &Offset::partition);
        return (found == now.end() ? std::nullopt : found->offset) == wanted.offset;
    };
    const bool seen = resetAll ? now.isEmpty() : std::ranges::all_of(offsets, isThere);
    return Verified{
        seen ? Text::tr("the worker has the new offsets") : Text::tr("the worker still shows the old offsets"), seen};
}

void declareConnectorOffsets(operations::Registry& registry) {
    using operations::Parameter;
    registry.addChange<AlterOffsets>();
    const QString stops =
        Text::tr("A connector that is not stopped is stopped for the change, and then returned to its state.");
    registry.add(
        {.id = u"connector set-offsets"_s,
         .title = Text::tr("Change a connector's offsets"),
         .description = stops,
         .parameters = {connectorParameter(),
                        {.name = u"offset"_s,
                         .help = Text::tr("For a sink, TOPIC-PARTITION=OFFSET, where none removes the offset. For a "
                                          "source, a JSON object with \"partition\" and \"offset\"."),
                         .repeated = true},
                        {.name = u"file"_s,
                         .type = Parameter::Type::File,
                         .help = Text::tr("The offsets as 'connector offsets --json' prints them.")},
                        connectParameter()},
         .needs = kNeedsConnect,
         .examples = {{u"orders-archive"_s, u"--offset"_s, u"orders-0=0"_s},
                      {u"inventory"_s, u"--file"_s, u"offsets.json"_s}},
         .change = offsetChangeOf});
    registry.add({.id = u"connector reset-offsets"_s,
                  .title = Text::tr("Remove a connector's offsets, so that it starts over"),
                  .description = stops,
                  .parameters = {connectorParameter(), connectParameter()},
                  .needs = kNeedsConnect,
                  .examples = {{u"orders-archive"_s}},
                  .change = forEachConnector([](const QString& cluster, const QString& name,
                                                const operations::Arguments&) -> operations::Change {
                      return AlterOffsets{cluster, name, {}, true};
                  })});
}

} // namespace models::connect
