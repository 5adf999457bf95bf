#include "models/client/endpoint_settings.h"
#include "models/client/properties_file.h"
#include "models/connections/connection_form.h"
#include "models/connections/services.h"
#include "models/discovery/finder.h"
#include "models/providers/rest_client.h"
#include "models/wire/admin_client.h"
#include "tests/models/discovery/checks.h"
#include "tests/support/wire_broker.h"

using namespace models;
using namespace Qt::StringLiterals;
using providers::Provider;
using tests::FakeProvider;

class FinderTest : public QObject {
    Q_OBJECT

    static std::shared_ptr<discovery::Finder> finderOf(const FakeProvider& fake) {
        return discovery::Finder::open(fake.signIn()).value();
    }
    /// Connects to "orders". Without a login's ID, it takes the default.
    static Result<discovery::FoundConnection> connectionOf(const FakeProvider& fake, QString login = {},
                                                           const discovery::Values& values = {}) {
        const auto finder = finderOf(fake);
        const auto cluster = TRY(finder->clusters()).clusters.first();
        if (login.isEmpty())
            login = TRY(finder->logins(cluster)).first().id;
        return finder->connection(cluster, login, values);
    }
    static discovery::Values userAndPassword() {
        return {{u"user"_s, u"avnadmin"_s}, {u"password"_s, u"fake-given"_s}};
    }

private slots:
    void listsOnlyKafkaClustersOfAllPages_data() { tests::addProviderRows(); }
    void listsOnlyKafkaClustersOfAllPages() {
        const FakeProvider fake(tests::providerOfRow());
        const auto finder = finderOf(fake);
        const auto list = finder->clusters();
        VERIFY_OK(list);
        QCOMPARE(list->gaps, QStringList());
        QCOMPARE(list->clusters.size(), 2);
        const auto& orders = list->clusters.first();
        QCOMPARE(QStringList({orders.name, orders.id, orders.project}),
                 QStringList({u"orders"_s, fake.cluster(), fake.project()}));
        QVERIFY(orders.running && !orders.plan.isEmpty());
        QVERIFY(!list->clusters.last().running);
        VERIFY_FAILS(finder->logins(list->clusters.last()), Refused, "try again when it is running");
    }

    void anUnreadableProjectMakesTheListPartial() {
        for (const auto& [provider, path] :
             {std::pair(Provider::Aiven, u"/service"_s), std::pair(Provider::Ovh, u"/database/kafka"_s),
              std::pair(Provider::Confluent, u"/cmk/"_s)}) {
            FakeProvider fake(provider);
            fake.failNext(path, fake.refusal(403, u"not yours"_s));
            const auto list = finderOf(fake)->clusters();
            VERIFY_OK(list);
            QCOMPARE(list->clusters.size(), 1);
            QCOMPARE(list->gaps.size(), 1);
            QVERIFY(list->gaps.first().contains(fake.project()) && list->gaps.first().contains(u"not yours"));
            fake.failNext(path, fake.refusal(403, u"not yours"_s), 2);
            VERIFY_FAILS(finderOf(fake)->clusters(), NotAuthorized, "not yours");
        }
    }

    void everyLoginGivesAValidConnection_data() { tests::addProviderRows(); }
    void everyLoginGivesAValidConnection() {
        const FakeProvider fake(tests::providerOfRow());
        const auto finder = finderOf(fake);
        const auto cluster = finder->clusters().value().clusters.first();
        const auto logins = finder->logins(cluster).value();
        QVERIFY(!logins.first().createsKey);
        for (const auto& login : logins) {
            if (login.createsKey)
                continue;
            const auto found = finder->connection(cluster, login.id, userAndPassword());
            VERIFY_OK(found);
            const auto& config = found->profile.config;
            QCOMPARE(config.bootstrapServers, fake.servers());
            QCOMPARE(providers::valueOf(config, providers::setting::kCluster), fake.cluster());
            QCOMPARE(found->profile.secretNames, config.secrets.keys());
            const QString open = config.properties.values().join(u' ');
            QVERIFY2(!open.contains(u"fake-") && !open.contains(u"PRIVATE KEY"), qPrintable(login.id));
            QVERIFY(!config.secrets.values().join(u' ').contains(u"not-for-samsa"));
            QCOMPARE(providers::hasApiLogin(config),
                     fake.provider() != Provider::Confluent && fake.provider() != Provider::Msk);
            const auto checked = config.check();
            VERIFY_OK(checked);
            const auto edited = connections::configOf(connections::formOf(config));
            QVERIFY2(edited.problems.isEmpty(), qPrintable(login.id + u' ' + edited.problems.value(0).text));
            for (const auto& secret : config.secrets) // The form may give the registry's login its other name.
                QVERIFY(edited.config.secrets.values().join(u' ').contains(secret.trimmed()));
        }
        for (const auto& request : fake.requests())
            QCOMPARE(request.method, "GET");
    }

