#include "models/sending/admission.h"

#include "models/changes/masked_messages.h"
#include "models/masking/substitute_finder.h"
#include "models/sending/checks.h"
#include "models/sending/compression.h"
#include "models/sending/newer_values.h"
#include "models/sending/text.h"
#include "models/sending/tombstones.h"

#include <QDateTime>
#include <algorithm>

namespace models::sending {
namespace {

/// Compresses the messages that do not fit otherwise, until it finds one that still does not.
Result<QList<Finding>> checkCompressedSizes(const Transfer& transfer) {
    QList<Finding> findings;
    if (!transfer.visit || !needsCompressionToFit(transfer))
        return findings;
    const qint64 limit = transfer.target.messageBytesMax().value_or(INT64_MAX);
    TRY(transfer.visit([&](const client::Record& record, int) {
        if (findings.isEmpty() && batchBytesOf(record) > limit)
            if (const qint64 bytes = limitedBytesOf(record, transfer); bytes > limit)
                findings.append(oversizedMessage(transfer, bytes));
    }));
    return findings;
}

/// Advises compression if it makes all messages fit that are too large without it.
Result<QList<Finding>> adviseCompression(const Transfer& transfer) {
    const qint64 limit = transfer.target.messageBytesMax().value_or(INT64_MAX);
    if (!transfer.visit || transfer.messages.largestBatchBytes <= limit || isLimitedAfterCompression(transfer))
        return QList<Finding>();
    std::optional<bool> helps;
    TRY(transfer.visit([&](const client::Record& record, int) {
        if (helps.value_or(true) && batchBytesOf(record) > limit)
            helps = wouldFitCompressed(record, transfer);
    }));
    if (!helps.value_or(false))
        return QList<Finding>();
    return QList<Finding>{{Finding::Level::Blocker, Text::tr("It would fit with compression (-z zstd).")}};
}

} // namespace

bool Admission::mayHideSubstitutes(const Transfer& transfer, const operations::ClusterInfo& cluster) {
    return cluster.isProtected && !transfer.areMasked && !transfer.source.isWithinCluster;
}

QStringList Admission::substitutesIn(const client::Record& record, const Transfer& transfer,
                                     masking::SubstituteFinder& finder) {
    QStringList fields = finder.find(record);
    if (transfer.origin == Transfer::Origin::Lines || transfer.origin == Transfer::Origin::File)
        for (const auto& field : finder.removedFields())
            fields.append(Text::tr("%1 (missing, because its rule removes it)").arg(field));
    return fields;
}

bool Admission::isAtRiskOfMaskedKeys(const Transfer& transfer) {
    // Samsa reads the keys of a copy itself, and its plan says whether it masks them.
    return transfer.source.topic.isEmpty() && !transfer.target.isNew && Tombstones::appliesTo(transfer);
}

Finding Admission::maskedKeysFinding(const Transfer& transfer) {
    const QString risk =
        Text::tr(
            "The keys may be pseudonyms, and a pseudonym can match another person's real key. They could delete or "
            "overwrite the wrong values in %1. For the real keys, read the originals "
            "(--show-originals).")
            .arg(transfer.target.topic);
    const bool areTypedValues = transfer.origin == Transfer::Origin::Form && transfer.messages.tombstones == 0;
    return areTypedValues ? Finding{Finding::Level::Warning, risk} : Finding::harm(HarmKind::Masked, risk);
}

QString Admission::doubtText(const operations::ClusterInfo& cluster) {
    return Text::tr("Some values may be masked substitutes, and %1 is protected. If they come from Samsa's masked "
                    "output, they would be stored in place of the real values. To repair messages and keep their real "
                    "values, use samsa replay --set.")
        .arg(cluster.name);
}

bool Admission::isBlocked() const {
    return std::ranges::count(m_findings, Finding::Level::Blocker, &Finding::level) > 0;
}

Result<void> Admission::inspect(const operations::Context& context) {
    const Transfer& transfer = m_transfer;
    Inspection& found = m_inspection;
    std::unique_ptr<masking::SubstituteFinder> finder;
    const bool mayHide = mayHideSubstitutes(transfer, context.cluster());
    if (transfer.visit && (mayHide || isAtRiskOfMaskedKeys(transfer)))
        finder = TRY(masking::SubstituteFinder::open(context, transfer.target.topic));
    const bool searches = finder && mayHide && finder->isActive();
    const bool checksKeys = finder && isAtRiskOfMaskedKeys(transfer) && finder->hasRules();
    const bool hasTombstones = transfer.messages.tombstones > 0 && Tombstones::appliesTo(transfer);
    const bool looksUp = hasTombstones && transfer.visitsAll;
    Tombstones tombstones(transfer);
    const bool comparesValues = NewerValues::appliesTo(transfer);
    NewerValues newerValues(transfer);
    if (searches || checksKeys || looksUp || (comparesValues && transfer.visit))
        TRY(transfer.visit([&](const client::Record& record, int partition) {
            if (searches && found.substitutes.isEmpty())
                found.substitutes = substitutesIn(record, transfer, *finder);
            if (checksKeys && !found.mayHaveMaskedKeys)
                found.mayHaveMaskedKeys = finder->mayHaveMaskedKey(record);
            if (looksUp)
                tombstones.note(record, partition);
            if (comparesValues)
                newerValues.note(record);
        }));
    if (comparesValues)
        found.findings += newerValues.findings();

    found.excludesSubstitutes = finder && mayHide && transfer.visitsAll;
    const bool isInDoubt = searches && found.substitutes.isEmpty() && !found.mayHaveMaskedKeys && finder->isInDoubt();
    if (isInDoubt && transfer.origin != Transfer::Origin::Form)
        found.findings.append({Finding::Level::Warning, doubtText(context.cluster())});
    if (looksUp && tombstones.lookUpNoted()) {
        found.index = tombstones.index();
        found.hasFoundKeys = tombstones.hasFoundKeys();
        found.findings += tombstones.findings();
        found.lines = tombstones.lines();
    } else if (hasTombstones && transfer.byKey && transfer.target.newest.error &&
               Tombstones::guessesPartitions(transfer)) {
        found.findings.append(misplacedTombstones(transfer.target.topic));
    } else if (hasTombstones && !transfer.target.isNew) {
        found.findings.append({Finding::Level::Warning,
                               Text::tr("Tombstones delete their keys in %1, which cannot be undone. Samsa looks for "
                                        "those keys while it sends, and then says what it has found.")
                                   .arg(transfer.target.topic)});
    }
    return {};
}

Result<void> Admission::admitMasks(operations::Context& context, operations::Plan& plan) {
    const Transfer& transfer = m_transfer;
    const QStringList& fields = m_inspection.substitutes;
    if (m_inspection.mayHaveMaskedKeys)
        m_findings.prepend(maskedKeysFinding(transfer));
    const changes::ArrivingMessages arriving{.topics = {transfer.target.topic},
                                             .areMasked = transfer.areMasked || !fields.isEmpty(),
                                             .sourceTopicId = transfer.source.topicId,
                                             .isWithinCluster = transfer.source.isWithinCluster,
                                             .mayBeRepair = transfer.source.topic.isEmpty(),
                                             .fields = fields};
    m_hasMaskedHarm = TRY(changes::admitMessages(context, plan, arriving));
    return {};
}

void Admission::checkConsumers() {
    const Transfer& transfer = m_transfer;
    const auto& messages = transfer.messages;
    if (messages.tombstones > 0 && !transfer.target.mayBeCompacted()) {
        // Null values in a copy were most likely null values in a topic of the same kind.
        const auto level = transfer.isCopy() ? Finding::Level::Detail : Finding::Level::Warning;
        m_findings.append({level, notCompactedText(transfer.target.topic)});
    }
    if (messages.count == 0)
        return;
    m_findings += checkSchemas(transfer);
    const auto& index = m_inspection.index;
    const bool areAllLookedUp =
        !transfer.isSample && messages.tombstones == messages.count && index && index->gap().isEmpty();
    if (!areAllLookedUp)
        m_findings += checkPartitioner(transfer);
}

Result<AdmissionPointer> admit(operations::Context& context, Transfer transfer, operations::Plan& plan,
                               const AdmissionPointer& earlier) {
    std::shared_ptr<Admission> admission(new Admission(std::move(transfer)));
    admission->m_findings = checkLimits(admission->m_transfer, QDateTime::currentMSecsSinceEpoch());
    admission->m_findings += TRY(checkCompressedSizes(admission->m_transfer));
    admission->m_findings += TRY(adviseCompression(admission->m_transfer));
    if (earlier)
        admission->m_inspection = earlier->m_inspection;
    else if (!admission->isBlocked())
        TRY(admission->inspect(context));
    admission->m_transfer.visit = {}; // It may refer to the caller's variables.
    if (!admission->m_transfer.checksOnlyLimits && !admission->isBlocked())
        admission->checkConsumers();
    admission->m_findings += admission->m_inspection.findings;
    TRY(admission->admitMasks(context, plan));
    return admission;
}

Result<void> addFindings(const QList<Finding>& findings, const QString& what, operations::Plan& plan) {
    QStringList blockers;
    for (const auto& finding : findings) {
        switch (finding.level) {
        case Finding::Level::Detail:
            plan.details.append(finding.text);
            break;
        case Finding::Level::Note:
            plan.consequences.append(finding.text);
            break;
        case Finding::Level::Warning:
            plan.warnings.append(finding.text);
            break;
        case Finding::Level::Harm:
            if (const operations::Harm harm{finding.kind.value(), finding.text}; !plan.harms.contains(harm))
                plan.harms.append(harm);
            break;
        case Finding::Level::Blocker:
            blockers.append(finding.text);
            break;
        }
    }
    if (blockers.isEmpty())
        return {};
    return fail(std::ranges::find(findings, Finding::Level::Blocker, &Finding::level)->code, what,
                blockers.join(u'\n'));
}

} // namespace models::sending
