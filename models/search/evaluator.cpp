#include "models/search/decoded_fields.h"
#include "models/search/envelope_paths.h"
#include "models/search/expression.h"
#include "models/search/json_document.h"
#include "models/search/program.h"
#include "models/search/text_converter.h"
#include "models/search/text_finder.h"
#include "models/serdes/connect_json.h"
#include "models/wire/record_cursor.h"

#include <QScopedValueRollback>
#include <algorithm>
#include <re2/re2.h>
#include <simdjson.h>

namespace models::search {
namespace {

constexpr int kCostOfLikely = 1000;
constexpr std::size_t kElementsMax = 10'000; ///< of [*] on the left of another place

/// A text without which a key or a value cannot fulfil the condition, so that most JSON is never parsed. JSON may write a character in other ways, but
/// never without a backslash: where one stands, the text proves nothing.
struct Need {
    TextFinder text;
    bool ofKey = false;
    int node = -1; ///< whose need it is
    bool isAscii = true;    ///< else JSON in another encoding has other bytes for it
    bool isNested = false;  ///< Then it may be in a field that is base64.
    bool mayBeTime = false; ///< which Connect writes as a number
    [[nodiscard]] bool isMet(const wire::RawRecord& record) const {
        const auto bytes = ofKey ? record.key : record.value;
        return text.isIn(bytes) || bytes.find('\\') != std::string_view::npos ||
               (isNested && serdes::mayHaveEncodedField(bytes));
    }
};

/// The longest one of those that all have to be there; none where there is no such text.
std::optional<Need> needOf(const Program& program, int index) { // as deep as the condition: bounded by the parser
    const auto& node = program.nodes[static_cast<std::size_t>(index)];
    if (node.op == Op::And) {
        auto left = needOf(program, node.left), right = needOf(program, node.right);
        return right && (!left || right->text.text().size() > left->text.text().size()) ? right : left;
    }
    if (node.op != Op::Equal && node.op != Op::Contains && node.op != Op::StartsWith && node.op != Op::EndsWith)
        return std::nullopt;
    const auto& place = program.operands[static_cast<std::size_t>(node.left)];
    const auto& literal = program.operands[static_cast<std::size_t>(node.right)];
    const bool inJson = (place.kind == Operand::Kind::Key || place.kind == Operand::Kind::Value) && !place.path.empty();
    if (!inJson || literal.kind != Operand::Kind::Literal || literal.literal.kind != Scalar::Kind::Text || literal.name.empty())
        return std::nullopt;
    // What equals is the whole of a string, with its quotes; what contains may be an object. A number in quotes is
    // looked at wherever the number stands: whoever wrote them has to be told that they are too many.
    const bool quoted = node.op == Op::Equal && !asNumber(textScalar(literal.name)).isNumber();
    return Need{TextFinder(quoted ? '"' + literal.name + '"' : literal.name),
                place.kind == Operand::Kind::Key,
                index,
                std::ranges::all_of(literal.name, [](unsigned char c) { return c < 0x80; }),
                place.path.size() > 1,
                literal.name.find_first_not_of("0123456789+-:.TZ ") == std::string::npos};
}

} // namespace

std::optional<Whole> wholeOf(std::string_view text) {
    constexpr std::size_t kDigitsMax = 38;
    const bool negative = text.starts_with('-');
    text.remove_prefix(negative ? 1 : 0);
    if (text.empty() || text.size() > kDigitsMax)
        return std::nullopt;
    Whole number = 0;
    for (const char c : text) {
        if (c < '0' || c > '9')
            return std::nullopt;
        number = number * 10 + (c - '0');
    }
    return negative ? -number : number;
}

struct Evaluator::Private {
    Private(const Expression& of, const Decoders& decoders)
        : expression(of)
        , program(expression.program())
        , need(needOf(program, program.root()))
        , converter(decoders) {
        if (decoders)
            decoded.emplace(decoders);
        envelopePaths.reserve(program.operands.size());
        for (const auto& operand : program.operands)
            envelopePaths.push_back(envelopePathOf(operand.path));
    }

