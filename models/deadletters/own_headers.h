#pragma once
// The failure headers that the user has named. They are kept in the profile and apply to every cluster, because an
// application writes the same headers wherever it runs.

#include "models/client/failure_headers.h"
#include "models/operations/change.h"

namespace models::deadletters {

/// The ID of the operation whose form names the headers.
inline constexpr QLatin1String kNameHeadersOperation("topic failure-headers");

/// Replaces the saved names that have the same header for the topic.
struct NameFailureHeaders {
    client::FailureHeaderNames names;
    bool forgets = false; ///< Those names are only removed.
    SAMSA_CHANGE(NameFailureHeaders);
};

/// Gives the saved names to client::setOwnFailureHeaders(). It reads one small file.
Result<void> loadOwnHeaders();

/// What to do about a topic whose messages have no failure headers, in translated sentences.
QString adviceWithoutHeaders();

} // namespace models::deadletters
