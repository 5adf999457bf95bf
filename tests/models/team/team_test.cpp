// Two profiles share a folder. No test connects to anything.
#include "models/alerts/alert_rows.h"
#include "models/base/file_writer.h"
#include "models/connections/connection_settings.h"
#include "models/masking/reached_masks.h"
#include "models/masking/saved_masks.h"
#include "models/masking/stricter_rules.h"
#include "models/operations/harm.h"
#include "models/review/review_log.h"
#include "models/saved/item_store.h"
#include "tests/support/operation_rig.h"
#include "tests/support/test_registry.h"

#include <QDirIterator>
#include <QTest>

namespace models::team {
void registerOperations(operations::Registry& registry);
}

using namespace models;
using namespace Qt::StringLiterals;
using connections::Access;
using connections::ConnectionProfile;
using Settings = QMap<QString, QString>;

namespace {

const QString kServers = u"127.0.0.1:1"_s;
const Settings kScram{{u"security.protocol"_s, u"SASL_SSL"_s},
                      {u"sasl.mechanisms"_s, u"SCRAM-SHA-512"_s},
                      {u"sasl.username"_s, u"alice"_s},
                      {u"sasl.password"_s, u"hers"_s}};

/// Reads "orders value.email=hide".
masking::Rule ruleOf(const QString& text) {
    return masking::parseRule(text.section(u' ', 0, 0), text.section(u' ', 1)).value();
}

QString textOf(const QList<masking::Rule>& rules) {
    QStringList texts;
    for (const auto& rule : rules)
        texts.append(rule.topic + u' ' + masking::toText(rule));
    texts.sort();
    return texts.join(u", ");
}

} // namespace

/// A profile. Its methods work on the connection "prod".
class Colleague : public tests::OperationRig {
public:
    explicit Colleague(QString folder)
        : m_folder(std::move(folder)) {
        team::registerOperations(registry);
    }

    [[nodiscard]] Result<Plan> planOf(const char* verb, const char* flag = nullptr) const {
        Given given{{"folder", m_folder}};
        if (flag != nullptr)
            given.add(QLatin1String(flag), u"true"_s);
        return plan(QString(u"team "_s + QLatin1String(verb)), given);
    }
    /// Returns "done", "nothing", or else what was left out or went wrong.
    QString team(const char* verb, const char* flag = nullptr) const {
        const auto planned = planOf(verb, flag);
        const auto applied = planned ? apply(*planned) : std::unexpected(planned.error());
        if (!applied)
            return applied.error().code == ErrorCode::NothingToDo ? u"nothing"_s : applied.error().toString();
        return !applied->seen ? u"unseen"_s : applied->leftOut.isEmpty() ? u"done"_s : applied->leftOut.join(u' ');
    }

    [[nodiscard]] ConnectionProfile connection(const QString& name = u"prod"_s) const {
        return connections::findConnection(connections::storedProfiles(*database).value(), name)
            .value_or(ConnectionProfile());
    }
    void setConnection(const Settings& settings, Access access = Access::Writable, const QString& servers = kServers,
                       const QString& name = u"prod"_s) const {
        ConnectionProfile profile = connection(name);
        profile.id = profile.id.isEmpty() ? connections::newConnectionId() : profile.id;
        profile.name = name;
        profile.config = {servers, {}, {}};
        for (const auto& [setting, value] : settings.asKeyValueRange())
            profile.config.set(setting, value);
        profile.secretNames = profile.config.secrets.keys();
        profile.production = access == Access::Production;
        profile.readOnly = access == Access::ReadOnly;
        QVERIFY(connections::storeProfile(*database, profile).result());
    }
    void mask(const QString& rule) const {
        const auto owners = masking::ownersOf(*database, {.key = connection().id, .changesRules = true}).value();
        QVERIFY(masking::saveRules(*database, owners.own, {ruleOf(rule)}, {}));
    }
    /// The rules at the first read, when the cluster has told its ID.
    [[nodiscard]] QString masksOnReaching(const QString& name = u"prod"_s) const {
        const auto profile = connection(name);
        return textOf(
            masking::loadMasks(database, {.reached = {profile.id, {u"X"_s, profile.config.servers()}, true}}).rules);
    }
    void save(const QString& name, const QString& text) const {
        const saved::Item item{.name = name, .settings = {{u"topics"_s, u"orders"_s}, {u"text"_s, text}}};
        QVERIFY(saved::putItem(*database, connection().id, item));
    }
    [[nodiscard]] QString savedText(const QString& name) const {
        return saved::findItem(*database, connection().id, name).value_or(saved::Item()).settings.value(u"text"_s);
    }
    void forget(const QString& name) const { QVERIFY(saved::removeItem(*database, connection().id, name)); }
    void setAlert(const alerts::Rule& rule) const {
        const auto write = [&, key = connection().id](store::Connection& on) {
            return alerts::writeRule(on, key, rule);
        };
        QVERIFY(database->run<void>(write).result());
    }
    [[nodiscard]] alerts::StoredAlerts storedAlerts() const {
        const auto read = [key = connection().id](store::Connection& on) { return alerts::readAlerts(on, key); };
        return database->run<alerts::StoredAlerts>(read).result().value();
    }

private:
    const QString m_folder;
};

