#include "models/search/text_converter.h"

#include "models/base/text_conversion.h"
#include "models/search/characters.h"
#include "models/serdes/text_encoding.h"

#include <QCoreApplication>
#include <simdjson.h>

namespace models::search {
namespace {

constexpr std::array kLegacyEncodings{"Windows-1250", "Windows-1251", "ISO-8859-2", "Shift_JIS",
                                      "EUC-KR",       "GB18030",      "Big5"};

AnyCaseFinder finderIn(const char* encoding, std::string_view utf8, LetterCase letterCase) {
    return {utf8, letterCase, [encoding](std::string_view text) { return convertText(text, "UTF-8", encoding); }};
}

bool mayBeLegacyText(std::string_view bytes) {
    const auto isControl = [](unsigned char c) { return c < ' ' && c != '\t' && c != '\n' && c != '\r'; };
    return !bytes.empty() && !simdjson::validate_utf8(bytes) && std::ranges::none_of(bytes, isControl);
}

} // namespace

TextConverter::TextConverter(const Decoders& decoders) {
    if (!decoders)
        return;
    for (const auto& [decoder, encoding] :
         {std::pair{decoders.key, &m_keyEncoding}, {decoders.value, &m_valueEncoding}})
        if (decoder->choice().format == serdes::Format::Encoded)
            *encoding = decoder->choice().encoding.toStdString();
}

std::optional<std::string> TextConverter::toUtf8(const wire::RawRecord& record, bool ofKey) const {
    const auto bytes = ofKey ? record.key : record.value;
    if (bytes.empty())
        return std::nullopt;
    std::string_view encoding = ofKey ? m_keyEncoding : m_valueEncoding;
    if (encoding.empty())
        encoding = serdes::detectUtf16(bytes);
    if (encoding.empty())
        encoding = serdes::detectLatin(bytes);
    auto text = encoding.empty() ? std::nullopt : convertText(bytes, encoding, "UTF-8");
    if (text)
        text->erase(0, bomLength(*text));
    return text;
}

std::vector<AnyCaseFinder> TextConverter::findersFor(const std::string& utf8, LetterCase letterCase) {
    const AnyCaseFinder inUtf8(utf8, letterCase);
    std::vector<AnyCaseFinder> finders;
    for (const char* encoding : {"UTF-16LE", "UTF-16BE", "Windows-1252"}) {
        auto finder = finderIn(encoding, utf8, letterCase);
        finder.dropOuterZeros();
        if (finder.size() > 0 && finder != inUtf8 && (finders.empty() || finders.back() != finder))
            finders.push_back(std::move(finder));
    }
    return finders;
}

std::optional<LegacyTextFinder> LegacyTextFinder::ifNeededFor(const std::string& utf8, LetterCase letterCase) {
    if (isAscii(utf8))
        return std::nullopt;
    return LegacyTextFinder(utf8, letterCase);
}

/// The text in the encodings that are not detected. Very short forms would be found by chance.
std::vector<LegacyTextFinder::Form> LegacyTextFinder::forms() const {
    constexpr std::size_t kBytesMin = 3;
    const AnyCaseFinder detected = finderIn("Windows-1252", m_text, m_letterCase), inUtf8(m_text, m_letterCase);
    std::vector<Form> all;
    for (const char* encoding : kLegacyEncodings)
        if (auto finder = finderIn(encoding, m_text, m_letterCase);
            finder.size() >= kBytesMin && finder != detected && finder != inUtf8)
            all.push_back({encoding, std::move(finder)});
    return all;
}

LegacyTextFinder::Finding LegacyTextFinder::lookIn(std::string_view bytes) {
    if (!mayBeLegacyText(bytes))
        return Finding::Absent;
    if (!m_forms)
        m_forms = forms();
    for (const auto& [encoding, finder] : *m_forms)
        for (auto at = finder.find(bytes); at != std::string_view::npos; at = finder.find(bytes, at + 1))
            if (const auto text = convertText(bytes.substr(at, finder.size()), encoding, "UTF-8");
                m_letterCase == LetterCase::Exact ||
                (text && endAfter(*text, 0, m_text, m_letterCase, Escapes::Literal) == text->size()))
                return Finding::Present;
    return findingWithoutHit(bytes);
}

std::vector<std::string> LegacyTextFinder::readingsOf(std::string_view bytes) {
    std::vector<std::string> readings;
    if (mayBeLegacyText(bytes))
        for (const char* encoding : kLegacyEncodings)
            if (auto text = convertText(bytes, encoding, "UTF-8"))
                readings.push_back(std::move(*text));
    return readings;
}

LegacyTextFinder::Finding LegacyTextFinder::findingWithoutHit(std::string_view bytes) {
    const bool mayBeNumberOrUuid = bytes.size() == 4 || bytes.size() == 8 || bytes.size() == 16;
    const bool isUnknown = mayBeLegacyText(bytes) && !mayBeNumberOrUuid && serdes::detectLatin(bytes).empty();
    return isUnknown ? Finding::Unknown : Finding::Absent;
}

QString LegacyTextFinder::problem() {
    return QCoreApplication::translate("Decoder", "The text is not UTF-8, and its encoding is unknown.");
}

} // namespace models::search
