#pragma once
// Cuts a query into tokens by SQLite's rules. It also knows the operators of PostgreSQL, such as :: and !~*, and takes
// every Unicode space for a space, because queries that are copied from a wiki or a chat have no-break spaces.

#include <QList>
#include <QString>

namespace models::sql {

struct Token {
    enum class Kind {
        Word,       ///< A keyword, or a name without quotes.
        QuotedName, ///< "name", `name` or [name]
        Text,       ///< 'text'
        Blob,       ///< x'00'
        Number,
        Parameter, ///< :name, @name, $name or ?
        Symbol,    ///< An operator, a bracket, or anything else, such as a quote that is never closed.
    };
    Kind kind = Kind::Symbol;
    QString text = {};      ///< As it is written, with its quotes.
    qsizetype position = 0; ///< Of its first character in the query.

    /// Whether it is this keyword, in any case, or this symbol.
    [[nodiscard]] bool is(QStringView word) const {
        return (kind == Kind::Word || kind == Kind::Symbol) && word.compare(text, Qt::CaseInsensitive) == 0;
    }
    [[nodiscard]] bool isName() const { return kind == Kind::Word || kind == Kind::QuotedName; }
    [[nodiscard]] qsizetype end() const { return position + text.size(); }
    /// The name or the text without its quotes.
    [[nodiscard]] QString content() const;
};

/// Leaves out spaces and comments. It never fails, so that SQLite reports what is wrong.
QList<Token> tokensOf(const QString& sql);

/// Whether the word, in any case, is one of `words`, which spaces separate.
bool isOneOf(QStringView word, QStringView words);
/// The text as a literal of SQL.
QString quotedText(QString text);

} // namespace models::sql
