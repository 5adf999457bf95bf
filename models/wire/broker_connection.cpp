#include "models/wire/broker_connection.h"

#include "embedded-broker/platform/socket.h"
#include "embedded-broker/platform/system.h"
#include "embedded-broker/protocol/messages/api_versions_request.h"
#include "embedded-broker/protocol/messages/api_versions_response.h"
#include "embedded-broker/protocol/messages/sasl_authenticate_request.h"
#include "embedded-broker/protocol/messages/sasl_authenticate_response.h"
#include "embedded-broker/protocol/messages/sasl_handshake_request.h"
#include "embedded-broker/protocol/messages/sasl_handshake_response.h"
#include "models/base/reason.h"
#include "models/network/dial.h"

#include <cerrno>
#include <cstring>

namespace models::wire {
namespace {

constexpr std::size_t kPieceBytes = 1 << 20;
constexpr auto kPieceTimeout =
    std::chrono::seconds(10); ///< for each piece of an answer that has begun: a slow line may take longer for all of it
constexpr std::uint32_t kTlsAlert = 0x1503; ///< how a TLS server complains about a client that does not speak it

/// The reason names the broker, because many callers show nothing but the reason.
Error notResponding(const QString& peer) {
    return {ErrorCode::TimedOut, Attempt::tr("request to the cluster"),
            Reason::tr("the broker at %1 is not responding").arg(peer), 0};
}

/// Of a change whose answer was lost.
Error mayBeDone(const Error& error) {
    return {ErrorCode::TimedOut, error.what,
            Reason::tr("%1 before the response arrived: the request may still have been applied").arg(error.why),
            error.kafkaCode};
}

} // namespace

Dial dialOver(const network::Route& route) {
    return [route](const Address& address, std::chrono::steady_clock::time_point deadline, int cancelFd) {
        return network::dial(route, address.host, address.port, deadline, cancelFd);
    };
}

BrokerConnection::BrokerConnection(ConnectionContext& surroundings, Address address)
    : m_around(surroundings)
    , m_address(std::move(address))
    , m_peer(QStringLiteral("%1:%2").arg(m_address.host).arg(m_address.port)) {}

BrokerConnection::~BrokerConnection() {
    if (m_fd >= 0)
        platform::close(m_fd);
}

template <class Work, class ResponseHandler>
void BrokerConnection::aside(Work work, ResponseHandler take) {
    m_around.helpers.run([weak = weak_from_this(), attempt = m_attempt, loop = m_around.loop,
                          cancelled = m_around.cancelled, work = std::move(work), take = std::move(take)]() mutable {
        loop->post([weak, attempt, take = std::move(take), result = work()]() mutable {
            if (const auto self = weak.lock(); self && self->m_attempt == attempt)
                take(*self, std::move(result));
        });
    });
}

void BrokerConnection::ask(std::unique_ptr<Question> question) {
    if (m_refusal && m_stage == Stage::Closed && Clock::now() < m_notBefore) {
        question->fail(*m_refusal);
        return;
    }
    if (question->once && m_stage == Stage::Ready && m_inFlight.empty() && m_waiting.empty() &&
        Clock::now() - m_answeredAt > kIdleTimeMax)
        fault(ErrorCode::Unreachable, Reason::tr("the connection was idle for too long"));
    m_waiting.push_back(std::move(question));
    if (m_stage == Stage::Ready && !m_answering)
        sendWaiting();
    else if (m_stage == Stage::Closed)
        open();
}

void BrokerConnection::connect() {
    if (m_stage == Stage::Closed)
        open();
}

void BrokerConnection::pass(Milestone milestone, void (BrokerConnection::*next)()) {
    if (m_around.companion == nullptr) {
        (this->*next)();
        return;
    }
    m_around.loop->cancel(m_timer);
    m_next = next;
    m_around.companion->reached(milestone);
}

void BrokerConnection::goOn(std::chrono::milliseconds limit) {
    if (m_next == nullptr)
        return;
    within(limit);
    (this->*std::exchange(m_next, nullptr))();
}

void BrokerConnection::end(const Error& error) {
    auto waiting = std::exchange(m_waiting, {});
    for (auto& [question, correlation] : m_inFlight)
        question->sentBefore = true; // no other connection
    close(error);
    for (auto& question : waiting)
        question->fail(error);
}

// ---- connecting
// -------------------------------------------------------------------------------------------------------------

void BrokerConnection::open() {
    if (Clock::now() >= m_notBefore) {
        dial();
        return;
    }
    m_stage = Stage::Resting;
    m_timer = m_around.loop->at(m_notBefore, [this] {
        m_timer = 0;
        dial();
    });
}

void BrokerConnection::within(std::chrono::milliseconds time) {
    m_around.loop->cancel(m_timer);
    m_timer = m_around.loop->at(Clock::now() + time, [this] {
        m_timer = 0;
        if (m_stage == Stage::Dialing)
            fault(ErrorCode::TimedOut, QString::fromLocal8Bit(platform::errorText(ETIMEDOUT)));
        else
            close(notResponding(m_peer));
    });
}

void BrokerConnection::dial() {
    ++m_attempt;
    m_refusal.reset();
    m_stage = Stage::Dialing;
    m_began = Clock::now();
    within(kDialTimeout);
    aside([dial = m_around.dial, address = m_address, deadline = m_began + kDialTimeout,
           cancelled = m_around.cancelled] { return dial(address, deadline, cancelled->get()); },
          [](BrokerConnection& self, Result<platform::Descriptor> descriptor) {
              if (descriptor)
                  self.dialled(descriptor->release());
              else
                  self.close(descriptor.error());
          });
}

void BrokerConnection::dialled(int descriptor) {
    m_fd = descriptor;
    platform::setBlocking(m_fd, false);
    m_around.loop->watch(m_fd, platform::kReadable, *this);
    within(kLoginTimeout);
    pass(Milestone::Dialled, &BrokerConnection::begin);
}

void BrokerConnection::begin() {
    if (!m_around.security.tls) {
        requestApiVersions();
        return;
    }
    auto tls = Tls::make(m_around.security, m_fd, m_address.host);
    if (!tls) {
        close(tls.error());
        return;
    }
    m_tls = std::move(*tls);
    if (m_around.companion != nullptr)
        m_tls->examine();
    m_stage = Stage::Encrypting;
    encrypt();
}

void BrokerConnection::encrypt() {
    const auto step = m_tls->handshake();
    if (m_around.companion != nullptr)
        m_tlsSeen = m_tls->seen();
    if (step.kind == TlsStep::Kind::Bytes)
        pass(Milestone::Encrypted, &BrokerConnection::requestApiVersions);
    else if (step.kind == TlsStep::Kind::Closed)
        fault(ErrorCode::TlsFailed,
              Reason::tr("the broker closed the connection during the TLS handshake: is this its TLS port?"));
    else
        after(step);
}

void BrokerConnection::requestApiVersions() {
    m_stage = Stage::Negotiating;
    wantWrite(false);
    m_versions.ranges = {{protocol::ApiVersionsRequest::kApiKey, {0, 0}}}; // every broker answers this one
    using Response = protocol::ApiVersionsResponse;
    send(std::make_unique<QuestionOf<Response, protocol::ApiVersionsRequest>>(
        protocol::ApiVersionsRequest{}, Attempt::tr("API versions"), Versions{}, [this](Result<Response> answer) {
            if (!answer)
                return; // the attempt has failed, or does now
            for (const auto& api : answer->apiKeys)
                m_versions.ranges[api.apiKey] = {api.minVersion, api.maxVersion};
            pass(Milestone::Agreed, &BrokerConnection::logIn);
        }));
}

void BrokerConnection::logIn() {
    m_login = Login::of(m_around.security, m_address.host, m_around.cancelled->get());
    if (!m_login) {
        ready();
        return;
    }
    aside([login = m_login, deadline = Clock::now() + kLoginTimeout] { return login->first(deadline); },
          [](BrokerConnection& self, const Result<QByteArray>& first) {
              if (first)
                  self.doHandshake(*first);
              else
                  self.close(first.error());
          });
}

void BrokerConnection::doHandshake(const QByteArray& first) {
    using Response = protocol::SaslHandshakeResponse;
    const QString what = Attempt::tr("log in to %1").arg(m_peer);
    protocol::SaslHandshakeRequest request;
    request.mechanism = Login::mechanismOf(m_around.security);
    // Version 0 is of before Kafka 1.0: what follows it has no frames.
    send(std::make_unique<QuestionOf<Response, protocol::SaslHandshakeRequest>>(
        request, what, Versions{.first = 1},
        [this, what, first, mechanism = request.mechanism](Result<Response> answer) {
            if (answer && answer->errorCode != 0)
                close(unknownMechanism(what, mechanism, answer->mechanisms, answer->errorCode));
            else if (answer)
                exchange(first);
            else if (answer.error().code == ErrorCode::Unsupported)
                close(answer.error());
        }));
}

void BrokerConnection::exchange(const QByteArray& message) {
    using Response = protocol::SaslAuthenticateResponse;
    const QString what = Attempt::tr("log in to %1").arg(m_peer);
    protocol::SaslAuthenticateRequest request;
    request.authBytes =
        broker::Slice::copy(std::string_view(message.constData(), static_cast<std::size_t>(message.size())));
    send(std::make_unique<QuestionOf<Response, protocol::SaslAuthenticateRequest>>(
        std::move(request), what, Versions{}, [this, what](Result<Response> answer) {
            if (!answer) {
                if (answer.error().code == ErrorCode::Unsupported)
                    close(answer.error());
                return;
            }
            if (answer->errorCode != 0) {
                m_login->refused();
                close({ErrorCode::AuthenticationFailed, what,
                       answer->errorMessage ? QString::fromUtf8(answer->errorMessage->substr(0, 500))
                                            : Reason::tr("refused"),
                       answer->errorCode});
                return;
            }
            const auto bytes = answer->authBytes.text();
            aside([login = m_login, bytes = QByteArray(bytes.data(), static_cast<qsizetype>(bytes.size())),
                   deadline = Clock::now() + kLoginTimeout] { return login->next(bytes, deadline); },
                  [](BrokerConnection& self, const Result<std::optional<QByteArray>>& next) {
                      if (!next)
                          self.close(next.error());
                      else if (*next)
                          self.exchange(**next);
                      else
                          self.ready();
                  });
        }));
}

void BrokerConnection::ready() {
    m_login.reset();
    m_around.loop->cancel(m_timer);
    m_openedIn = Clock::now() - m_began;
    m_answered = false;
    m_stage = Stage::Ready;
    if (m_around.companion != nullptr)
        m_around.companion->reached(Milestone::Ready);
    sendWaiting();
}

bool BrokerConnection::asksSsh(const Error& error) {
    const auto& route = m_around.security.route;
    const bool connected = m_stage == Stage::Encrypting || m_stage == Stage::Negotiating;
    if (!connected || m_around.companion != nullptr || (!route.ssh && !route.kubernetes) ||
        (error.code != ErrorCode::Unreachable && error.code != ErrorCode::TlsFailed))
        return false;
    ++m_attempt;
    m_stage = Stage::Dialing; // close() ends it
    m_around.loop->cancel(m_timer);
    m_around.loop->forget(m_fd);
    platform::close(std::exchange(m_fd, -1));
    m_tls.reset();
    m_out.clear();
    aside([error, route, began = m_began,
           address = m_address] { return network::explained(error, route, began, address.host, address.port); },
          [](BrokerConnection& self, const Error& why) { self.close(why); });
    return true;
}

void BrokerConnection::close(const Error& error) {
    if (asksSsh(error))
        return;
    const bool wasReady = m_stage == Stage::Ready && m_around.companion == nullptr;
    const bool kept = wasReady && std::exchange(m_answered, false);
    ++m_attempt;
    m_stage = Stage::Closed;
    m_next = nullptr;
    for (auto* timer : {&m_timer, &m_quiet, &m_late})
        m_around.loop->cancel(*timer);
    m_tls.reset();
    m_login.reset();
    if (m_fd >= 0) {
        m_around.loop->forget(m_fd);
        platform::close(std::exchange(m_fd, -1));
    }
    m_out.clear();
    m_sent = m_headHave = m_frameHave = m_frameSize = 0;
    m_frame.clear();
    m_buffer = nullptr;
    m_quietUntil = {};
    m_wantsWrite = false;

    std::deque<std::unique_ptr<Question>> lost, unknown;
    auto inFlight = std::exchange(m_inFlight, {});
    if (wasReady) {
        // One that was kept may have died since, as brokers close what is idle: once more, over a new one.
        for (auto it = inFlight.rbegin(); it != inFlight.rend(); ++it) {
            if (kept && error.code == ErrorCode::Unreachable && !it->first->once &&
                !std::exchange(it->first->sentBefore, true))
                m_waiting.push_front(std::move(it->first));
            else
                (it->first->once && error.code == ErrorCode::Unreachable ? unknown : lost)
                    .push_front(std::move(it->first));
        }
    } else {
        lost = std::exchange(m_waiting, {});
        for (auto& [question, correlation] : inFlight)
            lost.push_back(std::move(question));
    }
    if (!kept) {
        const auto pause = std::min(kPauseMax, kPauseMin * (1 << std::min(m_failures++, 8)));
        std::uniform_real_distribution<double> jitter(0.8, 1.2);
        m_notBefore = Clock::now() + std::chrono::duration_cast<Clock::duration>(pause * jitter(m_random));
    }
    if (!wasReady && error.code == ErrorCode::AuthenticationFailed &&
        !m_around.security.tokens) { // instead of a refused token another is fetched
        m_refusal = error;
        m_notBefore = Clock::now() + kRefusedPause * (1 << std::clamp(m_failures - 1, 0, 6)); // up to five minutes
    }
    for (auto& question : lost)
        question->fail(error);
    for (auto& question : unknown)
        question->fail(mayBeDone(error));
    if (m_around.companion != nullptr)
        m_around.companion->failed(error);
    if (!m_waiting.empty() && m_stage == Stage::Closed)
        open();
}

// ---- talking
// ----------------------------------------------------------------------------------------------------------------

void BrokerConnection::send(std::unique_ptr<Question> question) {
    const auto correlation = m_correlation++;
    question->clientId = m_around.security.clientId;
    auto frame = question->frame(m_versions, correlation);
    if (!frame) {
        question->fail(frame.error());
        return;
    }
    m_out.push_back(std::move(*frame));
    m_inFlight.emplace_back(std::move(question), correlation);
    if (m_inFlight.size() == 1)
        setDeadline();
    flush();
}

void BrokerConnection::sendWaiting() {
    if (m_quietUntil > Clock::now()) {
        if (m_quiet == 0 && !m_waiting.empty())
            m_quiet = m_around.loop->at(m_quietUntil, [this] {
                m_quiet = 0;
                sendWaiting();
            });
        return;
    }
    while (m_stage == Stage::Ready && !m_waiting.empty() && m_inFlight.size() < kInFlightMax) {
        auto question = std::move(m_waiting.front());
        m_waiting.pop_front();
        send(std::move(question));
    }
}

void BrokerConnection::setDeadline() {
    if (m_inFlight.empty() || m_stage != Stage::Ready)
        return;
    // A distant broker needs more time than a near one, for which `patience` is meant.
    const auto patience = std::max<Clock::duration>(
        m_inFlight.front().first->patience, std::min<Clock::duration>(4 * m_openedIn, std::chrono::seconds(30)));
    m_deadline = std::max(Clock::now(), m_quietUntil) + patience;
    if (m_late == 0 || m_deadline < m_lateAt)
        watchTime();
}

void BrokerConnection::watchTime() {
    m_around.loop->cancel(m_late);
    m_lateAt = m_deadline;
    m_late = m_around.loop->at(m_deadline, [this] {
        m_late = 0;
        if (m_inFlight.empty())
            return;
        if (Clock::now() >= m_deadline)
            close(notResponding(m_peer));
        else
            watchTime(); // it was for one that has been answered
    });
}

void BrokerConnection::onReady(std::uint32_t events) {
    const auto self = shared_from_this();
    const auto attempt = m_attempt;
    if (m_stage == Stage::Encrypting) {
        encrypt();
        return;
    }
    if ((events & ~platform::kWritable) != 0 || m_tls)
        receive();
    if (m_attempt == attempt && !m_out.empty())
        flush();
}

void BrokerConnection::wantWrite(bool wanted) {
    if (std::exchange(m_wantsWrite, wanted) != wanted)
        m_around.loop->rewatch(m_fd, wanted ? platform::kReadable | platform::kWritable : platform::kReadable);
}

void BrokerConnection::flush() {
    while (!m_out.empty()) {
        const auto& frame = m_out.front();
        const auto* from = frame.data() + m_sent;
        const auto left = frame.size() - m_sent;
        if (m_tls) {
            const auto step = m_tls->write(from, left);
            if (step.kind != TlsStep::Kind::Bytes) {
                after(step);
                return;
            }
            m_sent += step.bytes;
        } else if (const auto count = platform::send(m_fd, from, left); count >= 0) {
            m_sent += static_cast<std::size_t>(count);
        } else if (errno == EAGAIN) {
            wantWrite(true);
            return;
        } else {
            fault(ErrorCode::Unreachable, QString::fromLocal8Bit(platform::errorText(errno)));
            return;
        }
        if (m_sent == frame.size()) {
            m_out.pop_front();
            m_sent = 0;
        }
    }
    wantWrite(false);
}

void BrokerConnection::after(const TlsStep& step) {
    if (step.kind == TlsStep::Kind::Closed)
        fault(ErrorCode::Unreachable, Reason::tr("the broker closed the connection"));
    else if (step.kind == TlsStep::Kind::Failed)
        fault(ErrorCode::TlsFailed, m_tls->reason());
    else
        wantWrite(step.kind == TlsStep::Kind::WantWrite);
}

std::size_t BrokerConnection::read(std::byte* to, std::size_t count) {
    if (m_tls) {
        const auto step = m_tls->read(to, count);
        if (step.kind != TlsStep::Kind::Bytes)
            after(step);
        return step.bytes;
    }
    const auto got = platform::receive(m_fd, to, count);
    if (got > 0)
        return static_cast<std::size_t>(got);
    if (got == 0)
        fault(ErrorCode::Unreachable, Reason::tr("the broker closed the connection"));
    else if (errno != EAGAIN)
        fault(ErrorCode::Unreachable, QString::fromLocal8Bit(platform::errorText(errno)));
    return 0;
}

void BrokerConnection::receive() {
    const auto attempt = m_attempt;
    while (m_attempt == attempt) {
        if (m_headHave < m_head.size()) {
            const auto got = read(m_head.data() + m_headHave, m_head.size() - m_headHave);
            m_headHave += got;
            if (got == 0 || (m_headHave == m_head.size() && !takeSize()))
                return;
        } else if (m_frameHave < m_frameSize) {
            const auto into = room();
            const auto got = read(into.data(), into.size());
            if (got == 0)
                return;
            m_frameHave += got;
            if (got == into.size())
                m_deadline = std::max(m_deadline, Clock::now() + kPieceTimeout);
        } else {
            takeFrame();
        }
    }
}

/// Pieces end where a multiple of their size does, so that a slow line has time for each.
std::span<std::byte> BrokerConnection::room() {
    const std::size_t upTo = std::min(m_frameSize, (m_frameHave / kPieceBytes + 1) * kPieceBytes);
    if (m_buffer != nullptr) {
        if (upTo > m_buffer->capacity())
            m_buffer->grow(std::min(m_frameSize, std::max(upTo, m_frameHave * 2)), m_frameHave);
        return {m_buffer->data() + m_frameHave, upTo - m_frameHave};
    }
    if (m_frame.size() < upTo)
        m_frame.resize(upTo);
    return {m_frame.data() + m_frameHave, upTo - m_frameHave};
}

bool BrokerConnection::takeSize() {
    m_frameSize = protocol::loadBig<std::uint32_t>(m_head.data());
    m_buffer = m_inFlight.empty() ? nullptr : m_inFlight.front().first->buffer();
    m_deadline = std::max(m_deadline, Clock::now() + kPieceTimeout);
    if (!m_tls && (m_frameSize >> 16) == kTlsAlert)
        fault(ErrorCode::TlsFailed, Reason::tr("the broker uses TLS, but this connection is not encrypted"));
    else if (m_frameSize > kFrameBytesMax)
        fault(ErrorCode::Corrupt, Reason::tr("a response of %1 bytes: is this a Kafka port?").arg(m_frameSize));
    else
        return true;
    return false;
}

void BrokerConnection::takeFrame() {
    const auto* buffer = std::exchange(m_buffer, nullptr);
    const auto frame = buffer != nullptr ? broker::Slice(nullptr, broker::Bytes(buffer->data(), m_frameSize))
                                         : broker::Slice::take(std::exchange(m_frame, {}));
    m_headHave = m_frameHave = m_frameSize = 0;
    if (m_inFlight.empty()) {
        fault(ErrorCode::Corrupt, Reason::tr("an unexpected response"));
        return;
    }
    const auto question = std::move(m_inFlight.front().first);
    const auto correlation = m_inFlight.front().second;
    m_inFlight.pop_front();
    const auto attempt = m_attempt;
    const bool wasReady = m_stage == Stage::Ready;
    m_answeredAt = Clock::now();
    m_answering = true;
    const auto quiet = question->answer(frame, m_versions, correlation);
    m_answering = false;
    if (m_attempt != attempt)
        return; // a login that was refused
    if (!quiet) {
        close(quiet.error());
        return;
    }
    if (quiet->count() > 0)
        m_quietUntil = Clock::now() + *quiet;
    if (wasReady) {
        m_answered = true;
        m_failures = 0;
    }
    setDeadline();
    sendWaiting();
    question->afterwards();
}

} // namespace models::wire
