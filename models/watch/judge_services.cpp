// Judges connectors, dead letters and backups.
#include "models/watch/judges.h"

#include "models/timeline/timeline.h"
#include "models/watch/checks.h"
#include "models/watch/text.h"

namespace models::watch {

using namespace Qt::StringLiterals;
using problems::Problem;
using problems::Unchecked;

namespace {

Problem problemOfConnector(const connect::Connector& connector) {
    const bool isDown = connector.state == connect::State::Failed;
    Problem problem{.kind = Problem::Kind::ConnectorFailed,
                    .subject = connector.name,
                    .isSevere = isDown,
                    // A connector that has failed by itself counts as one task.
                    .amount = static_cast<double>(std::max(connector.countTasks(connect::State::Failed), 1)),
                    .details = {{u"connect"_s, connector.cluster}}};
    if (!isDown) {
        problem.details.insert(u"running"_s, QString::number(connector.countTasks(connect::State::Running)));
        problem.details.insert(u"tasks"_s, QString::number(connector.tasks.size()));
    }
    return problem;
}

/// A Connect cluster that does not answer leaves every connector of its own unchecked.
QList<Unchecked> silentConnectClusters(const connect::ConnectorList& list) {
    QList<Unchecked> silent;
    for (const connect::ClusterReport& report : list.clusters) {
        if (report.error)
            silent.append({.reason = Text::tr("Kafka Connect could not be read (%1)").arg(report.error->why)});
    }
    return silent;
}

bool isDamaged(const store::BackupNote& note) {
    return note.verifiedMs >= note.savedMs && !note.damagedFiles.isEmpty();
}

/// The cause of a backup that is a problem whatever its age. It is empty for the others.
QString faultOf(const store::BackupNote& note) {
    if (note.isMissing)
        return u"missing"_s;
    if (note.hasFailed)
        return u"failed"_s;
    if (isDamaged(note))
        return u"damaged"_s;
    return note.problem.isEmpty() ? QString() : u"gaps"_s;
}

/// The hours that have begun since the last usable point. Without one, they exceed every limit.
qint64 ageHoursOf(const store::BackupNote& note, qint64 nowMs) {
    constexpr qint64 kHourMs = 3'600'000;
    const qint64 usableMs = note.isMissing || isDamaged(note) ? 0 : note.savedMs;
    return std::max<qint64>(0, nowMs - usableMs) / kHourMs + 1;
}

/// The first offsets of a topic arrive a moment after its metadata.
bool awaitsOffsets(const Round& round, const QString& name) {
    constexpr qint64 kFirstOffsetsMs = 30'000;
    const session::Topic* topic = round.session.topics()->find(name);
    const qint64 resumedMs = round.session.timeline()->resumedMs;
    const bool isEarly = resumedMs == 0 || round.nowMs - resumedMs < kFirstOffsetsMs;
    return round.session.topics()->pending || (isEarly && topic != nullptr && !topic->error && topic->offline == 0 &&
                                               (topic->messages < 0 || !topic->messageCertainty.isUpperBound()));
}

} // namespace

void judgeConnectors(const Round& round) {
    constexpr auto kKind = Problem::Kind::ConnectorFailed;
    if (!round.checks.connectors) {
        const auto why = whyNotConnected(round.session, round.nowMs);
        const Unchecked awaited{.reason = Text::tr("Kafka Connect has not answered yet"), .isAwaited = true};
        return round.log.setUnchecked(kKind, {mayAskServices(round.session) ? awaited : why.value_or(awaited)});
    }
    const connect::ConnectorList& list = *round.checks.connectors;
    QList<Unchecked> unchecked = silentConnectClusters(list);
    QMap<QString, Problem> failed;
    QSet<QString> answered;
    Figure tasks{0, unchecked.isEmpty() ? Certainty() : Certainty::atLeast(unchecked.first().reason)};
    for (const connect::Connector& connector : list.connectors) {
        if (connector.staleSinceMs != 0)
            continue;
        answered.insert(connector.name);
        if (connector.state <= connect::State::Degraded)
            tasks.value += static_cast<qint64>(failed.insert(connector.name, problemOfConnector(connector))->amount);
    }
    for (Problem& problem : failed) {
        problem.beganEarlier = isFirstLook(round, kKind);
        problem.value = tasks;
        round.log.report(problem, round.nowMs);
    }
    for (const Problem& problem : round.log.open(kKind)) {
        if (!failed.contains(problem.subject) && (unchecked.isEmpty() || answered.contains(problem.subject)))
            round.log.reportFine(kKind, problem.subject, round.nowMs);
    }
    if (list.clusters.isEmpty())
        unchecked.append({.reason = Text::tr("this connection has no Connect cluster"), .mattersOnlyToRules = true});
    round.log.setUnchecked(kKind, unchecked);
}

void judgeDeadLetters(const Round& round) {
    constexpr auto kKind = Problem::Kind::DeadLetters;
    if (const auto why = whyNotConnected(round.session, round.nowMs);
        why || !round.checks.letters || !round.session.topics())
        return round.log.setUnchecked(kKind, {why.value_or(awaitedAnswer())});
    QList<Unchecked> unchecked = unmatchedRules(round, kKind);
    QSet<QString> notEmpty;
    for (const deadletters::WaitingLetters& letters : *round.checks.letters) {
        if (letters.count.value != 0)
            notEmpty.insert(letters.topic);
        if (letters.count.value < 0)
            unchecked.append({.subject = letters.topic,
                              .reason = Text::tr("the messages of %1 cannot be counted").arg(letters.topic),
                              .isAwaited = awaitsOffsets(round, letters.topic)});
        if (letters.count.value <= 0)
            continue;
        round.log.report({.kind = kKind,
                          .subject = letters.topic,
                          .startMs = letters.sinceMs,
                          .beganEarlier = letters.sinceMs == 0 && isFirstLook(round, kKind),
                          .amount = static_cast<double>(letters.count.value),
                          .value = letters.count,
                          .details = {{u"origin"_s, letters.origin},
                                      {u"consumer"_s, letters.consumer},
                                      {u"listedAt"_s, letters.listedAt}}},
                         round.nowMs);
    }
    reportOthersFine(round, kKind, notEmpty);
    round.log.setUnchecked(kKind, unchecked);
}

void judgeBackups(const Round& round) {
    constexpr auto kKind = Problem::Kind::Backup;
    if (!round.checks.backups)
        return round.log.setUnchecked(
            kKind, {{.reason = Text::tr("Samsa has not read its notes on backups yet"), .isAwaited = true}});
    const auto limits = limitsOf(round, kKind);
    QSet<QString> places;
    for (const store::BackupNote& note : *round.checks.backups) {
        if (note.topics.isEmpty()) // The place was only restored from.
            continue;
        places.insert(note.place);
        Problem measured{.kind = kKind,
                         .subject = note.place,
                         .cause = faultOf(note),
                         .beganEarlier = isFirstLook(round, kKind),
                         .value = {ageHoursOf(note, round.nowMs), {}}};
        if (!measured.cause.isEmpty()) {
            round.log.report(measured, round.nowMs);
            continue;
        }
        measured.cause = note.savedMs == 0 ? u"unfinished"_s : u"overdue"_s;
        reportAgainstLimits(round, measured, limits);
    }
    reportOthersFine(round, kKind, places);
    const Unchecked none{.reason = Text::tr("no backup of this cluster was made on this computer"),
                         .mattersOnlyToRules = true};
    round.log.setUnchecked(kKind, places.isEmpty() ? QList{none} : QList<Unchecked>());
}

} // namespace models::watch
