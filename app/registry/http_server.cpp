#include "app/registry/http_server.h"

#include "embedded-broker/security/crypto.h"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <fmt/format.h>
#include <microhttpd.h>
#include <netdb.h>
#include <sys/socket.h>
#include <unistd.h>

namespace app::registry {

using broker::ErrorCode;
using broker::fail;

namespace {

constexpr std::size_t kBodyBytesMax = 20'000'000;
constexpr unsigned kConnectionsMax = 1000;
constexpr unsigned kIdleSeconds = 120;
constexpr const char* kJson = "application/json";
constexpr const char* kOwnJson = "application/vnd.schemaregistry.v1+json";

/// A request while it arrives.
struct PartialRequest {
    HttpRequest request;
    bool tooLarge = false;
};

std::string header(MHD_Connection* connection, const char* name) {
    const char* value = MHD_lookup_connection_value(connection, MHD_HEADER_KIND, name);
    return value != nullptr ? value : "";
}

std::string decoded(const char* text) {
    std::string copy(text != nullptr ? text : "");
    copy.resize(MHD_http_unescape(copy.data()));
    return copy;
}

bool mayEnter(MHD_Connection* connection, const std::vector<User>& users) {
    constexpr std::string_view scheme = "Basic ";
    const std::string login = header(connection, MHD_HTTP_HEADER_AUTHORIZATION);
    const auto plain = login.starts_with(scheme)
                           ? broker::security::fromBase64(std::string_view(login).substr(scheme.size()))
                           : broker::Result<broker::security::ByteVector>(fail(ErrorCode::InvalidArgument, ""));
    if (!plain)
        return false;
    const std::string_view said = broker::asText(*plain);
    bool known = false;
    for (const auto& user : users) // all of them: the time says nothing
        known |=
            broker::security::secureEquals(broker::asBytes(said), broker::asBytes(user.name + ':' + user.password));
    return known;
}

MHD_Result reply(MHD_Connection* connection, int status, const std::string& body) {
    auto* response =
        MHD_create_response_from_buffer(body.size(), const_cast<char*>(body.data()), MHD_RESPMEM_MUST_COPY);
    if (response == nullptr)
        return MHD_NO;
    const std::string accepted = header(connection, MHD_HTTP_HEADER_ACCEPT);
    const bool plain =
        accepted.find(kJson) != std::string::npos && accepted.find("vnd.schemaregistry") == std::string::npos;
    MHD_add_response_header(response, MHD_HTTP_HEADER_CONTENT_TYPE, plain ? kJson : kOwnJson);
    if (status == MHD_HTTP_UNAUTHORIZED)
        MHD_add_response_header(response, MHD_HTTP_HEADER_WWW_AUTHENTICATE, "Basic realm=\"schema registry\"");
    const auto queued = MHD_queue_response(connection, static_cast<unsigned>(status), response);
    MHD_destroy_response(response);
    return queued;
}

MHD_Result addArgument(void* to, MHD_ValueKind, const char* key, const char* value) {
    static_cast<HttpRequest*>(to)->query.emplace(decoded(key), decoded(value));
    return MHD_YES;
}

/// Paths and arguments stay as they came: a subject may have a slash in its name.
std::size_t untouched(void*, MHD_Connection*, char* text) {
    return std::strlen(text);
}

void forget(void*, MHD_Connection*, void** arriving, MHD_RequestTerminationCode) {
    delete static_cast<PartialRequest*>(*arriving);
    *arriving = nullptr;
}

broker::Result<std::vector<int>> listenOn(const std::string& host, std::uint16_t port) {
    addrinfo wanted{};
    wanted.ai_socktype = SOCK_STREAM;
    wanted.ai_flags = AI_PASSIVE;
    addrinfo* found = nullptr;
    if (const int error = ::getaddrinfo(host.c_str(), std::to_string(port).c_str(), &wanted, &found); error != 0)
        return fail(ErrorCode::NotFound,
                    fmt::format("{} is not an address of this machine: {}", host, ::gai_strerror(error)));
    std::vector<int> sockets;
    int why = 0;
    for (const auto* each = found; each != nullptr; each = each->ai_next) {
        const int fd = ::socket(each->ai_family, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
        const int yes = 1;
        ::setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes);
        if (each->ai_family == AF_INET6)
            ::setsockopt(fd, IPPROTO_IPV6, IPV6_V6ONLY, &yes, sizeof yes);
        if (::bind(fd, each->ai_addr, each->ai_addrlen) == 0 && ::listen(fd, 128) == 0) {
            sockets.push_back(fd);
            continue;
        }
        why = errno;
        ::close(fd);
        if (why == EADDRINUSE)
            break;
    }
    ::freeaddrinfo(found);
    if (sockets.empty() || why == EADDRINUSE) {
        for (const int fd : sockets)
            ::close(fd);
        return fail(why == EADDRINUSE ? ErrorCode::Busy : ErrorCode::IoError,
                    fmt::format("cannot listen on {}:{}: {}", host, port, std::strerror(why)));
    }
    return sockets;
}

} // namespace

struct HttpServer::Private {
    Private(ServerOptions given, Api& to)
        : options(std::move(given))
        , api(to) {}

