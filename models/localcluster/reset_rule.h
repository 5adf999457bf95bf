#pragma once

#include <functional>

namespace models::operations {
class Context;
}

namespace models::localcluster {

/// The back end that says whether a reset may keep the cluster's data in a snapshot. Masks decide that, and this folder
/// lies below them.
struct ResetRule {
    std::function<bool(const operations::Context&)> mayKeepContent;
};

} // namespace models::localcluster
