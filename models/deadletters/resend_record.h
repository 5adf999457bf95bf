#pragma once
// What is known to have been sent again from one dead-letter topic. It holds the rules for every count and choice:
// which dead letters are open, and which have failed again. A value; resend_storage.h reads it.

#include "models/deadletters/resend_entry.h"
#include "models/sending/offset_range.h"

namespace models::deadletters {

/// One sending of one dead letter.
struct Resend {
    int letterPartition = 0;
    qint64 letterOffset = 0; ///< It is unknown if the letter was sent from an earlier topic of the same name.
    QString run = {};        ///< The ID of the replay.
    QString sender = {};     ///< The login, or else the user's name on the computer. It is empty if it is unknown.
    bool isOwn = false;      ///< The sender is the one who asks.
    qint64 sentMs = 0;
    bool isRepaired = false;           ///< Its key, value or headers were edited.
    client::TopicPartition place = {}; ///< Where it arrived. The topic is empty if that is unknown.
    qint64 offset = client::kUnknown;
    QString placeId = {};               ///< The ID of that topic.
    qint64 letterMs = client::kUnknown; ///< The timestamp of the dead letter.
    OriginalId original = {};
    bool operator==(const Resend&) const = default;
};

/// Dead letters that an earlier version of Samsa has sent from this computer. It did not note where each one arrived.
struct EarlierResend {
    sending::Range range;
    QString run;
    qint64 sentMs = 0;
    qint64 newestMs = 0; ///< A dead letter with a later timestamp has only reused an offset, as it does after a rewind.
};

class ResendRecord {
public:
    ResendRecord() = default;
    /// `ownName` is the sender's name of the one who asks. The entries of an earlier topic with the same name count
    /// for letters that were restored from it, whatever their offsets are now. They never expire.
    ResendRecord(QString topicId, QString ownName, const QList<ResendEntry>& entries,
                 const QList<EarlierResend>& earlier = {});

    /// Earlier versions did not record originals. Pass all letters to this first, so that their repeats count as sent.
    void learn(const LetterIdentity& letter);
    /// The resends that have dealt with this letter, the oldest first: its own, and those of other letters about the
    /// same message. The letter is open if there is none.
    [[nodiscard]] QList<Resend> resendsOf(const LetterIdentity& letter) const;
    /// The resend whose message has failed again and become this letter.
    [[nodiscard]] std::optional<Resend> causeOf(const LetterIdentity& letter) const;

    [[nodiscard]] const QList<ResendEntry>& entries() const { return m_entries; }
    /// The offsets of the letters that were sent, in any order.
    [[nodiscard]] QList<sending::Range> sentRanges() const;
    /// Those of them that learn() has to see.
    [[nodiscard]] QList<sending::Range> earlierRanges() const;
    /// The keys of the entries that no letter needs any more. `firsts` has the first offset of each partition.
    [[nodiscard]] QByteArrayList expiredKeys(const QList<qint64>& firsts) const;

    /// A translated sentence if the cluster's part of the record is missing or may be incomplete.
    QString doubt;

private:
    /// An index into m_entries, and one into that entry's letters.
    using Row = std::pair<qsizetype, qsizetype>;
    using Offset = std::pair<int, qint64>;

    [[nodiscard]] bool isOfEarlierTopic(const ResendEntry& entry) const;
    [[nodiscard]] bool existedAt(const Row& row, qint64 letterMs) const;
    [[nodiscard]] Resend resendAt(const Row& row) const;
    [[nodiscard]] QList<Row> rowsOf(const Offset& offset, qint64 timestampMs, const OriginalId& original) const;
    [[nodiscard]] std::optional<Row> causeRow(const LetterIdentity& letter) const;
    [[nodiscard]] bool precedes(const Row& row, const LetterIdentity& letter) const;
    [[nodiscard]] std::optional<Resend> earlierResendOf(const LetterIdentity& letter) const;

    QString m_topicId;
    QString m_ownName;
    QList<ResendEntry> m_entries;
    QMultiHash<Offset, Row> m_byLetter;
    QMultiHash<quint64, Row> m_byOriginal;
    QMultiHash<std::pair<client::TopicPartition, qint64>, Row> m_byArrival;
    QHash<QString, QList<EarlierResend>> m_earlierByRun; ///< Each list is sorted, and its ranges are disjoint.
    QHash<quint64, Resend> m_earlierByOriginal;
};

} // namespace models::deadletters
