// The templates in models/lab must follow the engine's wording, and give German sentences.
#include "embedded-broker/faults/catalog.h"
#include "embedded-broker/faults/describe.h"
#include "embedded-broker/faults/script.h"
#include "models/base/language.h"
#include "models/lab/engine_templates.h"
#include "models/lab/lab_values.h"
#include "tests/support/test_registry.h"

#include <QDir>
#include <QRegularExpression>
#include <QScopeGuard>
#include <QSet>
#include <QTest>

using namespace Qt::StringLiterals;
using models::lab::Phrase;

static void loadLabTranslations() {
    Q_INIT_RESOURCE(samsa_translations);
}

class EngineSentencesTest : public QObject {
    Q_OBJECT
    QStringList m_problems;

    /// The string literals of the engine's files that match "folder/glob", with adjacent ones joined.
    static QStringList literalsOf(const QString& globs) {
        static const QRegularExpression literal(u"\"((?:[^\"\\\\\\n]|\\\\.)*)\""_s), joint(u"\"\\s*\\n\\s*\""_s),
            comment(u"^\\s*(//|#include).*$"_s, QRegularExpression::MultilineOption);
        QStringList all;
        for (const QString& glob : globs.split(u' ')) {
            const QDir folder(QString::fromUtf8(SAMSA_ENGINE_DIR) + u'/' + glob.section(u'/', 0, 0));
            const QStringList names = folder.entryList({glob.section(u'/', 1) + u".cpp"_s});
            if (names.isEmpty())
                qFatal("the engine has no %s", qPrintable(glob));
            for (const QString& name : names) {
                QFile file(folder.filePath(name));
                if (!file.open(QIODevice::ReadOnly))
                    qFatal("cannot read %s", qPrintable(name));
                const QString code = QString::fromUtf8(file.readAll()).remove(comment).remove(joint);
                for (auto matches = literal.globalMatch(code); matches.hasNext();)
                    all.append(matches.next().captured(1));
            }
        }
        return all;
    }
    /// The runs of words between the arguments of a template or a format string.
    static QStringList runsOf(const QString& text) {
        static const QRegularExpression argument(u"%\\d|%Ln|\\(e?s\\)|\\{[^}]*\\}"_s), other(u"[^a-z0-9]+"_s);
        QStringList runs;
        for (const QString& run : text.split(argument))
            runs.append(run.toLower().replace(other, u" "_s).trimmed());
        runs.removeAll(QString());
        return runs;
    }
    static bool isMadeOf(const QStringList& words, const QSet<QString>& runs) {
        for (qsizetype count = words.size(); count > 0; --count)
            if (runs.contains(words.first(count).join(u' ')) && isMadeOf(words.sliced(count), runs))
                return true;
        return words.isEmpty();
    }
    static QList<models::lab::EngineTemplate> templates() {
        QList<models::lab::EngineTemplate> all;
        for (const auto& part :
             {models::lab::faultTemplates(), models::lab::eventTemplates(), models::lab::checkupTemplates()})
            all.append(QList<models::lab::EngineTemplate>(part.begin(), part.end()));
        return all;
    }
    void expectKnown(Phrase kind, const std::string& english) {
        const QString text = QString::fromStdString(english);
        if (!text.isEmpty() && !models::lab::reworded(kind, text))
            m_problems.append(text);
    }
    void reportProblems() {
        for (const QString& each : std::as_const(m_problems))
            qWarning() << each;
        QVERIFY2(m_problems.isEmpty(), "models/lab/engine_templates_*.cpp and the engine word these differently");
    }

private slots:
    void init() { m_problems.clear(); }

    void everyFaultAndAdviceHasATemplate() {
        namespace faults = broker::faults;
        std::vector<std::string> lines{
            "cut --client a --pid 7 --user b --broker 1,2,3 --one-way",
            "delay 90s 1 2 --one-way --like-kafka",
            "lose-response Produce --broker 1 --user b --topic t --partition 0 --nth 2 --chance 0.3",
            "hold Fetch 1500ms --broker 2 --client a",
            "error Produce REQUEST_TIMED_OUT --after --pid 7",
            "move-coordinator billing --to 2"};
        for (const auto& verb : faults::verbs()) {
            expectKnown(Phrase::Help, verb.help);
            lines.insert(lines.end(), verb.examples.begin(), verb.examples.end());
        }
        for (const auto& option : faults::options())
            expectKnown(Phrase::Help, option.help);
        std::string script = "heal\nat 5s like-kafka\nevery 5s like-kafka off\nevery 5s..2m start 1\n"
                             "when group billing stable resume 1\n";
        for (const auto& line : lines) {
            std::vector<std::string> words;
            for (const QString& word : QString::fromStdString(line).split(u' '))
                words.push_back(word.toStdString());
            const auto rule = faults::parseRule(words);
            QVERIFY2(rule.has_value(), line.c_str());
            expectKnown(Phrase::Fault, faults::titleOf(*rule));
            expectKnown(Phrase::Conditions, faults::detailOf(*rule));
            expectKnown(Phrase::Event, faults::startTextOf(*rule));
            script += line + '\n';
        }
        const auto steps = faults::parseScript(script);
        QVERIFY(steps.has_value());
        for (const auto& step : *steps)
            expectKnown(Phrase::Step, faults::describeStep(step));
        for (const QString& advice : literalsOf(u"inspect/client_settings"_s))
            if (advice.contains(u' ') && advice.front().isUpper())
                expectKnown(Phrase::Advice, advice.toStdString());
        reportProblems();
    }

