#include "models/formats/decoded_edits.h"

#include "models/formats/json_message.h"
#include "models/formats/text.h"
#include "models/messages/topic_decoding.h"
#include "models/serdes/editable.h"

#include <algorithm>
#include <set>
#include <unordered_map>

namespace models::formats {
namespace {

using serdes::JsonValue;

constexpr std::size_t kDecodersMax = 64;
constexpr std::size_t kDoubleDigitsMax = 17;

/// "-0.0120e5" has the digits "12".
std::string significantDigits(const std::string& number) {
    std::string digits = number.substr(0, number.find_first_of("eE"));
    std::erase_if(digits, [](char c) { return c < '0' || c > '9'; });
    digits.erase(0, digits.find_first_not_of('0'));
    digits.erase(digits.find_last_not_of('0') + 1);
    return digits;
}

double nearestDouble(const std::string& number) {
    return QByteArray::fromStdString(number).toDouble();
}

using DigitsByDouble = std::map<double, std::set<std::string>>;

void collectNumbers(const JsonValue& value, DigitsByDouble& numbers) {
    if (value.kind == JsonValue::Kind::Number)
        numbers[nearestDouble(value.text)].insert(significantDigits(value.text));
    for (const auto& child : value.children)
        collectNumbers(child, numbers);
}

/// Takes back what a tool has changed without being asked to, so that only the edits remain.
class ToolChanges {
public:
    bool hasRestoredDigits = false;
    bool hasLostDigits = false; ///< A rounded number cannot be matched with its original.

    void undo(const JsonValue& original, JsonValue& edited) {
        using Kind = JsonValue::Kind;
        const bool isSameKind = original.kind == edited.kind;
        if (isSameKind && edited.kind == Kind::Number) {
            undoInNumber(original.text, edited.text);
        } else if (isSameKind && edited.kind == Kind::Object) {
            undoInObject(original, edited);
        } else if (isSameKind && original.children.size() == edited.children.size()) {
            for (std::size_t i = 0; i < edited.children.size(); ++i)
                undo(original.children[i], edited.children[i]);
        } else {
            findLostDigits(original, edited);
        }
    }

private:
    void undoInNumber(const std::string& original, std::string& edited) {
        if (original == edited || nearestDouble(original) != nearestDouble(edited))
            return;
        const std::string digits = significantDigits(edited);
        const bool isEqual = digits == significantDigits(original);
        if (!isEqual && digits.size() > kDoubleDigitsMax) // No double is printed with so many digits.
            return;
        hasRestoredDigits = hasRestoredDigits || !isEqual;
        edited = original;
    }

    void undoInObject(const JsonValue& original, JsonValue& edited) {
        std::unordered_map<std::string_view, std::size_t> places;
        for (std::size_t i = 0; i < original.children.size(); ++i)
            places[original.children[i].name] = i;
        const auto placeOf = [&](const JsonValue& member) {
            const auto found = places.find(member.name);
            return found == places.end() ? original.children.size() : found->second;
        };
        std::ranges::stable_sort(edited.children, {}, placeOf);
        for (auto& member : edited.children) {
            if (const std::size_t place = placeOf(member); place < original.children.size())
                undo(original.children[place], member);
            else
                findLostDigits(original, member);
        }
    }

