#include "models/alerts/saved_webhook.h"

#include "models/session/cluster_session.h"

namespace models::alerts {

using namespace Qt::StringLiterals;
using secrets::SecretService;
using secrets::SecretStorage;

SavedWebhook::SavedWebhook(Monitor& monitor, SecretService& secrets)
    : QObject(&monitor)
    , m_monitor(monitor)
    , m_secrets(secrets)
    , m_owner(webhookOwner(monitor.clusterSession().key())) {
    connect(&monitor.alertStore(), &AlertStore::loaded, this, [this](const StoredAlerts& stored) {
        if (m_entry || !stored.webhook)
            return;
        m_entry = stored.webhook;
        m_needsUrl = true;
        fetchUrl();
    });
    connect(&monitor.alertStore(), &AlertStore::reloaded, this, [this](const StoredAlerts& stored) {
        if (m_entry == stored.webhook)
            return;
        m_entry = stored.webhook;
        m_needsUrl = m_entry.has_value();
        // Events wait for the new URL, so that none goes to the old one.
        m_monitor.webhookSender().setWebhook(m_entry ? std::optional(Webhook{m_entry->format, {}}) : std::nullopt);
        setProblem({});
        m_secrets.rereadVault(this, [this] {
            if (m_needsUrl)
                fetchUrl();
        });
    });
    connect(&secrets, &SecretService::vaultChanged, this, [this] {
        if (m_needsUrl && m_entry->storage == SecretStorage::Vault && m_secrets.vault() != secrets::VaultState::Busy)
            fetchUrl();
    });
    connect(&monitor.webhookSender(), &WebhookSender::attempted, this,
            [this](const QString&, Delivery, const QString& error) {
                if (m_entry && !m_needsUrl)
                    setProblem(error.isEmpty() ? QString() : tr("The last delivery failed: %1.").arg(error));
            });
}

bool SavedWebhook::waitsForVault() const {
    return m_needsUrl && m_entry->storage == SecretStorage::Vault && m_secrets.vault() == secrets::VaultState::Locked;
}

void SavedWebhook::setProblem(const QString& problem) {
    m_problem = problem;
    emit changed();
}

void SavedWebhook::fetchUrl() {
    m_secrets.fetch(m_entry->storage, m_owner, this, [this](const Result<SecretService::Named>& fetched) {
        if (!m_needsUrl)
            return;
        const auto found = m_entry->storage == SecretStorage::Session ? m_inMemory : fetched;
        if (!found) {
            setProblem(waitsForVault() ? tr("Nothing is sent until you unlock the vault.")
                                       : tr("Could not read the URL: %1.").arg(found.error().why));
        } else if (const QString url = found->value(u"url"_s); url.isEmpty()) {
            setProblem(tr("The URL is not saved. Nothing is sent until you enter it again."));
        } else {
            m_needsUrl = false;
            m_monitor.webhookSender().setWebhook(Webhook{m_entry->format, url,
                                                         found->value(u"headers"_s).split(u'\n', Qt::SkipEmptyParts),
                                                         m_entry->heartbeatMs});
            setProblem({});
        }
    });
}

void SavedWebhook::remove() {
    if (!m_entry)
        return;
    m_needsUrl = false;
    m_secrets.forget(m_entry->storage, m_owner);
    m_entry.reset();
    m_monitor.alertStore().write(
        [](auto& connection, const QString& key) { return writeWebhook(connection, key, std::nullopt); });
    m_monitor.webhookSender().setWebhook(std::nullopt);
    setProblem({});
}

} // namespace models::alerts
