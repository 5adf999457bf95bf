// ListGroups (16): the groups that this broker coordinates, filtered by state and type.
#include "embedded-broker/base/names.h"
#include "embedded-broker/groups/group_coordinator.h"
#include "embedded-broker/handlers/access.h"
#include "embedded-broker/handlers/broker_context.h"
#include "embedded-broker/handlers/group_error_codes.h"
#include "embedded-broker/handlers/group_handlers.h"
#include "embedded-broker/protocol/messages/list_groups_request.h"
#include "embedded-broker/protocol/messages/list_groups_response.h"

#include <algorithm>
#include <set>

namespace broker::handlers {
namespace {

/// A list of states or types. They are compared without regard to case, as in Kafka.
class GroupFilter {
public:
    explicit GroupFilter(const std::vector<std::string>& wanted) {
        for (const auto& each : wanted)
            m_wanted.insert(lowerCase(each));
        if (m_wanted.contains("not_ready")) // Kafka's filter knows the state NotReady only by this name.
            m_wanted.insert("notready");
    }
    [[nodiscard]] bool accepts(std::string_view value) const {
        return m_wanted.empty() || m_wanted.contains(lowerCase(value));
    }

private:
    std::set<std::string> m_wanted;
};

void handle(BrokerContext& broker, Request<protocol::ListGroupsRequest> request) {
    protocol::ListGroupsResponse response;
    if (broker.unreadableLogs.anyOf("__consumer_offsets")) { // A partial list would look complete.
        response.errorCode = protocol::code(protocol::KafkaError::CoordinatorNotAvailable);
        return request.reply(response);
    }
    const Access access(broker, request.origin());
    const bool all = access.cluster(Operation::Describe);
    const GroupFilter types(request->typesFilter);
    const GroupFilter states(request->statesFilter);
    auto listing = broker.groups->list();
    response.errorCode = errorCode(listing.error);
    for (auto& group : listing.groups) {
        const auto state = toString(group.state);
        if (!types.accepts(group.type) || !states.accepts(state) ||
            (!all && !access.group(Operation::Describe, group.groupId)))
            continue;
        auto& each = response.groups.emplace_back();
        each.groupId = std::move(group.groupId);
        each.protocolType = std::move(group.protocolType);
        each.groupState = state;
        each.groupType = group.type;
    }
    request.reply(response);
}

} // namespace

void addListGroups(HandlerTable& table) { table.add<protocol::ListGroupsRequest>(handle); }

} // namespace broker::handlers
