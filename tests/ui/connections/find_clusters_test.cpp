// Find clusters, and what a connection's form does with a provider, Kubernetes and Prometheus.
#include "models/connections/stored_connections.h"
#include "tests/support/fake_kubectl.h"
#include "tests/support/fake_providers.h"
#include "tests/support/test_registry.h"
#include "tests/support/wire_broker.h"
#include "tests/ui/connections/desk.h"
#include "tests/ui/connections/made_up_kubernetes.h"
#include "ui/connections/connection_dialog.h"
#include "ui/connections/connection_fields.h"
#include "ui/connections/find_clusters_dialog.h"
#include "ui/connections/new_key_dialog.h"
#include "ui/widgets/plan_dialog.h"
#include "ui/widgets/table_view.h"

#include <QCheckBox>
#include <QComboBox>
#include <QLabel>
#include <QListWidget>
#include <poll.h>

using namespace models;
using namespace Qt::StringLiterals;
using providers::Provider;
using tests::Desk;
using tests::FakeProvider;
using ui::connections::ConnectionDialog;
using ui::connections::FindClustersDialog;

namespace {

constexpr int kFinderWaitMs = 30'000;

template <class Widget>
Widget* visibleWidget(QWidget* in, const QString& name) {
    for (auto* each : in->findChildren<Widget*>())
        if (each->isVisible() && each->accessibleName() == name)
            return each;
    return nullptr;
}

QString visibleTexts(QWidget* in) {
    QStringList texts;
    for (const auto* label : in->findChildren<QLabel*>())
        if (label->isVisible())
            texts.append(label->text());
    return texts.join(u'\n');
}

/// Waits until the button can be pressed.
bool pressButton(QWidget* in, const QString& text) {
    const auto find = [&] { return visibleWidget<QPushButton>(in, text); };
    if (!QTest::qWaitFor([&] { return find() != nullptr && find()->isEnabled(); }, kFinderWaitMs))
        return false;
    find()->click();
    return true;
}

QCheckBox* checkBoxOf(QWidget* in, const QString& text) {
    for (auto* box : in->findChildren<QCheckBox*>())
        if (box->isVisible() && box->text().startsWith(text))
            return box;
    return nullptr;
}

bool selectCluster(QWidget* dialog, const QString& name) {
    const auto table = [dialog] { return visibleWidget<ui::widgets::TableView>(dialog, u"Clusters"_s); };
    if (!QTest::qWaitFor([&] { return table() != nullptr; }, kFinderWaitMs))
        return false;
    const auto* rows = table()->model();
    const auto found = rows->match(rows->index(0, 0), Qt::DisplayRole, name, 1, Qt::MatchStartsWith);
    table()->setCurrentIndex(found.value(0));
    return !found.isEmpty();
}

/// Fills the first method's fields, so that nothing can go to the provider's real address.
void enterSignIn(QWidget* dialog, const FakeProvider& provider) {
    auto values = provider.signIn().properties;
    values.insert(provider.signIn().secrets);
    if (provider.provider() == Provider::Msk)
        visibleWidget<QComboBox>(dialog, u"Sign in with"_s)->setCurrentIndex(1);
    if (auto* more = visibleWidget<QPushButton>(dialog, u"More settings"_s))
        more->click();
    for (const auto& method : discovery::providerForm(provider.provider()).methods)
        for (const auto& field : method.fields)
            if (auto* line = Desk::field(dialog, field.label))
                line->setText(values.value(field.setting));
    if (Desk::field(dialog, u"API address"_s)->text() != provider.url())
        qFatal("the form does not point at the stand-in");
}

} // namespace

#define TRY_SHOWS(widget, text)                                                                                        \
    QTRY_VERIFY2_WITH_TIMEOUT(visibleTexts(widget).contains(text), qPrintable(visibleTexts(widget)), kFinderWaitMs)

class FindClustersTest : public QObject {
    Q_OBJECT
    std::unique_ptr<QTemporaryDir> m_home;
    QMap<QString, QString> m_keychain;
    std::unique_ptr<tests::WireBroker> m_broker;
    std::unique_ptr<Desk> m_desk;
    QByteArray m_path;

