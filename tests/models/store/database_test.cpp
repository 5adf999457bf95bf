#include "embedded-broker/base/directory_owner.h"
#include "models/audit/audit_export.h"
#include "models/audit/audit_table_model.h"
#include "models/connections/connection_store.h"
#include "models/connections/connection_text.h"
#include "models/store/database.h"
#include "models/store/state_paths.h"
#include "tests/support/test_registry.h"

#include <QAbstractItemModelTester>
#include <QDir>
#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>
#include <mutex>
#include <thread>
#include <unistd.h>
#include <vector>

using namespace models;
using store::Connection;
using store::Database;
using store::Migration;

namespace {

const QList<Migration>& firstSchema() {
    static const QList<Migration> schema{{1, "CREATE TABLE note(id INTEGER PRIMARY KEY, text TEXT NOT NULL) STRICT;"}};
    return schema;
}

const QList<Migration>& secondSchema() {
    static const QList<Migration> schema{firstSchema().first(), {2, "ALTER TABLE note ADD COLUMN colour TEXT NOT NULL DEFAULT 'none';"}};
    return schema;
}

Result<qint64> countNotes(Database& database) {
    return database
        .run<qint64>([](Connection& connection) -> Result<qint64> {
            auto rows = TRY(connection.query("SELECT count(*) FROM note"));
            return rows[0][0].toLongLong();
        })
        .result();
}

} // namespace

class DatabaseTest : public QObject {
    Q_OBJECT
private slots:
    /// A home on another disk is a link; a link in the file's own place is somebody else's.
    void directoriesMayBeLinks() {
        const QTemporaryDir home;
        QVERIFY(QDir(home.path()).mkpath(QStringLiteral("disk/samsa")));
        QVERIFY(QFile::link(home.filePath(QStringLiteral("disk")), home.filePath(QStringLiteral("share"))));
        const QString path = home.filePath(QStringLiteral("share/samsa/notes.db"));
        const auto opened = Database::open(path, firstSchema());
        QVERIFY2(opened, opened ? "" : qPrintable(opened.error().toString()));
        QCOMPARE(countNotes(**opened).value(), 0);
        QVERIFY(QFile::link(home.filePath(QStringLiteral("disk/samsa/notes.db")),
                            home.filePath(QStringLiteral("planted.db"))));
        QVERIFY(!Database::open(home.filePath(QStringLiteral("planted.db")), firstSchema()));
    }

    /// A directory that is there may be shared on purpose; one that is made here holds names of customers.
    void anotherUsersDirectoryIsRefused() {
        const QTemporaryDir directory;
        const auto path = directory.path().toStdString();
        const uid_t owner = ::geteuid() == 0 ? 4242 : ::geteuid(); // everybody trusts what root owns
        QCOMPARE(::chown(path.c_str(), owner, static_cast<gid_t>(-1)), 0);
        QVERIFY(broker::checkOwner(path, owner));
        QVERIFY(!broker::checkOwner(path, owner + 1));
    }

    void onlyAFreshDirectoryIsMadePrivate() {
        const QTemporaryDir home;
        const auto before = qgetenv("SAMSA_HOME");
        const auto shared = QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner | QFile::ReadGroup | QFile::ExeGroup;
        QVERIFY(QFile::setPermissions(home.path(), shared));
        const auto permissionsOf = [](const QString& path) {
            qputenv("SAMSA_HOME", path.toLocal8Bit());
            return QFile::permissions(models::store::stateDirectory()) & (QFile::ReadGroup | QFile::ReadOther);
        };
        const auto there = permissionsOf(home.path());
        const auto fresh = permissionsOf(home.filePath(QStringLiteral("fresh")));
        qputenv("SAMSA_HOME", before);
        QCOMPARE(there, QFile::Permissions(QFile::ReadGroup));
        QCOMPARE(fresh, QFile::Permissions());
    }

    void init() {
        m_dir = std::make_unique<QTemporaryDir>();
        m_path = m_dir->filePath(QStringLiteral("samsa.db"));
    }

