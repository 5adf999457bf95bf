#include "app/common/current_cluster.h"

#include "app/common/open_cluster.h"
#include "app/common/terminal.h"
#include "app/common/text.h"
#include "models/base/file_writer.h"
#include "models/operations/shell_text.h"
#include "models/store/state_paths.h"

#include <QFile>
#include <atomic>

namespace app::common {
namespace {

using namespace Qt::StringLiterals;

QString currentClusterPath() {
    return models::store::stateDirectory() + u"/current-cluster"_s;
}

/// A cluster that the command line does not name. Every writer needs its pipeline or unlocks it.
class UnnamedCluster final : public models::workbench::Cluster {
public:
    using Servers = QList<models::client::Server>;
    UnnamedCluster(std::shared_ptr<Cluster> cluster, QString name)
        : m_cluster(std::move(cluster))
        , m_name(std::move(name)) {}

    [[nodiscard]] models::operations::ClusterInfo info() const override { return m_cluster->info(); }
    [[nodiscard]] QStringList warnings() const override { return m_cluster->warnings(); }
    [[nodiscard]] models::operations::Context context() override { return m_cluster->context(); }
    void cancel() override { m_cluster->cancel(); }
    models::Result<std::optional<models::workbench::Lock>> lock(const Servers& servers) override {
        return m_cluster->lock(servers);
    }
    models::Result<void> unlock(const QString& connection, const Servers& servers) override {
        TRY(pipeline());
        return m_cluster->unlock(connection, servers);
    }
    models::Result<models::changes::Pipeline> pipeline() override {
        auto made = m_cluster->pipeline(); // It finds out whether any connection marks the cluster as production.
        if (!info().production)
            return made;
        return models::fail(models::ErrorCode::ReadOnly, {},
                            Text::tr("the current cluster is marked production, so a change must name it: add -c %1")
                                .arg(models::operations::shellQuoted(m_name)));
    }

private:
    const std::shared_ptr<Cluster> m_cluster;
    const QString m_name;
};

} // namespace

QString CurrentCluster::source() const {
    return isFromEnvironment ? u"SAMSA_CLUSTER"_s : u"samsa use"_s;
}

CurrentCluster currentCluster() {
    if (qEnvironmentVariableIsSet("SAMSA_CLUSTER"))
        return {qEnvironmentVariable("SAMSA_CLUSTER"), true};
    QFile file(currentClusterPath());
    return {file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()).section(u'\n', 0, 0) : QString()};
}

models::Result<void> storeCurrentCluster(const QString& name) {
    return models::writeFile(currentClusterPath(), name.toUtf8().append('\n'));
}

models::Error currentClusterError(const CurrentCluster& current, models::Error error) {
    error.why = error.code == models::ErrorCode::NotFound ? Text::tr("it was renamed or removed; %1").arg(error.why)
                                                          : error.why;
    error.what = Text::tr("the current cluster %1 (from %2)").arg(current.name, current.source());
    return error;
}

models::Result<std::shared_ptr<models::workbench::Cluster>>
openCurrentCluster(models::workbench::Workbench& workbench, models::workbench::ClusterAddress address) {
    const CurrentCluster current = currentCluster();
    const QString advice = Text::tr("specify a cluster with -c NAME, or a broker with -b HOST:PORT");
    if (current.name.isEmpty())
        return models::fail(models::ErrorCode::Invalid, {},
                            Text::tr("%1; 'samsa use NAME' chooses one for later commands").arg(advice));
    // The cluster's login must not go to a server that was meant for another one.
    if (!address.registryUrl.isEmpty() || !address.properties.isEmpty())
        return models::fail(
            models::ErrorCode::Invalid, {},
            Text::tr("the current cluster is not combined with a registry or settings of your own; %1").arg(advice));
    address.name = current.name;
    const auto cluster = openCluster(workbench, address);
    if (!cluster)
        return std::unexpected(currentClusterError(current, cluster.error()));
    if (static std::atomic<bool> isSaid = false; !isSaid.exchange(true)) // A command may open its cluster twice.
        printToStderr(((*cluster)->info().production ? Text::tr("using the production cluster %1 (from %2)")
                                                     : Text::tr("using the cluster %1 (from %2)"))
                          .arg((*cluster)->info().name, current.source()));
    return std::make_shared<UnnamedCluster>(*cluster, current.name);
}

} // namespace app::common
