// Which differences between a reading and the inventory become records, and which never do.
#include "models/inventory/change_words.h"
#include "models/inventory/compare.h"
#include "tests/support/test_registry.h"

#include <QTemporaryDir>
#include <QTest>

using namespace models;
using namespace models::inventory;
using namespace Qt::StringLiterals;

class CompareTest : public QObject {
    Q_OBJECT
    using Parts = QMap<QString, Values>;
    static constexpr qint64 kStartMs = 1'800'000'000'000, kStepMs = 25'000, kDayMs = 86'400'000;

    std::unique_ptr<QTemporaryDir> m_folder;
    std::shared_ptr<store::Database> m_history;
    qint64 m_nowMs = 0;
    qint64 m_watchedSinceMs = 0;
    QString m_clusterId;
    bool m_seesAllTopics = true;
    bool m_brokersAgree = true;
    QList<OwnChange> m_own;

    /// Returns all records, with the newest first.
    QList<ClusterChange> look(const Parts& parts) {
        m_nowMs += kStepMs;
        Reading reading{.startMs = m_nowMs, .endMs = m_nowMs + 100, .parts = parts, .seesAllTopics = m_seesAllTopics};
        reading.metadata.clusterId = m_clusterId;
        const auto work = [&](store::Connection& connection) -> Result<QList<ClusterChange>> {
            Comparison comparison{{connection, u"key"_s}, {connection, u"key"_s}, reading, m_own, m_watchedSinceMs};
            TRY(takeOwnChanges(comparison));
            const auto suspected = TRY(suspectedDifferences(comparison));
            QSet<Place> confirmed;
            for (const auto& each : m_brokersAgree ? suspected : QList<Difference>())
                confirmed.insert(each.place);
            TRY(record(comparison, confirmed));
            return comparison.changes.all();
        };
        return m_history->run<QList<ClusterChange>>(work).result().value();
    }
    static QString topic(const QString& id, int partitions = 1) {
        return textOf({{}, id, false, QList<client::PartitionState>(partitions), {}});
    }
    static Parts retention(const QString& value) { return {{u"topic/orders"_s, {{u"retention.ms"_s, value}}}}; }
    static QStringList kinds(const QList<ClusterChange>& changes) {
        QStringList names;
        for (const auto& change : changes)
            names.append(nameOf(change.kind) + (change.isOwn() ? u" by Samsa"_s : QString()));
        return names;
    }
    void setRetentionWithSamsa(const QString& before, const QString& after, audit::Outcome outcome) {
        audit::AuditEntry entry;
        entry.id = 1;
        entry.startedMs = m_nowMs + 1000;
        entry.endedMs = outcome == audit::Outcome::Intended ? 0 : m_nowMs + 1200;
        entry.kind = u"AlterConfig"_s;
        entry.outcome = outcome;
        entry.after = u"retention.ms: "_s + after;
        entry.undo = uR"({"kind":"AlterConfig","resource":%1,"name":"orders",)"_s.arg(
                         static_cast<int>(client::ResourceKind::Topic)) +
                     uR"("settings":[{"name":"retention.ms","value":"%1"}]})"_s.arg(before);
        m_own = {*OwnChange::of(entry)};
    }

private slots:
    void init() {
        m_history.reset();
        m_folder = std::make_unique<QTemporaryDir>();
        m_history = store::Database::open(m_folder->filePath(u"history.db"_s), store::historyMigrations()).value();
        m_nowMs = m_watchedSinceMs = kStartMs;
        m_clusterId = u"first"_s;
        m_seesAllTopics = m_brokersAgree = true;
        m_own.clear();
    }

    void aChangeLiesBetweenTheTwoLooksThatReadItsPart() {
        QVERIFY(look(retention(u"7000"_s)).isEmpty());
        const qint64 seenMs = m_nowMs;
        QVERIFY(look({}).isEmpty()); // The part could not be read.
        m_watchedSinceMs = m_nowMs += 3 * kDayMs;
        const auto changes = look(retention(u"1000"_s));
        QCOMPARE(kinds(changes), QStringList{u"topic-setting"_s});
        QCOMPARE(changes[0].fromMs, seenMs);
        QCOMPARE(changes[0].toMs, m_nowMs + 100);
        QVERIFY(!changes[0].wasWatched && changes[0].canUndo);
        QCOMPARE(look(retention(u"1000"_s)), changes);
        const auto again = look(retention(u"2000"_s));
        QVERIFY(again[0].wasWatched && again[0].canUndo && !again[1].canUndo);
    }

    void aBrokerThatLagsBehindChangesNothing() {
        look(retention(u"1000"_s));
        m_brokersAgree = false;
        QVERIFY(look(retention(u"7000"_s)).isEmpty());
        m_brokersAgree = true;
        QVERIFY(look(retention(u"1000"_s)).isEmpty());
    }

