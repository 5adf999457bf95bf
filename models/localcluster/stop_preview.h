#pragma once

#include "models/operations/change.h"

namespace models::localcluster {

/// The back end that adds to a plan what stopping brokers would break. models/maintenance predicts that, and this
/// folder lies below it. `down` are the brokers that do not run now.
struct StopPreview {
    std::function<void(const client::ClientConfig&, const QList<int>& brokers, const QList<int>& down,
                       operations::Plan&)>
        describe;
};

} // namespace models::localcluster
