// Events and alerts that were stored in one language are shown in another.
#include "models/alerts/alert_wording.h"
#include "models/base/certainty.h"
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
    static QString alert(const char* source, int n = -1) {
        return QCoreApplication::translate("Alerts", source, nullptr, n);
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
                       eventText("%1 topics created").arg(models::format::count(1234)),
                       eventText("%1  \u2192  %2").arg(places, eventText("brokers %1 and %2").arg(u"1, 2"_s, u"3"_s)),
                       eventText("%1, %2, %3")
                           .arg(u"orders"_s, eventText("%n partition(s)", 6), eventText("%n replica(s)", 1)),
                       eventText("%1, %n member(s)", 2).arg(u"a, %2 no quorum"_s)};
        };
        checkRewording(make, models::series::rewordedEvent);
    }

    void everyAlertIsReworded() {
        const auto make = [] {
            namespace format = models::format;
            const QString composed = u"^[a-z%](?!Ln)|behind$|unread$|are down$"_s;
            const QString many = alert("%1 message(s)", 1500).arg(format::count(1500));
            const QString behind =
                alert("The group is %1 behind").arg(models::qualified(many, models::Certainty::atLeast({})));
            const QString about = QCoreApplication::translate("Alerts", "%1: %2", "groups, what is known of the first")
                                      .arg(u"billing"_s, behind);
            return textsOf(u"models/alerts/reading.cpp"_s, "Alerts", composed) +
                   textsOf(u"models/alerts/group_reading.cpp"_s, "Alerts", composed) +
                   textsOf(u"models/alerts/problem_reading.cpp"_s, "Alerts", composed + u"|for %1$"_s) +
                   textsOf(u"models/alerts/topic_reading.cpp"_s, "Alerts", composed) +
                   textsOf(u"models/alerts/connect_checks.cpp"_s, "Alerts", composed) +
                   QStringList{
                       alert("%1. Also affected: %2").arg(about, alert("%1 and %2 more").arg(u"a, b, c"_s, u"2"_s)),
                       alert("The group is %1 behind").arg(format::duration(97'200'000)),
                       alert("The group is %1 behind").arg(format::duration(90'000)),
                       alert("The topic has had no message for %1").arg(format::duration(300'000)),
                       alert("%1 expired before the group read them").arg(many),
                       alert("Brokers %1 are down").arg(u"1, 2"_s),
                       alert("No member reads partition %2 of %1, with %3 unread").arg(u"orders"_s, u"3"_s, many),
                       alert("No member reads %Ln partition(s), with %1 unread", 2).arg(many),
                       alert("The group gets no further in %Ln partition(s), with %1 unread", 2).arg(many),
                       alert("Broker %1 is %2% full, with %3 free in %4")
                           .arg(u"2"_s, u"91"_s, format::bytes(4'100'000'000), u"/data"_s),
                       alert("%1 because %2").arg(alert("This cannot be checked"), u"1.500 timeouts"_s)};
        };
        checkRewording(make, models::alerts::rewordedAlert);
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