    QWidget* openAt(const QString& place) {
        m_desk->action("file.findClusters")->trigger();
        auto* places = m_desk->dialog()->findChild<QListWidget*>(QString());
        places->setCurrentItem(places->findItems(place, Qt::MatchExactly).value(0));
        return m_desk->dialog();
    }
    QWidget* searchAt(FakeProvider& provider) {
        provider.setServers(QString::fromStdString(m_broker->address()));
        auto* dialog = openAt(providers::providerName(provider.provider()));
        enterSignIn(dialog, provider);
        pressButton(dialog, u"Find clusters"_s);
        return dialog;
    }
    FindClustersDialog* searchKubernetes(const ui::connections::KubernetesCalls& calls) {
        auto* dialog = new FindClustersDialog(m_desk->services->secrets.get(), &m_desk->main(), calls);
        dialog->open();
        pressButton(dialog, u"Find clusters"_s);
        return dialog;
    }
    QString saveWithSecrets(const client::ClientConfig& config) {
        connections::ConnectionProfile profile;
        profile.name = u"orders"_s;
        profile.config = config;
        profile.place = connections::SecretStorage::Keychain;
        profile.secretNames = config.secrets.keys();
        profile.id = connections::newConnectionId();
        m_desk->services->secrets->keep(profile.place, profile.id, config.secrets, this, [](const Result<void>&) {});
        // As after a restart, the window knows only the names of the secrets.
        connections::storeProfile(*m_desk->services->database, profile).waitForFinished();
        m_desk->services->connections->load();
        const bool loaded =
            QTest::qWaitFor([&] { return m_desk->services->connections->find(profile.id) != nullptr; }, kFinderWaitMs);
        return loaded ? profile.id : QString();
    }
    ConnectionDialog* edit(const QString& id) {
        auto* dialog = new ConnectionDialog(*m_desk->services->connections->find(id), m_desk->services->secrets.get(),
                                            &m_desk->main());
        dialog->open();
        return dialog;
    }

private slots:
    void initTestCase() {
        ui::theme::install(ui::theme::make(ui::theme::Scheme::Light));
        qputenv("AWS_EC2_METADATA_DISABLED", "true");
        for (const auto& provider : discovery::providerForms())
            for (const auto& method : provider.methods)
                for (const auto& field : method.fields)
                    for (const auto& variable : field.variables)
                        qunsetenv(qPrintable(variable));
        m_path = qgetenv("PATH");
    }
    void init() {
        m_home = std::make_unique<QTemporaryDir>();
        qputenv("PATH", m_home->path().toLocal8Bit()); // It has no kubectl.
        m_keychain.clear();
        m_broker = std::make_unique<tests::WireBroker>();
        m_broker->start();
        m_desk = std::make_unique<Desk>(m_home->path(), &m_keychain);
    }
    void cleanup() {
        m_desk.reset();
        m_broker.reset();
        qputenv("PATH", m_path);
    }

