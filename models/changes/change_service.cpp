#include "models/changes/change_service.h"

#include "embedded-broker/base/user_name.h"
#include "models/base/format.h"
#include "models/changes/access_plan.h"
#include "models/changes/batch_change.h"
#include "models/changes/command_text.h"
#include "models/changes/maintenance_plans.h"
#include "models/changes/planner.h"
#include "models/changes/schema_plan.h"
#include "models/changes/text.h"
#include "models/changes/undo_record.h"
#include "models/client/cluster_handle.h"
#include "models/session/cluster_session.h"

#include <QCoreApplication>
#include <QDateTime>
#include <chrono>
#include <thread>

namespace models::changes {
namespace {

std::atomic<quint64>& nextPlanId() {
    static std::atomic<quint64> next{1};
    return next;
}

std::unique_lock<std::mutex> lockIf(bool needed, std::mutex& mutex) {
    return needed ? std::unique_lock(mutex) : std::unique_lock<std::mutex>();
}

QString linesText(const QList<PlanLine>& lines, bool after) {
    QStringList texts;
    for (const auto& line : lines)
        if (const QString& value = after ? line.after : line.before; !value.isEmpty() && !line.isContent)
            texts.append(QStringLiteral("%1: %2").arg(line.what, value));
    return texts.join(u'\n');
}

/// Carries out one change; what the request itself answered goes to `note`.
struct Executor {
    const client::ApprovedPlan& approved;
    ClusterOperations* operations;
    LocalBrokerControl* local;
    QString& note;
    const ThrottleNote& throttleNote;

