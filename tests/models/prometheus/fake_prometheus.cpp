#include "tests/models/prometheus/fake_prometheus.h"

#include "tests/support/http_server.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QUrlQuery>

namespace tests {

using namespace Qt::StringLiterals;

namespace {

QJsonObject matrixOf(const QList<FakePrometheus::Series>& all, const QUrlQuery& query) {
    const auto msOf = [&query](const QString& name) { return qRound64(query.queryItemValue(name).toDouble() * 1000); };
    QJsonArray result;
    for (const auto& series : all) {
        QJsonObject labels;
        for (auto each = series.labels.begin(); each != series.labels.end(); ++each)
            labels.insert(each.key(), each.value());
        QJsonArray values;
        for (qint64 ms = msOf(u"start"_s), endMs = msOf(u"end"_s), stepMs = msOf(u"step"_s); ms <= endMs; ms += stepMs)
            if (const QString value = series.valueAt(ms); !value.isEmpty())
                values.append(QJsonArray{static_cast<double>(ms) / 1000, value});
        if (!values.isEmpty())
            result.append(QJsonObject{{u"metric"_s, labels}, {u"values"_s, values}});
    }
    return {{u"resultType"_s, u"matrix"_s}, {u"result"_s, result}};
}

} // namespace

FakePrometheus::FakePrometheus()
    : m_server(std::make_unique<HttpServer>(
          [this](const std::string& request) { return answer(QString::fromStdString(request)); })) {}

FakePrometheus::~FakePrometheus() = default;

QString FakePrometheus::url() const {
    return u"http://127.0.0.1:%1"_s.arg(m_server->port());
}

void FakePrometheus::set(const Content& content) {
    const std::scoped_lock lock(m_mutex);
    m_content = content;
}

QStringList FakePrometheus::requests() const {
    const std::scoped_lock lock(m_mutex);
    return m_requests;
}

std::string FakePrometheus::answer(const QString& request) {
    const std::scoped_lock lock(m_mutex);
    m_requests.append(QUrl::fromPercentEncoding(request.toUtf8()));
    if (m_content.status == 0)
        return {};
    if (!m_content.body.isEmpty())
        return HttpServer::reply(m_content.status, m_content.body.toStdString());
    const QUrl url(request.section(u' ', 1, 1));
    const QUrlQuery query(url);
    const QString expression = query.queryItemValue(u"query"_s, QUrl::FullyDecoded);
    QJsonObject body{{u"status"_s, u"success"_s}};
    if (url.path() == u"/api/v1/label/__name__/values")
        body.insert(u"data"_s, QJsonArray::fromStringList(m_content.metricNames));
    else if (url.path() != u"/api/v1/query_range")
        return HttpServer::reply(404, "404 page not found");
    else if (expression.startsWith(u"count by"))
        body.insert(u"data"_s, matrixOf(m_content.targets, query));
    else if (expression.contains(u"activecontrollercount"))
        body.insert(u"data"_s, matrixOf(m_content.activeControllers, query));
    else
        body.insert(u"data"_s, matrixOf(m_content.lines, query));
    if (!m_content.warning.isEmpty())
        body.insert(u"warnings"_s, QJsonArray{m_content.warning});
    return HttpServer::reply(m_content.status, QJsonDocument(body).toJson(QJsonDocument::Compact).toStdString());
}

} // namespace tests
