#pragma once
// What a check has to say about messages that are about to be sent. Values.

#include "models/base/error.h"

namespace models::sending {

struct Finding {
    /// With a blocker, sending would fail, so it does not begin.
    enum class Level { Note, Warning, Blocker } level = Level::Note;
    QString text;                        ///< One or more translated sentences.
    bool isUnchecked = false;            ///< This note says what could not be checked, so it is never folded away.
    ErrorCode code = ErrorCode::Refused; ///< The error that a blocker causes.
    bool operator==(const Finding&) const = default;
};

} // namespace models::sending
