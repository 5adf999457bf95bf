#include "models/access/access_service.h"

#include "models/access/broker_security.h"
#include "models/base/task.h"
#include "models/providers/provider_admin.h"
#include "models/wire/access_client.h"
#include "models/wire/admin_client.h"

#include <QDateTime>
#include <QTimer>

namespace models::access {
namespace {

using namespace std::chrono_literals;

constexpr int kRefreshMs = 10'000;
constexpr auto kAnswerTimeout = 5s;
constexpr int kClusterAuthorizationFailed = 31;

PartState stateOf(const Error& error) {
    if (error.kafkaCode == wire::kSecurityDisabled)
        return PartState::Off;
    return error.kafkaCode == kClusterAuthorizationFailed || error.code == ErrorCode::NotAuthorized ? PartState::NotAllowed : PartState::Failed;
}

AccessResults readAccess(const client::ClientConfig& config, const std::stop_token& stop) {
    // Without a provider, the access client alone is enough, and it never opens librdkafka.
    const auto admin = providers::hasProviderAdmin(config) ? providers::openAdmin(config) : nullptr;
    const auto client = admin ? std::shared_ptr<wire::AccessClient>(admin, &admin->access())
                              : std::make_shared<wire::AccessClient>(config);
    const std::stop_callback onStop(stop, [&] { admin ? admin->cancel() : client->cancel(); });
    AccessResults results{client->acls(kAnswerTimeout), client->scramUsers(kAnswerTimeout)};
    if (results.rules && hasSubnets(*results.rules)) {
        const auto asked = admin ? admin : providers::openAdmin(config);
        const std::stop_callback cancelAsked(stop, [&asked] { asked->cancel(); });
        if (const auto honors = readHonorsSubnets(*asked, *results.rules))
            results.honorsSubnets = *honors;
        else
            results.rules = std::unexpected(honors.error());
    }
    return results;
}

} // namespace

AccessService::AccessService(session::ClusterSession* session, QObject* parent) : QObject(parent), m_session(session), m_timer(new QTimer(this)) {
    m_timer->setInterval(kRefreshMs);
    connect(m_timer, &QTimer::timeout, this, [this] { ask(); });
    connect(session, &session::ClusterSession::stateChanged, this, [this](session::SessionState state) {
        if (state == session::SessionState::Idle || state == session::SessionState::Connecting)
            forget();
        else if (state == session::SessionState::Connected && m_watched)
            ask();
    });
}

AccessService::~AccessService() {
    cancel();
}

QString AccessService::providerName() const {
    return providers::providerAdminName(m_session->config().client);
}

void AccessService::setSource(Source source) {
    m_source = std::move(source);
    cancel();
}

void AccessService::setWatched(bool watched) {
    if (m_watched == watched)
        return;
    m_watched = watched;
    if (!watched) {
        m_timer->stop();
        return;
    }
    m_timer->start();
    ask();
}

void AccessService::refresh() {
    m_read.request();
    ask();
}

void AccessService::cancel() {
    m_read.drop();
    std::exchange(m_stop, {}).request_stop();
}

/// Another connection, maybe as somebody else: nothing that was known holds.
void AccessService::forget() {
    cancel();
    m_snapshot = {};
    m_rules = m_users = {};
    emit changed();
}

void AccessService::ask() {
    if (m_read.isRunning() || m_session->state() != session::SessionState::Connected)
        return;
    const auto config = m_session->config().client;
    const auto answer = m_read.begin([this](const AccessResults& answers) {
        take(answers);
        if (m_read.isRequested())
            ask();
    });
    if (m_source)
        m_source(config, answer);
    else
        task::run(this, std::bind_front(readAccess, config, m_stop.get_token()), answer, task::Lane::Blocking);
}

void AccessService::take(const AccessResults& answers) {
    auto next = m_snapshot.data ? *m_snapshot.data : AccessSnapshot{};
    m_snapshot.errors.clear();
    const qint64 now = QDateTime::currentMSecsSinceEpoch();
    const auto takePart = [this, now](const auto& answer, auto& kept, Part& part, const QString& name) {
        if (answer) {
            kept = *answer;
            part = {PartState::Known, now, std::nullopt};
            m_snapshot.takenMs = now;
            return;
        }
        part.error = answer.error();
        part.state = stateOf(answer.error());
        m_snapshot.errors.append({name, answer.error()});
        if (part.state != PartState::Failed)
            kept.clear(); // what may not be seen is not shown either
    };
    takePart(answers.rules, next.rules, m_rules, QStringLiteral("rules"));
    takePart(answers.users, next.users, m_users, QStringLiteral("users"));
    if (answers.rules)
        next.honorsSubnets = answers.honorsSubnets;
    if (answers.rules || answers.users || m_snapshot.data)
        m_snapshot.data = std::make_shared<const AccessSnapshot>(std::move(next));
    ++m_snapshot.generation;
    emit changed();
}

} // namespace models::access
