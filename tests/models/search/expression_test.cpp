// The language of conditions: what it understands, where it says that something is wrong, and what messages it takes.
#include "models/base/time_zone.h"
#include "models/search/expression.h"

#include "tests/models/search/message.h"
#include "tests/support/test_registry.h"

#include <QDateTime>
#include <QTest>

using namespace models::search;
using Kind = ExpressionProblem::Kind;

namespace {
const tests::Message kOrder{
    .offset = 42,
    .timestampMs = 1'764'165'600'000,
    .key = "o-885944",
    .value =
        R"({"order":"o-885944","amount":971.57,"count":3,"big":9007199254740993,"huge":18446744073709551615,"vast":123456789012345678901234567890,"name":"Gr\u00fcn","paid":true,"gone":null,
        "customer":{"id":"c-1","tags":["vip","eu"]},"lines":[{"sku":"a","n":1},{"sku":"b","n":22}],"dotted.name":7})",
    .headers = {{"source", "web"},
                {"source", "app"},
                {"retries", "3"},
                {"trace-id", "7f"},
                {"app.version", "2.1"},
                {"none", std::nullopt},
                {"original-partition", std::string("\0\0\0\3", 4)},
                {"original-offset", std::string("\0\0\0\0\0\0\x12\x67", 8)},
                {"before", std::string("\xFF\xFF\xFF\xFF", 4)}}};
} // namespace

class ExpressionTest : public QObject {
    Q_OBJECT
private slots:
    void init() { QVERIFY(models::zone::set(u"UTC"_qs)); }
    void cleanup() { models::zone::set({}); }

