#include "app/watch/metrics_server.h"
#include "models/http/client.h"
#include "tests/support/loopback.h"
#include "tests/support/test_registry.h"

#include <QTest>
#include <unistd.h>

using namespace Qt::StringLiterals;

namespace {

namespace session = models::session;
using models::Certainty;

/// Two brokers, the topic orders with a partition on each, and the group billing, which is behind in both.
struct WatchedCluster {
    static constexpr qint64 kNowMs = 1'000'000;

    WatchedCluster() {
        brokers.quorum.state = session::QuorumState::HasLeader;
        auto& topic = topics.topics.emplace_back();
        topic.name = u"orders"_s;
        topics.rowOfName.insert(topic.name, 0);
        auto& group = groups.groups.emplace_back();
        group.id = u"billing"_s;
        group.state = u"Stable"_s;
        group.coordinator = 1;
        group.members.resize(2);
        group.lag = 30;
        group.unreadSinceMs = kNowMs - 2500;
        for (const int id : {1, 2}) {
            auto& broker = brokers.brokers.emplace_back();
            broker.id = id;
            broker.host = u"b%1"_s.arg(id);
            broker.port = 9092;
            broker.state = session::BrokerState::Up;
            topic.partitions.append({id - 1, id, {1, 2}, {1, 2}, 5, 100});
            auto& read = group.partitions.emplace_back();
            read.partition = {topic.name, id - 1};
            read.end = 100;
            read.lag = qint64(10) * id;
            read.committed = read.end - read.lag;
            read.unreadSinceMs = group.unreadSinceMs;
        }
    }

    [[nodiscard]] app::watch::Observation observation() const {
        return {std::make_shared<session::BrokersSnapshot>(brokers),
                std::make_shared<session::TopicsSnapshot>(topics),
                std::make_shared<session::GroupsSnapshot>(groups),
                alerts,
                kNowMs,
                {{u"billing"_s, {.name = u"keeping-up"_s, .level = models::diagnosis::GroupStatus::Level::Fine}}}};
    }
    [[nodiscard]] QString text(const QMap<QString, QString>& labels = {}) const {
        return textOf({observation(), labels, kNowMs});
    }
    static QString textOf(app::watch::Exposition exposition) {
        QByteArray all;
        for (QByteArray piece; !(piece = exposition.nextPiece()).isEmpty();)
            all += piece;
        return QString::fromUtf8(all);
    }
    /// The lines of one metric without its name, with apostrophes for quotes.
    [[nodiscard]] QString of(const char* metric) const {
        const QString name = QLatin1String(metric);
        QStringList found;
        for (const auto& line : text().split(u'\n'))
            if (line.startsWith(name + u' ') || line.startsWith(name + u'{'))
                found.append(line.sliced(name.size()).trimmed().replace(u'"', u'\''));
        return found.join(u"; "_s);
    }
    session::Group& group() { return groups.groups.first(); }

    session::BrokersSnapshot brokers;
    session::TopicsSnapshot topics;
    session::GroupsSnapshot groups;
    QList<app::watch::AlertState> alerts;
};

} // namespace

class ExpositionTest : public QObject {
    Q_OBJECT
private slots:
    void usesTheNamesOfKafkaExporter() {
        const WatchedCluster cluster;
        QCOMPARE(cluster.of("kafka_brokers"), u"2"_s);
        QCOMPARE(cluster.of("kafka_broker_info"), u"{address='b1:9092',id='1'} 1; {address='b2:9092',id='2'} 1"_s);
        QCOMPARE(cluster.of("kafka_topic_partitions"), u"{topic='orders'} 2"_s);
        const QString both = u"{partition='0',topic='orders'} %1; {partition='1',topic='orders'} %2"_s;
        QCOMPARE(cluster.of("kafka_topic_partition_current_offset"), both.arg(100).arg(100));
        QCOMPARE(cluster.of("kafka_topic_partition_oldest_offset"), both.arg(5).arg(5));
        QCOMPARE(cluster.of("kafka_topic_partition_leader"), both.arg(1).arg(2));
        QCOMPARE(cluster.of("kafka_topic_partition_replicas"), both.arg(2).arg(2));
        QCOMPARE(cluster.of("kafka_topic_partition_in_sync_replica"), both.arg(2).arg(2));
        QCOMPARE(cluster.of("kafka_topic_partition_leader_is_preferred"), both.arg(1).arg(0));
        QCOMPARE(cluster.of("kafka_topic_partition_under_replicated_partition"), both.arg(0).arg(0));
        const QString read = QString(both).replace(u'{', u"{consumergroup='billing',"_s);
        QCOMPARE(cluster.of("kafka_consumergroup_current_offset"), read.arg(90).arg(80));
        QCOMPARE(cluster.of("kafka_consumergroup_lag"), read.arg(10).arg(20));
        QCOMPARE(cluster.of("kafka_consumergroup_current_offset_sum"),
                 u"{consumergroup='billing',topic='orders'} 170"_s);
        QCOMPARE(cluster.of("kafka_consumergroup_lag_sum"), u"{consumergroup='billing',topic='orders'} 30"_s);
        QCOMPARE(cluster.of("kafka_consumergroup_members"), u"{consumergroup='billing'} 2"_s);
    }

