#pragma once
// What Samsa's exports say about a message besides its content, and what an import makes of that. Values.

#include <QByteArray>
#include <QString>
#include <expected>
#include <optional>

namespace models::formats {

enum class TransactionState { Committed, Aborted, Open };

/// Reads the field "transaction", which is empty or missing for a committed message. An error is a sentence.
std::expected<TransactionState, QString> transactionStateOf(const QString& word);

/// The notes of one line.
struct ExportNotes {
    TransactionState transaction = TransactionState::Committed;
    QString topic = {};
    std::optional<QByteArray> decodedKey = {}, decodedValue = {}; ///< JSON, as it is written.
    bool hasStoredBytes = false; ///< The line gives the exact bytes of the message, as an export does.
};

struct LineCount {
    qint64 lines = 0; ///< Several messages in one line count as several lines.
    qint64 first = 0;

    void add(qint64 line) {
        if (lines++ == 0)
            first = line;
    }
    void add(const LineCount& later) {
        first = lines > 0 ? first : later.first;
        lines += later.lines;
    }
};

/// The lines of a file about which the plan has something to say.
struct ExportCounts {
    LineCount aborted, open; ///< They are left out.
    // In the following lines, a decoded key or value is not what the bytes beside it decode to.
    LineCount reencoded;      ///< The decoded form is sent, as the user has asked.
    LineCount differsInBytes; ///< People cannot read the bytes, so the edit is probably in the decoded form.
    LineCount differsInText;  ///< The bytes are plain text, so the edit is probably in them.
    LineCount undecodable;    ///< The bytes cannot be decoded here, so nothing could be compared.
    LineCount rounded;        ///< A long number has lost digits in the decoded form, and keeps those of the bytes.

    void add(const ExportCounts& later) {
        using Counts = ExportCounts;
        for (const auto count : {&Counts::aborted, &Counts::open, &Counts::reencoded, &Counts::differsInBytes,
                                 &Counts::differsInText, &Counts::undecodable, &Counts::rounded})
            (this->*count).add(later.*count);
    }
};

} // namespace models::formats
