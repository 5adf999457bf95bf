#include "models/changes/pipeline.h"

#include "models/base/language.h"
#include "models/base/reason.h"
#include "models/changes/command_notes.h"
#include "models/changes/content_sweep.h"
#include "models/changes/copy_offer.h"
#include "models/changes/masked_messages.h"
#include "models/changes/operator_check.h"
#include "models/changes/outcome_text.h"
#include "models/changes/principal.h"
#include "models/changes/shown_once.h"
#include "models/changes/state_check.h"
#include "models/changes/text.h"
#include "models/changes/undo_entry.h"
#include "models/changes/undo_record.h"
#include "models/operations/harm.h"
#include "models/operations/shell_text.h"

#include <QJsonDocument>
#include <array>
#include <chrono>
#include <thread>

namespace models::changes {
namespace {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using operations::Change;
using operations::Context;
using operations::Plan;
using operations::Safety;

/// The pauses before each look at the cluster. Metadata reaches the brokers a moment after the controller answers.
constexpr std::array kSettlingPauses{0ms, 50ms, 150ms, 400ms, 1000ms};

std::unique_lock<std::mutex> lockIfExclusive(const Pipeline::Setup& setup, const Change& change) {
    return change->type().exclusive ? std::unique_lock(*setup.exclusive) : std::unique_lock<std::mutex>();
}

QString samsaLines(const QList<QStringList>& commands, const Plan& plan, const operations::ClusterInfo& cluster) {
    const bool needsCluster = plan.change->type().needs.cluster();
    QStringList allowances;
    for (const auto kind : operations::kindsOf(plan.harms))
        allowances << u"--allow"_s << nameOf(kind);
    QStringList lines;
    for (const auto& words : commands) {
        const bool withOptions = needsCluster && words.value(0) != u"cluster";
        const qsizetype end = words.contains(u"--") ? words.indexOf(u"--") : words.size(); // No option may follow "--".
        lines.append(operations::shellLine(QStringList{u"samsa"_s} + words.first(end) + allowances +
                                           (withOptions ? cluster.commandOptions : QStringList()) + words.sliced(end)));
    }
    return lines.join(u'\n');
}

/// The user types when data is lost, or when production is disrupted.
QString confirmationFor(const Plan& plan, const operations::ClusterInfo& cluster, bool production) {
    if (plan.safety == Safety::Safe || (plan.safety == Safety::Disruptive && !production))
        return {};
    if (!plan.subject.isEmpty())
        return plan.subject;
    return cluster.name.isEmpty() ? plan.target : cluster.name;
}

Result<Plan> makePlan(const Pipeline::Setup& setup, const Change& change) {
    Context context(setup.cluster, setup.backends);
    Plan plan = TRY(change->plan(context));
    if (!plan.change)
        plan.change = change;
    if (plan.headline.isEmpty())
        plan.headline = (plan.losses + plan.consequences).value(0);
    if (plan.samsaCommand.isEmpty())
        plan.samsaCommand = samsaLines(plan.change->commands(), plan, setup.cluster);
    assumeServers(plan, setup.cluster.config);
    return plan;
}

Protection protectionFor(const Pipeline::Setup& setup, const Plan& plan) {
    return setup.protect && !plan.change->type().needs.onlySavedSettings() ? setup.protect(plan.servers) : Protection();
}

/// Commands and scripts read the audit log, so what it records of a plan is worded in English.
Plan forAuditLog(const Pipeline::Setup& setup, Plan plan) {
    if (!language::differsFromEnglish())
        return plan;
    const language::InEnglish english;
    if (const auto worded = makePlan(setup, plan.change)) {
        plan.target = worded->target;
        plan.lines = worded->lines;
        plan.undoText = worded->undoText;
    }
    return plan;
}

QString linesText(const QList<operations::PlanLine>& lines, bool after) {
    QStringList texts;
    for (const auto& line : lines)
        if (const QString& value = after ? line.after : line.before; !value.isEmpty() && !line.isContent)
            texts.append(u"%1: %2"_s.arg(line.what, value));
    return texts.join(u'\n');
}

audit::AuditEntry entryFor(const Pipeline::Setup& setup, const Plan& plan) {
    auto entry = audit::newEntry(setup.cluster.key, setup.cluster.name, plan.change->auditKind(), plan.target);
    entry.before = linesText(plan.lines, false);
    entry.after = linesText(plan.lines, true);
    entry.command = plan.command;
    entry.samsaCommand = plan.loggedCommand.isEmpty() ? plan.samsaCommand : plan.loggedCommand;
    entry.undo = toText(plan.undo);
    entry.undoText = plan.undoText;
    entry.undoes = plan.undoes;
    entry.continues = plan.settledUndo != nullptr && !plan.keepsCopy;
    entry.via = setup.via;
    if (plan.change->type().needs.kafka)
        entry.principal = principalOf(setup.cluster.config);
    return entry;
}

/// A change to a server of locked connections also appears in their logs.
void recordForOwners(const Pipeline::Setup& setup, const Plan& plan, const Protection& protection,
                     audit::Outcome outcome, const QString& detail, qint64 row = 0) {
    const language::InEnglish english;
    for (const auto& [key, name] : protection.owners.asKeyValueRange()) {
        const auto own = entryFor(setup, plan);
        auto entry = audit::newEntry(key, name, own.kind, own.target);
        entry.before = own.before;
        entry.after = own.after;
        entry.samsaCommand = own.samsaCommand;
        entry.via = own.via;
        entry.endedMs = entry.startedMs;
        entry.outcome = outcome;
        entry.detail = Text::tr("through %1: %2").arg(setup.cluster.name, detail);
        entry.undoText = row > 0
                             ? Text::tr("Undo entry %1 of %2 instead.").arg(QString::number(row), setup.cluster.name)
                             : own.undoText;
        setup.audit->record({entry}).waitForFinished();
    }
}

/// Records that Samsa sent nothing. The refusal stands even if it cannot be recorded. If the reason may quote a
/// message, `logged` takes its place in the log.
std::unexpected<Error> refuse(const Pipeline::Setup& setup, const Plan& plan, const Error& reason,
                              const Protection& protection = {}, const QString& logged = {}) {
    if (setup.audit != nullptr) {
        auto entry = entryFor(setup, plan);
        entry.endedMs = entry.startedMs;
        entry.outcome = audit::Outcome::Refused;
        entry.detail = logged.isEmpty() ? Reason::inEnglish(reason.why) : logged;
        entry.undo.clear();
        recordForOwners(setup, plan, protection, entry.outcome, entry.detail);
        setup.audit->record({entry}).waitForFinished();
    }
    return std::unexpected(Error{reason.code, plan.title, reason.why, reason.kafkaCode, true});
}

/// What the log gets in place of the reason why a plan with message content was refused. It is empty for other plans.
QString reasonWithoutContent(const Plan& plan, const QList<operations::Harm>& harms = {}) {
    if (std::ranges::none_of(plan.lines, &operations::PlanLine::isContent))
        return {};
    const language::InEnglish english;
    QStringList names;
    for (const auto kind : operations::kindsOf(harms))
        if (!plan.allowed.contains(kind))
            names.append(nameOf(kind));
    return names.isEmpty() ? Text::tr("the plan could not be made again")
                           : Text::tr("its harms were not allowed: %1").arg(names.join(u", "));
}

/// Says which harms the new plan has that the user has not allowed. It is empty if there are none.
QString harmSincePlan(const Plan& plan, const Plan& again) {
    auto harms = again.harms;
    harms.removeIf([&plan](const operations::Harm& harm) { return plan.allowed.contains(harm.kind); });
    if (harms.isEmpty())
        return {};
    return Text::tr("it would now do harm that the plan did not show. %1").arg(operations::textsOf(harms).join(u' '));
}

Applied verifyChange(const Pipeline::Setup& setup, const Plan& plan) {
    Applied applied;
    for (const auto pause : kSettlingPauses) {
        std::this_thread::sleep_for(pause);
        Context context(setup.cluster, setup.backends);
        const auto verified = plan.change->verify(plan, context);
        applied.verified = verified ? verified->text : verified.error().why;
        applied.seen = verified && verified->seen;
        if (applied.seen || (!verified && verified.error().code == ErrorCode::Cancelled))
            break;
    }
    return applied;
}

/// What the audit log says of the outcome, in English. The text of `applied` is verified again if it is translated.
QString auditDetail(const Pipeline::Setup& setup, const Plan& recorded, const Applied& applied, bool isReported) {
    const bool isTranslated = language::differsFromEnglish() && !isReported;
    const language::InEnglish english;
    QString detail = isTranslated ? Reason::inEnglish(applied.verified) : applied.verified;
    if (isTranslated) {
        Context context(setup.cluster, setup.backends);
        if (const auto verified = recorded.change->verify(recorded, context);
            verified && verified->seen == applied.seen)
            detail = verified->text;
    }
    return applied.seen ? detail : Text::tr("accepted, but not visible yet: %1").arg(detail);
}

/// Returns what the undo finds now, which is the state that the change left. Empty if the undo cannot be planned.
QString stateAfter(const Pipeline::Setup& setup, const Plan& plan) {
    if (plan.settledUndo)
        return foundBy(*plan.settledUndo);
    for (const auto pause : kSettlingPauses) {
        std::this_thread::sleep_for(pause);
        const auto undo = makePlan(setup, plan.undo);
        if (undo)
            return foundBy(*undo);
        if (hadNoAnswer(undo.error()))
            break;
    }
    return {};
}

} // namespace

Result<Plan> Pipeline::plan(const Change& change) const {
    if (!change)
        return fail(ErrorCode::Invalid, {}, Text::tr("there is nothing to change"));
    Plan plan = TRY([&] {
        const auto alone = lockIfExclusive(m_setup, change);
        return makePlan(m_setup, change);
    }());
    const Protection protection = protectionFor(m_setup, plan);
    plan.warnings = protection.warnings + plan.warnings;
    plan.serverLock = protection.refusal;
    plan.typeToConfirm = confirmationFor(plan, m_setup.cluster, m_setup.cluster.production || protection.production);
    Context context(m_setup.cluster, m_setup.backends);
    if (const auto operators = context.backend<OperatorCheck>())
        addAdvice(plan, TRY((*operators)->check(plan.change, context)));
    if (const auto offer = context.backend<CopyOffer>())
        TRY((*offer)->addTo(change, plan, context));
    if (const auto sweep = context.backend<ContentSweep>())
        (*sweep)->addWarnings(plan, context);
    if (!plan.copyNote.isEmpty()) // The choice of a copy bears on the command's options.
        plan.samsaCommand = samsaLines(plan.change->commands(), plan, m_setup.cluster);
    return plan;
}

Result<Plan> Pipeline::planUndo(const audit::AuditEntry& entry) const {
    audit::AuditEntry current = entry;
    if (m_setup.audit != nullptr) // Another process may have undone it since the caller read it.
        current.undoneBy = m_setup.audit->entry(entry.id).result().value_or(entry).undoneBy;
    TRY(checkUndoable(current));
    const Change change = TRY(changeFromText(entry.undo, *m_setup.registry));
    if (change->type().needs.cluster())
        TRY(checkCluster(entry, m_setup.cluster.key));
    if (!change->type().needs.service) { // Another registry would only say that it lacks the subject.
        Plan here;
        here.change = change;
        assumeServers(here, m_setup.cluster.config);
        Plan then;
        then.assumptions = stateIn(QJsonDocument::fromJson(entry.leftBehind.toUtf8()).object()).assumptions;
        if (const QString moved = changedSincePlan(then, here); !moved.isEmpty())
            return fail(ErrorCode::ChangedMeanwhile, {},
                        Text::tr("%1 (on the command line, name it with --registry)").arg(moved));
    }
    Plan undo = TRY(plan(change));
    const QString undone = m_setup.registry->titleOfKind(entry.kind);
    undo.title = undo.title.startsWith(undone) ? Text::tr("Undo: %1").arg(undo.title)
                                               : Text::tr("Undo \u201c%1\u201d: %2").arg(undone, undo.title);
    if (const QString difference = changedSince(entry.leftBehind, undo); !difference.isEmpty())
        return fail(ErrorCode::ChangedMeanwhile, undo.title, difference);
    undo.undoes = entry.id;
    undo.samsaCommand = samsaLines({{u"undo"_s, QString::number(entry.id)}}, undo, m_setup.cluster);
    return undo;
}

std::optional<Error> Pipeline::lockOf(const Plan& plan) const {
    return m_setup.locked && !plan.change->type().needs.onlySavedSettings() ? m_setup.locked : plan.serverLock;
}

Result<void> Pipeline::checkHarms(const Plan& plan) const {
    if (const auto allowed = operations::checkAllowed(plan.harms, plan.allowed); !allowed)
        return refuse(m_setup, plan, allowed.error(), {}, reasonWithoutContent(plan, plan.harms));
    return {};
}

Result<Applied> Pipeline::apply(const Plan& plan) const {
    if (!plan.change)
        return fail(ErrorCode::Invalid, plan.title, Text::tr("there is nothing to change"));
    if (m_setup.audit != nullptr) // What `samsa cluster` did earlier must come first in the log.
        (void)takeCommandNotes(*m_setup.audit);
    if (m_setup.locked && !plan.change->type().needs.onlySavedSettings())
        return refuse(m_setup, plan, *m_setup.locked);
    if (m_setup.audit == nullptr)
        return refuse(m_setup, plan, {ErrorCode::Storage, {}, Text::tr("there is no history to write to")});
    audit::AuditLog& log = *m_setup.audit;
    TRY(checkHarms(plan));

    const auto alone = lockIfExclusive(m_setup, plan.change);
    const Plan recorded = forAuditLog(m_setup, plan);
    const auto again = makePlan(m_setup, plan.change);
    if (!again)
        return refuse(m_setup, recorded, again.error(), {}, reasonWithoutContent(plan));
    if (const QString difference = changedSincePlan(plan, *again); !difference.isEmpty())
        return refuse(m_setup, recorded, {ErrorCode::ChangedMeanwhile, {}, difference});
    if (const QString harm = harmSincePlan(plan, *again); !harm.isEmpty())
        return refuse(m_setup, recorded, {ErrorCode::ChangedMeanwhile, {}, harm}, {},
                      reasonWithoutContent(plan, again->harms));

    const Protection protection = protectionFor(m_setup, *again);
    if (protection.refusal)
        return refuse(m_setup, recorded, *protection.refusal, protection);
    client::ApprovedPlan approved(m_setup.cluster.key, 0, again->servers, protection.isUnlocked);
    if (const auto unlocked = approved.checkUnlocked(); !unlocked) // Planning again may have taken minutes.
        return refuse(m_setup, recorded, unlocked.error());

    const auto row = log.intend(entryFor(m_setup, recorded)).result();
    if (!row && row.error().code == ErrorCode::ChangedMeanwhile)
        return refuse(m_setup, recorded, row.error());
    if (!row)
        return std::unexpected(Error{ErrorCode::Storage, plan.title,
                                     Text::tr("the history cannot be written: %1").arg(row.error().why), 0, true});
    approved.m_auditRow = *row;

    Context context(m_setup.cluster, m_setup.backends, false);
    context.setAllowed(plan.allowed);
    const auto sweep = context.backend<ContentSweep>();
    const auto finishSweep = sweep ? (*sweep)->begin(context) : nullptr;
    // The first call covers a change that is killed halfway, and the second one the topics that the change creates.
    rememberMaskedTopics(context, *again);
    const auto report = plan.change->apply(approved, context);
    rememberMaskedTopics(context, *again);
    if (const auto swept = finishSweep ? finishSweep() : Result<void>(); !swept)
        context.noteLeftOut(Text::tr("What Samsa has stored about the cluster could not be erased from this computer: "
                                     "%1. Opening the window tries it again.")
                                .arg(swept.error().toString()));
    if (!report) {
        const Error& error = report.error();
        // A request without an answer may have been carried out.
        const auto outcome = hadNoAnswer(error) ? audit::Outcome::Unknown : audit::Outcome::Failed;
        log.close(*row, outcome, {}, Reason::inEnglish(error.why)).waitForFinished();
        recordForOwners(m_setup, recorded, protection, outcome, Reason::inEnglish(error.why));
        return std::unexpected(Error{error.code, plan.title, error.why, error.kafkaCode, error.changedNothing});
    }

    Applied applied = verifyChange(m_setup, plan);
    applied.auditRow = *row;
    applied.leftOut = context.leftOut();
    // A report with this mark holds a secret, which the user sees once and the log never does.
    const bool isSecret = report->startsWith(kShownOnce);
    if (!report->isEmpty() && !isSecret)
        applied.verified = *report;
    QString detail = auditDetail(m_setup, recorded, applied, !report->isEmpty() && !isSecret);
    if (!applied.leftOut.isEmpty())
        detail.prepend(applied.leftOut.join(u' ') + u' ');
    const auto outcome = applied.leftOut.isEmpty() ? audit::Outcome::Done : audit::Outcome::Incomplete;
    log.close(*row, outcome, {}, detail).waitForFinished();
    recordForOwners(m_setup, recorded, protection, outcome, detail, *row);
    applied.verified = applied.verified.section(u'\n', 0, 0); // Further lines, such as links, are only for the log.
    if (isSecret)
        applied.verified = report->sliced(1);
    if (plan.undo)
        log.noteLeftBehind(*row, stateAfter(m_setup, plan)).waitForFinished();
    return applied;
}

Result<void> Pipeline::recordUnlock(const QString& duration) const {
    if (m_setup.audit == nullptr)
        return fail(ErrorCode::Storage, m_setup.cluster.name, Text::tr("there is no history to write to"));
    const language::InEnglish english;
    auto entry = audit::newEntry(m_setup.cluster.key, m_setup.cluster.name, audit::kUnlockKind, m_setup.cluster.name);
    entry.endedMs = entry.startedMs;
    entry.outcome = audit::Outcome::Done;
    entry.detail = Text::tr("unlocked %1").arg(duration);
    entry.undoText = Text::tr("Unlocking changes nothing on the cluster, so there is nothing to undo.");
    entry.via = m_setup.via;
    entry.principal = principalOf(m_setup.cluster.config);
    TRY(m_setup.audit->record({entry}).result());
    return {};
}

void declarePipeline(operations::Registry& registry) {
    registry.addKinds({{audit::kUnlockKind, Text::tr("Unlock")}});
}

} // namespace models::changes
