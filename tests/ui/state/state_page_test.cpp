// The page "State as code" and the operator's part of a plan, in the real window and on a local cluster.
#include "models/kubernetes/settings.h"
#include "models/topics/alter_config.h"
#include "tests/support/cluster_home.h"
#include "tests/support/command.h"
#include "tests/support/fake_kubectl.h"
#include "tests/support/test_registry.h"
#include "tests/ui/connect/connect_window.h"
#include "ui/changes/change_flow.h"
#include "ui/shell/tab.h"
#include "ui/state/local_copy.h"
#include "ui/state/wording.h"

#include <QCheckBox>
#include <QClipboard>
#include <QDropEvent>
#include <QFileDialog>
#include <QMimeData>

using namespace Qt::StringLiterals;

class StatePageTest : public QObject {
    Q_OBJECT
    tests::ClusterHome m_home;
    std::unique_ptr<tests::ConnectWindow> m_window;
    QString m_servers;

    static tests::Outcome samsa(const QString& line) { return tests::samsa(line.split(u' ')); }
    [[nodiscard]] QString path() const { return m_home.path() + u"/state.yaml"_s; }
    void writeFile(const QByteArray& content) {
        QFile file(path());
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(content);
    }
    QString editorText(const QString& name) {
        const auto* editor = m_window->named<ui::widgets::CodeEditor>(name);
        return editor != nullptr ? editor->text() : QString();
    }
    QString preview() { return editorText(u"Preview of the export"_s); }
    QString savedText() {
        QFile file(path());
        return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
    }
    void answerFileDialog() {
        QFile::remove(path());
        auto* dialog = m_window->main().findChild<QFileDialog*>();
        QVERIFY(dialog);
        emit dialog->fileSelected(path());
        delete dialog;
    }

private slots:
    void initTestCase() {
        ui::theme::install(ui::theme::make(ui::theme::Scheme::Light));
        qputenv("SAMSA_BROKER", SAMSA_BROKER_PATH);
        const auto port = tests::ClusterHome::freePorts();
        m_servers = u"localhost:%1"_s.arg(port);
        QCOMPARE(samsa(u"cluster up dev --brokers 1 --port %1"_s.arg(port)).code, 0);
        QCOMPARE(samsa(u"topic create orders --partitions 2 --set retention.ms=1000000 -c dev --yes"_s).code, 0);
        QCOMPARE(samsa(u"topic create Old_Logs --partitions 1 -c dev --yes"_s).code, 0);
        m_window = std::make_unique<tests::ConnectWindow>(m_home.path());
        m_window->main().resize(1024, 640);
        EVENTUALLY(m_window->services->session(u"local:dev"_s));
    }
    void cleanupTestCase() { m_window.reset(); }
    void init() { m_window->main().go({u"local:dev"_s, u"state"_s, {}, {}}); }

    void theExportFollowsTheChoices() {
        auto& window = *m_window;
        EVENTUALLY(preview().contains(u"Old_Logs"));
        QVERIFY(window.shows(u"2 topic"_s) && window.shows(u"Old_Logs, orders"_s));
        window.picture(u"state-export"_s);
        window.named<QComboBox>(u"Format"_s)->setCurrentIndex(1);
        QVERIFY(!window.action("state.save")->isEnabled());
        EVENTUALLY(preview().contains(u"topicName: Old_Logs"));
        STEP(window.type(u"Prefixes"_s, u"ord"_s));
        STEP(window.type(u"Namespace"_s, u"Not valid"_s));
        EVENTUALLY(window.shows(u"is not a name in Kubernetes"_s));
        STEP(window.type(u"Namespace"_s, u"apps"_s));
        EVENTUALLY(preview().contains(u"namespace: apps") && !preview().contains(u"Old_Logs"));
        window.picture(u"state-strimzi"_s);
        QCOMPARE(window.main().page()->location().toText(), u"samsa:local%3Adev/state?format=strimzi&prefixes=ord"_s);
        STEP(window.run("state.copy"));
        QCOMPARE(QApplication::clipboard()->text(), preview());
        STEP(window.run("state.save"));
        STEP(answerFileDialog());
        EVENTUALLY(savedText() == preview());
    }