#define VERIFY_CONTAINS(text, part)                                                                                    \
    do {                                                                                                               \
        const QString& found = text;                                                                                   \
        QVERIFY2(found.contains(part), qPrintable(found));                                                             \
    } while (false)

class TeamTest : public QObject {
    Q_OBJECT
    std::unique_ptr<QTemporaryDir> m_home;
    std::unique_ptr<Colleague> m_alice, m_bob;

    [[nodiscard]] QString pathOf(const QString& file) const { return m_home->filePath(u"team/"_s + file); }
    [[nodiscard]] QMap<QString, QByteArray> files() const {
        QMap<QString, QByteArray> all;
        for (QDirIterator each(pathOf({}), QDir::Files | QDir::Hidden, QDirIterator::Subdirectories); each.hasNext();)
            if (QFile file(each.next()); file.open(QIODevice::ReadOnly))
                all.insert(QDir(pathOf({})).relativeFilePath(file.fileName()), file.readAll());
        return all;
    }
    void write(const QString& file, const QByteArray& content) const {
        QVERIFY(makeFolder(QFileInfo(pathOf(file)).path()));
        QVERIFY(writeFile(pathOf(u"samsa-team.yaml"_s), "version: 1\n"));
        QVERIFY(writeFile(pathOf(file), content));
    }
    /// The first setting is in line 5.
    void writeCluster(const QByteArray& settings = "{}", const QByteArray& servers = "127.0.0.1:1",
                      const QByteArray& name = "prod") const {
        write(u"clusters/prod/cluster.yaml"_s,
              "name: " + name + "\nservers: ['" + servers + "']\naccess: writable\nsettings:\n  " + settings + '\n');
    }
    static alerts::Rule lagRule() {
        const auto rule = alerts::defaultRule(*problems::problemKindOf(u"lag"_s), u"etl-*"_s);
        return alerts::withLimit(rule, u"5 min"_s).value();
    }
    void shareEverything() const {
        m_alice->setConnection(kScram, Access::Production);
        m_alice->mask(u"orders value.customer=hide"_s);
        m_alice->mask(u"orders value.customer.country=show"_s);
        m_alice->setAlert(lagRule());
        m_alice->save(u"Unpaid orders"_s, u"unpaid"_s);
        QVERIFY(review::storeAcceptance(*m_alice->database, m_alice->connection().id, u"single-replica"_s,
                                        review::Acceptance{review::Severity::Severe, {u"logs"_s}, u"Only logs."_s, 7}));
        QCOMPARE(m_alice->team("export"), u"done"_s);
    }

private slots:
    void init() {
        m_home = std::make_unique<QTemporaryDir>();
        qputenv("SAMSA_HOME", QFile::encodeName(m_home->path()));
        m_alice = std::make_unique<Colleague>(pathOf({}));
        m_bob = std::make_unique<Colleague>(pathOf({}));
    }
    void cleanup() { qunsetenv("SAMSA_HOME"); }

    void personalDataInASavedItemIsALeak() {
        shareEverything();
        m_alice->save(u"One order"_s, u"O-4711"_s);
        QVERIFY(m_alice->planOf("export").value().harms.isEmpty());
        m_alice->save(u"Complaint"_s, u"ada@mail.test"_s);
        const auto harms = m_alice->planOf("export").value().harms;
        QVERIFY(harms.size() == 1 && harms.first().kind == operations::HarmKind::Leak);
        VERIFY_CONTAINS(harms.first().text, u"Complaint");
        QVERIFY(!harms.first().text.contains(u"One order"));
    }