    void judges_data() {
        QTest::addColumn<QString>("condition");
        QTest::addColumn<bool>("expected");
        const auto row = [](const char* condition, bool expected) { QTest::newRow(condition) << QString::fromUtf8(condition) << expected; };
        row("value.amount > 990", false);
        row("value.amount > 900 && headers.source == \"web\"", true);
        row("900 < value.amount", true);
        row("value.amount >= 971.57 and value.amount <= 971.57", true);
        row("value.count == 3", true);
        row("key =~ '\\b885944\\b'", true);
        row("key =~ '\\b85944'", false);
        row("key =~ '\\u0008885944'", false);
        row("value.count == 3.0", true);
        row("value.count = 3", true);
        row("value.count == \"3\"", true);
        row("value.count != \"3.0\"", false);
        row("count == 3 && customer.tags[0] == 'vip' && lines[*].n > count", true);
        row("value . customer [ 'id' ] == 'c-1' && value.\"dotted.name\" == 7", true);
        row("headers.original-offset == '4711' && headers.original-offset > '999'", true);
        row("partition == '5'", true);
        row("value.big == 9007199254740993", true);
        row("value.big == 9007199254740992", false);
        row("value.huge > 9007199254740993", true);
        row("value.huge == 18446744073709551615", true);
        row("value.huge == 18446744073709551614", false);
        row("value.huge < 18446744073709551616", true);
        row("value.vast == 123456789012345678901234567890", true);
        row("value.vast == 123456789012345678901234567891", false);
        row("value.vast > 123456789012345678901234567889", true);
        row("value.vast in [1, 123456789012345678901234567890]", true);
        row("value.name == 'Grün'", true);
        row("value.name startsWith \"Gr\" && value.name endsWith \"n\"", true);
        row("value.name contains \"r\\u00fc\"", true);
        row("value.paid", true);
        row("value.paid == true", true);
        row("!value.paid", false);
        row("value.gone == null", true);
        row("value.gone", false);
        row("value.missing == null", true);
        for (const char* unknown :
             {"value.missing != 5", "gone != 5", "!(gone < 5)", "!(gone in [1])", "!(gone =~ 'a')",
              "headers.absent != 'a'", "gone == value.missing", "count != value.gone", "5 != gone",
              "!(gone > 1 || count == 4)", "!(gone > 1 && count == 3)", "!!(gone != 5)"})
            row(unknown, false);
        for (const char* known : {"gone != 5 || gone == null", "!(gone > 1 && count == 4)", "null == gone", "!gone",
                                  "gone in [1, null]", "!(gone != null)", "value.missing[*] != 1", "count != 'x'"})
            row(known, true);
        row("value.missing < 5", false);
        row("value.missing.deeper == null", true);
        row("value.order.deeper == null", true);
        row("value.customer.id == \"c-1\"", true);
        row("value[\"customer\"][\"id\"] == \"c-1\"", true);
        row("value[\"dotted.name\"] == 7", true);
        row("value.customer.tags[0] == \"vip\"", true);
        row("value.customer.tags[1] == \"vip\"", false);
        row("value.customer.tags[9] == null", true);
        row("value.customer.tags[*] == \"eu\"", true);
        row("value.lines[*].sku == \"b\"", true);
        row("value.lines[*].n > 20 && value.lines[*].sku == \"a\"", true);
        row("value.lines[*].sku != \"b\"", false); // none of them may be
        row("value.lines contains \"\\\"sku\\\":\\\"b\\\"\"", true);
        row("value.lines[*].n in [5, 22]", true);
        row("value.customer.id in [\"c-2\", \"c-3\"]", false);
        row("value.order == key", true);
        row("value.count < value.amount", true);
        row("value.amount < value.count", false);
        row("value.lines[*].n == value.count", false);
        row("key == \"o-885944\"", true);
        row("key startsWith \"o-88\"", true);
        row("key =~ \"^o-\\\\d+$\"", true);
        row("key =~ \"^\\\\d+$\"", false);
        row("value contains \"amount\"", true);
        row("value =~ \"(?i)GR\"", true);
        row("headers.source == \"app\"", true);
        row("headers.source != \"app\"", false);
        row("headers.source == \"api\"", false);
        row("headers.retries >= 3", true);
        row("headers.retries == 3", true);
        row("headers.retries == \"3\"", true);
        row("headers.retries in [1, 3]", true);
        row("headers[\"original-partition\"] == 3", true); // as Spring writes them to a dead letter
        row("headers.original-partition > 3", false);
        row("headers.original-offset == 4711", true);
        row("headers.original-offset in [1, 4711]", true);
        row("headers.before == -1", true);
        row("headers.trace-id == \"7f\"", true);
        row("headers[\"trace-id\"]", true);
        row("headers.app.version == \"2.1\"", true);
        row("headers.none == null", true);
        row("headers.absent == null", true);
        row("headers.absent", false);
        row("partition == 5", true);
        row("partition in [0, 3]", false);
        row("not (partition in [0, 3])", true);
        row("offset >= 42 && offset < 43", true);
        row("size > 100", true);
        row("size > 100000", false);
        row("timestamp == 1764165600000", true);
        row("timestamp < 1764165601 && 1764165599.5 < timestamp", true);
        row("timestamp > 1764165600", false);
        row("timestamp in [1764165600] && timestamp == 1764165600000000", true);
        row("timestamp >= \"2025-11-26T14:00:00Z\"", true);
        row("timestamp < \"2025-11-26T14:00:00Z\"", false);
        row("timestamp in [\"2025-11-26T14:00:00Z\"]", true);
        row("timestamp > '2025-01-01' && timestamp < '2026-01-01 00:00'", true);
        row("false || true", true);
        row("true && false || true", true);
        row("true && (false || false)", false);
        row("!!true", true);
        row("value.paid && !value.gone or false", true);
    }
    void judges() {
        QFETCH(QString, condition);
        QFETCH(bool, expected);
        const auto expression = Expression::parse(condition);
        QVERIFY2(expression.has_value(), expression ? "" : qPrintable(toText(expression.error())));
        Evaluator evaluator(*expression);
        tests::EncodedMessages messages({kOrder}, 5);
        QCOMPARE(evaluator.matches(messages.first(), 5), expected);
        QCOMPARE(evaluator.matches(messages.first(), 5), expected); // and again: nothing is left over
    }

