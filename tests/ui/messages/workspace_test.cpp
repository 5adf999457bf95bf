// The Messages page on a real cluster: its size, its sentences, sorting, key history, masking and exports.
#include "models/audit/audit_log.h"
#include "models/masking/cluster_masks.h"
#include "models/session/cluster_session.h"
#include "models/store/database.h"
#include "tests/support/fake_page_context.h"
#include "tests/support/process_cluster.h"
#include "tests/support/rdkafka_topic.h"
#include "tests/support/test_registry.h"
#include "ui/messages/export_task.h"
#include "ui/messages/field_view.h"
#include "ui/messages/message_view.h"
#include "ui/messages/messages_page.h"
#include "ui/messages/result_line.h"
#include "ui/messages/search_histogram.h"
#include "ui/query/query_bar.h"
#include "ui/theme/style.h"
#include "ui/widgets/dialog.h"

#include <QAbstractButton>
#include <QClipboard>
#include <QGuiApplication>
#include <QLabel>
#include <QPlainTextEdit>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>
#include <librdkafka/rdkafka.h>

using namespace models;
using namespace Qt::StringLiterals;
using ui::messages::FieldView;
using ui::messages::MessageView;

class MessagesWorkspaceTest : public QObject {
    Q_OBJECT
    static constexpr int kWaitMs = 60'000, kOrders = 60;
    static constexpr int kShellHeight = 36 + 22 + 42 + 26;
    static constexpr qint64 kFirstMs = 1'764'165'600'000;
    QTemporaryDir m_home;
    std::unique_ptr<tests::ProcessCluster> m_cluster;
    std::unique_ptr<session::ClusterSession> m_session;
    std::unique_ptr<audit::AuditLog> m_audit;
    std::unique_ptr<masking::ClusterMasks> m_masks;
    std::shared_ptr<std::atomic<bool>> m_masksEmail = std::make_shared<std::atomic<bool>>(false);
    std::shared_ptr<std::atomic<bool>> m_masksStatus = std::make_shared<std::atomic<bool>>(false);
    std::unique_ptr<tests::FakePageContext> m_context;
    std::unique_ptr<ui::messages::MessagesPage> m_page;
    JobRunner m_jobs;
    replay::SelectionStore m_selections;

