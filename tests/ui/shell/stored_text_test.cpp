// Events and alerts that were stored in one language are shown in another.
#include "models/alerts/stored_event.h"
#include "models/base/format.h"
#include "models/base/language.h"
#include "models/problems/kinds.h"
#include "models/series/event_wording.h"
#include "models/series/history.h"
#include "tests/support/test_registry.h"

#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;

class StoredTextTest : public QObject {
    Q_OBJECT
    using Translation = models::language::Translation;
    using Texts = std::function<QStringList()>;
    QLocale m_locale;

    static QString eventText(const char* source, int n = -1) {
        return QCoreApplication::translate("Events", source, nullptr, n);
    }
    /// Makes the texts in each language, and expects them to be reworded in each.
    static void checkRewording(const Texts& make, QString (*reword)(const QString&)) {
        const QStringList languages{u"en"_s, u"de"_s, u"zh_CN"_s};
        QMap<QString, QStringList> made;
        for (const QString& code : languages) {
            QLocale::setDefault(QLocale(code));
            const Translation translation(code);
            made[code] = make();
        }
        QVERIFY(!made[u"en"_s].isEmpty() && made[u"en"_s] != made[u"de"_s]);
        QStringList wrong;
        for (const QString& code : languages) {
            QLocale::setDefault(QLocale(code));
            const Translation translation(code);
            for (const QStringList& stored : std::as_const(made))
                for (qsizetype i = 0; i < stored.size(); ++i)
                    if (const QString shown = reword(stored[i]); shown != made[code][i])
                        wrong.append(stored[i] + u" -> "_s + shown + u", not "_s + made[code][i]);
        }
        QVERIFY2(wrong.isEmpty(), qUtf8Printable(wrong.join(u'\n')));
    }
    /// Every text that the file passes to tr(), with 7 for its arguments. `composed` matches those that cannot stand
    /// alone or take other texts as arguments.
    static QStringList textsOf(const QString& path, const char* context, const QString& composed) {
        QFile file(QStringLiteral(SAMSA_SOURCE_DIR "/") + path);
        if (!file.open(QIODevice::ReadOnly))
            return {u"cannot read "_s + path, eventText("no quorum") + u'?'};
        const QRegularExpression call(u"\\btr\\(\"([^\"]+)\""_s), argument(u"%[1-9]"_s), skipped(composed);
        QStringList texts;
        for (auto all = call.globalMatch(QString::fromUtf8(file.readAll())); all.hasNext();) {
            const QString source = all.next().captured(1);
            if (source.contains(skipped))
                continue;
            for (const int count : source.contains(u"(s)") ? QList<int>{1, 1234} : QList<int>{-1})
                texts.append(QCoreApplication::translate(context, qUtf8Printable(source), nullptr, count)
                                 .replace(argument, u"7"_s));
        }
        return texts;
    }

    static QStringList problemEventTitles() {
        QStringList titles;
        for (const auto& spec : models::problems::allKinds()) {
            if (spec.events.began != nullptr)
                titles << QCoreApplication::translate("ProblemEvents", spec.events.began)
                       << QCoreApplication::translate("ProblemEvents", spec.events.ended);
        }
        return titles;
    }

private slots:
    void initTestCase() { Q_INIT_RESOURCE(samsa_translations); }
    void cleanup() { QLocale::setDefault(m_locale); }

    void everyEventIsReworded() {
        const auto make = [] {
            const QString places = u"orders 0, 1  \u00b7  "_s + eventText("%1 more").arg(9);
            return textsOf(u"models/session/event_diff.cpp"_s, "Events",
                           u"^(broker %1|brokers %1 and %2|%n \\w+\\(s\\)|%1, %2, %3)$|u2192"_s) +
                   textsOf(u"models/session/visibility_tracker.cpp"_s, "VisibilityTracker", u"^$"_s) +
                   problemEventTitles() +
                   textsOf(u"models/workbench/services_local.cpp"_s, "models::workbench::Services", u"^$"_s) +
                   QStringList{
                       QCoreApplication::translate("models::Reason", "the broker at %1 is not responding")
                           .arg(u"kafka:9092"_s),
                       QCoreApplication::translate("HealthEvidence", "%1 of its %2 voters do not answer").arg(2).arg(3),
                       QCoreApplication::translate("models::Reason", "ended by signal %1 (%2)")
                           .arg(u"9"_s, u"Killed"_s),
                       places,
                       eventText("%1 groups appeared").arg(models::format::count(1234)),
                       eventText("%1  \u2192  %2").arg(places, eventText("brokers %1 and %2").arg(u"1, 2"_s, u"3"_s)),
                       eventText("%1, %n member(s)", 2).arg(u"a, %2 no quorum"_s)};
        };
        checkRewording(make, models::series::rewordedEvent);
    }

    void everyAlertIsReworded() {
        using namespace models::alerts;
        for (const auto& spec : models::problems::allKinds()) {
            const models::problems::Problem problem{.kind = spec.kind, .subject = u"7"_s, .amount = 1500};
            Event event = makeEvent({}, defaultRule(spec.kind), Status::Firing, sentenceOf(problem), 1);
            event.subject = problem.subject;
            event.problem = problem;
            const QString data = storedDataOf(event);
            const Translation german(u"de"_s);
            QCOMPARE(withStoredData(event, data).text, sentenceOf(problem));
        }
    }

    void theHistoryRewordsSentencesButNoNames() {
        const QTemporaryDir folder;
        const auto history = models::series::History::open(folder.filePath(u"history.db"_s), {}).value();
        const QString name = u"no quorum"_s, reason = u"Connection refused"_s;
        QVERIFY(history
                    ->addEvents(u"dev"_s, {{1, u"GroupAppeared"_s, 0, -1, {}, name, u"group appeared"_s, name},
                                           {2, u"QuorumLost"_s, 2, -1, {}, {}, name, reason, -1, true}})
                    .result());
        const Translation german(u"de"_s);
        const auto events = history->readEvents(u"dev"_s, 10, 10).result().value();
        QCOMPARE(events[0].title, eventText("group appeared"));
        QCOMPARE(events[0].detail, name);
        QCOMPARE(events[1].title, u"kein Quorum"_s);
        QCOMPARE(events[1].detail, reason);
        QCOMPARE(history->read(u"dev"_s, {}, 0, 10, 1).result()->marks.value(0).text, u"kein Quorum"_s);
    }
};

SAMSA_TEST(StoredTextTest)
#include "stored_text_test.moc"
