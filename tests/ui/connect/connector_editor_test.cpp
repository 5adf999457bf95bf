// Creating and editing connectors on a stand-in worker: the form, the JSON, secrets and drafts.
#include "tests/support/fake_connect.h"
#include "tests/support/test_registry.h"
#include "tests/ui/connect/connect_window.h"
#include "ui/connect/connector_draft.h"

#include <QCheckBox>
#include <QJsonDocument>

using namespace Qt::StringLiterals;
using tests::ConnectWindow;
using tests::FakeConnect;

class ConnectorEditorTest : public QObject {
    Q_OBJECT
    tests::RefusingPort m_kafka;

    static FakeConnect::Config database() {
        return {{u"connector.class"_s, QLatin1String(FakeConnect::kDatabaseClass)},
                {u"database.hostname"_s, u"db"_s},
                {u"database.password"_s, u"planted-one"_s},
                {u"database.handshake"_s, u"planted-two"_s},
                {u"topic.prefix"_s, u"shop"_s}};
    }
    static qsizetype validations(const FakeConnect& worker) { return worker.requests().filter(u"/validate"_s).size(); }
    static QByteArray savedTab(ConnectWindow& window) {
        return QJsonDocument(window.main().currentTab()->toJson()).toJson();
    }

private slots:
    void initTestCase() { ui::theme::install(ui::theme::make(ui::theme::Scheme::Light)); }

    void aConnectorIsCreatedFromTheForm() {
        FakeConnect worker;
        const QTemporaryDir home;
        ConnectWindow window(home.path());
        window.connectTo(m_kafka.address(), {{u"main"_s, worker.url()}});
        STEP(window.run("connectors.new"));
        QVERIFY(!window.action("connectors.review")->isEnabled());
        STEP(window.choosePlugin(QLatin1String(FakeConnect::kDatabaseClass)));
        EVENTUALLY(window.line(u"database.hostname"_s));
        QCOMPARE(window.pill(), u"Not checked"_s); // Fields that the user has not reached are not red.

        const auto before = validations(worker);
        STEP(window.type(u"name"_s, u"shop-db"_s));
        STEP(window.type(u"database.hostname"_s, u"db"_s));
        window.main().page()->findChild<QCheckBox*>()->click(); // All settings
        STEP(window.type(u"database.handshake"_s, u"typed-secret"_s));
        QVERIFY(window.named<QComboBox>(u"snapshot.mode"_s)->count() > 1);
        QCOMPARE(window.line(u"database.handshake"_s)->echoMode(), QLineEdit::Password);
        QVERIFY(window.json()->text().contains(u"shop-db") && !window.json()->text().contains(u"typed-secret"));
        QVERIFY(savedTab(window).contains("shop-db") && !savedTab(window).contains("typed-secret"));

        STEP(window.run("connectors.review"));
        EVENTUALLY(window.main().focusWidget() == window.line(u"topic.prefix"_s));
        QCOMPARE(validations(worker), before + 1); // No keystroke has asked the worker.
        QVERIFY(!window.plan());
        QVERIFY(window.line(u"topic.prefix"_s)->accessibleDescription().contains(u"equired"));
        window.picture(u"form"_s);

        // An edit of the JSON reaches the form, and keeps the secret behind its mask.
        window.json()->setText(
            window.json()->text().replace(u'{', u"{\"topic.prefix\": \"shop\", \"database.usr\": \"a\","_s));
        QCOMPARE(window.line(u"topic.prefix"_s)->text(), u"shop"_s);
        STEP(window.run("connectors.check"));
        EVENTUALLY(window.shows(u"Did you mean database.user?"_s));
        STEP(window.type(u"database.usr"_s, {}));
        STEP(window.run("connectors.review"));
        EVENTUALLY(window.plan());
        QVERIFY(!window.shows(u"typed-secret"_s));
        STEP(window.approve());
        QCOMPARE(worker.config(u"shop-db"_s).value(u"database.handshake"_s), u"typed-secret"_s);
        QVERIFY(!worker.config(u"shop-db"_s).contains(u"database.usr"_s));
        EVENTUALLY(window.table() && window.table()->currentKey() == u"main/shop-db");
        QCOMPARE(window.main().page()->workInProgress(), QString());
    }

    void anEditKeepsSecretsAndWhatOthersChanged() {
        FakeConnect worker;
        worker.addConnector(u"shop-db"_s, database());
        const QTemporaryDir home;
        ConnectWindow window(home.path());
        window.connectTo(m_kafka.address(), {{u"main"_s, worker.url()}});
        STEP(window.run("connectors.edit"));
        EVENTUALLY(window.pill() == u"No errors");
        QVERIFY(!window.json()->text().contains(u"planted"));
        QCOMPARE(window.line(u"database.password"_s)->placeholderText(), u"Unchanged"_s);
        STEP(window.type(u"database.password"_s, u"second thoughts"_s));
        STEP(window.type(u"database.password"_s, {}));
        QCOMPARE(window.main().page()->workInProgress(), QString());
        STEP(window.type(u"database.hostname"_s, u"replica"_s));

        auto expected = worker.config(u"shop-db"_s);
        expected.insert(u"topic.prefix"_s, u"changed-elsewhere"_s);
        worker.addConnector(u"shop-db"_s, expected);
        STEP(window.run("connectors.review"));
        STEP(window.approve());
        expected.insert(u"database.hostname"_s, u"replica"_s);
        QCOMPARE(worker.config(u"shop-db"_s), expected);
        QVERIFY(!worker.received().contains("********"));
    }

