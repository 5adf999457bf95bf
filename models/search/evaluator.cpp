#include "models/search/decoded_fields.h"
#include "models/search/expression.h"
#include "models/search/json_document.h"
#include "models/search/program.h"
#include "models/search/spelling.h"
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
constexpr std::int64_t kNameChecksMax = 1000, kSpellingChecksMax = 20; ///< Of each evaluator.

/// A text without which a key or a value cannot fulfil the condition, so that most JSON is never parsed. JSON may write
/// a character in other ways, but never without a backslash: where one stands, the text proves nothing.
struct Need {
    TextFinder text;
    bool ofKey = false;
    int node = -1;          ///< whose need it is
    bool isAscii = true;    ///< else JSON in another encoding has other bytes for it
    bool isNested = false;  ///< Then it may be in a field that is base64.
    bool mayBeTime = false; ///< which Connect writes as a number
    /// With a bound, the text is a field's name, and some field of that name must have a number that fulfils `op`.
    std::optional<double> bound = {};
    Op op = Op::Equal;

    [[nodiscard]] bool isMet(std::string_view bytes) const {
        return (bound ? mayHaveNumber(bytes) : text.isIn(bytes)) || bytes.contains('\\') ||
               ((isNested || serdes::mayBeEnvelope(bytes)) && serdes::mayHaveEncodedField(bytes));
    }
    /// It leaves all to the parser but plain numbers that are on the wrong side of the bound even as doubles.
    [[nodiscard]] bool mayHaveNumber(std::string_view json) const {
        const bool allowsLess = op == Op::Less || op == Op::LessEqual;
        const bool allowsMore = op == Op::Greater || op == Op::GreaterEqual;
        bool isNamed = false;
        for (std::size_t at = 0; (at = text.find(json, at)) != std::string_view::npos; isNamed = true) {
            for (at += text.text().size(); at < json.size() && (json[at] == ':' || json[at] == ' ');)
                ++at;
            double number = 0;
            if (platform::realFromChars(json.data() + at, json.data() + json.size(), number).ec != std::errc() ||
                (number < *bound ? allowsLess : number <= *bound || allowsMore))
                return true;
        }
        return !isNamed;
    }
};

/// What JSON must contain to equal a literal in quotes. It is empty if the value can be written in many ways.
std::string neededToEqual(const Operand& literal) {
    const std::string& text = literal.name;
    if (literal.constant->time || literal.constant->timeOfDay)
        return {};
    if (!literal.constant->number)
        return text == "true" || text == "false" ? text : '"' + text + '"';
    // 47110 may be written 4.711e4, which still has 711.
    const auto first = text.find_first_not_of("-0");
    return literal.constant->number->kind == Scalar::Kind::Integer && first != std::string::npos
               ? text.substr(first + 1, text.find_last_not_of('0') - first)
               : std::string();
}

std::string nameOf(const Operand& place) {
    using Part = serdes::FieldName::Part;
    if (place.kind == Operand::Kind::Header)
        return serdes::toText({Part::Headers, {PathStep{.name = place.name}}}).toStdString();
    return serdes::toText({place.kind == Operand::Kind::Value ? Part::Value : Part::Key, place.path}).toStdString();
}

/// Whether a term is true or false even if its field is missing. Such a term asks whether the field is there, like
/// IS NULL in SQL, or whether a list has an element, like EXISTS.
bool isNeverUnknown(const Program& program, const Node& node) {
    if (node.op == Op::Truth || node.op == Op::Or || node.op == Op::And || node.op == Op::Not)
        return true;
    const auto decides = [](const Operand& each) {
        return each.literal.kind == Scalar::Kind::Null ||
               std::ranges::count(each.path, PathStep::Kind::Any, &PathStep::kind) > 0;
    };
    const auto operands = program.operands.begin();
    const int others = node.op == Op::In ? node.count : 1;
    return decides(operands[node.left]) ||
           (node.op != Op::Matches && std::any_of(operands + node.right, operands + node.right + others, decides));
}

/// What a part of a condition says about a message. If it `holds` only because a field is `missing`, it is unknown.
struct Verdict {
    bool holds = false;
    const Operand* missing = nullptr;
};

