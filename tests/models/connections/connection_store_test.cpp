// What the database keeps of connections, and what it never sees.
#include "models/connections/cluster_lock.h"
#include "models/connections/connection_store.h"
#include "tests/support/heard.h"

#include "tests/support/test_registry.h"

#include <QDir>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

using namespace models;
using namespace models::connections;
using namespace Qt::StringLiterals;

namespace {

ConnectionProfile profileOf(const QString& name) {
    ConnectionProfile profile;
    profile.name = name;
    profile.config.bootstrapServers = u"kafka.example.org:9092"_qs;
    return profile;
}

QStringList namesOf(const ConnectionStore& store) {
    QStringList names;
    for (const auto& profile : store.profiles())
        names.append(profile.name);
    return names;
}

} // namespace

class ConnectionStoreTest : public QObject {
    Q_OBJECT
private slots:
    void init() {
        m_dir = std::make_unique<QTemporaryDir>();
        m_path = m_dir->filePath(u"samsa.db"_qs);
    }

    void whatIsSavedWhileItIsReadStays() {
        QString kept, edited, removed;
        {
            ConnectionStore store(store::Database::open(m_path).value());
            kept = store.save(profileOf(u"kept"_qs));
            edited = store.save(profileOf(u"edited"_qs));
            removed = store.save(profileOf(u"removed"_qs));
        }
        auto database = store::Database::open(m_path).value();
        ConnectionStore store(database);
        QSignalSpy loaded(&store, &ConnectionStore::loaded);
        store.load();
        auto profile = profileOf(u"edited anew"_qs);
        profile.id = edited;
        store.save(profile);
        store.remove(removed);
        const QString added = store.save(profileOf(u"added"_qs));
        QTRY_VERIFY_WITH_TIMEOUT(!loaded.isEmpty(), 20'000); // a quick answer is there already
        QCOMPARE(namesOf(store), (QStringList{u"kept"_qs, u"edited anew"_qs, u"added"_qs}));
        QVERIFY(store.find(added));
        // And the database says the same afterwards.
        ConnectionStore again(database);
        QSignalSpy read(&again, &ConnectionStore::loaded);
        again.load();
        QTRY_VERIFY_WITH_TIMEOUT(!read.isEmpty(), 20'000);
        QCOMPARE(namesOf(again), namesOf(store));
    }

    void namesOfSecretsAreKeptAndTheirPlace() {
        QString id;
        {
            ConnectionStore store(store::Database::open(m_path).value());
            auto profile = profileOf(u"payments"_qs);
            profile.config.set(u"sasl.password"_qs, u"planted-secret-7261"_qs);
            profile.place = SecretStorage::Vault;
            profile.service = u"confluent"_qs;
            profile.readablePassword = true;
            id = store.save(profile);
        }
        ConnectionStore store(store::Database::open(m_path).value());
        QSignalSpy loaded(&store, &ConnectionStore::loaded);
        store.load();
        QTRY_VERIFY_WITH_TIMEOUT(!loaded.isEmpty(), 20'000);
        const auto& profile = *store.find(id);
        QVERIFY(profile.place == SecretStorage::Vault);
        QCOMPARE(profile.service, u"confluent"_qs);
        QVERIFY(profile.readablePassword);
        QCOMPARE(profile.secretNames, QStringList{u"sasl.password"_qs});
        QCOMPARE(profile.missingSecrets(), profile.secretNames);
        QVERIFY(profile.config.properties.isEmpty()); // nothing of ours reaches librdkafka
        store.giveSecrets(id, {{u"sasl.password"_qs, u"s"_qs}, {u"other"_qs, u"not asked for"_qs}});
        QVERIFY(store.find(id)->missingSecrets().isEmpty());
        QCOMPARE(store.find(id)->config.secrets.size(), 1);
        QVERIFY(filesWith("planted-secret-7261").isEmpty());
    }

    /// A registry is a part of the connection, and its login a secret like any other.
    void theSchemaRegistryIsKept() {
        QString id;
        {
            ConnectionStore store(store::Database::open(m_path).value());
            auto profile = profileOf(u"payments"_qs);
            profile.config.set(u"schema.registry.url"_qs, u"https://registry.example.org/a"_qs);
            profile.config.set(u"basic.auth.user.info"_qs, u"key:planted-secret-9034"_qs);
            profile.place = SecretStorage::Vault;
            id = store.save(profile);
        }
        ConnectionStore store(store::Database::open(m_path).value());
        QSignalSpy loaded(&store, &ConnectionStore::loaded);
        store.load();
        QTRY_VERIFY_WITH_TIMEOUT(!loaded.isEmpty(), 20'000);
        QCOMPARE(store.find(id)->config.properties.value(u"schema.registry.url"_qs),
                 u"https://registry.example.org/a"_qs);
        QCOMPARE(store.find(id)->missingSecrets(), QStringList{u"basic.auth.user.info"_qs});
        QVERIFY(filesWith("planted-secret-9034").isEmpty());
    }

    /// Profiles from before there was a way have none, and the way of others comes back; its password is nowhere.
    void theWayToTheClusterIsKept() {
        QString id;
        {
            auto database = store::Database::open(m_path).value();
            QVERIFY(database
                        ->run<void*>([](store::Connection& c) -> Result<void*> {
                            TRY(c.execute("INSERT INTO connection "
                                          "VALUES('c-old',0,'old','a:1','{\"client.rack\":\"eu\",\"samsa.service\":"
                                          "\"msk\"}','',0,0)"));
                            return nullptr;
                        })
                        .result()
                        .has_value());
            ConnectionStore store(database);
            auto profile = profileOf(u"far"_qs);
            profile.config.set(u"samsa.proxy"_qs, u"socks5://me:planted-secret-7261@proxy:1080"_qs);
            id = store.save(profile);
        }
        ConnectionStore store(store::Database::open(m_path).value());
        QSignalSpy loaded(&store, &ConnectionStore::loaded);
        store.load();
        QTRY_VERIFY_WITH_TIMEOUT(!loaded.isEmpty(), 20'000);
        QCOMPARE(store.find(u"c-old"_qs)->config.properties, (QMap<QString, QString>{{u"client.rack"_qs, u"eu"_qs}}));
        QCOMPARE(store.find(id)->config.properties.value(u"samsa.proxy"_qs), u"socks5://me@proxy:1080"_qs);
        QCOMPARE(store.find(id)->missingSecrets(), QStringList{u"samsa.proxy.password"_qs});
        QVERIFY(filesWith("planted-secret-7261").isEmpty());
    }

    /// What a bastion calls localhost is not this computer, nor another bastion; a name means the same from everywhere.
    void aLockKnowsWhoseLocalhostItIs() {
        auto local = profileOf(u"far"_qs);
        local.production = true;
        local.config.bootstrapServers = u"localhost:9092,Kafka-1.far:9092"_qs;
        local.config.set(u"samsa.proxy"_qs, u"ssh://bastion"_qs);
        const QList<ConnectionProfile> profiles{local};
        QVERIFY(!locksOn(profiles, {{}, {u"127.0.0.1:9092"_qs}, u"ssh://bastion"_qs}).isEmpty());
        QVERIFY(locksOn(profiles, {{}, {u"127.0.0.1:9092"_qs}, u"ssh://other"_qs}).isEmpty());
        QVERIFY(locksOn(profiles, {{}, {u"localhost:9092"_qs}}).isEmpty());
        QVERIFY(!locksOn(profiles, {{}, {u"kafka-1.far:9092"_qs}, u"socks5://proxy:1080"_qs}).isEmpty());
    }

    void learningAClusterIdDuringAReloadKeepsAnEdit() {
        auto database = store::Database::open(m_path).value();
        ConnectionStore window(database);
        auto edited = *window.find(window.save(profileOf(u"payments"_qs)));
        edited.production = true;
        ConnectionStore(database).save(edited);
        QSignalSpy loaded(&window, &ConnectionStore::loaded);
        window.load();
        window.noteCluster(edited.id, u"abc"_qs);
        QTRY_VERIFY_WITH_TIMEOUT(!loaded.isEmpty(), 20'000);
        for (const auto& profile : {*window.find(edited.id), storedProfiles(*database).value().first()})
            QVERIFY(profile.production && profile.clusterId == u"abc");
    }

    void aLockHoldsHoweverTheClusterIsCalled() {
        auto database = store::Database::open(m_path).value();
        ConnectionStore store(database);
        auto payments = profileOf(u"payments"_qs);
        payments.config.bootstrapServers = u"localhost:19092"_qs;
        payments.production = true;
        const QString id = store.save(payments);
        store.save(profileOf(u"test"_qs));
        const auto stored = [&] { return storedProfiles(*database).value(); };
        const auto lockOf = [&](const QString& clusterId, const QStringList& servers) {
            return locksOn(stored(), {clusterId, servers}).value(0).name;
        };
        // It was never connected: its addresses tell, however they are written.
        QCOMPARE(lockOf(u"abc"_qs, {u"127.0.0.1:19092"_qs}), u"payments"_qs);
        QCOMPARE(lockOf(u"abc"_qs, {u"LOCALHOST:19092"_qs}), u"payments"_qs);
        QCOMPARE(lockOf(u"abc"_qs, {u"127.0.0.1:19093"_qs}), QString());
        // From then on its id does: another broker of it is the same cluster.
        store.noteCluster(id, u"abc"_qs);
        QCOMPARE(lockOf(u"abc"_qs, {u"127.0.0.1:19093"_qs}), u"payments"_qs);
        QCOMPARE(lockOf(u"def"_qs, {u"127.0.0.1:19093"_qs}), QString());
        QVERIFY(locksOn(stored(), {}).isEmpty());
    }

    /// A database that a careless Samsa wrote: the value goes from every file, and lives on in memory to be kept in its right place.
    void secretsInTheDatabaseAreTakenOut() {
        {
            auto database = store::Database::open(m_path).value();
            QVERIFY(database
                        ->run<void*>([](store::Connection& c) -> Result<void*> {
                            TRY(c.execute("INSERT INTO connection "
                                          "VALUES('c-old',0,'old','a:1','{\"sasl.password\":\"planted-secret-7261\","
                                          "\"sasl.username\":\"u\"}','',0,0)"));
                            TRY(c.query("PRAGMA wal_checkpoint(TRUNCATE)"));
                            return nullptr;
                        })
                        .result()
                        .has_value());
        }
        QVERIFY(QFile::copy(m_path, m_path + u".before-2"_qs));
        QCOMPARE(filesWith("planted-secret-7261").size(), 3); // The third is the spare copy.
        {
            ConnectionStore store(store::Database::open(m_path).value());
            QSignalSpy found(&store, &ConnectionStore::secretsFound);
            store.load();
            QVERIFY(tests::heard(found, 20'000));
            QCOMPARE(found[0][0].toString(), u"c-old"_qs);
            QCOMPARE(store.find(u"c-old"_qs)->config.secrets.value(u"sasl.password"_qs), u"planted-secret-7261"_qs);
            QCOMPARE(store.find(u"c-old"_qs)->config.properties.keys(), QStringList{u"sasl.username"_qs});
        } // the database finishes what was queued
        QVERIFY2(filesWith("planted-secret-7261").isEmpty(), qPrintable(filesWith("planted-secret-7261").join(u' ')));
    }

private:
    [[nodiscard]] QStringList filesWith(const QByteArray& text) const {
        QStringList found;
        for (const auto& name : QDir(m_dir->path()).entryList(QDir::Files | QDir::Hidden)) {
            QFile file(m_dir->filePath(name));
            if (file.open(QIODevice::ReadOnly) && file.readAll().contains(text))
                found.append(name);
        }
        return found;
    }
    std::unique_ptr<QTemporaryDir> m_dir;
    QString m_path;
};

SAMSA_TEST(ConnectionStoreTest)
#include "connection_store_test.moc"
