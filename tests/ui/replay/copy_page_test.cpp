// The pages Copy and Import on real clusters: the plan follows the form, the button applies exactly that plan, and a
// run can be paused, stopped and continued without sending anything twice.
#include "models/audit/audit_log.h"
#include "models/base/format.h"
#include "models/changes/change_service.h"
#include "models/client/record_reader.h"
#include "models/masking/saved_masks.h"
#include "models/replay/replay_history.h"
#include "models/replay/run/replay_position.h"
#include "models/replay/send_option.h"
#include "models/session/cluster_session.h"
#include "models/store/database.h"
#include "models/topics/create_topic.h"
#include "models/workbench/session_target.h"
#include "tests/app/operations/judge.h"
#include "tests/support/failed_messages.h"
#include "tests/support/fake_page_context.h"
#include "tests/support/process_cluster.h"
#include "tests/support/test_registry.h"
#include "ui/replay/copy_form.h"
#include "ui/replay/copy_page.h"
#include "ui/replay/import_page.h"
#include "ui/theme/style.h"
#include "ui/widgets/label.h"
#include "ui/widgets/plan_dialog.h"
#include "ui/widgets/table_view.h"

#include <QCheckBox>
#include <QComboBox>
#include <QCompleter>
#include <QFile>
#include <QJsonDocument>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QProgressBar>
#include <QPushButton>
#include <QSpinBox>
#include <QTemporaryDir>
#include <QTest>
#include <QTimer>
#include <QVBoxLayout>

using namespace models;
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;
using ui::shell::Location;

namespace {

constexpr int kWaitMs = 60'000;

class TickingContext : public tests::FakePageContext {
public:
    void onTick(QWidget* receiver, std::function<void()> f) override {
        auto* timer = new QTimer(receiver);
        QObject::connect(timer, &QTimer::timeout, receiver, f);
        timer->start(50);
    }
};

/// A running cluster with what the pages need of it.
struct Site {
    Site(const QString& key, const std::shared_ptr<store::Database>& database,
         const std::shared_ptr<audit::AuditLog>& log, const std::string& settings = {})
        : cluster(1, 1, settings) {
        if (!cluster.start())
            qFatal("%s", cluster.logs().c_str());
        session::SessionConfig config;
        config.key = config.name = key;
        config.client = {QString::fromStdString(cluster.bootstrap()), {}, {}};
        config.cadence = session::Cadence::local();
        session = std::make_unique<session::ClusterSession>(config);
        const auto load = [rules = rules] { return *rules; };
        masks = std::make_unique<masking::ClusterMasks>(key, key, load, log.get());
        const auto provide = [database, log, load](operations::Backends& backends) {
            backends.provide<store::Database>(
                [database]() -> Result<std::shared_ptr<store::Database>> { return database; });
            backends.provide<audit::AuditLog>([log]() -> Result<std::shared_ptr<audit::AuditLog>> { return log; });
            backends.provide<masking::MaskSource>([load]() -> Result<std::shared_ptr<masking::MaskSource>> {
                return std::make_shared<masking::MaskSource>([load](bool) { return load(); });
            });
            backends.provide<masking::Masks>([load]() -> Result<std::shared_ptr<masking::Masks>> {
                return std::make_shared<masking::Masks>(load());
            });
        };
        changes = std::make_unique<changes::ChangeService>(workbench::targetOf(session.get(), provide), log.get());
    }
    tests::ProcessCluster cluster;
    std::shared_ptr<masking::Masks> rules = std::make_shared<masking::Masks>(
        masking::Masks{{{u"people"_s, u"value.iban"_s, masking::Method::LastFour}}, QByteArray(32, 'k')});
    std::unique_ptr<session::ClusterSession> session;
    std::unique_ptr<masking::ClusterMasks> masks;
    std::unique_ptr<changes::ChangeService> changes;
};

/// A page in a tab of its own.
struct Tab {
    TickingContext context;
    QWidget window;
    ui::replay::ReplayPage* page = nullptr;
    template <class T>
    T* named(const char* name) {
        T* found = nullptr;
        for (auto* widget : page->findChildren<T*>())
            if (widget->accessibleName() == QLatin1String(name) && widget->isVisible())
                found = widget;
        return found;
    }
    ui::shell::Action* action(const char* name) {
        return context.registry.find(page->location().kind + u'.' + QLatin1String(name));
    }
    [[nodiscard]] QString said() const {
        QStringList texts;
        for (auto* label : window.findChildren<ui::widgets::PlainLabel*>())
            if (label->isVisibleTo(&window))
                texts << label->text();
        return texts.join(u'\n');
    }
    bool comesToSay(const QString& text) {
        return QTest::qWaitFor([&] { return said().contains(text); }, kWaitMs);
    }
    bool getsPlan() {
        return QTest::qWaitFor([&] { return action("apply")->isEnabled(); }, kWaitMs);
    }
    /// Presses the button once the plan is up to date.
    bool start() {
        if (getsPlan())
            action("apply")->trigger();
        return page->isRunning();
    }
    bool ends() {
        return QTest::qWaitFor([&] { return !page->isRunning(); }, kWaitMs);
    }
    /// The sentence beside a group's name.
    [[nodiscard]] QString about(const QString& group) const {
        const QStringList lines = said().split(u'\n');
        return lines.contains(group) ? lines.value(lines.indexOf(group) + 1) : QString();
    }
    bool makesProgress() {
        return QTest::qWaitFor([&] { return page->isRunning() && named<QProgressBar>("Progress")->value() > 0; },
                               kWaitMs);
    }
    void choose(const char* box, const QString& text) {
        auto* combo = named<QComboBox>(box);
        combo->setCurrentIndex(combo->findText(text));
        emit combo->activated(combo->currentIndex());
    }
    void addChange(const QString& path, const QString& value) {
        named<QPushButton>("Add a change")->click();
        QCoreApplication::processEvents();
        named<QLineEdit>("Path")->setText(path);
        named<QLineEdit>("New value")->setText(value);
    }
};

} // namespace

