// Opening a real local cluster by each kind of name, and its lock under all of them.
#include "embedded-broker/cluster/cluster.h"
#include "models/connections/stored_connections.h"
#include "models/localcluster/broker_action.h"
#include "models/localcluster/local_cluster.h"
#include "models/masking/mask_changes.h"
#include "models/store/state_paths.h"
#include "models/topics/create_topic.h"
#include "models/wire/admin_client.h"
#include "models/workbench/services.h"
#include "tests/models/workbench/bench.h"
#include "tests/support/cluster_home.h"
#include "tests/support/test_registry.h"

using namespace models;
using namespace Qt::StringLiterals;
using tests::Bench;
using tests::codeOf;

class WorkbenchTest : public QObject {
    Q_OBJECT
    std::unique_ptr<tests::ClusterHome> m_home;
    QStringList m_servers; ///< Of the two brokers of "dev".
    int m_topics = 0;

    static bool start(const char* name, int brokers, bool secure) {
        broker::cluster::ClusterSpec spec;
        spec.name = name;
        spec.brokers = brokers;
        spec.secure = secure;
        spec.firstPort = tests::ClusterHome::freePorts();
        auto client = broker::cluster::ClusterClient::start(spec);
        return client && client->call({.action = broker::cluster::Action::Start}, broker::seconds(120));
    }
    Result<changes::Applied> createTopic(workbench::Cluster& cluster) {
        return tests::applyTo(cluster, topics::CreateTopic{{u"topic-%1"_s.arg(++m_topics), 1, 1, {}}});
    }
    static void save(const QString& id, const QString& name, const QString& servers, const QString& clusterId = {},
                     bool production = false) {
        connections::ConnectionProfile profile;
        profile.id = id;
        profile.name = name;
        profile.config.bootstrapServers = servers;
        profile.clusterId = clusterId;
        profile.production = production;
        QVERIFY(connections::storeProfile(*store::Database::open(store::databasePath()).value(), profile).result());
    }
    /// The same broker under an address that is not recognized as a local cluster's.
    [[nodiscard]] QString disguised(int broker) const { return m_servers[broker].toUpper(); }

private slots:
    void initTestCase() {
        m_home = std::make_unique<tests::ClusterHome>();
        qputenv("SAMSA_BROKER", SAMSA_BROKER_PATH);
        QVERIFY(start("dev", 2, false));
        m_servers = localcluster::findCluster(u"dev"_s)->bootstrapServers.split(u',');
    }
    void init() {
        for (const auto& suffix : {u""_s, u"-wal"_s, u"-shm"_s, u".spare"_s})
            QFile::remove(store::databasePath() + suffix);
    }
    void cleanupTestCase() { m_home.reset(); }

    void readingOpensNoDatabase() {
        Bench bench;
        for (const auto& address : {workbench::ClusterAddress{.name = u"dev"_s},
                                    {.name = u"local:dev"_s},
                                    {.servers = QString(m_servers[1]).replace(u"localhost"_s, u"127.0.0.1"_s)}}) {
            const auto cluster = bench.open(address);
            VERIFY_OK(cluster);
            QCOMPARE((*cluster)->info().key, u"local:dev"_s);
            VERIFY_OK((*cluster)->backend<wire::AdminClient>().value()->metadata());
        }
        QVERIFY(!QFile::exists(store::databasePath()));
    }

    void aSecureClusterIsOpenedAsItsSuperUser() {
        QVERIFY(start("safe", 1, true));
        Bench bench;
        VERIFY_OK(createTopic(*bench.open({u"safe"_s}).value()));
        const auto alice = localcluster::accessOf(u"safe"_s)->users.at(1);
        const auto cluster = bench.open({.name = u"safe"_s, .settingsFile = alice.librdkafkaSettings});
        QCOMPARE(cluster.value()->info().config.properties.value(u"sasl.username"_s), alice.name);

        auto client = broker::cluster::ClusterClient::connect("safe");
        QVERIFY(client->call({.action = broker::cluster::Action::Stop}, broker::seconds(60)));
        QVERIFY(client->waitForEnd(broker::seconds(60)));
        QCOMPARE(codeOf(bench.open({u"safe"_s})), u"Unreachable"_s);
        QVERIFY(broker::cluster::removeCluster("safe"));
    }

