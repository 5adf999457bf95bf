#pragma once
// The pipeline for the window: the same steps, run on workers, with results delivered on the interface thread.
//
//     service->plan(topics::DeleteTopic{u"orders"_s}, this, [=](Result<Plan> plan) { show(*plan); });
//     ... the user agrees ...
//     service->apply(plan, this, [=](Result<Applied> outcome) { ... });

#include "models/changes/pipeline.h"

#include <QObject>

namespace models::changes {

/// Where changes go. The functions are called on the interface thread for each step, because connections are edited,
/// locked and reconnected while a plan is open. models/workbench makes the target of a session.
struct Target {
    std::function<operations::ClusterInfo()> info;
    std::function<std::optional<Error>()> locked;                    ///< Why it may not be changed now.
    std::function<bool()> connected;                                 ///< Whether Kafka answers.
    std::function<std::shared_ptr<operations::Backends>()> backends; ///< Never returns null.
    std::function<void()> applied;                                   ///< Refreshes what is shown; may be null.
    const operations::Registry* registry = nullptr;
    std::function<Protect()> protect = {}; ///< May be null.
};

/// One for each cluster. Use it on the interface thread. Results are dropped if `context` has been destroyed.
class ChangeService : public QObject {
    Q_OBJECT
public:
    ChangeService(Target target, audit::AuditLog* audit, QObject* parent = nullptr);
    /// Stops long-running changes, cancels requests, and waits up to two seconds. Work that hangs is left behind.
    ~ChangeService() override;

    [[nodiscard]] QString clusterName() const { return m_target.info().name; }
    [[nodiscard]] QString clusterKey() const { return m_target.info().key; }
    [[nodiscard]] const Target& target() const { return m_target; }
    /// For a query, which the caller runs on a worker.
    [[nodiscard]] operations::Context queryContext() const { return {m_target.info(), m_target.backends()}; }

    /// Why no plan can be made now, for disabled actions. A locked cluster is no reason: its plans can be previewed.
    [[nodiscard]] std::optional<Error> refusal(operations::Needs needs = {.kafka = true}) const;
    /// Why plans cannot be applied now.
    [[nodiscard]] std::optional<Error> locked() const { return m_target.locked(); }

    using PlanReady = std::function<void(Result<operations::Plan>)>;
    void plan(const operations::Change& change, QObject* context, PlanReady deliver);
    /// Plans the change that an operation makes of these arguments.
    void plan(const operations::Operation& operation, const operations::Arguments& arguments, QObject* context,
              PlanReady deliver);
    void planUndo(const audit::AuditEntry& entry, QObject* context, PlanReady deliver);
    /// Reads the entry from the audit log first.
    void planUndo(qint64 entryId, QObject* context, PlanReady deliver);
    void apply(const operations::Plan& plan, QObject* context, std::function<void(Result<Applied>)> deliver);
    /// Records in the audit log that the user unlocked the cluster, for example "for 15 minutes".
    void recordUnlock(const QString& duration);

signals:
    void applied(const models::operations::Plan& plan, const models::changes::Applied& outcome);

private:
    class Workers;
    class Worker;
    [[nodiscard]] Pipeline pipeline() const;
    void planOnWorker(operations::Needs needs, std::function<Result<operations::Plan>(Worker&)> work, QObject* context,
                      PlanReady deliver);

    Target m_target;
    std::shared_ptr<audit::AuditLog> m_audit; ///< The workers share it, because one that hangs outlives the window.
    std::shared_ptr<std::mutex> m_exclusive = std::make_shared<std::mutex>();
    std::shared_ptr<Workers> m_workers;
};

} // namespace models::changes
