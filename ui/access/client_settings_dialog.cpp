#include "ui/access/client_settings_dialog.h"

#include "models/access/names.h"
#include "ui/widgets/dialog.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"

#include <QCoreApplication>
#include <QPlainTextEdit>
#include <QVBoxLayout>

namespace ui::access {

namespace {

struct ClientSettingsText {
    Q_DECLARE_TR_FUNCTIONS(ClientSettings)
};

} // namespace

void openClientSettings(const models::access::LoginListener& listener, const models::client::ScramUser& user,
                        shell::PageContext& context, QWidget* near, const models::access::ClientJob& job) {
    using models::access::ClientLibrary;
    const bool hasPassword = !job.password.isEmpty();
    const QString advice =
        hasPassword ? ClientSettingsText::tr("Copy them now. Samsa will not show the new password again.")
        : user.credentials.isEmpty()
            ? ClientSettingsText::tr("Add the settings with which this user logs in. Samsa does not know them.")
            : ClientSettingsText::tr("Samsa does not store the user's password. Put it in place of %1.")
                  .arg(models::access::kPasswordPlaceholder);
    auto* dialog = new widgets::Dialog(
        ClientSettingsText::tr("Client settings for %1").arg(models::access::shown(user.name)), advice, near);
    auto* library = new widgets::SegmentedChoice(
        {ClientSettingsText::tr("Java"), ClientSettingsText::tr("librdkafka, kcat")}, dialog);
    library->setAccessibleName(ClientSettingsText::tr("Client library"));
    dialog->body()->addWidget(library, 0, Qt::AlignLeading);
    auto* text = new QPlainTextEdit(dialog);
    text->setReadOnly(true);
    text->setTabChangesFocus(true);
    text->setAccessibleName(ClientSettingsText::tr("Client settings"));
    widgets::setMono(text);
    dialog->body()->addWidget(text, 1);
    const auto choose = [text, connection = listener.connection, user, job](int index) {
        text->setPlainText(models::access::clientSettings(
            connection, user, index == 0 ? ClientLibrary::Java : ClientLibrary::Librdkafka, job));
    };
    QObject::connect(library, &widgets::SegmentedChoice::chosen, text, choose);
    choose(0);
    if (!user.credentials.isEmpty() && (!listener.isKnown || listener.mechanisms.isEmpty())) {
        auto* warning = new widgets::PlainLabel(
            listener.isKnown
                ? ClientSettingsText::tr(
                      "No listener of this cluster accepts SCRAM logins, so these settings cannot work yet.")
                : ClientSettingsText::tr("If these servers do not accept SCRAM logins, use a listener that does."),
            dialog, theme::Face::Small, theme::Ink::Warn);
        warning->setWordWrap(true);
        dialog->body()->addWidget(warning);
    }
    if (listener.isKnown && !listener.mechanisms.isEmpty())
        dialog->setFooterText(ClientSettingsText::tr("These addresses belong to the listener that accepts logins."));
    dialog->addChoice(ClientSettingsText::tr("Close"), theme::ButtonKind::Quiet, [dialog] { dialog->dismiss(); });
    dialog->addChoice(ClientSettingsText::tr("Copy"), theme::ButtonKind::Primary,
                      [dialog, text, hasPassword, &context] {
                          context.copy(text->toPlainText(), ClientSettingsText::tr("the client settings"));
                          if (!hasPassword) // The password must not be gone before it has been pasted.
                              dialog->dismiss();
                      });
    dialog->setPanelSize({680, 420});
    dialog->open();
}

} // namespace ui::access
