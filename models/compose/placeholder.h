#pragma once
// Inside models/compose: texts with placeholders such as {{integer 1..4}}, read once and filled for each message.

#include "models/compose/random.h"
#include "models/serdes/outline.h"

#include <QStringList>
#include <expected>

namespace models::compose {

class PatternText;

/// What placeholders know about the message that is being made.
struct Filling {
    Random random = {};
    std::int64_t index = 0; ///< From 0 on.
    std::int64_t nowMs = 0;
    std::int64_t todayMs = 0;
    /// For checks. If it is not negative, ranges give their ends by turns, and choices the one with this number.
    int probe = -1;
    bool isMinimal = false; ///< {{any}} leaves out all that is optional.
};

struct Placeholder {
    enum class Kind {
        Sequence,
        Integer,
        Decimal,
        Pick,
        Cycle,
        Now,
        Moment,
        Uuid,
        Bool,
        Hex,
        Bytes,
        Pattern,
        Fake,
        Any
    };
    enum class TimeStyle { Unset, Utc, Local, Date, TimeOfDay, ZonedTimeOfDay, Millis, Seconds };

    Kind kind = Kind::Any;
    /// A range, in steps; for Sequence the start; for times, offsets in milliseconds; for Hex and Bytes the length.
    std::int64_t low = 0, high = 0;
    std::int64_t step = 1;
    double from = 0, to = 0; ///< The range of a Decimal as it is written,
    int writtenScale = 0;    ///< with this many digits after the point.
    int scale = 0;
    TimeStyle style = TimeStyle::Unset;
    std::vector<serdes::JsonValue> choices = {};
    std::shared_ptr<const PatternText> pattern = {};
    void (*fake)(Random&, std::string&) = nullptr;

    /// Adapts it to the type of the field that it fills alone.
    void adaptTo(const serdes::OutlineType& type);
    /// Returns what kind of JSON value the appended text is.
    serdes::JsonValue::Kind append(Filling& filling, std::string& text) const;
};

/// Why a text cannot be read. Positions count bytes.
struct TemplateError {
    qsizetype begin = 0, end = 0;
    QString text = {};
    QString advice = {};
    QString replacement = {}; ///< If not empty, it is probably what [begin, end) was meant to be.
};

/// A placeholder, or "{{{{", at [begin, end) of a text.
struct Mark {
    qsizetype begin = 0, end = 0;
    bool isEscape = false;
    bool isClosed = true;
};
/// Returns the first mark at or after `from`.
std::optional<Mark> nextMark(std::string_view text, qsizetype from);

/// Literal text, and the placeholder that follows it.
struct Piece {
    std::string text = {};
    std::optional<Placeholder> placeholder = {};
};
std::expected<Placeholder, TemplateError> parsePlaceholder(std::string_view text, const Mark& mark);
/// Reads [begin, end) of `text`. `isJsonString` says that the literal text has JSON's escapes.
std::expected<std::vector<Piece>, TemplateError> parsePieces(std::string_view text, qsizetype begin, qsizetype end,
                                                             bool isJsonString = false);

/// One JSON value, other than an object or a list, that is made of pieces.
class ScalarTemplate {
public:
    ScalarTemplate() = default;
    /// A placeholder that is alone follows `type` of `outline`, which may be null and -1. Without a type, it gives text
    /// if it `isQuoted`.
    ScalarTemplate(std::vector<Piece> pieces, bool isQuoted, const serdes::Outline* outline, int type);

    [[nodiscard]] const std::vector<Piece>& pieces() const { return m_pieces; }
    /// The placeholder, if there is one and nothing else.
    [[nodiscard]] const Placeholder* alone() const;
    void append(Filling& filling, std::string& text) const;
    void fill(Filling& filling, serdes::JsonValue& value) const;

private:
    std::vector<Piece> m_pieces;
    bool m_isText = true;
    bool m_mayBeNull = false;
};

/// Returns the candidate that `typed` is probably a mistake for, or an empty text.
QString closestName(const QString& typed, const QStringList& candidates);

} // namespace models::compose
