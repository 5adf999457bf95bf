#include "models/changes/change_service.h"

#include "models/base/task.h"
#include "models/changes/text.h"

#include <QPointer>
#include <QThread>
#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <list>

namespace models::changes {

using operations::Change;
using operations::Plan;

/// The work that is under way, so that it can be ended with the service. Thread-safe.
class ChangeService::Workers {
public:
    struct Item {
        std::shared_ptr<operations::Backends> backends;
        Change longRunning;
    };
    using Handle = std::list<Item>::iterator;

    Handle add(std::shared_ptr<operations::Backends> backends) {
        const std::lock_guard lock(m_mutex);
        return m_items.insert(m_items.end(), {std::move(backends), {}});
    }
    void setLongRunning(Handle item, const Change& change) {
        const std::lock_guard lock(m_mutex);
        item->longRunning = change;
        if (m_ending)
            change->stop();
    }
    void remove(Handle item) {
        const std::lock_guard lock(m_mutex);
        m_items.erase(item);
        m_removed.notify_all();
    }

    void end() {
        using namespace std::chrono_literals;
        std::unique_lock lock(m_mutex);
        m_ending = true;
        // A replay stops after its current batch. If its cluster hangs, that batch is sent again when it is resumed.
        for (const auto& item : m_items)
            if (item.longRunning)
                item.longRunning->stop();
        m_removed.wait_for(lock, 1500ms, [this] {
            return std::ranges::none_of(m_items, [](const Item& item) { return static_cast<bool>(item.longRunning); });
        });
        // An audit entry that stays open gets the outcome "unknown" after this process has ended.
        for (const auto& item : m_items)
            item.backends->cancel();
        m_removed.wait_for(lock, 500ms, [this] { return m_items.empty(); });
    }

private:
    std::mutex m_mutex; ///< Guards the members below.
    std::condition_variable m_removed;
    std::list<Item> m_items;
    bool m_ending = false;
};

/// Everything that one piece of work needs, so that it never reaches back into the service.
class ChangeService::Worker {
public:
    explicit Worker(const ChangeService& service)
        : m_pipeline(service.pipeline())
        , m_audit(service.m_audit)
        , m_workers(service.m_workers)
        , m_item(m_workers->add(m_pipeline.setup().backends)) {}