    // What a condition has to find somewhere in the text is looked for before any JSON is parsed.
    void findsTextsHoweverTheyAreWritten_data() {
        QTest::addColumn<QByteArray>("value");
        QTest::addColumn<QString>("condition");
        QTest::addColumn<bool>("expected");
        const auto row = [](const char* value, const char* condition, bool expected) { QTest::addRow("%s %s", value, condition) << QByteArray(value) << QString::fromUtf8(condition) << expected; };
        const char* const plain = R"({"source":"web","n":1,"none":"","in":{"a":"b c"},"all":[{"x":"one"},{"x":"two"}]})";
        row(plain, "value.source == \"web\"", true);
        row(plain, "value.source == \"we\"", false);
        row(plain, "value.source == \"app\"", false);
        row(plain, "value.source == \"app\" || value.n == 1", true);
        row(plain, "value.n == 1 && value.source == \"web\"", true);
        row(plain, "value.n == 1 && value.source == \"n\"", false);
        row(plain, "value.n == 1 && (value.source == \"app\" || value.source == \"web\")", true);
        row(plain, "!(value.source == \"app\")", true);
        row(plain, "value.source != \"app\"", true);
        row(plain, "value.source in [\"app\", \"web\"]", true);
        row(plain, "value.none == \"\"", true);
        row(plain, "value.missing == \"\"", false);
        row(plain, "value.in contains '\"a\":\"b'", true);
        row(plain, "value.source startsWith \"w\" && value.source endsWith \"eb\"", true);
        row(plain, "value.all[*].x == \"two\" && value.source == \"web\"", true);
        row(R"({"source":"\u0077eb","n":1})", "value.source == \"web\"", true);
        row(R"({"source":"w\u0065b","n":1})", "value.n == 1 && value.source contains \"web\"", true);
        row(R"({"source":"a\/b"})", "value.source == \"a/b\"", true);
        row(R"({"so\u0075rce":"web"})", "value.source == \"web\"", true);
        row("web, and no JSON", "value.source == \"web\"", false);
        row("web, and no JSON", "value contains \"web\"", true);
        row("", "value.source == \"web\"", false);
        // A number on the wrong side of the bound must not hide another field of that name.
        for (const char* value : {R"({"in":{"n":1},"n":7})", R"({"n":1,"n" : 0.7e1})", R"({"in":{"n":1},"n":"7"})",
                                  R"({"in":{"n":1},"\u006e":7})", "{\"in\":{\"n\":1},\"n\"\n:\t7}"})
            for (const char* condition : {"value.n > 6", "value.n >= 7", "value.n == 7"})
                row(value, condition, true);
        row(R"({"in":{"n":9},"n":-7})", "value.n < -6 && value.n <= -7", true);
        row(R"({"in":{"n":9},"n":1})", "value.n > 6", false);
        row(R"({"n":9007199254740993})", "value.n > 9007199254740992", true);
        row(R"({"all":[{"n":1},{"n":9}]})", "value.all[*].n > 6", true);
    }
    void findsTextsHoweverTheyAreWritten() {
        QFETCH(QByteArray, value);
        QFETCH(QString, condition);
        QFETCH(bool, expected);
        const auto expression = Expression::parse(condition);
        QVERIFY2(expression.has_value(), expression ? "" : qPrintable(toText(expression.error())));
        Evaluator evaluator(*expression);
        tests::EncodedMessages messages({tests::Message{.key = R"({"id":"k-1"})", .value = value.toStdString()}}, 0);
        QCOMPARE(evaluator.matches(messages.first(), 0), expected);
        const auto inKey = Expression::parse(u"key.id == \"k-1\" && value contains \"\""_qs);
        QVERIFY(inKey && Evaluator(*inKey).matches(messages.first(), 0));
        const auto notInKey = Expression::parse(u"key.id == \"web\""_qs);
        QVERIFY(notInKey && !Evaluator(*notInKey).matches(messages.first(), 0));
    }

