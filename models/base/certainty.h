#pragma once
// How sure a figure is. Every count, size, lag and verdict that comes from a cluster carries one of these to the card,
// table, alert or JSON field that shows it, so that unknown, partial and stale never look like fine, zero or complete.

#include <QJsonObject>
#include <QString>

namespace models {

struct Certainty {
    /// From the most to the least sure.
    enum class Kind {
        Exact,
        AtMost,  ///< The true value may be lower, for example when a range of offsets has gaps.
        AtLeast, ///< A part is missing, so the true value may be higher.
        Stale,   ///< The value was true at `sinceMs`, and nothing has confirmed it since.
        Unknown,
    };

    Kind kind = Kind::Exact;
    /// Why the figure is not exact: a translated clause that can follow "because", such as "broker 2 does not answer".
    QString reason = {};
    qint64 sinceMs = 0; ///< For Stale, the wall clock of the last answer.

    static Certainty atMost(QString reason) { return {Kind::AtMost, std::move(reason), 0}; }
    static Certainty atLeast(QString reason) { return {Kind::AtLeast, std::move(reason), 0}; }
    static Certainty stale(qint64 sinceMs, QString reason) { return {Kind::Stale, std::move(reason), sinceMs}; }
    static Certainty unknown(QString reason) { return {Kind::Unknown, std::move(reason), 0}; }

    [[nodiscard]] bool isExact() const { return kind == Kind::Exact; }
    /// Whether the true value is certainly no higher right now. Only such a figure may be shown as fine.
    [[nodiscard]] bool isUpperBound() const { return kind == Kind::Exact || kind == Kind::AtMost; }
    bool operator==(const Certainty&) const = default;
};

/// Returns the less sure of the two; of two stale ones, the older.
Certainty weakest(const Certainty& first, const Certainty& second);

/// A count or size with its certainty. The value is -1 when the figure is unknown.
struct Figure {
    qint64 value = -1;
    Certainty certainty = {Certainty::Kind::Unknown};
    bool operator==(const Figure&) const = default;
};

/// Adds up parts. The sum is "at least" when some parts are unknown, and unknown when all of them are.
class FigureSum {
public:
    void add(const Figure& part);
    /// The sum of no parts is exactly 0.
    [[nodiscard]] Figure total() const;

private:
    qint64 m_value = 0;
    Certainty m_certainty;
    bool m_hasKnownPart = false;
    bool m_hasUnknownPart = false;
};

/// Qualifies a formatted value for a sentence or card: "866", "at least 866", "at most 866", "866 as of 14:03:41" or
/// "unknown".
QString qualified(const QString& value, const Certainty& certainty);
/// The same for a table in a terminal: "866", "≥ 866", "≤ 866", "866 (stale)" or an en dash.
QString qualifiedShort(const QString& value, const Certainty& certainty);
/// For the window, which marks a doubt with a line: the figure's `text`, or an en dash if the figure is unknown or
/// may be any number above zero.
QString figureText(const Figure& figure, const QString& text);
/// A whole sentence for a tooltip or notice, such as "This is unknown because broker 2 does not answer." Empty when
/// the figure is exact.
QString explanation(const Certainty& certainty);

/// {"certainty": "exact" | "at-most" | "at-least" | "stale" | "unknown", "reason": "…", "since": "ISO 8601"}. The
/// reason and the time are left out where they do not apply.
QJsonObject toJson(const Certainty& certainty);
/// The same with "value", which is null when the figure is unknown.
QJsonObject toJson(const Figure& figure);

} // namespace models
