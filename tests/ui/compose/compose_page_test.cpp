// Writing and sending on the Compose page, with a real broker.
#include "models/base/task.h"
#include "models/compose/library.h"
#include "models/deadletters/outcomes.h"
#include "models/masking/cluster_masks.h"
#include "tests/support/test_registry.h"
#include "tests/ui/compose/compose_stage.h"

#include <QLineEdit>

using namespace Qt::StringLiterals;
using tests::ComposeTab;
using tests::soon;

class ComposePageTest : public QObject {
    Q_OBJECT
    std::unique_ptr<tests::ComposeCluster> m_cluster;

    static void enter(QLineEdit* field, const QString& text) {
        field->selectAll();
        QTest::keyClicks(field, text);
    }

private slots:
    void initTestCase() {
        m_cluster = std::make_unique<tests::ComposeCluster>();
        QVERIFY(m_cluster->start(
            {"_schemas", "orders", "notes", "bills", "bills.DLT", "wide", "people", "rejects", "stock.DLT"},
            {"stock"}));
    }
    void cleanupTestCase() { m_cluster.reset(); }

    void aSampleIsFixedInPlaceAndSentAsAvro() {
        ComposeTab tab(*m_cluster);
        QVERIFY(tab.open(u"orders"_s));
        QVERIFY2(tab.value().contains(u"orderId") && tab.said().contains(u"Avro, schema ID 14"),
                 qPrintable(tab.said()));
        QVERIFY(tab.page->workInProgress().isEmpty());
        tab.write(u"{\n  \"orderId\": \"A-{{sequence 1}}\",\n  \"status\": \"PAYD\"\n}"_s);
        QVERIFY(tab.settles());
        QCOMPARE(tab.page->workInProgress(), u"draft"_s);
        QCOMPARE(tab.action(u"message"_s)->refusal(), u"Fix line 3 to send."_s);
        tab.click(u"Change to PAID"_s);
        for (const char* id : {"A-1", "A-2"}) { // The first is sent before its check has finished.
            const auto sent = tab.send();
            QVERIFY2(sent, qPrintable(tab.notices.join(u'|')));
            QCOMPARE(sent->value, std::optional(QByteArray("\0\0\0\0\x0e\x06", 6) + id + '\x02'));
        }
        QCOMPARE(tab.plansShown, 0);
        QVERIFY(tab.page->workInProgress().isEmpty());
        QCOMPARE(tab.registry.problems(), QStringList());

        tab.write(u"{"_s);
        tab.action(u"message"_s)->trigger();
        QVERIFY(soon([&] { return !tab.notices.isEmpty(); }));
        QCOMPARE(tab.tasks.size(), 2);
    }

    void plainTextForATopicWithASchemaIsWarnedAbout() {
        ComposeTab tab(*m_cluster);
        QVERIFY(tab.open(u"orders"_s));
        tab.choose(u"Value format"_s, u"Text"_s);
        QVERIFY(tab.settles());
        tab.action(u"message"_s)->trigger();
        QVERIFY(soon([&] { return tab.plan() != nullptr; }));
        tab.plan()->dismiss();
        tab.click(u"Use the schema"_s);
        QVERIFY(tab.next().value.value_or(QByteArray()).startsWith('\0'));
        QVERIFY(tab.tasks.isEmpty());
    }

    void aRegistryThatStartsLateStillGivesASample() {
        const auto complete = m_cluster->session->config().client;
        auto early = complete;
        early.properties.remove(u"schema.registry.url"_s);
        m_cluster->session->setClientConfig(early);
        ComposeTab tab(*m_cluster);
        const bool isBlank = tab.open(u"orders"_s) && tab.value().isEmpty();
        m_cluster->session->setClientConfig(complete);
        QVERIFY(isBlank);
        tab.tick();
        QVERIFY(tab.settles());
        QVERIFY2(tab.value().contains(u"orderId"), qPrintable(tab.value()));
    }

