#pragma once
// How the file names the parts of an ACL.

#include "models/client/access_types.h"

#include <QMap>

namespace models::state {

/// "topic", "transactional-id"
const QMap<QString, client::AclResource>& aclResourceWords();
/// "Read", "DescribeConfigs"
const QMap<QString, client::AclOperation>& aclOperationWords();
/// False for an ACL of a newer Kafka, with a part that has no word.
bool hasWords(const client::AclRule& rule);

} // namespace models::state
