#pragma once
// Listens for HTTP with libmicrohttpd. The schema registry and `samsa watch --metrics` answer through it. It needs no
// Qt. Requests from web pages get the status 403, and never reach the handler.

#include "app/common/request_origin.h"
#include "embedded-broker/base/error.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <microhttpd.h>
#include <string>
#include <vector>

namespace app::common {

struct ListenerOptions {
    std::vector<std::string> addresses = {}; ///< "localhost", "172.17.0.1", "0.0.0.0"
    std::uint16_t port = 0;
    std::string certificate = {}; ///< PEM with its key, for HTTPS. If it is empty, the listener speaks HTTP.
    unsigned connectionsMax = 1000;
    unsigned idleSeconds = 120;
    /// Otherwise one thread for each address answers all of its connections.
    bool threadPerConnection = false;
    HostNames hostNames = {}; ///< The addresses are added to them.
    /// If it is set, a request on a socket for which it returns false gets the status 403 and `refusal`.
    std::function<bool(int socket)> admits = {};
    std::string refusal = {};
    std::vector<MHD_OptionItem> more = {};
};

class HttpListener {
public:
    /// Calls `handler` with `self` for every request, on the listener's threads. Busy if the port is taken.
    static broker::Result<std::unique_ptr<HttpListener>> start(ListenerOptions options,
                                                               MHD_AccessHandlerCallback handler, void* self);
    /// Closes all connections, and waits for the calls of the handler.
    ~HttpListener();
    HttpListener(const HttpListener&) = delete;
    HttpListener& operator=(const HttpListener&) = delete;

private:
    HttpListener(ListenerOptions options, MHD_AccessHandlerCallback handler, void* self);
    /// Returns why the request is refused, or an empty text.
    [[nodiscard]] std::string_view problemOf(MHD_Connection* connection) const;
    static MHD_Result answer(void* listener, MHD_Connection* connection, const char* url, const char* method,
                             const char* version, const char* data, std::size_t* size, void** state);

    ListenerOptions m_options;
    MHD_AccessHandlerCallback m_handler;
    void* m_self;
    std::vector<MHD_Daemon*> m_daemons; ///< One for each socket.
};

} // namespace app::common
