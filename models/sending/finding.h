#pragma once
// What a check has to say about messages that are about to be sent. Values.

#include "models/operations/harm.h"

namespace models::sending {

using operations::HarmKind;

struct Finding {
    enum class Level {
        Detail,  ///< It is shown on request.
        Note,    ///< It says what follows from the request, or what could not be checked, and is always shown.
        Warning, ///< It could change a careful person's mind.
        Harm,    ///< The messages are sent only if the user allows its `kind`.
        Blocker, ///< Sending would fail, so it does not begin.
    };
    Level level = Level::Detail;
    QString text;                        ///< One or more translated sentences.
    ErrorCode code = ErrorCode::Refused; ///< The error that a blocker causes.
    std::optional<HarmKind> kind = {};   ///< Only a harm has one.

    static Finding harm(HarmKind kind, const QString& text) {
        return {.level = Level::Harm, .text = text, .kind = kind};
    }
    bool operator==(const Finding&) const = default;
};

} // namespace models::sending
