#include "ui/overview/record_rows.h"

#include "models/base/format.h"
#include "ui/overview/sentences.h"
#include "ui/overview/text.h"
#include "ui/widgets/many.h"

#include <cmath>

namespace ui::overview {

using namespace Qt::StringLiterals;

namespace {

using RecordKind = Record::Kind;

/// A row says when its problem was last seen if that is longer ago than this.
constexpr qint64 kSeenRecentlyMs = 5 * 60'000;

bool isRecovering(const Record& record) {
    return record.recoveringSinceMs > 0;
}

/// 612.4 becomes 610. The value must be above 0.
double toTwoDigits(double value) {
    const double unit = std::pow(10, std::floor(std::log10(value)) - 1);
    return std::round(value / unit) * unit;
}

/// Sets the row's button and the place that it leads to.
void leadToSubject(shell::Problem& row, const Record& record, const QString& cluster) {
    const auto lead = [&](const QString& button, const QString& kind, const QString& name = {}) {
        row.button = button;
        row.place = {cluster, kind, name, {}};
    };
    switch (record.kind) {
    case RecordKind::Stalled:
    case RecordKind::Stopped:
    case RecordKind::Behind:
    case RecordKind::Rebalancing:
    case RecordKind::Expired:
        return lead(Text::tr("See why"), u"groups"_s, record.subject);
    case RecordKind::Silent:
        return lead(Text::tr("See activity"), u"activity"_s, record.subject);
    case RecordKind::Unreachable:
    case RecordKind::BrokerDown:
    case RecordKind::NoQuorum:
        return lead(Text::tr("Show brokers"), u"brokers"_s);
    case RecordKind::Offline:
    case RecordKind::UnderMinIsr:
    case RecordKind::UnderReplicated:
        return lead(Text::tr("Show topics"), u"topics"_s);
    case RecordKind::ConnectorFailed:
        return lead(Text::tr("Show connectors"), u"connectors"_s);
    case RecordKind::DeadLetters:
        return lead(Text::tr("Open dead letters"), u"deadletters"_s, record.subject);
    default:
        return lead(Text::tr("Show backups"), u"backups"_s);
    }
}

void leadToGroups(shell::Problem& row, const QList<Record>& records, const QString& cluster) {
    row.button = Text::tr("Show groups");
    row.place = {cluster, u"groups"_s, {}, {}};
    if (std::ranges::all_of(records, &Record::isOfProgress))
        row.place.view.insert(u"only"_s, u"behind"_s);
}

/// The other kinds have a count in the sidebar only while there is live evidence of them.
QString badgeOfRecords(RecordKind kind, qsizetype count) {
    const QString number = models::format::count(count);
    switch (kind) {
    case RecordKind::Stalled:
        return Text::tr("%1 stalled").arg(number);
    case RecordKind::Stopped:
        return Text::tr("%1 stopped").arg(number);
    case RecordKind::Behind:
        return Text::tr("%1 behind").arg(number);
    case RecordKind::Rebalancing:
        return Text::tr("%1 rebalancing").arg(number);
    case RecordKind::Expired:
        return Text::tr("%1 with losses").arg(number);
    case RecordKind::Silent:
        return Text::tr("%1 silent").arg(number);
    default:
        return {};
    }
}

QString sentenceOfRecord(const Record& record, const Evidence& evidence) {
    if (record.kind == RecordKind::Expired) // The messages stay lost, whatever the group does now.
        return sentenceOf(record);
    if (isRecovering(record)) {
        Record past = record;
        past.endMs = record.recoveringSinceMs;
        return Text::tr("%1 It looks fine now, and Samsa is checking that it stays that way.").arg(sentenceOf(past));
    }
    const bool isUnconfirmed = evidence.silentSinceMs > 0 || evidence.nowMs - record.seenMs > kSeenRecentlyMs;
    if (isUnconfirmed)
        return Text::tr("%1 Samsa last saw this at %2.")
            .arg(sentenceOf(record), timeText(record.seenMs, evidence.nowMs));
    if (record.kind == RecordKind::Silent && record.amount > 0)
        return Text::tr("%1 It usually gets about %2.")
            .arg(sentenceOf(record), models::format::rate(toTwoDigits(record.amount)));
    return sentenceOf(record);
}

/// It is empty unless the group's diagnosis is alarming now, or says that it is catching up.
QString sentenceOfDiagnosis(const Record& record, const Evidence& evidence) {
    if (!record.isOfProgress() || !evidence.diagnosisOf || evidence.silentSinceMs > 0)
        return {};
    const auto diagnosis = evidence.diagnosisOf(record.subject);
    const bool isCatchingUp = record.kind == RecordKind::Behind && !isRecovering(record) &&
                              diagnosis->progress().figures[u"reason"].toString() == u"catching-up";
    if (!isAlarming(diagnosis->progress().cause) && !isCatchingUp)
        return {};
    // Messages that expired have a row of their own.
    return Text::tr("%1: %2").arg(record.subject, diagnosis->progress().sentence);
}

theme::Tone toneOfRecord(const Record& record) {
    // A group in a crash loop looks fine again and again, so its row keeps its color until the problem has ended.
    const bool hasEased = isRecovering(record) && !record.isOfGroup();
    return record.isSevere && !hasEased ? theme::Tone::Bad : theme::Tone::Warn;
}

/// A group is called what the list of groups calls it, as long as its diagnosis is alarming.
QString labelOfRecord(const Record& record, const Evidence& evidence) {
    if (isRecovering(record) && !record.isOfGroup())
        return Text::tr("Recovering");
    const bool followsDiagnosis = record.kind == RecordKind::Stopped || record.kind == RecordKind::Behind;
    if (!followsDiagnosis || !evidence.diagnosisOf || evidence.silentSinceMs > 0)
        return labelOf(record);
    const auto cause = evidence.diagnosisOf(record.subject)->progress().cause;
    const QString words = causeText(cause);
    return isAlarming(cause) ? words.left(1).toUpper() + words.mid(1) : labelOf(record);
}

shell::Problem rowOfRecord(const Record& record, const Evidence& evidence) {
    shell::Problem row;
    row.tone = toneOfRecord(record);
    row.label = labelOfRecord(record, evidence);
    row.sentence = sentenceOfDiagnosis(record, evidence);
    if (row.sentence.isEmpty())
        row.sentence = sentenceOfRecord(record, evidence);
    row.names = namesOf(record);
    leadToSubject(row, record, evidence.cluster);
    linkRecords(row, {record});
    return row;
}

/// The records are of one kind.
const Record& worstRecord(const QList<Record>& records, const Evidence& evidence) {
    if (!records.first().isOfProgress() || evidence.groups == nullptr)
        return *std::ranges::max_element(records, {}, &Record::amount);
    QHash<QString, qint64> lags;
    for (const auto& group : evidence.groups->groups)
        if (group.lag > 0)
            lags.insert(group.id, group.lag);
    return *std::ranges::max_element(records, {}, [&lags](const Record& record) { return lags.value(record.subject); });
}

QString sentenceOfMany(const Record& worst, qsizetype count, const Evidence& evidence) {
    const auto about = [&](const QString& text) { return text.arg(models::format::count(count), worst.subject); };
    switch (worst.kind) {
    case RecordKind::Stalled:
        return about(Text::tr("%1 groups are stalled, and %2 is furthest behind."));
    case RecordKind::Stopped:
        return about(Text::tr("%1 groups have stopped reading, and %2 is furthest behind."));
    case RecordKind::Behind:
        return about(Text::tr("%1 groups are falling behind, and %2 is furthest behind."));
    case RecordKind::Rebalancing:
        return about(Text::tr("%1 groups keep rebalancing, and %2 is furthest behind."));
    case RecordKind::Expired:
        return about(Text::tr("Messages expired before %1 groups read them, and %2 lost the most."));
    case RecordKind::Silent:
        return about(Text::tr("%1 busy topics have gone silent, and %2 is usually the busiest."));
    default:
        return Text::tr("%1 There are %Ln more problem(s) of this kind.", nullptr, widgets::many(count - 1))
            .arg(sentenceOfRecord(worst, evidence));
    }
}

/// The records are of one kind.
shell::Problem rowOfMany(const QList<Record>& records, const Evidence& evidence) {
    const Record& worst = worstRecord(records, evidence);
    const auto isBad = [](const Record& record) { return toneOfRecord(record) == theme::Tone::Bad; };
    shell::Problem row;
    row.tone = std::ranges::any_of(records, isBad) ? theme::Tone::Bad : theme::Tone::Warn;
    row.label = labelOf(worst);
    row.sentence = sentenceOfMany(worst, records.size(), evidence);
    row.names = namesOf(worst);
    row.count = widgets::many(records.size());
    if (worst.isOfGroup())
        leadToGroups(row, records, evidence.cluster);
    else
        leadToSubject(row, worst, evidence.cluster);
    linkRecords(row, records);
    row.sinceMs = 0;
    return row;
}

QString sentenceOfMuting(const QList<Record>& muted, qint64 nowMs) {
    const auto [first, last] = std::ranges::minmax(muted, {}, &Record::mutedUntilMs);
    const bool isOne = muted.size() == 1;
    if (first.mutedUntilMs == Record::kUntilItChanges)
        return isOne ? Text::tr("It is muted until it changes.") : Text::tr("Each is muted until it changes.");
    const QString time = timeText(first.mutedUntilMs, nowMs);
    if (first.mutedUntilMs != last.mutedUntilMs)
        return Text::tr("The first is unmuted at %1.").arg(time);
    return (isOne ? Text::tr("It is muted until %1.") : Text::tr("They are muted until %1.")).arg(time);
}

} // namespace

void linkRecords(shell::Problem& row, const QList<Record>& records) {
    if (records.isEmpty())
        return;
    const Record& first = *std::ranges::min_element(records, {}, &Record::startMs);
    row.sinceMs = first.startMs;
    row.beganEarlier = first.beganEarlier;
    row.records.clear();
    for (const Record& record : records)
        row.records.append(record.id);
}

QList<shell::Problem> rowsOfRecords(const QList<Record>& records, const Evidence& evidence) {
    QMap<RecordKind, QList<Record>> byKind;
    for (const Record& record : records)
        byKind[record.kind].append(record);
    QList<shell::Problem> rows;
    for (const auto& [kind, ofKind] : byKind.asKeyValueRange()) {
        QList<shell::Problem> added;
        if (ofKind.size() > kUnfoldedMax)
            added.append(rowOfMany(ofKind, evidence));
        else
            for (const Record& record : std::as_const(ofKind))
                added.append(rowOfRecord(record, evidence));
        // Groups share one entry of the sidebar, but each topic has its own.
        for (shell::Problem& row : added)
            row.badge = badgeOfRecords(kind, kind == RecordKind::Silent ? row.count : ofKind.size());
        rows += added;
    }
    return rows;
}

shell::Problem rowOfMuted(const QList<Record>& muted, const Evidence& evidence) {
    const Record& first = muted.first();
    shell::Problem row;
    if (muted.size() == 1) {
        row.sentence = sentenceOfRecord(first, evidence);
        row.names = namesOf(first);
        leadToSubject(row, first, evidence.cluster);
    } else if (std::ranges::count(muted, first.kind, &Record::kind) == muted.size()) {
        row = rowOfMany(muted, evidence);
    } else {
        QStringList labels;
        for (const Record& record : muted)
            if (const QString label = labelOf(record); !labels.contains(label))
                labels.append(label);
        row.sentence =
            Text::tr("%Ln problem(s) are muted: %1.", nullptr, widgets::many(muted.size())).arg(labels.join(u", "_s));
        if (std::ranges::all_of(muted, &Record::isOfGroup))
            leadToGroups(row, muted, evidence.cluster);
    }
    row.tone = theme::Tone::Neutral;
    row.label = Text::tr("Muted");
    row.sentence += u' ' + sentenceOfMuting(muted, evidence.nowMs);
    row.count = widgets::many(muted.size());
    linkRecords(row, muted);
    row.sinceMs = 0;
    return row;
}

} // namespace ui::overview
