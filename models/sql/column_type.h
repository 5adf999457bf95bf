#pragma once
// What a column or an expression holds. SQLite knows only integers, doubles, texts and bytes, so the comments say which
// of those a value arrives as.

#include <QList>
#include <QString>

namespace models::sql {

enum class ColumnType {
    Unknown, ///< Only the values can tell.
    Text,
    Integer,
    Real,     ///< A double, or an integer where JSON has left out the fraction.
    Decimal,  ///< An integer, a double that stands for its shortest digits, or a text with more digits than those keep.
    Unsigned, ///< An integer, or a text with the digits of a larger one.
    Boolean,  ///< 1 or 0.
    Time,     ///< A text in ISO 8601. Without an offset it is in UTC.
    Date,     ///< A text such as 2026-11-26.
    Timestamp, ///< Milliseconds since 1970, like the column timestamp.
    Duration,  ///< Milliseconds.
    Object,    ///< JSON, like the next one.
    List,
    Mixed, ///< The sample has values of several types.
};

/// A column of a table, or a part of one.
struct Field {
    QString name;
    ColumnType type = ColumnType::Unknown;
    QString sql = {};           ///< What a query writes for it. It is empty inside a list.
    QList<Field> children = {}; ///< The members of an object. A list has one child without a name, for its elements.
    /// What the sample had: numbers, numbers in quotes, and other texts.
    bool hasNumbers = false, hasQuotedNumbers = false, hasWords = false;
    int scale = 0; ///< The digits after the point that its decimals had.
};

inline bool isNumberType(ColumnType type) {
    using enum ColumnType;
    return type == Integer || type == Real || type == Decimal || type == Unsigned || type == Duration;
}
/// Whether the values are times in ISO 8601.
inline bool isTimeType(ColumnType type) {
    return type == ColumnType::Time || type == ColumnType::Date;
}
/// The type that holds the values of both, or Mixed.
inline ColumnType commonType(ColumnType a, ColumnType b) {
    using enum ColumnType;
    if (a == b)
        return a;
    if (isTimeType(a) && isTimeType(b))
        return Time;
    if (!isNumberType(a) || !isNumberType(b))
        return Mixed;
    if (a == Duration || b == Duration)
        return Duration;
    return a == Integer ? b : b == Integer ? a : Decimal;
}

} // namespace models::sql