    void makePage() {
        m_page.reset();
        m_page = std::make_unique<ui::messages::MessagesPage>(
            *m_context, m_session.get(),
            ui::messages::MessagesTools{&m_jobs, &m_selections, nullptr, m_audit.get(), m_masks.get()});
        m_page->resize(1440 - 200, 900 - kShellHeight);
        m_page->show();
    }
    void open(const QMap<QString, QString>& view, const QString& topic = u"orders"_s) {
        m_page->open({u"here"_s, u"messages"_s, topic, view});
    }
    [[nodiscard]] MessageView* list() const { return m_page->shownView(); }
    [[nodiscard]] int rows() const { return list()->window()->rowCount(); }
    [[nodiscard]] bool searched() const {
        return QTest::qWaitFor(
            [this] {
                return m_page->search()->state() == search::Search::State::Over &&
                       m_page->search()->results()->isSorted();
            },
            kWaitMs);
    }
    [[nodiscard]] QString sentence() const { return m_page->findChild<ui::messages::ResultLine*>()->text(); }
    [[nodiscard]] bool says(const QString& text) const {
        return std::ranges::any_of(m_page->findChildren<QLabel*>(), [&](const QLabel* label) {
            return label->isVisible() && label->text().contains(text);
        });
    }
    void run(const char* id) const { m_context->registry.find(u"messages."_s + QLatin1String(id))->trigger(); }
    [[nodiscard]] QTreeWidgetItem* field(const QString& name) const {
        return m_page->findChild<FieldView*>()->findItems(name, Qt::MatchExactly | Qt::MatchRecursive).value(0);
    }
    [[nodiscard]] bool holdsOriginals() const {
        return std::ranges::any_of(m_page->findChildren<MessageView*>(), [](const MessageView* view) {
            return std::ranges::any_of(view->rows(false).records, [](const auto& record) {
                return record.value.value_or("").contains("@mail.test");
            });
        });
    }
    void maskEmail() {
        *m_masksEmail = true;
        m_masks->reload();
        QTRY_VERIFY_WITH_TIMEOUT(!m_masks->current().rules.isEmpty(), kWaitMs);
    }
    void showOriginals() {
        run("originals");
        auto* dialog = m_page->findChildren<ui::widgets::Dialog*>().last();
        for (auto* action : dialog->findChildren<QAction*>())
            if (action->text() == u"Show originals")
                action->trigger();
        QTRY_VERIFY_WITH_TIMEOUT(holdsOriginals(), kWaitMs);
    }

private slots:
    void initTestCase() {
        ui::theme::install(ui::theme::make(ui::theme::Scheme::Light));
        m_cluster = std::make_unique<tests::ProcessCluster>(1, 1);
        QVERIFY2(m_cluster->start(), m_cluster->logs().c_str());
        auto* conf = rd_kafka_conf_new();
        rd_kafka_conf_set(conf, "bootstrap.servers", m_cluster->bootstrap().c_str(), nullptr, 0);
        rd_kafka_conf_set(conf, "enable.idempotence", "true", nullptr, 0);
        const std::unique_ptr<rd_kafka_t, void (*)(rd_kafka_t*)> producer(
            rd_kafka_new(RD_KAFKA_PRODUCER, conf, nullptr, 0), rd_kafka_destroy);
        const auto send = [&](const char* topic, int partition, std::int64_t time, const QByteArray& key,
                              const QByteArray& value) {
            rd_kafka_producev(producer.get(), RD_KAFKA_VTYPE_TOPIC, topic, RD_KAFKA_VTYPE_PARTITION, partition,
                              RD_KAFKA_VTYPE_TIMESTAMP, time, RD_KAFKA_VTYPE_MSGFLAGS, RD_KAFKA_MSG_F_COPY,
                              RD_KAFKA_VTYPE_KEY, key.constData(), static_cast<size_t>(key.size()),
                              RD_KAFKA_VTYPE_VALUE, value.isNull() ? nullptr : value.constData(),
                              static_cast<size_t>(value.size()), RD_KAFKA_VTYPE_END);
        };
        for (const char* topic : {"orders", "accounts", "stock"})
            QVERIFY(tests::createTopic(producer.get(), topic, 3, {{"retention.ms", "-1"}}));
        for (int i = 0; i < kOrders; ++i)
            send("orders", i % 3, kFirstMs + i * 1000, "A-" + QByteArray::number(i),
                 u"{\"orderId\":\"A-%1\",\"status\":\"%2\",\"total\":%3,\"email\":\"c%1@mail.test\",\"zip\":\"00%1\"}"_s
                     .arg(i)
                     .arg(i % 4 == 0 ? u"PAID"_s : u"PLACED"_s)
                     .arg(i * 37 % kOrders * 20)
                     .toUtf8());
        for (int i = 0; i < 6; ++i)
            send("stock", 0, kFirstMs + i * 1000, "S-" + QByteArray::number(i),
                 i == 0 || i == 5 ? "{\"ping\":1}" : "{\"item\":\"nail\",\"count\":4,\"shelf\":2,\"row\":7}");
        const QByteArray key("\0\0\0\0\1\2\xff", 7);
        send("accounts", 0, kFirstMs, key, "first");
        send("accounts", 0, kFirstMs + 1, key + 'x', "another key");
        send("accounts", 2, kFirstMs + 20, key, "moved");
        send("accounts", 2, kFirstMs - 50, key, "repaired");
        send("accounts", 2, kFirstMs + 30, key, {});
        QCOMPARE(rd_kafka_flush(producer.get(), kWaitMs), RD_KAFKA_RESP_ERR_NO_ERROR);
        session::SessionConfig settings;
        settings.key = settings.name = u"here"_s;
        settings.client = {QString::fromStdString(m_cluster->bootstrap()), {}, {}};
        m_session = std::make_unique<session::ClusterSession>(settings);
        m_session->connectToCluster();
        QTRY_VERIFY_WITH_TIMEOUT(m_session->handle() && m_session->topics() && m_session->topics()->find(u"accounts"_s),
                                 kWaitMs);
        m_audit = std::make_unique<audit::AuditLog>(store::Database::open(m_home.filePath(u"samsa.db"_s)).value());
    }
    void cleanupTestCase() {
        m_session.reset();
        m_cluster.reset();
    }
    void init() {
        *m_masksEmail = *m_masksStatus = false;
        m_masks = std::make_unique<masking::ClusterMasks>(
            u"here"_s, u"here"_s,
            [on = m_masksEmail, withStatus = m_masksStatus] {
                QList<masking::Rule> rules;
                if (*on)
                    rules.append({u"orders"_s, u"value.email"_s, masking::Method::Hide});
                if (*withStatus)
                    rules.append({u"orders"_s, u"value.status"_s, masking::Method::Hide});
                return masking::Masks{rules, "secret"};
            },
            m_audit.get());
        m_context = std::make_unique<tests::FakePageContext>();
        makePage();
    }
    void cleanup() { m_page.reset(); }

