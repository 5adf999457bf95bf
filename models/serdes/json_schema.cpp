#include "models/serdes/json_schema.h"

#include "models/serdes/decode.h"
#include "models/serdes/json_validator.h"
#include "models/serdes/number_parse.h"
#include "models/serdes/text.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <algorithm>
#include <map>
#include <set>

namespace models::serdes {
namespace {

// ---- drafts and references
// -------------------------------------------------------------------------------------------

constexpr std::string_view kDraft4 = "http://json-schema.org/draft-04/schema#";
constexpr std::string_view kDraft6 = "http://json-schema.org/draft-06/schema#";
constexpr std::string_view kDraft7 = "http://json-schema.org/draft-07/schema#";
constexpr std::string_view kDraft2019 = "https://json-schema.org/draft/2019-09/schema";
constexpr std::string_view kDraft2020 = "https://json-schema.org/draft/2020-12/schema";

template <class Test>
bool anyMemberWithin(const JsonValue& value, const Test& test) {
    return std::ranges::any_of(value.children,
                               [&test](const JsonValue& child) { return test(child) || anyMemberWithin(child, test); });
}

/// A schema that names no draft is of draft 7, as for Confluent's serializers, unless its keywords show another.
std::string_view inferDraft(const JsonValue& schema) {
    static const std::set<std::string_view> kAfterDraft7{
        "$anchor",     "$defs",       "$dynamicRef", "$recursiveRef",    "dependentRequired",    "dependentSchemas",
        "maxContains", "minContains", "prefixItems", "unevaluatedItems", "unevaluatedProperties"};
    const auto isDraft4 = [](const JsonValue& member) {
        return member.kind == JsonValue::Kind::Bool &&
               (member.name == "exclusiveMinimum" || member.name == "exclusiveMaximum");
    };
    const auto isBefore2020 = [](const JsonValue& member) {
        return member.name == "$recursiveRef" || (member.name == "items" && member.kind == JsonValue::Kind::Array);
    };
    if (anyMemberWithin(schema, isDraft4))
        return kDraft4;
    if (!anyMemberWithin(schema, [](const JsonValue& member) { return kAfterDraft7.contains(member.name); }))
        return kDraft7;
    return anyMemberWithin(schema, isBefore2020) ? kDraft2019 : kDraft2020;
}

/// The validator knows one spelling of each draft's address; people also write https, or leave out the "#".
void normalizeDraft(JsonValue& schema) {
    auto* declared = schema.find("$schema");
    if (declared == nullptr)
        return;
    const auto withoutDecoration = [](std::string_view address) {
        address.remove_prefix(std::min(address.find("//"), address.size()));
        return address.substr(0, address.find('#'));
    };
    if (withoutDecoration(declared->text) == "//json-schema.org/schema")
        declared->text = inferDraft(schema);
    for (const auto draft : {kDraft4, kDraft6, kDraft7, kDraft2019, kDraft2020})
        if (withoutDecoration(declared->text) == withoutDecoration(draft))
            declared->text = draft;
}

/// The documents that a schema may refer to. Each is parsed when it is first needed.
class ReferencedSchemas {
public:
    explicit ReferencedSchemas(const QList<SchemaText>& texts)
        : m_texts(texts) {}

