#pragma once
// Words the newest versions of one subject in two registries, so that different schemas never read alike. Pure.

#include "models/state/cluster_state.h"

namespace models::state {

/// "Avro, version 3". The subject must have been read from a registry.
QString newestVersionText(const Subject& subject);

/// For each side, its newestVersionText() and below it the lines of its schema that the other side lacks.
std::pair<QString, QString> contrastNewest(const Subject& left, const Subject& right);

} // namespace models::state
