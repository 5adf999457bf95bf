#pragma once
// An entry in the record of dead letters that were sent again. docs/developers/formats.md describes it. Pure.

#include "models/deadletters/original_id.h"

namespace models::deadletters {

/// Dead letters of one partition that failed in the same group, and that one run has sent to the same partition.
struct ResendEntry {
    static constexpr qsizetype kLettersMax = 500;
    struct SentLetter {
        qint64 offset = 0;
        qint64 timestampMs = client::kUnknown;
        OriginalId original = {};
        qint64 arrivedAt = client::kUnknown; ///< The offset in `target`.
        bool operator==(const SentLetter&) const = default;
    };

    QString topic;   ///< The dead-letter topic.
    QString topicId; ///< IDs are empty if the brokers do not report them.
    int partition = 0;
    QString run = {};
    QString sender = {};
    qint64 sentMs = 0;
    bool isRepaired = false;
    QString group = {};
    client::TopicPartition target = {};
    QString targetId = {};
    /// The end of each partition of the dead-letter topic before the letters were sent. No earlier letter can be the
    /// result of this resend.
    QList<qint64> ends = {};
    QList<SentLetter> letters = {}; ///< There is at least one.

    /// The start of all keys that belong to a dead-letter topic of this name.
    static QByteArray keyPrefix(const QString& topic);
    [[nodiscard]] QByteArray key() const;
    [[nodiscard]] QByteArray value() const;
    /// It returns nothing if the key or the value is not one that this version can read.
    static std::optional<ResendEntry> parse(const QByteArray& key, const QByteArray& value);
    bool operator==(const ResendEntry&) const = default;
};

} // namespace models::deadletters
