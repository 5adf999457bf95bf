// What the supervisor and a broker say to each other about rules:
//   supervisor: rules      {"rules":[{"id","words","peers","seed","spent"}], "likeKafka"}   replaces all rules
//   supervisor: send-hits  {}           is answered after the hits, and so after all earlier changes
//   broker:     hits       {"hits":[[id, count]]}   since its last report
//   broker:     decide     {"id","pid"} -> {"fires"}   for rules with --nth or --times; the supervisor counts the hit
//   broker:     fault-hit  {"id","text"}
#include "embedded-broker/lab/active_rules.h"

#include "embedded-broker/base/log.h"
#include "embedded-broker/base/random.h"
#include "embedded-broker/lab/link.h"

namespace broker::lab {

class ActiveRules::Impl {
public:
    Impl(Link& supervisor, Scheduler& scheduler)
        : m_supervisor(supervisor)
        , m_scheduler(scheduler) {
        supervisor.on("rules", [this](const Json& body, const Reply&) { replace(body); });
        supervisor.on("send-hits", [this](const Json&, const Reply& reply) {
            sendHits();
            reply(Json::object());
        });
    }
    ~Impl() { m_scheduler.cancel(m_reportTimer); }
    Impl(const Impl&) = delete;
    Impl& operator=(const Impl&) = delete;

    [[nodiscard]] const std::vector<RulePtr>& all() const { return m_rules; }
    [[nodiscard]] bool likeKafka() const { return m_likeKafka; }
    void onChange(std::function<void()> handler) { m_handlers.push_back(std::move(handler)); }

    void forgetHandlers() {
        m_handlers.clear();
        m_forgotten = true;
        sendHits();
    }

    void decide(const faults::Rule& rule, std::function<void(bool)> done, std::int32_t pid) {
        if (m_forgotten)
            return;
        const auto found = m_states.find(rule.id);
        if (found == m_states.end() || found->second.spent)
            return done(false);
        if (rule.trigger.isCounted()) {
            m_supervisor.ask("decide", {{"id", rule.id}, {"pid", pid}},
                             [this, done = std::move(done)](const Result<Json>& answer) {
                                 if (!m_forgotten)
                                     done(answer && answer->value("fires", false));
                             });
            return;
        }
        const bool fires = faults::drawsHit(rule.trigger, *found->second.random);
        if (fires)
            countHits(rule.id, 1);
        done(fires);
    }

    void countHits(std::int32_t rule, std::int64_t hits) {
        m_unreported[rule] += hits;
        if (m_reportTimer == 0 && !m_forgotten)
            m_reportTimer = m_scheduler.after(kReportDelay, [this] { sendHits(); });
    }

    void describeHit(std::int32_t rule, const std::string& text) {
        // A rule that has just ended may still describe the hits that were under way.
        if (const auto found = m_states.find(rule); found != m_states.end()) {
            Instant& paidUntil = found->second.entriesPaidUntil;
            paidUntil = std::max(paidUntil, m_scheduler.now());
            if (paidUntil - m_scheduler.now() >= kEntryBurst * kEntryInterval)
                return;
            paidUntil = paidUntil + kEntryInterval;
        }
        m_supervisor.offer("fault-hit", {{"id", rule}, {"text", text}});
    }

private:
    static constexpr Duration kReportDelay = milliseconds(100);
    static constexpr Duration kEntryInterval = seconds(1);
    static constexpr int kEntryBurst = 10;

    struct State {
        RulePtr rule = {};
        std::unique_ptr<Random> random = {};
        bool spent = false; ///< It fires no more, but what it holds back is not released yet.
        Instant entriesPaidUntil = {};
    };

    void replace(const Json& body) {
        auto before = std::exchange(m_states, {});
        m_rules.clear();
        for (const Json& each : body.at("rules")) {
            const auto id = each.at("id").get<std::int32_t>();
            auto peers = each.at("peers").get<std::vector<NodeId>>();
            State state = std::move(before[id]);
            if (!state.rule || state.rule->peers != peers) {
                auto rule = faults::parseRule(each.at("words").get<std::vector<std::string>>());
                if (!rule) {
                    log::warning("lab", "fault {} is ignored: {}", id, rule.error().message);
                    continue;
                }
                rule->id = id;
                rule->peers = std::move(peers);
                state.rule = std::make_shared<const faults::Rule>(std::move(*rule));
                state.random = makeSeededRandom(each.at("seed").get<std::uint64_t>());
            }
            state.spent = each.at("spent").get<bool>();
            m_rules.push_back(state.rule);
            m_states.emplace(id, std::move(state));
        }
        m_likeKafka = body.at("likeKafka").get<bool>();
        for (const auto& handler : m_handlers)
            handler();
    }

    void sendHits() {
        m_scheduler.cancel(std::exchange(m_reportTimer, 0));
        if (!m_unreported.empty())
            m_supervisor.tell("hits", {{"hits", std::exchange(m_unreported, {})}});
    }

    Link& m_supervisor;
    Scheduler& m_scheduler;
    std::vector<RulePtr> m_rules;
    std::map<std::int32_t, State> m_states;
    bool m_likeKafka = false;
    std::vector<std::function<void()>> m_handlers;
    bool m_forgotten = false;
    std::map<std::int32_t, std::int64_t> m_unreported;
    TimerId m_reportTimer = 0;
};

ActiveRules::ActiveRules(Link& supervisor, Scheduler& scheduler)
    : m_impl(std::make_unique<Impl>(supervisor, scheduler)) {}

ActiveRules::~ActiveRules() = default;

const std::vector<ActiveRules::RulePtr>& ActiveRules::all() const {
    return m_impl->all();
}

bool ActiveRules::likeKafka() const {
    return m_impl->likeKafka();
}

void ActiveRules::onChange(std::function<void()> handler) {
    m_impl->onChange(std::move(handler));
}

void ActiveRules::forgetHandlers() {
    m_impl->forgetHandlers();
}

void ActiveRules::decide(const faults::Rule& rule, std::function<void(bool fires)> done, std::int32_t pid) {
    m_impl->decide(rule, std::move(done), pid);
}

void ActiveRules::countHits(std::int32_t rule, std::int64_t hits) {
    m_impl->countHits(rule, hits);
}

void ActiveRules::describeHit(std::int32_t rule, const std::string& text) {
    m_impl->describeHit(rule, text);
}

} // namespace broker::lab
