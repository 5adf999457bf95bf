// A warning is a link to what it speaks of; a cluster that cannot be asked says why, and offers what helps.
#include "models/changes/change_service.h"
#include "models/client/config_scope.h"
#include "models/session/cluster_session.h"
#include "models/topics/topic_table_model.h"
#include "models/workbench/session_target.h"
#include "tests/support/fake_page_context.h"
#include "tests/support/session_filler.h"
#include "tests/support/test_registry.h"
#include "tests/ui/walk/in_german.h"
#include "ui/applications/applications_page.h"
#include "ui/shell/header_bar.h"
#include "ui/theme/style.h"
#include "ui/topics/partitions_page.h"
#include "ui/topics/topics_page.h"
#include "ui/widgets/label.h"
#include "ui/widgets/pill.h"
#include "ui/widgets/table_view.h"

#include <QAbstractButton>
#include <QCheckBox>
#include <QSignalSpy>
#include <QSpinBox>
#include <QTest>

using namespace models;
using namespace Qt::StringLiterals;
using session::SessionFiller;
using ui::topics::TopicsPage;

class TopicsPageTest : public QObject {
    Q_OBJECT
    std::unique_ptr<tests::FakePageContext> m_context;
    std::unique_ptr<session::ClusterSession> m_session;
    std::unique_ptr<changes::ChangeService> m_changes;
    std::unique_ptr<TopicsPage> m_page;

    QString said() const {
        QStringList texts;
        for (const auto* label : m_page->findChildren<ui::widgets::PlainLabel*>())
            if (label->isVisible())
                texts << label->text();
        return texts.join(u'\n');
    }

    ui::widgets::TableView* list() const {
        for (auto* one : m_page->findChildren<ui::widgets::TableView*>())
            if (one->accessibleName() == u"Topics")
                return one;
        return nullptr;
    }

private slots:
    void initTestCase() { ui::theme::install(ui::theme::make(ui::theme::Scheme::Light)); }
    void init() {
        session::SessionConfig config;
        config.key = config.name = u"payments"_s;
        config.client.bootstrapServers = u"127.0.0.1:1"_s;
        m_session = std::make_unique<session::ClusterSession>(config);
        m_changes = std::make_unique<changes::ChangeService>(models::workbench::targetOf(m_session.get()), nullptr);
        m_context = std::make_unique<tests::FakePageContext>();
        m_page = std::make_unique<TopicsPage>(*m_context, m_session.get(), m_changes.get());
        m_page->resize(1000, 600);
        m_page->show();
    }
    void cleanup() {
        m_page.reset();
        m_context.reset();
        m_changes.reset();
        m_session.reset();
    }

    void aClickOnItsRowOpensATopic() {
        session::TopicsSnapshot topics;
        topics.topics.emplace_back().name = u"orders"_s;
        SessionFiller::setState(*m_session, session::SessionState::Connected);
        SessionFiller::show(*m_session, {}, topics, {}, 1);
        m_page->open({u"payments"_s, u"topics"_s, {}, {}});
        QTRY_COMPARE(list()->shownCount(), 1);
        const auto click = [this](int column, Qt::KeyboardModifiers keys) {
            QTest::mouseClick(list()->viewport(), Qt::LeftButton, keys,
                              list()->visualRect(list()->model()->index(0, column)).center());
        };
        click(models::topics::TopicTableModel::PartitionsColumn, Qt::ControlModifier);
        click(models::topics::TopicTableModel::NameColumn, Qt::ShiftModifier);
        QVERIFY(m_context->went.isEmpty());
        click(models::topics::TopicTableModel::PartitionsColumn, {});
        QCOMPARE(m_context->went.toText(), u"samsa:payments/messages/orders"_s);
    }

