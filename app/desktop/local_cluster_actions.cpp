#include "app/desktop/local_cluster_actions.h"

#include "app/cli/client_environment.h"
#include "app/desktop/rewind_watch.h"
#include "app/desktop/start_local_cluster.h"
#include "embedded-broker/cluster/path_values.h"
#include "models/base/flag_hints.h"
#include "models/base/task.h"
#include "models/base/while_alive.h"
#include "models/localcluster/configure_cluster.h"
#include "models/localcluster/delete_cluster.h"
#include "models/localcluster/logins.h"
#include "models/localcluster/taken_port.h"
#include "models/session/cluster_session.h"
#include "models/state/cluster_state.h"
#include "ui/changes/change_flow.h"
#include "ui/changes/save_text.h"
#include "ui/localcluster/start_cluster_dialog.h"
#include "ui/localcluster/users_dialog.h"
#include "ui/shell/error_text.h"

#include <QFile>

namespace app::desktop {

using namespace models;
using namespace Qt::StringLiterals;
using localcluster::LocalCluster;
using localcluster::Outcome;
using localcluster::StartOptions;
using ui::localcluster::StartClusterDialog;
using ui::shell::Safety;
using ui::theme::Tone;
using workbench::Services;

namespace {

QString whileUp(const LocalCluster& cluster) {
    return cluster.up ? QString() : LocalClusterActions::tr("The cluster is down");
}
QString whileDown(const LocalCluster& cluster) {
    return cluster.up ? LocalClusterActions::tr("It is already running") : QString();
}
QString whileLeased(const LocalCluster& cluster) {
    if (!cluster.up)
        return whileUp(cluster);
    return cluster.leased ? QString() : LocalClusterActions::tr("It is already set to keep running");
}
QString whileSecure(const LocalCluster& cluster) {
    return cluster.secure ? QString() : LocalClusterActions::tr("Only secure clusters have users");
}

QString withoutLogins(const LocalCluster& cluster) {
    const auto takesLogins = [](const auto& address) { return address.protocol.startsWith(u"SASL_"); };
    return cluster.secure || std::ranges::any_of(cluster.elsewhere, takesLogins)
               ? LocalClusterActions::tr("It already takes logins")
               : QString();
}

QString withoutRegistry(const LocalCluster& cluster) {
    return cluster.registry ? LocalClusterActions::tr("It already has one: %1").arg(cluster.registry->url) : QString();
}
QString withRegistry(const LocalCluster& cluster) {
    return cluster.registry ? QString() : LocalClusterActions::tr("It has no schema registry");
}

/// What the first start of a broker writes is gone: the engine begins anew on no other disk.
bool lostItsDisk(const localcluster::LocalNode& node) {
    const auto formatted = [](const QString& directory) { return QFile::exists(directory + u"/meta.properties"_s); };
    return !std::ranges::all_of(node.logDirectories, formatted) ||
           (node.controller && !QFile::exists(node.logDirectory + u"/__cluster_metadata-0"_s));
}

} // namespace

LocalClusterActions::LocalClusterActions(Services& services, ui::shell::MainWindow& main)
    : m_services(services)
    , m_main(main) {
    makeCommands();
    new RewindWatch(services, main, this);
    connect(&m_main, &ui::shell::MainWindow::currentLocationChanged, this, &LocalClusterActions::refresh);
    connect(&m_services, &Services::clustersChanged, this, &LocalClusterActions::refresh);
    connect(&m_services.local, &localcluster::LocalClusterService::eventHappened, this,
            &LocalClusterActions::tellRefusal);
    refresh();
}

void LocalClusterActions::tellRefusal(const localcluster::LocalClusterEvent& event) {
    if (event.kind != localcluster::LocalClusterEvent::NodeNotice || event.node >= 0)
        return;
    if (!m_services.databaseProblem.isEmpty()) // The window has room for one notice, and that one matters more.
        return;
    const auto openSettings = [this, name = event.cluster] {
        if (const auto cluster = m_services.local.cluster(name))
            changeSettings(*cluster);
    };
    m_main.notify({tr("%1 refused a client of the user %2. To let in every user of this computer, add 127.0.0.1 under "
                      "“Also listen on”.")
                       .arg(event.cluster, event.reason),
                   ui::theme::Tone::Warn, tr("Cluster settings…"), openSettings});
}

void LocalClusterActions::makeCommands() {
    using D = LocalClusterActions;
    m_commands = {
        {"local.start", tr("Start the cluster"), Safety::Harmless, tr("Start its brokers with their existing data"),
         whileDown, &D::start},
        {"local.stop", tr("Stop the cluster"), Safety::Changes, tr("Shut down its brokers cleanly; its data is kept"),
         whileUp, &D::stop},
        {"local.keep", tr("Keep running after Samsa closes"), Safety::Harmless,
         tr("Otherwise the cluster stops when this window closes"), whileLeased, &D::keep},
        {},
        {"local.copyProperties", tr("Copy client.properties"), Safety::Harmless,
         tr("The connection settings for Java clients and Kafka tools"), nullptr, &D::copyProperties},
        {"local.copyEnvironment", tr("Copy environment variables"), Safety::Harmless,
         tr("BOOTSTRAP_SERVERS and others, one per line, as samsa cluster env prints them"), nullptr,
         &D::copyEnvironment},
        {"local.saveProject", tr("Save as a project…"), Safety::Harmless,
         tr("Write its topics, schemas, users and ACLs to samsa.yaml, without messages"), whileUp, &D::saveProject},
        {"local.users", tr("Users and passwords…"), Safety::Harmless, tr("Who can log in to this secure cluster"),
         whileSecure, &D::showUsers},
        {},
        {"local.settings", tr("Cluster settings…"), Safety::Changes,
         tr("Broker settings, and where it listens for containers and other machines"), nullptr, &D::changeSettings},
        {"local.enableAcls", tr("Turn on ACLs…"), Safety::Changes,
         tr("Adds an address for logins, where ACLs are enforced. The usual address still needs no login"),
         withoutLogins, &D::enableAcls},
        {"local.add", tr("Add a broker"), Safety::Changes, tr("Ready in a moment; existing partitions are not moved"),
         whileUp, &D::addBroker},
        {"local.startRegistry", tr("Start a schema registry"), Safety::Changes,
         tr("For Avro, Protobuf and JSON Schema; it starts with the cluster from then on"), withoutRegistry,
         &D::startRegistry},
        {"local.stopRegistry", tr("Remove the schema registry"), Safety::Changes,
         tr("Its schemas stay in the cluster, in the topic _schemas"), withRegistry, &D::stopRegistry},
        {"local.restart", tr("Restart all brokers"), Safety::Changes,
         tr("Restarts one broker at a time, so the cluster stays available"), whileUp, &D::restart},
        {"local.upgrade", tr("Raise feature levels"), Safety::Changes,
         tr("Upgrade to this version's levels; metadata.version cannot be lowered again"), whileUp, &D::upgrade},
        {},
        {"local.reset", tr("Delete cluster data…"), Safety::Destructive,
         tr("Deletes all data; keeps the cluster's name, ports and settings"), nullptr, &D::reset},
        {"local.delete", tr("Delete the cluster…"), Safety::Destructive, tr("Also deletes all its data"), nullptr,
         &D::remove},
    };
    int group = 1;
    for (const auto& command : m_commands) {
        if (!command.id) {
            ++group;
            continue;
        }
        ui::shell::ActionSpec spec;
        spec.id = QLatin1String(command.id);
        spec.text = command.text;
        spec.safety = command.safety;
        spec.menu = u"cluster"_s;
        spec.group = group;
        spec.explanation = command.explanation;
        spec.run = [this, run = command.run] {
            if (const auto cluster = here())
                (this->*run)(*cluster);
        };
        m_actions.insert(spec.id, m_main.actions().add(spec, &m_main));
    }
}

std::optional<LocalCluster> LocalClusterActions::here() const {
    return m_services.local.cluster(Services::localName(m_main.place().cluster));
}

void LocalClusterActions::refresh() {
    const auto cluster = here();
    for (const auto& command : m_commands)
        if (command.id)
            m_actions[QLatin1String(command.id)]->setRefusal(!cluster          ? tr("This is not a local cluster")
                                                             : command.refusal ? command.refusal(*cluster)
                                                                               : QString());
}

void LocalClusterActions::fillMenu(QMenu* menu, const QString& name) {
    const auto cluster = m_services.local.cluster(name);
    if (!cluster)
        return;
    menu->setToolTipsVisible(true);
    for (const auto& command : m_commands) {
        if (!command.id) {
            menu->addSeparator();
            continue;
        }
        const QString refusal = command.refusal ? command.refusal(*cluster) : QString();
        if (command.run == &LocalClusterActions::copyProperties) {
            menu->addAction(tr("Copy address"), this,
                            [this, cluster] { m_main.copy(cluster->bootstrapServers, tr("the address")); });
            for (const auto& elsewhere : cluster->elsewhere)
                menu->addAction(tr("Copy address for %1").arg(QString(elsewhere.name).replace(u'&', u"&&"_s)), this,
                                [this, elsewhere] { m_main.copy(elsewhere.bootstrapServers, tr("the address")); });
            if (cluster->registry)
                menu->addAction(tr("Copy schema registry address"), this,
                                [this, url = cluster->registry->url] { m_main.copy(url, tr("the address")); });
        }
        if (!refusal.isEmpty() &&
            (command.run == &LocalClusterActions::start || command.run == &LocalClusterActions::stop ||
             command.run == &LocalClusterActions::showUsers || command.run == &LocalClusterActions::startRegistry ||
             command.run == &LocalClusterActions::stopRegistry))
            continue; // the other one of the two is there
        auto* action = menu->addAction(command.text, this, [this, name, run = command.run] {
            if (const auto now = m_services.local.cluster(name))
                (this->*run)(*now);
        });
        action->setEnabled(refusal.isEmpty());
        action->setToolTip(refusal.isEmpty() ? command.explanation : refusal);
    }
    for (const auto& node : cluster->nodes)
        if (cluster->up && cluster->engine == u"samsa" && node.pid == 0 && lostItsDisk(node))
            menu->addAction(tr("Start broker %1 on an empty disk").arg(node.id), this,
                            [this, cluster, id = node.id] {
                                m_services.local.replaceDisk(cluster->name, id, reportResult(*cluster));
                            })
                ->setToolTip(tr("Only for a broker that lost its disk: its data is restored from the others"));
}

localcluster::Done LocalClusterActions::reportResult(const LocalCluster& cluster, const QString& success) {
    return whileAlive(this, [this, key = Services::localKey(cluster.name), success](const Outcome& problem) {
        if (problem)
            m_main.notify({*problem, Tone::Bad, {}, {}, key});
        else if (!success.isEmpty())
            m_main.notify({success, Tone::Good, {}, {}, key});
    });
}

void LocalClusterActions::create(const StartOptions& options) {
    m_main.notify({tr("Starting the local cluster %1").arg(options.name), Tone::Info});
    const auto tell = [this, name = options.name](const Outcome& problem) {
        if (problem)
            m_main.notify({tr("Could not start the local cluster %1: %2").arg(name, *problem), Tone::Bad});
        else
            emit started(name);
    };
    m_services.local.start(options, whileAlive(this, tell));
}

void LocalClusterActions::promptForNewCluster(const StartOptions& proposal) {
    startLocalCluster(m_services, proposal, {}, &m_main,
                      whileAlive(this, [this](const QString& name) { emit started(name); }));
}

void LocalClusterActions::startByName(const QString& name) {
    if (const auto cluster = m_services.local.cluster(name))
        start(*cluster);
}

void LocalClusterActions::start(const LocalCluster& cluster) {
    StartOptions options;
    options.name = cluster.name;
    startWith(cluster, options);
}

void LocalClusterActions::startWith(const LocalCluster& cluster, const StartOptions& options) {
    m_main.notify({tr("Starting the local cluster %1").arg(cluster.name), Tone::Info});
    const auto tell = [this, cluster, options](const Outcome& problem) {
        const QString key = Services::localKey(cluster.name);
        const auto* session = m_services.session(key);
        const bool isLocked = session != nullptr && session->isReadOnly(); // A lock may know it by its address.
        const auto offer = problem && !isLocked ? localcluster::offerOtherPorts(options, *problem) : std::nullopt;
        if (offer)
            m_main.notify({offer->text, Tone::Bad, offer->actionText,
                           [this, cluster, offer] { startWith(cluster, offer->options); }, key});
        else
            reportResult(cluster, tr("%1 is running").arg(cluster.name))(problem);
    };
    m_services.local.start(options, whileAlive(this, tell));
}

void LocalClusterActions::stop(const LocalCluster& cluster) {
    m_services.local.stop(cluster.name, reportResult(cluster, tr("%1 is stopped; its data is kept").arg(cluster.name)));
}

void LocalClusterActions::keep(const LocalCluster& cluster) {
    m_services.local.keepRunning(
        cluster.name, reportResult(cluster, tr("%1 will keep running after Samsa closes").arg(cluster.name)));
}

void LocalClusterActions::addBroker(const LocalCluster& cluster) {
    m_services.local.addNode(cluster.name, reportResult(cluster, tr("Added a broker to %1").arg(cluster.name)));
}

void LocalClusterActions::startRegistry(const LocalCluster& cluster) {
    m_services.local.setRegistry(
        cluster.name, true,
        reportResult(cluster, cluster.up ? tr("%1 now has a schema registry").arg(cluster.name)
                                         : tr("%1 will start with a schema registry next time").arg(cluster.name)));
}

void LocalClusterActions::stopRegistry(const LocalCluster& cluster) {
    m_services.local.setRegistry(
        cluster.name, false,
        reportResult(
            cluster,
            tr("Removed the schema registry from %1. Its schemas are kept in the topic _schemas.").arg(cluster.name)));
}

void LocalClusterActions::restart(const LocalCluster& cluster) {
    m_services.local.restartAll(cluster.name,
                                reportResult(cluster, tr("Restarted all brokers of %1").arg(cluster.name)));
}

void LocalClusterActions::upgrade(const LocalCluster& cluster) {
    const auto tell = [this, cluster](const QStringList& raised, const Outcome& problem) {
        reportResult(cluster, raised.isEmpty() ? tr("Every feature is already at its highest level")
                                               : tr("Raised %1").arg(raised.join(u", "_s)))(problem);
    };
    m_services.local.upgrade(cluster.name, whileAlive(this, tell));
}

void LocalClusterActions::changeSettings(const LocalCluster& cluster) {
    const auto openForm = [this, cluster](const StartOptions& now, const Outcome& problem) {
        if (problem) {
            reportResult(cluster)(problem);
            return;
        }
        auto* dialog = new StartClusterDialog(now, cluster.up, &m_main);
        connect(dialog, &StartClusterDialog::requested, this,
                [this, cluster, shown = QPointer(dialog)](const StartOptions& wanted) {
                    applySettings(wanted, [this, cluster, shown](const Outcome& outcome) {
                        if (shown)
                            shown->finish(outcome);
                        if (!shown || !outcome)
                            reportResult(cluster, tr("Updated the settings of %1").arg(cluster.name))(outcome);
                    });
                });
        dialog->open();
    };
    m_services.local.optionsOf(cluster.name, whileAlive(this, openForm));
}

void LocalClusterActions::enableAcls(const LocalCluster& cluster) {
    const auto configure = [this, cluster](const StartOptions& now, const Outcome& problem) {
        const QString key = Services::localKey(cluster.name);
        const auto wanted = localcluster::withLogins(now);
        if (problem || !wanted)
            reportResult(cluster)(
                problem.value_or(tr("%1 runs Apache Kafka, or has its own settings for listeners or security. Set "
                                    "authorizer.class.name in its cluster settings.")
                                     .arg(cluster.name)));
        else if (auto* flow = flowOf(key))
            flow->start(localcluster::ConfigureCluster{cluster.name, wanted->settings, *wanted->listen}, true,
                        [this, key] { m_main.reloadPages(key); });
    };
    m_services.local.optionsOf(cluster.name, whileAlive(this, configure));
}

void LocalClusterActions::applySettings(const StartOptions& wanted, const Done& done) {
    const QPointer<changes::ChangeService> service(m_services.changes(Services::localKey(wanted.name)));
    if (!service) {
        done(tr("The cluster no longer exists."));
        return;
    }
    const localcluster::ConfigureCluster change{
        wanted.name, wanted.settings, wanted.listen.value_or(QList<localcluster::Listener>()), wanted.withoutPassword};
    service->plan(change, this, [this, service, done](const Result<operations::Plan>& plan) {
        if (!plan || !service) {
            done(plan ? tr("The cluster no longer exists.") : plan.error().why);
            return;
        }
        service->apply(*plan, this, [done](const Result<changes::Applied>& applied) {
            done(applied ? Outcome() : Outcome(applied.error().why));
        });
    });
}

void LocalClusterActions::copyProperties(const LocalCluster& cluster) {
    task::run(
        this,
        [cluster]() -> Result<QString> {
            QString servers = u"bootstrap.servers=%1\n"_s.arg(cluster.bootstrapServers);
            for (const auto& [name, value] :
                 localcluster::registrySettings(cluster)) // Java's serializers take a PEM store
                servers +=
                    name.endsWith(u".ca.location")
                        ? u"schema.registry.ssl.truststore.type=PEM\nschema.registry.ssl.truststore.location=%1\n"_s
                              .arg(QString::fromStdString(broker::cluster::escapedProperty(value.toStdString())))
                    : name.startsWith(u"basic.auth")
                        ? u"basic.auth.credentials.source=USER_INFO\n%1=%2\n"_s.arg(name, value)
                        : u"%1=%2\n"_s.arg(name, value);
            if (!cluster.secure)
                return servers;
            const auto access = localcluster::accessOf(cluster.name);
            QFile file(access && !access->users.isEmpty() ? access->users.first().javaSettings : QString());
            if (!file.open(QIODevice::ReadOnly))
                return fail(ErrorCode::NotFound, cluster.name,
                            tr("the client settings of this secure cluster are missing"));
            return servers + QString::fromUtf8(file.readAll());
        },
        [this, cluster](const Result<QString>& text) {
            if (text)
                m_main.copy(*text, cluster.secure ? tr("client.properties, with the admin password")
                                                  : tr("client.properties"));
            else
                reportResult(cluster)(text.error().why);
        });
}

void LocalClusterActions::copyEnvironment(const LocalCluster& cluster) {
    task::run(
        this,
        [cluster]() -> Result<QString> {
            const auto status = broker::cluster::clusterStatus(cluster.name.toStdString());
            const auto lines = status ? cli::environmentLines(*status) : std::unexpected(status.error());
            if (!lines)
                return fail(ErrorCode::NotFound, cluster.name, QString::fromStdString(lines.error().message));
            return QString::fromStdString(*lines);
        },
        [this, cluster](const Result<QString>& text) {
            if (text)
                m_main.copy(*text, tr("the environment variables"));
            else
                reportResult(cluster)(text.error().why);
        });
}

void LocalClusterActions::saveProject(const LocalCluster& cluster) {
    const auto* service = m_services.changes(Services::localKey(cluster.name));
    if (service == nullptr)
        return;
    if (const auto refusal = service->refusal())
        return reportResult(cluster)(ui::shell::failureSentence(*refusal));
    const auto read = [query = service->target().registry->find(u"state export"_s)->query,
                       context = service->queryContext()]() mutable {
        operations::Arguments arguments;
        arguments.add(u"format"_s, u"yaml"_s);
        return query(arguments, context);
    };
    const auto save = [this, cluster](const Result<operations::Answer>& answer) {
        if (!answer)
            return reportResult(cluster)(ui::shell::failureSentence(answer.error()));
        QStringList gaps;
        for (const auto& gap : std::any_cast<const state::ClusterState&>(answer->detail).gaps)
            gaps.append(withoutFlagHints(gap.text));
        const auto tell = [this, gaps](bool isSaved, const QString& sentence) {
            if (!isSaved)
                return m_main.notify({sentence, Tone::Bad});
            m_main.notify({(QStringList{sentence} + gaps).join(u' '), gaps.isEmpty() ? Tone::Good : Tone::Warn});
        };
        // The cluster does not know the seeds, schema files and comments of an existing project, so it replaces none.
        ui::changes::saveText(&m_main, tr("Save as a project"), u"samsa.yaml"_s,
                              answer->sections.first().table.rows.first().cells.first().text, whileAlive(this, tell),
                              false);
    };
    task::run(this, read, save, task::Lane::Blocking);
}

void LocalClusterActions::showUsers(const LocalCluster& cluster) {
    task::run(
        this, [cluster] { return localcluster::accessOf(cluster.name); },
        [this, cluster](const std::optional<localcluster::LocalAccess>& access) {
            if (!access) {
                reportResult(cluster)(tr("the users of this cluster cannot be read"));
                return;
            }
            auto* dialog = new ui::localcluster::UsersDialog(cluster.name, *access, &m_main);
            connect(dialog, &ui::localcluster::UsersDialog::copyWanted, this,
                    [this](const QString& text, const QString& what) { m_main.copy(text, what); });
            connect(dialog, &ui::localcluster::UsersDialog::allUsersWanted, this,
                    [this, key = Services::localKey(cluster.name)] { m_main.go({key, u"users"_s, {}, {}}); });
            dialog->open();
        });
}

void LocalClusterActions::reset(const LocalCluster& cluster) {
    confirmDelete(cluster, true);
}

void LocalClusterActions::remove(const LocalCluster& cluster) {
    confirmDelete(cluster, false);
}

ui::changes::ChangeFlow* LocalClusterActions::flowOf(const QString& key) {
    auto* service = m_services.changes(key);
    if (service == nullptr)
        return nullptr;
    if (!m_flows.contains(key)) {
        m_flows.insert(key, new ui::changes::ChangeFlow(service, m_main, &m_main));
        connect(service, &QObject::destroyed, this, [this, key] { delete m_flows.take(key); });
    }
    return m_flows[key];
}

void LocalClusterActions::confirmDelete(const LocalCluster& cluster, bool dataOnly) {
    const QString key = Services::localKey(cluster.name);
    auto* flow = flowOf(key);
    if (flow == nullptr)
        return;
    flow->start(localcluster::DeleteCluster{cluster.name, dataOnly}, true, [this, key, dataOnly] {
        if (dataOnly) { // The pages still show what was deleted.
            m_main.reloadPages(key);
            return;
        }
        m_main.closeTabsOf(key);
        m_services.forget(key);
    });
}

} // namespace app::desktop
