#include "ui/connections/connection_dialog.h"

#include "models/connections/connection_text.h"
#include "ui/connections/connection_fields.h"
#include "ui/connections/paste_box.h"
#include "ui/connections/test_panel.h"
#include "ui/connections/vault_dialog.h"
#include "ui/theme/style.h"
#include "ui/widgets/card.h"
#include "ui/widgets/label.h"

#include <QApplication>
#include <QClipboard>
#include <QVBoxLayout>

namespace ui::connections {

using namespace models::connections;
using models::secrets::SecretService;
using models::secrets::VaultState;

namespace {

constexpr QSize kPanel(940, 720);
constexpr int kTwoColumns = 860; ///< below, the test stands under the form

} // namespace

ConnectionDialog::ConnectionDialog(const ConnectionProfile& profile, SecretService* secrets, QWidget* near)
    : Dialog(profile.id.isEmpty() ? tr("Add a connection") : tr("Connection %1").arg(profile.name), QString(), near)
    , m_profile(profile)
    , m_secrets(secrets) {
    setBodyMargins(false);
    body()->setSpacing(0);
    if (profile.id.isEmpty())
        makePasteBox();
    m_columns = new QBoxLayout(QBoxLayout::LeftToRight);
    m_columns->setSpacing(0);
    m_fields = new ConnectionFields(profile, secrets, this);
    m_between = makeDivider(this);
    m_test = new TestPanel(this);
    m_columns->addWidget(m_fields, 5);
    m_columns->addWidget(m_between);
    m_columns->addWidget(m_test, 4);
    body()->addLayout(m_columns, 1);
    setPanelSize(kPanel);
    if (profile.id.isEmpty()) {
        m_find = addChoice(tr("Find clusters…"), theme::ButtonKind::Quiet, [this] { emit findWanted(); });
    } else {
        addChoice(tr("Paste"), theme::ButtonKind::Quiet, [this] {
            m_fields->paste(QApplication::clipboard()->text());
        })->setToolTip(tr("Fill in the form from the clipboard"));
        addChoice(tr("Remove…"), theme::ButtonKind::Quiet, [this] {
            dismiss();
            emit removed(m_profile.id);
        });
    }
    if (secrets != nullptr && profile.place == SecretStorage::Vault && !profile.missingSecrets().isEmpty())
        m_unlock = addChoice(tr("Unlock the vault…"), theme::ButtonKind::Normal, [this] { withSecrets(true, [this] { refresh(); }); });
    addChoice(tr("Cancel"), theme::ButtonKind::Quiet, [this] { dismiss(); });
    m_save = addChoice(tr("Save"), theme::ButtonKind::Normal, [this] { save(false); });
    m_connect = addChoice(tr("Connect"), theme::ButtonKind::Primary, [this] { save(true); });
    connect(m_fields, &ConnectionFields::changed, this, &ConnectionDialog::refresh);
    connect(m_test, &TestPanel::tlsWanted, this, [this] {
        m_fields->turnOnTls();
        m_test->start();
    });
    arrange();
    refresh();
    // What is kept and can be had without asking anybody is fetched at once.
    if (m_secrets != nullptr && !m_profile.missingSecrets().isEmpty() && m_profile.place == SecretStorage::Vault &&
        m_secrets->vault() == VaultState::Open)
        fetch([this] { refresh(); });
    else if (m_secrets != nullptr && !m_profile.missingSecrets().isEmpty() &&
             m_profile.place == SecretStorage::Keychain)
        fetch([this] { refresh(); });
}

void ConnectionDialog::makePasteBox() {
    auto* row = new QWidget(this);
    auto* margins = new QVBoxLayout(row);
    margins->setContentsMargins(22, 14, 22, 0);
    m_box = new PasteBox(row);
    m_box->setFixedHeight(theme::scaled(this, 56));
    margins->addWidget(m_box);
    body()->addWidget(row);
    connect(m_box, &PasteBox::pasted, this, &ConnectionDialog::takePasted);
    connect(m_box, &PasteBox::failed, this, &Dialog::setFooterText);
    connect(m_box, &PasteBox::typed, this, [this] {
        if (parsePasted(m_box->toPlainText()))
            m_fields->paste(m_box->toPlainText());
    });
}

void ConnectionDialog::takePasted() {
    if (!m_fields->paste(m_box->toPlainText()))
        return;
    m_box->clear(); // The text may contain a password, which the form hides.
    m_box->setPlaceholderText(tr("Samsa has filled in the form. Paste again to replace it."));
}

void ConnectionDialog::presentPasted(const QString& text, bool production) {
    if (production)
        m_fields->markAsProduction();
    if (text.trimmed().isEmpty())
        return;
    m_box->setPlainText(text);
    takePasted();
    m_test->start();
}

void ConnectionDialog::presentFound(const QStringList& warnings) {
    setText(tr("Check the name and the access, and then connect."));
    m_box->parentWidget()->hide();
    m_find->setVisible(false);
    m_fields->showChoicesFirst();
    if (!warnings.isEmpty()) {
        auto* note = makeNote(this, theme::Ink::Warn);
        auto* margins = new QVBoxLayout;
        margins->addWidget(note);
        body()->insertLayout(0, margins);
        body()->insertWidget(1, widgets::hairline(this));
        margins->setContentsMargins(22, 10, 22, 10);
        showNote(note, warnings.join(u'\n'));
    }
}

void ConnectionDialog::refresh() {
    const auto profile = m_fields->profile();
    const auto missing = profile.missingSecrets();
    m_save->setEnabled(m_fields->usable());
    m_connect->setEnabled(m_fields->usable());
    QString why;
    if (!m_fields->usable())
        why = tr("Complete the form first");
    else if (!missing.isEmpty())
        why = tr("Enter the password, or unlock the vault or keychain");
    const bool login = profile.config.properties.value(QStringLiteral("security.protocol")).startsWith(QLatin1String("SASL"));
    m_test->setSubject(profile.config, login ? nameOf(m_fields->mechanism()) : QString(), why);
    if (m_unlock != nullptr)
        m_unlock->setVisible(!missing.isEmpty());
    // What is wrong stands where the buttons are that cannot be pressed for it: the form may be scrolled.
    QString foot = m_fields->problem();
    if (foot.isEmpty() && !profile.secretNames.isEmpty()) {
        switch (profile.place) {
        case SecretStorage::Keychain:
            foot = tr("Passwords are saved in the keychain.");
            break;
        case SecretStorage::Vault:
            foot = tr("Passwords are saved in the vault.");
            break;
        case SecretStorage::Session:
            foot = tr("Passwords are forgotten when Samsa closes.");
            break;
        }
    }
    setFooterText(foot);
}

void ConnectionDialog::withSecrets(bool vaultNeeded, std::function<void()> then) {
    if (m_secrets == nullptr) {
        then();
        return;
    }
    if (vaultNeeded && m_secrets->vault() != VaultState::Open) {
        const QString name = m_fields->profile().name;
        auto* dialog = new VaultDialog(m_secrets,
                                       name.isEmpty() ? tr("Needed for this connection's passwords.")
                                                      : tr("Needed for the passwords for %1.").arg(name),
                                       this);
        connect(dialog, &VaultDialog::opened, this, [this, then = std::move(then)] { fetch(then); });
        dialog->open();
        return;
    }
    fetch(std::move(then));
}

void ConnectionDialog::fetch(std::function<void()> then) {
    if (m_profile.missingSecrets().isEmpty() || m_profile.id.isEmpty()) {
        then();
        return;
    }
    m_secrets->fetch(m_profile.place, m_profile.id, this, [this, then = std::move(then)](const models::Result<SecretService::Named>& secrets) {
        if (secrets) {
            for (auto it = secrets->begin(); it != secrets->end(); ++it)
                if (m_profile.secretNames.contains(it.key()))
                    m_profile.config.secrets.insert(it.key(), it.value());
            m_fields->giveSecrets(m_profile.config.secrets);
        }
        then();
    });
}

void ConnectionDialog::save(bool connect) {
    const auto wanted = m_fields->profile();
    const bool any = !wanted.secretNames.isEmpty();
    const bool vault = (any && wanted.place == SecretStorage::Vault) ||
                       (!wanted.missingSecrets().isEmpty() && m_profile.place == SecretStorage::Vault);
    // An old place that is another one has to give its secrets first; one that stays may keep what was not typed anew.
    withSecrets(vault, [this, connect] {
        if (!m_fields->usable())
            return;
        auto profile = m_fields->profile();
        // With the ID, its lock holds under other addresses even before it is first connected.
        if (!m_test->clusterId().isEmpty())
            profile.clusterId = m_test->clusterId();
        emit saved(profile, connect);
    });
}

void ConnectionDialog::arrange() {
    const bool side = width() - 32 >= theme::scaled(this, kTwoColumns);
    m_columns->setDirection(side ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    m_between->setMaximumSize(side ? QSize(1, QWIDGETSIZE_MAX) : QSize(QWIDGETSIZE_MAX, 1));
}

void ConnectionDialog::resizeEvent(QResizeEvent* event) {
    Dialog::resizeEvent(event);
    arrange();
}

} // namespace ui::connections
