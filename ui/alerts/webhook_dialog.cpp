#include "ui/alerts/webhook_dialog.h"

#include "models/alerts/alert_changes.h"
#include "models/session/cluster_session.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"

#include <QFormLayout>
#include <QPlainTextEdit>
#include <QUrl>

namespace ui::alerts {

using namespace models::alerts;
using models::secrets::SecretStorage;
using models::secrets::VaultState;

namespace {

/// A saved header as the dialog shows it. A line that is left like this keeps its value.
QString maskedHeader(const QString& header) {
    return header.section(u':', 0, 0) + QStringLiteral(": ••••••");
}

} // namespace

WebhookDialog::WebhookDialog(AlertTools tools, changes::ChangeFlow& flow, QWidget* near)
    : Dialog(tr("Webhook"), tr("Samsa posts this cluster's alerts to Slack, Microsoft Teams or a service of your own."),
             near)
    , m_tools(std::move(tools))
    , m_flow(flow)
    , m_saved(m_tools.monitor->webhookSender().webhook().value_or(Webhook())) {
    makeForm();
    connect(&flow, &QObject::destroyed, this, &Dialog::dismiss);
    addChoice(tr("Cancel"), theme::ButtonKind::Quiet, [this] { dismiss(); });
    if (m_tools.webhook->entry())
        addChoice(tr("Remove"), theme::ButtonKind::Normal, [this] { m_flow.startFrom(this, SetWebhook()); });
    m_test = addChoice(tr("Send test"), theme::ButtonKind::Normal, [this] { sendTest(); });
    m_save = addChoice(tr("Save"), theme::ButtonKind::Primary, [this] { save(); });
    connect(m_url, &QLineEdit::textChanged, this, [this](const QString& url) {
        if (const auto format = formatForUrl(url.trimmed()); format != PayloadFormat::Json)
            m_format->setCurrentIndex(m_format->findData(static_cast<int>(format)));
        check();
    });
    connect(m_format, &QComboBox::currentIndexChanged, this, &WebhookDialog::check);
    connect(m_headers, &QPlainTextEdit::textChanged, this, &WebhookDialog::check);
    connect(m_heartbeat, &QLineEdit::textChanged, this, &WebhookDialog::check);
    check();
}

void WebhookDialog::makeForm() {
    m_url = new QLineEdit(this);
    m_url->setEchoMode(QLineEdit::Password);
    m_url->setPlaceholderText(m_saved.url.isEmpty() ? QStringLiteral("https://…") : tr("unchanged"));
    m_format = new QComboBox(this);
    for (const auto format : {PayloadFormat::Json, PayloadFormat::Slack, PayloadFormat::Teams})
        m_format->addItem(titleOf(format), static_cast<int>(format));
    m_headers = new QPlainTextEdit(this);
    m_headers->setPlaceholderText(QStringLiteral("Authorization: Bearer …"));
    m_headers->setTabChangesFocus(true);
    m_headers->setFixedHeight(theme::scaled(this, 64));
    widgets::setMono(m_headers);
    for (const auto& header : std::as_const(m_saved.headers))
        m_headers->appendPlainText(maskedHeader(header));
    m_heartbeat = new QLineEdit(this);
    m_heartbeat->setPlaceholderText(tr("never"));
    widgets::setMono(m_heartbeat);
    m_storage = new QComboBox(this);
    if (m_tools.secrets->hasKeychain())
        m_storage->addItem(tr("in the keychain"), static_cast<int>(SecretStorage::Keychain));
    if (const auto vault = m_tools.secrets->vault(); vault != VaultState::Broken)
        m_storage->addItem(vault == VaultState::None ? tr("in a new vault") : tr("in the vault"),
                           static_cast<int>(SecretStorage::Vault));
    m_storage->addItem(tr("until Samsa closes"), static_cast<int>(SecretStorage::Session));
    if (const auto& entry = m_tools.webhook->entry()) {
        m_heartbeat->setText(entry->heartbeatMs > 0 ? typedDuration(entry->heartbeatMs) : QString());
        m_format->setCurrentIndex(m_format->findData(static_cast<int>(entry->format)));
        m_storage->setCurrentIndex(std::max(0, m_storage->findData(static_cast<int>(entry->storage))));
    }
    auto* form = widgets::formLayout();
    const auto addRow = [form](const QString& label, QWidget* field) {
        field->setAccessibleName(label);
        form->addRow(label, field);
    };
    addRow(tr("URL"), m_url);
    addRow(tr("Format"), m_format);
    addRow(tr("Headers"), m_headers);
    addRow(tr("Heartbeat every"), m_heartbeat);
    addRow(tr("Keep the secrets"), m_storage);
    body()->addLayout(form);
    m_note = new widgets::PlainLabel({}, this, theme::Face::Small);
    body()->addWidget(m_note->lines(2)); // the buttons stay in place when the text changes
}

QString WebhookDialog::wantedUrl() const {
    return m_url->text().isEmpty() ? m_saved.url : m_url->text().trimmed();
}

models::Result<QStringList> WebhookDialog::wantedHeaders() const {
    const auto serverOf = [](const QString& url) {
        return QUrl(url).adjusted(QUrl::RemovePath | QUrl::RemoveQuery | QUrl::RemoveFragment);
    };
    QStringList saved = m_saved.headers;
    QStringList lines = m_headers->toPlainText().split(u'\n');
    for (auto& line : lines) {
        const auto header = std::ranges::find(saved, line.trimmed(), maskedHeader);
        if (header == saved.end())
            continue;
        if (serverOf(wantedUrl()) != serverOf(m_saved.url))
            return models::fail(
                models::ErrorCode::Invalid, {},
                tr("The saved headers belong to another server. Enter their values again, or remove them."));
        line = *header;
        saved.erase(header);
    }
    return parseWebhookHeaders(lines.join(u'\n'));
}

models::Result<Webhook> WebhookDialog::wanted() const {
    Webhook webhook{static_cast<PayloadFormat>(m_format->currentData().toInt()), wantedUrl()};
    TRY(checkWebhookUrl(webhook.url));
    webhook.headers = TRY(wantedHeaders());
    webhook.heartbeatMs = TRY(parseHeartbeat(m_heartbeat->text()));
    return webhook;
}

void WebhookDialog::say(const QString& text, theme::Ink ink) {
    m_note->setText(text);
    m_note->setInk(ink);
}

void WebhookDialog::check() {
    m_tester.reset(); // its result would be about other settings
    const auto valid = wanted();
    m_test->setEnabled(valid.has_value());
    m_save->setEnabled(valid.has_value());
    const auto mark = [](QWidget* field, bool isRight) {
        widgets::setFieldState(field, isRight ? widgets::FieldState::Neutral : widgets::FieldState::Invalid);
    };
    mark(m_url, m_url->text().isEmpty() || checkWebhookUrl(wantedUrl()));
    mark(m_headers, wantedHeaders().has_value());
    mark(m_heartbeat, parseHeartbeat(m_heartbeat->text()).has_value());
    if (!valid && !wantedUrl().isEmpty())
        say(valid.error().why, theme::Ink::Bad);
    else
        say(tr("Samsa treats the URL and the values of headers like passwords."), theme::Ink::Secondary);
}

void WebhookDialog::sendTest() {
    const auto webhook = wanted();
    if (!webhook)
        return;
    say(tr("Sending a test message…"), theme::Ink::Secondary);
    m_tester = std::make_unique<WebhookSender>();
    connect(m_tester.get(), &WebhookSender::attempted, this, [this](const QString&, Delivery, const QString& error) {
        if (error.isEmpty())
            say(tr("The webhook accepted the test message."), theme::Ink::Good);
        else
            say(tr("The test failed: %1. Check the URL, format and headers.").arg(error), theme::Ink::Bad);
    });
    m_tester->setRetryDelaysMs({});
    m_tester->setWebhook(*webhook);
    m_tester->send(testEvent(m_tools.monitor->clusterSession().name()));
}

void WebhookDialog::save() {
    const auto webhook = wanted();
    if (!webhook)
        return;
    const auto storage = static_cast<SecretStorage>(m_storage->currentData().toInt());
    if (storage == SecretStorage::Vault && m_tools.secrets->vault() != VaultState::Open) {
        m_tools.openVault(this, [this] { save(); });
        return;
    }
    m_tools.webhook->keepInMemory(storage == SecretStorage::Session ? *webhook : Webhook());
    m_flow.saveFrom(this, SetWebhook{*webhook, storage}, [this](const models::Error& error) {
        say(tr("Could not save the webhook: %1").arg(error.why), theme::Ink::Bad);
    });
}

} // namespace ui::alerts
