#include "models/masking/masker.h"

#include "models/masking/connect_secrets.h"
#include "models/masking/part_masker.h"
#include "models/masking/text.h"

#include <algorithm>

namespace models::masking {
namespace {

std::string_view bytesView(const QByteArray& bytes) {
    return {bytes.constData(), static_cast<std::size_t>(bytes.size())};
}

/// Readers need these headers to decode the message, so only a rule that names one changes it.
bool namesSchema(std::string_view header) {
    return header == "__key_schema_id" || header == "__value_schema_id" || header == "content-type" ||
           header.starts_with("apicurio.");
}

/// Dead letters say in these headers where they came from, and a number there may equal a masked one by chance.
bool namesOrigin(std::string_view header) {
    if (header.ends_with("topic")) // Others, such as a topic for replies, may be named after a person.
        return header.contains("original") || header.ends_with("errors.topic") || header == "dead-letter-topic";
    return header.ends_with("partition") || header.ends_with("offset") || header.ends_with("timestamp");
}

} // namespace

struct Masker::Private {
    Private(const Masks& masks, const QString& topic, std::shared_ptr<const serdes::Decoder> keyDecoder,
            std::shared_ptr<const serdes::Decoder> valueDecoder)
        : rules(masks.rulesFor(topic))
        , hidesConnectSecrets(masks.hidesConnectSecretsIn(topic))
        , substitutes(masks.key, static_cast<std::size_t>(rules.size()))
        , key(std::move(keyDecoder), substitutes)
        , value(std::move(valueDecoder), substitutes)
        , hits(rules.size(), 0) {}

    std::expected<client::Record, QString> applyRules(const client::Record& record);
    void maskHeaders(const client::Record& original, client::Record& masked, QStringList& repeating);
    std::shared_ptr<const client::MaskNote> noteOfMessage(const QStringList& repeating);