    void aColleagueGetsEverythingButTheLogin() {
        shareEverything();
        const auto exported = files();
        QCOMPARE(exported.keys().join(u' ').remove(u"clusters/"_s),
                 u"prod/alerts.yaml prod/cluster.yaml prod/findings.yaml prod/masks.yaml prod/saved/unpaid-orders.yaml "
                 "samsa-team.yaml"_s);
        const auto plan = m_bob->planOf("import").value();
        VERIFY_CONTAINS(plan.consequences.join(u' '), u"sasl.username, sasl.password");
        QVERIFY(m_bob->connection().id.isEmpty());

        QCOMPARE(m_bob->team("import"), u"done"_s);
        QCOMPARE(m_bob->connection().access(), Access::Production);
        QVERIFY(connections::checkUsable(m_bob->connection()).error().code == ErrorCode::Locked);
        QCOMPARE(m_bob->masksOnReaching(), u"orders value.customer.country=show, orders value.customer=hide"_s);
        QVERIFY(m_bob->storedAlerts().rows == QList{lagRule()});
        QCOMPARE(m_bob->savedText(u"Unpaid orders"_s), u"unpaid"_s);
        const auto accepted = review::acceptances(*m_bob->database, m_bob->connection().id).value();
        QVERIFY(accepted.value(u"single-replica"_s).covers(review::Severity::Severe, {u"logs"_s}));

        auto login = kScram;
        login.insert(u"sasl.username"_s, u"bob"_s);
        m_bob->setConnection(login, Access::Production);
        for (const auto* each : {m_alice.get(), m_bob.get()})
            for (const char* verb : {"import", "export"})
                QCOMPARE(each->team(verb), u"nothing"_s);
        QCOMPARE(files(), exported);
    }

    void noSecretLeaves() {
        const QString certificate = u"-----BEGIN CERTIFICATE-----\nQUJD\n-----END CERTIFICATE-----\n"_s;
        const QString key = u"-----BEGIN PRIVATE KEY-----\nMARKER\n-----END PRIVATE KEY-----\n"_s;
        QVERIFY(writeFile(m_home->filePath(u"MARKER.pem"_s), QString(key + certificate).toUtf8()));
        auto settings = kScram;
        for (const char* name :
             {"sasl.username", "sasl.password", "sasl.jaas.config", "ssl.key.pem", "ssl.key.location",
              "aws.access.key.id", "provider.token", "provider.key", "client.id", "invented.later",
              "connect.etl.basic.auth.user.info", "sasl.oauthbearer.client.secret"})
            settings.insert(QLatin1String(name), u"MARKER"_s);
        settings.insert({{u"ssl.ca.location"_s, m_home->filePath(u"MARKER.pem"_s)},
                         {u"schema.registry.ssl.ca.pem"_s, certificate + key},
                         {u"schema.registry.url"_s, u"https://MARKER:MARKER@localhost:2"_s},
                         {u"ksql.url"_s, u"https://localhost:3/?token=MARKER"_s},
                         {u"sasl.oauthbearer.extensions"_s, u"key=MARKER"_s},
                         {u"samsa.proxy"_s, u"socks5://MARKER:MARKER@localhost:4"_s}});
        m_alice->setConnection(settings);
        m_alice->mask(u"orders value.email"_s);
        const QString id = m_alice->connection().id;
        const QByteArray secret = masking::loadMasks(*m_alice->database, id).key;
        const auto addWebhook = [&id](store::Connection& on) {
            return alerts::writeWebhook(on, id, alerts::WebhookEntry());
        };
        QVERIFY(m_alice->database->run<void>(addWebhook).result());

        QCOMPARE(m_alice->team("export"), u"done"_s);
        const QByteArray all = files().values().join();
        for (const auto& marker : {QByteArray("MARKER"), QByteArray("webhook"), secret.toHex(), secret.toBase64()})
            QVERIFY2(!all.contains(marker), all.constData());
        QCOMPARE(m_bob->team("import"), u"done"_s);
        QCOMPARE(m_bob->connection().config.properties.value(u"ssl.ca.pem"_s), certificate);
        QCOMPARE(m_bob->connection().config.properties.value(u"schema.registry.url"_s), u"https://localhost:2"_s);
        QVERIFY(!m_bob->storedAlerts().webhook);
    }

