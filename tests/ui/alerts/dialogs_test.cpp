// The forms for a rule and for the webhook.
#include "models/alerts/alert_changes.h"
#include "models/secrets/secret_client.h"
#include "models/session/cluster_session.h"
#include "tests/support/fake_page_context.h"
#include "tests/support/operation_rig.h"
#include "tests/support/test_registry.h"
#include "ui/alerts/rule_editor.h"
#include "ui/alerts/webhook_dialog.h"
#include "ui/theme/style.h"
#include "ui/widgets/plan_dialog.h"

#include <QAction>
#include <QPlainTextEdit>
#include <QPointer>
#include <QTemporaryDir>
#include <QTest>

using namespace models;
using namespace models::alerts;
using namespace Qt::StringLiterals;

namespace {

/// Its alerts can be changed all the same, and the monitor follows the audit log, as in the window.
struct LockedCluster {
    LockedCluster() {
        rig.locked = rig.cluster.local = true;
        rig.provide(std::make_shared<secrets::SecretClient>(&secrets));
        QObject::connect(rig.audit.get(), &audit::AuditLog::changed, &monitor.alertStore(), &AlertStore::reload);
    }
    tests::OperationRig rig;
    secrets::SecretService secrets{nullptr, rig.directory.filePath(u"vault"_s)};
    session::ClusterSession session{{rig.cluster.key, rig.cluster.name, {}}};
    Monitor monitor{&session, rig.database};
    changes::ChangeService service{rig.target(), rig.audit.get()};
    tests::FakePageContext context;
    QWidget window;
    ui::changes::ChangeFlow* flow = new ui::changes::ChangeFlow(&service, context, &window);
};

} // namespace

class AlertDialogsTest : public QObject {
    Q_OBJECT
    template <class Field>
    static Field* field(QWidget* dialog, const QString& name) {
        const auto fields = dialog->findChildren<Field*>();
        return fields.at(std::ranges::find(fields, name, &QWidget::accessibleName) - fields.begin());
    }
    static QAction* choice(QWidget* dialog, const QString& text) {
        const auto actions = dialog->findChildren<QAction*>();
        return actions.at(std::ranges::find(actions, text, &QAction::text) - actions.begin());
    }
    static void keepPicture(QWidget* dialog, const QString& name) {
        if (const QString folder = qEnvironmentVariable("SAMSA_TEST_PICTURES"); !folder.isEmpty())
            dialog->grab().save(u"%1/%2.png"_s.arg(folder, name));
    }

private slots:
    void initTestCase() { ui::theme::install(ui::theme::make(ui::theme::Scheme::Light)); }

    void addsARuleForAPattern() {
        LockedCluster cluster;
        const Monitor& monitor = cluster.monitor;
        auto* editor = new ui::alerts::RuleEditor(monitor, *cluster.flow, std::nullopt, &cluster.window);
        editor->open();
        field<QComboBox>(editor, u"Problem"_s)->setCurrentText(u"Consumer lag"_s);
        field<QLineEdit>(editor, u"Group"_s)->clear();
        QVERIFY(!choice(editor, u"Save rule"_s)->isEnabled());
        field<QLineEdit>(editor, u"Group"_s)->setText(u"etl-*"_s);
        field<QLineEdit>(editor, u"Limit"_s)->setText(u"5 min"_s);
        keepPicture(editor, u"alert-rule"_s);
        choice(editor, u"Save rule"_s)->trigger();
        QTRY_COMPARE_WITH_TIMEOUT(monitor.rules().size(), 1, 60'000);
        QTRY_COMPARE_WITH_TIMEOUT(cluster.rig.lastEntry().kind, u"AlterAlertRules"_s, 60'000);
        QCOMPARE(monitor.rules().first().rule,
                 (Rule{problems::Problem::Kind::Lag, u"etl-*"_s, problems::Unit::Seconds, 300, 60'000}));
    }

    void savedHeadersAreHiddenAndStayWithTheirServer() {
        LockedCluster cluster;
        const Monitor& monitor = cluster.monitor; // Without rules it sends nothing.
        auto* saved = new SavedWebhook(cluster.monitor, cluster.secrets);
        Webhook webhook{PayloadFormat::Json, u"https://example.org/a"_s, {u"Authorization: s3cret"_s}};
        saved->keepInMemory(webhook);
        cluster.flow->start(SetWebhook{webhook, secrets::SecretStorage::Session}, false);
        QTRY_COMPARE_WITH_TIMEOUT(monitor.webhookSender().webhook(), webhook, 60'000);

        auto* dialog = new ui::alerts::WebhookDialog({&monitor, &cluster.service, saved, &cluster.secrets, {}},
                                                     *cluster.flow, &cluster.window);
        dialog->open();
        auto* headers = field<QPlainTextEdit>(dialog, u"Headers"_s);
        QVERIFY(headers->toPlainText().startsWith(u"Authorization: ") && !headers->toPlainText().contains(u"s3cret"));
        field<QLineEdit>(dialog, u"URL"_s)->setText(u"https://example.com/a"_s);
        QVERIFY(!choice(dialog, u"Save"_s)->isEnabled() && !choice(dialog, u"Send test"_s)->isEnabled());
        field<QLineEdit>(dialog, u"URL"_s)->clear();
        headers->appendPlainText(u"X-Team: payments"_s);
        field<QLineEdit>(dialog, u"Heartbeat every"_s)->setText(u"5 min"_s);
        keepPicture(dialog, u"alert-webhook"_s);
        choice(dialog, u"Save"_s)->trigger();
        QTRY_VERIFY_WITH_TIMEOUT(cluster.window.findChild<ui::widgets::PlanDialog*>() != nullptr, 60'000);
        emit cluster.window.findChild<ui::widgets::PlanDialog*>()->approved();
        webhook.headers.append(u"X-Team: payments"_s);
        webhook.heartbeatMs = 300'000;
        QTRY_COMPARE_WITH_TIMEOUT(monitor.webhookSender().webhook(), webhook, 60'000);
    }
};

SAMSA_TEST(AlertDialogsTest)
#include "dialogs_test.moc"
