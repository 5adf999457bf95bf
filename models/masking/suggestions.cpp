#include "models/masking/suggestions.h"

#include "models/base/format.h"
#include "models/masking/personal_data.h"
#include "models/masking/text.h"
#include "models/serdes/editable.h"
#include "models/serdes/wrapped_fields.h"

#include <QMap>
#include <set>

namespace models::masking {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype kFieldsMax = 2000;
constexpr qsizetype kPathDepthMax = 30;
constexpr std::size_t kExaminedBytesMax = 2000;
constexpr std::size_t kRepeatedBytesMin = 5; ///< Shorter texts are equal by chance.

/// What the sample says about one field. The counts are of messages.
struct FieldEvidence {
    QStringList path;
    bool isMasked = false;
    Personal byName = Personal::None;
    qint64 present = 0;
    QMap<Personal, qint64> byValue = {};
    QMap<QString, qint64> repeats = {}; ///< By the field that is masked or looks personal, and has the same text.
    bool hasProse = false;              ///< Something personal was only a part of its text.
    qsizetype lastMessage = -1;
    qsizetype lastFinding = -1;
};

class FieldSurvey {
public:
    FieldSurvey(const Masks& masks, const QString& topic)
        : m_masks(masks)
        , m_topic(topic)
        , m_rules(masks.rulesFor(topic)) {}

    /// Returns false if the value could not be decoded.
    bool add(const client::Record& record, const serdes::Decoder& key, const serdes::Decoder& value) {
        ++m_messages;
        m_keyText.clear();
        m_repeatedField.clear();
        m_fieldsByText.clear();
        const auto view = [](const QByteArray& bytes) {
            return std::string_view(bytes.constData(), static_cast<std::size_t>(bytes.size()));
        };
        std::vector<serdes::HeaderView> headers;
        headers.reserve(static_cast<std::size_t>(record.headers.size()));
        for (const auto& header : record.headers) {
            headers.push_back({view(header.name), header.value ? view(*header.value) : std::string_view()});
            if (const QString name = QString::fromUtf8(header.name);
                serdes::isUtf8(headers.back().value) && !isData(name))
                scalar({u"headers"_s, name}, headers.back().value);
        }
        if (record.key)
            part(u"key"_s, key, {view(*record.key), true, headers});
        const bool isRead = !record.value || part(u"value"_s, value, {view(*record.value), false, headers});
        if (!m_repeatedField.isEmpty())
            ++m_keyRepeats[m_repeatedField];
        countRepeats();
        return isRead;
    }

    [[nodiscard]] QList<Suggestion> suggestions() const {
        QMap<QString, Suggestion> found;
        for (auto field = m_fields.cbegin(); field != m_fields.cend(); ++field)
            if (const auto suggestion = field->isMasked ? std::nullopt : suggestionFor(field.key(), *field))
                found.insert(field.key(), *suggestion);
        for (auto repeat = m_keyRepeats.cbegin(); repeat != m_keyRepeats.cend(); ++repeat)
            if ((m_fields.value(repeat.key()).isMasked || found.contains(repeat.key())) &&
                !m_fields.value(u"key"_s).isMasked)
                found.insert(u"key"_s, {{m_topic, u"key"_s},
                                        Text::tr("It repeats %1 in %2 of %3 sampled messages.")
                                            .arg(repeat.key(), format::count(*repeat), format::count(m_messages))});
        // Other methods would give different keys the same substitute.
        for (auto& suggestion : found)
            if (suggestion.rule.field.startsWith(u"key"))
                suggestion.rule.method = Method::Pseudonym;
        return found.values();
    }

private:
    /// The key of a map may itself be personal, and must not get into a rule.
    static bool isData(const QString& name) {
        bool isWhole = false;
        return name.size() > 64 || std::ranges::count_if(name, [](QChar c) { return c.isDigit(); }) > 3 ||
               personalInText(name, isWhole) != Personal::None;
    }