    void aWarningLeadsToItsTopics() {
        session::TopicsSnapshot topics;
        for (const auto& name : {u"healthy"_s, u"ill"_s}) {
            session::Topic topic;
            topic.name = name;
            topic.partitions.append({0, 1, {1, 2, 3}, name == u"ill" ? QList<int>{1, 2} : QList<int>{1, 2, 3}});
            topic.underReplicated = name == u"ill" ? 1 : 0;
            topics.rowOfName.insert(name, static_cast<int>(topics.topics.size()));
            topics.topics.append(topic);
        }
        topics.underReplicated = 1;
        SessionFiller::show(*m_session, {}, topics, {}, 1);
        SessionFiller::setState(*m_session, session::SessionState::Connected);
        m_page->open({u"payments"_s, u"topics"_s, {}, {}});
        auto* table = list();
        QVERIFY(table);
        QTRY_COMPARE(table->shownCount(), 2);

        ui::shell::HeaderBar bar;
        bar.resize(1200, 48);
        bar.show(m_page->header());
        static_cast<QWidget&>(bar).show();
        ui::widgets::PillLabel* warning = nullptr;
        for (auto* pill : bar.findChildren<ui::widgets::PillLabel*>())
            warning = pill->tone() == ui::theme::Tone::Warn ? pill : warning;
        QVERIFY(warning && warning->isLink());
        QSignalSpy chosen(&bar, &ui::shell::HeaderBar::locationChosen);
        QTest::mouseClick(warning, Qt::LeftButton);
        QCOMPARE(chosen.size(), 1);
        QTest::keyClick(warning, Qt::Key_Return);
        QCOMPARE(chosen.size(), 2);
        m_page->open(chosen.first().first().value<ui::shell::Location>());
        QTRY_COMPARE(table->shownCount(), 1);
        QCOMPARE(table->model()->index(0, 0).data().toString(), u"ill"_s);
        // And back again.
        QCOMPARE(m_page->header().pills.first().text, u"Show all topics"_s);
        m_page->open(m_page->header().pills.first().place);
        QTRY_COMPARE(table->shownCount(), 2);
    }

    void internalTopicsAreFoldedUnderTheirApplication() {
        session::TopicsSnapshot topics;
        for (const auto& name : u"orders shop-a-changelog shop-b-changelog shop-eu-c-changelog"_s.split(u' ')) {
            topics.rowOfName.insert(name, static_cast<int>(topics.topics.size()));
            topics.topics.emplace_back().name = name;
        }
        session::GroupsSnapshot groups;
        groups.groups.emplace_back().id = u"shop"_s;
        groups.groups.first().assignor = u"stream"_s;
        SessionFiller::show(*m_session, {}, topics, groups, 1);
        SessionFiller::setState(*m_session, session::SessionState::Connected);
        m_page->open({u"payments"_s, u"topics"_s, {}, {}});
        QTRY_COMPARE(list()->shownCount(), 3);
        list()->setCurrentIndex(list()->model()->index(1, 0));
        QVERIFY(list()->currentKey().startsWith(u"shop (2"));
        QVERIFY(!m_context->registry.find(u"topics.delete"_s)->isEnabled());
        QTest::keyClick(list(), Qt::Key_Return);
        QTRY_COMPARE(list()->shownCount(), 5);
        QTest::keyClick(list(), Qt::Key_Return);
        QTRY_COMPARE(list()->shownCount(), 3);
        m_page->open({u"payments"_s, u"topics"_s, {}, {{u"filter"_s, u"b-changelog"_s}}});
        QTRY_COMPARE(list()->shownCount(), 1);

        // The application's page asks about the topic that may be another's.
        const tests::InGerman german;
        ui::applications::ApplicationsPage page(*m_context, m_session.get(), m_changes.get());
        page.open({u"payments"_s, u"applications"_s, u"shop"_s, {}});
        page.setEvidence({});
        auto* reset = m_context->registry.find(u"applications.reset"_s);
        QTRY_COMPARE(page.location().view.value(u"selected"_s), u"shop"_s);
        QTRY_VERIFY(reset->isEnabled());
        static_cast<QWidget&>(page).show();
        QCOMPARE(tests::faultsInASmallWindow(&page), QString());
        reset->trigger();
        const auto boxes = page.findChildren<QCheckBox*>();
        QVERIFY(boxes.size() == 1 && boxes.first()->text() == u"shop-eu-c-changelog" && !boxes.first()->isChecked());
    }