    void theListTakesTheHeight() {
        maskEmail();
        open({{u"where"_s, u"value.total >= 0"_s}, {u"since"_s, u"2025-11-26 00:00"_s}, {u"partitions"_s, u"0-2"_s}});
        QVERIFY(searched());
        QTRY_VERIFY(m_page->findChild<ui::messages::SearchHistogram*>()->isVisible());
        const auto* tree = m_page->findChild<FieldView*>();
        const auto showsTheValue = [&] {
            return field(u"zip"_s) != nullptr &&
                   tree->viewport()->rect().contains(tree->visualItemRect(field(u"zip"_s)).center());
        };
        QTRY_VERIFY2(list()->pageRows() >= 24 && showsTheValue(), qPrintable(QString::number(list()->pageRows())));
        m_page->resize(1100 - 168, 700 - kShellHeight);
        QCoreApplication::processEvents();
        QCOMPARE(m_page->size(), QSize(1100 - 168, 700 - kShellHeight));
        QTRY_VERIFY2(list()->pageRows() >= 15 && list()->pageRows() < 24 && showsTheValue(),
                     qPrintable(QString::number(list()->pageRows())));
    }

    void aTimeFilterIsNamedWhenNothingMatches() {
        open({{u"where"_s, u"key == \"A-1\""_s}, {u"since"_s, u"yesterday"_s}});
        QVERIFY(searched());
        QVERIFY2(sentence().contains(u"Searched since yesterday 00:00"), qPrintable(sentence()));
        QVERIFY(says(u"No message in orders matches within these limits: since yesterday 00:00."_s));
    }

    void caseIsIgnoredUntilItIsSwitchedOn() {
        open({{u"text"_s, u"paid"_s}});
        QVERIFY(searched());
        QCOMPARE(rows(), kOrders / 4);
        run("copyToCluster");
        QCOMPARE(m_context->wentInNewTab.view.value(u"case"_s), u"ignored"_s);
        for (auto* button : m_page->findChildren<QAbstractButton*>())
            if (button->text() == u"Aa")
                button->click();
        QVERIFY(searched());
        QCOMPARE(rows(), 0);
        const auto place = m_page->location();
        QCOMPARE(place.view.value(u"case"_s), u"exact"_s);
        open({});
        m_page->open(place);
        QVERIFY(searched());
        QCOMPARE(rows(), 0);
    }

