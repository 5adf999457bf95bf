// The route of a connection's form: a SOCKS5 proxy, SSH or Kubernetes.

#include "models/client/route_settings.h"
#include "models/connections/form_checker.h"
#include "models/network/kubectl.h"

#include <QUrl>

namespace models::connections {
namespace {

/// "me@bastion" -> "ssh://me@bastion"; what was copied with the command or as an address is understood, too.
QString sshAddress(QString typed) {
    typed = typed.trimmed();
    for (const auto& before : {QStringLiteral("ssh://"), QStringLiteral("ssh ")})
        if (typed.startsWith(before))
            typed = typed.mid(before.size()).trimmed();
    const auto at = typed.lastIndexOf(u'@');
    const QString user = at < 0 ? QString() : QString::fromLatin1(QUrl::toPercentEncoding(typed.left(at))) + u'@';
    return QStringLiteral("ssh://") + user + typed.mid(at + 1);
}

QString proxyAddress(const ConnectionForm& form) {
    QString place = form.proxy.trimmed();
    if (place.contains(QLatin1String("://")))
        return place;
    const QString user = form.proxyUser.trimmed();
    return QStringLiteral("socks5://") +
           (user.isEmpty() ? QString() : QString::fromLatin1(QUrl::toPercentEncoding(user)) + u'@') + place;
}

// models/kubernetes/settings.h has these names, but that folder depends on this one.
constexpr const char* kKubeContext = "kubernetes.context";
constexpr const char* kKubeNamespace = "kubernetes.namespace";
constexpr const char* kKubeCluster = "kubernetes.cluster";

void applyKubernetesRoute(const ConnectionForm& form, FormChecker& check) {
    const QString context = form.kubeContext.trimmed();
    const QString nameSpace = form.kubeNamespace.trimmed();
    const QString cluster = form.kubeCluster.trimmed();
    const auto route = network::Route::toKubernetes(context, nameSpace, cluster);
    if (context.isEmpty())
        check.problem(QStringLiteral("kubeContext"), Text::tr("Enter a context of kubectl"));
    else if (!network::isKubernetesName(nameSpace))
        check.problem(QStringLiteral("kubeNamespace"),
                      Text::tr("Enter the namespace of the brokers, in lower-case letters, digits and \"-\""));
    else if (!route)
        check.problem(cluster.isEmpty() || network::isKubernetesName(cluster) ? QStringLiteral("kubeContext")
                                                                              : QStringLiteral("kubeCluster"),
                      route.error().why);
    // An unfinished route is kept too, so that the form never turns it into a direct connection.
    check.set(client::kRouteSetting.data(),
              route ? route->text() : QStringLiteral("kubernetes://%1/%2").arg(context, nameSpace));
    for (const auto& [name, value] :
         {std::pair(kKubeContext, context), {kKubeNamespace, nameSpace}, {kKubeCluster, cluster}})
        if (form.kubeSettings.contains(QLatin1String(name)))
            check.set(name, value);
}

void extractKubernetesRoute(const QString& address, client::ClientConfig& rest, ConnectionForm& form) {
    const auto route = network::Route::parse(address);
    const QString typed = address.section(QLatin1String("://"), 1);
    form.way = RouteKind::Kubernetes;
    form.kubeContext = route ? route->context : typed.contains(u'/') ? typed.section(u'/', 0, -2) : typed;
    form.kubeNamespace = route ? route->nameSpace : typed.contains(u'/') ? typed.section(u'/', -1) : QString();
    form.kubeCluster = route ? route->strimziCluster : QString();
    for (const auto& [name, value] : {std::pair(kKubeContext, form.kubeContext),
                                      {kKubeNamespace, form.kubeNamespace},
                                      {kKubeCluster, form.kubeCluster}})
        if (const QString key = QLatin1String(name); !value.isEmpty() && rest.properties.value(key) == value)
            form.kubeSettings.insert(key, rest.properties.take(key));
}

} // namespace

void applyRoute(const ConnectionForm& form, FormChecker& check) {
    for (const auto& [name, value] : form.kubeSettings.asKeyValueRange())
        check.set(name.toLatin1().constData(), value);
    if (form.way == RouteKind::Direct)
        return;
    if (form.way == RouteKind::Kubernetes) {
        applyKubernetesRoute(form, check);
        return;
    }
    const bool ssh = form.way == RouteKind::Ssh;
    const QString field = ssh ? QStringLiteral("ssh") : QStringLiteral("proxy");
    const QString typed = ssh ? form.ssh : form.proxy, address = ssh ? sshAddress(typed) : proxyAddress(form);
    if (typed.trimmed().isEmpty())
        check.problem(field, ssh ? Text::tr("Enter the host as you would for ssh: user@host")
                                 : Text::tr("Enter the proxy as host:port"));
    else if (!network::Route::parse(address))
        check.problem(field, ssh ? Text::tr("Enter user@host, or a host from ~/.ssh/config")
                                 : Text::tr("Enter the SOCKS5 proxy as host:port"));
    check.set(client::kRouteSetting.data(), address);
    if (!ssh && !form.proxyUser.trimmed().isEmpty())
        check.set(client::kRoutePassword.data(), form.proxyPassword);
}

void extractRoute(client::ClientConfig& rest, ConnectionForm& form) {
    const QString address = rest.properties.take(client::kRouteSetting);
    const QString password = rest.secrets.take(client::kRoutePassword);
    if (address.isEmpty())
        return;
    if (address.startsWith(QLatin1String("kubernetes://"))) {
        extractKubernetesRoute(address, rest, form);
        return;
    }
    const auto route = network::Route::parse(address);
    if (address.startsWith(QLatin1String("ssh://"))) {
        form.way = RouteKind::Ssh;
        form.ssh = address.mid(6);
        if (route)
            form.ssh =
                (route->user.isEmpty() ? QString() : route->user + u'@') + form.ssh.mid(form.ssh.lastIndexOf(u'@') + 1);
        return;
    }
    form.way = RouteKind::Proxy;
    form.proxy = route ? (route->host.contains(u':') ? QStringLiteral("[%1]:%2") : QStringLiteral("%1:%2"))
                             .arg(route->host)
                             .arg(route->port)
                       : address;
    form.proxyUser = route ? route->user : QString();
    form.proxyPassword = password;
}

} // namespace models::connections
