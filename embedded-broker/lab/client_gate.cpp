#include "embedded-broker/lab/client_gate.h"

#include "embedded-broker/inspect/process_lookup.h"
#include "embedded-broker/lab/client_tap_observations.h"
#include "embedded-broker/lab/request_subjects.h"
#include "embedded-broker/protocol/frame_walker.h"

#include <algorithm>
#include <fmt/format.h>

namespace broker::lab {
namespace {

/// A client that writes to a closed connection gives up the responses that it has not read yet, and repeats their
/// requests. It therefore gets this long to read them before a fault closes the connection.
constexpr Duration kTimeToReadResponses = milliseconds(200);

/// Returns when a frame has passed a link that is busy until `freeAt`.
Instant afterTransfer(Instant freeAt, Instant now, std::uint64_t bytes, std::int64_t bytesPerSecond) {
    constexpr Duration kTimerSlack = milliseconds(2); // Late timers would otherwise lower the rate of small frames.
    constexpr std::uint64_t kSizePrefix = 4;
    const std::chrono::duration<double> time(static_cast<double>(bytes + kSizePrefix) /
                                             static_cast<double>(std::max<std::int64_t>(bytesPerSecond, 1)));
    return std::max(freeAt, now - kTimerSlack) + std::chrono::duration_cast<Duration>(time);
}

bool hasRecords(const protocol::FrameField& field) {
    return (field.name == "records" && !field.content.empty()) || std::ranges::any_of(field.fields, hasRecords);
}

} // namespace

void lookUpClientPid(const handlers::BrokerContext& broker, const handlers::Origin& origin,
                     std::function<void(std::int32_t)> done) {
    constexpr std::uint64_t kLookupKey = (std::uint64_t{1} << 60) + 1; // One key, so lookups take one thread at most.
    const auto pid = std::make_shared<std::int32_t>(0);
    broker.checkPool->submit(
        kLookupKey,
        [pid, address = origin.clientAddress, port = advertisedPortOf(broker, origin)] {
            const auto quick = inspect::quickProcessOf(address, port, {});
            if (const auto process = quick ? quick : inspect::processOf(address))
                *pid = process->pid;
        },
        [pid, done = std::move(done)] { done(*pid); });
}

ClientGate::ClientGate(Owner& owner, ActiveRules& rules, const handlers::BrokerContext& broker,
                       std::shared_ptr<handlers::FaultTarget> session)
    : m_owner(owner)
    , m_rules(rules)
    , m_broker(broker)
    , m_session(std::move(session)) {}

ClientGate::~ClientGate() {
    endWait(m_requestWait);
    endWait(m_responseWait);
    m_session->forgetFaults();
    if (!isIdle())
        m_session->disconnect(0);
}

bool ClientGate::selects(const faults::Rule& rule) const {
    return selectsClient(rule.selector, m_session->origin(), m_session->clientId()) &&
           (rule.selector.pid == 0 || rule.selector.pid == m_pid);
}

bool ClientGate::knowsProcess() {
    const auto needsProcess = [this](const ActiveRules::RulePtr& rule) {
        return (rule->selector.pid != 0 || rule->verb == faults::Verb::Crash) &&
               selectsClient(rule->selector, m_session->origin(), m_session->clientId());
    };
    if (m_pid || std::ranges::none_of(m_owner.clientRules(), needsProcess))
        return true;
    if (!std::exchange(m_lookingUp, true))
        lookUpClientPid(m_broker, m_session->origin(), [weak = weak_from_this()](std::int32_t pid) {
            if (const auto self = weak.lock()) {
                self->m_pid = pid;
                self->rulesChanged();
            }
        });
    return false;
}

std::string ClientGate::clientName() const {
    return m_session->clientId().empty() ? m_session->origin().clientAddress : m_session->clientId();
}

void ClientGate::rulesChanged() {
    const auto self = shared_from_this();
    for (Wait* wait : {&m_requestWait, &m_responseWait}) {
        if (!wait->rule)
            continue;
        if (std::ranges::none_of(m_owner.clientRules(),
                                 [wait](const auto& rule) { return rule->id == wait->rule->id; })) {
            endWait(*wait);
            (wait == &m_requestWait ? m_requestsFreeAt : m_responsesFreeAt) = {};
        }
    }
    m_session->sendResponses();
    advance();
}

void ClientGate::closed(bool byBroker) {
    const auto self = shared_from_this();
    m_closed = true;
    endWait(m_responseWait);
    // What a client sent before it left still arrives, as it does over TCP.
    if (byBroker || m_closesAt)
        dropRequests();
    m_closesAt.reset();
    m_owner.gateChanged(*this);
}

void ClientGate::endWait(Wait& wait) {
    m_broker.scheduler.cancel(std::exchange(wait, {}).timer);
}

// --- Requests
// ---------------------------------------------------------------------------------------------------------

void ClientGate::take(std::uint64_t ticket, handlers::RequestContext request) {
    const auto self = shared_from_this();
    const Instant received = request.received();
    m_waitingBytes += request.frame().size();
    m_requests.push_back({.ticket = ticket, .request = std::move(request), .arrives = received});
    m_owner.requestArrived();
    advance();
}

void ClientGate::advance() {
    if (m_advancing)
        return;
    const auto self = shared_from_this();
    m_advancing = true;
    while (!m_requests.empty() && !m_deciding && !m_requestWait.rule && step()) {
    }
    m_advancing = false;
    if (isIdle())
        m_owner.gateChanged(*this);
}

bool ClientGate::step() {
    WaitingRequest& first = m_requests.front();
    if (m_closesAt && first.ticket > *m_closesAt)
        return false;
    if (!first.rules) {
        if (!knowsProcess() || isBehindCut())
            return false;
        first.rules = rulesFor(first.request);
    }
    if (first.rules->empty()) {
        m_session->run(takeFirst());
        return true;
    }
    const auto rule = std::move(first.rules->front());
    first.rules->pop_front();
    decide(rule);
    return true;
}

bool ClientGate::isBehindCut() {
    for (const auto& rule : m_owner.clientRules()) {
        if (rule->verb != faults::Verb::Cut || rule->oneWay || !selects(*rule))
            continue;
        for (auto each = m_requests.rbegin(); each != m_requests.rend() && !each->countedAsCut; ++each) {
            each->countedAsCut = true;
            m_session->mark(each->ticket, {.fault = rule->id});
            m_rules.countHits(rule->id);
        }
        return true;
    }
    return false;
}

std::deque<ActiveRules::RulePtr> ClientGate::rulesFor(const handlers::RequestContext& request) const {
    std::deque<ActiveRules::RulePtr> matching;
    std::optional<RequestSubjects> subjects;
    for (const auto& rule : m_owner.clientRules()) {
        if (rule->verb == faults::Verb::Cut || !selects(*rule) || (rule->api && *rule->api != request.apiKey()))
            continue;
        if (rule->api) {
            if (!subjects)
                subjects = subjectsOf(m_broker, request);
            if (!subjects || !selectsSubjects(*rule, *subjects))
                continue;
        }
        matching.push_back(rule);
    }
    return matching;
}

void ClientGate::decide(const ActiveRules::RulePtr& rule) {
    // No hit is spent on a connection that has closed or is about to.
    const bool closes = rule->verb == faults::Verb::Disconnect || rule->verb == faults::Verb::LoseResponse;
    if (closes && (m_closed || m_closesAt))
        return;
    const WaitingRequest& first = m_requests.front();
    const auto api = static_cast<protocol::ApiKey>(first.request.apiKey());
    if (rule->verb == faults::Verb::Crash && (api == protocol::ApiKey::Fetch || api == protocol::ApiKey::ShareFetch))
        return m_fetches.push_back({first.ticket, first.request.version(), rule});
    m_deciding = true;
    const auto carryOn = [weak = weak_from_this(), rule](bool fires) {
        const auto self = weak.lock();
        if (!self)
            return;
        self->m_deciding = false;
        if (fires && !self->m_requests.empty())
            self->apply(rule);
        self->advance();
    };
    m_rules.decide(*rule, carryOn, m_pid.value_or(0));
}

void ClientGate::apply(const ActiveRules::RulePtr& rule) {
    WaitingRequest& first = m_requests.front();
    const auto api = protocol::apiName(first.request.apiKey());
    const Instant now = m_broker.scheduler.now();
    m_session->mark(first.ticket, {.fault = rule->id, .responseLost = rule->verb == faults::Verb::LoseResponse});
    switch (rule->verb) {
    case faults::Verb::Delay:
        first.arrives = first.arrives + rule->duration;
        return waitUntil(first.arrives, rule);
    case faults::Verb::Bandwidth:
        m_requestsFreeAt = afterTransfer(m_requestsFreeAt, now, first.request.frame().size(), rule->bytesPerSecond);
        return waitUntil(m_requestsFreeAt, rule);
    case faults::Verb::Hold:
        m_rules.describeHit(rule->id, fmt::format("Held back {} from {}", api, clientName()));
        return waitUntil(now + rule->duration, rule);
    case faults::Verb::Error:
        m_rules.describeHit(rule->id,
                            fmt::format("Answered {} from {} with {}", api, clientName(), protocol::name(rule->error)));
        first.request.injectedErrors().push_back(injectedErrorOf(*rule, m_broker));
        return;
    case faults::Verb::LoseResponse:
        m_rules.describeHit(rule->id, fmt::format("Dropped {} {} response to {}",
                                                  std::string_view("AEIO").contains(api.front()) ? "an" : "a", api,
                                                  clientName()));
        if (!m_closed)
            m_closesAt = first.ticket;
        return;
    case faults::Verb::Disconnect:
        m_rules.describeHit(rule->id, fmt::format("Disconnected {} when it sent {}", clientName(), api));
        if (m_closed)
            return dropRequests();
        m_closesAt = first.ticket;
        return takeFirst().nothing();
    default: // The supervisor carries out a crash. The request still takes effect.
        return;
    }
}

void ClientGate::waitUntil(Instant when, const ActiveRules::RulePtr& rule) {
    if (when <= m_broker.scheduler.now())
        return;
    m_requestWait = {rule, m_broker.scheduler.at(when, [this] {
                         m_requestWait = {};
                         advance();
                     })};
}

handlers::RequestContext ClientGate::takeFirst() {
    auto request = std::move(m_requests.front().request);
    m_requests.pop_front();
    m_waitingBytes -= request.frame().size();
    return request;
}

void ClientGate::dropRequests() {
    endWait(m_requestWait);
    m_requests.clear();
    m_waitingBytes = 0;
}

// --- Responses
// --------------------------------------------------------------------------------------------------------

ClientGate::Release ClientGate::release(std::uint64_t ticket, const Payload* response) {
    const bool last = ticket == m_closesAt;
    if (response == nullptr && !last)
        return Release::Send;
    if (m_responseWait.timer != 0 || !knowsProcess())
        return Release::Wait;
    for (const auto& rule : m_owner.clientRules()) {
        if (rule->verb != faults::Verb::Cut || !selects(*rule))
            continue;
        if (!last && std::exchange(m_cutResponse, ticket) != ticket) {
            m_session->mark(ticket, {.fault = rule->id});
            m_rules.countHits(rule->id);
        }
        return Release::Wait;
    }
    if (last)
        return releaseLast();
    if (limitsResponse(ticket, response->size()))
        return Release::Wait;
    m_lastSent = m_broker.scheduler.now();
    reportFetch(ticket, *response);
    return Release::Send;
}

void ClientGate::reportFetch(std::uint64_t ticket, const Payload& response) {
    for (; !m_fetches.empty() && m_fetches.front().ticket <= ticket; m_fetches.pop_front()) {
        const WatchedFetch& fetch = m_fetches.front();
        const std::string bytes = fetch.ticket == ticket ? bytesOfResponse(response).value_or("") : "";
        const auto fields = protocol::walkResponse(asBytes(bytes), fetch.rule->api.value_or(-1), fetch.version);
        if (fields && hasRecords(*fields))
            m_rules.decide(*fetch.rule, [](bool) {}, m_pid.value_or(0));
    }
}

ClientGate::Release ClientGate::releaseLast() {
    const Instant now = m_broker.scheduler.now();
    if (m_session->hasUnsentBytes())
        m_lastSent = now;
    if (!m_lastSent || now >= *m_lastSent + kTimeToReadResponses)
        return Release::Close;
    offerResponsesAt(*m_lastSent + kTimeToReadResponses, nullptr);
    return Release::Wait;
}

bool ClientGate::limitsResponse(std::uint64_t ticket, std::uint64_t bytes) {
    ActiveRules::RulePtr slowest;
    for (const auto& rule : m_owner.clientRules())
        if (rule->verb == faults::Verb::Bandwidth && selects(*rule) &&
            (!slowest || rule->bytesPerSecond < slowest->bytesPerSecond))
            slowest = rule;
    if (!slowest || std::exchange(m_limitedResponse, ticket) == ticket)
        return false;
    const Instant now = m_broker.scheduler.now();
    m_rules.countHits(slowest->id);
    m_responsesFreeAt = afterTransfer(m_responsesFreeAt, now, bytes, slowest->bytesPerSecond);
    if (m_responsesFreeAt <= now)
        return false;
    offerResponsesAt(m_responsesFreeAt, slowest);
    return true;
}

void ClientGate::offerResponsesAt(Instant when, const ActiveRules::RulePtr& rule) {
    m_responseWait = {rule, m_broker.scheduler.at(when, [this] {
                          const auto self = shared_from_this();
                          m_responseWait = {};
                          m_session->sendResponses();
                      })};
}

} // namespace broker::lab
