#include "models/masking/pseudonyms.h"

#include "models/serdes/number_parse.h"
#include "models/serdes/number_text.h"

#include <QMessageAuthenticationCode>
#include <algorithm>
#include <bit>
#include <charconv>
#include <cmath>
#include <cstring>

namespace models::masking {
namespace {

constexpr std::string_view kDigits = "0123456789";
constexpr std::string_view kLowerCase = "abcdefghijklmnopqrstuvwxyz";
constexpr std::string_view kUpperCase = "ABCDEFGHIJKLMNOPQRSTUVWXYZ";
constexpr std::string_view kLowerHex = "0123456789abcdef";
constexpr std::string_view kUpperHex = "0123456789ABCDEF";
constexpr int kCycleBitsMax = 80;
constexpr std::size_t kWholeDigitsMax = 24;
constexpr std::int64_t kSecondsPerDay = 86'400;

/// Each kind of value has cycles of its own.
enum Tweak : std::uint64_t { OfNumber = 1, OfDay, OfSecond, OfSymbol, OfAddress, OfBytes, OfEmail };

bool isDigit(char c) {
    return c >= '0' && c <= '9';
}
bool isLower(char c) {
    return c >= 'a' && c <= 'z';
}
bool isUpper(char c) {
    return c >= 'A' && c <= 'Z';
}
bool isHexDigit(char c) {
    return isDigit(c) || (c >= 'a' && c <= 'f') || (c >= 'A' && c <= 'F');
}
bool allDigits(std::string_view text) {
    return !text.empty() && std::ranges::all_of(text, isDigit);
}

std::int64_t floorDivide(std::int64_t value, std::int64_t by) {
    return value / by - (value % by < 0 ? 1 : 0);
}

/// Trace IDs, object IDs, digests and IPv6 addresses.
bool isLongHex(std::string_view text) {
    std::size_t count = 0;
    bool hasLetter = false;
    for (const char c : text) {
        if (!isHexDigit(c) && c != '-' && c != ':')
            return false;
        count += isHexDigit(c) ? 1 : 0;
        hasLetter = hasLetter || isLower(c) || isUpper(c);
    }
    return hasLetter && (count >= 16 || std::ranges::count(text, ':') >= 2);
}

/// The start that says what kind of value follows: "C-" of C-14291, "DE" of an IBAN, or the zero of a postal code.
std::size_t kindPrefix(std::string_view text) {
    if (text.size() > 1 && text[0] == '0' && allDigits(text))
        return 1;
    std::size_t size = 0;
    while (size < text.size() && isUpper(text[size]))
        ++size;
    if (size == 0 && isLower(text[0]))
        size = 1;
    if (size == 0 || size > 3)
        return 0;
    if (size < text.size() && (text[size] == '-' || text[size] == '_'))
        ++size;
    return text.size() >= size + 3 && allDigits(text.substr(size)) ? size : 0;
}

class SipState {
public:
    explicit SipState(const std::array<std::uint64_t, 2>& key)
        : m_a(key[0] ^ 0x736f6d6570736575)
        , m_b(key[1] ^ 0x646f72616e646f6d)
        , m_c(key[0] ^ 0x6c7967656e657261)
        , m_d(key[1] ^ 0x7465646279746573) {}
    void absorb(std::uint64_t word) {
        m_d ^= word;
        round();
        round();
        m_a ^= word;
    }
    std::uint64_t finish() {
        m_c ^= 0xff;
        round();
        round();
        round();
        round();
        return m_a ^ m_b ^ m_c ^ m_d;
    }

private:
    [[gnu::always_inline]] void round() {
        m_a += m_b;
        m_c += m_d;
        m_b = std::rotl(m_b, 13) ^ m_a;
        m_d = std::rotl(m_d, 16) ^ m_c;
        m_a = std::rotl(m_a, 32) + m_d;
        m_c += m_b;
        m_b = std::rotl(m_b, 17) ^ m_c;
        m_d = std::rotl(m_d, 21) ^ m_a;
        m_c = std::rotl(m_c, 32);
    }
    std::uint64_t m_a, m_b, m_c, m_d;
};

} // namespace

std::uint64_t sipHash(const std::array<std::uint64_t, 2>& key, std::string_view bytes) {
    SipState state(key);
    std::uint64_t last = static_cast<std::uint64_t>(bytes.size()) << 56;
    for (; bytes.size() >= 8; bytes.remove_prefix(8)) {
        std::uint64_t word = 0;
        std::memcpy(&word, bytes.data(), 8);
        state.absorb(word);
    }
    for (std::size_t i = 0; i < bytes.size(); ++i)
        last |= static_cast<std::uint64_t>(static_cast<unsigned char>(bytes[i])) << (8 * i);
    state.absorb(last);
    return state.finish();
}

bool isUuid(std::string_view text) {
    if (text.size() != 36)
        return false;
    for (std::size_t i = 0; i < text.size(); ++i)
        if (i == 8 || i == 13 || i == 18 || i == 23 ? text[i] != '-' : !isHexDigit(text[i]))
            return false;
    return true;
}

bool isEmail(std::string_view text) {
    const auto at = text.find('@');
    return at != std::string_view::npos && at > 0 && text.find('.', at + 2) < text.size() - 1 &&
           text.rfind('@') == at &&
           std::ranges::none_of(
               text,
               [](char c) {
                   return static_cast<unsigned char>(c) <= ' ' || c == '"' || c == '<' || c == ',' || c == '/';
               });
}

/// An HMAC for each value would take longer than copying its message, so the HMAC only derives SipHash's key.
Pseudonyms::Pseudonyms(const QByteArray& secret) {
    const QByteArray derived =
        QMessageAuthenticationCode::hash("samsa pseudonyms 1", secret, QCryptographicHash::Sha256);
    std::memcpy(m_key.data(), derived.constData(), sizeof m_key);
}

std::uint64_t Pseudonyms::mix(std::uint64_t a, std::uint64_t b) const {
    SipState state(m_key);
    state.absorb(a);
    state.absorb(b);
    return state.finish();
}

/// A Feistel network orders the numbers below `count`, and the result is the one that follows `value` in that order.
Pseudonyms::Wide Pseudonyms::successor(Wide value, Wide count, std::uint64_t tweak) const {
    if (count < 2)
        return value;
    const auto columns = static_cast<std::uint64_t>(std::sqrt(static_cast<double>(count))) + 1;
    const auto rows = static_cast<std::uint64_t>((count + columns - 1) / columns);
    const std::array sizes{rows, columns};
    std::array halves{static_cast<std::uint64_t>(value / columns), static_cast<std::uint64_t>(value % columns)};
    const std::uint64_t rounds = count < 1000 ? 10 : 4; // Few values need more rounds to be shuffled well.
    const std::uint64_t domain = tweak ^ static_cast<std::uint64_t>(count) << 8;
    const auto joined = [&] { return static_cast<Wide>(halves[0]) * columns + halves[1]; };
    const auto shift = [&](std::uint64_t round, bool forward) {
        const std::size_t side = round % 2;
        const auto size = sizes[side];
        const auto by =
            static_cast<std::uint64_t>(static_cast<Wide>(mix(domain, halves[1 - side] << 8 | round)) * size >> 64);
        halves[side] += forward ? by : size - by;
        halves[side] -= halves[side] >= size ? size : 0;
    };
    do { // The grid is a little larger than `count`, so a result outside is shuffled again.
        for (std::uint64_t round = 0; round < rounds; ++round)
            shift(round, true);
    } while (joined() >= count);
    if (joined() + 1 == count)
        halves = {0, 0};
    else if (++halves[1] == columns)
        halves = {halves[0] + 1, 0};
    do {
        for (std::uint64_t round = rounds; round-- > 0;)
            shift(round, false);
    } while (joined() >= count);
    return joined();
}

Pseudonyms::Wide Pseudonyms::magnitude(Wide value, bool negative) const {
    if (value == 0) // Protobuf does not write a zero, so it could not be replaced there.
        return 0;
    Wide low = 1;
    while (low * 10 <= value)
        low *= 10;
    Wide high = low * 10;
    for (const int bits : {7, 15, 31, 32, 63, 64}) {
        const Wide limit = (static_cast<Wide>(1) << bits) + (negative ? 1 : 0);
        if (limit <= value)
            low = std::max(low, limit);
        else
            high = std::min(high, limit);
    }
    return low + successor(value - low, high - low, OfNumber);
}

std::int64_t Pseudonyms::integer(std::int64_t original) const {
    const auto bits = static_cast<std::uint64_t>(original);
    const auto made = static_cast<std::uint64_t>(magnitude(original < 0 ? 0 - bits : bits, original < 0));
    return static_cast<std::int64_t>(original < 0 ? 0 - made : made);
}

/// Digits in a text get the same substitute as the number, so that a text key joins with a numeric field.
bool Pseudonyms::wholeNumber(std::string_view original, std::string& to) const {
    const bool negative = original.starts_with('-');
    const auto digits = original.substr(negative ? 1 : 0);
    if (digits.size() > kWholeDigitsMax || !allDigits(digits) || (digits[0] == '0' && digits.size() > 1))
        return false;
    Wide value = 0;
    for (const char c : digits)
        value = value * 10 + static_cast<unsigned>(c - '0');
    value = magnitude(value, negative);
    to += original;
    for (std::size_t i = 1; i <= digits.size(); ++i, value /= 10)
        to[to.size() - i] = kDigits[static_cast<std::size_t>(value % 10)];
    return true;
}

void Pseudonyms::number(std::string_view original, std::string& to) {
    const auto exponent = std::min(original.find_first_of("eE"), original.size());
    const auto point = std::min(original.find('.'), exponent);
    const auto whole = original.substr(0, point);
    if (!wholeNumber(whole, to)) {
        const std::size_t first = to.size() + (whole.starts_with('-') ? 1 : 0);
        characters(whole, 0, false, to);
        if (first < to.size() && to[first] == '0')
            to[first] = '1';
    }
    // Zeros at the end are kept, because formats differ in how many they write.
    const auto fraction = original.substr(point, exponent - point);
    const auto significant = fraction.substr(0, fraction.find_last_not_of('0') + 1);
    if (significant.size() > 1)
        characters(significant, 0, false, to, sipHash(m_key, whole));
    else
        to += significant;
    to += original.substr(point + significant.size());
}

std::int64_t Pseudonyms::day(std::int64_t daysSince1970) const {
    constexpr std::int64_t kDecade = 3653;
    constexpr std::int64_t kFirst = -719'162; // 0001-01-01
    constexpr std::int64_t kEnd = 2'932'897;  // 10000-01-01
    if (daysSince1970 < kFirst || daysSince1970 >= kEnd)
        return 0;
    const auto begin = floorDivide(daysSince1970, kDecade) * kDecade;
    const auto low = std::max(begin, kFirst);
    const auto count = std::min(begin + kDecade, kEnd) - low;
    return low + static_cast<std::int64_t>(successor(static_cast<Wide>(daysSince1970 - low), static_cast<Wide>(count),
                                                     OfDay ^ static_cast<std::uint64_t>(begin) << 32));
}

std::int64_t Pseudonyms::secondOfDay(std::int64_t second) const {
    if (second < 0 || second >= kSecondsPerDay)
        return 0;
    return static_cast<std::int64_t>(successor(static_cast<Wide>(second), kSecondsPerDay, OfSecond));
}

std::int64_t Pseudonyms::instant(std::int64_t secondsSince1970) const {
    const auto days = floorDivide(secondsSince1970, kSecondsPerDay);
    const auto second = (secondsSince1970 % kSecondsPerDay + kSecondsPerDay) % kSecondsPerDay;
    return day(days) * kSecondsPerDay + secondOfDay(second);
}

/// A date, a time or both in ISO 8601. The fraction of a second and the zone are kept.
bool Pseudonyms::moment(std::string_view original, std::string& to) const {
    const bool hasDate = original.size() >= 10 && original[4] == '-' && original[7] == '-';
    const auto date = hasDate ? serdes::dateOf(original.substr(0, 10)) : std::nullopt;
    const bool hasTime = !date || original.size() > 10;
    const auto time = original.substr(date && hasTime ? 11 : date ? 10 : 0);
    std::optional<std::int64_t> second;
    if (hasTime) {
        constexpr std::size_t kTimeSizeMax = 24;
        if (time.size() < 8 || time.size() > kTimeSizeMax || time[2] != ':' || time[5] != ':' ||
            time.find_first_not_of("0123456789.:+-Z", 8) != std::string_view::npos ||
            (time.size() > 8 && (time[8] == ':' || isDigit(time[8]))))
            return false;
        second = serdes::timeOfDayOf(time.substr(0, 8), 0);
        if (!second)
            return false;
    }
    if (date)
        serdes::appendDate(to, day(*date));
    if (!second)
        return true;
    if (date)
        to += original[10];
    const auto made = secondOfDay(*second);
    for (const auto part : {made / 3600, made / 60 % 60, made % 60})
        to.append({static_cast<char>('0' + part / 10), static_cast<char>('0' + part % 10), ':'});
    to.pop_back();
    to += time.substr(8);
    return true;
}

bool Pseudonyms::ipAddress(std::string_view original, std::string& to) const {
    std::uint32_t address = 0;
    const char* at = original.data();
    const char* const end = at + original.size();
    for (int i = 0; i < 4; ++i) {
        std::uint8_t part = 0;
        const auto read = std::from_chars(at, end, part);
        if (read.ec != std::errc() || (*at == '0' && read.ptr > at + 1) ||
            (i < 3 ? read.ptr == end || *read.ptr != '.' : read.ptr != end))
            return false;
        address = address << 8 | part;
        at = read.ptr + (i < 3 ? 1 : 0);
    }
    address = static_cast<std::uint32_t>(successor(address, static_cast<Wide>(1) << 32, OfAddress));
    for (int shift = 24; shift >= 0; shift -= 8)
        to.append(std::to_string(address >> shift & 0xFF)).append(shift > 0 ? "." : "");
    return true;
}

void Pseudonyms::email(std::string_view original, std::string& to) const {
    constexpr std::string_view kBase32 = "abcdefghijklmnopqrstuvwxyz234567";
    auto first = sipHash(m_key, original);
    auto second = sipHash({m_key[0] ^ OfEmail, m_key[1]}, original);
    to += "user";
    for (int i = 0; i < 8; ++i, first >>= 5, second >>= 5) {
        to += kBase32[first % 32];
        to += kBase32[second % 32];
    }
    to += "@example.com";
}

void Pseudonyms::fillFromHash(std::string_view original, std::string& to) const {
    const auto first = sipHash(m_key, original);
    const auto second = sipHash({m_key[0], ~m_key[1]}, original);
    std::uint64_t bits = 0;
    for (std::size_t i = 0; i < m_slots.size(); ++i) {
        if (i % 10 == 0)
            bits = mix(first, second + i);
        const Wide product = static_cast<Wide>(bits) * m_slots[i].alphabet.size();
        to[m_slots[i].at] = m_slots[i].alphabet[static_cast<std::size_t>(product >> 64)];
        bits = static_cast<std::uint64_t>(product);
    }
}

/// Replaces each letter and digit after the first `kept` characters by one of its kind.
void Pseudonyms::characters(std::string_view original, std::size_t kept, bool hex, std::string& to,
                            std::uint64_t tweak) {
    const std::size_t begin = to.size();
    const bool uuid = hex && isUuid(original);
    const auto hexAlphabet = hex && std::ranges::any_of(original, isUpper) ? kUpperHex : kLowerHex;
    to += original;
    m_slots.clear();
    bool isAscii = true;
    for (std::size_t i = kept; i < original.size(); ++i) {
        const char c = original[i];
        if (uuid && (i == 14 || i == 19)) // the version and the variant
            continue;
        if (hex && isHexDigit(c)) {
            m_slots.push_back(
                {begin + i, hexAlphabet, static_cast<unsigned>(isDigit(c) ? c - '0' : (c | 32) - 'a' + 10)});
        } else if (isDigit(c) || isLower(c) || isUpper(c)) {
            const auto alphabet = isDigit(c) ? kDigits : isLower(c) ? kLowerCase : kUpperCase;
            m_slots.push_back({begin + i, alphabet, static_cast<unsigned>(c - alphabet[0])});
        } else if (static_cast<unsigned char>(c) >= 0x80) {
            m_slots.push_back({begin + i, kLowerCase});
            isAscii = false;
        }
    }
    if (!isAscii || m_slots.empty()) {
        constexpr std::size_t kHashedSlotsMin = 16; // There is no cycle for these, so they need room to differ.
        for (; m_slots.size() < kHashedSlotsMin; to += 'x')
            m_slots.push_back({to.size(), kLowerCase});
        return fillFromHash(original, to);
    }
    Wide value = 0;
    Wide count = 1;
    for (const auto& slot : m_slots) {
        value = value * slot.alphabet.size() + slot.digit;
        count *= slot.alphabet.size();
        if (count >> kCycleBitsMax == 0)
            continue;
        if (!uuid || hexAlphabet == kLowerHex)
            return fillFromHash(original, to);
        std::string lowered(original); // A UUID is the same in either case.
        std::ranges::transform(lowered, lowered.begin(),
                               [](char c) { return isUpper(c) ? static_cast<char>(c | 32) : c; });
        return fillFromHash(lowered, to);
    }
    value = successor(value, count, tweak ^ sipHash(m_key, original.substr(0, kept)));
    for (auto slot = m_slots.rbegin(); slot != m_slots.rend(); ++slot) {
        const Wide rest = value >> 64 == 0 ? static_cast<std::uint64_t>(value) / slot->alphabet.size()
                                           : value / slot->alphabet.size();
        to[slot->at] = slot->alphabet[static_cast<std::size_t>(value - rest * slot->alphabet.size())];
        value = rest;
    }
}

void Pseudonyms::text(std::string_view original, std::string& to) {
    if (original.empty())
        return;
    if (isEmail(original))
        return email(original, to);
    if ((isDigit(original[0]) || original[0] == '-') &&
        (wholeNumber(original, to) || moment(original, to) || ipAddress(original, to)))
        return;
    const std::size_t kept = kindPrefix(original);
    characters(original, kept, kept == 0 && (isUuid(original) || isLongHex(original)), to);
}

void Pseudonyms::bytes(std::string_view original, std::string& to) const {
    if (original.size() * 8 < kCycleBitsMax) {
        Wide value = 0;
        for (const char byte : original)
            value = value << 8 | static_cast<unsigned char>(byte);
        value = successor(value, static_cast<Wide>(1) << (8 * original.size()), OfBytes);
        for (std::size_t i = original.size(); i-- > 0;)
            to += static_cast<char>(value >> (8 * i));
        return;
    }
    const auto first = sipHash(m_key, original);
    const auto second = sipHash({m_key[0] ^ OfBytes, m_key[1]}, original);
    std::uint64_t bits = 0;
    for (std::size_t i = 0; i < original.size(); ++i, bits >>= 8) {
        if (i % 8 == 0)
            bits = mix(first, second + i);
        to += static_cast<char>(bits);
    }
}

std::string_view Pseudonyms::symbol(std::vector<std::string_view> symbols, std::string_view original) const {
    std::ranges::sort(symbols);
    const auto found = std::ranges::find(symbols, original);
    if (found == symbols.end())
        return symbols.front();
    return symbols[static_cast<std::size_t>(
        successor(static_cast<Wide>(found - symbols.begin()), symbols.size(), OfSymbol))];
}

} // namespace models::masking
