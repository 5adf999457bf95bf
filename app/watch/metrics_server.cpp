#include "app/watch/metrics_server.h"

#include "app/common/http_listener.h"
#include "embedded-broker/platform/port_owner.h"
#include "models/alerts/state_report.h"
#include "models/problems/problem_log.h"
#include "models/session/cluster_session.h"

#include <QDateTime>
#include <cstring>

namespace app::watch {

using namespace models;

namespace {

// A scrape that is under way keeps its snapshots alive, so these two bound the memory that slow readers can hold.
constexpr unsigned kScrapersMax = 32;
constexpr unsigned kScraperIdleSeconds = 10;
constexpr std::size_t kSendBufferBytes = 32 << 10;

struct Scrape {
    Exposition exposition;
    QByteArray piece = {};
    qsizetype sent = 0; ///< Of `piece`.
};

ssize_t readScrape(void* state, std::uint64_t, char* buffer, std::size_t room) {
    auto& scrape = *static_cast<Scrape*>(state);
    if (scrape.sent == scrape.piece.size()) {
        scrape.piece = scrape.exposition.nextPiece();
        scrape.sent = 0;
    }
    if (scrape.piece.isEmpty())
        return MHD_CONTENT_READER_END_OF_STREAM;
    const auto count = std::min(static_cast<qsizetype>(room), scrape.piece.size() - scrape.sent);
    std::memcpy(buffer, scrape.piece.constData() + scrape.sent, static_cast<std::size_t>(count));
    scrape.sent += count;
    return count;
}

MHD_Result respond(MHD_Connection* connection, unsigned status, MHD_Response* response, const char* type) {
    if (response == nullptr)
        return MHD_NO;
    MHD_add_response_header(response, MHD_HTTP_HEADER_CONTENT_TYPE, type);
    if (status == MHD_HTTP_METHOD_NOT_ALLOWED)
        MHD_add_response_header(response, MHD_HTTP_HEADER_ALLOW, "GET, HEAD");
    const auto queued = MHD_queue_response(connection, status, response);
    MHD_destroy_response(response);
    return queued;
}

MHD_Result respondWithText(MHD_Connection* connection, unsigned status, const char* text) {
    return respond(connection, status,
                   MHD_create_response_from_buffer(std::strlen(text), const_cast<char*>(text), MHD_RESPMEM_PERSISTENT),
                   "text/plain; charset=utf-8");
}

MHD_Result answerScraper(void* server, MHD_Connection* connection, const char* url, const char* method, const char*,
                         const char*, std::size_t*, void**) {
    const std::string_view path(url);
    if (std::strcmp(method, MHD_HTTP_METHOD_GET) != 0 && std::strcmp(method, MHD_HTTP_METHOD_HEAD) != 0)
        return respondWithText(connection, MHD_HTTP_METHOD_NOT_ALLOWED, "Only GET is supported.\n");
    if (path == "/healthz") // kafka_exporter's charts probe it.
        return respondWithText(connection, MHD_HTTP_OK, "ok\n");
    if (path != "/metrics")
        return respondWithText(connection, path == "/" ? MHD_HTTP_OK : MHD_HTTP_NOT_FOUND,
                               "This is samsa watch. Its metrics are at /metrics.\n");
    auto* scrape = new Scrape{static_cast<const MetricsServer*>(server)->exposition()};
    auto* response = MHD_create_response_from_callback(MHD_SIZE_UNKNOWN, kSendBufferBytes, readScrape, scrape,
                                                       [](void* state) { delete static_cast<Scrape*>(state); });
    if (response == nullptr)
        delete scrape;
    return respond(connection, MHD_HTTP_OK, response, "text/plain; version=0.0.4; charset=utf-8");
}

} // namespace

Observation observationOf(const alerts::Monitor& monitor) {
    auto& cluster = monitor.clusterSession();
    Observation seen{.lastAnswerMs = cluster.lastAnswerMs(), .problems = cluster.problems()->open()};
    if (cluster.state() == session::SessionState::Connected) {
        seen.brokers = cluster.brokers().data;
        seen.topics = cluster.topics().data;
        seen.groups = cluster.groups().data;
    }
    if (seen.groups)
        for (const auto& group : seen.groups->groups)
            seen.groupStatuses.insert(group.id, diagnosis::statusOf(cluster, group));
    for (const alerts::AlertState& each : alertStatesOf(monitor))
        seen.alerts.append({each.alert, each.status, each.group, each.pattern, each.topic});
    return seen;
}

MetricsServer::MetricsServer() = default;

MetricsServer::~MetricsServer() = default;

Result<void> MetricsServer::listen(const MetricsSettings& settings) {
    m_labels = settings.labels;
    // Beyond this machine, Prometheus uses whatever name its service discovery has found.
    const auto address = platform::IpAddress::parse(settings.host);
    const bool isLocal = address ? platform::isLoopback(*address) : settings.host == "localhost";
    auto listener = common::HttpListener::start({.addresses = {settings.host},
                                                 .port = settings.port,
                                                 .connectionsMax = kScrapersMax,
                                                 .idleSeconds = kScraperIdleSeconds,
                                                 .hostNames = {.any = !isLocal}},
                                                answerScraper, this);
    if (!listener)
        return fail(ErrorCode::Refused, QStringLiteral("--metrics"), QString::fromStdString(listener.error().message));
    m_listener = std::move(*listener);
    return {};
}

void MetricsServer::publish(Observation observation, std::chrono::milliseconds lifetime) {
    const std::scoped_lock lock(m_mutex);
    std::swap(m_observation, observation); // The old snapshots are freed after the lock is released.
    m_expiry = QDeadlineTimer(lifetime);
}

Exposition MetricsServer::exposition() const {
    const std::scoped_lock lock(m_mutex);
    return {m_expiry.hasExpired() ? Observation{.lastAnswerMs = m_observation.lastAnswerMs} : m_observation, m_labels,
            QDateTime::currentMSecsSinceEpoch()};
}

} // namespace app::watch
