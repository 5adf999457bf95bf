#pragma once
// Keys and values in other encodings as UTF-8, so that a search finds the text that the window shows. Any thread.

#include "models/search/decoded_fields.h"
#include "models/search/text_finder.h"

namespace models::search {

class TextConverter {
public:
    explicit TextConverter(const Decoders& decoders);
    /// Whether the user chose an encoding; otherwise it is detected message by message.
    [[nodiscard]] bool isChosen() const { return !m_keyEncoding.empty() || !m_valueEncoding.empty(); }
    /// None: the bytes are UTF-8 already, or no text.
    [[nodiscard]] std::optional<std::string> toUtf8(const wire::RawRecord& record, bool ofKey) const;

    /// Find a text in the encodings that are detected, where its bytes differ from UTF-8.
    static std::vector<TextFinder> findersFor(const std::string& utf8);

private:
    std::string m_keyEncoding, m_valueEncoding;
};

/// Looks for a text in messages whose encoding cannot be detected, such as Windows-1251. One thread.
class LegacyTextFinder {
public:
    /// Unknown: the bytes look like text, but in no encoding that is detected, so they may have it in yet another one.
    enum class Finding { Absent, Present, Unknown };

    explicit LegacyTextFinder(std::string utf8)
        : m_text(std::move(utf8)) {}
    /// It is empty for ASCII, which has the same bytes in these encodings.
    static std::optional<LegacyTextFinder> ifNeededFor(const std::string& utf8);
    Finding lookIn(std::string_view bytes);
    /// Why such a message could not be decoded, as a translated sentence.
    static QString problem();

private:
    std::string m_text;
    std::optional<std::vector<std::string>> m_forms; ///< They are made late, because loading the encodings is slow.
};

} // namespace models::search