    void countRepeats() {
        const auto isPersonal = [this](const QString& field) {
            return m_fields[field].isMasked || m_fields[field].byName != Personal::None;
        };
        for (const auto& fields : std::as_const(m_fieldsByText))
            if (const auto personal = std::ranges::find_if(fields, isPersonal); personal != fields.end())
                for (const auto& field : fields)
                    if (field != *personal)
                        ++m_fields[field].repeats[*personal];
    }

    /// Whether the field is a "name" in a group that has an address or an account.
    [[nodiscard]] bool namesHolder(const QStringList& path) const {
        return path.last().compare(u"name", Qt::CaseInsensitive) == 0 &&
               std::ranges::any_of(m_fields, [&path](const FieldEvidence& other) {
                   const Personal kind = other.byName;
                   return (kind == Personal::Address || kind == Personal::Iban || kind == Personal::Card) &&
                          other.path.first(other.path.size() - 1) == path.first(path.size() - 1);
               });
    }

    bool part(const QString& name, const serdes::Decoder& decoder, const serdes::Part& bytes) {
        const auto message = serdes::Editable::open(decoder, bytes, serdes::SchemaSource::Wait::Yes);
        QStringList path{name};
        auto fields = message.value();
        serdes::FieldOpener().unfold(fields);
        if (message.hasFields())
            walk(fields, path);
        else if (message.format() == serdes::Format::Xml ||
                 (message.format() == serdes::Format::Text && serdes::jsonBegin(bytes.bytes) < 0)) // not broken JSON
            scalar(path, bytes.bytes);
        else
            return false;
        return true;
    }

    void walk(const serdes::JsonValue& value, QStringList& path) {
        using Kind = serdes::JsonValue::Kind;
        if (!value.isGroup()) {
            if (value.kind == Kind::Text || value.kind == Kind::Number)
                scalar(path, value.text, value.kind == Kind::Number);
            return;
        }
        if (path.size() > kPathDepthMax)
            return;
        const bool isEnvelope = path.size() == 1 && value.find("payload") != nullptr;
        for (const auto& child : value.children) {
            if (isEnvelope && child.name == "schema")
                continue;
            const QString name = QString::fromStdString(child.name);
            if (value.kind == Kind::Object && m_isData.size() < kFieldsMax && !m_isData.contains(name))
                m_isData.insert(name, isData(name));
            path.append(value.kind == Kind::Array || m_isData.value(name, true) ? u"0"_s : name);
            walk(child, path);
            path.removeLast();
        }
    }

    void scalar(const QStringList& path, std::string_view text, bool isNumber = false) {
        const QString field = fieldOf(path);
        if (text.empty() || (m_fields.size() >= kFieldsMax && !m_fields.contains(field)))
            return;
        auto& evidence = m_fields[field];
        if (evidence.path.isEmpty()) {
            QStringList names = path;
            names.removeAll(u"0"_s);
            evidence.path = path;
            evidence.byName = names.size() > 1 ? personalByName(names.last(), names[names.size() - 2]) : Personal::None;
            evidence.isMasked =
                std::ranges::any_of(m_rules, [&path](const Rule& rule) { return covers(rule.field, path); });
        }
        evidence.present += std::exchange(evidence.lastMessage, m_messages) != m_messages ? 1 : 0;
        if (path[0] == u"value" && !isNumber && text.size() >= kRepeatedBytesMin)
            m_fieldsByText[QByteArrayView(text).toByteArray()].insert(field);
        if (field == u"key")
            m_keyText = text;
        else if (path[0] == u"value" && text == m_keyText && (m_repeatedField.isEmpty() || evidence.isMasked))
            m_repeatedField = field;
        if (evidence.isMasked || evidence.lastFinding == m_messages || (isNumber && text.size() < 14))
            return;
        bool isWhole = false;
        const auto kind = personalInText(QString::fromUtf8(text.substr(0, kExaminedBytesMax)), isWhole);
        if (kind == Personal::None)
            return;
        evidence.lastFinding = m_messages;
        evidence.hasProse = evidence.hasProse || !isWhole;
        ++evidence.byValue[kind];
    }