    Expression expression; ///< keeps the program
    const Program& program;
    std::optional<Need> need;
    const TextConverter converter;
    std::vector<EnvelopePath> envelopePaths; ///< One for each operand.
    const wire::RawRecord* record = nullptr;
    int partition = 0;
    Document key, value;
    const char* documentEnd = nullptr;    ///< of the one that is being walked
    std::optional<DecodedFields> decoded; ///< what is not JSON has fields, too
    std::vector<Scalar> many; ///< the left side's values while the right side is another place
    std::vector<std::string> texts;
    std::string keyHex;
    SkipCounts aside;
    bool comparesFields = false;                     ///< no literal tells which kind is meant
    bool asksPresence = false, asksEquality = false; ///< of the test under way
    bool valueHasNoFields = false;
    const bool needsValue = std::any_of(program.operands.begin(), program.operands.end(), [](const Operand& each) {
        return each.kind == Operand::Kind::Value && !each.path.empty();
    });

    /// Calls f(Scalar) for each value of a place until it answers true; for what is not there, once with Missing.
    template <class F>
    bool any(const Operand& operand, bool number, bool raw, F&& f) {
        switch (operand.kind) {
        case Operand::Kind::Literal: return f(operand.scalar());
        case Operand::Kind::Timestamp: return f(integerScalar(record->timestampMs));
        case Operand::Kind::Partition: return f(integerScalar(partition));
        case Operand::Kind::Offset: return f(integerScalar(record->offset));
        case Operand::Kind::Size: return f(integerScalar(size()));
        case Operand::Kind::KeyHex:
            keyHex.clear();
            for (const unsigned char byte : record->key) {
                keyHex += "0123456789abcdef"[byte >> 4];
                keyHex += "0123456789abcdef"[byte & 15];
            }
            return f(textScalar(record->hasKey() ? std::string_view(keyHex) : std::string_view()));
        case Operand::Kind::Header: {
            wire::HeaderCursor headers(*record);
            std::string_view name, bytes;
            bool found = false;
            while (headers.next(name, bytes)) {
                if (name != operand.name)
                    continue;
                found = true;
                if (f(number ? asNumber(textScalar(bytes)) : textScalar(bytes)))
                    return true;
            }
            return !found && f(Scalar{});
        }
        case Operand::Kind::Key:
        case Operand::Kind::Value: break;
        }
        const bool ofKey = operand.kind == Operand::Kind::Key;
        if (operand.path.empty())
            return whole(ofKey, number, raw, f);
        return anyAt(ofKey, pathFor(operand, ofKey), number, raw, f);
    }
    /// Adds or removes `payload` where the path as it was written finds nothing in this message's envelope.
    const std::vector<PathStep>& pathFor(const Operand& operand, bool ofKey) {
        const auto& other = envelopePaths[static_cast<std::size_t>(&operand - program.operands.data())];
        if (other.path.empty() || (other.isWrapped && !mayBeWrapped(ofKey ? record->key : record->value)))
            return operand.path;
        const auto has = [&](const std::vector<PathStep>& field) {
            return anyAt(ofKey, field, false, false,
                         [](const Scalar& scalar) { return scalar.kind != Scalar::Kind::Missing; });
        };
        return !has(other.absent) && std::ranges::all_of(other.present, has) ? other.path : operand.path;
    }
    template <class F>
    bool anyAt(bool ofKey, const std::vector<PathStep>& path, bool number, bool raw, F&& f) {
        auto& document = ofKey ? key : value;
        const auto bytes = ofKey ? record->key : record->value;
        qsizetype begin = 0;
        const bool plain = isPlainJson(bytes) && !(comparesFields && serdes::isConnectEnvelope(bytes)) &&
                           !(decoded && decoded->hasProgram(ofKey));
        if (decoded && !plain) {
            if (decoded->read(*record, ofKey, path, number, raw, &begin))
                return std::ranges::any_of(decoded->values(), f);
            document.resetTo(bytes.substr(static_cast<std::size_t>(begin)));
        }
        ondemand::value root;
        const bool isJson = document.root(root);
        documentEnd = document.end();
        bool otherKind = false;
        if (isJson && walk(root, path, 0, raw, [&](const Scalar& scalar) {
                otherKind = otherKind || (!nothing(scalar) && scalar.isNumber() != number);
                return f(scalar);
            }))
            return true;
        // The decoder is much slower, so it is asked only where it may know better: about JSON that is not UTF-8, and
        // about Connect's decimals, which look like text, and its dates, which look like numbers.
        if (decoded && plain && (!isJson || (otherKind && serdes::isConnectEnvelope(bytes))) &&
            decoded->read(*record, ofKey, path, number, raw, &begin))
            return std::ranges::any_of(decoded->values(), f);
        if (decoded && !isJson && !ofKey && !std::exchange(valueHasNoFields, true))
            ++aside.withoutFields;
        return !isJson && f(Scalar{});
    }
    /// All of a key or value, as the window shows it. A part of it is looked for in the bytes as well.
    template <class F>
    bool whole(bool ofKey, bool number, bool raw, F&& f) {
        const auto bytes = textScalar(ofKey ? record->key : record->value);
        if (asksPresence)
            return f(bytes);
        const auto converted = converter.toUtf8(*record, ofKey);
        std::optional<Scalar> shown;
        if (converted)
            shown = textScalar(*converted);
        else if (decoded && decoded->isBinary(*record, ofKey))
            shown = decoded->whole(*record, ofKey, number, raw);
        const auto value = shown.value_or(bytes);
        // Eight bytes that look like a double may be a long.
        if (number)
            return f(asNumber(value)) || (value.kind == Scalar::Kind::Number && asksEquality && f(asNumber(bytes)));
        return f(value) || (shown && raw && !converter.isChosen() && f(bytes));
    }
    template <class F>
    bool walk(ondemand::value at, const std::vector<PathStep>& path, std::size_t step, bool raw, F&& f) {
        for (; step < path.size(); ++step) {
            const auto& each = path[step];
            if (std::string_view text; decoded && at.raw_json_token().starts_with('"')) {
                if (at.get_string().get(text) != simdjson::SUCCESS || !serdes::mayHoldJson(text))
                    return f(Scalar{});
                const std::vector<PathStep> rest(path.begin() + static_cast<std::ptrdiff_t>(step), path.end());
                decoded->readInside(text, rest, raw);
                return std::ranges::any_of(decoded->values(), f);
            }
            if (each.kind == PathStep::Kind::Field) {
                ondemand::object object;
                if (at.get_object().get(object) != simdjson::SUCCESS)
                    return f(Scalar{});
                // A name may be there twice, and parsers disagree about which one counts: any does, as with headers.
                bool seen = false;
                for (auto member : object) {
                    ondemand::field field;
                    if (std::move(member).get(field) != simdjson::SUCCESS)
                        break;
                    const char* name = field.key().raw();
                    if (!answersTo(field, each.name))
                        continue;
                    seen = true;
                    if (walk(field.value(), path, step + 1, raw, f))
                        return true;
                    const std::string_view rest(name + 1, documentEnd); // much quicker than visiting each member
                    constexpr std::size_t kRestMax = 16 << 10;          // Each element of a list may come here.
                    if ((step == 0 || rest.size() < kRestMax) &&
                        findText(rest, 0, each.name) == std::string_view::npos && !rest.contains('\\'))
                        return false;
                }
                return !seen && f(Scalar{});
            }
            ondemand::array array;
            if (at.get_array().get(array) != simdjson::SUCCESS)
                return f(Scalar{});
            if (each.kind == PathStep::Kind::Index) {
                if (array.at(each.index).get(at) != simdjson::SUCCESS)
                    return f(Scalar{});
                continue;
            }
            bool seen = false;
            for (auto element : array) {
                ondemand::value inside;
                if (element.get(inside) != simdjson::SUCCESS)
                    break;
                seen = true;
                if (walk(inside, path, step + 1, raw, f)) // as deep as the path is long: bounded by the parser
                    return true;
            }
            return !seen && f(Scalar{});
        }
        return f(scalarOf(at, raw));
    }
    [[nodiscard]] qint64 size() const {
        auto total = static_cast<qint64>(record->key.size() + record->value.size());
        wire::HeaderCursor headers(*record);
        std::string_view name, bytes;
        while (headers.next(name, bytes))
            total += static_cast<qint64>(name.size() + bytes.size());
        return total;
    }