    void aSettingOutsideTheListIsRefused_data() {
        QTest::addColumn<QByteArray>("setting");
        for (const char* setting : {"plugin.library.paths: /tmp/MARKER",
                                    "sasl.kerberos.kinit.cmd: MARKER",
                                    "sasl.kerberos.keytab: /MARKER",
                                    "sasl.kerberos.service.name: 'a; MARKER'",
                                    "ssl.engine.location: MARKER",
                                    "ssl.key.location: /MARKER",
                                    "ssl.ca.location: /MARKER",
                                    "google.key.file: /MARKER",
                                    "aws.profile: MARKER",
                                    "sasl.password: MARKER",
                                    "sasl.username: ${env:MARKER}",
                                    "provider.url: https://localhost/MARKER",
                                    "kubernetes.context: MARKER",
                                    "enable.ssl.certificate.verification: false",
                                    "basic.auth.credentials.source: SASL_INHERIT",
                                    "samsa.proxy: ssh://-oProxyCommand=MARKER",
                                    "samsa.certificate.any: true",
                                    "samsa.cluster.id: MARKER",
                                    "ksql.url: https://a:MARKER@localhost",
                                    "prometheus.url: file:///MARKER",
                                    R"(prometheus.selector: "a\nplugin.library.paths=MARKER")"})
            QTest::newRow(setting) << QByteArray(setting);
    }
    void aSettingOutsideTheListIsRefused() {
        QFETCH(QByteArray, setting);
        writeCluster(setting);
        const QString outcome = m_bob->team("import", "use-my-logins");
        VERIFY_CONTAINS(outcome, u"cluster.yaml: line 5: ");
        QVERIFY(!outcome.contains(u"MARKER"));
        QVERIFY(m_bob->connection().id.isEmpty());
    }

    void theUsersOwnLoginsNeedConsent_data() {
        QTest::addColumn<QByteArray>("settings");
        for (const char* settings :
             {"samsa.proxy: ssh://localhost", "samsa.proxy: kubernetes://none/kafka", "security.protocol: SASL_SSL",
              "{security.protocol: sasl_ssl, sasl.mechanisms: aws_msk_iam, aws.region: eu-west-1}",
              "{security.protocol: SASL_SSL, sasl.mechanisms: GOOGLE_IAM}"})
            QTest::newRow(settings) << QByteArray(settings);
    }
    void theUsersOwnLoginsNeedConsent() {
        QFETCH(QByteArray, settings);
        writeCluster(settings);
        VERIFY_CONTAINS(m_bob->team("import"), u"--use-my-logins");
        QVERIFY(m_bob->connection().id.isEmpty());
        VERIFY_CONTAINS(m_bob->planOf("import", "use-my-logins").value().warnings.join(u' '), u"prod uses");

        writeCluster(); // The same holds for a connection that gets them later.
        QCOMPARE(m_bob->team("import"), u"done"_s);
        writeCluster(settings);
        VERIFY_CONTAINS(m_bob->team("import", "replace"), u"--use-my-logins");
        QVERIFY(m_bob->connection().config.properties.isEmpty());
    }

    void aGuardedConnectionKeepsItsAddress_data() {
        QTest::addColumn<QString>("guard");
        for (const char* guard : {"none", "login", "key", "lock", "mask"})
            QTest::newRow(guard) << QString::fromLatin1(guard);
    }
    void aGuardedConnectionKeepsItsAddress() {
        QFETCH(QString, guard);
        writeCluster();
        QCOMPARE(m_bob->team("import"), u"done"_s);
        if (guard == u"login" || guard == u"key")
            m_bob->setConnection({{guard == u"key" ? u"ssl.key.location"_s : u"sasl.password"_s, u"his"_s}});
        else if (guard == u"lock")
            m_bob->setConnection({}, Access::ReadOnly);
        else if (guard == u"mask")
            m_bob->mask(u"orders key"_s);
        writeCluster("{}", "127.0.0.2:1");
        VERIFY_CONTAINS(m_bob->team("import", "replace"), guard == u"none" ? u"done"_s : u"Edit the connection"_s);
        QCOMPARE(m_bob->connection().config.bootstrapServers, guard == u"none" ? u"127.0.0.2:1"_s : kServers);
    }

