#include "models/compare/verdict.h"

#include "models/compare/difference_table.h"
#include "models/compare/text.h"

#include <QJsonObject>
#include <algorithm>

namespace models::compare {
namespace {

using namespace Qt::StringLiterals;

int forPlural(qint64 count) {
    return static_cast<int>(std::min<qint64>(count, INT_MAX));
}

qint64 differenceCount(const Pairing& pairing) {
    return std::ranges::fold_left(pairing.counts, qint64{0}, std::plus());
}

/// "3 changed, 1 missing, 35 the same"
QString countsText(const Pairing& pairing) {
    const QStringList words{Text::tr("%1 changed"), Text::tr("%1 missing"), Text::tr("%1 added"),
                            Text::tr("%1 reordered")};
    QStringList parts;
    for (qsizetype kind = 0; kind < words.size(); ++kind)
        if (const qint64 count = pairing.counts.at(static_cast<std::size_t>(kind)); count > 0)
            parts.append(words[kind].arg(format::count(count)));
    parts.append(Text::tr("%1 the same").arg(format::count(pairing.same)));
    return parts.join(u", ");
}

QString headlineOf(const TopicComparison& comparison, bool isComplete) {
    const QString &here = comparison.here.title, &other = comparison.other.title;
    const Pairing& pairing = comparison.pairing;
    if (!isComplete)
        return Text::tr("The comparison of %1 with %2 is incomplete: %3.").arg(here, other, countsText(pairing));
    if (differenceCount(pairing) > 0)
        return Text::tr("%1 differs from %2: %3.").arg(here, other, countsText(pairing));
    if (pairing.same == 0)
        return Text::tr("%1 and %2 have no messages to compare.").arg(here, other);
    const QString amount = comparison.onlyLatest ? Text::tr("%Ln latest value(s)", nullptr, forPlural(pairing.same))
                                                 : Text::tr("%Ln message(s)", nullptr, forPlural(pairing.same));
    return comparison.readHere.masked + comparison.readOther.masked > 0
               ? Text::tr("%1 is the same as %2 after masking: %3.").arg(here, other, amount)
               : Text::tr("%1 is the same as %2: %3.").arg(here, other, amount);
}

QStringList maskNotes(const TopicComparison& comparison) {
    QStringList notes;
    for (const auto* read : {&comparison.readHere, &comparison.readOther})
        if (read->masked > 0)
            notes.append(Text::tr("%Ln message(s) of %1 were compared with substitutes for %2.", nullptr,
                                  forPlural(read->masked))
                             .arg(read->coverage.topic, read->maskedFields.join(u", ")));
    const bool hasRules = !comparison.here.masks.rules.isEmpty() || !comparison.other.masks.rules.isEmpty();
    if (comparison.isAcrossClusters && hasRules && differenceCount(comparison.pairing) > 0)
        notes.append(Text::tr("If one topic was written from a masked copy, its substitutes may show as differences."));
    return notes;
}

QStringList choiceNotes(const TopicComparison& comparison) {
    const Fingerprints &here = comparison.readHere, &other = comparison.readOther;
    const Pairing& pairing = comparison.pairing;
    QStringList notes;
    if (other.skipped > 0)
        notes.append(
            Text::tr("%Ln message(s) of %1 have other keys, and were not compared.", nullptr, forPlural(other.skipped))
                .arg(comparison.other.title));
    if (here.messages.empty() && comparison.here.options.times.isLimited())
        notes.append(Text::tr("%1 has no message in this period. To set a period for the other topic alone, use "
                              "--other-from and --other-until.")
                         .arg(comparison.here.title));
    const auto lacksKey = [](const Difference& each) {
        return (each.here ? each.here : each.other)->key == Fingerprint::kNoKey;
    };
    if (std::ranges::any_of(pairing.listed, [&](const auto& listed) { return std::ranges::any_of(listed, lacksKey); }))
        notes.append(Text::tr("A changed message without a key counts as missing and added. --key pairs messages by a "
                              "field."));
    const auto& ignored = comparison.here.fields.ignored;
    for (std::size_t i = 0; i < ignored.size() && differenceCount(pairing) > 0; ++i)
        if (!here.ignoredFields.contains(i) && !other.ignoredFields.contains(i))
            notes.append(Text::tr("No message has the ignored field %1.").arg(serdes::toText(ignored[i])));
    for (std::size_t kind = 0; kind < kDifferenceKinds; ++kind)
        if (const qint64 listed = std::ssize(pairing.listed.at(kind)); listed < pairing.counts.at(kind))
            return notes << Text::tr("Only the oldest %1 of each kind are listed. --limit lists more.").arg(listed);
    return notes;
}

} // namespace

operations::Answer answerOf(const TopicComparison& comparison, const PlainTable& differences) {
    const Pairing& pairing = comparison.pairing;
    const qint64 differing = differenceCount(pairing);
    // With nothing found, the caveats say how far back each topic goes, which can explain missing and added messages.
    const bool isOneSided = pairing.countOf(DifferenceKind::Missing) + pairing.countOf(DifferenceKind::Added) > 0;
    search::Caveats caveats = search::caveatsOf({comparison.readHere.coverage, comparison.readOther.coverage},
                                                isOneSided ? 0 : pairing.same + differing);
    if (comparison.readHere.isTimedOut || comparison.readOther.isTimedOut)
        caveats.gaps.prepend(Text::tr("reading was stopped at the time limit (--seconds)"));
    const bool isSame = caveats.isComplete() && differing == 0 && pairing.same > 0;

    QJsonObject counts{{u"same"_s, pairing.same}};
    for (std::size_t kind = 0; kind < kDifferenceKinds; ++kind)
        counts.insert(toId(static_cast<DifferenceKind>(kind)), pairing.counts.at(kind));
    const PlainCell headline{.text = headlineOf(comparison, caveats.isComplete()), .json = counts};
    operations::Section summary{
        .id = u"summary"_s, .title = {}, .table = {{{u"counts"_s, {}}}, {{{}, {headline}}}}, .isRecord = true};
    operations::Section listed{.id = u"differences"_s, .title = {}, .table = differences};
    if (!caveats.isComplete())
        summary.certainty = listed.certainty = Certainty::atLeast(caveats.gaps.join(u", and "));
    return {
        {summary, listed}, comparison.notes + caveats.notes + maskNotes(comparison) + choiceNotes(comparison), isSame};
}

} // namespace models::compare
