#pragma once
// Keeps a classic group in its first rebalance, with a placeholder member that never finishes joining. The real members
// get their IDs meanwhile, but they read nothing, and the coordinator writes no record. So a past that names these
// members can be written before the group's first real record. The calls block.

#include "app/demo/group_records.h"
#include "models/wire/request_router.h"

namespace app::demo {

class HeldGroup {
public:
    HeldGroup(models::client::ClientConfig config, const ShopGroup& group);
    /// The placeholder leaves, which lets the rebalance end.
    ~HeldGroup();
    HeldGroup(const HeldGroup&) = delete;
    HeldGroup& operator=(const HeldGroup&) = delete;

    /// Call it before the real members start.
    models::Result<void> hold();
    /// Waits until all real members have asked to join. They are sorted by ID.
    models::Result<std::vector<RecordedMember>> awaitMembers();
    /// Call it every few seconds.
    models::Result<void> keepHolding();
    /// A running coordinator does not read what others write to its log, so it has to be told where the members start.
    models::Result<void> commit(const std::vector<RecordedCommit>& commits);

    [[nodiscard]] const ShopGroup& group() const { return m_group; }

private:
    /// It fails unless `codeOf` returns 0 for the response.
    template <class Response, class Request, class CodeOf>
    models::Result<Response> ask(const Request& request, models::wire::Versions versions, CodeOf codeOf);

    const ShopGroup& m_group;
    models::wire::RequestRouter m_router;
    std::string m_memberId;
    std::int32_t m_generation = -1;
};

} // namespace app::demo
