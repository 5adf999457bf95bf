// Lists of IDs and ignored case. Seeded texts hold the fast finders against naive ones.
#include "models/base/text_conversion.h"
#include "models/search/escaped_text_finder.h"
#include "models/search/json_places.h"
#include "models/search/pattern.h"
#include "tests/models/search/message.h"
#include "tests/models/serdes/corpus.h"
#include "tests/support/test_registry.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>
#include <random>
#include <set>

using namespace models;
using namespace models::search;
using namespace Qt::StringLiterals;
using namespace tests;

class ListAndCaseTest : public QObject {
    Q_OBJECT
    using enum LetterCase;
    const Corpus m_corpus;

    /// Few characters make many near misses. Among them are pairs that differ only in the bit of the case.
    static QString drawText(std::mt19937& random, std::size_t size) {
        static const QStringList kPieces =
            u"a A a b B 1 1 0 P - - . @ ` / \" + ü Ü м М р Р ь σ Σ ς 中 𐐀 𐐨"_s.split(u' ');
        const std::size_t choices = random() % 3 == 0 ? 10 : static_cast<std::size_t>(kPieces.size());
        QString text;
        for (std::size_t i = 0; i < size; ++i)
            text += kPieces[static_cast<qsizetype>(random() % choices)];
        return text;
    }
    /// A text that has some of the sought ones, also in another case.
    static QString drawAround(std::mt19937& random, const QStringList& sought, std::size_t parts) {
        QString text;
        for (std::size_t i = 0; i < parts; ++i) {
            const QString& one = sought[static_cast<qsizetype>(random() % static_cast<std::size_t>(sought.size()))];
            text += drawText(random, random() % 40) + u" "_s.left(random() % 2);
            text += (random() % 2 == 0 ? one : one.toUpper()).left(random() % 4 == 0 ? 3 : 99);
            text += u" "_s.left(random() % 2);
        }
        return text;
    }
    /// As Python's JSON has it.
    static std::string asJsonWritesIt(const QString& text) {
        QString json;
        for (const QChar c : text)
            if (c.unicode() >= 0x80)
                json += QString::asprintf("\\u%04x", unsigned{c.unicode()});
            else
                json += c == u'"' ? u"\\\""_s : QString(c);
        return json.toStdString();
    }
    static QJsonValue drawJson(std::mt19937& random, int depth) {
        static const QJsonArray kLeaves{47, 470, -47, 12.47, true, QJsonValue(), u"A-1"_s, u"a-1, b:47"_s, u"x]},"_s};
        const auto kind = depth == 0 ? 0 : random() % 3;
        if (kind == 0)
            return kLeaves[static_cast<qsizetype>(random() % static_cast<std::size_t>(kLeaves.size()))];
        QJsonObject object;
        QJsonArray array;
        for (auto left = random() % 4; left > 0; --left) {
            array.append(drawJson(random, depth - 1));
            object.insert(u"n,,é,A-1"_s.split(u',')[static_cast<qsizetype>(random() % 4)], array.last());
        }
        return kind == 1 ? QJsonValue(object) : QJsonValue(array);
    }
    static QString comparable(const QString& text, LetterCase letterCase) {
        return letterCase == Ignored ? text.toCaseFolded() : text;
    }
    static bool hasWordNaively(const QString& text, const QString& word) {
        const auto isLetter = [&text](qsizetype at) {
            return at >= 0 && at < text.size() && text[at].unicode() < 0x80 && text[at].isLetterOrNumber();
        };
        for (qsizetype at = text.indexOf(word); at >= 0; at = text.indexOf(word, at + 1))
            if (const qsizetype end = at + word.size();
                !(isLetter(at - 1) && isLetter(at)) && !(isLetter(end - 1) && isLetter(end)))
                return true;
        return false;
    }

