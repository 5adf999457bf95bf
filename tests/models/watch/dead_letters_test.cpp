// Dead letters on a real broker, from the topic to the problem.
#include "models/deadletters/resend_storage.h"
#include "models/deadletters/waiting_counts.h"
#include "models/problems/problem_log.h"
#include "models/replay/message_fetch.h"
#include "models/session/cluster_session.h"
#include "models/watch/watcher.h"
#include "models/wire/admin_client.h"
#include "tests/support/failed_messages.h"
#include "tests/support/process_cluster.h"
#include "tests/support/test_registry.h"

#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;

class WatchedLettersTest : public QObject {
    Q_OBJECT
private slots:
    void countsTheDeadLettersThatWereNotSentAgain() {
        constexpr int kWaitMs = 90'000;
        const QTemporaryDir home;
        qputenv("SAMSA_HOME", home.path().toLocal8Bit());
        tests::ProcessCluster cluster(1, 1);
        QVERIFY2(cluster.start(), cluster.logs().c_str());
        using Failed = tests::FailedMessages;
        Failed failed(QByteArray::fromStdString(cluster.bootstrap()));
        for (const char* topic : {"orders", "orders.DLT", "big-dlq", "empty.DLT", "repeated-dlq"})
            QVERIFY(failed.topic(topic, 1));
        for (const int offset : {40, 41, 42}) // Dead letters of one original would count as sent back together.
            QVERIFY(failed.send("orders.DLT", "o", "{}", Failed::spring("orders", 0, offset, "java.lang.Error")));
        QVERIFY(failed.send("big-dlq", "without failure headers", "{}", {}, 1001));

        const auto database = models::store::Database::open(home.path() + u"/samsa.db"_s).value();
        models::session::SessionConfig config;
        config.key = config.name = u"here"_s;
        config.client.bootstrapServers = QString::fromStdString(cluster.bootstrap());
        models::session::ClusterSession session(config);
        const models::watch::Watcher watch(&session, {.database = database});
        QVERIFY(watch.attention().unchecked.contains(u"dead letters"));
        session.connectToCluster();
        QTRY_VERIFY_WITH_TIMEOUT(session.topics() && session.topics()->messages == 1004, kWaitMs);

        const auto badges = [&watch] {
            QStringList all;
            for (const auto& problem : watch.attention().problems)
                if (!problem.badge.isEmpty()) // A topic without letters keeps its row while its problem ends.
                    all.append(problem.button.place.name + u": "_s + problem.badge +
                               (problem.badgeDoubt.isEmpty() ? QString() : u"?"_s));
            all.sort();
            return all.join(u'|').remove(u',');
        };
        QTRY_COMPARE_WITH_TIMEOUT(badges(), u"big-dlq: 1001 failed?|orders: 3 failed"_s, kWaitMs);
        QCOMPARE(watch.attention().problems[0].names, QStringList({u"orders.DLT"_s, u"orders"_s, u"billing"_s}));
        QCOMPARE(watch.attention().problems[1].names, {u"big-dlq"_s});
        QTRY_VERIFY_WITH_TIMEOUT(watch.fullestDisk().percent.value >= 0, kWaitMs);

        const auto metadata = models::wire::AdminClient(config.client).metadata();
        QVERIFY(metadata);
        const auto noteSent = [&](const QString& name, qint64 offset, const QString& topicId = {}) {
            const auto topic = models::deadletters::letterTopicIn(*metadata, config.client, name, database.get());
            const auto letter = models::replay::fetchMessage(config.client, name, 0, offset).result();
            const models::deadletters::ResendEntry entry{.topic = name,
                                                         .topicId = topicId.isEmpty() ? topic.id : topicId,
                                                         .letters = {{offset, letter.value().timestampMs}}};
            return models::deadletters::storeLocally(topic, {entry}, {}).has_value();
        };
        // What was sent from an earlier topic of the same name does not count.
        QVERIFY(noteSent(u"big-dlq"_s, 10, u"another"_s));
        for (const qint64 offset : {0, 1, 1})
            for (const auto& topic : {u"orders.DLT"_s, u"big-dlq"_s})
                QVERIFY(noteSent(topic, offset));
        QTRY_COMPARE_WITH_TIMEOUT(badges(), u"big-dlq: 999 failed?|orders: 1 failed"_s, kWaitMs);
        QCOMPARE(models::deadletters::WaitingCounts::of(&session).value(u"orders.DLT"_s).value, 1);
        constexpr auto kLetters = models::problems::Problem::Kind::DeadLetters;
        QVERIFY(session.problems()->find(kLetters, u"orders.DLT"_s) != nullptr);
        QVERIFY(noteSent(u"orders.DLT"_s, 2));
        QTRY_COMPARE_WITH_TIMEOUT(badges(), u"big-dlq: 999 failed?"_s, kWaitMs);
        QTRY_VERIFY_WITH_TIMEOUT(session.problems()->findEnded(kLetters, u"orders.DLT"_s) != nullptr, kWaitMs);
        QCOMPARE(session.problems()->findEnded(kLetters, u"orders.DLT"_s)->amount, 3.0);

        QVERIFY(failed.send("empty.DLT", "without failure headers", "{}", {}));
        QTRY_COMPARE_WITH_TIMEOUT(badges(), u"big-dlq: 999 failed?|empty.DLT: 1 failed?"_s, kWaitMs);

        // A large topic is read once somebody has sent from it, which shows that its letters are all of one message.
        QVERIFY(failed.send("repeated-dlq", "r", "{}", Failed::spring("repeated", 0, 1, "java.lang.Error"), 1001));
        const auto repeated = [&] { return models::deadletters::WaitingCounts::of(&session).value(u"repeated-dlq"_s); };
        QTRY_COMPARE_WITH_TIMEOUT(repeated().value, 1001, kWaitMs);
        QVERIFY(noteSent(u"repeated-dlq"_s, 0));
        QTRY_VERIFY_WITH_TIMEOUT(repeated() == models::Figure(1, {}), kWaitMs);
    }
};

SAMSA_TEST(WatchedLettersTest)
#include "dead_letters_test.moc"
