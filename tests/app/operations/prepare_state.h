#pragma once

namespace tests {

/// Writes state.yaml, which the examples of `samsa state` read, into the current folder.
void prepareState();

} // namespace tests
