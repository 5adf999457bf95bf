#include "models/replay/edits.h"

#include "models/base/typed_words.h"
#include "models/client/registry_settings.h"
#include "models/deadletters/dead_letter.h"
#include "models/messages/topic_decoding.h"
#include "models/registry/registry.h"
#include "models/replay/computed_value.h"
#include "models/replay/text.h"
#include "models/serdes/editable.h"
#include "models/serdes/field_lookup.h"
#include "models/serdes/wrapped_fields.h"

#include <QCryptographicHash>
#include <QDateTime>
#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>
#include <QScopedValueRollback>

namespace models::replay {
namespace {

using serdes::Editable;
using serdes::JsonValue;
using serdes::PathStep;
using EditedPart = serdes::FieldName::Part;
using Kind = Edit::Kind;
using Of = JsonValue::Kind;

constexpr qsizetype kUncheckedReasonsMax = 5;

const char* nameOf(Kind kind) {
    if (kind == Kind::Compute)
        return "compute";
    return kind == Kind::Set ? "set" : kind == Kind::Remove ? "remove" : "replace";
}

/// An address with a login must not be stored. The text may list several addresses, so it is not parsed as a URL.
bool mayBeKept(const QString& registry) {
    return !registry.contains(u'@');
}

/// Clears the positions in a computed value. Otherwise the writer would copy the old bytes from those positions.
void forgetPlaces(JsonValue& value) {
    value.begin = value.end = value.nameBegin = value.nameEnd = -1;
    value.isDefault = false;
    for (auto& child : value.children)
        forgetPlaces(child);
}

/// A value as a person types it: JSON, or a word without quotes.
struct Literal {
    JsonValue json;
    bool quoted = false;
    QString raw;
    bool isComputed = false;

    explicit Literal(JsonValue computed)
        : json(std::move(computed))
        , quoted(json.kind == Of::Text)
        , isComputed(true) {
        forgetPlaces(json);
        std::string text;
        serdes::appendJson(text, json);
        raw = QString::fromStdString(text);
    }
    explicit Literal(const QString& text = {})
        : raw(text) {
        const QString trimmed = text.trimmed();
        if (serdes::readJson(trimmed.toUtf8(), &json)) {
            quoted = json.kind == Of::Text;
        } else if (trimmed.size() > 1 && trimmed.startsWith(u'\'') && trimmed.endsWith(u'\'')) {
            json = JsonValue::string(trimmed.sliced(1).chopped(1).toStdString());
            quoted = true;
        } else {
            json = JsonValue::string(text.toStdString());
        }
    }
    /// The value that replaces `was`. A string stays a string even if 12 is typed, because shells remove quotes.
    [[nodiscard]] JsonValue over(const JsonValue* was) const {
        // SQL has 1 and 0 for true and false.
        if (isComputed && was != nullptr && was->kind == Of::Bool && (raw == u"0" || raw == u"1"))
            return {.kind = Of::Bool, .truth = raw == u"1"};
        const bool word = !isComputed && !quoted && (json.kind == Of::Number || json.kind == Of::Bool);
        return word && was != nullptr && was->kind == Of::Text ? JsonValue::string(raw.trimmed().toStdString()) : json;
    }
    /// The literal as a whole key, value or header. It returns nothing for null.
    [[nodiscard]] std::optional<QByteArray> bytes() const {
        if (json.kind == Of::Null)
            return std::nullopt;
        return quoted ? QByteArray::fromStdString(json.text) : raw.toUtf8();
    }
};

struct Rule {
    Kind kind = Kind::Set;
    std::optional<serdes::FieldName> field; ///< Without one, the rule is for the timestamp.
    Literal literal;
    std::string find, with; ///< of Replace
    qint64 timestampMs = client::kUnknown;
    std::shared_ptr<sql::Formula> formula = {}; ///< Computes the literal and the timestamp for each message.
    bool seesEnvelope = false; ///< The formula names Connect's payload or schema, so it gets the message as it is.