    MHD_Result take(MHD_Connection* connection, const char* url, const char* method, const char* data,
                    std::size_t* size, void** state) {
        auto* arriving = static_cast<PartialRequest*>(*state);
        if (arriving == nullptr) { // its head
            *state = arriving = new PartialRequest;
            arriving->request.method = method;
            arriving->request.path = url;
            return MHD_YES;
        }
        if (*size > 0) {
            arriving->tooLarge = arriving->tooLarge || arriving->request.body.size() + *size > kBodyBytesMax;
            if (!arriving->tooLarge)
                arriving->request.body.append(data, *size);
            *size = 0;
            return MHD_YES;
        }
        const auto refuse = [&](int status, const char* why) {
            return reply(connection, status, fmt::format(R"({{"error_code":{},"message":"{}"}})", status, why));
        };
        if (!options.users.empty() && !mayEnter(connection, options.users))
            return refuse(MHD_HTTP_UNAUTHORIZED, "Unauthorized: log in as a user of the cluster");
        if (arriving->tooLarge)
            return refuse(413, "The request is larger than 20 MB");
        // What a page in a browser can send without being asked is text, a form, or bytes without a type.
        const std::string type = header(connection, MHD_HTTP_HEADER_CONTENT_TYPE);
        const bool known =
            type.empty() ? header(connection, MHD_HTTP_HEADER_ORIGIN).empty()
                         : type.find("json") != std::string::npos || type.find("octet-stream") != std::string::npos;
        if (!known && !arriving->request.body.empty())
            return refuse(MHD_HTTP_UNSUPPORTED_MEDIA_TYPE, "HTTP 415 Unsupported Media Type");
        auto& request = arriving->request;
        MHD_get_connection_values(connection, MHD_GET_ARGUMENT_KIND, &addArgument, &request);
        request.acceptsMore = header(connection, "Confluent-Accept-Unknown-Properties") == "true";
        if (request.method == "HEAD")
            request.method = "GET";
        const auto answer = api.handle(request);
        return reply(connection, answer.status, answer.body);
    }

    const ServerOptions options;
    Api& api;
    std::vector<MHD_Daemon*> daemons; ///< one a socket
};

HttpServer::HttpServer(std::unique_ptr<Private> from)
    : m_private(std::move(from)) {}

HttpServer::~HttpServer() {
    for (auto* daemon : m_private->daemons)
        MHD_stop_daemon(daemon);
}

broker::Result<std::unique_ptr<HttpServer>> HttpServer::start(const ServerOptions& options, Api& api) {
    std::unique_ptr<HttpServer> server(new HttpServer(std::make_unique<Private>(options, api)));
    const auto handler = [](void* self, MHD_Connection* connection, const char* url, const char* method, const char*,
                            const char* data, std::size_t* size, void** state) {
        return static_cast<Private*>(self)->take(connection, url, method, data, size, state);
    };
    const unsigned flags = MHD_USE_THREAD_PER_CONNECTION | MHD_USE_INTERNAL_POLLING_THREAD | MHD_USE_POLL;
    const unsigned tls = options.certificate.empty() ? 0 : MHD_USE_TLS;
    const bool everywhere = std::ranges::find(options.addresses, "0.0.0.0") != options.addresses.end();
    for (const auto& address : options.addresses) {
        if (everywhere && address != "0.0.0.0")
            continue;
        const auto sockets = TRY(listenOn(address, options.port));
        for (const int fd : sockets) {
            std::vector<MHD_OptionItem> more;
            char* certificate = const_cast<char*>(options.certificate.c_str());
            if (!options.certificate.empty()) {
                more.push_back({MHD_OPTION_HTTPS_MEM_KEY, 0, certificate});
                more.push_back({MHD_OPTION_HTTPS_MEM_CERT, 0, certificate});
            }
            more.push_back({MHD_OPTION_END, 0, nullptr});
            auto* daemon = MHD_start_daemon(flags | tls, 0, nullptr, nullptr, handler, server->m_private.get(),
                                            MHD_OPTION_LISTEN_SOCKET, fd, MHD_OPTION_CONNECTION_LIMIT, kConnectionsMax,
                                            MHD_OPTION_CONNECTION_TIMEOUT, kIdleSeconds, MHD_OPTION_UNESCAPE_CALLBACK,
                                            &untouched, nullptr, MHD_OPTION_NOTIFY_COMPLETED, &forget, nullptr,
                                            MHD_OPTION_ARRAY, more.data(), MHD_OPTION_END);
            if (daemon == nullptr) {
                ::close(fd);
                return fail(ErrorCode::IoError, "could not start the HTTP server");
            }
            server->m_private->daemons.push_back(daemon);
        }
    }
    return server;
}

} // namespace app::registry
