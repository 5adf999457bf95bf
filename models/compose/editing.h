#pragma once
// What an editor needs for a draft's texts. The functions are pure and take time in proportion to the text. Positions
// count the QChars of a text.

#include "models/compose/destination.h"

namespace models::compose {

/// Replaces [begin, end) of a text.
struct TextFix {
    QString title; ///< "Change to PAID"
    qsizetype begin = 0, end = 0;
    QString replacement = {};
    bool operator==(const TextFix&) const = default;
};

struct Problem {
    enum class Place { Value, Key, Header, Options };
    Place place = Place::Value;
    int header = -1;              ///< The index, for Place::Header.
    qsizetype begin = 0, end = 0; ///< [begin, end) of that text. It is empty if the problem has no position.
    int line = 0;                 ///< The line of `begin`, from 1 on; 0 if the problem has no position.
    QString text = {};            ///< "PAYED is not an OrderStatus."
    QString advice = {};          ///< "Use PLACED, PAID, SHIPPED or CANCELLED." It may be empty.
    std::optional<TextFix> fix = {};
    bool isWarning = false; ///< The draft can be sent in spite of it.

    /// Both sentences.
    [[nodiscard]] QString sentence() const { return advice.isEmpty() ? text : QString(text + u' ' + advice); }
    bool operator==(const Problem&) const = default;
};

/// Errors come first. It tries the first messages, both ends of each range and every choice of each {{pick}}. Plain
/// text for a topic with a schema, and text that looks like JSON but is not, are warnings.
QList<Problem> checkDraft(const Draft& draft, const Destination& destination);

struct Completion {
    enum class Kind { Field, Symbol, Placeholder };
    Kind kind = Kind::Field;
    QString label = {};           ///< "status", "PAID" or "{{uuid}}"
    QString detail = {};          ///< A type or a description.
    qsizetype begin = 0, end = 0; ///< The range that `insertion` replaces.
    QString insertion = {};
};
/// The fields, symbols or placeholders that fit at `position` and start with what is typed there. The text need not
/// be valid. Without a schema, only placeholders are offered.
QList<Completion> completionsAt(const QString& text, qsizetype position, const PartWriter& writer);

/// Indented JSON with every field of the schema, and placeholders that suit their types and names. It is empty without
/// a schema.
QString sampleText(const PartWriter& writer);

/// Indents JSON that may contain placeholders. Returns nothing if the text is not JSON.
std::optional<QString> formatText(const QString& text);

/// The paths of the value's plain fields, such as "value.orderId", for DraftPart::field.
QStringList keyFields(const Draft& draft, const Destination& destination);

struct PlaceholderInfo {
    QString name;        ///< "integer"
    QString example;     ///< "{{integer 1..4}}"
    QString description; ///< "A whole number in the range"
};
/// All placeholders, the most useful first.
QList<PlaceholderInfo> placeholders();
/// Where the placeholders of a text, or of one of its lines, are: their beginnings and lengths.
QList<std::pair<qsizetype, qsizetype>> placeholderSpans(const QString& text);
/// Returns a text that has no placeholders and is sent as `text`: each "{{" becomes "{{{{".
QString escapePlaceholders(const QString& text);

} // namespace models::compose