    /// The members are those of cmk.v2.ClusterSpec in Confluent's OpenAPI description (ccloud-sdk-go-v2, cmk/v2).
    void eachAccessPointOfConfluentCloudIsOffered() {
        FakeProvider fake(Provider::Confluent);
        fake.route("GET", "/cmk/v2/clusters/{id}", [](const tests::FakeRequest&) {
            return tests::FakeReply{
                200, QJsonDocument::fromJson(R"({"spec": {"kafka_bootstrap_endpoint": "localhost:2", "endpoints": {
                "ap1": {"kafka_bootstrap_endpoint": "localhost:1", "connection_type": "PRIVATELINK"},
                "ap2": {"kafka_bootstrap_endpoint": "localhost:2", "connection_type": "PUBLIC"}}}})")
                         .object()};
        });
        const auto finder = finderOf(fake);
        const auto cluster = finder->clusters().value().clusters.first();
        fake.route("GET", "/srcm/v3/clusters", [region = cluster.region](const tests::FakeRequest&) {
            const QJsonObject spec{
                {u"http_endpoint"_s, u"https://localhost:3"_s},
                {u"private_networking_config"_s,
                 QJsonObject{{u"regional_endpoints"_s, QJsonObject{{region, u"https://localhost:4"_s}}}}}};
            return tests::FakeReply{200, QJsonObject{{u"data"_s, QJsonArray{QJsonObject{{u"spec"_s, spec}}}}}};
        });
        QStringList offered;
        for (const auto logins = finder->logins(cluster).value(); const auto& login : logins) {
            if (login.createsKey)
                continue;
            auto values = userAndPassword();
            for (const auto& field : login.fields) // Without its key, the registry is left out.
                values.insert(field.setting, u"given"_s);
            const auto found = finder->connection(cluster, login.id, values).value();
            offered.append(found.profile.config.bootstrapServers +
                           found.profile.config.properties.value(u"schema.registry.url"_s).right(2) +
                           (found.warnings.join(u' ').contains(u"private") ? u" private"_s : QString()));
        }
        offered.removeDuplicates();
        QCOMPARE(offered, (QStringList{u"localhost:2:3"_s, u"localhost:1:4 private"_s}));
    }

    void theConnectionReachesItsBroker() {
        for (const auto provider : {Provider::Heroku, Provider::Aiven, Provider::Ovh}) {
            tests::WireBroker broker;
            FakeProvider fake(provider);
            auto certificates = fake.certificates();
            // Heroku's certificates do not name their hosts.
            certificates.authority =
                QString::fromLatin1(broker.useTls(provider == Provider::Heroku ? "elsewhere" : "localhost"));
            broker.advertisedHost = "localhost";
            broker.start();
            fake.setCertificates(certificates);
            fake.setServers(u"localhost:%1"_s.arg(broker.port()));
            wire::AdminClient admin(connectionOf(fake).value().profile.config);
            const auto metadata = admin.metadata();
            VERIFY_OK(metadata);
        }
    }

    void theApiIsClosedOnceTheServersAreAnotherClusters() {
        for (const auto provider : {Provider::Heroku, Provider::Aiven, Provider::Ovh}) {
            const FakeProvider fake(provider);
            auto config = connections::configOf(connections::formOf(connectionOf(fake).value().profile.config)).config;
            config.bootstrapServers = fake.servers().section(u':', 0, 0) + u":1"_s;
            QVERIFY(providers::RestClient::open(config).has_value());
            config.bootstrapServers = u"staging.invalid:9092"_s;
            VERIFY_FAILS(providers::RestClient::open(config), Refused, "its servers are now staging.invalid:9092");
        }
    }

    void herokusPrefixIsKept() {
        FakeProvider fake(Provider::Heroku);
        fake.setPrefix(u"river-123."_s);
        fake.setServers(u"127.0.0.1:1,127.0.0.1:2"_s);
        const auto config = connectionOf(fake).value().profile.config;
        QCOMPARE(config.properties.value(u"provider.prefix"_s), u"river-123."_s);
        QCOMPARE(config.bootstrapServers, fake.servers());
        fake.failNext(u"config-vars"_s, {200, QJsonObject()});
        VERIFY_FAILS(connectionOf(fake), NotFound, "KAFKA_URL is not set");
    }

    void aivenBringsItsRegistryAndConnect() {
        FakeProvider fake(Provider::Aiven);
        const auto config = connectionOf(fake, u"sasl"_s).value().profile.config;
        QCOMPARE(config.properties.value(u"sasl.mechanisms"_s), u"SCRAM-SHA-256"_s);
        QCOMPARE(client::endpointOf(config, client::kSchemaRegistry).password, u"fake-user-password"_s);
        QCOMPARE(config.secrets.value(u"connect.workers.basic.auth.user.info"_s), u"avnadmin:fake-worker-password"_s);
        VERIFY_FAILS(connectionOf(fake, {}, {{u"user"_s, u"nobody"_s}}), Invalid, "avnadmin");

        fake.failNext(u"service/workers"_s, fake.refusal(403, u"no"_s));
        QVERIFY(connectionOf(fake).value().warnings.join(u' ').contains(u"workers could not be read"));
        auto service = fake.aivenService(true);
        service.insert(u"user_config"_s,
                       QJsonObject{{u"ip_filter"_s, QJsonArray{QJsonObject{{u"network"_s, u"10.0.0.0/8"_s}}}}});
        fake.failNext(u"service/orders"_s, {200, QJsonObject{{u"service"_s, service}}}, 3);
        QVERIFY(connectionOf(fake).value().warnings.join(u' ').contains(u"allowlist admits only 10.0.0.0/8"));
        fake.failNext(u"service/orders"_s, {200, QJsonObject{{u"service"_s, fake.aivenService(false)}}}, 3);
        VERIFY_FAILS(connectionOf(fake), NotAuthorized, "service:secrets:read");
    }

    void ovhcloudNamesItsAllowlistAndWhatIsLeftOut() {
        const FakeProvider fake(Provider::Ovh);
        const auto found = connectionOf(fake).value();
        QVERIFY(found.warnings.first().contains(u"203.0.113.0/24"));
        QVERIFY(found.warnings.last().contains(u"registry was left out"));
        QVERIFY(!found.profile.config.properties.contains(u"schema.registry.url"_s));
        QVERIFY(connections::timeoutAdvice(found.profile.config).contains(u"IP allowlist"));
        QVERIFY(connections::timeoutAdvice({u"a.b.aivencloud.com:1"_s, {}, {}}).contains(u"IP allowlist"));
        QCOMPARE(connections::timeoutAdvice({u"localhost:1"_s, {}, {}}), QString());
        VERIFY_FAILS(connectionOf(fake, u"sasl"_s), Invalid, "Password is missing");
        QCOMPARE(client::endpointOf(connectionOf(fake, {}, userAndPassword()).value().profile.config,
                                    client::kSchemaRegistry)
                     .password,
                 u"fake-given"_s);
    }

    void mskPrefersPublicIam() {
        const FakeProvider fake(Provider::Msk);
        const auto found = connectionOf(fake).value();
        QCOMPARE(found.warnings, QStringList());
        QCOMPARE(found.profile.config.properties.value(u"sasl.mechanisms"_s), u"AWS_MSK_IAM"_s);
        QCOMPARE(found.profile.config.secrets.value(u"aws.secret.access.key"_s), FakeProvider::kSecret);
        QVERIFY(connectionOf(fake, u"iam"_s).value().warnings.first().contains(u"VPC"));
        VERIFY_FAILS(connectionOf(fake, u"tls"_s, {{u"certificate"_s, fake.certificates().certificate}}), Invalid,
                     "private-key");
    }

    void platformSettingsAreAcceptedAndTheirSecretsKeptApart() {
        const auto read = client::readProperties(u"bootstrap.servers=a:1\nprovider.name=ovh\nprovider.consumer.key="
                                                 u"s\nprovider.token=s\nkubernetes.context=c\n"
                                                 "prometheus.url=https://me:s@p\nprometheus.ssl.key.pem=s\n"_s);
        QCOMPARE(read.ignored, QStringList());
        QVERIFY(read.config.check());
        QCOMPARE(read.config.properties.values(), QStringList({u"c"_s, u"https://p"_s, u"ovh"_s}));
        QCOMPARE(read.config.secrets.size(), 4);
    }
};

SAMSA_TEST(FinderTest)
#include "finder_test.moc"
#include <QJsonDocument>
