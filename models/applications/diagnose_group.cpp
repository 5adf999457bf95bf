// `group diagnose`. It is declared above models/diagnosis, because it also reads messages.
#include "models/activity/incident_report.h"
#include "models/activity/past_of_watch.h"
#include "models/applications/text.h"
#include "models/base/moment.h"
#include "models/client/admin_types.h"
#include "models/diagnosis/diagnose.h"
#include "models/diagnosis/recent_changes.h"
#include "models/diagnosis/watch.h"
#include "models/diagnosis/watched.h"
#include "models/inventory/change_finder.h"
#include "models/masking/saved_masks.h"
#include "models/messages/lag_evidence.h"
#include "models/operations/operation.h"
#include "models/session/observer.h"
#include "models/wire/admin_client.h"

#include <QJsonArray>

namespace models::applications {

using namespace Qt::StringLiterals;

namespace {

using diagnosis::Cause;
using diagnosis::Diagnosis;
using diagnosis::Finding;

/// A record that is filled field by field.
struct DiagnosisRecord {
    operations::Section section;

    DiagnosisRecord(const QString& id, const QString& title)
        : section{id, title, {{}, {PlainRow{id, {}}}}, {}, true} {}
    /// A field without a text is only in the JSON.
    void add(const QString& id, const QString& title, const QString& text, const QJsonValue& json) {
        section.table.columns.append({id, text.isEmpty() ? QString() : title});
        section.table.rows.first().cells.append({.text = text, .json = json});
    }
    void addRest(const QJsonObject& json) {
        for (auto it = json.begin(); it != json.end(); ++it)
            if (std::ranges::count(section.table.columns, it.key(), &Column::id) == 0)
                add(it.key(), {}, {}, it.value());
    }
    void addFinding(const Finding& finding) {
        const QJsonObject json = toJson(finding);
        add(u"cause"_s, Text::tr("Cause"), nameOf(finding.cause), json[u"cause"]);
        add(u"summary"_s, Text::tr("Summary"), finding.sentence, json[u"summary"]);
        add(u"evidence"_s, Text::tr("Evidence"), finding.evidence, json[u"evidence"]);
        add(u"nextStep"_s, Text::tr("Next step"), finding.next.text, json[u"nextStep"]);
        add(u"command"_s, Text::tr("Command"), json[u"command"].toString(), json[u"command"]);
        addRest(json);
    }
    void addRate(const QString& id, const QString& title, double perSecond, const Certainty& certainty) {
        add(id, title, perSecond < 0 ? QString() : qualified(format::rate(perSecond), certainty),
            perSecond < 0 ? QJsonValue() : QJsonValue(perSecond));
    }
    void addEstimate(const QString& id, const QString& title, const diagnosis::Estimate& estimate) {
        add(id, title, estimate.detail.isEmpty() ? estimate.text : u"%1 (%2)"_s.arg(estimate.text, estimate.detail),
            toJson(estimate));
    }
};

/// Since when the group has had its problem, and what came just before.
void addOnset(DiagnosisRecord& record, const Diagnosis& found, const activity::Headline& headline) {
    const bool hasProblem = headline.sinceMs > 0;
    record.add(u"headline"_s, Text::tr("When"), hasProblem ? headline.text : QString(),
               hasProblem ? QJsonValue(headline.text) : QJsonValue());
    const auto& before = headline.before;
    record.add(u"before"_s, {}, {},
               before ? QJsonObject{{u"time"_s, operations::toJson(operations::timeCell(before->timeMs))},
                                    {u"kind"_s, nameOf(before->kind)},
                                    {u"summary"_s, before->title}}
                      : QJsonValue());
    const PlainCell known = operations::timeCell(found.watchedMs > 0 ? found.takenMs - found.watchedMs : 0);
    record.add(u"knownSince"_s, Text::tr("Known since"), found.watchedMs > 0 ? known.text : QString(),
               operations::toJson(known));
}

operations::Section diagnosisSection(const Diagnosis& found, const activity::Headline& headline, qint64 watchedMs) {
    DiagnosisRecord record(u"diagnosis"_s, Text::tr("Diagnosis"));
    record.add(u"group"_s, Text::tr("Group"), found.group, found.group);
    record.add(u"topic"_s, Text::tr("Topic"), found.topic, found.topic.isEmpty() ? QJsonValue() : found.topic);
    record.addFinding(found.first());
    addOnset(record, found, headline);
    record.add(u"causes"_s, {}, {}, summaryJson(found)[u"causes"]);
    record.add(u"lag"_s, Text::tr("Lag"), operations::figureCell(found.lag).text, models::toJson(found.lag));
    // Rates count offsets. Where those include markers or gaps, the lag is an upper bound too.
    const Certainty ofRates = found.lag.certainty.kind == Certainty::Kind::AtMost ? found.lag.certainty : Certainty();
    record.addRate(u"writtenPerSecond"_s, Text::tr("Written"), found.writtenPerSecond, ofRates);
    record.addRate(u"readPerSecond"_s, Text::tr("Read"), found.readPerSecond, ofRates);
    record.addEstimate(u"catchUp"_s, Text::tr("Catches up"), found.catchUp);
    record.addEstimate(u"expiry"_s, Text::tr("Unread messages expire"), found.expiry);
    record.add(u"watchedMs"_s, Text::tr("Watched for"), format::duration(watchedMs / 1000 * 1000), watchedMs);
    return record.section;
}

operations::Section otherCausesSection(const Diagnosis& found) {
    PlainTable table;
    for (const auto& finding : found.otherCauses()) {
        DiagnosisRecord record(nameOf(finding.cause), {});
        record.addFinding(finding);
        const auto& [columns, rows] = record.section.table;
        table.columns.resize(columns.size());
        for (qsizetype i = 0; i < columns.size(); ++i)
            if (table.columns[i].title.isEmpty())
                table.columns[i] = {
                    .id = columns[i].id, .title = columns[i].title, .shownAtFirst = !columns[i].title.isEmpty()};
        table.rows += rows;
    }
    return {.id = u"otherCauses"_s, .title = Text::tr("Also fits"), .table = table};
}

operations::Section memberLagSection(const Diagnosis& found) {
    PlainTable table{{{u"member"_s, Text::tr("Member")},
                      {.id = u"memberId"_s, .title = Text::tr("Member ID"), .shownAtFirst = false},
                      {u"host"_s, Text::tr("Host")},
                      {u"lag"_s, Text::tr("Lag"), true},
                      {u"share"_s, Text::tr("Share"), true}}};
    for (const auto& each : found.members)
        table.rows.append({each.memberId,
                           {{each.name},
                            each.memberId.isEmpty() ? operations::nullCell() : PlainCell{each.memberId},
                            each.host.isEmpty() ? operations::nullCell() : PlainCell{each.host},
                            countCell(each.lag),
                            shareCell(each.share)}});
    return {.id = u"members"_s, .title = Text::tr("Lag by member"), .table = table};
}

operations::Section verdictSection(const Diagnosis& found, const diagnosis::History& history) {
    PlainTable table{{{u"topic"_s, Text::tr("Topic")},
                      {u"partition"_s, Text::tr("Partition"), true},
                      {u"lag"_s, Text::tr("Lag"), true},
                      {u"cause"_s, Text::tr("State")}}};
    for (const auto& each : history.partitions)
        if (const auto* verdict = found.verdictOf(each.partition))
            table.rows.append({client::partitionName(each.partition),
                               {{each.partition.topic},
                                idCell(each.partition.partition),
                                countCell(each.lag),
                                {.text = verdict->text, .json = nameOf(verdict->cause)}}});
    return {.id = u"partitions"_s, .title = Text::tr("Partitions"), .table = table};
}

Result<messages::EvidenceSource> sourceOf(const operations::Context& context, const QString& topic) {
    return messages::EvidenceSource{context.cluster().config, topic,
                                    TRY(masking::masksForReading(context, topic, false))};
}

/// A member that blocks stops in all its partitions. The finding's command skips the next message of one of them only
/// if that message is the likely cause.
Result<operations::Section> messageSection(const operations::Context& context, const diagnosis::History& history,
                                           Finding& finding) {
    constexpr qsizetype kPartitionsMax = 8;
    std::optional<messages::StuckMessage> chosen;
    for (const auto& partition : finding.partitions.mid(0, kPartitionsMax)) {
        const auto& stalled =
            *std::ranges::find(history.partitions, partition, &diagnosis::PartitionHistory::partition);
        const auto message =
            messages::readStuckMessage(TRY(sourceOf(context, partition.topic)), partition.partition, stalled.position);
        if (!chosen)
            chosen = TRY(message);
        if (message && message->difference.previousOffset >= 0) { // It is committed, so a skip would lose a good one.
            chosen = *message;
            finding.next = {.text =
                                Text::tr("Look at the member's log, and restart it. Do not skip the next message.")};
            break;
        }
        const bool isUnusual = message && !message->difference.found.isEmpty();
        if (isUnusual || (message && finding.crashesAtMessage)) {
            auto atMessage = stalled; // Markers may lie between the group's offset and the message.
            atMessage.position = message->record.offset;
            finding.next.command = diagnosis::skipCommand(history.group, atMessage);
        }
        if (isUnusual) {
            chosen = *message;
            finding.next.text = Text::tr("The first uncommitted message is unusual. Skip it if the consumer cannot "
                                         "handle it.");
            break;
        }
    }
    if (finding.crashesAtMessage && chosen->difference.found.isEmpty() && chosen->difference.laterOffset >= 0)
        finding.next = {.text = Text::tr("A later message is unusual, so look at that one. Do not skip the next one.")};
    DiagnosisRecord record(u"message"_s, Text::tr("The first uncommitted message of %1")
                                             .arg(client::partitionName({chosen->topic, chosen->record.partition})));
    record.add(u"offset"_s, Text::tr("Offset"), format::count(chosen->record.offset), chosen->record.offset);
    record.add(u"summary"_s, Text::tr("Compared"), chosen->difference.summary, chosen->difference.summary);
    record.addRest(toJson(*chosen));
    return record.section;
}

Result<operations::Section> keysSection(const operations::Context& context, const Finding& finding) {
    const auto& [topic, partition] = finding.partitions.first();
    const auto keys = TRY(messages::readHotKeys(TRY(sourceOf(context, topic)), partition));
    QStringList lines;
    for (const auto& each : keys.keys)
        lines.append(u"%1: %2"_s.arg(each.key, format::count(each.count)));
    DiagnosisRecord record(u"hotKeys"_s, Text::tr("The keys of %1").arg(client::partitionName({topic, partition})));
    record.add(u"summary"_s, Text::tr("Summary"), keys.summary, keys.summary);
    record.add(u"keys"_s, Text::tr("Most frequent"), lines.join(u'\n'), toJson(keys)[u"keys"]);
    record.addRest(toJson(keys));
    return record.section;
}

/// Whether the age of the oldest unread message is all that a minute of watching would tell. A group that commits
/// nothing takes longer than that to judge, unless it has lost its members or something holds it up.
bool isAgeAllThereIs(const Diagnosis& found, const diagnosis::History& history) {
    constexpr qint64 kObstaclesSeenMs = 20'000;
    const auto isHeldUp = [](const auto& each) { return each.transactionAt >= 0 || each.log.leader.downSinceMs > 0; };
    return found.watchedMs >= kObstaclesSeenMs && found.first().figures.contains(u"oldestUnreadMs") &&
           history.runs.isEmpty() && history.departed.isEmpty() && history.rebalancingSinceMs == 0 &&
           (!history.members.isEmpty() || !history.hasProtocol) && std::ranges::none_of(history.partitions, isHeldUp);
}

/// The diagnosis stands without them, so a failure leaves the list empty.
QList<timeline::ClusterChange> changesAround(const operations::Context& context, const diagnosis::History& history) {
    const inventory::Look look{.troubleSinceMs = history.nowMs, .settingsOf = scopeOf(history).topics.values()};
    return inventory::lookOnce(context, look).value_or(inventory::Changes()).records;
}

Result<QString> incidentReport(const Diagnosis& found, const QString& headline,
                               const QList<activity::GroupEvent>& changes, const operations::Context& context) {
    auto* reconstructor = TRY(context.backend<activity::Reconstructor>());
    return reportOf(readIncident(*reconstructor, found, headline, changes), context.cluster().name);
}

Result<operations::Answer> diagnoseGroup(const operations::Arguments& arguments, operations::Context& context) {
    // The longer one stays below the minute after which assistants commonly give up on a tool.
    constexpr qint64 kWatchMinMs = 10'000, kWatchMaxMs = 55'000;
    const QString group = arguments.text(u"group"_s), topic = arguments.text(u"topic"_s);
    const qint64 watchMs = arguments.has(u"watch"_s) ? TRY(parseDuration(arguments.text(u"watch"_s))) : -1;
    const auto lacksTopic = [&topic](const diagnosis::History& history) {
        return !topic.isEmpty() && !history.partitions.isEmpty() && history.problem.isEmpty() &&
               std::ranges::none_of(history.partitions,
                                    [&](const auto& each) { return each.partition.topic == topic; });
    };
    // It has a reconstructor of its own, because it cancels that when it has seen enough.
    activity::PastOfWatch past(std::make_shared<activity::Reconstructor>(
        context.cluster().config, TRY(context.backend<activity::Reconstructor>())->history()));
    qint64 resumedMs = 0;
    const auto extend = [&](timeline::GroupRecord& record) {
        resumedMs = record.resumedMs;
        past.join(record);
    };
    const auto isEnough = [&](const diagnosis::History& history, qint64 watchedMs) {
        const bool awaitsPast = past.isReading() && history.lag.value > 0;
        if (lacksTopic(history) || watchedMs >= (watchMs >= 0 ? watchMs + (awaitsPast ? kWatchMinMs : 0) : kWatchMaxMs))
            return true;
        if (watchMs >= 0 || watchedMs < kWatchMinMs || awaitsPast)
            return false;
        // A lag that has only begun to grow looks harmless at first.
        const Diagnosis found = diagnose(history, topic);
        const bool isFine = found.cause() == Cause::None || found.cause() == Cause::Harmless;
        // A loss shows at once, but it takes a few commits to see how a running consumer gets on.
        const bool awaitsProgress = found.progress().cause == Cause::Unknown && !history.members.isEmpty();
        return (isAlarming(found.cause()) && !awaitsProgress) ||
               (found.cause() == Cause::None && found.lag.value <= 0) || (isFine && found.watchedMs >= kWatchMaxMs) ||
               isAgeAllThereIs(found, history);
    };
    auto* observer = TRY(context.backend<session::Observer>());
    auto history = TRY(diagnosis::watchGroup(*observer, context.cluster().config, group, extend, isEnough));
    if (lacksTopic(history))
        return fail(ErrorCode::NotFound, Text::tr("diagnose group %1").arg(group),
                    Text::tr("the group does not read the topic %1").arg(topic));

    if (isAlarming(diagnose(history, topic).cause()))
        history.changes = changesAround(context, history);
    Diagnosis found = diagnose(history, topic);
    if (const auto metadata = TRY(context.backend<wire::AdminClient>())->metadata())
        diagnosis::addWatchedProblems(found, diagnosis::watchedProblems(context, metadata->clusterId, history.nowMs));
    operations::Answer answer;
    for (auto& finding : found.findings) {
        using Kind = diagnosis::NextStep::Kind;
        if (finding.next.kind == Kind::Message || finding.next.kind == Kind::Keys) {
            const auto section = finding.next.kind == Kind::Message ? messageSection(context, history, finding)
                                                                    : keysSection(context, finding);
            if (!section)
                answer.notes.append(Text::tr("The messages could not be read: %1").arg(section.error().why));
            else if (std::ranges::count(answer.sections, section->id, &operations::Section::id) == 0)
                answer.sections.append(*section);
        }
        if (!finding.next.command.isEmpty())
            finding.next.command += context.cluster().commandOptions;
    }
    if (!found.otherCauses().isEmpty())
        answer.sections.prepend(otherCausesSection(found));
    const auto problems = topic.isEmpty() ? past.past().problems : QList<problems::Problem>();
    const auto clusterChanges = activity::changesOf(scopeOf(history), history.changes);
    const auto changes = activity::changesOf(history) + clusterChanges;
    const auto events = activity::eventsOf(group, changes, problems, 0, std::numeric_limits<qint64>::max());
    const activity::Headline headline = activity::headlineOf(found, events);
    answer.sections.prepend(diagnosisSection(found, headline, resumedMs > 0 ? history.nowMs - resumedMs : 0));
    if ((headline.beganEarlier || found.cause() == Cause::Unknown) && !past.isReading() &&
        past.past().replayed.isEmpty())
        answer.notes.append(Text::tr("The group's past is not known, because %1.").arg(past.past().whyUnknown));
    if (!history.isShare)
        answer.sections.append(memberLagSection(found));
    answer.sections.append(verdictSection(found, history));
    if (arguments.flag(u"history"_s)) {
        DiagnosisRecord record(u"history"_s, {});
        record.addRest(toJson(history));
        answer.sections.append(record.section);
    }
    answer.saved = std::bind_front(incidentReport, found, headline.text, clusterChanges);
    return answer;
}

} // namespace

void declareDiagnoseGroup(operations::Registry& registry) {
    using operations::Parameter;
    registry.add({
        .id = u"group diagnose"_s,
        .title = Text::tr("Say why a group is behind"),
        .description =
            Text::tr("Reads the group's past, watches it for a few seconds, and gives the cause, since when, "
                     "the evidence, a forecast and the next step. Where the past cannot be read, a group "
                     "that commits nothing may take three minutes to tell from one that commits rarely."),
        .parameters = {{.name = u"group"_s,
                        .help = Text::tr("The group."),
                        .positional = true,
                        .required = true,
                        .completion = Parameter::Names::Groups},
                       {.name = u"watch"_s,
                        .help = Text::tr("Watch for this long, such as 3m. By default it stops when it is sure, "
                                         "and within a minute."),
                        .chooser = Parameter::Chooser::Duration},
                       {.name = u"topic"_s,
                        .help = Text::tr("Report only on this topic."),
                        .completion = Parameter::Names::Topics},
                       {.name = u"history"_s,
                        .type = Parameter::Type::Flag,
                        .help = Text::tr("Add the recorded offsets and members to the JSON, for a bug report.")}},
        .examples = {{u"billing"_s, u"--watch"_s, u"2s"_s}, {u"billing"_s}, {u"billing"_s, u"--watch"_s, u"3m"_s}},
        .query = diagnoseGroup,
    });
}

} // namespace models::applications
