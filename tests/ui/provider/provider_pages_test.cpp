// The pages on connections that are signed in to a provider's stand-in.
#include "models/workbench/session_target.h"
#include "tests/models/providers/managed_cluster.h"
#include "tests/support/fake_aiven.h"
#include "tests/support/fake_heroku.h"
#include "tests/support/test_registry.h"
#include "tests/ui/access/access_rig.h"
#include "tests/ui/walk/in_german.h"
#include "ui/provider/limits_page.h"
#include "ui/theme/style.h"

#include <QLineEdit>

using namespace models;
using namespace Qt::StringLiterals;
using tests::dialogOver;
using tests::fieldNamed;

namespace {

constexpr int kPatienceMs = 30'000;

/// A page in a window of its own, with the session and the back ends of the real window.
template <class Page>
struct ProviderWindow {
    tests::OperationRig store;
    session::ClusterSession session;
    changes::ChangeService service;
    tests::AccessContext context;
    QWidget window;

    explicit ProviderWindow(const client::ClientConfig& config)
        : session({.key = u"7"_s, .name = u"shop"_s, .client = config})
        , service(workbench::targetOf(&session), store.audit.get()) {
        auto* page = new Page(context, &session, &service, &window);
        (new QVBoxLayout(&window))->addWidget(page);
        page->open({u"7"_s, {}, {}, {}});
        window.resize(1024, 640);
        window.show();
        session.connectToCluster();
    }
    int rows(const QString& table) {
        auto* view = fieldNamed<ui::widgets::TableView>(window, table);
        return view != nullptr ? view->model()->rowCount() : -1;
    }
    bool run(const char* action) {
        bool done = false;
        return QTest::qWaitFor([&] { return done = done || tests::trigger(context, action); }, kPatienceMs);
    }
    bool press(const QString& text) {
        bool done = false;
        return QTest::qWaitFor(
            [&] { return done = done || (dialogOver(window) != nullptr && tests::press(*dialogOver(window), text)); },
            kPatienceMs);
    }
    QLineEdit* field(const QString& name) {
        return dialogOver(window) != nullptr ? fieldNamed<QLineEdit>(*dialogOver(window), name) : nullptr;
    }
};

} // namespace

class ProviderPagesTest : public QObject {
    Q_OBJECT
    std::unique_ptr<tests::ManagedCluster> m_cluster;

private slots:
    void initTestCase() {
        ui::theme::install(ui::theme::make(ui::theme::Scheme::Light));
        m_cluster = std::make_unique<tests::ManagedCluster>();
        QCOMPARE(m_cluster->start(), QString());
    }
    void cleanupTestCase() { m_cluster.reset(); }

    void herokuShowsLimitsGroupsAndSettings() {
        tests::FakeHeroku heroku;
        heroku.setPrefix(u"wabash-1."_s);
        const auto config = m_cluster->attach(heroku);
        const tests::ManagedRig rig(config);
        QVERIFY(rig.run("topic create", {{"name", "orders"}, {"partitions", "1"}}));
        ProviderWindow<ui::provider::LimitsPage> seat(config);
        QTRY_VERIFY_WITH_TIMEOUT(seat.session.state() == session::SessionState::Connected, kPatienceMs);
        QVERIFY(seat.run("limits.again")); // The test's context has no timer.
        QTRY_COMPARE_WITH_TIMEOUT(seat.rows(u"Limits"_s), 4, kPatienceMs);
        QVERIFY(seat.run("limits.createGroup"));
        dialogOver(seat.window)->findChild<QLineEdit*>()->setText(u"billing"_s);
        QVERIFY(seat.press(u"Show the plan"_s));
        QVERIFY(seat.press(u"Create group"_s));
        QTRY_COMPARE_WITH_TIMEOUT(seat.rows(u"Consumer groups"_s), 1, kPatienceMs);
        QCOMPARE(heroku.groups(), QStringList{u"billing"_s});

        // Kafka refuses the settings, so the session asks Heroku, and asks again after a change.
        const auto retention = [&seat] {
            const client::ConfigResource topic{client::ResourceKind::Topic, u"wabash-1.orders"_s};
            seat.session.refreshConfigs(topic);
            const auto settings = seat.session.configs(topic);
            return settings ? settings->entries.last().value.value_or(QString()) : QString();
        };
        QTRY_COMPARE_WITH_TIMEOUT(retention(), u"86400000"_s, kPatienceMs);
        QVERIFY(rig.run("topic set", {{"topic", "wabash-1.orders"}, {"setting", "retention.ms=2d"}}));
        QTRY_COMPARE_WITH_TIMEOUT(retention(), u"172800000"_s, kPatienceMs);
    }

    void aGeneratedPasswordIsShownOnlyInItsDialog() {
        tests::FakeAiven aiven;
        ProviderWindow<ui::access::UsersPage> seat(m_cluster->attach(aiven));
        QVERIFY(seat.run("access.addUser"));
        seat.field(u"User"_s)->setText(u"carol"_s);
        QVERIFY(seat.press(u"Show the plan"_s));
        QVERIFY(seat.press(u"Add user"_s));
        QTRY_VERIFY_WITH_TIMEOUT(seat.field(u"Password"_s) != nullptr, kPatienceMs);
        const QString password = aiven.password(u"carol"_s);
        QCOMPARE(seat.field(u"Password"_s)->text(), password);
        QVERIFY(!seat.context.posted.last().text.contains(password));
        QVERIFY(!seat.store.lastEntry().detail.contains(password));
        QTRY_COMPARE_WITH_TIMEOUT(seat.rows(u"Users"_s), 2, kPatienceMs);
    }

    void theProvidersOwnAclsHaveADialog() {
        tests::FakeAiven aiven;
        ProviderWindow<ui::access::AccessPage> seat(m_cluster->attach(aiven));
        QVERIFY(seat.run("access.providerAcls"));
        const int before = seat.rows(u"ACLs"_s);
        QTRY_COMPARE_WITH_TIMEOUT(seat.rows(u"Provider's ACLs"_s), 1, kPatienceMs);
        seat.field(u"User"_s)->setText(u"bob"_s);
        seat.field(u"Topic"_s)->setText(u"orders"_s);
        QVERIFY(seat.press(u"Add"_s));
        QVERIFY(seat.press(u"Add ACL"_s));
        QTRY_COMPARE_WITH_TIMEOUT(seat.rows(u"ACLs"_s), before + 5, kPatienceMs);
        QCOMPARE(aiven.simpleAcls().size(), 2);
    }

    void theLimitsPageFitsASmallWindowInGerman() {
        const tests::InGerman german;
        tests::FakeHeroku heroku;
        heroku.setPrefix(u"wabash-1."_s);
        ProviderWindow<ui::provider::LimitsPage> seat(m_cluster->attach(heroku));
        QTRY_VERIFY_WITH_TIMEOUT(seat.session.state() == session::SessionState::Connected, kPatienceMs);
        QVERIFY(seat.run("limits.again"));
        QTRY_VERIFY_WITH_TIMEOUT(tests::filledTables(&seat.window) > 0, kPatienceMs);
        QCOMPARE(tests::faultsInASmallWindow(seat.window.findChild<ui::provider::LimitsPage*>()), QString());
    }
};

SAMSA_TEST(ProviderPagesTest)
#include "provider_pages_test.moc"
