#include "models/masking/masker.h"

#include "models/client/failure_headers.h"
#include "models/masking/connect_secrets.h"
#include "models/masking/key_masker.h"
#include "models/masking/letter_maskers.h"
#include "models/masking/repeats.h"
#include "models/masking/text.h"
#include "models/serdes/framing.h"

#include <QHash>
#include <algorithm>
#include <ranges>

namespace models::masking {
namespace {

std::string_view bytesView(const QByteArray& bytes) {
    return {bytes.constData(), static_cast<std::size_t>(bytes.size())};
}

/// Dead letters say in these headers where they came from, and a number there may equal a masked one by chance.
bool namesOrigin(std::string_view header) {
    if (header.ends_with("topic")) // Others, such as a topic for replies, may be named after a person.
        return header.contains("original") || header.ends_with("errors.topic") || client::namesFailedTopic(header);
    return header.ends_with("partition") || header.ends_with("offset") || header.ends_with("timestamp");
}

/// Whether a header of a dead letter may quote the failed message. The exception's class does not.
bool mayQuoteMessage(const client::Header& header, const client::DeadLetter& failure) {
    const QByteArray& name = header.name;
    if (!client::isFailureHeader(name) || name.startsWith(client::kSkippedPrefix) || name == "x-failure-reason")
        return false;
    constexpr const char* kEndings[] = {"message", "stacktrace", "-reason", "-cause", "-data"};
    return std::ranges::any_of(kEndings, [&name](const char* ending) { return name.endsWith(ending); }) ||
           name.startsWith("springDeserializerException") ||
           (failure.source == client::DeadLetter::Source::Own && header.value == failure.message.toUtf8());
}

} // namespace

struct Masker::Private {
    Private(const Masks& masks, const QString& topic, std::shared_ptr<const serdes::Decoder> keyDecoder,
            std::shared_ptr<const serdes::Decoder> valueDecoder)
        : letters(masks, topic, keyDecoder, valueDecoder)
        , rules(masks.rulesFor(topic))
        , hidesConnectSecrets(masks.hidesConnectSecretsIn(topic))
        , substitutes(masks.key, static_cast<std::size_t>(rules.size()))
        , key(keyDecoder, substitutes)
        , value(valueDecoder, substitutes)
        , allKeys(masks, topic, rules, keyDecoder, substitutes,
                  [masks, topic, keyDecoder, valueDecoder](const QList<client::Record>& sample) {
                      return findKeyRepeats(sample, masks, topic, keyDecoder, valueDecoder);
                  })
        , repeatsInKey(std::move(keyDecoder), substitutes, masks.key.isEmpty() ? Method::Hide : Method::Pseudonym)
        , repeatsInValue(std::move(valueDecoder), substitutes, std::nullopt)
        , hits(rules.size(), 0) {}

    std::expected<client::Record, QString> applyRules(const client::Record& record);
    std::expected<void, QString> maskRepeatsInKey(client::Record& masked, QStringList& repeating);
    void viewHeaders(const client::Record& record);
    [[nodiscard]] bool mayLackMaskedValue() const;
    void hideErrorTexts(client::Record& masked, QStringList& repeating);
    void maskHeaders(const client::Record& original, client::Record& masked, QStringList& repeating);
    std::shared_ptr<const client::MaskNote> noteOfMessage(const QStringList& repeating);
    void noteMaskedFields(const QStringList& fields);

