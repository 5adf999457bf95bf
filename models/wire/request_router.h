#pragma once
// Inside models/wire: brings a request to the broker that can answer it: any, the controller, a group's coordinator.
// What passes by itself (an election, a coordinator that still loads, a transaction that ends) is waited for, within
// the time of a call. Blocking; any thread, several at once.
//
// A change is sent once. When its connection breaks before the answer, the error is TimedOut: it may have been done.

#include "models/base/reason.h"
#include "models/wire/client_runtime.h"
#include "models/wire/kafka_error.h"

namespace models::wire {

/// Whether it is not said for good: another broker, or the same one in a moment, may answer.
bool passes(std::int16_t code);

/// The connections to a cluster. If they are shared (shared_connections.h), so are the last answers about who leads and
/// who coordinates. Those are only first guesses: a broker that is no longer responsible says so.
struct ClusterLink {
    ClusterLink(const client::ClientConfig& config, bool shared)
        : runtime(std::make_shared<ClientRuntime>(config))
        , isShared(shared) {}
    const std::shared_ptr<ClientRuntime> runtime;
    const bool isShared;
    std::mutex mutex; ///< Guards what follows.
    std::shared_ptr<const client::ClusterMetadata> metadata;
    QHash<QString, client::Node> coordinators; ///< By group.
};

class RequestRouter {
public:
    static constexpr std::chrono::seconds kTimeout{15};    ///< of a call
    static constexpr std::chrono::seconds kWaitTimeout{5}; ///< of a question
    /// Of a change, which the broker answers after at most kTimeout, as it is asked to.
    static constexpr std::chrono::seconds kChangeTimeout{20};
    enum class Kind { Question, Change };
    enum class Coordinated { Group, Transaction };

    explicit RequestRouter(const client::ClientConfig& config);

    [[nodiscard]] const std::shared_ptr<ClientRuntime>& runtime() const { return m_runtime; }
    [[nodiscard]] const QList<Address>& servers() const { return m_servers; }
    /// Ends what waits now, and lets every later call fail.
    void cancel();

    /// Each broker that is known in turn, the one that answered last before the others.
    template <class Response, class Request>
    Result<Response> any(const Request& request, const QString& what, Versions allowed = {},
                         Kind kind = Kind::Question) {
        Error last{ErrorCode::Invalid, what, Reason::tr("no bootstrap servers"), 0};
        for (const auto& broker : candidates()) {
            auto answer = at<Response>(broker, request, what, allowed, kind);
            if (answer) {
                noteAnswer(broker);
                return answer;
            }
            last = answer.error();
            if (!isElsewhere(last, kind))
                break;
        }
        return std::unexpected(last);
    }
    template <class Response, class Request>
    Result<Response> at(const Address& broker, const Request& request, const QString& what, Versions allowed = {},
                        Kind kind = Kind::Question) {
        return m_runtime->wait<Response>(
            broker, request, what, kind == Kind::Change ? std::chrono::milliseconds(kChangeTimeout) : kWaitTimeout,
            allowed, kind == Kind::Change);
    }
    /// `find` names the broker; `codeOf` an answer's error, 0 = none. An answer whose error passes is asked for again.
    template <class Response, class Request, class Find, class CodeOf>
    Result<Response> found(Find find, const Request& request, const QString& what, Versions allowed, Kind kind,
                           CodeOf codeOf) {
        const auto until = std::chrono::steady_clock::now() + kTimeout;
        for (int attempt = 0;; ++attempt) {
            Result<Address> broker = find();
            Result<Response> answer =
                broker ? at<Response>(*broker, request, what, allowed, kind) : std::unexpected(broker.error());
            const bool again = answer   ? passes(codeOf(*answer))
                               : broker ? isElsewhere(answer.error(), kind)
                                        : passes(static_cast<std::int16_t>(answer.error().kafkaCode));
            if (!again || !restBefore(until, attempt))
                return answer;
        }
    }

    /// Who takes changes of the cluster: with KRaft any broker, which hands them on.
    Result<Address> controller();
    Result<client::Node> coordinator(const QString& id, Coordinated kind = Coordinated::Group);
    /// Leaves the answer to the other clients of shared connections.
    void noteMetadata(const client::ClusterMetadata& metadata);
    /// Null unless the connections are shared, and one of their clients has asked.
    [[nodiscard]] std::shared_ptr<const client::ClusterMetadata> lastMetadata() const;
    /// The brokers as one of them lists them.
    Result<QList<client::Node>> brokers();
    /// Brokers that any() may ask besides the bootstrap servers.
    void noteBrokers(const QList<Address>& brokers);
    /// The next pause of several attempts; false when there is no time for it, or it was cancelled.
    bool restBefore(std::chrono::steady_clock::time_point until, int attempt);

private:
    static bool isElsewhere(const Error& error, Kind kind) {
        return error.code == ErrorCode::Unreachable || (error.code == ErrorCode::TimedOut && kind == Kind::Question);
    }
    QList<Address> candidates();
    void noteAnswer(const Address& broker);

    const std::shared_ptr<ClusterLink> m_link;
    const std::shared_ptr<ClientRuntime> m_runtime;
    const QList<Address> m_servers;
    std::mutex m_mutex; ///< guards what follows
    std::condition_variable m_woken;
    bool m_cancelled = false;
    QList<Address> m_known;
    std::optional<Address> m_answered; ///< last
    QSet<QString> m_guessed;           ///< Groups whose remembered coordinator this router has tried.
};

} // namespace models::wire
