// Allowed or denied, and by which rule. tests/compatibility/workbench/acls.py compares the answers with real brokers.
#include "models/access/evaluator.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace models;
using namespace models::access;
using namespace Qt::StringLiterals;
using client::AclOperation;
using client::AclPattern;
using client::AclPermission;
using client::AclResource;
using client::AclRule;

namespace {

AclRule allow(const QString& user, AclOperation operation, const QString& name, AclPattern pattern = AclPattern::Literal) {
    return {AclResource::Topic, name, pattern, u"User:"_s + user, u"*"_s, operation, AclPermission::Allow};
}
AclRule deny(const QString& user, AclOperation operation, const QString& name, AclPattern pattern = AclPattern::Literal) {
    auto rule = allow(user, operation, name, pattern);
    rule.permission = AclPermission::Deny;
    return rule;
}
AclRule from(AclRule rule, const QString& host) {
    rule.host = host;
    return rule;
}

} // namespace

class EvaluatorTest : public QObject {
    Q_OBJECT
private slots:
    void decides_data() {
        QTest::addColumn<QList<AclRule>>("rules");
        QTest::addColumn<AclOperation>("operation");
        QTest::addColumn<Verdict>("verdict");
        QTest::addColumn<int>("rule");
        using O = AclOperation;
        const auto row = [](const char* name, QList<AclRule> rules, O operation, Verdict verdict, int rule) { QTest::newRow(name) << rules << operation << verdict << rule; };
        row("nothing", {}, O::Read, Verdict::NoRule, -1);
        row("literal", {allow(u"a"_s, O::Read, u"orders"_s)}, O::Read, Verdict::Allowed, 0);
        row("another operation", {allow(u"a"_s, O::Read, u"orders"_s)}, O::Write, Verdict::NoRule, -1);
        row("another name", {allow(u"a"_s, O::Read, u"order"_s)}, O::Read, Verdict::NoRule, -1);
        row("another user", {allow(u"b"_s, O::Read, u"orders"_s)}, O::Read, Verdict::NoRule, -1);
        row("prefix", {allow(u"a"_s, O::Read, u"ord"_s, AclPattern::Prefixed)}, O::Read, Verdict::Allowed, 0);
        row("prefix of the whole name", {allow(u"a"_s, O::Read, u"orders"_s, AclPattern::Prefixed)}, O::Read, Verdict::Allowed, 0);
        row("prefix that is longer", {allow(u"a"_s, O::Read, u"orders."_s, AclPattern::Prefixed)}, O::Read, Verdict::NoRule, -1);
        row("everything", {allow(u"a"_s, O::Read, u"*"_s)}, O::Read, Verdict::Allowed, 0);
        row("a prefix of one star is no wildcard", {allow(u"a"_s, O::Read, u"*"_s, AclPattern::Prefixed)}, O::Read, Verdict::NoRule, -1);
        row("everybody", {allow(u"*"_s, O::Read, u"orders"_s)}, O::Read, Verdict::Allowed, 0);
        row("all operations", {allow(u"a"_s, O::All, u"orders"_s)}, O::AlterConfigs, Verdict::Allowed, 0);
        row("deny wins", {allow(u"a"_s, O::Read, u"orders"_s), deny(u"a"_s, O::Read, u"*"_s)}, O::Read, Verdict::Denied, 1);
        row("deny for everybody wins", {deny(u"*"_s, O::All, u"ord"_s, AclPattern::Prefixed), allow(u"a"_s, O::Read, u"orders"_s)}, O::Read, Verdict::Denied, 0);
        row("read includes describe", {allow(u"a"_s, O::Read, u"orders"_s)}, O::Describe, Verdict::Allowed, 0);
        row("write includes describe", {allow(u"a"_s, O::Write, u"orders"_s)}, O::Describe, Verdict::Allowed, 0);
        row("delete includes describe", {allow(u"a"_s, O::Delete, u"orders"_s)}, O::Describe, Verdict::Allowed, 0);
        row("alter includes describe", {allow(u"a"_s, O::Alter, u"orders"_s)}, O::Describe, Verdict::Allowed, 0);
        row("create does not", {allow(u"a"_s, O::Create, u"orders"_s)}, O::Describe, Verdict::NoRule, -1);
        row("describing settings is another thing", {allow(u"a"_s, O::Alter, u"orders"_s)}, O::DescribeConfigs, Verdict::NoRule, -1);
        row("altering settings includes describing them", {allow(u"a"_s, O::AlterConfigs, u"orders"_s)}, O::DescribeConfigs, Verdict::Allowed, 0);
        row("a denial includes nothing", {allow(u"a"_s, O::Describe, u"orders"_s), deny(u"a"_s, O::Read, u"orders"_s)}, O::Describe, Verdict::Allowed, 0);
        row("elsewhere", {from(allow(u"a"_s, O::Read, u"orders"_s), u"10.0.0.1"_s)}, O::Read, Verdict::NoRule, -1);
        row("the nearest of several", {allow(u"a"_s, O::Read, u"*"_s), allow(u"a"_s, O::Read, u"o"_s, AclPattern::Prefixed), allow(u"a"_s, O::Read, u"ord"_s, AclPattern::Prefixed)}, O::Read, Verdict::Allowed, 2);
        row("the name before a prefix", {allow(u"a"_s, O::Read, u"orders"_s, AclPattern::Prefixed), allow(u"a"_s, O::Read, u"orders"_s)}, O::Read, Verdict::Allowed, 1);
        row("the same operation before another that includes it", {allow(u"a"_s, O::Read, u"orders"_s), allow(u"a"_s, O::Describe, u"orders"_s)}, O::Describe, Verdict::Allowed, 1);
    }
    void decides() {
        QFETCH(QList<AclRule>, rules);
        QFETCH(AclOperation, operation);
        QFETCH(Verdict, verdict);
        QFETCH(int, rule);
        const auto decision = Evaluator(rules).decide({u"User:a"_s, {}, AclResource::Topic, u"orders"_s}, operation);
        QCOMPARE(static_cast<int>(decision.verdict), static_cast<int>(verdict));
        QCOMPARE(decision.rule, rule);
    }

