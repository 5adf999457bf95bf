#include "models/session/health_evidence.h"

#include <QCoreApplication>
#include <algorithm>

namespace models::session {
namespace {

// One failure proves little: a connection may have been idle for too long, and some managed services let requests that
// they do not support time out.
constexpr qint64 kRepeatedFailureMs = 1000; ///< Two failures this far apart mean that a broker is not responding.
constexpr qint64 kDoubtAfterFailureMs = 2000;
constexpr qint64 kSilenceAfterFailureMs = 5000; ///< A frozen broker takes ten seconds to fail a second time.
constexpr qint64 kAnswerFreshMs = 20'000;
/// An election takes a few seconds.
constexpr qint64 kQuorumLostMs = 5000;
/// When the active controller freezes, Kafka's brokers wait 30 seconds (request.timeout.ms) before they try its
/// successor. Unless too many voters are known to be down, the quorum gets that much time.
constexpr qint64 kQuorumLostWithoutCauseMs = 35'000;
constexpr qint64 kVoterFetchedMs = 10'000;

struct EvidenceText {
    Q_DECLARE_TR_FUNCTIONS(HealthEvidence)
};

/// librdkafka's own error codes are negative.
bool isNoAnswer(const Error& error) {
    return error.kafkaCode <= 0 && (error.code == ErrorCode::Unreachable || error.code == ErrorCode::TimedOut);
}

bool isRefusedConnection(const Error& error) {
    return error.code == ErrorCode::AuthenticationFailed || error.code == ErrorCode::TlsFailed;
}

/// Older versions of Kafka keep a leader in office after it has lost its followers.
bool hasMajority(const wire::Quorum& quorum) {
    if (quorum.leader < 0)
        return false;
    const auto silent = std::ranges::count_if(quorum.voters, [&quorum](const wire::QuorumNode& voter) {
        return voter.id != quorum.leader && voter.silentMs > kVoterFetchedMs;
    });
    return silent == 0 || 2 * silent < quorum.voters.size();
}

} // namespace

void HealthEvidence::Failures::add(qint64 beganMs, qint64 endedMs, const Error& error) {
    if (count++ == 0)
        firstMs = beganMs;
    lastMs = endedMs;
    last = error;
}

bool HealthEvidence::meansNoController(const Error& error) {
    return error.code == ErrorCode::TimedOut || error.kafkaCode == wire::kNotController ||
           (error.code == ErrorCode::Unreachable && error.kafkaCode > 0);
}

HealthEvidence::HealthEvidence() {
    m_quorum = judgeQuorum(0);
}

const HealthEvidence::BrokerStatus& HealthEvidence::statusOf(int broker) const {
    static const BrokerStatus unknown;
    const auto entry = m_brokers.constFind(broker);
    return entry == m_brokers.cend() ? unknown : entry->status;
}

void HealthEvidence::setBrokers(const QSet<int>& listed, const QList<int>& known, qint64 nowMs) {
    const qint64 sinceMs = m_brokers.isEmpty() ? 0 : nowMs;
    for (const int id : known) {
        if (!m_brokers.contains(id))
            m_brokers[id].status.sinceMs = sinceMs;
        auto& entry = m_brokers[id];
        entry.listed = listed.contains(id);
        if (entry.listed || entry.status.state == BrokerState::Down)
            continue;
        const qint64 downSinceMs = isFailing(entry.status.state) ? entry.status.sinceMs : sinceMs;
        entry = {};
        entry.status = {BrokerState::Down, {}, downSinceMs};
    }
}

void HealthEvidence::noteRequest(int broker, const Error* error, qint64 steadyMs) {
    const auto entry = m_brokers.find(broker);
    if (entry == m_brokers.end() || !entry->listed)
        return;
    if (error != nullptr && (isNoAnswer(*error) || isRefusedConnection(*error))) {
        entry->failures.add(steadyMs, steadyMs, *error);
    } else if (error == nullptr || error->kafkaCode > 0) {
        entry->answeredMs = steadyMs;
        entry->failures = {};
    }
}

bool HealthEvidence::hasAnsweredSince(int broker, qint64 steadyMs) const {
    const auto answeredMs = m_brokers.value(broker).answeredMs;
    return answeredMs && *answeredMs >= steadyMs;
}

void HealthEvidence::noteQuorum(int broker, const Result<wire::Quorum>& answer, qint64 askedSteadyMs, qint64 steadyMs) {
    if (answer) {
        m_described = *answer;
        m_notVisibleReason.clear();
        if (hasMajority(*answer)) {
            m_describedMs = steadyMs;
            m_quorumFailures = {};
        } else {
            m_quorumFailures.add(askedSteadyMs, steadyMs, {});
        }
        return;
    }
    const Error& error = answer.error();
    if (meansNoController(error)) {
        // A timeout says nothing about the quorum if the broker itself has gone silent.
        if (error.kafkaCode > 0 || hasAnsweredSince(broker, (askedSteadyMs + steadyMs) / 2))
            m_quorumFailures.add(askedSteadyMs, steadyMs, error);
    } else if (error.code == ErrorCode::NotAuthorized) {
        noteQuorumNotVisible(EvidenceText::tr("this login is not allowed to describe the cluster"));
    } else if (error.code == ErrorCode::Unsupported) {
        noteQuorumNotVisible(EvidenceText::tr("this cluster does not report a KRaft quorum"));
    } else if (error.kafkaCode != 0) {
        noteQuorumNotVisible(EvidenceText::tr("the cluster does not describe its quorum (%1)").arg(error.why));
    } else if (m_described.leader < 0) {
        // Either the broker has just died, or a gateway closes the connection on requests that it does not pass on.
        m_firstDropMs = m_firstDropMs.value_or(steadyMs);
        if (hasAnsweredSince(broker, *m_firstDropMs + kRepeatedFailureMs) && m_quorumFailures.count == 0)
            noteQuorumNotVisible(EvidenceText::tr("the cluster drops requests for its quorum"));
    }
}

void HealthEvidence::noteQuorumNotVisible(const QString& reason) {
    m_notVisibleReason = reason;
    m_quorumFailures = {};
}

HealthEvidence::BrokerStatus HealthEvidence::judgeBroker(const Entry& entry, qint64 nowMs, qint64 steadyMs) {
    const BrokerStatus& before = entry.status;
    if (!entry.listed)
        return before;
    const Failures& failures = entry.failures;
    const qint64 failingMs = failures.count > 0 ? steadyMs - failures.firstMs : -1;
    if (failures.count > 0 && isRefusedConnection(failures.last))
        return {BrokerState::Unknown, failures.last.why, before.sinceMs};
    if (failures.lastMs - failures.firstMs >= kRepeatedFailureMs || failingMs >= kSilenceAfterFailureMs) {
        const bool justFailed = !isFailing(before.state) && entry.answeredMs;
        return {BrokerState::NotResponding, failures.last.why,
                justFailed ? nowMs - (steadyMs - *entry.answeredMs) : before.sinceMs};
    }
    if (entry.answeredMs && steadyMs - *entry.answeredMs <= kAnswerFreshMs && failingMs < kDoubtAfterFailureMs)
        return {BrokerState::Up, {}, isFailing(before.state) ? nowMs : before.sinceMs};
    if (isFailing(before.state))
        return before; // Being listed again is not enough; it has to answer.
    return {BrokerState::Unknown, failures.last.why, before.sinceMs};
}

QuorumStatus HealthEvidence::judgeQuorum(qint64 steadyMs) const {
    const int leader = m_described.leader >= 0 ? m_described.leader : m_quorum.lastLeader;
    if (m_quorumFailures.count == 0) {
        if (!m_notVisibleReason.isEmpty())
            return {QuorumState::NotVisible, m_notVisibleReason, leader};
        if (m_describedMs && steadyMs - *m_describedMs <= kAnswerFreshMs)
            return {QuorumState::HasLeader, {}, leader};
        return {QuorumState::InDoubt, EvidenceText::tr("the quorum has not answered yet"), leader};
    }
    // Until the quorum has named its voters, the brokers are the best guess.
    QList<int> voters;
    for (const auto& voter : m_described.voters)
        voters.append(voter.id);
    const bool knowsVoters = !voters.isEmpty();
    if (!knowsVoters)
        voters = m_brokers.keys();
    const auto total = static_cast<int>(voters.size());
    const auto failing =
        static_cast<int>(std::ranges::count_if(voters, [this](int id) { return isFailing(statusOf(id).state); }));
    const int needed = std::max(0, total / 2 + 1 - (total - failing));
    const qint64 failedForMs = m_quorumFailures.lastMs - m_quorumFailures.firstMs;
    const bool lost =
        m_quorum.state == QuorumState::Lost ||
        (m_quorumFailures.count > 1 && failedForMs >= (needed > 0 ? kQuorumLostMs : kQuorumLostWithoutCauseMs));
    if (!lost)
        return {QuorumState::InDoubt, EvidenceText::tr("the quorum is not answering"), leader};
    if (knowsVoters && needed > 0)
        return {QuorumState::Lost, EvidenceText::tr("%1 of its %2 voters do not answer").arg(failing).arg(total),
                leader, needed};
    return {QuorumState::Lost, EvidenceText::tr("the brokers cannot reach an active controller"), leader};
}

bool HealthEvidence::update(qint64 nowMs, qint64 steadyMs) {
    bool changed = false;
    bool anyAnswers = false;
    for (auto& entry : m_brokers) {
        const BrokerStatus status = judgeBroker(entry, nowMs, steadyMs);
        changed = changed || status.state != entry.status.state;
        anyAnswers = anyAnswers || status.state == BrokerState::Up;
        entry.status = status;
    }
    if (!anyAnswers) { // With no broker to ask, nothing is known about the quorum.
        m_quorumFailures = {};
        m_describedMs.reset();
    }
    const QuorumStatus quorum = judgeQuorum(steadyMs);
    changed = changed || quorum != m_quorum;
    m_quorum = quorum;
    return changed;
}

bool HealthEvidence::isPending() const {
    return m_quorum.state == QuorumState::InDoubt || std::ranges::any_of(m_brokers, [](const Entry& entry) {
               const bool undecided =
                   entry.status.state == BrokerState::Unknown || entry.status.state == BrokerState::Down;
               return entry.listed && undecided && !isRefusedConnection(entry.failures.last);
           });
}

} // namespace models::session