    void aPastedColumnIsAListOfIds() {
        maskEmail();
        open({});
        auto* field = m_page->findChild<ui::query::QueryBar*>()->field();
        QGuiApplication::clipboard()->setText(u"a-1\r\nA-20\r\nA-777\r\nc5@mail.test\r\nA-20\r\n"_s);
        QTest::keyClick(field, Qt::Key_V, Qt::ControlModifier);
        QTest::keyClick(field, Qt::Key_Return);
        QVERIFY(searched());
        QCOMPARE(rows(), 3); // A-1 does not find A-10.
        QVERIFY2(sentence().startsWith(u"3 of 4 ID") && sentence().endsWith(u"Not found: A-777."),
                 qPrintable(sentence()));
        run("copyMissing");
        QCOMPARE(m_context->copied, u"A-777"_s);
        run("replay");
        QCOMPARE(m_selections.find(m_context->wentInNewTab.view.value(u"selection"_s))->messages, 3);
        run("traceList");
        QCOMPARE(m_context->wentInNewTab.kind, u"trace"_s);
        QCOMPARE(m_context->wentInNewTab.view,
                 (QMap<QString, QString>{{u"do"_s, u"run"_s}, {u"text"_s, u"a-1\nA-20\nA-777\nc5@mail.test"_s}}));
        const auto place = m_page->location();
        QVERIFY(place.withoutSearch().view.isEmpty());
        open({});
        m_page->open(place);
        QVERIFY(searched() && field->hasList());
        QCOMPARE(rows(), 3);
        list()->selectAll();
        run("saveSet");
        QCOMPARE(m_context->went.view.value(u"offsets"_s), u"1:0,2:1,2:6"_s);
    }

    void aLinkOpensItsMessageOverResults() {
        open({{u"text"_s, u"PAID"_s}});
        QVERIFY(searched());
        open({{u"partition"_s, u"2"_s}, {u"offset"_s, u"3"_s}, {u"partitions"_s, u"all"_s}});
        QTRY_VERIFY_WITH_TIMEOUT(list()->current() != nullptr && list()->current()->key == "A-11", kWaitMs);
        QVERIFY(m_page->findChild<ui::query::QueryBar*>()->query().text.isEmpty());
    }

    void aRestoredSearchWaitsForTheUser() {
        open({{u"text"_s, u"PAID"_s}});
        QVERIFY(searched() && list()->chooseRow(4));
        const auto place = m_page->location();
        makePage();
        m_page->open(place);
        QVERIFY(m_page->search()->state() == search::Search::State::Idle && sentence().contains(u"has not run"));
        run("search");
        QCOMPARE(m_page->workInProgress(), u"searching"_s);
        QVERIFY(searched());
        QCOMPARE(rows(), kOrders / 4);
        QCOMPARE(list()->currentRow(), 4);
        QVERIFY(m_page->workInProgress().isEmpty());
        makePage();
        open({{u"text"_s, u"PLACED"_s}}); // A link that opens in a restored tab runs.
        QVERIFY(searched());
        open({}); // Back leads to the topic without the search.
        QTRY_COMPARE_WITH_TIMEOUT(rows(), kOrders, kWaitMs);
    }

    void liveContinuesASearch() {
        open({{u"text"_s, u"PAID"_s}});
        QVERIFY(searched());
        const QSignalSpy continued(m_page->search(), &search::Search::stateChanged);
        run("live");
        QTRY_VERIFY_WITH_TIMEOUT(continued.size() >= 2, kWaitMs);
        QVERIFY(m_page->workInProgress().isEmpty() && searched());
        QCOMPARE(rows(), kOrders / 4);
    }

    void anOddMessageDoesNotDecideTheColumns() {
        open({}, u"stock"_s);
        QTRY_COMPARE_WITH_TIMEOUT(rows(), 6, kWaitMs);
        QTRY_COMPARE_WITH_TIMEOUT(list()->fieldColumns().size(), 3, kWaitMs);
        QVERIFY(list()->current() != nullptr && list()->current()->value.value_or("").contains("ping"));
    }