    void findLostDigits(const JsonValue& original, const JsonValue& edited) {
        DigitsByDouble before, after;
        collectNumbers(original, before);
        collectNumbers(edited, after);
        for (const auto& [number, spellings] : after)
            for (const auto& digits : spellings)
                if (before.contains(number) && !before[number].contains(digits) && digits.size() <= kDoubleDigitsMax)
                    hasLostDigits = true;
    }
};

/// What an export prints for the part, as in messages::appendDecoded(). `json` is what the decoder has written.
std::optional<JsonValue> exportedForm(const serdes::Reading& reading, const std::string& json,
                                      const QByteArray& bytes) {
    const QByteArray text = reading.hasTree ? QByteArray::fromStdString(json) : bytes.mid(reading.begin);
    JsonValue value;
    if ((reading.hasTree || reading.format == serdes::Format::Json) && serdes::readJson(text, &value))
        return value;
    if (reading.format == serdes::Format::Hex || !serdes::isUtf8(viewOfBytes(text)))
        return std::nullopt;
    return JsonValue::string(text.toStdString());
}

bool isPlainText(const serdes::Reading& reading) {
    using enum serdes::Format;
    const auto format = reading.format;
    return reading.begin == 0 && reading.problem.isEmpty() &&
           (format == Json || format == Text || format == Connect || format == Xml);
}

/// The key or the value of a line, in both forms.
struct PartForms {
    serdes::Reading reading;
    std::optional<JsonValue> original; ///< What the bytes decode to.
    JsonValue edited;
    ToolChanges toolChanges;
};

/// Returns nothing if the two forms are written alike, which is the usual case.
std::optional<PartForms> readForms(const serdes::Decoder& decoder, const serdes::Part& part, const QByteArray& bytes,
                                   const QByteArray& decoded) {
    PartForms forms;
    std::string json;
    forms.reading = decoder.write(part, json, false, serdes::SchemaSource::Wait::Yes);
    if (forms.reading.hasTree && json == viewOfBytes(decoded))
        return std::nullopt;
    forms.original = exportedForm(forms.reading, json, bytes);
    if (serdes::readJson(decoded, &forms.edited) && forms.original)
        forms.toolChanges.undo(*forms.original, forms.edited);
    return forms;
}

/// An error is a sentence.
std::expected<QByteArray, QString> encodeEdit(const PartForms& forms, const serdes::Editable& editable,
                                              QStringList& caveats) {
    if (forms.reading.format == serdes::Format::Text && isPlainText(forms.reading) &&
        forms.edited.kind == JsonValue::Kind::Text)
        return QByteArray::fromStdString(forms.edited.text);
    if (!editable.hasFields() && !editable.why().isEmpty())
        return std::unexpected(editable.why());
    JsonValue writable;
    if (!editable.hasFields() || !forms.original || !serdes::readJson(editable.text().toUtf8(), &writable) ||
        !same(writable, *forms.original))
        return std::unexpected(Text::tr("Samsa cannot write %1 from its decoded form.").arg(forms.reading.name()));
    if (forms.toolChanges.hasLostDigits)
        return std::unexpected(Text::tr("A long number was moved and rounded. Use a tool that keeps all digits."));
    std::string json;
    serdes::appendJson(json, forms.edited);
    QString unchecked;
    auto bytes = editable.write(QString::fromStdString(json), &unchecked);
    if (!unchecked.isEmpty() && !caveats.contains(unchecked))
        caveats.append(unchecked);
    return bytes;
}

} // namespace

const serdes::Decoder& DecodedEdits::decoderFor(const QString& topic) {
    if (m_decoders.size() >= kDecodersMax && !m_decoders.contains(topic))
        m_decoders.clear();
    return m_decoders.try_emplace(topic, serdes::Choice(), m_schemas, topic).first->second;
}

std::expected<void, QString> DecodedEdits::apply(client::Record& record, const ExportNotes& notes, qint64 line,
                                                 ExportCounts& counts, QStringList& caveats) {
    std::set<LineCount*> counted;            // A message counts once, even if both of its parts differ.
    for (const bool ofKey : {false, true}) { // Some values are decoded by their key, so the key changes last.
        auto& bytes = ofKey ? record.key : record.value;
        const auto& decoded = ofKey ? notes.decodedKey : notes.decodedValue;
        if (!decoded || !bytes) // No export decodes null, so a null beside a decoded form is itself the edit.
            continue;
        const auto& decoder = decoderFor(notes.topic.isEmpty() ? m_topic : notes.topic);
        const messages::PartOf part(record, ofKey);
        const auto forms = readForms(decoder, part.part(), *bytes, *decoded);
        if (!forms)
            continue;
        if (forms->toolChanges.hasRestoredDigits)
            counted.insert(&counts.rounded);
        if (forms->original && same(*forms->original, forms->edited))
            continue;
        if (*decoded == "null") { // jq also writes null for a field that a line does not have.
            if (!m_usesDecoded || !forms->original)
                continue;
            return std::unexpected(
                Text::tr("“decodedValue” is null, but “value” is not. To send a tombstone, set “value” to null."));
        }
        const auto editable = serdes::Editable::open(decoder, part.part(), serdes::SchemaSource::Wait::Yes);
        if (m_usesDecoded) {
            auto encoded = encodeEdit(*forms, editable, caveats);
            if (!encoded)
                return std::unexpected((ofKey ? Text::tr("“decodedKey” cannot be encoded: %1")
                                              : Text::tr("“decodedValue” cannot be encoded: %1"))
                                           .arg(serdes::safeText(encoded.error())));
            bytes = std::move(*encoded);
            counted.insert(&counts.reencoded);
        } else if (isPlainText(forms->reading)) {
            counted.insert(&counts.differsInText);
        } else {
            counted.insert(editable.hasFields() ? &counts.differsInBytes : &counts.undecodable);
        }
    }
    for (auto* count : counted)
        count->add(line);
    return {};
}

} // namespace models::formats
