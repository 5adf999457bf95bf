#include "models/http/client.h"

#include "embedded-broker/base/host_paths.h"
#include "embedded-broker/platform/authorities.h"
#include "embedded-broker/platform/port_owner.h"
#include "models/base/reason.h"
#include "models/network/dial.h"

#include <QDeadlineTimer>
#include <QFile>
#include <QUrl>
#include <algorithm>
#include <curl/curl.h>

namespace models::http {
namespace {

constexpr curl_off_t kRetryAfterSecondsMax = 86'400;
constexpr qint64 kPollMsMax = 60'000;
constexpr qsizetype kHeadersMax = 100;
constexpr long kSilenceSecondsMax = 60;

template <auto Free>
struct Deleter {
    template <class T>
    void operator()(T* object) const {
        Free(object);
    }
};

struct BoundedBody {
    QByteArray bytes;
    qsizetype bytesMax = 0;
    CURL* easy = nullptr;
    const Request* request = nullptr;
    bool wasStopped = false;
};

int statusOf(CURL* easy) {
    long status = 0;
    ::curl_easy_getinfo(easy, CURLINFO_RESPONSE_CODE, &status);
    return static_cast<int>(status);
}

std::size_t appendToBody(char* data, std::size_t, std::size_t count, void* to) {
    auto& body = *static_cast<BoundedBody*>(to);
    if (body.request->onBody && statusOf(body.easy) == 200) {
        body.wasStopped = !body.request->onBody(QByteArrayView(data, static_cast<qsizetype>(count)));
        return body.wasStopped ? 0 : count;
    }
    if (body.bytes.size() + static_cast<qsizetype>(count) > body.bytesMax)
        return 0; // libcurl then fails with CURLE_WRITE_ERROR.
    body.bytes.append(data, static_cast<qsizetype>(count));
    return count;
}

std::size_t collectHeader(char* data, std::size_t, std::size_t count, void* to) {
    auto& headers = *static_cast<QMap<QByteArray, QByteArray>*>(to);
    const QByteArray line(data, static_cast<qsizetype>(count));
    if (line.startsWith("HTTP/")) // A proxy's response, or a 100 Continue, may have come before.
        headers.clear();
    else if (const qsizetype colon = line.indexOf(':'); colon > 0 && headers.size() < kHeadersMax)
        headers.insert(line.left(colon).toLower(), line.mid(colon + 1).trimmed());
    return count;
}

std::unexpected<Error> transferError(CURLcode code, const char* reason) {
    const QString why = QString::fromUtf8(*reason != '\0' ? reason : ::curl_easy_strerror(code));
    switch (code) {
    case CURLE_OPERATION_TIMEDOUT:
        return fail(ErrorCode::TimedOut, {}, why);
    case CURLE_SSL_CONNECT_ERROR:
    case CURLE_PEER_FAILED_VERIFICATION:
    case CURLE_SSL_CERTPROBLEM:
    case CURLE_SSL_CACERT_BADFILE:
        return fail(ErrorCode::TlsFailed, {}, why);
    case CURLE_WRITE_ERROR:
        return fail(ErrorCode::Corrupt, {}, Reason::tr("the response is too large"));
    default:
        return fail(ErrorCode::Unreachable, {}, why);
    }
}

void setBlob(CURL* easy, CURLoption option, QByteArray bytes) {
    if (bytes.isEmpty())
        return;
    curl_blob blob{bytes.data(), static_cast<std::size_t>(bytes.size()), CURL_BLOB_COPY};
    ::curl_easy_setopt(easy, option, &blob);
}

void setAuthorities(CURL* easy, const Authorities& authorities) {
    const std::string bundle = broker::host::authorityFile();
    if (!bundle.empty())
        ::curl_easy_setopt(easy, CURLOPT_CAINFO, bundle.c_str());
    if (!authorities.directory.isEmpty())
        ::curl_easy_setopt(easy, CURLOPT_CAPATH, QFile::encodeName(authorities.directory).constData());
    const std::string stored = platform::storedAuthorities();
    if (authorities.pem.isEmpty() && stored.empty())
        return;
    // A blob replaces the system's bundle, so the bundle has to be part of it.
    QByteArray pem = authorities.pem + '\n' + QByteArray::fromStdString(stored);
    if (QFile file(QFile::decodeName(bundle.c_str())); !bundle.empty() && file.open(QIODevice::ReadOnly))
        pem += file.readAll();
    setBlob(easy, CURLOPT_CAINFO_BLOB, std::move(pem));
}

void setTls(CURL* easy, const Tls& tls) {
    setAuthorities(easy, tls.authorities);
    setBlob(easy, CURLOPT_SSLCERT_BLOB, tls.certificate);
    setBlob(easy, CURLOPT_SSLKEY_BLOB, tls.key);
    if (!tls.keyPassword.isEmpty())
        ::curl_easy_setopt(easy, CURLOPT_KEYPASSWD, tls.keyPassword.toUtf8().constData());
    ::curl_easy_setopt(easy, CURLOPT_SSL_VERIFYHOST, tls.checkHostName ? 2L : 0L);
}

void setLogin(CURL* easy, const Endpoint& endpoint) {
    if (endpoint.fetchToken || !endpoint.token.isEmpty()) {
        ::curl_easy_setopt(easy, CURLOPT_HTTPAUTH, CURLAUTH_BEARER);
        ::curl_easy_setopt(easy, CURLOPT_XOAUTH2_BEARER, endpoint.token.toUtf8().constData());
    } else if (!endpoint.user.isEmpty()) {
        ::curl_easy_setopt(easy, CURLOPT_HTTPAUTH, CURLAUTH_BASIC);
        ::curl_easy_setopt(easy, CURLOPT_USERNAME, endpoint.user.toUtf8().constData());
        ::curl_easy_setopt(easy, CURLOPT_PASSWORD, endpoint.password.toUtf8().constData());
    }
}

/// What libcurl's options for a route refer to. It has to last as long as the request.
struct RouteResources {
    std::unique_ptr<curl_slist, Deleter<curl_slist_free_all>> connectTo;
    std::shared_ptr<const platform::ShortPath> socksSocket;
    std::uint16_t forwardedPort = 0;
};

int signForForward(void* port, curl_socket_t socket, curlsocktype) {
    platform::PortSeal::sign(static_cast<int>(socket),
                             {platform::IpAddress::loopback(), *static_cast<const std::uint16_t*>(port)});
    return CURL_SOCKOPT_OK;
}

int portOf(const QUrl& url) {
    return url.port(url.scheme() == u"https" ? 443 : 80);
}

/// Only the socket goes to the forwarded port. The Host header and the certificate's check still use the URL's host.
Result<void> setForward(CURL* easy, const Endpoint& endpoint, const QUrl& url, const Limits& limits,
                        RouteResources& resources) {
    auto& connectTo = resources.connectTo;
    const int port =
        TRY(network::forwardedPort(endpoint.route, url.host(), portOf(url), limits.deadline, limits.cancelFd));
    if (port != 0) {
        connectTo.reset(
            ::curl_slist_append(nullptr, QByteArray("::127.0.0.1:" + QByteArray::number(port)).constData()));
        if (!connectTo)
            return fail(ErrorCode::Internal, {}, Reason::tr("out of memory"));
        resources.forwardedPort = static_cast<std::uint16_t>(port);
        ::curl_easy_setopt(easy, CURLOPT_SOCKOPTFUNCTION, signForForward);
        ::curl_easy_setopt(easy, CURLOPT_SOCKOPTDATA, &resources.forwardedPort);
    }
    ::curl_easy_setopt(easy, CURLOPT_CONNECT_TO, connectTo.get());
    ::curl_easy_setopt(easy, CURLOPT_NOPROXY, port != 0 ? "*" : nullptr);
    return {};
}

/// It runs for each request, because ssh or kubectl may have been restarted on another port.
Result<void> setRoute(CURL* easy, const Endpoint& endpoint, const QUrl& url, const Limits& limits,
                      RouteResources& resources) {
    ::curl_easy_setopt(easy, CURLOPT_CONNECT_TO, nullptr);
    ::curl_easy_setopt(easy, CURLOPT_SOCKOPTFUNCTION, nullptr);
    resources = {};
    if (endpoint.confidential && url.scheme() == u"http") {
        ::curl_easy_setopt(easy, CURLOPT_NOPROXY, "*");
        return {};
    }
    if (endpoint.route.isDirect()) {
        ::curl_easy_setopt(easy, CURLOPT_NOPROXY, nullptr);
        return {};
    }
    if (endpoint.route.kind == network::Route::Kind::Kubernetes)
        return setForward(easy, endpoint, url, limits, resources);
    auto proxy = TRY(network::httpProxy(endpoint.route, limits.deadline, limits.cancelFd));
    resources.socksSocket = std::move(proxy.socksSocket);
    ::curl_easy_setopt(easy, CURLOPT_PROXY, proxy.url.constData());
    ::curl_easy_setopt(easy, CURLOPT_NOPROXY, ""); // The environment must not exempt a host from the route.
    if (!proxy.user.isEmpty()) {
        ::curl_easy_setopt(easy, CURLOPT_PROXYUSERNAME, proxy.user.constData());
        ::curl_easy_setopt(easy, CURLOPT_PROXYPASSWORD, proxy.password.constData());
    }
    return {};
}

void setRequest(CURL* easy, const Request& request) {
    ::curl_easy_setopt(easy, CURLOPT_URL, request.url.toUtf8().constData());
    ::curl_easy_setopt(easy, CURLOPT_PATH_AS_IS, 1L); // Without its dots, the path of a read may be that of a write.
    ::curl_easy_setopt(easy, CURLOPT_CUSTOMREQUEST, request.method);
    const bool mayRepeat = request.mayRepeat || std::string_view(request.method) == "GET";
    ::curl_easy_setopt(easy, CURLOPT_FRESH_CONNECT, mayRepeat ? 0L : 1L);
    // If the caller can send it again, a connection that has gone silent must not use up all its time.
    const long silenceSeconds = request.mayRepeat ? kSilenceSecondsMax : 0;
    ::curl_easy_setopt(easy, CURLOPT_CONNECTTIMEOUT, silenceSeconds);
    ::curl_easy_setopt(easy, CURLOPT_LOW_SPEED_TIME, silenceSeconds);
    ::curl_easy_setopt(easy, CURLOPT_LOW_SPEED_LIMIT, request.mayRepeat ? 1L : 0L);
    if (request.body.isEmpty()) {
        ::curl_easy_setopt(easy, CURLOPT_HTTPGET, 1L);
    } else {
        ::curl_easy_setopt(easy, CURLOPT_POST, 1L);
        ::curl_easy_setopt(easy, CURLOPT_POSTFIELDSIZE_LARGE, static_cast<curl_off_t>(request.body.size()));
        ::curl_easy_setopt(easy, CURLOPT_COPYPOSTFIELDS, request.body.constData());
    }
}

/// Runs the only transfer of `multi` and returns its result.
Result<CURLcode> runTransfer(CURLM* multi, const Limits& limits) {
    for (;;) {
        int running = 0;
        if (const auto code = ::curl_multi_perform(multi, &running); code != CURLM_OK)
            return fail(ErrorCode::Internal, {}, QString::fromLatin1(::curl_multi_strerror(code)));
        if (running == 0) {
            int waiting = 0;
            const auto* message = ::curl_multi_info_read(multi, &waiting);
            return message != nullptr ? message->data.result : CURLE_OK;
        }
        const auto left =
            std::chrono::duration_cast<std::chrono::milliseconds>(limits.deadline - std::chrono::steady_clock::now());
        if (left.count() <= 0)
            return fail(ErrorCode::TimedOut, {}, Reason::tr("timed out"));
        curl_waitfd cancel{static_cast<curl_socket_t>(limits.cancelFd), CURL_WAIT_POLLIN, 0};
        ::curl_multi_poll(multi, &cancel, limits.cancelFd >= 0 ? 1 : 0,
                          static_cast<int>(std::min<qint64>(left.count(), kPollMsMax)), nullptr);
        if (cancel.revents != 0)
            return fail(ErrorCode::Cancelled, {}, Reason::tr("cancelled"));
    }
}

Response responseOf(CURL* easy, const QByteArray& body, const QMap<QByteArray, QByteArray>& headers) {
    curl_off_t retryAfter = 0;
    ::curl_easy_getinfo(easy, CURLINFO_RETRY_AFTER, &retryAfter);
    char* redirect = nullptr;
    ::curl_easy_getinfo(easy, CURLINFO_REDIRECT_URL, &redirect);
    return {statusOf(easy), body, std::chrono::seconds(std::clamp<curl_off_t>(retryAfter, 0, kRetryAfterSecondsMax)),
            QString::fromUtf8(redirect), headers};
}

} // namespace

struct Client::Curl {
    // The easy handle is destroyed first, because it refers to the others.
    std::unique_ptr<curl_slist, Deleter<curl_slist_free_all>> headers;
    std::unique_ptr<CURLM, Deleter<curl_multi_cleanup>> multi;
    RouteResources route;
    std::unique_ptr<CURL, Deleter<curl_easy_cleanup>> easy;
};

Client::Client(Endpoint endpoint)
    : m_endpoint(std::move(endpoint))
    , m_curl(std::make_unique<Curl>()) {
    static const CURLcode initialized = ::curl_global_init(CURL_GLOBAL_DEFAULT);
    if (initialized != CURLE_OK)
        return;
    m_curl->multi.reset(::curl_multi_init());
    m_curl->easy.reset(::curl_easy_init());
    auto* easy = m_curl->easy.get();
    if (easy == nullptr)
        return;
    ::curl_easy_setopt(easy, CURLOPT_PROTOCOLS_STR, "http,https");
    ::curl_easy_setopt(easy, CURLOPT_FOLLOWLOCATION, 0L);
    ::curl_easy_setopt(easy, CURLOPT_NOSIGNAL, 1L);
    ::curl_easy_setopt(easy, CURLOPT_QUICK_EXIT, 1L); // A name lookup that hangs must not delay the destructor.
    ::curl_easy_setopt(easy, CURLOPT_USERAGENT, "samsa");
    ::curl_easy_setopt(easy, CURLOPT_ACCEPT_ENCODING, "");
    ::curl_easy_setopt(easy, CURLOPT_WRITEFUNCTION, &appendToBody);
    ::curl_easy_setopt(easy, CURLOPT_HEADERFUNCTION, &collectHeader);
    setLogin(easy, m_endpoint);
    setTls(easy, m_endpoint.tls);
}

Client::~Client() = default;

Result<Response> Client::send(const Request& request, const Limits& limits) {
    const QUrl url(request.url);
    if (!m_curl->easy || !m_curl->multi)
        return fail(ErrorCode::Internal, url.host(), Reason::tr("libcurl could not be initialized"));
    if (m_endpoint.confidential && !isSafeUrl(request.url))
        return fail(ErrorCode::Invalid, url.host(), Reason::tr("the URL must start with https://"));
    if (!m_endpoint.tls.problem.isEmpty() && url.scheme() == u"https")
        return fail(ErrorCode::TlsFailed, url.host(), m_endpoint.tls.problem);
    if (!m_endpoint.fetchToken)
        return sendOnce(request, limits);
    // A token may be revoked before it expires. A request that got a 401 did nothing, so it can be repeated.
    for (QByteArray rejected;;) {
        const auto token = m_endpoint.fetchToken(limits, rejected);
        if (!token)
            return fail(token.error().code, url.host(), token.error().why);
        ::curl_easy_setopt(m_curl->easy.get(), CURLOPT_XOAUTH2_BEARER, token->constData());
        auto response = sendOnce(request, limits);
        if (!response || response->status != 401 || !rejected.isEmpty() || token->isEmpty())
            return response;
        rejected = *token;
    }
}

Result<Response> Client::sendOnce(const Request& request, const Limits& limits) {
    const QUrl url(request.url);
    auto* easy = m_curl->easy.get();
    auto* multi = m_curl->multi.get();
    const auto began = std::chrono::steady_clock::now();
    if (const auto routed = setRoute(easy, m_endpoint, url, limits, m_curl->route); !routed)
        return fail(routed.error().code, url.host(), routed.error().toString());
    setRequest(easy, request);
    curl_slist* lines = nullptr;
    for (const auto& line : m_endpoint.headers + request.headers)
        if (auto* longer = ::curl_slist_append(lines, line.constData()))
            lines = longer;
    ::curl_easy_setopt(easy, CURLOPT_HTTPHEADER, lines);
    m_curl->headers.reset(lines);
    QMap<QByteArray, QByteArray> headers;
    ::curl_easy_setopt(easy, CURLOPT_HEADERDATA, &headers);
    BoundedBody body{{}, limits.responseBytesMax, easy, &request};
    char reason[CURL_ERROR_SIZE] = "";
    ::curl_easy_setopt(easy, CURLOPT_WRITEDATA, &body);
    ::curl_easy_setopt(easy, CURLOPT_ERRORBUFFER, reason);
    ::curl_multi_add_handle(multi, easy);
    auto response = [&]() -> Result<Response> {
        if (const auto code = TRY(runTransfer(multi, limits)); code != CURLE_OK)
            return body.wasStopped ? fail(ErrorCode::Cancelled, {}, Reason::tr("cancelled"))
                                   : transferError(code, reason);
        return responseOf(easy, body.bytes, headers);
    }();
    ::curl_multi_remove_handle(multi, easy);
    ::curl_easy_setopt(easy, CURLOPT_ERRORBUFFER, nullptr);
    if (!response)
        response.error().what = url.host();
    if (!response && m_curl->route.connectTo)
        return std::unexpected(network::explained(response.error(), m_endpoint.route, began, url.host(), portOf(url)));
    return response;
}

bool pause(std::chrono::milliseconds time, int cancelFd) {
    for (const QDeadlineTimer end(time, Qt::PreciseTimer);;) {
        if (platform::waitFor(cancelFd, platform::kReadable,
                              static_cast<int>(std::min<qint64>(end.remainingTime(), 60'000))))
            return false;
        if (end.hasExpired())
            return true;
    }
}

Result<Response> repeat(const Limits& limits, Repetitions repetitions, const std::function<Result<Response>()>& send,
                        const std::function<bool(const Result<Response>&)>& mayRepeat) {
    std::chrono::milliseconds wait{0};
    for (int done = 0; pause(wait, limits.cancelFd); ++done) {
        auto response = send();
        wait = std::max<std::chrono::milliseconds>(repetitions.firstPause * (1 << done),
                                                   response ? response->retryAfter : std::chrono::seconds(0));
        if (done >= repetitions.most || !mayRepeat(response) ||
            std::chrono::steady_clock::now() + wait >= limits.deadline)
            return response;
    }
    return fail(ErrorCode::Cancelled, {}, Reason::tr("cancelled"));
}

} // namespace models::http
