// Replication throttles that have outlasted their moves.
#include "models/changes/batch_change.h"
#include "models/changes/cluster_reads.h"
#include "models/maintenance/throttles.h"
#include "models/review/checks.h"
#include "models/review/text.h"
#include "models/topics/alter_config.h"

namespace models::review {

using namespace Qt::StringLiterals;
using namespace maintenance;

namespace {

/// A move lists its replicas one by one, as PARTITION:BROKER. Somebody who sets "*" wants a lasting throttle.
bool listsReplicas(const Settings& topic, const QString& list) {
    return topic.text(list).contains(u':');
}

/// A listed replica is throttled only if its broker has the rate for that side of the replication.
bool isThrottled(const Settings& topic, const QMap<int, Settings>& brokers) {
    using enum client::ConfigSource;
    for (const auto& [list, rate] :
         {std::pair(kLeaderReplicas, kLeaderThrottle), std::pair(kFollowerReplicas, kFollowerThrottle)})
        for (const auto& replica : topic.text(list).split(u',')) {
            const auto source = brokers.value(replica.section(u':', 1).toInt()).entries.value(rate).source;
            if (replica.contains(u':') && (source == DynamicBroker || source == DynamicDefaultBroker))
                return true;
        }
    return false;
}

operations::Change removalOfThrottle(const Facts& facts, const QStringList& throttled) {
    if (!facts.ownThrottle.isEmpty()) // This also restores the rates that Samsa replaced.
        return ThrottleMoves{0, facts.ownThrottle};
    const auto throttlesAll = [](const Settings& topic) {
        return topic.text(kLeaderReplicas) == u"*" || topic.text(kFollowerReplicas) == u"*";
    };
    if (facts.topicVisibility.isExact() && !facts.topicSettingsError &&
        std::ranges::none_of(*facts.topicSettings, throttlesAll))
        return ThrottleMoves();
    QList<operations::Change> resets; // The rates stay, because a lasting throttle may need them.
    for (const auto& name : throttled) {
        topics::AlterConfig reset{{client::ResourceKind::Topic, name}, {}};
        for (const auto& list : {kLeaderReplicas, kFollowerReplicas})
            if (listsReplicas(*facts.settingsOf(name), list))
                reset.changes.append({client::ConfigChange::Op::Reset, list, {}});
        resets.append(reset);
    }
    return changes::makeBatch(resets);
}

Result<Checked> checkLeftoverThrottle(const Facts& facts) {
    if (!facts.topicSettings)
        return std::unexpected(facts.topicSettings.error());
    QStringList listed;
    for (const auto& [name, settings] : facts.topicSettings->asKeyValueRange())
        if (listsReplicas(settings, kLeaderReplicas) || listsReplicas(settings, kFollowerReplicas))
            listed.append(name);
    if (listed.isEmpty() || !TRY(facts.moves).isEmpty()) // All moves share the rates.
        return Checked();
    const auto brokers = TRY(facts.brokerSettings);
    listed.removeIf([&](const QString& name) { return !isThrottled(*facts.settingsOf(name), brokers); });
    if (listed.isEmpty())
        return Checked();
    listed.sort();
    Finding finding{
        .severity = Severity::Moderate,
        .subjects = listed,
        .sentence = Text::tr("Replication of %1 is still throttled, although no partition is moving.")
                        .arg(changes::someOf(listed)),
        .evidence = {Text::tr("A replica that falls behind catches up slowly, or never."),
                     {{{u"topic"_s, Text::tr("Topic")}}}},
        .fix = {Text::tr("Remove the throttle."), Text::tr("Remove throttle"), removalOfThrottle(facts, listed)}};
    for (const auto& name : std::as_const(listed))
        finding.evidence.table.rows.append({name, {{name}}});
    return Checked{{finding}};
}

} // namespace

QList<Check> throttleChecks() {
    return {
        {u"leftover-throttle"_s, Area::Availability, Text::tr("throttles that no move needs"), checkLeftoverThrottle}};
}

} // namespace models::review