    void saysWhatADenialOverrules() {
        const Evaluator evaluator({allow(u"a"_s, AclOperation::Write, u"pay"_s, AclPattern::Prefixed), allow(u"a"_s, AclOperation::All, u"*"_s), deny(u"a"_s, AclOperation::Write, u"payments"_s)});
        const auto decision = evaluator.decide({u"User:a"_s, {}, AclResource::Topic, u"payments"_s}, AclOperation::Write);
        QCOMPARE(decision.rule, 2);
        QCOMPARE(decision.overruled, QList<int>({0, 1}));
        QVERIFY(evaluator.decide({u"User:a"_s, {}, AclResource::Topic, u"payments"_s}, AclOperation::Read).overruled.isEmpty());
    }
    void saysFromWhereTheAnswerIsAnother() {
        const Evaluator evaluator({allow(u"a"_s, AclOperation::Read, u"t"_s), from(deny(u"a"_s, AclOperation::Read, u"t"_s), u"10.0.0.1"_s), from(allow(u"a"_s, AclOperation::Write, u"t"_s), u"10.0.0.2"_s)});
        QCOMPARE(evaluator.decide({u"User:a"_s, {}, AclResource::Topic, u"t"_s}, AclOperation::Read).hostsThatDiffer, QStringList{u"10.0.0.1"_s});
        const auto write = evaluator.decide({u"User:a"_s, {}, AclResource::Topic, u"t"_s}, AclOperation::Write);
        QVERIFY(write.verdict == Verdict::NoRule);
        QCOMPARE(write.hostsThatDiffer, QStringList{u"10.0.0.2"_s});
        const auto there = evaluator.decide({u"User:a"_s, u"10.0.0.1"_s, AclResource::Topic, u"t"_s}, AclOperation::Read);
        QVERIFY(there.verdict == Verdict::Denied && there.hostsThatDiffer.isEmpty());
    }
    void knowsWhereNothingIsWritten() {
        const Evaluator evaluator({allow(u"a"_s, AclOperation::Read, u"pay"_s, AclPattern::Prefixed)});
        QVERIFY(!evaluator.nothingWritten(AclResource::Topic, u"payments"_s));
        QVERIFY(evaluator.nothingWritten(AclResource::Topic, u"orders"_s));
        QVERIFY(evaluator.nothingWritten(AclResource::Group, u"payments"_s));
    }
    void aQuestionAskedInPartFindsTheRulesAboutThat() {
        const Evaluator evaluator({allow(u"a"_s, AclOperation::Read, u"orders"_s), allow(u"b"_s, AclOperation::Read, u"ord"_s, AclPattern::Prefixed), allow(u"*"_s, AclOperation::Read, u"payments"_s)});
        QCOMPARE(evaluator.relevantRules({{}, {}, AclResource::Topic, u"orders"_s}), QList<int>({0, 1}));
        QCOMPARE(evaluator.relevantRules({u"User:a"_s, {}, AclResource::Topic, {}}), QList<int>({0, 2}));
        QCOMPARE(evaluator.relevantRules({u"User:a"_s, {}, AclResource::Topic, u"orders"_s}),
                 evaluator.about({u"User:a"_s, {}, AclResource::Topic, u"orders"_s}));
    }
    void principalsGetTheTypeThatKafkaNeeds() {
        QCOMPARE(principalOf(u" alice "_s), u"User:alice"_s);
        QCOMPARE(principalOf(u"User:alice"_s), u"User:alice"_s);
        QCOMPARE(principalOf(u"Group:ops"_s), u"Group:ops"_s);
        QCOMPARE(principalOf(u"CN=a,OU=b"_s), u"User:CN=a,OU=b"_s);
        QCOMPARE(principalOf(u"CN=a:b"_s), u"User:CN=a:b"_s);
        QCOMPARE(principalOf(u":"_s), u"User::"_s);
        QCOMPARE(principalOf({}), QString());
    }
    void createOnTheClusterCoversEveryTopic() {
        auto onCluster = allow(u"a"_s, AclOperation::Create, kClusterName);
        onCluster.resource = AclResource::Cluster;
        const Evaluator evaluator({deny(u"a"_s, AclOperation::Create, u"t"_s), onCluster});
        const auto decision = evaluator.decide({u"User:a"_s, {}, AclResource::Topic, u"t"_s}, AclOperation::Create);
        QVERIFY(decision.verdict == Verdict::Allowed && decision.rule == 1);
    }
    void aSubnetIsJudgedAsAWhole() {
        const QList rules{from(allow(u"a"_s, AclOperation::Read, u"t"_s), u"10.0.0.0/8"_s),
                          from(deny(u"a"_s, AclOperation::Read, u"t"_s), u"10.0.0.0/24"_s),
                          from(allow(u"a"_s, AclOperation::Read, u"t"_s), u"localhost"_s)};
        const Question question{u"User:a"_s, {}, AclResource::Topic, u"t"_s};
        QCOMPARE(Evaluator(rules, {.honorsSubnets = true}).decide(question, AclOperation::Read).hostsThatDiffer,
                 QStringList{u"10.0.0.0/8"_s});
        QCOMPARE(Evaluator(rules).decide(question, AclOperation::Read).hostsThatDiffer, QStringList());
    }
};

SAMSA_TEST(EvaluatorTest)
#include "evaluator_test.moc"
