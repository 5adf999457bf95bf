#include "models/alerts/webhook_sender.h"

#include "models/base/moment.h"
#include "models/http/client.h"

#include <QDateTime>
#include <QRegularExpression>
#include <QUrl>

using namespace Qt::StringLiterals;

namespace models::alerts {

namespace {

constexpr std::chrono::seconds kPostTimeout{15};
constexpr qint64 kRetryAfterSecondsMax = 600;
constexpr qsizetype kHeadersLengthMax = 16'384;

/// Not libcurl's own words: they name the host, which is the secret part of some webhooks.
QString transportErrorText(ErrorCode code) {
    switch (code) {
    case ErrorCode::TimedOut:
        return WebhookSender::tr("the server did not respond in time");
    case ErrorCode::TlsFailed:
        return WebhookSender::tr("TLS failed, or the server's certificate is not trusted");
    case ErrorCode::Corrupt:
        return WebhookSender::tr("the response is too large");
    default:
        return WebhookSender::tr("cannot reach the server");
    }
}

} // namespace

QMap<QString, QString> secretsOf(const Webhook& webhook) {
    QMap<QString, QString> secrets{{u"url"_s, webhook.url}};
    if (!webhook.headers.isEmpty())
        secrets.insert(u"headers"_s, webhook.headers.join(u'\n'));
    return secrets;
}

Result<void> checkWebhookUrl(const QString& url) {
    if (http::isSafeUrl(url))
        return {};
    return fail(ErrorCode::Invalid, QStringLiteral("webhook"),
                WebhookSender::tr("The URL must start with https://, or with http:// for localhost."));
}

Result<QStringList> parseWebhookHeaders(const QString& text) {
    const auto invalid = [](const QString& why) { return fail(ErrorCode::Invalid, QStringLiteral("webhook"), why); };
    if (text.size() > kHeadersLengthMax)
        return invalid(WebhookSender::tr("The headers are too long. The limit is 16,384 characters."));
    const QRegularExpression form(QStringLiteral(R"(\A([-!#$%&'*+.^_`|~0-9A-Za-z]+):[ \t]*([!-~][ -~]*)\z)"));
    const QRegularExpression reserved(QStringLiteral(R"(\A(host|content-(type|length)|transfer-encoding)\z)"),
                                      QRegularExpression::CaseInsensitiveOption);
    QStringList headers;
    int number = 0;
    for (const auto& line : text.split(u'\n')) {
        ++number;
        if (line.trimmed().isEmpty())
            continue;
        const auto header = form.match(line.trimmed());
        if (!header.hasMatch())
            return invalid(
                WebhookSender::tr("Line %1 of the headers must have the form Name: value, in ASCII.").arg(number));
        if (reserved.match(header.captured(1)).hasMatch())
            return invalid(WebhookSender::tr("Samsa sets the header %1 itself. Remove it.").arg(header.captured(1)));
        headers.append(QStringLiteral("%1: %2").arg(header.captured(1), header.captured(2)));
    }
    return headers;
}

Result<qint64> parseHeartbeat(const QString& text) {
    const auto ms = text.trimmed().isEmpty() ? Result<qint64>(0) : parseDuration(text);
    if (ms && (*ms == 0 || *ms >= 1000))
        return ms;
    return fail(ErrorCode::Invalid, QStringLiteral("heartbeat"),
                WebhookSender::tr("Enter the time between heartbeats, such as 5 min. The minimum is 1 s."));
}

WebhookSender::WebhookSender(QObject* parent)
    : QObject(parent) {
    m_pool.setObjectName(QStringLiteral("webhook"));
    m_pool.setMaxThreadCount(1);
    m_retry.setSingleShot(true);
    m_retry.setTimerType(Qt::PreciseTimer); // never earlier than Retry-After
    connect(&m_retry, &QTimer::timeout, this, &WebhookSender::sendNext);
}

WebhookSender::~WebhookSender() {
    m_cancel.raise();
    m_pool.waitForDone();
}

void WebhookSender::setWebhook(std::optional<Webhook> webhook) {
    m_webhook = std::move(webhook);
    m_retries = 0;
    m_retry.stop();
    sendNext();
}

void WebhookSender::send(const Event& event) {
    m_queue.append(event);
    if (m_queue.size() > kQueuedMax) // the first may be under way
        emit attempted(m_queue.takeAt(1).id, Delivery::Failed, tr("too many notifications were waiting"));
    sendNext();
}

void WebhookSender::dropWaiting() {
    m_retry.stop();
    m_queue.resize(m_posting ? 1 : 0);
    m_retries = 0;
    m_leavesRetry = m_posting;
}

WebhookSender::Attempt WebhookSender::post(const Webhook& webhook, const Event& event, int cancelFd) {
    QByteArrayList headers{"Content-Type: application/json"};
    for (const auto& header : webhook.headers)
        headers.append(header.toLatin1());
    http::Client receiver({.headers = headers, .confidential = true});
    const auto response =
        receiver.send({QUrl(webhook.url).toString(QUrl::FullyEncoded), "POST", payloadOf(event, webhook.format)},
                      {std::chrono::steady_clock::now() + kPostTimeout, cancelFd});
    if (!response)
        return {transportErrorText(response.error().code), true};
    const int status = response->status;
    if (status / 100 == 2)
        return {};
    QString error = QStringLiteral("HTTP %1").arg(status);
    // Slack explains with a code such as "channel_is_archived". Any other body might repeat a secret.
    const QRegularExpression code(QStringLiteral("\\A[a-z_]{1,60}\\z"));
    if (const auto body = QString::fromUtf8(response->body);
        code.match(body).hasMatch() && !webhook.url.contains(body) && webhook.headers.isEmpty())
        error += QStringLiteral(" (%1)").arg(body);
    return {error, status >= 500 || status == 408 || status == 429,
            static_cast<int>(std::clamp<qint64>(response->retryAfter.count(), 0, kRetryAfterSecondsMax) * 1000)};
}

void WebhookSender::sendNext() {
    if (m_posting)
        return;
    while (!m_webhook && !m_queue.isEmpty())
        emit attempted(m_queue.takeFirst().id, Delivery::Failed, tr("the webhook was removed"));
    if (m_queue.isEmpty() || m_retry.isActive() || m_webhook->url.isEmpty())
        return;
    m_posting = true;
    m_pool.start([this, webhook = *m_webhook, event = m_queue.first()] {
        QMetaObject::invokeMethod(this, [this, attempt = post(webhook, event, m_cancel.get())] { finish(attempt); });
    });
}

void WebhookSender::finish(const Attempt& attempt) {
    m_posting = false;
    const QString id = m_queue.first().id;
    if (std::exchange(m_leavesRetry, false) && attempt.retriable) {
        m_queue.removeFirst();
        emit attempted(id, Delivery::Retrying, attempt.error);
        return sendNext();
    }
    // A late heartbeat says nothing that the next one will not say, and it would hold up alerts.
    const bool isWorthRetrying = m_queue.first().status != Status::Heartbeat &&
                                 QDateTime::currentMSecsSinceEpoch() - m_queue.first().timeMs < kUndeliveredMaxMs;
    if (attempt.retriable && isWorthRetrying && !m_retryDelaysMs.isEmpty()) {
        m_retry.start(std::max(m_retryDelaysMs.value(m_retries++, m_retryDelaysMs.last()), attempt.retryAfterMs));
        emit attempted(id, Delivery::Retrying, attempt.error);
    } else {
        m_retries = 0;
        m_queue.removeFirst();
        emit attempted(id, attempt.error.isEmpty() ? Delivery::Sent : Delivery::Failed, attempt.error);
    }
    sendNext();
}

} // namespace models::alerts
