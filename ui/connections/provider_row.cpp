#include "ui/connections/provider_row.h"

#include "ui/connections/form_parts.h"
#include "ui/connections/pending_call.h"
#include "ui/connections/sign_in_form.h"
#include "ui/widgets/button.h"
#include "ui/widgets/dialog.h"
#include "ui/widgets/label.h"

#include <QBoxLayout>

namespace ui::connections {

using models::discovery::Provider;
using models::discovery::Values;
namespace setting = models::providers::setting;

namespace {

/// Fails unless the provider accepts the sign-in and shows the connection's cluster to it.
models::Result<void> checkSignIn(const models::client::ClientConfig& signIn, const Values& settings, StopSignal& stop) {
    const auto finder = TRY(openFinder(signIn, stop));
    const auto list = TRY(finder->clusters());
    if (std::ranges::any_of(list.clusters, [&settings](const auto& cluster) {
            return cluster.id == settings.value(setting::kCluster) &&
                   (cluster.project == settings.value(setting::kProject) || !settings.contains(setting::kProject));
        }))
        return {};
    return models::fail(
        models::ErrorCode::NotFound, {},
        ProviderRow::tr("This sign-in works, but it cannot see the cluster %1. Use one of the account that has it. %2")
            .arg(settings.value(setting::kCluster), list.gaps.value(0)));
}

/// Takes out the login of every method, so that no part of an old one remains.
Values withoutLogin(Values settings, Provider provider) {
    for (const auto& method : models::discovery::providerForm(provider).methods)
        for (const auto& field : method.fields)
            settings.remove(field.setting);
    return settings;
}

} // namespace

ProviderRow::ProviderRow(models::secrets::SecretService* secrets, QWidget* parent)
    : QWidget(parent)
    , m_secrets(secrets) {
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 6, 0, 0);
    column->setSpacing(6);
    m_text = (new widgets::PlainLabel({}, this))->shrinkable();
    m_text->setElide(Qt::ElideMiddle);
    column->addWidget(m_text);
    auto* buttons = new QHBoxLayout;
    m_signIn = makeSmallButton(this, tr("Sign in again…"), theme::ButtonKind::Normal, [this] { signInAgain(); });
    auto* detach = makeSmallButton(this, tr("Detach"), theme::ButtonKind::Quiet, [this] {
        focusNextChild();
        setSettings({});
        emit replaced();
    });
    detach->action()->setToolTip(tr("Forget the provider and its sign-in, and use only Kafka's protocol"));
    buttons->addWidget(m_signIn);
    buttons->addWidget(detach);
    buttons->addStretch(1);
    column->addLayout(buttons);
}

std::optional<Provider> ProviderRow::provider() const {
    return models::providers::providerWithId(m_settings.value(setting::kName));
}

bool ProviderRow::usesApi() const {
    return provider() == Provider::Heroku || provider() == Provider::Aiven || provider() == Provider::Ovh;
}

QString ProviderRow::text() const {
    const QString name = provider() ? models::providers::providerName(*provider()) : m_settings.value(setting::kName);
    QStringList parts{m_settings.value(setting::kProject), m_settings.value(setting::kCluster)};
    parts.removeAll(QString());
    return parts.isEmpty() ? name : QStringLiteral("%1: %2").arg(name, parts.join(QLatin1String(", ")));
}

void ProviderRow::setSettings(const Values& settings) {
    m_settings = settings;
    m_text->setText(text());
    m_signIn->setVisible(usesApi() && m_secrets != nullptr);
}

void ProviderRow::signInAgain() {
    const Provider own = *provider();
    Values visible = m_settings;
    visible.removeIf([](const auto& each) { return models::client::ClientConfig::isSecretName(each.key()); });
    auto* dialog = new widgets::Dialog(tr("Sign in to %1").arg(models::providers::providerName(own)), {}, this);
    auto* form = new SignInForm(own, m_secrets, dialog, visible);
    dialog->body()->addWidget(form);
    auto* call = new PendingCall;
    call->setParent(dialog);
    dialog->addChoice(tr("Cancel"), theme::ButtonKind::Quiet, [dialog] { dialog->dismiss(); });
    auto* submit = dialog->addChoice(tr("Sign in"), theme::ButtonKind::Primary, [] {});
    connect(submit, &QAction::triggered, this, [this, own, dialog, form, call, submit] {
        const auto signIn = form->signIn();
        if (!signIn)
            return;
        submit->setEnabled(false);
        dialog->setFooterText(tr("Signing in…"));
        call->start([signIn, settings = m_settings](StopSignal& stop) { return checkSignIn(*signIn, settings, stop); },
                    [this, own, dialog, form, submit, signIn](const models::Result<void>& checked) {
                        submit->setEnabled(true);
                        dialog->setFooterText({});
                        if (!checked) {
                            form->showProblem(sentenceOf(checked.error()));
                            return;
                        }
                        form->accept();
                        auto settings = withoutLogin(m_settings, own);
                        settings.insert(signIn->properties);
                        settings.insert(signIn->secrets);
                        setSettings(settings);
                        dialog->dismiss();
                        emit replaced();
                    });
    });
    connect(form, &SignInForm::rowsChanged, dialog, [dialog] { orderFocusByLayout(dialog->body()); });
    connect(dialog, &widgets::Dialog::closed, call, &PendingCall::cancel);
    connect(this, &QObject::destroyed, call, &PendingCall::cancel);
    connect(this, &QObject::destroyed, dialog, &QObject::deleteLater);
    dialog->open();
}

} // namespace ui::connections