    void aProvidersClusterBecomesASavedConnection_data() {
        QTest::addColumn<int>("provider");
        QTest::addColumn<QString>("secret");
        QTest::newRow("Heroku") << static_cast<int>(Provider::Heroku) << u"provider.token"_s;
        QTest::newRow("Aiven") << static_cast<int>(Provider::Aiven) << u"provider.token"_s;
        QTest::newRow("OVHcloud") << static_cast<int>(Provider::Ovh) << u"provider.consumer.key"_s;
        QTest::newRow("MSK") << static_cast<int>(Provider::Msk) << u"aws.secret.access.key"_s;
    }
    void aProvidersClusterBecomesASavedConnection() {
        QFETCH(int, provider);
        QFETCH(QString, secret);
        FakeProvider fake(static_cast<Provider>(provider));
        auto* finder = searchAt(fake);
        QVERIFY(selectCluster(finder, u"orders"_s));
        QVERIFY(pressButton(finder, u"Continue"_s));
        QTRY_VERIFY_WITH_TIMEOUT(qobject_cast<ConnectionDialog*>(m_desk->dialog()), kFinderWaitMs);
        auto* form = m_desk->dialog();
        QTRY_VERIFY_WITH_TIMEOUT(m_broker->connections > 0, kFinderWaitMs); // The test has started by itself.
        visibleWidget<QComboBox>(form, u"Access"_s)->setCurrentIndex(2);
        QVERIFY(pressButton(form, u"Save"_s));

        QTRY_COMPARE_WITH_TIMEOUT(m_desk->services->connections->profiles().size(), 1, kFinderWaitMs);
        const auto saved = connections::storedProfiles(*m_desk->services->database).value().value(0);
        QCOMPARE(saved.name, u"orders"_s);
        QVERIFY(saved.production && saved.place == connections::SecretStorage::Keychain);
        QCOMPARE(saved.config.bootstrapServers, fake.servers());
        QCOMPARE(saved.config.properties.value(u"provider.cluster"_s), fake.cluster());
        QVERIFY(saved.secretNames.contains(secret));
        QCOMPARE(m_keychain.size(), 1); // The sign-in itself is not remembered unless the user asks.
        QVERIFY(m_keychain.first().contains(secret));
        for (const auto& value : saved.config.properties)
            QVERIFY2(!value.contains(u"fake-"_s), qPrintable(value));
    }

    void aNewKeyIsCreatedOnlyAfterItsPlan() {
        FakeProvider fake(Provider::Confluent);
        auto* finder = searchAt(fake);
        QVERIFY(selectCluster(finder, u"orders"_s));
        QVERIFY(pressButton(finder, u"Continue"_s));
        TRY_SHOWS(finder, u"Kafka API key is missing"_s);
        visibleWidget<QComboBox>(finder, u"Log in with"_s)->setCurrentIndex(1);
        QVERIFY(pressButton(finder, u"Continue"_s));
        QTRY_VERIFY_WITH_TIMEOUT(qobject_cast<ui::connections::NewKeyDialog*>(m_desk->dialog()), kFinderWaitMs);
        QVERIFY(pressButton(m_desk->dialog(), u"Review…"_s));
        QTRY_VERIFY_WITH_TIMEOUT(qobject_cast<ui::widgets::PlanDialog*>(m_desk->dialog()), kFinderWaitMs);
        QVERIFY(fake.requests(u"POST"_s).isEmpty());
        QVERIFY(pressButton(m_desk->dialog(), u"Create and add"_s));
        QTRY_COMPARE_WITH_TIMEOUT(m_desk->services->connections->profiles().size(), 1, kFinderWaitMs);
        QVERIFY(!fake.requests(u"POST"_s).isEmpty());
        QTRY_COMPARE_WITH_TIMEOUT(m_desk->main().place().cluster, m_desk->services->connections->profiles().first().id,
                                  kFinderWaitMs);
    }

    void aSignInIsRememberedOnlyIfItWorksAndCanBeForgotten() {
        FakeProvider fake(Provider::Aiven);
        auto* finder = openAt(u"Aiven"_s);
        QVERIFY(pressButton(finder, u"Find clusters"_s));
        TRY_SHOWS(finder, u"API token is missing."_s);
        enterSignIn(finder, fake);
        checkBoxOf(finder, u"Remember"_s)->click();
        Desk::field(finder, u"API token"_s)->setText(u"wrong"_s);
        QVERIFY(pressButton(finder, u"Find clusters"_s));
        TRY_SHOWS(finder, u"The sign-in was refused"_s);
        QVERIFY(m_keychain.isEmpty());
        QVERIFY(pressButton(finder, u"Sign in again"_s));
        enterSignIn(finder, fake);
        QVERIFY(pressButton(finder, u"Find clusters"_s));
        QTRY_COMPARE_WITH_TIMEOUT(m_keychain.size(), 1, kFinderWaitMs);
        QVERIFY(pressButton(finder, u"Cancel"_s));

        finder = openAt(u"Aiven"_s);
        QTRY_COMPARE(Desk::field(finder, u"API token"_s)->text(), QString(FakeProvider::kToken));
        QCOMPARE(Desk::field(finder, u"API token"_s)->echoMode(), QLineEdit::Password);
        QCOMPARE(Desk::field(finder, u"API address"_s)->text(), fake.url());
        QVERIFY(pressButton(finder, u"Forget sign-in"_s));
        QTRY_VERIFY(m_keychain.isEmpty());
        QVERIFY(Desk::field(finder, u"API token"_s)->text().isEmpty());
    }

