// Kubernetes, providers, Prometheus and Google in a connection's form, and in its lock.
#include "models/connections/cluster_lock.h"
#include "models/connections/connection_form.h"
#include "models/connections/service_urls.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace models;
using namespace models::connections;
using namespace Qt::StringLiterals;

namespace {

/// `settings` are NAME=VALUE, separated by spaces.
client::ClientConfig platformConfig(const QString& servers, const QString& settings) {
    client::ClientConfig config{servers, {}, {}};
    for (const auto& line : settings.split(u' ', Qt::SkipEmptyParts))
        config.set(line.section(u'=', 0, 0), line.section(u'=', 1));
    return config;
}

} // namespace

class PlatformFormTest : public QObject {
    Q_OBJECT
private slots:
    void settingsSurviveTheForm_data() {
        QTest::addColumn<QString>("settings");
        QTest::newRow("route") << u"samsa.proxy=kubernetes://arn:aws:eks:eu-west-1:1:cluster/prod/kafka?cluster=main "
                                  "kubernetes.cluster=main kubernetes.namespace=kafka"_s;
        QTest::newRow("provider") << u"provider.name=ovh provider.key=k provider.secret=s provider.consumer.key=c"_s;
        QTest::newRow("prometheus") << u"prometheus.url=https://p prometheus.selector=job=kafka "
                                       "prometheus.basic.auth.user.info=u:p prometheus.bearer.auth.token=t"_s;
        QTest::newRow("google") << u"security.protocol=SASL_SSL sasl.mechanisms=GOOGLE_IAM"_s;
        QTest::newRow("PLAIN in a port-forward")
            << u"samsa.proxy=kubernetes://prod/kafka security.protocol=SASL_PLAINTEXT sasl.mechanisms=PLAIN "
               "sasl.username=u sasl.password=p"_s;
    }
    void settingsSurviveTheForm() {
        QFETCH(QString, settings);
        const auto config = platformConfig(u"main-kafka-bootstrap:9092"_s, settings);
        const auto form = formOf(config);
        QCOMPARE(form.further, QString());
        const auto result = configOf(form);
        QCOMPARE(result.problems.value(0).text, QString());
        QCOMPARE(result.config.properties, config.properties);
        QCOMPARE(result.config.secrets, config.secrets);
    }

    void theStrimziClusterFollowsTheRoute() {
        auto form =
            formOf(platformConfig(u"k:9092"_s, u"samsa.proxy=kubernetes://prod/kafka kubernetes.context=prod"_s));
        form.kubeContext = u"staging"_s;
        QCOMPARE(configOf(form).config.properties.value(u"kubernetes.context"_s), u"staging"_s);
        form.way = RouteKind::Direct; // An external listener is still Strimzi's.
        QCOMPARE(configOf(form).config.properties.keys(), QStringList{u"kubernetes.context"_s});
    }

    void anUnfinishedRouteIsRefusedAndNeverDirect() {
        ConnectionForm form;
        form.servers = u"k:9092"_s;
        form.way = RouteKind::Kubernetes;
        QCOMPARE(configOf(form).problems.value(0).field, u"kubeContext"_s);
        form.kubeContext = u"prod"_s;
        form.kubeNamespace = u"Kafka EU"_s;
        QCOMPARE(configOf(form).problems.value(0).field, u"kubeNamespace"_s);
        QVERIFY(formOf(configOf(form).config) == form);
    }

    void aSelectorIsCheckedAndBecomesAnOption() {
        QMap<QString, QString> urls{{u"prometheus.url"_s, u"https://p"_s}, {u"prometheus.selector"_s, u"a=b"_s}};
        QVERIFY(checkServiceUrls(urls).has_value());
        QCOMPARE(takeServiceOptions(urls).join(u' '), u"--prometheus-selector a=b --prometheus-url https://p"_s);
        QVERIFY(!checkServiceUrls({{u"prometheus.selector"_s, u"} or up{"_s}}));
        const auto form = formOf(platformConfig(u"k:9092"_s, u"prometheus.url=https://p prometheus.selector=}"_s));
        QCOMPARE(configOf(form).problems.value(0).field, u"prometheusSelector"_s);
        QVERIFY(!parseRouteOption(u"socks5://me:secret@proxy:1080"_s));
    }