    void addsTimeVerdictsAndAlerts() {
        WatchedCluster cluster;
        cluster.alerts = {{u"lag"_s, u"firing"_s, u"billing"_s, u"b*"_s}};
        QCOMPARE(cluster.of("samsa_consumergroup_lag_seconds"), u"{consumergroup='billing'} 2.500"_s);
        QCOMPARE(cluster.of("samsa_consumergroup_verdict"), u"{consumergroup='billing',verdict='keeping-up'} 1"_s);
        QCOMPARE(cluster.of("samsa_cluster_health"), u"{level='good'} 1"_s);
        QCOMPARE(cluster.of("samsa_alert_state"),
                 u"{alert='lag',consumergroup='billing',pattern='b*',state='firing'} 1"_s);
        cluster.group().unreadAtLeast = true;
        QCOMPARE(cluster.of("samsa_consumergroup_lag_seconds"), QString());
    }

    void showsWhenEachOpenProblemBegan() {
        auto seen = WatchedCluster().observation();
        seen.problems = {
            {.kind = models::problems::Problem::Kind::DeadLetters, .subject = u"orders.DLT"_s, .startMs = 5000}};
        const QString text = WatchedCluster::textOf({seen, {}, WatchedCluster::kNowMs}).replace(u'"', u'\'');
        QVERIFY(
            text.contains(u"_start_timestamp_seconds{problem='dead-letters',state='open',subject='orders.DLT'} 5.000"));
    }

    void aLimitedLoginProvesNoPartitionHealthy() {
        WatchedCluster cluster;
        cluster.brokers.visibility.clusterDenied = true;
        QVERIFY(cluster.of("samsa_known").contains(u"{subject='partitions'} 0"));
        QVERIFY(cluster.of("samsa_partition_problem").isEmpty() && cluster.of("samsa_cluster_health").isEmpty());
        cluster.topics.offline = 1;
        QCOMPARE(cluster.of("samsa_partition_problem"), u"{problem='offline'} 1"_s);
    }

    void aSilentLeaderLeavesOutItsPartitionAndTheSums() {
        WatchedCluster cluster;
        cluster.brokers.brokers[1].state = session::BrokerState::Unknown; // The group's snapshot has not noticed yet.
        cluster.topics.topics[0].partitions[1].confirmed = false;
        cluster.topics.health = Certainty::atLeast(u"broker 2 does not answer"_s);
        QCOMPARE(cluster.of("kafka_topic_partition_current_offset"), u"{partition='0',topic='orders'} 100"_s);
        QCOMPARE(cluster.of("kafka_topic_partition_under_replicated_partition"), u"{partition='0',topic='orders'} 0"_s);
        QCOMPARE(cluster.of("kafka_consumergroup_lag"), u"{consumergroup='billing',partition='0',topic='orders'} 10"_s);
        for (const char* metric : {"kafka_brokers", "kafka_consumergroup_lag_sum", "samsa_consumergroup_lag_messages",
                                   "samsa_consumergroup_lag_seconds", "samsa_consumergroup_verdict",
                                   "samsa_cluster_health", "samsa_partition_problem", "samsa_partitions_with_problem"})
            QVERIFY2(cluster.of(metric).isEmpty(), metric);
        QCOMPARE(cluster.of("samsa_consumergroup_lag_known"), u"{consumergroup='billing'} 0"_s);
        QVERIFY(cluster.of("samsa_known").contains(u"{subject='partitions'} 0"));

        cluster.topics.offline = 1; // A partial count proves the problem, but is no count.
        QCOMPARE(cluster.of("samsa_partition_problem"), u"{problem='offline'} 1"_s);
        QCOMPARE(cluster.of("samsa_partitions_with_problem"), QString());
    }

    void aSilentCoordinatorLeavesOutTheGroup() {
        WatchedCluster down;
        down.brokers.brokers[0].state = session::BrokerState::NotResponding;
        WatchedCluster stale;
        markStale(stale.groups, Certainty::stale(1, u"no answer"_s));
        for (const auto& cluster : {down, stale}) {
            QVERIFY(!cluster.text().contains(u"kafka_consumergroup_"));
            QCOMPARE(cluster.of("samsa_consumergroup_lag_known"), u"{consumergroup='billing'} 0"_s);
        }
    }