    /// The longest name that ends the address wins, because the base of a relative reference is not known here.
    const JsonValue* find(const std::string& address) {
        qsizetype best = -1;
        std::size_t bestLength = 0;
        for (qsizetype i = 0; i < m_texts.size(); ++i) {
            std::string name = m_texts[i].name.section(u'#', 0, 0).toStdString();
            while (name.starts_with("./") || name.starts_with("../") || name.starts_with('/'))
                name.erase(0, name.find('/') + 1);
            const bool fits = address == name || address.ends_with('/' + name) || address.ends_with(':' + name);
            if (fits && name.size() > bestLength) {
                best = i;
                bestLength = name.size();
            }
        }
        for (qsizetype i = 0; best < 0 && i < m_texts.size(); ++i)
            if (const auto* id = parsed(i).find("$id"); id != nullptr && id->text == address)
                best = i;
        return best < 0 ? nullptr : &parsed(best);
    }

private:
    const JsonValue& parsed(qsizetype index) {
        const auto [it, isNew] = m_parsed.try_emplace(index);
        if (isNew && !readJson(m_texts[index].text, &it->second))
            it->second = {};
        normalizeDraft(it->second);
        return it->second;
    }
    const QList<SchemaText>& m_texts;
    std::map<qsizetype, JsonValue> m_parsed;
};

// ---- wording
// ---------------------------------------------------------------------------------------------------------

/// The value that a violation is about.
struct ViolatingValue {
    const JsonValue* value = nullptr;
    QString path;    ///< "lines[2].sku"
    QString pattern; ///< "lines[].sku", which stays the same when elements move
};

ViolatingValue locate(const JsonValue& root, const SchemaViolation& violation) {
    ViolatingValue found{&root, {}, {}};
    for (const auto& step : violation.location) {
        const QString name = QString::fromStdString(step);
        const bool element = found.value != nullptr && found.value->kind == JsonValue::Kind::Array;
        found.path += element ? u'[' + name + u']' : found.path.isEmpty() ? name : u'.' + name;
        found.pattern += element ? QStringLiteral("[]") : u'.' + name;
        found.value = found.value != nullptr ? found.value->child(step) : nullptr;
    }
    return found;
}

/// Returns the subschema that holds the broken rule, or null where only the validator can find it.
const JsonValue* subschemaOf(const JsonValue& root, const SchemaViolation& violation) {
    const auto& path = violation.rulePath;
    const JsonValue* at = &root;
    for (std::size_t i = 0; at != nullptr && i + 1 < path.size(); ++i) {
        const JsonValue* next = at->child(path[i]);
        if (next == nullptr || (at != &root && at->find("$id") != nullptr))
            return nullptr;
        at = next;
        if (path[i] == "additionalProperties") {
            ++i; // the path names the property, too
        } else if (path[i] == "$ref") {
            if (next->text != "#" && !next->text.starts_with("#/"))
                return nullptr;
            at = &root;
            for (const auto& step : QString::fromStdString(next->text).split(u'/').mid(1))
                at = at != nullptr ? at->child(step.toStdString()) : nullptr;
        }
    }
    return at != nullptr && at->find(violation.keyword) != nullptr ? at : nullptr;
}

QString asJsonText(const JsonValue& value) {
    std::string json;
    appendJson(json, value);
    return QString::fromStdString(json);
}

QString wordOf(const std::string& type) {
    if (type == "integer")
        return ValueWriterText::tr("a whole number");
    if (type == "number")
        return ValueWriterText::tr("a number");
    if (type == "string")
        return ValueWriterText::tr("text in quotes");
    if (type == "boolean")
        return ValueWriterText::tr("true or false");
    if (type == "array")
        return ValueWriterText::tr("a list");
    if (type == "object")
        return ValueWriterText::tr("an object");
    return QString::fromStdString(type);
}

/// Returns "a number of at least 0", or nothing if such a phrase would not mention the broken `keyword`.
QString wantedBy(const JsonValue& schema, const std::string& keyword) {
    QStringList words;
    if (keyword == "const")
        return asJsonText(*schema.find("const"));
    if (keyword == "enum") {
        for (const auto& value : schema.find("enum")->children)
            words << asJsonText(value);
        return ValueWriterText::tr("one of %1").arg(words.join(QStringLiteral(", ")));
    }
    const auto* type = schema.find("type");
    if (type == nullptr)
        return {};
    for (const auto& one : type->isGroup() ? type->children : std::vector{*type})
        words << wordOf(one.text);
    QString text = words.join(ValueWriterText::tr(" or "));
    bool mentioned = keyword == "type";
    const auto limit = [&](const std::string& name, const QString& phrase) {
        if (const auto* bound = schema.find(name); bound != nullptr && !bound->text.empty()) {
            text += u' ' + phrase.arg(asJsonText(*bound));
            mentioned = mentioned || keyword == name;
        }
    };
    const auto isTrue = [&schema](const char* name) {
        return schema.find(name) != nullptr && schema.find(name)->truth;
    };
    // In draft 4, exclusiveMinimum and exclusiveMaximum are flags of the other two.
    limit("minimum",
          isTrue("exclusiveMinimum") ? ValueWriterText::tr("above %1") : ValueWriterText::tr("of at least %1"));
    limit("exclusiveMinimum", ValueWriterText::tr("above %1"));
    limit("maximum",
          isTrue("exclusiveMaximum") ? ValueWriterText::tr("below %1") : ValueWriterText::tr("of at most %1"));
    limit("exclusiveMaximum", ValueWriterText::tr("below %1"));
    limit("multipleOf", ValueWriterText::tr("that is a multiple of %1"));
    limit("minLength", ValueWriterText::tr("of length %1 or more"));
    limit("maxLength", ValueWriterText::tr("of length %1 or less"));
    limit("minItems", ValueWriterText::tr("of length %1 or more"));
    limit("maxItems", ValueWriterText::tr("of length %1 or less"));
    limit("pattern", ValueWriterText::tr("that matches %1"));
    return mentioned || isTrue(keyword.c_str()) ? text : QString();
}

QString describeViolation(const JsonValue& schema, const JsonValue& value, const SchemaViolation& violation) {
    const QString path = locate(value, violation).path;
    const QString message = QString::fromStdString(violation.message);
    if (violation.keyword == "required") {
        const QString name = message.section(u'\'', 1, -2);
        return ValueWriterText::tr("%1 is missing.").arg(path.isEmpty() ? name : path + u'.' + name);
    }
    if (violation.keyword == "false")
        return path.isEmpty() ? ValueWriterText::tr("The schema does not allow this value.")
                              : ValueWriterText::tr("The schema does not allow %1.").arg(path);
    const auto* subschema = subschemaOf(schema, violation);
    const QString wanted = subschema != nullptr ? wantedBy(*subschema, violation.keyword) : QString();
    if (wanted.isEmpty())
        return path.isEmpty() ? message : QStringLiteral("%1: %2").arg(path, message);
    return path.isEmpty() ? ValueWriterText::tr("It must be %1.").arg(wanted)
                          : ValueWriterText::tr("%1 must be %2.").arg(path, wanted);
}

SchemaCheck notChecked(const ValidatorError& error, bool isEdit) {
    const auto reason = [&error] {
        const QString detail = safeText(QByteArray::fromStdString(error.detail));
        switch (error.kind) {
        case ValidatorError::Kind::InvalidSchema:
            break;
        case ValidatorError::Kind::MissingReference:
            return ValueWriterText::tr("it refers to %1, which is neither in it nor among its references").arg(detail);
        case ValidatorError::Kind::TooDeep:
            return ValueWriterText::tr("its references form a cycle, or the nesting is too deep");
        case ValidatorError::Kind::TooMuchWork:
            return ValueWriterText::tr("that would take too long");
        }
        return ValueWriterText::tr("it is not a valid schema (%1)").arg(detail);
    };
    return {.unchecked = (isEdit ? ValueWriterText::tr("The edit was not checked against the JSON Schema: %1.")
                                 : ValueWriterText::tr("The message was not checked against the JSON Schema: %1."))
                             .arg(reason())};
}

// ---- which faults are new
// --------------------------------------------------------------------------------------------

/// Equal for the same fault in two versions of a message. A wrong scalar that became another wrong one is a new fault.
QStringList identityOf(const JsonValue& root, const SchemaViolation& violation) {
    const auto place = locate(root, violation);
    QStringList identity{place.pattern};
    for (const auto& step : violation.rulePath)
        identity << QString::fromStdString(step);
    if (violation.keyword == "required" || violation.keyword == "oneOf")
        identity << QString::fromStdString(violation.message);
    if (place.value != nullptr && !place.value->isGroup())
        identity << asJsonText(*place.value);
    return identity;
}

/// Removes the violations of `value` that are among (`keepMatches` false) or not among (true) those of `other`.
void filterViolations(std::vector<SchemaViolation>& violations, const JsonValue& value,
                      const std::vector<SchemaViolation>& otherViolations, const JsonValue& other, bool keepMatches) {
    std::map<QStringList, int> counts;
    for (const auto& violation : otherViolations)
        ++counts[identityOf(other, violation)];
    std::erase_if(violations, [&](const SchemaViolation& violation) {
        return (counts[identityOf(value, violation)]-- > 0) != keepMatches;
    });
}

} // namespace

struct JsonSchema::Compiled {
    JsonValue document;
    std::expected<JsonValidator, ValidatorError> validator;
};

const JsonSchema::Compiled& JsonSchema::compiled() const {
    std::call_once(m_compileOnce, [this] {
        auto made = std::make_shared<Compiled>();
        m_compiled = made;
        auto& document = made->document;
        if (QString problem; !readJson(m_text, &document, &problem)) {
            made->validator = std::unexpected(ValidatorError{.detail = problem.toStdString()});
            return;
        }
        if (document.kind == JsonValue::Kind::Object && document.find("$schema") == nullptr)
            document.children.push_back(JsonValue::string(std::string(inferDraft(document))).named("$schema"));
        normalizeDraft(document);
        ReferencedSchemas references(m_references);
        made->validator = JsonValidator::compile(
            document, [&references](const std::string& address) { return references.find(address); });
    });
    return *m_compiled;
}

SchemaCheck JsonSchema::check(const JsonValue& value, const JsonValue* original) const {
    const auto& [document, validator] = compiled();
    if (!validator)
        return notChecked(validator.error(), original != nullptr);
    auto verdict = validator->validate(value, true);
    if (!verdict)
        return notChecked(verdict.error(), original != nullptr);
    SchemaCheck result;
    auto& violations = verdict->violations;
    if (!verdict->skippedPattern.empty()) {
        constexpr qsizetype kPatternShownMax = 80;
        result.unchecked =
            (original != nullptr
                 ? ValueWriterText::tr(
                       "The edit was not checked against the pattern %1 of the JSON Schema, which Samsa "
                       "cannot run.")
                 : ValueWriterText::tr(
                       "The message was not checked against the pattern %1 of the JSON Schema, which Samsa "
                       "cannot run."))
                .arg(safeText(QByteArray::fromStdString(verdict->skippedPattern)).left(kPatternShownMax));
        // A fault is certain only if it remains when the pattern is assumed not to match.
        const auto opposite = validator->validate(value, false);
        if (!opposite)
            return notChecked(opposite.error(), original != nullptr);
        filterViolations(violations, value, opposite->violations, value, true);
    }
    if (!violations.empty() && original != nullptr) {
        const auto before = validator->validate(*original, true);
        // If the original cannot be judged, the faults are still certain, and refusing is the safe answer.
        if (before)
            filterViolations(violations, value, before->violations, *original, false);
    }
    if (violations.empty())
        return result;
    const auto& first = violations.front();
    result.fault = describeViolation(document, value, first);
    result.location = first.location;
    if (first.keyword == "required") {
        result.kind = ValueFault::Kind::Missing;
        result.location.push_back(QString::fromStdString(first.message).section(u'\'', 1, -2).toStdString());
    } else if (!first.location.empty() && (first.keyword == "false" || first.keyword == "additionalProperties")) {
        result.kind = ValueFault::Kind::Unknown;
    }
    if (first.ofAlternative)
        result.fault =
            ValueWriterText::tr("None of the schema's alternatives fits. For the nearest one: %1").arg(result.fault);
    return result;
}

Outline JsonSchema::outline() const {
    JsonValue document;
    (void)readJson(m_text, &document); // what cannot be read allows any value
    ReferencedSchemas references(m_references);
    return outlineOfJsonSchema(document,
                               [&references](const std::string& address) { return references.find(address); });
}

std::shared_ptr<Schema> jsonSchema(const QByteArray& text, const QList<SchemaText>& references) {
    const auto object = QJsonDocument::fromJson(text).object();
    return std::make_shared<JsonSchema>(object.value(QLatin1String("title")).toString(), text, references);
}

std::shared_ptr<Schema> jsonSchema(const QByteArray& text) {
    return jsonSchema(text, {});
}

} // namespace models::serdes