    [[nodiscard]] Decoders decoders() const {
        const auto decoder =
            std::make_shared<serdes::Decoder>(serdes::Choice(), std::make_shared<CorpusSource>(m_corpus));
        return {decoder, decoder, std::make_shared<serdes::Unread>()};
    }
    [[nodiscard]] bool finds(PatternKind kind, const QString& text, LetterCase letterCase, Message message) const {
        auto pattern = Pattern::make(kind, text, letterCase).value();
        pattern.setDecoders(decoders());
        message.offset = 1;
        const EncodedMessages encoded({{.key = "k", .value = "{}"}, message}, 0);
        bool found = false;
        return Matcher(pattern).search(encoded.batch(), [&found](const auto&) { found = true; }) && found;
    }
    [[nodiscard]] Message fromCorpus(const char* name) const {
        return {.value = std::ranges::find(m_corpus.cases, QLatin1String(name), [](const auto& each) {
                             return each.name;
                         })->bytes.toStdString()};
    }

private slots:
    void aTextIsFoundAsANaiveSearchFindsIt() {
        std::mt19937 random(106);
        int hits = 0, misses = 0;
        for (int round = 0; round < 6000; ++round) {
            const LetterCase letterCase = round % 3 == 0 ? Exact : Ignored;
            // The first letter is none that an escape has.
            const QString sought = (round % 2 == 0 ? u"P"_s : u"м"_s) + drawText(random, random() % 12);
            const QString text = drawAround(random, {sought}, random() % 4);
            const bool expected = comparable(text, letterCase).contains(comparable(sought, letterCase));
            const EscapedTextFinder finder(sought.toStdString(), letterCase);
            const QByteArray what = (sought + u" in "_s + text).toUtf8();
            QVERIFY2(finder.isIn(text.toStdString()) == expected, what);
            QVERIFY2(finder.isInDecoded(text.toStdString()) == expected, what);
            QVERIFY2(finder.isIn(asJsonWritesIt(text)) == expected, what);
            ++(expected ? hits : misses);
        }
        QVERIFY(hits > 1000 && misses > 1000);
    }

    void idsAreFoundAsANaiveSearchFindsThem() {
        std::mt19937 random(106);
        std::size_t hits = 0;
        for (int round = 0; round < 1500; ++round) {
            const LetterCase letterCase = round % 3 == 0 ? Exact : Ignored;
            const QString prefix = u"ab01ab01ab01"_s.left(random() % 2 == 0 ? 0 : random() % 13);
            QStringList ids;
            std::vector<std::string> inUtf8;
            for (std::size_t left = 1 + random() % 40; left > 0; --left)
                inUtf8.push_back(ids.emplace_back(prefix + drawText(random, 1 + random() % 14)).toStdString());
            const QString text = drawAround(random, ids, round % 20 == 0 ? 120 : random() % 8);
            const QString searched = comparable(text, letterCase);
            std::set<std::size_t> expected;
            for (qsizetype i = 0; i < ids.size(); ++i)
                if (hasWordNaively(searched, comparable(ids[i], letterCase)))
                    expected.insert(static_cast<std::size_t>(i));
            const IdFinder finder(inUtf8, letterCase);
            const auto foundIn = [&finder](const std::string& bytes, Escapes escapes) {
                std::set<std::size_t> found;
                finder.find(bytes, escapes, [&found](const IdFinder::Hit& hit) {
                    found.insert(hit.id);
                    return false;
                });
                return found;
            };
            const QByteArray what = (ids.join(u' ') + u" in "_s + text).toUtf8();
            QVERIFY2(foundIn(text.toStdString(), Escapes::Literal) == expected, what);
            QVERIFY2(foundIn(asJsonWritesIt(text), Escapes::Read) == expected, what);
            hits += expected.size();
        }
        QVERIFY(hits > 3000);
    }

    void theShortCutThroughJsonFindsTheDecodersPlaces() {
        std::mt19937 random(106);
        const IdFinder finder({"47", "A-1", "b:47", "true"}, Ignored);
        const auto placesIn = [&finder](const std::string& json) {
            return placesOfIds(EncodedMessages({{.value = json}}, 0).first(), finder, {});
        };
        int shortCuts = 0;
        for (int round = 0; round < 2000; ++round) {
            const QJsonDocument document(QJsonObject{{u"a"_s, drawJson(random, 4)}});
            const std::string json =
                document.toJson(round % 2 == 0 ? QJsonDocument::Compact : QJsonDocument::Indented).toStdString();
            const IdPlaces quick = placesIn(json), decoded = placesIn(R"({"escape":"\t",)" + json.substr(1));
            QVERIFY2(quick.ids == decoded.ids && quick.places == decoded.places, json.c_str());
            shortCuts += !quick.ids.isEmpty() && placesInPlainJson(json, finder, "value") ? 1 : 0;
        }
        QVERIFY(shortCuts > 300);
        for (const char* broken : {R"({}}},"A-1"})", "{\"a\":\"A-1}", R"({]],47})"})
            QVERIFY2(!placesInPlainJson(broken, finder, "value") && !placesIn(broken).ids.isEmpty(), broken);
    }

