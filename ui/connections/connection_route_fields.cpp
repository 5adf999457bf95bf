// The rows of a connection's form that say how its brokers are reached.

#include "ui/connections/connection_fields.h"

#include "models/kubernetes/discovery.h"

#include <QComboBox>
#include <QCompleter>
#include <QLineEdit>

namespace ui::connections {

void ConnectionFields::makeRouteFields() {
    m_routeKind = makeCombo(this, tr("Network"),
                            {tr("Direct"), tr("SOCKS5 proxy"), tr("SSH tunnel"), tr("Kubernetes (kubectl)")});
    m_routeKind->setToolTip(
        tr("The proxy, the SSH host or Kubernetes resolves the brokers' names and connects to all of them"));
    addRow(QStringLiteral("way"), tr("Network"), m_routeKind);
    line(QStringLiteral("ssh"), tr("SSH host"), QStringLiteral("me@bastion.example.org"))
        ->setToolTip(tr("The host as you would pass it to ssh. Your ~/.ssh/config, keys and agent are used."));
    line(QStringLiteral("proxy"), tr("Proxy"), QStringLiteral("proxy.example.org:1080"));
    line(QStringLiteral("proxyUser"), tr("Proxy user"), tr("Empty: no login"));
    secret(QStringLiteral("proxyPassword"), tr("Proxy password"));
    line(QStringLiteral("kubeContext"), tr("Context"))
        ->setToolTip(tr("A context of your kubectl. Samsa starts a port-forward to each broker that it needs."));
    line(QStringLiteral("kubeNamespace"), tr("Namespace"), QStringLiteral("kafka"));
    line(QStringLiteral("kubeCluster"), tr("Strimzi cluster"), tr("Optional"))
        ->setToolTip(tr("The name of the Kafka resource. It is needed only if two clusters advertise the same hosts."));
    connect(m_routeKind, &QComboBox::activated, this, [this](int index) {
        if (index == static_cast<int>(models::connections::RouteKind::Kubernetes))
            suggestContexts();
    });
}

/// A failure is left to the test, which says what to do about it.
void ConnectionFields::suggestContexts() {
    using Contexts = QList<models::kubernetes::KubeContext>;
    m_contextsCall.start(
        [](const StopSignal& stop) {
            return models::kubernetes::listContexts({.cancelFd = stop.descriptor()}).value_or(Contexts());
        },
        [this](const Contexts& contexts) {
            auto* context = m_lines[QStringLiteral("kubeContext")];
            auto* nameSpace = m_lines[QStringLiteral("kubeNamespace")];
            QStringList names;
            for (const auto& each : contexts) {
                names.append(each.name);
                if (!each.isCurrent || !context->text().isEmpty())
                    continue;
                context->setText(each.name);
                if (nameSpace->text().isEmpty())
                    nameSpace->setText(each.nameSpace);
            }
            delete context->completer();
            context->setCompleter(new QCompleter(names, context));
            context->completer()->setFilterMode(Qt::MatchContains);
        });
}

} // namespace ui::connections
