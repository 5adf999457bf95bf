#include "models/masking/substitutes.h"

#include "models/serdes/decode.h"
#include "models/serdes/json_text.h"
#include "models/serdes/number_parse.h"
#include "models/serdes/number_text.h"
#include "models/serdes/wrapped_fields.h"
#include "models/serdes/wrapping.h"

#include <algorithm>
#include <cmath>
#include <span>

namespace models::masking {
namespace {

constexpr std::size_t kKeptCharacters = 4;
constexpr std::size_t kRepeatedSizeMin = 5; ///< A shorter text turns up by chance.
constexpr std::size_t kRepeatedTextsMax = 256;
constexpr std::size_t kDistinctSizeMin = 12; ///< A shorter text turns up inside others by chance.

bool isLetterOrDigit(char c) {
    return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
}

void appendLastFour(std::string_view original, std::string& to) {
    const auto startsCharacter = [](char c) { return (static_cast<unsigned char>(c) & 0xC0) != 0x80; };
    const auto count = static_cast<std::size_t>(std::ranges::count_if(original, startsCharacter));
    if (count <= kKeptCharacters) { // Keeping four would keep everything.
        to.append(count, '*');
        return;
    }
    std::size_t at = original.size();
    for (std::size_t kept = 0; kept < kKeptCharacters;)
        kept += startsCharacter(original[--at]) ? 1 : 0;
    to.append(count - kKeptCharacters, '*').append(original.substr(at));
}

/// Whether a digit is next to the range, or a colon and then a digit.
bool isInsideFigures(std::string_view text, std::size_t begin, std::size_t end) {
    const auto charAt = [text](std::size_t at) { return at < text.size() ? text[at] : ' '; };
    const auto isDigitAt = [&](std::size_t at) { return charAt(at) >= '0' && charAt(at) <= '9'; };
    return isDigitAt(begin - (charAt(begin - 1) == ':' ? 2 : 1)) || isDigitAt(end + (charAt(end) == ':' ? 1 : 0));
}

using Moment = Substitutes::Moment;

std::int64_t pseudonymOf(Pseudonyms& pseudonyms, Moment kind, std::int64_t units, int digits) {
    if (kind == Moment::Date)
        return pseudonyms.day(units);
    const auto perSecond = serdes::powerOfTen(digits);
    const auto fraction = (units % perSecond + perSecond) % perSecond;
    const auto seconds = units / perSecond - (units % perSecond < 0 ? 1 : 0);
    std::int64_t made = kind == Moment::Instant ? pseudonyms.instant(seconds) : pseudonyms.secondOfDay(seconds);
    return __builtin_mul_overflow(made, perSecond, &made) || __builtin_add_overflow(made, fraction, &made) ? 0 : made;
}

/// How programs print a moment: as its number, or as in ISO 8601 up to the second or the minute, with a T or a space.
std::vector<std::string> spellingsOf(Moment kind, std::int64_t units, int digits) {
    std::string text;
    if (kind == Moment::Date) {
        serdes::appendDate(text, units);
        return {std::to_string(units), text};
    }
    if (kind == Moment::TimeOfDay)
        serdes::appendTimeOfDay(text, units, digits);
    else
        serdes::appendTimestamp(text, units, digits, true);
    text = text.substr(0, text.find('.'));
    std::string spaced = text;
    std::ranges::replace(spaced, 'T', ' ');
    return {std::to_string(units), text, spaced, text.substr(0, text.rfind(':')), spaced.substr(0, spaced.rfind(':'))};
}

} // namespace

bool mayHoldFields(std::string_view text) {
    text = serdes::withoutLeadingSpace(text);
    if (text.empty())
        return false;
    if (text[0] == '{' || text[0] == '[' || text[0] == '<' || text.starts_with("\"{") || text.starts_with("\"[") ||
        text.starts_with("eyJ") || text.starts_with("H4sI") || !serdes::unwrap(text).layers.empty())
        return true;
    // An ID is often valid base64, but hardly ever of a text.
    constexpr std::size_t kShortest = 8;
    const auto decoded = text.size() < kShortest ? std::nullopt : serdes::anyBase64Bytes(text);
    return decoded && decoded->size() < text.size() && serdes::looksLikeText(serdes::asByteArray(*decoded), false) &&
           mayHoldFields(*decoded);
}

void Substitutes::beginMessage() {
    m_hasMaskedGroup = false;
    std::ranges::fill(m_applied, 0);
    m_textCount = m_momentCount = 0;
}

void Substitutes::handOut(Method method, std::string_view original, std::string_view substitute, Sort sort) {
    if (handedOut && !replacesOnlyRepeats && !substitute.empty() && substitute != original) {
        const bool isRandom = method == Method::Pseudonym && sort == Sort::Plain;
        handedOut->add(isRandom ? HandedOut::Kind::Pseudonym : HandedOut::Kind::Common, substitute);
    }
    remember(method, original, substitute, sort == Sort::Moment);
}

void Substitutes::remember(Method method, std::string_view original, std::string_view substitute, bool isMoment) {
    if (replacesOnlyRepeats || original.size() < kRepeatedSizeMin ||
        (isMoment ? m_momentCount : m_textCount - m_momentCount) == kRepeatedTextsMax)
        return;
    if (m_textCount == m_texts.size())
        m_texts.emplace_back();
    auto& text = m_texts[m_textCount++];
    text.original = original;
    text.substitute = substitute.empty() ? kHiddenText : substitute;
    text.isMoment = isMoment;
    text.method = method == Method::Remove ? Method::Hide : method;
    m_momentCount += isMoment ? 1 : 0;
    if (isMoment || !serdes::mayHoldJson(original))
        return;
    // The values inside a wrapped field are masked with it.
    auto inner = serdes::JsonValue::string(std::string(original));
    serdes::FieldOpener().unfold(inner);
    for (std::vector<const serdes::JsonValue*> groups{&inner}; !groups.empty();) {
        const auto* group = groups.back();
        groups.pop_back();
        for (const auto& child : group->children)
            if (child.isGroup())
                groups.push_back(&child);
            else if (!serdes::mayHoldJson(child.text))
                remember(Method::Hide, child.text, {});
    }
}

bool Substitutes::Repeatable::isAt(std::string_view text, std::size_t at, bool isText) const {
    if (!text.substr(at).starts_with(original))
        return false;
    const std::size_t end = at + original.size();
    if (isMoment)
        return !isInsideFigures(text, at, end);
    // The letter of an escape, as in \n, belongs to no word.
    const auto continues = [text](std::size_t place) {
        return place < text.size() && isLetterOrDigit(text[place]) && (place == 0 || text[place - 1] != '\\');
    };
    return !isText || original.size() >= kDistinctSizeMin || (!continues(at - 1) && !continues(end));
}

std::optional<Method> Substitutes::methodOfPlainRepeat(std::string_view field, Place place) const {
    const Repeatable* longest = nullptr;
    for (const auto& each : std::span(m_texts.data(), m_textCount)) {
        auto at = field.find(each.original);
        if (at == std::string_view::npos)
            continue;
        const bool isWhole = each.original.size() == field.size();
        const bool isWord = each.original.find_first_of("0123456789@ ") == std::string::npos;
        if (place == Place::Name ? isWord
                                 : !isWhole && (place == Place::Number || (place == Place::Key && isWord &&
                                                                           each.original.size() < kDistinctSizeMin)))
            continue;
        const bool isText = serdes::isUtf8(field);
        while (at != std::string_view::npos && !each.isAt(field, at, isText))
            at = field.find(each.original, at + 1);
        if (at != std::string_view::npos && (longest == nullptr || each.original.size() > longest->original.size()))
            longest = &each;
    }
    return longest != nullptr ? std::optional(longest->method) : std::nullopt;
}

std::optional<Method> Substitutes::methodOfRepeat(std::string_view field, Place place) const {
    const std::span texts(m_texts.data(), m_textCount);
    std::size_t shortest = SIZE_MAX;
    for (const auto& each : texts)
        shortest = std::min(shortest, each.original.size());
    if (field.size() < shortest)
        return std::nullopt;
    auto method = methodOfPlainRepeat(field, place);
    for (std::size_t begin = 0, end = 0; !method && place != Place::Name && begin < field.size(); begin = end + 1) {
        for (end = begin;
             end < field.size() && (isLetterOrDigit(field[end]) || std::string_view("+/-_").contains(field[end]));)
            ++end;
        if (end - begin < kRepeatedSizeMin * 4 / 3 + 1 || (end - begin) * 3 / 4 < shortest)
            continue;
        QByteArray run(field.data() + begin, static_cast<qsizetype>(end - begin));
        run = QByteArray::fromBase64(run.replace('-', '+').replace('_', '/'));
        method = methodOfPlainRepeat({run.constData(), static_cast<std::size_t>(run.size())}, Place::Text);
    }
    return method && std::ranges::count(texts, field, &Repeatable::substitute) == 0 ? method : std::nullopt;
}

std::optional<std::string> Substitutes::withoutOriginals(std::string_view bytes) const {
    std::vector<const Repeatable*> found;
    for (std::size_t i = 0; i < m_textCount; ++i)
        if (bytes.contains(m_texts[i].original))
            found.push_back(&m_texts[i]);
    if (found.empty())
        return std::nullopt;
    // A name may be part of an email address, so the longest text goes first.
    std::ranges::stable_sort(found, std::greater(), [](const auto* each) { return each->original.size(); });
    std::string made;
    bool hasReplaced = false;
    const bool isText = serdes::isUtf8(bytes);
    for (std::size_t at = 0; at < bytes.size();) {
        const auto text = std::ranges::find_if(found, [=](const auto* each) { return each->isAt(bytes, at, isText); });
        hasReplaced = hasReplaced || text != found.end();
        made += text != found.end() ? std::string_view((*text)->substitute) : bytes.substr(at, 1);
        at += text != found.end() ? (*text)->original.size() : 1;
    }
    return hasReplaced ? std::optional(made) : std::nullopt;
}

std::string_view Substitutes::text(Method method, std::string_view original) {
    m_result.clear();
    if (auto cleaned = replacesOnlyRepeats ? withoutOriginals(original) : std::nullopt;
        cleaned && !methodOfRepeat(*cleaned, Place::Text))
        m_result = std::move(*cleaned);
    else if (method == Method::Pseudonym)
        m_pseudonyms.text(original, m_result);
    else if (method == Method::LastFour)
        appendLastFour(original, m_result);
    else if (method == Method::Hide)
        m_result = kHiddenText;
    handOut(method, original, m_result);
    return m_result;
}

std::string_view Substitutes::uuid(Method method, std::string_view original) {
    if (method == Method::Pseudonym)
        return text(method, original);
    m_result = "00000000-0000-0000-0000-000000000000";
    if (method == Method::LastFour && isUuid(original))
        m_result.replace(m_result.size() - kKeptCharacters, kKeptCharacters,
                         original.substr(original.size() - kKeptCharacters));
    handOut(method, original, m_result);
    return m_result;
}

std::string_view Substitutes::number(Method method, std::string_view original) {
    m_result.clear();
    const auto digits = original.substr(original.starts_with('-') ? 1 : 0);
    const bool isNumber = !digits.empty() && digits[0] >= '0' && digits[0] <= '9';
    if (isNumber && method == Method::Pseudonym) {
        m_pseudonyms.number(original, m_result);
    } else if (method == Method::LastFour && digits.size() > kKeptCharacters &&
               digits.find_first_not_of("0123456789") == std::string_view::npos) {
        m_result = digits.substr(digits.size() - kKeptCharacters);
        m_result.erase(0, m_result.find_first_not_of('0'));
    }
    if (m_result.empty())
        m_result = "0";
    handOut(method, original, m_result);
    return m_result;
}

std::int64_t Substitutes::integer(Method method, std::int64_t original) {
    std::int64_t made = 0;
    if (method == Method::Pseudonym)
        made = m_pseudonyms.integer(original);
    else if (method == Method::LastFour && original / 10'000 != 0)
        made = std::abs(original % 10'000);
    handOut(method, std::to_string(original), std::to_string(made));
    return made;
}

double Substitutes::real(Method method, double original, bool single) {
    std::string digits;
    serdes::appendReal(digits, original, single);
    const double made = serdes::realOf(number(method, digits)).value_or(0);
    return std::abs(made) <= (single ? std::numeric_limits<float>::max() : std::numeric_limits<double>::max()) ? made
                                                                                                               : 0;
}

std::string_view Substitutes::decimal(Method method, std::string_view unscaled, std::int64_t scale) {
    std::string digits;
    std::optional<std::string> made;
    if (serdes::appendDecimal(digits, unscaled, scale))
        made = serdes::decimalBytes(number(method, digits), static_cast<int>(scale));
    m_result = made.value_or(std::string(1, '\0'));
    return m_result;
}

std::string_view Substitutes::bytes(Method method, std::string_view original, bool keepSize) {
    const auto isControl = [](char c) { return static_cast<unsigned char>(c) < ' '; };
    if (!keepSize && std::ranges::none_of(original, isControl) && serdes::isUtf8(original))
        return text(method, original);
    m_result.clear();
    if (method == Method::Pseudonym)
        m_pseudonyms.bytes(original, m_result);
    else if (keepSize)
        m_result.assign(original.size(), '\0');
    handOut(method, original, m_result);
    return m_result;
}

std::int64_t Substitutes::moment(Method method, Moment kind, std::int64_t units, int digits) {
    const std::int64_t made = method == Method::Pseudonym ? pseudonymOf(m_pseudonyms, kind, units, digits) : 0;
    const auto originals = spellingsOf(kind, units, digits);
    const auto substitutes = spellingsOf(kind, made, digits);
    for (std::size_t i = 0; i < originals.size(); ++i)
        handOut(method, originals[i], substitutes[i], Sort::Moment);
    return made;
}

std::string_view Substitutes::symbol(Method method, const std::vector<std::string_view>& symbols,
                                     std::string_view original) {
    const auto made = method == Method::Pseudonym ? m_pseudonyms.symbol(symbols, original) : symbols.front();
    if (made != original)
        handOut(method, original, made, Sort::Symbol);
    return made;
}

} // namespace models::masking
