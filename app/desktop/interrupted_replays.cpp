#include "app/desktop/interrupted_replays.h"

#include "models/base/format.h"
#include "models/replay/edits.h"
#include "models/replay/facts.h"
#include "models/replay/replay_history.h"
#include "models/replay/replay_messages.h"
#include "ui/shell/error_text.h"
#include "ui/widgets/many.h"
#include "ui/widgets/plan_dialog.h"

#include <QCoreApplication>
#include <QThreadPool>

namespace app::desktop {

using namespace models;
using namespace Qt::StringLiterals;
using replay::ReplayState;
using ui::theme::Tone;

namespace {

/// ReplayStore waits for the database, so it is asked elsewhere.
template <class T>
void elsewhere(QObject* context, const std::shared_ptr<store::Database>& database,
               std::function<T(replay::ReplayStore&)> work, std::function<void(const T&)> deliver) {
    QThreadPool::globalInstance()->start(
        [receiver = QPointer<QObject>(context), database, work = std::move(work), deliver = std::move(deliver)] {
            replay::ReplayStore store(database);
            QMetaObject::invokeMethod(
                QCoreApplication::instance(),
                [receiver, deliver, answer = work(store)] {
                    if (receiver)
                        deliver(answer);
                },
                Qt::QueuedConnection);
        });
}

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
    elsewhere<Found>(
        this, m_services.database, [](replay::ReplayStore& store) { return replay::interrupted(store); },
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
        const auto& control = running.desk->control;
        ui::shell::Task task{running.title,
                             control.paused() ? tr("paused") : tr("running"),
                             Tone::Info,
                             [desk = running.desk] { return progressText(desk->control); },
                             {}};
        task.choices.append({control.paused() ? tr("Continue") : tr("Pause"),
                             [desk = running.desk] { desk->control.setPaused(!desk->control.paused()); }});
        task.choices.append({tr("Stop"), [desk = running.desk] { desk->control.stop(); }});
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
    replay::Order order;
    // A new one gets a name before it is planned: the same request would go on with the old one.
    order.id = anew ? replay::newReplayId() : replay.id;
    order.target = m_services.session(keys.first())->config().client;
    order.source = isFile(replay) ? client::ClientConfig() : source->config().client;
    order.file = isFile(replay) ? replay.sourceServers : QString();
    order.reading = replay::readingOf(replay).value_or(replay::ImportOptions());
    order.sourceTopic = replay.sourceTopic;
    order.targetTopic = replay.targetTopic;
    order.placement = replay.keepPartition ? replay::Placement::Keep : replay::Placement::ByKey;
    order.withoutTransactions = !replay.transactional;
    order.ranges = isFile(replay) ? QList<replay::Range>() : replay.ranges;
    order.edits = replay.edits;
    order.chosen = true;
    auto desk = std::make_shared<replay::ReplayContext>(m_services.database);
    service->plan(models::replay::ReplayMessages{order, desk}, this,
                  [this, service = QPointer(service), desk,
                   old = anew ? replay.id : QString()](const Result<models::operations::Plan>& plan) {
                      if (!plan) {
                          m_main.notify({ui::shell::failureSentence(plan.error()), Tone::Bad});
                          return;
                      }
                      ui::widgets::PlanText text;
                      text.title = plan->title;
                      text.target = service ? service->clusterName() : plan->target;
                      for (const auto& line : plan->lines)
                          text.lines.append({line.what, line.before, line.after});
                      text.consequences = plan->consequences;
                      text.warnings = plan->warnings;
                      text.undo = plan->undoText;
                      text.typeToConfirm = plan->typeToConfirm;
                      text.doText = old.isEmpty() ? tr("Continue") : tr("Start over");
                      auto* dialog = new ui::widgets::PlanDialog(text, &m_main);
                      connect(dialog, &ui::widgets::PlanDialog::approved, this,
                              [this, service, plan = *plan, desk, old, dialog] {
                                  dialog->dismiss();
                                  if (!old.isEmpty())
                                      forget(old);
                                  if (service)
                                      begin(service, plan, desk);
                              });
                      dialog->open();
                  });
}

void InterruptedReplays::begin(changes::ChangeService* service, const models::operations::Plan& plan,
                               std::shared_ptr<replay::ReplayContext> desk) {
    m_running.append({plan.title, desk});
    m_main.notify({tr("Started: %1. See Running tasks for progress.").arg(plan.title), Tone::Info});
    service->apply(plan, this, [this, plan, desk](const Result<changes::Applied>& outcome) {
        m_running.removeIf([&desk](const Running& running) { return running.desk == desk; });
        if (outcome)
            m_main.notify({tr("%1: %2").arg(plan.title, outcome->verified), Tone::Good});
        else
            m_main.notify({tr("%1 Nothing is lost: you can continue from Running tasks.")
                               .arg(ui::shell::whatFailed(outcome.error())),
                           Tone::Bad});
        look();
    });
}

void InterruptedReplays::forget(const QString& id) {
    using Done = Result<void>;
    elsewhere<Done>(
        this, m_services.database, [id](replay::ReplayStore& store) { return replay::forget(store, id); },
        [this](const Done& done) {
            if (!done)
                m_main.notify({ui::shell::failureSentence(done.error()), Tone::Bad});
            look();
        });
}

} // namespace app::desktop
