#include "models/registry/registry_connection.h"

#include "models/registry/text.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QUrl>
#include <algorithm>

namespace models::registry {
namespace {

constexpr qsizetype kResponseBytesMax = 32 << 20;

/// Confluent's client repeats a request after the same statuses.
bool isTemporary(int status) {
    return status == 408 || status == 429 || status == 500 || (status >= 502 && status <= 504);
}

QString transportProblem(const Error& error) {
    if (error.code == ErrorCode::Cancelled)
        return Text::tr("The request was cancelled.");
    if (error.code == ErrorCode::TlsFailed)
        return Text::tr("No secure connection to the schema registry %1: %2. Check the certificates.")
            .arg(error.what, error.why);
    if (error.code == ErrorCode::AuthenticationFailed)
        return Text::tr("Cannot log in to the schema registry %1: %2").arg(error.what, error.why);
    return Text::tr("Cannot reach the schema registry %1: %2").arg(error.what, error.why);
}

} // namespace

RegistryConnection::RegistryConnection(const client::ClientConfig& connection, std::chrono::milliseconds answerTimeout,
                                       std::chrono::milliseconds firstRetry, int cancelFd)
    : m_answerTimeout(answerTimeout)
    , m_firstRetry(firstRetry)
    , m_cancelFd(cancelFd)
    , m_http(registryConfigOf(connection)) {}

QString RegistryConnection::host() const {
    return QUrl(address()).adjusted(QUrl::RemoveUserInfo).authority();
}

QString RegistryConnection::apicurioAddress() const {
    const auto end = address().indexOf(QLatin1String("/apis/ccompat/"));
    return end < 0 ? QString() : address().left(end);
}

Result<http::Response> RegistryConnection::send(const Request& request, Clock::time_point deadline) {
    if (!isConfigured())
        return fail(ErrorCode::Invalid, {}, problemOfUrl({}));
    auto response = http::repeat(
        {deadline, m_cancelFd}, {.firstPause = m_firstRetry}, [&] { return sendToAnyAddress(request, deadline); },
        [&request](const Result<http::Response>& last) {
            return last && (request.isChange ? last->status == 429 : isTemporary(last->status));
        });
    if (!response)
        return fail(response.error().code, {}, transportProblem(response.error()));
    return response;
}

Result<http::Response> RegistryConnection::sendToAnyAddress(const Request& request, Clock::time_point deadline) {
    const bool relative = request.url.startsWith(u'/');
    std::optional<http::Response> failed;
    for (qsizetype tried = 1;; ++tried) {
        auto response = m_http.send(
            {relative ? address() + request.url : request.url, request.method, request.body, {}, {}, !request.isChange},
            {std::min(deadline, Clock::now() + m_answerTimeout), m_cancelFd, kResponseBytesMax});
        if ((response && response->status < 500) || request.isChange || !relative)
            return response;
        if (response)
            failed = *response;
        m_current = (m_current + 1) % m_http.endpoint().urls.size();
        if (tried ==
            m_http.endpoint().urls.size()) // a server that answered is worth a repetition, even if another is down
            return failed ? Result<http::Response>(*failed) : response;
    }
}

std::optional<Error> RegistryConnection::failureOf(const http::Response& response, const QString& what) const {
    const int status = response.status;
    const QString code = QString::number(status);
    if (status >= 300 && status < 400 && !response.redirect.isEmpty()) {
        // The query of a redirect to a login page may hold a token.
        const QString target =
            QUrl(response.redirect).toString(QUrl::RemoveUserInfo | QUrl::RemoveQuery | QUrl::RemoveFragment);
        return Error{ErrorCode::Unsupported, what,
                     Text::tr("The schema registry %1 redirects to %2 (HTTP %3). Samsa does not follow redirects. If "
                              "the registry has moved, change its address in the connection.")
                         .arg(host(), target, code)};
    }
    if (status == 401 || status == 403) {
        const auto kind = status == 401 ? ErrorCode::AuthenticationFailed : ErrorCode::NotAuthorized;
        if (!m_http.endpoint().hasLogin())
            return Error{
                kind, what,
                status == 401
                    ? Text::tr("The schema registry %1 needs a login. Add it to the connection.").arg(host())
                    : Text::tr("The schema registry %1 denied access (%2, HTTP 403). Ask its administrator for "
                               "permission, or add a login to the connection.")
                          .arg(host(), what)};
        return Error{kind, what,
                     status == 401
                         ? Text::tr("The schema registry %1 rejected the login (HTTP %2). Check the credentials in "
                                    "the connection.")
                               .arg(host(), code)
                         : Text::tr("The schema registry %1 denied this login access (%2, HTTP 403). Ask its "
                                    "administrator for permission.")
                               .arg(host(), what)};
    }
    if (!isTemporary(status))
        return std::nullopt;
    const auto body = QJsonDocument::fromJson(response.body).object();
    const QString message = body.value(QLatin1String("message")).toString().left(500);
    const QString reason =
        message.isEmpty() ? QStringLiteral("HTTP ") + code : QStringLiteral("HTTP %1: %2").arg(code, message);
    const int errorCode = body.value(QLatin1String("error_code")).toInt();
    if (status == 500)
        return Error{ErrorCode::Internal, what,
                     Text::tr("The schema registry %1 failed (%2). Check its log.").arg(host(), reason), errorCode};
    return Error{ErrorCode::Busy, what,
                 Text::tr("The schema registry %1 is busy or unavailable (%2). Try again later.").arg(host(), reason),
                 errorCode};
}

Error RegistryConnection::notARegistry(const http::Response& response, const QString& what) const {
    return {ErrorCode::Unsupported, what,
            Text::tr("%1 is not a schema registry (HTTP %2). Check the address, including its path.")
                .arg(address(), QString::number(response.status))};
}

} // namespace models::registry
