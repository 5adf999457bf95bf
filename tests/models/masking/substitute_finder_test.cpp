// Samsa recognizes the substitutes that it has handed out, and takes no real value for one.
#include "models/masking/handed_out.h"
#include "models/masking/saved_masks.h"
#include "models/masking/substitute_finder.h"
#include "models/store/database.h"
#include "models/store/state_paths.h"
#include "tests/models/masking/masking_rig.h"
#include "tests/support/test_registry.h"

#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace models;

class SubstituteFinderTest : public QObject {
    Q_OBJECT

    std::optional<QTemporaryDir> m_home;
    QByteArray m_homeBefore;
    masking::Masks m_masks;

    void saveRules(const QString& rules) {
        const auto database = store::Database::open(store::databasePath()).value();
        QVERIFY(masking::saveRules(*database, u"source"_s, tests::masksOf(rules).rules, {}));
        m_masks = masking::loadMasks(*database, u"source"_s);
    }
    [[nodiscard]] QByteArray handOut(const QByteArray& json) const {
        return *masking::Masker(m_masks, u"orders"_s, {}, {}).mask(tests::withValue(tests::quotedJson(json)))->value;
    }
    static std::unique_ptr<masking::SubstituteFinder> finderFor(const masking::Masks& ofTarget) {
        const auto backends = std::make_shared<operations::Backends>();
        backends->provide<masking::MaskSource>([ofTarget]() -> Result<std::shared_ptr<masking::MaskSource>> {
            return std::make_shared<masking::MaskSource>(masking::MaskSource{[ofTarget](bool) { return ofTarget; }});
        });
        return masking::SubstituteFinder::open({{}, backends}, u"orders"_s).value();
    }
    /// The fields with substitutes, "doubt" or "real".
    static QString verdictOn(const QByteArray& json, const masking::Masks& ofTarget = {}) {
        const auto finder = finderFor(ofTarget);
        if (const auto found = finder->find(tests::withValue(tests::quotedJson(json))); !found.isEmpty())
            return found.join(u' ');
        return finder->isInDoubt() ? u"doubt"_s : u"real"_s;
    }

private slots:
    void init() {
        m_homeBefore = qgetenv("SAMSA_HOME");
        qputenv("SAMSA_HOME", m_home.emplace().path().toLocal8Bit());
    }
    void cleanup() { qputenv("SAMSA_HOME", m_homeBefore); }

    void withoutRulesNothingIsReadOrWritten() {
        QVERIFY(!finderFor({})->isActive());
        QVERIFY(QDir(m_home->path()).isEmpty());
    }

    void theFileIsPrivateAndHoldsNoOriginal() {
        using Kind = masking::HandedOut::Kind;
        saveRules(u"value.iban=last4 value.pin"_s);
        QVERIFY(handOut("{`iban`:`DE445407`,`pin`:`7731`}").contains("****5407"));
        const auto table = masking::HandedOut::open(m_masks.substitutesFile, false);
        QVERIFY(table->find(Kind::Common, "****5407").age);
        for (const char* original : {"DE445407", "7731"})
            QVERIFY(!table->find(Kind::Common, original).age && !table->find(Kind::Pseudonym, original).age);
#ifndef Q_OS_WIN
        QVERIFY(!QFile::permissions(m_masks.substitutesFile).testAnyFlags(QFile::ReadGroup | QFile::ReadOther));
#endif
    }

    void substitutesAreFoundOnAClusterWithoutRules() {
        saveRules(u"value.name value.to[*].mail value.iban=last4 value.pin=hide"_s);
        const auto openedFirst = finderFor({}); // Both ends of a pipe start at the same time.
        const QByteArray real = "{`name`:`Anna Smith`,`to`:[{`mail`:`a@b.de`}],`iban`:`DE44500105175407`,`pin`:`77`}";
        const QByteArray masked = handOut(real);
        QCOMPARE(openedFirst->find(tests::withValue(masked)).join(u' '),
                 u"value.name value.to.mail value.iban value.pin"_s);
        QCOMPARE(verdictOn(real, m_masks), u"real"_s);
        QCOMPARE(verdictOn(QByteArray(masked).replace("name", "buyer").replace("pin", "password")),
                 u"value.buyer value.to.mail value.iban"_s);
        QFile table(m_masks.substitutesFile);
        QVERIFY(table.open(QIODevice::ReadOnly));
        QVERIFY(!table.readAll().contains("Smith"));
    }

    void shapesCountOnlyInMaskedFields() {
        const auto masks = tests::masksOf(u"value.mail value.card=last4"_s);
        QCOMPARE(verdictOn("{`mail`:`userregistrationtest@example.com`}", masks), u"value.mail"_s);
        QCOMPARE(verdictOn("{`from`:`userregistrationtest@example.com`,`mail`:`user1@example.com`}", masks), u"real"_s);
        QCOMPARE(verdictOn("{`card`:`************4417`}", masks), u"doubt"_s);
        QCOMPARE(verdictOn("{`shown`:`************4417`}", masks), u"real"_s);
    }

    void shortValuesAndSymbolsProveNothing() {
        saveRules(u"value.id value.at value.ip"_s);
        QCOMPARE(verdictOn("{`id`:`ORD-14291`}", m_masks), u"real"_s);
        const QByteArray masked = handOut("{`id`:`ORD-14291`,`at`:`2026-03-01T10:20:30.123Z`,`ip`:`192.168.100.200`}");
        QCOMPARE(verdictOn(masked, m_masks), u"doubt"_s);
        QCOMPARE(verdictOn("{`id`:`ORD-14291`}", m_masks), u"real"_s);
        QCOMPARE(verdictOn(QByteArray(masked).replace("\":", "2\":"), m_masks), u"real"_s);
    }

    void aRemovedFieldIsInDoubtOnlyAfterItWasRemoved() {
        saveRules(u"value.note=remove"_s);
        QCOMPARE(verdictOn("{`id`:1}", m_masks), u"real"_s);
        QCOMPARE(verdictOn(handOut("{`id`:1,`note`:`ring twice`}"), m_masks), u"doubt"_s);
        QCOMPARE(verdictOn("{`id`:1,`note`:`ring twice`}", m_masks), u"real"_s);
    }
};

SAMSA_TEST(SubstituteFinderTest)
#include "substitute_finder_test.moc"