#define VERIFY_ON(tab, condition) QVERIFY2(condition, qPrintable((tab)->said()))

class CopyPageTest : public QObject {
    Q_OBJECT
    QTemporaryDir m_home;
    std::shared_ptr<store::Database> m_database;
    std::shared_ptr<audit::AuditLog> m_audit;
    std::map<QString, std::unique_ptr<Site>> m_sites;
    replay::SelectionStore m_selections;

    [[nodiscard]] client::ClientConfig config(const QString& site = u"here"_s) const {
        return m_sites.at(site)->session->config().client;
    }

    void createTopic(const QString& name, int partitions = 2, const QString& site = u"here"_s,
                     QHash<QString, QString> settings = {}) {
        settings.insert(u"retention.ms"_s, u"-1"_s); // The messages have fixed timestamps.
        std::optional<Result<changes::Applied>> outcome;
        auto& at = *m_sites.at(site);
        at.changes->plan(models::topics::CreateTopic{{name, partitions, 1, settings}}, this,
                         [&](const Result<models::operations::Plan>& plan) {
                             if (!plan)
                                 outcome = std::unexpected(plan.error());
                             else
                                 at.changes->apply(*plan, this,
                                                   [&](const Result<changes::Applied>& applied) { outcome = applied; });
                         });
        QTRY_VERIFY_WITH_TIMEOUT(outcome.has_value(), kWaitMs);
        QVERIFY2(*outcome, *outcome ? "" : qPrintable(outcome->error().toString()));
        QTRY_VERIFY_WITH_TIMEOUT(at.session->topics() && at.session->topics()->find(name) != nullptr, kWaitMs);
    }

    void connectSite(const QString& site) {
        m_sites.at(site)->session->connectToCluster();
        QTRY_COMPARE_WITH_TIMEOUT(m_sites.at(site)->session->state(), session::SessionState::Connected, kWaitMs);
    }

    /// What a consumer that reads committed messages sees.
    QList<client::Record> contentOf(const QString& topic, int partitions = 2, const QString& site = u"here"_s) {
        QList<client::Record> all;
        auto reader = client::RecordReader::open(config(site), topic, true, true);
        QList<client::RecordReader::Start> starts;
        for (int p = 0; p < partitions; ++p)
            starts.append({p, 0});
        if (!reader || !(*reader)->assign(starts))
            return all;
        QSet<int> ended;
        const QDeadlineTimer deadline(kWaitMs);
        while (ended.size() < partitions && !deadline.hasExpired()) {
            const auto batch = (*reader)->poll(1000, 4 << 20, 200ms);
            if (!batch)
                break;
            all += batch->records;
            for (const int partition : batch->endReached)
                ended.insert(partition);
        }
        return all;
    }

    /// Commits as another client would.
    bool commit(const char* group, const char* topic, int partition, qint64 offset) {
        char reason[256];
        auto* conf = rd_kafka_conf_new();
        rd_kafka_conf_set(conf, "bootstrap.servers", qPrintable(config().bootstrapServers), reason, sizeof reason);
        rd_kafka_conf_set(conf, "group.id", group, reason, sizeof reason);
        auto* consumer = rd_kafka_new(RD_KAFKA_CONSUMER, conf, reason, sizeof reason);
        auto* list = rd_kafka_topic_partition_list_new(1);
        rd_kafka_topic_partition_list_add(list, topic, partition)->offset = offset;
        const bool done = QTest::qWaitFor([&] { return rd_kafka_commit(consumer, list, 0) == 0; }, kWaitMs);
        rd_kafka_topic_partition_list_destroy(list);
        rd_kafka_destroy(consumer);
        return done;
    }

    static void keepPicture(Tab& tab, const QString& name) {
        const QString folder = qEnvironmentVariable("SAMSA_TEST_PICTURES");
        if (folder.isEmpty())
            return;
        for (const bool isSmall : {true, false}) {
            ui::theme::install(ui::theme::make(isSmall ? ui::theme::Scheme::Dark : ui::theme::Scheme::Light));
            tab.window.resize(isSmall ? QSize(824, 596) : QSize(1240, 800));
            for (int round = 0; round < 4; ++round) // Each nested layout takes one.
                QCoreApplication::processEvents();
            tab.window.grab().save(u"%1/%2%3.png"_s.arg(folder, name, isSmall ? u"-small-dark"_s : QString()));
        }
    }

    QString writeFile(const char* name, const QByteArray& text) {
        const QString path = m_home.filePath(QString::fromLatin1(name));
        QFile file(path);
        if (!file.open(QIODevice::WriteOnly) || file.write(text) != text.size())
            qFatal("the file was not written");
        return path;
    }

