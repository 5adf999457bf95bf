#pragma once
// Sets, tests or removes a cluster's webhook. A saved URL or header value is never shown again.

#include "models/alerts/saved_webhook.h"
#include "ui/changes/change_flow.h"
#include "ui/widgets/dialog.h"

class QComboBox;
class QLineEdit;
class QPlainTextEdit;

namespace ui::alerts {

/// What the Alerts page and this dialog need from the program.
struct AlertTools {
    const models::alerts::Monitor* monitor = nullptr;
    models::changes::ChangeService* changes = nullptr;
    models::alerts::SavedWebhook* webhook = nullptr;
    models::secrets::SecretService* secrets = nullptr;
    /// Asks for the master password, and calls `opened` once the vault is open.
    std::function<void(QWidget* near, const std::function<void()>& opened)> openVault;
};

class WebhookDialog : public widgets::Dialog {
    Q_OBJECT
public:
    WebhookDialog(AlertTools tools, changes::ChangeFlow& flow, QWidget* near);

private:
    void makeForm();
    [[nodiscard]] QString wantedUrl() const;
    [[nodiscard]] models::Result<QStringList> wantedHeaders() const;
    [[nodiscard]] models::Result<models::alerts::Webhook> wanted() const;
    void check();
    void sendTest();
    void save();
    void say(const QString& text, theme::Ink ink);

    AlertTools m_tools;
    changes::ChangeFlow& m_flow;
    models::alerts::Webhook m_saved;
    std::unique_ptr<models::alerts::WebhookSender> m_tester;
    QLineEdit* m_url = nullptr;
    QComboBox* m_format = nullptr;
    QPlainTextEdit* m_headers = nullptr;
    QLineEdit* m_heartbeat = nullptr;
    QComboBox* m_storage = nullptr;
    widgets::PlainLabel* m_note = nullptr;
    QAction* m_test;
    QAction* m_save;
};

} // namespace ui::alerts
