// The calls observe, clients, groups, transactional-ids, checkup, activity, stored-at, traffic and exchange.
// lab/client_tap.cpp describes the brokers' messages.
#include "embedded-broker/base/log.h"
#include "embedded-broker/cluster/checkup_verdict.h"
#include "embedded-broker/cluster/clocks.h"
#include "embedded-broker/cluster/kept_run.h"
#include "embedded-broker/cluster/lab_hub.h"
#include "embedded-broker/faults/rule.h"
#include "embedded-broker/inspect/checkup.h"
#include "embedded-broker/inspect/store_times.h"
#include "embedded-broker/inspect/traffic.h"

#include <cmath>
#include <set>

namespace broker::cluster {

namespace {

constexpr Duration kCaptureLasts = seconds(30);
constexpr Duration kCheckupTimeout = seconds(10);
constexpr Duration kGlanceTimeout = seconds(3);
constexpr Duration kPatientTimeout = seconds(15);
constexpr Duration kReviewDelay = seconds(2);
constexpr int kQuestionRounds = 8;
constexpr std::size_t kQuestionsPerRound = 512;
constexpr std::size_t kWrittenTopicsMax = 1000;

/// Messages per second, over the last few seconds.
class MessageRate {
public:
    void add(WallMs atMs, std::int64_t messages) {
        auto& [second, count] = m_seconds[static_cast<std::size_t>(atMs / 1000) % m_seconds.size()];
        if (std::exchange(second, atMs / 1000) != atMs / 1000)
            count = 0;
        count += messages;
    }

    [[nodiscard]] double perSecond(WallMs sinceMs, WallMs nowMs) const {
        const std::int64_t first = nowMs / 1000 - std::ssize(m_seconds) + 1;
        std::int64_t total = 0;
        for (const auto& [second, count] : m_seconds)
            total += second >= first ? count : 0;
        const WallMs spanMs = std::max<WallMs>(nowMs - std::max(sinceMs, first * 1000), 1000);
        return std::round(static_cast<double>(total) * 10'000 / static_cast<double>(spanMs)) / 10;
    }

private:
    std::array<std::pair<std::int64_t, std::int64_t>, 5> m_seconds{};
};

Duration answerTimeout(const Json& arguments) {
    return arguments.value("patient", false) ? kPatientTimeout : kGlanceTimeout;
}

Json unheardOf(const LabHub::Answers& answers) {
    Json unheard = Json::array();
    for (const auto& [node, answer] : answers)
        if (!answer)
            unheard.push_back(node);
    return unheard;
}

/// Adds up the brokers' counts (lab/client_tap_writes.h) by client and topic.
Json sumOfWrites(const LabHub::Answers& answers) {
    struct Sum {
        inspect::ClientInfo client;
        double perSecond = 0;
        std::set<ProducerId> producerIds;
    };
    std::map<std::pair<std::string, std::string>, Sum> sums;
    WallMs sinceMs = 0;
    bool hasRates = true;
    bool partial = false;
    for (const auto& [node, body] : answers) {
        if (!body || !body->contains("writes")) {
            hasRates = false;
            continue;
        }
        const Json& counts = body->at("writes");
        sinceMs = std::max(sinceMs, counts.at("sinceMs").get<WallMs>());
        hasRates = hasRates && counts.at("hasRates") == true;
        partial = partial || counts.at("partial") == true;
        for (const auto& connection : counts.at("connections")) {
            const auto client = inspect::clientInfoFrom(connection.at("client"));
            for (const auto& topic : connection.at("topics")) {
                Sum& sum = sums[{client.key(), topic.at(0).get<std::string>()}];
                sum.client = client;
                sum.perSecond += topic.at(1).get<double>();
                if (const ProducerId id = topic.at(2); id != kNoProducerId)
                    sum.producerIds.insert(id);
            }
        }
    }
    Json list = Json::array();
    for (const auto& [key, sum] : sums) {
        Json write{
            {"client", key.first}, {"name", sum.client.name}, {"topic", key.second}, {"producerIds", sum.producerIds}};
        if (sum.client.pid != 0)
            write["program"] = sum.client.program;
        if (hasRates && !partial)
            write["perSecond"] = sum.perSecond;
        list.push_back(std::move(write));
    }
    return {{"sinceMs", sinceMs}, {"partial", partial}, {"list", std::move(list)}};
}

class Inspectors {
public:
    explicit Inspectors(LabHub& hub)
        : m_hub(hub) {
        restoreKeptRun(); // Its entries are history, which noteEntry() must not hear of.
        offer("observe", &Inspectors::observe);
        offer("clients", &Inspectors::clients);
        offer("groups", &Inspectors::groups);
        offer("transactional-ids", &Inspectors::transactionalIds);
        offer("stored-at", &Inspectors::storedAt);
        offer("checkup", &Inspectors::checkup);
        offer("activity", &Inspectors::activity);
        offer("traffic", &Inspectors::traffic);
        offer("exchange", &Inspectors::exchange);
        offer("write-out", &Inspectors::writeOut);
        hub.onCall("note-pause", [this](Json pause, LabHub::ClientId, const control::Reply& reply) {
            pause.update({{"kind", "pause"}, {"atMs", wallMs()}}); // From supervisor_snapshots.cpp.
            m_checkup.addEntry(pause);
            reply(Json::object());
        });
        hub.onMessage("tapped", [this](NodeId node, const Json& body, const control::Reply&) { take(node, body); });
        hub.onLaunch([this](NodeId node) {
            m_launchOf[node] = ++m_launches;
            if (m_sinceMs != 0 || m_capture != 0)
                m_hub.tell(node, "tap", tapSettings());
        });
        hub.onEvent([this](const Event& event) { noteEvent(event); });
        hub.onEntry([this](const Json& entry) { noteEntry(entry); });
    }

private:
    using Call = void (Inspectors::*)(const Json& arguments, const control::Reply& reply);

