#include "models/tokens/oidc.h"

#include "models/base/reason.h"
#include "models/base/utc.h"
#include "models/http/client.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>
#include <QUrl>

namespace models::tokens {
namespace {

constexpr qsizetype kTokenBytesMax = 64 << 10;

/// What the provider says is wrong, short: it may be a page of HTML.
QString reasonOf(const http::Response& answer) {
    const auto body = QJsonDocument::fromJson(answer.body).object();
    const QString error = body[QLatin1String("error")].toString().left(100), description = body[QLatin1String("error_description")].toString().left(400);
    const QString status = QStringLiteral("HTTP %1").arg(answer.status);
    const QString words = description.isEmpty() ? error : error.isEmpty() ? description : QStringLiteral("%1: %2").arg(error, description);
    return words.isEmpty() ? Reason::tr("the provider returned %1").arg(status)
                           : QStringLiteral("%1 (%2)").arg(words.simplified(), status);
}

/// RFC 6750: what a bearer token may be made of. Anything else could end the message that carries it.
bool isToken(const QByteArray& text) {
    return !text.isEmpty() && text.size() <= kTokenBytesMax && std::all_of(text.begin(), text.end(), [](char c) { return c > ' ' && c < 127; });
}

bool isBusy(int status) {
    return status == 408 || status == 429 || (status >= 500 && status != 501 && status != 505);
}

} // namespace

Claims claimsOf(const QByteArray& token) {
    const auto parts = token.split('.');
    if (parts.size() != 3)
        return {};
    const auto decoded = QByteArray::fromBase64Encoding(parts[1], QByteArray::Base64UrlEncoding | QByteArray::OmitTrailingEquals | QByteArray::AbortOnBase64DecodingErrors);
    if (decoded.decodingStatus != QByteArray::Base64DecodingStatus::Ok)
        return {};
    const auto claims = QJsonDocument::fromJson(decoded.decoded).object();
    Claims found{claims[QLatin1String("sub")].toString(), {}, claims[QLatin1String("email")].toString()};
    if (const double end = claims[QLatin1String("exp")].toDouble(-1); end > 0 && end < 1e11)
        found.until = utcTime(static_cast<qint64>(end) * 1000);
    return found;
}

Result<Token> fetchToken(const OidcClient& client, const WaitLimit& patience) {
    QByteArray form = "grant_type=client_credentials";
    if (!client.scope.isEmpty())
        form += "&scope=" + QUrl::toPercentEncoding(client.scope);
    return exchangeGrant(client, form, patience);
}

Result<Token> exchangeGrant(const OidcClient& client, const QByteArray& form, const WaitLimit& patience,
                            QByteArray* idToken) {
    const QString what = Attempt::tr("a token from %1").arg(QUrl(client.url).host());
    const auto asked = QDateTime::currentDateTimeUtc();
    if (!http::isSafeUrl(client.url))
        return fail(ErrorCode::Invalid, what, Reason::tr("the token endpoint URL must start with https://"));
    http::Client provider({.user = client.clientId,
                           .password = client.clientSecret,
                           .headers = {"Content-Type: application/x-www-form-urlencoded"},
                           .tls = {.authorities = client.authorities},
                           .route = client.route,
                           .confidential = true});
    const http::Limits limits{patience.deadline, patience.cancelFd};
    const auto response = http::repeat(
        limits, {},
        [&] { return provider.send({QUrl(client.url).toString(QUrl::FullyEncoded), "POST", form}, limits); },
        [](const Result<http::Response>& last) { return last && isBusy(last->status); });
    if (!response)
        return fail(response.error().code, what, response.error().why);
    const auto& answer = *response;
    if (answer.status < 200 || answer.status > 299)
        return fail(answer.status >= 500    ? ErrorCode::Unreachable
                    : isBusy(answer.status) ? ErrorCode::Busy
                                            : ErrorCode::AuthenticationFailed,
                    what, reasonOf(answer));
    const auto body = QJsonDocument::fromJson(answer.body).object();
    Token token;
    token.text = body[QLatin1String("access_token")].toString().toUtf8();
    if (!isToken(token.text))
        return fail(ErrorCode::Corrupt, what, Reason::tr("the answer has no valid access_token"));
    const auto claims = claimsOf(token.text);
    token.principal = claims.subject.isEmpty() ? client.clientId : claims.subject;
    const double seconds = body[QLatin1String("expires_in")].toDouble(-1);
    if (claims.until.isValid())
        token.until = claims.until;
    else if (seconds > 0 && seconds < 1e9)
        token.until = asked.addSecs(static_cast<qint64>(seconds));
    else
        return fail(ErrorCode::Corrupt, what, Reason::tr("the token has no expiry time"));
    token.extensions = client.extensions;
    if (idToken != nullptr)
        *idToken = body[QLatin1String("id_token")].toString().toUtf8();
    return token;
}

Result<QMap<QString, QString>> extensionsOf(const QString& text) {
    static const QRegularExpression name(QStringLiteral("\\A[A-Za-z]+\\z")), value(QStringLiteral("\\A[\\x21-\\x7E \\t\\r\\n]+\\z"));
    QMap<QString, QString> all;
    for (const QString& raw : text.split(u',', Qt::SkipEmptyParts)) {
        const QString one = raw.trimmed();
        const auto equals = one.indexOf(u'=');
        const QString key = one.left(equals), content = one.mid(equals + 1);
        if (one.isEmpty())
            continue;
        if (equals <= 0 || !name.match(key).hasMatch() || key == QLatin1String("auth") || !value.match(content).hasMatch())
            return fail(
                ErrorCode::Invalid, QStringLiteral("sasl.oauthbearer.extensions"),
                Reason::tr("extensions must be NAME=VALUE, separated by commas; names can contain only letters"));
        all.insert(key, content);
    }
    return all;
}

} // namespace models::tokens
