#pragma once
// Kafka Streams stores a version byte and the partition's time, in base64, as the metadata of each offset. That tells
// its group from others even when it has no members.

#include <QString>

namespace models::client {

/// Version 1 and the time -1, which means "unknown". Every release of Streams reads it.
inline constexpr QLatin1String kStreamsCommitWithoutTime("Af//////////");

inline bool isStreamsCommit(const QString& metadata) {
    return metadata.size() >= kStreamsCommitWithoutTime.size() &&
           (metadata.startsWith(u"AQAAA") || metadata.startsWith(u"AgAAA") ||
            metadata.startsWith(kStreamsCommitWithoutTime) || metadata.startsWith(u"Av//////////"));
}

} // namespace models::client
