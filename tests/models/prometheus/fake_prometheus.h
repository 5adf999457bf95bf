#pragma once
// Stands in for Prometheus. It tells Samsa's kinds of query apart, but evaluates no PromQL;
// tests/compatibility/ecosystem/prometheus has a real server do that.

#include <QMap>
#include <QStringList>
#include <functional>
#include <memory>
#include <mutex>

namespace tests {

class HttpServer;

class FakePrometheus {
public:
    struct Series {
        QMap<QString, QString> labels;
        /// The value at a time, as Prometheus writes it. An empty text is a gap.
        std::function<QString(qint64 timeMs)> valueAt = [](qint64) { return QStringLiteral("1"); };
    };
    struct Content {
        QStringList metricNames = {QStringLiteral("kafka_server_brokertopicmetrics_bytesin_total")};
        QList<Series> targets = {{{{QStringLiteral("job"), QStringLiteral("kafka")},
                                   {QStringLiteral("instance"), QStringLiteral("a:9404")}}}};
        QList<Series> activeControllers = {};
        QList<Series> lines = {{{{QStringLiteral("topic"), QStringLiteral("orders")}}}};
        QString warning = {};
        int status = 200;     ///< With 0, it never answers.
        QByteArray body = {}; ///< If it is set, it replaces every answer.
    };

    FakePrometheus();
    ~FakePrometheus();
    FakePrometheus(const FakePrometheus&) = delete;
    FakePrometheus& operator=(const FakePrometheus&) = delete;

    [[nodiscard]] QString url() const;
    void set(const Content& content);
    /// The heads of the requests so far, percent-decoded.
    [[nodiscard]] QStringList requests() const;

private:
    std::string answer(const QString& request);

    mutable std::mutex m_mutex;
    Content m_content;
    QStringList m_requests;
    std::unique_ptr<HttpServer> m_server;
};

} // namespace tests
