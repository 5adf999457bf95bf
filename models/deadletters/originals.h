#pragma once
// Fetches the messages that dead letters are about. A letter cannot be trusted to hold its original: Spring writes the
// listener's object again, and Kafka Streams may write nothing at all. One worker uses it, and its calls block.

#include "models/deadletters/dead_letter.h"
#include "models/deadletters/range_reader.h"
#include "models/wire/packing.h"

#include <map>

namespace models::deadletters {

/// What goes back for one dead letter.
struct RestoredLetter {
    enum class Original {
        Found,
        Removed,    ///< Its offset is within the partition, but holds no message, as after a compaction.
        Gone,       ///< It has expired, or its topic was deleted, or its offset holds another message.
        Unreadable, ///< The login may not read its topic.
        Unknown,    ///< The headers do not name its partition and offset.
    };
    /// It has the letter's partition, offset and failure headers. The rest is the original's, if that was found.
    client::Record record;
    std::optional<DeadLetter> failure = {}; ///< It is empty if the message is no dead letter.
    Original original = Original::Unknown;
    bool mayLackFields = false; ///< The original is missing, and the letter may be an object that was serialized again.

    /// Whether the original is missing, and the letter lacks the value or the key to take its place.
    [[nodiscard]] bool hasNothingToSend() const;
};

/// Whether `candidate`, which is at the offset that the letter names, is the message that failed. The offset alone
/// proves nothing, because a topic that was created again repeats its offsets.
bool isOriginalOf(const client::Record& candidate, const client::Record& letter, const DeadLetter& failure);

class Originals {
public:
    explicit Originals(client::ClientConfig config, IsCancelled isCancelled = {});

    /// Returns one result for each of `letters`, in their order. If a broker does not answer, it fails instead of
    /// taking the original for gone.
    Result<QList<RestoredLetter>> restore(const QList<client::Record>& letters);
    /// How the originals so far were compressed. The codec is empty if none of them was.
    [[nodiscard]] wire::Packing packing() const;

private:
    Result<void> fetch(const QString& topic, const QList<RestoredLetter*>& letters);

    const client::ClientConfig m_config;
    const IsCancelled m_isCancelled;
    std::map<QString, RangeReader> m_readers;
};

} // namespace models::deadletters