    void badAddressesAreRefused() {
        save(u"c-one"_s, u"twin"_s, m_servers[0]);
        save(u"c-two"_s, u"twin"_s, m_servers[0]);
        save(u"c-three"_s, u"dev"_s, m_servers[0]);
        Bench bench;
        for (const auto& name : {u"nobody"_s, u"../dev"_s, u"local:"_s, u"local:../clusters/dev"_s})
            QCOMPARE(codeOf(bench.open({name})), u"NotFound"_s);
        for (const auto& address : {workbench::ClusterAddress{u"twin"_s},
                                    {u"dev"_s},
                                    {u"c-one"_s, m_servers[0]},
                                    {.servers = u","_s},
                                    {.servers = m_servers[0], .registryUrl = u"no url"_s}})
            QCOMPARE(codeOf(bench.open(address)), u"Invalid"_s);
        const auto names = bench.clusterNames().value();
        QCOMPARE(names, (QStringList{u"c-one"_s, u"c-two"_s, u"c-three"_s, u"local:dev"_s}));
        for (const auto& name : names)
            VERIFY_OK(bench.open({name}));
    }

    void aFileThatTurnsOffCertificateChecksGivesAWarning() {
        QFile file(m_home->path() + u"/client.properties"_s);
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write("bootstrap.servers=127.0.0.1:1\nsecurity.protocol=SSL\nenable.ssl.certificate.verification=false\n");
        file.close();
        Bench bench;
        QVERIFY(bench.open({.settingsFile = file.fileName()}).value()->warnings().value(0).contains(file.fileName()));
    }

    void anAddressGetsTheAuditKeyOfItsConnection() {
        save(u"c-staging"_s, u"staging"_s, m_servers[0]);
        Bench bench;
        const auto cluster = bench.open({.servers = disguised(1)}).value();
        VERIFY_OK(createTopic(*cluster));
        QCOMPARE(tests::newestEntry(*cluster).clusterKey, u"c-staging"_s);
    }

    void theLockHoldsUnderEveryName_data() {
        QTest::addColumn<bool>("byId");
        QTest::newRow("by the cluster's ID") << true;
        QTest::newRow("by another broker's address") << false;
    }
    void theLockHoldsUnderEveryName() {
        QFETCH(bool, byId);
        save(u"c-prod"_s, u"prod"_s, byId ? u"127.0.0.1:1"_s : m_servers[0],
             byId ? localcluster::findCluster(u"dev"_s)->clusterId : QString(), true);
        save(u"c-second"_s, u"second"_s, m_servers[1]);
        Bench bench;
        for (const auto& address : {workbench::ClusterAddress{u"dev"_s},
                                    {u"second"_s},
                                    {.servers = m_servers[1]},
                                    {.servers = disguised(1)}}) {
            const auto cluster = bench.open(address).value();
            const auto lock = cluster->lock().value();
            QVERIFY(lock && lock->connection == u"prod" && lock->production && cluster->info().production);
            QCOMPARE(codeOf(createTopic(*cluster)), u"ReadOnly"_s);
            QCOMPARE(codeOf(cluster->unlock(u"second"_s)), u"ReadOnly"_s);
            const qint64 before = tests::newestEntry(*cluster).id;
            VERIFY_OK(cluster->unlock(u"prod"_s));
            QCOMPARE(tests::newestEntry(*cluster).id, before + 1);
            VERIFY_OK(createTopic(*cluster));
        }
    }

    void theWindowFollowsTheMaskingRulesOfEveryConnectionToItsCluster() {
        constexpr int kWaitMs = 30'000;
        save(u"c-aaaaaaaa"_s, u"first"_s, m_servers[0]);
        save(u"c-bbbbbbbb"_s, u"second"_s, m_servers[1]);
        Bench bench;
        const auto first = bench.open({.name = u"first"_s}).value();
        VERIFY_OK(tests::applyTo(*first, masking::AddMasks{{{u"orders"_s, u"key"_s}}}));

        workbench::Services services;
        QTRY_VERIFY_WITH_TIMEOUT(services.masks(u"c-bbbbbbbb"_s) != nullptr, kWaitMs);
        const auto* masks = services.masks(u"c-bbbbbbbb"_s);
        QTRY_VERIFY_WITH_TIMEOUT(masks->isLoaded(), kWaitMs);
        QVERIFY(masks->current().appliesTo(u"orders"_s)); // Until the cluster has answered, everything is withheld.
        services.connectTo(u"c-bbbbbbbb"_s);
        QTRY_VERIFY_WITH_TIMEOUT(masks->current().problem.isEmpty(), kWaitMs);
        QVERIFY(masks->current() == *first->backend<masking::Masks>().value());
        const auto rulesOfOperations = [&services] {
            return services.changes(u"c-bbbbbbbb"_s)->queryContext().backend<masking::Masks>().value()->rules.size();
        };
        QCOMPARE(rulesOfOperations(), 1);

        VERIFY_OK(tests::applyTo(*first, masking::AddMasks{{{u"orders"_s, u"value.email"_s}}}));
        QTRY_COMPARE_WITH_TIMEOUT(masks->current().rules.size(), 2, kWaitMs);
        QCOMPARE(rulesOfOperations(), 2);
    }

