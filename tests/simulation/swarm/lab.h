#pragma once
// The lab of a simulated cluster. Each node runs the real parts of embedded-broker/lab for the clock, for compaction
// and for the faults of clients, leaders and coordinators; this class plays their supervisor.

#include "embedded-broker/base/data_clock.h"
#include "embedded-broker/metadata/metadata_image.h"
#include "tests/support/simulation/sim_nodes.h"

namespace tests::swarm {

class Lab {
public:
    using Words = std::vector<std::string>;

    /// It must be made before the first node starts. It kills all nodes when it is destroyed.
    explicit Lab(simulation::SimNodes& nodes);
    ~Lab();
    Lab(const Lab&) = delete;
    Lab& operator=(const Lab&) = delete;

    /// A fault that happens once, in the words of `samsa cluster fault`.
    void act(const Words& words);
    /// A fault that lasts.
    void addRule(const Words& words, broker::Duration duration);
    void setLikeKafka(bool on);
    void heal();
    /// Runs the cluster for a few milliseconds, and returns when the jump was made.
    broker::Instant advance(std::int64_t ms);
    void compact(const std::string& topic);
    std::map<std::string, std::int64_t> hits; ///< How often each kind of fault that was asked for has had an effect.
    broker::DataClock clock;                  ///< Nodes hear of it when they start.

    // Faults look inside the nodes to choose their targets. The checker never does.
    /// The latest metadata that any node has had.
    const broker::metadata::MetadataImage& image();
    void forgetImage() { m_image = nullptr; }
    /// Null while the node does not serve.
    [[nodiscard]] broker::handlers::BrokerContext* partsOf(int node) const;

private:
    struct Attached;
    void attach(int node, broker::handlers::BrokerContext* parts);
    template <class Body>
    void tellAll(const std::string& kind, const Body& body, const std::string& verb = {});
    void sendRules();

    simulation::SimNodes& m_nodes;
    std::map<int, std::unique_ptr<Attached>> m_attached;
    std::map<int, Words> m_rules;
    Words m_verbs; ///< Of all rules so far, by their IDs.
    bool m_likeKafka = false;
    std::shared_ptr<const broker::metadata::MetadataImage> m_image;
};

} // namespace tests::swarm