    void offer(std::string name, Call call) {
        m_hub.onCall(std::move(name),
                     [this, call](const Json& arguments, LabHub::ClientId, const control::Reply& reply) {
                         if (m_hub.host().file.engine == Engine::Apache)
                             return reply(fail(ErrorCode::Unsupported,
                                               "this needs Samsa's engine, and the cluster runs Apache Kafka"));
                         (this->*call)(arguments, reply);
                     });
    }

    void restoreKeptRun() {
        auto kept = loadKeptRun(m_hub.host().paths);
        if (!kept)
            return log::warning("lab", "{}", kept.error().message);
        for (auto& entry : kept->timeline)
            m_hub.record(std::move(entry));
        m_keptFindings = std::move(kept->findings);
        if (!m_keptFindings.empty())
            m_keptFindings.push_back(
                toJson(inspect::Finding{.rule = "failed-run",
                                        .level = inspect::Level::Info,
                                        .title = "These findings are from the run that failed",
                                        .detail = "They are replaced once there is something new to judge."}));
    }

    [[nodiscard]] Json tapSettings() const {
        return {{"observeSinceMs", m_sinceMs},
                {"capture", m_capture != 0},
                {"payloads", m_payloads != 0},
                {"own", m_own != 0}};
    }

    /// Starts from the beginning, or stops.
    void setObserving(bool on) {
        m_sinceMs = on ? std::max(wallMs(), m_sinceMs + 1) : 0;
        m_checkup.restart(m_sinceMs);
        m_rates.clear();
        m_writtenTopics.clear();
        m_storeTimes = {};
        ++m_history;
        m_hub.tellAll("tap", tapSettings());
    }

    void noteEvent(const Event& event) {
        const bool ended = event.kind == EventKind::NodeDied || event.kind == EventKind::NodeStopped;
        if (ended || event.kind == EventKind::NodePaused)
            m_checkup.brokerDown(event.node, event.atMs);
        else if (event.kind == EventKind::NodeReady || event.kind == EventKind::NodeResumed)
            m_checkup.brokerUp(event.node, event.atMs);
        if (ended)
            m_traffic.abandon(event.node, "No response");
    }