    void problemsAreCountedAmongTheListedTopics() {
        session::TopicsSnapshot topics;
        for (const auto& [name, partitions] :
             {std::pair(u"__consumer_offsets"_s, 50), {u"logs"_s, 25}, {u"orders"_s, 6}}) {
            session::Topic topic;
            topic.name = name;
            topic.internal = name.startsWith(u"__");
            topic.partitions.resize(partitions);
            topic.underReplicated = partitions;
            topic.underMinIsr = name == u"orders" ? partitions : 0;
            topics.rowOfName.insert(name, static_cast<int>(topics.topics.size()));
            topics.topics.append(topic);
        }
        SessionFiller::show(*m_session, {}, topics, {}, 1);
        SessionFiller::setState(*m_session, session::SessionState::Connected);
        m_page->open({u"payments"_s, u"topics"_s, {}, {}});
        const auto pills = m_page->header().pills;
        QCOMPARE(pills.size(), 3);
        QVERIFY(pills[0].text == u"6 partition(s) under min ISR" && pills[0].tone == ui::theme::Tone::Bad);
        QCOMPARE(pills[1].text, u"31 under-replicated partition(s) (+50 internal)"_s);
        QCOMPARE(pills[2].text, u"31 partition(s)"_s);
        m_page->open(pills[0].place);
        QTRY_COMPARE(list()->shownCount(), 1);
        QCOMPARE(list()->model()->index(0, 0).data().toString(), u"orders"_s);
    }

    void anUnreachableClusterSaysSoAndLosesItsVerdicts() {
        session::TopicsSnapshot topics;
        topics.topics.emplaceBack().name = u"orders"_s;
        topics.rowOfName.insert(u"orders"_s, 0);
        SessionFiller::show(*m_session, {}, topics, {}, 1);
        SessionFiller::setState(*m_session, session::SessionState::Connected);
        m_page->open({u"payments"_s, u"topics"_s, {}, {}});
        const auto state = [this] {
            return list()->model()->index(0, models::topics::TopicTableModel::StateColumn).data().toString();
        };
        QTRY_COMPARE(list()->shownCount(), 1);
        QCOMPARE(state(), QString());
        QCOMPARE(m_page->header().pills.first().text, u"all replicas in sync"_s);
        SessionFiller::setState(*m_session, session::SessionState::Stale,
                                {ErrorCode::Unreachable, {}, u"refused"_s, 0});
        QTRY_COMPARE(state(), u"state unknown"_s);
        for (const auto& pill : m_page->header().pills)
            QVERIFY(pill.tone != ui::theme::Tone::Good);
    }

    void aBoundIsMarkedInTheWindowAndSignedInATerminal() {
        using Model = models::topics::TopicTableModel;
        session::Topic topic;
        topic.name = u"customers"_s;
        topic.messages = 300;
        topic.messageCertainty = Certainty::atMost(u"it is compacted"_s);
        Model model;
        model.setTopics({topic});
        QCOMPARE(model.index(0, Model::MessagesColumn).data().toString(), u"300"_s);
        QVERIFY(model.index(0, Model::MessagesColumn).data(kDoubtRole).toString().contains(u"it is compacted"));
        QCOMPARE(Model::plainCell(model.rowAt(0), Model::MessagesColumn).text, u"\u2264 300"_s);
    }

    void theFilterTakesPatternsAndIgnoresReaders() {
        session::TopicsSnapshot topics;
        for (const auto& name : {u"my-test-1"_s, u"orders"_s, u"test-1"_s}) {
            topics.rowOfName.insert(name, static_cast<int>(topics.topics.size()));
            topics.topics.emplaceBack().name = name;
        }
        session::GroupsSnapshot groups;
        groups.groups.emplaceBack().id = u"test-reader"_s;
        groups.groups.first().partitions.append(
            {.partition = {u"orders"_s, 0}, .committed = 5, .memberId = {}, .clientId = {}, .host = {}});
        SessionFiller::show(*m_session, {}, topics, groups, 1);
        m_page->open({u"payments"_s, u"topics"_s, {}, {}});
        const auto readers = [this](int row) {
            return list()->model()->index(row, models::topics::TopicTableModel::ReadersColumn).data().toString();
        };
        QTRY_COMPARE(readers(1), u"test-reader"_s);
        QCOMPARE(readers(0), u"no group"_s);
        groups.completeness = Certainty::atLeast(u"broker 2 does not answer"_s);
        SessionFiller::show(*m_session, {}, topics, groups, 2);
        QTRY_COMPARE(readers(0), u"\u2013"_s);

        list()->setFilterText(u"test"_s);
        QTRY_COMPARE(list()->shownCount(), 2);
        list()->setFilterText(u"Test-*"_s);
        QTRY_COMPARE(list()->shownCount(), 1);
        QCOMPARE(list()->model()->index(0, 0).data().toString(), u"test-1"_s);
    }

