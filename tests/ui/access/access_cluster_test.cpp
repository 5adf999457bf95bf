// The page on a real secure cluster: a rule by the form gives alice her right, deleting it takes the right away, undo gives it back; a user of SCRAM logs
// in, and no longer after its deletion; who may not see the rules is told so.
#include "models/audit/audit_log.h"
#include "models/topics/create_topic.h"
#include "models/wire/access_client.h"
#include "models/wire/admin_client.h"
#include "models/workbench/session_target.h"
#include "tests/support/cluster_home.h"
#include "tests/support/command.h"
#include "tests/support/test_registry.h"
#include "tests/ui/access/access_rig.h"
#include "ui/theme/style.h"
#include "ui/widgets/table_view.h"

#include <QComboBox>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLineEdit>
#include <QProcess>

using namespace models;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using client::AclOperation;
using client::AclPermission;
using client::AclResource;
using client::AclRule;
using tests::AccessContext;
using tests::ClusterHome;
using tests::Outcome;
using tests::samsa;
using tests::dialogOver;
using tests::fieldNamed;
using tests::press;
using tests::trigger;

namespace {

/// Somebody's window on the cluster.
struct Seat {
    std::unique_ptr<session::ClusterSession> session;
    std::unique_ptr<changes::ChangeService> service;
    AccessContext context;
    QWidget window;
    ui::shell::Page* page = nullptr;

