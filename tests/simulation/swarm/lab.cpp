#include "tests/simulation/swarm/lab.h"

#include "embedded-broker/lab/active_rules.h"
#include "embedded-broker/lab/link.h"
#include "embedded-broker/lab/parts.h"

namespace tests::swarm {

using broker::lab::Json;

namespace {

/// The simulated supervisor only counts hits, and uses no fault for which a broker has to ask it.
class CountingLink final : public broker::lab::Link {
public:
    std::function<void(int rule, std::int64_t hits)> onHits;

    void tell(std::string_view kind, Json body) override {
        if (kind == "hits")
            for (const Json& each : body.at("hits"))
                onHits(each.at(0).get<int>(), each.at(1).get<std::int64_t>());
    }
    bool offer(std::string_view, Json) override { return true; }
    [[nodiscard]] bool isBehind() const override { return false; }
    void ask(std::string_view, Json, broker::lab::Reply) override {}
    void awaitBegin() override {}
};

Json jumpsOf(const broker::DataClock& clock) {
    Json jumps = Json::array();
    for (const auto& jump : clock.jumps)
        jumps.push_back(Json::array({jump.atMs, jump.byMs}));
    return {{"jumps", jumps}};
}

Json rulesOf(const std::map<int, Lab::Words>& rules, bool likeKafka) {
    Json list = Json::array();
    for (const auto& [id, words] : rules)
        list.push_back({{"id", id}, {"words", words}, {"peers", Json::array()}, {"seed", id}, {"spent", false}});
    return {{"rules", list}, {"likeKafka", likeKafka}};
}

void ignoreReply(const broker::Result<Json>&) {}

} // namespace

struct Lab::Attached {
    explicit Attached(broker::handlers::BrokerContext& context)
        : broker(context)
        , rules(link, context.scheduler) {
        for (const auto make : {broker::lab::makeClientFaults, broker::lab::makeClusterFaults, broker::lab::makeSweeps})
            parts.push_back(make({link, rules, broker}));
    }
    ~Attached() {
        link.forgetHandlers();
        rules.forgetHandlers();
    }
    broker::handlers::BrokerContext& broker;
    CountingLink link;
    broker::lab::ActiveRules rules;
    std::vector<std::unique_ptr<broker::lab::Part>> parts;
};

Lab::Lab(simulation::SimNodes& nodes)
    : m_nodes(nodes) {
    nodes.onAttach = std::bind_front(&Lab::attach, this);
}

Lab::~Lab() {
    for (int node = 1; node <= m_nodes.nodeCount(); ++node)
        m_nodes.kill(node);
}

void Lab::attach(int node, broker::handlers::BrokerContext* parts) {
    if (parts == nullptr) {
        if (m_attached.contains(node))
            image();
        m_attached.erase(node);
        return;
    }
    const auto& attached = m_attached[node] = std::make_unique<Attached>(*parts);
    attached->link.onHits = [this](int rule, std::int64_t count) { hits[m_verbs.at(rule - 1)] += count; };
    attached->link.dispatch("clock", jumpsOf(clock), ignoreReply);
    attached->link.dispatch("rules", rulesOf(m_rules, m_likeKafka), ignoreReply);
}

template <class Body>
void Lab::tellAll(const std::string& kind, const Body& body, const std::string& verb) {
    const auto countHit = [this, verb](const broker::Result<Json>& reply) {
        if (!verb.empty() && reply && reply->value("done", false))
            ++hits[verb];
    };
    for (const auto& [node, attached] : m_attached)
        m_nodes.scheduler(node)->post([this, node, kind, body, countHit] {
            if (const auto found = m_attached.find(node); found != m_attached.end())
                found->second->link.dispatch(kind, body, countHit);
        });
}

void Lab::sendRules() {
    // A node gets the rules as they are by then, because a later task may overtake those that waited for a pause.
    for (const auto& [node, attached] : m_attached)
        m_nodes.scheduler(node)->post([this, node] {
            if (const auto found = m_attached.find(node); found != m_attached.end())
                found->second->link.dispatch("rules", rulesOf(m_rules, m_likeKafka), ignoreReply);
        });
}

void Lab::act(const Words& words) {
    hits.try_emplace(words.front());
    tellAll("act", Json{{"words", words}}, words.front());
}

void Lab::addRule(const Words& words, broker::Duration duration) {
    hits.try_emplace(m_verbs.emplace_back(words.front()));
    const int id = static_cast<int>(m_verbs.size());
    m_rules[id] = words;
    sendRules();
    m_nodes.world().after(duration, [this, id] {
        if (m_rules.erase(id) > 0)
            sendRules();
    });
}

void Lab::setLikeKafka(bool on) {
    m_likeKafka = on;
    sendRules();
}

void Lab::heal() {
    m_rules.clear();
    setLikeKafka(false);
}

broker::Instant Lab::advance(std::int64_t ms) {
    tellAll("roll", Json{{"ms", ms}});
    m_nodes.run(broker::milliseconds(1));
    const auto at = m_nodes.world().now();
    clock.jumps.push_back({m_nodes.world().wallNow(), ms});
    m_nodes.run(broker::milliseconds(2));
    tellAll("clock", jumpsOf(clock));
    tellAll("sweep", Json::object());
    return at;
}

void Lab::compact(const std::string& topic) {
    tellAll("compact", Json{{"topic", topic}});
}

const broker::metadata::MetadataImage& Lab::image() {
    for (const auto& [node, attached] : m_attached)
        if (!m_image || attached->broker.image->offset() > m_image->offset())
            m_image = attached->broker.image;
    return *m_image;
}

broker::handlers::BrokerContext* Lab::partsOf(int node) const {
    const auto found = m_attached.find(node);
    return found == m_attached.end() ? nullptr : &found->second->broker;
}

} // namespace tests::swarm
