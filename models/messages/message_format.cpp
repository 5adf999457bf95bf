#include "models/messages/message_format.h"

#include "models/base/format.h"

#include <QCoreApplication>

namespace models::messages {
namespace {

struct FormatText {
    Q_DECLARE_TR_FUNCTIONS(MessageFormat)
};

/// Appends the placeholders of one message.
struct PlaceholderWriter {
    std::string& to;
    const MessageView& message;
    const Decoding& decoding;
    bool escapes;
    bool isForPeople;
    QString problem = {};

    void bytes(std::string_view text) {
        if (escapes)
            to += serdes::safeText(serdes::asByteArray(text)).toStdString();
        else
            to += text;
    }
    void part(bool ofKey) {
        std::string decoded;
        bytes(decodedText(message.part(ofKey), decoding, decoded, problem, isForPeople));
    }
    void headers() {
        for (const auto& header : message.headers) {
            to += &header == message.headers.data() ? "" : ",";
            bytes(header.name);
            to += '=';
            bytes(header.value.data() == nullptr ? "NULL" : header.value);
        }
    }
    void length(std::string_view text) { to += std::to_string(text.data() == nullptr ? -1 : std::ssize(text)); }
    void write(char placeholder) {
        switch (placeholder) {
        case 'k':
            return part(true);
        case 's':
        case 'v':
            return part(false);
        case 'K':
            return length(message.key);
        case 'S':
        case 'V':
            return length(message.value);
        case 'h':
            return headers();
        case 't':
            return bytes(message.topic);
        case 'p':
            return bytes(std::to_string(message.partition));
        case 'o':
            return bytes(std::to_string(message.offset));
        case 'T':
        case 'd':
            return bytes(std::to_string(message.timestampMs));
        default:
            return;
        }
    }
    void forPeople() {
        to += (message.timestampMs < 0 ? QStringLiteral("no timestamp") : format::dateTime(message.timestampMs))
                  .toStdString();
        to.append("  ").append(message.topic);
        to += "  partition " + std::to_string(message.partition) + "  offset " + std::to_string(message.offset);
        if (message.key.data() != nullptr) {
            to += "  key ";
            part(true);
        }
        to += message.headers.empty() ? "" : "  headers ";
        headers();
        if (message.mask != nullptr && !message.mask->fields.isEmpty())
            bytes("  masked " + message.mask->fields.join(u',').toStdString());
        to += "\n  ";
        if (message.isWithheld())
            bytes("(withheld) " + message.mask->withheld.toStdString());
        else if (message.value.data() == nullptr)
            to += "(tombstone)";
        else
            part(false);
        to += '\n';
    }
};

} // namespace

Result<MessageFormat> MessageFormat::parse(std::string_view text) {
    constexpr std::string_view kPlaceholders = "ksvKSVhtpoTd", kEscapes = "nrt\\", kEscaped = "\n\r\t\\";
    const auto invalid = [](const QString& why) {
        return fail(ErrorCode::Invalid, QStringLiteral("--format"),
                    why + QStringLiteral("; ") +
                        FormatText::tr("use %k (key), %v or %s (value), %h (headers), %t (topic), %p (partition), %o "
                                       "(offset), %T or %d (timestamp), %K and %V (lengths), %%, \\n and \\t"));
    };
    MessageFormat format;
    format.m_pieces.emplace_back();
    for (std::size_t at = 0; at < text.size(); ++at) {
        auto& piece = format.m_pieces.back();
        const char next = at + 1 < text.size() ? text[at + 1] : '\0';
        if (text[at] == '\\' && kEscapes.contains(next)) {
            piece.text += kEscaped[kEscapes.find(text[++at])];
        } else if (const auto hex = text.substr(at, 4); hex.starts_with("\\x") && hex.size() == 4 &&
                                                        std::isxdigit(uchar(hex[2])) && std::isxdigit(uchar(hex[3]))) {
            piece.text += QByteArray::fromHex(serdes::asByteArray(hex.substr(2))).front();
            at += 3;
        } else if (text[at] != '%') {
            piece.text += text[at];
        } else if (next == '%' || next == '{' || next == '}') { // rpk escapes braces.
            piece.text += text[++at];
        } else if (!kPlaceholders.contains(next)) {
            return invalid(FormatText::tr("%1 is not a placeholder").arg(QString::fromUtf8(text.substr(at, 2))));
        } else if (text.substr(at + 2).starts_with('{')) {
            return invalid(FormatText::tr("a placeholder takes no modifier in braces"));
        } else {
            piece.placeholder = text[++at];
            format.m_pieces.emplace_back();
        }
    }
    if (format.m_pieces.size() == 1)
        return invalid(FormatText::tr("the template has no placeholder"));
    return format;
}

QString MessageFormat::append(std::string& to, const MessageView& message, const Decoding& decoding,
                              bool escapes) const {
    PlaceholderWriter writer{to, message, decoding, escapes, m_pieces.empty()};
    if (m_pieces.empty())
        writer.forPeople();
    else if (!message.isWithheld()) // Its line would look like that of a tombstone.
        for (const auto& piece : m_pieces) {
            to += piece.text;
            writer.write(piece.placeholder);
        }
    return writer.problem;
}

} // namespace models::messages