    void timesWithAnOffsetAreOrderedAsInstants_data() {
        QTest::addColumn<QString>("earlier");
        QTest::addColumn<QString>("later");
        QTest::newRow("a fraction") << "2026-11-26T14:00:01Z" << "2026-11-26T14:00:01.500Z";
        QTest::newRow("two fractions") << "2026-11-26T14:00:01.500Z" << "2026-11-26T14:00:01.500001Z";
        QTest::newRow("no seconds") << "2026-11-26T14:00Z" << "2026-11-26T14:00:01Z";
        QTest::newRow("summer time ends") << "2026-10-25T02:30:00+02:00" << "2026-10-25T02:10:00+01:00";
        QTest::newRow("another day") << "2026-11-27T01:00:00Z" << "2026-11-26 21:00:00-0500";
        QTest::newRow("PostgreSQL") << "2026-11-26T14:00:00Z" << "2026-11-26 15:00:00+00";
        QTest::newRow("Java") << "2026-11-26T14:30+01:00[Europe/Paris]" << "2026-11-26T14:00:00Z";
        QTest::newRow("a date is its midnight in UTC") << "2026-11-26T00:30:00+09:00" << "2026-11-26";
        QTest::newRow("no offset means UTC") << "2026-11-26T15:00:00+09:00" << "2026-11-26T14:00:00";
        QTest::newRow("a space") << "2026-12-31T17:59:59.999Z" << "2026-12-31 18:00:00";
        QTest::newRow("Go") << "2026-11-26 14:30:00 +0100" << "2026-11-26 14:00:00 +0000 UTC";
    }
    void timesWithAnOffsetAreOrderedAsInstants() {
        QFETCH(QString, earlier);
        QFETCH(QString, later);
        const QString json = u"{\"a\":\"%1\",\"b\":\"%2\"}"_qs.arg(earlier, later);
        const tests::EncodedMessages batch({{.value = json.toStdString()}}, 0);
        const auto expression =
            Expression::parse(u"value.a < value.b && value.b > '%1' && !(value.a >= '%2')"_qs.arg(earlier, later));
        QVERIFY(Evaluator(*expression).matches(batch.first(), 0));
    }

    void valuesCompareWhateverTheirSpelling_data() {
        QTest::addColumn<QByteArray>("json");
        QTest::addColumn<QString>("literal");
        QTest::addColumn<char>("order");
        const auto row = [](const char* json, char order, const char* literal) {
            QTest::addRow("%s %c %s", json, order, literal) << QByteArray(json) << QString::fromUtf8(literal) << order;
        };
        for (const char* time : {R"("2026-12-31T18:00:00.000Z")", R"("2026-12-31T23:30+05:30")", "1798740000",
                                 "1798740000000", "1798740000000000", "1798740000000000000", "1798740000.0"}) {
            row(time, '=', "'2026-12-31 18:00:00'");
            row(time, '<', "'2026-12-31 18:00:00.000000001'");
            row(time, '>', "'31.12.2026 18:00 +01:00'");
        }
        row(R"("2026-12-31T18:00:00Z")", '=', "1798740000");
        row(R"("1798740000000")", '=', "'2026-12-31 18:00'");
        row(R"("14:00:00.000")", '=', "'14:00'");
        row("18446744073709551615", '=', "'18446744073709551615'");
        row(R"("18446744073709551615")", '>', "18446744073709551614");
        row("4.711e4", '=', "'47110'");
        row(R"("12.50")", '=', "12.5");
        row(R"("9.5")", '<', "100");
        row(R"("007")", '<', "'7'");
        row("0.1", '<', "0.1000000000000000000001");
        row("-5000.000000000000000001", '<', "'-5e3'");
        row("0.00120000000000000000001", '=', "120000000000000000001e-23");
        row("1e400", '>', "5");
        row("-1e400", '<', "5");
        row(R"("1e400")", '>', "1e308");
        row("true", '=', "'true'");
        row(R"("12,50")", '?', "12");
    }
    void valuesCompareWhateverTheirSpelling() {
        QFETCH(QByteArray, json);
        QFETCH(QString, literal);
        QFETCH(char, order);
        const tests::EncodedMessages batch({{.value = "{\"a\":" + json.toStdString() + '}'}}, 0);
        const auto holds = [&](const QString& form) {
            return Evaluator(Expression::parse(form.arg(literal)).value()).matches(batch.first(), 0);
        };
        for (const auto& form : {u"a == %1"_qs, u"a in [%1]"_qs, u"!(%1 != a)"_qs})
            QCOMPARE(holds(form), order == '=');
        for (const auto& form : {u"a < %1"_qs, u"%1 > a"_qs})
            QCOMPARE(holds(form), order == '<');
        QCOMPARE(holds(u"a >= %1"_qs), order == '=' || order == '>');
    }

