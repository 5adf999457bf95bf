// How rules are written, saved, changed and suggested.
#include "models/masking/inherited_rules.h"
#include "models/masking/saved_masks.h"
#include "models/masking/suggestions.h"
#include "tests/models/masking/masking_rig.h"
#include "tests/support/operation_rig.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace Qt::StringLiterals;

namespace models::masking {
void registerOperations(operations::Registry& registry);
}

class MaskRulesTest : public QObject {
    Q_OBJECT

    static QString respelled(const QString& text) {
        const auto rule = models::masking::parseRule(u"t"_s, text);
        return rule ? toText(*rule) : u"refused"_s;
    }
    static QString savedIn(const tests::OperationRig& rig) {
        QStringList texts;
        for (const auto& rule : models::masking::loadMasks(*rig.database, rig.cluster.key).rules)
            texts.append(toText(rule));
        texts.sort();
        return texts.join(u' ');
    }

private slots:
    void rulesHaveOneSpelling() {
        QCOMPARE(respelled(u" value[\"a\"].*.b = last4"_s), u"value.a[*].b=last4"_s);
        QCOMPARE(respelled(u"value['a=b']"_s), u"value[\"a=b\"]"_s);
        QCOMPARE(respelled(u"headers.__connect.errors.topic=pseudonym"_s), u"headers.__connect.errors.topic"_s);
        QCOMPARE(respelled(u"customer.email=hide"_s), u"value.customer.email=hide"_s);
        QCOMPARE(respelled(u"value.2fa['7'].8"_s), u"value.2fa[7][8]"_s);
        for (const auto& stored : {u"value[\"a\\\\n\n\\\"\"]"_s, u"headers"_s, u"headers[*]"_s, u"headers[7]"_s,
                                   u"headers..a..b."_s, u"value[123456789012345678901234567890]"_s})
            QCOMPARE(respelled(stored), stored);
        for (const char* wrong : {"", "vlaue.email", "header.token", "Key", "value.", "value[", "value[\"a", "value[a]",
                                  "value.a b", "key=blur"})
            QCOMPARE(respelled(QString::fromUtf8(wrong)), u"refused"_s);
        QVERIFY(!models::masking::parseRule(u"a b"_s, u"key"_s));
        const QStringList path{u"value"_s, u"items"_s, u"3"_s, u"note"_s};
        QCOMPARE(models::masking::fieldOf(path), u"value.items[*].note"_s);
        QVERIFY(models::masking::covers(u"value.items"_s, path) &&
                models::masking::covers(u"value.items.note"_s, path));
        QVERIFY(!models::masking::covers(u"value.items[2]"_s, path) && !models::masking::covers(u"key"_s, path));
        const models::masking::Masks masks{{{u"shop.*.v*1"_s, u"key"_s}}};
        QVERIFY(masks.appliesTo(u"shop.orders.v1"_s) && !masks.appliesTo(u"shop.v1"_s));
    }

    void rulesCoverDeadLettersAndRetries() {
        using namespace models::masking;
        Masks masks{{{u"orders"_s, u"key"_s}, {u"*.bills"_s, u"key"_s}}};
        const QString covered = u"orders.DLT orders-dlq orders.retry-5000 orders_retry_5m orders-retry-0-dlt "
                                "dlq.orders dead-letter-topic-orders error.orders.billing shop.bills.DLT"_s;
        for (const auto& topic : covered.split(u' '))
            QVERIFY2(masks.appliesTo(topic) && masks.rulesFor(topic).size() == 1, qPrintable(topic));
        for (const auto& topic : u"orders.eu orders.eu.DLT old-orders-dlq ordersdlq dlq error.orders"_s.split(u' '))
            QVERIFY2(!masks.appliesTo(topic) && masks.rulesFor(topic).isEmpty(), qPrintable(topic));
        masks.rules.prepend({u"orders.DLT"_s, u"key"_s, Method::Hide});
        QVERIFY(masks.rulesFor(u"orders.DLT"_s) == masks.rules.first(1));
        QVERIFY(masks.rulesFor(u"orders"_s) == masks.rules.sliced(1, 1));
    }

