// The templates in models/lab must follow the engine's wording, and give German sentences.
#include "embedded-broker/faults/catalog.h"
#include "embedded-broker/faults/describe.h"
#include "embedded-broker/faults/script.h"
#include "embedded-broker/inspect/traffic.h"
#include "models/base/language.h"
#include "models/lab/engine_templates.h"
#include "models/lab/lab_values.h"
#include "tests/support/test_registry.h"

#include <QDir>
#include <QRegularExpression>
#include <QScopeGuard>
#include <QSet>
#include <QTest>
#include <nlohmann/json.hpp>

using namespace Qt::StringLiterals;
using models::lab::Phrase;

static void loadLabTranslations() {
    Q_INIT_RESOURCE(samsa_translations);
}

/// Every sentence in these files of the engine has a template.
static const QString kWholeFiles =
    u"inspect/checkup* inspect/frame_text inspect/traffic inspect/captured_frame inspect/segment_reader faults/rule "
    "faults/script faults/words faults/error_table cluster/lab_* cluster/snapshot_* cluster/supervisor_snapshots "
    "cluster/fork cluster/rewind_* ../app/cli/expectation_findings control/channel lab/client_tap* lab/cluster_faults* "
    "lab/socket_link "
    "lab/link.h lab/snapshot_* lab/sweeps metadata/partition_timeline metadata/controller_faults "
    "node/share_partition_dead_letters"_s;
/// Some sentences in these do.
static const QString kOtherFiles =
    u"inspect/delivery_ledger faults/* cluster/wire lab/client_gate groups/rebalance_cause metadata/controller_* "
    "raft/raft_driver share/share_partition replication/* storage/* protocol/record_* protocol/frame_walker node/node "
    "node/format node/coordinator_log "
    "node/lost_replicas node/quorum_repair"_s;

class EngineSentencesTest : public QObject {
    Q_OBJECT
    QStringList m_problems;

