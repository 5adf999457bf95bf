#include "app/commands/change_command.h"

#include "app/commands/plan_text.h"
#include "app/commands/printing.h"
#include "app/common/apply_plan.h"
#include "app/common/exit_code.h"
#include "app/common/interrupts.h"
#include "app/common/progress_line.h"
#include "app/common/terminal.h"
#include "app/common/text.h"
#include "embedded-broker/platform/program_end.h"
#include "embedded-broker/platform/terminal.h"
#include "embedded-broker/platform/thread.h"
#include "models/changes/interrupt_gate.h"
#include "models/changes/outcome_text.h"
#include "models/operations/harm.h"
#include "models/store/backup_notes.h"

#include <QDateTime>
#include <QJsonArray>
#include <cstdio>
#include <thread>

namespace app::commands {
namespace {

using models::ErrorCode;
using models::changes::InterruptGate;
using models::operations::Plan;
using namespace Qt::StringLiterals;

/// How long an interrupted change may take to complete its audit entry.
constexpr unsigned kInterruptGraceSeconds = 1;

/// `unseenText` is the plan, if it has not been printed on the terminal yet.
models::Result<void> askUser(const Plan& plan, const QString& unseenText) {
    const bool needsName = !plan.typeToConfirm.isEmpty();
    const QString question =
        needsName ? Text::tr("To confirm, type '%1':").arg(plan.typeToConfirm) : Text::tr("%1? [y/N]").arg(plan.action);
    const auto answer = common::ask(question, unseenText + u'\n');
    if (!answer)
        return models::fail(ErrorCode::Refused, {}, Text::tr("nothing was changed; add --yes to apply this plan"));
    if (needsName ? *answer == plan.typeToConfirm.trimmed() : common::isYes(*answer))
        return {};
    return models::fail(ErrorCode::Refused, {}, Text::tr("not confirmed; nothing was changed"));
}

void cancelApplying(models::workbench::Cluster& cluster) {
    common::printToStderr(Text::tr("interrupted; the change may have been applied, see 'samsa audit list'"));
    platform::startThread("deadline", [] {
        std::this_thread::sleep_for(std::chrono::seconds(kInterruptGraceSeconds));
        platform::ProgramEnd::abandon(kInterrupted);
    });
    cluster.cancel();
}

void stopApplying(models::workbench::Cluster& cluster, const Plan& plan, InterruptGate& gate) {
    if (plan.change && plan.change->isLongRunning()) {
        common::printToStderr(Text::tr("stopping after the current step; interrupt again to exit at once"));
        plan.change->stop();
    } else if (!gate.interrupt([&cluster] { cancelApplying(cluster); })) {
        common::printToStderr(Text::tr("restoring the settings first; interrupt again to exit at once"));
    }
}

/// A backup or a restore notes its progress for the window, and the command reads the same note. Null for other
/// changes.
std::function<QString()> progressOf(const Plan& plan, const QString& clusterKey) {
    const QJsonObject json = plan.change && plan.change->isLongRunning() ? plan.change->toJson() : QJsonObject();
    const QString place = json[u"restore"].toObject(json).value(u"place").toString();
    if (place.isEmpty())
        return {};
    const QString key = plan.change->type().needs.kafka ? clusterKey : u"local:"_s + plan.subject;
    return [key, place, startMs = QDateTime::currentMSecsSinceEpoch()] {
        using Activity = models::store::BackupNote::Activity;
        const auto note = models::store::readBackupNote(key, place);
        if (note.activity == Activity::None || note.activeMs < startMs)
            return QString();
        return (note.activity == Activity::Restoring ? Text::tr("%1 % restored") : Text::tr("%1 % saved"))
            .arg(static_cast<int>(note.share * 100));
    };
}

} // namespace

QJsonObject unappliedJson() {
    return {{u"plan"_s, QJsonValue::Null},     {u"applied"_s, false}, {u"auditId"_s, QJsonValue::Null},
            {u"verified"_s, QJsonValue::Null}, {u"seen"_s, false},    {u"leftOut"_s, QJsonArray()}};
}

models::Result<void> confirmSending(models::workbench::Cluster& cluster, const models::changes::Pipeline& pipeline,
                                    Plan& plan, const Parsed& parsed) {
    plan.allowed = parsed.allowed();
    // The run may meet a harm that the plan could not see, so the audit log gets all that was allowed.
    if (plan.loggedCommand.isEmpty())
        plan.loggedCommand = plan.samsaCommand;
    for (const auto kind : std::as_const(plan.allowed))
        if (!kindsOf(plan.harms).contains(kind))
            plan.loggedCommand += u" --allow "_s + nameOf(kind);
    TRY(common::refuseEarly(cluster, pipeline, plan, parsed.builtIn.texts(u"unlock"_s)));
    if (plan.warnings.isEmpty() || parsed.builtIn.flag(u"yes"_s))
        return {};
    if (const auto answer = common::ask(Text::tr("Continue? [y/N]")); answer && !common::isYes(*answer))
        return models::fail(models::ErrorCode::Refused, {}, Text::tr("not confirmed; nothing was sent"));
    return {};
}

int confirmAndApply(models::workbench::Cluster& cluster, const models::changes::Pipeline& pipeline, Plan plan,
                    const Parsed& parsed) {
    plan.allowed = parsed.allowed();
    const bool json = parsed.json();
    QJsonObject document = unappliedJson();
    document.insert(u"plan"_s, toJson(plan));
    const QString text = planText(plan, pipeline.setup().cluster, parsed.builtIn.flag(u"details"_s));
    // Like the other verbs of `samsa cluster`, the lab's run in scripts without --yes. At a terminal, they show their
    // plan and ask if it loses data.
    const bool isLab = parsed.builtIn.has(u"name"_s);
    const bool asks = !isLab || (plan.safety != models::operations::Safety::Safe && common::canAsk());
    const bool showsPlan = !isLab || plan.safety != models::operations::Safety::Safe || parsed.builtIn.flag(u"plan"_s);
    if (!json && showsPlan && printOutput(text) != kOk)
        return kFailure;

    QStringList unlock = parsed.builtIn.texts(u"unlock"_s);
    unlock.removeAll(QString());
    if (parsed.builtIn.flag(u"plan"_s)) {
        if (const auto locked = pipeline.lockOf(plan); locked && unlock.isEmpty())
            common::printToStderr(locked->why);
        return json ? printOutput(jsonText(document)) : kOk;
    }
    auto allowed = common::refuseEarly(cluster, pipeline, plan, unlock);
    if (allowed && asks && !parsed.builtIn.flag(u"yes"_s))
        allowed = askUser(plan, json || !platform::isTerminal(platform::kStandardOutput) ? text : QString());
    if (!allowed)
        return printError(allowed.error(), json, document);

    const auto gate = std::make_shared<InterruptGate>();
    pipeline.setup().backends->provide<InterruptGate>([shared = gate] { return shared; });
    std::atomic<bool> interrupted = false;
    const auto applied = [&] {
        const common::InterruptScope interrupts([&] {
            interrupted = true;
            stopApplying(cluster, plan, *gate);
        });
        std::optional<common::ProgressLine> progress;
        if (const auto line = progressOf(plan, pipeline.setup().cluster.key))
            progress.emplace(line);
        return common::unlockAndApply(cluster, plan, unlock);
    }();
    if (!applied) {
        if (models::changes::mayHaveApplied(plan, applied.error())) {
            document.insert(u"maybeApplied"_s, true);
            common::printToStderr(Text::tr("the change may have been applied, in whole or in part"));
        } else if (applied.error().changedNothing && applied.error().code != ErrorCode::ReadOnly) {
            common::printToStderr(Text::tr("nothing was changed"));
        }
        const int code = printError(applied.error(), json, document);
        return interrupted ? kInterrupted : code;
    }
    document.insert(u"applied"_s, true);
    document.insert(u"auditId"_s, applied->auditRow);
    document.insert(u"verified"_s, applied->verified);
    document.insert(u"seen"_s, applied->seen);
    document.insert(u"leftOut"_s, QJsonArray::fromStringList(applied->leftOut));
    const int code = applied->leftOut.isEmpty() ? kOk : kIncomplete;
    const QString result = (showsPlan ? u"\n"_s : QString()) + resultText(plan, *applied, pipeline.setup().cluster);
    return printOutput(json ? jsonText(document) : result, interrupted ? kInterrupted : code);
}

} // namespace app::commands