    void noteEntry(const Json& entry) {
        const auto has = [&entry](const char* name, const Json& value) {
            return entry.contains(name) && entry.at(name) == value;
        };
        if (m_sinceMs == 0 && has("kind", "fault") && (has("phase", "start") || has("phase", "once")))
            setObserving(true);
        m_history += has("rewound", true) ? 1 : 0;
        const auto client = entry.find("client");
        const bool isOwn =
            client != entry.end() && client->is_string() && faults::isSamsaClient(client->get<std::string>());
        if (!has("kind", "rebalance") || (m_sinceMs != 0 && !isOwn))
            m_checkup.addEntry(entry);
    }

    void take(NodeId node, const Json& body) {
        std::map<std::uint64_t, inspect::ClientInfo> clients;
        // A broker that is started again numbers its connections from 1.
        const auto adopt = [&](auto& item) -> const inspect::ClientInfo& {
            const auto [client, isNew] = clients.try_emplace(item.connection);
            if (isNew)
                client->second = inspect::clientInfoFrom(body.at("clients").at(std::to_string(item.connection)));
            item.broker = node;
            item.connection |= m_launchOf[node] << 40U;
            return client->second;
        };
        if (body.contains("traffic")) {
            for (const auto& each : body.at("traffic")) {
                auto event = inspect::trafficEventFrom(each);
                const auto& client = adopt(event);
                m_traffic.add(client, std::move(event));
            }
        }
        m_traffic.addDropped(body.value("droppedTraffic", std::int64_t{0}));
        if (m_sinceMs == 0)
            return;
        if (const auto missed = body.find("missed"); missed != body.end() && missed->at(1) >= m_sinceMs)
            m_checkup.missed(missed->at(0), missed->at(1), missed->at(2));
        if (!body.contains("observations"))
            return;
        for (const auto& each : body.at("observations")) {
            auto observation = inspect::observationFrom(each);
            const auto& client = adopt(observation);
            m_checkup.observe(client, observation);
            const bool writes = observation.kind == inspect::Observation::Kind::Stored;
            if (writes)
                m_storeTimes.add(observation);
            if (!writes && observation.kind != inspect::Observation::Kind::Delivered)
                continue;
            if (const auto* known = m_checkup.client(client.key())) {
                auto& [written, read] = m_rates[known->key];
                (writes ? written : read).add(observation.atMs, observation.next - observation.from);
                if (auto& topics = m_writtenTopics[known->key]; writes && topics.size() < kWrittenTopicsMax)
                    topics.insert(observation.partition.topic);
            }
        }
        // The logs are asked soon, because retention or a deletion may remove the evidence.
        if (m_review == 0)
            m_review = m_hub.after(kReviewDelay,
                                   [this] { askLogs(kQuestionRounds, kGlanceTimeout, {}, [this] { m_review = 0; }); });
    }

    /// Passes the check-up's questions to the leaders, until it has no new ones.
    void askLogs(int rounds, Duration timeout, const std::vector<inspect::LogQuestion>& asked,
                 const std::function<void()>& done) {
        auto questions = m_checkup.questions();
        for (const auto& duplicate : m_checkup.takeDuplicates())
            m_traffic.markDuplicate(duplicate);
        if (questions.size() > kQuestionsPerRound) { // They take turns, since some may never get an answer.
            m_firstQuestion = (m_firstQuestion + kQuestionsPerRound) % questions.size();
            std::ranges::rotate(questions, questions.begin() + static_cast<std::ptrdiff_t>(m_firstQuestion));
            questions.resize(kQuestionsPerRound);
        }
        if (rounds == 0 || questions.empty() || questions == asked)
            return done();
        Json list = Json::array();
        for (const auto& question : questions)
            list.push_back(toJson(question));
        m_hub.askAll("ask-logs", {{"questions", list}}, timeout,
                     [this, rounds, timeout, questions, done, history = m_history](const LabHub::Answers& answers) {
                         if (history == m_history)
                             takeAnswers(questions, answers);
                         askLogs(unheardOf(answers).empty() ? rounds - 1 : std::min(rounds - 1, 1), timeout, questions,
                                 done);
                     });
    }

