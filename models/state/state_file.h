#pragma once
// A cluster's state as YAML. docs/state.md describes the format. Pure; any thread.

#include "models/base/error.h"
#include "models/state/cluster_state.h"

namespace models::state {

/// Sorted, without secrets, and without anything that differs between two clusters in the same state.
QString toYaml(const ClusterState& state);
/// Invalid if the text has mistakes. The error's `why` then has a line of text for each: "line 12: …".
Result<ClusterState> fromYaml(const QString& text);
/// The same for the bytes of a file in UTF-8 or UTF-16, with or without a byte order mark.
Result<ClusterState> fromFileContent(const QByteArray& bytes);

} // namespace models::state