    [[nodiscard]] const Pipeline& pipeline() const { return m_pipeline; }
    /// Has the change stopped when the service ends, if it is one that can run for long.
    void watch(const Change& change) const {
        if (change && change->isLongRunning())
            m_workers->setLongRunning(m_item, change);
    }
    /// Call it once, as the last step of the work.
    void finish() {
        m_audit.reset();
        m_workers->remove(m_item);
    }

private:
    Pipeline m_pipeline;
    std::shared_ptr<audit::AuditLog> m_audit;
    std::shared_ptr<Workers> m_workers;
    Workers::Handle m_item;
};

ChangeService::ChangeService(Target target, audit::AuditLog* audit, QObject* parent)
    : QObject(parent)
    , m_target(std::move(target))
    , m_workers(std::make_shared<Workers>()) {
    if (audit == nullptr)
        return;
    m_audit.reset(new audit::AuditLog(audit->database()), [](audit::AuditLog* log) {
        if (log->thread() == QThread::currentThread())
            delete log;
        else
            log->deleteLater();
    });
    connect(m_audit.get(), &audit::AuditLog::changed, audit, &audit::AuditLog::changed);
}

ChangeService::~ChangeService() {
    m_workers->end();
}

std::optional<Error> ChangeService::refusal(operations::Needs needs) const {
    if (needs.localCluster && !m_target.info().local)
        return Error{ErrorCode::Unsupported, clusterName(), Text::tr("this is possible only for a local cluster")};
    if (needs.kafka && !m_target.connected())
        return Error{ErrorCode::Unreachable, clusterName(), Text::tr("the cluster is not connected")};
    return std::nullopt;
}

Pipeline ChangeService::pipeline() const {
    return Pipeline({m_target.info(), m_target.backends(), m_target.registry, m_audit.get(), m_target.locked(),
                     QStringLiteral("window"), m_exclusive, m_target.protect ? m_target.protect() : Protect()});
}

void ChangeService::planOnWorker(operations::Needs needs, std::function<Result<Plan>(Worker&)> work, QObject* context,
                                 PlanReady deliver) {
    // The application is the task's context, because a caller that outlives this service still needs its answer.
    task::run(
        QCoreApplication::instance(),
        [worker = Worker(*this), refused = refusal(needs), work = std::move(work)]() mutable {
            auto plan = refused ? std::unexpected(*refused) : work(worker);
            if (plan && plan->serverLock) // The plan's dialog can unlock only its own cluster.
                plan = fail(ErrorCode::Refused, {}, plan->serverLock->why);
            worker.finish();
            return plan;
        },
        [receiver = QPointer(context), deliver = std::move(deliver)](Result<Plan> plan) {
            if (receiver)
                deliver(std::move(plan));
        },
        task::Lane::Blocking);
}

void ChangeService::plan(const Change& change, QObject* context, PlanReady deliver) {
    const auto work = [change](const Worker& worker) {
        worker.watch(change); // Planning an import reads the whole file.
        return worker.pipeline().plan(change);
    };
    planOnWorker(change ? change->type().needs : operations::Needs(), work, context, std::move(deliver));
}

void ChangeService::plan(const operations::Operation& operation, const operations::Arguments& arguments,
                         QObject* context, PlanReady deliver) {
    const auto work = [operation, arguments](const Worker& worker) -> Result<Plan> {
        if (!operation.change)
            return fail(ErrorCode::Invalid, operation.id, Text::tr("there is nothing to change"));
        const auto& setup = worker.pipeline().setup();
        operations::Context step(setup.cluster, setup.backends);
        const auto checked = TRY(operations::check(operation, arguments));
        const Change change = TRY(operation.change(checked, step));
        worker.watch(change);
        return worker.pipeline().plan(change);
    };
    planOnWorker(operation.needs, work, context, std::move(deliver));
}

void ChangeService::planUndo(const audit::AuditEntry& entry, QObject* context, PlanReady deliver) {
    planOnWorker(
        {}, [entry](const Worker& worker) { return worker.pipeline().planUndo(entry); }, context, std::move(deliver));
}

void ChangeService::planUndo(qint64 entryId, QObject* context, PlanReady deliver) {
    const auto work = [entryId](const Worker& worker) -> Result<Plan> {
        auto* log = worker.pipeline().setup().audit;
        if (log == nullptr)
            return fail(ErrorCode::Storage, Text::tr("undo"), Text::tr("there is no history"));
        const auto entry = TRY(log->entry(entryId).result());
        return worker.pipeline().planUndo(entry);
    };
    planOnWorker({}, work, context, std::move(deliver));
}

void ChangeService::apply(const Plan& plan, QObject* context, std::function<void(Result<Applied>)> deliver) {
    // A lock comes first, so that the pipeline records the refusal.
    const auto refused = plan.change && !locked() ? refusal(plan.change->type().needs) : std::nullopt;
    Worker worker(*this);
    worker.watch(plan.change);
    task::run(
        QCoreApplication::instance(),
        [worker = std::move(worker), plan, refused]() mutable {
            auto outcome = refused ? std::unexpected(Error{refused->code, plan.title, refused->why, 0, true})
                                   : worker.pipeline().apply(plan);
            worker.finish();
            return outcome;
        },
        [self = QPointer(this), receiver = QPointer(context), plan,
         deliver = std::move(deliver)](const Result<Applied>& outcome) {
            if (self && self->m_target.applied)
                self->m_target.applied();
            if (receiver)
                deliver(outcome);
            if (self && outcome)
                emit self->applied(plan, *outcome);
        },
        task::Lane::Blocking);
}

void ChangeService::recordUnlock(const QString& duration) {
    task::start(
        [worker = Worker(*this), duration]() mutable {
            // If the log cannot be written, the pipeline refuses every change, and says why.
            (void)worker.pipeline().recordUnlock(duration);
            worker.finish();
        },
        task::Lane::Blocking);
}

} // namespace models::changes
