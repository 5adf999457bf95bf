#include "models/problems/kind_details.h"

#include "models/base/format.h"

#include <QCoreApplication>
#include <algorithm>

namespace models::problems::details {

using namespace Qt::StringLiterals;

namespace {

struct ProblemText {
    Q_DECLARE_TR_FUNCTIONS(Problem)
};

/// Details describe the last sighting, so they say nothing about a problem that has ended.
QString detailOf(const Problem& problem, const QString& name) {
    return problem.isOpen() ? problem.details.value(name) : QString();
}

bool hasValue(const Problem& problem) {
    return problem.isOpen() && problem.value.value >= 0;
}

QString valueText(const Problem& problem) {
    return qualified(format::count(problem.value.value), problem.value.certainty);
}

int valuePlural(const Problem& problem) {
    return pluralOf(problem.value.value);
}

int amountPlural(const Problem& problem) {
    return static_cast<int>(std::clamp(problem.amount, 0.0, 2e9));
}

/// Fills in the count and the topics of a sentence about partitions.
QString aboutPartitions(const Problem& problem, const QString& sentence) {
    const QString topics = detailOf(problem, u"topics"_s);
    return hasValue(problem) && !topics.isEmpty() ? sentence.arg(valueText(problem), topics) : QString();
}

} // namespace

int pluralOf(qint64 count) {
    return static_cast<int>(std::clamp<qint64>(count, 0, 2'000'000'000));
}

QString ofUnreachable(const Problem& problem) {
    QString why = detailOf(problem, u"why"_s);
    if (why.endsWith(u'.'))
        why.chop(1);
    return why.isEmpty() ? QString() : ProblemText::tr("The cluster does not respond: %1.").arg(why);
}

QString ofQuorum(const Problem& problem) {
    if (const int missing = detailOf(problem, u"brokersToStart"_s).toInt(); missing > 0)
        return ProblemText::tr("The cluster has no quorum, and cannot elect leaders until you start %n more broker(s).",
                               nullptr, missing);
    const QString reason = detailOf(problem, u"reason"_s);
    return reason.isEmpty()
               ? QString()
               : ProblemText::tr("The cluster has no quorum and cannot elect leaders, because %1.").arg(reason);
}

QString ofBroker(const Problem& problem) {
    if (!problem.isOpen())
        return {};
    if (problem.cause == u"paused")
        return ProblemText::tr("Broker %1 is paused.").arg(problem.subject);
    if (problem.cause == u"starting")
        return ProblemText::tr("Broker %1 is starting.").arg(problem.subject);
    if (problem.cause == u"not-responding")
        return ProblemText::tr("Broker %1 is not responding.").arg(problem.subject);
    if (problem.details.contains(u"isLed"_s))
        return ProblemText::tr("Broker %1 is down, but every partition has a leader.").arg(problem.subject);
    return {};
}

QString ofLostMessages(const Problem& problem) {
    const QString report = detailOf(problem, u"report"_s);
    return report.isEmpty() ? QString()
                            : ProblemText::tr("Broker %1 reports lost messages: %2").arg(problem.subject, report);
}

QString ofRegistry(const Problem& problem) {
    const QString file = detailOf(problem, u"logFile"_s);
    if (file.isEmpty())
        return {};
    return ProblemText::tr("The schema registry is down and will restart automatically. Its log is in %1.").arg(file);
}

QString ofOffline(const Problem& problem) {
    if (!problem.isOpen())
        return ProblemText::tr("%Ln partition(s) were offline.", nullptr, amountPlural(problem));
    return aboutPartitions(problem,
                           ProblemText::tr("Nobody can read or write %1 partition(s) of %2, because no leader answers.",
                                           nullptr, valuePlural(problem)));
}

QString ofUnderMinIsr(const Problem& problem) {
    if (!problem.isOpen())
        return ProblemText::tr("%Ln partition(s) were under min ISR.", nullptr, amountPlural(problem));
    return aboutPartitions(
        problem,
        ProblemText::tr(
            "Producers with acks=all cannot write to %1 partition(s) of %2, because too few replicas are in sync.",
            nullptr, valuePlural(problem)));
}

QString ofUnderReplicated(const Problem& problem) {
    if (!problem.isOpen())
        return ProblemText::tr("%Ln partition(s) were under-replicated.", nullptr, amountPlural(problem));
    return aboutPartitions(
        problem, ProblemText::tr("Replicas are out of sync in %1 partition(s) of %2.", nullptr, valuePlural(problem)));
}

QString ofDisk(const Problem& problem) {
    if (!hasValue(problem))
        return {};
    return ProblemText::tr("Broker %1 is %2% full, with %3 free in %4.")
        .arg(problem.subject, QString::number(problem.value.value),
             format::bytes(detailOf(problem, u"freeBytes"_s).toLongLong()), detailOf(problem, u"directory"_s));
}

QString ofStalled(const Problem& problem) {
    if (problem.cause != kNoCommits)
        return {};
    return (problem.isOpen() ? ProblemText::tr("Group %1 is stalled, or commits only rarely.")
                             : ProblemText::tr("Group %1 committed nothing for a while, although messages waited."))
        .arg(problem.subject);
}

QString ofStopped(const Problem& problem) {
    if (problem.cause != kBeyondRetention)
        return {};
    return ProblemText::tr("Group %1 was not reading, and messages may have expired unread.").arg(problem.subject);
}

/// The detail "spansBreak" says that the loss went on across a break in the watching.
QString ofExpired(const Problem& problem) {
    QString loss = (problem.details.contains(QStringLiteral("spansBreak"))
                        ? ProblemText::tr("About %Ln message(s) expired before group %1 read them, and perhaps more "
                                          "while Samsa was not watching.",
                                          nullptr, amountPlural(problem))
                        : ProblemText::tr("About %Ln message(s) expired before group %1 read them.", nullptr,
                                          amountPlural(problem)))
                       .arg(problem.subject);
    // The record stays open between two deletions, and for a while after the last.
    if (!problem.isRecovering())
        return loss;
    return ProblemText::tr("%1 Samsa has seen no further loss since %2.")
        .arg(loss, format::dayAndClock(problem.seenMs));
}

QString ofLag(const Problem& problem) {
    if (!detailOf(problem, u"isInTime"_s).isEmpty())
        return ProblemText::tr("Group %1 is %2 behind.")
            .arg(problem.subject, qualified(format::duration(problem.seconds.value * 1000), problem.seconds.certainty));
    if (!hasValue(problem))
        return {};
    return ProblemText::tr("Group %1 is %2 message(s) behind.", nullptr, valuePlural(problem))
        .arg(problem.subject, valueText(problem));
}

QString ofConnector(const Problem& problem) {
    const QString tasks = detailOf(problem, u"tasks"_s);
    if (tasks.isEmpty())
        return {};
    return ProblemText::tr("Connector %1 is running only %2 of its %3 tasks.")
        .arg(problem.subject, detailOf(problem, u"running"_s), tasks);
}

QString ofDeadLetters(const Problem& problem) {
    if (!problem.isOpen())
        return ProblemText::tr("%Ln dead letter(s) waited in %1.", nullptr, amountPlural(problem)).arg(problem.subject);
    if (!hasValue(problem))
        return {};
    const QString origin = detailOf(problem, u"origin"_s), consumer = detailOf(problem, u"consumer"_s);
    const int count = valuePlural(problem);
    if (origin.isEmpty() || consumer.isEmpty())
        return ProblemText::tr("%1 has %2 open dead letter(s).", nullptr, count)
            .arg(problem.subject, valueText(problem));
    return ProblemText::tr("%1 message(s) of %2 failed in %3.", nullptr, count)
        .arg(valueText(problem), origin, consumer);
}

QString ofCertificate(const Problem& problem) {
    const QString day = detailOf(problem, u"day"_s), broker = detailOf(problem, u"broker"_s);
    const bool hasExpired = problem.cause == u"expired";
    if (day.isEmpty())
        return hasExpired ? ProblemText::tr("The certificate %1 expired.").arg(problem.subject) : QString();
    if (broker.isEmpty())
        return (hasExpired ? ProblemText::tr("The client certificate expired on %1.")
                           : ProblemText::tr("The client certificate expires on %1."))
            .arg(day);
    return (hasExpired ? ProblemText::tr("The certificate %1 of broker %2 expired on %3.")
                       : ProblemText::tr("The certificate %1 of broker %2 expires on %3."))
        .arg(problem.subject, broker, day);
}

QString ofBackup(const Problem& problem) {
    const QString& place = problem.subject;
    if (!problem.isOpen())
        return {};
    if (problem.cause == u"missing")
        return ProblemText::tr("The backup in %1 is missing.").arg(place);
    if (problem.cause == u"failed")
        return ProblemText::tr("The last backup to %1 failed.").arg(place);
    if (problem.cause == u"damaged")
        return ProblemText::tr("The backup in %1 has damaged files.").arg(place);
    if (problem.cause == u"gaps")
        return ProblemText::tr("The last backup to %1 has gaps.").arg(place);
    if (problem.cause == u"unfinished")
        return ProblemText::tr("No backup to %1 has been completed.").arg(place);
    // The value counts the hours that have begun.
    return hasValue(problem) ? ProblemText::tr("The last backup to %1 is %2 h old.")
                                   .arg(place, format::count(problem.value.value - 1))
                             : QString();
}

void reviveBroker(Button& button, const Problem& problem) {
    const QString command = problem.recoveringSinceMs == 0 ? detailOf(problem, u"command"_s) : QString();
    if (command.isEmpty())
        return;
    button.text = (command == u"resume" ? ProblemText::tr("Resume broker %1") : ProblemText::tr("Start broker %1"))
                      .arg(problem.subject);
    button.place.view = {{kButtonCommand, command}, {kButtonBroker, problem.subject}};
}

void showBrokerLog(Button& button, const Problem& problem) {
    button.place.view = {{kButtonCommand, u"log"_s}, {kButtonBroker, problem.subject}};
}

void showAffectedTopics(Button& button, const Problem& problem) {
    if (problem.isOpen() && problem.recoveringSinceMs == 0)
        button.place.view = {
            {u"only"_s, problem.kind == Problem::Kind::UnderMinIsr ? u"under-min-isr"_s : u"faulty"_s}};
}

void showConnector(Button& button, const Problem& problem) {
    if (!problem.details.contains(u"connect"_s) || !problem.isOpen() || problem.recoveringSinceMs > 0) {
        button.text = ProblemText::tr("Show connectors");
        return;
    }
    button.place.name = problem.subject;
    button.place.view = {{u"connect"_s, problem.details.value(u"connect"_s)}};
}

void showDeadLetters(Button& button, const Problem& problem) {
    button.place.name = problem.details.value(u"listedAt"_s, problem.subject);
}

} // namespace models::problems::details