    [[nodiscard]] bool hasEffect() const { return !formula || literal.json.kind != Of::Null; }
    [[nodiscard]] bool appliesTo(EditedPart part) const { return field && field->part == part && hasEffect(); }
    [[nodiscard]] bool setsTimestamp() const { return !field && hasEffect(); }
    /// The path of the rule's field. If a whole value is computed from Connect's payload, it replaces only the payload.
    [[nodiscard]] std::vector<PathStep> pathIn(const JsonValue& root) const {
        const auto isOwnPart = [this](const sql::Formula::Input& input) {
            return !input.isField && input.name.toLower() == serdes::toText(*field);
        };
        if (formula && !seesEnvelope && serdes::isEnvelope(root) && std::ranges::any_of(formula->inputs(), isOwnPart))
            return {PathStep{.name = "payload"}};
        return serdes::pathIn(root, field->steps);
    }
};

Result<Rule> ruleOf(const Edit& edit) {
    const auto refuse = [&edit](const QString& why) { return fail(ErrorCode::Invalid, edit.place, why); };
    Rule rule{edit.kind, {}, Literal(edit.text), edit.text.toStdString(), edit.with.toStdString()};
    if (edit.place.trimmed() != u"timestamp")
        rule.field = TRY(serdes::parseFieldName(edit.place));
    if (rule.field && rule.field->part == EditedPart::Headers &&
        (rule.field->steps.empty() || rule.field->steps.front().kind == PathStep::Kind::Any))
        return refuse(ReplayEditsText::tr("specify a field, for example value.amount or headers.source"));
    if (edit.kind == Kind::Replace && edit.text.isEmpty())
        return refuse(ReplayEditsText::tr("the text to look for is missing"));
    if (edit.kind == Kind::Compute) {
        const auto formula = sql::Formula::compile(edit.text);
        if (!formula)
            return refuse(formula.error().why);
        rule.kind = Kind::Set;
        rule.formula = *formula;
        static const QRegularExpression envelope(QStringLiteral("\\b(payload|schema)\\b"),
                                                 QRegularExpression::CaseInsensitiveOption);
        rule.seesEnvelope = edit.text.contains(envelope);
    } else if (!rule.field) {
        if (edit.kind != Kind::Set)
            return refuse(ReplayEditsText::tr("a timestamp can only be set"));
        if (edit.text.trimmed() == QLatin1String("now")) {
            rule.timestampMs = QDateTime::currentMSecsSinceEpoch();
        } else {
            const auto moment = parsePortableMoment(edit.text);
            if (!moment)
                return refuse(moment.error().why);
            rule.timestampMs = std::max<qint64>(1, *moment); // 0 means "now" to the client library
        }
    }
    return rule;
}

void put(JsonValue& where, JsonValue what) {
    where.kind = what.kind;
    where.truth = what.truth;
    where.text = std::move(what.text);
    where.children = std::move(what.children);
    where.isDefault = false;
}

/// Applies one rule to a decoded key or value.
class Change {
public:
    Change(const Rule& rule, Editor::Use& use)
        : m_rule(rule)
        , m_use(use) {}
    /// An error is a sentence.
    std::expected<void, QString> operator()(JsonValue& root) {
        m_path = m_rule.pathIn(root);
        if (serdes::isEnvelope(root) && !m_path.empty() && m_path.front().name == "payload")
            m_payloadSchema = root.find("schema");
        walk(root, 0);
        if (const QString why = m_problem.isEmpty() ? m_opener.problem() : m_problem; !why.isEmpty())
            return std::unexpected(why);
        m_use.hits += m_hit ? 1 : 0;
        m_use.added += m_added ? 1 : 0;
        m_use.retyped += m_retyped ? 1 : 0;
        return {};
    }

private:
    /// The new value in the form that Connect's schema demands, such as base64 for a decimal.
    JsonValue valueOver(const JsonValue* was) {
        JsonValue value = m_rule.literal.over(was);
        JsonValue form = m_rule.literal.json;
        if (m_schema == nullptr)
            return value;
        if (!serdes::toConnectForm(form, m_schema, was))
            m_problem = ReplayEditsText::tr("The new value of %1 does not fit its type in Kafka Connect's schema.")
                            .arg(serdes::toText(*m_rule.field));
        return same(form, m_rule.literal.json) ? value : form;
    }
    [[nodiscard]] const JsonValue* schemaOf(const JsonValue& group, std::size_t index, std::size_t step) const {
        return step == 0 ? m_payloadSchema : serdes::connectSchemaOf(m_schema, group, index);
    }
    void walkChild(JsonValue& group, std::size_t index, std::size_t step) {
        const QScopedValueRollback inside(m_schema, schemaOf(group, index, step));
        walk(group.children[index], step + 1);
    }
    void addChild(JsonValue& group, const std::string& name, std::size_t step) {
        group.children.push_back(JsonValue().named(name));
        const QScopedValueRollback inside(m_schema, schemaOf(group, group.children.size() - 1, step));
        group.children.back() = valueOver(nullptr).named(name);
        m_added = true;
    }
    void walk(JsonValue& at, std::size_t step) {
        const auto& path = m_path;
        if (step == path.size()) {
            if (m_rule.kind == Kind::Replace)
                return replaceIn(at);
            m_hit = true;
            if (m_rule.kind != Kind::Set)
                return;
            JsonValue value = valueOver(&at);
            if (serdes::isEventData(at.name) && at.name != path.back().name && at.kind == Of::Text) {
                const QByteArray bytes = m_rule.literal.bytes().value_or(QByteArray());
                value = JsonValue::string((at.name == "text_data" ? bytes : bytes.toBase64()).toStdString());
            }
            m_retyped = m_retyped || (value.kind != at.kind && value.kind != Of::Null && at.kind != Of::Null);
            return put(at, std::move(value));
        }
        if (at.kind == Of::Text)
            return walkInside(at, step);
        const auto& next = path[step];
        const bool last = step + 1 == path.size();
        auto& children = at.children;
        if (next.kind == PathStep::Kind::Field && at.kind == Of::Object) {
            const auto* child = serdes::memberOf(at, next.name);
            if (child == nullptr && last && m_rule.kind == Kind::Set) {
                addChild(at, next.name, step);
            } else if (child != nullptr && last && m_rule.kind == Kind::Remove) {
                std::erase_if(children, [name = child->name](const JsonValue& each) { return each.name == name; });
                m_hit = true;
            } else if (child != nullptr) {
                // If JSON repeats a name, readers disagree on which one counts.
                for (std::size_t i = 0; i < children.size(); ++i)
                    if (children[i].name == child->name)
                        walkChild(at, i, step);
            }
        } else if (next.kind != PathStep::Kind::Field && at.kind == Of::Array) {
            const bool all = next.kind == PathStep::Kind::Any;
            if (!all && next.index == children.size() && last && m_rule.kind == Kind::Set)
                addChild(at, {}, step);
            const auto end = all ? children.size() : std::min(next.index + 1, children.size());
            const auto begin = all ? 0 : next.index;
            if (begin < end && last && m_rule.kind == Kind::Remove) {
                children.erase(children.begin() + static_cast<std::ptrdiff_t>(begin),
                               children.begin() + static_cast<std::ptrdiff_t>(end));
                m_hit = true;
                return;
            }
            for (auto i = begin; i < end; ++i)
                walkChild(at, i, step);
        }
    }
    /// The JSON inside a text is changed, and wrapped as it was.
    void walkInside(JsonValue& field, std::size_t step) {
        if (const auto inner = m_opener.open(field.text))
            walkInside(field, *inner, step);
    }
    void walkInside(JsonValue& field, const serdes::Unwrapped& inner, std::size_t step) {
        if (!serdes::isJsonGroup(inner.bytes)) {
            m_problem = ReplayEditsText::tr("The text inside %1 has no fields to edit.").arg(inner.title());
            return;
        }
        const auto was = Editable::open(serdes::Decoder({.format = serdes::Format::Json}), {inner.bytes},
                                        serdes::SchemaSource::Wait::No);
        JsonValue now = was.value();
        walk(now, step);
        if (const auto made = was.write(now); made && !same(was.value(), now))
            field.text = *inner.wrapped(made->toStdString());
    }
    /// In all texts of the value, also in those that are wrapped.
    void replaceIn(JsonValue& value) {
        for (auto& child : value.children)
            replaceIn(child);
        if (value.kind != Of::Text)
            return;
        auto inner = m_opener.open(value.text);
        if (!inner || (inner->layers.empty() && !serdes::mayHaveEncodedField(value.text))) {
            replaceText(value.text);
        } else if (serdes::isJsonGroup(inner->bytes)) {
            walkInside(value, *inner, m_path.size());
        } else if (replaceText(inner->bytes)) {
            value.text = *inner->wrapped(inner->bytes);
        }
    }
    bool replaceText(std::string& text) {
        const bool isThere = text.contains(m_rule.find);
        for (auto at = text.find(m_rule.find); at != std::string::npos;
             at = text.find(m_rule.find, at + m_rule.with.size()))
            text.replace(at, m_rule.find.size(), m_rule.with);
        m_hit = m_hit || isThere;
        return isThere;
    }
    serdes::FieldOpener m_opener;
    QString m_problem;
    std::vector<PathStep> m_path;
    const JsonValue* m_payloadSchema = nullptr;
    const JsonValue* m_schema = nullptr; ///< What Connect's schema says of the value that is being visited.
    const Rule& m_rule;
    Editor::Use& m_use;
    bool m_hit = false, m_added = false, m_retyped = false;
};

} // namespace

QByteArray Edits::toJson() const {
    if (isEmpty())
        return {};
    QJsonArray all;
    for (const auto& edit : list) {
        QJsonObject one{{QLatin1String(nameOf(edit.kind)), edit.place}};
        if (edit.kind != Kind::Remove)
            one.insert(QStringLiteral("text"), edit.text);
        if (edit.kind == Kind::Replace)
            one.insert(QStringLiteral("with"), edit.with);
        all.append(one);
    }
    QJsonObject object{{QStringLiteral("edits"), all}};
    if (toOriginal)
        object.insert(QStringLiteral("toOriginal"), true);
    if (!key.toJson().isEmpty())
        object.insert(QStringLiteral("key"), key.toJson());
    if (!value.toJson().isEmpty())
        object.insert(QStringLiteral("value"), value.toJson());
    if (!registry.isEmpty() && mayBeKept(registry))
        object.insert(QStringLiteral("registry"), registry);
    if (!withheld.isEmpty())
        object.insert(QStringLiteral("withheld"), withheld);
    return QJsonDocument(object).toJson(QJsonDocument::Compact);
}

QString Edits::digest() const {
    if (!withheld.isEmpty())
        return withheld;
    return QString::fromLatin1(QCryptographicHash::hash(toJson(), QCryptographicHash::Sha256).toHex());
}

Edits Edits::withoutValues() const {
    return list.isEmpty() ? *this : Edits{{}, toOriginal, {}, {}, {}, digest()};
}

std::shared_ptr<const Edits> Edits::fromJson(const QByteArray& json) {
    const auto object = QJsonDocument::fromJson(json).object();
    if (object.isEmpty())
        return nullptr;
    auto edits = std::make_shared<Edits>();
    for (const auto& value : object.value(QLatin1String("edits")).toArray()) {
        const auto one = value.toObject();
        for (const auto kind : {Kind::Set, Kind::Remove, Kind::Replace, Kind::Compute})
            if (const auto place = one.value(QLatin1String(nameOf(kind))); place.isString())
                edits->list.append({kind, place.toString(), one.value(QLatin1String("text")).toString(),
                                    one.value(QLatin1String("with")).toString()});
    }
    edits->toOriginal = object.value(QLatin1String("toOriginal")).toBool();
    edits->key = serdes::Choice::fromJson(object.value(QLatin1String("key")).toObject());
    edits->value = serdes::Choice::fromJson(object.value(QLatin1String("value")).toObject());
    edits->registry = object.value(QLatin1String("registry")).toString();
    edits->withheld = object.value(QLatin1String("withheld")).toString();
    return edits;
}

Result<Edit> parseSet(const QString& text, Kind kind) {
    // A quoted name may contain `=`, so the place ends at the first one outside quotes.
    QChar quote;
    qsizetype at = 0;
    for (; at < text.size(); ++at) {
        const QChar c = text[at];
        if (!quote.isNull())
            quote = c == quote ? QChar() : quote;
        else if (c == u'"' || c == u'\'')
            quote = c;
        else if (c == u'=')
            break;
    }
    if (at >= text.size())
        return fail(ErrorCode::Invalid, text,
                    ReplayEditsText::tr("write it as PLACE=VALUE, for example value.amount=12.5"));
    Edit edit{kind, text.left(at).trimmed(), text.sliced(at + 1), {}};
    TRY(check(edit));
    return edit;
}

Result<void> check(const Edit& edit) {
    if (edit.text == u"…" || edit.with == u"…")
        return fail(ErrorCode::Invalid, edit.place,
                    ReplayEditsText::tr("“…” stands for a value that Samsa does not store. Write the value again."));
    const auto rule = ruleOf(edit);
    return rule ? Result<void>() : std::unexpected(rule.error());
}

QString toText(const Edit& edit) {
    switch (edit.kind) {
    case Kind::Set:
        return QStringLiteral("%1 = %2").arg(edit.place, edit.text);
    case Kind::Compute:
        return ReplayEditsText::tr("%1 is computed as %2").arg(edit.place, edit.text);
    case Kind::Remove:
        return ReplayEditsText::tr("without %1").arg(edit.place);
    case Kind::Replace:
        return ReplayEditsText::tr("%1: “%2” becomes “%3”").arg(edit.place, edit.text, edit.with);
    }
    return {};
}

struct Editor::Private {
    Edits edits;
    QList<Rule> rules;
    QList<Use> uses;
    QStringList unchecked;
    std::shared_ptr<const serdes::Decoder> key, value;
    serdes::Decoder::Memory keyMemory, valueMemory;
    std::shared_ptr<masking::Masker> hidden;