    void aConnectionWithALoginGetsANewServiceButKeepsAnOldOne() {
        shareEverything();
        QCOMPARE(m_bob->team("import"), u"done"_s);
        m_bob->setConnection(kScram, Access::Production);
        auto settings = kScram;
        for (const auto& url : {u"https://localhost:2"_s, u"https://localhost:3"_s}) {
            settings.insert(u"ksql.url"_s, url);
            m_alice->setConnection(settings, Access::Production);
            QCOMPARE(m_alice->team("export"), u"done"_s);
            VERIFY_CONTAINS(m_bob->team("import"), url.endsWith(u'2') ? u"done"_s : u"(ksql.url)"_s);
            QCOMPARE(m_bob->connection().config.properties.value(u"ksql.url"_s), u"https://localhost:2"_s);
            QCOMPARE(m_bob->connection().secretNames, QStringList{u"sasl.password"_s});
        }
    }

    void aLockIsNeverLifted() {
        m_bob->setConnection({}, Access::Production);
        writeCluster();
        QCOMPARE(m_bob->team("import", "replace"), u"nothing"_s);
        writeCluster("{}", "localhost:1", "second");
        QCOMPARE(m_bob->team("import", "replace"), u"done"_s);
        QCOMPARE(m_bob->connection().access(), Access::Production);
        QCOMPARE(m_bob->connection(u"second"_s).access(), Access::Production);
    }

    void aRuleIsRaisedOrDroppedWhereItWouldShowMore_data() {
        QTest::addColumn<QString>("existing");
        QTest::addColumn<QString>("wanted");
        QTest::addColumn<QString>("added");
        const auto row = [](const char* existing, const char* wanted, const char* added) {
            QTest::addRow("%s + %s", existing, wanted)
                << QString::fromLatin1(existing) << QString::fromLatin1(wanted) << QString::fromLatin1(added);
        };
        row("a value.x=hide", "a value.x=last4", "");
        row("a value.x=remove", "a value.x=hide", "");
        row("a value.x=last4", "a value.x=hide", "a value.x=hide");
        row("a value.x=hide", "a value.y=last4", "a value.y=last4");
        row("a value.x=hide", "b value.x", "b value.x");
        row("a value.x=hide", "* value.x", "* value.x=hide");
        row("a value.x=hide", "a.DLT value.x", "a.DLT value.x=hide");
        row("a value.x=hide", "errors value.x=last4", "errors value.x=hide");
        row("a value.x=hide", "a value.x.y=last4", "a value.x.y=hide");
        row("a value.x.y=hide", "a value.x=last4", "a value.x=last4");
        row("a value.x.y=hide", "a value.x[0].y=last4", "a value.x[0].y=hide");
        row("a value.x=hide", "a key=last4", "a key");
        row("a value.x=hide", "a key=show", "");
        row("a value.x=hide", "errors value.x=show", "");
        row("a value.x=hide", "b value.y=show", "b value.y=show");
    }
    void aRuleIsRaisedOrDroppedWhereItWouldShowMore() {
        QFETCH(QString, existing);
        QFETCH(QString, wanted);
        QFETCH(QString, added);
        const auto rule = masking::withoutWeakening(ruleOf(wanted), {ruleOf(existing)});
        QCOMPARE(rule ? textOf({*rule}) : QString(), added);
    }

    void masksOnlyGrowStricter_data() {
        QTest::addColumn<QByteArray>("name");
        QTest::addColumn<QByteArray>("servers");
        QTest::newRow("the same connection") << QByteArray("prod") << QByteArray("127.0.0.1:1");
        QTest::newRow("the same address") << QByteArray("second") << QByteArray("127.0.0.1:1");
        QTest::newRow("an unknown address") << QByteArray("second") << QByteArray("127.0.0.2:1");
    }
    void masksOnlyGrowStricter() {
        QFETCH(QByteArray, name);
        QFETCH(QByteArray, servers);
        m_bob->setConnection({});
        m_bob->mask(u"orders value.card=hide"_s);
        m_bob->mask(u"orders value.name=last4"_s);
        const QString before = m_bob->masksOnReaching();
        writeCluster("{}", servers, name);
        write(u"clusters/prod/masks.yaml"_s, "orders: {value.card: last4, value.card.cvc: show, value.name: hide}\n"
                                             "'*': {value.card.number: last4}\n");
        QCOMPARE(m_bob->team("import", "replace"), u"done"_s);
        const QString expected = u"* value.card.number=hide, orders value.card=hide, orders value.name=hide"_s;
        QVERIFY(before != expected);
        QCOMPARE(m_bob->masksOnReaching(QString::fromLatin1(name)), expected);
        QCOMPARE(m_bob->team("import", "replace"), u"nothing"_s);

        QVERIFY(QFile::remove(pathOf(u"clusters/prod/masks.yaml"_s)));
        QCOMPARE(m_bob->team("import", "replace"), u"nothing"_s);
        QCOMPARE(m_bob->masksOnReaching(), expected);
    }

