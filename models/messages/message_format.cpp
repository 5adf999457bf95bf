#include "models/messages/message_format.h"

#include "models/base/format.h"
#include "models/client/failure_headers.h"

#include <QCoreApplication>

namespace models::messages {
namespace {

struct FormatText {
    Q_DECLARE_TR_FUNCTIONS(MessageFormat)
};

/// Where a dead letter failed, and why.
QStringList linesAbout(const client::DeadLetter& letter) {
    using namespace Qt::StringLiterals;
    constexpr qsizetype kCauseCharactersMax = 300;
    QString origin = u"failed in "_s + letter.topic;
    if (letter.partition >= 0)
        origin += u"  partition %1"_s.arg(letter.partition);
    if (letter.offset >= 0)
        origin += u"  offset %1"_s.arg(letter.offset);
    if (!letter.connector.isEmpty())
        origin += u"  connector "_s + letter.connector;
    else if (!letter.group.isEmpty())
        origin += u"  group "_s + letter.group;
    QStringList parts{client::shortName(letter.exception), letter.message.section(u'\n', 0, 0).trimmed()};
    parts.removeAll(QString());
    if (parts.isEmpty())
        return {origin};
    QString cause = u"cause "_s + parts.join(u": ");
    if (cause.size() > kCauseCharactersMax)
        cause = cause.left(kCauseCharactersMax) + u'…';
    return {origin, cause};
}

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
        const char* separator = "";
        for (const auto& each : message.headers)
            header(std::exchange(separator, ","), each);
    }
    void header(const char* separator, const serdes::HeaderView& header) {
        to += separator;
        bytes(header.name);
        to += '=';
        bytes(header.value.data() == nullptr ? "NULL" : header.value);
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
    [[nodiscard]] std::optional<client::DeadLetter> failure() const {
        QList<client::Header> headers;
        for (const auto& header : message.headers)
            if (header.value.data() != nullptr && isOfFailure(header))
                headers.append({serdes::asByteArray(header.name), serdes::asByteArray(header.value)});
        return client::deadLetterOf(headers);
    }
    static bool isOfFailure(const serdes::HeaderView& header) {
        return client::isFailureHeader(serdes::asByteArray(header.name));
    }
    void forPeople() {
        const auto letter = failure();
        to += (message.timestampMs < 0 ? QStringLiteral("no timestamp") : format::dateTime(message.timestampMs))
                  .toStdString();
        to.append("  ").append(message.topic);
        to += "  partition " + std::to_string(message.partition) + "  offset " + std::to_string(message.offset);
        if (message.key.data() != nullptr) {
            to += "  key ";
            part(true);
        }
        if (message.transaction != wire::TransactionState::Settled)
            to.append("  transaction ").append(idOf(message.transaction));
        const char* separator = "  headers ";
        for (const auto& each : message.headers)
            if (!letter || !isOfFailure(each))
                header(std::exchange(separator, ","), each);
        if (message.mask != nullptr && !message.mask->fields.isEmpty())
            bytes("  masked " + message.mask->fields.join(u',').toStdString());
        for (const auto& line : letter ? linesAbout(*letter) : QStringList()) {
            to += "\n  ";
            bytes(line.toStdString());
        }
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
