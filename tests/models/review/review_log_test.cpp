#include "models/changes/batch_change.h"
#include "models/maintenance/move_partitions.h"
#include "models/review/review_log.h"
#include "models/store/database.h"
#include "models/topics/alter_config.h"
#include "models/topics/delete_topic.h"
#include "tests/support/test_registry.h"

#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace models;
using namespace models::review;

class ReviewLogTest : public QObject {
    Q_OBJECT
    std::unique_ptr<QTemporaryDir> m_folder;
    std::shared_ptr<store::Database> m_database;
    const QString m_cluster = u"c-1"_s;
    const QString m_kind = u"single-replica"_s;

    [[nodiscard]] Review reviewAt(qint64 timeMs, const QStringList& subjects,
                                  Severity severity = Severity::Moderate) const {
        return {.takenMs = timeMs,
                .clusterId = u"a"_s,
                .findings = {{.kind = m_kind, .severity = severity, .subjects = subjects}}};
    }
    [[nodiscard]] Finding recorded(const Review& review) const {
        return record(*m_database, m_cluster, review).value().findings.value(0);
    }
    void acceptOrdersAndPayments() const {
        const auto first = record(*m_database, m_cluster, reviewAt(1, {u"orders"_s, u"payments"_s})).value();
        QVERIFY(storeAcceptance(*m_database, m_cluster, m_kind,
                                acceptanceOf(first, m_kind, u"They are caches."_s).value()));
        QVERIFY(withAcceptances(*m_database, m_cluster, first).value().findings[0].isAccepted());
    }

private slots:
    void init() {
        m_database.reset();
        m_folder = std::make_unique<QTemporaryDir>();
        m_database = store::Database::open(m_folder->filePath(u"samsa.db"_s)).value();
    }

    void anAcceptanceHoldsUntilTheFindingWorsens() {
        acceptOrdersAndPayments();
        QCOMPARE(recorded(reviewAt(2, {u"orders"_s}, Severity::Minor)).acceptedFor, u"They are caches."_s);
        QVERIFY(!recorded(reviewAt(3, {u"orders"_s}, Severity::Severe)).isAccepted());
        QVERIFY(!recorded(reviewAt(4, {u"orders"_s, u"refunds"_s})).isAccepted());
    }
    void theFixOfAGrownFindingSparesWhatWasAccepted() {
        acceptOrdersAndPayments();
        auto grown = reviewAt(2, {u"orders"_s, u"payments"_s, u"refunds"_s});
        const topics::AlterConfig limit{{client::ResourceKind::Topic, u"payments"_s},
                                        {{client::ConfigChange::Op::Set, u"retention.bytes"_s, u"1000"_s}}};
        grown.findings[0].fix.change =
            changes::makeBatch({topics::DeleteTopic{u"orders"_s}, limit, topics::DeleteTopic{u"refunds"_s}});
        const Fix fix = recorded(grown).fix;
        QCOMPARE(fix.change->commands(), topics::DeleteTopic{u"refunds"_s}.commands());
        QVERIFY(fix.sentence.contains(u"orders") && fix.sentence.contains(u"payments"));
    }
    void aMoveOfSeveralTopicsSparesOnlyWhatWasAccepted() {
        using maintenance::MovePartitions;
        acceptOrdersAndPayments();
        const auto commandsOf = [this](const MovePartitions& move) {
            auto grown = reviewAt(2, {u"orders"_s, u"payments"_s, u"refunds"_s});
            grown.findings[0].fix.change = move;
            return recorded(grown).fix.change->commands();
        };
        const auto goal = MovePartitions::Goal::ReplicationFactor;
        QCOMPARE(commandsOf({goal, 3, {u"orders"_s, u"payments"_s, u"refunds"_s}}),
                 (MovePartitions{goal, 3, {u"refunds"_s}}.commands()));
        const MovePartitions one{.targets = {{{u"refunds"_s, 0}, {1, 2}}}};
        MovePartitions both = one;
        both.targets.insert({u"orders"_s, 0}, {2, 3});
        QCOMPARE(commandsOf(both), one.commands());
    }
    void anAcceptanceNeedsAReasonAndCanBeTakenBack() {
        acceptOrdersAndPayments();
        const auto last = lastReview(*m_database, m_cluster).value();
        QVERIFY(!acceptanceOf(last, m_kind, u" "_s));
        QCOMPARE(summaries(*m_database).value().value(m_cluster), (Summary{.takenMs = 1, .accepted = 1}));
        QVERIFY(storeAcceptance(*m_database, m_cluster, m_kind, std::nullopt));
        QVERIFY(!withAcceptances(*m_database, m_cluster, last).value().findings[0].isAccepted());
        QCOMPARE(summaries(*m_database).value().value(m_cluster), (Summary{.takenMs = 1, .moderate = 1}));
    }
    void anAcceptanceBelongsToOneCluster() {
        acceptOrdersAndPayments();
        QVERIFY(!record(*m_database, u"c-2"_s, reviewAt(2, {u"orders"_s})).value().findings[0].isAccepted());
        auto recreated = reviewAt(3, {u"orders"_s});
        recreated.clusterId = u"b"_s;
        const auto finding = recorded(recreated);
        QVERIFY(!finding.isAccepted());
        QCOMPARE(finding.foundMs, 3);
    }
    void aFindingKeepsItsDateUntilItIsSeenToBeGone() {
        QCOMPARE(recorded(reviewAt(1, {u"orders"_s})).foundMs, 1);
        QVERIFY(record(*m_database, m_cluster, {.takenMs = 2, .gaps = {{m_kind, {}, {}}}}));
        QCOMPARE(summaries(*m_database).value().value(m_cluster), (Summary{.takenMs = 2, .isComplete = false}));
        QCOMPARE(recorded(reviewAt(3, {u"orders"_s})).foundMs, 1);
        QVERIFY(record(*m_database, m_cluster, {.takenMs = 4}));
        QCOMPARE(recorded(reviewAt(5, {u"orders"_s})).foundMs, 5);
    }
};

SAMSA_TEST(ReviewLogTest)
#include "review_log_test.moc"