    void takeAnswers(const std::vector<inspect::LogQuestion>& questions, const LabHub::Answers& answers) {
        std::vector<LeaderEpoch> epochs(questions.size(), kNoEpoch);
        for (const auto& [node, body] : answers) {
            if (!body)
                continue;
            for (const auto& each : body->at("answers")) {
                const std::size_t index = each.at(0);
                const LeaderEpoch epoch = each.at(1);
                if (index >= questions.size() || epoch <= epochs[index]) // A leader that is cut off answers, too.
                    continue;
                epochs[index] = epoch;
                m_checkup.answer(questions[index], inspect::logAnswerFrom(each.at(2)));
            }
        }
    }

    /// Calls `done` with the brokers that did not answer, once the check-up has all that the others have seen.
    void catchUp(Duration timeout, const std::function<void(const Json& unheard)>& done) {
        m_hub.askAll("flush-tap", {}, timeout, [this, timeout, done](const LabHub::Answers& answers) {
            for (const auto& [node, answer] : answers)
                if (!answer && answer.error().code == ErrorCode::TimedOut)
                    m_checkup.missed(wallMs() - 2 * toMs(timeout), wallMs(), 0);
            askLogs(kQuestionRounds, timeout, {}, [done, unheard = unheardOf(answers)] { done(unheard); });
        });
    }

    void observe(const Json& arguments, const control::Reply& reply) {
        const bool on = arguments.value("on", true);
        if (!arguments.value("reset", false) && on == (m_sinceMs != 0))
            return reply(Json{{"sinceMs", m_sinceMs}});
        if (arguments.value("reset", false))
            m_keptFindings.clear();
        setObserving(on);
        m_hub.askAll("flush-tap", {}, kGlanceTimeout,
                     [reply, sinceMs = m_sinceMs](const LabHub::Answers&) { reply(Json{{"sinceMs", sinceMs}}); });
    }

    void checkup(const Json& arguments, const control::Reply& reply) {
        const auto verdict = CheckupVerdict::from(arguments.is_object() ? arguments : Json::object());
        if (!verdict)
            return reply(std::unexpected(verdict.error()));
        if (m_sinceMs == 0)
            setObserving(true);
        catchUp(kCheckupTimeout, [this, reply, verdict = *verdict](const Json& unheard) {
            Json findings = Json::array();
            if (verdict.needsClient() && !m_checkup.sawClient() && m_keptFindings.empty())
                findings.push_back(toJson(inspect::Finding{
                    .rule = "no-client",
                    .level = inspect::Level::Error,
                    .title = "No client produced or consumed",
                    .detail = "The check-up saw none on this cluster while it watched, so it proves nothing.",
                    .fix = "Give the application this cluster's address, or waive the 'no-client' rule"}));
            for (const auto& finding : m_checkup.findings(unheard.empty()))
                findings.push_back(toJson(finding));
            if (findings.empty())
                findings = m_keptFindings;
            verdict.apply(findings);
            reply(Json{{"sinceMs", m_sinceMs},
                       {"findings", std::move(findings)},
                       {"dropped", m_checkup.dropped()},
                       {"unheard", unheard}});
        });
    }

    void activity(const Json& arguments, const control::Reply& reply) {
        m_hub.askAll("flush-tap", {}, kGlanceTimeout,
                     [this, reply, topic = arguments.value("topic", "")](const LabHub::Answers& answers) {
                         Json result = m_checkup.activity(topic, wallMs());
                         for (Json& each : result["clients"])
                             each["writtenTopics"] = m_writtenTopics[inspect::clientInfoFrom(each.at("client")).key()];
                         if (m_sinceMs == 0 || !unheardOf(answers).empty())
                             result["complete"] = false;
                         reply(std::move(result));
                     });
    }