    void lagIsNeverNegativeOrMadeUp() {
        WatchedCluster cluster;
        auto& second = cluster.group().partitions[1];
        const QString first = u"{consumergroup='billing',partition='0',topic='orders'} 10"_s;
        second.committed = 500; // It lies beyond the end.
        second.lag = -1;
        second.lagCertainty = Certainty::unknown({});
        QCOMPARE(cluster.of("kafka_consumergroup_lag"), first);
        QCOMPARE(cluster.of("kafka_consumergroup_lag_sum"), QString());

        second.committed = -1;
        second.lag = 95;
        second.lagCertainty = Certainty::atMost({});
        QCOMPARE(cluster.of("kafka_consumergroup_lag"), first);
        QCOMPARE(cluster.of("kafka_consumergroup_lag_sum"), QString());
        QCOMPARE(cluster.of("kafka_consumergroup_current_offset_sum"),
                 u"{consumergroup='billing',topic='orders'} 90"_s);
        QVERIFY(!cluster.text().contains(u"} -"));

        cluster.group().partitions.removeLast(); // The other partition counts unless it is empty.
        QCOMPARE(cluster.of("kafka_consumergroup_lag_sum"), QString());
        cluster.topics.topics[0].partitions[1].begin = 100;
        QCOMPARE(cluster.of("kafka_consumergroup_lag_sum"), u"{consumergroup='billing',topic='orders'} 10"_s);
    }

    void onlyAnEmptyGroupHasNoMembers() {
        WatchedCluster cluster;
        cluster.group().members.clear();
        QCOMPARE(cluster.of("kafka_consumergroup_members"), QString());
        cluster.group().state = u"Empty"_s;
        QCOMPARE(cluster.of("kafka_consumergroup_members"), u"{consumergroup='billing'} 0"_s);
    }

    void theFormatHoldsForManyGroupsAndOddNames() {
        WatchedCluster cluster;
        for (int i = 0; i < 500; ++i) {
            cluster.groups.groups.append(cluster.groups.groups.first());
            cluster.groups.groups.last().id = u"a\"b\\c\nd%1"_s.arg(i);
        }
        const QString text = cluster.text({{u"cluster"_s, u"p\"q"_s}});
        QVERIFY(text.endsWith(u'\n'));
        QVERIFY(text.contains(u"\nkafka_brokers{cluster=\"p\\\"q\"} 2\n"));
        QVERIFY(text.contains(u"members{consumergroup=\"a\\\"b\\\\c\\nd7\",cluster=\"p\\\"q\"} 2\n"));
        QSet<QString> seen;
        QString described;
        for (const auto& line : text.split(u'\n', Qt::SkipEmptyParts)) {
            const QString key = line.section(u' ', 0, -2);
            QVERIFY2(!seen.contains(key), qPrintable(line));
            seen.insert(key);
            if (line.startsWith(u"# TYPE"))
                described = line.section(u' ', 2, 2);
            else if (!line.startsWith(u"# HELP"))
                QCOMPARE(line.section(u'{', 0, 0), described);
        }
        QCOMPARE(text.count(u"\nkafka_consumergroup_lag{"), 1002);
    }

    void theServerAnswersFromWhatItWasGiven() {
        const auto [fd, port] = tests::listenOnLoopback();
        const app::watch::MetricsSettings settings{"127.0.0.1", static_cast<std::uint16_t>(port)};
        app::watch::MetricsServer server;
        QVERIFY(server.listen(settings).error().why.contains(u"cannot listen"));
        ::close(fd);
        QVERIFY(server.listen(settings));
        const auto get = [&settings](const QString& path) {
            return models::http::Client({})
                .send({u"http://127.0.0.1:%1%2"_s.arg(settings.port).arg(path)},
                      {std::chrono::steady_clock::now() + std::chrono::seconds(60)})
                .value();
        };
        QVERIFY(get(u"/metrics"_s).body.contains("\nsamsa_up 0\n"));
        QCOMPARE(get(u"/other"_s).status, 404);
        server.publish(WatchedCluster().observation(), std::chrono::hours(1));
        QVERIFY(get(u"/metrics"_s).body.contains("\nkafka_brokers 2\n"));
        server.publish(WatchedCluster().observation(), {}); // It has outlived its time.
        const QByteArray outdated = get(u"/metrics"_s).body;
        QVERIFY(outdated.contains("\nsamsa_up 0\n") && !outdated.contains("\nkafka_"));
    }

    void optionsAreChecked() {
        const auto hostOf = [](const char* address, const QByteArrayList& labels = {}) {
            app::watch::Arguments options;
            options.addBytes(u"metrics"_s, address);
            for (const auto& label : labels)
                options.addBytes(u"metrics-label"_s, label);
            const auto settings = app::watch::settingsOf(options);
            return settings ? QString::fromStdString(settings->metrics->host) : settings.error().what;
        };
        QCOMPARE(hostOf("9308"), u"localhost"_s);
        QCOMPARE(hostOf(":9308"), u"0.0.0.0"_s);
        QCOMPARE(hostOf("[::1]:9308", {"cluster=a=b"}), u"::1"_s);
        for (const char* address : {"localhost", "a:0", "a:70000", "http://a:1", "::1:9308"})
            QCOMPARE(hostOf(address), u"--metrics"_s);
        for (const char* label : {"topic=a", "a", "a=", "1a=b", "__a=b", "a-b=c"})
            QCOMPARE(hostOf("9308", {label}), u"--metrics-label"_s);
        QCOMPARE(hostOf("9308", {"a=b", "a=c"}), u"--metrics-label"_s);
    }
};

SAMSA_TEST(ExpositionTest)
#include "exposition_test.moc"
