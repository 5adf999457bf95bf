// The generated configuration. tests/compatibility/ecosystem/mirrors runs it with MirrorMaker.
#include "models/mirrors/mirror_config.h"
#include "tests/support/test_registry.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>

using namespace Qt::StringLiterals;
using models::mirrors::MirrorSpec;
using models::mirrors::writeMirrorConfig;

class MirrorConfigTest : public QObject {
    Q_OBJECT
    static MirrorSpec plainSpec() {
        return {{u"east"_s, {u"a:9092"_s, {}, {}}, 3, 2}, {u"west"_s, {u"b:9092"_s, {}, {}}, 3, 2}};
    }
    static QString valueIn(const MirrorSpec& spec, const QString& name) {
        for (const auto& line : writeMirrorConfig(spec)->text.split(u'\n'))
            if (line.startsWith(name + u'='))
                return line.mid(name.size() + 1);
        return u"(none)"_s;
    }
    static QString notesOf(const MirrorSpec& spec) { return writeMirrorConfig(spec)->notes.join(u' '); }

private slots:
    void theDefaultsAreSafe() {
        auto spec = plainSpec();
        QCOMPARE(valueIn(spec, u"east.consumer.isolation.level"_s), u"read_committed"_s);
        QCOMPARE(valueIn(spec, u"east->west.replication.factor"_s), u"3"_s);
        QCOMPARE(valueIn(spec, u"west->east.enabled"_s), u"false"_s);
        QVERIFY(valueIn(spec, u"east->west.topics.exclude"_s).contains(u"_schemas"));
        QCOMPARE(notesOf(spec), QString());
        spec.target.minInSync = 1;
        QVERIFY(notesOf(spec).contains(u"do not inherit min.insync.replicas"));
        spec.target.minInSync = 3;
        QVERIFY(notesOf(spec).contains(u"cannot write while one of them is down"));
        spec.target.brokers = 6;
        spec.source.brokers = 1;
        QCOMPARE(valueIn(spec, u"east->west.replication.factor"_s), u"4"_s);
        QCOMPARE(valueIn(spec, u"west->east.heartbeats.topic.replication.factor"_s), u"1"_s);
    }

    void namesAreEscapedTwice() {
        auto spec = plainSpec();
        spec.topics = QStringList{u"shop.*"_s};
        spec.groups = QStringList{u"ab \u00e4\n${x}"_s};
        QCOMPARE(valueIn(spec, u"east->west.topics"_s), u"shop\\\\..*,heartbeats"_s);
        QCOMPARE(valueIn(spec, u"east->west.groups"_s), u"ab\\\\x20\\u00e4\\\\x0a\\\\$\\\\{x\\\\}"_s);
        spec.groups = QStringList{u"a,b"_s};
        QVERIFY(writeMirrorConfig(spec).error().why.contains(u"no checkpoints"));
    }

    void secretsBecomeVariables() {
        auto spec = plainSpec();
        for (const auto& [name, value] :
             {std::pair("security.protocol", "sasl_ssl"), std::pair("sasl.mechanisms", "SCRAM-SHA-512"),
              std::pair("sasl.username", "a\"b"), std::pair("sasl.password", "horse"),
              std::pair("ssl.keystore.location", "/k.p12"), std::pair("ssl.keystore.password", "horse"),
              std::pair("ssl.ca.pem", "horse\n-----BEGIN CERTIFICATE-----\nAA==\n-----END CERTIFICATE-----\n")})
            spec.source.config.set(QString::fromUtf8(name), QString::fromUtf8(value));
        QVERIFY(valueIn(spec, u"east.sasl.jaas.config"_s)
                    .endsWith(u"username=\"a\\\\\"b\" password=\"${env:MIRROR_SOURCE_PASSWORD}\";"));
        QCOMPARE(valueIn(spec, u"config.providers"_s), u"env"_s);
        QVERIFY(notesOf(spec).contains(u"MIRROR_SOURCE_KEYSTORE_PASSWORD"));
        QVERIFY(!writeMirrorConfig(spec)->text.contains(u"horse"));

        spec.form = MirrorSpec::Form::Connectors;
        const QString text = writeMirrorConfig(spec)->text;
        QVERIFY(!text.contains(u"horse"));
        const auto connectors = QJsonDocument::fromJson(text.toUtf8()).array();
        QCOMPARE(connectors.size(), 3);
        QCOMPARE(connectors.at(0)[u"config"][u"producer.override.bootstrap.servers"].toString(), u"a:9092"_s);
        QCOMPARE(connectors.at(1)[u"config"][u"source.consumer.isolation.level"].toString(), u"read_committed"_s);
    }

    void aliasesThatCannotWorkAreRefused() {
        for (const auto& alias : {u""_s, u"a.b"_s, u"a b"_s, u"west"_s, u"a\n"_s}) {
            auto spec = plainSpec();
            spec.source.alias = alias;
            QVERIFY2(!writeMirrorConfig(spec), qPrintable(alias));
        }
        QCOMPARE(models::mirrors::aliasFor(u"Prod (eu.1)"_s, u"."_s), u"Prod-eu-1"_s);
        QCOMPARE(models::mirrors::aliasFor(u"prod-eu"_s, u"-"_s), u"prodeu"_s);
    }
};

SAMSA_TEST(MirrorConfigTest)
#include "config_test.moc"
