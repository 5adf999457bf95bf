#include "models/ksql/ksql_client.h"

#include "models/client/endpoint_settings.h"
#include "models/ksql/catalog.h"
#include "models/ksql/text.h"

#include <QJsonDocument>
#include <QUrl>

namespace models::ksql {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

using Clock = std::chrono::steady_clock;
constexpr auto kReadTimeout = 20s;
constexpr auto kChangeTimeout = 90s;
constexpr int kStatusPauseMs = 300;
constexpr qsizetype kResponseBytesMax = 128 << 20;

QJsonValue jsonOf(const QByteArray& body) {
    return QJsonDocument::fromJson('[' + body + ']').array().at(0);
}

Error errorOf(const http::Response& response) {
    const QString message = jsonOf(response.body)[u"message"].toString();
    const auto error = [&message](ErrorCode code, const QString& otherwise) {
        return Error{code, u"ksqlDB"_s, message.isEmpty() ? otherwise : message};
    };
    switch (response.status) {
    case 401:
        return error(ErrorCode::AuthenticationFailed, Text::tr("the server refused the login"));
    case 403:
        return error(ErrorCode::NotAuthorized, Text::tr("the login is not allowed to do this"));
    case 429:
    case 503:
        return error(ErrorCode::Busy, Text::tr("the server is starting or overloaded; try again shortly"));
    case 502:
    case 504: // The request may have reached the server behind the proxy.
        return error(ErrorCode::TimedOut, Text::tr("a proxy got no answer from the server"));
    default:
        return error(
            response.status == 400 ? ErrorCode::Invalid : ErrorCode::Refused,
            Text::tr("the answer (HTTP %1) is not that of a ksqlDB server; check the address").arg(response.status));
    }
}

QJsonObject objectOf(const QMap<QString, QString>& values) {
    QJsonObject object;
    for (auto each = values.begin(); each != values.end(); ++each)
        object.insert(each.key(), each.value());
    return object;
}

/// Some failures come as an entity under status 200.
Result<QJsonArray> entitiesOf(const QJsonValue& json) {
    if (!json.isArray())
        return std::unexpected(errorOf({200, {}, {}, {}}));
    for (const auto& entity : json.toArray())
        if (entity[u"@type"] == u"error_entity"_s)
            return fail(ErrorCode::Refused, u"ksqlDB"_s, entity[u"errorMessage"].toString());
    return json.toArray();
}

} // namespace

QByteArray requestBody(const Statement& statement, qint64 after) {
    QJsonObject body{{u"ksql"_s, statement.text}, {u"streamsProperties"_s, objectOf(statement.session.properties)}};
    if (after >= 0)
        body.insert(u"commandSequenceNumber"_s, after);
    return QJsonDocument(body).toJson(QJsonDocument::Compact);
}

KsqlClient::KsqlClient(client::ClientConfig config)
    : m_config(std::move(config))
    , m_endpoint(client::endpointOf(m_config, client::kKsql)) {
    m_endpoint.headers << "Accept: application/vnd.ksql.v1+json" << "Content-Type: application/vnd.ksql.v1+json";
}

KsqlClient::~KsqlClient() = default;

void KsqlClient::cancel() const {
    m_cancelled.raise();
}

QString KsqlClient::url() const {
    return QUrl(m_endpoint.urls.value(m_current)).toString(QUrl::RemoveUserInfo);
}

Result<http::Response> KsqlClient::send(const QString& path, http::Request request, Clock::time_point deadline,
                                        const std::function<bool()>& mayRepeat) {
    if (m_endpoint.isEmpty())
        return fail(ErrorCode::Unsupported, u"ksqlDB"_s, Text::tr("the connection names no ksqlDB server"));
    const qsizetype first = m_current;
    for (qsizetype tried = 1;; ++tried) {
        const qsizetype index = (first + tried - 1) % m_endpoint.urls.size();
        request.url = m_endpoint.urls.at(index) + path;
        auto response = http::Client(m_endpoint).send(request, {deadline, m_cancelled.get(), kResponseBytesMax});
        if (response) {
            m_current = index;
            return response;
        }
        const ErrorCode code = response.error().code;
        if (code == ErrorCode::TimedOut && mayRepeat()) // The next call begins with another address.
            m_current = (index + 1) % m_endpoint.urls.size();
        if (code != ErrorCode::Unreachable || tried == m_endpoint.urls.size() || !mayRepeat())
            return fail(code, Text::tr("ksqlDB at %1").arg(response.error().what), response.error().why);
    }
}

Result<QJsonValue> KsqlClient::ask(const QString& path, const QByteArray& body, bool mayRepeat) {
    const auto response =
        TRY(send(path, {.url = {}, .method = body.isEmpty() ? "GET" : "POST", .body = body},
                 Clock::now() + (mayRepeat ? kReadTimeout : kChangeTimeout), [mayRepeat] { return mayRepeat; }));
    if (response.status != 200)
        return std::unexpected(errorOf(response));
    return jsonOf(response.body);
}

