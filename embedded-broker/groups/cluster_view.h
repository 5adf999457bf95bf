#pragma once
// What groups need from the cluster's metadata. node/ plugs in the newest image. Loop thread only.

#include "embedded-broker/base/ids.h"
#include "embedded-broker/base/uuid.h"

#include <functional>
#include <optional>
#include <string>
#include <string_view>

namespace broker::groups {

struct TopicFacts {
    std::string_view name; ///< valid until the metadata changes
    Uuid id;
    std::int32_t partitions = 0;
};

/// A group's own configs, or the broker's where it has none.
struct ConsumerTimings {
    std::int32_t sessionTimeoutMs = 45000;
    std::int32_t heartbeatIntervalMs = 5000;
    std::int32_t assignmentIntervalMs = 1000;
};

/// The base class is a cluster without topics or configs.
class ClusterView {
public:
    virtual ~ClusterView() = default;
    [[nodiscard]] virtual std::optional<TopicFacts> topic(std::string_view /*name*/) const { return {}; }
    [[nodiscard]] virtual std::optional<TopicFacts> topic(const Uuid& /*id*/) const { return {}; }
    virtual void forEachTopic(const std::function<void(const std::string& name)>& /*visit*/) const {}
    /// An offset of the metadata log that rises whenever topics or ACLs have changed.
    [[nodiscard]] virtual Offset version() const { return 0; }
    [[nodiscard]] virtual ConsumerTimings timings(const std::string& /*groupId*/) const { return {}; }
    /// The group's own value of a number such as "share.session.timeout.ms", kept within the broker's limits
    /// (group.share.min.session.timeout.ms and its max), or else the broker's (group.share.session.timeout.ms).
    [[nodiscard]] virtual std::optional<std::int64_t> groupNumber(const std::string& /*groupId*/,
                                                                  const std::string& /*name*/) const {
        return {};
    }
};

} // namespace broker::groups
