#pragma once
// A bucket in memory, whose answers a test can replace. It checks no signature.

#include "tests/support/http_server.h"

#include <QDateTime>
#include <QMap>
#include <QSet>
#include <QUrlQuery>
#include <mutex>

namespace tests {

class FakeBucket {
public:
    struct Request {
        QByteArray method;
        QString key; ///< It is empty for a listing.
        bool isConditional = false;
    };
    struct State {
        QMap<QString, QByteArray> files;
        QSet<QString> archived;
        QByteArray moreHeaders; ///< Lines for each successful answer.
        bool ignoresConditions = false;
        /// It sees each request first, and may return the answer. An empty one leaves the client waiting.
        std::function<std::optional<std::string>(const Request&, State&)> intercept;
    };

    FakeBucket() {
        qputenv("AWS_ACCESS_KEY_ID", "test");
        qputenv("AWS_SECRET_ACCESS_KEY", "test");
    }

    [[nodiscard]] QString place() const {
        return QStringLiteral("s3://shop?endpoint=http://127.0.0.1:%1").arg(m_server.port());
    }
    /// Calls `use` with the state, between two requests.
    auto with(const auto& use) {
        const std::scoped_lock lock(m_mutex);
        return use(m_state);
    }
    static std::string refusal(int status, const std::string& code) {
        return HttpServer::reply(status, "<Error><Code>" + code + "</Code></Error>");
    }

private:
    std::string answer(const QByteArray& text) {
        const std::scoped_lock lock(m_mutex);
        const QByteArray head = text.left(text.indexOf("\r\n\r\n"));
        const QUrl url(QString::fromLatin1(head.split(' ').value(1)));
        const Request request{head.split(' ').first(), url.path().section(u'/', 2), head.contains("If-None-Match: *")};
        if (const auto replaced = m_state.intercept ? m_state.intercept(request, m_state) : std::nullopt)
            return *replaced;
        if (request.key.isEmpty())
            return success(listing(QUrlQuery(url).queryItemValue(QStringLiteral("prefix"), QUrl::FullyDecoded)));
        const bool exists = m_state.files.contains(request.key);
        if (request.method == "GET" && m_state.archived.contains(request.key))
            return refusal(403, "InvalidObjectState");
        if (request.method == "GET")
            return exists ? success(m_state.files.value(request.key)) : refusal(404, "NoSuchKey");
        if (request.isConditional && exists && !m_state.ignoresConditions)
            return refusal(412, "PreconditionFailed");
        if (request.method == "PUT")
            m_state.files.insert(request.key, text.mid(head.size() + 4));
        else
            m_state.files.remove(request.key);
        return success({});
    }

    [[nodiscard]] QByteArray listing(const QString& prefix) const {
        QString xml;
        for (const auto& [key, bytes] : m_state.files.asKeyValueRange())
            if (key.startsWith(prefix))
                xml +=
                    QStringLiteral("<Contents><Key>%1</Key><Size>%2</Size><StorageClass>%3</StorageClass></Contents>")
                        .arg(key, QString::number(bytes.size()),
                             QLatin1String(m_state.archived.contains(key) ? "DEEP_ARCHIVE" : "STANDARD"));
        return "<ListBucketResult>" + xml.toUtf8() + "</ListBucketResult>";
    }

    [[nodiscard]] std::string success(const QByteArray& body) const {
        std::string reply = HttpServer::reply(200, body.toStdString());
        return reply.insert(reply.find('\n') + 1, m_state.moreHeaders.toStdString());
    }

    std::mutex m_mutex;
    State m_state;
    HttpServer m_server{[this](const std::string& request) { return answer(QByteArray::fromStdString(request)); }};
};

} // namespace tests