    void storedAt(const Json& arguments, const control::Reply& reply) {
        const Json& at = arguments.at("message");
        reply(Json{{"atMs", m_storeTimes.of({at.at(0), at.at(1)}, at.at(2))}});
    }

    void groups(const Json& arguments, const control::Reply& reply) {
        const Json question{{"topics", arguments.value("topics", std::set<std::string>())}};
        m_hub.askAll("groups", question, answerTimeout(arguments), [reply](const LabHub::Answers& answers) {
            std::set<std::string> topics;
            std::set<std::string> trimmed;
            Json groups = Json::object();
            for (const auto& [node, body] : answers) {
                if (!body)
                    continue;
                topics.merge(body->at("topics").get<std::set<std::string>>());
                trimmed.merge(body->at("trimmed").get<std::set<std::string>>());
                groups.update(body->at("groups"));
            }
            reply(Json{{"topics", topics},
                       {"trimmed", trimmed},
                       {"groups", std::move(groups)},
                       {"unheard", unheardOf(answers)}});
        });
    }

    void transactionalIds(const Json& arguments, const control::Reply& reply) {
        m_hub.askAll("names", {{"name", ""}}, answerTimeout(arguments), [reply](const LabHub::Answers& answers) {
            std::set<std::string> ids;
            Json unheard = Json::array();
            for (const auto& [node, body] : answers) {
                if (body)
                    ids.merge(body->at("transactionalIds").get<std::set<std::string>>());
                if (!body || body->at("complete") != true)
                    unheard.push_back(node);
            }
            reply(Json{{"ids", ids}, {"unheard", std::move(unheard)}});
        });
    }

    void clients(const Json& arguments, const control::Reply& reply) {
        const bool all = arguments.value("all", false);
        const bool writes = arguments.value("writes", false);
        const Json question = arguments.contains("writes") ? Json{{"writes", writes}} : Json::object();
        m_hub.askAll("list-clients", question, answerTimeout(arguments),
                     [this, reply, all, writes](const LabHub::Answers& answers) {
                         std::map<std::string, Json> byKey;
                         for (const auto& [node, body] : answers) {
                             if (!body)
                                 continue;
                             for (Json connection : body->at("connections")) {
                                 const auto client = inspect::clientInfoFrom(connection.at("client"));
                                 if (!all && faults::isSamsaClient(client.name))
                                     continue;
                                 describeClient(byKey[client.key()], client, connection.at("user"));
                                 connection.erase("client");
                                 connection.erase("user");
                                 connection["broker"] = node;
                                 byKey[client.key()]["connections"].push_back(std::move(connection));
                             }
                         }
                         Json list = Json::array();
                         for (auto& [key, client] : byKey)
                             list.push_back(std::move(client));
                         Json result{{"clients", std::move(list)}, {"unheard", unheardOf(answers)}};
                         if (writes)
                             result["writes"] = sumOfWrites(answers);
                         reply(std::move(result));
                     });
    }

    /// Adds what one connection says about its client. One that is still logging in says less than the others.
    void describeClient(Json& json, const inspect::ClientInfo& client, const std::string& principal) const {
        const bool isNew = json.is_null();
        if (isNew || !client.software.empty()) {
            json["software"] = client.software;
            json["version"] = client.version;
        }
        if (isNew || principal != "User:ANONYMOUS")
            json["user"] = principal.starts_with("User:") ? principal.substr(5) : principal;
        if (!isNew)
            return;
        const std::string key = client.key();
        json["key"] = key;
        json["name"] = client.name;
        json["host"] = client.host;
        if (client.pid != 0) {
            json["pid"] = client.pid;
            json["program"] = client.program;
        }
        const auto* observed = m_checkup.client(key);
        json["groups"] = observed != nullptr ? Json(observed->groups) : Json::array();
        json["transactionalIds"] = observed != nullptr ? Json(observed->transactionalIds) : Json::array();
        if (m_sinceMs == 0 || faults::isSamsaClient(client.name))
            return;
        const auto rates = m_rates.find(key);
        json["writesPerSecond"] = rates == m_rates.end() ? 0 : rates->second.first.perSecond(m_sinceMs, wallMs());
        json["readsPerSecond"] = rates == m_rates.end() ? 0 : rates->second.second.perSecond(m_sinceMs, wallMs());
    }