    /// As in an UPDATE of SQL, every expression sees the message before any change.
    std::expected<void, QString> compute(const client::Record& record, std::optional<Editable>& openedValue) {
        for (qsizetype i = 0; i < rules.size(); ++i) {
            auto& rule = rules[i];
            if (!rule.formula)
                continue;
            if (rule.field && rule.field->part == EditedPart::Value && !record.value) {
                rule.literal = Literal(JsonValue()); // A value would bring a deleted key back.
                continue;
            }
            auto computed =
                TRY(computedValue(*rule.formula, record, {key, value}, hidden.get(), rule.seesEnvelope, openedValue));
            rule.literal = Literal(std::move(computed));
            rule.timestampMs = rule.literal.raw.toLongLong();
            uses[i].nulls += rule.literal.json.kind == Of::Null ? 1 : 0;
            if (rule.setsTimestamp() && rule.timestampMs <= 0)
                return std::unexpected(
                    ReplayEditsText::tr("A timestamp is a whole number of milliseconds since 1970."));
        }
        return {};
    }

    /// `opened` is that part of the record, if an expression has parsed it already.
    std::expected<void, QString> part(client::Record& record, bool ofKey, std::optional<Editable> opened) {
        const auto place = ofKey ? EditedPart::Key : EditedPart::Value;
        auto& bytes = ofKey ? record.key : record.value;
        std::optional<Editable> was; // opened when an edit needs it
        JsonValue now;
        bool changed = false;
        for (qsizetype i = 0; i < rules.size(); ++i) {
            const auto& rule = rules[i];
            if (!rule.appliesTo(place))
                continue;
            const bool whole = rule.field->steps.empty();
            if (whole &&
                (rule.kind == Kind::Remove || (rule.kind == Kind::Set && rule.literal.json.kind == Of::Null))) {
                uses[i].hits += bytes ? 1 : 0;
                bytes.reset();
                return {};
            }
            if (!was && bytes && !bytes->isEmpty()) {
                const messages::PartOf part(record, ofKey);
                was = opened ? std::exchange(opened, {})
                             : Editable::open(ofKey ? *key : *value, part.part(), serdes::SchemaSource::Wait::Yes,
                                              ofKey ? &keyMemory : &valueMemory);
                now = was->value();
            }
            if (was && was->hasFields()) {
                TRY(Change(rule, uses[i])(now));
                changed = true;
            } else if (!whole && !bytes) {
                continue; // a tombstone has no fields
            } else if (!whole) {
                const QString why = was && !was->why().isEmpty()
                                        ? was->why()
                                        : ReplayEditsText::tr("It is plain text and has no fields.");
                return std::unexpected(
                    QStringLiteral("%1: %2").arg(ofKey ? QStringLiteral("key") : QStringLiteral("value"), why));
            } else if (rule.kind == Kind::Set) {
                ++(bytes ? uses[i].hits : uses[i].added);
                bytes = rule.literal.bytes();
            } else if (bytes && bytes->contains(rule.find.c_str())) {
                bytes->replace(QByteArray::fromStdString(rule.find), QByteArray::fromStdString(rule.with));
                ++uses[i].hits;
            }
        }
        if (!changed)
            return {};
        QString reason;
        auto made = was->write(now, &reason);
        if (!made)
            return std::unexpected(std::move(made.error()));
        if (!reason.isEmpty() && unchecked.size() < kUncheckedReasonsMax && !unchecked.contains(reason))
            unchecked << reason;
        bytes = std::move(*made);
        return {};
    }