    void rulesChangeOnALockedClusterAndCanBeUndone() {
        tests::OperationRig rig;
        models::masking::registerOperations(rig.registry);
        rig.locked = rig.production = true;
        QVERIFY(rig.run("mask add", {{"topic", "orders"}, {"field", "value.a=remove"}}));
        QVERIFY(rig.plan("mask add", {{"topic", "orders"}, {"field", "value.a=remove"}}).error().code ==
                models::ErrorCode::NothingToDo);
        const auto replacing =
            rig.plan("mask add", {{"topic", "orders"}, {"field", "value.a=last4"}, {"field", "key"}});
        QCOMPARE(replacing->typeToConfirm, u"dev"_s);
        QVERIFY(replacing->details.join(u' ').contains(u"named after the topic are masked, too"));
        QVERIFY(rig.apply(*replacing));
        QCOMPARE(savedIn(rig), u"key value.a=last4"_s);
        QVERIFY(rig.undo());
        QCOMPARE(savedIn(rig), u"value.a=remove"_s);
        QVERIFY(rig.plan("mask remove", {{"topic", "orders"}, {"field", "key"}}).error().code ==
                models::ErrorCode::NotFound);
        QVERIFY(rig.run("mask remove", {{"topic", "orders"}, {"field", "value.a"}}));
        QCOMPARE(savedIn(rig), QString());
        QVERIFY(rig.undo());
        QCOMPARE(savedIn(rig), u"value.a=remove"_s);
    }

    void aTargetShowsNoMoreThanItsSourceOrItself() {
        const auto added = [](const QString& ofSource, const QString& ofTarget) {
            QStringList texts;
            for (const auto& rule : models::masking::inheritedRules(tests::masksOf(ofSource).rules,
                                                                    tests::masksOf(ofTarget).rules, u"copy"_s))
                texts.append(toText(rule));
            return texts.join(u' ');
        };
        QCOMPARE(added(u"value=hide value.id=show"_s, {}), u"value=hide value.id=show"_s);
        QCOMPARE(added(u"value=hide value.id=show"_s, u"key"_s), u"value=hide value.id=show"_s);
        QCOMPARE(added(u"value=hide value.id=show"_s, u"value=hide"_s), QString());
        QCOMPARE(added(u"value.a"_s, u"value.a=last4 value.b=show"_s), u"value.a"_s);
        QCOMPARE(added(u"value.a=last4"_s, u"value=hide"_s), QString());
        QCOMPARE(added(u"value.list[*]=hide"_s, u"value.list[*].id=show"_s),
                 u"value.list[*]=hide value.list[*].id=hide"_s);
        QCOMPARE(added(u"value.id=show"_s, {}), QString());
    }

    void allKeysAreMaskedOnceOneRepeatsAMaskedField() {
        tests::MaskingRig rig(u"value.email"_s);
        const auto keyOf = [&rig](const std::optional<QByteArray>& value) {
            models::client::Record record;
            record.key = R"({"shop":"north","login":"ada@mail.test"})";
            record.value = value;
            return rig.masker.mask(record).value().key.value();
        };
        const QByteArray masked = keyOf(R"({"email":"ada@mail.test"})");
        QVERIFY2(masked.contains("north") && !masked.contains("ada@"), masked);
        QCOMPARE(keyOf(std::nullopt), masked);
        QCOMPARE(keyOf(R"({"email":"changed@mail.test"})"), masked);
        QCOMPARE(keyOf(R"({"email":"ada@mail.test"})"), masked);
    }

