#include "models/changes/batch_change.h"

#include "models/changes/cluster_reads.h"
#include "models/changes/text.h"
#include "models/operations/operation.h"

#include <QJsonArray>
#include <QLocale>
#include <QSet>
#include <algorithm>

namespace models::changes {
namespace {

using namespace Qt::StringLiterals;
using operations::Change;
using operations::ChangeType;
using operations::Context;
using operations::Plan;
using operations::Verified;

constexpr int kNamesMax = 8;

struct Batch {
    QList<Change> changes;
    QList<Plan> plans = {}; ///< One for each change, once the batch is planned.

    static ChangeType type() { return {{{u"Together"_s, Text::tr("Several changes")}}, {}}; }
    [[nodiscard]] ChangeType combinedType() const;
    [[nodiscard]] QString auditKind() const { return changes.isEmpty() ? u"Together"_s : changes.first()->auditKind(); }
    [[nodiscard]] QJsonObject toJson() const;
    [[nodiscard]] QList<QStringList> commands() const;
    Result<Plan> plan(Context& context) const;
    Result<QString> apply(const client::ApprovedPlan& approved, Context& context) const;
    Result<Verified> verify(const Plan& plan, Context& context) const;
};

/// Returns each sentence once, with the targets of which it is true.
QStringList sentencesOf(const QList<Plan>& plans, const std::function<QStringList(const Plan&)>& read) {
    QStringList order;
    QHash<QString, QStringList> targets;
    for (const auto& plan : plans)
        for (const auto& text : read(plan)) {
            if (!targets.contains(text))
                order.append(text);
            targets[text].append(plan.target);
        }
    QStringList sentences;
    for (const auto& text : std::as_const(order)) {
        QStringList names = targets.value(text);
        names.removeDuplicates();
        if (names.size() == 1) {
            sentences.append(text.startsWith(names.first() + u' ') ? text : u"%1: %2"_s.arg(names.first(), text));
            continue;
        }
        if (const auto more = static_cast<int>(names.size()) - kNamesMax; more > 1)
            names = names.first(kNamesMax) << Text::tr("%n more", nullptr, more);
        // A number in the sentence must not be taken for the total.
        sentences.append(Text::tr("%1 This applies to each of %2.").arg(text, QLocale().createSeparatedList(names)));
    }
    return sentences;
}

QString batchTitle(const QList<Plan>& plans) {
    const auto count = static_cast<int>(plans.size());
    const auto titleBy = [count](const Plan& plan) { return plan.titleOfMany ? plan.titleOfMany(count) : QString(); };
    const QString title = titleBy(plans.first());
    const bool alike =
        !title.isEmpty() && std::ranges::all_of(plans, [&](const Plan& plan) { return titleBy(plan) == title; });
    return alike ? title : Text::tr("Apply %n change(s)", nullptr, count);
}

/// "Deleted topic orders and 8 more"
QString batchDoneText(const QList<Plan>& plans, const QStringList& targets) {
    const auto verbOf = [](const Plan& plan) {
        return plan.doneText.endsWith(u' ' + plan.target) ? plan.doneText.chopped(plan.target.size()) : QString();
    };
    const auto count = static_cast<int>(plans.size());
    const QString verb = verbOf(plans.first());
    if (!verb.isEmpty() && std::ranges::all_of(plans, [&](const Plan& plan) { return verbOf(plan) == verb; }))
        return plans.first().doneText + Text::tr(" and %n more", nullptr, count - 1);
    return Text::tr("Applied %n change(s) to %1", nullptr, count).arg(someOf(targets));
}

/// Adds what the plans rely on. A later plan of the same batch is compared with it.
void addState(Plan& batch, const QList<Plan>& plans) {
    QStringList expectations;
    QSet<QString> assumed;
    for (const auto& plan : plans) {
        expectations.append(plan.expectation);
        for (auto line : plan.lines) {
            if (plan.linesOmitTarget)
                line.what.prepend(plan.target + u": "_s);
            batch.lines.append(line);
        }
        for (const auto& assumption : plan.assumptions)
            if (!assumed.contains(assumption.key)) {
                assumed.insert(assumption.key);
                batch.assumptions.append(assumption);
            }
    }
    batch.expectation = operations::fingerprint(expectations);
}

void addUndo(Plan& batch, const QList<Plan>& plans) {
    Batch undo;
    QList<Plan> settled;
    QStringList permanent;
    for (const auto& plan : plans) {
        if (plan.undo)
            undo.changes.append(plan.undo);
        else
            permanent.append(plan.target);
        if (plan.settledUndo)
            settled.append(*plan.settledUndo);
    }
    const QString& first = plans.first().undoText;
    if (!permanent.isEmpty() && !undo.changes.isEmpty())
        batch.undoText = Text::tr("Cannot be undone, because the change to %1 is permanent.").arg(someOf(permanent));
    else if (std::ranges::all_of(plans, [&first](const Plan& plan) { return plan.undoText == first; }))
        batch.undoText = first;
    else
        batch.undoText = sentencesOf(plans, [](const Plan& plan) { return QStringList{plan.undoText}; }).join(u' ');
    if (permanent.isEmpty())
        batch.undo = undo;
    if (settled.size() == plans.size()) {
        Plan state;
        addState(state, settled);
        batch.settledUndo = std::make_shared<const Plan>(std::move(state));
    }
}

ChangeType Batch::combinedType() const {
    ChangeType all = type();
    for (const auto& change : changes) {
        const ChangeType one = change->type();
        all.needs.kafka |= one.needs.kafka;
        all.needs.registry |= one.needs.registry;
        all.needs.service |= one.needs.service;
        all.needs.localCluster |= one.needs.localCluster;
        all.needs.savedSettings |= one.needs.savedSettings;
        all.exclusive |= one.exclusive;
    }
    return all;
}

QJsonObject Batch::toJson() const {
    QJsonArray all;
    for (const auto& change : changes)
        all.append(change->toJson());
    return {{u"kind"_s, u"Together"_s}, {u"changes"_s, all}};
}

QList<QStringList> Batch::commands() const {
    QList<QStringList> all;
    for (const auto& change : changes) {
        const auto some = change->commands();
        if (some.isEmpty()) // The others alone would not do the same.
            return {};
        all.append(some);
    }
    return all;
}

Result<Plan> Batch::plan(Context& context) const {
    if (changes.isEmpty())
        return fail(ErrorCode::Invalid, {}, Text::tr("there is nothing to change"));
    Batch planned;
    Plan batch;
    QStringList targets;
    QStringList subjects;
    QStringList commands;
    for (const auto& change : changes) {
        Plan one = TRY(change->plan(context));
        if (!one.change)
            one.change = change;
        batch.safety = std::max(batch.safety, one.safety);
        targets.append(one.target);
        subjects.append(one.subject);
        commands.append(one.command);
        planned.changes.append(one.change);
        planned.plans.append(std::move(one));
    }
    const QList<Plan>& all = planned.plans;
    targets.removeDuplicates();
    subjects.removeDuplicates();
    batch.title = batch.action = batchTitle(all);
    batch.doneText = batchDoneText(all, targets);
    batch.target = targets.join(u", ");
    if (subjects.size() == 1)
        batch.subject = subjects.first();
    if (!commands.contains(QString()))
        batch.command = commands.join(u'\n');
    batch.consequences = sentencesOf(all, &Plan::consequences);
    batch.losses = sentencesOf(all, &Plan::losses);
    batch.warnings = sentencesOf(all, &Plan::warnings);
    batch.hasSteps = true;
    addState(batch, all);
    addUndo(batch, all);
    batch.change = planned;
    return batch;
}

Result<QString> Batch::apply(const client::ApprovedPlan& approved, Context& context) const {
    for (qsizetype i = 0; i < changes.size(); ++i) {
        const auto done = changes[i]->apply(approved, context);
        if (done)
            continue;
        Error error = done.error();
        if (i > 0)
            error.why = Text::tr("%1 of %2 changes were applied, then the one to %3 failed: %4")
                            .arg(QString::number(i), QString::number(changes.size()), plans.value(i).target, error.why);
        return std::unexpected(error);
    }
    return QString();
}

Result<Verified> Batch::verify(const Plan&, Context& context) const {
    QStringList seen;
    QStringList missing;
    for (const auto& one : plans) {
        const Verified verified = TRY(one.change->verify(one, context));
        if (!verified.seen)
            missing.append(one.target);
        else if (!verified.text.isEmpty())
            seen.append(verified.text);
    }
    if (!missing.isEmpty())
        return Verified{Text::tr("waiting for %1").arg(someOf(missing)), false};
    // What differs from one change to the next is in the audit entry's lines.
    seen.removeDuplicates();
    return Verified{seen.size() == 1 ? seen.first() : QString(), true};
}

Result<Change> readBatch(const QJsonObject& json, const operations::Registry& registry) {
    Batch batch;
    for (const QJsonValue part : json[u"changes"].toArray())
        batch.changes.append(TRY(registry.changeFromJson(part.toObject())));
    if (batch.changes.isEmpty())
        return fail(ErrorCode::Corrupt, {}, Text::tr("the batch contains no changes"));
    return Change(batch);
}

} // namespace

Change makeBatch(const QList<Change>& changes) {
    return changes.size() == 1 ? changes.first() : Change(Batch{changes});
}

QList<Change> partsOf(const Change& change) {
    const auto* batch = change.as<Batch>();
    return batch != nullptr ? batch->changes : QList<Change>{change};
}

void declareBatchChange(operations::Registry& registry) {
    registry.addNestingKind(Batch::type().kinds.first(), readBatch);
}

} // namespace models::changes
