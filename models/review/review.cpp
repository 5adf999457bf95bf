#include "models/review/review.h"

#include "models/changes/cluster_reads.h"
#include "models/maintenance/placement.h"
#include "models/review/read_facts.h"
#include "models/review/text.h"

#include <set>

namespace models::review {

using namespace Qt::StringLiterals;

namespace {

bool isOutageError(const Error& error) {
    return error.code == ErrorCode::Unreachable || error.code == ErrorCode::TimedOut || error.code == ErrorCode::Busy;
}

bool hasOfflinePartition(const Facts& facts) {
    return std::ranges::any_of(facts.metadata.topics, [](const client::TopicState& topic) {
        return std::ranges::any_of(topic.partitions, [](const auto& partition) { return partition.leader < 0; });
    });
}

/// A broker that is down and holds no replica may have been retired.
QList<int> missingBrokers(const Facts& facts) {
    std::set<int> ids;
    for (const auto& topic : facts.metadata.topics)
        for (const auto& partition : topic.partitions)
            ids.insert(partition.replicas.begin(), partition.replicas.end());
    for (const auto& broker : facts.metadata.brokers)
        ids.erase(broker.id);
    return {ids.begin(), ids.end()};
}

bool lacksOffsets(const Facts& facts) {
    return std::ranges::any_of(facts.logs, [](const PartitionLog& log) { return log.end < 0; });
}

bool isWithheld(const std::optional<Error>& error) {
    return error && error->code != ErrorCode::Unsupported;
}

template <class T>
bool isWithheld(const Result<T>& fact) {
    return !fact && fact.error().code != ErrorCode::Unsupported;
}

template <class T>
bool isWithheldByABroker(const Result<QMap<int, T>>& byBroker, const Facts& facts) {
    return byBroker ? byBroker->size() < facts.metadata.brokers.size() : isWithheld(byBroker);
}

/// These facts need Describe on the cluster. Kafka tells whether topics and groups are hidden only along with the
/// disks.
bool lacksFactsOfCluster(const Facts& facts) {
    // Some providers refuse such requests even to a login that has this right.
    if (facts.mayDescribeCluster && !facts.directories && facts.directories.error().code == ErrorCode::NotAuthorized)
        return false;
    return isWithheldByABroker(facts.directories, facts) || isWithheld(facts.quorum) || isWithheld(facts.moves) ||
           isWithheld(facts.acls) || isWithheld(facts.users) || !facts.topicVisibility.isExact() ||
           !facts.groupVisibility.isExact();
}

/// Whether another login, or this one on a healthy cluster, would have learned more.
bool lacksKnowableFacts(const Facts& facts) {
    const bool ofSettings = isWithheldByABroker(facts.brokerSettings, facts) || isWithheld(facts.topicSettings) ||
                            isWithheld(facts.topicSettingsError);
    const bool ofMessages =
        isWithheld(facts.lookupError) || (facts.describesProducers && !facts.storage.hangingCompleteness.isExact()) ||
        std::ranges::any_of(facts.storage.samples, [](const auto& sample) { return isWithheld(sample); });
    const bool ofGroups = isWithheld(facts.groups) || isWithheld(facts.activityError);
    return lacksOffsets(facts) ||
           (!facts.hasFixedRights && (lacksFactsOfCluster(facts) || ofSettings || ofMessages || ofGroups));
}

/// `source` is what could not be read, as unreadable() takes it.
Gap gapOfError(const QString& title, const Error& error, const QString& source) {
    return {
        .kind = {}, .title = title, .reason = unreadable(error, source).error().why, .isOutage = isOutageError(error)};
}

/// The gaps that all checks share.
QList<Gap> hiddenParts(const Facts& facts) {
    QList<Gap> gaps;
    if (const auto down = missingBrokers(facts); !down.isEmpty())
        gaps.append({.kind = {},
                     .title = Text::tr("some disks and racks"),
                     .reason = down.size() == 1
                                   ? Text::tr("broker %1 is down").arg(down.first())
                                   : Text::tr("the brokers %1 are down").arg(maintenance::brokerList(down)),
                     .isOutage = true});
    if (!facts.topicVisibility.isExact())
        gaps.append({{}, Text::tr("some topics"), facts.topicVisibility.reason});
    if (facts.topicSettingsError)
        gaps.append(gapOfError(Text::tr("some topics"), *facts.topicSettingsError, Text::tr("their settings")));
    if (facts.lookupError || lacksOffsets(facts))
        gaps.append(
            {.kind = {},
             .title = Text::tr("some partitions' messages"),
             .reason = Text::tr("their offsets could not be read"),
             .isOutage = hasOfflinePartition(facts) || (facts.lookupError && isOutageError(*facts.lookupError))});
    if (facts.groups && !facts.groupVisibility.isExact())
        gaps.append({{}, Text::tr("some groups"), facts.groupVisibility.reason});
    if (facts.activityError)
        gaps.append(
            gapOfError(Text::tr("when groups were last active"), *facts.activityError, u"__consumer_offsets"_s));
    return gaps;
}

void runCheck(const Check& check, const Facts& facts, Review& result) {
    auto checked = check.run(facts);
    if (!checked) {
        result.gaps.append({check.kind, check.title, checked.error().why, false, isOutageError(checked.error())});
        return;
    }
    result.checked.append(check.title);
    if (!checked->completeness.isExact())
        result.gaps.append({check.kind, check.title, checked->completeness.reason, true});
    for (auto& finding : checked->findings) {
        finding.kind = check.kind;
        finding.area = check.area;
        result.findings.append(std::move(finding));
    }
}

/// "a, b and 8 other checks"
QString someChecks(QStringList titles) {
    constexpr qsizetype kNamed = 2;
    if (const auto others = static_cast<int>(titles.size() - kNamed); others > 1)
        titles = titles.first(kNamed) << Text::tr("%n other check(s)", nullptr, others);
    return QLocale().createSeparatedList(titles);
}

} // namespace

QList<Check> allChecks() {
    return availabilityChecks() + throttleChecks() + diskChecks() + accessChecks() + consumerChecks() + wasteChecks() +
           cleaningChecks();
}

int Review::openCount(Severity severity) const {
    const auto counts = [severity](const Finding& finding) {
        return finding.severity == severity && !finding.isAccepted();
    };
    return static_cast<int>(std::ranges::count_if(findings, counts));
}

bool Review::hadOutage() const {
    return std::ranges::any_of(gaps, &Gap::isOutage);
}

const Finding* Review::find(const QString& id) const {
    const auto found = std::ranges::find(findings, id, &Finding::id);
    return found == findings.end() ? nullptr : &*found;
}

Result<Finding> Review::named(const QString& name) const {
    if (const auto* finding = find(name))
        return *finding;
    QStringList ids;
    for (const auto& finding : findings)
        if (finding.kind == name)
            ids.append(finding.id());
    if (ids.size() == 1)
        return *find(ids.first());
    if (!ids.isEmpty())
        return fail(ErrorCode::Invalid, name, Text::tr("name one of these findings: %1").arg(changes::someOf(ids)));
    const auto gap = std::ranges::find(gaps, name.section(u':', 0, 0), &Gap::kind);
    if (gap != gaps.end() && !name.isEmpty())
        return fail(ErrorCode::Refused, name, Text::tr("this was not checked, because %1").arg(gap->reason));
    return fail(ErrorCode::NotFound, name, Text::tr("the review has no such finding; see samsa review"));
}

Review review(const Facts& facts, const QList<Check>& checks) {
    Review result{.takenMs = facts.nowMs, .clusterId = facts.metadata.clusterId, .gaps = hiddenParts(facts)};
    for (const auto& check : checks)
        runCheck(check, facts, result);
    result.wasHindered = result.hadOutage() || (!result.gaps.isEmpty() && lacksKnowableFacts(facts));
    std::ranges::stable_sort(result.findings, [](const Finding& first, const Finding& second) {
        return first.severity != second.severity ? first.severity > second.severity : first.area < second.area;
    });
    return result;
}

QString notCheckedLine(const Review& review) {
    QStringList reasons;
    QHash<QString, QStringList> titles;
    for (const auto& gap : review.gaps) {
        if (!titles.contains(gap.reason))
            reasons.append(gap.reason);
        titles[gap.reason].append(gap.isPartial ? Text::tr("%1 (in part)").arg(gap.title) : gap.title);
    }
    QStringList clauses;
    for (const auto& reason : reasons)
        clauses.append(Text::tr("%1, because %2").arg(someChecks(titles.value(reason)), reason));
    return clauses.isEmpty() ? QString() : Text::tr("Not checked: %1.").arg(clauses.join(u"; "));
}

} // namespace models::review
