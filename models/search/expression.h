#pragma once
// The language of conditions over messages. Data, not code: nothing can be called, stored or repeated; text, depth and
// number of terms are bounded, and so is what one message can cost.
//
//     value.amount > 990 && headers.source == "web"
//     key startsWith "o-88" or value.customer.name =~ "(?i)gregor"
//     timestamp >= "2026-11-26 14:00" && !(partition in [0, 3])
//     value.lines[*].sku == "roach-spray" && size > 1000
//
//     expression := and { ("||" | "or") and }            and := not { ("&&" | "and") not }
//     not        := ("!" | "not") not | "(" expression ")" | term
//     term       := operand [ ("==" | "!=" | "<" | "<=" | ">" | ">=" | "contains" | "startsWith" | "endsWith") operand
//                           | "=~" text | "in" "[" literal { "," literal } "]" ]
//     operand    := place | literal                      literal := number | text | true | false | null
//     place      := field | "timestamp" | "partition" | "offset" | "size" | "keyHex"
//
// A field is named as serdes/field_name.h says. key and value alone are their bytes as text (a JSON string is not
// unquoted). As in SQL, a comparison with a field that is missing or null is unknown, and so is its negation. A message
// matches only if the whole condition is true. Three kinds of term are never unknown: `x == null`; a place alone, which
// asks whether it is there and neither null nor false; and [*], which asks whether any element fits.
//
// Numbers compare by value and times as times, in quotes or not (serdes/value_order.h). If a header's name is repeated,
// any of them counts. timestamp is compared with a time as people write it (base/moment.h): "2026-11-26 14:00",
// "yesterday 14:00", "2 h ago".

#include "models/wire/record_cursor.h"

#include <QString>
#include <cstdint>
#include <expected>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace models::search {

/// What is wrong with a condition, where: [position, position + length) in UTF-16 units of the text.
struct ExpressionProblem {
    enum class Kind {
        Empty,
        TooLong,
        TooDeep, ///< brackets or negations within each other
        TooManyTerms,
        UnknownCharacter,
        UnclosedText,
        BadEscape,
        BadNumber,
        ExpectedOperand,  ///< a place or a literal should stand here
        ExpectedOperator, ///< something follows that no operator joins
        ExpectedName,     ///< after a dot
        ExpectedClosing,  ///< `)` or `]`
        ExpectedText,
        ExpectedLiteral,
        UnknownName, ///< A bare name that probably misspells key, value or headers.
        NoSuchField, ///< `timestamp.x`
        HeadersNeedName,
        BadRegex,
        BadTime,
        NeverTrue,    ///< kinds that never compare: partition == "x"
        UnquotedText, ///< A word that may be a text or a field: state == NEW
    };
    Kind kind = Kind::Empty;
    qsizetype position = 0;
    qsizetype length = 0;
    QString detail; ///< the word or the library's reason
    bool operator==(const ExpressionProblem&) const = default;
};

/// A sentence for people, translated.
QString toText(const ExpressionProblem& problem);

struct Decoders;
struct Program;

/// A condition that was understood. Immutable, any thread; copies share.
class Expression {
public:
    static constexpr qsizetype kCharactersMax = 16'384;
    static constexpr int kDepthMax = 64;
    static constexpr int kTermsMax = 500;
    static std::expected<Expression, ExpressionProblem> parse(const QString& text);
    /// Whether text that a user typed without choosing its kind is a condition. `error`, `cats and dogs` and `id=7` are
    /// valid ones, but are more likely a text to look for.
    static bool readsAsCondition(const QString& text);
    /// What the text is made of, for colours and completion: never fails.
    struct Token {
        enum class Kind { Place, Number, Text, Operator, Word, Bad } kind = Kind::Bad;
        qsizetype position = 0;
        qsizetype length = 0;
    };
    static std::vector<Token> tokens(const QString& text);

    [[nodiscard]] const Program& program() const { return *m_program; }

private:
    explicit Expression(std::shared_ptr<const Program> program) : m_program(std::move(program)) {}
    std::shared_ptr<const Program> m_program;
};

/// Asks messages. Holds a JSON parser, so it is of one thread; it never allocates for a message once it has seen the largest.
class Evaluator {
public:
    explicit Evaluator(const Expression& expression);
    /// Keys and values that are not JSON have fields, too (decoded_fields.h).
    Evaluator(const Expression& expression, const Decoders& decoders);
    ~Evaluator();
    Evaluator(const Evaluator&) = delete;
    Evaluator& operator=(const Evaluator&) = delete;
    /// The record's bytes must be readable for wire::FrameBuffer::kPaddingBytes more.
    bool matches(const wire::RawRecord& record, int partition);

    /// What whoever finds nothing should know.
    struct SkipCounts {
        std::int64_t withoutFields =
            0; ///< values that are neither a JSON object nor a list, while a field of them was asked for
        std::string otherKind;    ///< "value.amount", which is a number and was compared with a text, or the other way
                                  ///< round; empty = none
        bool isNumber = false;    ///< it is a number, and the condition has a text
        bool hasCutLists = false; ///< A list was too long to compare all of it with another field.
        std::string unordered;    ///< A field with a text that was to be ordered against a number, and is none.
        std::string notATime;     ///< A literal that was ordered against a time, and is none.
        std::int64_t unknown = 0; ///< Messages that were left out only because a compared field is missing or null.
        std::string missing;      ///< One of those fields.
        /// The fields that the condition names without `value.`, and whether any message had them.
        std::map<std::string, bool> bareNames;
        /// Only the first messages are checked for a name, so that a rare field does not slow a search down.
        struct SoughtName {
            bool isSeen = false;
            std::int64_t messages = 0; ///< How many were checked.
            QString similar = {};      ///< A name that some message has, and that may be meant.
        };
        std::map<std::string, SoughtName> names; ///< The headers and the other fields that the condition names.
        std::int64_t searchedAsBytes = 0;        ///< Values in which a text was sought without decoding them.
        QString whyAsBytes;

        void add(const SkipCounts& other);
        /// A translated sentence if the messages so far show that the condition is mistyped, or else nothing.
        [[nodiscard]] QString mistake() const;
    };
    [[nodiscard]] const SkipCounts& aside() const;

private:
    struct Private;
    std::unique_ptr<Private> d;
};

/// For people, translated: how many values have no fields, and what is a number that was taken for a text. The latter
/// only where nothing matched. Empty = nothing.
QString toText(const Evaluator::SkipCounts& aside, std::int64_t matched);

} // namespace models::search