    void aDroppedFileIsComparedAndAppliedWithoutPruning() {
        auto& window = *m_window;
        STEP(writeFile("topics:\n  orders:\n    partitons: 2\n"));
        QMimeData data;
        data.setUrls({QUrl::fromLocalFile(path())});
        QDragEnterEvent enter({9, 9}, Qt::CopyAction, &data, {}, {});
        QDropEvent drop({9, 9}, Qt::CopyAction, &data, {}, {});
        QApplication::sendEvent(window.main().page(), &enter);
        QApplication::sendEvent(window.main().page(), &drop);
        EVENTUALLY(window.cell(0, 0, u"Mistakes in the file"_s).startsWith(u"line 3"));
        QVERIFY(!window.action("state.apply")->isEnabled());
        window.picture(u"state-mistakes"_s);

        STEP(writeFile("topics:\n  orders: {config: {retention.ms: 7d}}\n  refunds: {partitions: 1}\n"));
        STEP(window.run("state.reload"));
        EVENTUALLY(window.rows(u"Drift"_s) == 3);
        QVERIFY(window.shows(u"dev differs from state.yaml in 3 place"_s));
        window.picture(u"state-drift"_s);
        STEP(window.run("state.apply"));
        STEP(window.approve());
        EVENTUALLY(window.rows(u"Drift"_s) == 1 &&
                   window.cell(0, 1, u"Drift"_s).startsWith(u"Topic Old_Logs: only in the cluster"));
        QVERIFY(!window.action("state.apply")->isEnabled());

        for (auto* box : window.main().page()->findChildren<QCheckBox*>())
            if (box->text().startsWith(u"Delete"))
                box->click();
        STEP(window.run("state.apply"));
        STEP(window.approve());
        EVENTUALLY(window.shows(u"The cluster matches the file."_s));
    }

    void aLocalClusterGetsTheState() {
        auto& window = *m_window;
        STEP(window.run("state.local"));
        EVENTUALLY(window.readyButton(u"Start cluster"_s));
        window.picture(u"state-local"_s);
        STEP(window.click(u"Start cluster"_s));
        EVENTUALLY(window.shows(u"dev-local now has the state of dev"_s));
        QVERIFY(!window.shows(u"single replica"_s));
        window.picture(u"state-copied"_s);
        QCOMPARE(window.main().place().cluster, u"local:dev-local"_s);
        QCOMPARE(samsa(u"state export --kind topics -c dev-local"_s).out,
                 samsa(u"state export --kind topics -c dev"_s).out);
    }

    void aSafeChangeThatAnOperatorRevertsShowsItsPlan() {
        namespace kubernetes = models::kubernetes;
        auto& window = *m_window;
        tests::FakeKubectl kubectl;
        kubectl.add(kubernetes::kKafkaResource,
                    "{'metadata':{'name':'main'},'spec':{'entityOperator':{'topicOperator':{}}}}");
        kubectl.add(kubernetes::kKafkaTopicResource,
                    "{'apiVersion':'kafka.strimzi.io/v1','kind':'KafkaTopic','spec':{'partitions':2},"
                    "'metadata':{'name':'orders','labels':{'strimzi.io/cluster':'main'}}}");
        models::connections::ConnectionProfile profile;
        profile.name = u"staging"_s;
        profile.config.bootstrapServers = m_servers;
        profile.config.properties = {{kubernetes::kContextSetting, tests::FakeKubectl::kContext},
                                     {kubernetes::kNamespaceSetting, u"kafka"_s},
                                     {kubernetes::kClusterSetting, u"main"_s}};
        const QString key = window.services->connections->save(profile);
        window.services->connectTo(key);
        auto* changes = window.services->changes(key);
        EVENTUALLY(!changes->refusal());
        ui::changes::ChangeFlow flow(changes, window.main(), &window.main());
        flow.start(models::topics::AlterConfig{{{}, u"orders"_s}, {{{}, u"index.interval.bytes"_s, u"8192"_s}}}, false);
        EVENTUALLY(window.plan());
        QVERIFY(window.shows(u"Topic Operator will revert the settings of orders"_s));
        window.picture(u"state-guard"_s);
        STEP(window.click(u"Copy command"_s));
        QCOMPARE(QApplication::clipboard()->text(), editorText(u"The kubectl command"_s) + u'\n');
        STEP(window.click(u"Save YAML\u2026"_s));
        STEP(answerFileDialog());
        EVENTUALLY(savedText().startsWith(u"apiVersion:") && savedText().endsWith(u"index.interval.bytes: \"8192\"\n"));
        window.plan()->dismiss();
    }

