// What becomes of a request under a provider's rules.
#include "models/providers/provider_admin_acls.h"
#include "models/providers/provider_admin_topics.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace models;
using namespace Qt::StringLiterals;

class ProviderDecisionsTest : public QObject {
    Q_OBJECT

    static providers::TopicRules heroku(const QString& plan) {
        providers::TopicRules rules{.provider = u"Heroku"_s, .settings = {u"cleanup.policy"_s, u"retention.ms"_s}};
        rules.defaults = {{u"cleanup.policy"_s, u"delete"_s}, {u"retention.ms"_s, u"100"_s}};
        rules.retentionMinMs = 100;
        rules.retentionMaxMs = 900;
        rules.derivesPolicy = true;
        rules.mixedPolicy = plan != u"old";
        rules.needsRetention = plan == u"shared";
        return rules;
    }
    static QString text(const QList<client::ConfigChange>& changes) {
        QStringList words;
        for (const auto& change : changes)
            words.append(change.name + u'=' + change.value);
        return words.join(u' ');
    }
    static client::AclRule allow(client::AclResource resource, const QString& name, client::AclOperation operation) {
        return {resource, name, client::AclPattern::Literal, u"User:bob"_s, u"*"_s, operation};
    }

private slots:
    void compactionAndRetention_data() {
        for (const char* column : {"plan", "now", "asked", "decided"})
            QTest::addColumn<QString>(column);
        const auto row = [](const char* plan, const char* now, const char* asked, const char* decided) {
            QTest::addRow("%s: %s: %s", plan, now, asked) << QString::fromUtf8(plan) << QString::fromUtf8(now)
                                                          << QString::fromUtf8(asked) << QString::fromUtf8(decided);
        };
        row("new", "delete 200", "retention.ms=300", "retention.ms=300");
        row("new", "delete 200", "cleanup.policy=compact", "cleanup.policy=compact retention.ms=-1");
        row("new", "delete 200", "cleanup.policy=delete,compact", "cleanup.policy=compact,delete");
        row("new", "delete 200", "cleanup.policy=compact retention.ms=300", "cleanup.policy=compact retention.ms=-1");
        row("new", "delete 200", "retention.ms=-1", "!only in compacted topics");
        row("new", "delete 200", "retention.ms=99", "!at least");
        row("new", "delete 200", "retention.ms=901", "!at most");
        row("new", "delete 200", "segment.ms=5", "!cannot set segment.ms");
        row("new", "delete 200", "cleanup.policy=shred", "!cleanup.policy is");
        row("new", "delete 200", "retention.ms", "retention.ms=100");
        row("new", "compact -1", "cleanup.policy", "cleanup.policy=delete retention.ms=100");
        row("new", "compact -1", "retention.ms=300", "retention.ms=300 cleanup.policy=compact,delete");
        row("new", "compact,delete 200", "retention.ms=-1", "retention.ms=-1 cleanup.policy=compact");
        row("old", "compact -1", "retention.ms=300", "!not both");
        row("old", "compact -1", "retention.ms=300 cleanup.policy=delete", "retention.ms=300 cleanup.policy=delete");
        row("shared", "delete 200", "cleanup.policy=compact", "cleanup.policy=compact,delete");
        row("shared", "compact,delete 200", "retention.ms=-1", "!needs a retention time");
    }
    void compactionAndRetention() {
        QFETCH(QString, plan);
        QFETCH(QString, now);
        QFETCH(QString, asked);
        QFETCH(QString, decided);
        const auto entry = [](const QString& name, const QString& value) {
            return client::ConfigEntry{name, value, client::ConfigSource::Topic, false, false, false, {}};
        };
        const QList entries{entry(u"cleanup.policy"_s, now.section(u' ', 0, 0)),
                            entry(u"retention.ms"_s, now.section(u' ', 1))};
        QList<client::ConfigChange> changes;
        for (const auto& word : asked.split(u' '))
            changes.append({word.contains(u'=') ? client::ConfigChange::Op::Set : client::ConfigChange::Op::Reset,
                            word.section(u'=', 0, 0), word.section(u'=', 1)});
        QStringList warnings;
        const auto result = providers::decideSettings(heroku(plan), changes, entries, warnings);
        if (decided.startsWith(u'!')) {
            QVERIFY(!result);
            QVERIFY2(result.error().why.contains(decided.mid(1)), qPrintable(result.error().why));
            return;
        }
        QVERIFY2(result, result ? "" : qPrintable(result.error().why));
        QCOMPARE(text(*result), decided);
        // The pipeline plans the decided change again, and must find the same.
        QCOMPARE(text(providers::decideSettings(heroku(plan), *result, entries, warnings).value()), decided);
        QCOMPARE(text(providers::decideSettings({}, changes, entries, warnings).value()), text(changes));
    }