    void keepsWhatWasWritten() {
        {
            auto database = Database::open(m_path, firstSchema()).value();
            const auto row = database->run<qint64>([](Connection& c) { return c.insert("INSERT INTO note(text) VALUES(?)", {QStringLiteral("it's \u00e4 'test'")}); }).result();
            QCOMPARE(row.value(), 1);
        }
        auto database = Database::open(m_path, firstSchema()).value();
        QCOMPARE(countNotes(*database).value(), 1);
    }

    void severalOpenANewOneAtOnce() {
        for (int round = 0; round < 10; ++round) {
            const QString path = m_path + QString::number(round);
            QList<QString> errors;
            std::mutex mutex;
            std::vector<std::thread> openers;
            openers.reserve(6);
            for (int i = 0; i < 6; ++i)
                openers.emplace_back([&] {
                    const auto opened = Database::open(path);
                    const std::lock_guard lock(mutex);
                    if (!opened)
                        errors.append(opened.error().why);
                });
            for (auto& opener : openers)
                opener.join();
            QVERIFY2(errors.isEmpty(), qPrintable(errors.value(0)));
        }
    }

    void migratesAndKeepsACopy() {
        {
            auto database = Database::open(m_path, firstSchema()).value();
            QVERIFY(database->run<qint64>([](Connection& c) { return c.insert("INSERT INTO note(text) VALUES('a')"); }).result().has_value());
        }
        {
            auto database = Database::open(m_path, secondSchema()).value();
            QCOMPARE(countNotes(*database).value(), 1);
        }
        QVERIFY(QFile::exists(m_path + QStringLiteral(".before-2")));
        auto copy = Database::open(m_path + QStringLiteral(".before-2"), firstSchema()).value();
        QCOMPARE(countNotes(*copy).value(), 1);
    }

    void aFailedMigrationChangesNothing() {
        Database::open(m_path, firstSchema()).value().reset();
        const QList<Migration> broken{firstSchema().first(), {2, "CREATE TABLE other(id INTEGER) STRICT; CREATE TABLE note(x);"}};
        QVERIFY(!Database::open(m_path, broken).has_value());
        auto database = Database::open(m_path, firstSchema()).value();
        QVERIFY(!database->run<QList<store::Row>>([](Connection& c) { return c.query("SELECT * FROM other"); }).result().has_value());
    }

    void aNewerFileIsLeftAlone() {
        Database::open(m_path, secondSchema()).value().reset();
        const auto opened = Database::open(m_path, firstSchema());
        QVERIFY(!opened.has_value());
        QVERIFY(opened.error().code == ErrorCode::Unsupported);
    }

    void damageIsAnErrorAndNotACrash() {
        QFile file(m_path);
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(QByteArray("SQLite format 3\0", 16) + QByteArray(5000, 'x'));
        file.close();
        QVERIFY(!Database::open(m_path, firstSchema()).has_value());
    }

    void transactionsAreAllOrNothing() {
        auto database = Database::open(m_path, firstSchema()).value();
        const auto done = database->run<void*>([](Connection& c) -> Result<void*> {
            auto outcome = c.transaction([](Connection& inner) -> Result<void> {
                if (auto first = inner.execute("INSERT INTO note(text) VALUES('a')"); !first)
                    return first;
                return inner.execute("INSERT INTO note(text) VALUES(NULL)");
            });
            if (!outcome)
                return std::unexpected(outcome.error());
            return nullptr;
        }).result();
        QVERIFY(!done.has_value());
        QCOMPARE(countNotes(*database).value(), 0);
    }

    void samsaHomeMovesAllState() {
        qputenv("SAMSA_HOME", m_dir->filePath(QStringLiteral("home")).toUtf8());
        QCOMPARE(store::databasePath(), m_dir->filePath(QStringLiteral("home/samsa.db")));
        QVERIFY(QDir(m_dir->filePath(QStringLiteral("home"))).exists());
        qunsetenv("SAMSA_HOME");
    }