    void aProviderThatHangsCanBeStoppedAndAskedAgain() {
        FakeProvider fake(Provider::Aiven);
        fake.failNext(u"GET /v1/project"_s, {tests::FakeReply::kHang});
        auto* finder = searchAt(fake);
        QTRY_VERIFY_WITH_TIMEOUT(!fake.requests().isEmpty(), kFinderWaitMs);
        TRY_SHOWS(finder, u"Looking for clusters"_s);
        QVERIFY(pressButton(finder, u"Stop"_s));
        QVERIFY(pressButton(finder, u"Find clusters"_s));
        QVERIFY(selectCluster(finder, u"orders"_s));
    }

    void aStrimziClusterIsFoundTestedAndConnected() {
        tests::FakeKubectl kubectl;
        kubectl.add(u"kafkas.kafka.strimzi.io"_s,
                    "{'metadata': {'name': 'main'}, 'spec': {'kafka': {'listeners': ["
                    "{'name': 'plain', 'port': 9092, 'type': 'internal', 'tls': false}]}}}");
        kubectl.add(u"services"_s,
                    "{'metadata': {'name': 'main-kafka-bootstrap', 'labels': {'strimzi.io/cluster': 'main'}},"
                    " 'spec': {'selector': {'app': 'kafka'}, 'ports': [{'port': 9092}]}}");
        kubectl.addPod(u"main-pool-1"_s,
                       {{"app", "kafka"}, {"strimzi.io/cluster", "main"}, {"strimzi.io/broker-role", "true"}});
        kubectl.forward(u"main-pool-1"_s, 9092, m_broker->port());
        kubectl.forward(u"main-pool-1"_s, m_broker->port(), m_broker->port());
        {
            const auto lock = m_broker->lock();
            m_broker->advertisedHost = "main-pool-1.main-kafka-brokers.kafka.svc";
        }
        m_desk->action("file.addConnection")->trigger();
        const QPointer<QWidget> emptyForm = m_desk->dialog();
        QVERIFY(pressButton(emptyForm, u"Find clusters…"_s));
        auto* finder = m_desk->dialog();
        QVERIFY(pressButton(finder, u"Find clusters"_s));
        QVERIFY(pressButton(finder, u"Continue"_s)); // The only cluster is selected.
        QTRY_VERIFY_WITH_TIMEOUT(!emptyForm, kFinderWaitMs);
        auto* form = m_desk->dialog();
        TRY_SHOWS(form, u"Connected: 1 broker"_s);
        QCOMPARE(Desk::field(form, u"Context"_s)->text(), tests::FakeKubectl::kContext);
        QVERIFY(pressButton(form, u"Connect"_s));
        QTRY_COMPARE_WITH_TIMEOUT(m_desk->services->connections->profiles().size(), 1, kFinderWaitMs);
        const auto saved = m_desk->services->connections->profiles().value(0);
        QCOMPARE(saved.config.properties.value(u"kubernetes.cluster"_s), u"main"_s);
        QTRY_VERIFY_WITH_TIMEOUT(m_desk->services->session(saved.id)->state() == session::SessionState::Connected,
                                 kFinderWaitMs);
    }

    void withoutKubectlItSaysSo() {
        auto* finder = openAt(u"Kubernetes"_s);
        TRY_SHOWS(finder, u"Samsa needs kubectl"_s);
        QVERIFY(!visibleWidget<QPushButton>(finder, u"Find clusters"_s)->isEnabled());
    }