    void headers(client::Record& record) {
        for (qsizetype i = 0; i < rules.size(); ++i) {
            const auto& rule = rules[i];
            if (!rule.appliesTo(EditedPart::Headers))
                continue;
            const auto name = QByteArray::fromStdString(rule.field->steps.front().name);
            const auto count = record.headers.size();
            bool hit = false;
            if (rule.kind == Kind::Remove)
                hit =
                    record.headers.removeIf([&name](const client::Header& header) { return header.name == name; }) > 0;
            else
                for (auto& header : record.headers)
                    if (header.name == name)
                        hit = change(header.value, rule) || hit;
            if (!hit && rule.kind == Kind::Set && count == record.headers.size()) {
                record.headers.append({name, rule.literal.bytes()});
                ++uses[i].added;
            }
            uses[i].hits += hit ? 1 : 0;
        }
    }
    static bool change(std::optional<QByteArray>& value, const Rule& rule) {
        if (rule.kind == Kind::Replace) {
            const auto find = QByteArray::fromStdString(rule.find);
            if (!value || !value->contains(find))
                return false;
            value->replace(find, QByteArray::fromStdString(rule.with));
            return true;
        }
        // If the header is a binary number, as Java writes it, the new number is written in the same form.
        if (value && !value->isEmpty() && rule.literal.json.kind == Of::Number) {
            const serdes::Decoder plain;
            const auto was = Editable::open(plain, {{value->constData(), static_cast<std::size_t>(value->size())}},
                                            serdes::SchemaSource::Wait::No);
            if (was.format() == serdes::Format::Number)
                if (const auto made = was.write(rule.literal.json)) {
                    value = *made;
                    return true;
                }
        }
        value = rule.literal.bytes();
        return true;
    }
};

Editor::Editor(std::unique_ptr<Private> inside)
    : m_private(std::move(inside)) {}
Editor::~Editor() = default;
const QList<Editor::Use>& Editor::uses() const {
    return m_private->uses;
}
const QStringList& Editor::unchecked() const {
    return m_private->unchecked;
}
const Edits& Editor::edits() const {
    return m_private->edits;
}
messages::Decoders Editor::decoders() const {
    return {m_private->key, m_private->value};
}

Result<std::unique_ptr<Editor>> Editor::open(const Edits& edits, const client::ClientConfig& source,
                                             const QString& topic, std::shared_ptr<masking::Masker> hidden) {
    auto state = std::make_unique<Private>();
    state->hidden = std::move(hidden);
    state->edits = edits;
    for (const auto& edit : edits.list) {
        auto rule = TRY(ruleOf(edit));
        state->rules.append(std::move(rule));
    }
    state->uses.resize(state->rules.size());
    auto config = source;
    if (!edits.registry.isEmpty() && client::registryOf(config).url.isEmpty())
        config.set(QStringLiteral("schema.registry.url"), edits.registry);
    for (const auto* choice : {&edits.key, &edits.value})
        if (!choice->schemaFile.isEmpty())
            if (const auto read = serdes::readSchemaFile(choice->schemaFile, choice->message); !read)
                return fail(ErrorCode::Invalid, choice->schemaFile, read.error().why);
    const auto schemas = registry::Registry::of(config);
    state->key = std::make_shared<serdes::Decoder>(edits.key, schemas, topic);
    state->value = std::make_shared<serdes::Decoder>(edits.value, schemas, topic);
    return std::unique_ptr<Editor>(new Editor(std::move(state)));
}

std::expected<Editor::EditedRecord, QString> Editor::edit(const client::Record& record) {
    const auto letter = m_private->edits.toOriginal ? deadletters::deadLetterOf(record.headers) : std::nullopt;
    if (m_private->edits.toOriginal && (!letter || letter->topic.isEmpty()))
        return std::unexpected(ReplayEditsText::tr("Its headers do not say where it came from."));
    std::optional<Editable> openedValue;
    TRY(m_private->compute(record, openedValue));
    EditedRecord made{record, {}, -1};
    TRY(m_private->part(made.record, true, std::nullopt));
    TRY(m_private->part(made.record, false, std::move(openedValue)));
    m_private->headers(made.record);
    bool timed = false;
    for (qsizetype i = 0; i < m_private->rules.size(); ++i)
        if (m_private->rules[i].setsTimestamp()) {
            made.record.timestampMs = m_private->rules[i].timestampMs;
            ++m_private->uses[i].hits;
            timed = true;
        }
    if (!m_private->edits.toOriginal)
        return made;
    made.topic = letter->topic;
    made.partition = made.record.key == record.key ? letter->partition : -1; // A new key has its own partition.
    if (!timed && letter->timestampMs > 0)
        made.record.timestampMs = letter->timestampMs;
    client::removeFailureHeaders(made.record.headers);
    return made;
}

} // namespace models::replay