    void aFractionIsNeverReadAsAnotherCount() {
        ComposeTab tab(*m_cluster);
        QVERIFY(tab.open(u"orders"_s));
        tab.click(u"Generate many"_s);
        auto* count = tab.named<QLineEdit>(u"Count"_s);
        for (const QString& typed : {u"1,5"_s, u"1.5"_s, u"1e3"_s}) {
            enter(count, typed);
            QVERIFY(tab.settles());
            QCOMPARE(count->text(), typed);
            QCOMPARE(tab.action(u"all"_s)->refusal(), u"Count must be a whole number."_s);
        }
        enter(count, u"1,500"_s);
        QVERIFY(tab.settles());
        QCOMPARE(tab.composer->draft().count, 1500);
        QCOMPARE(tab.action(u"all"_s)->refusal(), QString());
        tab.window.activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&tab.window));
        tab.card->focusValue();
        QCOMPARE(count->text(), u"1,500"_s);
        count->setFocus();
        QTest::keyClick(count, Qt::Key_End);
        QTest::keyClick(count, Qt::Key_0);
        QCOMPARE(tab.composer->draft().count, 15'000);
    }

    void aLockedClusterSendsNothing() {
        ComposeTab tab(*m_cluster);
        QVERIFY(tab.open(u"notes"_s));
        tab.write(u"hello"_s);
        m_cluster->session->setReadOnly(true);
        const auto unlock = qScopeGuard([this] { m_cluster->session->setReadOnly(false); });
        tab.action(u"message"_s)->trigger();
        QVERIFY(soon([&] { return tab.said().contains(u"This is a preview"); }));
        QVERIFY(tab.tasks.isEmpty());
    }

    void aSubjectStartsADraftForAnyTopic() {
        ComposeTab tab(*m_cluster);
        QVERIFY(tab.open(u"notes"_s, {{u"subject"_s, u"orders-value"_s}}));
        QVERIFY2(tab.value().contains(u"orderId"), qPrintable(tab.said()));
        QVERIFY(tab.page->workInProgress().isEmpty() && tab.page->location().view.isEmpty());
        tab.action(u"command"_s)->trigger();
        tab.click(u"Copy command"_s);
        QVERIFY2(tab.copied.contains(u"orders-value") && tab.copied.contains(u"notes"), qPrintable(tab.copied));
    }

    void theSideCardsFoldInASmallWindow() {
        ComposeTab tab(*m_cluster);
        QVERIFY(tab.open(u"notes"_s));
        const auto* history = tab.named<ui::compose::FittedTable>(u"Last sent"_s);
        const auto* route = tab.window.findChild<QLabel*>(u"route"_s);
        tab.write(u"for the history"_s);
        QVERIFY(tab.send());
        QVERIFY(soon([&] { return history->isVisible(); }) && !tab.card->isAncestorOf(route));
        const auto* readers = tab.named<ui::compose::FittedTable>(u"Groups that read this topic"_s);
        QVERIFY(soon([&] { return !readers->isVisible(); }));
        tab.window.resize(856, 536);
        QVERIFY(soon([&] { return !history->isVisible(); }));
        QVERIFY(route->isVisible() && tab.card->isAncestorOf(route));
        QCOMPARE(route->text(), u"Any partition"_s);
        tab.click(u"Last sent"_s);
        QVERIFY(history->isVisible());
        tab.click(u"This key so far"_s);
        QVERIFY(!history->isVisible());
        tab.window.resize(1240, 796);
        QVERIFY(soon([&] { return history->isVisible() && route->isVisible() && !tab.card->isAncestorOf(route); }));
    }

    void itNeverChoosesATopicNorOpensOnAnInternalOne() {
        for (const QString& name : {QString(), u"_schemas"_s}) {
            ComposeTab tab(*m_cluster);
            tab.page->open({u"dev"_s, u"send"_s, name, {}});
            tab.window.show();
            QCOMPARE(tab.page->location().name, QString());
            QVERIFY(tab.said().contains(u"Choose the topic") && !tab.action(u"message"_s)->isEnabled());
            QCOMPARE(tab.named<QComboBox>(u"Topic"_s)->findText(u"_schemas"_s), -1);
            tab.choose(u"Topic"_s, u"notes"_s);
            QVERIFY(tab.settles() && tab.editor()->isEnabled());
        }
    }

    void anEmptyValueIsSentOnlyOnPurpose() {
        ComposeTab tab(*m_cluster);
        QVERIFY(tab.open(u"notes"_s));
        tab.composer->edit([](models::compose::Draft& draft) { draft.key = {.text = u"k"_s}; });
        QCOMPARE(tab.action(u"message"_s)->refusal(), u"Write a value to send."_s);
        ComposeTab restarted(*m_cluster, tab.keptInTab);
        QVERIFY(restarted.open(u"notes"_s) && !restarted.action(u"message"_s)->isEnabled());
        restarted.click(u"Tombstone"_s);
        QVERIFY(restarted.settles() && restarted.action(u"message"_s)->isEnabled());
        tab.click(u"Leave it empty"_s);
        QVERIFY(tab.settles() && tab.action(u"message"_s)->isEnabled());
        QCOMPARE(tab.next().value, std::optional(QByteArray("")));
    }

    void aRepairWrapsItsLineAndHidesWhatOnlyGenerates() {
        const QByteArray value = "{\"note\":\"" + QByteArray(400, 'x') + "\"}";
        ComposeTab tab(*m_cluster);
        QVERIFY(tab.open(u"wide"_s, m_cluster->store("wide", "k", value)));
        QCOMPARE(tab.value().toUtf8(), value);
        QTRY_VERIFY(tab.named<ui::compose::PartEditor>(u"Value"_s)->document()->lineCount() > 1);
        const QStringList fields{u"Seed"_s, u"Count"_s, u"Rate"_s};
        const auto isShown = [&tab](const QString& name) { return tab.said().split(u'|').contains(name); };
        QVERIFY(std::ranges::none_of(fields, isShown));
        tab.click(u"Generate many"_s);
        QVERIFY(std::ranges::all_of(fields, isShown));
    }

    void aRepairSurvivesOtherTopicsAndARestart() {
        auto place = m_cluster->store("bills.DLT", "k", "{\"total\": -703.81}",
                                      tests::FailedMessages::spring("bills", 4, 7, "Negative"));
        place[u"from"_s] = u"bills.DLT"_s;
        ComposeTab before(*m_cluster);
        QVERIFY(before.open(u"bills"_s, place));
        before.write(u"{\"total\": 703."_s);
        before.choose(u"Topic"_s, u"notes"_s);
        QVERIFY(before.settles() && before.value().isEmpty());
        QCOMPARE(before.page->workInProgress(), u"draft"_s);

        ComposeTab tab(*m_cluster, before.keptInTab);
        QVERIFY(tab.open(u"bills"_s));
        QCOMPARE(tab.value(), u"{\"total\": 703."_s);
        tab.write(u"{\"total\": 703.81}"_s);
        QVERIFY(tab.settles());
        QVERIFY2(tab.said().contains(u"value.total  -703.81 \u2192 703.81"), qPrintable(tab.said()));
        const auto sent = tab.send();
        QVERIFY(sent && sent->partition == 4 && sent->headers.size() == 1);
        models::JobControl control;
        const auto inCluster = models::deadletters::readFailures(
            m_cluster->session->config().client, nullptr, {u"bills.DLT"_s}, models::deadletters::Depth::Whole, control);
        const auto resends = inCluster.value().messages.value(0).resends;
        QVERIFY(resends.size() == 1 && resends[0].isRepaired && resends[0].offset == sent->offset);
        QVERIFY(tab.said().contains(u"creates a duplicate"));
        models::task::waitForIdle(models::task::Lane::Pool);
        ComposeTab again(*m_cluster);
        QVERIFY(again.open(u"bills"_s, place));
        QVERIFY2(again.said().contains(u"creates a duplicate"), qPrintable(again.said()));
    }

    void aRepairStartsFromTheOriginalAndNoticesANewerValue() {
        const QByteArray partition = m_cluster->store("stock", "tea", "whole")[u"partition"_s].toUtf8();
        QVERIFY(m_cluster->producer->send("stock", "tea", "newer", {}));
        auto place = m_cluster->store(
            "stock.DLT", "tea", "\"whole\"",
            {{"dead-letter-topic", "stock"}, {"dead-letter-partition", partition}, {"dead-letter-offset", "0"}});
        place[u"from"_s] = u"stock.DLT"_s;
        ComposeTab tab(*m_cluster);
        QVERIFY(tab.open(u"stock"_s, place));
        QCOMPARE(tab.value(), u"whole"_s);
        tab.write(u"repaired"_s);
        QVERIFY(tab.settles());
        tab.action(u"message"_s)->trigger();
        QVERIFY2(soon([&] { return tab.said().contains(u"would replace a newer value"); }), qPrintable(tab.said()));
    }

    void aMaskedMessageNeedsPermissionAndIsNeverSaved() {
        const auto rules = [] { return models::masking::Masks{{{u"people"_s, u"value.email"_s}}, "key"}; };
        models::masking::ClusterMasks masks(u"dev"_s, u"dev"_s, rules, m_cluster->audit.get());
        QVERIFY(soon([&] { return masks.isLoaded(); }));
        ComposeTab tab(*m_cluster, {}, &masks);
        QVERIFY(tab.open(u"people"_s, m_cluster->store("people", "k", "{\"email\": \"ada@example.com\"}")));
        QVERIFY(!tab.value().contains(u"ada@"));
        tab.window.findChild<ui::widgets::Dialog*>()->findChildren<QPushButton*>().last()->click();
        QVERIFY(soon([&] { return tab.value().contains(u"ada@"); }));
        tab.write(tab.value() + u' ');
        QVERIFY(tab.send());
        QVERIFY(!QJsonDocument::fromVariant(tab.keptInTab).toJson().contains("ada@"));
        QVERIFY(!tab.page->saveRefusal().isEmpty());
        const auto history = models::compose::listHistory(*m_cluster->database, u"dev"_s);
        QVERIFY(history && std::ranges::count(*history, u"people"_s, &models::compose::HistoryEntry::topic) == 0);
    }

    void theHistoryShowsWhatPlaceholdersBecame() {
        ComposeTab tab(*m_cluster);
        QVERIFY(tab.open(u"notes"_s));
        tab.write(uR"({"at": "{{now}}", "id": "{{uuid}}"})"_s);
        const auto sent = tab.send();
        QVERIFY(sent && sent->value);
        const QString listed = u"|id %1|"_s.arg(QJsonDocument::fromJson(*sent->value)[u"id"].toString());
        QVERIFY(soon([&] { return tab.rows(u"Last sent"_s).value(0).contains(listed); }));
    }

    void theHistoryKeepsTypedValuesOfAMaskedTopicOutOfSight() {
        ComposeTab before(*m_cluster);
        QVERIFY(before.open(u"wide"_s));
        before.write(uR"({"email": "ada@example.com"})"_s);
        QVERIFY(before.send());
        const auto rules = [] { return models::masking::Masks{{{u"wide"_s, u"value.email"_s}}, "key"}; };
        models::masking::ClusterMasks masks(u"dev"_s, u"dev"_s, rules, m_cluster->audit.get());
        QVERIFY(soon([&] { return masks.isLoaded(); }));
        ComposeTab tab(*m_cluster, {}, &masks);
        QVERIFY(tab.open(u"wide"_s));
        QVERIFY(soon([&] { return tab.rows(u"Last sent"_s).value(0).contains(u"|wide||masked|"); }));

        const auto history = models::compose::listHistory(*m_cluster->database, u"dev"_s);
        tab.write(uR"({"email": "bob@example.com"})"_s);
        QVERIFY(tab.send());
        QVERIFY(history && models::compose::listHistory(*m_cluster->database, u"dev"_s).value() == *history);

        tab.openFirstRow(u"Last sent"_s);
        QVERIFY(!tab.value().contains(u"ada@"));
        tab.click(u"Show originals"_s);
        QVERIFY(soon([&] { return tab.value().contains(u"ada@"); }));
        QVERIFY(!QJsonDocument::fromVariant(tab.keptInTab).toJson().contains("ada@"));
    }

    void aDeadLetterOfAMaskedTopicNeedsPermissionToo() {
        const auto rules = [] { return models::masking::Masks{{{u"people"_s, u"value.email"_s}}, "key"}; };
        models::masking::ClusterMasks masks(u"dev"_s, u"dev"_s, rules, m_cluster->audit.get());
        QVERIFY(soon([&] { return masks.isLoaded(); }));
        ComposeTab tab(*m_cluster, {}, &masks);
        QVERIFY(tab.open(u"rejects"_s, m_cluster->store("rejects", "k", "{\"email\": \"ada@example.com\"}",
                                                        tests::FailedMessages::spring("people", 4, 7, "Unknown"))));
        QVERIFY(soon([&] { return tab.window.findChild<ui::widgets::Dialog*>() != nullptr; }));
        QVERIFY(!tab.value().contains(u"ada@"));
        tab.window.findChild<ui::widgets::Dialog*>()->findChildren<QPushButton*>().last()->click();
        QVERIFY(soon([&] { return tab.value().contains(u"ada@"); }));
        QVERIFY(!tab.page->saveRefusal().isEmpty());
    }

    void lastSentShowsTheValueOfASavedMessageAndNotItsName() {
        ComposeTab tab(*m_cluster);
        QVERIFY(tab.open(u"notes"_s));
        tab.write(u"hello"_s);
        tab.page->noteSaved(u"Greeting"_s);
        QCOMPARE(tab.page->tabTitle(), u"Greeting"_s);
        QVERIFY(tab.page->workInProgress().isEmpty());
        tab.write(u"changed"_s);
        QVERIFY(tab.send());
        QVERIFY(soon([&] { return tab.rows(u"Last sent"_s).value(0).contains(u"|changed|"); }));
    }

    void aLongSendOutlivesItsTabAndCanBeStopped() {
        ComposeTab tab(*m_cluster);
        QVERIFY(tab.open(u"notes"_s));
        tab.write(u"{{uuid}}"_s);
        enter(tab.named<QLineEdit>(u"Count"_s), u"100000"_s);
        enter(tab.named<QLineEdit>(u"Rate"_s), u"50"_s);
        tab.action(u"all"_s)->trigger();
        QVERIFY(soon([&] { return !tab.tasks.isEmpty(); }));
        delete tab.page;
        const auto task = tab.tasks.first();
        QVERIFY(soon([&] { return task.progress().share > 0; }));
        task.stop();
        QVERIFY(soon([&] { return task.progress().finished; }));
        QVERIFY2(task.progress().outcome.text.startsWith(u"Stopped"), qPrintable(task.progress().outcome.text));
        ComposeTab other(*m_cluster);
        QVERIFY(other.open(u"notes"_s));
        QVERIFY(soon([&] { return other.rows(u"Last sent"_s).value(0).contains(u"|Stopped after"); }));
    }

    void failuresAreSaidAndTheDraftStays() {
        m_cluster->registryFails = true;
        ComposeTab tab(*m_cluster);
        QVERIFY(tab.open(u"orders"_s));
        m_cluster->registryFails = false;
        QVERIFY2(tab.said().contains(u"schema registry could not be read"), qPrintable(tab.said()));
        QVERIFY(tab.said().contains(u"Not checked"));
        tab.click(u"Try again"_s);
        QVERIFY(soon([&] { return tab.value().contains(u"orderId"); }));

        tab.page->open({u"dev"_s, u"send"_s, u"gone"_s, {}});
        tab.write(u"mine"_s);
        QVERIFY(soon([&] { return tab.said().contains(u"The topic gone does not exist"); }));
        QVERIFY(!tab.action(u"message"_s)->isEnabled());
        tab.choose(u"Topic"_s, u"notes"_s);
        tab.click(u"Move it here"_s);
        m_cluster->session->disconnectFromCluster();
        QVERIFY2(tab.said().contains(u"dev is stopped"), qPrintable(tab.said()));
        QVERIFY(!tab.action(u"message"_s)->isEnabled());
        m_cluster->session->connectToCluster();
        QVERIFY(soon([&] { return tab.action(u"message"_s)->isEnabled(); }));
        QCOMPARE(tab.next().value, std::optional(QByteArray("mine")));
    }
};

SAMSA_TEST(ComposePageTest)
#include "compose_page_test.moc"
