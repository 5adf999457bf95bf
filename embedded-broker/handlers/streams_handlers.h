#pragma once
// The APIs of streams groups (KIP-1071).

namespace broker::handlers {

class HandlerTable;

void addStreamsHandlers(HandlerTable& table);

} // namespace broker::handlers