    void aTypedTimeIsInTheUsersZone() {
        QVERIFY(models::zone::set(u"Europe/Berlin"_qs));
        const tests::EncodedMessages batch({{.value = R"({"iso":"2026-12-31T18:00:00Z","ms":1798740000000,)"
                                                      R"("clock":"2026-12-31T19:00:00","day":"2026-12-31"})"}},
                                           0);
        const auto holds = [&batch](const QString& condition) {
            return Evaluator(Expression::parse(condition).value()).matches(batch.first(), 0);
        };
        for (const auto& time : {u"2026-12-31 19:00"_qs, u"31.12.2026 19:00"_qs})
            for (const auto& field : {u"iso"_qs, u"ms"_qs, u"clock"_qs})
                QVERIFY2(holds(u"%1 == '%2'"_qs.arg(field, time)), qPrintable(field + u' ' + time));
        QVERIFY(holds(u"day == '2026-12-31' && day == '31.12.2026' && iso == '2026-12-31 18:00Z'"_qs));
    }

    void aMistypedConditionIsNotAnEmptyResult() {
        const auto mistake = [](const char* condition) {
            const auto expression = Expression::parse(QString::fromUtf8(condition)).value();
            Evaluator::SkipCounts all;
            for (const char* json : {R"({"total":null,"tags":[],"at":"2026-11-26"})", "{}"}) {
                Evaluator worker(expression);
                worker.matches(tests::EncodedMessages({{.value = json}}, 0).first(), 0);
                all.add(worker.aside());
            }
            return all.mistake();
        };
        QCOMPARE(mistake("total == 'x' && tags[*] == 1 && value.other == 1 || at > '2026-11'"), QString());
        QVERIFY(mistake("value.a == 'x' && totl > 1").contains(u"the field totl."));
        QVERIFY(mistake("!(total.net == 1)").contains(u"the field total.net."));
        QVERIFY(mistake("at > '2026-13-01'").contains(u"is not one"));
        QVERIFY(Expression::readsAsCondition(u"total>2500"_qs));
        for (const auto& prose : {u"error"_qs, u"not found"_qs, u"cats and dogs"_qs, u"status=404"_qs})
            QVERIFY2(!Expression::readsAsCondition(prose), qPrintable(prose));
    }

    void messagesThatLackAFieldAreCounted() {
        const auto note = [](const char* condition) {
            Evaluator::SkipCounts all;
            for (const char* json : {R"({"a":1,"b":1})", R"({"b":1})", R"({"a":null,"b":2})"}) {
                Evaluator worker(Expression::parse(QString::fromUtf8(condition)).value());
                worker.matches(tests::EncodedMessages({{.value = json}}, 0).first(), 0);
                all.add(worker.aside());
            }
            return toText(all, 1);
        };
        QVERIFY(note("a != 5").startsWith(u"2 messages were left out only because a field such as value.a is"));
        QVERIFY(note("!(a == 5) && b == 1").startsWith(u"1 message was left out"));
        QVERIFY(note("headers.h != 'x' && (a != 5 || b > 0)").contains(u"headers.h == null"));
        for (const char* complete : {"a > 0", "a != 5 || a == null", "a != 5 && b == 3"})
            QCOMPARE(note(complete), QString());
    }

