#include "models/prometheus/prometheus_client.h"

#include "models/client/endpoint_settings.h"
#include "models/client/platform_settings.h"
#include "models/http/client.h"
#include "models/prometheus/prometheus_settings.h"
#include "models/prometheus/text.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QUrl>

namespace models::prometheus {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype kAnswerBytesMax = 32 << 20;
constexpr qsizetype kServerTextMax = 300;

std::unexpected<Error> serverFailure(ErrorCode code, const QString& why) {
    return fail(code, u"Prometheus"_s, why);
}

std::unexpected<Error> notPrometheus(int status) {
    return serverFailure(ErrorCode::Corrupt,
                         Text::tr("the answer (HTTP %1) is not that of Prometheus; check the address").arg(status));
}

Result<QJsonValue> bodyOf(const http::Response& response) {
    QJsonObject body = QJsonDocument::fromJson(response.body).object();
    const QString message = body[u"error"].toString().left(kServerTextMax);
    if (response.status == 200 && body[u"status"] == u"success"_s)
        return body;
    if (response.status == 401)
        return serverFailure(ErrorCode::AuthenticationFailed, Text::tr("the server refused the login"));
    if (response.status == 403)
        return serverFailure(ErrorCode::NotAuthorized, Text::tr("the login is not allowed to read metrics"));
    if (!response.redirect.isEmpty())
        return serverFailure(ErrorCode::Refused,
                             Text::tr("the server redirects elsewhere; check the address and the login"));
    if (response.status == 429 || response.status >= 500)
        return serverFailure(ErrorCode::Busy,
                             Text::tr("the server cannot answer now (%1)")
                                 .arg(message.isEmpty() ? u"HTTP %1"_s.arg(response.status) : message));
    if (body[u"status"] == u"error"_s)
        return serverFailure(ErrorCode::Refused, Text::tr("the server refused the query (%1)").arg(message));
    return notPrometheus(response.status);
}

QString secondsText(qint64 ms) {
    return QString::number(static_cast<double>(ms) / 1000, 'f', 3);
}

QString periodOf(const series::TimeGrid& grid) {
    return u"&start="_s + secondsText(grid.fromMs) + u"&end="_s + secondsText(grid.toMs);
}

QString encoded(const QString& text) {
    return QString::fromLatin1(QUrl::toPercentEncoding(text));
}

LabelledValues seriesOf(const QJsonValue& json, const series::TimeGrid& grid) {
    LabelledValues series{{}, QList<double>(grid.size(), series::kGap)};
    const QJsonObject labels = json[u"metric"].toObject();
    for (auto each = labels.begin(); each != labels.end(); ++each)
        series.labels.insert(each.key(), each.value().toString());
    for (const QJsonValue point : json[u"values"].toArray()) {
        const double index = std::round((point[0].toDouble(-1) * 1000 - static_cast<double>(grid.fromMs)) /
                                        static_cast<double>(grid.stepMs));
        bool isNumber = false;
        const double value = point[1].toString().toDouble(&isNumber);
        if (isNumber && std::isfinite(value) && value >= 0 && index >= 0 && index < static_cast<double>(grid.size()))
            series.values[static_cast<qsizetype>(index)] = value;
    }
    return series;
}

} // namespace

bool isConfigured(const client::ClientConfig& config) {
    return !config.properties.value(kUrlSetting).trimmed().isEmpty();
}

PrometheusClient::PrometheusClient(client::ClientConfig config)
    : m_config(std::move(config)) {}

PrometheusClient::~PrometheusClient() = default;

void PrometheusClient::cancel() const {
    m_cancelled.raise();
}

Result<Selector> PrometheusClient::selector() const {
    return selectorOf(m_config.properties.value(kSelectorSetting));
}

Result<QJsonValue> PrometheusClient::get(const QString& pathAndQuery, Deadline deadline) {
    std::call_once(m_endpointRead, [this] { m_endpoint = client::endpointOf(m_config, client::kPrometheus); });
    const QStringList& urls = m_endpoint.urls;
    if (urls.isEmpty())
        return serverFailure(ErrorCode::Invalid, Text::tr("the address or the connection's route cannot be used"));
    const qsizetype first = m_current;
    for (qsizetype tried = 1;; ++tried) {
        const qsizetype index = (first + tried - 1) % urls.size();
        const auto response =
            http::Client(m_endpoint).send({urls[index] + pathAndQuery}, {deadline, m_cancelled.get(), kAnswerBytesMax});
        m_current = response ? index : (index + 1) % urls.size();
        if (response)
            return bodyOf(*response);
        const Error& error = response.error();
        if (error.code != ErrorCode::Unreachable || tried == urls.size())
            return fail(error.code, Text::tr("Prometheus at %1").arg(error.what), error.why);
    }
}

Result<QStringList> PrometheusClient::metricNames(const QString& match, const series::TimeGrid& grid,
                                                  Deadline deadline) {
    const auto body =
        TRY(get(u"/api/v1/label/__name__/values?match%5B%5D="_s + encoded(match) + periodOf(grid), deadline));
    QStringList names;
    for (const QJsonValue name : body[u"data"].toArray())
        names.append(name.toString());
    return names;
}

Result<Matrix> PrometheusClient::query(const QString& expression, const series::TimeGrid& grid, Deadline deadline) {
    constexpr qsizetype kValuesMax = 4'000'000;
    const auto body = TRY(get(u"/api/v1/query_range?query="_s + encoded(expression) + periodOf(grid) + u"&step="_s +
                                  secondsText(grid.stepMs),
                              deadline));
    if (body[u"data"][u"resultType"] != u"matrix"_s)
        return notPrometheus(200);
    const QJsonArray result = body[u"data"][u"result"].toArray();
    if (result.size() * grid.size() > kValuesMax)
        return serverFailure(ErrorCode::Refused, Text::tr("the answer has too many series; set a narrower selector"));
    Matrix matrix{.warning = body[u"warnings"][0].toString().left(kServerTextMax)};
    for (const QJsonValue series : result)
        matrix.series.append(seriesOf(series, grid));
    return matrix;
}

Result<PrometheusClient*> clientOf(const operations::Context& context) {
    if (!isConfigured(context.cluster().config))
        return fail(ErrorCode::Unsupported, context.cluster().name,
                    Text::tr("no Prometheus server is set; add one to the connection (give --prometheus-url to 'samsa "
                             "connection edit', or for a local cluster to 'samsa connection set-services')"));
    return context.backend<PrometheusClient>();
}

void provideBackends(operations::Backends& backends, const Result<client::ClientConfig>& config) {
    backends.provide<PrometheusClient>([config]() -> Result<std::shared_ptr<PrometheusClient>> {
        const auto settings = TRY(config);
        return std::make_shared<PrometheusClient>(settings);
    });
}

} // namespace models::prometheus
