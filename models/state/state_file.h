#pragma once
// A cluster's state as YAML. docs/syntax.md describes the format. Any thread.

#include "models/base/error.h"
#include "models/state/cluster_state.h"

namespace models::state {

/// Sorted, without secrets, and without anything that differs between two clusters in the same state.
QString toYaml(const ClusterState& state);
/// Invalid if the text has mistakes. The error's `why` then has a line of text for each: "line 12: …".
/// The files of schemas and seeds must be inside `folder`, the state file's. Without it, the text may name none.
Result<ClusterState> fromYaml(const QString& text, const QString& folder = {});
/// The same for the bytes of a file in UTF-8, or in UTF-16 with a byte order mark.
Result<ClusterState> fromFileContent(const QByteArray& bytes, const QString& folder = {});

} // namespace models::state