    void aCopyGetsTheNearestTopic() {
        const client::NewTopic wanted{
            u"a"_s,
            3,
            3,
            {{u"cleanup.policy"_s, u"delete"_s}, {u"retention.ms"_s, u"-1"_s}, {u"max.message.bytes"_s, u"5"_s}}};
        QCOMPARE(providers::nearestTopic({}, wanted).configs, wanted.configs);
        QCOMPARE(providers::nearestTopic(heroku(u"new"_s), wanted).configs,
                 (QHash<QString, QString>{{u"cleanup.policy"_s, u"delete"_s}, {u"retention.ms"_s, u"900"_s}}));
        // Where nothing is compacted, the messages of a compacted source must not expire.
        const providers::TopicRules hours{
            .provider = u"OVHcloud"_s, .settings = {u"retention.ms"_s}, .retentionStepMs = 100};
        client::NewTopic source{u"a"_s, 3, 3, {{u"cleanup.policy"_s, u"compact"_s}, {u"retention.ms"_s, u"150"_s}}};
        QCOMPARE(providers::nearestTopic(hours, source).configs.values(), QStringList{u"-1"_s});
        source.configs.remove(u"cleanup.policy"_s);
        QCOMPARE(providers::nearestTopic(hours, source).configs.values(), QStringList{u"200"_s});
    }

    void aSimpleAclNeverGrantsOrRemovesMoreThanWasAsked() {
        using enum client::AclOperation;
        using client::AclResource;
        const auto decide = [](const providers::AclState& state, const QList<client::AclRule>& add,
                               const QList<client::AclRule>& remove) {
            return providers::decideAclChange(u"OVHcloud"_s, false, state, {add}, {remove});
        };
        const auto readsOrders = allow(AclResource::Topic, u"orders"_s, Read);
        const auto refused = decide({}, {readsOrders, allow(AclResource::Group, u"*"_s, Read)}, {});
        QVERIFY(!refused); // It would also allow deleting every group.
        QVERIFY(refused.error().why.contains(u"samsa acl add bob --topic orders --grant read"));

        const providers::SimpleAcl orders{u"bob"_s, u"orders"_s, u"read"_s};
        const providers::SimpleAcl payments{u"bob"_s, u"payments"_s, u"read"_s};
        const auto whole = providers::effectiveRules({{{}, {orders}}});
        QCOMPARE(whole.size(), 5);
        QVERIFY(decide({}, whole, {}).value().add.simple == QList{orders});
        QVERIFY(decide({{{}, {payments}}}, {readsOrders}, {}).value().add.simple == QList{orders});
        QVERIFY(!decide({{{}, {payments}}}, {allow(AclResource::Topic, u"ord*"_s, Read)}, {}));
        auto fromOneHost = readsOrders;
        fromOneHost.host = u"10.0.0.1"_s;
        QVERIFY(!decide({{{}, {payments}}}, {fromOneHost}, {}));

        const QList ofTopic{readsOrders, allow(AclResource::Topic, u"orders"_s, Describe)};
        QVERIFY(!decide({{{}, {orders}}}, {}, ofTopic)); // Bob would lose his groups, too.
        QVERIFY(decide({{{}, {orders}}}, {}, whole).value().remove.simple == QList{orders});
        QVERIFY(decide({{{}, {orders, payments}}}, {}, ofTopic).value().remove.simple == QList{orders});
    }

    void wildcardsMatchKnownNames() {
        const providers::AclState state{
            {{}, {{u"b?b"_s, u"*ers"_s, u"write"_s}}}, {u"bob"_s, u"bobby"_s}, {u"orders"_s, u"payments"_s}};
        const auto rules = providers::effectiveRules(state);
        QCOMPARE(rules.size(), 4);
        QVERIFY(rules.contains(allow(client::AclResource::Topic, u"orders"_s, client::AclOperation::Write)));
        QVERIFY(!providers::decideAclChange(u"Aiven"_s, true, state, {}, {rules})); // It covers future names, too.
    }
};

SAMSA_TEST(ProviderDecisionsTest)
#include "decisions_test.moc"