    void closingTheDialogStopsKubectl() {
        const auto state = std::make_shared<std::atomic<int>>(0);
        auto calls = tests::madeUpKubectl(kubernetes::Discovery());
        calls.findClusters = [state](const QString&, const QString&, const kubernetes::KubectlLimits& limits) {
            *state = 1;
            pollfd stop{limits.cancelFd, POLLIN, 0};
            *state = ::poll(&stop, 1, 2 * kFinderWaitMs) == 1 ? 2 : 3;
            return tests::madeUpDiscovery();
        };
        auto* finder = searchKubernetes(calls);
        QTRY_COMPARE_WITH_TIMEOUT(state->load(), 1, kFinderWaitMs);
        QTest::keyClick(finder, Qt::Key_Escape);
        QTRY_COMPARE_WITH_TIMEOUT(state->load(), 2, kFinderWaitMs);
    }

    void emptyPartialAndFailedListsDiffer() {
        const QString gap = u"You may not list other namespaces."_s;
        auto partial = tests::madeUpDiscovery();
        partial.isPartial = true;
        partial.notes = {gap};
        const QList<std::pair<Result<kubernetes::Discovery>, QString>> cases{
            {kubernetes::Discovery(), u"No Kafka clusters found\nTry another context"_s},
            {kubernetes::Discovery{{}, true, {gap}}, u"No clusters in the part that could be read\n"_s + gap},
            {partial, u"This list may be incomplete. "_s + gap},
            {fail(ErrorCode::AuthenticationFailed, {}, u"Log in again."_s),
             u"Could not list the clusters\nLog in again."_s}};
        for (const auto& [discovery, text] : cases) {
            auto* finder = searchKubernetes(tests::madeUpKubectl(discovery));
            TRY_SHOWS(finder, text);
            QVERIFY(!visibleWidget<QPushButton>(finder, u"Continue"_s)->isEnabled());
            finder->dismiss();
        }
    }

    void theChosenListenerUserAndServicesAreRead() {
        auto calls = tests::madeUpKubectl(tests::madeUpDiscovery());
        calls.makeConnection = [forbidden = calls.makeConnection](
                                   const kubernetes::FoundCluster& cluster, const kubernetes::ConnectionChoice& choice,
                                   const kubernetes::KubectlLimits& limits) -> Result<kubernetes::MadeConnection> {
            if (choice.user == u"support")
                return forbidden(cluster, choice, limits);
            QStringList seen{cluster.name, choice.listener, choice.user};
            for (const auto& service : *choice.services)
                seen.append(service.name);
            return kubernetes::MadeConnection{{}, seen};
        };
        auto* finder = searchKubernetes(calls);
        QStringList chosen;
        connect(finder, &FindClustersDialog::found, this, [&chosen](const auto& found) { chosen = found.warnings; });
        QVERIFY(selectCluster(finder, u"settlement"_s));
        TRY_SHOWS(finder, u"has no listener for clients"_s);
        QVERIFY(!visibleWidget<QPushButton>(finder, u"Continue"_s)->isEnabled());

        Desk::field(finder, u"Filter clusters"_s)->setText(u"orders"_s); // The only match is selected.
        QTRY_VERIFY(visibleWidget<QComboBox>(finder, u"Listener"_s));
        auto* listener = visibleWidget<QComboBox>(finder, u"Listener"_s);
        listener->setCurrentIndex(0);
        QVERIFY(!visibleWidget<QComboBox>(finder, u"User"_s));
        listener->setCurrentIndex(1);
        visibleWidget<QComboBox>(finder, u"User"_s)->setCurrentText(u"support"_s);
        QVERIFY(pressButton(finder, u"Continue"_s));
        TRY_SHOWS(finder, u"may not read the secret support"_s);
        visibleWidget<QComboBox>(finder, u"User"_s)->setCurrentText(u"billing"_s);
        checkBoxOf(finder, u"Schema registry: old"_s)->click();
        QVERIFY(pressButton(finder, u"Continue"_s));
        QTRY_COMPARE_WITH_TIMEOUT(chosen.join(u' '), u"orders tls billing old-registry etl"_s, kFinderWaitMs);
    }

