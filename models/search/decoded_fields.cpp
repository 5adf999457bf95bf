#include "models/search/decoded_fields.h"

#include "embedded-broker/platform/real_number.h"
#include "models/serdes/connect_json.h"
#include "models/serdes/number_text.h"
#include "models/serdes/text_sink.h"
#include "models/serdes/unknown_any.h"

#include <QCoreApplication>
#include <algorithm>
#include <functional>

namespace models::search {
namespace {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(Decoder)
};

QString orUnknownFormat(const QString& why) {
    return why.isEmpty() ? Text::tr("The format is unknown. Use a schema file.") : why;
}

double numberOf(std::string_view digits) {
    if (serdes::isNumberText(digits))
        return serdes::nearestReal(digits);
    double number = std::numeric_limits<double>::quiet_NaN(); // It stays unless the text is a word such as Infinity.
    platform::realFromChars(digits.data(), digits.data() + digits.size(), number);
    return number;
}

class ValueTester final : public serdes::TextSink {
public:
    explicit ValueTester(const std::function<bool(std::string_view)>& test)
        : m_test(test) {}
    [[nodiscard]] bool passed() const { return m_passed; }

    bool field(std::string_view name) override { return TextSink::field(name) && !m_passed; }
    bool element(std::size_t) override { return !m_passed; }
    void open(bool, const serdes::ValueSpan&) override {}
    void close(qsizetype) override {}
    void restart() override { m_passed = false; }

private:
    void text(std::string_view text, serdes::Leaf::Kind /*kind*/) override { m_passed = m_passed || m_test(text); }
    void wrapping(std::string_view stored) override { text(stored, serdes::Leaf::Kind::Text); }

    const std::function<bool(std::string_view)>& m_test;
    bool m_passed = false;
};

} // namespace

void FieldFinder::begin(std::string_view message, const std::vector<PathStep>& path, bool raw) {
    m_message = message;
    m_path = &path;
    m_raw = raw;
    restart();
}

void FieldFinder::restart() {
    m_seen.clear();
    m_values.clear();
    m_textsUsed = 0;
    m_group.reset();
    m_inside = 0;
    m_opener = {};
    if (!m_problem.isEmpty())
        m_problem.clear();
}

std::string& FieldFinder::text() {
    if (m_textsUsed == m_texts.size())
        m_texts.emplace_back();
    auto& text = m_texts[m_textsUsed++];
    text.clear();
    return text;
}

bool FieldFinder::field(std::string_view name) {
    if (m_group)
        return m_group->field(name);
    if (m_inside > 0 || m_seen.empty())
        return false;
    const auto& step = (*m_path)[m_seen.size() - 1];
    const bool wanted = step.kind == PathStep::Kind::Field && serdes::answersTo(name, step.name);
    if (wanted)
        m_seen.back() = 1;
    return wanted;
}

bool FieldFinder::element(std::size_t index) {
    if (m_group)
        return m_group->element(index);
    if (m_inside > 0 || m_seen.empty())
        return false;
    const auto& step = (*m_path)[m_seen.size() - 1];
    const bool wanted = step.kind == PathStep::Kind::Any || (step.kind == PathStep::Kind::Index && step.index == index);
    if (wanted)
        m_seen.back() = 1;
    return wanted;
}

bool FieldFinder::expectsArray() const {
    return m_inside == 0 && !isPresent() && (*m_path)[m_seen.size()].kind != PathStep::Kind::Field;
}

bool FieldFinder::mayWant(std::size_t depth, std::string_view name) const {
    for (const auto& step : *m_path)
        if (step.kind == PathStep::Kind::Field && depth-- == 0)
            return serdes::answersTo(name, step.name);
    return m_raw;
}

/// An Any of an unknown type still has `@type` and `value`, and the fields inside `value` have numbers.
bool FieldFinder::needsNamesInAny() const {
    auto rest = std::span(*m_path).subspan(m_seen.size());
    if (rest.front().name == "@type" || rest.front().name == "value")
        rest = rest.subspan(1);
    return std::ranges::any_of(
        rest, [](const PathStep& step) { return step.kind == PathStep::Kind::Field && !wholeOf(step.name); });
}

void FieldFinder::take(const Scalar& scalar) {
    m_values.push_back(scalar);
}

void FieldFinder::open(bool object, const serdes::ValueSpan& spot) {
    if (m_group || m_inside > 0) {
        ++m_inside;
        if (m_group)
            m_group->open(object, spot);
        return;
    }
    if (!isPresent()) {
        if (const auto type = serdes::unknownTypeIn(spot); !type.empty() && needsNamesInAny())
            m_problem = Text::tr("The schema lacks %1, the type inside a Protobuf Any. Use a schema file, and put the "
                                 ".proto file of that type into its folder.")
                            .arg(QString::fromUtf8(QByteArrayView(type)));
        m_seen.push_back(0);
        return;
    }
    m_inside = 1;
    if (m_raw) {
        m_group.emplace(text());
        m_group->open(object, spot);
        return;
    }
    Scalar group;
    group.kind = Scalar::Kind::Container;
    take(group);
}