    /// `kept` is the state of a tab from before a restart.
    std::unique_ptr<Tab> open(const Location& place, const QVariantMap& kept = {}) {
        ui::sending::ReplayTools tools;
        tools.database = m_database;
        tools.selections = &m_selections;
        tools.clusters = [this] {
            QList<ui::sending::ClusterChoice> all;
            for (const auto& [key, site] : m_sites)
                all.append({key, key});
            return all;
        };
        tools.endpoint = [this](const QString& key) {
            const auto& site = *m_sites.at(key);
            return ui::sending::Endpoint{site.session.get(), site.changes.get(), site.masks.get()};
        };
        tools.connectTo = [this](const QString& key) {
            if (auto& session = *m_sites.at(key)->session; session.state() == session::SessionState::Idle)
                session.connectToCluster();
        };
        auto tab = std::make_unique<Tab>();
        tab->context.keptInTab = kept;
        tab->window.resize(1240, 800);
        if (place.kind == u"import")
            tab->page = new ui::replay::ImportPage(tab->context, tools, place.cluster, &tab->window);
        else
            tab->page = new ui::replay::CopyPage(tab->context, tools, place.cluster, &tab->window);
        (new QVBoxLayout(&tab->window))->addWidget(tab->page);
        tab->window.layout()->setSizeConstraint(QLayout::SetNoConstraint);
        tab->page->open(place);
        tab->window.show();
        return tab;
    }
    std::unique_ptr<Tab> replayOf(const QString& topic, const QString& target) {
        auto tab = open({u"here"_s, u"copy"_s, topic, {}});
        tab->named<QLineEdit>("To topic")->setText(target);
        return tab;
    }
    Location placeOf(const replay::Selection& selection) {
        return {u"here"_s, u"copy"_s, selection.topic, {{u"selection"_s, m_selections.put(selection)}}};
    }

private slots:
    void initTestCase() {
        ui::theme::install(ui::theme::make(ui::theme::Scheme::Light));
        auto database = store::Database::open(m_home.filePath(QStringLiteral("samsa.db")));
        QVERIFY(database);
        m_database = *database;
        m_audit = std::make_shared<audit::AuditLog>(m_database);
        for (const auto& key : {u"here"_s, u"there"_s})
            m_sites[key] = std::make_unique<Site>(key, m_database, m_audit);
        connectSite(u"here"_s);
    }

    void cleanupTestCase() {
        m_sites.clear();
        m_audit.reset();
        m_database.reset();
    }

    void aFileIsLookedThroughBeforeAnythingIsSent() {
        createTopic(QStringLiteral("bad"));
        auto at = open({u"here"_s, u"import"_s, u"bad"_s, {}});
        at->named<QLineEdit>("File")->setText(writeFile(
            "bad.ndjson", "{\"value\": 1}\n{\"valeu\": 2}\n{\"key\": \"<b>x</b>\", \"value\": 3}\nno json\n"));
        VERIFY_ON(at, at->comesToSay(u"Line 4:"_s));
        VERIFY_ON(at, at->said().contains(u"Line 2:") && at->said().contains(u"“valeu”"));
        QVERIFY(!at->action("apply")->isEnabled());
        QVERIFY(contentOf(QStringLiteral("bad")).isEmpty());
        // A missing partition is also known in advance.
        at->named<QLineEdit>("File")->setText(writeFile("place.ndjson", "{\"value\": 1, \"partition\": 7}\n"));
        QVERIFY(at->named<QComboBox>("Partitioner") == nullptr);
        at->named<QPushButton>("Schemas and partitioner")->click();
        at->choose("Partitioner", u"Keep partitions"_s);
        VERIFY_ON(at, at->comesToSay(u"needs 8; it has 2"_s));
        QVERIFY(open(at->page->location(), at->context.keptInTab)->named<QComboBox>("Partitioner") != nullptr);
    }

    void aFileInAnotherEncodingNeedsThatChoice() {
        createTopic(u"cities"_s);
        auto at = open({u"here"_s, u"import"_s, u"cities"_s, {}});
        at->named<QLineEdit>("File")->setText(writeFile("cities.csv", "id;city\n1;K\xF6ln\n2;Malm\xF6\n"));
        VERIFY_ON(at, at->comesToSay(u"Line 2: It is not UTF-8 text."_s));
        VERIFY_ON(at, at->comesToSay(u"1 more line is not a message."_s) && !at->said().contains(u"Line 3:"));
        QVERIFY(!at->action("apply")->isEnabled());
        at->choose("Encoding", u"Windows-1252"_s);
        VERIFY_ON(at, at->getsPlan());
        QTRY_VERIFY(at->named<ui::widgets::TableView>("First messages") != nullptr);
        const auto* preview = at->named<ui::widgets::TableView>("First messages");
        QVERIFY(preview->textOf(ui::widgets::TableView::Format::Tsv, false).contains(u"Köln"));
    }

    void theFormDoesNotStayArmedForAnotherTopic() {
        createTopic(u"armed"_qs);
        auto at = open({u"here"_s, u"import"_s, u"armed"_s, {}});
        const QString file = writeFile("one.ndjson", "{\"value\": 1}\n");
        at->named<QLineEdit>("File")->setText(file);
        VERIFY_ON(at, at->getsPlan());
        QCOMPARE(open(at->page->location(), at->context.keptInTab)->named<QLineEdit>("File")->text(), file);
        at->page->open({u"here"_s, u"import"_s, u"another"_s, {}});
        QVERIFY(at->named<QLineEdit>("File")->text().isEmpty());
        QCOMPARE(at->named<QLineEdit>("To topic")->text(), u"another"_s);
        QVERIFY(!at->action("apply")->isEnabled() && at->page->shownPlan() == nullptr);
    }