    [[nodiscard]] std::optional<Suggestion> suggestionFor(const QString& field, const FieldEvidence& evidence) const {
        const auto methodFor = [](Personal kind) {
            return kind == Personal::Secret                           ? Method::Remove
                   : kind == Personal::Iban || kind == Personal::Card ? Method::LastFour
                                                                      : Method::Pseudonym;
        };
        for (auto kind = evidence.byValue.cbegin(); kind != evidence.byValue.cend(); ++kind) {
            // One in ten long numbers passes Luhn's check by chance.
            if (kind.key() == Personal::Card && !evidence.hasProse && *kind * 2 <= evidence.present)
                continue;
            return Suggestion{{m_topic, field, evidence.hasProse ? Method::Hide : methodFor(kind.key())},
                              Text::tr("It holds %1 in %2 of %3 sampled messages.")
                                  .arg(toText(kind.key()), format::count(*kind), format::count(m_messages))};
        }
        if (evidence.byName != Personal::None)
            return Suggestion{{m_topic, field, methodFor(evidence.byName)},
                              Text::tr("Its name suggests %1.").arg(toText(evidence.byName))};
        if (namesHolder(evidence.path))
            return Suggestion{{m_topic, field}, Text::tr("Its name suggests %1.").arg(toText(Personal::Name))};
        for (const auto& [other, count] : evidence.repeats.asKeyValueRange())
            if (count * 2 > evidence.present)
                return Suggestion{{m_topic, field},
                                  Text::tr("It repeats %1 in %2 of %3 sampled messages.")
                                      .arg(other, format::count(count), format::count(m_messages))};
        for (const auto& rule : m_masks.rules)
            if (rule.field == field && rule.method != Method::Show && evidence.path.size() > 1)
                return Suggestion{{m_topic, field, rule.method}, Text::tr("It is masked in %1.").arg(rule.topic)};
        const auto endsWith = [&field](QStringView end) { return field.endsWith(end); };
        if (evidence.path[0] == u"headers" && !m_rules.isEmpty() &&
            (endsWith(u"exception-message") || endsWith(u"errors.exception.message") || endsWith(u"errors.message") ||
             endsWith(u"stacktrace") || endsWith(u"dead-letter-reason") || endsWith(u"dead-letter-cause")))
            return Suggestion{{m_topic, field, Method::Hide},
                              Text::tr("An error text may quote parts of the failed message.")};
        return std::nullopt;
    }

    const Masks& m_masks;
    const QString m_topic;
    const QList<Rule> m_rules;
    QMap<QString, FieldEvidence> m_fields;
    QHash<QString, bool> m_isData;      ///< What isData() said of each name.
    QMap<QString, qint64> m_keyRepeats; ///< By the field of the value that equals the key.
    qsizetype m_messages = 0;
    std::string m_keyText;                               ///< Of the current message.
    QString m_repeatedField;                             ///< The same.
    QHash<QByteArray, std::set<QString>> m_fieldsByText; ///< The same.
};

} // namespace

QList<Suggestion> suggestRules(const QList<client::Record>& sample, const Masks& masks, const QString& topic,
                               const std::shared_ptr<const serdes::Decoder>& key,
                               const std::shared_ptr<const serdes::Decoder>& value, qsizetype& unreadable) {
    const serdes::Decoder plain;
    FieldSurvey survey(masks, topic);
    for (const auto& record : sample)
        unreadable += survey.add(record, key ? *key : plain, value ? *value : plain) ? 0 : 1;
    return survey.suggestions();
}

QList<Suggestion> suggestRules(const QList<client::Record>& sample, const Masks& masks, const QString& topic,
                               const std::shared_ptr<const serdes::Decoder>& key,
                               const std::shared_ptr<const serdes::Decoder>& value) {
    qsizetype unreadable = 0;
    return suggestRules(sample, masks, topic, key, value, unreadable);
}

} // namespace models::masking