    /// Remembers the first number that was compared with a text, or the other way round: it is never equal, and nobody
    /// would see why.
    void note(const Operand& place, const Scalar& scalar, const Scalar& literal) {
        const bool differ = (scalar.isNumber() && literal.kind == Scalar::Kind::Text) ||
                            (scalar.kind == Scalar::Kind::Text && literal.isNumber());
        if (!differ || scalar.untyped || !aside.otherKind.empty() || place.path.empty())
            return;
        aside.otherKind = place.kind == Operand::Kind::Key ? "key" : "value";
        for (const auto& step : place.path)
            aside.otherKind += step.kind == PathStep::Kind::Field ? '.' + step.name
                               : step.kind == PathStep::Kind::Any ? "[*]"
                                                                  : '[' + std::to_string(step.index) + ']';
        aside.isNumber = scalar.isNumber();
    }

    bool test(const Node& node) {
        const auto& left = program.operands[static_cast<std::size_t>(node.left)];
        const bool equates = node.op == Op::Equal || node.op == Op::NotEqual;
        asksEquality = equates || node.op == Op::In;
        asksPresence =
            node.op == Op::Truth ||
            (equates && program.operands[static_cast<std::size_t>(node.right)].literal.kind == Scalar::Kind::Null);
        if (node.op == Op::Truth)
            return any(left, false, false, [](const Scalar& scalar) {
                const Scalar read = typed(scalar);
                return !nothing(read) && (read.kind != Scalar::Kind::Bool || read.truth);
            });
        if (node.op == Op::Matches) {
            const auto& regex = *program.regexes[static_cast<std::size_t>(node.right)];
            return any(left, false, true, [&](const Scalar& scalar) {
                return (scalar.kind == Scalar::Kind::Text || scalar.kind == Scalar::Kind::Container)
                    && re2::RE2::PartialMatch(re2::StringPiece(scalar.text.data(), scalar.text.size()), regex);
            });
        }
        if (node.op == Op::In) {
            const auto isListed = [&](const Scalar& scalar) {
                for (int i = 0; i < node.count; ++i) {
                    const Scalar item = program.operands[static_cast<std::size_t>(node.right + i)].scalar();
                    if (equal(item.isNumber() && left.path.empty() ? asNumber(scalar) : scalar, item))
                        return true;
                    note(left, scalar, item);
                }
                return false;
            };
            // Enums, times and Connect's decimals are text or a number, whichever is asked for.
            const auto items = std::span(program.operands)
                                   .subspan(static_cast<std::size_t>(node.right), static_cast<std::size_t>(node.count));
            const auto numbers =
                std::ranges::count_if(items, [](const Operand& item) { return item.literal.isNumber(); });
            return (numbers < node.count && any(left, false, false, isListed)) ||
                   (numbers > 0 && any(left, true, false, isListed));
        }
        const auto& right = program.operands[static_cast<std::size_t>(node.right)];
        const bool raw = node.op == Op::Contains || node.op == Op::StartsWith || node.op == Op::EndsWith;
        const auto* finder = program.finders[static_cast<std::size_t>(node.right)].get();
        bool found = false;
        const bool leftNumber = left.kind == Operand::Kind::Literal && left.literal.isNumber();
        if (right.kind == Operand::Kind::Literal) {
            const Scalar literal = right.scalar();
            found = any(left, literal.isNumber(), raw, [&](const Scalar& scalar) {
                if (compare(node.op, scalar, literal, finder))
                    return true;
                if (!raw)
                    note(left, scalar, literal);
                return false;
            });
        } else {
            // Two places: the document can only be walked for one of them at a time.
            const QScopedValueRollback both(comparesFields, true);
            many.clear();
            texts.clear();
            const bool isCut = any(left, false, raw, [&](const Scalar& scalar) {
                if (many.size() == kElementsMax)
                    return true;
                many.push_back(scalar);
                texts.emplace_back(scalar.text);
                return false;
            });
            for (std::size_t i = 0; i < many.size() && !found; ++i) {
                if (many[i].text.data() != nullptr)
                    many[i].text = texts[i];
                const bool number = leftNumber || many[i].isNumber();
                found = any(right, number, false, [&](const Scalar& scalar) {
                    return compare(node.op, scalar.isNumber() && left.path.empty() ? asNumber(many[i]) : many[i], scalar, nullptr);
                });
            }
            aside.hasCutLists = aside.hasCutLists || (isCut && !found);
        }
        return found != (node.op == Op::NotEqual);
    }
    bool ask(int index) { // as deep as the condition: bounded by the parser
        const auto& node = program.nodes[static_cast<std::size_t>(index)];
        switch (node.op) {
        case Op::And:
        case Op::Or: {
            // Whose text is there mostly holds: the other side is more likely to decide.
            const auto cost = [this](int of) { return program.nodes[static_cast<std::size_t>(of)].cost + (need && need->node == of ? kCostOfLikely : 0); };
            const bool swap = cost(node.right) < cost(node.left);
            const bool first = ask(swap ? node.right : node.left);
            if (first != (node.op == Op::And))
                return first;
            return ask(swap ? node.left : node.right);
        }
        case Op::Not: return !ask(node.left);
        default: return test(node);
        }
    }
};

Evaluator::Evaluator(const Expression& expression, const Decoders& decoders)
    : d(std::make_unique<Private>(expression, decoders)) {}
Evaluator::Evaluator(const Expression& expression)
    : Evaluator(expression, {}) {}
Evaluator::~Evaluator() = default;

void Evaluator::SkipCounts::add(const SkipCounts& other) {
    withoutFields += other.withoutFields;
    hasCutLists = hasCutLists || other.hasCutLists;
    if (otherKind.empty()) {
        otherKind = other.otherKind;
        isNumber = other.isNumber;
    }
}

const Evaluator::SkipCounts& Evaluator::aside() const {
    return d->aside;
}

bool Evaluator::matches(const wire::RawRecord& record, int partition) {
    if (d->needsValue && !d->decoded && !record.value.empty() && !mayHaveFields(record.value))
        ++d->aside.withoutFields;
    // Other formats write texts in other ways.
    if (d->need && !d->need->isMet(record)) {
        const auto bytes = d->need->ofKey ? record.key : record.value;
        if (!d->decoded || (isPlainJson(bytes) && !d->decoded->hasProgram(d->need->ofKey) &&
                            !(d->need->mayBeTime && serdes::isConnectEnvelope(bytes)) &&
                            (d->need->isAscii || simdjson::validate_utf8(bytes))))
            return false;
    }
    if (d->decoded)
        d->decoded->next();
    d->valueHasNoFields = false;
    d->record = &record;
    d->partition = partition;
    d->key.reset(record.key);
    d->value.reset(record.value);
    return d->ask(d->program.root());
}

} // namespace models::search