    void aFileArrivesOnce() {
        createTopic(QStringLiteral("imported"));
        QByteArray text;
        for (int i = 0; i < 3000; ++i)
            text += "{\"key\": \"k" + QByteArray::number(i % 50) + "\", \"value\": {\"n\": " + QByteArray::number(i) +
                    "}, \"partition\": " + QByteArray::number(i % 2) +
                    ", \"timestamp\": " + QByteArray::number(1'764'165'600'000 + i) + ", \"headers\": {\"i\": \"" +
                    QByteArray::number(i) + "\"}}\n";
        auto at = open({u"here"_s, u"import"_s, u"imported"_s, {}});
        at->named<QLineEdit>("File")->setText(writeFile("good.ndjson", text));
        at->named<QPushButton>("Schemas and partitioner")->click();
        at->choose("Partitioner", u"Keep partitions"_s);
        at->named<QSpinBox>("Messages per second")->setValue(300);
        VERIFY_ON(at, at->start() && at->makesProgress());
        at->context.tasks.last().stop();
        VERIFY_ON(at, at->ends() && at->said().contains(u"Stopped after"));
        const auto half = contentOf(QStringLiteral("imported")).size();
        QVERIFY2(half > 0 && half < 3000, qPrintable(QString::number(half)));
        at->named<QSpinBox>("Messages per second")->setValue(0);
        VERIFY_ON(at, at->start() && at->ends());
        VERIFY_ON(at, at->said().contains(u"%L1 message(s) arrived in"_s.arg(3000)));
        VERIFY_ON(at, at->said().contains(u"cannot say which groups have read")); // Its offsets are unknown.
        QVERIFY(at->context.tasks.last().progress().outcome.text.startsWith(u"Imported good.ndjson into imported"));
        const auto all = contentOf(QStringLiteral("imported"));
        QCOMPARE(all.size(), 3000);
        QSet<QByteArray> values;
        for (const auto& record : all) {
            values.insert(*record.value);
            QCOMPARE(record.headers.size(), 1);
            const int i = record.headers[0].value->toInt();
            QCOMPARE(record.partition, i % 2);
            QCOMPARE(*record.value, "{\"n\": " + QByteArray::number(i) + "}");
            QCOMPARE(record.timestampMs, 1'764'165'600'000 + i);
        }
        QCOMPARE(values.size(), 3000);
    }

    void chosenMessagesArriveAndNoOthers() {
        // Needs what was imported before.
        createTopic(QStringLiteral("chosen"));
        const QList<replay::Range> wanted{{0, 3, 5}, {0, 700, 701}, {1, 0, 1}};
        auto at = open(placeOf({u"imported"_s, u"4 selected messages"_s, wanted, 4}));
        QVERIFY(at->named<QLineEdit>("Search for") == nullptr);
        VERIFY_ON(at, at->said().contains(u"4 selected messages from partitions 0"));
        auto* topic = at->named<QLineEdit>("To topic");
        QCOMPARE(topic->text(), u"imported"_s);
        QTRY_COMPARE_WITH_TIMEOUT(at->said().count(u"Key k"_s), 3, kWaitMs);
        topic->setText(u"chosen"_s);
        VERIFY_ON(at, at->getsPlan());
        QVERIFY(topic->height() > 15 && topic->width() > 100);
        QCOMPARE(at->action("apply")->text(), u"Send 4 to chosen"_s);
        QVERIFY(at->page->shownPlan()->samsaCommand.contains(u"--offsets 0:3-4,0:700,1:0"));
        VERIFY_ON(at, at->start() && at->ends() && at->said().contains(u"4 message(s) arrived"));
        QSet<QByteArray> sent, should;
        for (const auto& record : contentOf(QStringLiteral("chosen")))
            sent.insert(*record.value);
        for (const auto& record : contentOf(QStringLiteral("imported")))
            for (const auto& range : wanted)
                if (record.partition == range.partition && record.offset >= range.first && record.offset < range.until)
                    should.insert(*record.value);
        QCOMPARE(should.size(), 4);
        QCOMPARE(sent, should);

        // A second time takes a way back to the plan, and then asks before it sends duplicates.
        QVERIFY(!at->action("apply")->isEnabled());
        at->action("again")->trigger();
        VERIFY_ON(at, at->getsPlan());
        QCOMPARE(at->action("apply")->text(), u"Send 4 to chosen once more…"_s);
        QVERIFY(!at->start());
    }

    void whatATransactionHoldsBackIsReportedAndContinued() {
        createTopic(u"held"_s, 1);
        createTopic(u"released"_s, 1);
        const tests::Judge judge(config().bootstrapServers);
        const tests::Judge::Records one{{.partition = 0, .key = {}, .value = "one", .headers = {}}};
        QVERIFY(judge.write(u"held"_s, one) && judge.write(u"held"_s, one, tests::Judge::Ending::Open));
        auto at = replayOf(u"held"_s, u"released"_s);
        VERIFY_ON(at, at->start() && at->ends());
        VERIFY_ON(at, at->said().contains(u"the same request sends the rest") && !at->said().contains(u"arrived once"));
        QCOMPARE(at->context.tasks.last().progress().outcome.tone, ui::theme::Tone::Warn);
        QVERIFY(judge.commit());
        VERIFY_ON(at, at->getsPlan() && at->action("apply")->text() == u"Continue");
        VERIFY_ON(at, at->start() && at->ends() && at->said().contains(u"2 message(s) arrived"));
        QCOMPARE(contentOf(u"released"_s, 1).size(), 2);
    }

