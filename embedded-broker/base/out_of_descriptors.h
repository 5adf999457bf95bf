#pragma once
// EMFILE and ENFILE are reported as ErrorCode::NoSpace: as with a full disk, nothing is lost and the caller tries
// again. So is ETXTBSY, which means on Windows that another program has the file open.

#include "embedded-broker/base/error.h"

namespace broker {

/// systemError() appends this to the message of both.
inline constexpr std::string_view kDescriptorAdvice = " (raise the limit with 'ulimit -n' before starting the cluster)";

inline constexpr std::string_view kHeldAdvice = " (close the program that holds it, or check its permissions)";

inline bool isHeldByOthers(const Error& error) {
    return error.code == ErrorCode::NoSpace && error.message.contains(kHeldAdvice);
}

/// A file could not be opened. Unlike other failures of a sync, this one says nothing about the state of the disk.
inline bool isOutOfReach(const Error& error) {
    return (error.code == ErrorCode::NoSpace && error.message.contains(kDescriptorAdvice)) || isHeldByOthers(error);
}

} // namespace broker
