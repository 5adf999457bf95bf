#pragma once
// How every list of messages or rows writes times and numbers. Copies and exports take the values instead.

#include <QString>

namespace ui::messages {

/// "14:03:41.208", with its day unless that is today, and with its year unless that is this year.
QString timeText(qint64 ms, bool withMilliseconds = true);

/// Writes the numbers of one right-aligned column in the mono face so that their decimal points line up. It works on
/// the digits, so it never rounds.
class NumberColumn {
public:
    /// Takes note of a number in JSON's syntax. Returns false for any other text.
    bool measure(QStringView digits);
    /// Only columns with fractions get thousands separators, because a whole number may be a year or an ID.
    [[nodiscard]] QString text(const QString& digits, bool mayGroup = true) const;
    /// The length of the longest text().
    [[nodiscard]] int characters() const;
    bool operator==(const NumberColumn&) const = default;

private:
    int m_whole = 0; ///< The most characters before the point.
    int m_decimals = 0;
};

} // namespace ui::messages
