#pragma once
// How people name a field of a message. This is the only parser of such names, for conditions, masks, edits, profiles
// and SQL. field_lookup.h finds the field in a message. Pure; any thread.
//
//     value.customer.email    customer.email    value["first name"]    lines[0].sku    lines[*].sku
//     key    key.id    headers.trace-id    headers.app.version

#include "models/base/error.h"

#include <QList>
#include <QString>
#include <string>
#include <vector>

namespace models::serdes {

struct PathStep {
    enum class Kind { Field, Index, Any } kind = Kind::Field;
    std::string name = {}; ///< The member's name in UTF-8, or the digits of the index.
    std::size_t index = 0;
};

struct FieldName {
    enum class Part { Key, Value, Headers } part = Part::Value;
    /// Without steps, the name means the whole part. A header's name is one step, even if it has dots.
    std::vector<PathStep> steps = {};
    bool isBare = false; ///< It was written without its part, as in `total`, and so it is a field of the value.
};

inline constexpr std::size_t kPathStepsMax = 64;

struct FieldNameProblem {
    enum class Kind { ExpectedName, ExpectedClosing, UnclosedText, TooDeep } kind = Kind::ExpectedName;
    qsizetype position = 0;
};

/// Reads the name that begins at `at`, and moves `at` past it.
std::expected<FieldName, FieldNameProblem> readFieldName(QStringView text, qsizetype& at);
/// Reads a text that holds one name and nothing else. The error shows how to write one. It refuses a bare name that
/// may mean something else, such as `timestamp` or `header.id`.
Result<FieldName> parseFieldName(const QString& text);
/// The part that a bare name probably misspells, such as "value" for vlaue.email or Value. Otherwise it is empty.
QString misspeltPart(const FieldName& name);
/// The spelling that Samsa shows and stores. It always begins with the part.
QString toText(const FieldName& name);
/// ".name", or "[\"first name\"]" where the name needs quotes.
QString memberStep(const QString& name);

struct QuotedText {
    QString text = {};
    bool isClosed = false;
    bool hasBadEscape = false;        ///< Such an escape stands for the character after its backslash.
    QList<qsizetype> backspaces = {}; ///< The position of each \b in `text`, last first.
};
/// Reads the string in single or double quotes that begins at `at`, with the escapes of JSON, and moves `at` past it.
QuotedText readQuoted(QStringView text, qsizetype& at);
/// The text in double quotes, as readQuoted() reads it.
QString inQuotes(const QString& text);

} // namespace models::serdes
