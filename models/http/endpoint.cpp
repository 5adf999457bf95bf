#include "models/http/endpoint.h"

#include <QHostAddress>
#include <QUrl>

namespace models::http {

bool isUrl(const QString& url) {
    const QUrl parsed(url, QUrl::StrictMode);
    return parsed.isValid() && !parsed.host().isEmpty() && (parsed.scheme() == u"https" || parsed.scheme() == u"http");
}

bool isSafeUrl(const QString& url) {
    const QUrl parsed(url, QUrl::StrictMode);
    return isUrl(url) &&
           (parsed.scheme() == u"https" || parsed.host() == u"localhost" || QHostAddress(parsed.host()).isLoopback());
}

QString plainUrl(const QString& url) {
    QUrl parsed(url.trimmed());
    if (parsed.port() == (parsed.scheme() == u"https" ? 443 : 80))
        parsed.setPort(-1);
    QString plain =
        parsed.toString(QUrl::FullyEncoded | QUrl::RemoveUserInfo | QUrl::RemoveQuery | QUrl::RemoveFragment);
    while (plain.endsWith(u'/'))
        plain.chop(1);
    return plain;
}

} // namespace models::http