    void editingKeepsThePlatformsSettingsAndShowsNoSecret() {
        FakeProvider fake(Provider::Aiven);
        auto config = fake.config();
        for (const auto& line : {u"samsa.proxy=kubernetes://prod/kafka?cluster=orders"_s, u"kubernetes.context=prod"_s,
                                 u"kubernetes.namespace=kafka"_s, u"kubernetes.cluster=orders"_s,
                                 u"prometheus.url=https://metrics.example.org"_s, u"prometheus.selector=job=kafka"_s,
                                 u"prometheus.bearer.auth.token=fake-bearer"_s})
            config.set(line.section(u'=', 0, 0), line.section(u'=', 1));
        const QString id = saveWithSecrets(config);
        QVERIFY(!id.isEmpty());

        ui::connections::ConnectionFields locked(*m_desk->services->connections->find(id), nullptr, nullptr);
        QCOMPARE(locked.profile().missingSecrets().size(), 2); // Secrets that could not be fetched are not dropped.

        auto* form = edit(id);
        QTRY_COMPARE(form->fields()->profile().config.secrets, config.secrets);
        QCOMPARE(form->fields()->profile().config.properties, config.properties);
        QCOMPARE(Desk::field(form, u"Context"_s)->text(), u"prod"_s);
        QCOMPARE(Desk::field(form, u"Label selector"_s)->text(), u"job=kafka"_s);
        for (const auto* widget : form->findChildren<QWidget*>())
            for (const char* property : {"text", "plainText", "toolTip"})
                QVERIFY(!widget->property(property).toString().contains(u"fake-"_s));

        Desk::field(form, u"Servers"_s)->setText(u"other.example.org:9092"_s);
        TRY_SHOWS(form, u"Changes still go through Aiven"_s);
        QVERIFY(pressButton(form, u"Detach"_s));
        Desk::field(form, u"Prometheus"_s)->clear();
        connections::ConnectionProfile saved;
        connect(form, &ConnectionDialog::saved, this, [&saved](const auto& profile) { saved = profile; });
        QVERIFY(pressButton(form, u"Save"_s));
        QTRY_VERIFY(!saved.id.isEmpty());
        QCOMPARE(saved.secretNames, QStringList());
        QCOMPARE(saved.config.properties.keys().join(u' '),
                 u"kubernetes.cluster kubernetes.context kubernetes.namespace samsa.proxy"_s);
    }

    void anExpiredTokenIsReplacedOnlyByOneThatSeesTheCluster() {
        FakeProvider fake(Provider::Aiven);
        for (const bool isThere : {false, true}) {
            auto config = fake.config();
            config.set(u"provider.token"_s, u"expired"_s);
            if (!isThere)
                config.set(u"provider.cluster"_s, u"elsewhere"_s);
            auto* form = edit(saveWithSecrets(config));
            const auto token = [form] { return form->fields()->profile().config.secrets.value(u"provider.token"_s); };
            QTRY_COMPARE(token(), u"expired"_s);
            QVERIFY(pressButton(form, u"Sign in again…"_s));
            auto* signIn = m_desk->dialog();
            QCOMPARE(Desk::field(signIn, u"API address"_s)->text(), fake.url());
            Desk::field(signIn, u"API token"_s)->setText(FakeProvider::kToken);
            QVERIFY(pressButton(signIn, u"Sign in"_s));
            if (isThere) {
                QTRY_COMPARE_WITH_TIMEOUT(token(), QString(FakeProvider::kToken), kFinderWaitMs);
                QCOMPARE(form->fields()->profile().config.properties, config.properties);
            } else {
                TRY_SHOWS(signIn, u"cannot see the cluster elsewhere"_s);
                QCOMPARE(token(), u"expired"_s);
                signIn->dismiss();
            }
            form->dismiss();
        }
    }
};

SAMSA_TEST(FindClustersTest)
#include "find_clusters_test.moc"