    void caseIsIgnoredWhereverATextIsFound() {
        const auto encoded = [](const char* text, const char* encoding) {
            return Message{.value = models::convertText(text, "UTF-8", encoding)};
        };
        const std::vector<std::pair<QString, Message>> cases{
            {u"MÜLLER"_s, {.key = "Jo Müller"}},
            {u"MÜLLER"_s, {.headers = {{"name", "müller"}}}},
            {u"MÜLLER"_s, {.value = R"({"name":"Jo M\u00fcller"})"}},
            {u"müller"_s, {.value = R"({"name":"Jo\nM\u00DCLLER"})"}},
            {u"москва"_s, {.value = R"({"city":"\u041c\u041e\u0421\u041a\u0412\u0410"})"}},
            {u"MÜLLER"_s, {.value = R"({"name":"M\u00fcller", is broken)"}},
            {u"MÜLLER"_s, {.headers = {{"user", R"({"name":"M\u00fcller"})"}}}},
            {u"ZÜRICH"_s, fromCorpus("JSON in utf-16-le")},
            {u"TOTAL"_s, fromCorpus("JSON in utf-16-be")},
            {u"ZÜRICH"_s, fromCorpus("JSON in cp1252")},
            {u"green"_s, fromCorpus("every type of Avro")},
            {u"a-1"_s, {.value = qCompress(R"({"id":"A-1"})").sliced(4).toStdString()}}};
        for (const auto& [text, message] : cases)
            for (const auto kind : {PatternKind::Text, PatternKind::Regex, PatternKind::List}) {
                const QByteArray what = u"%1 as kind %2"_s.arg(text).arg(static_cast<int>(kind)).toUtf8();
                QVERIFY2(finds(kind, text, Ignored, message), what);
                QVERIFY2(!finds(kind, text, Exact, message), what);
                QVERIFY2(!finds(kind, text + u'x', Ignored, message), what);
            }
        const Message moscow = encoded("город МОСКВА", "Windows-1251");
        for (const auto kind : {PatternKind::Text, PatternKind::List})
            QVERIFY(finds(kind, u"Москва"_s, Ignored, moscow) && !finds(kind, u"Москва"_s, Exact, moscow));
        QVERIFY(!finds(PatternKind::Condition, u"key == 'a'"_s, Ignored, {.key = "A"}));
    }

    void aListMatchesWholeWordsAsTheyAreShown() {
        const QString uuid = u"6fd8a0c2-1111-4222-8333-0123456789ab"_s;
        const QString ids = u"47\r\n\n12345\nA-1\nn7\nCORP\\nick\n9007199254740993\n"_s + uuid;
        const auto has = [&](const Message& message) { return finds(PatternKind::List, ids, Exact, message); };
        QVERIFY(has({.value = R"({"id":47})"}) && has({.value = R"({"id":47.0})"}) && has({.value = "order 47."}));
        QVERIFY(!has({.value = R"({"total":12.47,"n":470,"id":"A-10","note":"x\n7"})"}));
        QVERIFY(has({.value = R"({"note":"see\nA-1"})"}));
        QVERIFY(has({.value = R"(CORP\nick)"}) && has({.value = R"({"user":"CORP\\nick"})"}));
        // The lengths before and after this key are written as letters.
        QVERIFY(has({.key = uuid.toStdString(), .value = std::string(40, 'x')}));
        QVERIFY(has({.key = std::string("\0\0\0\0\0\0\x30\x39", 8)}));
        QVERIFY(has({.headers = {{"id", std::string("\0\0\x30\x39", 4)}}}));
        QVERIFY(has({.headers = {{"id", QByteArray::fromHex(uuid.toLatin1()).toStdString()}}}));
        QVERIFY(has(fromCorpus("every type of Avro")));
        QVERIFY(!finds(PatternKind::List, u"\n"_s, Exact, {.value = "anything"}));
    }

    void aMessageSaysWhichIdsItHasAndWhere() {
        const IdFinder finder({"absent", "a-1", "B-2", "A-1"}, Ignored);
        const EncodedMessages encoded(
            {{.key = "A-1", .value = R"({"lines":[{},{"of":"b-2"}],"by":{"A-1":1}})", .headers = {{"ref", "B-2"}}}}, 0);
        const auto found = placesOfIds(encoded.first(), finder, decoders());
        QCOMPARE(found.ids, (QList<qsizetype>{1, 2, 3}));
        const EncodedMessages broken({{.value = R"({"note":"see\nB-2", is broken)"}}, 0);
        QCOMPARE(placesOfIds(broken.first(), finder, decoders()).ids, QList<qsizetype>{2});
        QCOMPARE(found.places.join(u' '), u"key value.lines[1].of value.by headers.ref");
    }
};

SAMSA_TEST(ListAndCaseTest)
#include "list_and_case_test.moc"
