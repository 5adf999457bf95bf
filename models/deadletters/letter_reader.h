#pragma once
// Turns a message into what the window may show of it as a dead letter. One worker uses a reader, because it may wait
// for the schema registry.

#include "models/deadletters/dead_letter.h"
#include "models/masking/masker.h"
#include "models/serdes/decode.h"

#include <QDeadlineTimer>

namespace models::deadletters {

struct LetterSource {
    QString topic;
    masking::Masks masks = {};
    std::shared_ptr<const serdes::Decoder> keyDecoder = std::make_shared<serdes::Decoder>();
    std::shared_ptr<const serdes::Decoder> valueDecoder = std::make_shared<serdes::Decoder>();
    QDeadlineTimer deadline = QDeadlineTimer::Forever; ///< Then readLetters() returns what it has found so far.
};

struct ShownLetter {
    DeadLetter failure;
    client::Record record; ///< It is masked. Record::mask says why, if its key and value are withheld.
};

struct Payload {
    QString text; ///< The decoded value, safe to show.
    QString note; ///< Its format, and what is masked, cut or wrong.
};

class LetterReader {
public:
    explicit LetterReader(LetterSource source)
        : m_source(std::move(source))
        , m_masker(m_source.masks, m_source.topic, m_source.keyDecoder, m_source.valueDecoder) {}

    /// Returns nothing if the message has no failure headers, or if masking took them away.
    std::optional<ShownLetter> read(const client::Record& record);
    /// The masked key of a stored message, in one short line. It is empty if there is none, or if it is withheld.
    QString keyOf(const client::Record& record);
    [[nodiscard]] Payload payloadOf(const client::Record& shown) const;
    /// The decoded value in one line, safe to show. An ellipsis ends it if it is longer than `bytesMax`.
    [[nodiscard]] serdes::Decoded lineOf(const client::Record& shown, qsizetype bytesMax) const;
    /// The number of dead letters so far that masking left nothing of.
    [[nodiscard]] qint64 withheldCount() const { return m_withheld; }

private:
    std::optional<ShownLetter> readMasked(const client::Record& record);

    LetterSource m_source;
    masking::Masker m_masker;
    qint64 m_withheld = 0;
};

} // namespace models::deadletters
