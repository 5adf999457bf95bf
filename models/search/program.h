#pragma once
// Inside models/search: a parsed condition. The parser makes it, the evaluator walks it.

#include "models/serdes/field_name.h"
#include "models/serdes/value_order.h"

#include <QtGlobal>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace re2 {
class RE2;
}

namespace models::search {

class TextFinder;
struct QuotedConstant;
using serdes::PathStep;

__extension__ using Whole =
    __int128; ///< of 38 digits: JSON has numbers that 64 bits do not hold, and money is counted in them

/// A whole number as it is written, all of the text; none = it is none, or longer.
std::optional<Whole> wholeOf(std::string_view text);

/// A literal, or what a place holds while it is compared. Text points into the program, the message or the evaluator's scratch.
struct Scalar {
    enum class Kind { Missing, Null, Bool, Integer, Number, Text, Container } kind = Kind::Missing;
    bool truth = false;
    bool untyped = false;   ///< of Text: see serdes::Leaf
    bool hasNumber = false; ///< Of Text: it shows an enum or a time, whose number in the message is `integer`.
    bool isTime = false;    ///< Of a number: both sides are times since 1970, whose sizes tell their units.
    const QuotedConstant* constant = nullptr; ///< Of a Text that is a literal.
    Whole integer = 0;
    double number = 0;
    std::string_view text; ///< of a Number: its digits, where they are exact
    [[nodiscard]] bool isNumber() const { return kind == Kind::Integer || kind == Kind::Number; }
    [[nodiscard]] double asNumber() const { return kind == Kind::Integer ? static_cast<double>(integer) : number; }
};

/// What a literal in quotes may mean besides its text. The parser decides this once.
struct QuotedConstant {
    std::optional<Scalar> number; ///< It has no digits, because those are the literal's text.
    std::optional<serdes::TypedTime> time;
    std::optional<std::int64_t> timeOfDay;
    bool isNoTime = false; ///< It cannot be ordered against a time, not even as the start of one: "2026-11".
};

struct Operand {
    enum class Kind { Literal, Key, Value, Header, Timestamp, Partition, Offset, Size, KeyHex } kind = Kind::Literal;
    std::vector<PathStep> path; ///< of Key and Value
    std::string name;           ///< of a header; the text of a literal
    Scalar literal;             ///< its text is `name`, see scalar()
    bool isBare = false;        ///< It is a field that was written without `value.`.
    std::shared_ptr<const QuotedConstant> constant; ///< It owns what `literal` points to.
    [[nodiscard]] Scalar scalar() const {
        Scalar value = literal;
        if (value.kind == Scalar::Kind::Text || value.kind == Scalar::Kind::Number)
            value.text = name;
        return value;
    }
};

enum class Op { Or, And, Not, Truth, Equal, NotEqual, Less, LessEqual, Greater, GreaterEqual, Contains, StartsWith, EndsWith, Matches, In };

struct Node {
    Op op = Op::Truth;
    int left = -1;  ///< a node for Or, And, Not; else an operand
    int right = -1; ///< the same; for Matches the regex, for In the first of `count` operands
    int count = 0;
    int cost = 0;   ///< the cheaper side of And and Or is asked first: nothing has side effects
};

struct Program {
    std::vector<Node> nodes; ///< children before parents; the last one is the root
    std::vector<Operand> operands;
    std::vector<std::shared_ptr<const re2::RE2>> regexes;
    std::vector<std::shared_ptr<const TextFinder>> finders; ///< by operand: of texts that `contains` looks for
    bool mayBeProse = false;                                ///< See Expression::readsAsCondition().
    [[nodiscard]] int root() const { return static_cast<int>(nodes.size()) - 1; }
};

} // namespace models::search