    void theWordsOfFindingsAndEventsAreInTemplates() {
        QString known;
        for (const auto& each : templates())
            known += runsOf(QString::fromUtf8(each.text.source)).join(u'|') + u'|';
        for (const QString& literal : literalsOf(u"inspect/checkup* metadata/partition_timeline"_s))
            for (const QString& run : runsOf(literal))
                if (literal.contains(u' ') && !known.contains(run))
                    m_problems.append(literal);
        reportProblems();
    }

    void theWordsOfTemplatesAreInTheEngine() {
        QSet<QString> runs;
        for (const QString& literal :
             literalsOf(u"inspect/checkup* inspect/delivery_ledger faults/* cluster/lab_* cluster/supervisor_snapshots "
                        "lab/cl* groups/rebalance_cause metadata/partition_timeline metadata/controller_* "
                        "node/share_partition_dead_letters raft/raft_driver replication/damage_repair"_s))
            for (const QString& run : runsOf(literal))
                runs.insert(run);
        for (const auto& each : templates())
            for (const QString& run : runsOf(QString::fromUtf8(each.text.source)))
                if (each.kind != Phrase::Advice && !isMadeOf(run.split(u' '), runs))
                    m_problems.append(QString::fromUtf8(each.text.source));
        reportProblems();
    }

    void speaksGerman() {
        using models::lab::translated;
        loadLabTranslations();
        const auto restore = qScopeGuard([before = QLocale()] { QLocale::setDefault(before); });
        QLocale::setDefault(QLocale(QLocale::German));
        const QString title = u"1,204 batches from once %2 are duplicated"_s;
        QCOMPARE(translated(Phrase::Finding, title), title);

        const models::language::Translation german(u"de"_s);
        const auto finding = models::lab::Finding::fromJson(
            {{u"rule"_s, u"no-idempotence"_s}, {u"title"_s, title}, {u"fix"_s, u"Set enable.idempotence=true"_s}});
        QCOMPARE(finding.title, u"1.204 Batches von once %2 sind doppelt gespeichert"_s);
        QCOMPARE(finding.fix, u"Setzen Sie enable.idempotence=true"_s);
        QCOMPARE(finding.key, u"no-idempotence/"_s);
        QCOMPARE(translated(Phrase::Finding, u"billing skipped at least 1 message"_s),
                 u"billing hat mindestens 1 Nachricht übersprungen"_s);
        QCOMPARE(translated(Phrase::Event, u"Healed: Cut broker 3 from 1 and 2"_s),
                 u"Behoben: Broker 3 von 1 und 2 trennen"_s);
        QCOMPARE(translated(Phrase::Event, u"billing, generation 4: a member left (\"it caught up\")"_s),
                 u"billing, Generation 4: ein Mitglied ist ausgetreten („it caught up“)"_s);
        QCOMPARE(translated(Phrase::Conditions, u"From brokers 1, 2 and 3 to shop, only the 3rd request, 1.5 s left"_s),
                 u"Von Broker 1, 2 und 3 an shop, nur die 3. Anfrage, noch 1,5 s"_s);
        QCOMPARE(translated(Phrase::Conditions, u"For 3 min 53 s"_s), u"Für 3 Min. 53 s"_s);
        QCOMPARE(translated(Phrase::Fault, u"Limit all clients to 1.5 MB/s"_s),
                 u"alle Clients auf 1,5 MB/s begrenzen"_s);
        for (const QString& unknown :
             {u"Broker 2 sang a song"_s, QString(), QString(u"Delay 1 s"_s + u" 1 s"_s.repeated(400))})
            QCOMPARE(translated(Phrase::Event, unknown), unknown);
        const QString ambiguous = u"Set a"_s + u"; for b: Set a"_s.repeated(100) + u" ?"_s;
        QCOMPARE(translated(Phrase::Advice, ambiguous), ambiguous);

        const models::language::InEnglish english;
        QCOMPARE(translated(Phrase::Finding, title), title);
    }
};

SAMSA_TEST(EngineSentencesTest)
#include "engine_sentences_test.moc"
