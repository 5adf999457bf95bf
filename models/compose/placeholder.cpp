#include "models/compose/placeholder.h"

#include "embedded-broker/base/edit_distance.h"
#include "models/base/language.h"
#include "models/base/moment.h"
#include "models/compose/editing.h"
#include "models/compose/fake_text.h"
#include "models/compose/pattern_text.h"
#include "models/compose/text.h"
#include "models/serdes/number_parse.h"
#include "models/serdes/number_text.h"

#include <QRegularExpression>
#include <cmath>

using namespace Qt::StringLiterals;

namespace models::compose {
namespace {

using serdes::JsonValue;
using TimeStyle = Placeholder::TimeStyle;

constexpr std::int64_t kDayMs = 86'400'000;
constexpr std::size_t kPlaceholderBytesMax = 20'000;
constexpr double kUnitsMax = 9e15; ///< A double holds every whole number up to this.

/// Words, of which those in quotes may contain spaces.
std::vector<JsonValue> choicesOf(const QString& arguments) {
    static const QRegularExpression word(uR"re("([^"]*)"|'([^']*)'(?!\S)|(\S+))re"_s);
    std::vector<JsonValue> choices;
    for (auto words = word.globalMatch(arguments); words.hasNext();) {
        const auto match = words.next();
        const QByteArray text = match.captured(match.lastCapturedIndex()).toUtf8();
        JsonValue value;
        if (match.lastCapturedIndex() != 3 || !serdes::readJson(text, &value) || value.isGroup())
            value.kind = JsonValue::Kind::Text;
        choices.push_back({.kind = value.kind, .text = text.toStdString()});
    }
    return choices;
}

/// Sets the range of a Decimal in units of its last digit, with as many of `scale` digits as fit.
void setScale(Placeholder& decimal, int scale) {
    const double size = std::max({1.0, std::abs(decimal.from), std::abs(decimal.to)});
    decimal.scale = std::min(std::max(scale, decimal.writtenScale), static_cast<int>(std::log10(kUnitsMax / size)));
    const auto units = static_cast<double>(serdes::powerOfTen(decimal.scale));
    decimal.low = std::llround(decimal.from * units);
    decimal.high = std::llround(decimal.to * units);
}

bool readRange(Placeholder& made, const QString& arguments) {
    static const QRegularExpression range(uR"(^(-?\d+(?:\.\d+)?)\s*\.\.\s*(-?\d+(?:\.\d+)?)$)"_s);
    const auto match = range.match(arguments.isEmpty() ? u"0..1000"_s : arguments);
    const std::string first = match.captured(1).toStdString(), last = match.captured(2).toStdString();
    if (made.kind == Placeholder::Kind::Integer) {
        const auto low = serdes::integerOf(first), high = serdes::integerOf(last);
        made.low = low.value_or(0);
        made.high = high.value_or(0);
        return low && high && *low <= *high;
    }
    const auto from = serdes::realOf(first), to = serdes::realOf(last);
    if (!from || !to || *from > *to || std::max(std::abs(*from), std::abs(*to)) > kUnitsMax)
        return false;
    made.from = *from;
    made.to = *to;
    made.writtenScale = std::max(serdes::writtenDecimalsOf(first), serdes::writtenDecimalsOf(last));
    setScale(made, 2);
    return true;
}

/// "2h", "-30d" or "18y"
std::optional<std::int64_t> offsetOf(const QString& text) {
    constexpr std::int64_t kYearMs = 365 * kDayMs + kDayMs / 4;
    const bool isNegative = text.startsWith(u'-');
    const QString length = isNegative || text.startsWith(u'+') ? text.sliced(1) : text;
    bool isYears = false;
    const int years = length.endsWith(u'y') ? length.chopped(1).toUShort(&isYears) : 0;
    const language::InEnglish english; // Commands run templates too, so "1.500s" must not depend on the locale.
    const std::int64_t ms = isYears ? years * kYearMs : parseDuration(length).value_or(-1);
    return ms < 0 || ms > 1000 * kYearMs ? std::nullopt : std::optional(isNegative ? -ms : ms);
}

/// Reads "-2h millis" for {{now}}, and "30d" or "18y..80y date" for the others.
bool readTime(Placeholder& made, const QString& name, QStringList words) {
    static const QMap<QString, TimeStyle> styles{{u"iso"_s, TimeStyle::Utc},       {u"local"_s, TimeStyle::Local},
                                                 {u"date"_s, TimeStyle::Date},     {u"time"_s, TimeStyle::TimeOfDay},
                                                 {u"millis"_s, TimeStyle::Millis}, {u"seconds"_s, TimeStyle::Seconds}};
    if (!words.isEmpty() && styles.contains(words.last()))
        made.style = styles.value(words.takeLast());
    const QString text = words.join(QString());
    if (made.kind == Placeholder::Kind::Now) {
        const auto offset = text.isEmpty() ? 0 : offsetOf(text);
        made.low = offset.value_or(0);
        return offset.has_value();
    }
    const QStringList ends = text.split(u".."_s);
    const auto nearest = ends.size() == 2 ? offsetOf(ends.first()) : 0;
    const auto farthest = text.isEmpty() ? 30 * kDayMs : offsetOf(ends.last());
    if (ends.size() > 2 || !nearest || !farthest || *nearest < 0 || *nearest >= *farthest)
        return false;
    made.low = name == u"past" ? -*farthest : kDayMs + *nearest;
    made.high = made.low + *farthest - *nearest - 1;
    return true;
}

/// Counts on beyond 64 bits, so that a schema refuses the number instead of taking one that wrapped around.
void appendSequenceTerm(std::string& text, std::int64_t first, std::int64_t step, std::int64_t index) {
    __extension__ using Wide = __int128;
    Wide term = Wide{first} + Wide{step} * index;
    std::string lastDigits;
    for (; term < INT64_MIN || term > INT64_MAX; term /= 10)
        lastDigits.insert(lastDigits.begin(), static_cast<char>('0' + std::abs(static_cast<int>(term % 10))));
    appendInteger(text, static_cast<std::int64_t>(term));
    text += lastDigits;
}

bool readArguments(Placeholder& made, const QString& name, const QString& arguments) {
    using Kind = Placeholder::Kind;
    const QStringList words = arguments.simplified().split(u' ', Qt::SkipEmptyParts);
    const auto number = [&words](qsizetype at, std::int64_t otherwise) {
        return at < words.size() ? serdes::integerOf(words[at].toStdString()) : otherwise;
    };
    switch (made.kind) {
    case Kind::Sequence:
        made.low = number(0, 1).value_or(0);
        made.step = number(1, 1).value_or(0);
        return words.size() <= 2 && number(0, 1) && number(1, 1);
    case Kind::Integer:
    case Kind::Decimal:
        return readRange(made, arguments);
    case Kind::Pick:
    case Kind::Cycle:
        made.choices = choicesOf(arguments);
        return !made.choices.empty();
    case Kind::Now:
    case Kind::Moment:
        return readTime(made, name, words);
    case Kind::Hex:
    case Kind::Bytes:
        made.low = number(0, 16).value_or(-1);
        return words.size() <= 1 && made.low >= 0 && made.low <= 10'000'000;
    case Kind::Pattern:
        made.pattern = PatternText::parse(arguments.toStdString());
        return made.pattern && !arguments.isEmpty();
    default:
        return words.isEmpty();
    }
}

struct KnownPlaceholder {
    const char* name;
    Placeholder::Kind kind;
    const char* arguments;
    const char* description;
};
constexpr KnownPlaceholder kKnownPlaceholders[]{
    {"sequence", Placeholder::Kind::Sequence, " 1000", QT_TRANSLATE_NOOP("Compose", "1000, 1001, 1002 and so on")},
    {"integer", Placeholder::Kind::Integer, " 1..4", QT_TRANSLATE_NOOP("Compose", "A whole number in the range")},
    {"decimal", Placeholder::Kind::Decimal, " 5..900", QT_TRANSLATE_NOOP("Compose", "With the field's decimal places")},
    {"pick", Placeholder::Kind::Pick, " A B C", QT_TRANSLATE_NOOP("Compose", "One of the listed values")},
    {"now", Placeholder::Kind::Now, "", QT_TRANSLATE_NOOP("Compose", "When the message is sent")},
    {"uuid", Placeholder::Kind::Uuid, "", QT_TRANSLATE_NOOP("Compose", "A new random UUID")},
    {"any", Placeholder::Kind::Any, "", QT_TRANSLATE_NOOP("Compose", "Any value the schema allows")},
    {"past", Placeholder::Kind::Moment, " 30d", QT_TRANSLATE_NOOP("Compose", "A time in that period before today")},
    {"future", Placeholder::Kind::Moment, " 30d", QT_TRANSLATE_NOOP("Compose", "A time in that period after today")},
    {"boolean", Placeholder::Kind::Bool, "", QT_TRANSLATE_NOOP("Compose", "true or false")},
    {"cycle", Placeholder::Kind::Cycle, " A B C", QT_TRANSLATE_NOOP("Compose", "The listed values in turn")},
    {"pattern", Placeholder::Kind::Pattern, " [A-Z]{3}-\\d+",
     QT_TRANSLATE_NOOP("Compose", "Text that matches the regular expression")},
    {"hex", Placeholder::Kind::Hex, " 16", QT_TRANSLATE_NOOP("Compose", "That many hexadecimal digits")},
    {"bytes", Placeholder::Kind::Bytes, " 16", QT_TRANSLATE_NOOP("Compose", "That many random bytes, as base64")},
};

void appendUnits(std::string& text, std::int64_t units, int scale) {
    if (units < 0)
        text += '-';
    const std::int64_t one = serdes::powerOfTen(scale);
    appendInteger(text, std::abs(units) / one);
    if (scale == 0)
        return;
    const auto point = text.size();
    appendInteger(text, one + std::abs(units) % one); // Its leading 1 keeps the zeros, and becomes the point.
    text[point] = '.';
}

JsonValue::Kind appendTime(std::string& text, std::int64_t ms, TimeStyle style) {
    const std::int64_t sinceMidnight = (ms % kDayMs + kDayMs) % kDayMs;
    if (style == TimeStyle::Millis || style == TimeStyle::Seconds) {
        appendInteger(text, style == TimeStyle::Millis ? ms : ms / 1000);
        return JsonValue::Kind::Number;
    }
    if (style == TimeStyle::Date)
        serdes::appendDate(text, (ms - sinceMidnight) / kDayMs);
    else if (style == TimeStyle::TimeOfDay || style == TimeStyle::ZonedTimeOfDay)
        serdes::appendTimeOfDay(text, sinceMidnight, 3);
    else
        serdes::appendTimestamp(text, ms, 3, style == TimeStyle::Local);
    if (style == TimeStyle::ZonedTimeOfDay)
        text += 'Z';
    return JsonValue::Kind::Text;
}

void fillRandomly(Random& random, char* bytes, std::size_t size) {
    std::uint64_t bits = 0;
    for (std::size_t i = 0; i < size; ++i, bits >>= 8) {
        if (i % 8 == 0)
            bits = random.next();
        bytes[i] = static_cast<char>(bits);
    }
}

} // namespace

QList<PlaceholderInfo> placeholders() {
    QList<PlaceholderInfo> all;
    const auto info = [](const char* name, const char* arguments, const char* description) {
        return PlaceholderInfo{QLatin1String(name), u"{{%1%2}}"_s.arg(QLatin1String(name), QLatin1String(arguments)),
                               QCoreApplication::translate("Compose", description)};
    };
    for (const auto& known : kKnownPlaceholders)
        all.append(info(known.name, known.arguments, known.description));
    for (const auto& fake : fakeTexts())
        all.append(info(fake.name, "", fake.description));
    all.move(std::ssize(kKnownPlaceholders), 6);     // {{email}} and {{name}} are used more often
    all.move(std::ssize(kKnownPlaceholders) + 1, 8); // than what precedes them in the tables.
    return all;
}

QString closestName(const QString& typed, const QStringList& candidates) {
    constexpr qsizetype kLengthMax = 100;
    const auto plain = [](const QString& name) { return name.left(kLengthMax).toLower().remove(u'_').remove(u'-'); };
    const QString word = plain(typed);
    QString best;
    // Of names that are equally far away, the one that starts more like the word wins.
    std::pair<qsizetype, qsizetype> bestRank{std::min<qsizetype>(3, word.size() / 2), 1};
    for (const auto& candidate : candidates) {
        const QString other = plain(candidate);
        const bool isPart = word.size() >= 3 && other != word && (other.startsWith(word) || other.endsWith(word));
        const qsizetype sharedStart = std::ranges::mismatch(word, other).in1 - word.begin();
        const qsizetype distance = isPart ? 1 : broker::editDistance(word, other);
        if (const std::pair rank{distance, -sharedStart}; rank < bestRank) {
            best = candidate;
            bestRank = rank;
        }
    }
    return best;
}

std::optional<Mark> nextMark(std::string_view text, qsizetype from) {
    auto begin = text.find("{{", static_cast<std::size_t>(from));
    if (begin == std::string_view::npos)
        return std::nullopt;
    const auto mark = [&begin](std::size_t end, bool isEscape, bool isClosed) {
        return Mark{static_cast<qsizetype>(begin), static_cast<qsizetype>(end), isEscape, isClosed};
    };
    if (text.substr(begin).starts_with("{{{{"))
        return mark(begin + 4, true, true);
    if (text.substr(begin).starts_with("{{{")) // a brace, and then a placeholder
        ++begin;
    int depth = 0; // of a pattern's own braces
    const auto limit = std::min(text.size(), begin + kPlaceholderBytesMax);
    for (auto at = begin + 2; at < limit && text[at] != '\n'; ++at) {
        if (depth == 0 && text.substr(at).starts_with("}}"))
            return mark(at + 2, false, true);
        if (text.substr(at).starts_with("{{"))
            break;
        if (text[at] == '\\')
            ++at;
        else
            depth = std::max(0, depth + (text[at] == '{' ? 1 : text[at] == '}' ? -1 : 0));
    }
    return mark(begin + 2, false, false);
}

std::expected<Placeholder, TemplateError> parsePlaceholder(std::string_view text, const Mark& mark) {
    const QString literalBraces = Text::tr("To send two braces, write {{{{.");
    if (!mark.isClosed)
        return std::unexpected(
            TemplateError{mark.begin, mark.end, Text::tr("This placeholder does not end with }}."), literalBraces});
    const QString content = QString::fromUtf8(text.data() + mark.begin + 2, mark.end - mark.begin - 4).trimmed();
    const QString name = content.section(u' ', 0, 0), arguments = content.section(u' ', 1).trimmed();
    const auto isNamed = [&name](const auto& each) { return name == QLatin1String(each.name); };
    const auto* known = std::ranges::find_if(kKnownPlaceholders, isNamed);
    const auto fakes = fakeTexts();
    const auto fake = std::ranges::find_if(fakes, isNamed);
    if (known == std::end(kKnownPlaceholders) && fake == fakes.end()) {
        QStringList names;
        for (const auto& each : placeholders())
            names.append(each.name);
        const QString similar = closestName(name, names);
        return std::unexpected(TemplateError{
            mark.begin, mark.end, Text::tr("There is no placeholder {{%1}}.").arg(name.left(40)), literalBraces,
            similar.isEmpty() ? QString() : u"{{%1}}"_s.arg(QString(similar + u' ' + arguments).trimmed())});
    }
    Placeholder made{.kind = fake != fakes.end() ? Placeholder::Kind::Fake : known->kind};
    made.fake = fake != fakes.end() ? fake->append : nullptr;
    if (readArguments(made, name, arguments))
        return made;
    const QString example = u"{{%1%2}}"_s.arg(name, QLatin1String(made.fake != nullptr ? "" : known->arguments));
    return std::unexpected(TemplateError{mark.begin, mark.end, Text::tr("{{%1}} is not valid.").arg(content.left(80)),
                                         Text::tr("Write it like %1.").arg(example)});
}

std::expected<std::vector<Piece>, TemplateError> parsePieces(std::string_view text, qsizetype begin, qsizetype end,
                                                             bool isJsonString) {
    text = text.substr(0, static_cast<std::size_t>(end));
    std::vector<Piece> pieces(1);
    const auto addLiteral = [&](qsizetype from, qsizetype until) {
        const QByteArray literal(text.data() + from, until - from);
        JsonValue unescaped;
        const bool hasEscapes =
            isJsonString && literal.contains('\\') && serdes::readJson('"' + literal + '"', &unescaped);
        pieces.back().text += hasEscapes ? unescaped.text : literal.toStdString();
    };
    std::int64_t randomBytesLeft = 100'000'000;
    for (auto mark = nextMark(text, begin); mark; mark = nextMark(text, begin)) {
        addLiteral(begin, mark->begin + (mark->isEscape ? 2 : 0));
        begin = mark->end;
        if (!mark->isEscape) {
            const auto& made = pieces.back().placeholder.emplace(TRY(parsePlaceholder(text, *mark)));
            if (made.kind == Placeholder::Kind::Hex || made.kind == Placeholder::Kind::Bytes)
                randomBytesLeft -= made.low;
            if (randomBytesLeft < 0)
                return std::unexpected(
                    TemplateError{mark->begin, mark->end,
                                  Text::tr("The placeholders add up to more than 100 MB. Make them smaller.")});
            pieces.emplace_back();
        }
    }
    addLiteral(begin, end);
    if (pieces.back().text.empty())
        pieces.pop_back();
    return pieces;
}

void Placeholder::adaptTo(const serdes::OutlineType& type) {
    using Of = serdes::OutlineType::Kind;
    if ((kind == Kind::Now || kind == Kind::Moment) && style == TimeStyle::Unset) {
        if (type.kind == Of::Date)
            style = TimeStyle::Date;
        else if (type.kind == Of::Time)
            style = type.format == "zoned" ? TimeStyle::ZonedTimeOfDay : TimeStyle::TimeOfDay;
        else if (type.kind == Of::Timestamp && type.format == "local")
            style = TimeStyle::Local;
        else if (type.kind == Of::Integer || type.kind == Of::Number)
            style = type.maximum.value_or(kUnitsMax) <= UINT32_MAX ? TimeStyle::Seconds : TimeStyle::Millis;
    }
    if (kind == Kind::Decimal && (type.scale >= 0 || type.kind == Of::Integer))
        setScale(*this, type.kind == Of::Integer ? 0 : type.scale);
    const double multiple = type.multipleOf * static_cast<double>(serdes::powerOfTen(scale));
    if ((kind != Kind::Integer && kind != Kind::Decimal) || multiple < 1.5 || multiple > kUnitsMax)
        return;
    const std::int64_t size = std::llround(multiple);
    const std::int64_t first = low / size + (low % size > 0 ? 1 : 0), last = high / size - (high % size < 0 ? 1 : 0);
    if (first <= last) {
        low = first;
        high = last;
        step = size;
    }
}

JsonValue::Kind Placeholder::append(Filling& filling, std::string& text) const {
    auto& random = filling.random;
    const auto inRange = [&] {
        return filling.probe < 0 ? random.between(low, high) : filling.probe % 2 == 0 ? low : high;
    };
    switch (kind) {
    case Kind::Sequence:
        appendSequenceTerm(text, low, step, filling.index);
        return JsonValue::Kind::Number;
    case Kind::Integer:
        appendInteger(text, inRange() * step);
        return JsonValue::Kind::Number;
    case Kind::Decimal:
        appendUnits(text, inRange() * step, scale);
        return JsonValue::Kind::Number;
    case Kind::Pick:
    case Kind::Cycle: {
        const std::int64_t turn = filling.probe >= 0 ? filling.probe : kind == Kind::Cycle ? filling.index : -1;
        const auto& choice =
            turn < 0 ? random.oneOf(choices) : choices[static_cast<std::size_t>(turn) % choices.size()];
        text += choice.text;
        return choice.kind;
    }
    case Kind::Now:
        return appendTime(text, filling.nowMs + low, style);
    case Kind::Moment:
        return appendTime(text, filling.todayMs + inRange(), style);
    case Kind::Bool:
        text += random.below(2) == 0 ? "false" : "true";
        return JsonValue::Kind::Bool;
    case Kind::Uuid: {
        char bytes[16];
        fillRandomly(random, bytes, sizeof bytes);
        bytes[6] = static_cast<char>((bytes[6] & 0x0F) | 0x40); // version 4
        bytes[8] = static_cast<char>((bytes[8] & 0x3F) | 0x80);
        serdes::appendUuid(text, {bytes, sizeof bytes});
        break;
    }
    case Kind::Hex:
        for (std::int64_t i = 0; i < low; ++i)
            text += "0123456789abcdef"[random.below(16)];
        break;
    case Kind::Bytes: {
        std::string bytes(static_cast<std::size_t>(low), '\0');
        fillRandomly(random, bytes.data(), bytes.size());
        serdes::appendBase64(text, bytes);
        break;
    }
    case Kind::Pattern:
        pattern->append(random, text);
        break;
    case Kind::Fake:
        fake(random, text);
        break;
    case Kind::Any: // Within other text there is no type to follow.
        appendInteger(text, random.between(1, 1000));
        break;
    }
    return JsonValue::Kind::Text;
}

ScalarTemplate::ScalarTemplate(std::vector<Piece> pieces, bool isQuoted, const serdes::Outline* outline, int type)
    : m_pieces(std::move(pieces)) {
    using Of = serdes::OutlineType::Kind;
    if (alone() == nullptr)
        return;
    m_isText = isQuoted;
    m_mayBeNull = !isQuoted;
    const int sole = outline != nullptr ? outline->soleAlternative(type) : -1;
    if (sole < 0)
        return;
    const auto& only = outline->at(sole);
    m_pieces.front().placeholder->adaptTo(only);
    const bool hasTextSymbols =
        std::ranges::all_of(only.symbols, [](const JsonValue& symbol) { return symbol.kind == JsonValue::Kind::Text; });
    if (only.kind != Of::Any)
        m_isText = only.kind == Of::Text || only.kind == Of::Bytes || (only.kind == Of::Enum && hasTextSymbols);
}

const Placeholder* ScalarTemplate::alone() const {
    const bool isAlone = m_pieces.size() == 1 && m_pieces.front().text.empty() && m_pieces.front().placeholder;
    return isAlone ? &*m_pieces.front().placeholder : nullptr;
}

void ScalarTemplate::append(Filling& filling, std::string& text) const {
    for (const auto& piece : m_pieces) {
        text += piece.text;
        if (piece.placeholder)
            piece.placeholder->append(filling, text);
    }
}

void ScalarTemplate::fill(Filling& filling, JsonValue& value) const {
    value.text.clear();
    value.truth = false;
    const auto* placeholder = alone();
    if (placeholder == nullptr) {
        value.kind = JsonValue::Kind::Text;
        append(filling, value.text);
        return;
    }
    value.kind = placeholder->append(filling, value.text);
    if (m_isText && !(m_mayBeNull && value.kind == JsonValue::Kind::Null))
        value.kind = JsonValue::Kind::Text;
    if (value.kind == JsonValue::Kind::Bool || value.kind == JsonValue::Kind::Null) {
        value.truth = value.text == "true";
        value.text.clear();
    }
}

} // namespace models::compose