    Seat(const client::ClientConfig& config, audit::AuditLog* audit, const QString& kind = u"access"_s) {
        session::SessionConfig wanted;
        wanted.key = wanted.name = u"secure"_s;
        wanted.client = config;
        wanted.cadence = session::Cadence::local();
        session = std::make_unique<session::ClusterSession>(wanted);
        service = std::make_unique<changes::ChangeService>(models::workbench::targetOf(session.get()), audit);
        if (kind == u"users")
            page = new ui::access::UsersPage(context, session.get(), service.get(), &window);
        else
            page = new ui::access::AccessPage(context, session.get(), service.get(), &window);
        page->open({u"secure"_s, kind, {}, {}});
        auto* layout = new QVBoxLayout(&window);
        layout->addWidget(page);
        window.resize(1200, 800);
        window.show();
        session->connectToCluster();
    }
    ~Seat() { delete page; }
    [[nodiscard]] models::access::AccessService* access() const { return page->findChild<models::access::AccessService*>(); }
    bool approve(const QString& title, const QString& button, const QString& typed = {}) {
        if (!QTest::qWaitFor([&] { return dialogOver(window) && dialogOver(window)->accessibleName() == title; }, 20'000))
            return false;
        if (!typed.isEmpty())
            dialogOver(window)->findChild<QLineEdit*>()->setText(typed);
        const auto before = context.posted.size();
        return press(*dialogOver(window), button) &&
               QTest::qWaitFor([&] { return context.posted.size() > before && !dialogOver(window); }, 20'000);
    }
    /// Says the sentence about the topic letters, and returns a file with the settings that kcat's user is given.
    QString giveAccess(const QString& user, const QString& verb, const QString& directory,
                       const QString& transactionalId = {}) {
        const auto waitFor = [this](const QString& title) {
            return QTest::qWaitFor([&] { return dialogOver(window) && dialogOver(window)->accessibleName() == title; },
                                   30'000);
        };
        page->open({u"secure"_s, u"access"_s, {}, {{u"grant"_s, u"letters"_s}}});
        if (!waitFor(u"Give access"_s))
            return {};
        fieldNamed<QComboBox>(*dialogOver(window), u"Access"_s)->setCurrentText(verb);
        fieldNamed<QLineEdit>(*dialogOver(window), u"Transactional ID"_s)->setText(transactionalId);
        QTest::keyClicks(fieldNamed<QComboBox>(*dialogOver(window), u"User"_s), user);
        QTest::keyClick(fieldNamed<QComboBox>(*dialogOver(window), u"User"_s), Qt::Key_Return);
        // Enter came before the preview, so nothing may change until the plan has been seen.
        if (!waitFor(u"Give %1 access to letters"_s.arg(user)) ||
            !press(*dialogOver(window), u"Create login and give access"_s) ||
            !waitFor(u"Client settings for "_s + user))
            return {};
        QTest::keyClick(fieldNamed<QWidget>(*dialogOver(window), u"Client library"_s), Qt::Key_Right);
        QFile file(directory + u'/' + user + u".conf"_s);
        if (!press(*dialogOver(window), u"Copy"_s) || !press(*dialogOver(window), u"Close"_s) ||
            !file.open(QIODevice::WriteOnly))
            return {};
        file.write(context.copied.toUtf8());
        return QTest::qWaitFor([this] { return window.findChild<ui::widgets::Dialog*>() == nullptr; }) ? file.fileName()
                                                                                                       : QString();
    }
};

} // namespace

class AccessClusterTest : public QObject {
    Q_OBJECT
    std::unique_ptr<ClusterHome> m_home;
    std::unique_ptr<audit::AuditLog> m_audit;
    QString m_servers, m_ca;
    QMap<QString, QString> m_passwords;

    [[nodiscard]] client::ClientConfig as(const QString& user, const QString& password, const QString& mechanism = u"SCRAM-SHA-512"_s) const {
        client::ClientConfig config;
        config.bootstrapServers = m_servers;
        config.set(u"security.protocol"_s, u"SASL_SSL"_s);
        config.set(u"sasl.mechanism"_s, mechanism);
        config.set(u"ssl.ca.location"_s, m_ca);
        config.set(u"sasl.username"_s, user);
        config.set(u"sasl.password"_s, password);
        return config;
    }
    /// Topics are seen by those who may describe them.
    bool seesOrders(const QString& user) {
        auto handle = client::ClusterHandle::open(as(user, m_passwords[user])).value();
        const auto metadata = handle->metadata().result();
        if (!metadata)
            return false;
        for (const auto& topic : metadata->topics)
            if (topic.name == u"orders"_s)
                return true;
        return false;
    }

    /// kcat gets nothing but the settings that the window gave.
    void clientsWorkWithTheirSettings(const client::ClientConfig& config) {
        Seat admin(config, m_audit.get());
        QTRY_VERIFY_WITH_TIMEOUT(admin.access()->rulesState() == models::access::PartState::Known, 30'000);
        std::optional<bool> made;
        admin.service->plan(
            models::topics::CreateTopic{{u"letters"_s, 1, 1, {}}}, this, [&](Result<models::operations::Plan> plan) {
                admin.service->apply(plan.value(), this,
                                     [&](const Result<changes::Applied>& applied) { made = applied.has_value(); });
            });
        QTRY_VERIFY_WITH_TIMEOUT(made.value_or(false), 20'000);
        const QString writer = admin.giveAccess(u"writer"_s, u"write to"_s, m_home->path());
        const QString clerk = admin.giveAccess(u"clerk"_s, u"write to"_s, m_home->path(), u"books"_s);
        const QString reader = admin.giveAccess(u"reader"_s, u"read"_s, m_home->path());
        QVERIFY(!writer.isEmpty() && !clerk.isEmpty() && !reader.isEmpty());
        QVERIFY2(admin.context.copied.contains(u"group.id=reader\n"), qPrintable(admin.context.copied));

        const auto write = [](const QString& settings, const QByteArray& line) {
            return tests::run(u"kcat"_s, {u"-F"_s, settings, u"-P"_s, u"-t"_s, u"letters"_s}, line);
        };
        const auto read = [&reader](const QString& group) {
            return tests::run(u"kcat"_s, {u"-F"_s, reader, u"-G"_s, group, u"-c"_s, u"2"_s, u"letters"_s});
        };
        for (const auto& outcome : {write(writer, "plain\n"), write(clerk, "in a transaction\n")})
            QVERIFY2(outcome.code == 0, outcome.err);
        const auto consumed = read(u"reader"_s);
        QVERIFY2(consumed.out == "plain\nin a transaction\n", consumed.err);
        const auto offsets = wire::AdminClient(config).committed(u"reader"_s);
        QVERIFY(offsets && offsets->size() == 1 && offsets->first().offset >= 2);
        QVERIFY(write(reader, "not allowed\n").code != 0);
        const auto refused = read(u"another"_s);
        QVERIFY2(refused.out.isEmpty() && refused.err.contains("error: Group authorization failed."), refused.err);

        admin.context.posted.last().action();
        QTRY_VERIFY_WITH_TIMEOUT(dialogOver(admin.window) != nullptr, 20'000);
        const QString undo = dialogOver(admin.window)->accessibleName();
        QVERIFY2(undo.startsWith(u"Undo “Give access”: "), qPrintable(undo));
        QVERIFY(admin.approve(undo, undo.section(u": "_s, 1), u"secure"_s));
        wire::AccessClient cluster(config);
        QTRY_COMPARE(std::ranges::count(cluster.acls(5s).value(), u"User:reader"_s, &AclRule::principal), 0);
        QTRY_COMPARE(std::ranges::count(cluster.scramUsers(5s).value(), u"reader"_s, &client::ScramUser::name), 0);
    }

private slots:
    void initTestCase() {
        ui::theme::install(ui::theme::make(ui::theme::Scheme::Light));
        m_home = std::make_unique<ClusterHome>();
        qunsetenv("SAMSA_BROKER");
        const auto up = samsa({u"cluster"_s, u"up"_s, u"secure"_s, u"--secure"_s, u"--json"_s, u"--brokers"_s, u"3"_s, u"--port"_s, QString::number(ClusterHome::freePorts())});
        QVERIFY2(up.code == 0, up.err);
        const auto told = QJsonDocument::fromJson(up.out).object();
        m_servers = told[u"bootstrapServers"_s].toString();
        m_ca = told[u"caFile"_s].toString();
        for (const auto& user : told[u"users"_s].toArray())
            m_passwords.insert(user[u"name"_s].toString(), user[u"password"_s].toString());
        QCOMPARE(m_passwords.size(), 2);
        m_audit = std::make_unique<audit::AuditLog>(store::Database::open(m_home->path() + u"/t.db"_s).value());
    }
    void cleanupTestCase() {
        m_audit.reset();
        m_home.reset();
    }

    void aRuleByTheFormIsARight() {
        Seat admin(as(u"admin"_s, m_passwords[u"admin"_s]), m_audit.get());
        QTRY_VERIFY_WITH_TIMEOUT(admin.access()->rulesState() == models::access::PartState::Known, 30'000);
        QTRY_VERIFY_WITH_TIMEOUT(admin.access()->usersState() == models::access::PartState::Known, 30'000);
        std::optional<bool> made;
        admin.service->plan(
            models::topics::CreateTopic{{u"orders"_s, 1, 3, {}}}, this, [&](Result<models::operations::Plan> plan) {
                QVERIFY(plan.has_value());
                admin.service->apply(*plan, this,
                                     [&](const Result<changes::Applied>& applied) { made = applied.has_value(); });
            });
        QTRY_VERIFY_WITH_TIMEOUT(made.has_value(), 20'000);
        QVERIFY(*made);
        QVERIFY(!seesOrders(u"alice"_s));

        QVERIFY(trigger(admin.context, "access.add"));
        fieldNamed<QLineEdit>(*dialogOver(admin.window), u"Principal"_s)->setText(u"alice"_s);
        fieldNamed<QLineEdit>(*dialogOver(admin.window), u"Name of the resource"_s)->setText(u"orders"_s);
        QVERIFY(press(*dialogOver(admin.window), u"Show the plan"_s));
        QVERIFY(admin.approve(u"Add ACL for User:alice"_s, u"Add ACL"_s));
        QTRY_VERIFY_WITH_TIMEOUT(seesOrders(u"alice"_s), 20'000);

        auto* table = fieldNamed<ui::widgets::TableView>(*admin.page, u"ACLs"_s);
        const AclRule rule{AclResource::Topic, u"orders"_s, client::AclPattern::Literal, u"User:alice"_s, u"*"_s, AclOperation::Read, AclPermission::Allow};
        QTRY_VERIFY_WITH_TIMEOUT(table->selectKey(models::access::keyOf(rule)), 20'000);
        QVERIFY(trigger(admin.context, "access.delete"));
        QVERIFY(admin.approve(u"Delete ACL of User:alice"_s, u"Delete ACL"_s));
        QTRY_VERIFY_WITH_TIMEOUT(!seesOrders(u"alice"_s), 20'000);

        QCOMPARE(admin.context.posted.last().actionText, u"Undo"_s);
        admin.context.posted.last().action();
        QVERIFY(admin.approve(u"Undo “Change ACLs”: Add ACL for User:alice"_s, u"Add ACL"_s));
        QTRY_VERIFY_WITH_TIMEOUT(seesOrders(u"alice"_s), 20'000);
        const auto rows = m_audit->newest({}, 10).result().value();
        int closed = 0;
        for (const auto& row : rows)
            closed += row.kind == u"AlterAcls"_s && row.outcome == audit::Outcome::Done ? 1 : 0;
        QCOMPARE(closed, 3);
    }

    void theSentenceGivesClientsThatWorkOnASecureCluster() {
        clientsWorkWithTheirSettings(as(u"admin"_s, m_passwords[u"admin"_s]));
    }

    void theSentenceGivesClientsThatWorkOnASecondListener() {
        QStringList words{u"cluster"_s,   u"up"_s,
                          u"logins"_s,    u"--json"_s,
                          u"--brokers"_s, u"1"_s,
                          u"--port"_s,    QString::number(ClusterHome::freePorts()),
                          u"--listen"_s,  u"LOGIN://localhost:%1"_s.arg(ClusterHome::freePorts())};
        for (const auto& setting :
             {u"authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer"_s,
              u"super.users=User:ANONYMOUS"_s, u"listener.security.protocol.map=LOGIN:SASL_PLAINTEXT"_s,
              u"sasl.enabled.mechanisms=SCRAM-SHA-256,SCRAM-SHA-512"_s})
            words << u"--set"_s << setting;
        const auto up = samsa(words);
        QVERIFY2(up.code == 0, up.err);
        clientsWorkWithTheirSettings({up.json()[u"bootstrapServers"].toString(), {}, {}});
    }

    void whoMayNotSeeThemIsToldSo() {
        Seat alice(as(u"alice"_s, m_passwords[u"alice"_s]), m_audit.get());
        QTRY_VERIFY_WITH_TIMEOUT(alice.access()->rulesState() == models::access::PartState::NotAllowed, 30'000);
        QVERIFY(alice.access()->usersState() == models::access::PartState::NotAllowed);
        QVERIFY(!trigger(alice.context, "access.add"));
    }

    void aUserLogsInUntilDeleted() {
        Seat admin(as(u"admin"_s, m_passwords[u"admin"_s]), m_audit.get(), u"users"_s);
        QTRY_VERIFY_WITH_TIMEOUT(admin.access()->usersState() == models::access::PartState::Known, 30'000);
        QTRY_VERIFY_WITH_TIMEOUT(admin.context.registry.find(u"access.addUser"_s)->isEnabled(), 10'000);
        QVERIFY(trigger(admin.context, "access.addUser"));
        auto* form = dialogOver(admin.window);
        fieldNamed<QLineEdit>(*form, u"User"_s)->setText(u"bob"_s);
        for (const auto& field : {u"Password"_s, u"Password again"_s})
            fieldNamed<QLineEdit>(*form, field)->setText(u"bobs-own-secret"_s);
        QVERIFY(press(*form, u"Show the plan"_s));
        QVERIFY(admin.approve(u"Add user bob"_s, u"Add user"_s));
        // Logged in, and still nobody: the refusal comes after the login.
        wire::AccessClient bob(as(u"bob"_s, u"bobs-own-secret"_s));
        QTRY_COMPARE_WITH_TIMEOUT(static_cast<int>(bob.acls(5s).error().code), static_cast<int>(ErrorCode::NotAuthorized), 20'000);
        wire::AccessClient wrong(as(u"bob"_s, u"another"_s));
        QVERIFY(wrong.acls(5s).error().code == ErrorCode::AuthenticationFailed);

        auto* users = fieldNamed<ui::widgets::TableView>(*admin.page, u"Users"_s);
        QTRY_VERIFY_WITH_TIMEOUT(users->selectKey(u"bob"_s), 20'000);
        QVERIFY(trigger(admin.context, "access.deleteUser"));
        QVERIFY(admin.approve(u"Delete user bob"_s, u"Delete user"_s, u"bob"_s));
        QTRY_VERIFY_WITH_TIMEOUT(wire::AccessClient(as(u"bob"_s, u"bobs-own-secret"_s)).acls(5s).error().code == ErrorCode::AuthenticationFailed, 20'000);
    }

    void aClusterWithoutAnAuthorizerIsNoClusterWithoutRules() {
        const auto up = samsa({u"cluster"_s, u"up"_s, u"open"_s, u"--json"_s, u"--brokers"_s, u"1"_s, u"--port"_s, QString::number(ClusterHome::freePorts())});
        QVERIFY2(up.code == 0, up.err);
        client::ClientConfig config;
        config.bootstrapServers = QJsonDocument::fromJson(up.out).object()[u"bootstrapServers"_s].toString();
        wire::AccessClient client(config);
        const auto answer = client.acls(5s);
        QVERIFY(!answer.has_value());
        QCOMPARE(answer.error().kafkaCode, wire::kSecurityDisabled);
        Seat seat(config, m_audit.get());
        QTRY_VERIFY_WITH_TIMEOUT(seat.access()->rulesState() == models::access::PartState::Off, 30'000);
        QVERIFY(seat.access()->usersState() == models::access::PartState::Known);
    }
};

SAMSA_TEST(AccessClusterTest)
#include "access_cluster_test.moc"
