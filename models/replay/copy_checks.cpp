#include "models/replay/copy_checks.h"

#include "models/base/format.h"
#include "models/client/failure_headers.h"
#include "models/masking/connect_secrets.h"
#include "models/masking/inherited_rules.h"
#include "models/masking/repeated_keys.h"
#include "models/masking/topic_sample.h"
#include "models/messages/comparison.h"
#include "models/replay/edit_preview.h"
#include "models/replay/text.h"

#include <QCryptographicHash>
#include <algorithm>

using namespace Qt::StringLiterals;

namespace models::replay {
namespace {

constexpr qsizetype kMaskExamplesMax = 10;
constexpr qsizetype kMaskFailuresShown = 3;
constexpr qint64 kSuggestionBytesMax = 16 << 20;

bool isAtOrBelow(const QString& path, const QString& field) {
    return path.startsWith(field) && (path.size() == field.size() || QStringView(u".[ ").contains(path[field.size()]));
}

/// `rules`, and one for each field of the source's keys that repeats what they mask. The chosen messages may all be
/// tombstones, so the topic's newest messages decide.
Result<QList<masking::Rule>> withRulesForKeys(const Prepared& prepared, const QList<masking::Rule>& rules,
                                              bool areSaved) {
    const Order& order = prepared.order;
    const QString& topic = order.sourceTopic;
    if (!masking::mayHaveKeysToMask(rules))
        return rules;
    const auto& shared = order.sourceMasks.repeatedKeys;
    QStringList fields = shared && areSaved ? shared->known(topic) : QStringList();
    if (fields.isEmpty()) {
        const auto decoders = TRY(sourceDecoders(order));
        const auto sample = TRY(masking::sampleTopic(order.source, topic, masking::kKeySampleSize));
        const auto found =
            masking::findKeyRepeats(sample, {rules, order.sourceMasks.key}, topic, decoders.key, decoders.value);
        const auto isTombstone = [](const client::Record& record) { return record.key && !record.value; };
        const bool mayBeCompacted =
            prepared.source.configs.value(u"cleanup.policy"_s, u"compact"_s).contains(u"compact");
        const bool hasUndecidedKeys =
            !found.isCertain && (std::ranges::any_of(sample, isTombstone) ||
                                 (mayBeCompacted && TRY(masking::mayHoldTombstones(order.source, topic))));
        fields = hasUndecidedKeys ? QStringList{u"key"_s} : found.fields;
    }
    return masking::withKeyRules(rules, fields, u"*"_s);
}

/// The rules that the target lacks for the originals that a replay within the cluster sends to it.
QList<masking::Rule> rulesToInherit(const Order& order, QList<masking::Rule> ofSource, const QStringList& origins) {
    const auto& masks = order.sourceMasks;
    // A dead letter is masked by the topics that its headers name, but only for as long as it has them.
    if (!order.options.keepHeaders || order.edits)
        for (const auto& origin : origins)
            ofSource += masking::inheritedRules(masks.rulesFor(origin), ofSource, order.sourceTopic);
    return masking::inheritedRules(ofSource, order.decided.rules + masks.rulesFor(order.targetTopic),
                                   order.targetTopic);
}

bool staysWithItsRules(const Order& order) {
    return order.targetTopic == order.sourceTopic || (order.edits && order.edits->toOriginal);
}

} // namespace

Result<void> decideMasks(Prepared& prepared) {
    Order& order = prepared.order;
    const auto& source = order.sourceMasks;
    QList<masking::Rule> rules = order.options.masks;
    // The last rule for a field counts, so an order cannot weaken a rule of the source.
    if (const auto own = prepared.withinCluster ? QList<masking::Rule>() : source.rulesFor(order.sourceTopic);
        !own.isEmpty()) {
        if (std::ranges::count(rules, masking::Method::Show, &masking::Rule::method) > 0)
            return fail(ErrorCode::Refused, u"--mask"_s,
                        Text::tr("a copy cannot leave a field visible if its source has masking rules. Add the rule to "
                                 "the source instead"));
        rules += own;
    }
    rules += order.decided.rules;
    const bool passesRulesOn = prepared.withinCluster && !staysWithItsRules(order);
    if (!source.problem.isEmpty() && (!prepared.withinCluster || passesRulesOn || !rules.isEmpty()))
        return fail(ErrorCode::Storage, Text::tr("read the source's masking rules"), source.problem);
    using MaskedLetters = Order::MaskedLetters;
    if (prepared.withinCluster)
        order.maskedLetters = MaskedLetters::Original;
    else
        order.maskedLetters = rules.isEmpty() && !prepared.earlier ? MaskedLetters::Unexpected : MaskedLetters::Masked;
    order.decided.rules.clear();
    for (const auto& rule : std::as_const(rules)) {
        const auto same = std::ranges::find(order.decided.rules, rule.field, &masking::Rule::field);
        if (same != order.decided.rules.end())
            same->method = rule.method;
        else
            order.decided.rules.append({u"*"_s, rule.field, rule.method});
    }
    if (std::ranges::count(order.decided.rules, masking::Method::Pseudonym, &masking::Rule::method) == 0)
        return {};
    const QString digest =
        QString::fromLatin1(QCryptographicHash::hash(source.key, QCryptographicHash::Sha256).toHex().left(16));
    if (prepared.earlier && !order.decided.keyDigest.isEmpty() && order.decided.keyDigest != digest)
        return fail(ErrorCode::Refused, Text::tr("replay %1").arg(order.id),
                    Text::tr("the source has other pseudonyms than when it began. Forget it in Running tasks, and "
                             "copy again"));
    order.decided.keyDigest = digest;
    return {};
}

bool masksKeys(const Order& order) {
    return std::ranges::any_of(order.decided.rules, [](const masking::Rule& rule) {
        return isAtOrBelow(rule.field, u"key"_s) && rule.method != masking::Method::Show;
    });
}

Result<std::unique_ptr<MaskTrial>> MaskTrial::open(const Prepared& prepared) {
    auto trial = std::make_unique<MaskTrial>();
    Order masked = prepared.order;
    if (!masked.planned && !prepared.earlier)
        masked.decided.rules = TRY(withRulesForKeys(prepared, masked.decided.rules, !prepared.withinCluster));
    trial->m_masks = appliedMasks(masked);
    trial->m_suggests = !prepared.withinCluster && !prepared.earlier;
    if (const auto make = TRY(maskersFor(prepared.order, trial->m_masks)))
        trial->m_masker = make();
    if (const Order& order = prepared.order; prepared.withinCluster && !staysWithItsRules(order))
        trial->m_passedOn = TRY(withRulesForKeys(prepared, order.sourceMasks.rulesFor(order.sourceTopic), true));
    if (trial->m_masker || trial->m_suggests)
        trial->m_decoders = TRY(sourceDecoders(prepared.order));
    return trial;
}

std::optional<client::Record> MaskTrial::mask(const client::Record& record) {
    ++m_facts.sampled;
    m_hasConnectSettings = m_hasConnectSettings || masking::isOfConnectConfig(record);
    if (client::Record probe = record; !m_hasConnectSecrets)
        m_hasConnectSecrets = !masking::maskConnectSecrets(probe).isEmpty();
    noteOrigins(record);
    const bool isMaskedLetter = m_masker && !m_masker->isActive() && m_masker->appliesTo(record);
    m_hasMaskedLetters = m_hasMaskedLetters || isMaskedLetter;
    if (m_suggests && !isMaskedLetter && m_originalBytes < kSuggestionBytesMax) {
        m_originals.append(record);
        m_originalBytes += record.sizeBytes();
    }
    if (!m_masker)
        return record;
    auto masked = m_masker->mask(record);
    if (!masked) {
        if (m_failures.size() < kMaskFailuresShown)
            m_failures << Text::tr("The message at partition %1, offset %2 cannot be masked. %3")
                              .arg(QString::number(record.partition), QString::number(record.offset), masked.error());
        return std::nullopt;
    }
    if (masked->mask && m_facts.examples.size() < kMaskExamplesMax)
        addExample(record, *masked);
    return std::move(*masked);
}

void MaskTrial::noteOrigins(const client::Record& record) {
    for (const auto& header : record.headers)
        if (header.value && client::namesFailedTopic(header.name.toStdString()))
            if (const QString topic = QString::fromUtf8(*header.value); !m_origins.contains(topic))
                m_origins.append(topic);
}

void MaskTrial::addExample(const client::Record& original, const client::Record& masked) {
    MaskExample example{original.partition, original.offset, {}};
    const auto comparison = messages::compare(original, masked, m_decoders, m_decoders);
    for (const auto& rule : std::as_const(m_masks.rules))
        for (const auto& line : comparison.lines)
            if (!line.group && line.state != messages::ComparedLine::State::Same &&
                isAtOrBelow(generalPath(line.path), generalPath(rule.field))) {
                example.fields.insert(rule.field, {line.left, line.right});
                break;
            }
    m_facts.examples.append(example);
}

QList<Finding> MaskTrial::finish(Prepared& prepared, bool isCertain) {
    using Level = Finding::Level;
    const Order& order = prepared.order;
    QList<Finding> findings;
    for (const auto& failure : std::as_const(m_failures))
        findings.append({isCertain ? Level::Blocker : Level::Warning, failure});
    if (m_hasMaskedLetters) {
        prepared.order.maskedLetters = Order::MaskedLetters::Masked;
        findings.append({Level::Warning, Text::tr("%1 holds dead letters of masked topics. The copy masks them by the "
                                                  "rules of those topics.")
                                             .arg(order.sourceTopic)});
    }
    if (m_masker) {
        const auto rules = m_masks.rulesFor(order.sourceTopic);
        const auto hits = m_masker->hits();
        const auto given = order.options.masks + order.sourceMasks.rulesFor(order.sourceTopic);
        for (qsizetype i = 0; i < rules.size(); ++i)
            if (rules[i].method != masking::Method::Show &&
                std::ranges::count(given, rules[i].field, &masking::Rule::field) > 0)
                m_facts.hits.insert(rules[i].field, hits.value(i));
        QStringList keyFields = m_masker->repeatingKeyFields();
        for (const auto& rule : rules)
            if (isAtOrBelow(rule.field, u"key"_s))
                keyFields.append(rule.field);
        prepared.order.decided.rules = masking::withKeyRules(order.decided.rules, keyFields, u"*"_s);
    }
    if (m_suggests)
        m_facts.suggestions =
            masking::suggestRules(m_originals, m_masks, order.sourceTopic, m_decoders.key, m_decoders.value);
    for (const auto& rule : order.decided.rules) {
        if (!isAtOrBelow(rule.field, u"key"_s) || rule.method == masking::Method::Pseudonym ||
            rule.method == masking::Method::Show)
            continue;
        const QString text = Text::tr("Masking %1 this way can make different keys equal. A compacted topic then keeps "
                                      "only one of them. A pseudonym avoids that.")
                                 .arg(rule.field);
        const bool isCompacted = prepared.target.configs.value(u"cleanup.policy"_s).contains(u"compact");
        findings.append(isCompacted ? Finding::harm(HarmKind::Overwriting, text) : Finding{Level::Warning, text});
    }
    if (masksKeys(order) && order.placement == Placement::Keep)
        findings.append({Level::Warning, Text::tr("The keys are masked but keep their partitions, so they will not be "
                                                  "where a producer would put them.")});
    if (m_passedOn)
        m_facts.inherited = rulesToInherit(order, *m_passedOn, m_origins);
    if (!m_facts.inherited.isEmpty())
        findings.append({Level::Note, Text::tr("%1 inherits the masking rules %2.")
                                          .arg(order.targetTopic, masking::rulesText(m_facts.inherited))});
    // The sample may have missed the one connector that has a password.
    const bool hasSecrets = m_hasConnectSecrets || (m_hasConnectSettings && m_facts.sampled < prepared.offsetsLeft());
    const bool staysHidden = prepared.withinCluster && masking::mayHoldConnectSecrets(order.targetTopic);
    m_facts.revealsSecrets = hasSecrets && masking::mayHoldConnectSecrets(order.sourceTopic) && !staysHidden;
    if (m_facts.revealsSecrets && !order.showsOriginals)
        findings.append(Finding::harm(HarmKind::Leak,
                                      Text::tr("%1 contains secrets of Kafka Connect. The copy works only with their "
                                               "originals (--show-originals), which it stores in clear.")
                                          .arg(order.sourceTopic)));
    prepared.masking = m_facts;
    return findings;
}

void decidePartitioner(Prepared& prepared, const sending::KeySample& sourceKeys, const sending::KeySample& targetKeys) {
    Order& order = prepared.order;
    prepared.partitioner = sending::choosePartitioner(order.options.partitioner, order.target, targetKeys, sourceKeys);
    if (prepared.earlier || order.planned)
        return;
    if (prepared.partitioner.isGiven) {
        order.decided.partitioner = order.options.partitioner;
    } else if (order.placement == Placement::ByKey) {
        order.decided.partitioner = prepared.partitioner.detection.partitioner;
        const auto ofSource = detectPartitioner(sourceKeys);
        const bool isCopy = prepared.newTopic || order.options.schemaIds == SchemaIds::Copy;
        const bool isUncertain = !ofSource.partitioner && !explainsAll(ofSource, client::Partitioner::Murmur2);
        order.decided.keepsPartitions = isCopy && isUncertain && !detectPartitioner(targetKeys).partitioner &&
                                        !masksKeys(order) && prepared.source.partitions == prepared.target.partitions;
    }
}

client::ClientConfig producerConfig(const Order& order) {
    return order.decided.partitioner ? client::withPartitioner(order.target, *order.decided.partitioner) : order.target;
}

} // namespace models::replay
