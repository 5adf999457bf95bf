#pragma once
// Turns the lines of a stream into messages as they come, for `samsa produce`. It holds a few megabytes of the input,
// and a hash of each line that is not yet acknowledged. One thread uses it.

#include "models/compose/destination.h"
#include "models/formats/import_encoder.h"
#include "models/replay/number_ranges.h"
#include "models/replay/replay_control.h"
#include "models/sending/sender.h"

namespace models::compose {

using replay::NumberRanges;
using replay::Remainder;

class LineFeed {
public:
    struct Options {
        QByteArray keySeparator = {};       ///< If it is empty, the whole line is the value.
        std::optional<QByteArray> key = {}; ///< The key of all messages.
        /// Keys and values with one of these texts are null.
        QByteArrayList nullMarkers = {};
        QList<client::Header> headers = {};
        bool takesAnyText = false; ///< Whether exported messages and pieces of JSON are sent instead of being refused.
        QStringList words = {};    ///< The same as options of the command, without the content of messages.
        NumberRanges wanted = NumberRanges::from(1); ///< Other lines are passed over.
        /// If it is set, nothing is sent unless checksumFor(wanted) gives the same.
        std::optional<quint32> checksum = {};
        sending::Listener listener = {};
    };
    /// It blocks, and behaves like read(2). A thread of its own calls it, and may outlive the feed.
    using Read = std::function<std::int64_t(char* into, std::size_t size)>;

    /// Nothing is read before the first call of next().
    LineFeed(Options options, Read read, const Draft& draft, const Destination& destination);
    ~LineFeed();

    /// The lines so far have been handed to the producer. If a message has arrived before, their text is dropped.
    void beginBatch();
    /// Makes the next line's message, and reuses the memory of `record`, whose offset is the line's number. Returns
    /// false if none has come within `wait`. After a failure, the next call tries the same line again.
    Result<bool> next(client::Record& record, std::chrono::milliseconds wait, replay::ReplayControl& control);
    /// Adds to an error which line it is about.
    static Error refusalOf(qint64 line, const Error& error);
    /// Notes that the brokers have acknowledged the messages of all lines before `next`.
    void confirm(qint64 next);
    /// Puts back the messages from this line on. It reaches back to beginBatch(), or to the start if none has arrived.
    void goBackTo(qint64 line);
    /// Ends the sending. `lost` are the lines that were handed over, but not acknowledged.
    /// After an interrupt, the input may have been cut short, so its end does not count.
    void finish(const Remainder& lost, qint64 uncertain, bool wasInterrupted);

    [[nodiscard]] const Options& options() const { return m_options; }
    [[nodiscard]] bool hasEnded() const { return isDrained() && !m_awaitsChecksum; }
    /// Whether this line or an earlier one has said that it was exported with masks.
    [[nodiscard]] bool isMasked(qint64 line) const { return line >= m_firstMaskedLine; }
    /// No line up to this one is missing.
    [[nodiscard]] qint64 confirmedLines() const { return m_linesBeforeLoss.value_or(m_confirmedLines); }
    /// The wanted lines that have not arrived, including those that were never read.
    [[nodiscard]] const Remainder& remainder() const { return m_remainder; }
    /// The lines that another run has to send. They include those that a longer input would have after this one's end.
    [[nodiscard]] NumberRanges linesToContinue() const;
    /// Identifies the lines that `wanted` passes over before its last range, whatever their order. It is empty if they
    /// have not all been read. No wanted line may be confirmed yet.
    [[nodiscard]] std::optional<quint32> checksumFor(const NumberRanges& wanted) const;
    /// How many messages may have arrived without being acknowledged.
    [[nodiscard]] qint64 uncertain() const { return m_uncertain; }

    QStringList notes; ///< Sentences for the user. They may quote a line, so no error contains them.

private:
    struct Inbox;
    [[nodiscard]] bool isDrained() const { return m_isClosed && m_at == m_buffer.size(); }
    /// Puts back the line that was read last, and returns an error that names it.
    std::unexpected<Error> refuse(const QString& why);
    void confirmUpTo(qint64 line);
    /// Returns false if it has to wait for more of the input.
    Result<bool> verifyInput(std::chrono::milliseconds wait);
    Result<bool> fill(std::chrono::milliseconds wait);
    Result<void> checkFirstLine(std::string_view line);
    Result<void> checkWholeJson(std::string_view line);
    Result<void> parse(std::string_view line, client::Record& record);
    Result<void> store(std::string_view text, bool isBase64, std::optional<QByteArray>& bytes);

    const Options m_options;
    Read m_read;
    const bool m_isKeyBase64, m_isValueBase64;
    std::optional<formats::ImportEncoder> m_encoder;
    std::shared_ptr<Inbox> m_inbox;
    std::string m_buffer;
    std::size_t m_kept = 0; ///< The text before it is no longer needed.
    std::size_t m_lineStart = 0;
    std::size_t m_at = 0, m_scanned = 0; ///< The next line begins at the first, and has no end before the second.
    qint64 m_line = 0, m_confirmedLines = 0;
    qint64 m_droppedLines = 0;     ///< So many lines end before `m_kept`.
    std::vector<quint32> m_hashes; ///< Of the lines that were read and are not confirmed.
    qint64 m_lastMessageLine = 0;  ///< No later line has become a message.
    qint64 m_firstMaskedLine = INT64_MAX;
    std::optional<qint64> m_linesBeforeLoss;
    quint32 m_confirmedChecksum = 0; ///< Of all confirmed lines.
    bool m_awaitsChecksum = m_options.checksum.has_value();
    Remainder m_remainder{.notSent = m_options.wanted};
    qint64 m_uncertain = 0;
    bool m_isClosed = false, m_hasArrivals = false;
    bool m_hasMessages = false, m_hasWarnedOfJson = false;
};

} // namespace models::compose
