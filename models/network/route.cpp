#include "models/network/route.h"

#include "models/base/reason.h"
#include "models/network/kubectl.h"
#include "models/network/kubectl_process.h"
#include "models/network/kubernetes_lease.h"
#include "models/network/ssh_tunnel.h"

#include <QUrl>
#include <algorithm>

namespace models::network {
namespace {

constexpr int kSocksPort = 1080;
constexpr QLatin1String kKubernetesScheme("kubernetes://");
constexpr QLatin1String kClusterOption("?cluster=");

QString what() {
    return QStringLiteral("samsa.proxy");
}

/// What follows the scheme, cut at the last @: a password may have one itself.
struct Parts {
    QString scheme, user, password, place;
    bool hasPassword = false;
};

Parts partsOf(const QString& text) {
    Parts parts;
    const auto colon = text.indexOf(QLatin1String("://"));
    if (colon < 0)
        return parts;
    parts.scheme = text.left(colon).toLower();
    QString rest = text.mid(colon + 3);
    while (rest.endsWith(u'/'))
        rest.chop(1);
    const auto at = rest.lastIndexOf(u'@');
    parts.place = rest.mid(at + 1);
    const QString login = rest.left(std::max<qsizetype>(at, 0));
    const auto cut = login.indexOf(u':');
    parts.hasPassword = cut >= 0;
    parts.user = QUrl::fromPercentEncoding(login.left(cut < 0 ? login.size() : cut).toUtf8());
    if (cut >= 0)
        parts.password = QUrl::fromPercentEncoding(login.mid(cut + 1).toUtf8());
    return parts;
}

/// "host", "host:port", "[v6]", "[v6]:port".
bool parseHostPort(const QString& place, QString& host, int& port) {
    const bool bracket = place.startsWith(u'[');
    const auto end = bracket ? place.indexOf(u']') : place.indexOf(u':');
    if (bracket && end < 0)
        return false;
    host = bracket ? place.mid(1, end - 1) : end < 0 ? place : place.left(end);
    const QString rest = bracket ? place.mid(end + 1) : end < 0 ? QString() : place.mid(end);
    if (rest.isEmpty())
        return !host.isEmpty();
    bool number = false;
    port = rest.mid(1).toInt(&number);
    return rest.startsWith(u':') && number && port > 0 && port < 65536 && !host.isEmpty();
}

/// OpenSSH writes user and host into commands that a shell runs (ProxyCommand, Match exec), and takes what begins with
/// a minus for an option.
bool isPlainName(const QString& name) {
    static const QString special = QStringLiteral("'`\"$;&<>|(){}*?#!,");
    return !name.startsWith(u'-') && !name.endsWith(u'\\') && std::none_of(name.begin(), name.end(), [](QChar c) {
        return c.isSpace() || !c.isPrint() || special.contains(c);
    });
}

Result<Route> parseKubernetes(const QString& text) {
    QString rest = text.mid(kKubernetesScheme.size());
    while (rest.endsWith(u'/'))
        rest.chop(1);
    const auto slash = rest.lastIndexOf(u'/');
    const QString place = rest.mid(slash + 1);
    if (slash <= 0 || place.endsWith(kClusterOption))
        return fail(ErrorCode::Invalid, what(), Reason::tr("kubernetes:// must be followed by CONTEXT/NAMESPACE"));
    return Route::toKubernetes(QUrl::fromPercentEncoding(rest.left(slash).toUtf8()),
                               place.section(kClusterOption, 0, 0), place.section(kClusterOption, 1));
}

} // namespace

QString Route::text() const {
    if (kind == Kind::Direct)
        return {};
    if (kind == Kind::Kubernetes)
        return kKubernetesScheme + QString::fromLatin1(QUrl::toPercentEncoding(context)) + u'/' + nameSpace +
               (strimziCluster.isEmpty() ? QString() : QString(kClusterOption + strimziCluster));
    QString made = kind == Kind::Ssh ? QStringLiteral("ssh://") : QStringLiteral("socks5://");
    if (!user.isEmpty())
        made += QString::fromLatin1(QUrl::toPercentEncoding(user)) + u'@';
    made += host.contains(u':') ? QStringLiteral("[%1]").arg(host) : host;
    return port > 0 ? made + QStringLiteral(":%1").arg(port) : made;
}

QString Route::name() const {
    switch (kind) {
    case Kind::Direct:
        break;
    case Kind::Socks5:
        return Reason::tr("the SOCKS5 proxy %1:%2").arg(host).arg(port);
    case Kind::Ssh:
        return QStringLiteral("ssh %1").arg(user.isEmpty() ? host : user + u'@' + host);
    case Kind::Kubernetes:
        return kubectlName(context);
    }
    return {};
}

Result<Route> Route::parse(const QString& given) {
    const QString text = given.trimmed();
    Route route;
    if (text.isEmpty())
        return route;
    if (text.startsWith(kKubernetesScheme, Qt::CaseInsensitive))
        return parseKubernetes(text);
    const auto parts = partsOf(text);
    const bool ssh = parts.scheme == QLatin1String("ssh");
    if (!ssh && parts.scheme != QLatin1String("socks5") && parts.scheme != QLatin1String("socks5h"))
        return fail(
            ErrorCode::Invalid, what(),
            Reason::tr("specify the proxy as socks5://HOST:PORT, ssh://USER@HOST or kubernetes://CONTEXT/NAMESPACE"));
    route.kind = ssh ? Kind::Ssh : Kind::Socks5;
    if (!parseHostPort(parts.place, route.host, route.port))
        return fail(ErrorCode::Invalid, what(),
                    Reason::tr("%1:// must be followed by HOST or HOST:PORT").arg(parts.scheme));
    route.user = parts.user;
    route.password = parts.password;
    if (!isPlainName(route.host) || route.host.contains(u'\\') || (ssh && !isPlainName(route.user)))
        return fail(ErrorCode::Invalid, what(), Reason::tr("this is not a valid host or user name"));
    if (ssh) {
        if (parts.hasPassword)
            return fail(ErrorCode::Invalid, what(),
                        Reason::tr("ssh passwords are not supported: it logs in with your keys or your agent"));
        route.ssh = SshLease::of(route);
        return route;
    }
    if (route.port == 0)
        route.port = kSocksPort;
    // RFC 1929: each has one byte for its length.
    if (route.user.toUtf8().size() > 255 || route.password.toUtf8().size() > 255)
        return fail(ErrorCode::Invalid, what(),
                    Reason::tr("a SOCKS5 user name or password can be at most 255 bytes long"));
    if (route.user.isEmpty() && !route.password.isEmpty())
        return fail(ErrorCode::Invalid, what(), Reason::tr("a password without a user"));
    return route;
}

Result<Route> Route::toKubernetes(const QString& context, const QString& nameSpace, const QString& strimziCluster) {
    const auto isControl = [](QChar letter) { return letter.category() == QChar::Other_Control; };
    if (context.trimmed().isEmpty() || std::ranges::any_of(context, isControl))
        return fail(ErrorCode::Invalid, what(), Reason::tr("this is not the name of a kubectl context"));
    if (!isKubernetesName(nameSpace) || nameSpace.contains(u'.'))
        return fail(ErrorCode::Invalid, what(),
                    Reason::tr("a Kubernetes namespace has only lower-case letters, digits and hyphens"));
    if (!strimziCluster.isEmpty() && !isKubernetesName(strimziCluster))
        return fail(ErrorCode::Invalid, what(), Reason::tr("this is not the name of a Strimzi cluster"));
    Route route;
    route.kind = Kind::Kubernetes;
    route.context = context;
    route.nameSpace = nameSpace;
    route.strimziCluster = strimziCluster;
    route.kubernetes = std::make_shared<KubernetesLease>(route);
    return route;
}

QString takePassword(QString& text) {
    if (text.trimmed().startsWith(kKubernetesScheme, Qt::CaseInsensitive)) {
        if (const auto route = Route::parse(text))
            text = route->text();
        return {};
    }
    const auto parts = partsOf(text.trimmed());
    if (!parts.hasPassword)
        return {};
    const QString user = QString::fromLatin1(QUrl::toPercentEncoding(parts.user));
    text = parts.scheme + QStringLiteral("://") + (user.isEmpty() ? QString() : user + u'@') + parts.place;
    return parts.password;
}

} // namespace models::network