    void aDraftSurvivesEverythingButDiscarding() {
        FakeConnect worker;
        worker.addConnector(u"shop-db"_s, database());
        const QTemporaryDir home;
        {
            ConnectWindow window(home.path());
            window.connectTo(m_kafka.address(), {{u"main"_s, worker.url()}});
            STEP(window.run("connectors.edit"));
            EVENTUALLY(window.pill() == u"No errors");
            STEP(window.type(u"database.hostname"_s, u"replica"_s));
            STEP(window.type(u"database.password"_s, u"typed-secret"_s));

            STEP(window.run("connectors.review"));
            EVENTUALLY(window.plan());
            STEP(window.click(u"Cancel"_s));
            worker.setTrouble(FakeConnect::Trouble::Unreachable);
            STEP(window.run("connectors.review"));
            EVENTUALLY(window.shows(u"could not be checked"_s));
            worker.setTrouble(FakeConnect::Trouble::None);

            const QString valid = window.json()->text();
            window.json()->setText(valid.chopped(3));
            QVERIFY(!window.action("connectors.review")->isEnabled() &&
                    !window.line(u"database.hostname"_s)->isEnabled());
            window.json()->setText(valid);

            auto* tab = window.main().currentTab();
            window.main().go({window.key, u"topics"_s, {}, {}});
            QVERIFY(window.main().currentTab() != tab);
            window.main().showTab(tab);
            QCOMPARE(window.line(u"database.password"_s)->text(), u"typed-secret"_s);
            QVERIFY(window.main().close());
        }
        ConnectWindow window(home.path());
        window.window->start({});
        window.main().showTab(window.main().tabs().first());
        EVENTUALLY(window.line(u"database.hostname"_s));
        QCOMPARE(window.line(u"database.hostname"_s)->text(), u"replica"_s);
        QVERIFY(window.shows(u"Enter this value again"_s));
        STEP(window.run("connectors.cancel"));
        STEP(window.click(u"Discard"_s));
        EVENTUALLY(window.rows() == 1);
        QVERIFY(!savedTab(window).contains("replica"));
    }

    void aFailedSinkGetsADeadLetterQueue() {
        FakeConnect worker;
        worker.addSink(u"my search"_s, u"orders"_s);
        worker.failTask(u"my search"_s, 0, FakeConnect::jsonTrace());
        const QTemporaryDir home;
        ConnectWindow window(home.path());
        window.connectTo(m_kafka.address(), {{u"main"_s, worker.url()}});
        STEP(window.click(u"Set a dead letter queue…"_s));
        STEP(window.run("connectors.review"));
        STEP(window.approve());
        QCOMPARE(worker.config(u"my search"_s).value(u"errors.tolerance"_s), u"all"_s);
        STEP(window.click(u"Dead letters"_s));
        QCOMPARE(window.main().place().kind + u' ' + window.main().place().name, u"deadletters my-search.dlq"_s);
    }

    void aDraftSavesNothingThatMayBeSecret() {
        const QString url = u"jdbc:postgresql://db/shop?user=a&password=typed-secret"_s;
        ui::connect::ConnectorDraft draft{u"main"_s};
        draft.setShownConfig({{u"name"_s, u"a"_s}, {u"handshake"_s, u"typed-secret"_s}, {u"connection.url"_s, url}});
        const auto saved = [&draft] { return QJsonDocument::fromVariant(draft.toSaved()).toJson(); };
        QVERIFY(!saved().contains("typed-secret")); // No validation has said yet what "handshake" is.
        draft.learn({{}, {{.name = u"handshake"_s, .secret = true}, {.name = u"connection.url"_s}}, {}});
        QVERIFY(!saved().contains("typed-secret"));
        QCOMPARE(ui::connect::ConnectorDraft::fromSaved(draft.toSaved()).withheld,
                 (QStringList{u"connection.url"_s, u"handshake"_s}));

        auto shown = draft.shownConfig();
        shown[u"connection.url"_s].replace(u"user=a"_s, u"user=b"_s);
        draft.setShownConfig(shown);
        QCOMPARE(draft.config.value(u"connection.url"_s), QString(url).replace(u"user=a"_s, u"user=b"_s));
        QCOMPARE(draft.config.value(u"handshake"_s), u"typed-secret"_s);
    }
};

SAMSA_TEST(ConnectorEditorTest)
#include "connector_editor_test.moc"