    const QList<Rule> rules;
    const bool hidesConnectSecrets;
    QString problem;
    Substitutes substitutes;
    PartMasker key, value;
    RuleTree headerRules;
    QStringList namedHeaders;
    QList<qint64> hits;
    std::vector<serdes::HeaderView> headers;
    std::vector<char> lastApplied;
    std::shared_ptr<const client::MaskNote> lastNote; ///< Most messages of a topic can share their note.
};

/// `repeating` gets the paths of the headers that had no rule, but repeated a masked value.
void Masker::Private::maskHeaders(const client::Record& original, client::Record& masked, QStringList& repeating) {
    RuleNode* const root = headerRules.root();
    if (root != nullptr && !headers.empty())
        substitutes.metGroup(*root);
    for (qsizetype i = original.headers.size() - 1; i >= 0; --i) {
        const auto& [name, content] = headers[static_cast<std::size_t>(i)];
        const RuleNode* node = headerRules.member(root, name);
        if (namesSchema(name) && !namedHeaders.contains(QString::fromUtf8(original.headers[i].name)))
            continue;
        if (node != nullptr) {
            substitutes.metScalar(*node);
            if (node->method == Method::Remove) {
                masked.headers.removeAt(i);
            } else if (original.headers[i].value) {
                const auto made = serdes::isUtf8(content) && !content.contains('\0')
                                      ? substitutes.text(*node->method, content)
                                      : substitutes.bytes(*node->method, content, true);
                masked.headers[i].value = QByteArrayView(made).toByteArray();
            }
        } else if (const auto cleaned = substitutes.withoutOriginals(content); cleaned && !namesOrigin(name)) {
            repeating.prepend(fieldOf({QStringLiteral("headers"), QString::fromUtf8(original.headers[i].name)}));
            if (serdes::isUtf8(content))
                masked.headers[i].value = QByteArray::fromStdString(*cleaned);
            else // It may hold the whole message in some serialized form.
                masked.headers.removeAt(i);
        }
    }
}

std::shared_ptr<const client::MaskNote> Masker::Private::noteOfMessage(const QStringList& repeating) {
    const auto& applied = substitutes.applied();
    for (qsizetype i = 0; i < hits.size(); ++i)
        hits[i] += applied[static_cast<std::size_t>(i)];
    if (applied != lastApplied) {
        client::MaskNote note;
        for (qsizetype i = 0; i < rules.size(); ++i)
            if (applied[static_cast<std::size_t>(i)] != 0)
                note.fields.append(rules[i].field);
        lastApplied = applied;
        lastNote = note.fields.isEmpty() ? nullptr : std::make_shared<const client::MaskNote>(note);
    }
    if (repeating.isEmpty())
        return lastNote;
    return std::make_shared<const client::MaskNote>(
        client::MaskNote{(lastNote ? lastNote->fields : QStringList()) + repeating});
}

Masker::Masker(const Masks& masks, const QString& topic, std::shared_ptr<const serdes::Decoder> key,
               std::shared_ptr<const serdes::Decoder> value)
    : m_private(std::make_unique<Private>(masks, topic, std::move(key), std::move(value))) {
    auto& d = *m_private;
    QString problem = masks.problem;
    for (int i = 0; i < d.rules.size(); ++i) {
        const auto path = parsePath(d.rules[i].field);
        if (!path) {
            problem = path.error().toString();
            break;
        }
        if (d.rules[i].method == Method::Pseudonym && masks.key.isEmpty() && problem.isEmpty())
            problem = Text::tr("there is no key for pseudonyms");
        using Part = RulePath::Part;
        auto& tree = path->part == Part::Key ? d.key.rules : path->part == Part::Value ? d.value.rules : d.headerRules;
        tree.add(i, path->steps, d.rules[i].method);
        if (path->part == Part::Headers && !path->steps.empty())
            d.namedHeaders.append(QString::fromStdString(path->steps[0].name));
    }
    if (!problem.isEmpty())
        d.problem = Text::tr("The masking rules are not available: %1.").arg(problem);
}

Masker::~Masker() = default;

bool Masker::isActive() const {
    return !m_private->rules.isEmpty() || m_private->hidesConnectSecrets || !m_private->problem.isEmpty();
}

std::expected<client::Record, QString> Masker::mask(const client::Record& record) {
    auto& d = *m_private;
    if (!d.hidesConnectSecrets)
        return d.applyRules(record);
    client::Record withoutSecrets = record;
    const QStringList fields = maskConnectSecrets(withoutSecrets);
    auto masked = d.applyRules(withoutSecrets);
    if (masked && !fields.isEmpty())
        masked->mask = std::make_shared<const client::MaskNote>(
            client::MaskNote{(masked->mask ? masked->mask->fields : QStringList()) + fields});
    return masked;
}

std::expected<client::Record, QString> Masker::Private::applyRules(const client::Record& record) {
    if (!problem.isEmpty())
        return std::unexpected(problem);
    if (rules.isEmpty())
        return record;
    substitutes.beginMessage(!record.headers.isEmpty());
    headers.clear();
    for (const auto& header : record.headers)
        headers.push_back({bytesView(header.name), header.value ? bytesView(*header.value) : std::string_view()});

    client::Record masked = record;
    const auto keyBytes = record.key ? bytesView(*record.key) : std::string_view();
    if (const RuleNode* root = key.rules.root(); record.key && root != nullptr) {
        auto made = key.mask({keyBytes, true, headers});
        if (root->method == Method::Remove) {
            substitutes.metScalar(*root);
            masked.key.reset();
        } else if (made) {
            masked.key = std::move(*made);
        } else {
            return std::unexpected(made.error());
        }
    }
    // A removed value is empty rather than null, because a tombstone would delete its key from a compacted topic.
    if (record.value && value.rules.root() != nullptr) {
        auto made = value.mask({bytesView(*record.value), false, headers, keyBytes});
        if (!made)
            return std::unexpected(made.error());
        masked.value = std::move(*made);
    }
    QStringList repeating;
    maskHeaders(record, masked, repeating);
    if (auto note = noteOfMessage(repeating))
        masked.mask = std::move(note);
    return masked;
}

client::Record Masker::maskOrWithhold(const client::Record& record) {
    auto masked = mask(record);
    if (masked)
        return std::move(*masked);
    client::Record withheld = record;
    withheld.key.reset();
    withheld.value.reset();
    withheld.headers.clear();
    withheld.mask = std::make_shared<const client::MaskNote>(client::MaskNote{.withheld = masked.error()});
    return withheld;
}

QList<qint64> Masker::hits() const {
    return m_private->hits;
}

} // namespace models::masking
