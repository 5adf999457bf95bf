#include "app/desktop/interrupted_replays.h"

#include "models/base/format.h"
#include "models/base/task.h"
#include "models/base/while_alive.h"
#include "models/operations/harm.h"
#include "models/replay/edits.h"
#include "models/replay/facts.h"
#include "models/replay/forget_run.h"
#include "models/replay/piped_input.h"
#include "models/replay/replay_history.h"
#include "models/replay/resume.h"
#include "models/replay/send_messages.h"
#include "ui/changes/plan_view.h"
#include "ui/sending/replay_task.h"
#include "ui/shell/error_text.h"
#include "ui/widgets/many.h"
#include "ui/widgets/plan_dialog.h"

#include <QPointer>
#include <QTimer>

namespace app::desktop {

using namespace models;
using namespace Qt::StringLiterals;
using replay::ReplayState;
using ui::theme::Tone;
using workbench::Services;

namespace {

constexpr int kSecondLookMs = 3000;

qint64 sentBy(const QList<replay::StoredReplay>& copy) {
    qint64 sent = 0;
    for (const auto& replay : copy)
        sent += replay.tally.sent;
    return sent;
}

bool hasState(const QList<replay::StoredReplay>& copy, ReplayState state) {
    return std::ranges::count(copy, state, &replay::StoredReplay::state) > 0;
}

/// A continued replay has no page, so its row among the running tasks has the controls.
ui::shell::Task continuedTask(const std::shared_ptr<ui::sending::ReplayTask>& replay) {
    const bool isPaused = replay->context->control.paused();
    return {replay->plan.title,
            isPaused ? InterruptedReplays::tr("paused") : InterruptedReplays::tr("running"),
            isPaused ? Tone::Neutral : Tone::Info,
            [replay] { return replay->text(); },
            {{isPaused ? InterruptedReplays::tr("Resume") : InterruptedReplays::tr("Pause"),
              [replay, isPaused] { replay->context->control.setPaused(!isPaused); }},
             {InterruptedReplays::tr("Stop"), [replay] { replay->context->control.stop(); }}},
            [replay] {
                return ui::shell::TaskProgress{.share = replay->share(), .finished = replay->outcome.has_value()};
            }};
}

} // namespace

InterruptedReplays::InterruptedReplays(Services& services, ui::shell::MainWindow& main)
    : m_services(services)
    , m_main(main) {
    offerTasks();
    if (!m_services.database)
        return;
    connect(m_services.audit.get(), &audit::AuditLog::changed, this,
            &InterruptedReplays::look); // a replay that ends is noted there
    // One that a page continues is noted there shortly before it begins.
    auto* again = new QTimer(this);
    again->setSingleShot(true);
    again->setInterval(kSecondLookMs);
    connect(again, &QTimer::timeout, this, &InterruptedReplays::look);
    connect(m_services.audit.get(), &audit::AuditLog::changed, this, [this, again] {
        if (!m_interrupted.isEmpty())
            again->start();
    });
    look();
}

void InterruptedReplays::offerTasks() {
    // The window outlives this object, and may ask for the tasks at any time.
    m_main.setTasks([self = QPointer(this)] { return self ? self->tasks() : QList<ui::shell::Task>(); });
}

void InterruptedReplays::look() {
    using Found = Result<QList<Stored>>;
    task::run(
        this,
        [store = replay::ReplayStore(m_services.database)]() mutable {
            replay::removeOldInputs(store);
            return replay::interrupted(store);
        },
        [this](const Found& found) {
            if (!found)
                return;
            m_interrupted.clear();
            QStringList names;
            for (const auto& replay : *found) {
                const QString name = replay::copyOf(replay);
                if (!names.contains(name)) {
                    names << name;
                    m_interrupted.emplace_back();
                }
                m_interrupted[names.indexOf(name)].prepend(replay); // In the order in which they were stored.
            }
            if (!m_interrupted.isEmpty())
                offerTasks(); // The status bar then counts them.
            if (!std::exchange(m_notified, true))
                tell();
        });
}

void InterruptedReplays::tell() {
    auto crashed = m_interrupted;
    crashed.removeIf([](const Copy& copy) { return !hasState(copy, ReplayState::Running); });
    if (crashed.isEmpty())
        return;
    const auto& newest = crashed.first().first();
    const qint64 sent = sentBy(crashed.first());
    const QString text =
        crashed.size() > 1
            ? tr("%n task(s) that send messages were interrupted.", nullptr, static_cast<int>(crashed.size()))
        : crashed.first().size() > 1
            ? tr("A copy of several topics was interrupted after %1 message(s).", nullptr, ui::widgets::many(sent))
                  .arg(format::count(sent))
            : tr("Sending from %1 to %2 was interrupted after %3 message(s).", nullptr, ui::widgets::many(sent))
                  .arg(newest.sourceTopic, newest.targetTopic, format::count(sent));
    m_main.notify({text, Tone::Warn, tr("Show"), [this] {
                       if (auto* show = m_main.actions().find(u"view.jobs"_s))
                           show->trigger();
                   }});
}

QString InterruptedReplays::titleOf(const Copy& copy) const {
    const auto& first = copy.first();
    if (first.edits && first.edits->toOriginal)
        return tr("Send messages from %1 again").arg(first.sourceTopic);
    if (first.isOfFile())
        return tr("Import %1 into %2").arg(first.sourceTopic, first.targetTopic);
    if (first.sourceServers == first.targetServers)
        return tr("Send messages from %1 again, to %2").arg(first.sourceTopic, first.targetTopic);
    const auto nameOf = [this](const QString& servers) {
        const QString key = keyOf(servers);
        const auto* profile = m_services.connections ? m_services.connections->find(key) : nullptr;
        return profile != nullptr ? profile->name : key.isEmpty() ? servers : Services::localName(key);
    };
    if (copy.size() > 1)
        return tr("Copy %n topic(s) on %1 to %2", nullptr, static_cast<int>(copy.size()))
            .arg(nameOf(first.sourceServers), nameOf(first.targetServers));
    return tr("Send messages from %1 on %2 again, to %3 on %4")
        .arg(first.sourceTopic, nameOf(first.sourceServers), first.targetTopic, nameOf(first.targetServers));
}

QList<ui::shell::Task> InterruptedReplays::tasks() const {
    auto* self = const_cast<InterruptedReplays*>(this); // what is chosen later changes it
    QList<ui::shell::Task> all;
    QStringList runningIds; // A look that was taken just before one began still lists it as interrupted.
    for (const auto& continued : m_continued) {
        if (const auto running = continued.lock(); running && !running->outcome) {
            all.append(continuedTask(running));
            runningIds << running->plan.change.as<replay::SendMessages>()->order.id;
        }
    }
    for (const auto& copy : m_interrupted) {
        const auto& replay = copy.first();
        if (runningIds.contains(replay.id))
            continue;
        const bool crashed = hasState(copy, ReplayState::Running), failed = hasState(copy, ReplayState::Failed);
        ui::shell::Task task;
        task.title = titleOf(copy);
        task.state = crashed ? tr("interrupted") : failed ? tr("failed") : tr("stopped");
        task.tone = crashed || failed ? Tone::Warn : Tone::Neutral;
        const bool wasPiped = replay::isPipedInput(replay.sourceServers);
        const bool lacksEdits = replay.edits && !replay.edits->withheld.isEmpty();
        const bool known = !wasPiped && !lacksEdits && !keyOf(replay.targetServers).isEmpty() &&
                           (replay.isOfFile() || !keyOf(replay.sourceServers).isEmpty());
        QString detail = tr("%1 message(s) arrived as of %2.", nullptr, ui::widgets::many(sentBy(copy)))
                             .arg(format::count(sentBy(copy)),
                                  format::dateTime(std::ranges::max_element(copy, {}, &Stored::updatedMs)->updatedMs));
        if (wasPiped)
            detail += u' ' + replay::howToContinuePiped(replay, replay::ReplayStore(m_services.database));
        else if (lacksEdits)
            detail += u' ' + tr("Its changes were not stored. To continue, repeat it with the same changes.");
        else if (!known)
            detail += u' ' + tr("To continue, run its command again.");
        task.detail = [detail] { return detail; };
        if (known) {
            task.choices.append({tr("Continue…"), [self, copy] { self->proceed(copy, false); }});
            if (!replay.isOfFile() ||
                replay::readingOf(replay)) // Otherwise only the Import page can say how to read it.
                task.choices.append({tr("Start over…"), [self, copy] { self->proceed(copy, true); }});
        }
        task.choices.append({tr("Forget"), [self, copy] { self->forget(copy); }});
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

void InterruptedReplays::proceed(const Copy& copy, bool startOver) {
    delete m_waiting;
    QStringList keys{keyOf(copy.first().targetServers)};
    if (!copy.first().isOfFile())
        keys.append(keyOf(copy.first().sourceServers));
    for (const auto& key : keys) {
        const auto* session = m_services.session(key);
        if (session == nullptr)
            return;
        if (session->state() == session::SessionState::Connected)
            continue;
        const auto local = m_services.local.cluster(Services::localName(key));
        if (!local || local->up) {
            m_main.notify({tr("Connecting to %1…").arg(session->name()), Tone::Info});
            return waitFor(key, copy, startOver);
        }
        localcluster::StartOptions options;
        options.name = local->name;
        const auto started = [this, key, copy, startOver, name = local->name](const localcluster::Outcome& problem) {
            if (problem)
                m_main.notify({tr("Could not start the local cluster %1: %2").arg(name, *problem), Tone::Bad});
            else
                waitFor(key, copy, startOver);
        };
        m_main.notify({tr("%1 is stopped.").arg(local->name), Tone::Warn, tr("Start"),
                       [this, options, started] { m_services.local.start(options, whileAlive(this, started)); }});
        return;
    }
    plan(copy, startOver);
}

void InterruptedReplays::waitFor(const QString& key, const Copy& copy, bool startOver) {
    auto* session = m_services.session(key);
    if (session == nullptr)
        return;
    delete m_waiting;
    m_waiting = new QObject(this);
    const auto follow = [this, session, copy, startOver] {
        if (session->state() == session::SessionState::Connected) {
            std::exchange(m_waiting, nullptr)->deleteLater();
            proceed(copy, startOver);
        } else if (session->state() == session::SessionState::Failed && !session->config().local) {
            std::exchange(m_waiting, nullptr)->deleteLater();
            m_main.notify({ui::shell::failureSentence(session->stateError()), Tone::Bad});
        }
    };
    connect(session, &session::ClusterSession::stateChanged, m_waiting, [this, follow, waiting = m_waiting.data()] {
        if (waiting == m_waiting)
            follow();
    });
    m_services.connectTo(key);
    if (m_waiting)
        follow();
}

void InterruptedReplays::plan(const Copy& copy, bool startOver) {
    auto* service = m_services.changes(keyOf(copy.first().targetServers));
    const auto* source = copy.first().isOfFile() ? nullptr : m_services.changes(keyOf(copy.first().sourceServers));
    replay::SendMessages change{{}, std::make_shared<replay::ReplayContext>(m_services.database)};
    if (source != nullptr) {
        change.source = source->target().info();
        change.sourceBackends = source->target().backends();
    }
    for (const auto& stored : copy) {
        replay::Order order = replay::orderToResume(stored);
        if (startOver) // Without an ID of its own, the same request would continue the old replay.
            order.replaces = std::exchange(order.id, replay::newReplayId());
        order.source = change.source.config;
        order.target = service->target().info().config;
        change.further.append(order);
    }
    change.order = change.further.takeFirst();
    service->plan(
        change, this, [this, service = QPointer(service), copy, startOver](const Result<operations::Plan>& plan) {
            if (!plan)
                return m_main.notify({ui::shell::failureSentence(plan.error()), Tone::Bad});
            if (!service)
                return;
            auto shown = *plan;
            shown.action = startOver ? tr("Start over") : tr("Continue");
            auto* dialog = ui::changes::openPlan(shown, service, m_main, &m_main);
            connect(dialog, &ui::widgets::PlanDialog::approved, this,
                    [this, service, plan = withHarmsAllowed(*plan), copy, dialog] {
                        dialog->dismiss();
                        if (!service)
                            return;
                        m_interrupted.removeIf(
                            [&copy](const Copy& each) { return each.first().id == copy.first().id; });
                        m_continued.removeIf([](const auto& each) { return each.expired(); });
                        m_continued.append(ui::sending::startReplayTask(service, plan, m_main, [self = QPointer(this)] {
                            if (self)
                                self->look();
                        }));
                    });
        });
}

void InterruptedReplays::forget(const Copy& copy) {
    const QString key = keyOf(copy.first().targetServers);
    const auto* session = key.isEmpty() ? nullptr : m_services.session(key);
    const bool isConnected = session != nullptr && session->state() == session::SessionState::Connected;
    const QPointer service = isConnected ? m_services.changes(key) : nullptr;
    if (!service || service->locked())
        return forgetLocally(copy);
    service->plan(replay::ForgetRun{copy.first().id}, this,
                  [this, service, copy](const Result<operations::Plan>& plan) {
                      if (!plan || !service)
                          return forgetLocally(copy);
                      service->apply(*plan, this, [this, copy](const Result<changes::Applied>& applied) {
                          if (applied)
                              look();
                          else
                              forgetLocally(copy);
                      });
                  });
}

void InterruptedReplays::forgetLocally(const Copy& copy) {
    task::run(
        this,
        [store = replay::ReplayStore(m_services.database), copy]() mutable -> Result<void> {
            for (const auto& stored : copy)
                TRY(replay::forget(store, stored.id));
            return {};
        },
        [this](const Result<void>& done) {
            if (!done)
                m_main.notify({ui::shell::failureSentence(done.error()), Tone::Bad});
            look();
        });
}

} // namespace app::desktop
