#pragma once
// Posts events to one webhook, in order, and retries what may succeed later. No error text contains any part of the
// URL or a header. Interface thread; requests run on a thread of their own.

#include "embedded-broker/platform/descriptor.h"
#include "models/alerts/payload.h"

#include <QObject>
#include <QThreadPool>
#include <QTimer>

namespace models::alerts {

struct Webhook {
    PayloadFormat format = PayloadFormat::Json;
    QString url;              ///< a secret. Empty = not available yet, so events wait
    QStringList headers = {}; ///< "Name: value" lines from parseWebhookHeaders(); the values are secrets
    qint64 heartbeatMs = 0;   ///< how often the monitor says that it is alive; 0 = never
    bool operator==(const Webhook&) const = default;
};

/// What the keychain or the vault keeps of it.
QMap<QString, QString> secretsOf(const Webhook& webhook);
/// Accepts https, and http to this computer.
Result<void> checkWebhookUrl(const QString& url);
/// Reads one "Name: value" per line and skips empty lines. An error gives the line's number, never its text.
Result<QStringList> parseWebhookHeaders(const QString& text);
/// Reads the time between heartbeats. An empty text or 0 turns them off.
Result<qint64> parseHeartbeat(const QString& text);

class WebhookSender : public QObject {
    Q_OBJECT
public:
    static constexpr qsizetype kQueuedMax = 200;
    /// An event that is older than this is not tried again.
    static constexpr qint64 kUndeliveredMaxMs = 24 * 3'600'000LL;

    explicit WebhookSender(QObject* parent = nullptr);
    ~WebhookSender() override; ///< cancels the request under way

    [[nodiscard]] const std::optional<Webhook>& webhook() const { return m_webhook; }
    /// Queued events go to the new webhook, or fail if there is none.
    void setWebhook(std::optional<Webhook> webhook);
    /// The pause before each retry. The last one repeats, and without any there is a single attempt.
    void setRetryDelaysMs(QList<int> delays) { m_retryDelaysMs = std::move(delays); }
    void send(const Event& event);
    /// Forgets the events that wait, because another process will send them. It also retries a request under way.
    void dropWaiting();
    [[nodiscard]] qsizetype queuedCount() const { return m_queue.size(); }

signals:
    /// Retrying, Sent or Failed.
    void attempted(const QString& eventId, models::alerts::Delivery delivery, const QString& error);

private:
    struct Attempt {
        QString error; ///< empty = delivered
        bool retriable = false;
        int retryAfterMs = 0;
    };
    static Attempt post(const Webhook& webhook, const Event& event, int cancelFd);
    void sendNext();
    void finish(const Attempt& attempt);

    std::optional<Webhook> m_webhook;
    QList<int> m_retryDelaysMs{1000, 5000, 30'000, 120'000, 300'000, 600'000};
    QList<Event> m_queue;
    int m_retries = 0; ///< of the first in the queue
    bool m_posting = false;
    bool m_leavesRetry = false; ///< Another process will retry the request that is under way.
    QTimer m_retry;
    platform::Flag m_cancel;
    QThreadPool m_pool;
};

} // namespace models::alerts
