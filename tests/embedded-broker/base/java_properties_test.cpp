// The expected values are what java.util.Properties reads from the same text.
#include "embedded-broker/base/java_properties.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace broker;

namespace {

using Pairs = std::vector<std::pair<std::string, std::string>>;

Pairs read(std::string_view text) {
    Pairs pairs;
    for (const auto& property : readJavaProperties(utf8OfProperties(text)))
        pairs.emplace_back(property.name, property.value);
    return pairs;
}

} // namespace

class JavaPropertiesTest : public QObject {
    Q_OBJECT
private slots:
    void readsAsJava_data() {
        QTest::addColumn<std::string>("text");
        QTest::addColumn<Pairs>("pairs");
        const auto row = [](const char* name, const std::string& text, const Pairs& pairs) {
            QTest::newRow(name) << text << pairs;
        };
        row("separators", "a=1\nb:2\nc 3\nd\t=\t4\ne = = 5\nf : = 6\ng  =7",
            {{"a", "1"}, {"b", "2"}, {"c", "3"}, {"d", "4"}, {"e", "= 5"}, {"f", "= 6"}, {"g", "7"}});
        row("comments", "# a=1\n  ! b=2\nc=3 # no comment\n#continued \\\nd=4", {{"c", "3 # no comment"}, {"d", "4"}});
        row("continued", "a=1,\\\n   2,\\\n\t3\nb=4\\\\\nc=5\\\\\\\n 6", {{"a", "1,2,3"}, {"b", "4\\"}, {"c", "5\\6"}});
        row("continued by nothing", "a=1\\\n\nb=2\\", {{"a", "1"}, {"b", "2"}});
        row("continued from nothing", "\\\n  # a comment\n\\\nb=2\n\\", {{"b", "2"}});
        row("escapes", "h\\=i\\:j\\ k=\\u0041\\t\\n\\r\\f\\q\\\\\\=", {{"h=i:j k", "A\t\n\r\fq\\="}});
        row("beyond ASCII", "a=\\u00fc\\u6771\\uD83D\\uDE00 \\u00FC", {{"a", "ü東😀 ü"}});
        row("written by Java",
            "#Tue Dec 01 10:00:00 CET 2026\nbootstrap.servers=localhost\\:9092\nurl=https\\://example.org/?a\\=1\n",
            {{"bootstrap.servers", "localhost:9092"}, {"url", "https://example.org/?a=1"}});
        row("ends of lines", "a=1\r\nb=2\rc=3\n\r\n\nd=4\\\r\n  5", {{"a", "1"}, {"b", "2"}, {"c", "3"}, {"d", "45"}});
        row("blanks after a value stay", "a=1 \t\nb=\n", {{"a", "1 \t"}, {"b", ""}});
        row("a word alone", "alone\n=only\n", {{"alone", ""}, {"", "only"}});
        row("the last one counts", "a=1\nb=2\na=3", {{"a", "3"}, {"b", "2"}});
        row("ISO-8859-1", "a=Z\xFCrich", {{"a", "Zürich"}});
        row("UTF-8", "a=Zürich", {{"a", "Zürich"}});
        row("byte order mark",
            "\xEF\xBB\xBF"
            "a=1",
            {{"a", "1"}});
        row("nothing", "", {});
    }
    void readsAsJava() {
        QFETCH(std::string, text);
        QFETCH(Pairs, pairs);
        const auto found = read(text);
        QVERIFY2(found == pairs,
                 found.empty() ? "nothing" : (found.front().first + '=' + found.front().second).c_str());
    }

    void tellsWhereAndHow() {
        const auto all = readJavaProperties("# c\na=b\\\\c\\\n  d\n\nalone\nbad=\\u12x4\ne=");
        QCOMPARE(all.size(), 4U);
        QCOMPARE(all[0].written, std::string("b\\\\cd"));
        QCOMPARE(all[0].value, std::string("b\\cd"));
        QCOMPARE(all[0].line, 2);
        QVERIFY(all[0].separated && all[0].valid);
        QVERIFY(all[1].line == 5 && !all[1].separated);
        QVERIFY(all[2].line == 6 && !all[2].valid);
        QVERIFY(all[3].separated);
    }
};

SAMSA_TEST(JavaPropertiesTest)
#include "java_properties_test.moc"
