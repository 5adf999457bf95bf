#include "models/deadletters/letter_reader.h"

#include "models/messages/topic_decoding.h"

#include <QCoreApplication>

namespace models::deadletters {
namespace {

struct PayloadText {
    Q_DECLARE_TR_FUNCTIONS(DeadLetters)
};

constexpr qsizetype kPayloadBytesMax = 128 << 10;

} // namespace

std::optional<ShownLetter> LetterReader::read(const client::Record& record) {
    const auto failure = deadLetterOf(record.headers);
    if (!failure)
        return std::nullopt;
    if (!m_masker.appliesTo(record))
        return ShownLetter{*failure, record};
    auto shown = readMasked(record);
    m_withheld += shown ? 0 : 1;
    return shown;
}

std::optional<ShownLetter> LetterReader::readMasked(const client::Record& record) {
    auto masked = m_masker.mask(record);
    QString withheld;
    if (!masked) { // Many dead letters cannot be decoded. Their headers still say where they failed.
        withheld = masked.error();
        auto headersOnly = record;
        headersOnly.key = headersOnly.value = std::nullopt;
        masked = m_masker.mask(headersOnly);
    }
    const auto failure = masked ? deadLetterOf(masked->headers) : std::nullopt;
    if (!failure)
        return std::nullopt;
    ShownLetter shown{*failure, *masked};
    client::removeFailureHeaders(shown.record.headers);
    if (!withheld.isEmpty()) {
        shown.record.mask = std::make_shared<client::MaskNote>(client::MaskNote{{}, withheld});
        shown.failure.message.clear(); // These two may quote the message.
        shown.failure.stackTrace.clear();
    }
    return shown;
}

QString LetterReader::keyOf(const client::Record& record) {
    constexpr int kKeyLengthMax = 80;
    const auto key = record.key && m_masker.appliesTo(record) ? m_masker.maskOrWithhold(record).key : record.key;
    return key ? serdes::preview(*key, serdes::Format::Automatic, kKeyLengthMax) : QString();
}

serdes::Decoded LetterReader::lineOf(const client::Record& shown, qsizetype bytesMax) const {
    if (!shown.value)
        return {};
    const messages::PartOf part(shown, false);
    std::string json;
    const auto reading = m_source.valueDecoder->write(part.part(), json, false, serdes::SchemaSource::Wait::Yes,
                                                      static_cast<std::size_t>(bytesMax));
    const QByteArray bytes = reading.hasTree ? QByteArray::fromStdString(json) : shown.value->mid(reading.begin);
    const bool isCut = bytes.size() > bytesMax || (reading.hasTree && reading.isCut);
    const QString text = serdes::safeText(bytes.left(bytesMax));
    return {reading.format, isCut ? QString(text + u'…') : text, {}, isCut};
}

Payload LetterReader::payloadOf(const client::Record& shown) const {
    if (shown.mask && !shown.mask->withheld.isEmpty())
        return {{},
                PayloadText::tr("The message and its error text are withheld, because it could not be masked. %1")
                    .arg(shown.mask->withheld)};
    if (!shown.value)
        return {{}, PayloadText::tr("The message has no value.")};
    const messages::PartOf part(shown, false);
    std::string decoded;
    const auto reading =
        m_source.valueDecoder->write(part.part(), decoded, true, serdes::SchemaSource::Wait::Yes, kPayloadBytesMax);
    const auto shownText = reading.hasTree ? serdes::Decoded{reading.format,
                                                             serdes::safeText(QByteArray::fromStdString(decoded), true),
                                                             {},
                                                             reading.isCut}
                                           : serdes::decode(shown.value->mid(reading.begin), reading.format,
                                                            reading.format == serdes::Format::Hex ? kPayloadBytesMax / 8
                                                                                                  : kPayloadBytesMax);
    QStringList notes{reading.title()};
    if (shown.mask)
        notes.append(PayloadText::tr("masked"));
    if (shownText.truncated)
        notes.append(PayloadText::tr("only the start is shown"));
    if (!reading.problem.isEmpty())
        notes.append(reading.problem);
    return {shownText.text, notes.join(u" \u00b7 ")};
}

} // namespace models::deadletters
