#pragma once
// Inside models/past: which failures are worth another try.

#include "models/base/error.h"

namespace models::past {

/// A broker did not answer, or is not ready yet, as during an election.
inline bool isPassing(const Error& error) {
    return error.code == ErrorCode::Unreachable || error.code == ErrorCode::TimedOut;
}

} // namespace models::past
