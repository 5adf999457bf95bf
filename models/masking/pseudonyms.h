#pragma once
// Inside models/masking: keyed substitutes that have the shape of their originals. They depend only on the key and the
// value, so changing anything here breaks joins with data that users have copied already.
//
// Where a shape has fewer than 2^80 values, the substitute is the next value in one keyed cycle through all of them, so
// it is never the original and two values never share one. Longer values are hashed.

#include <QByteArray>
#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace models::masking {

/// SipHash-2-4.
std::uint64_t sipHash(const std::array<std::uint64_t, 2>& key, std::string_view bytes);

/// One thread uses it. The functions with `to` append to it.
class Pseudonyms {
public:
    explicit Pseudonyms(const QByteArray& secret);

    void text(std::string_view original, std::string& to);
    /// `original` is a number as JSON writes it.
    void number(std::string_view original, std::string& to);
    /// It keeps the sign and the number of digits, and fits every integer type that the original fits. Zero is kept.
    [[nodiscard]] std::int64_t integer(std::int64_t original) const;
    void bytes(std::string_view original, std::string& to) const;
    /// The result is less than ten years away.
    [[nodiscard]] std::int64_t day(std::int64_t daysSince1970) const;
    [[nodiscard]] std::int64_t secondOfDay(std::int64_t second) const;
    [[nodiscard]] std::int64_t instant(std::int64_t secondsSince1970) const;
    /// Another one of `symbols`, whatever their order is. With only one symbol there is no other.
    [[nodiscard]] std::string_view symbol(std::vector<std::string_view> symbols, std::string_view original) const;

private:
    __extension__ using Wide = unsigned __int128;
    struct Slot {
        std::size_t at = 0; ///< In the output.
        std::string_view alphabet;
        unsigned digit = 0;
    };
    [[nodiscard]] std::uint64_t mix(std::uint64_t a, std::uint64_t b) const;
    [[nodiscard]] Wide successor(Wide value, Wide count, std::uint64_t tweak) const;
    [[nodiscard]] Wide magnitude(Wide value, bool negative) const;
    bool wholeNumber(std::string_view original, std::string& to) const;
    bool moment(std::string_view original, std::string& to) const;
    bool ipAddress(std::string_view original, std::string& to) const;
    void email(std::string_view original, std::string& to) const;
    void characters(std::string_view original, std::size_t kept, bool hex, std::string& to, std::uint64_t tweak = 0);
    void fillFromHash(std::string_view original, std::string& to) const;

    std::array<std::uint64_t, 2> m_key{};
    std::vector<Slot> m_slots;
};

/// The shapes of text that pseudonyms keep.
bool isUuid(std::string_view text);
bool isEmail(std::string_view text);

} // namespace models::masking
