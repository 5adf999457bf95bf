// Connections as a user makes them: the dialog, the vault, production clusters locked and unlocked.
#include "models/changes/change_service.h"
#include "models/connections/stored_connections.h"
#include "models/store/state_paths.h"
#include "models/topics/delete_topic.h"
#include "tests/support/session_filler.h"
#include "tests/support/test_registry.h"
#include "tests/support/wire_broker.h"
#include "tests/ui/connections/desk.h"
#include "ui/connections/connection_dialog.h"
#include "ui/connections/connection_fields.h"
#include "ui/connections/paste_box.h"
#include "ui/connections/test_panel.h"
#include "ui/widgets/plan_dialog.h"

#include <QApplication>
#include <QCheckBox>
#include <QClipboard>
#include <QComboBox>
#include <QDropEvent>
#include <QLabel>
#include <QMimeData>

using namespace models;
using namespace Qt::StringLiterals;
using tests::Desk;

namespace {

bool shows(QWidget* in, const QString& text) {
    for (auto* label : in->findChildren<QLabel*>())
        if (label->isVisible() && label->text().contains(text))
            return true;
    return false;
}

} // namespace

class ConnectionsWindowTest : public QObject {
    Q_OBJECT
    std::unique_ptr<QTemporaryDir> m_home;

    QString saveProduction(Desk& desk) {
        connections::ConnectionProfile profile;
        profile.name = u"payments"_qs;
        profile.production = true;
        profile.config.bootstrapServers = u"127.0.0.1:1"_qs;
        return desk.services->connections->save(profile);
    }

private slots:
    void initTestCase() { ui::theme::install(ui::theme::make(ui::theme::Scheme::Light)); }
    void init() { m_home = std::make_unique<QTemporaryDir>(); }

