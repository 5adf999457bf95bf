#pragma once
// Listens for HTTP with libmicrohttpd. The schema registry and `samsa watch --metrics` answer through it. It needs no
// Qt.

#include "embedded-broker/base/error.h"

#include <cstdint>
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
    explicit HttpListener(ListenerOptions options);

    ListenerOptions m_options;
    std::vector<MHD_Daemon*> m_daemons; ///< One for each socket.
};

} // namespace app::common
