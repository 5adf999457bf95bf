#pragma once
// Inside the dialect: a parser that understands only as much of a query as translating it needs. It copies every other
// token, so that SQLite remains the judge of what is valid. dialect_expressions.cpp and dialect_select.cpp define it.

#include "models/sql/dialect.h"
#include "models/sql/sql_tokens.h"

#include <optional>

namespace models::sql {

class DialectParser {
public:
    explicit DialectParser(const QString& sql);
    Result<Translation> translate(qsizetype& errorPosition);

private:
    struct Part : Token {
        static constexpr qsizetype kAdded = -2;
        qsizetype index = kAdded; ///< Among the tokens that were typed.
    };
    using Parts = QList<Part>;

    /// An expression. Its shape decides what +, - and EXTRACT mean.
    struct Term {
        enum class Shape {
            Other,
            Name,
            Day,        ///< A date.
            Days,       ///< A date minus something.
            Interval,   ///< Milliseconds.
            Difference, ///< Milliseconds, if its two sides are times.
        };
        Parts parts = {};
        Shape shape = Shape::Other;
        Parts spelled = {}; ///< The text of a plain interval, which may have months.

        [[nodiscard]] const Parts& length() const { return spelled.isEmpty() ? parts : spelled; }
        [[nodiscard]] bool isDuration() const { return shape == Shape::Interval || shape == Shape::Difference; }
    };
    using Shape = Term::Shape;

    /// A column of a result.
    struct Item {
        Parts value = {};
        Parts alias = {}; ///< With its AS.
        Parts comma = {};
        QString name = {}; ///< It is empty for a star.
        bool isAggregate = false;
    };

    /// What the parser knows about the SELECT that it is in.
    struct Scope {
        enum class Clause { Items, From, Other } clause = Clause::Other;
        Parts unnested = {}; ///< The list of an unnest() among the items.
        int aggregates = 0;
    };

    [[nodiscard]] const Part& peek(qsizetype ahead = 0) const;
    /// Whether the token is one of these words, which spaces separate.
    [[nodiscard]] bool at(QStringView words, qsizetype ahead = 0) const;
    [[nodiscard]] bool atOperand(qsizetype ahead = 0) const;
    [[nodiscard]] bool atStop(QStringView stops) const;
    Part take();
    /// Takes these words if they come next, in this order.
    bool skip(QStringView words);
    /// Ends the parsing. The first reason counts.
    void refuse(const Token& where, const QString& why);
    /// The tokens of `pattern`, with the values in the places of ?1, ?2 and so on.
    Parts fill(const Token& where, const QString& pattern, const QList<Parts>& values = {});

    /// Everything up to a closing bracket or one of `stops`.
    Term sequence(QStringView stops = {});
    Term expression();
    Term comparand();
    Term arithmetic(std::size_t level = 0);
    Term sum(const Term& left, const Part& sign, const Term& right);
    Term postfixed();
    bool takeMember(Term& term);
    Term primary();
    std::optional<Term> interval();
    Term intervalOf(const Token& where, const Parts& text);
    Term cast(const Term& value);
    Term call();
    std::optional<Term> callWithKeywords();
    std::optional<Term> equivalentOf(const Part& name, QList<Term> arguments);

    Parts select();
    Item item();
    Parts groupByAll(const QList<Item>& items);
    Parts unnest(const Part& name, const Parts& list);
    Parts withAliasesResolved(const Parts& parts, const QList<Item>& items);
    Parts filteredByWindow(const Part& where, const QList<Item>& items, const Parts& rest, const Parts& condition,
                           const QList<std::pair<Parts, Parts>>& order);

    QString m_sql;
    Parts m_tokens;
    Part m_end;
    qsizetype m_at = 0;
    int m_depth = 0;
    qsizetype m_filled = 0;
    qint64 m_nowMs;
    Scope m_scope;
    QStringList m_elementNames;
    QStringList m_postgresElements; ///< PostgreSQL also calls such an element NAME.value.
    std::optional<std::pair<qsizetype, QString>> m_refusal;
};

} // namespace models::sql
