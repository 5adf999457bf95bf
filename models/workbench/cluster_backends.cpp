#include "models/workbench/cluster_backends.h"

#include "models/activity/reconstructor.h"
#include "models/audit/audit_log.h"
#include "models/backup/keep_copy.h"
#include "models/client/cluster_handle.h"
#include "models/compaction/survey_estimator.h"
#include "models/connect/connect_client.h"
#include "models/connections/stored_connections.h"
#include "models/deadletters/own_headers.h"
#include "models/ksql/ksql_client.h"
#include "models/kubernetes/operator_guard.h"
#include "models/localcluster/local_control.h"
#include "models/localcluster/reset_rule.h"
#include "models/localcluster/stop_preview.h"
#include "models/maintenance/check_stop.h"
#include "models/masking/saved_masks.h"
#include "models/masking/stored_content.h"
#include "models/mirrors/topic_reader.h"
#include "models/prometheus/prometheus_client.h"
#include "models/providers/provider_admin.h"
#include "models/registry/subject_client.h"
#include "models/review/open_clients.h"
#include "models/secrets/secret_client.h"
#include "models/series/history.h"
#include "models/session/observer.h"
#include "models/state/bulk_topics.h"
#include "models/wire/admin_client.h"
#include "models/workbench/content_sweep.h"
#include "models/workbench/other_clusters.h"
#include "models/workbench/shared_history.h"

namespace models::workbench {

void provideKafka(operations::Backends& backends, const Result<std::shared_ptr<client::ClusterHandle>>& handle) {
    backends.provide<client::ClusterHandle>([handle] { return handle; });
    backends.provide<wire::AdminClient>([handle]() -> Result<std::shared_ptr<wire::AdminClient>> {
        const auto open = TRY(handle);
        return providers::openAdmin(open->config(), open);
    });
    backends.provide<session::Observer>([handle]() -> Result<std::shared_ptr<session::Observer>> {
        const auto open = TRY(handle);
        return std::make_shared<session::Observer>(open->config());
    });
    backends.provide<activity::Reconstructor>([handle]() -> Result<std::shared_ptr<activity::Reconstructor>> {
        const auto open = TRY(handle);
        return std::make_shared<activity::Reconstructor>(open->config(), sharedHistory().value_or(nullptr));
    });
    backends.provide<review::OpenClients>([] { return std::make_shared<review::OpenClients>(); });
    if (handle)
        compaction::provideEstimator(backends, (*handle)->config());
}

/// Like a lock, the rules of a connection cover its Connect clusters however they are reached.
static bool areMasked(operations::Backends& backends, const connect::ConnectCluster& cluster,
                      const QStringList& topics) {
    const auto source = backends.get<masking::MaskSource>();
    auto masks = source ? (*source)->load(false) : masking::Masks();
    if (const auto database = backends.get<store::Database>()) {
        const auto saved = connections::storedProfiles(**database);
        if (!saved)
            return true;
        for (const auto& profile : *saved)
            for (const auto& own : connect::connectClustersOf(profile.config))
                if (std::ranges::find_first_of(own.urls, cluster.urls) != own.urls.end()) {
                    const auto rules = masking::rulesOf(**database, profile.id);
                    if (!rules)
                        return true;
                    masks.rules += *rules;
                }
    }
    const auto hasRules = [&masks](const QString& topic) { return !masks.rulesFor(topic).isEmpty(); };
    return !masks.problem.isEmpty() ||
           (topics.isEmpty() ? !masks.rules.isEmpty() : std::ranges::any_of(topics, hasRules));
}

void provideServices(operations::Backends& backends, const Result<client::ClientConfig>& config) {
    backends.provide<registry::SubjectClient>([config]() -> Result<std::shared_ptr<registry::SubjectClient>> {
        const auto settings = TRY(config);
        return std::make_shared<registry::SubjectClient>(settings);
    });
    connect::provideBackends(backends, config, std::bind_front(areMasked, std::ref(backends)));
    mirrors::provideBackends(backends, config);
    ksql::provideBackends(backends, config);
    kubernetes::provideGuard(backends, config);
    prometheus::provideBackends(backends, config);
    state::provideBackends(backends, config);
}

void provideProfile(operations::Backends& backends, const Profile& profile) {
    (void)deadletters::loadOwnHeaders(); // Naming the headers again says what is wrong with their file.
    backends.provide<store::Database>(profile.database);
    backends.provide<audit::AuditLog>(profile.audit);
    backends.provide<series::History>([] { return sharedHistory(); });
    backends.provide<secrets::SecretClient>(profile.secrets);
    backends.provide<localcluster::LocalControl>([control = profile.localControl] { return control; });
    backends.provide<localcluster::ResetRule>([] {
        return std::make_shared<localcluster::ResetRule>(
            [](const operations::Context& context) { return masking::mayStoreContent(context); });
    });
    backends.provide<localcluster::StopPreview>(
        [] { return std::make_shared<localcluster::StopPreview>(maintenance::describeStop); });
    provideOtherClusters(backends, profile);
    provideContentSweep(backends);
    backup::provideCopyOffer(backends);
}

} // namespace models::workbench
