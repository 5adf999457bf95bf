#pragma once

#include "models/operations/change.h"

namespace models::changes {

/// The back end that says in a plan whether a copy of the messages can be kept first. models/backup provides it.
struct CopyOffer {
    /// Adds the offer to the plan, if there is one. It blocks.
    std::function<void(operations::Plan& plan, operations::Context& context)> addTo;
};

} // namespace models::changes