    void aLockKnowsItsContext_data() {
        QTest::addColumn<QString>("id");
        QTest::addColumn<QString>("server");
        QTest::addColumn<QString>("route");
        QTest::addColumn<bool>("isLocked");
        const QString server = u"main.kafka.svc:9092"_s, prod = u"kubernetes://prod/kafka"_s, none;
        QTest::newRow("the same") << none << server << prod << true;
        QTest::newRow("a longer name") << none << u"main.kafka.svc.cluster.local:9092"_s << prod << true;
        QTest::newRow("a bare name") << none << u"main:9092"_s << prod << true;
        QTest::newRow("from another namespace") << none << u"main.kafka:9092"_s << u"kubernetes://prod/a"_s << true;
        QTest::newRow("in another namespace") << none << u"main:9092"_s << u"kubernetes://prod/a"_s << false;
        QTest::newRow("another context") << none << server << u"kubernetes://staging/kafka"_s << false;
        QTest::newRow("a second context for it") << u"abc"_s << server << u"kubernetes://admin/kafka"_s << true;
        QTest::newRow("its external address") << u"abc"_s << u"kafka.example.org:9094"_s << none << true;
        QTest::newRow("from inside, unknown") << none << server << u"ssh://node"_s << true;
        QTest::newRow("from inside, another") << u"def"_s << server << u"ssh://node"_s << false;
    }
    void aLockKnowsItsContext() {
        QFETCH(QString, id);
        QFETCH(QString, server);
        QFETCH(QString, route);
        QFETCH(bool, isLocked);
        ConnectionProfile profile;
        profile.config = platformConfig(u"main.kafka.svc:9092"_s, u"samsa.proxy=kubernetes://prod/kafka"_s);
        profile.production = true;
        profile.clusterId = u"abc"_s;
        QCOMPARE(!locksOn({profile}, {id, {server}, route}).isEmpty(), isLocked);
    }

    void aLockFollowsTheClusterAtItsProvider() {
        const auto aiven = [](const QString& id, const QString& service) {
            ConnectionProfile profile;
            profile.id = id;
            for (const auto& [name, value] : {std::pair(u"name"_s, u"aiven"_s), std::pair(u"cluster"_s, service)})
                profile.config.set(u"provider."_s + name, value);
            return profile;
        };
        auto production = aiven(u"prod"_s, u"orders"_s);
        production.production = true;
        const QList saved{production, aiven(u"copy"_s, u"orders"_s), aiven(u"staging"_s, u"orders-test"_s)};
        QCOMPARE(locksOn(saved, {{}, {}, {}, u"copy"_s}).size(), 1);
        QVERIFY(locksOn(saved, {{}, {}, {}, u"staging"_s}).isEmpty());
    }

    void equalAddressesInTwoContextsHaveTwoKeys() {
        const auto prod = platformConfig(u"main:9092"_s, u"samsa.proxy=kubernetes://prod/kafka"_s);
        const auto staging = platformConfig(u"main:9092"_s, u"samsa.proxy=kubernetes://staging/kafka"_s);
        QVERIFY(keyOfAddress(prod) != keyOfAddress(staging));
        QVERIFY(addressOfKey(keyOfAddress(prod)) == prod);
        QCOMPARE(keyOfAddress(platformConfig(u"main:9092"_s, u"samsa.proxy=ssh://bastion"_s)), u"main:9092"_s);
    }
};

SAMSA_TEST(PlatformFormTest)
#include "platform_form_test.moc"