    /// Keeps a part of the capture on for another 30 s. It is on while its timer is set.
    void prolong(LabHub::Timer& timer) {
        m_hub.cancel(timer);
        timer = m_hub.after(kCaptureLasts, [this, &timer] {
            timer = 0;
            m_hub.tellAll("tap", tapSettings());
            if (m_capture == 0)
                m_traffic.abandon(std::nullopt, "Not captured");
        });
    }

    void traffic(const Json& arguments, const control::Reply& reply) {
        const std::string client = arguments.value("client", "");
        const auto limit =
            static_cast<std::size_t>(std::clamp<std::int64_t>(arguments.value("limit", std::int64_t{1000}), 0, 5000));
        const auto after =
            arguments.contains("after") ? std::optional(arguments.at("after").get<std::int64_t>()) : std::nullopt;
        const bool payloads = arguments.value("payloads", false);
        const bool own = faults::isSamsaClient(client.substr(0, client.rfind('@')));
        const Json before = tapSettings();
        prolong(m_capture);
        if (payloads)
            prolong(m_payloads);
        else if (arguments.contains("payloads"))
            m_hub.cancel(std::exchange(m_payloads, 0));
        if (own)
            prolong(m_own);
        if (tapSettings() != before)
            m_hub.tellAll("tap", tapSettings());
        catchUp(kGlanceTimeout, [this, reply, client, limit, after, own](const Json& unheard) {
            Json result = m_traffic.list(after, limit, [&client, own](const std::string& key, const std::string& name) {
                return (own || !faults::isSamsaClient(name)) && (key == client || faults::matchesGlob(client, name));
            });
            result["unheard"] = unheard;
            reply(std::move(result));
        });
    }

    void exchange(const Json& arguments, const control::Reply& reply) { reply(m_traffic.describe(arguments.at("id"))); }

    /// For lab_log_files.cpp. Answers which brokers have written the partition to its segments, and which one leads.
    void writeOut(const Json& arguments, const control::Reply& reply) {
        m_hub.askAll("write-out", arguments, kCheckupTimeout, [reply](const LabHub::Answers& answers) {
            Json result{{"written", Json::array()}, {"leader", kNoNode}};
            for (const auto& [node, body] : answers) {
                if (body && body->at("written") == true)
                    result["written"].push_back(node);
                if (body && body->at("leader") == true)
                    result["leader"] = node;
            }
            reply(std::move(result));
        });
    }

    LabHub& m_hub;
    inspect::Checkup m_checkup{0};
    Json m_keptFindings = Json::array();
    inspect::Traffic m_traffic;
    inspect::StoreTimes m_storeTimes;
    WallMs m_sinceMs = 0;       ///< Zero while the lab is not observing.
    std::int64_t m_history = 0; ///< Rises when answers that are on their way become meaningless.
    std::size_t m_firstQuestion = 0;
    std::map<std::string, std::pair<MessageRate, MessageRate>> m_rates; ///< Writes and reads, by client.
    std::map<std::string, std::set<std::string>> m_writtenTopics;       ///< By client.
    std::map<NodeId, std::uint64_t> m_launchOf;
    std::uint64_t m_launches = 0;
    LabHub::Timer m_review = 0;
    LabHub::Timer m_capture = 0;
    LabHub::Timer m_payloads = 0;
    LabHub::Timer m_own = 0;
};

} // namespace

void addInspectors(LabHub& hub) {
    hub.keep<Inspectors>();
}

} // namespace broker::cluster
