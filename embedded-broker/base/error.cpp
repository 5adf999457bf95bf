#include "embedded-broker/base/error.h"

#include "embedded-broker/base/out_of_descriptors.h"
#include "embedded-broker/platform/system.h"

#include <cerrno>
#include <fmt/format.h>

namespace broker {

std::string_view toString(ErrorCode code) {
    switch (code) {
    case ErrorCode::InvalidArgument: return "invalid argument";
    case ErrorCode::NotFound: return "not found";
    case ErrorCode::AlreadyExists: return "already exists";
    case ErrorCode::Corrupt: return "corrupt";
    case ErrorCode::OutOfRange: return "out of range";
    case ErrorCode::IoError: return "input/output error";
    case ErrorCode::NoSpace: return "no space left";
    case ErrorCode::Unavailable: return "unavailable";
    case ErrorCode::TimedOut: return "timed out";
    case ErrorCode::Cancelled: return "cancelled";
    case ErrorCode::Unsupported: return "unsupported";
    case ErrorCode::Busy: return "busy";
    case ErrorCode::Fenced: return "fenced";
    case ErrorCode::NoSuchCluster:
        return "no such cluster";
    case ErrorCode::Internal: return "internal error";
    }
    return "unknown error";
}

Error systemError(std::string_view operation, std::string_view subject, int errnoValue) {
    ErrorCode code = ErrorCode::IoError;
    std::string_view advice;
    switch (errnoValue) {
    case EMFILE:
    case ENFILE:
        advice = kDescriptorAdvice;
        [[fallthrough]];
#ifdef EDQUOT
    case EDQUOT:
#endif
    case ENOSPC:
        code = ErrorCode::NoSpace;
        break;
    case ETXTBSY:
        advice = kHeldAdvice;
        code = ErrorCode::NoSpace;
        break;
    case ENOENT: code = ErrorCode::NotFound; break;
    case EEXIST: code = ErrorCode::AlreadyExists; break;
    case EADDRINUSE: code = ErrorCode::Busy; break;
    default: break;
    }
    return Error{code, fmt::format("{} {}: {}{}", operation, subject, platform::errorText(errnoValue), advice)};
}

} // namespace broker