    // ---- connections ------------------------------------------------------------------------------------------------------------
    void connectionsComeBackWithoutSecrets() {
        QString id;
        {
            auto database = Database::open(m_path).value();
            connections::ConnectionStore store(database);
            connections::ConnectionProfile profile;
            profile.name = QStringLiteral("payments");
            profile.config.bootstrapServers = QStringLiteral("a:1,b:2");
            profile.config.properties[QStringLiteral("sasl.username")] = QStringLiteral("alice");
            profile.config.properties[QStringLiteral("sasl.password")] = QStringLiteral("planted-secret-7261"); // in the wrong place
            profile.production = true;
            QStringList kept;
            id = store.save(profile, &kept);
            QCOMPARE(kept, QStringList{QStringLiteral("sasl.password")});
            QCOMPARE(store.find(id)->config.secrets.value(QStringLiteral("sasl.password")), QStringLiteral("planted-secret-7261"));
        }
        for (const auto& file : QDir(m_dir->path()).entryList(QDir::Files)) {
            QFile handle(m_dir->filePath(file));
            QVERIFY(handle.open(QIODevice::ReadOnly));
            QVERIFY2(!handle.readAll().contains("planted-secret-7261"), qPrintable(file));
        }
        auto database = Database::open(m_path).value();
        connections::ConnectionStore store(database);
        QSignalSpy loaded(&store, &connections::ConnectionStore::loaded);
        store.load();
        QTRY_VERIFY_WITH_TIMEOUT(!loaded.isEmpty(), 20'000); // a quick answer is there already
        QCOMPARE(store.profiles().size(), 1);
        QCOMPARE(store.profiles()[0].id, id);
        QCOMPARE(store.profiles()[0].config.properties.value(QStringLiteral("sasl.username")), QStringLiteral("alice"));
        QVERIFY(store.profiles()[0].config.secrets.isEmpty());
        QVERIFY(store.profiles()[0].opensReadOnly());
    }

    void pastedTextIsUnderstood() {
        const auto plain = connections::parsePasted(QStringLiteral("localhost:9092,localhost:9093"));
        QCOMPARE(plain->config.servers().size(), 2);
        const auto properties = connections::parsePasted(QStringLiteral(
            "# mine\nbootstrap.servers = "
            "broker:9092\nsecurity.protocol=SASL_SSL\nsasl.mechanism=PLAIN\nsasl.username=u\nsasl.password=p=q\n"));
        QVERIFY2(properties.has_value(), properties ? "" : qPrintable(properties.error().toString()));
        QCOMPARE(properties->config.bootstrapServers, QStringLiteral("broker:9092"));
        QCOMPARE(properties->config.secrets.value(QStringLiteral("sasl.password")), QStringLiteral("p=q"));
        QVERIFY(!connections::parsePasted(QStringLiteral("no such thing")).has_value());
        QVERIFY(connections::parsePasted(QStringLiteral("bootstrap.servers=a:1\nno.such.property=1")).has_value());
        QVERIFY(!connections::parsePasted(QStringLiteral("host:notaport")).has_value());
    }

    /// The file that the first release left; its text stays as it is.
    void theFirstReleasesAuditLogIsReadAndGoesOn() {
        static const QList<Migration> first{{3, R"sql(
            CREATE TABLE connection (id TEXT PRIMARY KEY, position INTEGER NOT NULL, name TEXT NOT NULL, servers TEXT NOT NULL, properties TEXT NOT NULL,
                colour TEXT NOT NULL, production INTEGER NOT NULL, read_only INTEGER NOT NULL) STRICT;
            CREATE TABLE audit (id INTEGER PRIMARY KEY AUTOINCREMENT, started_ms INTEGER NOT NULL, ended_ms INTEGER, cluster_key TEXT NOT NULL, cluster_name TEXT NOT NULL,
                kind TEXT NOT NULL, target TEXT NOT NULL, before TEXT NOT NULL, after TEXT NOT NULL, command TEXT NOT NULL, outcome TEXT NOT NULL, detail TEXT NOT NULL,
                actor TEXT NOT NULL) STRICT;
            CREATE INDEX audit_by_cluster ON audit(cluster_key, id);
            CREATE TABLE view_state (cluster_key TEXT NOT NULL, name TEXT NOT NULL, version INTEGER NOT NULL, value TEXT NOT NULL, saved_ms INTEGER NOT NULL,
                PRIMARY KEY (cluster_key, name)) STRICT;
            CREATE TABLE replay (id TEXT PRIMARY KEY, request TEXT NOT NULL, created_ms INTEGER NOT NULL, updated_ms INTEGER NOT NULL, state TEXT NOT NULL,
                source_servers TEXT NOT NULL, source_topic TEXT NOT NULL, target_servers TEXT NOT NULL, target_topic TEXT NOT NULL, keep_partition INTEGER NOT NULL,
                transactional INTEGER NOT NULL, sent INTEGER NOT NULL, bytes INTEGER NOT NULL, repeated INTEGER NOT NULL, detail TEXT NOT NULL) STRICT;
            CREATE INDEX replay_by_request ON replay(request, state);
            CREATE TABLE replay_range (replay TEXT NOT NULL, partition INTEGER NOT NULL, first INTEGER NOT NULL, until INTEGER NOT NULL,
                PRIMARY KEY (replay, partition, first)) STRICT, WITHOUT ROWID;
            CREATE TABLE replay_position (replay TEXT NOT NULL, partition INTEGER NOT NULL, position INTEGER NOT NULL, PRIMARY KEY (replay, partition)) STRICT, WITHOUT ROWID;
            CREATE TABLE lag_alert (cluster_key TEXT NOT NULL, group_id TEXT NOT NULL, measure TEXT NOT NULL, threshold INTEGER NOT NULL, for_ms INTEGER NOT NULL,
                firing_since_ms INTEGER, PRIMARY KEY (cluster_key, group_id)) STRICT;
            INSERT INTO audit VALUES(7, 1000, 2000, 'c-1', 'payments', 'AlterConfig', 'orders', 'retention.ms: 604800000 (default)', 'retention.ms: 1000',
                'kafka-configs.sh', 'Done', 'retention.ms=1000', 'anna');
        )sql"}};
        QVERIFY(Database::open(m_path, first).has_value());
        auto opened = Database::open(m_path);
        QVERIFY2(opened.has_value(), opened ? "" : qPrintable(opened.error().toString()));
        QVERIFY(QFile::exists(m_path + QStringLiteral(".before-%1").arg(store::migrations().last().version)));
        audit::AuditLog log(*opened);
        const auto rows = log.newest({}, 10).result().value();
        QCOMPARE(rows.size(), 1);
        QCOMPARE(rows[0].id, 7);
        QCOMPARE(rows[0].after, QStringLiteral("retention.ms: 1000"));
        QCOMPARE(rows[0].actor, QStringLiteral("anna"));
        QVERIFY(rows[0].outcome == audit::Outcome::Done);
        QVERIFY(rows[0].undo.isEmpty() && rows[0].undoText.isEmpty() && rows[0].undoneBy == 0);
        QCOMPARE(log.intend(rows[0]).result().value(), 8);
    }

    // ---- audit ------------------------------------------------------------------------------------------------------------------
    void whatWasNotClosedIsUnknown() {
        auto database = Database::open(m_path).value();
        audit::AuditLog log(database);
        audit::AuditEntry entry;
        entry.startedMs = 5;
        entry.clusterKey = QStringLiteral("c-1");
        entry.kind = QStringLiteral("DeleteTopic");
        entry.target = QStringLiteral("orders");
        const auto first =
            audit::AuditLog(Database::open(m_path).value()).intend(entry).result().value(); // Its writer ends.
        const auto second = log.intend(entry).result().value();
        QVERIFY(log.close(second, audit::Outcome::Done, QStringLiteral("gone"), QStringLiteral("verified")).result().has_value());
        QCOMPARE(log.closeForgotten().result().value(), 1);
        const auto rows = log.newest(QStringLiteral("c-1"), 10).result().value();
        QCOMPARE(rows.size(), 2);
        QVERIFY(rows[0].outcome == audit::Outcome::Done);
        QCOMPARE(rows[0].after, QStringLiteral("gone"));
        QCOMPARE(rows[1].id, first);
        QVERIFY(rows[1].outcome == audit::Outcome::Unknown);
        QVERIFY(log.newest(QStringLiteral("other"), 10).result().value().isEmpty());

        audit::AuditTableModel model(&log);
        QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::QtTest);
        QTRY_COMPARE(model.rowCount(), 2);
        log.intend(entry);
        QTRY_COMPARE(model.rowCount(), 3);
    }

    void theLogIsSearched() {
        audit::AuditLog log(Database::open(m_path).value());
        const auto add = [&log](const char* key, const char* kind, const char* target, qint64 ms) {
            audit::AuditEntry entry;
            entry.startedMs = ms;
            entry.clusterKey = entry.clusterName = QString::fromLatin1(key);
            entry.kind = QString::fromLatin1(kind);
            entry.target = QString::fromLatin1(target);
            entry.after = QStringLiteral("retention.ms: 100%");
            return log.intend(entry).result().value();
        };
        add("c-1", "CreateTopic", "orders", 10);
        add("c-1", "AlterConfig", "a_b", 20);
        add("c-2", "AlterConfig", "Orders.dead", 30);
        add("localhost:19092", "ReplayMessages", "aXb", 40);
        const auto targets = [&log](const audit::AuditQuery& query) {
            QStringList all;
            const auto found = log.find(query).result().value();
            for (const auto& entry : found)
                all.append(entry.target);
            return all.join(u' ');
        };
        QCOMPARE(targets({}), QStringLiteral("aXb Orders.dead a_b orders"));
        QCOMPARE(targets({.words = QStringLiteral("ORDERS")}), QStringLiteral("Orders.dead orders"));
        QCOMPARE(targets({.words = QStringLiteral("create topic")}), QStringLiteral("orders"));
        QCOMPARE(targets({.words = QStringLiteral("a_b")}), QStringLiteral("a_b")); // letters, not patterns
        QCOMPARE(targets({.words = QStringLiteral("100% c-2")}), QStringLiteral("Orders.dead"));
        QCOMPARE(targets({.kind = QStringLiteral("AlterConfig"), .sinceMs = 25}), QStringLiteral("Orders.dead"));
        QCOMPARE(targets({.clusterKey = QStringLiteral("c-1"), .addresses = {QStringLiteral("localhost:19092")}}),
                 QStringLiteral("aXb a_b orders"));
        QCOMPARE(targets({.count = 1}), QStringLiteral("aXb"));
        const auto choices = log.choices().result().value();
        QCOMPARE(choices.clusters.size(), 3);
        QCOMPARE(choices.kinds, (QStringList{QStringLiteral("AlterConfig"), QStringLiteral("CreateTopic"),
                                             QStringLiteral("ReplayMessages")}));
    }

    void anExportIsHarmlessInASpreadsheetAndExactAsJson() {
        audit::AuditEntry entry;
        entry.id = 3;
        entry.startedMs = 1'800'000'000'000;
        entry.target = QStringLiteral("=cmd|' /C calc'!A0");
        entry.before = QStringLiteral("a: 1\nb: \"2\"");
        const QByteArray csv = audit::toCsv({entry});
        QVERIFY2(csv.contains(",'=cmd|"), csv.constData());
        QVERIFY2(csv.contains("\"a: 1\nb: \"\"2\"\"\""), csv.constData());
        QVERIFY2(csv.contains("2027-01-15T08:00:00.000Z"), csv.constData());
        const auto json = QJsonDocument::fromJson(audit::toJson({entry})).array();
        QCOMPARE(json.size(), 1);
        QCOMPARE(json[0][QStringLiteral("target")].toString(), entry.target);
        QCOMPARE(json[0][QStringLiteral("before")].toString(), entry.before);
        QCOMPARE(json[0][QStringLiteral("id")].toInt(), 3);
    }

private:
    std::unique_ptr<QTemporaryDir> m_dir;
    QString m_path;
};

SAMSA_TEST(DatabaseTest)
#include "database_test.moc"