    // ---- production -------------------------------------------------------------------------------------------------------------
    void aProductionClusterIsLockedUntilItsNameIsTyped() {
        Desk desk(m_home->path());
        const QString key = saveProduction(desk);
        auto* session = desk.services->session(key);
        QVERIFY(session::SessionFiller::giveHandle(*session));
        session::SessionFiller::setState(*session, session::SessionState::Connected);
        session::SessionFiller::show(*session, {}, {}, {}, 1);
        desk.main().go({key, u"topics"_qs, {}, {}});
        auto* create = desk.action("topics.create");
        QVERIFY(create && create->isEnabled()); // Its plan can be previewed.
        QVERIFY(shows(&desk.main(), u"Nothing on payments can be changed"_qs));
        QVERIFY(shows(&desk.main(), u"Production, locked."_qs));
        QVERIFY(!desk.action("cluster.lock")->isEnabled());

        // The models refuse it, whatever a page does.
        auto* changes = desk.services->changes(key);
        models::operations::Plan plan;
        plan.change = models::topics::DeleteTopic{u"orders"_qs};
        plan.title = u"Delete topic orders"_qs;
        std::optional<Result<changes::Applied>> outcome;
        changes->apply(plan, this, [&](const Result<changes::Applied>& applied) { outcome = applied; });
        QTRY_VERIFY(outcome.has_value());
        QVERIFY(!outcome->has_value() && outcome->error().code == ErrorCode::ReadOnly);

        desk.action("cluster.unlock")->trigger();
        auto* dialog = desk.dialog();
        QVERIFY(dialog);
        auto* unlock = Desk::button(dialog, u"Unlock"_qs);
        auto* name = dialog->findChild<QLineEdit*>();
        QVERIFY(unlock && name && !unlock->isEnabled());
        QTest::keyClicks(name, u"payment"_qs);
        QVERIFY(!unlock->isEnabled());
        QTest::keyClicks(name, u"s"_qs);
        QVERIFY(unlock->isEnabled());
        QTest::keyClick(name, Qt::Key_Return);
        QTRY_VERIFY(!session->isReadOnly());
        QVERIFY(session->unlockedUntilMs() > QDateTime::currentMSecsSinceEpoch() + 4 * 60'000);
        QVERIFY(shows(&desk.main(), u"is unlocked until"_qs));
        QVERIFY(!changes->locked().has_value());
        QTRY_VERIFY(std::ranges::any_of(desk.services->audit->newest(key, 5).result().value(), [](const auto& entry) {
            return (entry.after + entry.detail + entry.target).contains(u"for 5 minutes"_qs);
        }));
        QVERIFY(!desk.action("cluster.unlock")->isEnabled());

        desk.action("cluster.lock")->trigger();
        QVERIFY(session->isReadOnly());
        QVERIFY(shows(&desk.main(), u"Nothing on payments can be changed"_qs));
        QVERIFY(changes->locked()->code == ErrorCode::ReadOnly);
    }

    void aSecondConnectionToProductionIsProduction_data() {
        QTest::addColumn<QString>("servers");
        QTest::addColumn<QString>("clusterId");
        QTest::newRow("by its ID") << u"127.0.0.1:2"_qs << u"abc"_qs;
        QTest::newRow("by its address") << u"localhost:1"_qs << QString();
    }
    void aSecondConnectionToProductionIsProduction() {
        QFETCH(QString, servers);
        QFETCH(QString, clusterId);
        Desk desk(m_home->path());
        desk.services->connections->noteCluster(saveProduction(desk), u"abc"_qs);
        connections::ConnectionProfile second;
        second.name = u"second"_qs;
        second.config.bootstrapServers = servers;
        second.clusterId = clusterId;
        second.id = desk.services->connections->save(second);
        auto* changes = desk.services->changes(second.id);
        QVERIFY(changes->locked()); // It is never open while Samsa finds out.
        QTRY_VERIFY_WITH_TIMEOUT(changes->target().info().production, 30'000);
        desk.main().go({second.id, u"topics"_qs, {}, {}});
        QVERIFY(shows(&desk.main(), u"Nothing on second can be changed"_qs));
        QVERIFY(shows(&desk.main(), u"Production, locked."_qs));
        desk.services->reconnect(second.id, second); // Editing it does not lift the lock.
        QVERIFY(changes->locked() && changes->target().info().production);
    }

    void givingUpALockNeedsTheNameAndIsRecorded_data() {
        QTest::addColumn<QString>("kind");
        QTest::newRow("removed") << u"RemoveConnection"_qs;
        QTest::newRow("unmarked") << u"EditConnection"_qs;
        QTest::newRow("moved") << u"EditConnection"_qs;
    }
    void givingUpALockNeedsTheNameAndIsRecorded() {
        QFETCH(QString, kind);
        Desk desk(m_home->path());
        const QString key = saveProduction(desk);
        desk.main().go({key, u"topics"_qs, {}, {}});
        desk.action("connection.edit")->trigger();
        auto* form = qobject_cast<ui::connections::ConnectionDialog*>(desk.dialog());
        QVERIFY(form);
        const bool removes = kind == u"RemoveConnection";
        const bool isMoved = QByteArrayView(QTest::currentDataTag()) == "moved";
        if (removes) {
            Desk::button(form, u"Remove…"_qs)->click();
        } else {
            auto unmarked = *desk.services->connections->find(key);
            if (isMoved)
                unmarked.config.bootstrapServers = u"127.0.0.1:2"_qs;
            else
                unmarked.production = false;
            emit form->saved(unmarked, false);
        }
        QTRY_VERIFY_WITH_TIMEOUT(qobject_cast<ui::widgets::PlanDialog*>(desk.dialog()), 30'000);
        QVERIFY(desk.services->connections->find(key)->production && desk.services->session(key)->isReadOnly());
        auto* confirm = Desk::button(desk.dialog(), removes ? u"Remove"_qs : u"Save connection"_qs);
        QVERIFY(confirm && !confirm->isEnabled());
        QTest::keyClicks(desk.dialog()->findChild<QLineEdit*>(), u"payments"_qs);
        confirm->click();
        if (removes)
            QTRY_COMPARE_WITH_TIMEOUT(desk.main().place().kind, u"welcome"_qs, 30'000);
        else if (isMoved)
            QTRY_VERIFY_WITH_TIMEOUT(desk.services->session(key)->config().client.bootstrapServers.endsWith(u":2"),
                                     30'000);
        else
            QTRY_VERIFY_WITH_TIMEOUT(!desk.services->session(key)->isProtected(), 30'000);
        QCOMPARE(desk.services->audit->newest({}, 1).result().value().value(0).kind, kind);
    }

    void theWindowFollowsWhatACommandSaves() {
        Desk desk(m_home->path());
        const auto database = store::Database::open(store::databasePath()).value();
        connections::ConnectionProfile profile;
        profile.id = u"c-commands"_qs;
        profile.name = u"added"_qs;
        profile.config.bootstrapServers = u"127.0.0.1:1"_qs;
        QVERIFY(connections::storeProfile(*database, profile).result());
        QTRY_VERIFY_WITH_TIMEOUT(desk.services->session(profile.id), 30'000);
        desk.main().go({profile.id, u"topics"_qs, {}, {}});
        QVERIFY(connections::storeAccess(*database, profile.id, connections::Access::Production).result());
        QTRY_VERIFY_WITH_TIMEOUT(shows(&desk.main(), u"Nothing on added can be changed"_qs), 30'000);
        QVERIFY(shows(&desk.main(), u"Production, locked."_qs));
        QVERIFY(connections::deleteProfile(*database, profile.id).result());
        QTRY_COMPARE_WITH_TIMEOUT(desk.main().place().kind, u"welcome"_qs, 30'000);
        QVERIFY(!desk.services->session(profile.id));
    }

    void itLocksItselfAgain() {
        session::ClusterSession session([] {
            session::SessionConfig config;
            config.production = config.readOnly = true;
            return config;
        }());
        QSignalSpy changed(&session, &session::ClusterSession::readOnlyChanged);
        session.unlockFor(std::chrono::milliseconds(1));
        QTRY_VERIFY(changed.size() == 2 && changed[1][0].toBool());
        QVERIFY(session.isReadOnly());
        QCOMPARE(session.unlockedUntilMs(), 0);
        session.unlockFor(std::chrono::hours(1));
        QVERIFY(!session.isReadOnly() && session.isProtected());
    }

    // ---- the dialog -------------------------------------------------------------------------------------------------------------
    void whatIsPastedFillsTheForm() {
        Desk desk(m_home->path());
        desk.action("file.addConnection")->trigger();
        auto* dialog = qobject_cast<ui::connections::ConnectionDialog*>(desk.dialog());
        QVERIFY(dialog);
        QGuiApplication::clipboard()->setText(u"bootstrap.servers=kafka.example.org:9093\nsecurity.protocol=SASL_SSL\nsasl.mechanism=SCRAM-SHA-512\nsasl.username=alice\nsasl.password=planted\nclient.rack=eu-1"_qs);
        Desk::field(dialog, u"Servers"_qs)->setFocus();
        QTest::keySequence(Desk::field(dialog, u"Servers"_qs), QKeySequence::Paste);
        QCOMPARE(Desk::field(dialog, u"Servers"_qs)->text(), u"kafka.example.org:9093"_qs);
        QCOMPARE(Desk::field(dialog, u"User"_qs)->text(), u"alice"_qs);
        auto* password = Desk::field(dialog, u"Password"_qs);
        QCOMPARE(password->text(), u"planted"_qs);
        QVERIFY(password->echoMode() == QLineEdit::Password);
        QVERIFY(Desk::field(dialog, u"Trusted CA"_qs));
        QVERIFY(!Desk::field(dialog, u"Client ID"_qs));
        auto* name = Desk::field(dialog, u"Name"_qs);
        QCOMPARE(name->text(), u"kafka.example.org"_qs); // to go on with
        auto* connect = Desk::button(dialog, u"Connect"_qs);
        QVERIFY(connect->isEnabled());
        name->selectAll();
        QTest::keyClick(name, Qt::Key_Delete);
        QVERIFY(shows(dialog, u"Enter a name."_qs));
        QVERIFY(!connect->isEnabled());
        QTest::keyClicks(name, u"analytics"_qs);
        QVERIFY(connect->isEnabled());
        QTest::keySequence(Desk::field(dialog, u"Servers"_qs), QKeySequence::Paste);
        QCOMPARE(name->text(), u"analytics"_qs);
    }

    void theFirstScreenTestsWhatWasPastedAndOffersTls() {
        tests::WireBroker broker;
        broker.useTls("localhost");
        broker.start();
        Desk desk(m_home->path());
        QWidget* page = desk.main().page();
        auto* box = page->findChild<ui::connections::PasteBox*>();
        box->setPlainText(u"bootstrap.servers=%1\nsecurity.protocol=SASL_PLAINTEXT\nsasl.mechanism=SCRAM-SHA-512\n"
                          "sasl.username=alice\nsasl.password=planted"_s.arg(QString::fromStdString(broker.address())));
        page->findChild<QCheckBox*>()->click();
        Desk::button(page, u"Connect…"_s)->click();
        auto* dialog = qobject_cast<ui::connections::ConnectionDialog*>(desk.dialog());
        QVERIFY(dialog && dialog->fields()->profile().production);
        for (const auto* text : desk.main().findChildren<QPlainTextEdit*>())
            QVERIFY(!text->toPlainText().contains(u"planted"));

        const auto offer = [dialog](const QString& text) -> QPushButton* {
            for (auto* button : dialog->findChildren<QPushButton*>())
                if (button->isVisible() && button->text() == text)
                    return button;
            return nullptr;
        };
        QTRY_VERIFY_WITH_TIMEOUT(offer(u"Turn on TLS"_s), 30'000);
        offer(u"Turn on TLS"_s)->click();
        QCOMPARE(dialog->fields()->profile().config.properties.value(u"security.protocol"_s), u"SASL_SSL"_s);
        QTRY_VERIFY_WITH_TIMEOUT(offer(u"Show certificate"_s), 30'000); // The test ran again, and got further.
        QVERIFY(!offer(u"Turn on TLS"_s));
    }

    void theBoxTakesATypedAddressAndADroppedFile() {
        Desk desk(m_home->path());
        QVERIFY(QTest::qWaitForWindowActive(&desk.main()));
        desk.action("file.addConnection")->trigger();
        auto* dialog = desk.dialog();
        auto* box = dialog->findChild<ui::connections::PasteBox*>();
        QCOMPARE(dialog->focusWidget(), box);
        QTest::keyClicks(box, u"kafka.example.org:9092"_s);
        QCOMPARE(Desk::field(dialog, u"Servers"_s)->text(), u"kafka.example.org:9092"_s);
        QCOMPARE(Desk::field(dialog, u"Name"_s)->text(), u"kafka.example.org"_s);
        QVERIFY(!Desk::field(dialog, u"Schema registry"_s));

        const auto dropFile = [box](const QString& path) {
            QMimeData data;
            data.setUrls({QUrl::fromLocalFile(path)});
            QDragEnterEvent enter({5, 5}, Qt::MoveAction | Qt::CopyAction, &data, Qt::LeftButton, Qt::ShiftModifier);
            QApplication::sendEvent(box->viewport(), &enter);
            QDropEvent drop({5, 5}, Qt::MoveAction | Qt::CopyAction, &data, Qt::LeftButton, Qt::ShiftModifier);
            QApplication::sendEvent(box->viewport(), &drop);
            return drop.dropAction();
        };
        dropFile(m_home->path());
        QTRY_VERIFY(shows(dialog, u"cannot be read as a file of client settings"_s));
        QFile file(m_home->filePath(u"client.properties"_s));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write("bootstrap.servers=other.example.org:9092\nschema.registry.url=https://schemas.example.org\n");
        file.close();
        QCOMPARE(dropFile(file.fileName()), Qt::CopyAction);
        QTRY_COMPARE(Desk::field(dialog, u"Servers"_s)->text(), u"other.example.org:9092"_s);

        // A service that has an address is shown, and the others are one click away.
        QVERIFY(Desk::field(dialog, u"Schema registry"_s) && !Desk::field(dialog, u"ksqlDB"_s));
        Desk::button(dialog, u"Add a schema registry or other service"_s)->click();
        QVERIFY(Desk::field(dialog, u"ksqlDB"_s) && Desk::field(dialog, u"Kafka Connect"_s));
    }

    void settingsPastedIntoTheNameFillTheForm() {
        Desk desk(m_home->path());
        desk.action("file.addConnection")->trigger();
        auto* name = Desk::field(desk.dialog(), u"Name"_qs);
        QTest::keyClicks(name, u"prod"_qs);
        QGuiApplication::clipboard()->setText(
            u"bootstrap.servers=kafka.example.org:9093\r\nsasl.password=planted\r\n"_qs);
        name->paste();
        QCOMPARE(name->text(), u"prod"_qs);
        QCOMPARE(Desk::field(desk.dialog(), u"Servers"_qs)->text(), u"kafka.example.org:9093"_qs);
    }

    void aPastedCertificateIsNotShown() {
        Desk desk(m_home->path());
        desk.action("file.addConnection")->trigger();
        auto* dialog = desk.dialog();
        QGuiApplication::clipboard()->setText(u"kafka.example.org:9093"_qs);
        QTest::keyClicks(Desk::field(dialog, u"Name"_qs), u"analytics"_qs);
        QTest::keyClicks(Desk::field(dialog, u"Servers"_qs), u"kafka.example.org:9093"_qs);
        for (auto* box : dialog->findChildren<QComboBox*>())
            if (box->accessibleName() == u"Security"_qs)
                box->setCurrentIndex(1);
        auto* authority = Desk::field(dialog, u"Trusted CA"_qs);
        QVERIFY(authority);
        authority->setFocus();
        QGuiApplication::clipboard()->setText(u"-----BEGIN CERTIFICATE-----\nMII\n-----END CERTIFICATE-----\n-----BEGIN CERTIFICATE-----\nMII\n-----END CERTIFICATE-----\n"_qs);
        QTest::keySequence(authority, QKeySequence::Paste);
        QVERIFY2(authority->isReadOnly() && !authority->text().contains(u"BEGIN"_qs), qPrintable(authority->text()));
        QTest::mouseClick(Desk::button(dialog, u"Save"_qs), Qt::LeftButton);
        QTRY_VERIFY_WITH_TIMEOUT(!desk.services->connections->profiles().isEmpty(), 30'000);
        const auto& profile = desk.services->connections->profiles().first();
        QCOMPARE(profile.config.properties.value(u"ssl.ca.pem"_qs).count(u"BEGIN CERTIFICATE"_qs), 2);
    }

    void theTestNamesTheStep() {
        tests::WireBroker broker;
        broker.plainUsers = {{"alice", "right"}};
        broker.start();
        Desk desk(m_home->path());
        connections::ConnectionProfile profile;
        profile.name = u"analytics"_qs;
        profile.config.bootstrapServers = QString::fromStdString(broker.address());
        profile.config.set(u"security.protocol"_qs, u"SASL_PLAINTEXT"_qs);
        profile.config.set(u"sasl.mechanisms"_qs, u"PLAIN"_qs);
        profile.config.set(u"sasl.username"_qs, u"alice"_qs);
        profile.config.set(u"sasl.password"_qs, u"wrong"_qs);
        ui::connections::ConnectionDialog dialog(profile, desk.services->secrets.get(), &desk.main());
        dialog.open();
        QTest::mouseClick(Desk::button(&dialog, u"Test"_qs), Qt::LeftButton);
        QTRY_VERIFY_WITH_TIMEOUT(shows(&dialog, u"Login: The broker rejected the login"_qs), 20'000);
        auto* password = Desk::field(&dialog, u"Password"_qs);
        password->selectAll();
        QTest::keyClicks(password, u"right"_qs);
        QVERIFY(!shows(&dialog, u"The broker rejected the login"_qs)); // a verdict about other settings is gone
        QTest::mouseClick(Desk::button(&dialog, u"Test"_qs), Qt::LeftButton);
        QTRY_VERIFY_WITH_TIMEOUT(shows(&dialog, u"Connected: "_qs), 20'000);
    }

    // ---- the vault --------------------------------------------------------------------------------------------------------------
    void aVaultIsMadeAndAskedForAtTheNextStart() {
        tests::WireBroker broker;
        broker.plainUsers = {{"alice", "right"}};
        broker.start();
        QString key;
        {
            Desk desk(m_home->path());
            desk.action("file.addConnection")->trigger();
            auto* dialog = desk.dialog();
            QGuiApplication::clipboard()->setText(u"bootstrap.servers=%1\nsecurity.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\nsasl.username=alice\nsasl.password=right"_qs.arg(QString::fromStdString(broker.address())));
            dialog->findChild<ui::connections::PasteBox*>()->paste();
            Desk::field(dialog, u"Name"_qs)->selectAll();
            QTest::keyClicks(Desk::field(dialog, u"Name"_qs), u"analytics"_qs);
            QTest::mouseClick(Desk::button(dialog, u"Save"_qs), Qt::LeftButton);
            auto* vault = desk.dialog();
            QVERIFY(vault && vault != dialog);
            QTest::keyClicks(Desk::field(vault, u"Master password"_qs), u"a few words"_qs);
            QTest::keyClicks(Desk::field(vault, u"Repeat"_qs), u"a few word"_qs);
            QVERIFY(!Desk::button(vault, u"Create vault"_qs)->isEnabled());
            QTest::keyClicks(Desk::field(vault, u"Repeat"_qs), u"s"_qs);
            QTest::mouseClick(Desk::button(vault, u"Create vault"_qs), Qt::LeftButton);
            QTRY_COMPARE_WITH_TIMEOUT(desk.services->connections->profiles().size(), 1, 30'000);
            key = desk.services->connections->profiles()[0].id;
            QVERIFY(desk.services->connections->profiles()[0].place == connections::SecretStorage::Vault);
        }
        Desk desk(m_home->path());
        desk.main().go({key, u"topics"_qs, {}, {}});
        auto* session = desk.services->session(key);
        QVERIFY(session->state() == session::SessionState::Failed);
        QVERIFY(session->stateError().code == ErrorCode::Locked);
        QVERIFY(shows(&desk.main(), u"The vault is locked."_qs));
        QVERIFY(shows(&desk.main(), u"It holds the password for analytics."_qs));
        auto* unlock = Desk::button(&desk.main(), u"Unlock the vault…"_qs);
        QVERIFY(unlock && unlock->isVisible());
        QTest::mouseClick(unlock, Qt::LeftButton);
        auto* dialog = desk.dialog();
        QVERIFY(dialog);
        QTest::keyClicks(Desk::field(dialog, u"Master password"_qs), u"wrong words"_qs);
        QTest::mouseClick(Desk::button(dialog, u"Unlock"_qs), Qt::LeftButton);
        QTRY_VERIFY_WITH_TIMEOUT(shows(dialog, u"Wrong master password."_qs), 30'000);
        Desk::field(dialog, u"Master password"_qs)->selectAll();
        QTest::keyClicks(Desk::field(dialog, u"Master password"_qs), u"a few words"_qs);
        QTest::mouseClick(Desk::button(dialog, u"Unlock"_qs), Qt::LeftButton);
        QTRY_VERIFY_WITH_TIMEOUT(session->state() == session::SessionState::Connected || session->state() == session::SessionState::Connecting, 30'000);
        QCOMPARE(session->config().client.secrets.value(u"sasl.password"_qs), u"right"_qs);
        QVERIFY(!shows(&desk.main(), u"holds the password for"_qs));

        desk.action("vault.password")->trigger();
        dialog = desk.dialog();
        QVERIFY(dialog);
        QTest::keyClicks(Desk::field(dialog, u"Master password"_qs), u"a few words"_qs);
        QTest::keyClicks(Desk::field(dialog, u"New password"_qs), u"other words"_qs);
        QVERIFY(!Desk::button(dialog, u"Change password"_qs)->isEnabled());
        QTest::keyClicks(Desk::field(dialog, u"Repeat"_qs), u"other words"_qs);
        QTest::mouseClick(Desk::button(dialog, u"Change password"_qs), Qt::LeftButton);
        QTRY_VERIFY_WITH_TIMEOUT(shows(&desk.main(), u"Changed the master password"_qs), 30'000);
        QVERIFY(secrets::openVault(secrets::readVaultFile(desk.services->secrets->vaultPath()).value(), u"other words"_qs).has_value());
    }

    void theKeychainIsUsedWhereThereIsOne() {
        QMap<QString, QString> keychain;
        QString key;
        {
            Desk desk(m_home->path(), &keychain);
            connections::ConnectionProfile profile;
            profile.name = u"analytics"_qs;
            profile.config.bootstrapServers = u"127.0.0.1:1"_qs;
            profile.config.set(u"security.protocol"_qs, u"SASL_PLAINTEXT"_qs);
            profile.config.set(u"sasl.mechanisms"_qs, u"PLAIN"_qs);
            profile.config.set(u"sasl.username"_qs, u"alice"_qs);
            profile.config.set(u"sasl.password"_qs, u"right"_qs);
            auto* dialog = new ui::connections::ConnectionDialog(profile, desk.services->secrets.get(), &desk.main());
            QSignalSpy saved(dialog, &ui::connections::ConnectionDialog::saved);
            dialog->open();
            QTest::mouseClick(Desk::button(dialog, u"Save"_qs), Qt::LeftButton);
            QCOMPARE(saved.size(), 1);
            QVERIFY(saved[0][0].value<connections::ConnectionProfile>().place == connections::SecretStorage::Keychain);
        }
    }

    /// One that an older Samsa stored, which asked nobody.
    void aStoredConnectionDoesNotSendAReadablePassword() {
        Desk desk(m_home->path());
        connections::ConnectionProfile profile;
        profile.name = u"analytics"_qs;
        profile.config.bootstrapServers = u"192.0.2.7:9092"_qs; // RFC 5737: nobody is there, and nobody must be asked
        profile.config.set(u"security.protocol"_qs, u"SASL_PLAINTEXT"_qs);
        profile.config.set(u"sasl.mechanisms"_qs, u"PLAIN"_qs);
        profile.config.set(u"sasl.username"_qs, u"alice"_qs);
        profile.config.set(u"sasl.password"_qs, u"right"_qs);
        const QString key = desk.services->connections->save(profile);
        desk.main().go({key, u"topics"_qs, {}, {}});
        auto* session = desk.services->session(key);
        QVERIFY(session);
        QVERIFY(session->state() == session::SessionState::Failed);
        QVERIFY(session->stateError().code == ErrorCode::Invalid);
        QVERIFY(shows(&desk.main(), u"its password would be sent unencrypted"_qs));

        profile = *desk.services->connections->find(key);
        profile.readablePassword = true;
        desk.services->connections->save(profile);
        desk.services->reconnect(key, profile);
        QVERIFY(session->state() == session::SessionState::Connecting);
    }

    void everyKeyIsUsedOnce() {
        Desk desk(m_home->path());
        QVERIFY2(desk.window->actions().problems().isEmpty(), qPrintable(desk.window->actions().problems().join(u'\n')));
        for (const char* id : {"cluster.unlock", "cluster.lock", "vault.unlock", "vault.password", "connection.edit"})
            QVERIFY2(desk.action(id), id);
    }
};

SAMSA_TEST(ConnectionsWindowTest)
#include "connections_window_test.moc"