    void aFileThatNamesALockedClusterAtItsProviderIsLocked() {
        connections::ConnectionProfile profile;
        profile.id = profile.name = u"c-prod"_s;
        profile.production = true;
        profile.config = {
            u"127.0.0.1:1"_s, {{u"provider.name"_s, u"aiven"_s}, {u"provider.cluster"_s, u"orders"_s}}, {}};
        QVERIFY(connections::storeProfile(*store::Database::open(store::databasePath()).value(), profile).result());
        QFile file(m_home->path() + u"/provider.properties"_s);
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write("provider.name=aiven\nprovider.cluster=orders\nprovider.url=http://127.0.0.1:1\n");
        file.close();
        Bench bench;
        const auto cluster = bench.open({.servers = disguised(0), .settingsFile = file.fileName()}).value();
        QVERIFY(cluster->pipeline().value().setup().locked.has_value());
    }

    void theLockIsReadForEachPipeline() {
        Bench bench;
        const auto cluster = bench.open({.servers = disguised(0)}).value();
        VERIFY_OK(createTopic(*cluster));
        VERIFY_OK(Bench().change("add", {{"name", u"shop"_s}, {"servers", m_servers[1]}, {"read-only", u"true"_s}}));
        QCOMPARE(codeOf(createTopic(*cluster)), u"ReadOnly"_s);
        VERIFY_OK(cluster->unlock(u"shop"_s));
        VERIFY_OK(createTopic(*cluster));
        VERIFY_OK(Bench().change("set-access", {{"name", u"shop"_s}, {"access", u"production"_s}}));
        QCOMPARE(codeOf(createTopic(*cluster)), u"ReadOnly"_s);
    }

    void aLockThatCannotBeCheckedRefusesChanges() {
        {
            save(u"c-prod"_s, u"prod"_s, u"127.0.0.1:2"_s, u"some-id"_s, true);
            Bench bench;
            QVERIFY(bench.open({.servers = u"127.0.0.1:1"_s}).value()->pipeline().value().setup().locked);
        }
        init();
        QFile database(store::databasePath());
        QVERIFY(database.open(QIODevice::WriteOnly) && database.write(QByteArray(8192, 'x')) > 0 && database.flush());
        Bench bench;
        const auto cluster = bench.open({u"dev"_s}).value();
        VERIFY_OK(cluster->backend<wire::AdminClient>().value()->metadata());
        QVERIFY(!cluster->lock() && !cluster->unlock(u"prod"_s) && !createTopic(*cluster));
    }

    void aKilledBrokerIsStartedByUndoWithoutAnEventLoop() {
        Bench bench;
        const auto cluster = bench.open({u"dev"_s}).value();
        const localcluster::BrokerAction kill{localcluster::BrokerAction::Kind::Kill, u"dev"_s, 2};
        QCOMPARE(kill.commands(), (QList<QStringList>{{u"cluster"_s, u"kill"_s, u"dev"_s, u"2"_s}}));
        VERIFY_OK(tests::applyTo(*cluster, topics::CreateTopic{{u"lonely"_s, 2, 1, {}}}));
        const auto warnings = [&] { return cluster->pipeline().value().plan(kill).value().warnings; };
        QTRY_VERIFY_WITH_TIMEOUT(!warnings().filter(u"would go offline"_s).isEmpty(), 60'000);
        QVERIFY(cluster->pipeline().value().plan(kill).value().safety == operations::Safety::Disruptive);
        VERIFY_OK(tests::applyTo(*cluster, kill));
        QVERIFY(localcluster::findCluster(u"dev"_s)->nodes[1].state == localcluster::NodeState::Killed);
        QCOMPARE(tests::newestEntry(*cluster).kind, u"KillBroker"_s);
        QCOMPARE(tests::newestEntry(*cluster).undo,
                 uR"({"action":4,"broker":2,"cluster":"dev","kind":"BrokerAction","version":1})"_s);
        VERIFY_OK(tests::undoNewest(*cluster));
        QVERIFY(localcluster::findCluster(u"dev"_s)->serving());
    }
};

SAMSA_TEST(WorkbenchTest)
#include "workbench_test.moc"
