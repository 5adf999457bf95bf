#include "embedded-broker/node/quorum_repair.h"

#include "embedded-broker/base/log.h"
#include "embedded-broker/node/format.h"

#include <algorithm>

namespace broker::node {

Result<bool> repairQuorumFiles(const BrokerConfig& config, const QuorumFiles& files) {
    const bool othersCanElect = files.voters >= 3;
    const auto abstain = [&] { return othersCanElect ? noteEmptied(config, files.disk) : Result<void>{}; };
    if (files.logDamaged)
        TRY(abstain());
    auto state = files.electionStore.load();
    if (!state && state.error().code != ErrorCode::Corrupt)
        return std::unexpected(state.error());
    if (!state) {
        log::notice("node", "the record of this node's last vote is damaged and will be rebuilt: {}",
                    state.error().message);
        TRY(abstain());
        TRY(files.electionStore.remove());
        return false;
    }
    if (!*state || (config.isController && !othersCanElect))
        return false;
    // No checksum covers a batch's epoch, and with a wrong one this node would win every election. Where the log is
    // ahead of quorum-state, one of the two is damaged. In a log that has lost its end, the last epoch may be the
    // damage: whatever came behind it seemed to be older, and was cut.
    auto& log = files.log;
    const auto epoch = (*state)->epoch;
    const auto known = files.logDamaged && othersCanElect ? std::min(log.latestEpoch() - 1, epoch) : epoch;
    if (log.latestEpoch() <= known)
        return false;
    const auto end = std::max(log.endOffsetForEpoch(known).endOffset, log.logStartOffset());
    log::warning("node",
                 "the metadata log has records of epoch {} from offset {} on, which may be wrong (the quorum was in "
                 "epoch {}): fetching them again",
                 log.latestEpoch(), end, epoch);
    TRY(abstain());
    TRY(log.truncateTo(end));
    return true;
}

} // namespace broker::node
