#pragma once
// What the messages of one partition say about a group's lag: the message that it is stuck on, and the keys that fill
// it. Each call reads a bounded part of the partition and blocks, so only workers call. Evidence is masked.

#include "models/client/client_config.h"
#include "models/masking/masks.h"
#include "models/messages/message_difference.h"

namespace models::messages {

/// A topic, and how its messages are decoded and masked.
struct EvidenceSource {
    client::ClientConfig config;
    QString topic;
    masking::Masks masks;
    serdes::Choice key = {};
    serdes::Choice value = {};
};

struct StuckMessage {
    QString topic;
    client::Record record; ///< Record::mask says what is masked or withheld.
    MessageDifference difference;
    serdes::Reading key = {};
    serdes::Reading value = {};
};

/// Reads the first committed message at or after `offset`, and compares it with up to 200 messages before it. Markers
/// and aborted messages are passed over. NotFound if no message follows the offset.
Result<StuckMessage> readStuckMessage(const EvidenceSource& source, int partition, qint64 offset);
/// The JSON has no key, value or header of the message.
QJsonObject toJson(const StuckMessage& message);

struct KeyShare {
    QString key; ///< Decoded, shortened and safe to show.
    qint64 count = 0;
};

struct HotKeys {
    qint64 sampled = 0;
    QList<KeyShare> keys = {}; ///< Up to five keys that occur more than once, the most frequent first.
    QString summary = {};      ///< A translated sentence.
};

/// Counts the keys of the partition's newest 2,000 messages.
Result<HotKeys> readHotKeys(const EvidenceSource& source, int partition);
QJsonObject toJson(const HotKeys& keys);

} // namespace models::messages
