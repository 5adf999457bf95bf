#include "models/yaml/reader.h"
#include "models/yaml/writer.h"
#include "tests/support/test_registry.h"

#include <QRandomGenerator>
#include <QTest>

using namespace Qt::StringLiterals;

class YamlTest : public QObject {
    Q_OBJECT
    using Node = models::yaml::Node;

    static QString errorOf(const QString& text) {
        const auto read = models::yaml::read(text);
        return read ? u"no error"_s : read.error().why;
    }

private slots:
    void aTreeIsWrittenInItsOrder() {
        auto item = Node::map().add(u"z"_s, Node::integer(1)).add(u"a"_s, Node::inlineList({u"Read"_s, u"a,b"_s}));
        auto root = Node::map();
        root.comment = u"Head"_s;
        root.add(u"list"_s, Node::list().append(item).append(Node::text(u"one\n  two\n"_s)));
        root.add(u"none"_s, Node::map()).add(u"rate"_s, Node::number(1e7)).add(u"ms"_s, Node::setting(u"-1"_s));
        QCOMPARE(models::yaml::write(root),
                 u"# Head\nlist:\n  - z: 1\n    a: [Read, \"a,b\"]\n  - |\n    one\n      two\n"
                 u"none: {}\nrate: 10000000\nms: -1\n"_s);
    }

    void whatLooksLikeAnotherTypeIsQuoted() {
        const auto texts =
            u"no|ON|y|Null|~|true|012|0x1F|0o7|1_000|1e3|.5|.inf|.NaN|12:30|2024-01-01|-|*|<<|=|a: b|a #b|a:| a|"_s;
        for (const auto& text : texts.split(u'|'))
            QCOMPARE(models::yaml::write(Node::text(text)), u"\"%1\"\n"_s.arg(text));
        for (const auto& text : u"007|1.0|9223372036854775807|True|-0"_s.split(u'|'))
            QCOMPARE(models::yaml::write(Node::setting(text)), u"\"%1\"\n"_s.arg(text));
    }

    void everyTextSurvivesAsKeyAndValue() {
        const QString alphabet = u"aZ09 \n\n\t\r:#-\"'\\{[,]*&!|>%@?\u00e9\u00a0\u0085\u2028\u202e\ufeff\x01"_s;
        QRandomGenerator random(28);
        for (int round = 0; round < 3000; ++round) {
            QString text = round == 0 ? QString(1500, u'k') : round % 2 == 0 ? u"a"_s : QString();
            for (int length = random.bounded(7); length > 0; --length)
                text += alphabet[random.bounded(alphabet.size())];
            const auto item = Node::map().add(text, Node::text(text));
            const QString written = models::yaml::write(Node::list().append(item).append(Node::inlineList({text})));
            const auto read = models::yaml::read(written);
            QVERIFY2(read, qPrintable(written));
            QCOMPARE(read->items.at(0).entries.at(0).key, text);
            QCOMPARE(read->items.at(0).entries.at(0).value.scalar, text);
            QCOMPARE(read->items.at(1).items.at(0).scalar, text);
        }
    }

    void nestedAnchorsCannotMultiplyADocument() {
        const auto nested = [](int levels) {
            return u"a: &a [%1]\nb: %2%3%4"_s.arg(u"x,"_s.repeated(400), u"&n ["_s.repeated(levels),
                                                  u"*a,"_s.repeated(100), u"]"_s.repeated(levels));
        };
        QVERIFY(models::yaml::read(nested(3)));
        QVERIFY(!models::yaml::read(nested(20)));
    }

    void aliasesAndMergesAreExpanded() {
        const auto read = models::yaml::read(u"---\na: &base {x: 1, y: 2}\nb:\n  <<: *base\n  y: 3\n---\n"_s).value();
        QCOMPARE(read.find(u"b"_s)->find(u"x"_s)->scalar, u"1");
        QCOMPARE(read.find(u"b"_s)->find(u"y"_s)->scalar, u"3");
        QCOMPARE(read.find(u"b"_s)->find(u"y"_s)->line, 5);
    }

    void aMistakeHasItsLine_data() {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("start");
        QTest::newRow("duplicate") << "a: 1\nb: 2\na: 3\n" << "line 3: a appears twice";
        QTest::newRow("tab") << "a:\n\tb: 1\n" << "line 2: YAML is indented with spaces";
        QTest::newRow("indentation") << "a:\n    b: 1\n  c: 2\n" << "line 3: This is not valid YAML";
        QTest::newRow("star") << "a: 1\nb: *\n" << "line 2: This alias";
        QTest::newRow("tag") << "a: !env X\n" << "line 1: Tags";
        QTest::newRow("documents") << "a: 1\n---\nb: 2\n" << "line 3: A second document";
        QTest::newRow("recursion") << "a: &a [*a]\n" << "line 1: An alias cannot";
        QTest::newRow("comma") << ", a\n" << "line 1: This is not valid YAML";
        QTest::newRow("open quote") << "a: 1\nb: \"x\nc: 2\n" << "line 2: The text that starts here never ends";
        QTest::newRow("binary") << "a: 1\n\x02" << "line 2: There is a control character";
        QTest::newRow("brackets") << QString(5'000'000, u'[') << "line 1: The document is nested too deeply";
        QTest::newRow("dashes") << u"- "_s.repeated(100'000) << "line 1: The document is nested too deeply";
    }
    void aMistakeHasItsLine() {
        QFETCH(QString, text);
        QFETCH(QString, start);
        QCOMPARE(errorOf(text).left(start.size()), start);
    }

    void anAliasBombIsRefused() {
        QString text = u"l0: &l0 [x, x, x, x, x, x, x, x, x]\n"_s;
        for (int level = 1; level < 30; ++level)
            text += u"l%1: &l%1 [%2]\n"_s.arg(level).arg(u"*l%1,"_s.arg(level - 1).repeated(9));
        QVERIFY(errorOf(text).contains(u"too large"));
    }
};

SAMSA_TEST(YamlTest)
#include "yaml_test.moc"