    void aFieldColumnSortsAsNumbers() {
        open({});
        QTRY_COMPARE_WITH_TIMEOUT(rows(), kOrders, kWaitMs);
        const int total =
            MessageView::kFirstFieldColumn + static_cast<int>(list()->fieldColumns().indexOf({u"value"_s, u"total"_s}));
        QVERIFY(total >= MessageView::kFirstFieldColumn);
        for (const QString& first : {u"0"_s, u"1180"_s}) {
            list()->grab(); // Painting measures the columns.
            QTest::mouseClick(list()->viewport(), Qt::LeftButton, {}, {list()->cellRect(0, total).center().x(), 10});
            QTRY_COMPARE_WITH_TIMEOUT(list()->cellText(0, total), first, kWaitMs);
        }
        QTRY_COMPARE_WITH_TIMEOUT(list()->cellText(10, total), u"980"_s, kWaitMs);
        QVERIFY2(sentence().contains(u"sorted by total"), qPrintable(sentence()));
        QVERIFY(!m_page->findChild<ui::messages::SearchHistogram*>()->isVisible());
    }

    void oneClickFindsAValueAndOneResultIsSentAgain() {
        open({{u"text"_s, u"A-4\""_s}});
        QVERIFY(searched());
        auto* tree = m_page->findChild<FieldView*>();
        QCoreApplication::processEvents();
        QTest::mouseClick(tree->viewport(), Qt::LeftButton, {},
                          tree->offersOf(field(u"status"_s)).value(FieldView::Offer::Find).center());
        QCOMPARE(m_page->location().view.value(u"where"_s), u"value.status == \"PAID\""_s);
        QVERIFY(searched());
        for (const auto& [id, count] : {std::pair{"replay", kOrders / 4}, {"replayOne", 1}}) {
            run(id);
            QCOMPARE(m_context->wentInNewTab.kind, u"copy"_s);
            QCOMPARE(m_selections.find(m_context->wentInNewTab.view.value(u"selection"_s))->messages, count);
        }
        run("copyToCluster");
        QCOMPARE(m_context->wentInNewTab.view,
                 (QMap<QString, QString>{{u"target"_s, u"other"_s}, {u"where"_s, u"value.status == \"PAID\""_s}}));
    }

    void aBinaryKeyHasItsHistoryInTheOrderWritten() {
        open({{u"text"_s, u"moved"_s}, {u"partition"_s, u"2"_s}}, u"accounts"_s);
        QVERIFY(searched());
        run("keyHistory");
        QTRY_VERIFY_WITH_TIMEOUT(!m_context->wentInNewTab.isEmpty(), kWaitMs);
        m_page->open(m_context->wentInNewTab);
        QVERIFY(searched());
        QByteArrayList values;
        for (const auto& record : list()->rows(false).records)
            values << record.value.value_or("tombstone");
        QCOMPARE(values.join(' '), "first moved repaired tombstone");
    }

    void aNewRuleLeavesNoOriginal() {
        for (const auto& view : {QMap<QString, QString>(), {{u"text"_s, u"@mail.test"_s}}}) {
            cleanup();
            init();
            open(view);
            QTRY_VERIFY_WITH_TIMEOUT(rows() == kOrders && holdsOriginals(), kWaitMs);
            maskEmail();
            QVERIFY(!holdsOriginals());
            // The masked rows may be there already.
            QVERIFY(field(u"email"_s) == nullptr || !field(u"email"_s)->text(1).contains(u"@mail.test"));
            QTRY_VERIFY_WITH_TIMEOUT(rows() == kOrders && field(u"email"_s) != nullptr, kWaitMs);
            QVERIFY(!holdsOriginals() && m_page->status().contains(u"1 field(s) masked"_s));
            run("copy");
            QVERIFY(m_context->copied.contains(u"orderId") && !m_context->copied.contains(u"@mail.test"));
            auto* tree = m_page->findChild<FieldView*>();
            QVERIFY(!tree->offersOf(field(u"email"_s)).contains(FieldView::Offer::Find));
            tree->setCurrentItem(field(u"email"_s));
            run("findValue");
            QVERIFY(m_context->notices.last().contains(u"masked") && !m_page->location().view.contains(u"where"_s));
        }
    }