    void topicsAreCreatedGrownRecreatedAndDeleted() {
        look({{kTopicsPart, {}}});
        look({{kTopicsPart, {{u"orders"_s, topic(u"a"_s)}, {u"_schemas"_s, topic(u"s"_s)}}}});
        look(retention(u"1000"_s));
        look({{kTopicsPart, {{u"orders"_s, topic(u"a"_s, 3)}}}});
        Parts recreated = retention(u"2000"_s);
        recreated.insert(kTopicsPart, {{u"orders"_s, topic(u"b"_s, 3)}});
        look(recreated);
        const auto changes = look({{kTopicsPart, {}}});
        QCOMPARE(kinds(changes).join(u' '), u"topic-deleted topic-recreated partitions-added topic-created"_s);
        QCOMPARE(changes[0].items[0].settings, (Values{{u"retention.ms"_s, u"2000"_s}}));
        QVERIFY(changes[0].canUndo && !changes[1].canUndo && !changes[2].canUndo);
    }

    void whatALoginSeesIsNoChange() {
        const Values both{{u"orders"_s, topic(u"a"_s)}, {u"payroll"_s, topic(u"b"_s)}};
        m_seesAllTopics = false;
        look({{kTopicsPart, {{u"orders"_s, topic(u"a"_s)}}}});
        m_seesAllTopics = true;
        m_brokersAgree = false;
        look({{kTopicsPart, both}});
        m_brokersAgree = true;
        QVERIFY(look({{kTopicsPart, both}}).isEmpty());
        look({{kTopicsPart, {{u"orders"_s, topic(u"a"_s)}, {u"payroll"_s, kHiddenValue}}}});
        look({{kTopicsPart, {{u"orders"_s, topic(u"a"_s)}}}});
        QVERIFY(look({{kTopicsPart, both}}).isEmpty());
    }

    void anotherClusterIsNoChange() {
        const QString offsets = u"__consumer_offsets"_s;
        look({{kTopicsPart, {{u"orders"_s, topic(u"a"_s)}}}});
        m_clusterId = u"second"_s;
        QVERIFY(look({{kTopicsPart, {{u"prices"_s, topic(u"b"_s)}, {offsets, topic(u"c"_s)}}}}).isEmpty());
        // A new container of the same image has the same cluster ID.
        QVERIFY(look({{kTopicsPart, {{offsets, topic(u"d"_s)}}}}).isEmpty());
        QCOMPARE(look({{kTopicsPart, {{u"stock"_s, topic(u"e"_s)}, {offsets, topic(u"d"_s)}}}}).size(), 1);
    }

    void oneActOnManyTopicsIsOneRecordThatNeverGrows() {
        const auto shortened = [](int count) {
            Parts parts;
            for (int i = 0; i < 200; ++i)
                parts[u"topic/t%1"_s.arg(i)] = {{u"retention.ms"_s, i < count ? u"1000"_s : u"7000"_s}};
            return parts;
        };
        look(shortened(0));
        const auto first = look(shortened(50));
        QCOMPARE(first.size(), 1);
        QVERIFY(sentenceOf(first[0]).startsWith(u"retention.ms of 50 topic"));
        const auto changes = look(shortened(200));
        QCOMPARE(changes.size(), 2);
        QCOMPARE(changes[0].items.size(), 150);
        QCOMPARE(changes[1], first[0]);
    }

    void anOwnChangeAppearsOnceHoweverTheLooksFall() {
        look(retention(u"7000"_s));
        setRetentionWithSamsa(u"7000"_s, u"1000"_s, audit::Outcome::Intended);
        QVERIFY(look(retention(u"1000"_s)).isEmpty());
        setRetentionWithSamsa(u"7000"_s, u"1000"_s, audit::Outcome::Done);
        m_nowMs -= kStepMs - 1300; // This look follows at once, and the broker has not heard of the change yet.
        look(retention(u"7000"_s));
        QCOMPARE(kinds(look(retention(u"1000"_s))), QStringList{u"topic-setting by Samsa"_s});
    }

    void othersChangesAroundAnOwnOneStayTheirs() {
        look(retention(u"7000"_s));
        setRetentionWithSamsa(u"5000"_s, u"1000"_s, audit::Outcome::Done);
        const auto changes = look(retention(u"7000"_s));
        QCOMPARE(kinds(changes).join(u", "), u"topic-setting, topic-setting by Samsa, topic-setting"_s);
        QCOMPARE(changes[0].items[0].before, u"1000"_s);
        QCOMPARE(changes[2].items[0].after, u"5000"_s);
    }

    void aSecretIsNotKept() {
        const auto entry = [](const QString& name, bool isSensitive) {
            return client::ConfigEntry{name,        u"horse"_s, client::ConfigSource::DynamicBroker, false, false,
                                       isSensitive, {}};
        };
        const Values values = valuesOf({client::ResourceKind::Broker, u"1"_s},
                                       {entry(u"vendor.key"_s, true), entry(u"ssl.key.password"_s, false)});
        QCOMPARE(values.values(), QStringList(2, kHiddenValue));
        look({{u"broker/1"_s, values}});
        const auto changes = look({{u"broker/1"_s, {}}});
        QVERIFY(changes.size() == 2 && !changes[0].canUndo && !changes[1].canUndo);
    }
};

SAMSA_TEST(CompareTest)
#include "compare_test.moc"