void FieldFinder::close(qsizetype end) {
    if (m_inside == 0) {
        if (m_seen.back() == 0)
            take({});
        m_seen.pop_back();
        return;
    }
    if (m_group)
        m_group->close(end);
    if (--m_inside > 0 || !m_group)
        return;
    m_group.reset();
    Scalar group;
    group.kind = Scalar::Kind::Container;
    group.text = m_texts[m_textsUsed - 1];
    take(group);
}

void FieldFinder::leaf(const serdes::Leaf& leaf, const serdes::ValueSpan& spot) {
    if (m_group)
        return m_group->leaf(leaf, spot);
    if (m_inside > 0)
        return;
    Scalar scalar;
    if (!isPresent()) { // The rest of the path can only match JSON inside this field.
        if (!m_opener.walk(leaf, spot, *this))
            take(scalar);
        return;
    }
    using Kind = serdes::Leaf::Kind;
    const auto number = [&](double value) {
        scalar.kind = Scalar::Kind::Number;
        scalar.number = value;
    };
    const auto copied = [&](std::string_view from) {
        scalar.kind = Scalar::Kind::Text;
        scalar.text = text() = from;
    };
    scalar.untyped = leaf.untyped;
    switch (leaf.kind) {
    case Kind::Null:
        scalar.kind = Scalar::Kind::Null;
        break;
    case Kind::Bool:
        scalar.kind = Scalar::Kind::Bool;
        scalar.truth = leaf.truth;
        break;
    case Kind::Integer:
        scalar.kind = Scalar::Kind::Integer;
        scalar.integer = leaf.integer;
        break;
    case Kind::Unsigned:
        scalar.kind = Scalar::Kind::Integer;
        scalar.integer = static_cast<std::uint64_t>(leaf.integer);
        break;
    case Kind::Real:
        number(leaf.real);
        break;
    case Kind::Single: { // 0.1 in 32 bits equals 0.1
        std::string digits;
        serdes::appendReal(digits, leaf.real, true);
        number(digits == "NaN" ? leaf.real : numberOf(digits));
        break;
    }
    case Kind::Decimal:
        number(numberOf(leaf.text));
        if (serdes::isNumberText(leaf.text))
            scalar.text = text() = leaf.text;
        break;
    case Kind::Text:
    case Kind::Bytes: {
        const std::less_equal<const char*> before;
        const bool stays = before(m_message.data(), leaf.text.data()) &&
                           before(leaf.text.data() + leaf.text.size(), m_message.data() + m_message.size());
        if (!stays) {
            copied(leaf.text); // made for this call
            break;
        }
        scalar.kind = Scalar::Kind::Text;
        scalar.text = leaf.text;
        break;
    }
    case Kind::Name:
    case Kind::Moment:
        copied(leaf.text);
        scalar.hasNumber = true;
        scalar.integer = leaf.integer;
        break;
    }
    take(scalar);
}

serdes::Part DecodedFields::partOf(const wire::RawRecord& record, bool ofKey) {
    m_headers.clear();
    if (record.headerCount > 0) {
        wire::HeaderCursor headers(record);
        serdes::HeaderView header;
        while (headers.next(header.name, header.value))
            m_headers.push_back(header);
    }
    return {ofKey ? record.key : record.value, ofKey, m_headers, record.key};
}

serdes::Decoder::Outcome DecodedFields::decode(const serdes::Part& part, serdes::Sink& sink) {
    const auto& decoder = part.isKey ? m_decoders.key : m_decoders.value;
    return decoder->tell(part, sink, serdes::SchemaSource::Wait::Yes, part.isKey ? &m_keyMemory : &m_valueMemory);
}

void DecodedFields::countUnread(const QString& why) {
    if (!std::exchange(m_counted, true))
        m_decoders.unread->add(orUnknownFormat(why));
}

bool DecodedFields::isBinary(const wire::RawRecord& record, bool ofKey) const {
    const auto start = (ofKey ? record.key : record.value).substr(0, 32);
    if (start.empty())
        return false;
    const auto isControl = [](unsigned char c) { return c < ' ' && c != '\t' && c != '\n' && c != '\r'; };
    return hasProgram(ofKey) || static_cast<unsigned char>(start[0]) >= 0x80 || start[0] == '\n' ||
           std::ranges::any_of(start, isControl) || (ofKey && m_decoders.key->isWindowKey({record.key, true})) ||
           (start.size() <= 16 && !serdes::isUtf8(start)) ||
           !(ofKey ? m_decoders.key : m_decoders.value)->choice().schemaFile.isEmpty();
}

