#include "models/problems/kinds.h"

#include "models/problems/kind_details.h"

#include <QCoreApplication>
#include <algorithm>
#include <array>

namespace models::problems {

using namespace Qt::StringLiterals;

namespace {

using Kind = Problem::Kind;
using Recommended = KindSpec::Recommended;
using Role = LimitSpec::Role;

constexpr qint64 kSecondMs = 1000;
constexpr qint64 kMinuteMs = 60'000;
constexpr KindSpec::Recovery kAfterStandstill{2 * kMinuteMs, 15 * kMinuteMs};
constexpr KindSpec::Recovery kAfterSlowness{5 * kMinuteMs, 20 * kMinuteMs};
/// By default, a broker applies retention every five minutes.
constexpr KindSpec::Recovery kAfterLoss{15 * kMinuteMs, 60 * kMinuteMs};

constexpr KindText kBrokersScope{QT_TRANSLATE_NOOP("Problem", "brokers")};
constexpr KindText kPartitionsScope{QT_TRANSLATE_NOOP("Problem", "partitions")};
constexpr KindText kGroupsScope{QT_TRANSLATE_NOOP("Problem", "consumer groups")};
constexpr KindText kDegradedBadge{QT_TRANSLATE_NOOP("Problem", "%1 degraded")};
constexpr KindText kFailedBadge{QT_TRANSLATE_NOOP("Problem", "%1 failed")};
constexpr KindText kShowBrokers{QT_TRANSLATE_NOOP("Problem", "Show brokers")};
constexpr KindText kShowTopics{QT_TRANSLATE_NOOP("Problem", "Show topics")};
constexpr KindText kSeeWhy{QT_TRANSLATE_NOOP("Problem", "See why")};

// models/series/event_wording.cpp repeats the titles of the events, so that the window can translate saved ones.
constexpr std::array kKindTable{
    KindSpec{.kind = Kind::Unreachable,
             .name = "unreachable",
             .forMs = kMinuteMs,
             .recommended = Recommended::Always,
             .label = {QT_TRANSLATE_NOOP("Problem", "No response")},
             .title = {QT_TRANSLATE_NOOP("Problem", "Cluster unreachable")},
             .scope = kBrokersScope,
             .present = {QT_TRANSLATE_NOOP("Problem", "The cluster does not respond.")},
             .past = {QT_TRANSLATE_NOOP("Problem", "The cluster did not respond.")},
             .detailed = details::ofUnreachable,
             .button = kShowBrokers,
             .page = "brokers"},
    KindSpec{.kind = Kind::NoQuorum,
             .name = "quorum",
             .formerName = "no-quorum",
             .forMs = 10 * kSecondMs,
             .recommended = Recommended::Always,
             .label = {QT_TRANSLATE_NOOP("Problem", "No quorum")},
             .title = {QT_TRANSLATE_NOOP("Problem", "Controller quorum lost")},
             .scope = kBrokersScope,
             .present = {QT_TRANSLATE_NOOP("Problem", "The controllers have no quorum.")},
             .past = {QT_TRANSLATE_NOOP("Problem", "The controllers had no quorum.")},
             .badge = {QT_TRANSLATE_NOOP("Problem", "no quorum")},
             .detailed = details::ofQuorum,
             .button = kShowBrokers,
             .page = "brokers"},
    KindSpec{.kind = Kind::BrokerDown,
             .name = "brokers-down",
             .formerName = "broker-down",
             .subject = Subject::Broker,
             .limit = {.role = Role::Filters, .unit = Unit::Brokers},
             .forMs = kMinuteMs,
             .recommended = Recommended::Always,
             .label = {QT_TRANSLATE_NOOP("Problem", "Broker down")},
             .title = {QT_TRANSLATE_NOOP("Problem", "Brokers down")},
             .scope = kBrokersScope,
             .present = {QT_TRANSLATE_NOOP("Problem", "Broker %1 is down.")},
             .past = {QT_TRANSLATE_NOOP("Problem", "Broker %1 was down.")},
             .several = {QT_TRANSLATE_NOOP("Problem", "%1 brokers are down, among them broker %2.")},
             .badge = {QT_TRANSLATE_NOOP("Problem", "%1 down")},
             .detailed = details::ofBroker,
             .button = kShowBrokers,
             .page = "brokers",
             .refineButton = details::reviveBroker},
    KindSpec{.kind = Kind::MessagesLost,
             .name = "messages-lost",
             .subject = Subject::Broker,
             .isOfLocalClusters = true,
             .label = {QT_TRANSLATE_NOOP("Problem", "Messages lost")},
             .title = {QT_TRANSLATE_NOOP("Problem", "Messages lost by a broker")},
             .scope = kBrokersScope,
             .present = {QT_TRANSLATE_NOOP("Problem", "Broker %1 reports lost messages.")},
             .past = {QT_TRANSLATE_NOOP("Problem", "Broker %1 reported lost messages.")},
             .several = {QT_TRANSLATE_NOOP("Problem", "%1 brokers report lost messages, among them broker %2.")},
             .detailed = details::ofLostMessages,
             .button = {QT_TRANSLATE_NOOP("Problem", "Show the log")},
             .page = "brokers",
             .refineButton = details::showBrokerLog},
    KindSpec{.kind = Kind::RegistryDown,
             .name = "registry-down",
             .forMs = kMinuteMs,
             .isOfLocalClusters = true,
             .label = {QT_TRANSLATE_NOOP("Problem", "Registry down")},
             .title = {QT_TRANSLATE_NOOP("Problem", "Schema registry down")},
             .scope = {QT_TRANSLATE_NOOP("Problem", "the schema registry")},
             .present = {QT_TRANSLATE_NOOP("Problem", "The schema registry is down.")},
             .past = {QT_TRANSLATE_NOOP("Problem", "The schema registry was down.")},
             .badge = {QT_TRANSLATE_NOOP("Problem", "down")},
             .detailed = details::ofRegistry,
             .button = {QT_TRANSLATE_NOOP("Problem", "Show schemas")},
             .page = "schemas"},
    KindSpec{.kind = Kind::Offline,
             .name = "offline",
             .limit = {.role = Role::Filters, .unit = Unit::Partitions},
             .forMs = 30 * kSecondMs,
             .recommended = Recommended::Always,
             .label = {QT_TRANSLATE_NOOP("Problem", "Offline")},
             .title = {QT_TRANSLATE_NOOP("Problem", "Offline partitions")},
             .scope = kPartitionsScope,
             .present = {QT_TRANSLATE_NOOP("Problem", "Partitions are offline.")},
             .badge = {QT_TRANSLATE_NOOP("Problem", "%1 offline")},
             .detailed = details::ofOffline,
             .button = kShowTopics,
             .page = "topics",
             .refineButton = details::showAffectedTopics},
    KindSpec{.kind = Kind::UnderMinIsr,
             .name = "under-min-isr",
             .limit = {.role = Role::Filters, .unit = Unit::Partitions},
             .forMs = 10 * kSecondMs,
             .recommended = Recommended::Always,
             .label = {QT_TRANSLATE_NOOP("Problem", "Under min ISR")},
             .title = {QT_TRANSLATE_NOOP("Problem", "Partitions under min ISR")},
             .scope = kPartitionsScope,
             .present = {QT_TRANSLATE_NOOP("Problem", "Partitions are under min ISR.")},
             .badge = kDegradedBadge,
             .detailed = details::ofUnderMinIsr,
             .button = kShowTopics,
             .page = "topics",
             .refineButton = details::showAffectedTopics},
    KindSpec{.kind = Kind::UnderReplicated,
             .name = "under-replicated",
             .limit = {.role = Role::Filters, .unit = Unit::Partitions},
             .forMs = 5 * kMinuteMs,
             .recommended = Recommended::Always,
             .label = {QT_TRANSLATE_NOOP("Problem", "Under-replicated")},
             .title = {QT_TRANSLATE_NOOP("Problem", "Under-replicated partitions")},
             .scope = kPartitionsScope,
             .present = {QT_TRANSLATE_NOOP("Problem", "Partitions are under-replicated.")},
             .badge = kDegradedBadge,
             .detailed = details::ofUnderReplicated,
             .button = kShowTopics,
             .page = "topics",
             .refineButton = details::showAffectedTopics},
    KindSpec{
        .kind = Kind::Disk,
        .name = "disk",
        .subject = Subject::Broker,
        .limit = {.role = Role::Defines,
                  .unit = Unit::Percent,
                  .usual = 85,
                  .least = 1,
                  .most = 99,
                  .appliesWithoutRule = true,
                  .marginUnits = 2},
        .forMs = 5 * kMinuteMs,
        .recommended = Recommended::Always,
        .label = {QT_TRANSLATE_NOOP("Problem", "Disk nearly full")},
        .title = {QT_TRANSLATE_NOOP("Problem", "Disk nearly full")},
        .scope = {QT_TRANSLATE_NOOP("Problem", "disks")},
        .present = {QT_TRANSLATE_NOOP("Problem", "A disk of broker %1 is nearly full.")},
        .past = {QT_TRANSLATE_NOOP("Problem", "A disk of broker %1 was nearly full.")},
        .several = {QT_TRANSLATE_NOOP("Problem", "%1 brokers have nearly full disks, and broker %2 has the fullest.")},
        .badge = {QT_TRANSLATE_NOOP("Problem", "%1 nearly full")},
        .detailed = details::ofDisk,
        .button = kShowBrokers,
        .page = "brokers"},
    KindSpec{.kind = Kind::Stalled,
             .name = "stalled",
             .subject = Subject::Group,
             .recovery = kAfterStandstill,
             .forMs = kMinuteMs,
             .recommended = Recommended::Always,
             .isStandstill = true,
             .label = {QT_TRANSLATE_NOOP("Problem", "Stalled")},
             .title = {QT_TRANSLATE_NOOP("Problem", "Stalled groups")},
             .scope = kGroupsScope,
             .present = {QT_TRANSLATE_NOOP("Problem", "Group %1 is stalled.")},
             .past = {QT_TRANSLATE_NOOP("Problem", "Group %1 was stalled.")},
             .several = {QT_TRANSLATE_NOOP("Problem", "%1 groups are stalled, and %2 has had the largest lag.")},
             .badge = {QT_TRANSLATE_NOOP("Problem", "%1 stalled")},
             .detailed = details::ofStalled,
             .button = kSeeWhy,
             .page = "groups",
             .events = {QT_TRANSLATE_NOOP("ProblemEvents", "group stalled"),
                        QT_TRANSLATE_NOOP("ProblemEvents", "group no longer stalled")}},
    KindSpec{
        .kind = Kind::Expired,
        .name = "expired",
        .subject = Subject::Group,
        .recovery = kAfterLoss,
        .recommended = Recommended::Always,
        .label = {QT_TRANSLATE_NOOP("Problem", "Expired unread")},
        .title = {QT_TRANSLATE_NOOP("Problem", "Messages expired unread")},
        .scope = kGroupsScope,
        .several = {QT_TRANSLATE_NOOP("Problem", "Messages expired before %1 groups read them, and %2 lost the most.")},
        .badge = {QT_TRANSLATE_NOOP("Problem", "%1 with losses")},
        .detailed = details::ofExpired,
        .button = kSeeWhy,
        .page = "groups",
        .events = {QT_TRANSLATE_NOOP("ProblemEvents", "messages expired unread"),
                   QT_TRANSLATE_NOOP("ProblemEvents", "messages no longer expire unread")}},
    KindSpec{.kind = Kind::Behind,
             .name = "behind",
             .subject = Subject::Group,
             .recovery = kAfterSlowness,
             .forMs = 15 * kMinuteMs,
             .recommended = Recommended::Always,
             .label = {QT_TRANSLATE_NOOP("Problem", "Falling behind")},
             .title = {QT_TRANSLATE_NOOP("Problem", "Groups falling behind")},
             .scope = kGroupsScope,
             .present = {QT_TRANSLATE_NOOP("Problem", "Group %1 has fallen behind.")},
             .past = {QT_TRANSLATE_NOOP("Problem", "Group %1 fell behind.")},
             .several = {QT_TRANSLATE_NOOP("Problem", "%1 groups are falling behind, and %2 has had the largest lag.")},
             .badge = {QT_TRANSLATE_NOOP("Problem", "%1 behind")},
             .button = kSeeWhy,
             .page = "groups",
             .events = {QT_TRANSLATE_NOOP("ProblemEvents", "group falling behind"),
                        QT_TRANSLATE_NOOP("ProblemEvents", "group no longer behind")}},
    KindSpec{.kind = Kind::Rebalancing,
             .name = "rebalancing",
             .subject = Subject::Group,
             .recovery = kAfterSlowness,
             .forMs = 5 * kMinuteMs,
             .label = {QT_TRANSLATE_NOOP("Problem", "Rebalancing")},
             .title = {QT_TRANSLATE_NOOP("Problem", "Groups that keep rebalancing")},
             .scope = kGroupsScope,
             .present = {QT_TRANSLATE_NOOP("Problem", "Group %1 keeps rebalancing.")},
             .past = {QT_TRANSLATE_NOOP("Problem", "Group %1 kept rebalancing.")},
             .several = {QT_TRANSLATE_NOOP("Problem", "%1 groups keep rebalancing, and %2 does so most often.")},
             .badge = {QT_TRANSLATE_NOOP("Problem", "%1 rebalancing")},
             .button = kSeeWhy,
             .page = "groups",
             .events = {QT_TRANSLATE_NOOP("ProblemEvents", "group keeps rebalancing"),
                        QT_TRANSLATE_NOOP("ProblemEvents", "group has settled")}},
    KindSpec{
        .kind = Kind::Lag,
        .name = "lag",
        .subject = Subject::Group,
        .limit =
            {.role = Role::Defines, .unit = Unit::Messages, .usual = 10'000, .mayBeSeconds = true, .marginPercent = 20},
        .recovery = {30 * kSecondMs, 5 * kMinuteMs},
        .forMs = kMinuteMs,
        .label = {QT_TRANSLATE_NOOP("Problem", "Lag over limit")},
        .title = {QT_TRANSLATE_NOOP("Problem", "Consumer lag")},
        .scope = kGroupsScope,
        .present = {QT_TRANSLATE_NOOP("Problem", "The lag of group %1 is over its limit.")},
        .past = {QT_TRANSLATE_NOOP("Problem", "The lag of group %1 was over its limit.")},
        .several = {QT_TRANSLATE_NOOP("Problem", "The lag of %1 groups is over its limit, and %2 has had the most.")},
        .badge = {QT_TRANSLATE_NOOP("Problem", "%1 over limit")},
        .detailed = details::ofLag,
        .button = kSeeWhy,
        .page = "groups"},
    KindSpec{.kind = Kind::Silent,
             .name = "silent",
             .subject = Subject::Topic,
             .recovery = kAfterStandstill,
             .forMs = 5 * kMinuteMs,
             .label = {QT_TRANSLATE_NOOP("Problem", "Silent")},
             .title = {QT_TRANSLATE_NOOP("Problem", "Silent topics")},
             .scope = {QT_TRANSLATE_NOOP("Problem", "topics")},
             .present = {QT_TRANSLATE_NOOP("Problem", "Topic %1 has gone silent.")},
             .past = {QT_TRANSLATE_NOOP("Problem", "Topic %1 was silent.")},
             .several = {QT_TRANSLATE_NOOP("Problem",
                                           "%1 busy topics have gone silent, and %2 is usually the busiest.")},
             .badge = {QT_TRANSLATE_NOOP("Problem", "%1 silent")},
             .button = {QT_TRANSLATE_NOOP("Problem", "See activity")},
             .page = "activity",
             .events = {QT_TRANSLATE_NOOP("ProblemEvents", "topic went silent"),
                        QT_TRANSLATE_NOOP("ProblemEvents", "topic no longer silent")}},
    // Clusters collect groups that were abandoned on purpose, so these come after the troubles of running programs.
    KindSpec{.kind = Kind::Stopped,
             .name = "stopped",
             .subject = Subject::Group,
             .recovery = kAfterStandstill,
             .forMs = kMinuteMs,
             .recommended = Recommended::Always,
             .isStandstill = true,
             .label = {QT_TRANSLATE_NOOP("Problem", "Stopped")},
             .title = {QT_TRANSLATE_NOOP("Problem", "Stopped groups")},
             .scope = kGroupsScope,
             .present = {QT_TRANSLATE_NOOP("Problem", "Group %1 has stopped reading.")},
             .past = {QT_TRANSLATE_NOOP("Problem", "Group %1 was not reading.")},
             .several = {QT_TRANSLATE_NOOP("Problem",
                                           "%1 groups have stopped reading, and %2 has had the largest lag.")},
             .badge = {QT_TRANSLATE_NOOP("Problem", "%1 stopped")},
             .detailed = details::ofStopped,
             .button = kSeeWhy,
             .page = "groups",
             .events = {QT_TRANSLATE_NOOP("ProblemEvents", "group stopped"),
                        QT_TRANSLATE_NOOP("ProblemEvents", "group no longer stopped")}},
    KindSpec{.kind = Kind::ConnectorFailed,
             .name = "failed-tasks",
             .formerName = "connector-failed",
             .subject = Subject::Connector,
             .limit = {.role = Role::Filters, .unit = Unit::Tasks},
             .forMs = 30 * kSecondMs,
             .recommended = Recommended::WithConnect,
             .label = {QT_TRANSLATE_NOOP("Problem", "Connector failed")},
             .title = {QT_TRANSLATE_NOOP("Problem", "Failed connector tasks")},
             .scope = {QT_TRANSLATE_NOOP("Problem", "connectors")},
             .present = {QT_TRANSLATE_NOOP("Problem", "Connector %1 has failed.")},
             .past = {QT_TRANSLATE_NOOP("Problem", "Connector %1 failed.")},
             .several = {QT_TRANSLATE_NOOP("Problem",
                                           "%1 connectors have failed or have failed tasks, among them %2.")},
             .badge = kFailedBadge,
             .detailed = details::ofConnector,
             .button = {QT_TRANSLATE_NOOP("Problem", "See the error")},
             .page = "connectors",
             .refineButton = details::showConnector,
             .events = {QT_TRANSLATE_NOOP("ProblemEvents", "connector failed"),
                        QT_TRANSLATE_NOOP("ProblemEvents", "connector has recovered")}},
    KindSpec{.kind = Kind::DeadLetters,
             .name = "dead-letters",
             .subject = Subject::Topic,
             .limit = {.role = Role::Filters, .unit = Unit::Messages},
             .forMs = kMinuteMs,
             .recommended = Recommended::Always,
             .label = {QT_TRANSLATE_NOOP("Problem", "Dead letters")},
             .title = {QT_TRANSLATE_NOOP("Problem", "Dead letters")},
             .scope = {QT_TRANSLATE_NOOP("Problem", "dead letters")},
             .present = {QT_TRANSLATE_NOOP("Problem", "Dead letters are waiting in %1.")},
             .several = {QT_TRANSLATE_NOOP("Problem", "%1 dead-letter topics hold messages, and %2 has had the most.")},
             .badge = kFailedBadge,
             .detailed = details::ofDeadLetters,
             .button = {QT_TRANSLATE_NOOP("Problem", "Open dead letters")},
             .page = "deadletters",
             .refineButton = details::showDeadLetters,
             .events = {QT_TRANSLATE_NOOP("ProblemEvents", "dead letters waiting"),
                        QT_TRANSLATE_NOOP("ProblemEvents", "dead letters no longer waiting")}},
    KindSpec{.kind = Kind::Certificate,
             .name = "certificate",
             .subject = Subject::Certificate,
             .limit = {.role = Role::Defines,
                       .unit = Unit::Days,
                       .usual = 14,
                       .least = 1,
                       .most = 36'500,
                       .isMinimum = true,
                       .appliesWithoutRule = true},
             .recommended = Recommended::WithTls,
             .label = {QT_TRANSLATE_NOOP("Problem", "Certificate")},
             .title = {QT_TRANSLATE_NOOP("Problem", "Certificate expiring")},
             .scope = {QT_TRANSLATE_NOOP("Problem", "certificates")},
             .present = {QT_TRANSLATE_NOOP("Problem", "The certificate %1 expires soon.")},
             .past = {QT_TRANSLATE_NOOP("Problem", "The certificate %1 was about to expire.")},
             .several = {QT_TRANSLATE_NOOP("Problem", "%1 certificates expire soon, among them %2.")},
             .detailed = details::ofCertificate,
             .button = kShowBrokers,
             .page = "brokers"},
    KindSpec{.kind = Kind::Backup,
             .name = "backup",
             .subject = Subject::BackupPlace,
             .limit = {.role = Role::Defines, .unit = Unit::Hours, .usual = 26, .least = 1, .most = 36'500},
             .label = {QT_TRANSLATE_NOOP("Problem", "Backup")},
             .title = {QT_TRANSLATE_NOOP("Problem", "Backup too old")},
             .scope = {QT_TRANSLATE_NOOP("Problem", "backups")},
             .present = {QT_TRANSLATE_NOOP("Problem", "The backup in %1 needs attention.")},
             .past = {QT_TRANSLATE_NOOP("Problem", "The backup in %1 needed attention.")},
             .several = {QT_TRANSLATE_NOOP("Problem", "The backups in %1 places need attention, among them %2.")},
             .badge = {QT_TRANSLATE_N_NOOP("Problem", "%1 backup(s)")},
             .detailed = details::ofBackup,
             .button = {QT_TRANSLATE_NOOP("Problem", "Show backups")},
             .page = "backups",
             .events = {QT_TRANSLATE_NOOP("ProblemEvents", "backup needs attention"),
                        QT_TRANSLATE_NOOP("ProblemEvents", "backup no longer needs attention")}},
};

} // namespace

QString nameOf(Unit unit) {
    switch (unit) {
    case Unit::None:
        break;
    case Unit::Brokers:
        return u"brokers"_s;
    case Unit::Partitions:
        return u"partitions"_s;
    case Unit::Tasks:
        return u"tasks"_s;
    case Unit::Messages:
        return u"messages"_s;
    case Unit::Seconds:
        return u"seconds"_s;
    case Unit::Percent:
        return u"percent"_s;
    case Unit::Days:
        return u"days"_s;
    case Unit::Hours:
        return u"hours"_s;
    }
    return {};
}

QString KindText::text(qint64 count) const {
    if (source == nullptr)
        return {};
    const bool hasPlural = std::string_view(source).contains("(s)");
    return QCoreApplication::translate("Problem", source, nullptr, hasPlural ? details::pluralOf(count) : -1);
}

std::span<const KindSpec> allKinds() {
    return kKindTable;
}

const KindSpec& specOf(Problem::Kind kind) {
    return *std::ranges::find(kKindTable, kind, &KindSpec::kind);
}

Button buttonOf(const Problem& problem) {
    const KindSpec& spec = specOf(problem.kind);
    Button button{spec.button.text(),
                  {QString::fromLatin1(spec.page), spec.takesPattern() ? problem.subject : QString()}};
    if (spec.refineButton != nullptr)
        spec.refineButton(button, problem);
    return button;
}

} // namespace models::problems