/// The longest one of those that all have to be there, with a bound or without. The parser bounds the depth.
std::optional<Need> needOf(const Program& program, int index, bool withBound) {
    const auto& node = program.nodes[static_cast<std::size_t>(index)];
    if (node.op == Op::And) {
        auto left = needOf(program, node.left, withBound), right = needOf(program, node.right, withBound);
        return right && (!left || right->text.text().size() > left->text.text().size()) ? right : left;
    }
    const bool orders = node.op >= Op::Less && node.op <= Op::GreaterEqual;
    const bool seeks = node.op >= Op::Contains && node.op <= Op::EndsWith;
    if (node.op != Op::Equal && !(withBound ? orders : seeks))
        return std::nullopt;
    const auto& place = program.operands[static_cast<std::size_t>(node.left)];
    const auto& literal = program.operands[static_cast<std::size_t>(node.right)];
    const bool inJson = (place.kind == Operand::Kind::Key || place.kind == Operand::Kind::Value) && !place.path.empty();
    if (!inJson || literal.kind != Operand::Kind::Literal)
        return std::nullopt;
    if (withBound) {
        const PathStep& last = place.path.back(); // A CloudEvent's `data` also goes by other names.
        if (!literal.literal.isNumber() || last.kind != PathStep::Kind::Field || last.name == "data")
            return std::nullopt;
        return Need{.text = TextFinder('"' + last.name + '"'),
                    .ofKey = place.kind == Operand::Kind::Key,
                    .isNested = place.path.size() > 1,
                    .bound = literal.literal.asNumber(),
                    .op = node.op};
    }
    if (literal.literal.kind != Scalar::Kind::Text || literal.name.empty())
        return std::nullopt;
    const std::string needed = node.op == Op::Equal ? neededToEqual(literal) : literal.name;
    if (needed.empty())
        return std::nullopt;
    return Need{TextFinder(needed),
                place.kind == Operand::Kind::Key,
                index,
                std::ranges::all_of(literal.name, [](unsigned char c) { return c < 0x80; }),
                place.path.size() > 1,
                literal.name.find_first_not_of("0123456789+-:.TZ ") == std::string::npos};
}

} // namespace

struct Evaluator::Private {
    Private(const Expression& of, const Decoders& decoders)
        : expression(of)
        , program(expression.program())
        , need(needOf(program, program.root(), false))
        , numberNeed(needOf(program, program.root(), true))
        , converter(decoders) {
        if (decoders)
            decoded.emplace(decoders);
        envelopePaths.reserve(program.operands.size());
        for (const auto& operand : program.operands) {
            envelopePaths.push_back(serdes::envelopePathOf(operand.path));
            auto& finder = legacyFinders.emplace_back();
            if (decoders && !converter.isChosen() && operand.kind == Operand::Kind::Literal)
                finder = LegacyTextFinder::ifNeededFor(operand.name);
            if (!operand.isBare && (operand.kind == Operand::Kind::Header || !operand.path.empty()))
                sought.push_back(&operand);
            if (!operand.isBare)
                continue;
            // An empty list is there, too.
            const auto end = std::ranges::find_if(
                operand.path, [](const PathStep& step) { return step.kind != PathStep::Kind::Field; });
            const std::vector<PathStep> path(operand.path.begin(), end);
            const QString name = serdes::toText({.steps = path}).sliced(std::string_view("value.").size());
            unseen.push_back({name.toStdString(), path, serdes::envelopePathOf(path)});
        }
    }

    Expression expression; ///< keeps the program
    const Program& program;
    std::optional<Need> need, numberNeed;
    const TextConverter converter;
    std::vector<serdes::EnvelopePath> envelopePaths; ///< One for each operand.
    struct BareName {
        std::string name;
        std::vector<PathStep> path;
        serdes::EnvelopePath other;
    };
    std::vector<BareName> unseen;       ///< No message has had these fields yet.
    std::vector<const Operand*> sought; ///< The other fields and the headers that are still looked for.
    std::vector<std::optional<LegacyTextFinder>> legacyFinders; ///< One for each operand.
    const wire::RawRecord* record = nullptr;
    int partition = 0;
    Document key, value;
    const char* documentEnd = nullptr;    ///< of the one that is being walked
    std::optional<DecodedFields> decoded; ///< what is not JSON has fields, too
    std::vector<Scalar> many; ///< the left side's values while the right side is another place
    std::vector<std::string> texts;
    std::string keyHex;
    SkipCounts aside;
    std::int64_t namesChecked = 0;                   ///< The messages that lookForNames() has seen.
    bool comparesFields = false;                     ///< no literal tells which kind is meant
    bool asksPresence = false, asksEquality = false; ///< of the test under way
    bool asksQuotedNumber = false;
    bool valueHasNoFields = false;
    bool hasLeft = false, hasRight = false; ///< Whether the test under way has met a value on that side.
    const bool needsValue = std::any_of(program.operands.begin(), program.operands.end(), [](const Operand& each) {
        return each.kind == Operand::Kind::Value && !each.path.empty();
    });