    void eachSideKeepsWhatOnlyItHasChanged() {
        shareEverything();
        const QString name = u"Unpaid orders"_s;
        QCOMPARE(m_bob->team("import"), u"done"_s);
        m_alice->save(name, u"second"_s);
        QCOMPARE(m_alice->team("export"), u"done"_s);
        QCOMPARE(m_bob->team("export", "replace"), u"nothing"_s);
        QCOMPARE(m_bob->planOf("import")->lines.size(), 1);
        QCOMPARE(m_bob->team("import"), u"done"_s);
        QCOMPARE(m_bob->savedText(name), u"second"_s);

        m_bob->save(name, u"his"_s);
        QCOMPARE(m_bob->team("import"), u"nothing"_s);
        m_alice->save(name, u"hers"_s);
        QCOMPARE(m_alice->team("export"), u"done"_s);
        const auto exported = files();
        VERIFY_CONTAINS(m_bob->team("import"), u"--replace");
        VERIFY_CONTAINS(m_bob->team("export"), u"--replace");
        QCOMPARE(m_bob->savedText(name), u"his"_s);
        QCOMPARE(files(), exported);
        QCOMPARE(m_bob->planOf("import", "replace")->safety, operations::Safety::Destructive);
        QCOMPARE(m_bob->team("import", "replace"), u"done"_s);
        QCOMPARE(m_bob->savedText(name), u"hers"_s);
    }

    void anExportThatWeakensTheTeamsGuardsIsAHarm() {
        m_alice->setConnection({}, Access::Production);
        m_alice->mask(u"orders value.card=hide"_s);
        QCOMPARE(m_alice->team("export"), u"done"_s);
        m_alice->mask(u"orders value.card=last4"_s);
        QCOMPARE(m_alice->planOf("export")->harms.size(), 1);
        m_alice->mask(u"orders value.card=hide"_s);
        m_alice->setConnection({}, Access::Writable);
        QCOMPARE(m_alice->planOf("export")->harms.size(), 1);
    }

    void anExportRemovesOnlyItsOwnFiles() {
        shareEverything();
        write(u"clusters/prod/README.md"_s, "Ask Alice.\n");
        QCOMPARE(m_bob->team("import"), u"done"_s);
        m_bob->forget(u"Unpaid orders"_s);
        m_bob->save(u"UNPAID/orders"_s, u"his"_s);
        QCOMPARE(m_bob->team("export"), u"done"_s);
        QVERIFY(files().contains(u"clusters/prod/saved/unpaid-orders.yaml"_s));
        QCOMPARE(m_bob->team("import"), u"nothing"_s);

        QVERIFY(connections::deleteProfile(*m_alice->database, m_alice->connection().id).result());
        QCOMPARE(m_alice->team("export"), u"done"_s);
        QCOMPARE(files().keys().join(u' ').remove(u"clusters/"_s),
                 u"prod/README.md prod/cluster.yaml prod/saved/unpaid-orders-2.yaml samsa-team.yaml"_s);

        // The team's removal reopens the finding, leaves Bob his rules, and is not undone by his next export.
        QCOMPARE(m_bob->team("import"), u"done"_s);
        QVERIFY(review::acceptances(*m_bob->database, m_bob->connection().id)->isEmpty());
        QCOMPARE(m_bob->storedAlerts().rows.size(), 1);
        QCOMPARE(m_bob->team("export"), u"nothing"_s);
    }

    void aRemovedConnectionOrFolderCanBeMadeAgain() {
        shareEverything();
        const auto exported = files();
        QCOMPARE(m_bob->team("import"), u"done"_s);
        QVERIFY(connections::deleteProfile(*m_bob->database, m_bob->connection().id).result());
        QCOMPARE(m_bob->team("import"), u"done"_s);
        QCOMPARE(m_bob->savedText(u"Unpaid orders"_s), u"unpaid"_s);
        QVERIFY(QDir(pathOf({})).removeRecursively());
        QCOMPARE(m_alice->team("export"), u"done"_s);
        QCOMPARE(files(), exported);
    }

