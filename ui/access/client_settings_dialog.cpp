#include "ui/access/client_settings_dialog.h"

#include "models/access/client_settings.h"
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

void openClientSettings(const models::client::ClientConfig& connection, const models::client::ScramUser& user,
                        shell::PageContext& context, QWidget* near) {
    using models::access::ClientLibrary;
    auto* dialog =
        new widgets::Dialog(ClientSettingsText::tr("Client settings for %1").arg(models::access::shown(user.name)),
                            ClientSettingsText::tr("Samsa does not store the user's password. Put it in place of %1.")
                                .arg(models::access::kPasswordPlaceholder),
                            near);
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
    const auto choose = [text, connection, user](int index) {
        text->setPlainText(models::access::clientSettings(
            connection, user, index == 0 ? ClientLibrary::Java : ClientLibrary::Librdkafka));
    };
    QObject::connect(library, &widgets::SegmentedChoice::chosen, text, choose);
    choose(0);
    if (!models::access::usesSasl(connection)) {
        auto* warning = new widgets::PlainLabel(
            ClientSettingsText::tr(
                "This connection does not use SASL. Replace the servers with those of a SASL listener."),
            dialog, theme::Face::Small, theme::Ink::Warn);
        warning->setWordWrap(true);
        dialog->body()->addWidget(warning);
    }
    dialog->addChoice(ClientSettingsText::tr("Close"), theme::ButtonKind::Quiet, [dialog] { dialog->dismiss(); });
    dialog->addChoice(ClientSettingsText::tr("Copy"), theme::ButtonKind::Primary, [dialog, text, &context] {
        context.copy(text->toPlainText(), ClientSettingsText::tr("the client settings"));
        dialog->dismiss();
    });
    dialog->setPanelSize({680, 420});
    dialog->open();
}

} // namespace ui::access
