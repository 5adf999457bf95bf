#include "models/series/event_wording.h"

#include "models/store/stored_wording.h"

namespace models::series {
namespace {

/// The texts are those of models/session, of the judge's events and of Services::addLocalEvent. ui_shell_test compares
/// them with the sources.
StoredWording makeEventWording() {
    StoredWording wording;
    wording.add("Events", {{"%1 more", "i", 'l'},
                           {"%1 and %2 more", "ni", 'l'},
                           {"broker %1", "i", 'b'},
                           {"brokers %1 and %2", "ni", 'b'},
                           {"broker %1 joined", "i"},
                           {"registered at %1", "n"},
                           {"broker %1 is down", "i"},
                           {"the cluster no longer lists it; it led %n partition(s)"},
                           {"the cluster no longer lists it"},
                           {"broker %1 is not responding", "i"},
                           {"the cluster still lists it at %1", "n"},
                           {"broker %1 is back", "i"},
                           {"it answers at %1", "n"},
                           {"no quorum"},
                           {"the quorum is back"},
                           {"node %1 leads", "i"},
                           {"quorum leader moved"},
                           {"from node %1 to node %2, epoch %3", "iii"},
                           {"%n partition(s) without a leader"},
                           {"%n leader(s) moved"},
                           {"%1  \u2192  %2", "lb"},
                           {"%n partition(s) have a leader again"},
                           {"broker %1 out of sync", "i"},
                           {"it left the in-sync set of %n partition(s)"},
                           {"%Ln partition(s) under min ISR"},
                           {"writes with acks=all are refused: %1", "l"},
                           {"broker %1 back in sync", "i"},
                           {"broker %1 catching up", "i"},
                           {"it joined the in-sync set of %n partition(s); all its replicas are in sync"},
                           {"it joined the in-sync set of %n partition(s)"},
                           {"%1 topics no longer visible", "a"},
                           {"%1 topics visible again", "a"},
                           {"%1 groups no longer visible", "a"},
                           {"%1 groups visible again", "a"},
                           {"%1 groups appeared", "a"},
                           {"%1 groups removed", "a"},
                           {"%1 groups rebalancing", "a"},
                           {"%1 groups are stable", "a"},
                           {"group appeared"},
                           {"group rebalancing"},
                           {"group is stable"},
                           {"%1, %n member(s)", "n"}});
    wording.add("VisibilityTracker", {{"group removed"},
                                      {"%1: this login is no longer allowed to describe it", "n"},
                                      {"%1: it was deleted, or this login is no longer allowed to describe it", "n"},
                                      {"topic no longer visible"},
                                      {"group no longer visible"},
                                      {"topic visible again"},
                                      {"group visible again"}});
    wording.add("ProblemEvents", {{"group stalled"},           {"group no longer stalled"},
                                  {"group may be stalled"},    {"group no longer looks stalled"},
                                  {"group stopped"},           {"group no longer stopped"},
                                  {"group falling behind"},    {"group no longer behind"},
                                  {"group keeps rebalancing"}, {"group has settled"},
                                  {"messages expired unread"}, {"messages no longer expire unread"},
                                  {"topic went silent"},       {"topic no longer silent"},
                                  {"connector failed"},        {"connector has recovered"},
                                  {"dead letters waiting"},    {"dead letters no longer waiting"},
                                  {"backup needs attention"},  {"backup no longer needs attention"}});
    wording.add("HealthEvidence",
                {{"%1 of its %2 voters do not answer", "ii"}, {"the brokers cannot reach an active controller"}});
    // These say why the cluster was lost, and how a node's process ended.
    wording.add("models::Reason", {{"the broker at %1 is not responding", "n"},
                                   {"ended"},
                                   {"ended by signal %1 (%2)", "in"},
                                   {"ended with exit code %1", "i"},
                                   {"did not start in time and was killed"},
                                   {"did not stop in time and was killed"}});
    wording.add("models::session::ClusterSession", {{"no response"}, {"the cluster responds again"}});
    wording.add("models::workbench::Services", {{"broker %1 killed", "i"},
                                                {"broker %1 died", "i"},
                                                {"broker %1 paused", "i"},
                                                {"its process is frozen, its connections stay open"},
                                                {"broker %1 started", "i"},
                                                {"disk of broker %1", "i"}});
    return wording;
}

} // namespace

QString rewordedEvent(const QString& stored) {
    static const StoredWording wording = makeEventWording();
    return wording.reworded(stored);
}

} // namespace models::series