    void aTopicMadeDuringARestartGetsAllItsReplicas() {
        session::BrokersSnapshot brokers;
        for (const int id : {1, 2, 3}) {
            session::Broker broker;
            broker.id = id;
            broker.state = id == 2 ? session::BrokerState::Down : session::BrokerState::Up;
            brokers.brokers.append(broker);
        }
        QVERIFY(SessionFiller::giveHandle(*m_session));
        SessionFiller::show(*m_session, brokers, {}, {}, 1);
        SessionFiller::setState(*m_session, session::SessionState::Connected);
        m_page->open({u"payments"_s, u"topics"_s, {}, {}});
        m_context->registry.find(u"topics.create"_s)->trigger();
        QSpinBox* replicas = nullptr;
        for (auto* one : m_page->findChildren<QSpinBox*>())
            replicas = one->accessibleName() == u"Replicas" ? one : replicas;
        QVERIFY(replicas);
        QCOMPARE(replicas->value(), 3);
    }

    /// Nobody knows how the replicas of such a topic are.
    void aTopicThatCannotBeReadIsNotCalledHealthy() {
        session::TopicsSnapshot topics;
        session::Topic topic;
        topic.name = u"odd"_s;
        topic.error = Error{ErrorCode::Unreachable, u"odd"_s, u"Leader not available."_s, 5};
        topics.rowOfName.insert(topic.name, 0);
        topics.topics.append(topic);
        SessionFiller::show(*m_session, {}, topics, {}, 1);
        m_page->open({u"payments"_s, u"topics"_s, {}, {}});
        auto* partitions = new ui::topics::PartitionsPage(*m_context, m_session.get(), m_changes.get(), m_page.get());
        partitions->open({u"payments"_s, u"partitions"_s, u"odd"_s, {}});
        partitions->show();
        const auto pills = partitions->header().pills;
        QCOMPARE(pills.size(), 1);
        QCOMPARE(pills[0].text, u"cannot be read"_s);
        QVERIFY2(said().contains(u"The partitions could not be read"_s), qPrintable(said()));
        QCOMPARE(list()->model()->index(0, models::topics::TopicTableModel::PartitionsColumn).data().toString(),
                 u"\u2013"_s);
    }

    /// Ctrl and a click take a row out of the selection, and leave it the current one.
    void deletingIsAboutWhatIsSelected() {
        session::TopicsSnapshot topics;
        for (const auto& name : {u"kept"_s, u"old"_s}) {
            session::Topic topic;
            topic.name = name;
            topics.rowOfName.insert(name, static_cast<int>(topics.topics.size()));
            topics.topics.append(topic);
        }
        SessionFiller::show(*m_session, {}, topics, {}, 1);
        m_page->open({u"payments"_s, u"topics"_s, {}, {}});
        auto* table = list();
        QTRY_COMPARE(table->shownCount(), 2);
        const auto click = [table](int row, Qt::KeyboardModifiers keys) {
            QTest::mouseClick(table->viewport(), Qt::LeftButton, keys,
                              table->visualRect(table->model()->index(row, 0)).center());
        };
        click(1, Qt::NoModifier);
        click(0, Qt::ControlModifier);
        click(0, Qt::ControlModifier);
        QCOMPARE(table->selectedKeys(), QStringList{u"old"_s});
        m_context->went = {};
        m_context->registry.find(u"topics.messages"_s)->trigger();
        QCOMPARE(m_context->went.name, u"old"_s);
    }

    void aBulkActionGetsOnlyTheRowsThatWereClicked() {
        session::TopicsSnapshot topics;
        for (const auto& name : {u"kept"_s, u"old"_s, u"older"_s})
            topics.topics.emplace_back().name = name;
        SessionFiller::show(*m_session, {}, topics, {}, 1);
        m_page->open({u"payments"_s, u"topics"_s, {}, {}});
        auto* table = list();
        QTRY_COMPARE(table->shownCount(), 3);
        QVERIFY(table->selectKey(u"kept"_s)); // The focus does this.
        for (const int row : {1, 2})
            QTest::mouseClick(table->viewport(), Qt::LeftButton, Qt::ControlModifier,
                              table->visualRect(table->model()->index(row, 0)).center());
        QCOMPARE(table->selectedKeys(), (QStringList{u"old"_s, u"older"_s}));
    }

