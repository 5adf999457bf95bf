#include "models/base/file_text.h"

#include "embedded-broker/base/java_properties.h"
#include "models/base/reason.h"
#include "models/base/text_conversion.h"

#include <QRegularExpression>
#include <QStringConverter>
#include <algorithm>
#include <utility>

namespace models {
namespace {

/// No encoding has a character of more than four bytes.
constexpr std::size_t kPartialCharacterBytesMax = 3;

std::optional<QByteArray> convertWholeFile(const QByteArray& bytes, FileDecoder& decoder) {
    std::string utf8;
    if (!decoder.append({bytes.constData(), static_cast<std::size_t>(bytes.size())}, utf8) || !decoder.isComplete())
        return std::nullopt;
    return QByteArray::fromStdString(utf8);
}

/// A zero is valid UTF-8, but it comes from UTF-16 or from binary data.
bool isPlainUtf8Text(const QByteArray& bytes) {
    return bytes.isValidUtf8() && !bytes.contains('\0');
}

} // namespace

Result<QString> decodeFile(const QByteArray& bytes, const QString& name, const std::optional<QString>& encoding) {
    TRY(checkEncoding(encoding.value_or(QString())));
    FileDecoder decoder(encoding.value_or(QString()));
    const auto utf8 = convertWholeFile(bytes, decoder);
    if (utf8 && isPlainUtf8Text(*utf8))
        return QString::fromUtf8(*utf8);
    QString cause = Reason::tr("the file is not %1 text").arg(decoder.encoding());
    if (utf8 && decoder.encoding().isEmpty()) {
        const QByteArrayList lines = utf8->split('\n');
        const qsizetype index = std::ranges::find_if_not(lines, isPlainUtf8Text) - lines.begin();
        cause = Reason::tr("line %1 is not UTF-8 text").arg(index + 1);
    }
    return fail(ErrorCode::Invalid, name,
                encoding ? Reason::tr("%1; name the file's encoding (--encoding), or save it as UTF-8").arg(cause)
                         : Reason::tr("%1; save the file as UTF-8").arg(cause));
}

QByteArray convertedIfMarked(const QByteArray& bytes) {
    FileDecoder decoder;
    return convertWholeFile(bytes, decoder).value_or(bytes);
}

QString decodeSettingsFile(const QByteArray& bytes) {
    return QString::fromStdString(broker::utf8OfProperties(convertedIfMarked(bytes).toStdString()));
}

Result<void> checkEncoding(const QString& encoding) {
    // UTF-7 and ISO-2022 switch between character sets, so their pieces cannot be converted one by one.
    static const QRegularExpression plainName(QStringLiteral(R"(\A(?!.*(2022|utf-?7))[\w.-]+\z)"),
                                              QRegularExpression::CaseInsensitiveOption);
    const QString other = FileDecoder(encoding).encoding();
    if (other.isEmpty() || (other.contains(plainName) && convertText({}, other.toStdString(), "UTF-8")))
        return {};
    return fail(
        ErrorCode::Invalid, QStringLiteral("--encoding"),
        Reason::tr("Samsa cannot read the encoding “%1”; give a name such as Windows-1252 or UTF-16LE").arg(encoding));
}

FileDecoder::FileDecoder(const QString& encoding) {
    setEncoding(qUtf8Printable(encoding));
}

void FileDecoder::setEncoding(const char* name) {
    m_encoding = qstricmp(name, "UTF-8") == 0 ? "" : name;
    // People write "Shift JIS" and "Windows 1252".
    for (const char* known : kTextEncodings)
        if (QByteArray(known).replace('_', ' ').replace('-', ' ').compare(name, Qt::CaseInsensitive) == 0)
            m_encoding = known;
}

bool FileDecoder::append(std::string_view piece, std::string& to) {
    const bool isFirst = !std::exchange(m_hasBegun, true);
    if (const auto marked = QStringConverter::encodingForData(QByteArrayView(piece)); isFirst && marked)
        setEncoding(QStringConverter::nameForEncoding(*marked));
    const auto appendUtf8 = [&](std::string_view utf8) { to += utf8.substr(isFirst ? bomLength(utf8) : 0); };
    if (m_encoding.empty()) {
        appendUtf8(piece);
        return true;
    }
    m_unconverted += piece;
    for (std::size_t kept = 0; kept <= std::min(kPartialCharacterBytesMax, m_unconverted.size()); ++kept) {
        const auto whole = std::string_view(m_unconverted).substr(0, m_unconverted.size() - kept);
        if (const auto utf8 = convertText(whole, m_encoding, "UTF-8")) {
            appendUtf8(*utf8);
            m_unconverted.erase(0, whole.size());
            return true;
        }
    }
    return false;
}

} // namespace models
