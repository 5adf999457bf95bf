#include "ui/sending/replay_text.h"

#include "models/base/flag_hints.h"
#include "models/base/format.h"
#include "models/replay/copy_text.h"
#include "models/replay/edit_preview.h"
#include "ui/changes/plan_view.h"
#include "ui/widgets/many.h"

#include <QCoreApplication>

namespace ui::sending {

using namespace Qt::StringLiterals;
using models::replay::Finding;
using models::replay::Prepared;
namespace format = models::format;

namespace {

struct CardText {
    Q_DECLARE_TR_FUNCTIONS(ReplayCard)
};

QStringList findingsAt(const QList<Prepared>& parts, Finding::Level level) {
    QStringList texts;
    for (const auto& finding : models::replay::findingsOf(parts))
        if (finding.level == level)
            texts << models::withoutFlagHints(finding.text);
    return texts;
}

/// Only what becomes different.
QList<widgets::PlanLine> changedLines(const QList<Prepared>& parts) {
    const auto& order = parts.first().order;
    QList<widgets::PlanLine> lines;
    for (const auto& part : parts)
        if (part.newTopic)
            lines.append({part.order.targetTopic, {}, models::replay::describeNewTopic(part)});
    for (const auto& rule : models::replay::rulesOf(parts))
        lines.append({rule.field, CardText::tr("original"), models::masking::toTitle(rule.method)});
    if (!order.options.keepTimestamps)
        lines.append({CardText::tr("Timestamps"), CardText::tr("original"), CardText::tr("the time of sending")});
    if (!order.options.keepHeaders)
        lines.append({CardText::tr("Headers"), CardText::tr("present"), CardText::tr("only those that name a schema")});
    return lines;
}

/// What the user has asked for beyond a plain copy.
QStringList specialSteps(const QList<Prepared>& parts) {
    const Prepared& first = parts.first();
    const auto& order = first.order;
    const auto count = models::replay::countOf(parts);
    qint64 offsets = 0, arrived = 0, tried = 0;
    std::optional<qint64> duplicates = 0;
    for (const auto& part : parts) {
        offsets += part.offsetsLeft();
        arrived += part.earlier ? part.earlier->tally.sent : 0;
        tried += part.earlier || part.newTopic ? 0 : part.order.alreadySent.size();
        duplicates = duplicates && part.duplicates ? std::optional(*duplicates + *part.duplicates) : std::nullopt;
    }
    QStringList steps;
    if (first.earlier)
        steps << CardText::tr("It continues after %Ln message(s) that arrived earlier.", nullptr,
                              widgets::many(arrived));
    if (tried > 0)
        steps << CardText::tr("The messages that you tried are left out.");
    if (std::ranges::any_of(parts, [](const Prepared& part) { return part.order.needsSelection; }))
        steps << CardText::tr("Up to %1 messages are searched first.").arg(format::count(offsets));
    if (count.guess)
        steps << CardText::tr("About %1 match, judging by the first ones.").arg(format::count(*count.guess));
    if (const QString field = order.options.distinct; !field.isEmpty())
        steps << (duplicates
                      ? CardText::tr("%Ln duplicate(s) by %1 will be left out.", nullptr, widgets::many(*duplicates))
                      : CardText::tr("Duplicates by %1 will be left out."))
                     .arg(field);
    if (const auto added = models::replay::describeNewSchemas(models::replay::schemaStepsOf(parts)); !added.isEmpty())
        steps << CardText::tr("These schemas will be registered: %1.").arg(added.join(u"; "));
    for (const auto& edit : order.edits ? order.edits->list : QList<models::replay::Edit>())
        steps << CardText::tr("Every message will be changed: %1").arg(models::replay::toText(edit));
    if (const auto& file = first.source.file; file.encoder)
        steps << CardText::tr("The messages will be encoded: %1")
                     .arg((file.valueEncoding + u'\n' + file.keyEncoding).trimmed());
    if (order.messagesPerSecond > 0)
        steps << CardText::tr("It will take about %1.")
                     .arg(format::duration(count.guess.value_or(count.messages) * 1000 / order.messagesPerSecond));
    return steps;
}

QStringList routineSteps(const QList<Prepared>& parts) {
    const Prepared& first = parts.first();
    QStringList placements, steps;
    for (const auto& part : parts)
        placements << models::replay::describePlacement(part.order);
    placements.removeDuplicates();
    if (const qint64 bytes = models::replay::countOf(parts).bytes; bytes > 0)
        steps << CardText::tr("About %1 will be sent.").arg(format::bytes(bytes));
    steps << (first.order.file.isEmpty()
                  ? CardText::tr("Only committed messages are read, and no group's offsets move.")
                  : models::replay::describe(first.source.file))
          << CardText::tr("Partitions: %1.").arg(placements.join(u"; "));
    if (!models::replay::schemaStepsOf(parts).isEmpty())
        steps << CardText::tr("Schema IDs are rewritten.");
    const auto rules = models::replay::rulesOf(parts);
    if (!rules.isEmpty())
        steps << CardText::tr("If masking fails, the copy stops.");
    if (std::ranges::count(rules, models::masking::Method::Pseudonym, &models::masking::Rule::method) > 0)
        steps << CardText::tr("Equal values get equal pseudonyms, so joins still work.");
    if (first.order.file.isEmpty() && !first.withinCluster)
        steps << CardText::tr("Nothing changes on the source, but its History records the copy.");
    return steps;
}

/// Returns nothing for a group that has nothing to do with the messages' topics, unless the plan has named it.
std::optional<widgets::PlanParty> progressOf(const models::session::Group& group,
                                             const models::client::Arrivals& arrivals, bool isNamed, bool isOne) {
    qsizetype passed = 0;
    bool hasBegun = false, readsTopic = false;
    for (const auto& [place, arrival] : arrivals.asKeyValueRange())
        for (const auto& each : group.partitions) {
            readsTopic = readsTopic || each.partition.topic == place.topic;
            passed += each.partition == place && each.committed > arrival.last ? 1 : 0;
            hasBegun = hasBegun || (each.partition == place && each.committed > arrival.first);
        }
    if (group.isReplay || (!readsTopic && !isNamed))
        return std::nullopt;
    const auto readsIt = [&group](const auto& place) {
        return std::ranges::any_of(group.partitions,
                                   [&](const auto& each) { return each.partition.topic == place.topic; });
    };
    if (passed > 0 && passed == std::ranges::count_if(arrivals.keys(), readsIt))
        return widgets::PlanParty{u"group"_s, group.id,
                                  isOne ? CardText::tr("Has read it.") : CardText::tr("Has read them.")};
    if (group.error)
        return widgets::PlanParty{u"group"_s, group.id,
                                  CardText::tr("Its offsets cannot be read: %1").arg(group.error->why), true};
    QString effect = hasBegun ? CardText::tr("Has read some of them.")
                     : isOne  ? CardText::tr("Has not read it yet.")
                              : CardText::tr("Has not read them yet.");
    if (group.isIdle())
        effect += u' ' + CardText::tr("It has no members.");
    return widgets::PlanParty{u"group"_s, group.id, effect, true};
}

} // namespace

widgets::PlanText cardText(const models::operations::Plan& plan, const QList<Prepared>& parts) {
    auto text = changes::planText(plan);
    text.isNarrow = true;
    text.lines = changedLines(parts);
    text.consequences = specialSteps(parts) + findingsAt(parts, Finding::Level::Note);
    text.details = routineSteps(parts) + findingsAt(parts, Finding::Level::Detail);
    return text;
}

widgets::PlanText refusedText(const QList<Prepared>& parts, const QString& refusal) {
    const QStringList blockers = findingsAt(parts, Finding::Level::Blocker);
    return {.headline = CardText::tr("Nothing can be sent with these settings."),
            .losses = blockers.isEmpty() ? QStringList(models::withoutFlagHints(refusal)) : blockers,
            .warnings = findingsAt(parts, Finding::Level::Warning)};
}

widgets::PlanText resultText(const models::operations::Plan& plan, const models::replay::Report& report,
                             const models::session::GroupsSnapshot* groups) {
    const auto& arrivals = report.arrivals;
    const bool isOne = report.tally.sent == 1;
    widgets::PlanText text;
    text.isNarrow = true;
    text.details << CardText::tr("Sending %1 took %2.")
                        .arg(format::bytes(report.tally.bytes), format::duration(report.elapsedMs));
    text.headline =
        isOne && !arrivals.isEmpty()
            ? CardText::tr("The message arrived in %1, partition %2, at offset %3.")
                  .arg(arrivals.firstKey().topic, QString::number(arrivals.firstKey().partition),
                       format::count(arrivals.first().first))
            : CardText::tr("%Ln message(s) arrived in %1.", nullptr, widgets::many(report.tally.sent)).arg(plan.target);
    if (arrivals.isEmpty()) {
        text.consequences << CardText::tr(
            "Samsa cannot say which groups have read them, because it did not record their offsets.");
        return text;
    }
    for (const auto& [place, arrival] : arrivals.asKeyValueRange())
        if (!isOne)
            text.details << (arrival.count == 1
                                 ? CardText::tr("%1, partition %2: offset %3")
                                       .arg(place.topic, QString::number(place.partition), format::count(arrival.first))
                                 : CardText::tr("%1, partition %2: offsets %3 to %4")
                                       .arg(place.topic, QString::number(place.partition), format::count(arrival.first),
                                            format::count(arrival.last)));
    text.details << CardText::tr("A group counts as having read a message once it has committed an offset past it.");
    text.affectedTitle = isOne ? CardText::tr("Who has read it") : CardText::tr("Who has read them");
    if (groups == nullptr || groups->pending) {
        text.consequences << CardText::tr("Samsa does not know yet which groups have read this topic.");
        return text;
    }
    QStringList named;
    for (const auto& each : plan.affected)
        if (each.kind == models::operations::Affected::Kind::Group)
            named << each.name;
    for (const auto& group : groups->groups)
        if (const auto party = progressOf(group, arrivals, named.removeAll(group.id) > 0, isOne))
            text.affected << *party;
    for (const auto& id : std::as_const(named))
        text.affected.append({u"group"_s, id, CardText::tr("The cluster does not list this group."), true});
    if (groups->completeness.kind == models::Certainty::Kind::Stale)
        text.warnings << models::explanation(groups->completeness);
    else if (!groups->completeness.isExact())
        text.warnings << CardText::tr("Some groups may be missing, because %1.").arg(groups->completeness.reason);
    else if (text.affected.isEmpty())
        text.consequences << CardText::tr("No group reads %1.").arg(plan.target);
    return text;
}

} // namespace ui::sending
