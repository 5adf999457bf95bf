#pragma once
// Sends requests to one endpoint and keeps the connection open between them. Use it from one thread at a time.

#include "models/http/endpoint.h"

#include <QMap>
#include <memory>

namespace models::http {

struct Request {
    QString url; ///< Absolute and percent-encoded.
    const char* method = "GET";
    QByteArray body = {};
    /// Takes the body of a response with status 200 as it arrives, whatever its size. If it returns false, the request
    /// ends as Cancelled.
    std::function<bool(QByteArrayView)> onBody = {};
    QByteArrayList headers = {}; ///< Valid "Name: value" lines, in addition to the endpoint's.
    /// libcurl repeats a request by itself if a reused connection closes without a response. So anything but a GET gets
    /// a new connection, unless this says that repeating it does no harm.
    bool mayRepeat = false;
};

struct Response {
    int status = 0;
    QByteArray body;
    std::chrono::seconds retryAfter{0};        ///< Zero if the header is missing.
    QString redirect;                          ///< The address in the Location header.
    QMap<QByteArray, QByteArray> headers = {}; ///< By their names in lower case.
};

class Client {
public:
    explicit Client(Endpoint endpoint);
    ~Client();
    Client(const Client&) = delete;
    Client& operator=(const Client&) = delete;

    /// Blocks, and returns the response whatever its status. It follows no redirect, so the login goes to the URL and
    /// nowhere else. The `what` of an error is the host, because the rest of a URL may be secret.
    Result<Response> send(const Request& request, const Limits& limits);

    [[nodiscard]] const Endpoint& endpoint() const { return m_endpoint; }

private:
    Result<Response> sendOnce(const Request& request, const Limits& limits);

    const Endpoint m_endpoint;
    struct Curl;
    std::unique_ptr<Curl> m_curl;
};

/// Returns false if `cancelFd` is or becomes readable.
bool pause(std::chrono::milliseconds time, int cancelFd);

struct Repetitions {
    int most = 3;
    std::chrono::milliseconds firstPause{100}; ///< It doubles each time, unless Retry-After asks for more.
};
/// Calls `send` until `mayRepeat` says no, or no repetition or time is left. Returns the last outcome, or Cancelled.
Result<Response> repeat(const Limits& limits, Repetitions repetitions, const std::function<Result<Response>()>& send,
                        const std::function<bool(const Result<Response>&)>& mayRepeat);

} // namespace models::http
