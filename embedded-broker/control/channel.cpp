#include "embedded-broker/control/channel.h"

#include "embedded-broker/base/log.h"
#include "embedded-broker/control/json_input.h"
#include "embedded-broker/platform/socket.h"

#include <cerrno>

namespace broker::control {

namespace {

constexpr std::size_t kBehindBytes = 4U << 20;
constexpr std::size_t kBacklogBytesMax = 256U << 20; ///< An end that lets this much pile up is disconnected.
constexpr std::size_t kLineBytesMax = 128U << 20;

Error endedError() {
    return {ErrorCode::Unavailable, "the process ended before it answered"};
}

} // namespace

std::string toText(const Json& value) {
    return value.dump(-1, ' ', false, Json::error_handler_t::replace);
}

Channel::Channel(int socket, Handler onMessage, std::function<void()> onPending)
    : m_socket(socket)
    , m_onMessage(std::move(onMessage))
    , m_onPending(std::move(onPending)) {
    platform::setBlocking(m_socket, false);
}

Channel::~Channel() {
    platform::close(m_socket);
}

void Channel::tell(std::string_view kind, Json body) {
    send({{"kind", kind}, {"body", std::move(body)}});
}

bool Channel::offer(std::string_view kind, Json body) {
    if (isBehind())
        return false;
    tell(kind, std::move(body));
    return true;
}

bool Channel::isBehind() const {
    return m_closed || m_out.size() - m_written > kBehindBytes;
}

std::int64_t Channel::ask(std::string_view kind, Json body, Reply reply) {
    if (m_closed) {
        reply(std::unexpected(endedError()));
        return 0;
    }
    m_questions.emplace(++m_lastQuestion, std::move(reply));
    send({{"kind", kind}, {"question", m_lastQuestion}, {"body", std::move(body)}});
    return m_lastQuestion;
}

void Channel::send(const Json& message) {
    if (m_closed)
        return;
    if (m_out.size() - m_written > kBacklogBytesMax) {
        platform::endBothWays(m_socket); // The next receive() reports the end.
        return;
    }
    const bool first = m_out.empty();
    m_out += toText(message);
    m_out += '\n';
    if (first && m_onPending)
        m_onPending();
}

bool Channel::flush() {
    while (m_written < m_out.size()) {
        const auto count = platform::send(m_socket, m_out.data() + m_written, m_out.size() - m_written);
        if (count >= 0) {
            m_written += static_cast<std::size_t>(count);
        } else if (errno == EAGAIN) {
            if (m_written > m_out.size() / 2)
                m_out.erase(0, std::exchange(m_written, 0));
            return false;
        } else {
            break; // The other end is gone, which receive() reports.
        }
    }
    m_out.clear();
    m_written = 0;
    return true;
}

bool Channel::receive() {
    std::array<char, 65536> buffer; // NOLINT(cppcoreguidelines-pro-type-member-init): receive() fills it
    const auto count = platform::receive(m_socket, buffer.data(), buffer.size());
    if (count < 0 && errno == EAGAIN)
        return true;
    if (count <= 0 || m_in.size() > kLineBytesMax)
        return false;
    const std::size_t searched = m_in.size();
    m_in.append(buffer.data(), static_cast<std::size_t>(count));
    std::size_t begin = 0;
    for (auto end = m_in.find('\n', searched); end != std::string::npos; end = m_in.find('\n', begin)) {
        handle(std::string_view(m_in).substr(begin, end - begin));
        begin = end + 1;
    }
    m_in.erase(0, begin);
    return true;
}

void Channel::close() {
    m_closed = true;
    for (const auto& [number, reply] : std::exchange(m_questions, {}))
        reply(std::unexpected(endedError()));
}

Reply Channel::replyTo(std::int64_t question) const {
    if (question == 0)
        return [](const Result<Json>&) {};
    return [self = std::weak_ptr(m_self), question](Result<Json> result) {
        const auto channel = self.lock();
        if (!channel)
            return;
        if (result)
            (*channel)->send({{"answer", question}, {"body", std::move(*result)}});
        else
            (*channel)->send({{"answer", question},
                              {"code", static_cast<int>(result.error().code)},
                              {"error", result.error().message}});
    };
}

void Channel::handle(std::string_view line) {
    Reply reply = replyTo(0);
    try {
        Json message = parseInput<Json>(line, true);
        if (!message.contains("answer")) {
            reply = replyTo(message.value("question", std::int64_t{0}));
            const Json& body = message["body"];
            return m_onMessage(message.at("kind").get<std::string>(), body.is_null() ? Json::object() : body, reply);
        }
        const auto question = m_questions.extract(message.at("answer").get<std::int64_t>());
        if (!question)
            return;
        if (message.contains("error"))
            question.mapped()(fail(static_cast<ErrorCode>(message.at("code").get<int>()), message.at("error")));
        else
            question.mapped()(std::move(message["body"]));
    } catch (const Json::exception& error) {
        log::warning("lab", "a message could not be read: {}", error.what());
        reply(fail(ErrorCode::InvalidArgument, fmt::format("the request is malformed: {}", error.what())));
    }
}

} // namespace broker::control