    void aReplayIsPausedSlowedAndStopped() {
        createTopic(QStringLiteral("again"));
        auto at = replayOf(u"imported"_s, u"again"_s);
        at->named<QSpinBox>("Messages per second")->setValue(200);
        VERIFY_ON(at, at->start());
        QVERIFY(!at->action("apply")->isEnabled() && !at->named<QLineEdit>("To topic")->isEnabled());
        VERIFY_ON(at, at->makesProgress());
        at->action("pause")->trigger();
        VERIFY_ON(at, at->comesToSay(u"Paused after"_s));
        const auto paused = contentOf(QStringLiteral("again")).size();
        QVERIFY(paused > 0 && paused < 3000);
        QCOMPARE(contentOf(QStringLiteral("again")).size(), paused);
        at->action("pause")->trigger();
        VERIFY_ON(at, at->comesToSay(u"message(s) arrived"_s) && at->said().contains(u"B/s)"));
        at->action("stop")->trigger();
        VERIFY_ON(at, at->ends() && at->said().contains(u"You can continue"));
        at->named<QSpinBox>("Messages per second")->setValue(0);
        VERIFY_ON(at, at->getsPlan());
        QCOMPARE(at->action("apply")->text(), u"Continue"_s);
        VERIFY_ON(at, at->start() && at->ends());
        VERIFY_ON(at, at->said().contains(u"%L1 message(s) arrived in"_s.arg(3000)));
        QSet<QByteArray> values;
        const auto all = contentOf(QStringLiteral("again"));
        for (const auto& record : all)
            values.insert(*record.value);
        QCOMPARE(values.size(), 3000); // none is missing
        QCOMPARE(all.size(), 3000);    // each once: it was stopped, not killed
    }

    /// What is sent slowly is committed all the same, long before the coordinator gives the transaction up.
    void aSlowReplayIsSeenPortionByPortion() {
        createTopic(QStringLiteral("slow"));
        auto at = replayOf(u"imported"_s, u"slow"_s);
        at->named<QSpinBox>("Messages per second")->setValue(5);
        VERIFY_ON(at, at->start() && at->makesProgress());
        const auto first = contentOf(QStringLiteral("slow")).size();
        QVERIFY2(first > 0 && first < 200, qPrintable(QString::number(first)));
        // The run outlives its tab.
        const auto task = at->context.tasks.last();
        at.reset();
        QVERIFY(!task.progress().finished);
        task.stop();
        QTRY_VERIFY_WITH_TIMEOUT(task.progress().finished, kWaitMs);
    }

    /// The transactions of this single broker need three replicas, so they never begin.
    void whereNoTransactionBeginsTheSameIsSentWithout() {
        m_sites[u"lonely"_s] =
            std::make_unique<Site>(u"lonely"_s, m_database, m_audit, "transaction.state.log.replication.factor=3\n");
        connectSite(u"lonely"_s);
        createTopic(u"copy"_s, 2, u"lonely"_s);
        const QString five = m_selections.put({u"imported"_s, u"5 selected messages"_s, {{0, 3, 8}}, 5});
        auto at = open({u"lonely"_s,
                        u"copy"_s,
                        u"copy"_s,
                        {{u"source"_s, u"here"_s}, {u"topic"_s, u"imported"_s}, {u"selection"_s, five}}});
        QVERIFY(!at->action("plain")->isVisible());
        VERIFY_ON(at, at->getsPlan() && at->said().contains(u"needs 3 replicas"));
        QVERIFY(at->action("plain")->isVisible());
        VERIFY_ON(at, at->start() && at->comesToSay(u"cannot start a transaction"_s));
        QVERIFY(at->page->isRunning() && at->action("plain")->isEnabled());
        at->action("plain")->trigger();
        VERIFY_ON(at, at->comesToSay(u"Without transactions, as requested: after a crash up to"_s));
        VERIFY_ON(at, at->start() && at->ends());
        VERIFY_ON(at, at->context.tasks.last().progress().finished && at->said().contains(u"5 message(s) arrived"));
        at->action("arrival")->trigger(); // librdkafka has reported where they are.
        QCOMPARE(at->context.wentInNewTab.view.value(u"offset"_s), u"0"_s);
        at->action("again")->trigger();
        VERIFY_ON(at, at->said().contains(u"none was sent twice"));
        QVERIFY(!at->action("plain")->isVisible());
        QCOMPARE(at->context.tasks.last().progress().outcome.tone, ui::theme::Tone::Good);

        // Without idempotence, duplicates cannot be ruled out, so the outcome is a warning.
        auto& session = *m_sites[u"lonely"_s]->session;
        auto config = session.config().client;
        config.set(u"enable.idempotence"_s, u"false"_s);
        session.setClientConfig(config);
        connectSite(u"lonely"_s);
        const QString two = m_selections.put({u"imported"_s, u"2 selected messages"_s, {{0, 1, 3}}, 2});
        at = open({u"lonely"_s,
                   u"copy"_s,
                   u"copy"_s,
                   {{u"source"_s, u"here"_s}, {u"topic"_s, u"imported"_s}, {u"selection"_s, two}}});
        VERIFY_ON(at, at->getsPlan());
        at->action("plain")->trigger();
        VERIFY_ON(at, at->comesToSay(u"enable.idempotence=false"_s));
        VERIFY_ON(at, at->start() && at->ends() && at->said().contains(u"Up to 2 may have arrived twice"));
        QCOMPARE(at->context.tasks.last().progress().outcome.tone, ui::theme::Tone::Warn);
    }

    void aTemplateOfAnEarlierVersionOpens() {
        const auto reopened = [](const QString& view) {
            const auto place =
                ui::shell::Location::fromText(u"samsa:dev/copy/again?source=prod&topic=orders&"_s + view);
            const auto saved = ui::replay::CopyForm::fromLocation(*place).toLocation(u"dev"_s);
            const auto form = ui::replay::CopyForm::fromLocation(saved);
            return optionWords(replay::Command::Replay, form.order, replay::Literals::Shown).join(u' ');
        };
        QCOMPARE(
            reopened(u"create=1&distinct=value.id&headers=0&partitioner=keep&schemas=copy&speed=50&timestamps=0"_s),
            u"--drop-timestamps --drop-headers --distinct value.id --create-topics --copy-schemas "
            "--keep-partitions --rate 50"_s);
        QCOMPARE(reopened(u"partitioner=crc32&schemas=keep"_s), u"--keep-schema-ids --partitioner crc32"_s);
    }

