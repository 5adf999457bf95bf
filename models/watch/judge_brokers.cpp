// Judges the brokers: whether they are up, how full their disks are, and when their certificates expire.
#include "models/watch/judges.h"

#include "models/base/reason.h"
#include "models/base/time_zone.h"
#include "models/watch/text.h"
#include "models/watch/watcher.h"

#include <QHostAddress>
#include <cmath>

namespace models::watch {

using namespace Qt::StringLiterals;
using localcluster::LocalNode;
using localcluster::NodeState;
using problems::Problem;
using problems::Unchecked;

namespace {

using FailingBrokers = QMap<int, Problem>;

/// While a whole cluster starts or stops, a broker without a process is no fault.
bool isStartingOrStopping(const localcluster::LocalCluster& cluster) {
    const auto has = [&cluster](NodeState state) {
        return std::ranges::count(cluster.nodes, state, &LocalNode::state) > 0;
    };
    return has(NodeState::Starting) || has(NodeState::Stopping) || !has(NodeState::Running);
}

/// The supervisor knows of a death or a pause before Kafka's metadata shows it, and also while nothing answers.
void addSupervised(FailingBrokers& failing, const Round& round) {
    for (const LocalNode& node : round.local->nodes) {
        const bool isFailing = failing.contains(node.id);
        const bool isDead = node.state == NodeState::Killed || node.state == NodeState::Crashed ||
                            (node.state == NodeState::Stopped && (isFailing || !isStartingOrStopping(*round.local)));
        const qint64 sinceMs = node.since.isValid() ? node.since.toMSecsSinceEpoch() : 0;
        if (isDead || node.state == NodeState::Paused) {
            failing[node.id] = {.cause = isDead ? u"down"_s : u"paused"_s,
                                .isSevere = isDead,
                                .startMs = sinceMs,
                                .details = {{u"command"_s, isDead ? u"start"_s : u"resume"_s}}};
        } else if (isFailing) {
            const bool hasRunBefore =
                node.state == NodeState::Running && round.session.brokers()->find(node.id)->stateSinceMs > sinceMs;
            failing[node.id].cause = hasRunBefore ? u"not-responding"_s : u"starting"_s;
        }
    }
}

void judgeLocalProcesses(const Round& round) {
    using enum Problem::Kind;
    const bool isAwaited = round.local && round.local->unanswered;
    for (const Problem::Kind kind : {MessagesLost, RegistryDown})
        round.log.setUnchecked(kind, isAwaited ? QList{awaitedAnswer()} : QList<Unchecked>());
    if (!round.local || isAwaited)
        return;
    QList<Problem> losses, registries;
    for (const LocalNode& node : round.local->nodes) {
        if (!node.loss.isEmpty())
            losses.append({.kind = MessagesLost,
                           .subject = QString::number(node.id),
                           .isSevere = true,
                           .beganEarlier = isAfterBreak(round),
                           .details = {{u"report"_s, node.loss}}});
    }
    if (const auto& registry = round.local->registry; registry && registry->state == NodeState::Crashed)
        registries.append({.kind = RegistryDown,
                           .isSevere = true,
                           .beganEarlier = isAfterBreak(round),
                           .details = {{u"logFile"_s, registry->logFile}}});
    round.log.reportAll(MessagesLost, losses, round.nowMs);
    round.log.reportAll(RegistryDown, registries, round.nowMs);
}

void reportFailing(const Round& round, const FailingBrokers& failing, const session::ClusterHealth& health) {
    // The metadata must know of every death before it can say that the partitions have other leaders.
    const bool isLed = health.offline == Figure{0, {}} && health.underMinIsr.value == 0 &&
                       health.brokersDown.value >= failing.size() && round.session.brokers() &&
                       failing.size() < round.session.brokers()->brokers.size();
    const Certainty& certainty = health.brokersDown.certainty;
    for (const auto& [id, seen] : failing.asKeyValueRange()) {
        Problem problem = seen;
        problem.kind = Problem::Kind::BrokerDown;
        problem.subject = QString::number(id);
        problem.beganEarlier = problem.startMs == 0 && isAfterBreak(round);
        problem.value = {failing.size(), certainty.isExact() ? certainty : Certainty::atLeast(certainty.reason)};
        if (isLed)
            problem.details.insert(u"isLed"_s, u"yes"_s);
        round.log.report(problem, round.nowMs);
    }
}

Unchecked uncheckedBroker(const QString& broker, const QString& reason) {
    return {.subject = broker, .reason = reason, .mattersOnlyToRules = true};
}

QString refusalOf(const QString& broker, const Error& error) {
    if (error.code == ErrorCode::NotAuthorized)
        return Text::tr("this login needs the Describe permission on the cluster");
    // A broker's refusal has no words, only a name such as UNSUPPORTED_VERSION.
    if (error.kafkaCode != 0 && !Reason::inEnglish(error.why).contains(u' '))
        return Text::tr("broker %1 refused the request (%2)").arg(broker, error.why.toLower().replace(u'_', u' '));
    return Text::tr("broker %1 cannot be checked (%2)").arg(broker, error.why);
}

/// A broker's fullest log directory. Its value is "at least" if another one cannot be read, and unknown if none can.
Problem measureDisks(const QString& broker, const Result<QList<wire::DiskUsage>>& disks) {
    constexpr qint64 kSeverePercent = 95;
    Problem fullest{.kind = Problem::Kind::Disk, .subject = broker};
    const QString unreported = Text::tr("broker %1 does not report its disk space").arg(broker);
    QString gap = !disks ? refusalOf(broker, disks.error()) : disks->isEmpty() ? unreported : QString();
    for (const wire::DiskUsage& disk : disks.value_or(QList<wire::DiskUsage>())) {
        if (disk.offline || disk.totalBytes <= 0 || disk.usableBytes < 0) {
            gap = disk.offline ? Text::tr("log directory %2 of broker %1 is offline").arg(broker, disk.directory)
                               : unreported;
            continue;
        }
        const auto used = static_cast<double>(std::max<qint64>(0, disk.totalBytes - disk.usableBytes));
        const auto percent = static_cast<qint64>(std::round(100 * used / static_cast<double>(disk.totalBytes)));
        if (percent <= fullest.value.value)
            continue;
        fullest.value = {percent, {}};
        fullest.amount = static_cast<double>(percent);
        fullest.isSevere = percent >= kSeverePercent;
        fullest.details = {{u"directory"_s, disk.directory}, {u"freeBytes"_s, QString::number(disk.usableBytes)}};
    }
    if (!gap.isEmpty())
        fullest.value.certainty = fullest.value.value < 0 ? Certainty::unknown(gap) : Certainty::atLeast(gap);
    return fullest;
}

/// The desktop warns about this computer's own disk, which is often fuller than a server's should be.
bool isOnThisComputer(const Round& round, const QString& id) {
    const session::Broker* broker = round.session.brokers() ? round.session.brokers()->find(id.toInt()) : nullptr;
    return round.session.config().local ||
           (broker != nullptr && (broker->host == u"localhost" || QHostAddress(broker->host).isLoopback()));
}

Problem measureCertificate(const QString& broker, const wire::CertificateExpiry& certificate, qint64 nowMs) {
    constexpr qint64 kDayMs = 86'400'000;
    const bool hasExpired = certificate.untilMs < nowMs;
    return {.kind = Problem::Kind::Certificate,
            .subject = certificate.subject,
            .cause = hasExpired ? u"expired"_s : u"expiring"_s,
            .isSevere = hasExpired,
            .value = {std::max<qint64>(0, certificate.untilMs - nowMs) / kDayMs, {}},
            .details = {{u"day"_s, zone::at(certificate.untilMs).date().toString(Qt::ISODate)},
                        {u"broker"_s, certificate.ofClient ? QString() : broker}}};
}

/// Many managed services hide their disks, so missing answers about disks and certificates matter only to rules.
Unchecked withoutAnswer(const Round& round, bool isAsked) {
    Unchecked unchecked =
        isAsked ? awaitedAnswer() : whyNotConnected(round.session, round.nowMs).value_or(awaitedAnswer());
    unchecked.mattersOnlyToRules = true;
    return unchecked;
}

} // namespace

void judgeBrokers(const Round& round) {
    constexpr auto kKind = Problem::Kind::BrokerDown;
    const auto notConnected = whyNotConnected(round.session, round.nowMs);
    const bool isListed = !notConnected && round.session.brokers();
    const session::ClusterHealth health = round.session.health();
    FailingBrokers failing;
    for (const session::Broker& broker : isListed ? round.session.brokers()->brokers : QList<session::Broker>()) {
        if (isFailing(broker.state))
            failing.insert(broker.id, {.cause = stableName(broker.state), .isSevere = true});
    }
    if (round.local && !round.local->unanswered)
        addSupervised(failing, round);
    reportFailing(round, failing, health);
    const Certainty& certainty = health.brokersDown.certainty;
    for (const Problem& problem : isListed ? round.log.open(kKind) : QList<Problem>()) {
        const session::Broker* broker = round.session.brokers()->find(problem.subject.toInt());
        // Only a complete list also ends the problem of a broker that has been retired.
        const bool isUp = broker != nullptr ? broker->state == session::BrokerState::Up : certainty.isExact();
        if (isUp && !failing.contains(problem.subject.toInt()))
            round.log.reportFine(kKind, problem.subject, round.nowMs);
    }
    const Unchecked doubt = notConnected.value_or(Unchecked{.reason = certainty.reason, .isAwaited = health.pending});
    round.log.setUnchecked(kKind, isListed && certainty.isExact() ? QList<Unchecked>() : QList{doubt});
    judgeLocalProcesses(round);
}

void judgeDisks(const Round& round) {
    constexpr auto kKind = Problem::Kind::Disk;
    if (!round.checks.disks || whyNotConnected(round.session, round.nowMs))
        return round.log.setUnchecked(kKind, {withoutAnswer(round, false)});
    const bool hasRule = !round.log.subscriptionsTo(kKind).isEmpty();
    const auto limits = limitsOf(round, kKind);
    QList<Unchecked> unchecked;
    QSet<QString> judged;
    for (const auto& [broker, disks] : *round.checks.disks) {
        if (!hasRule && isOnThisComputer(round, broker))
            continue;
        judged.insert(broker);
        Problem measured = measureDisks(broker, disks);
        measured.beganEarlier = isFirstLook(round, kKind);
        reportAgainstLimits(round, measured, limits);
        if (!measured.value.certainty.isExact())
            unchecked.append(uncheckedBroker(broker, measured.value.certainty.reason));
    }
    reportOthersFine(round, kKind, judged);
    round.log.setUnchecked(kKind, unchecked);
}

FullestDisk fullestOf(const PerBroker<wire::DiskUsage>& brokers) {
    FullestDisk fullest;
    QString gap;
    for (const auto& [broker, disks] : brokers) {
        const Figure percent = measureDisks(broker, disks).value;
        if (!percent.certainty.isExact())
            gap = percent.certainty.reason;
        if (percent.value > fullest.percent.value)
            fullest = {broker, percent};
    }
    if (!gap.isEmpty())
        fullest.percent.certainty = fullest.percent.value < 0 ? Certainty::unknown(gap) : Certainty::atLeast(gap);
    return fullest;
}

void judgeCertificates(const Round& round) {
    constexpr auto kKind = Problem::Kind::Certificate;
    const auto& brokers = round.checks.certificates;
    if (!brokers)
        return round.log.setUnchecked(kKind,
                                      {withoutAnswer(round, round.session.stateError().code == ErrorCode::TlsFailed)});
    QList<Unchecked> unchecked;
    QMap<QString, Problem> earliest; // Brokers may share a certificate, or have several with the same subject.
    for (const auto& [broker, chain] : *brokers) {
        if (!chain)
            unchecked.append(uncheckedBroker(broker, refusalOf(broker, chain.error())));
        for (const wire::CertificateExpiry& certificate : chain.value_or(QList<wire::CertificateExpiry>())) {
            const Problem measured = measureCertificate(broker, certificate, round.nowMs);
            if (!earliest.contains(measured.subject) || measured.value.value < earliest[measured.subject].value.value)
                earliest.insert(measured.subject, measured);
        }
    }
    // Without a connection, only the bootstrap servers have been asked.
    if (const auto why = whyNotConnected(round.session, round.nowMs); why && !brokers->isEmpty())
        unchecked.append(uncheckedBroker(brokers->first().first, why->reason));
    const auto limits = limitsOf(round, kKind);
    for (Problem& measured : earliest) {
        measured.beganEarlier = isFirstLook(round, kKind);
        if (!unchecked.isEmpty()) // A broker that was not checked may still have the old certificate.
            measured.value.certainty = Certainty::atMost(unchecked.first().reason);
        reportAgainstLimits(round, measured, limits);
    }
    if (unchecked.isEmpty())
        reportOthersFine(round, kKind, {earliest.keyBegin(), earliest.keyEnd()});
    if (brokers->isEmpty())
        unchecked.append({.reason = Text::tr("this connection does not use TLS"), .mattersOnlyToRules = true});
    round.log.setUnchecked(kKind, unchecked);
}

} // namespace models::watch
