#include "app/common/exit_code.h"
#include "app/common/interrupts.h"
#include "app/common/open_cluster.h"
#include "app/common/rdkafka.h"
#include "app/common/terminal.h"
#include "app/demo/past_writer.h"
#include "app/demo/queue.h"
#include "app/demo/sample_access.h"
#include "app/demo/target.h"
#include "models/client/platform_settings.h"
#include "models/client/properties_file.h"
#include "models/client/route_settings.h"
#include "models/client/routed_sockets.h"
#include "models/client/service_settings.h"
#include "models/registry/registry_connection.h"

#include <QCoreApplication>
#include <QJsonDocument>
#include <QJsonObject>

namespace app::demo {
namespace {

using namespace models;
using namespace Qt::StringLiterals;

/// It is never destroyed, because network threads may still translate an error while the program exits.
struct Application {
    int argc = 1;
    std::string program = "samsa-demo";
    std::array<char*, 2> argv{program.data(), nullptr};
    QCoreApplication application{argc, argv.data()};
};

struct OpenTarget {
    Application* application = new Application;
    workbench::Workbench workbench{common::commandLineOptions()};
    std::shared_ptr<workbench::Cluster> cluster;
};

int failWithError(int code, const Error& error) {
    common::printToStderr(error.toString());
    return code;
}

/// Sends every client of this program along the cluster's route, and returns the properties that librdkafka knows.
Result<common::Properties> prepareClients(const client::ClientConfig& config) {
    const auto route = client::routeOf(config);
    if (!route)
        return fail(ErrorCode::Invalid, client::kRouteSetting, route.error().why);
    if (!route->isDirect()) {
        client::RoutedSockets(*route).useEverywhere();
        common::prepareEach(&client::RoutedSockets::useIn);
    }
    common::Properties all;
    for (const auto* settings : {&config.properties, &config.secrets}) {
        for (auto it = settings->cbegin(); it != settings->cend(); ++it) {
            if (!client::ClientConfig::isSafeForKinit(it.key(), it.value()))
                return fail(ErrorCode::Invalid, {},
                            it.key() + u" can contain only letters, digits and . _ / @ : + -"_s);
            if (!client::isServiceSetting(it.key()) && !client::isRouteSetting(it.key()) &&
                !client::isPlatformSetting(it.key()))
                all.emplace_back(it.key().toStdString(), it.value().toStdString());
        }
    }
    takeServers(all);
    return all;
}

broker::Result<int> registerSchema(const client::ClientConfig& config, const std::string& subject, const char* type,
                                   const std::string& schema) {
    constexpr std::chrono::seconds kPatience{10};
    registry::RegistryConnection connection(config, kPatience, std::chrono::milliseconds(200), -1);
    const QJsonObject body{{u"schemaType"_s, QLatin1String(type)}, {u"schema"_s, QString::fromStdString(schema)}};
    // Registering a schema twice returns the same ID, so the request may be repeated.
    const auto response = connection.send(
        {u"/subjects/%1/versions"_s.arg(QString::fromStdString(subject)), "POST", QJsonDocument(body).toJson()},
        registry::RegistryConnection::Clock::now() + kPatience);
    if (!response)
        return broker::fail(broker::ErrorCode::Unavailable, response.error().why.toStdString());
    const QJsonValue id = QJsonDocument::fromJson(response->body).object().value(u"id");
    if (!id.isDouble())
        return broker::fail(broker::ErrorCode::Unavailable,
                            "the registry answered with HTTP " + std::to_string(response->status));
    return id.toInt();
}

} // namespace

int Target::open(TargetOptions wanted, LoadOptions& options) {
    common::setMessagePrefix("samsa demo");
    common::exitOnInterrupt();
    const auto state = std::make_shared<OpenTarget>();
    m_state = state;

    workbench::ClusterAddress address{.name = QString::fromStdString(wanted.name),
                                      .settingsFile = QString::fromStdString(wanted.settingsFile)};
    std::string configured = takeServers(wanted.properties);
    if (!address.settingsFile.isEmpty()) {
        const bool hasCluster = !(wanted.name + wanted.localCluster + wanted.servers + configured).empty();
        const auto settings = client::readPropertiesFile(address.settingsFile, !hasCluster);
        if (!settings)
            return failWithError(kUsage, settings.error());
        if (!settings->bootstrapServers.isEmpty())
            configured = settings->bootstrapServers.toStdString();
    }
    if (address.name.isEmpty()) {
        if (const int code = chooseCluster(wanted, configured); code != kOk)
            return code;
        if (!wanted.localCluster.empty())
            address.name = u"local:"_s + QString::fromStdString(wanted.localCluster);
    }
    address.servers = QString::fromStdString(wanted.servers);
    for (const auto& [name, value] : wanted.properties)
        address.properties.emplace_back(QString::fromStdString(name), QString::fromStdString(value));

    const auto cluster = common::openCluster(state->workbench, address);
    if (!cluster)
        return failWithError(cluster.error().code == ErrorCode::NotFound ? kNoSuchCluster
                                                                         : common::exitCodeOf(cluster.error()),
                             cluster.error());
    state->cluster = *cluster;
    const auto info = state->cluster->info();
    auto properties = prepareClients(info.config);
    if (!properties)
        return failWithError(kUsage, properties.error());
    options.bootstrapServers = info.config.bootstrapServers.toStdString();
    options.properties = std::move(*properties);
    options.local = info.local;
    if (info.local) {
        options.startQueue = [config = info.config] { return startQueue(config); };
        options.writePast = std::bind_front(writePast, info.config);
        options.addAccess = std::bind_front(addSampleAccess, info.config);
    }
    if (info.config.properties.contains(u"schema.registry.url"_s))
        options.registerSchema = std::bind_front(registerSchema, info.config);
    options.mayWrite = [target = state->cluster.get(),
                        unlock = QString::fromStdString(wanted.unlock)]() -> broker::Result<void> {
        if (const auto passed = common::passLock(*target, unlock); !passed)
            return broker::fail(passed.error().code == ErrorCode::ReadOnly ? broker::ErrorCode::Fenced
                                                                           : broker::ErrorCode::Unavailable,
                                passed.error().toString().toStdString());
        return {};
    };
    return kOk;
}

} // namespace app::demo
