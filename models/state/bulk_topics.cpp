#include "models/state/bulk_topics.h"

#include "models/base/reason.h"
#include "models/providers/provider_admin.h"
#include "models/state/apply_state.h"
#include "models/topics/add_partitions.h"
#include "models/topics/alter_config.h"
#include "models/topics/create_topic.h"
#include "models/topics/delete_topic.h"
#include "models/wire/admin_client.h"
#include "models/wire/bulk_topic_client.h"
#include "models/wire/maintenance_client.h"
#include "models/wire/wire_client.h"

namespace models::state {
namespace {

/// Kafka's controller refuses a request that needs more than 10,000 records: one for each topic, partition and setting.
constexpr qsizetype kRecordsPerRequest = 4000;
constexpr qsizetype kTopicsPerRequest = 500;
constexpr int kAssumedPartitions = 16;

qsizetype recordsOf(const topics::CreateTopic& change) {
    return 1 + (change.topic.partitions > 0 ? change.topic.partitions : kAssumedPartitions) +
           change.topic.configs.size();
}
qsizetype recordsOf(const topics::AddPartitions& change) {
    return change.totalCount;
}
qsizetype recordsOf(const topics::DeleteTopic&) {
    return 1;
}
qsizetype recordsOf(const topics::AlterConfig& change) {
    return change.resource.kind == client::ResourceKind::Topic ? change.changes.size() : kRecordsPerRequest + 1;
}

/// The changes of this kind from `first` on that fit into one request. Empty unless there are several.
template <class T>
QList<const T*> runOf(const QList<operations::Change>& changes, qsizetype first) {
    QList<const T*> run;
    qsizetype records = 0;
    for (qsizetype i = first; i < changes.size() && run.size() < kTopicsPerRequest; ++i) {
        const auto* change = changes[i].as<T>();
        if (change == nullptr)
            break;
        records += recordsOf(*change);
        if (records > kRecordsPerRequest)
            break;
        run.append(change);
    }
    return run.size() > 1 ? run : QList<const T*>();
}

class StateRunner final : public changes::BulkRunner {
public:
    [[nodiscard]] operations::StoredKind kind() const override { return ApplyState::type().kinds.first(); }
    // A provider counts the planned topics against its limits, and it limits requests, too.
    [[nodiscard]] bool isConcurrent(operations::Context& context) const override { return hasBulkTopics(context); }

    Result<qsizetype> applySome(const QList<operations::Change>& changes, qsizetype first,
                                const client::ApprovedPlan& approved, operations::Context& context) const override {
        if (!changes[first]->type().needs.kafka || !hasBulkTopics(context))
            return 0;
        auto* bulk = TRY(context.backend<wire::BulkTopicClient>());
        QList<client::NewTopic> created;
        QStringList deleted;
        QMap<QString, int> totals;
        QMap<QString, QList<client::ConfigChange>> settings;
        for (const auto* change : runOf<topics::CreateTopic>(changes, first))
            created.append(change->topic);
        for (const auto* change : runOf<topics::DeleteTopic>(changes, first))
            deleted.append(change->topic);
        for (const auto* change : runOf<topics::AddPartitions>(changes, first))
            totals.insert(change->topic, change->totalCount);
        for (const auto* change : runOf<topics::AlterConfig>(changes, first))
            settings.insert(change->resource.name, change->changes);
        if (!created.isEmpty()) {
            TRY(bulk->create(approved, created));
        } else if (!deleted.isEmpty()) {
            TRY(bulk->remove(approved, deleted));
        } else if (!totals.isEmpty()) {
            TRY(bulk->addPartitions(approved, totals));
        } else if (!settings.isEmpty()) {
            auto* admin = TRY(context.backend<wire::AdminClient>());
            TRY(admin->maintenance().alterTopics(approved, settings));
        }
        return created.size() + deleted.size() + totals.size() + settings.size();
    }
};

} // namespace

void provideBackends(operations::Backends& backends, const Result<client::ClientConfig>& config) {
    backends.provide<wire::BulkTopicClient>([config]() -> Result<std::shared_ptr<wire::BulkTopicClient>> {
        if (!config)
            return std::unexpected(config.error());
        if (providers::hasProviderAdmin(*config) || !wire::WireClient::supportsConfig(*config))
            return fail(ErrorCode::Unsupported, {}, Reason::tr("this connection changes topics one by one"));
        return std::make_shared<wire::BulkTopicClient>(*config);
    });
}

bool hasBulkTopics(operations::Context& context) {
    return context.backend<wire::BulkTopicClient>().has_value();
}

std::shared_ptr<const changes::BulkRunner> stateRunner() {
    return std::make_shared<const StateRunner>();
}

} // namespace models::state
