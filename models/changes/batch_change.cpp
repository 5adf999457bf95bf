#include "models/changes/batch_change.h"

#include "models/base/refusal.h"
#include "models/changes/bulk_batch.h"
#include "models/changes/cluster_reads.h"
#include "models/changes/text.h"
#include "models/operations/harm.h"
#include "models/operations/operation.h"

#include <QJsonArray>
#include <QLocale>
#include <QSet>
#include <algorithm>
#include <atomic>
#include <future>

namespace models::changes {
namespace {

using namespace Qt::StringLiterals;
using operations::Change;
using operations::ChangeType;
using operations::Context;
using operations::Plan;
using operations::Verified;

constexpr int kNamesMax = 8;
constexpr qsizetype kBatchThreadsMax = 24;
constexpr qsizetype kChangesPerThread = 16;

struct Batch {
    QList<Change> changes;
    QList<Plan> plans = {}; ///< One for each change, once the batch is planned.
    std::shared_ptr<const BulkRunner> runner = {};
    QStringList command = {};
    QList<operations::Harm> harms = {}; ///< Those of the batch as a whole.

    static ChangeType type() { return {{{u"Together"_s, Text::tr("Several changes")}}, {}}; }
    [[nodiscard]] ChangeType combinedType() const;
    [[nodiscard]] QString auditKind() const {
        return runner || changes.isEmpty() ? storedKind().name : changes.first()->auditKind();
    }
    [[nodiscard]] operations::StoredKind storedKind() const { return runner ? runner->kind() : type().kinds.first(); }
    [[nodiscard]] QJsonObject toJson() const;
    [[nodiscard]] QList<QStringList> commands() const;
    Result<Plan> plan(Context& context) const;
    Result<QString> apply(const client::ApprovedPlan& approved, Context& context) const;
    Result<Verified> verify(const Plan& plan, Context& context) const;
};

/// Calls `step` with the index of each change, until one fails. In a bulk batch, the first change of each kind runs
/// alone, so that the copies of the context remember what all of them ask.
Result<void> forEachChange(const Batch& batch, Context& context,
                           const std::function<Result<void>(qsizetype, Context&)>& step) {
    const bool isConcurrent =
        batch.runner && batch.changes.size() > kChangesPerThread && batch.runner->isConcurrent(context);
    QSet<QString> kinds;
    QList<qsizetype> rest;
    for (qsizetype i = 0; i < batch.changes.size(); ++i) {
        const Change& change = batch.changes.at(i);
        if (isConcurrent && kinds.contains(change->auditKind()) && change->type().needs.kafka) {
            rest.append(i);
            continue;
        }
        kinds.insert(change->auditKind());
        TRY(step(i, context));
    }
    std::atomic<qsizetype> next = 0;
    const auto work = [&](Context own) -> Result<void> { // NOLINT(performance-unnecessary-value-param)
        for (qsizetype i = next++; i < rest.size(); i = next++)
            if (auto done = step(rest.at(i), own); !done) {
                next = rest.size();
                return done;
            }
        return {};
    };
    const qsizetype threads = std::min(kBatchThreadsMax, (rest.size() + kChangesPerThread - 1) / kChangesPerThread);
    std::vector<std::future<Result<void>>> workers; // Destroying them waits for their threads.
    workers.reserve(static_cast<std::size_t>(threads));
    for (qsizetype i = 0; i < threads; ++i)
        workers.push_back(std::async(std::launch::async, work, context));
    for (auto& worker : workers)
        TRY(worker.get());
    return {};
}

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

QList<operations::Harm> harmsOf(const QList<Plan>& plans) {
    QList<operations::Harm> harms;
    for (const auto kind : operations::allHarmKinds()) {
        const auto textsOfKind = [kind](const Plan& plan) {
            QStringList texts;
            for (const auto& harm : plan.harms)
                if (harm.kind == kind)
                    texts.append(harm.text);
            return texts;
        };
        for (const auto& text : sentencesOf(plans, textsOfKind))
            harms.append({kind, text});
    }
    return harms;
}

QString batchTitle(const QList<Plan>& plans) {
    const auto count = static_cast<int>(plans.size());
    const auto titleBy = [count](const Plan& plan) { return plan.titleOfMany ? plan.titleOfMany(count) : QString(); };
    const QString title = titleBy(plans.first());
    const bool alike =
        !title.isEmpty() && std::ranges::all_of(plans, [&](const Plan& plan) { return titleBy(plan) == title; });
    return alike ? title : Text::tr("Apply %n change(s)", nullptr, count);
}

QString batchHeadline(const QList<Plan>& plans, const Plan& batch) {
    const auto count = static_cast<int>(plans.size());
    if (count == 1)
        return plans.first().headline;
    const auto headlineBy = [count](const Plan& plan) {
        return plan.headlineOfMany ? plan.headlineOfMany(count) : QString();
    };
    QString headline = headlineBy(plans.first());
    if (!headline.isEmpty() &&
        std::ranges::all_of(plans, [&](const Plan& plan) { return headlineBy(plan) == headline; }))
        return headline;
    const Plan& first = plans.first();
    const Plan& last = plans.last();
    if (count == 2 && first.change->auditKind() != last.change->auditKind() && !first.headline.isEmpty() &&
        !last.headline.isEmpty())
        return first.headline + u' ' + last.headline;
    return batch.losses.isEmpty() ? Text::tr("%n change(s) will be applied.", nullptr, count)
                                  : Text::tr("%n change(s) will be applied, and data will be lost.", nullptr, count);
}

/// Adds the sentences of all plans, who is affected by them, and the result that they share.
void addWords(Plan& batch, const QList<Plan>& plans) {
    batch.consequences = sentencesOf(plans, &Plan::consequences);
    batch.losses = sentencesOf(plans, &Plan::losses);
    batch.lossesWithCopy = sentencesOf(
        plans, [](const Plan& plan) { return plan.lossesWithCopy.isEmpty() ? plan.losses : plan.lossesWithCopy; });
    batch.harms = harmsOf(plans);
    batch.warnings = sentencesOf(plans, &Plan::warnings);
    batch.headline = batchHeadline(plans, batch);
    batch.details = sentencesOf(plans, [&plans](const Plan& plan) {
        const bool isSaid = plans.size() == 1 || plan.headline.isEmpty() || plan.losses.contains(plan.headline) ||
                            plan.consequences.contains(plan.headline);
        return isSaid ? plan.details : QStringList{plan.headline} + plan.details;
    });
    for (const auto& plan : plans)
        for (auto each : plan.affected) {
            if (plans.size() > 1 && each.name != plan.target && each.kind != operations::Affected::Kind::User)
                each.effect = u"%1: %2"_s.arg(plan.target, each.effect);
            batch.affected.append(each);
        }
    const auto& result = plans.first().result;
    if (std::ranges::all_of(plans, [&result](const Plan& plan) {
            return plan.result.page == result.page && plan.result.name == result.name;
        }))
        batch.result = result;
}

/// "Deleted topic orders and 8 more"
QString batchDoneText(const QList<Plan>& plans, const QStringList& targets) {
    const auto verbOf = [](const Plan& plan) {
        return plan.doneText.endsWith(u' ' + plan.target) ? plan.doneText.chopped(plan.target.size()) : QString();
    };
    const auto count = static_cast<int>(plans.size());
    if (count == 1)
        return plans.first().doneText;
    // "Sent a message to orders and 2 more" would seem to count topics.
    const bool repeatsTarget = plans.first().headlineOfMany && targets.size() < count;
    const QString verb = repeatsTarget ? QString() : verbOf(plans.first());
    if (!verb.isEmpty() && std::ranges::all_of(plans, [&](const Plan& plan) { return verbOf(plan) == verb; }))
        return plans.first().doneText + Text::tr(" and %n more", nullptr, count - 1);
    return Text::tr("Applied %n change(s) to %1", nullptr, count).arg(someOf(targets));
}

/// Adds what the plans rely on. A later plan of the same batch is compared with it.
void addState(Plan& batch, const QList<Plan>& plans) {
    QStringList expectations;
    QSet<QString> assumed;
    QSet<QString> essentials;
    for (const auto& plan : plans) {
        expectations.append(plan.expectation);
        for (auto line : plan.lines) {
            // A setting that many targets get has to be shown only once.
            if (line.weight == operations::PlanLine::Weight::Essential) {
                const QString setting = line.what + u'=' + line.after;
                if (essentials.contains(setting))
                    line.weight = operations::PlanLine::Weight::Usual;
                essentials.insert(setting);
            }
            if (plan.linesOmitTarget && line.what != plan.target)
                line.what.prepend(plan.target + u": "_s);
            // The content of several messages would bury the plan's sentences.
            batch.lines.append(operations::routine(line, line.isContent && plans.size() > 1));
        }
        for (const auto& assumption : plan.assumptions)
            if (!assumed.contains(assumption.key)) {
                assumed.insert(assumption.key);
                batch.assumptions.append(assumption);
            }
    }
    batch.expectation = operations::fingerprint(expectations);
}

void addUndo(Plan& batch, const QList<Plan>& plans, const std::shared_ptr<const BulkRunner>& runner) {
    Batch undo{.changes = {}, .runner = runner};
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
    if (runner) {
        std::ranges::reverse(undo.changes);
        std::ranges::reverse(settled);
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
    batch.undoIsPartial = permanent.isEmpty() && std::ranges::any_of(plans, &Plan::undoIsPartial);
    if (batch.undoIsPartial && plans.size() > 1)
        batch.undoText = Text::tr("Undo reverses every step, but some of them only in part.") + u' ' +
                         sentencesOf(plans, [](const Plan& plan) {
                             return plan.undoIsPartial ? QStringList{plan.undoText} : QStringList();
                         }).join(u' ');
    if (settled.size() == plans.size()) {
        Plan state;
        addState(state, settled);
        batch.settledUndo = std::make_shared<const Plan>(std::move(state));
    }
}

ChangeType Batch::combinedType() const {
    ChangeType all{{storedKind()}, {}};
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
    return {{u"kind"_s, storedKind().name}, {u"changes"_s, all}};
}

QList<QStringList> Batch::commands() const {
    if (!command.isEmpty())
        return {command};
    QList<QStringList> all;
    for (const auto& change : changes) {
        const auto some = change->commands();
        if (some.isEmpty()) // The others alone would not do the same.
            return {};
        all.append(some);
    }
    return all;
}

/// Returns the plans of the changes that are needed. One that is not needed must not make the others count as done.
Result<QList<Plan>> neededPlans(const Batch& batch, Context& context) {
    std::vector<Result<Plan>> results(static_cast<std::size_t>(batch.changes.size()));
    TRY(forEachChange(batch, context, [&](qsizetype i, Context& own) -> Result<void> {
        auto& plan = results[static_cast<std::size_t>(i)];
        plan = batch.changes[i]->plan(own);
        if (plan && !plan->change)
            plan->change = batch.changes[i];
        if (!plan && plan.error().code != ErrorCode::NothingToDo)
            return std::unexpected(plan.error());
        return {};
    }));
    QList<Plan> needed;
    for (auto& plan : results) {
        if (plan)
            needed.append(std::move(*plan));
        else if (batch.runner) // Its feature has found each change to be needed, and shows them all.
            return fail(ErrorCode::Refused, plan.error().what, plan.error().why);
    }
    if (needed.isEmpty())
        return std::unexpected(results.front().error());
    return needed;
}

Result<Plan> Batch::plan(Context& context) const {
    if (changes.isEmpty())
        return fail(ErrorCode::Invalid, {}, Text::tr("there is nothing to change"));
    Batch planned{{}, TRY(neededPlans(*this, context)), runner, command, harms};
    Plan batch;
    QStringList targets;
    QStringList subjects;
    QStringList commands;
    for (const auto& one : std::as_const(planned.plans)) {
        batch.safety = std::max(batch.safety, one.safety);
        targets.append(one.target);
        subjects.append(one.subject);
        commands.append(one.command);
        for (const auto& server : one.servers)
            if (!batch.servers.contains(server))
                batch.servers.append(server);
        planned.changes.append(one.change);
    }
    const QList<Plan>& all = planned.plans;
    targets.removeDuplicates();
    subjects.removeDuplicates();
    batch.title = batch.action = batchTitle(all);
    batch.doneText = batchDoneText(all, targets);
    batch.target = runner ? someOf(targets) : targets.join(u", ");
    if (subjects.size() == 1)
        batch.subject = subjects.first();
    if (!commands.contains(QString()))
        batch.command = commands.join(u'\n');
    batch.hasSteps = true;
    addWords(batch, all);
    addState(batch, all);
    addUndo(batch, all, runner);
    if (all.size() == 1 && !harms.isEmpty()) // The batch only carries the harm, so the change keeps its own words.
        batch = all.first();
    batch.harms += harms;
    batch.change = planned;
    return batch;
}

Result<QString> Batch::apply(const client::ApprovedPlan& approved, Context& context) const {
    for (qsizetype i = 0; i < changes.size();) {
        const auto unlocked = approved.checkUnlocked();
        const auto some = runner && unlocked ? runner->applySome(changes, i, approved, context) : Result<qsizetype>(0);
        if (!some) {
            Error error = some.error();
            error.changedNothing = error.changedNothing && i == 0;
            if (error.changedNothing)
                return std::unexpected(error);
            error.why = Text::tr("%1 of %2 changes were applied, and then a request for several failed: %3")
                            .arg(QString::number(i), QString::number(changes.size()), error.toString());
            return std::unexpected(error);
        }
        const auto done = *some > 0  ? Result<QString>()
                          : unlocked ? changes[i]->apply(approved, context)
                                     : std::unexpected(unlocked.error());
        if (done) {
            i += std::max<qsizetype>(*some, 1);
            continue;
        }
        Error error = done.error();
        error.changedNothing =
            i == 0 && (!unlocked || error.changedNothing || (!plans.value(0).hasSteps && wasTurnedDown(error)));
        if (i == 0 && runner && changes.size() > 1)
            error.why = u"%1: %2"_s.arg(plans.value(i).target, error.why);
        if (i > 0)
            error.why = Text::tr("%1 of %2 changes were applied, then the one to %3 failed: %4")
                            .arg(QString::number(i), QString::number(changes.size()), plans.value(i).target, error.why);
        return std::unexpected(error);
    }
    return QString();
}

Result<Verified> Batch::verify(const Plan&, Context& context) const {
    std::vector<Verified> results(static_cast<std::size_t>(plans.size()));
    if (!plans.isEmpty())
        TRY(forEachChange(*this, context, [&](qsizetype i, Context& own) -> Result<void> {
            results[static_cast<std::size_t>(i)] = TRY(changes[i]->verify(plans[i], own));
            return {};
        }));
    QStringList seen;
    QStringList missing;
    for (qsizetype i = 0; i < plans.size(); ++i) {
        const Verified& verified = results[static_cast<std::size_t>(i)];
        if (!verified.seen)
            missing.append(plans[i].target);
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
    return readBulkBatch(json, registry, nullptr);
}

} // namespace

Change makeBulkBatch(const QList<Change>& changes, std::shared_ptr<const BulkRunner> runner,
                     const QStringList& command) {
    return Batch{changes, {}, std::move(runner), command};
}

Result<Change> readBulkBatch(const QJsonObject& json, const operations::Registry& registry,
                             std::shared_ptr<const BulkRunner> runner) {
    QList<Change> changes;
    for (const QJsonValue part : json[u"changes"].toArray())
        changes.append(TRY(registry.changeFromJson(part.toObject())));
    if (changes.isEmpty())
        return fail(ErrorCode::Corrupt, {}, Text::tr("the batch contains no changes"));
    return makeBulkBatch(changes, std::move(runner));
}

Change makeBatch(const QList<Change>& changes) {
    return changes.size() == 1 ? changes.first() : Change(Batch{changes});
}

Change makeHarmfulBatch(const QList<Change>& changes, const operations::Harm& harm) {
    return Batch{.changes = changes, .harms = {harm}};
}

Change withParts(const Change& change, const QList<Change>& parts) {
    const auto* batch = change.as<Batch>();
    return batch != nullptr && !batch->harms.isEmpty() ? Change(Batch{.changes = parts, .harms = batch->harms})
                                                       : makeBatch(parts);
}

QList<Change> partsOf(const Change& change) {
    const auto* batch = change.as<Batch>();
    return batch != nullptr ? batch->changes : QList<Change>{change};
}

void declareBatchChange(operations::Registry& registry) {
    registry.addNestingKind(Batch::type().kinds.first(), readBatch);
}

} // namespace models::changes
