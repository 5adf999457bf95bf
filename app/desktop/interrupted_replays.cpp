#include "app/desktop/interrupted_replays.h"

#include "models/base/format.h"
#include "models/base/task.h"
#include "models/replay/edits.h"
#include "models/replay/facts.h"
#include "models/replay/replay_history.h"
#include "models/replay/replay_messages.h"
#include "models/replay/resume.h"
#include "ui/changes/plan_view.h"
#include "ui/shell/error_text.h"
#include "ui/widgets/many.h"
#include "ui/widgets/plan_dialog.h"

namespace app::desktop {

using namespace models;
using namespace Qt::StringLiterals;
using replay::ReplayState;
using ui::theme::Tone;
using workbench::Services;

namespace {

bool isFile(const replay::StoredReplay& replay) {
    return replay.sourceServers.startsWith(u'/');
}

QString progressText(const replay::ReplayControl& control) {
    const auto progress = control.progress();
    const QString arrived =
        InterruptedReplays::tr("%1 message(s) arrived, %2.", nullptr, ui::widgets::many(progress.tally.sent))
            .arg(format::count(progress.tally.sent), format::bytes(progress.tally.bytes));
    return progress.waitingFor.isEmpty()
               ? arrived
               : arrived + u' ' + InterruptedReplays::tr("Waiting: %1").arg(progress.waitingFor);
}

} // namespace

InterruptedReplays::InterruptedReplays(Services& services, ui::shell::MainWindow& main)
    : m_services(services)
    , m_main(main) {
    m_main.setTasks([this] { return tasks(); });
    if (!m_services.database)
        return;
    connect(m_services.audit.get(), &audit::AuditLog::changed, this,
            &InterruptedReplays::look); // a replay that ends is noted there
    look();
}

void InterruptedReplays::look() {
    using Found = Result<QList<Stored>>;
    task::run(
        this, [store = replay::ReplayStore(m_services.database)]() mutable { return replay::interrupted(store); },
        [this](const Found& found) {
            if (!found)
                return;
            m_interrupted = *found;
            if (!std::exchange(m_notified, true))
                tell();
        });
}

void InterruptedReplays::tell() {
    QList<Stored> crashed = m_interrupted;
    crashed.removeIf([](const Stored& replay) { return replay.state != ReplayState::Running; });
    if (crashed.isEmpty())
        return;
    const auto& newest = crashed.first();
    const QString text = crashed.size() == 1
                             ? tr("The replay of %1 to %2 was interrupted after %3 message(s).", nullptr,
                                  ui::widgets::many(newest.tally.sent))
                                   .arg(newest.sourceTopic, newest.targetTopic, format::count(newest.tally.sent))
                             : tr("%n replay(s) were interrupted.", nullptr, static_cast<int>(crashed.size()));
    m_main.notify({text, Tone::Warn, tr("Show"), [this] {
                       if (auto* show = m_main.actions().find(u"view.jobs"_s))
                           show->trigger();
                   }});
}

QList<ui::shell::Task> InterruptedReplays::tasks() const {
    auto* self = const_cast<InterruptedReplays*>(this); // what is chosen later changes it
    QList<ui::shell::Task> all;
    for (const auto& running : m_running) {
        const auto& control = running.progress->control;
        ui::shell::Task task{running.title,
                             control.paused() ? tr("paused") : tr("running"),
                             Tone::Info,
                             [progress = running.progress] { return progressText(progress->control); },
                             {}};
        task.choices.append({control.paused() ? tr("Continue") : tr("Pause"), [progress = running.progress] {
                                 progress->control.setPaused(!progress->control.paused());
                             }});
        task.choices.append({tr("Stop"), [progress = running.progress] { progress->control.stop(); }});
        all.append(task);
    }
    for (const auto& replay : m_interrupted) {
        ui::shell::Task task;
        const bool back = replay.edits && replay.edits->toOriginal;
        task.title = back ? tr("Send messages of %1 back").arg(replay.sourceTopic)
                          : tr("Replay %1 to %2").arg(replay.sourceTopic, replay.targetTopic);
        task.state = replay.state == ReplayState::Stopped  ? tr("stopped")
                     : replay.state == ReplayState::Failed ? tr("failed")
                                                           : tr("interrupted");
        task.tone = replay.state == ReplayState::Stopped ? Tone::Neutral : Tone::Warn;
        const bool gone = replay.sourceServers.startsWith(u"/proc/"_s); // standard input
        const bool known = !gone && !keyOf(replay.targetServers).isEmpty() &&
                           (isFile(replay) || !keyOf(replay.sourceServers).isEmpty());
        QString detail = tr("%1 message(s) arrived as of %2.", nullptr, ui::widgets::many(replay.tally.sent))
                             .arg(format::count(replay.tally.sent), format::dateTime(replay.updatedMs));
        if (!known)
            detail += u' ' + tr("To continue, run its command again.");
        task.detail = [detail] { return detail; };
        if (known) {
            task.choices.append({tr("Continue…"), [self, replay] { self->proceed(replay, false); }});
            if (!isFile(replay) ||
                replay::readingOf(replay)) // else it is imported anew on the page that asks how to read it
                task.choices.append({tr("Start over…"), [self, replay] { self->proceed(replay, true); }});
        }
        task.choices.append({tr("Forget"), [self, id = replay.id] { self->forget(id); }});
        all.append(task);
    }
    return all;
}

QString InterruptedReplays::keyOf(const QString& servers) const {
    client::ClientConfig wanted;
    wanted.bootstrapServers = servers;
    const auto addresses = wanted.servers();
    const auto same = [&addresses](client::ClientConfig config, const QString& bootstrap) {
        config.bootstrapServers = bootstrap;
        const auto theirs = config.servers();
        return std::any_of(theirs.begin(), theirs.end(),
                           [&addresses](const QString& one) { return addresses.contains(one); });
    };
    QStringList keys;
    for (const auto& cluster : m_services.local.clusters())
        if (same({}, cluster.bootstrapServers))
            keys.append(Services::localKey(cluster.name));
    if (m_services.connections)
        for (const auto& profile : m_services.connections->profiles())
            if (same({}, profile.config.bootstrapServers))
                keys.append(profile.id);
    // "localhost:9092" may be this computer or, through ssh, another one: nothing is sent by a guess.
    return keys.size() == 1 ? keys.first() : QString();
}

void InterruptedReplays::proceed(const Stored& replay, bool anew) {
    QStringList keys{keyOf(replay.targetServers)};
    if (!isFile(replay))
        keys.append(keyOf(replay.sourceServers));
    for (const auto& key : keys) {
        auto* session = m_services.session(key);
        if (!session || session->state() == session::SessionState::Connected)
            continue;
        m_services.connectTo(key);
        m_main.notify({tr("%1 is not connected. Try again when it is.").arg(session->name()), Tone::Warn});
        return;
    }
    auto* service = m_services.changes(keys.first());
    auto* source = m_services.session(keys.last());
    if (!service || !source)
        return;
    replay::Order order = replay::orderToResume(replay);
    if (anew) // Without an ID of its own, the same request would continue the old replay.
        order.id = replay::newReplayId();
    order.target = m_services.session(keys.first())->config().client;
    operations::ClusterInfo sourceCluster;
    if (!isFile(replay)) {
        order.source = source->config().client;
        if (const auto* sourceService = m_services.changes(keys.last()))
            sourceCluster = sourceService->target().info();
    }
    auto progress = std::make_shared<replay::ReplayContext>(m_services.database);
    service->plan(models::replay::ReplayMessages{order, progress, sourceCluster}, this,
                  [this, service = QPointer(service), progress,
                   old = anew ? replay.id : QString()](const Result<models::operations::Plan>& plan) {
                      if (!plan) {
                          m_main.notify({ui::shell::failureSentence(plan.error()), Tone::Bad});
                          return;
                      }
                      if (!service)
                          return;
                      auto shown = *plan;
                      shown.action = old.isEmpty() ? tr("Continue") : tr("Start over");
                      auto* dialog = ui::changes::openPlan(shown, service, m_main, &m_main);
                      connect(dialog, &ui::widgets::PlanDialog::approved, this,
                              [this, service, plan = *plan, progress, old, dialog] {
                                  dialog->dismiss();
                                  if (!old.isEmpty())
                                      forget(old);
                                  if (service)
                                      begin(service, plan, progress);
                              });
                  });
}

void InterruptedReplays::begin(changes::ChangeService* service, const models::operations::Plan& plan,
                               std::shared_ptr<replay::ReplayContext> progress) {
    m_running.append({plan.title, progress});
    m_main.notify({tr("Started: %1. See Running tasks for progress.").arg(plan.title), Tone::Info});
    service->apply(plan, this, [this, plan, progress](const Result<changes::Applied>& outcome) {
        m_running.removeIf([&progress](const Running& running) { return running.progress == progress; });
        if (outcome)
            m_main.notify({tr("%1: %2").arg(progress->report && progress->report->finished ? plan.doneText : plan.title,
                                            outcome->verified),
                           Tone::Good});
        else
            m_main.notify({tr("%1 Nothing is lost: you can continue from Running tasks.")
                               .arg(ui::shell::whatFailed(outcome.error())),
                           Tone::Bad});
        look();
    });
}

void InterruptedReplays::forget(const QString& id) {
    using Done = Result<void>;
    task::run(
        this, [store = replay::ReplayStore(m_services.database), id]() mutable { return replay::forget(store, id); },
        [this](const Done& done) {
            if (!done)
                m_main.notify({ui::shell::failureSentence(done.error()), Tone::Bad});
            look();
        });
}

} // namespace app::desktop