    void anotherClusterWithTheSameNameSharesOnlyMasksAndLock() {
        shareEverything();
        const auto exported = files();
        m_bob->setConnection({}, Access::Writable, u"127.0.0.2:1"_s);
        m_bob->save(u"Mine"_s, u"his"_s);
        VERIFY_CONTAINS(m_bob->team("import"), u"rename it");
        QCOMPARE(m_bob->connection().access(), Access::Production);
        QVERIFY(review::acceptances(*m_bob->database, m_bob->connection().id)->isEmpty());
        VERIFY_CONTAINS(m_bob->team("export"), u"another version");
        QCOMPARE(files(), exported);
    }

    void aLocalClusterGetsItsItemsBeforeItExists() {
        write(u"clusters/dev/cluster.yaml"_s, "name: local:dev\n");
        write(u"clusters/dev/saved/a.yaml"_s, "kind: search\nname: A\ntopics: orders\ntext: a\n");
        QCOMPARE(m_bob->team("import"), u"done"_s);
        QVERIFY(saved::findItem(*m_bob->database, u"local:dev"_s, u"A"_s));
        QCOMPARE(m_bob->team("export"), u"nothing"_s);
    }

    void aFolderThatChangesAfterThePlanIsRefused() {
        writeCluster();
        const auto plan = m_bob->planOf("import").value();
        writeCluster("{}", "127.0.0.2:1");
        QVERIFY(m_bob->apply(plan).error().code == ErrorCode::ChangedMeanwhile);
    }

    void lineEndsAndCommentsAreNoChange() {
        shareEverything();
        const auto plain = m_bob->planOf("import")->lines;
        const auto exported = files();
        for (const auto& [file, content] : exported.asKeyValueRange())
            QVERIFY(writeFile(pathOf(file), "\xEF\xBB\xBF# Edited\r\n" + QByteArray(content).replace("\n", "\r\n")));
        QVERIFY(m_bob->planOf("import")->lines == plain);
        QCOMPARE(m_alice->team("import"), u"nothing"_s);
        QCOMPARE(m_alice->team("export"), u"nothing"_s);
    }

    void aBadFileIsNamed_data() {
        QTest::addColumn<QString>("file");
        QTest::addColumn<QByteArray>("content"); // It is empty for a symbolic link.
        QTest::addColumn<QString>("reason");
        const auto row = [](const char* name, const QString& file, const QByteArray& content, const QString& reason) {
            QTest::newRow(name) << file << content << reason;
        };
        row("conflict", u"masks.yaml"_s, "a:\r\n<<<<<<< HEAD\r\n  key: hide\r\n=======\r\n", u"line 2: Git"_s);
        row("method", u"masks.yaml"_s, "a:\n  key: hid\n", u"line 2: hid"_s);
        row("webhook", u"alerts.yaml"_s, "disk:\n  webhook: https://localhost\n", u"line 2: The key webhook"_s);
        row("decoder", u"saved/a.yaml"_s, "kind: search\nname: A\ndecoder: sh\n", u"line 3"_s);
        row("misspelt", u"mask.yaml"_s, "{}", u"Samsa does not know"_s);
        row("huge", u"findings.yaml"_s, QByteArray(5'000'000, '#'), u"this file is larger"_s);
        row("linked file", u"masks.yaml"_s, {}, u"this is a symbolic link"_s);
        row("linked folder", u"saved"_s, {}, u"this is a symbolic link"_s);
    }
    void aBadFileIsNamed() {
        QFETCH(QString, file);
        QFETCH(QByteArray, content);
        QFETCH(QString, reason);
        writeCluster();
        if (content.isEmpty())
            QVERIFY(QFile::link(m_home->path(), pathOf(u"clusters/prod/"_s + file)));
        else
            write(u"clusters/prod/"_s + file, content);
        m_alice->setConnection({});
        VERIFY_CONTAINS(m_bob->team("import"), QString(file + u": "_s + reason));
        VERIFY_CONTAINS(m_alice->team("export"), QString(file + u": "_s + reason));
        QVERIFY(m_bob->connection().id.isEmpty());
    }
};

SAMSA_TEST(TeamTest)
#include "team_test.moc"
