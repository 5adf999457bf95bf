#pragma once

namespace tests {

/// Gives the examples of `samsa kubernetes` what they need: a stand-in for kubectl that knows the Strimzi cluster
/// my-cluster. It stays first in PATH until the program ends, so that no test reaches the user's own kubeconfig. It can
/// be called more than once.
void prepareKubernetes();

} // namespace tests
