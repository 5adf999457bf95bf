#include "models/diagnosis/diagnosis.h"

#include "models/client/admin_types.h"
#include "models/diagnosis/diagnose.h"
#include "models/diagnosis/text.h"
#include "models/operations/shell_text.h"

#include <QDateTime>
#include <QJsonArray>

namespace models::diagnosis {

using namespace Qt::StringLiterals;

namespace {

struct CauseWords {
    const char* name;
    const char* text;
};
/// In the order of Cause.
constexpr std::array<CauseWords, 14> kCauseWords{{
    {"none", QT_TRANSLATE_NOOP("Diagnosis", "keeping up")},
    {"unknown", QT_TRANSLATE_NOOP("Diagnosis", "not known yet")},
    {"harmless", QT_TRANSLATE_NOOP("Diagnosis", "not urgent")},
    {"no-members", QT_TRANSLATE_NOOP("Diagnosis", "not being read")},
    {"stuck", QT_TRANSLATE_NOOP("Diagnosis", "stalled")},
    {"slow-member", QT_TRANSLATE_NOOP("Diagnosis", "slow member")},
    {"hot-partition", QT_TRANSLATE_NOOP("Diagnosis", "hot partition")},
    {"surge", QT_TRANSLATE_NOOP("Diagnosis", "more traffic")},
    {"too-slow", QT_TRANSLATE_NOOP("Diagnosis", "too slow")},
    {"rebalancing", QT_TRANSLATE_NOOP("Diagnosis", "rebalancing")},
    {"open-transaction", QT_TRANSLATE_NOOP("Diagnosis", "open transaction")},
    {"unavailable", QT_TRANSLATE_NOOP("Diagnosis", "unavailable")},
    {"throttled", QT_TRANSLATE_NOOP("Diagnosis", "may be throttled")},
    {"expired", QT_TRANSLATE_NOOP("Diagnosis", "expired unread")},
}};

QJsonValue textOrNull(const QString& text) {
    return text.isEmpty() ? QJsonValue() : QJsonValue(text);
}

QJsonValue numberOrNull(qint64 number) {
    return number < 0 ? QJsonValue() : QJsonValue(number);
}

QJsonValue commandJson(const NextStep& next) {
    return next.command.isEmpty() ? QJsonValue() : QJsonValue(u"samsa "_s + operations::shellLine(next.command));
}

} // namespace

QString nameOf(Cause cause) {
    return QLatin1String(kCauseWords.at(static_cast<std::size_t>(cause)).name);
}

QString causeText(Cause cause) {
    return Text::tr(kCauseWords.at(static_cast<std::size_t>(cause)).text);
}

QString stateOf(Cause cause) {
    if (!isAlarming(cause))
        return cause == Cause::Unknown ? u"off"_s : u"ok"_s;
    const bool readsNothing = cause == Cause::Stuck || cause == Cause::OpenTransaction || cause == Cause::Unavailable;
    return readsNothing || cause == Cause::Expired ? u"error"_s : u"warning"_s;
}

QString Diagnosis::headline() const {
    return first().sentence;
}

QList<Finding> Diagnosis::otherCauses() const {
    QList<Finding> others = findings.mid(1);
    others.removeIf([](const Finding& each) { return each.cause == Cause::None || each.cause == Cause::Unknown; });
    return others;
}

const PartitionVerdict* Diagnosis::verdictOf(const client::TopicPartition& partition) const {
    const auto found = std::ranges::lower_bound(partitions, partition, std::less(), &PartitionVerdict::partition);
    return found == partitions.end() || found->partition != partition ? nullptr : &*found;
}

QJsonObject toJson(const Finding& finding) {
    QJsonArray partitions;
    for (const auto& each : finding.partitions)
        partitions.append(QJsonObject{{u"topic"_s, each.topic}, {u"partition"_s, each.partition}});
    const auto since = QDateTime::fromMSecsSinceEpoch(finding.sinceMs).toUTC();
    return {{u"cause"_s, nameOf(finding.cause)},
            {u"summary"_s, finding.sentence},
            {u"evidence"_s, textOrNull(finding.evidence)},
            {u"figures"_s, finding.figures},
            {u"nextStep"_s, textOrNull(finding.next.text)},
            {u"command"_s, commandJson(finding.next)},
            {u"since"_s, finding.sinceMs > 0 ? QJsonValue(since.toString(Qt::ISODateWithMs)) : QJsonValue()},
            {u"partitions"_s, partitions},
            {u"offset"_s, numberOrNull(finding.offset)},
            {u"memberId"_s, textOrNull(finding.memberId)},
            {u"transactionalId"_s, textOrNull(finding.transactionalId)},
            {u"broker"_s, numberOrNull(finding.broker)}};
}

QJsonObject toJson(const Estimate& estimate) {
    static constexpr std::array kKinds{"unknown", "never", "already", "within"};
    return {{u"kind"_s, QLatin1String(kKinds.at(static_cast<std::size_t>(estimate.kind)))},
            {u"earliestMs"_s, numberOrNull(estimate.earliestMs)},
            {u"latestMs"_s, numberOrNull(estimate.latestMs)},
            {u"text"_s, estimate.text}};
}

QJsonObject summaryJson(const Diagnosis& diagnosis) {
    QJsonArray causes{nameOf(diagnosis.cause())};
    QStringList evidence{diagnosis.first().evidence};
    for (const auto& finding : diagnosis.otherCauses()) {
        // A harmless explanation beside an alarm is a doubt, which the evidence states.
        const bool isDoubt = isAlarming(diagnosis.progress().cause) && !isAlarming(finding.cause);
        if (!isDoubt && !causes.contains(nameOf(finding.cause)))
            causes.append(nameOf(finding.cause));
        evidence << finding.sentence << finding.evidence;
    }
    return {{u"cause"_s, nameOf(diagnosis.cause())},
            {u"causes"_s, causes},
            {u"summary"_s, diagnosis.headline()},
            {u"evidence"_s, textOrNull(evidence.join(u' ').trimmed())},
            {u"nextStep"_s, textOrNull(diagnosis.first().next.text)},
            {u"command"_s, commandJson(diagnosis.first().next)},
            {u"catchUp"_s, toJson(diagnosis.catchUp)}};
}

} // namespace models::diagnosis
