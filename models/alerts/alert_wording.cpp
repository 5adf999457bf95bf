#include "models/alerts/alert_wording.h"

#include "models/store/stored_wording.h"

namespace models::alerts {
namespace {

/// The texts are those of the readings. ui_shell_test compares them with the sources.
StoredWording makeAlertWording() {
    StoredWording wording;
    wording.add("Format", {{"%1 s", "a", 'q'},
                           {"%1 min", "a", 'q'},
                           {"%1 min %2 s", "aa", 'q'},
                           {"%1 h", "a", 'q'},
                           {"%1 h %2 min", "aa", 'q'},
                           {"1 day", "", 'q'},
                           {"%1 days", "a", 'q'},
                           {"%1 %2 h", "qa", 'q'}});
    wording.add("models::Certainty", {{"at most %1", "q", 'q'}, {"at least %1", "q", 'q'}});
    wording.add("Alerts", {{"%1 message(s)", "a", 'q'},
                           {"%1 and %2 more", "na", 'l'},
                           {"%1 because %2", "sn"},
                           {"%1: %2", "ns", 's', "groups, what is known of the first"},
                           {"%1. Also affected: %2", "sl"},
                           {"%1, in the topics that this login can see", "s"},
                           {"%1, and the true figure may be higher", "s"},
                           {"Waiting for the cluster"},
                           {"Cannot check broker %1: %2", "nn"},
                           {"The list of brokers cannot be confirmed"},
                           {"Looking for backups"},
                           {"No backup of this cluster was completed on this computer"},
                           {"The last backup to %1 is %2 h old", "ni"},
                           {"All brokers are up"},
                           {"Broker %1 is down", "i"},
                           {"Brokers %1 are down", "l"},
                           {"Controller %1 leads the quorum", "i"},
                           {"The controllers have no leader"},
                           {"The quorum cannot be checked"},
                           {"This login cannot see any topic"},
                           {"Every partition has a leader"},
                           {"%Ln offline partition(s) in %1", "l"},
                           {"No partition is below min.insync.replicas"},
                           {"%Ln partition(s) below min.insync.replicas in %1", "l"},
                           {"All replicas are in sync"},
                           {"%Ln under-replicated partition(s) in %1", "l"},
                           {"The client certificate expired on %1", "i"},
                           {"The client certificate expires on %1", "i"},
                           {"Expired on %2: %3, on broker %1", "nin"},
                           {"Expires on %2: %3, on broker %1", "nin"},
                           {"This cannot be checked"},
                           {"This cannot be checked in full"},
                           {"Not connected"},
                           {"The cluster is unreachable"},
                           {"Log directory %2 of broker %1 is offline", "nn"},
                           {"Broker %1 does not report its disk space", "n"},
                           {"Broker %1 is %2% full, with %3 free in %4", "nian"},
                           {"Cannot connect: %1", "n"},
                           {"The cluster is responding"},
                           {"This connection does not use TLS"},
                           {"The group's lag is not known yet"},
                           {"The group has no lag"},
                           {"The group is %1 behind", "q"},
                           {"A member holds partition %2 of %1 but commits nothing, with %3 unread", "niq"},
                           {"No member reads partition %2 of %1, with %3 unread", "niq"},
                           {"The group gets no further in partition %2 of %1, with %3 unread", "niq"},
                           {"No member reads %Ln partition(s), with %1 unread", "q"},
                           {"The group gets no further in %Ln partition(s), with %1 unread", "q"},
                           {"The group is stalled"},
                           {"The group is stopped"},
                           {"The group reads again, but has not recovered yet"},
                           {"%1 expired before the group read them", "q"},
                           {"Samsa did not watch all the time, but saw %1 expire unread", "q"},
                           {"No message has expired unread"},
                           {"Messages no longer expire unread"},
                           {"The topic has had no message for %1", "q"},
                           {"The topic gets messages again, but has not recovered yet"},
                           {"The topic gets messages again"},
                           {"The topic has not gone silent"},
                           {"The topic no longer exists"},
                           {"The cluster does not list this topic"},
                           {"The topic cannot be checked"},
                           {"Samsa has not watched the topic for long enough"},
                           {"No topic matches this pattern"},
                           {"No topic has gone silent"},
                           {"This problem has ended, and another one has begun"},
                           {"The problem is muted"},
                           {"Only muted problems are open"},
                           {"Samsa has not watched the group for long enough"},
                           {"The group is not stalled"},
                           {"The group is not stopped"},
                           {"The group is not visible"},
                           {"The cluster does not list this group"},
                           {"The group no longer exists"},
                           {"The group reads no topic"},
                           {"Not every group is visible"},
                           {"The cluster has no groups"},
                           {"No group matches this pattern"},
                           {"No group is stalled"},
                           {"No group is stopped"},
                           {"No group is behind"},
                           {"This connection has no Connect cluster"},
                           {"Waiting for Kafka Connect"},
                           {"No connector task has failed"},
                           {"%Ln failed task(s) in %1", "l"}});
    return wording;
}

} // namespace

QString rewordedAlert(const QString& stored) {
    static const StoredWording wording = makeAlertWording();
    return wording.reworded(stored);
}

} // namespace models::alerts
