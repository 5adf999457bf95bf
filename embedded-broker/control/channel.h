#pragma once
// One end of a connection that carries the lab's messages (README.md), one JSON object per line. Both ends can tell and
// ask. It never blocks: its owner calls receive() when the socket is readable, and flush() at the end of each turn.

#include "embedded-broker/base/error.h"

#include <functional>
#include <map>
#include <nlohmann/json.hpp>

namespace broker::control {

using Json = nlohmann::json;
/// Called once. It may be kept, and does nothing after its channel is gone.
using Reply = std::function<void(Result<Json>)>;

/// Compact JSON text. Bytes that are not UTF-8, as in a client's ID, become replacement characters.
std::string toText(const Json& value);

class Channel {
public:
    /// If it throws a JSON exception because a field is missing or of the wrong type, the sender gets InvalidArgument.
    using Handler = std::function<void(const std::string& kind, const Json& body, const Reply& reply)>;

    /// Owns the socket. `onPending` says that there is something to flush.
    Channel(int socket, Handler onMessage, std::function<void()> onPending = {});
    /// Drops the questions that are still open; close() answers them.
    ~Channel();
    Channel(const Channel&) = delete;
    Channel& operator=(const Channel&) = delete;

    void tell(std::string_view kind, Json body);
    /// Tells it unless the other end is several megabytes behind. Returns false if the message was dropped.
    bool offer(std::string_view kind, Json body);
    [[nodiscard]] bool isBehind() const;
    /// Returns a number for forget().
    std::int64_t ask(std::string_view kind, Json body, Reply reply);
    void forget(std::int64_t question) { m_questions.erase(question); }
    void forgetAll() { m_questions.clear(); }

    /// Handles a portion of what has arrived. Returns false once the connection has ended.
    bool receive();
    /// Returns false if the socket is full; wait until it is writable.
    bool flush();
    /// Answers the open questions with Unavailable, and drops whatever is sent from now on.
    void close();
    [[nodiscard]] int socket() const { return m_socket; }

private:
    void send(const Json& message);
    void handle(std::string_view line);
    [[nodiscard]] Reply replyTo(std::int64_t question) const;

    int m_socket;
    Handler m_onMessage;
    std::function<void()> m_onPending;
    std::shared_ptr<Channel*> m_self = std::make_shared<Channel*>(this);
    std::string m_in;
    std::string m_out;
    std::size_t m_written = 0; ///< How much of m_out has left.
    bool m_closed = false;
    std::int64_t m_lastQuestion = 0;
    std::map<std::int64_t, Reply> m_questions;
};

} // namespace broker::control
