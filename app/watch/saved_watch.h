#pragma once
// Watches saved connections and local clusters through the window's own services, so with their saved rules, webhooks
// and history. It follows changes to all of those, and reports the same events while another process is in charge.

#include "app/watch/reporter.h"
#include "app/watch/rule_options.h"
#include "models/workbench/services.h"

#include <map>

namespace app::watch {

class SavedWatch : public QObject {
public:
    /// With an empty `onlyKey`, it watches every cluster. `settings` and `metrics`, which may be null, must outlive it.
    SavedWatch(const QString& onlyKey, const Adjustment& adjustment, const Settings& settings, MetricsServer* metrics);

    /// Unlocks the vault if a watched cluster needs it, which may ask on the terminal, and begins to connect.
    models::Result<void> start();
    /// Why the one watched cluster cannot be watched any longer. The event loop has then been ended.
    [[nodiscard]] const std::optional<models::Error>& failure() const { return m_failure; }
    [[nodiscard]] QList<const models::alerts::WebhookSender*> senders();

private:
    struct Watched {
        std::unique_ptr<Reporter> reporter;
        QString notice; ///< What was last said about it on standard error.
    };

    models::Result<bool> needsVault();
    void reread();
    void follow(models::session::ClusterSession* session);
    void tellState(const QString& key);
    [[nodiscard]] QString noticeOf(const models::session::ClusterSession& session);
    void stopWith(const models::Error& error);

    const QString m_onlyKey;
    const bool m_adjustsRules;
    const Settings& m_settings;
    MetricsServer* m_metrics;
    models::workbench::Services m_services;
    std::map<QString, Watched> m_watched;
    std::optional<models::Error> m_failure;
};

} // namespace app::watch