    LetterMaskers letters;
    const QList<Rule> rules;
    const bool hidesConnectSecrets;
    QString problem;
    Substitutes substitutes;
    PartMasker key, value;
    KeyMasker allKeys;
    RepeatMasker repeatsInKey, repeatsInValue; ///< Keys get pseudonyms, so that they stay distinct.
    RuleTree headerRules, shownHeaders;
    QStringList namedHeaders;
    std::vector<std::size_t> valueRules; ///< The numbers of the rules that mask something in the value.
    QList<qint64> hits;
    std::vector<serdes::HeaderView> headers;
    std::vector<char> lastApplied;
    QString unopenedFile; ///< The first message opens Masks::substitutesFile, because many maskers never get one.
    QHash<QString, std::string> plainPaths;
    std::shared_ptr<const client::MaskNote> lastNote; ///< Most messages of a topic can share their note.
};

/// A dead letter may have lost fields of its original, also within a group that is masked as a whole.
bool Masker::Private::mayLackMaskedValue() const {
    const auto isMissing = [this](std::size_t rule) { return substitutes.applied()[rule] == 0; };
    return !valueRules.empty() &&
           (!substitutes.hasOriginals() || substitutes.hasMaskedGroup() || std::ranges::any_of(valueRules, isMissing));
}

/// Hides the texts that have no rule of their own, for a dead letter that does not tell what to look for in them.
void Masker::Private::hideErrorTexts(client::Record& masked, QStringList& repeating) {
    const auto failure = client::deadLetterOf(masked.headers);
    if (!failure)
        return;
    for (auto& header : masked.headers) {
        if (!header.value || !mayQuoteMessage(header, *failure) ||
            headerRules.member(headerRules.root(), bytesView(header.name)) != nullptr)
            continue;
        header.value = QByteArrayView(kHiddenText).toByteArray();
        repeating.append(fieldOf({QStringLiteral("headers"), QString::fromUtf8(header.name)}));
    }
}

/// `repeating` gets the paths of the headers that had no rule, but repeated a masked value.
void Masker::Private::maskHeaders(const client::Record& original, client::Record& masked, QStringList& repeating) {
    RuleNode* const root = headerRules.root();
    if (root != nullptr && !headers.empty())
        substitutes.metGroup(*root);
    std::vector<qsizetype> unruled; // Their places among the masked headers.
    masked.headers.clear();
    for (client::Header header : original.headers) {
        const auto content = header.value ? bytesView(*header.value) : std::string_view();
        const bool isFraming = serdes::namesSchema(header.name, header.value.value_or(QByteArray())) &&
                               !namedHeaders.contains(QString::fromUtf8(header.name));
        if (const RuleNode* node = isFraming ? nullptr : headerRules.member(root, bytesView(header.name))) {
            substitutes.metScalar(*node);
            if (header.value) {
                const auto made = serdes::isUtf8(content) && !content.contains('\0')
                                      ? substitutes.text(*node->method, content)
                                      : substitutes.bytes(*node->method, content, true);
                header.value = QByteArrayView(made).toByteArray();
            }
            if (node->method == Method::Remove)
                continue;
        } else if (header.value && !isFraming && !namesOrigin(bytesView(header.name)) &&
                   shownHeaders.member(shownHeaders.root(), bytesView(header.name)) == nullptr) {
            unruled.push_back(masked.headers.size());
        }
        masked.headers.append(std::move(header));
    }
    for (const qsizetype i : unruled | std::views::reverse) {
        auto& [name, content] = masked.headers[i];
        const bool inName = substitutes.methodOfRepeat(bytesView(name), Substitutes::Place::Name).has_value();
        if (!inName && !substitutes.methodOfRepeat(bytesView(*content), Substitutes::Place::Text))
            continue;
        repeating.prepend(inName ? QStringLiteral("headers[*]")
                                 : fieldOf({QStringLiteral("headers"), QString::fromUtf8(name)}));
        const auto cleaned = substitutes.withoutOriginals(bytesView(*content));
        if (!inName && cleaned && serdes::isUtf8(*cleaned) && serdes::isUtf8(bytesView(*content)) &&
            !substitutes.methodOfRepeat(*cleaned, Substitutes::Place::Text))
            content = QByteArray::fromStdString(*cleaned);
        else // It may hold the whole message in some serialized or encoded form.
            masked.headers.removeAt(i);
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
    QStringList fields = (lastNote ? lastNote->fields : QStringList()) + repeating;
    fields.removeDuplicates();
    return std::make_shared<const client::MaskNote>(client::MaskNote{fields});
}

void Masker::Private::noteMaskedFields(const QStringList& fields) {
    constexpr qsizetype kPathsMax = 1000; // Fields that repeat a masked value may have any name.
    for (const auto& field : fields) {
        auto path = plainPaths.constFind(field);
        if (path == plainPaths.constEnd()) {
            if (plainPaths.size() == kPathsMax)
                plainPaths.clear();
            path = plainPaths.insert(field, plainPathOf(field));
        }
        substitutes.handedOut->add(HandedOut::Kind::Field, *path);
    }
}

Masker::Masker(const Masks& masks, const QString& topic, std::shared_ptr<const serdes::Decoder> key,
               std::shared_ptr<const serdes::Decoder> value)
    : m_private(std::make_unique<Private>(masks, topic, std::move(key), std::move(value))) {
    auto& d = *m_private;
    d.unopenedFile = masks.substitutesFile;
    QString problem = masks.problem;
    for (int i = 0; i < d.rules.size(); ++i) {
        const auto path = serdes::parseFieldName(d.rules[i].field);
        if (!path) {
            problem = path.error().toString();
            break;
        }
        if (d.rules[i].method == Method::Pseudonym && masks.key.isEmpty() && problem.isEmpty())
            problem = Text::tr("there is no key for pseudonyms");
        using Part = FieldName::Part;
        auto& tree = path->part == Part::Key ? d.key.rules : path->part == Part::Value ? d.value.rules : d.headerRules;
        tree.add(i, path->steps, d.rules[i].method);
        auto& shown = path->part == Part::Key     ? d.repeatsInKey.shown
                      : path->part == Part::Value ? d.repeatsInValue.shown
                                                  : d.shownHeaders;
        if (d.rules[i].method == Method::Show)
            shown.add(i, path->steps, Method::Hide);
        else if (path->part == Part::Value)
            d.valueRules.push_back(static_cast<std::size_t>(i));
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

bool Masker::appliesTo(std::span<const serdes::HeaderView> headers) {
    return isActive() || m_private->letters.maskerFor(headers) != nullptr;
}

bool Masker::appliesTo(const client::Record& record) {
    m_private->viewHeaders(record);
    return appliesTo(m_private->headers);
}

void Masker::Private::viewHeaders(const client::Record& record) {
    headers.clear();
    for (const auto& header : record.headers)
        headers.push_back({bytesView(header.name), header.value ? bytesView(*header.value) : std::string_view()});
}

std::expected<client::Record, QString> Masker::mask(const client::Record& record) {
    auto& d = *m_private;
    d.viewHeaders(record);
    if (Masker* ofLetter = d.letters.maskerFor(d.headers)) {
        auto masked = ofLetter->mask(record);
        for (qsizetype i = 0; masked && masked->mask && i < d.rules.size(); ++i)
            d.hits[i] += masked->mask->fields.contains(d.rules[i].field) ? 1 : 0;
        return masked;
    }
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
    if (!unopenedFile.isEmpty())
        substitutes.handedOut = HandedOut::open(std::exchange(unopenedFile, {}), true);
    substitutes.beginMessage();
    viewHeaders(record);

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
    const bool hidesErrorTexts = !record.headers.isEmpty() && mayLackMaskedValue();
    maskHeaders(record, masked, repeating);
    if (hidesErrorTexts)
        hideErrorTexts(masked, repeating);
    if (masked.value)
        if (auto done =
                repeatsInValue.mask({bytesView(*masked.value), false, headers, keyBytes}, *masked.value, repeating);
            !done)
            return std::unexpected(done.error());
    if (masked.key)
        if (auto done = maskRepeatsInKey(masked, repeating); !done)
            return std::unexpected(done.error());
    if (auto note = noteOfMessage(repeating))
        masked.mask = std::move(note);
    if (masked.mask && substitutes.handedOut)
        noteMaskedFields(masked.mask->fields);
    return masked;
}

std::expected<void, QString> Masker::Private::maskRepeatsInKey(client::Record& masked, QStringList& repeating) {
    using Evidence = KeyMasker::Evidence;
    const auto evidence = !masked.value                ? Evidence::Tombstone
                          : substitutes.hasOriginals() ? Evidence::MaskedField
                                                       : Evidence::OtherFields;
    if (auto done = allKeys.mask({bytesView(*masked.key), true, headers}, evidence, *masked.key, repeating); !done)
        return done;
    QStringList found;
    if (auto done = repeatsInKey.mask({bytesView(*masked.key), true, headers}, *masked.key, found); !done)
        return done;
    allKeys.learn(found);
    repeating += found;
    return {};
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

QStringList Masker::repeatingKeyFields() const {
    return m_private->allKeys.fields();
}

QList<qint64> Masker::hits() const {
    return m_private->hits;
}

} // namespace models::masking