    void eachTabKeepsItsFilterAndRow() {
        const ui::shell::Location place{
            u"payments"_s, u"topics"_s, {}, {{u"filter"_s, u"ord"_s}, {u"selected"_s, u"orders.eu"_s}}};
        m_page->open(place);
        QCOMPARE(m_page->location(), place); // The row has not arrived yet.
        TopicsPage other(*m_context, m_session.get(), m_changes.get());
        other.open({u"payments"_s, u"topics"_s, {}, {}});
        session::TopicsSnapshot topics;
        for (const auto& name : {u"logs"_s, u"orders"_s, u"orders.eu"_s}) {
            topics.rowOfName.insert(name, static_cast<int>(topics.topics.size()));
            topics.topics.emplaceBack().name = name;
        }
        SessionFiller::show(*m_session, {}, topics, {}, 1);
        QTRY_COMPARE(list()->shownCount(), 2);
        QTRY_COMPARE(list()->currentKey(), u"orders.eu"_s);
        QSignalSpy moved(m_page.get(), &TopicsPage::locationChanged);
        list()->selectKey(u"orders"_s);
        QCOMPARE(moved.size(), 1);
        QCOMPARE(m_page->location().view.value(u"selected"_s), u"orders"_s);
        QVERIFY(other.location().view.isEmpty());
        QTest::keyClick(list(), Qt::Key_Return);
        QCOMPARE(m_context->went, (ui::shell::Location{u"payments"_s, u"messages"_s, u"orders"_s, {}}));

        const auto* hiddenRows = other.findChild<models::topics::TopicTableModel*>();
        QCOMPARE(hiddenRows->rowCount(), 0);
        other.show();
        QCOMPARE(hiddenRows->rowCount(), 3);
    }

    void aLongNameIsNotCutWhileOtherColumnsHaveRoom() {
        const QString name = u"com.example.shop.payments.v1.retry-5000"_s;
        session::TopicsSnapshot topics;
        topics.topics.emplaceBack().name = name;
        topics.rowOfName.insert(name, 0);
        SessionFiller::show(*m_session, {}, topics, {}, 1);
        m_page->resize(1100 - 200, 600);
        m_page->open({u"payments"_s, u"topics"_s, {}, {}});
        const QFontMetrics metrics(ui::theme::of(m_page.get()).font(ui::theme::Face::Medium));
        QTRY_VERIFY(list()->columnWidth(0) >= metrics.horizontalAdvance(name) + 20);
    }

    void aLockedVaultSaysSo() {
        bool unlocked = false;
        auto* unlock = m_context->registry.add(
            {.id = u"vault.unlock"_s, .text = u"Unlock the vault…"_s, .run = [&unlocked] { unlocked = true; }},
            m_page.get());
        m_page->open({u"payments"_s, u"topics"_s, {}, {}});
        SessionFiller::setState(*m_session, session::SessionState::Failed,
                                {ErrorCode::Locked, u"payments"_s, u"the vault is locked"_s, 0});
        QVERIFY2(said().contains(u"The vault is locked"_s) && !said().contains(u"is not responding"_s),
                 qPrintable(said()));
        const auto button = [this, unlock] {
            for (auto* one : m_page->findChildren<QAbstractButton*>())
                if (one->isVisible() && one->text() == unlock->text())
                    return one;
            return static_cast<QAbstractButton*>(nullptr);
        };
        QTRY_VERIFY(button());
        button()->click();
        QVERIFY(unlocked);
        SessionFiller::setState(*m_session, session::SessionState::Failed,
                                {ErrorCode::Unreachable, u"payments"_s, u"connection refused"_s, 0});
        QVERIFY2(said().contains(u"payments is not responding"_s), qPrintable(said()));
    }

    /// One broker's own id and listeners are not those of all.
    void whatDiffersBetweenBrokersIsNobodys() {
        const auto entry = [](const char* name, const char* value, bool readOnly) {
            client::ConfigEntry made;
            made.name = QString::fromLatin1(name);
            made.value = QString::fromLatin1(value);
            made.source = client::ConfigSource::StaticBroker;
            made.readOnly = readOnly;
            return made;
        };
        int differing = 0;
        const auto common = client::commonToBrokers(
            {{entry("node.id", "1", true), entry("log.retention.ms", "5", false), entry("num.io.threads", "8", false)},
             {entry("node.id", "2", true), entry("log.retention.ms", "7", false), entry("num.io.threads", "8", false)}},
            &differing);
        QCOMPARE(differing, 2);
        QCOMPARE(common.size(), 2);
        QCOMPARE(common[0].name, u"log.retention.ms"_s);
        QVERIFY(!common[0].value);
        QCOMPARE(common[1].value, u"8"_s);
    }
};

SAMSA_TEST(TopicsPageTest)
#include "topics_page_test.moc"
