// Holds the rewriters that make one pass against the one that edits a tree, on seeded messages and on the corpus.
#include "models/masking/formats.h"
#include "tests/models/masking/masking_rig.h"
#include "tests/models/serdes/corpus.h"
#include "tests/support/test_registry.h"

#include <QRandomGenerator>
#include <QTest>

using namespace Qt::StringLiterals;

class MaskingPropertyTest : public QObject {
    Q_OBJECT
    using Value = models::serdes::JsonValue;

    /// Every text is unique, so that one that survives can be found.
    static Value person(QRandomGenerator& random, int depth) {
        const auto secret = [&random] { return Value::string("secret" + std::to_string(random.generate64())); };
        Value tags{.kind = Value::Kind::Array};
        Value friends{.kind = Value::Kind::Array};
        Value notes = Value::object({});
        for (int left = random.bounded(3); left > 0; --left) {
            tags.children.push_back(secret());
            notes.children.push_back(secret().named("k" + std::to_string(left)));
        }
        for (int left = depth < 2 ? random.bounded(3) : 0; left > 0; --left)
            friends.children.push_back(person(random, depth + 1));
        return Value::object(
            {secret().named("name"), Value::number(std::to_string(random.bounded(1, INT32_MAX))).named("id"),
             std::move(tags).named("tags"), std::move(notes).named("notes"), std::move(friends).named("friends")});
    }
    static void collectTexts(const Value& value, QSet<QByteArray>& texts) {
        if (value.text.starts_with("secret"))
            texts.insert(QByteArray::fromStdString(value.text));
        for (const auto& child : value.children)
            collectTexts(child, texts);
    }

private slots:
    void bothWaysAgreeAndNoOriginalSurvives_data() {
        QTest::addColumn<QString>("format");
        for (const char* format : {"JSON", "Avro", "Protobuf"})
            QTest::newRow(format) << QString::fromUtf8(format);
    }
    void bothWaysAgreeAndNoOriginalSurvives() {
        using namespace models::masking;
        QFETCH(QString, format);
        models::serdes::SchemaPointer schema;
        QByteArray empty = "{}";
        if (format == u"Avro") {
            schema = models::serdes::parseAvro(
                         tests::quotedJson("{`type`:`record`,`name`:`P`,`fields`:[{`name`:`name`,`type`:[`null`,`"
                                           "string`]},{`name`:`id`,`type`:[`null`,`int`]},"
                                           "{`name`:`tags`,`type`:{`type`:`array`,`items`:`string`}},{`name`:`notes`,`"
                                           "type`:{`type`:`map`,`values`:`string`}},"
                                           "{`name`:`friends`,`type`:{`type`:`array`,`items`:`P`}}]}"))
                         .value();
            empty = tests::framed(QByteArray(5, '\0'));
        } else if (format == u"Protobuf") {
            schema =
                models::serdes::parseProtobuf(
                    {{},
                     tests::quotedJson("syntax=`proto3`; message P { string name=1; int32 id=2; "
                                       "repeated string tags=3; map<string,string> notes=4; repeated P friends=5; }")})
                    .value();
            empty = tests::framed(QByteArray(1, '\0'));
        }
        const QStringList fields =
            u"name id tags[*] tags[1] notes.k1 notes[*] friends[*].name friends.id friends[0].tags[*] "
            "friends[*].friends[*].name friends[1].notes[*]"_s.split(u' ');
        QRandomGenerator random(25);
        int masked = 0;
        for (int round = 0; round < 300; ++round) {
            QString rules;
            for (int left = random.bounded(1, 5); left > 0; --left)
                rules +=
                    u"value.%1=%2 "_s.arg(fields[random.bounded(fields.size())], toId(kMethods[random.bounded(4)]));
            tests::MaskingRig rig(rules, schema);
            const QByteArray original = rig.open(empty).write(person(random, 0)).value();
            const auto message = rig.open(original);

            const auto masks = tests::masksOf(rules);
            const auto applying = masks.rulesFor(u"orders"_s);
            RuleTree tree;
            for (int i = 0; i < applying.size(); ++i)
                tree.add(i, models::serdes::parseFieldName(applying[i].field)->steps, applying[i].method);
            Substitutes substitutes(masks.key, static_cast<std::size_t>(applying.size()));
            std::string slow;
            QVERIFY(maskTree(message, {}, {tree, substitutes, slow}) == Obstacle::None);
            const auto expected = rig.open(QByteArray::fromStdString(slow));
            const QByteArray fast = rig.bytes(original);
            QCOMPARE(rig.bytes(original), fast); // The second time, the framing is known.
            QCOMPARE(rules.toUtf8() + tests::fieldsOf(rig.open(fast)), rules.toUtf8() + tests::fieldsOf(expected));

            QSet<QByteArray> before;
            QSet<QByteArray> after;
            collectTexts(message.value(), before);
            collectTexts(expected.value(), after);
            for (const auto& gone : before - after) {
                QVERIFY2(!fast.contains(gone.chopped(4)), qPrintable(rules));
                ++masked;
            }
            // Damage must never let a rule be skipped silently or crash a rewriter.
            const QByteArray cut =
                tests::MaskingRig(u"value=hide"_s, schema).bytes(original.first(random.bounded(original.size())));
            QVERIFY(!cut.contains("secret"));
        }
        QVERIFY(masked > 300);
    }

    /// Messages of other people's serializers, with every type that they have.
    void theCorpusStaysDecodable() {
        const tests::Corpus corpus;
        const auto source = std::make_shared<tests::CorpusSource>(corpus);
        const auto decoder = std::make_shared<models::serdes::Decoder>(models::serdes::Choice(), source);
        QStringList withheld;
        int checked = 0;
        for (const auto& one : corpus.cases) {
            const auto headers = one.views();
            const auto before = decoder->read({one.view(), false, headers});
            if (one.ofKey || !one.topic.isEmpty() || !before.hasTree || !before.problem.isEmpty() ||
                !before.root.isGroup())
                continue;
            auto record = tests::withValue(one.bytes);
            for (const auto& [name, value] : one.headers)
                record.headers.append({name, value});
            for (const auto method : models::masking::kMethods) {
                models::masking::Masker masker(tests::masksOf(u"value[*]="_s + toId(method)), u"orders"_s, decoder,
                                               decoder);
                const auto masked = masker.mask(record);
                if (!masked) {
                    withheld.append(one.name);
                    continue;
                }
                const auto after = decoder->read(
                    {{masked->value->constData(), static_cast<std::size_t>(masked->value->size())}, false, headers});
                // What is left of a guessed format or of UTF-16 may be too short to be recognized.
                if (!before.guessed && before.format != models::serdes::Format::Encoded)
                    QVERIFY2(after.hasTree && after.format == before.format && after.problem.isEmpty(),
                             qPrintable(one.name + u' ' + toId(method) + u' ' + after.problem));
                ++checked;
            }
        }
        withheld.removeDuplicates();
        QCOMPARE(
            withheld.join(u"; "),
            u"a container file, null; a container file, deflate; Protobuf with a descriptor set; "
            "a field of a newer schema; an import that is missing; JSON Schema without a registry; XML; XML in utf-16; "
            "XML in iso-8859-1; JSON in cp1252"_s);
        QVERIFY(checked > 100);
    }
};

SAMSA_TEST(MaskingPropertyTest)
#include "masking_property_test.moc"
