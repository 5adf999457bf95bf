#pragma once
// Inside models/masking: digests of the substitutes that this profile has shown or exported lately.
//
// They are kept in a hash table of fixed size, in a file that every Samsa process maps into its memory. So the sender
// at the end of a pipe knows a substitute before its line arrives. Any thread.

#include <QFile>
#include <chrono>
#include <memory>
#include <optional>
#include <span>
#include <string_view>

namespace models::masking {

class HandedOut {
public:
    enum class Kind {
        Pseudonym, ///< It was drawn from all values of its shape.
        Common,    ///< Real data has such values too: a constant, a date, an enum's symbol or the last four digits.
        Field,     ///< The plainPathOf() a field that was masked.
    };
    struct Trace {
        std::optional<std::chrono::hours> age; ///< It is empty if the text is not known.
        bool mayBeForgotten = false;           ///< So much was handed out today that the text may have been dropped.
    };
    static constexpr std::chrono::hours kLifetime{30 * 24};
    static constexpr std::chrono::hours kRecent{24};

    static QString fileBeside(const QString& databasePath);
    /// It is null if the file cannot be used, or if it is missing and `creates` is false.
    static std::shared_ptr<HandedOut> open(const QString& path, bool creates);

    void add(Kind kind, std::string_view text);
    [[nodiscard]] Trace find(Kind kind, std::string_view text) const;
    /// Roughly how many substitutes the table holds, rounded up to some thousands.
    [[nodiscard]] double estimatedCount() const;

private:
    [[nodiscard]] std::span<std::uint64_t> bucketOf(Kind kind, std::uint64_t digest) const;

    QFile m_file;
    std::span<std::uint64_t> m_slots;
};

/// A rule's field without its steps into arrays: "value.items.note" for value.items[*].note.
std::string plainPathOf(const QString& field);

} // namespace models::masking
