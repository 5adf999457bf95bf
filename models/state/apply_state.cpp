#include "models/state/apply_state.h"

#include "models/changes/cluster_reads.h"
#include "models/changes/state_check.h"
#include "models/state/bulk_topics.h"
#include "models/state/saved_plan.h"
#include "models/state/state_arguments.h"
#include "models/state/state_file.h"
#include "models/state/text.h"
#include "models/yaml/reader.h"

#include <QJsonArray>

namespace models::state {

using namespace Qt::StringLiterals;

namespace {

constexpr int kObstaclesShown = 20;
/// A larger plan leaves out what it would repeat for each step: its assumptions and the commands of Kafka's tools.
constexpr qsizetype kDetailedStepsMax = 10;
/// A short plan lists all updates and deletions if there are at most this many.
constexpr int kEssentialRowsMax = 20;

/// "Topic orders: retention.ms"
QString labelOfDifference(const Difference& difference) {
    const QStringList patterns{Text::tr("Settings of %1"), Text::tr("Topic %1"),     Text::tr("ACL of %1"),
                               Text::tr("Quota of %1"),    Text::tr("Schema of %1"), Text::tr("Connector %1"),
                               Text::tr("Cluster %1"),     Text::tr("User %1"),      Text::tr("Seed of %1")};
    const QString label = difference.name.isEmpty()
                              ? titleOf(difference.kind)
                              : patterns.at(static_cast<int>(difference.kind)).arg(difference.name);
    return difference.property.isEmpty() ? label : u"%1, %2"_s.arg(label, difference.property);
}

/// One sentence for each reason why something stays although the file does not list it.
QStringList keptSentences(const Drift& drift) {
    QMap<QString, QStringList> byNote;
    for (const auto& each : drift.differences)
        if (each.action == Difference::Action::Unlisted)
            byNote[each.note].append(each.property.isEmpty() ? each.name : u"%1 (%2)"_s.arg(each.name, each.property));
    QStringList sentences;
    for (const auto& [note, names] : byNote.asKeyValueRange())
        sentences.append(
            note.isEmpty()
                ? Text::tr("These are not in the file, and only pruning deletes them: %1.").arg(changes::someOf(names))
                : u"%1: %2"_s.arg(changes::someOf(names), note));
    return sentences;
}

/// "3 created, 1 updated"
QString summaryOfDrift(const Drift& drift) {
    QStringList parts;
    if (const int count = drift.count(Difference::Action::Create))
        parts.append(Text::tr("%Ln created", nullptr, count));
    if (const int count = drift.count(Difference::Action::Update))
        parts.append(Text::tr("%Ln updated", nullptr, count));
    if (const int count = drift.count(Difference::Action::Delete))
        parts.append(Text::tr("%Ln deleted", nullptr, count));
    return parts.join(u", ");
}

Result<operations::Change> readApplyState(const QJsonObject& json, const operations::Registry& registry) {
    if (json.contains(u"changes"))
        return changes::readBulkBatch(json, registry, stateRunner());
    return operations::Change(TRY(ApplyState::fromJson(json)));
}

} // namespace

operations::ChangeType ApplyState::type() {
    return {{{u"ApplyState"_s, Text::tr("Apply state")}}, {.kafka = true}};
}

QJsonObject ApplyState::toJson() const {
    QJsonArray kinds;
    for (const Kind kind : options.scope.kinds)
        kinds.append(idOf(kind));
    QJsonObject json{{u"kind"_s, u"ApplyState"_s}, {u"state"_s, toYaml(state)},
                     {u"kinds"_s, kinds},          {u"prefixes"_s, QJsonArray::fromStringList(options.scope.prefixes)},
                     {u"prune"_s, options.prune},  {u"fit"_s, options.fit}};
    if (state.seed)
        json.insert(u"folder"_s, state.folder);
    return json;
}

Result<ApplyState> ApplyState::fromJson(const QJsonObject& json) {
    operations::Arguments scope;
    for (const QJsonValue kind : json[u"kinds"].toArray())
        scope.add(u"kind"_s, kind.toString());
    for (const QJsonValue prefix : json[u"prefixes"].toArray())
        scope.add(u"prefix"_s, prefix.toString());
    const ApplyOptions options{TRY(scopeIn(scope)), json[u"prune"].toBool(), json[u"fit"].toBool()};
    return ApplyState{TRY(fromYaml(json[u"state"].toString(), json[u"folder"].toString())), options};
}

QList<QStringList> ApplyState::commands() const {
    const QString file = fileName.isEmpty() ? u"FILE"_s : fileName;
    if (!saved.isEmpty())
        return {{u"state"_s, u"apply"_s, u"--saved"_s, file}};
    return {QStringList{u"state"_s, u"apply"_s, file} + optionWords(options)};
}

QStringList obstaclesOf(const Drift& drift) {
    QStringList lines;
    for (const auto& each : drift.differences) {
        if (each.action != Difference::Action::Impossible && each.action != Difference::Action::Unknown)
            continue;
        const QString sentence = u"%1: %2"_s.arg(labelOfDifference(each), each.note);
        lines.append(each.line > 0 ? yaml::atLine(each.line, sentence) : sentence);
    }
    if (const auto more = static_cast<int>(lines.size()) - kObstaclesShown; more > 0)
        lines = lines.first(kObstaclesShown) << Text::tr("The drift has %n more obstacle(s).", nullptr, more);
    return lines;
}

Result<operations::Plan> planDrift(operations::Context& context, const Drift& drift, const QStringList& command) {
    operations::Plan plan = TRY(changes::makeBulkBatch(drift.changes, stateRunner(), command)->plan(context));
    plan.lines.clear();
    const bool altersFew =
        drift.count(Difference::Action::Update) + drift.count(Difference::Action::Delete) <= kEssentialRowsMax;
    for (const auto& each : drift.differences) {
        if (each.action == Difference::Action::Unlisted)
            continue;
        const operations::PlanLine line{labelOfDifference(each), each.actual, each.declared, each.note};
        plan.lines.append(altersFew && each.action != Difference::Action::Create ? operations::essential(line) : line);
    }
    if (plan.undo && drift.changes.size() > 1 && !plan.undoIsPartial)
        plan.undoText = plan.losses.isEmpty()
                            ? Text::tr("Undo takes back all steps, unless something has changed since.")
                            : Text::tr("Undo takes back all steps, but does not bring back lost data.");
    if (drift.changes.size() > kDetailedStepsMax) {
        plan.command.clear();
        for (auto& assumption : plan.assumptions)
            assumption.statement.clear();
    }
    return plan;
}

namespace {

Result<operations::Plan> planSteps(const ApplyState& change, operations::Context& context) {
    const Drift drift = TRY(findDrift(context, change.state, change.options));
    if (QStringList lines = obstaclesOf(drift); !lines.isEmpty()) {
        lines.append(Text::tr("Nothing was applied. Correct the file, or leave these out by kind or prefix."));
        return fail(ErrorCode::Refused, {}, lines.join(u'\n'));
    }
    QStringList notes = drift.notes;
    for (const auto& gap : drift.gaps)
        notes.append(gap.text);
    const QStringList kept = keptSentences(drift);
    if (drift.changes.isEmpty()) {
        const QString claim = drift.notes.isEmpty()
                                  ? Text::tr("the cluster has what the file declares.")
                                  : Text::tr("apart from the following, the cluster has what the file declares.");
        const QString reason = (QStringList{claim} + kept + notes).join(u' ');
        return fail(ErrorCode::NothingToDo, {}, reason.endsWith(u'.') ? reason.chopped(1) : reason);
    }

    operations::Plan plan = TRY(planDrift(context, drift, change.commands().first()));
    plan.title = plan.action = Text::tr("Apply state");
    plan.doneText = Text::tr("Applied the state: %1").arg(summaryOfDrift(drift));
    plan.headline =
        (plan.losses.isEmpty() ? Text::tr("The cluster will get what the file declares: %1.")
                               : Text::tr("The cluster will get what the file declares, and data will be lost: %1."))
            .arg(summaryOfDrift(drift));
    plan.result = {};
    plan.subject.clear(); // The user confirms a loss with the cluster's name.
    plan.consequences += kept;
    plan.warnings = notes + plan.warnings;
    return plan;
}

} // namespace

Result<operations::Plan> ApplyState::plan(operations::Context& context) const {
    auto plan = planSteps(*this, context);
    if (plan)
        changes::assumeServers(*plan, context.cluster().config);
    if (!saved.isEmpty())
        TRY(checkSavedPlan(context, saved, plan));
    return plan;
}

// The plan replaces this change with the batch of its steps, so the pipeline never calls these two.
Result<QString> ApplyState::apply(const client::ApprovedPlan&, operations::Context&) const {
    return fail(ErrorCode::Internal, {}, Text::tr("the state has not been planned"));
}

Result<operations::Verified> ApplyState::verify(const operations::Plan&, operations::Context&) const {
    return fail(ErrorCode::Internal, {}, Text::tr("the state has not been planned"));
}

void declareApplyState(operations::Registry& registry) {
    registry.addNestingKind(ApplyState::type().kinds.first(), readApplyState);
    auto parameters = applyParameters();
    parameters.first().required = false;
    parameters.append(
        {.name = u"saved"_s,
         .type = operations::Parameter::Type::File,
         .help = Text::tr("Apply exactly the plan that state plan --output has saved, instead of FILE. It is "
                          "refused if the cluster has changed since.")});
    registry.add(
        {.id = u"state apply"_s,
         .title = Text::tr("Make a cluster match a state file"),
         .description = Text::tr("It creates and updates, and deletes only with --prune. A section that the "
                                 "file omits is not managed. If the file has a mistake, or asks for something "
                                 "impossible, nothing is applied."),
         .parameters = parameters,
         .examples = {{u"state.yaml"_s}, {u"state.yaml"_s, u"--kind"_s, u"acls"_s, u"--prune"_s}},
         .change = [](const operations::Arguments& arguments, operations::Context&) -> Result<operations::Change> {
             const ApplyOptions options = TRY(applyOptionsIn(arguments));
             if (arguments.has(u"saved"_s) == arguments.has(u"file"_s))
                 return fail(ErrorCode::Invalid, u"FILE"_s,
                             Text::tr("give either a state file, or a plan with --saved"));
             if (arguments.has(u"saved"_s) && !optionWords(options).isEmpty())
                 return fail(ErrorCode::Invalid, optionWords(options).first(),
                             Text::tr("a saved plan has its own options"));
             if (!arguments.has(u"saved"_s))
                 return ApplyState{TRY(stateIn(arguments)), options, arguments.text(u"@file"_s)};
             const QString saved = TRY(arguments.fileText(u"saved"_s));
             auto change = TRY(readSavedPlan(saved));
             change.fileName = arguments.text(u"@saved"_s);
             return change;
         }});
}

} // namespace models::state