    Result<void> operator()(const CreateTopic& change) const { return operations->createTopic(approved, change.topic); }
    Result<void> operator()(const DeleteTopic& change) const { return operations->deleteTopic(approved, change.topic); }
    Result<void> operator()(const AddPartitions& change) const { return operations->createPartitions(approved, change.topic, change.totalCount); }
    Result<void> operator()(const AlterConfig& change) const { return operations->alterConfigs(approved, change.resource, change.changes); }
    Result<void> operator()(const DeleteRecords& change) const {
        TRY(operations->deleteRecords(approved, change.cuts));
        return {};
    }
    Result<void> operator()(const DeleteGroup& change) const { return operations->deleteGroup(approved, change.group); }
    Result<void> operator()(const ResetOffsets& change) const {
        return change.share ? operations->maintenance()->setStartOffsets(approved, change.group, change.targets)
                            : operations->setOffsets(approved, change.group, change.targets);
    }
    Result<void> operator()(const Maintenance auto& change) const {
        return carryOut(change, approved, {*operations, *operations->maintenance(), {}, throttleNote});
    }
    Result<void> operator()(const ProduceMessage& change) const {
        auto stored = TRY(operations->produce(approved, change));
        note = Text::tr("partition %1, offset %2").arg(stored.partition.partition).arg(stored.offset);
        return {};
    }
    Result<void> operator()(const ReplayMessages& change) const {
        auto report = TRY(replay::run(approved, *change.desk->prepared, change.desk->store, change.desk->control));
        note = report.finished
                   ? (report.tally.sent == 1 ? Text::tr("%1 message arrived, %2") : Text::tr("%1 messages arrived, %2"))
                         .arg(format::count(report.tally.sent), format::bytes(report.tally.bytes))
                   : (report.tally.sent == 1 ? Text::tr("stopped after %1 message; it can be continued")
                                             : Text::tr("stopped after %1 messages; it can be continued"))
                         .arg(format::count(report.tally.sent));
        change.desk->report = std::move(report);
        return {};
    }
    Result<void> operator()(const AlterAcls& change) const { return applyAcls(change, approved, *operations); }
    Result<void> operator()(const AlterScramUser& change) const { return applyScram(change, approved, *operations); }
    Result<void> operator()(const AddSchema& change) const { return applySchema(change, approved, *operations); }
    Result<void> operator()(const DeleteSchemas& change) const { return applySchema(change, approved, *operations); }
    Result<void> operator()(const RestoreSchemas& change) const { return applySchema(change, approved, *operations); }
    Result<void> operator()(const SetCompatibility& change) const { return applySchema(change, approved, *operations); }
    Result<void> operator()(const BrokerAction& change) const { return local->perform(approved, change); }
    Result<void> operator()(const BatchChange& change) const {
        return eachOf(change, [this](const Change& one) { return std::visit(*this, one); });
    }
};

} // namespace

Change together(const QList<Change>& changes) {
    if (changes.size() == 1)
        return changes.first();
    BatchChange all;
    for (const auto& change : changes)
        all.changes.append(std::make_shared<const ChangeBox>(ChangeBox{change}));
    return all;
}

QString kindName(const Change& change) {
    struct Names {
        QString operator()(const CreateTopic&) const { return QStringLiteral("CreateTopic"); }
        QString operator()(const DeleteTopic&) const { return QStringLiteral("DeleteTopic"); }
        QString operator()(const AddPartitions&) const { return QStringLiteral("AddPartitions"); }
        QString operator()(const AlterConfig&) const { return QStringLiteral("AlterConfig"); }
        QString operator()(const DeleteRecords&) const { return QStringLiteral("DeleteRecords"); }
        QString operator()(const DeleteGroup&) const { return QStringLiteral("DeleteGroup"); }
        QString operator()(const ResetOffsets&) const { return QStringLiteral("ResetOffsets"); }
        QString operator()(const ProduceMessage&) const { return QStringLiteral("ProduceMessage"); }
        QString operator()(const ReplayMessages&) const { return QStringLiteral("ReplayMessages"); }
        QString operator()(const AlterAcls&) const { return QStringLiteral("AlterAcls"); }
        QString operator()(const AlterScramUser&) const { return QStringLiteral("AlterScramUser"); }
        QString operator()(const AddSchema&) const { return QStringLiteral("AddSchema"); }
        QString operator()(const DeleteSchemas&) const { return QStringLiteral("DeleteSchemas"); }
        QString operator()(const RestoreSchemas&) const { return QStringLiteral("RestoreSchemas"); }
        QString operator()(const SetCompatibility&) const { return QStringLiteral("SetCompatibility"); }
        QString operator()(const BatchChange& all) const {
            return all.changes.isEmpty() ? QString() : kindName(all.changes.first()->change);
        }
        QString operator()(const BrokerAction& action) const {
            static const char* const kinds[] = {"KillBroker", "PauseBroker", "ResumeBroker", "RestartBroker", "StartBroker"};
            return QLatin1String(kinds[static_cast<int>(action.kind)]);
        }
    };
    const auto name = []<class T>(const T& one) -> QString {
        if constexpr (Maintenance<T>)
            return QLatin1String(T::kKind);
        else
            return Names{}(one);
    };
    return std::visit(name, change);
}

bool isMaintenance(const Change& change) {
    return std::visit([]<class T>(const T&) { return Maintenance<T>; }, change);
}

Target targetOf(session::ClusterSession* session) {
    const QPointer<session::ClusterSession> guard(session);
    Target target;
    target.key = session->key();
    target.follow = [guard](Target& now) {
        if (guard == nullptr)
            return;
        now.name = guard->name();
        now.production = guard->config().production;
        now.bootstrapServers = toolAccess(guard->config().client);
    };
    target.follow(target);
    target.readOnly = [guard] { return guard == nullptr || guard->isReadOnly(); };
    // The same for as long as the session keeps its handle and its settings: connecting and logging in may take longer
    // than a change. The schema registry of a local cluster comes and goes while it is connected.
    struct CachedOperations {
        std::weak_ptr<client::ClusterHandle> handle;
        client::ClientConfig connection;
        std::shared_ptr<ClusterOperations> operations;
    };
    const auto kept = std::make_shared<CachedOperations>();
    target.operations = [guard, kept]() -> std::shared_ptr<ClusterOperations> {
        const auto handle =
            guard == nullptr || guard->state() != session::SessionState::Connected ? nullptr : guard->handle();
        if (handle == nullptr) {
            *kept = CachedOperations();
            return nullptr;
        }
        const auto connection = guard->config().client;
        if (kept->handle.lock() != handle || kept->connection != connection)
            *kept = {handle, connection, operationsOver(handle, connection)};
        return kept->operations;
    };
    // They have connections of their own, which end with the session's.
    QObject::connect(session, &session::ClusterSession::stateChanged, session, [guard, weak = std::weak_ptr(kept)] {
        if (const auto alive = weak.lock(); alive && guard && guard->handle() == nullptr)
            *alive = CachedOperations();
    });
    target.applied = [guard] {
        if (guard)
            guard->refresh();
    };
    return target;
}

ChangeService::ChangeService(Target target, audit::AuditLog* audit, LocalBrokerControl* local, QObject* parent)
    : QObject(parent), m_target(std::move(target)), m_audit(audit), m_local(local) {
    m_pool->setMaxThreadCount(2);
    m_pool->setObjectName(QStringLiteral("changes"));
    m_replays->setMaxThreadCount(8);
    m_replays->setObjectName(QStringLiteral("replays"));
}

ChangeService::~ChangeService() {
    // A replay stops after the portion at work; one whose cluster hangs is left behind, and what it leaves half done is done again when it is gone on with.
    for (const auto& desk : m_replaying)
        if (const auto alive = desk.lock())
            alive->control.stop();
    if (!m_replays->waitForDone(1500))
        (void)m_replays.release();
    for (const auto& one : m_using)
        if (const auto alive = one.lock())
            alive->cancel();
    // Requests end by their own time-outs or with their handle; what was intended and not closed is found at the next start. A pool that is destroyed
    // waits for its work, however long that takes.
    if (!m_pool->waitForDone(500))
        (void)m_pool.release();
}

std::optional<Error> ChangeService::refusal() const {
    if (m_target.readOnly())
        return Error{ErrorCode::ReadOnly, m_target.name, Text::tr("the connection is read-only"), 0};
    if (m_target.operations() == nullptr)
        return Error{ErrorCode::Unreachable, m_target.name, Text::tr("the cluster is not connected"), 0};
    return std::nullopt;
}

std::optional<Error> ChangeService::refusal(const Change& change) const {
    if (!std::holds_alternative<BrokerAction>(change))
        return refusal();
    if (m_target.readOnly())
        return Error{ErrorCode::ReadOnly, m_target.name, Text::tr("the connection is read-only"), 0};
    if (m_local == nullptr)
        return Error{ErrorCode::Unsupported, m_target.name, Text::tr("only brokers of a local cluster can be stopped and started from here"), 0};
    return std::nullopt;
}

/// A connection may have been marked production since, or a local cluster may have got other ports.
void ChangeService::followTarget() {
    if (m_target.follow)
        m_target.follow(m_target);
}

std::shared_ptr<ClusterOperations> ChangeService::use(std::shared_ptr<ClusterOperations> operations) {
    m_using.removeIf([&operations](const auto& one) { return one.expired() || one.lock() == operations; });
    if (operations)
        m_using.append(operations);
    return operations;
}

void ChangeService::plan(const Change& change, QObject* context, std::function<void(Result<Plan>)> deliver) {
    const QPointer<QObject> receiver(context);
    followTarget();
    // A plan may be made on a read-only connection: looking is free, apply refuses.
    auto operations = use(m_target.operations());
    if (const auto* replaying = std::get_if<ReplayMessages>(&change)) {
        m_replaying.removeIf([](const auto& one) { return one.expired(); });
        m_replaying.append(replaying->desk); // a file of gigabytes is looked through for minutes
    }
    m_pool->start([change, receiver, deliver = std::move(deliver), operations, servers = m_target.bootstrapServers,
                   production = m_target.production, local = m_local, moving = m_moving] {
        const auto alone = lockIf(std::holds_alternative<ThrottleMoves>(change), *moving);
        auto plan = makePlan(change, {operations.get(), local, servers, production});
        if (plan)
            plan->id = nextPlanId()++;
        QMetaObject::invokeMethod(QCoreApplication::instance(), [receiver, deliver, plan] {
            if (receiver)
                deliver(plan);
        }, Qt::QueuedConnection);
    });
}

void ChangeService::planUndo(const audit::AuditEntry& entry, QObject* context,
                             std::function<void(Result<Plan>)> deliver) {
    followTarget();
    const QPointer<QObject> receiver(context);
    m_pool->start([entry, receiver, deliver = std::move(deliver), operations = use(m_target.operations()),
                   servers = m_target.bootstrapServers, production = m_target.production, local = m_local] {
        const auto make = [&]() -> Result<Plan> {
            const auto change = TRY(changeFromText(entry.undo));
            auto plan = makePlan(change, {operations.get(), local, servers, production});
            if (!plan)
                return plan;
            if (const QString difference = changedSince(entry.leftBehind, *plan); !difference.isEmpty())
                return fail(ErrorCode::ChangedMeanwhile, plan->title, difference);
            plan->id = nextPlanId()++;
            return plan;
        };
        QMetaObject::invokeMethod(
            QCoreApplication::instance(),
            [receiver, deliver, plan = make()] {
                if (receiver)
                    deliver(plan);
            },
            Qt::QueuedConnection);
    });
}

void ChangeService::apply(const Plan& plan, QObject* context, std::function<void(Result<Applied>)> deliver) {
    const QPointer<QObject> receiver(context);
    const QPointer<ChangeService> self(this);
    const auto finish = [self, receiver, deliver = std::move(deliver), plan](const Result<Applied>& outcome) {
        QMetaObject::invokeMethod(QCoreApplication::instance(), [self, receiver, deliver, plan, outcome] {
            if (self && self->m_target.applied)
                self->m_target.applied();
            if (receiver)
                deliver(outcome);
            if (self && outcome)
                emit self->applied(plan, *outcome);
        }, Qt::QueuedConnection);
    };
    followTarget();
    // Asked here, on the interface thread, where read-only can be trusted to be what the window shows.
    if (const auto refused = refusal(plan.change)) {
        finish(std::unexpected(Error{refused->code, plan.title, refused->why, 0}));
        return;
    }
    Work work{plan,
              use(m_target.operations()),
              m_audit,
              m_local,
              m_target.key,
              m_target.name,
              m_target.bootstrapServers,
              m_target.production,
              m_throttleNote,
              m_moving};
    // A replay may take hours, and must not stand in the way of other changes.
    auto* pool = m_pool.get();
    if (const auto* replaying = std::get_if<ReplayMessages>(&plan.change)) {
        m_replaying.append(replaying->desk);
        pool = m_replays.get();
    }
    pool->start([work = std::move(work), finish] {
        const auto outcome = applyNow(work);
        finish(outcome);
        if (outcome)
            noteLeftBehind(work, outcome->auditRow);
    });
}

Result<Applied> ChangeService::applyNow(const Work& work) {
    const Plan& plan = work.plan;
    const PlanContext context{work.operations.get(), work.local, work.bootstrapServers, work.production};
    const auto alone = lockIf(std::holds_alternative<MovePartitions>(plan.change) ||
                                  std::holds_alternative<ThrottleMoves>(plan.change),
                              *work.moving);
    // What was expected must still stand: the plan is made once more and its expectation compared.
    auto again = TRY(makePlan(plan.change, context));
    if (again.expectation != plan.expectation)
        return fail(ErrorCode::ChangedMeanwhile, plan.title, Text::tr("somebody changed it since the plan was made"));

    audit::AuditEntry entry;
    entry.startedMs = QDateTime::currentMSecsSinceEpoch();
    entry.clusterKey = work.key;
    entry.clusterName = work.name;
    entry.kind = kindName(plan.change);
    entry.target = plan.target;
    entry.before = linesText(plan.lines, false);
    entry.after = linesText(plan.lines, true);
    entry.command = plan.command;
    entry.actor = QString::fromStdString(broker::userName());
    entry.undo = plan.undo ? toText(*plan.undo) : QString();
    entry.undoText = plan.undoText;
    if (work.audit == nullptr)
        return fail(ErrorCode::Storage, plan.title, Text::tr("there is no audit log to write to"));
    const auto row = work.audit->intend(entry).result();
    if (!row) // without a trace nothing is changed
        return fail(ErrorCode::Storage, plan.title,
                    Text::tr("the audit log cannot be written: %1").arg(row.error().why));

    const client::ApprovedPlan approved(work.key, *row);
    QString note;
    if (auto done =
            std::visit(Executor{approved, work.operations.get(), work.local, note, work.throttleNote}, plan.change);
        !done) {
        // A request without an answer may have been carried out.
        const bool unknown = done.error().code == ErrorCode::TimedOut || done.error().code == ErrorCode::Cancelled;
        work.audit->close(*row, unknown ? audit::Outcome::Unknown : audit::Outcome::Failed, {}, done.error().why).waitForFinished();
        return std::unexpected(Error{done.error().code, plan.title, done.error().why, done.error().kafkaCode});
    }
    auto outcome = verify(plan, context);
    outcome.auditRow = *row;
    if (!note.isEmpty())
        outcome.verified = note;
    work.audit
        ->close(*row, audit::Outcome::Done, {},
                outcome.seen ? outcome.verified : Text::tr("accepted, but not visible yet: %1").arg(outcome.verified))
        .waitForFinished();
    if (const QString text = toText(plan.change); !text.isEmpty())
        work.audit->noteUndone(work.key, text, expectationIn(plan.expectation), *row).waitForFinished();
    return outcome;
}

/// What the undo would find now is what the change left: later it is taken back only while that still stands.
void ChangeService::noteLeftBehind(const Work& work, qint64 row) {
    if (!work.plan.undo)
        return;
    const auto* move = std::get_if<MovePartitions>(&work.plan.change);
    const auto plan =
        move != nullptr
            ? undoAfterArrival(*move)
            : makePlan(*work.plan.undo, {work.operations.get(), work.local, work.bootstrapServers, work.production});
    if (plan)
        work.audit->noteLeftBehind(row, foundBy(*plan)).waitForFinished();
}

Applied ChangeService::verify(const Plan& plan, const PlanContext& context) {
    // Metadata reaches the brokers a moment after the controller answered.
    using namespace std::chrono_literals;
    Applied last;
    for (const auto pause : {0ms, 50ms, 150ms, 400ms, 1000ms}) {
        std::this_thread::sleep_for(pause);
        auto seen = verifyChange(plan, context);
        if (!seen) {
            last.verified = seen.error().why;
            continue;
        }
        last = *seen;
        if (last.seen)
            break;
    }
    return last;
}

} // namespace models::changes