    void optionsAreFoldedWithinAClusterUnlessOneIsSet() {
        auto at = replayOf(u"imported"_s, u"imported"_s);
        QVERIFY(at->named<QComboBox>("Partitioner") == nullptr && at->named<QPushButton>("Mask a field") == nullptr);
        at->named<QPushButton>("Schemas, partitioner and masking")->click();
        QVERIFY(at->named<QPushButton>("Mask a field") != nullptr);
        at->choose("Partitioner", u"Keep partitions"_s);
        QVERIFY(open(at->page->location())->named<QComboBox>("Partitioner") != nullptr);
    }

    void aPlanWarnsOfDuplicatesOnce() {
        createTopic(u"twice"_s, 1);
        tests::FailedMessages filler(QByteArray::fromStdString(m_sites[u"here"_s]->cluster.bootstrap()));
        QVERIFY(filler.send("twice", "k", "v", {}));
        const Location place = placeOf({u"twice"_s, u"1 selected message"_s, {{0, 0, 1}}, 1});
        auto at = open(place);
        VERIFY_ON(at, at->getsPlan() && at->said().contains(u"will be duplicated"));
        QVERIFY(commit("packing", "twice", 0, 1));
        at = open(place);
        VERIFY_ON(at, at->getsPlan() && at->about(u"packing"_s) == u"It will get the message a second time.");
        VERIFY_ON(at, at->said().count(u"a second time"_s) == 1 && !at->said().contains(u"will be duplicated"));
    }

    void aSelectionThatIsGoneSendsNothing() {
        auto at = open({u"here"_s, u"copy"_s, u"imported"_s, {{u"selection"_s, u"1"_s}}});
        at->named<QLineEdit>("To topic")->setText(u"chosen"_s);
        VERIFY_ON(at, at->said().contains(u"no longer available"));
        QVERIFY(at->action("apply")->refusal().contains(u"no longer available"));
    }

    void aSliceIsCopiedMaskedAfterATrial() {
        tests::FailedMessages filler(QByteArray::fromStdString(m_sites[u"here"_s]->cluster.bootstrap()));
        QVERIFY(filler.topic("people", 1));
        for (int i = 0; i < 40; ++i)
            QVERIFY(filler.send(
                "people", "p-" + QByteArray::number(i),
                u"{\"n\":%1,\"email\":\"planted%1@mail.example\",\"iban\":\"DE00123456780000004417\"}"_s.arg(i)
                    .toUtf8(),
                {}));
        auto source = open({u"here"_s, u"copy"_s, u"people"_s, {{u"where"_s, u"value.n >= 15"_s}}});
        source->choose("To cluster", u"there"_s);
        QCOMPARE(source->context.went.cluster, u"there"_s);
        auto at = open(source->context.went, source->context.keptInTab);
        VERIFY_ON(at, at->comesToSay(u"does not exist on the target"_s));
        for (auto* box : at->page->findChildren<QCheckBox*>())
            if (box->text() == u"Create topic")
                box->click();
        VERIFY_ON(at, at->getsPlan() && at->said().contains(u"value.email is not masked"));
        at->named<QPushButton>("Mask it")->click();
        QVERIFY2(!at->action("apply")->isEnabled() && at->page->shownPlan() == nullptr, "the plan is outdated at once");
        VERIFY_ON(at, at->getsPlan() && at->about(u"value.email"_s) == u"original" && at->comesToSay(u"Key p-15"_s));
        VERIFY_ON(at, at->said().contains(u"4417"));
        VERIFY_ON(at, !at->said().contains(u"planted") && !at->said().contains(u"DE0012"));
        QCOMPARE(at->action("apply")->text(), u"Copy 25 to there"_s);
        keepPicture(*at, u"copy"_s);

        // After a restart, the rules are back, and the missing condition does not widen the copy.
        auto restored = open(at->page->location().withoutSearch(), {});
        QVERIFY(restored->action("apply")->refusal().contains(u"had a condition"));
        QCOMPARE(restored->named<QLineEdit>("Field to mask")->text().isEmpty(), false);
        QCOMPARE(restored->page->location(), at->page->location().withoutSearch());
        restored.reset();

        at->action("try")->trigger();
        VERIFY_ON(at, at->comesToSay(u"10 message(s) arrived"_s) && at->ends());
        QTRY_COMPARE_WITH_TIMEOUT(at->action("apply")->text(), u"Copy 15 to there"_s, kWaitMs);
        VERIFY_ON(at, at->start() && at->ends());
        QSet<QByteArray> keys;
        const auto all = contentOf(u"people"_s, 1, u"there"_s);
        for (const auto& record : all) {
            keys.insert(*record.key);
            QVERIFY2(!record.value->contains("planted") && !record.value->contains("DE0012"),
                     record.value->constData());
        }
        QCOMPARE(all.size(), 25);
        QCOMPARE(keys.size(), 25);
    }

    void aRuleThatIsAddedLaterJoinsThePlan() {
        auto at = open({u"there"_s, u"copy"_s, u"people"_s, {{u"source"_s, u"here"_s}, {u"topic"_s, u"people"_s}}});
        VERIFY_ON(at, at->getsPlan() && at->about(u"value.iban"_s) == u"original" && at->comesToSay(u"planted"_s));
        auto& here = *m_sites[u"here"_s];
        here.rules->rules.append({u"people"_s, u"value.email"_s, masking::Method::Hide});
        here.masks->reload();
        QTRY_COMPARE_WITH_TIMEOUT(at->about(u"value.email"_s), u"original"_s, kWaitMs);
        VERIFY_ON(at, !at->said().contains(u"planted"));
    }

