#pragma once

#include "models/groups/reset_offsets.h"

namespace models::applications {

/// Makes a Kafka Streams application start over: rewinds its inputs and deletes the internal topics that are
/// certainly its own.
struct ResetApplication {
    QString id;
    QStringList included = {}; ///< Internal topics in doubt that the user has declared to be the application's.

    // The plan decides these.
    std::optional<groups::ResetOffsets> rewind = {};
    QStringList deleted = {};
    SAMSA_CHANGE(ResetApplication);
};

} // namespace models::applications
