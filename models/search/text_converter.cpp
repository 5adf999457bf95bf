#include "models/search/text_converter.h"

#include "models/serdes/text_encoding.h"

#include <QCoreApplication>
#include <simdjson.h>

namespace models::search {
namespace {

/// The bytes of a text in the encodings that are not detected. Very short ones would be found by chance.
std::vector<std::string> legacyFormsOf(const std::string& utf8) {
    constexpr std::size_t kBytesMin = 3;
    const auto detected = serdes::convertText(utf8, "UTF-8", "Windows-1252");
    std::vector<std::string> forms;
    for (const char* encoding :
         {"Windows-1250", "Windows-1251", "ISO-8859-2", "Shift_JIS", "EUC-KR", "GB18030", "Big5"})
        if (auto form = serdes::convertText(utf8, "UTF-8", encoding);
            form && form->size() >= kBytesMin && form != detected && form != utf8)
            forms.push_back(std::move(*form));
    return forms;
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
    // The decoder takes 4 and 8 bytes for a number.
    if (encoding.empty() && bytes.size() != 4 && bytes.size() != 8 && !simdjson::validate_utf8(bytes) &&
        serdes::looksLikeLatin(bytes))
        encoding = "Windows-1252";
    auto text = encoding.empty() ? std::nullopt : serdes::convertText(bytes, encoding, "UTF-8");
    if (text)
        text->erase(0, serdes::bomLength(*text));
    return text;
}

std::vector<TextFinder> TextConverter::findersFor(const std::string& utf8) {
    std::vector<TextFinder> finders;
    for (const char* encoding : {"UTF-16LE", "UTF-16BE", "Windows-1252"}) {
        auto bytes = serdes::convertText(utf8, "UTF-8", encoding).value_or(std::string());
        // Without the outer zeros, Latin text is the same in both byte orders.
        bytes.erase(0, bytes.find_first_not_of('\0'));
        bytes.erase(bytes.find_last_not_of('\0') + 1);
        if (!bytes.empty() && bytes != utf8 && (finders.empty() || finders.back().text() != bytes))
            finders.emplace_back(std::move(bytes));
    }
    return finders;
}

std::optional<LegacyTextFinder> LegacyTextFinder::ifNeededFor(const std::string& utf8) {
    if (std::ranges::all_of(utf8, [](unsigned char c) { return c < 0x80; }))
        return std::nullopt;
    return LegacyTextFinder(utf8);
}

LegacyTextFinder::Finding LegacyTextFinder::lookIn(std::string_view bytes) {
    const auto isControl = [](unsigned char c) { return c < ' ' && c != '\t' && c != '\n' && c != '\r'; };
    if (bytes.empty() || simdjson::validate_utf8(bytes) || std::ranges::any_of(bytes, isControl))
        return Finding::Absent;
    if (!m_forms)
        m_forms = legacyFormsOf(m_text);
    if (std::ranges::any_of(*m_forms, [bytes](const std::string& form) { return bytes.contains(form); }))
        return Finding::Present;
    const bool mayBeNumberOrUuid = bytes.size() == 4 || bytes.size() == 8 || bytes.size() == 16;
    return mayBeNumberOrUuid || serdes::looksLikeLatin(bytes) ? Finding::Absent : Finding::Unknown;
}

QString LegacyTextFinder::problem() {
    return QCoreApplication::translate("Decoder", "The text is not UTF-8, and its encoding is unknown.");
}

} // namespace models::search
