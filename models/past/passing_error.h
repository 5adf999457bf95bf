#pragma once
// Inside models/past: which failures are worth another try.

#include "models/past/offset_reader.h"

namespace models::past {

/// A broker did not answer, or is not ready yet, as during an election.
inline bool isPassing(const Error& error) {
    constexpr int kOffsetNotAvailable = 78; // A new leader does not know its high watermark yet.
    return error.code == ErrorCode::Unreachable || error.code == ErrorCode::TimedOut ||
           (error.code == ErrorCode::Busy && error != budgetError()) || error.kafkaCode == kOffsetNotAvailable;
}

} // namespace models::past