    void aCopyThatCannotMaskAMessageSaysHowManyArrived() {
        auto& here = *m_sites[u"here"_s];
        tests::FailedMessages filler(QByteArray::fromStdString(here.cluster.bootstrap()));
        QVERIFY(filler.topic("torn", 1));
        createTopic(u"torn"_s, 1, u"there"_s);
        constexpr int kBeforeDamage = 3000; // The plan's sample does not reach the damaged message.
        QVERIFY(
            filler.send("torn", "k", R"({"email":"a@mail.example"})", {{"contact", "a@mail.example"}}, kBeforeDamage));
        QVERIFY(filler.send("torn", "k", "{\"email\":", {}));
        QVERIFY(filler.send("torn", "k", R"({"email":"a@mail.example"})", {}, kBeforeDamage));
        here.rules->rules.append({u"torn"_s, u"value.email"_s, masking::Method::Hide});
        here.masks->reload();
        QTRY_VERIFY(here.masks->current().appliesTo(u"torn"_s));
        auto at = open({u"there"_s, u"copy"_s, u"torn"_s, {{u"source"_s, u"here"_s}, {u"topic"_s, u"torn"_s}}});
        at->named<QSpinBox>("Messages per second")->setValue(kBeforeDamage / 3);
        VERIFY_ON(at,
                  at->getsPlan() && at->said().contains(u"headers.contact may hold personal data. Only the masked"));
        VERIFY_ON(at, at->start() && at->ends() && at->said().contains(u"cannot be masked"));
        const auto arrived = contentOf(u"torn"_s, 1, u"there"_s);
        QVERIFY(!arrived.isEmpty() && !arrived.first().headers.value(0).value.value_or("").contains("a@mail"));
        VERIFY_ON(at, at->said().contains(u"arrived before that: %1."_s.arg(format::count(arrived.size()))));
    }

    void aReplayWithinAClusterSendsOriginalsButShowsNone() {
        createTopic(u"people-again"_s, 1);
        auto at = replayOf(u"people"_s, u"people-again"_s);
        at->addChange(u"value.n"_s, u"777123"_s);
        QTRY_VERIFY_WITH_TIMEOUT(at->named<QLineEdit>("Path")->completer()->model()->rowCount() >= 3, kWaitMs);
        at->addChange(u"value.iban"_s, u"DE99000000000000009999"_s);
        VERIFY_ON(at, at->getsPlan() && at->said().contains(u"people-again inherits the masking rules value.iban"));
        for (const auto& line : at->page->shownPlan()->lines)
            QVERIFY2(!line.before.contains(u"DE0012"), qPrintable(line.before));
        VERIFY_ON(at, at->start() && at->ends());
        QVERIFY(contentOf(u"people-again"_s, 1).first().value->contains("DE99000000000000009999"));
        const auto inherited = masking::rulesOf(*m_database, u"here"_s).value();
        QVERIFY(inherited.contains(masking::Rule{u"people-again"_s, u"value.iban"_s, masking::Method::LastFour}));
        const auto entry = m_audit->newest(u"here"_s, 2).result().value().last(); // The newest has the inherited rule.
        const QString logged = entry.after + entry.samsaCommand + entry.detail;
        QVERIFY2(logged.contains(u"value.iban") && !logged.contains(u"DE99") && !logged.contains(u"777123"),
                 qPrintable(logged));
    }

    void aSelectionIsChangedOnItsWay() {
        createTopic(QStringLiteral("repaired"), 3);
        using Failed = tests::FailedMessages;
        Failed failed(QByteArray::fromStdString(m_sites[u"here"_s]->cluster.bootstrap()));
        QVERIFY(failed.topic("repaired.DLT", 1));
        for (int i = 0; i < 12; ++i)
            QVERIFY(failed.send("repaired.DLT", "o-" + QByteArray::number(i),
                                "{\"id\": " + QByteArray::number(i) + ", \"amount\": -1}",
                                Failed::spring("repaired", i % 3, i, "java.lang.IllegalStateException")));
        replay::Selection selection;
        selection.topic = QStringLiteral("repaired.DLT");
        selection.what = QStringLiteral("11 dead letters");
        selection.ranges = {{0, 1, 12}};
        selection.messages = 11;
        auto at = open(placeOf(selection));
        at->named<QLineEdit>("To topic")->setText(u"repaired"_s);
        for (const auto* box : at->page->findChildren<QComboBox*>()) // An arrow key there would discard the selection.
            QVERIFY(!box->accessibleName().startsWith(u"From") || !box->isEnabled());
        at->addChange(u"value.amount"_s, u"12.50"_s);
        VERIFY_ON(at, at->comesToSay(u"first 10 message"_s));
        VERIFY_ON(at, at->getsPlan());
        QCOMPARE(at->action("apply")->text(), u"Send 11 to repaired"_s);
        QStringList reached; // Tab leads through the change, and from the form to the button.
        for (auto* each = at->page->nextInFocusChain(); each != at->page; each = each->nextInFocusChain())
            if (const auto* button = qobject_cast<QAbstractButton*>(each))
                reached << button->text();
        QVERIFY(reached.indexOf(u"Discard"_s) < reached.indexOf(u"Add a change"_s));
        QVERIFY2(reached.indexOf(u"Add a change"_s) < reached.indexOf(u"Send 11 to repaired"_s),
                 qPrintable(reached.join(u',')));
        VERIFY_ON(at, at->start() && at->ends());
        const auto all = contentOf(QStringLiteral("repaired"), 3);
        QVERIFY2(all.size() == 11, qPrintable(at->said()));
        for (const auto& record : all) {
            const int id = record.key->sliced(2).toInt();
            QCOMPARE(*record.value, "{\"id\": " + QByteArray::number(id) + ", \"amount\": 12.50}");
        }
        VERIFY_ON(at, at->said().contains(u"11 message(s) arrived in repaired."));

        // Another selection gets neither the repair, nor its preview, nor its result.
        at->page->open(placeOf({selection.topic, u"1 dead letter"_s, {{0, 0, 1}}, 1}));
        QVERIFY(at->named<QLineEdit>("Path") == nullptr && !at->action("apply")->isEnabled());
        VERIFY_ON(at, !at->said().contains(u"arrived,") && !at->said().contains(u"Preview of"));
        VERIFY_ON(at, at->getsPlan());
        QVERIFY(at->page->shownPlan()->change.as<replay::SendMessages>()->order.edits == nullptr);
    }

