#pragma once
// Disks that lose or change what was synced. Only one is damaged at a time, and only where
// docs/developers/guarantees.md promises that nothing is lost: another replica must be known to have all committed
// records.

#include "tests/simulation/swarm/client.h"
#include "tests/simulation/swarm/lab.h"

namespace tests::swarm {

class Damage {
public:
    Damage(Stage& stage, Lab& lab)
        : m_stage(stage)
        , m_lab(lab) {}

    /// Kills the node and does to its disk what `verb` says. Returns what happened, or nothing if it must not.
    std::optional<std::string> inflict(const std::string& verb, int node, broker::Random& random);
    /// Notes what each running replica has, because a later step may stop it.
    void noteReplicas();
    /// Keeps a copy of the disk for a later `older-disk`.
    void copyDisk(int node);
    /// Starts a node, on an empty disk if its own is lost.
    void start(int node);
    /// Does what a node that cannot start asks for. Returns false if it asks for nothing, or was not damaged.
    bool followAdvice(int node, std::string_view failure);
    /// A rewind has replaced all disks.
    void forget();
    [[nodiscard]] bool any() const { return m_any; }
    void lossReportedBy(int node);
    /// Nothing may be missing from a topic unless a broker that lost it has said so. That is possible although a
    /// partition's only in-sync replica was destroyed, if that had just asked for another one to join it.
    void excuseNoSilentLoss();
    /// The controller still has the registration from before the damage. Fetches that the node sent before may yet
    /// arrive, and make it the only in-sync replica of a partition that is moved to it alone. Or a bit has flipped,
    /// and the node may not have checked that segment yet.
    [[nodiscard]] bool isUnnoticedOn(int node);

private:
    [[nodiscard]] bool hasRecovered(int node);
    [[nodiscard]] bool othersHaveEverything(int node, bool mayLoseOnlyReplicas);
    [[nodiscard]] bool votersAgree();

    Stage& m_stage;
    Lab& m_lab;
    int m_victim = 0;
    Instant m_victimStarted = kNever;
    bool m_needsEmptyDisk = false;
    bool m_flipped = false;
    bool m_any = false;
    broker::BrokerEpoch m_victimEpoch = -1;
    std::map<int, Instant> m_damagedAt;            ///< When each node was last damaged.
    std::set<Instant> m_unreported;                ///< The damages after which their node has reported no loss.
    std::map<int, std::map<Place, Offset>> m_held; ///< For each node, where its committed and synced records end.
    std::map<int, std::map<std::string, std::string>> m_copies;
};

/// The first `count` of "/data" and "/more".
std::vector<std::string> logDirectories(int count);

} // namespace tests::swarm
