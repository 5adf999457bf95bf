// Which topics and transactional IDs belong to which application, and when that is in doubt.
#include "models/applications/folds.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace models;
using namespace Qt::StringLiterals;

namespace {

struct ApplicationScene {
    void addTopics(const QString& names) {
        for (const auto& name : names.split(u' ')) {
            topics.rowOfName.insert(name, static_cast<int>(topics.topics.size()));
            topics.topics.emplace_back().name = name;
            topics.topics.last().messages = 5;
        }
    }
    session::Group& addGroup(const QString& id, const QString& reads, bool isStreams = true) {
        auto& group = groups.groups.emplace_back();
        group.id = id;
        group.hasStreamsCommits = isStreams;
        for (const auto& topic : reads.split(u' ', Qt::SkipEmptyParts))
            group.partitions.emplace_back().partition = {topic, 0};
        return group;
    }
    void addProducer(const QString& id, const QString& topic) {
        const qint64 producer = evidence.transactions.size();
        evidence.transactions.append({id, u"CompleteCommit"_s, 1, producer, 0, -1, -1, {}});
        evidence.producers.append({{topic, 0}, 1, producer, 0, 0, 1000 + producer});
    }
    /// "shop: shop-a-changelog shop-b-c-changelog?", where a question mark stands for doubt.
    [[nodiscard]] QString owners() const {
        QStringList all;
        for (const auto& application : applications::findApplications(topics, groups, evidence)) {
            QString text = application.id + u':';
            for (const auto& topic : application.internalTopics)
                text += u' ' + topic.name + (topic.isProven() ? u""_s : u"?"_s);
            all.append(text);
        }
        return all.join(u"; ");
    }

    session::TopicsSnapshot topics;
    session::GroupsSnapshot groups;
    applications::ProducerEvidence evidence;
};

} // namespace

class FindApplicationsTest : public QObject {
    Q_OBJECT
private slots:
    void aLongerIdWithoutAGroupLeavesDoubt() {
        ApplicationScene scene;
        scene.addTopics(u"orders shop-counts-changelog shop-eu-counts-changelog shop-eu-counts-repartition"_s);
        scene.addGroup(u"shop"_s, u"orders"_s);
        QCOMPARE(scene.owners(),
                 u"shop: shop-counts-changelog shop-eu-counts-changelog? shop-eu-counts-repartition?"_s);
        scene.addGroup(u"shop-eu"_s, u"orders"_s);
        QCOMPARE(scene.owners(),
                 u"shop: shop-counts-changelog; shop-eu: shop-eu-counts-changelog? shop-eu-counts-repartition?"_s);
    }

    void aCommitProvesARepartitionTopicAndItsStore() {
        ApplicationScene scene;
        scene.addTopics(u"orders shop-by-user-changelog shop-by-user-repartition"_s);
        scene.addGroup(u"shop"_s, u"orders shop-by-user-repartition"_s);
        QCOMPARE(scene.owners(), u"shop: shop-by-user-changelog shop-by-user-repartition"_s);
        QCOMPARE(applications::findApplications(scene.topics, scene.groups).first().inputs, QStringList{u"orders"_s});
    }

    void aGeneratedNameProvesItsOwner() {
        ApplicationScene scene;
        scene.addTopics(u"shop-eu-KSTREAM-AGGREGATE-STATE-STORE-0000000003-changelog "
                        "shop-KTABLE-FK-JOIN-SUBSCRIPTION-RESPONSE-0000000014-topic"_s);
        scene.addGroup(u"shop"_s, {});
        QCOMPARE(scene.owners(), u"shop: shop-KTABLE-FK-JOIN-SUBSCRIPTION-RESPONSE-0000000014-topic; "
                                 "shop-eu: shop-eu-KSTREAM-AGGREGATE-STATE-STORE-0000000003-changelog"_s);
    }

    void aTopologyProvesItsTopicsButNotAnInput() {
        ApplicationScene scene;
        scene.addTopics(u"prices-changelog shop-by-user-changelog"_s);
        auto& group = scene.addGroup(u"shop"_s, {}, false);
        group.type = u"streams"_s;
        group.topology = {{u"0"_s, {u"prices-changelog"_s}, {}, {u"prices-changelog"_s, u"shop-by-user-changelog"_s}}};
        QCOMPARE(scene.owners(), u"shop: shop-by-user-changelog"_s);
    }

