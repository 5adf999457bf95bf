// The sub-tabs Activity and Partitions of a topic, on a cluster that is made up.
#include "models/changes/change_service.h"
#include "models/workbench/session_target.h"
#include "tests/support/fake_page_context.h"
#include "tests/support/played_group.h"
#include "tests/support/test_registry.h"
#include "ui/theme/style.h"
#include "ui/topics/activity_page.h"
#include "ui/topics/partitions_page.h"
#include "ui/widgets/table_view.h"

#include <QTest>

using namespace models;
using namespace Qt::StringLiterals;

class TopicTabsTest : public QObject {
    Q_OBJECT
    struct Cluster {
        tests::FakePageContext context;
        session::ClusterSession session{{.key = u"here"_s, .name = u"here"_s, .client = {}}};
        changes::ChangeService changes{workbench::targetOf(&session), nullptr};
        session::GroupsSnapshot groups;

        Cluster() {
            session::TopicsSnapshot topics;
            topics.topics.emplaceBack().name = u"eu-orders"_s;
            topics.topics[0].partitions = {{0, 1, {1}, {1}}, {1, 1, {1}, {1}}};
            topics.rowOfName.insert(u"eu-orders"_s, 0);
            for (const auto& [name, topic] : {std::pair(u"billing"_s, u"eu-orders"_s),
                                              {u"other"_s, u"payments"_s},
                                              {u"warehouse"_s, u"eu-orders"_s}}) {
                auto& group = groups.groups.emplaceBack();
                group.id = name;
                for (const auto& partition : QList<client::TopicPartition>{{topic, 0}, {topic, 1}, {u"audit"_s, 0}}) {
                    group.partitions.emplaceBack().partition = partition;
                    group.partitions.last().lag = name == u"billing" ? 6 : 0;
                }
            }
            session::SessionFiller::show(session, {}, topics, groups, 1);
        }
    };

private slots:
    void initTestCase() { ui::theme::install(ui::theme::make(ui::theme::Scheme::Light)); }

    void consumersShowTheirLagInThisTopic() {
        Cluster cluster;
        ui::topics::ActivityPage page(cluster.context, &cluster.session, &cluster.changes);
        page.open(
            {u"here"_s, u"activity"_s, u"eu-orders"_s, {{u"selected"_s, u"warehouse"_s}, {u"period"_s, u"6h"_s}}});
        page.show();
        auto* table = page.findChild<ui::widgets::TableView*>();
        QCOMPARE(table->shownCount(), 2);
        QCOMPARE(table->model()->index(0, 4).data().toString(), u"12"_s);
        QCOMPARE(table->model()->index(1, 4).data().toString(), u"0"_s);
        QTest::keyClick(table, Qt::Key_Return);
        QCOMPARE(cluster.context.went,
                 (ui::shell::Location{u"here"_s, u"groups"_s, u"warehouse"_s, {{u"period"_s, u"6h"_s}}}));

        page.open({u"here"_s, u"activity"_s, u"eu-orders"_s, {}});
        QCOMPARE(page.location().view.value(u"period"_s), u"6h"_s);

        QCOMPARE(page.header().pills.size(), 0);
        cluster.groups.completeness = Certainty::atLeast(u"broker 2 does not answer"_s);
        session::SessionFiller::show(cluster.session, {}, *cluster.session.topics().data, cluster.groups, 2);
        QCOMPARE(page.header().pills.value(0).text, u"groups may be missing"_s);
        page.open({u"here"_s, u"activity"_s, u"unread"_s, {}});
        QVERIFY(table->isHidden());
        QCOMPARE(cluster.context.registry.problems(), QStringList());
    }

    void aVerdictIsAboutThisTopicOnly() {
        Cluster cluster;
        tests::playGroup(cluster.session, u"stuck-elsewhere"_s,
                         {{{u"eu-orders"_s, 0}, u"member-1"_s, 10, 10}, {{u"payments"_s, 3}, u"member-1"_s, 10, 0}});
        ui::topics::ActivityPage page(cluster.context, &cluster.session, &cluster.changes);
        const auto rowIn = [&page](const QString& topic) {
            page.open({u"here"_s, u"activity"_s, topic, {}});
            page.show();
            const auto* model = page.findChild<ui::widgets::TableView*>()->model();
            return QStringList{model->index(0, 1).data().toString(), model->index(0, 7).data().toString()};
        };
        QVERIFY(rowIn(u"payments"_s).first().startsWith(u"stalled"));
        QCOMPARE(rowIn(u"eu-orders"_s).first(), u"keeping up"_s);
        QVERIFY(!rowIn(u"eu-orders"_s).last().contains(u"payments"));
    }

    void aPartitionOpensItsMessagesAndEveryChangeIsOffered() {
        Cluster cluster;
        ui::topics::PartitionsPage page(cluster.context, &cluster.session, &cluster.changes);
        page.open({u"here"_s, u"partitions"_s, u"eu-orders"_s, {{u"selected"_s, u"eu-orders-1"_s}}});
        page.show();
        QTest::keyClick(page.firstFocus(), Qt::Key_Return);
        QCOMPARE(cluster.context.went,
                 (ui::shell::Location{u"here"_s, u"messages"_s, u"eu-orders"_s, {{u"partition"_s, u"1"_s}}}));
        for (const char* id : {"access", "setting", "partitions", "move", "clone", "purge", "purgeAll", "delete"})
            QVERIFY2(cluster.context.registry.find(u"partitions."_s + QLatin1String(id)), id);
        QCOMPARE(cluster.context.registry.problems(), QStringList());
    }
};

SAMSA_TEST(TopicTabsTest)
#include "topic_tabs_test.moc"
