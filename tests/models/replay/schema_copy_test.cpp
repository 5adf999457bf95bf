// Which bytes a copy between registries takes for schema IDs.
#include "models/replay/schema_copy.h"

#include "tests/support/http_server.h"
#include "tests/support/test_registry.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QRandomGenerator>
#include <QTest>
#include <QtEndian>

using namespace Qt::StringLiterals;

namespace {

const QByteArray kSourceId("\0\0\0\0\1", 5);
const QByteArray kTargetId("\0\0\0\0\7", 5);

/// A copy of the topic "balances". A record of one long has the ID 1 in the source's registry, and 7 in the target's.
struct SchemaCopyRig {
    explicit SchemaCopyRig(const std::string& subject)
        : source([subject](const std::string& request) { return answer(request, 1, subject); })
        , target([subject](const std::string& request) { return answer(request, 7, subject); }) {
        order.sourceTopic = order.targetTopic = u"balances"_s;
        order.source.set(u"schema.registry.url"_s, u"http://127.0.0.1:%1"_s.arg(source.port()));
        order.target.set(u"schema.registry.url"_s, u"http://127.0.0.1:%1"_s.arg(target.port()));
    }

    static std::string answer(const std::string& request, int id, const std::string& subject) {
        const QString path = QString::fromStdString(request).section(u' ', 1, 1).section(u'?', 0, 0);
        if (path.endsWith(u"/versions") && subject == "busy")
            return tests::HttpServer::reply(429, "{}");
        if (path == u"/schemas/ids/%1/versions"_s.arg(id))
            return tests::HttpServer::reply(200, R"([{"version":1,"subject":")" + subject + "\"}]");
        if (path != u"/schemas/ids/%1"_s.arg(id) && !request.starts_with("POST /subjects/"))
            return tests::HttpServer::reply(404, R"({"error_code":40403,"message":"not found"})");
        const QString schema = uR"({"type":"record","name":"Visit","fields":[{"name":"at","type":"long"}]})"_s;
        const QJsonObject found{{u"id"_s, id}, {u"version"_s, 1}, {u"schema"_s, schema}};
        return tests::HttpServer::reply(200, QJsonDocument(found).toJson().toStdString());
    }

    /// Plans with all keys as its sample, and then copies them.
    QByteArrayList copied(const QByteArrayList& keys) {
        QList<models::client::Record> records(keys.size());
        models::replay::SchemaCopier planner(order, nullptr);
        for (qsizetype i = 0; i < keys.size(); ++i) {
            records[i].key = keys[i];
            planner.note(records[i]).value();
        }
        warnings = planner.copy(planner.noted(), false).value().warnings.join(u' ');
        for (const auto& each : planner.noted())
            order.decided.schemaIds.append(each.storedText());
        order.decided.schemaIds += planner.rejected();
        order.decided = models::replay::fromStored(toStored(order)).value().decided;
        models::replay::SchemaCopier copier(order, nullptr);
        QByteArrayList result;
        for (auto& record : records) {
            copier.rewrite(record).value();
            result.append(*record.key);
        }
        return result;
    }

    tests::HttpServer source, target;
    models::replay::Order order;
    QString warnings;
};

} // namespace

class SchemaCopyTest : public QObject {
    Q_OBJECT
private slots:
    void numbersThatBeginLikeAnIdStay() {
        QByteArrayList keys;
        for (qint64 number = 25'200'128; number < 25'200'200; ++number) { // Each of them decodes as a Visit.
            keys.append(QByteArray(8, '\0'));
            qToBigEndian(number, keys.last().data());
        }
        for (const char* subject : {"visits-value", "visits-key", "balances-value", "balances-eu-key", "Visit"}) {
            SchemaCopyRig rig(subject);
            QVERIFY2(rig.copied(keys) == keys, subject);
            QVERIFY2(rig.warnings.contains(u"(72)") && rig.warnings.contains(QLatin1String(subject)), subject);
        }
        SchemaCopyRig rig("balances-Visit");
        keys.append(kSourceId + "\x02\x02\x02");
        QVERIFY(rig.copied(keys) == keys);
    }

    void longKeysThatFitCountWhateverTheirSubject() {
        QCOMPARE(SchemaCopyRig("visits-value").copied({kSourceId + "\x80\x80\x80\x01"}).first(),
                 kTargetId + "\x80\x80\x80\x01");
    }

    void aBusyRegistryIsNoEvidence() {
        SchemaCopyRig rig("busy");
        models::client::Record record;
        record.key = kSourceId + "\x80\x80\x01";
        const auto noted = models::replay::SchemaCopier(rig.order, nullptr).note(record);
        QVERIFY(!noted && noted.error().code == models::ErrorCode::Busy);
    }

    void randomBytesStay() {
        QRandomGenerator random(40);
        QByteArrayList keys;
        for (int i = 0; i < 500; ++i) {
            keys.append(i % 2 == 0 ? kSourceId : QByteArray());
            for (int left = i % 4 == 0 ? 3 : random.bounded(11, 30); left > 0; --left)
                keys.last().append(static_cast<char>(random.bounded(256)));
        }
        QVERIFY(SchemaCopyRig("visits-key").copied(keys) == keys);
    }

    void oneKeyThatFitsByChanceProvesNothing() {
        QByteArrayList keys{kSourceId + "\x02"};
        for (char last = 0; last < 100; ++last)
            keys.append(kSourceId + "\x02\x02\x02\x02" + last);
        SchemaCopyRig rig("visits-key");
        QVERIFY(rig.copied(keys) == keys && rig.warnings.contains(u"(101)"));
    }

    void theTopicsOwnSubjectProvesAnId() {
        QCOMPARE(SchemaCopyRig("balances-key").copied({kSourceId + "\x80\x80\x01"}).first(),
                 kTargetId + "\x80\x80\x01");
    }

    void aKeyThatIsNoNumberProvesTheIdOfTheOthers() {
        SchemaCopyRig rig("Visit");
        QCOMPARE(rig.copied({kSourceId + "\x80\x80\x01", kSourceId + "\x02"}),
                 (QByteArrayList{kTargetId + "\x80\x80\x01", kTargetId + "\x02"}));
        QCOMPARE(rig.warnings, QString());
        // The copy is resumed, and what is left is no proof by itself. The second key is cut off.
        QCOMPARE(rig.copied({kSourceId + "\x80\x80\x01", kSourceId + "\x80"}),
                 (QByteArrayList{kTargetId + "\x80\x80\x01", kTargetId + "\x80"}));
    }

    void keysThatAllFitARecordOfTheTopicHaveAnId() {
        QCOMPARE(SchemaCopyRig("balances-Visit").copied({kSourceId + "\x80\x80\x01"}).first(),
                 kTargetId + "\x80\x80\x01");
    }
};

SAMSA_TEST(SchemaCopyTest)
#include "schema_copy_test.moc"
