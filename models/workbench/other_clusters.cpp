#include "models/workbench/other_clusters.h"

#include "models/base/blocking_call.h"
#include "models/connections/connection_store.h"
#include "models/mirrors/other_clusters.h"
#include "models/workbench/outside_production.h"
#include "models/workbench/text.h"
#include "models/workbench/user_profile.h"

#include <QDeadlineTimer>

namespace models::workbench {
namespace {

class WorkbenchClusters final : public mirrors::OtherClusters {
public:
    WorkbenchClusters(std::shared_ptr<UserProfile> user, bool offersProduction)
        : m_workbench(std::move(user))
        , m_offersProduction(offersProduction) {}

    /// A page asks every few seconds, so a cluster keeps its connections for as long as its settings stay the same.
    Result<operations::Context> open(const QString& name) override {
        {
            const std::lock_guard lock(m_mutex);
            if (const auto known = m_open.value(name); known.cluster && !known.recheck.hasExpired())
                return known.cluster->context();
        }
        const ClusterAddress address{.name = name};
        const auto fresh =
            TRY(m_offersProduction ? m_workbench.open(address) : openOutsideProduction(m_workbench, address));
        const std::lock_guard lock(m_mutex);
        if (m_cancelled)
            return fail(ErrorCode::Cancelled, name, Text::tr("the cluster was closed"));
        auto& known = m_open[name];
        if (!known.cluster || known.cluster->info().config != fresh->info().config)
            known.cluster = fresh;
        known.recheck.setRemainingTime(kRecheckInterval);
        return known.cluster->context();
    }

    Result<QStringList> names() override {
        return m_offersProduction ? m_workbench.clusterNames() : namesOutsideProduction(m_workbench);
    }

    void cancel() override {
        const std::lock_guard lock(m_mutex);
        m_cancelled = true;
        for (const auto& known : std::as_const(m_open))
            known.cluster->cancel();
    }

private:
    static constexpr std::chrono::seconds kRecheckInterval{10};
    struct Opened {
        std::shared_ptr<Cluster> cluster = {};
        QDeadlineTimer recheck = {};
    };

    Workbench m_workbench;
    const bool m_offersProduction;
    std::mutex m_mutex; ///< Guards the members below.
    QHash<QString, Opened> m_open;
    bool m_cancelled = false;
};

void provideClustersOf(operations::Backends& backends, const Profile& profile,
                       const UserProfile::ReadConnections& connections, bool offersProduction = true) {
    backends.provide<mirrors::OtherClusters>(
        [profile, connections, offersProduction]() -> Result<std::shared_ptr<mirrors::OtherClusters>> {
            return std::make_shared<WorkbenchClusters>(std::make_shared<UserProfile>(profile, connections),
                                                       offersProduction);
        });
}

} // namespace

void provideOtherClusters(operations::Backends& backends, const Profile& profile) {
    provideClustersOf(backends, profile, {});
}

void provideClustersForAssistant(operations::Backends& backends, const Profile& profile) {
    provideClustersOf(backends, profile, {}, false);
}

void provideOtherClusters(operations::Backends& backends, const Profile& profile,
                          const QPointer<connections::ConnectionStore>& store) {
    using Saved = QList<connections::ConnectionProfile>;
    provideClustersOf(backends, profile, [store] {
        return callAndWait<Saved>(QCoreApplication::instance(), std::chrono::seconds(20),
                                  [store](const Reply<Saved>& reply) { reply(store ? store->profiles() : Saved()); });
    });
}

} // namespace models::workbench
