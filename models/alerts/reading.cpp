#include "models/alerts/reading.h"

#include "models/alerts/broker_checks.h"
#include "models/alerts/group_reading.h"
#include "models/alerts/text.h"
#include "models/alerts/topic_reading.h"
#include "models/base/format.h"
#include "models/base/reason.h"
#include "models/base/time_zone.h"
#include "models/session/cluster_health.h"
#include "models/session/cluster_session.h"

#include <QDateTime>
#include <cmath>

namespace models::alerts {

using namespace Qt::StringLiterals;
using session::SessionState;

namespace {

constexpr qsizetype kNamesShownMax = 3;
constexpr double kDayMs = 86'400'000;

Reading awaited() {
    return {std::nullopt, Text::tr("Waiting for the cluster"), true};
}

/// `gap` says what is missing from `reading`; empty = nothing is.
Reading despite(const QString& gap, const Rule& rule, const Reading& reading) {
    if (gap.isEmpty())
        return reading;
    if (!reading.value || !rule.isViolatedBy(*reading.value))
        return unknownReading(gap);
    // An unchecked broker may have a fuller disk, or a certificate with fewer days left.
    const QString reason = Text::tr("not every broker could be checked");
    return {reading.value, reading.text, false,
            rule.kind == Kind::Certificate ? Certainty::atMost(reason) : Certainty::atLeast(reason)};
}

QString withReason(const QString& text, const QString& reason) {
    return reason.isEmpty() ? text : Text::tr("%1 because %2").arg(text, reason);
}

QString brokerGap(const QString& broker, const Error& error) {
    // A broker's refusal has no words, only a name such as CLUSTER_AUTHORIZATION_FAILED.
    QString why = error.why;
    if (error.code == ErrorCode::NotAuthorized)
        why = Text::tr("this login needs the Describe permission on the cluster");
    else if (error.kafkaCode != 0 && !Reason::inEnglish(why).contains(u' '))
        why = Text::tr("it refused the request (%1)").arg(why.toLower().replace(u'_', u' '));
    return Text::tr("Cannot check broker %1: %2").arg(broker, why);
}

Reading brokersReading(const Rule& rule, const session::ClusterHealth& health) {
    QStringList down;
    for (const int id : health.downIds)
        down.append(QString::number(id));
    // Without a quorum the list of brokers is frozen, and it may already lack those that are down.
    const auto quorum = health.quorum.state;
    if (down.isEmpty() && (quorum == session::QuorumState::Lost || quorum == session::QuorumState::InDoubt))
        return unknownReading(Text::tr("The list of brokers cannot be confirmed"),
                              Certainty::unknown(health.quorum.reason));
    if (down.isEmpty())
        return figureReading(rule, health.brokersDown, Text::tr("All brokers are up"));
    const QString text = down.size() == 1 ? Text::tr("Broker %1 is down") : Text::tr("Brokers %1 are down");
    return figureReading(rule, health.brokersDown, text.arg(someOf(down)));
}

Reading quorumReading(const session::QuorumStatus& quorum) {
    switch (quorum.state) {
    case session::QuorumState::HasLeader:
        return {0, Text::tr("Controller %1 leads the quorum").arg(quorum.lastLeader)};
    case session::QuorumState::Lost:
        return {1, withReason(Text::tr("The controllers have no leader"), quorum.reason)};
    case session::QuorumState::InDoubt:
    case session::QuorumState::NotVisible:
        break;
    }
    return unknownReading(Text::tr("The quorum cannot be checked"), Certainty::unknown(quorum.reason));
}

/// Names the topics for which `isAffected` holds, internal ones last.
QString affectedTopics(const session::TopicsSnapshot& snapshot, bool (*isAffected)(const session::Topic&)) {
    QStringList names;
    QStringList internal;
    for (const auto& topic : snapshot.topics)
        if (isAffected(topic))
            (topic.internal ? internal : names).append(topic.name);
    return someOf(names + internal);
}

/// The session has already left out the replicas that a reassignment is adding.
Reading partitionsReading(const Rule& rule, const session::ClusterHealth& health,
                          const session::TopicsSnapshot& topics) {
    if (topics.topics.isEmpty() && health.mayHideTopics)
        return unknownReading(Text::tr("This login cannot see any topic"));
    const Figure figure = rule.kind == Kind::Offline       ? health.offline
                          : rule.kind == Kind::UnderMinIsr ? health.underMinIsr
                                                           : health.underReplicated;
    const int count = static_cast<int>(std::max<qint64>(figure.value, 0));
    QString text;
    if (rule.kind == Kind::Offline)
        text = count == 0 ? Text::tr("Every partition has a leader")
                          : Text::tr("%Ln offline partition(s) in %1", nullptr, count)
                                .arg(affectedTopics(
                                    topics, [](const auto& topic) { return topic.offline + topic.leaderSilent > 0; }));
    else if (rule.kind == Kind::UnderMinIsr)
        text = count == 0 ? Text::tr("No partition is below min.insync.replicas")
                          : Text::tr("%Ln partition(s) below min.insync.replicas in %1", nullptr, count)
                                .arg(affectedTopics(topics, [](const auto& topic) { return topic.underMinIsr > 0; }));
    else
        text = count == 0
                   ? Text::tr("All replicas are in sync")
                   : Text::tr("%Ln under-replicated partition(s) in %1", nullptr, count)
                         .arg(affectedTopics(topics, [](const auto& topic) { return topic.underReplicated > 0; }));
    if (count == 0 && health.mayHideTopics)
        text = Text::tr("%1, in the topics that this login can see").arg(text);
    return figureReading(rule, figure, text);
}

/// Reads a rule on brokers, the quorum or partitions from the same verdict that the overview shows.
Reading healthReading(const Rule& rule, const session::ClusterSession& session) {
    if (!session.brokers() || !session.topics())
        return awaited();
    const auto health = session::assessCluster(session.brokers().data.get(), session.topics().data.get());
    Reading reading = rule.kind == Kind::BrokersDown ? brokersReading(rule, health)
                      : rule.kind == Kind::Quorum    ? quorumReading(health.quorum)
                                                     : partitionsReading(rule, health, *session.topics());
    reading.awaited = health.pending && !(reading.value && reading.certainty.isExact());
    return reading;
}

QString expiryText(const QString& broker, const wire::CertificateExpiry& certificate, qint64 nowMs) {
    const QString day = zone::at(certificate.untilMs).date().toString(Qt::ISODate);
    const bool expired = certificate.untilMs < nowMs;
    if (certificate.ofClient)
        return (expired ? Text::tr("The client certificate expired on %1")
                        : Text::tr("The client certificate expires on %1"))
            .arg(day);
    return (expired ? Text::tr("Expired on %2: %3, on broker %1") : Text::tr("Expires on %2: %3, on broker %1"))
        .arg(broker, day, certificate.subject);
}

} // namespace

QString someOf(const QStringList& names) {
    const QString first = names.mid(0, kNamesShownMax).join(u", "_s);
    const auto more = names.size() - kNamesShownMax;
    return more > 0 ? Text::tr("%1 and %2 more").arg(first, format::count(more)) : first;
}

Reading unknownReading(const QString& text, const Certainty& certainty) {
    return {std::nullopt, withReason(text, certainty.reason), false, certainty};
}

Reading figureReading(const Rule& rule, const Figure& figure, const QString& text) {
    const auto& certainty = figure.certainty;
    if (figure.value < 0 || certainty.kind >= Certainty::Kind::Stale)
        return unknownReading(Text::tr("This cannot be checked"), certainty);
    if (certainty.isUpperBound() || rule.isViolatedBy(figure.value))
        return {figure.value, text, false, certainty};
    return unknownReading(figure.value == 0 ? Text::tr("This cannot be checked in full")
                                            : Text::tr("%1, and the true figure may be higher").arg(text),
                          certainty);
}

Reading unconnectedReading(const session::ClusterSession& session) {
    if (session.state() == SessionState::Idle || session.stateError().code == ErrorCode::Locked)
        return unknownReading(Text::tr("Not connected"));
    if (session.state() == SessionState::Connecting || session.state() == SessionState::Connected)
        return awaited();
    return unknownReading(Text::tr("The cluster is unreachable"));
}

Reading diskReading(const Rule& rule, const PerBroker<wire::DiskUsage>& brokers) {
    Reading fullest = awaited();
    QString gap;
    for (const auto& [broker, disks] : brokers) {
        if (!disks) {
            gap = brokerGap(broker, disks.error());
            continue;
        }
        for (const auto& disk : *disks) {
            if (disk.offline || disk.totalBytes <= 0 || disk.usableBytes < 0) {
                gap = disk.offline ? Text::tr("Log directory %2 of broker %1 is offline").arg(broker, disk.directory)
                                   : Text::tr("Broker %1 does not report its disk space").arg(broker);
                continue;
            }
            const auto used = static_cast<double>(std::max<qint64>(0, disk.totalBytes - disk.usableBytes));
            const auto percent = static_cast<qint64>(std::ceil(100 * used / static_cast<double>(disk.totalBytes)));
            if (!fullest.value || percent > *fullest.value)
                fullest = {percent,
                           Text::tr("Broker %1 is %2% full, with %3 free in %4")
                               .arg(broker, QString::number(percent), format::bytes(disk.usableBytes), disk.directory)};
        }
    }
    return despite(gap, rule, fullest);
}

Reading certificateReading(const Rule& rule, const PerBroker<wire::CertificateExpiry>& brokers, qint64 nowMs) {
    Reading first = awaited();
    QString gap;
    for (const auto& [broker, chain] : brokers) {
        if (!chain) {
            gap = brokerGap(broker, chain.error());
            continue;
        }
        for (const auto& certificate : *chain) {
            const auto days =
                static_cast<qint64>(std::floor(static_cast<double>(certificate.untilMs - nowMs) / kDayMs));
            if (!first.value || days < *first.value)
                first = {days, expiryText(broker, certificate, nowMs)};
        }
    }
    return despite(gap, rule, first);
}

Reading readingOf(const Rule& rule, const session::ClusterSession& session, const BrokerChecks& checks, qint64 nowMs) {
    const auto& error = session.stateError();
    if (session.state() == SessionState::Idle || session.state() == SessionState::Connecting ||
        error.code == ErrorCode::Locked)
        return unconnectedReading(session);
    if (session.state() != SessionState::Connected) {
        if (rule.kind == Kind::Unreachable)
            return {1, Text::tr("Cannot connect: %1").arg(error.why)};
        const QString gap = Text::tr("The cluster is unreachable");
        if (rule.kind != Kind::Certificate || error.code != ErrorCode::TlsFailed)
            return unknownReading(gap);
        const auto reading = certificateReading(rule, checks.certificates(), nowMs);
        return reading.awaited ? reading : despite(gap, rule, reading);
    }
    switch (rule.kind) {
    case Kind::Unreachable:
        return {0, Text::tr("The cluster is responding")};
    case Kind::BrokersDown:
    case Kind::Quorum:
    case Kind::Offline:
    case Kind::UnderMinIsr:
    case Kind::UnderReplicated:
        return healthReading(rule, session);
    case Kind::Disk:
        return diskReading(rule, checks.disks());
    case Kind::Certificate:
        return wire::usesTls(session.config().client) ? certificateReading(rule, checks.certificates(), nowMs)
                                                      : unknownReading(Text::tr("This connection does not use TLS"));
    case Kind::Silent:
        return topicReading(rule, session, nowMs);
    case Kind::Lag:
    case Kind::Stalled:
    case Kind::Stopped:
    case Kind::Expired:
        if (const auto& groups = session.groups(); groups && (!groups->pending || groups->find(rule.group)))
            return groupReading(rule, groups->find(rule.group), groups->completeness, nowMs);
        [[fallthrough]];
    case Kind::FailedTasks:
    case Kind::Backup:
        return awaited();
    }
    std::unreachable();
}

} // namespace models::alerts
