#include "models/ticket/known_values.h"

#include "models/ticket/plain_words.h"

#include <QRegularExpression>
#include <algorithm>

namespace models::ticket {

using namespace Qt::StringLiterals;
using masking::Personal;

namespace {

constexpr qsizetype kDigitsMin = 4;
constexpr qsizetype kUniqueDigitsMin = 7; ///< A shorter number is equal to others by chance.
constexpr qsizetype kCutLengthMin = 3;

struct Word {
    qsizetype begin;
    qsizetype end;
    QString text; ///< It is folded.
};

/// Scripts without spaces have one word for each character.
QList<Word> wordsIn(const QString& text) {
    static const QRegularExpression word(uR"([\p{Han}\p{Hiragana}\p{Katakana}\p{Thai}](?<=\p{L})|\p{N}+|)"
                                         uR"((?:(?![\p{Han}\p{Hiragana}\p{Katakana}\p{Thai}])\p{L}\p{M}*)+)"_s);
    QList<Word> words;
    for (auto matches = word.globalMatch(text); matches.hasNext();) {
        const auto match = matches.next();
        QString letters;
        for (const QChar c : match.captured().normalized(QString::NormalizationForm_KD).toCaseFolded())
            if (c == u'ß')
                letters += u"ss";
            else if (!c.isMark() && !(c == u'e' && !letters.isEmpty() && u"aou"_s.contains(letters.back())))
                letters += c;
        words.append({match.capturedStart(), match.capturedEnd(), letters});
    }
    return words;
}

bool isDigits(const QString& text) {
    return std::ranges::all_of(text, [](QChar c) { return c.isDigit(); });
}

/// Whether the span is only a part of an ID or of a longer number, as 10115 is of "ORD-10115".
bool isJoined(const QString& text, qsizetype begin, qsizetype end) {
    const auto joins = [&text](qsizetype next, qsizetype beyond) {
        const auto isFilled = [&text](qsizetype i) { return i >= 0 && i < text.size() && text[i].isLetterOrNumber(); };
        return isFilled(next) || (isFilled(beyond) && u"-_.@"_s.contains(text[next]));
    };
    return joins(begin - 1, begin - 2) || joins(end, end + 1);
}

/// Whether letters touch digits at an end of the span, as "ed" does in the ID "4ed7".
bool isInsideCode(const QString& text, qsizetype begin, qsizetype end) {
    return (begin > 0 && text[begin - 1].isDigit()) || (end - begin <= 3 && end < text.size() && text[end].isDigit());
}

} // namespace

QString folded(const QString& text) {
    QString all;
    for (const auto& word : wordsIn(text))
        all += word.text;
    return all;
}

void KnownValues::add(const QString& value, Personal kind, Source source) {
    const auto words = wordsIn(value);
    const auto isKnown = [this](const Word& word) { return m_values.contains(word.text); };
    const QString whole = folded(value);
    if (whole.size() < (isDigits(whole) ? kDigitsMin : 2) ||
        (source == Source::Quote && std::ranges::all_of(words, isKnown)))
        return;
    auto& known = m_values.try_emplace(whole, Known{kind, false}).first->second;
    known.isChosen = known.isChosen || source == Source::User;
    if (known.kind == Personal::None)
        known.kind = kind;
    if ((kind == Personal::Card || kind == Personal::Iban) && whole.size() > kDigitsMin) // Errors quote their ends.
        m_values.try_emplace(whole.right(kDigitsMin), Known{kind, false});
    if (kind == Personal::Name && source != Source::Quote)
        for (const auto& word : words)
            if (word.text.size() >= kCutLengthMin && !isDigits(word.text))
                m_values.try_emplace(word.text, Known{kind, false});
}

QList<masking::PersonalPart> KnownValues::find(const QString& text, bool withShortNumbers) const {
    const auto words = wordsIn(text);
    const auto counts = [&](const QString& value, const Known& known, qsizetype begin, qsizetype end) {
        if (isDigits(value) && value.size() < kUniqueDigitsMin)
            return (withShortNumbers || known.isChosen) && !isJoined(text, begin, end) &&
                   (known.isChosen || !text.sliced(begin, end - begin).contains(u':')); // 11:11 is a time.
        // A customer may be called Price or Long.
        const QString quoted = text.sliced(begin, end - begin);
        return !isInsideCode(text, begin, end) && (known.isChosen || !quoted.isLower() || !isPlainWord(quoted));
    };
    QList<masking::PersonalPart> parts;
    for (qsizetype first = 0; first < words.size(); ++first) {
        const qsizetype begin = words[first].begin;
        QString value;
        for (qsizetype last = first; last < words.size(); ++last) {
            value += words[last].text;
            const auto next = m_values.lower_bound(value);
            if (next == m_values.end() || !next->first.startsWith(value))
                break;
            const QStringView rest = QStringView(text).sliced(words[last].end).left(5).trimmed();
            const bool isCut = value.size() >= kCutLengthMin && (rest.startsWith(u'…') || rest.startsWith(u"..."));
            if ((isCut || next->first == value) && counts(value, next->second, begin, words[last].end))
                parts.append({begin, words[last].end - begin, next->second.kind});
        }
    }
    return parts;
}

std::optional<Personal> KnownValues::kindOf(const QString& value) const {
    const auto found = m_values.find(folded(value));
    return found == m_values.end() ? std::nullopt : std::optional(found->second.kind);
}

std::optional<Personal> KnownValues::kindAround(const QString& text) const {
    const QString part = folded(text);
    for (const auto& [value, known] : m_values)
        if (known.kind != Personal::None && part.size() >= kDigitsMin && value.contains(part))
            return known.kind;
    return std::nullopt;
}

} // namespace models::ticket
