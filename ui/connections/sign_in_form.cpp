#include "ui/connections/sign_in_form.h"

#include "ui/connections/field_rows.h"
#include "ui/connections/form_parts.h"
#include "ui/connections/pending_call.h"
#include "ui/widgets/button.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"

#include <QCheckBox>
#include <QFormLayout>

namespace ui::connections {

using models::discovery::Values;
using models::secrets::SecretStorage;

namespace {

/// A remembered sign-in has the ID of its method under this name.
constexpr QLatin1String kMethodEntry("method");

} // namespace

SignInForm::SignInForm(models::discovery::Provider provider, models::secrets::SecretService* secrets, QWidget* parent,
                       const std::optional<Values>& renewed)
    : QWidget(parent)
    , m_description(models::discovery::providerForm(provider))
    , m_secrets(secrets) {
    if (secrets->hasKeychain())
        m_storage = SecretStorage::Keychain;
    else if (secrets->vault() == models::secrets::VaultState::Open)
        m_storage = SecretStorage::Vault;

    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(10);
    auto* hint = new widgets::PlainLabel(m_description.hint, this, theme::Face::Text, theme::Ink::Secondary);
    hint->setWordWrap(true);
    column->addWidget(hint);
    auto* form = widgets::formLayout();
    column->addLayout(form);
    m_method = makeCombo(this, tr("Sign in with"));
    for (const auto& method : m_description.methods)
        m_method->addItem(method.title, method.id);
    form->addRow(tr("Sign in with"), m_method);
    form->setRowVisible(m_method, m_method->count() > 1);
    m_rows = new FieldRows(form, this);

    m_remember = new QCheckBox(m_storage == SecretStorage::Vault ? tr("Remember this sign-in in the vault")
                                                                 : tr("Remember this sign-in in the keychain"),
                               this);
    m_remember->setVisible(m_storage.has_value());
    m_forget = makeSmallButton(this, tr("Forget sign-in"), theme::ButtonKind::Normal, [this] { forget(); });
    m_forget->hide();
    auto* memory = new QHBoxLayout;
    memory->addWidget(m_remember);
    memory->addStretch(1);
    memory->addWidget(m_forget);
    column->addLayout(memory);
    m_origin = makeNote(this, theme::Ink::Secondary);
    m_problem = makeNote(this, theme::Ink::Bad);
    column->addWidget(m_origin);
    column->addWidget(m_problem);
    column->addStretch(1);

    if (renewed)
        startWith(*renewed, 0);
    else
        startFromEnvironment();
    connect(m_method, &QComboBox::currentIndexChanged, this, [this] {
        for (const auto& field : m_description.methods.at(m_shownMethod).fields)
            m_values.remove(field.setting);
        m_values.insert(m_rows->values());
        m_isEdited = true;
        showMethod();
    });
    connect(m_rows, &FieldRows::edited, this, [this] {
        m_isEdited = true;
        showProblem({});
    });
    if (m_storage)
        secrets->fetch(*m_storage, ownerOf(provider), this,
                       [this, fills = !renewed](const auto& remembered) { takeRemembered(remembered, fills); });
}

QString SignInForm::ownerOf(models::discovery::Provider provider) {
    return QLatin1String("sign-in-") + models::providers::providerId(provider);
}

void SignInForm::showMethod() {
    m_shownMethod = m_method->currentIndex();
    m_rows->setFields(m_description.methods.at(m_shownMethod).fields, m_values);
    showProblem({});
    emit rowsChanged();
}

void SignInForm::startWith(const Values& values, int method) {
    const QSignalBlocker blocker(m_method);
    m_method->setCurrentIndex(method);
    m_values = values;
    showMethod();
}

/// It chooses the first method for which the environment has a secret.
void SignInForm::startFromEnvironment() {
    Values all;
    int chosen = -1;
    for (int i = 0; i < m_description.methods.size(); ++i) {
        const auto& fields = m_description.methods.at(i).fields;
        const auto values = models::discovery::valuesFromEnvironment(fields);
        all.insert(values);
        const auto hasSecret = [&values](const auto& field) { return field.secret && values.contains(field.setting); };
        if (chosen < 0 && std::ranges::any_of(fields, hasSecret))
            chosen = i;
    }
    startWith(all, std::max(chosen, 0));
    showNote(m_origin, all.isEmpty() ? QString() : tr("Samsa filled in values from your environment variables."));
}

void SignInForm::takeRemembered(const models::Result<Values>& remembered, bool fills) {
    if (!remembered) {
        showNote(m_origin, tr("Could not look for a remembered sign-in. %1").arg(sentenceOf(remembered.error())));
        return;
    }
    if (remembered->isEmpty())
        return;
    m_remember->setChecked(true);
    m_forget->show();
    if (!fills || m_isEdited)
        return;
    startWith(*remembered, std::max(0, m_method->findData(remembered->value(kMethodEntry))));
    showNote(m_origin, tr("This is the sign-in that Samsa remembers."));
}

void SignInForm::forget() {
    m_secrets->keep(*m_storage, ownerOf(m_description.provider), {}, this, [this](const models::Result<void>& removed) {
        if (!removed) {
            showProblem(tr("Could not forget the sign-in. %1").arg(sentenceOf(removed.error())));
            return;
        }
        m_remember->setChecked(false);
        m_remember->setFocus();
        m_forget->hide();
        startWith({}, m_method->currentIndex());
        showNote(m_origin, tr("Samsa has forgotten the sign-in. Saved connections keep their own."));
    });
}

std::optional<models::client::ClientConfig> SignInForm::signIn() {
    const auto& method = m_description.methods.at(m_shownMethod);
    const auto made = models::discovery::signInOf(m_description.provider, method, m_rows->values());
    if (!made) {
        m_rows->markInvalid(made.error().what);
        showProblem(sentenceOf(made.error()));
        return std::nullopt;
    }
    m_submitted = m_rows->values();
    m_submitted.insert(kMethodEntry, method.id);
    showProblem({});
    return *made;
}

void SignInForm::showProblem(const QString& text) {
    showNote(m_problem, text);
}

void SignInForm::accept() {
    const bool remembers = m_remember->isChecked();
    if (!m_storage || (!remembers && m_forget->isHidden()))
        return;
    m_secrets->keep(*m_storage, ownerOf(m_description.provider), remembers ? m_submitted : Values(), this,
                    [this, remembers](const models::Result<void>& kept) {
                        if (kept)
                            m_forget->setVisible(remembers);
                        else
                            emit notRemembered((remembers ? tr("Could not remember the sign-in. %1")
                                                          : tr("Could not forget the sign-in. %1"))
                                                   .arg(sentenceOf(kept.error())));
                    });
}

models::Result<std::shared_ptr<models::discovery::Finder>> openFinder(const models::client::ClientConfig& signIn,
                                                                      StopSignal& stop) {
    auto finder = models::discovery::Finder::open(signIn);
    if (finder)
        stop.onStop([weak = std::weak_ptr(*finder)] {
            if (const auto running = weak.lock())
                running->cancel();
        });
    return finder;
}

} // namespace ui::connections
