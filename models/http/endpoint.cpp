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

} // namespace models::http