    void aNewRuleClosesAComparison() {
        open({});
        QTRY_COMPARE_WITH_TIMEOUT(rows(), kOrders, kWaitMs);
        list()->chooseRow(0);
        QTest::keyClick(list(), Qt::Key_Down, Qt::ShiftModifier);
        run("compare");
        QTRY_VERIFY_WITH_TIMEOUT(says(u"Compare messages"_s), kWaitMs);
        maskEmail();
        QVERIFY(!says(u"Compare messages"_s));
        QVERIFY(m_context->notices.last().contains(u"masking rules changed"));
    }

    void originalsEndWithTheTabAndTheTopic() {
        maskEmail();
        open({});
        QTRY_COMPARE_WITH_TIMEOUT(rows(), kOrders, kWaitMs);
        showOriginals();
        m_page->hide();
        QVERIFY(!holdsOriginals());
        m_page->show();
        QTRY_COMPARE_WITH_TIMEOUT(rows(), kOrders, kWaitMs);
        QVERIFY(!holdsOriginals());
        showOriginals();
        open({}, u"accounts"_s);
        open({});
        QTRY_COMPARE_WITH_TIMEOUT(rows(), kOrders, kWaitMs);
        QVERIFY(!holdsOriginals());
    }

    void aTicketHasTheSelectedMessagesWithoutPersonalData() {
        open({{u"text"_s, u"c7@mail.test"_s}});
        QVERIFY(searched());
        const auto ticket = [this] {
            run("ticket");
            auto* dialog = m_page->findChildren<ui::widgets::Dialog*>().last();
            const auto* preview = dialog->findChild<QPlainTextEdit*>();
            const bool isWritten = QTest::qWaitFor([&] { return !preview->document()->isEmpty(); }, kWaitMs);
            const QString text = isWritten ? preview->toPlainText() : QString();
            dialog->dismiss();
            return text;
        };
        QString text = ticket();
        QVERIFY2(text.contains(u"PLACED") && !text.contains(u"mail.test"), qPrintable(text));
        *m_masksStatus = true; // No ticket would take this field for personal data.
        maskEmail();
        QVERIFY(searched());
        showOriginals();
        QVERIFY(searched());
        text = ticket();
        QVERIFY2(text.contains(u"status") && !text.contains(u"PLACED"), qPrintable(text));
    }

    void anExportOutlivesItsPageAndIsMasked() {
        open({{u"text"_s, u"PAID"_s}});
        QVERIFY(searched());
        run("export");
        QVERIFY(says(u"Messages of orders that contain “PAID”"_s));
        const QString path = m_home.filePath(u"paid.csv"_s);
        ui::messages::ExportOrder order{list()->rows(false),
                                        {list()->columnAt(MessageView::KeyColumn),
                                         {.title = u"email"_s, .path = {u"value"_s, u"email"_s}},
                                         {.title = u"zip"_s, .path = {u"value"_s, u"zip"_s}}},
                                        messages::TableFormat::Spreadsheet,
                                        path};
        order.masks = masking::Masks{{{u"orders"_s, u"value.email"_s, masking::Method::Remove}}, "secret"};
        const auto task = ui::messages::startExport(order, *m_session, m_jobs, m_audit.get());
        m_page.reset();
        QTRY_VERIFY_WITH_TIMEOUT(task.progress().finished, kWaitMs);
        QVERIFY2(task.progress().outcome.tone == ui::theme::Tone::Good, qPrintable(task.progress().outcome.text));
        QFile file(path);
        QVERIFY(file.open(QIODevice::ReadOnly));
        const QByteArray text = file.readAll();
        QVERIFY2(text.startsWith("\xEF\xBB\xBFKey,email,zip\r\nA-0,,'000\r\nA-4,,'004\r\n"), text);
    }
};

SAMSA_TEST(MessagesWorkspaceTest)
#include "workspace_test.moc"
