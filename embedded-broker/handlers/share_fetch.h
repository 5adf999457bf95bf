#pragma once
// The requests by which share consumers get and acknowledge records.

namespace broker::handlers {

class HandlerTable;

void addShareFetch(HandlerTable& table);
void addShareAcknowledge(HandlerTable& table);

} // namespace broker::handlers