    void rowsOfTwoClustersAreFilteredAndPromotedBothWays() {
        auto& window = *m_window;
        const QString rows = u"Differences"_s;
        const QString longName = u"test-"_s + QString(200, u'x');
        QCOMPARE(samsa(u"cluster up next --brokers 1 --port %1"_s.arg(tests::ClusterHome::freePorts())).code, 0);
        for (const auto& name : {u"test-a"_s, longName, u"latest-a"_s})
            QCOMPARE(samsa(u"topic create %1 --partitions 2 --set retention.ms=9d -c next --yes"_s.arg(name)).code, 0);
        QCOMPARE(samsa(u"topic create Only_Here --partitions 1 -c dev --yes"_s).code, 0);
        EVENTUALLY(window.services->session(u"local:next"_s));
        window.main().go({u"local:dev"_s, u"compare"_s, {}, {{u"source"_s, u"next"_s}, {u"filter"_s, u"test-*"_s}}});
        EVENTUALLY(window.rows(rows) == 2);
        QCOMPARE(window.cell(0, 1, rows), u"test-a"_s);
        QVERIFY(window.cell(0, 2, rows).endsWith(u"retention.ms: 9 days"));
        QCOMPARE(window.cell(0, 3, rows), u"missing"_s);
        EVENTUALLY(window.table(rows)->rowHeight(1) > window.table(rows)->rowHeight(0)); // The long name wraps.
        const auto promoteFirstRow = [&] {
            auto* table = window.table(rows);
            QTest::mouseClick(table->viewport(), Qt::LeftButton, {},
                              table->visualRect(table->model()->index(0, 4)).center());
            STEP(window.click(u"Show the plan"_s));
            STEP(window.approve());
        };
        STEP(promoteFirstRow());
        EVENTUALLY(window.rows(rows) == 1 && window.cell(0, 1, rows) == longName);
        QCOMPARE(samsa(u"topic describe test-a -c dev"_s).code, 0);

        window.main().go({u"local:dev"_s, u"compare"_s, {}, {{u"source"_s, u"next"_s}, {u"filter"_s, u"only_*"_s}}});
        EVENTUALLY(window.rows(rows) == 1 && window.cell(0, 1, rows) == u"Only_Here");
        QCOMPARE(window.cell(0, 4, rows), u"Promote to next…"_s);
        const auto* tab = window.main().currentTab();
        STEP(promoteFirstRow());
        QCOMPARE(tab->location().cluster, u"local:dev"_s);
        QCOMPARE(window.main().place().cluster, u"local:next"_s);
        QCOMPARE(samsa(u"topic describe Only_Here -c next"_s).code, 0);
    }

    void whatCouldNotBeReadIsNeitherEmptyNorAMatch() {
        using models::state::Kind;
        using ui::state::Wording;
        models::state::ClusterState state;
        state.gaps = {{Kind::Acls, u"The ACLs cannot be read."_s}};
        const auto exported = Wording::ofExport(u"prod"_s, state, {});
        QCOMPARE(exported.summary.headline, u"Only a part of prod can be exported"_s);
        QCOMPARE(exported.kinds[Kind::Acls], u"could not be read"_s);
        models::state::Drift drift;
        QCOMPARE(Wording::ofDrift(u"prod"_s, u"a.yaml"_s, drift, {}).summary.headline, u"prod matches a.yaml"_s);
        drift.gaps = state.gaps;
        const auto compared = Wording::ofDrift(u"prod"_s, u"a.yaml"_s, drift, {}).summary;
        QVERIFY(!compared.headline.contains(u"matches") && compared.state == models::CellState::Warning);
    }

    void aServiceThatIsNotConnectedIsNotEmpty() {
        using models::state::Kind;
        models::state::ClusterState state;
        state.schemas.emplace();
        const auto kinds = ui::state::Wording::ofExport(u"prod"_s, state, {}).kinds;
        QCOMPARE(kinds[Kind::Schemas], u"none"_s);
        QCOMPARE(kinds[Kind::Connectors], u"no Connect cluster is connected"_s);
    }

    void theProposalFitsTheState() {
        models::state::ClusterState state;
        state.topics = {{{"a", {1, 5}}}};
        auto options = ui::state::localClusterFor(state, "prod");
        QCOMPARE(options.brokers, 3);
        QVERIFY(!options.secure && options.registry == false);
        state.acls.emplace().append(models::client::AclRule());
        state.schemas.emplace();
        options = ui::state::localClusterFor(state, "prod");
        QVERIFY(options.secure && options.registry == true);
    }
};

SAMSA_TEST(StatePageTest)
#include "state_page_test.moc"
