#pragma once
// Keeps a monitor's webhook between two starts: the URL and headers in the keychain or vault, the rest in the
// database. Interface thread.

#include "models/alerts/monitor.h"
#include "models/secrets/secret_service.h"

namespace models::alerts {

class SavedWebhook : public QObject {
    Q_OBJECT
public:
    /// A child of `monitor`, which must not have loaded yet.
    SavedWebhook(Monitor& monitor, secrets::SecretService& secrets);

    /// None = the cluster has no webhook.
    [[nodiscard]] const std::optional<WebhookEntry>& entry() const { return m_entry; }
    /// A sentence that says why alerts are not getting through; empty = nothing is known to be wrong.
    [[nodiscard]] const QString& problem() const { return m_problem; }
    [[nodiscard]] bool waitsForVault() const;
    /// Call it before a SetWebhook whose URL is saved nowhere.
    void keepInMemory(const Webhook& webhook) { m_inMemory = secretsOf(webhook); }
    /// For a cluster that was removed.
    void remove();

signals:
    void changed();

private:
    void fetchUrl();
    void setProblem(const QString& problem);
    Monitor& m_monitor;
    secrets::SecretService& m_secrets;
    QString m_owner;
    std::optional<WebhookEntry> m_entry;
    secrets::SecretService::Named m_inMemory;
    bool m_needsUrl = false;
    QString m_problem;
};

} // namespace models::alerts
