// Moves values between the widgets of a connection's form and ConnectionForm.

#include "ui/connections/connection_fields.h"

#include "ui/connections/pem_field.h"
#include "ui/connections/provider_row.h"
#include "ui/connections/service_fields.h"

#include <QCheckBox>
#include <QComboBox>
#include <QPlainTextEdit>

namespace ui::connections {

using namespace models::connections;

void ConnectionFields::fill(const ConnectionForm& form) {
    m_filling = true;
    const std::pair<const char*, const QString&> texts[] = {{"servers", form.servers},
                                                            {"ssh", form.ssh},
                                                            {"kubeContext", form.kubeContext},
                                                            {"kubeNamespace", form.kubeNamespace},
                                                            {"kubeCluster", form.kubeCluster},
                                                            {"googleKeyFile", form.googleKeyFile},
                                                            {"proxy", form.proxy},
                                                            {"proxyUser", form.proxyUser},
                                                            {"proxyPassword", form.proxyPassword},
                                                            {"user", form.user},
                                                            {"password", form.password},
                                                            {"tokenUrl", form.tokenUrl},
                                                            {"clientId", form.clientId},
                                                            {"clientSecret", form.clientSecret},
                                                            {"scope", form.scope},
                                                            {"extensions", form.extensions},
                                                            {"awsRegion", form.awsRegion},
                                                            {"awsProfile", form.awsProfile},
                                                            {"awsKeyId", form.awsKeyId},
                                                            {"awsSecret", form.awsSecret},
                                                            {"awsSession", form.awsSession},
                                                            {"kerberosService", form.kerberosService},
                                                            {"kerberosPrincipal", form.kerberosPrincipal},
                                                            {"kerberosKeytab", form.kerberosKeytab},
                                                            {"keyPassword", form.keyPassword}};
    for (const auto& [field, text] : texts)
        m_lines[QLatin1String(field)]->setText(text);
    m_pems[QStringLiteral("authority")]->setPem(form.authority);
    m_pems[QStringLiteral("certificate")]->setPem(form.certificate);
    m_pems[QStringLiteral("key")]->setPem(form.key);
    m_routeKind->setCurrentIndex(static_cast<int>(form.way));
    m_protocol->setCurrentIndex(static_cast<int>(form.protocol));
    m_mechanism->setCurrentIndex(static_cast<int>(form.mechanism));
    m_hostName->setChecked(form.checkHostName);
    m_services->fill(form);
    m_further->setPlainText(form.further);
    m_furtherSecrets = form.furtherSecrets;
    m_kubeSettings = form.kubeSettings;
    m_provider->setSettings(form.provider);
    m_filling = false;
    refresh();
}

ConnectionForm ConnectionFields::read() const {
    const auto text = [this](const char* field) { return m_lines[QLatin1String(field)]->text(); };
    ConnectionForm form;
    form.servers = text("servers").trimmed();
    form.way = static_cast<RouteKind>(std::max(0, m_routeKind->currentIndex()));
    form.ssh = text("ssh");
    form.kubeContext = text("kubeContext");
    form.kubeNamespace = text("kubeNamespace");
    form.kubeCluster = text("kubeCluster");
    form.kubeSettings = m_kubeSettings;
    form.provider = m_provider->settings();
    form.googleKeyFile = text("googleKeyFile");
    form.proxy = text("proxy");
    form.proxyUser = text("proxyUser");
    form.proxyPassword = text("proxyPassword");
    form.protocol = static_cast<Protocol>(std::max(0, m_protocol->currentIndex()));
    form.mechanism = mechanism();
    form.user = text("user");
    form.password = text("password");
    form.tokenUrl = text("tokenUrl");
    form.clientId = text("clientId");
    form.clientSecret = text("clientSecret");
    form.scope = text("scope");
    form.extensions = text("extensions");
    form.awsRegion = text("awsRegion");
    form.awsProfile = text("awsProfile");
    form.awsKeyId = text("awsKeyId");
    form.awsSecret = text("awsSecret");
    form.awsSession = text("awsSession");
    form.kerberosService = text("kerberosService");
    form.kerberosPrincipal = text("kerberosPrincipal");
    form.kerberosKeytab = text("kerberosKeytab");
    form.authority = m_pems[QStringLiteral("authority")]->pem();
    form.certificate = m_pems[QStringLiteral("certificate")]->pem();
    form.key = m_pems[QStringLiteral("key")]->pem();
    form.keyPassword = text("keyPassword");
    form.checkHostName = m_hostName->isChecked();
    form.readablePassword = m_readable->isChecked();
    form.anyCertificate = m_anyCertificate->isChecked();
    m_services->readInto(form);
    form.further = m_further->toPlainText();
    form.furtherSecrets = m_furtherSecrets;
    return form;
}

} // namespace ui::connections