    void aMessageIsFollowedUntilItIsRead() {
        createTopic(u"orders"_s, 1);
        auto& here = *m_sites[u"here"_s];
        tests::FailedMessages failed(QByteArray::fromStdString(here.cluster.bootstrap()));
        QVERIFY(failed.topic("orders.DLT", 1));
        QVERIFY(failed.send("orders.DLT", "o-7", R"({"id": 7, "amount": -1, "card": "4111111111111111"})",
                            tests::FailedMessages::spring("orders", 0, 0, "java.lang.IllegalStateException")));
        for (const char* group : {"billing", "warehouse", "invoices"})
            QVERIFY(commit(group, "orders", 0, 0));
        QVERIFY(commit("elsewhere", "orders.DLT", 0, 0));
        here.rules->rules.append({u"orders"_s, u"value.card"_s, masking::Method::Hide}); // of the original topic
        here.masks->reload();
        QTRY_VERIFY(here.masks->current().appliesTo(u"orders"_s));

        auto at = open(placeOf({u"orders.DLT"_s, u"1 dead letter"_s, {{0, 0, 1}}, 1}));
        at->named<QLineEdit>("To topic")->setText(u"orders"_s);
        VERIFY_ON(at, at->getsPlan() && at->comesToSay(u"Failed in billing: amount must not be negative"_s));
        const QString value = at->named<QPlainTextEdit>("Value of the message")->toPlainText();
        QVERIFY2(value.contains(u"\"amount\": -1") && !value.contains(u"4111"), qPrintable(value));
        VERIFY_ON(at, at->said().contains(u"1 message will be sent to orders on here."));
        QCOMPARE(at->about(u"warehouse"_s), u"It will get this message."_s);
        QCOMPARE(at->about(u"elsewhere"_s), QString());
        keepPicture(*at, u"plan"_s);
        const QString id = at->page->shownPlan()->change.as<replay::SendMessages>()->order.id;

        VERIFY_ON(at, at->start() && at->ends());
        VERIFY_ON(at, at->said().contains(u"The message arrived in orders, partition 0, at offset 0."));
        VERIFY_ON(at, !at->said().contains(u"duplicated") && !at->action("apply")->isEnabled());
        auto* focused = qobject_cast<QPushButton*>(at->window.focusWidget());
        QVERIFY(focused != nullptr && focused->text() == u"Show the message");
        focused->click();
        QCOMPARE(at->context.wentInNewTab,
                 (Location{u"here"_s,
                           u"messages"_s,
                           u"orders"_s,
                           {{u"partition"_s, u"0"_s}, {u"offset"_s, u"0"_s}, {u"partitions"_s, u"all"_s}}}));
        const auto arrived = contentOf(u"orders"_s, 1);
        QVERIFY(arrived.size() == 1 && arrived[0].value->contains("4111"));
        QVERIFY(commit("billing", "orders", 0, 1));
        QTRY_COMPARE_WITH_TIMEOUT(at->about(u"billing"_s), u"Has read it."_s, kWaitMs);
        VERIFY_ON(at, at->about(u"warehouse"_s).startsWith(u"Has not read it yet."));
        QCOMPARE(at->about(u"elsewhere"_s), QString());
        keepPicture(*at, u"result"_s);
        const auto entry = m_audit->newest(u"here"_s, 1).result().value().first();
        QVERIFY(entry.kind == u"ReplayMessages" && entry.outcome == audit::Outcome::Done);
        QTRY_VERIFY_WITH_TIMEOUT(here.session->groups()->find(replay::groupOf(id)) == nullptr, kWaitMs);
    }

    /// The headers would make one batch of both messages larger than the topic allows.
    void aShortReplayKeepsItsBatchesWithinTheLimit() {
        tests::FailedMessages filler(QByteArray::fromStdString(m_sites[u"here"_s]->cluster.bootstrap()));
        QVERIFY(filler.topic("headed", 1));
        QVERIFY(filler.send("headed", "k", "v", tests::FailedMessages::Headers(200, {"h", ""}), 2));
        createTopic(u"narrow"_s, 1, u"here"_s, {{u"max.message.bytes"_s, u"1000"_s}});
        auto at = open(placeOf({u"headed"_s, u"2 selected messages"_s, {{0, 0, 2}}, 2}));
        at->named<QLineEdit>("To topic")->setText(u"narrow"_s);
        VERIFY_ON(at, at->start() && at->ends() && at->said().contains(u"2 message(s) arrived in narrow."));
        VERIFY_ON(at, !at->said().contains(u"was interrupted"));
        const auto all = contentOf(u"narrow"_s, 1);
        QCOMPARE(all.size(), 2);
        at->action("arrival")->trigger();
        QCOMPARE(at->context.wentInNewTab.view.value(u"offset"_s), QString::number(all.first().offset));
    }
};

SAMSA_TEST(CopyPageTest)
#include "copy_page_test.moc"
