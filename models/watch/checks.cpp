#include "models/watch/checks.h"

#include "models/base/task.h"
#include "models/connect/connect_client.h"
#include "models/problems/problem_log.h"
#include "models/session/cluster_session.h"
#include "models/store/stuck_backups.h"
#include "models/watch/text.h"

#include <QDateTime>

namespace models::watch {

using session::SessionState;

namespace {

constexpr qint64 kCheckEveryMs = 5000;
/// The checks of connectors and dead letters cost more the more connectors and topics there are.
constexpr qint64 kCheckManyEveryMs = 20'000;
constexpr qsizetype kManyConnectors = 50, kManyTopics = 200;
constexpr qint64 kDisksEveryMs = 30'000;
constexpr qint64 kCertificatesEveryMs = 3'600'000;
/// A result is too old this long after the next one was due.
constexpr qint64 kOverdueMs = 90'000;

connect::ConnectorList readConnectorsOf(const std::shared_ptr<connect::ConnectClusters>& clusters) {
    const auto backends = std::make_shared<operations::Backends>();
    backends->provide<connect::ConnectClusters>(
        [clusters]() -> Result<std::shared_ptr<connect::ConnectClusters>> { return clusters; });
    operations::Context context({}, backends);
    const auto list = connect::readConnectors(context);
    if (!list)
        return {{}, {{{}, list.error()}}, {}};
    return *list;
}

QList<store::BackupNote> readBackupsOf(const QString& clusterKey) {
    auto notes = store::readBackupNotes(clusterKey);
    for (store::BackupNote& note : notes) {
        if (const qint64 stuckMs = store::backupStuckSinceMs(note.place); stuckMs > 0)
            note.savedMs = std::min(note.savedMs, stuckMs);
    }
    return notes;
}

} // namespace

bool mayAskServices(const session::ClusterSession& session) {
    return session.state() != SessionState::Idle && session.stateError().code != ErrorCode::Locked &&
           (session.state() != SessionState::Failed || session.handle() != nullptr);
}

template <class T>
bool Checks::Check<T>::isDue(qint64 everyMs) const {
    return !request && (isHurried || std::abs(QDateTime::currentMSecsSinceEpoch() - takenMs) >= everyMs);
}

template <class T>
std::optional<T> Checks::Check<T>::resultWithin(qint64 ageMs) const {
    return std::abs(QDateTime::currentMSecsSinceEpoch() - takenMs) < ageMs + kOverdueMs ? result : std::nullopt;
}

template <class T>
void Checks::BrokerCheck<T>::stop() {
    if (probe) {
        probe->cancel();
        // The probe's destructor joins a thread.
        task::start([ending = std::move(probe)]() mutable { ending.reset(); }, task::Lane::Blocking);
    }
    *this = {};
}

Checks::Checks(session::ClusterSession* session, const Sources& sources, std::function<void()> answered)
    : m_session(session)
    , m_sources(sources)
    , m_answered(std::move(answered)) {}

Checks::~Checks() {
    stopAsking();
}

void Checks::stopAsking() {
    if (const auto clusters = std::exchange(m_connect, {}))
        clusters->cancel();
    m_connectors = {};
    m_letters = {};
    m_disks.stop();
    m_certificates.stop();
}

template <class T, class Work>
void Checks::start(Check<T>& check, Work work) {
    check.isHurried = false;
    check.request = std::make_shared<bool>();
    const auto take = [this, &check, request = check.request](const T& result) {
        if (check.request != request)
            return;
        check = {result, QDateTime::currentMSecsSinceEpoch(), check.isHurried};
        m_answered();
    };
    task::run(this, std::move(work), take, task::Lane::Blocking);
}

void Checks::poll() {
    const bool mayAsk = mayAskServices(*m_session);
    if (!mayAsk || m_session->config().client != m_config) {
        stopAsking();
        m_config = m_session->config().client;
    }
    if (m_session->state() != SessionState::Idle)
        pollBackups();
    if (!mayAsk)
        return;
    pollConnectors();
    const bool isConnected = m_session->state() == SessionState::Connected && m_session->brokers();
    if (isConnected && m_session->topics())
        pollLetters();
    const bool hasBrokers = isConnected && m_session->lastAnswerMs() > 0;
    if (hasBrokers)
        pollBrokers(m_disks, &wire::HealthProbe::disks, problems::Problem::Kind::Disk, kDisksEveryMs);
    else
        m_disks.stop();
    // An expired certificate may be the reason why there is no connection.
    if ((hasBrokers || m_session->stateError().code == ErrorCode::TlsFailed) && wire::usesTls(m_config))
        pollBrokers(m_certificates, &wire::HealthProbe::certificates, problems::Problem::Kind::Certificate,
                    kCertificatesEveryMs);
    else
        m_certificates.stop();
}

void Checks::hurry() {
    m_connectors.isHurried = m_letters.isHurried = m_backups.isHurried = true;
}

CheckResults Checks::results() const {
    CheckResults results{.connectors = m_connectors.resultWithin(0),
                         .letters = m_letters.resultWithin(0),
                         .backups = m_backups.resultWithin(0),
                         .disks = m_disks.resultWithin(kDisksEveryMs),
                         .certificates = m_certificates.resultWithin(kCertificatesEveryMs)};
    if (m_connect && m_connect->clusters().isEmpty())
        results.connectors.emplace();
    if (m_connect && !wire::usesTls(m_config))
        results.certificates.emplace();
    return results;
}

void Checks::pollConnectors() {
    if (!m_connect)
        m_connect = std::make_shared<connect::ConnectClusters>(m_config);
    const bool hasMany = m_connectors.result && m_connectors.result->connectors.size() > kManyConnectors;
    if (!m_connect->clusters().isEmpty() && m_connectors.isDue(hasMany ? kCheckManyEveryMs : kCheckEveryMs))
        start(m_connectors, [clusters = m_connect] { return readConnectorsOf(clusters); });
}

void Checks::pollLetters() {
    const auto masks = m_sources.masks ? m_sources.masks() : masking::Masks();
    if (!masks)
        return;
    if (*masks != m_letterMasks) { // A new rule may mask the names that were read.
        m_letterMasks = *masks;
        m_letters = {};
    }
    const auto before = m_letters.result.value_or(QList<deadletters::WaitingLetters>());
    const bool hasUnknown = std::ranges::any_of(before, [](const auto& each) { return each.count.value < 0; });
    const session::TopicsSnapshot& topics = *m_session->topics();
    // The first offsets arrive a moment after the topics, and dead letters cannot be counted without them.
    const auto isCountable = [](const session::Topic& topic) {
        return topic.messages >= 0 && topic.messageCertainty.isUpperBound();
    };
    const auto isCountableNow = [&](const deadletters::WaitingLetters& each) {
        const session::Topic* topic = topics.find(each.topic);
        return each.count.value < 0 && topic != nullptr && isCountable(*topic) &&
               m_uncountableTopics.contains(each.topic);
    };
    if (std::ranges::any_of(before, isCountableNow))
        m_letters = {};
    const qint64 usualMs = topics.topics.size() > kManyTopics && !hasUnknown ? kCheckManyEveryMs : kCheckEveryMs;
    if (!m_letters.isDue(usualMs))
        return;
    m_uncountableTopics.clear();
    for (const session::Topic& topic : topics.topics) {
        if (!isCountable(topic))
            m_uncountableTopics.append(topic.name);
    }
    const deadletters::LetterCountSource source{m_config, m_session->brokers()->clusterId, m_session->topics().data,
                                                m_sources.database, m_letterMasks};
    start(m_letters, [source, before] { return deadletters::countWaitingLetters(source, before); });
}

void Checks::pollBackups() {
    if (m_backups.isDue(kCheckEveryMs))
        start(m_backups, [key = m_session->key()] { return readBackupsOf(key); });
}

QList<Checks::Target> Checks::targets() const {
    QList<Target> targets;
    if (m_session->state() == SessionState::Connected) {
        for (const session::Broker& each : m_session->brokers()->brokers)
            targets.append({QString::number(each.id), {each.host, each.port}, session::isFailing(each.state)});
    } else {
        for (const wire::Address& address : wire::bootstrapAddresses(m_config))
            targets.append({QStringLiteral("%1:%2").arg(address.host, QString::number(address.port)), address});
    }
    return targets;
}

template <class T>
void Checks::pollBrokers(BrokerCheck<T>& check, Ask<T> ask, problems::Problem::Kind kind, qint64 everyMs) {
    constexpr qint64 kRetryMs = 30'000;
    const QList<Target> brokers = targets();
    if (brokers != check.targets)
        check.stop();
    // A rule stays unknown until every broker has answered, so it does not wait for the next usual check.
    const auto hasFailed = [](const auto& each) { return !each.second.has_value(); };
    const bool isRetried = check.result && std::ranges::any_of(*check.result, hasFailed) &&
                           !m_session->problems()->subscriptionsTo(kind).isEmpty();
    if (!check.isDue(isRetried ? kRetryMs : everyMs))
        return;
    if (!check.probe)
        check.probe = std::make_shared<wire::HealthProbe>(m_config);
    check.targets = brokers;
    start(check, [brokers, probe = check.probe, ask] {
        PerBroker<T> results;
        for (const Target& broker : brokers) {
            if (broker.isDown)
                results.append({broker.name, fail(ErrorCode::Unreachable, {}, Text::tr("it is down"))});
            else
                results.append({broker.name, std::invoke(ask, *probe, broker.address)});
        }
        return results;
    });
}

} // namespace models::watch