    void anInputWithoutCommitsIsNoChangelog() {
        ApplicationScene scene;
        scene.addTopics(u"shop-prices-changelog"_s);
        auto& group = scene.addGroup(u"shop"_s, {}, false);
        group.type = u"streams"_s;
        group.topology = {{u"0"_s, {u"shop-prices-changelog"_s}, {}, {u"shop-prices-changelog"_s}}};
        QCOMPARE(scene.owners(), u"shop:"_s);
    }

    void anOrdinaryTopicWithSuchANameIsNotInternal() {
        ApplicationScene scene;
        scene.addTopics(u"audit-users-changelog shop-prices-changelog shop-stock-changelog"_s);
        scene.addGroup(u"audit"_s, u"shop-stock-changelog"_s, false);
        scene.addGroup(u"shop"_s, u"shop-prices-changelog"_s);
        QCOMPARE(scene.owners(), u"shop: shop-stock-changelog?"_s);
        const auto assumed = applications::findStreamsApplication(u"audit"_s, scene.topics, scene.groups, {});
        QVERIFY(assumed.internalTopics.size() == 1 && !assumed.internalTopics.first().isProven());
    }

    void transactionalIdsProveOutputsAndChangelogs() {
        ApplicationScene scene;
        scene.addTopics(u"copies counted shop-by-user-changelog"_s);
        scene.addGroup(u"shop"_s, {});
        const QString process = u"-0a1b2c3d-0000-4000-8000-123456789012-"_s;
        scene.addProducer(u"shop"_s + process + u'1', u"counted"_s);
        scene.addProducer(u"shop"_s + process + u'2', u"shop-by-user-changelog"_s);
        scene.addProducer(u"spring"_s + process + u'1', u"copies"_s);
        scene.addProducer(u"worker-1-0"_s, u"copies"_s);
        for (int checkpoint = 1; checkpoint <= 3; ++checkpoint)
            scene.addProducer(u"my-sink-0-%1"_s.arg(checkpoint), u"copies"_s);
        QCOMPARE(scene.owners(), u"my-sink:; shop: shop-by-user-changelog"_s);
        const auto found = applications::findApplications(scene.topics, scene.groups, scene.evidence);
        QVERIFY(found[0].kind == applications::Kind::Flink && found[0].outputs == QStringList{u"copies"_s});
        QCOMPARE(found[1].outputs, QStringList{u"counted"_s});

        const maintenance::TransactionReport report{scene.evidence.producers, scene.evidence.transactions, {}, {}};
        auto table = maintenance::producerTable(report, 5000);
        const auto folds = applications::foldProducers(report, scene.groups, table);
        QCOMPARE(table.rows.size(), 9);
        QCOMPARE(std::ranges::count_if(table.rows, [&](const auto& row) { return folds.shows(row.key, {}); }), 4);
        QVERIFY(folds.shows(u"6"_s, {u"my-sink"_s}));
    }

    void aFoldAddsUpItsTopicsAndShowsTheirProblems() {
        ApplicationScene scene;
        scene.addTopics(u"orders shop-a-changelog shop-b-changelog shop-eu-c-changelog"_s);
        scene.topics.topics[2].offline = 1;
        scene.addGroup(u"shop"_s, {});
        auto rows = scene.topics.topics;
        const auto folds = applications::foldTopics(scene.topics, scene.groups, rows);
        QVERIFY(applications::isTopicFold(rows[1].name) && rows[1].messages == 10 && rows[1].offline == 1);
        QVERIFY(!folds.shows(u"shop-a-changelog"_s, {}) && folds.shows(u"shop-eu-c-changelog"_s, {}));
    }

    void thousandsOfApplicationsKeepTheirOwnTopics() {
        ApplicationScene scene;
        for (int i = 0; i < 5000; ++i) {
            scene.addTopics(u"app%1-s-changelog app%1-s-repartition"_s.arg(i));
            scene.addGroup(u"app%1"_s.arg(i), u"app%1-s-repartition"_s.arg(i));
        }
        const auto found = applications::findApplications(scene.topics, scene.groups);
        QCOMPARE(std::ranges::count_if(found, [](const auto& each) { return each.internalTopics.size() == 2; }), 5000);
    }
};

SAMSA_TEST(FindApplicationsTest)
#include "find_test.moc"