    /// Calls f(Scalar) for each value of a place until it answers true; for what is not there, once with Missing.
    template <class F>
    bool any(const Operand& operand, bool number, bool raw, F&& f) {
        switch (operand.kind) {
        case Operand::Kind::Literal: return f(operand.scalar());
        case Operand::Kind::Timestamp: {
            Scalar timestamp = integerScalar(record->timestampMs);
            timestamp.isTime = comparesFields;
            return f(timestamp);
        }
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
                if (number ? f(asNumber(textScalar(bytes))) : header(bytes, raw, f))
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
        const auto& other = envelopePaths[static_cast<std::size_t>(&operand - program.operands.data())];
        return anyAt(ofKey, needs(other, ofKey) ? other.path : operand.path, number, raw, f);
    }
    /// A binary header counts as the number or UUID that it holds. It also equals and contains its bytes.
    template <class F>
    bool header(std::string_view bytes, bool raw, F&& f) {
        if (bytes.size() != 4 && bytes.size() != 8 && bytes.size() != 16)
            return f(textScalar(bytes));
        const auto shown = serdes::headerValue(bytes);
        const bool isNumber = shown.kind == serdes::JsonValue::Kind::Number && !raw;
        return f(isNumber ? asNumber(textScalar(bytes)) : textScalar(shown.text)) ||
               ((raw || asksEquality) && shown.text != bytes && f(textScalar(bytes)));
    }
    bool has(bool ofKey, const std::vector<PathStep>& path) {
        const QScopedValueRollback presence(asksPresence, true);
        return anyAt(ofKey, path, false, false,
                     [](const Scalar& scalar) { return scalar.kind != Scalar::Kind::Missing; });
    }
    bool has(const Operand& place) {
        if (place.kind == Operand::Kind::Header) {
            wire::HeaderCursor headers(*record);
            for (std::string_view name, bytes; headers.next(name, bytes);)
                if (name == place.name)
                    return true;
            return false;
        }
        const bool ofKey = place.kind == Operand::Kind::Key;
        const auto& other = envelopePaths[static_cast<std::size_t>(&place - program.operands.data())];
        return has(ofKey, needs(other, ofKey) ? other.path : place.path);
    }
    /// Whether this message's envelope needs the other spelling of a path, with or without `payload`.
    bool needs(const serdes::EnvelopePath& other, bool ofKey) {
        if (other.path.empty() || (other.isWrapped && !mayHaveEnvelope(ofKey)))
            return false;
        return other.applies([&](const std::string& name) { return has(ofKey, {PathStep{.name = name}}); });
    }
    [[nodiscard]] bool mayHaveEnvelope(bool ofKey) const {
        const auto bytes = ofKey ? record->key : record->value;
        if (bytes.starts_with('{') || !decoded)
            return serdes::mayBeEnvelope(bytes);
        const auto begin = serdes::jsonBegin(bytes);
        return begin >= 0 ? serdes::mayBeEnvelope(bytes.substr(static_cast<std::size_t>(begin)))
                          : serdes::mayBeWrapped(bytes) || decoded->hasProgram(ofKey);
    }
    void turnTo(const wire::RawRecord& next, int inPartition) {
        if (decoded)
            decoded->next();
        valueHasNoFields = false;
        record = &next;
        partition = inPartition;
        key.reset(next.key);
        value.reset(next.value);
    }
    /// The condition may never get to these names in this message, so a failure to decode it does not count here.
    void lookForNames() {
        if (decoded)
            decoded->ignoreFailures();
        valueHasNoFields = true;
        std::erase_if(sought, [this](const Operand* place) {
            const std::string name = nameOf(*place);
            auto& found = aside.names[name];
            found.isSeen = found.isSeen || has(*place);
            if (!found.isSeen && found.similar.isEmpty() && namesChecked < kSpellingChecksMax)
                found.similar = similarName(QString::fromStdString(name), place->kind, *record,
                                            decoded ? decoded->decoders() : Decoders());
            found.messages = namesChecked + 1;
            return found.isSeen || found.messages == kNameChecksMax;
        });
        ++namesChecked;
    }
    /// A text that was not found may be there in an encoding that is not detected.
    void doubtEncoding(const Operand& place, LegacyTextFinder& finder) {
        const bool ofKey = place.kind == Operand::Kind::Key;
        if ((!ofKey && place.kind != Operand::Kind::Value) || decoded->hasProgram(ofKey))
            return;
        const auto finding = finder.lookIn(ofKey ? record->key : record->value);
        if (finding == LegacyTextFinder::Finding::Present || (finding == LegacyTextFinder::Finding::Unknown && !ofKey))
            decoded->countUnread(LegacyTextFinder::problem());
    }
    /// A mistyped name must not pass for a field that is merely missing. This costs nothing once each has been seen.
    void lookForBareNames() {
        std::erase_if(unseen, [this](const BareName& each) {
            const bool isSeen = has(false, needs(each.other, false) ? each.other.path : each.path);
            aside.bareNames[each.name] = isSeen;
            return isSeen;
        });
    }
    template <class F>
    bool anyAt(bool ofKey, const std::vector<PathStep>& path, bool number, bool raw, F&& f) {
        auto& document = ofKey ? key : value;
        const auto bytes = ofKey ? record->key : record->value;
        qsizetype begin = 0;
        const bool plain = isPlainJson(bytes) && !(comparesFields && serdes::isConnectEnvelope(bytes)) &&
                           !(decoded && decoded->hasProgram(ofKey));
        if (decoded && !plain) {
            if (decoded->read(*record, ofKey, path, raw, &begin))
                return std::ranges::any_of(decoded->values(), f);
            document.resetTo(bytes.substr(static_cast<std::size_t>(begin)));
        }
        ondemand::value root;
        const bool isJson = document.root(root);
        documentEnd = document.end();
        // The decoder is much slower, so it is asked only where it may know better: about JSON that is not UTF-8, and
        // about Connect's decimals, which look like base64, and its dates, which look like numbers.
        bool mayDefer = decoded && plain && !asksPresence && serdes::isConnectEnvelope(bytes);
        bool isDeferred = false;
        const auto visit = [&](const Scalar& scalar) {
            const bool defers = mayDefer && (scalar.kind == Scalar::Kind::Text
                                                 ? number || (asksQuotedNumber && scalar.text.size() % 4 == 0)
                                             : scalar.isNumber() ? !number
                                                                 : scalar.kind == Scalar::Kind::Container && !raw);
            isDeferred = isDeferred || defers;
            return !defers && f(scalar);
        };
        if (isJson && walk(root, path, 0, raw, visit))
            return true;
        if (decoded && plain && (!isJson || isDeferred) && decoded->read(*record, ofKey, path, raw, &begin))
            return std::ranges::any_of(decoded->values(), f);
        mayDefer = false;
        if (isDeferred)
            return document.root(root) && walk(root, path, 0, raw, visit);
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
            shown = decoded->whole(*record, ofKey, raw);
        const auto value = shown.value_or(bytes);
        // Eight bytes that look like a double may be a long.
        if (number)
            return f(asNumber(value)) || (value.kind == Scalar::Kind::Number && asksEquality && f(asNumber(bytes)));
        if (asksQuotedNumber && asksEquality && value.kind == Scalar::Kind::Number && f(asNumber(bytes)))
            return true;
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

    /// Remembers the first comparisons whose result the user would not understand.
    void note(const Operand& place, const Scalar& scalar, const Scalar& literal) {
        if (scalar.kind == Scalar::Kind::Text && literal.constant != nullptr)
            return noteTime(scalar, literal);
        const bool differ = (scalar.isNumber() && literal.kind == Scalar::Kind::Text) ||
                            (scalar.kind == Scalar::Kind::Text && literal.isNumber());
        if (!differ || scalar.untyped || place.path.empty())
            return;
        const auto* constant = literal.constant;
        // Such a small number is compared as a time in January 1970, which is hardly meant.
        const bool isNoTime =
            constant != nullptr && constant->time && scalar.asNumber() > 0 && scalar.asNumber() < kEpochNumberMin;
        if ((constant != nullptr && (constant->number || constant->time) && !isNoTime) ||
            (constant == nullptr && order(scalar, literal) != std::partial_ordering::unordered))
            return;
        if (aside.otherKind.empty()) {
            aside.otherKind = nameOf(place);
            aside.isNumber = scalar.isNumber();
        }
        if (!asksEquality && constant == nullptr && aside.unordered.empty())
            aside.unordered = nameOf(place);
    }
    void noteTime(const Scalar& scalar, const Scalar& literal) {
        if (!asksEquality && literal.constant->isNoTime && aside.notATime.empty() && serdes::timeOf(scalar.text))
            aside.notATime = literal.text;
    }

    bool test(const Node& node) {
        const auto& left = program.operands[static_cast<std::size_t>(node.left)];
        const bool equates = node.op == Op::Equal || node.op == Op::NotEqual;
        asksEquality = equates || node.op == Op::In;
        asksPresence =
            node.op == Op::Truth ||
            (equates && program.operands[static_cast<std::size_t>(node.right)].literal.kind == Scalar::Kind::Null);
        const auto isQuotedNumber = [](const Operand& each) { return each.constant && each.constant->number; };
        asksQuotedNumber = hasLeft = false;
        hasRight = true;
        if (node.op == Op::Truth)
            return any(left, false, false, [](const Scalar& scalar) {
                const Scalar read = typed(scalar);
                return !nothing(read) && (read.kind != Scalar::Kind::Bool || read.truth);
            });
        if (node.op == Op::Matches) {
            const auto& regex = *program.regexes[static_cast<std::size_t>(node.right)];
            return any(left, false, true, [&](const Scalar& scalar) {
                hasLeft = hasLeft || !nothing(scalar);
                return (scalar.kind == Scalar::Kind::Text || scalar.kind == Scalar::Kind::Container)
                    && re2::RE2::PartialMatch(re2::StringPiece(scalar.text.data(), scalar.text.size()), regex);
            });
        }
        if (node.op == Op::In) {
            const auto isListed = [&](const Scalar& scalar) {
                hasLeft = hasLeft || !nothing(scalar);
                for (int i = 0; i < node.count; ++i) {
                    const Scalar item = program.operands[static_cast<std::size_t>(node.right + i)].scalar();
                    if (equal(item.isNumber() && left.path.empty() ? asNumber(scalar) : scalar, item))
                        return true;
                    note(left, scalar, item);
                }
                return false;
            };
            // Headers and Connect's decimals are text or a number, whichever is asked for.
            const auto items = std::span(program.operands)
                                   .subspan(static_cast<std::size_t>(node.right), static_cast<std::size_t>(node.count));
            const auto numbers =
                std::ranges::count_if(items, [](const Operand& item) { return item.literal.isNumber(); });
            asksQuotedNumber = std::ranges::any_of(items, isQuotedNumber);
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
            asksQuotedNumber = isQuotedNumber(right);
            found = any(left, literal.isNumber(), raw, [&](const Scalar& scalar) {
                hasLeft = hasLeft || !nothing(scalar);
                if (!raw)
                    note(left, scalar, literal);
                return compare(node.op, scalar, literal, finder);
            });
            if (auto& legacy = legacyFinders[static_cast<std::size_t>(node.right)]; legacy && !found)
                doubtEncoding(left, *legacy);
        } else {
            // Two places: the document can only be walked for one of them at a time.
            const QScopedValueRollback both(comparesFields, true);
            many.clear();
            texts.clear();
            hasRight = false;
            const bool isCut = any(left, false, raw, [&](const Scalar& scalar) {
                if (many.size() == kElementsMax)
                    return true;
                hasLeft = hasLeft || !nothing(scalar);
                many.push_back(scalar);
                texts.emplace_back(scalar.text);
                return false;
            });
            for (std::size_t i = 0; i < many.size() && !found; ++i) {
                if (many[i].text.data() != nullptr)
                    many[i].text = texts[i];
                const bool number = leftNumber || many[i].isNumber();
                found = any(right, number, false, [&](const Scalar& scalar) {
                    hasRight = hasRight || !nothing(scalar);
                    return compare(node.op, scalar.isNumber() && left.path.empty() ? asNumber(many[i]) : many[i], scalar, nullptr);
                });
            }
            aside.hasCutLists = aside.hasCutLists || (isCut && !found);
        }
        return found != (node.op == Op::NotEqual);
    }
    /// Negations are passed down to the terms, so that an unknown term cannot turn true on the way back. The parser
    /// bounds the depth.
    Verdict ask(int index, bool isNegated) {
        const auto& node = program.nodes[static_cast<std::size_t>(index)];
        if (node.op == Op::Not)
            return ask(node.left, !isNegated);
        if (node.op != Op::And && node.op != Op::Or) {
            const bool holds = test(node) != isNegated;
            if (!holds || (hasLeft && hasRight) || isNeverUnknown(program, node))
                return {holds};
            return {true, &program.operands[static_cast<std::size_t>(hasLeft ? node.right : node.left)]};
        }
        // A term whose text was found mostly holds, so the other side is more likely to decide.
        const auto cost = [this](int of) {
            return program.nodes[static_cast<std::size_t>(of)].cost + (need && need->node == of ? kCostOfLikely : 0);
        };
        const bool swap = cost(node.right) < cost(node.left), needsBoth = (node.op == Op::And) != isNegated;
        const auto decides = [needsBoth](const Verdict& each) {
            return each.holds != needsBoth && each.missing == nullptr;
        };
        const Verdict first = ask(swap ? node.right : node.left, isNegated);
        if (decides(first))
            return first;
        const Verdict second = ask(swap ? node.left : node.right, isNegated);
        return decides(second) || first.missing == nullptr ? second : first;
    }
};

Evaluator::Evaluator(const Expression& expression, const Decoders& decoders)
    : d(std::make_unique<Private>(expression, decoders)) {}
Evaluator::Evaluator(const Expression& expression)
    : Evaluator(expression, {}) {}
Evaluator::~Evaluator() = default;

void Evaluator::SkipCounts::add(const SkipCounts& other) {
    withoutFields += other.withoutFields;
    unknown += other.unknown;
    missing = missing.empty() ? other.missing : missing;
    hasCutLists = hasCutLists || other.hasCutLists;
    if (otherKind.empty()) {
        otherKind = other.otherKind;
        isNumber = other.isNumber;
    }
    unordered = unordered.empty() ? other.unordered : unordered;
    notATime = notATime.empty() ? other.notATime : notATime;
    for (const auto& [name, isSeen] : other.bareNames)
        bareNames[name] = bareNames[name] || isSeen;
    for (const auto& [name, theirs] : other.names) {
        auto& ours = names[name];
        ours = {ours.isSeen || theirs.isSeen, ours.messages + theirs.messages,
                ours.similar.isEmpty() ? theirs.similar : ours.similar};
    }
    searchedAsBytes += other.searchedAsBytes;
    whyAsBytes = whyAsBytes.isEmpty() ? other.whyAsBytes : whyAsBytes;
}

const Evaluator::SkipCounts& Evaluator::aside() const {
    return d->aside;
}

bool Evaluator::matches(const wire::RawRecord& record, int partition) {
    if (d->needsValue && !d->decoded && !record.value.empty() && !mayHaveFields(record.value))
        ++d->aside.withoutFields;
    if (!d->sought.empty()) [[unlikely]] {
        d->turnTo(record, partition);
        d->lookForNames();
    }
    const auto lacks = [&](const Need& need) {
        const auto bytes = need.ofKey ? record.key : record.value;
        // Other formats write texts in other ways.
        return (!d->decoded || (isPlainJson(bytes) && !d->decoded->hasProgram(need.ofKey))) && !need.isMet(bytes) &&
               (!d->decoded || (!(need.mayBeTime && serdes::isConnectEnvelope(bytes)) &&
                                (need.isAscii || simdjson::validate_utf8(bytes))));
    };
    if (d->unseen.empty() && ((d->need && lacks(*d->need)) || (d->numberNeed && lacks(*d->numberNeed))))
        return false;
    d->turnTo(record, partition);
    if (!d->unseen.empty() && record.hasValue())
        d->lookForBareNames();
    const Verdict verdict = d->ask(d->program.root(), false);
    if (verdict.missing == nullptr)
        return verdict.holds;
    if (d->aside.unknown++ == 0)
        d->aside.missing = nameOf(*verdict.missing);
    return false;
}

} // namespace models::search
