#include "ui/connections/new_key_dialog.h"

#include "ui/connections/form_parts.h"
#include "ui/connections/vault_dialog.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"

#include <QFormLayout>

namespace ui::connections {

NewKeyDialog::NewKeyDialog(const models::discovery::FoundConnection& found, models::secrets::SecretService* secrets,
                           QWidget* parent)
    : Dialog(tr("Add a connection with a new API key"),
             tr("The provider shows a key's secret only once, so Samsa saves it with the connection."), parent)
    , m_found(found)
    , m_secrets(secrets) {
    auto* form = widgets::formLayout();
    m_name = new QLineEdit(found.profile.name, this);
    m_name->setAccessibleName(tr("Name"));
    m_access = makeAccessCombo(this);
    m_storage = makeStorageCombo(this, secretChoicesOf(secrets), false);
    for (QWidget* field : std::initializer_list<QWidget*>{m_name, m_access, m_storage})
        form->addRow(field->accessibleName(), field);
    body()->addLayout(form);
    auto* warnings = makeNote(this, theme::Ink::Warn);
    body()->addWidget(warnings);
    showNote(warnings, found.warnings.join(u'\n'));
    m_problem = makeNote(this, theme::Ink::Bad);
    body()->addWidget(m_problem);
    if (m_storage->count() == 0)
        showNote(m_problem, tr("There is no keychain, and the vault cannot be read, so the key could not be saved."));

    addChoice(tr("Cancel"), theme::ButtonKind::Quiet, [this] { dismiss(); });
    auto* review = addChoice(tr("Review…"), theme::ButtonKind::Primary, [this] { submit(); });
    const auto check = [this, review] {
        review->setEnabled(m_storage->count() > 0 && !m_name->text().trimmed().isEmpty());
    };
    connect(m_name, &QLineEdit::textChanged, this, check);
    check();
}

void NewKeyDialog::showProblem(const models::Error& error) {
    showNote(m_problem, sentenceOf(error));
}

void NewKeyDialog::submit() {
    using models::connections::Access;
    auto& profile = m_found.profile;
    profile.name = m_name->text().trimmed();
    profile.production = m_access->currentIndex() == static_cast<int>(Access::Production);
    profile.readOnly = m_access->currentIndex() == static_cast<int>(Access::ReadOnly);
    profile.place = static_cast<models::secrets::SecretStorage>(m_storage->currentData().toInt());
    if (profile.place != models::secrets::SecretStorage::Vault ||
        m_secrets->vault() == models::secrets::VaultState::Open) {
        emit requested(m_found);
        return;
    }
    auto* dialog = new VaultDialog(m_secrets, tr("Needed for the API key of %1.").arg(profile.name), this);
    connect(dialog, &VaultDialog::opened, this, [this] { emit requested(m_found); });
    dialog->open();
}

} // namespace ui::connections
