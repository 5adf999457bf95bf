#pragma once

#include "models/operations/change.h"

namespace models::changes {

/// The back end that decides for every plan whether the messages that it deletes are copied first. models/backup
/// provides it.
struct CopyOffer {
    /// Makes the plan of `asked` keep a copy, or offer one, or say why it has none. It blocks.
    std::function<Result<void>(const operations::Change& asked, operations::Plan& plan, operations::Context& context)>
        addTo;
};

} // namespace models::changes