    void aListThatIsComparedInPartIsReported() {
        const auto expression = Expression::parse(u"value.all[*] == value.one || value.all[*] > value.one"_qs);
        Evaluator evaluator(*expression);
        const auto matches = [&evaluator](qsizetype zeros, const char* one) {
            const QByteArray json = "{\"all\":[" + QByteArray("0,").repeated(zeros) + "7],\"one\":" + one + '}';
            return evaluator.matches(tests::EncodedMessages({{.value = json.toStdString()}}, 0).first(), 0);
        };
        QVERIFY(matches(9999, "7") && !matches(9999, "8") && matches(10'000, "0"));
        QCOMPARE(toText(evaluator.aside(), 2), QString());
        QVERIFY(!matches(10'000, "7"));
        QVERIFY(toText(evaluator.aside(), 2).contains(u"first 10,000 elements"));
    }

    void jsonThatIsCutOffEndsWhereItIsCut() {
        // The length of the value follows the key, and 17 is encoded as a quote.
        const tests::EncodedMessages batch({{.key = "{\"x\":1,\"a\":", .value = "x\"" + std::string(15, ' ')}}, 0);
        for (const char* condition : {"key.a == 'x'", "key.x > 1"}) {
            const auto expression = Expression::parse(QString::fromLatin1(condition));
            QVERIFY(!Evaluator(*expression).matches(batch.first(), 0));
        }
    }

    void saysWhatIsWrongAndWhere_data() {
        QTest::addColumn<QString>("condition");
        QTest::addColumn<int>("kind");
        QTest::addColumn<int>("position");
        QTest::addColumn<int>("length");
        const auto row = [](const char* condition, Kind kind, int position, int length) { QTest::newRow(condition) << QString::fromUtf8(condition) << int(kind) << position << length; };
        row("", Kind::Empty, 0, 0);
        row("  ", Kind::Empty, 2, 0);
        row("value.amount >", Kind::ExpectedOperand, 14, 0);
        row("value.amount > > 3", Kind::ExpectedOperand, 15, 1);
        row("value. > 3", Kind::ExpectedName, 7, 1);
        row("vlaue.amount > 3", Kind::UnknownName, 0, 5);
        row("value.a > 3 value.b", Kind::ExpectedOperator, 12, 5);
        row("value.a == \"x", Kind::UnclosedText, 11, 2);
        row("value.a == \"\\q\"", Kind::BadEscape, 11, 4);
        row("value.a == 12abc", Kind::BadNumber, 11, 5);
        row("value.a == 1e999", Kind::BadNumber, 11, 5);
        row("(value.a == 1", Kind::ExpectedClosing, 13, 0);
        row("value.a == 1)", Kind::ExpectedOperator, 12, 1);
        row("value.a ; 1", Kind::UnknownCharacter, 8, 1);
        row("value[0", Kind::ExpectedClosing, 7, 0);
        row("value[-1] == 1", Kind::ExpectedName, 6, 2);
        row("headers == 1", Kind::HeadersNeedName, 8, 2);
        row("timestamp.x > 3", Kind::NoSuchField, 0, 9);
        row("key =~ \"(\"", Kind::BadRegex, 7, 3);
        row("key =~ key", Kind::ExpectedText, 7, 3);
        row("timestamp > \"noon\"", Kind::BadTime, 10, 1);
        row("partition == \"x\"", Kind::NeverTrue, 10, 2);
        row("offset contains \"x\"", Kind::NeverTrue, 7, 8);
        row("state == NEW", Kind::UnquotedText, 9, 3);
        row("header.id == 1", Kind::UnknownName, 0, 6);
        row("partition in [0, \"x\"]", Kind::NeverTrue, 17, 3);
        row("offset =~ \"1\"", Kind::NeverTrue, 10, 3);
        row("timestamp in [\"noon\"]", Kind::BadTime, 14, 6);
        row("3", Kind::NeverTrue, 0, 1);
        row("\"x\"", Kind::NeverTrue, 0, 3);
        row("value.a in [key]", Kind::ExpectedLiteral, 12, 3);
        row("value.a in 3", Kind::ExpectedLiteral, 11, 1);
        row("not", Kind::ExpectedOperand, 3, 0);
    }
    void saysWhatIsWrongAndWhere() {
        QFETCH(QString, condition);
        QFETCH(int, kind);
        QFETCH(int, position);
        QFETCH(int, length);
        const auto expression = Expression::parse(condition);
        QVERIFY(!expression.has_value());
        QCOMPARE(int(expression.error().kind), kind);
        QCOMPARE(int(expression.error().position), position);
        QCOMPARE(int(expression.error().length), length);
        QVERIFY(!toText(expression.error()).isEmpty());
    }

    void isBounded() {
        const auto deep = [](int depth) { return QString(depth, u'(') + QStringLiteral("true") + QString(depth, u')'); };
        QVERIFY(Expression::parse(deep(60)).has_value());
        QVERIFY(Expression::parse(deep(5000)).error().kind == Kind::TooDeep);
        QVERIFY(Expression::parse(QString(5000, u'!') + QStringLiteral("true")).error().kind == Kind::TooDeep);
        QVERIFY(Expression::parse(QString(20'000, u'x')).error().kind == Kind::TooLong);
        QString many = QStringLiteral("true");
        for (int i = 0; i < 600; ++i)
            many += QStringLiteral(" or true");
        QVERIFY(Expression::parse(many).error().kind == Kind::TooManyTerms);
        QString path = QStringLiteral("value");
        for (int i = 0; i < 100; ++i)
            path += QStringLiteral(".a");
        QVERIFY(Expression::parse(path).error().kind == Kind::TooDeep);
    }

    void hostileValuesAreOnlyMissing() {
        const auto expression = Expression::parse(QStringLiteral("value.a == 1")).value();
        Evaluator evaluator(expression);
        const auto judge = [&](const std::string& value) {
            tests::EncodedMessages messages({{.value = value}}, 0);
            return evaluator.matches(messages.first(), 0);
        };
        QVERIFY(judge(R"({"a":1})"));
        QVERIFY(judge(R"({"b":2,"a":1})"));
        QVERIFY(!judge(""));
        QVERIFY(!judge("{"));
        QVERIFY(!judge("{\"a\":"));
        QVERIFY(!judge("[1,2]"));
        QVERIFY(!judge("\"a\""));
        // Damage after the field that is asked for goes unnoticed, and does not change the field's value.
        QVERIFY(judge(std::string("{\"a\":1\0}", 8)));
        QVERIFY(!judge(std::string("{\"a\":2\0}", 8)));
        QVERIFY(judge(R"({"a":1,"b":tru})"));
        QVERIFY(!judge(std::string(1 << 20, '[')));
        QVERIFY(!judge("{\"a\":" + std::string(1 << 20, '[')));
        QVERIFY(!judge(std::string("\xff\xfe{\"a\":1}")));
        QVERIFY(judge(R"(  {"a":1})"));
        QVERIFY(!judge(R"({"a":1e999})"));
    }

    /// A first look that meets an error must not break the second: found by the fuzz target.
    void brokenJsonIsAskedTwice() {
        const auto expression = Expression::parse(QStringLiteral("value.a == 1 || value.b == 2 || value.c[*].d == 3")).value();
        Evaluator evaluator(expression);
        for (const std::string value : {"{\"a\":", "{\"a\"", "{\"x\" 1}", "{\"x\":1", "{\"x\":1,,}", "{\"x\":[1,}", "{x}", "{\"x\":\"\\u12\"}", "[", "[1,"}) {
            tests::EncodedMessages messages({{.value = value}}, 0);
            QVERIFY(!evaluator.matches(messages.first(), 0));
        }
        tests::EncodedMessages good({{.value = R"({"b":2})"}}, 0);
        QVERIFY(evaluator.matches(good.first(), 0));
    }

    void colours() {
        using Token = Expression::Token::Kind;
        const auto tokens = Expression::tokens(QStringLiteral("value.amount > 9.5 and key == \"x\" ; 'y"));
        QList<int> kinds;
        for (const auto& token : tokens)
            kinds.append(int(token.kind));
        QCOMPARE(kinds, (QList<int>{int(Token::Place), int(Token::Place), int(Token::Place), int(Token::Operator), int(Token::Number), int(Token::Word), int(Token::Place),
                            int(Token::Operator), int(Token::Text), int(Token::Bad), int(Token::Bad)}));
    }

    /// What would else be "Nothing found".
    void saysWhatCouldNotBeCompared() {
        const auto aside = [](const char* condition, const std::vector<tests::Message>& messages) {
            Evaluator evaluator(*Expression::parse(QString::fromUtf8(condition)));
            for (const auto& message : messages)
                evaluator.matches(tests::EncodedMessages({message}, 0).first(), 0);
            return toText(evaluator.aside(), 0);
        };
        QVERIFY(aside("value.count > \"x\"", {kOrder}).startsWith(QStringLiteral("value.count is a number")));
        QVERIFY(aside("value.count > '2026-01-01'", {kOrder}).startsWith(QStringLiteral("value.count is a number")));
        QVERIFY(aside("value.order > 5", {kOrder}).startsWith(QStringLiteral("value.order is a string")));
        QVERIFY(
            aside("value.lines[*].n in [\"x\"]", {kOrder}).startsWith(QStringLiteral("value.lines[*].n is a number")));
        QVERIFY(aside("value.customer.id == \"anna\"", {{.value = "\1\2anna"}, {.value = "\3"}, {.value = "{}"}, {}})
                    .startsWith(QStringLiteral("2 values could not be read")));
        QVERIFY(aside("value.count == 4 && key == 5", {kOrder}).isEmpty());
        QVERIFY(aside("value contains \"x\"", {{.value = "plain"}}).isEmpty());
    }
};

SAMSA_TEST(ExpressionTest)
#include "expression_test.moc"