Result<QJsonObject> KsqlClient::info() {
    const QJsonValue json = TRY(ask(u"/info"_s, {}, true));
    if (!json[u"KsqlServerInfo"].isObject())
        return std::unexpected(errorOf({200, {}, {}, {}}));
    return json[u"KsqlServerInfo"].toObject();
}

Result<QJsonArray> KsqlClient::read(const Statement& statement) {
    if (statement.kind != Statement::Kind::Read)
        return fail(ErrorCode::Refused, u"ksqlDB"_s, Text::tr("this statement does not only read"));
    return entitiesOf(TRY(ask(u"/ksql"_s, requestBody(statement), true)));
}

/// The server answers after five seconds even if the command is still in its queue.
Result<QString> KsqlClient::awaitCommand(const QJsonObject& entity) {
    const auto deadline = Clock::now() + kChangeTimeout;
    const QString path =
        u"/status/"_s + QString::fromLatin1(QUrl::toPercentEncoding(entity[u"commandId"].toString(), "/"));
    for (QJsonValue status = entity[u"commandStatus"];;) {
        const QString state = status[u"status"].toString();
        if (state == u"ERROR")
            return fail(ErrorCode::Refused, u"ksqlDB"_s, status[u"message"].toString());
        if (state == u"SUCCESS" || state == u"RUNNING" || state == u"TERMINATED")
            return status[u"message"].toString();
        const bool waits =
            !platform::waitFor(m_cancelled.get(), platform::kReadable, kStatusPauseMs) && Clock::now() < deadline;
        const auto next = waits ? ask(path, {}, true) : fail(ErrorCode::TimedOut, {}, {});
        if (!next)
            return fail(ErrorCode::TimedOut, u"ksqlDB"_s,
                        Text::tr("the server queued the statement, but has not confirmed that it ran"));
        status = *next;
    }
}

Result<KsqlClient::Done> KsqlClient::change(const client::ApprovedPlan& approved, const Statement& statement,
                                            qint64 after) {
    TRY(approved.checkCovers(server()));
    TRY(approved.checkUnlocked());
    Done done{{}, after};
    for (const auto& value : TRY(entitiesOf(TRY(ask(u"/ksql"_s, requestBody(statement, after), false))))) {
        const QJsonObject entity = value.toObject();
        done.sequenceNumber = std::max(done.sequenceNumber, entity[u"commandSequenceNumber"].toInteger(-1));
        if (entity.contains(u"commandStatus"))
            done.message = TRY(awaitCommand(entity));
        else
            done.message = entity[u"message"].toString();
        for (const auto& warning : entity[u"warnings"].toArray())
            done.message += u' ' + warning[u"message"].toString();
    }
    return done;
}

Result<void> KsqlClient::select(const Statement& statement, const RowSink& sink, Clock::time_point deadline) {
    if (statement.kind != Statement::Kind::Select)
        return fail(ErrorCode::Refused, u"ksqlDB"_s, Text::tr("this statement does not only read"));
    RowStream rows(sink);
    bool hasBegun = false;
    const auto feed = [&](QByteArrayView bytes) {
        hasBegun = true;
        return rows.feed(bytes);
    };
    const auto response =
        send(u"/query"_s, {{}, "POST", requestBody(statement), feed}, deadline, [&hasBegun] { return !hasBegun; });
    if (const auto& error = rows.error())
        return fail(error->code, u"ksqlDB"_s, error->why);
    if (!response)
        return std::unexpected(response.error());
    if (response->status != 200)
        return std::unexpected(errorOf(*response));
    if (!rows.isBetweenRows())
        return fail(ErrorCode::Unreachable, u"ksqlDB"_s, Text::tr("the response was cut off"));
    return {};
}

bool isConfigured(const client::ClientConfig& config) {
    const QString name = client::kKsql.prefix + u"url"_s;
    return !config.properties.value(name).isEmpty() || config.secrets.contains(name);
}

Result<KsqlClient*> clientOf(const operations::Context& context) {
    if (!isConfigured(context.cluster().config))
        return fail(ErrorCode::Unsupported, u"ksqlDB"_s,
                    Text::tr("the connection names no ksqlDB server. Add ksql.url to its settings"));
    return context.backend<KsqlClient>();
}

void provideBackends(operations::Backends& backends, const Result<client::ClientConfig>& config) {
    backends.provide<KsqlClient>([config]() -> Result<std::shared_ptr<KsqlClient>> {
        const auto settings = TRY(config);
        return std::make_shared<KsqlClient>(settings);
    });
}

} // namespace models::ksql