std::optional<Scalar> DecodedFields::whole(const wire::RawRecord& record, bool ofKey, bool raw) {
    static const std::vector<PathStep> kNoPath;
    m_finder.begin(ofKey ? record.key : record.value, kNoPath, raw);
    const auto out = decode(partOf(record, ofKey), m_finder);
    if (!out.isTold() && !out.problem.isEmpty() && !raw)
        countUnread(out.problem);
    if (!out.isTold() || values().empty() || (values().front().kind == Scalar::Kind::Container && !raw))
        return std::nullopt;
    return values().front();
}

bool DecodedFields::anyValue(const wire::RawRecord& record, const std::function<bool(std::string_view)>& test,
                             bool seeksNumber) {
    QString unread, closed;
    std::optional<QString> whyAsBytes;
    for (const bool ofKey : {false, true}) {
        const auto bytes = ofKey ? record.key : record.value;
        if (!isBinary(record, ofKey) && !serdes::mayHaveEncodedField(bytes))
            continue;
        ValueTester tester(test);
        const auto out = decode(partOf(record, ofKey), tester);
        const bool isRead =
            out.isTold() || (out.format == serdes::Format::Json &&
                             serdes::walkJson(bytes.substr(static_cast<std::size_t>(out.begin)), tester));
        if (isRead && tester.passed())
            return true;
        if (closed.isEmpty())
            closed = !isRead && hasProgram(ofKey) ? out.problem : tester.problem();
        // A number that begins like an unknown ID has been read for what it is.
        if (out.id && out.format != serdes::Format::Number && !(out.problem + out.doubt).isEmpty())
            unread = out.problem + out.doubt;
        if (!ofKey && out.format != serdes::Format::Number &&
            (out.format == serdes::Format::Hex || !out.problem.isEmpty()))
            whyAsBytes = out.problem;
    }
    if (!closed.isEmpty() || (seeksNumber && !unread.isEmpty()))
        countUnread(closed.isEmpty() ? unread : closed);
    if (whyAsBytes && !m_counted && m_searchedAsBytes.first++ == 0)
        m_searchedAsBytes.second = orUnknownFormat(*whyAsBytes).section(u'\n', 0, 0);
    return false;
}

void DecodedFields::readInside(std::string_view text, const std::vector<PathStep>& path, bool raw) {
    m_finder.begin({}, path, raw);
    m_finder.leaf({.kind = serdes::Leaf::Kind::Text, .text = text}, {});
    if (!m_finder.problem().isEmpty())
        countUnread(m_finder.problem());
}

bool DecodedFields::read(const wire::RawRecord& record, bool ofKey, const std::vector<PathStep>& path, bool raw,
                         qsizetype* begin) {
    const auto bytes = ofKey ? record.key : record.value;
    m_finder.begin(bytes, path, raw);
    if (bytes.data() == nullptr) {
        m_finder.leaf({}, {});
        return true;
    }
    const auto part = partOf(record, ofKey);
    // Most Avro messages have the schema of the last one, and are not worth building an outcome for.
    if (serdes::Decoder::likeLast(part, m_finder, ofKey ? m_keyMemory : m_valueMemory)) {
        if (m_finder.problem().isEmpty() && !values().empty())
            return true;
        m_finder.restart();
    }
    const auto out = decode(part, m_finder);
    if (bytes.empty() && !out.isTold()) {
        m_finder.leaf({}, {});
        return true;
    }
    // Text may be JSON that was cut off, whose first fields still count.
    if (out.format == serdes::Format::Json || (out.format == serdes::Format::Text && out.problem.isEmpty())) {
        *begin = out.begin;
        return false;
    }
    // A guess has no names of fields: what was asked is not known of this message.
    const bool needsNames =
        out.format == serdes::Format::Protobuf && !out.schema && !path.empty() && !wholeOf(path.front().name);
    if (needsNames && out.problem.isEmpty())
        countUnread(Text::tr("Protobuf has no field names without its schema. Use a schema file."));
    else if (out.format == serdes::Format::Hex ||
             (!out.problem.isEmpty() && (!out.isTold() || out.guessed || needsNames)))
        countUnread(out.problem);
    else if (!m_finder.problem().isEmpty())
        countUnread(m_finder.problem());
    if (!out.isTold() || m_finder.values().empty()) {
        m_finder.restart();
        m_finder.leaf({}, {});
    }
    return true;
}

} // namespace models::search