    void suggestsByNameAndByValue() {
        QList<models::client::Record> sample;
        for (int i = 0; i < 10; ++i) {
            sample.append(
                tests::withValue(tests::quotedJson("{`a`:`ada@mail.test`,`b`:`DE89370400440532013000`,`e`:`"
                                                   "DE89370400440532013001`,`c`:`4111 1111 1111 1111`,"
                                                   "`d`:`192.0.2.1`,`product`:{`name`:`Desk`},`customer`:{`name`:`N`,`"
                                                   "dateOfBirth`:`1985-04-12`},`id`:`C-1`,"
                                                   "`emailVerified`:true,`at`:`2026-11-26T14:05:00+01:00`,`ms`:"
                                                   "1764165600000,`seen`:{`bob@mail.test`:{`phone`:1}},`note`:`" +
                                                   QByteArray(i == 0 ? "call +49 30 1234567" : "ring twice") + "`}")));
            sample.last().key = "C-1";
            sample.last().headers = {{"kafka_dlt-exception-message", "failed"}};
        }
        QStringList rules;
        QString reasons;
        for (const auto& [rule, reason] :
             suggestRules(sample, tests::masksOf(u"value.id value.d"_s), u"orders"_s, nullptr, nullptr)) {
            rules.append(toText(rule));
            reasons += reason;
        }
        QCOMPARE(rules.join(u' '),
                 u"headers.kafka_dlt-exception-message=hide key value.a value.b=last4 value.c=last4 "
                 "value.customer.dateOfBirth value.customer.name value.note=hide value.seen[*].phone"_s);
        QVERIFY2(reasons.contains(u"It holds a phone number in 1 of 10 sampled messages."), qPrintable(reasons));
    }

    void suggestsByGermanAndFrenchNames() {
        const auto record = tests::withValue(tests::quotedJson(
            "{`Straße`:`a`,`lieferadresse`:`b`,`betrag`:`c`,`prénom`:`d`,`nom_du_client`:`e`,`transport`:`f`}"));
        QStringList reasons;
        for (const auto& each : models::masking::suggestRules({record}, {}, u"orders"_s, {}, {}))
            reasons.append(each.reason);
        QCOMPARE(reasons.filter(u"postal address"_s).size(), 2);
        QCOMPARE(reasons.filter(u"person's name"_s).size(), 2);
        QCOMPARE(reasons.size(), 4);
    }

    void aTraceIdWithTheChecksumOfAnIbanIsNoAccount() {
        QList<models::client::Record> sample(200, tests::withValue(tests::quotedJson("{`trace`:`0`,`ref`:`none`}")));
        sample.append(tests::withValue(
            tests::quotedJson("{`trace`:`de347c1f09ab34e5d6f70812c9ba45e3`,`ref`:`DE44500105175407324931`}")));
        const auto found = suggestRules(sample, models::masking::Masks(), u"orders"_s, {}, {});
        QCOMPARE(found.size(), 1);
        QCOMPARE(found.first().rule.field, u"value.ref"_s);
    }

    void suggestsNamesThatRepeatOrAreBesideAnAddress() {
        QList<models::client::Record> sample;
        for (const char* name : {"Ada L", "Bob M", "Eve N"})
            sample.append(tests::withValue(
                tests::quotedJson("{`to`:`@`,`customer`:{`name`:`@`},`shipTo`:{`name`:`S`,`street`:`Elm`},"
                                  "`payment`:{`name`:`P`,`iban`:`x`},`product`:{`name`:`Desk`},`by`:`Ada L`}")
                    .replace('@', name)));
        QStringList fields;
        for (const auto& each : suggestRules(sample, tests::masksOf(u"value.payment.iban"_s), u"orders"_s, {}, {}))
            fields.append(each.rule.field);
        QCOMPARE(fields.join(u' '),
                 u"value.customer.name value.payment.name value.shipTo.name value.shipTo.street value.to"_s);
    }
};

SAMSA_TEST(MaskRulesTest)
#include "rules_test.moc"
