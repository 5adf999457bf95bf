#pragma once
// Tells a change that was wholly refused from one that failed halfway.

#include "models/base/error.h"

namespace models {

/// Whether the other side has answered that it did not carry out the request.
inline bool wasTurnedDown(const Error& error) {
    constexpr int kUnknownServerError = -1;
    return error.kafkaCode != kUnknownServerError &&
           (error.isRefusal() || error.code == ErrorCode::NotFound || error.code == ErrorCode::AlreadyExists ||
            error.code == ErrorCode::Unsupported || error.code == ErrorCode::AuthenticationFailed);
}

/// Passes on the result of one step of a change. The step must succeed or fail as a whole.
template <class T>
Result<T> asStep(bool isFirst, Result<T> result) {
    if (!result)
        result.error().changedNothing = isFirst && wasTurnedDown(result.error());
    return result;
}

/// The same for a step that can fail in part, and so sets Error::changedNothing itself.
template <class T>
Result<T> asSteps(bool areFirst, Result<T> result) {
    if (!result && !areFirst)
        result.error().changedNothing = false;
    return result;
}

} // namespace models
