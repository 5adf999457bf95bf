#pragma once
// Inside models/sending: the rules of a subject's data contract, which serializers run and Samsa does not. Pure.

#include "models/registry/schema_types.h"
#include "models/sending/finding.h"

namespace models::sending {

/// For data that Samsa writes under this version. A rule that would encrypt it makes a harm, and any other a warning.
QList<Finding> checkContractRules(const registry::SchemaVersion& version);

} // namespace models::sending