    /// The string literals of the engine's files that match "folder/glob", with adjacent ones joined.
    static QStringList literalsOf(const QString& globs) {
        static const QRegularExpression literal(u"\"((?:[^\"\\\\\\n]|\\\\.)*)\""_s), joint(u"\"\\s*\\n\\s*\""_s),
            comment(u"^\\s*(//|#include).*$|///<.*$|'\\\\?\"'|log::(warning|error|info)\\([^;]*;"_s,
                    QRegularExpression::MultilineOption);
        QStringList all;
        for (const QString& glob : globs.split(u' ')) {
            const QDir folder(QString::fromUtf8(SAMSA_ENGINE_DIR) + u'/' + glob.section(u'/', 0, -2));
            const QStringList names =
                folder.entryList({glob.section(u'/', -1) + (glob.endsWith(u".h") ? u""_s : u".cpp"_s)});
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
        for (const auto& part : models::lab::allEngineTemplates())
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

    void truncationsAndDeliveryLimitsHaveTemplates() {
        for (const std::string what : {"orders-0 from offset 9 to 7", "3 partitions by 12 offsets in all"})
            expectKnown(Phrase::Event, "Broker 1 truncated " + what + " to match leader 2");
        for (const std::string more : {"", " and 4 more"})
            expectKnown(Phrase::Event, "The message at offset 6 of jobs-0" + more +
                                           " reached the delivery limit of share group workers");
        reportProblems();
    }

    void everyErrorInAScriptHasATemplate() {
        QStringList scripts =
            QString::fromUtf8(
                "kil 2|when group|at|at 5|every 5s.. kill 1|every 9s..1s kill 1|every 1ms kill 1|at 5s|at 99999d heal|"
                "heal 1|like-kafka no|start|resume x|kill \x01|kill 'a|kill|kill 1 2|kill 1 --x|restart 1 --x|cut|cut "
                "a|"
                "cut 1 1|cut 1 --one-way=a|cut 1 --for|cut 1 --for 1s --for 2s|cut 1 --pid 2|cut --pid x|"
                "cut --client samsa|delay|delay 0s|delay 1s --one-way|delay 1s --seed 1|delay 1s --chance 2|bandwidth|"
                "bandwidth 1|disconnect --topic a|disconnect --partition 1|disconnect --group a|disconnect --topic a:1|"
                "hold|hold X|error X|error Produce|error Produce X|error Produce NOT_COORDINATOR|"
                "error Fetch NOT_LEADER_OR_FOLLOWER --after|error Produce INVALID_RECORD --after|disk 1|disk 1 "
                "x|rebalance|"
                "evict a|fence|move-leader|move-leader a|move-leader a:x|lose-unreplicated a:0 --for 1m")
                .split(u'|');
        scripts << u"kill"_s + u" 1"_s.repeated(70) << u"kill "_s + u"1"_s.repeated(1100)
                << u"heal\n"_s.repeated(broker::faults::kScriptStepsMax + 1)
                << u" "_s.repeated(broker::faults::kScriptBytesMax + 1);
        for (const QString& script : std::as_const(scripts)) {
            const auto steps = broker::faults::parseScript(script.toStdString());
            QVERIFY2(!steps.has_value(), qPrintable(script.left(80)));
            // Any reason would fit after the number of the line.
            expectKnown(Phrase::Refusal,
                        QString::fromStdString(steps.error().message).remove(u"line 1: "_s).toStdString());
        }
        reportProblems();
    }

    void exchangesHaveTemplates() {
        using broker::inspect::TrafficEvent;
        broker::inspect::Traffic traffic;
        const auto tooLarge = broker::inspect::oversizedFrame(1U << 30);
        for (int id = 1; id <= 4; ++id)
            traffic.add({}, {.kind = TrafficEvent::Kind::Request, .correlationId = id, .frame = tooLarge});
        traffic.add({}, {.kind = TrafficEvent::Kind::Response, .correlationId = 1, .isLost = true});
        traffic.add({}, {.kind = TrafficEvent::Kind::Response, .correlationId = 2});
        traffic.add({}, {.kind = TrafficEvent::Kind::Response, .correlationId = 3, .frame = tooLarge});
        traffic.add({}, {.kind = TrafficEvent::Kind::Closed});
        traffic.add({}, {.kind = TrafficEvent::Kind::Request, .correlationId = 5, .frame = tooLarge});
        traffic.add({}, {.kind = TrafficEvent::Kind::Closed, .connection = 1, .byBroker = true});
        const auto exchanges =
            traffic.list(0, 10, [](const std::string&, const std::string&) { return true; }).at("exchanges");
        QCOMPARE(std::ssize(exchanges), 7);
        loadLabTranslations();
        const models::language::Translation chinese(u"zh_CN"_s);
        const QRegularExpression englishWord(u"\\b[a-z]{2}"_s);
        for (const auto& exchange : exchanges) {
            for (const auto& [field, kind] :
                 {std::pair("summary", Phrase::Summary), {"result", Phrase::Outcome}, {"note", Phrase::Remark}}) {
                const QString english = QString::fromStdString(exchange.value(field, ""));
                const QString shown = translated(kind, english);
                if (!english.isEmpty() && (shown == english || shown.contains(englishWord)))
                    m_problems.append(shown);
            }
        }
        reportProblems();
    }

    void theWordsOfTheEngineAreInTemplates() {
        QString known;
        for (const auto& each : templates())
            known += runsOf(QString::fromUtf8(each.text.source)).join(u'|') + u'|';
        // These are not translated: they are for commands or other programs, comments in a script, or a record's dump.
        const QRegularExpression notShown(
            u"^# |^'(words|id|on|text|pid)' must|sent too few requests|cannot name a service|already a service|the "
            u"seed must|JSON object|is "
            u"malformed|the call needs|"
            "^its time did not|^nothing matched|^no client sent|did not become stable|^key \\{\\} value|"
            "a fork has the shape|a fork needs Samsa|^has --|^is not secure|does not name a snapshot|no rewind has "
            "been|"
            "create a directory in|no node to restore|this broker has no replica|^ConfigRecord"_s);
        for (const QString& literal : literalsOf(kWholeFiles))
            for (const QString& run : runsOf(literal))
                if (literal.contains(u' ') && !known.contains(run) && !literal.contains(notShown))
                    m_problems.append(literal);
        reportProblems();
    }

    void theWordsOfTemplatesAreInTheEngine() {
        QSet<QString> runs;
        for (const QString& literal : literalsOf(kWholeFiles + u' ' + kOtherFiles))
            for (const QString& run : runsOf(literal))
                runs.insert(run);
        for (const auto& each : templates())
            // The engine appends the "s" of this plural.
            for (const QString& run : runsOf(QString::fromUtf8(each.text.source).replace(u"IDs %1"_s, u"ID(s) %1"_s)))
                if (each.kind != Phrase::Advice && !isMadeOf(run.split(u' '), runs))
                    m_problems.append(QString::fromUtf8(each.text.source));
        reportProblems();
    }

    void fillsTranslations_data() {
        QTest::addColumn<int>("kind");
        QTest::addColumn<QString>("english");
        QTest::addColumn<QString>("german");
        QTest::addColumn<QString>("chinese");
        const auto row = [](Phrase kind, const char* english, const char* german, const char* chinese) {
            QTest::newRow(english) << static_cast<int>(kind) << QString::fromUtf8(english) << QString::fromUtf8(german)
                                   << QString::fromUtf8(chinese);
        };
        using enum Phrase;
        row(Summary, "group billing, generation -1, orders partition 4, offset 1,204",
            "Gruppe billing, Generation -1, orders (Partition 4), Offset 1.204",
            "组 billing，第 -1 代，orders 分区 4，偏移量 1,204");
        row(Summary, "commit, abort, 12 partitions, no records", "commit, abort, 12 Partitionen, keine Records",
            "commit，abort，12 个分区，无记录");
        row(Summary, "group a, group is already rebalancing", "Gruppe a, group is already rebalancing",
            "组 a，group is already rebalancing");
        row(Summary, "transactional ID pay, abort", "Transaktions-ID pay, Abbruch", "事务 ID pay，中止");
        row(Outcome, "NOT_LEADER_OR_FOLLOWER and 2 more, stored twice",
            "NOT_LEADER_OR_FOLLOWER und 2 weitere, doppelt gespeichert",
            "NOT_LEADER_OR_FOLLOWER，另有 2 个，存储了两次");
        row(FieldNote, "2 batches, 1,200 records, lz4 and not compressed",
            "2 Batches, 1.200 Records, lz4 und nicht komprimiert", "2 个批次，1,200 条记录，lz4 和未压缩");
        row(LogGaps, "0.log cannot be read from byte 61 on (no batch). The batch at offset 7 is damaged.",
            "0.log ist ab Byte 61 nicht lesbar (kein Batch). Der Batch an Offset 7 ist beschädigt.",
            "0.log 从第 61 字节起无法读取（没有批次）。 偏移量 7 处的批次已损坏。");
        row(Refusal, "line 3: the cluster has no broker 7; it has brokers 1, 2 and 3",
            "Zeile 3: der Cluster hat keinen Broker 7; er hat Broker 1, 2 und 3",
            "第 3 行：集群没有 Broker 7；现有 Broker 1、2 和 3");
        row(Refusal, "evict was not carried out: broker 1 is paused; broker 2 did not answer within 5 s",
            "evict wurde nicht ausgeführt: Broker 1 ist angehalten; Broker 2 hat nicht innerhalb von 5 s geantwortet",
            "evict 未执行：Broker 1 已暂停；Broker 2 未在 5 秒内响应");
        row(Refusal, "the group 'a' has no member 'b'; the choices are m-1 (client c), m-2 (client d)",
            "die Gruppe „a“ hat kein Mitglied „b“; zur Wahl stehen: m-1 (Client c), m-2 (Client d)",
            "组“a”没有成员“b”；可选项有：m-1（客户端 c）、m-2（客户端 d）");
        row(Event, "Broker 2: /d/a-0/0.log: rebuilding its damaged index",
            "Broker 2: /d/a-0/0.log: Der beschädigte Index wird neu aufgebaut",
            "Broker 2：/d/a-0/0.log：正在重建损坏的索引");
        row(Fault, "Delay all clients by 2 s", "Alle Clients um 2 s verzögern", "将所有客户端延迟 2 秒");
    }
    void fillsTranslations() {
        QFETCH(int, kind);
        QFETCH(QString, english);
        loadLabTranslations();
        const auto restore = qScopeGuard([before = QLocale()] { QLocale::setDefault(before); });
        for (const auto& [code, column] : {std::pair(u"de"_s, "german"), {u"zh_CN"_s, "chinese"}}) {
            QLocale::setDefault(QLocale(code));
            const models::language::Translation translation(code);
            QTEST(translated(static_cast<Phrase>(kind), english), column);
        }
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
                 u"Alle Clients auf 1,5 MB/s begrenzen"_s);
        QCOMPARE(translated(Phrase::Fault, u"Disconnect shop"_s), u"shop trennen"_s);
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
