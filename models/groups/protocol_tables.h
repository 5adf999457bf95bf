#pragma once
// What only streams groups and share groups have, for the window and the command line.

#include "models/operations/operation.h"
#include "models/session/group_snapshot.h"

namespace models::groups {

PlainTable topologyTable(const session::Group& group);
/// The columns of shareDeliveries().
QList<Column> deliveryColumns();
/// The query `group deliveries`. It takes the argument "group", and answers with one section.
Result<operations::Answer> shareDeliveries(const operations::Arguments& arguments, operations::Context& context);

} // namespace models::groups
