#pragma once
// Inside models/wire: one request as a connection carries it, whatever it asks.

#include "embedded-broker/base/function.h"
#include "embedded-broker/protocol/api_table.h"
#include "models/base/engine_errors.h"
#include "models/base/reason.h"
#include "models/wire/broker_versions.h"
#include "models/wire/frame_buffer.h"

#include <chrono>
#include <functional>
#include <memory>
#include <vector>

namespace models::wire {

namespace protocol = broker::protocol;

/// A request with its size and head.
template <class Request>
std::vector<std::byte> frameOf(const Request& request, std::int16_t version, std::int32_t correlation,
                               const std::string& clientId) {
    protocol::Writer writer;
    writer.int32(0); // the size, filled in below
    protocol::encodeRequestHead(writer, Request::kApiKey, version, correlation, clientId);
    request.encode(writer, version);
    const auto payload = writer.finish();
    std::vector<std::byte> frame;
    frame.reserve(payload.size());
    for (const auto& part : payload.parts()) {
        const auto bytes = std::get<broker::Slice>(part).bytes();
        frame.insert(frame.end(), bytes.begin(), bytes.end());
    }
    protocol::storeBig(frame.data(), static_cast<std::uint32_t>(frame.size() - 4));
    return frame;
}

/// Either answer() or fail() is called, once.
class Question {
public:
    virtual ~Question() = default;
    /// The whole frame, in a version that both sides know.
    virtual Result<std::vector<std::byte>> frame(const BrokerVersions& versions, std::int32_t correlation) = 0;
    /// `frame` without its size. The answer to it: for how long the broker listens to nothing now. An error means that
    /// these bytes are not an answer; the question has heard it.
    virtual Result<std::chrono::milliseconds> answer(const broker::Slice& frame, const BrokerVersions& versions,
                                                     std::int32_t correlation) = 0;
    virtual void fail(const Error& error) = 0;
    /// Where the answer is received: `frame` is gone after afterwards(). Null: in memory of its own, which the answer
    /// may keep.
    virtual FrameBuffer* buffer() { return nullptr; }
    /// After answer(), when the next questions are on their way: for what takes long.
    virtual void afterwards() {}

    std::string clientId;                 ///< The connection sets it.
    std::chrono::milliseconds patience{}; ///< from when the broker can begin with it
    bool sentBefore = false;              ///< over a connection that had died meanwhile
    bool once = false; ///< a change: never sent again; without an answer nobody knows whether it was done
};

template <class Response, class Request>
class QuestionOf final : public Question {
public:
    using ResponseHandler = broker::Function<void(Result<Response>)>;
    QuestionOf(Request request, QString what, Versions allowed, ResponseHandler take)
        : m_request(std::move(request))
        , m_what(std::move(what))
        , m_allowed(allowed)
        , m_take(std::move(take)) {}

    Result<std::vector<std::byte>> frame(const BrokerVersions& versions, std::int32_t correlation) override {
        const auto version = TRY(versions.of<Request>(m_what, m_allowed));
        m_version = version;
        return frameOf(m_request, m_version, correlation, clientId);
    }
    Result<std::chrono::milliseconds> answer(const broker::Slice& frame, const BrokerVersions& versions,
                                             std::int32_t correlation) override {
        protocol::Reader reader(frame);
        const auto head = protocol::decodeResponseHead(reader, Request::kApiKey, m_version);
        if (!head || *head != correlation)
            return unreadable(Reason::tr("a response that does not match the request"));
        auto response = Response::decode(reader, m_version);
        if (!response)
            return unreadable(translatedLibraryMessage(response.error().message));
        const auto quiet = versions.quietAfter(*response);
        m_take(std::move(*response));
        return quiet;
    }
    void fail(const Error& error) override { m_take(std::unexpected(error)); }

private:
    std::unexpected<Error> unreadable(const QString& why) {
        const Error error{ErrorCode::Corrupt, m_what, why, 0};
        m_take(std::unexpected(error));
        return std::unexpected(error);
    }

    Request m_request;
    QString m_what;
    Versions m_allowed;
    ResponseHandler m_take;
    std::int16_t m_version = 0;
};

} // namespace models::wire
