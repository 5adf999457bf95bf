#pragma once
// Counts the messages of a cluster that are open or have failed again. Dead-letter topics are found by their names. A
// few small ones are read, as are those of which letters were sent again. The others are counted by their offsets,
// which gives an upper bound.

#include "models/client/client_config.h"
#include "models/masking/masks.h"
#include "models/session/snapshots.h"
#include "models/store/database.h"

namespace models::deadletters {

struct WaitingLetters {
    QString topic;         ///< The dead-letter topic.
    QString listedAt = {}; ///< The topic that it is named after, if that has no other one. Otherwise it is `topic`.
    Figure count = {};
    QString origin = {};   ///< The topic that all of them came from. It is empty unless they were read.
    QString consumer = {}; ///< The group or connector that all of them failed in. It is empty unless they were read.
    qint64 sinceMs = 0;    ///< The time of the oldest, or 0 if they were not read.
    QString basis = {};    ///< The offsets and resends that were counted. While they stay, nothing is read again.
    bool isDenied = false; ///< The login may not read the topic, so that is not tried again.
    bool operator==(const WaitingLetters&) const = default;
};

struct LetterCountSource {
    client::ClientConfig config;
    QString clusterId;
    std::shared_ptr<const session::TopicsSnapshot> topics;
    std::shared_ptr<store::Database> database = {}; ///< It may be null.
    masking::Masks masks = {};
};

/// Has one entry for each dead-letter topic that is not empty. `before` is the last result. The call blocks.
QList<WaitingLetters> countWaitingLetters(const LetterCountSource& source, const QList<WaitingLetters>& before);

} // namespace models::deadletters
