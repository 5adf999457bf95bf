// The wording of embedded-broker/cluster.
#include "models/localcluster/engine_message_templates.h"

namespace models::localcluster {

std::span<const MessageTemplate> clusterMessageTemplates() {
    static constexpr MessageTemplate kAll[] = {
        // Names, files and ports.
        {QT_TRANSLATE_NOOP("models::Reason", "'%1' is not a valid cluster name: use 1 to 64 letters, digits, '.', '_' "
                                             "or '-', beginning with a letter, a digit or '_'")},
        {QT_TRANSLATE_NOOP("models::Reason", "there is no cluster named '%1'; 'samsa cluster list' shows existing "
                                             "clusters, 'samsa cluster up %1' creates one")},
        {QT_TRANSLATE_NOOP("models::Reason", "%1 cannot be read (%2); remove the directory %3 to start over"), "2"},
        {QT_TRANSLATE_NOOP("models::Reason", "it is not a JSON object")},
        {QT_TRANSLATE_NOOP("models::Reason", "it has no nodes, or too many")},
        {QT_TRANSLATE_NOOP("models::Reason", "%1 has version %2, but this program supports version %3")},
        {QT_TRANSLATE_NOOP("models::Reason", "%1 is invalid; remove the cluster's directory to start over")},
        {QT_TRANSLATE_NOOP("models::Reason", "a local broker has 1 to %1 log directories, not %2")},
        {QT_TRANSLATE_NOOP("models::Reason", "a local cluster has 0 to %1 racks, not %2")},
        {QT_TRANSLATE_NOOP("models::Reason", "a local cluster has 1 to %1 brokers, not %2")},
        {QT_TRANSLATE_NOOP("models::Reason", "the cluster already has the maximum of %1 brokers")},
        {QT_TRANSLATE_NOOP("models::Reason", "the first port must leave room for %1 ports: choose one from 1 to %2")},
        {QT_TRANSLATE_NOOP("models::Reason",
                           "there is no block of free ports from %1 to %2; specify a port with --port")},
        {QT_TRANSLATE_NOOP("models::Reason", "port %1 is in use by another program")},
        {QT_TRANSLATE_NOOP("models::Reason", "%1; choose another port, or leave it empty to use a free one"), "1"},
        {QT_TRANSLATE_NOOP("models::Reason", "%1. Stop that program (find it with 'ss -ltnp sport = :%2'), or run "
                                             "'samsa cluster up %3 --registry-port PORT' with a different port"),
         "1"},
        {QT_TRANSLATE_NOOP("models::Reason",
                           "the path of the folder for clusters contains a control character or is not valid UTF-8, so "
                           "brokers cannot be configured with it; set SAMSA_HOME to another folder")},
        {QT_TRANSLATE_NOOP("models::Reason", "%1 exceeds the limit of %2 bytes")},
        {QT_TRANSLATE_NOOP("models::Reason", "%1 is locked by another process")},

        // Programs.
        {QT_TRANSLATE_NOOP("models::Reason",
                           "%1; install samsa-supervisor beside this program, or set SAMSA_SUPERVISOR")},
        {QT_TRANSLATE_NOOP("models::Reason",
                           "%1 is missing: install samsa-broker beside this program, or set SAMSA_BROKER")},
        {QT_TRANSLATE_NOOP("models::Reason",
                           "%1 is missing: install samsa-registry beside this program, or set SAMSA_REGISTRY")},
        {QT_TRANSLATE_NOOP(
            "models::Reason",
            "Apache Kafka needs Java, which was not found: install a JRE (17 or newer) or set JAVA_HOME")},
        {QT_TRANSLATE_NOOP(
            "models::Reason",
            "specify where Apache Kafka is installed: --kafka-home DIR, the directory that contains libs/ and bin/")},
        {QT_TRANSLATE_NOOP("models::Reason", "%1 is not a Kafka home: it has no libs/ directory")},
        {QT_TRANSLATE_NOOP(
            "models::Reason",
            "%1 cannot be on Java's class path because it contains a colon; move Apache Kafka, or pass a link to it")},

        // The supervisor.
        {QT_TRANSLATE_NOOP("models::Reason", "the cluster '%1' is down; start it with 'samsa cluster up %1'")},
        {QT_TRANSLATE_NOOP("models::Reason", "the cluster '%1' is running; run 'samsa cluster down %1' first")},
        {QT_TRANSLATE_NOOP("models::Reason",
                           "the cluster '%1' is running with different settings; run 'samsa cluster down %1' first")},
        {QT_TRANSLATE_NOOP("models::Reason", "the cluster '%1' is not secure")},
        {QT_TRANSLATE_NOOP("models::Reason", "the cluster is shutting down; try again once it has stopped")},
        {QT_TRANSLATE_NOOP("models::Reason", "the cluster's supervisor has exited")},
        {QT_TRANSLATE_NOOP("models::Reason", "the cluster's supervisor exited without responding")},
        {QT_TRANSLATE_NOOP("models::Reason", "the cluster's supervisor sent a line that is too long")},
        {QT_TRANSLATE_NOOP("models::Reason", "the cluster's supervisor did not respond within %1 ms")},
        {QT_TRANSLATE_NOOP("models::Reason", "the cluster's supervisor did not exit within %1 ms")},
        {QT_TRANSLATE_NOOP("models::Reason", "another supervisor still holds %1; see %2")},
        {QT_TRANSLATE_NOOP("models::Reason", "protocol error on the supervisor connection: %1"), "1"},
        {QT_TRANSLATE_NOOP("models::Reason", "a message that is not a JSON object")},
        {QT_TRANSLATE_NOOP("models::Reason", "an event of an unknown kind")},
        {QT_TRANSLATE_NOOP("models::Reason", "this supervisor does not support the call '%1'; it may be older than the "
                                             "calling program: stop the cluster and start it again")},
        {QT_TRANSLATE_NOOP("models::Reason",
                           "the rewind could not be completed: %1. Fix that, and 'samsa cluster up %2' completes it"),
         "1"},

        // A cluster of that name exists.
        {QT_TRANSLATE_NOOP("models::Reason", "the cluster '%1' exists and has %2 brokers, not %3; 'samsa cluster add "
                                             "%1' adds one, 'samsa cluster down %1 --delete' removes the cluster")},
        {QT_TRANSLATE_NOOP(
             "models::Reason",
             "the cluster '%1' exists and %2; remove it with 'samsa cluster down %1 --delete', or choose another name"),
         "2"},
        {QT_TRANSLATE_NOOP("models::Reason", "its engine is %1")},
        {QT_TRANSLATE_NOOP("models::Reason", "is not secure")},
        {QT_TRANSLATE_NOOP("models::Reason", "has no racks")},
        {QT_TRANSLATE_NOOP("models::Reason", "was created with --log-dirs %1")},
        {QT_TRANSLATE_NOOP("models::Reason", "was created with --racks %1")},

        // A move to other ports.
        {QT_TRANSLATE_NOOP("models::Reason", "the cluster '%1' is running, and its first port is %2; to move it, run "
                                             "'samsa cluster down %1' first, which keeps its data")},
        {QT_TRANSLATE_NOOP("models::Reason", "the cluster '%1' cannot move to other ports, because it sets %2; change "
                                             "the ports in that setting instead")},
        {QT_TRANSLATE_NOOP("models::Reason", "the cluster '%1' cannot move to other ports, because its dynamic quorum "
                                             "stores the controllers' addresses")},
        {QT_TRANSLATE_NOOP("models::Reason",
                           "the cluster '%1' cannot move to other ports, because its snapshot '%2' has a dynamic "
                           "quorum, which stores the controllers' addresses; delete that snapshot first")},
        {QT_TRANSLATE_NOOP("models::Reason", "port %1 belongs to the cluster's schema registry")},
        {QT_TRANSLATE_NOOP("models::Reason", "%1; the cluster keeps its ports"), "1"},
        {QT_TRANSLATE_NOOP("models::Reason", "the listener %1 cannot move, because port %2 is forwarded to its port "
                                             "%3; give it other ports with --listen")},

        // Access from other machines, as forWindow() words it.
        {QT_TRANSLATE_NOOP("models::Reason", "%1 is not an address of this machine")},
        {QT_TRANSLATE_NOOP("models::Reason", "%1 is not an address of this machine (%2)")},
        {QT_TRANSLATE_NOOP("models::Reason", "%1 is not an address of this machine; available addresses: %2")},
        {QT_TRANSLATE_NOOP("models::Reason", "%1 is not an address of this machine (%2); available addresses: %3")},
        {QT_TRANSLATE_NOOP("models::Reason", "port %1 leaves no room for the other brokers' ports")},
        {QT_TRANSLATE_NOOP("models::Reason",
                           "this cluster has no passwords: anyone who can reach %1 could read, change and delete all "
                           "its data. Create a secure cluster, or explicitly allow access without a password."),
         "1"},
        {QT_TRANSLATE_NOOP("models::Reason", "this machine")},
        {QT_TRANSLATE_NOOP("models::Reason", "a line takes an address of this machine, such as 172.17.0.1 or 0.0.0.0, "
                                             "or NAME://ADDRESS:PORT, not '%1'")},
        {QT_TRANSLATE_NOOP(
            "models::Reason",
            "the address must be followed by a host, such as host.docker.internal, or HOST:PORT, not '%1'")},
        {QT_TRANSLATE_NOOP("models::Reason", "specify after the address how remote clients reach this machine, because "
                                             "they cannot connect to %1: a name such as host.docker.internal")},
        {QT_TRANSLATE_NOOP("models::Reason",
                           "specify after the address how remote clients reach this machine, because they cannot "
                           "connect to %1: a name such as host.docker.internal, or one of %2")},
        {QT_TRANSLATE_NOOP("models::Reason", "the listener %1 already exists; choose a different name")},
        {QT_TRANSLATE_NOOP("models::Reason", "--listen names the listener %1 twice")},

        // Nodes and the schema registry.
        {QT_TRANSLATE_NOOP("models::Reason",
                           "the cluster '%1' has no node %2; 'samsa cluster status %1' lists its nodes")},
        {QT_TRANSLATE_NOOP("models::Reason", "the node no longer exists")},
        {QT_TRANSLATE_NOOP("models::Reason", "node %1 is not %2: it is %3"), "23"},
        {QT_TRANSLATE_NOOP("models::Reason", "alive")},
        {QT_TRANSLATE_NOOP("models::Reason", "down")},
        {QT_TRANSLATE_NOOP("models::Reason", "running")},
        {QT_TRANSLATE_NOOP("models::Reason", "paused")},
        {QT_TRANSLATE_NOOP("models::Reason", "starting")},
        {QT_TRANSLATE_NOOP("models::Reason", "stopping")},
        {QT_TRANSLATE_NOOP("models::Reason", "stopped")},
        {QT_TRANSLATE_NOOP("models::Reason", "killed")},
        {QT_TRANSLATE_NOOP("models::Reason", "crashed")},
        {QT_TRANSLATE_NOOP("models::Reason", "node %1 was not started: %2"), "2"},
        {QT_TRANSLATE_NOOP("models::Reason", "node %1 cannot start: %2. Run 'samsa cluster up %3' with a different "
                                             "--listen, or with '--listen localhost' to listen on this machine only"),
         "2"},
        {QT_TRANSLATE_NOOP(
             "models::Reason",
             "node %1 cannot start: %2. Stop that program (find it with 'ss -ltnp sport = :%3'), or move the "
             "stopped cluster to free ports with 'samsa cluster up %4 --port 0', which keeps its data"),
         "2"},
        {QT_TRANSLATE_NOOP("models::Reason", "node %1 %2 before it was ready; it printed nothing"), "2"},
        {QT_TRANSLATE_NOOP("models::Reason", "node %1 %2 before it was ready. The end of its log:"), "2"},
        {QT_TRANSLATE_NOOP("models::Reason", "node %1 %2 before it was paused"), "2"},
        {QT_TRANSLATE_NOOP("models::Reason", "The other nodes are running.")},
        {QT_TRANSLATE_NOOP("models::Reason", "ended")},
        {QT_TRANSLATE_NOOP("models::Reason", "ended by signal %1 (%2)")},
        {QT_TRANSLATE_NOOP("models::Reason", "ended with exit code %1")},
        {QT_TRANSLATE_NOOP("models::Reason", "did not start in time and was killed")},
        {QT_TRANSLATE_NOOP("models::Reason", "did not stop in time and was killed")},
        {QT_TRANSLATE_NOOP("models::Reason", "%1 should be its directory but is a file: move the file elsewhere")},
        {QT_TRANSLATE_NOOP("models::Reason",
                           "its disk is missing: the directory %1 is empty or not formatted, though the node has run "
                           "before. If it is just unmounted, mount it and run 'samsa cluster restart %2 %3'; if it is "
                           "lost, 'samsa cluster replace-disk %2 %3' restores the node from the others")},
        {QT_TRANSLATE_NOOP("models::Reason",
                           "its disk was replaced: its data will be restored from the other nodes at the next start")},
        {QT_TRANSLATE_NOOP("models::Reason", "the schema registry cannot start: %1"), "1"},
        {QT_TRANSLATE_NOOP("models::Reason", "the schema registry %1 before it was ready. The end of its log:"), "1"},
        {QT_TRANSLATE_NOOP("models::Reason", "the schema registry ended by signal %1 (%2)")},
        {QT_TRANSLATE_NOOP("models::Reason", "the schema registry ended with exit code %1")},
        {QT_TRANSLATE_NOOP("models::Reason", "cannot start: %1"), "1"},

        // Feature levels.
        {QT_TRANSLATE_NOOP("models::Reason", "the cluster '%1' runs Apache Kafka: raise its feature levels with "
                                             "Kafka's own 'bin/kafka-features.sh --bootstrap-server %2 upgrade'")},
        {QT_TRANSLATE_NOOP("models::Reason",
                           "not every node of the cluster '%1' is running, and all of them must support a new feature "
                           "level; start the cluster with 'samsa cluster up %1'")},
        {QT_TRANSLATE_NOOP("models::Reason", "the feature levels of the cluster '%1' were not raised: %2"), "2"},
    };
    return kAll;
}

} // namespace models::localcluster
