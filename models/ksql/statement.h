#pragma once
// Splits a script into statements, and tells from their first words what they do.

#include "models/base/error.h"

#include <QMap>
#include <QStringList>

namespace models::ksql {

/// What SET and DEFINE have said so far. Properties go with each request, and Samsa replaces variables itself.
struct Session {
    QMap<QString, QString> properties = {};
    QMap<QString, QString> variables = {};
    bool operator==(const Session&) const = default;
};

struct Statement {
    enum class Kind {
        Select, ///< A pull or push query.
        Read,   ///< SHOW, LIST, DESCRIBE, EXPLAIN or ASSERT.
        Change, ///< Everything else, including statements that Samsa does not know.
    };
    Kind kind = Kind::Change;
    /// What the server gets: it has the values of variables, no comments, and a semicolon at its end.
    QString text = {};
    QString written = {}; ///< The same with the references to variables.
    /// Keywords and plain names in upper case, quoted names and strings as written, and other characters one by one.
    QStringList tokens = {};
    Session session = {};

    /// Whether the tokens from `at` on are these, which are separated by spaces.
    [[nodiscard]] bool has(const char* words, qsizetype at = 0) const;
    /// The values of properties whose names suggest a secret.
    [[nodiscard]] QStringList secrets() const;
    /// The text without secrets, and without the values of variables and of INSERT … VALUES, for the audit log.
    [[nodiscard]] QString loggedText() const;
};

using Script = QList<Statement>;

/// It stands for what loggedText() leaves out. parseScript() refuses it, so that a logged command cannot write it.
inline constexpr QLatin1String kHidden("'[hidden]'");

/// SET, UNSET, DEFINE and UNDEFINE become the session of the statements that follow. The last semicolon is optional.
/// Invalid if there is no statement, a quote or comment is not closed, a variable is not defined, or a SELECT is not
/// the last statement.
Result<Script> parseScript(const QString& text, Session session = {});

/// Replaces the secrets in any text, even one that is still being typed, by kHidden.
QString withoutSecrets(const QString& text);

/// Replaces the strings and numbers that follow SELECT or VALUES in each statement of any text by kHidden.
QString withoutLiterals(const QString& text);

/// The name as ksqlDB stores it: a token without its quotes.
QString unquoted(const QString& token);
/// The name as a statement must spell it. It is always quoted, because it may be a reserved word.
QString quotedName(const QString& name);

} // namespace models::ksql
