#pragma once
// What is to be copied, where to, and how. Values, any thread.

#include "models/client/client_config.h"
#include "models/formats/import_options.h"
#include "models/replay/copy_options.h"
#include "models/sending/offset_range.h"

#include <QList>
#include <QString>
#include <memory>

namespace models::replay {

struct Edits;
class OneTimeSource;

using sending::Range;

/// Where a range begins or ends, the same for all partitions.
struct Bound {
    enum class Kind { Edge, Offset, Time } kind = Kind::Edge; ///< Edge: the first message there is, or the end as it is when the plan is made
    qint64 value = 0;                                         ///< an offset, or milliseconds since 1970
    qint64 agoMs = -1; ///< of a time like "2 h ago", whose value is different every time it is typed
    bool operator==(const Bound&) const = default;
};
/// "120345" is an offset, "" the edge, anything else a time (base/moment.h). Invalid: none of these; the reason is a
/// sentence.
Result<Bound> parseBound(const QString& text);
/// The same back, for the identity of an order and for people.
QString toText(const Bound& bound);

/// ByKey: the partitioner chooses. Keep: partition N goes to partition N.
enum class Placement { ByKey, Keep };

struct Order {
    QString id;      ///< "r-8f3a1c20"; empty until it is planned
    QString request; ///< identity of what was asked for; empty until it is planned
    qint64 job = 0;  ///< The same as a number that every computer agrees on, or 0 if that is not known.
    bool named = false; ///< `id` is the user's own: what is done under this name is never done again
    client::ClientConfig source;
    client::ClientConfig target;
    QString sourceTopic;
    QString targetTopic;
    Placement placement = Placement::ByKey;
    Bound from;
    Bound until;
    QList<Range> ranges;           ///< sorted, disjoint; a selection, or what from and until came to
    bool chosen = false;           ///< The user chose the ranges.
    QString file; ///< not empty: its messages instead of a topic's; `sourceTopic` is its name then, and they are
                  ///< partition 0
    /// If it is set, the messages come from there, and not from a topic or a file.
    std::shared_ptr<OneTimeSource> oneTimeSource;
    formats::ImportOptions reading;     ///< of the file
    std::shared_ptr<const Edits> edits; ///< what is changed in each message on its way (edits.h); null: nothing
    QString sourceCluster;              ///< its id; empty until it is planned
    qint64 messagesPerSecond = 0;  ///< 0 = no limit
    bool withoutTransactions = false; ///< even where the target has them
    bool showsOriginals = false;      ///< The user knows that Kafka Connect's secrets are copied in clear.
    CopyOptions options;
    QString storedOptions;      ///< Those of a stored replay. Planning reads them into `options` and `decided`.
    masking::Masks sourceMasks; ///< The rules and the secret of the source's connection. They are never stored.
    QList<Range> alreadySent;   ///< What a trial has sent. It is left out, unless the target topic is gone.
    /// A plan reads about this many offsets at most, and leaves the rest of the selection to the run. With 0, it reads
    /// whatever it needs.
    qint64 planningOffsetsMax = 0;

    // The plan sets these.
    CopyDecisions decided;
    QString replaces; ///< The ID of a stored replay that this one starts over. It may be this one's own name.
    /// Whether it starts over because the target has lost what `replaces` had sent.
    enum class Restart {
        None,
        Clean,     ///< Nothing is sent twice.
        MayRepeat, ///< Some of those messages may still be there.
    };
    Restart restart = Restart::None;
    bool storesContent = false; ///< Whether its filter, edits and piped input may be stored (masking/stored_content.h).
    bool planned = false;       ///< The ranges and decisions are final, even if the ranges are empty.
    bool needsSelection = false; ///< The times, the filter and the limit have yet to be applied to the ranges.
    /// What becomes of a dead letter whose headers name a masked topic.
    enum class MaskedLetters {
        Original, ///< It stays in its cluster.
        Masked,
        Unexpected, ///< The plan has not announced masked messages, so the copy stops there.
    };
    MaskedLetters maskedLetters = MaskedLetters::Original;

    /// Whether a later run can read the source again. Only then is a position stored, and are transactions used.
    [[nodiscard]] bool canBeReadAgain() const { return !oneTimeSource; }
    [[nodiscard]] qint64 offsetCount() const; ///< how many offsets the ranges hold: messages at most
};

/// What may be the user's own name of a replay: letters, digits, '.', '_' and '-', at most 100. It becomes part of a
/// group's name and of a file's.
Result<void> checkReplayName(const QString& name);

/// Sorted, overlapping and touching ones joined, empty ones dropped.
QList<Range> joined(QList<Range> ranges);

// These take and return joined ranges.
qint64 offsetCountOf(const QList<Range>& ranges);
bool covers(const QList<Range>& ranges, int partition, qint64 offset);
QList<Range> firstOffsets(const QList<Range>& ranges, qint64 count);
QList<Range> without(const QList<Range>& ranges, const QList<Range>& removed);

/// Reads "0:5-9,2:17", in which both ends of a range are included. Blanks and line breaks also separate the items.
Result<QList<Range>> parseOffsets(const QString& text);
/// The text that parseOffsets reads.
QString offsetsText(const QList<Range>& ranges, QChar separator = u',');

} // namespace models::replay
