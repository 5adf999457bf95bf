#pragma once
// Runs operations through the real pipeline, with an audit log in a temporary directory. All calls block.
// A test that uses it links models_changes and models_registry.
//
//     tests::OperationRig rig(config);                  // or: tests::OperationRig rig; rig.provide<AdminClient>(fake);
//     models::topics::registerOperations(rig.registry); // or: rig.registry.addChange<DeleteTopic>();
//     const auto plan = rig.plan(DeleteTopic{u"orders"_s});
//     const auto outcome = rig.apply(*plan);
//     const auto answer = rig.query("topic describe", {{"topic", "orders"}});

#include "models/changes/change_service.h"
#include "models/registry/subject_client.h"
#include "models/wire/admin_client.h"

#include <QTemporaryDir>

namespace tests {

class OperationRig {
public:
    template <class T>
    using Result = models::Result<T>;
    using Plan = models::operations::Plan;
    using Change = models::operations::Change;
    using Applied = models::changes::Applied;

    /// Arguments, or a list of names and values from which they are made: {{"topic", "orders"}, {"set", "a=1"}}.
    struct Given : models::operations::Arguments {
        Given() = default;
        Given(const Arguments& arguments)
            : Arguments(arguments) {}
        Given(std::initializer_list<std::pair<const char*, QAnyStringView>> values) {
            for (const auto& [name, value] : values)
                add(QString::fromUtf8(name), value.toString());
        }
    };

    /// The clients are made from `cluster.config` when they are first needed. Without bootstrap servers there is no
    /// AdminClient until the test provides one.
    explicit OperationRig(const models::client::ClientConfig& config = {}) {
        using namespace models;
        cluster.config = config;
        changes::registerOperations(registry);
        provide(database);
        provide(audit);
        backends->provide<wire::AdminClient>([this]() -> Result<std::shared_ptr<wire::AdminClient>> {
            if (cluster.config.bootstrapServers.isEmpty())
                return fail(ErrorCode::Unreachable, {}, QStringLiteral("the test has no cluster"));
            return std::make_shared<wire::AdminClient>(cluster.config);
        });
        backends->provide<registry::SubjectClient>([this]() -> Result<std::shared_ptr<registry::SubjectClient>> {
            return std::make_shared<registry::SubjectClient>(cluster.config);
        });
    }
    OperationRig(const OperationRig&) = delete;
    OperationRig& operator=(const OperationRig&) = delete;

    /// Adds a back end or replaces one. Name the base class of a fake: provide<wire::AdminClient>(fake).
    template <class T>
    void provide(const std::shared_ptr<T>& backend) {
        backends->provide<T>([backend]() -> Result<std::shared_ptr<T>> { return backend; });
    }

    [[nodiscard]] models::operations::ClusterInfo info() const {
        auto now = cluster;
        now.production = production;
        return now;
    }
    [[nodiscard]] std::optional<models::Error> lock() const {
        if (!locked)
            return std::nullopt;
        return models::Error{models::ErrorCode::ReadOnly, cluster.name, QStringLiteral("the connection is read-only")};
    }
    [[nodiscard]] models::operations::Context context() const { return {info(), backends}; }
    [[nodiscard]] models::changes::Pipeline pipeline() const {
        return models::changes::Pipeline({info(), backends, &registry, audit.get(), lock(), QStringLiteral("test")});
    }
    /// For a ChangeService: `ChangeService service(rig.target(), rig.audit.get())`. The rig must outlive it.
    [[nodiscard]] models::changes::Target target() const {
        return {[this] { return info(); },
                [this] { return lock(); },
                [this] { return connected; },
                [this] { return backends; },
                {},
                &registry};
    }

    [[nodiscard]] Result<Plan> plan(const Change& change) const { return pipeline().plan(change); }
    [[nodiscard]] Result<Applied> apply(const Plan& plan) const { return pipeline().apply(plan); }
    /// Plans the change and applies it.
    [[nodiscard]] Result<Applied> run(const Change& change) const { return apply(TRY(plan(change))); }

    /// The audit log, newest first. It includes refusals.
    [[nodiscard]] QList<models::audit::AuditEntry> entries() const { return audit->newest({}, 1000).result().value(); }
    /// The newest entry whose change was applied, which may be an undo. Its ID is 0 if there is none.
    [[nodiscard]] models::audit::AuditEntry lastEntry() const {
        for (const auto& entry : entries())
            if (entry.outcome == models::audit::Outcome::Done)
                return entry;
        return {};
    }
    /// Plans the undo of lastEntry().
    [[nodiscard]] Result<Plan> planUndo() const { return pipeline().planUndo(lastEntry()); }
    /// Undoes lastEntry().
    [[nodiscard]] Result<Applied> undo() const { return apply(TRY(planUndo())); }

    /// Checks the arguments and runs the query.
    [[nodiscard]] Result<models::operations::Answer> query(QAnyStringView id, const Given& arguments = {}) const {
        const auto* operation = TRY(find(id, &models::operations::Operation::query));
        auto step = context();
        return operation->query(TRY(models::operations::check(*operation, arguments)), step);
    }
    /// Checks the arguments and makes the operation's change of them.
    [[nodiscard]] Result<Change> change(QAnyStringView id, const Given& arguments = {}) const {
        const auto* operation = TRY(find(id, &models::operations::Operation::change));
        auto step = context();
        return operation->change(TRY(models::operations::check(*operation, arguments)), step);
    }
    [[nodiscard]] Result<Plan> plan(QAnyStringView id, const Given& arguments) const {
        return plan(TRY(change(id, arguments)));
    }
    [[nodiscard]] Result<Applied> run(QAnyStringView id, const Given& arguments) const {
        return run(TRY(change(id, arguments)));
    }

    QTemporaryDir directory;
    std::shared_ptr<models::store::Database> database =
        models::store::Database::open(directory.filePath(QStringLiteral("samsa.db"))).value();
    std::shared_ptr<models::audit::AuditLog> audit = std::make_shared<models::audit::AuditLog>(database);
    std::shared_ptr<models::operations::Backends> backends = std::make_shared<models::operations::Backends>();
    models::operations::Registry registry; ///< It knows the batch. The test adds its own operations.
    models::operations::ClusterInfo cluster{.key = QStringLiteral("c-1"),
                                            .name = QStringLiteral("dev"),
                                            .commandOptions = {QStringLiteral("-c"), QStringLiteral("dev")}};
    bool locked = false;
    bool production = false;
    bool connected = true; ///< Only target() uses it.

private:
    template <class Step>
    Result<const models::operations::Operation*> find(QAnyStringView id,
                                                      Step models::operations::Operation::* step) const {
        const auto* operation = registry.find(id.toString());
        if (operation == nullptr || !(operation->*step))
            return models::fail(models::ErrorCode::NotFound, id.toString(),
                                QStringLiteral("the test registered no such operation"));
        return operation;
    }
};

} // namespace tests
