// The wording of `samsa-broker --check` and of embedded-broker/settings.
#include "models/localcluster/engine_message_templates.h"

namespace models::localcluster {

std::span<const MessageTemplate> settingMessageTemplates() {
    static constexpr MessageTemplate kAll[] = {
        // The value of one setting.
        {"samsa-broker: %1", "1"},
        {QT_TRANSLATE_NOOP("models::Reason",
                           "'%1=%2' is not a valid broker property: it must have a name and fit on one line")},
        {QT_TRANSLATE_NOOP("models::Reason", "There is no setting %1.")},
        {QT_TRANSLATE_NOOP("models::Reason", "There is no setting %1. Did you mean %2?")},
        {QT_TRANSLATE_NOOP("models::Reason", "There is no per-listener setting %1.")},
        {QT_TRANSLATE_NOOP("models::Reason", "The setting %1 is given twice; keep one of the two lines.")},
        {QT_TRANSLATE_NOOP("models::Reason", "%1 must be %2."), "2"},
        {QT_TRANSLATE_NOOP("models::Reason", "%1 must be %2, not \"%3\"."), "2"},
        {QT_TRANSLATE_NOOP("models::Reason", "true or false")},
        {QT_TRANSLATE_NOOP("models::Reason", "a number")},
        {QT_TRANSLATE_NOOP("models::Reason", "a number from %1 to %2")},
        {QT_TRANSLATE_NOOP("models::Reason", "a number of at least %1")},
        {QT_TRANSLATE_NOOP("models::Reason", "a whole number")},
        {QT_TRANSLATE_NOOP("models::Reason", "a whole number from %1 to %2")},
        {QT_TRANSLATE_NOOP("models::Reason", "a whole number from %1 to %2, or -1")},
        {QT_TRANSLATE_NOOP("models::Reason", "a whole number of at least %1")},
        {QT_TRANSLATE_NOOP("models::Reason", "a whole number of at least %1, or -1")},
        {QT_TRANSLATE_NOOP("models::Reason", "* or a list of PARTITION:BROKER")},
        {QT_TRANSLATE_NOOP("models::Reason", "a list")},
        {QT_TRANSLATE_NOOP("models::Reason", "a list of %1")},
        {QT_TRANSLATE_NOOP("models::Reason", "earliest, latest, or by_duration:PT1H")},
        {QT_TRANSLATE_NOOP("models::Reason", "a text")},
        {QT_TRANSLATE_NOOP("models::Reason", "one of %1")},
        {QT_TRANSLATE_NOOP("models::Reason", "the name of a Java class")},
        {QT_TRANSLATE_NOOP("models::Reason", "a password")},
        {QT_TRANSLATE_NOOP("models::Reason", "given a value")},
        {QT_TRANSLATE_NOOP("models::Reason", "%1 cannot be used: %2."), "2"},
        {QT_TRANSLATE_NOOP("models::Reason", "%1 can only be %2 here, not \"%3\": %4."), "4"},
        {QT_TRANSLATE_NOOP("models::Reason", "Java classes are not loaded")},
        {QT_TRANSLATE_NOOP("models::Reason",
                           "Java classes are not loaded, so settings would change without the policy")},
        {QT_TRANSLATE_NOOP("models::Reason", "Java classes are not loaded, so clients would have no quota")},
        {QT_TRANSLATE_NOOP("models::Reason",
                           "Java classes are not loaded, so ${...} in other values would be taken literally")},
        {QT_TRANSLATE_NOOP("models::Reason",
                           "Java classes are not loaded, so topics would be created without the policy")},
        {QT_TRANSLATE_NOOP("models::Reason", "Java classes are not loaded, so this class would not check logins")},
        {QT_TRANSLATE_NOOP("models::Reason", "no other authorizer can be loaded")},
        {QT_TRANSLATE_NOOP("models::Reason", "no other class can be loaded")},
        {QT_TRANSLATE_NOOP("models::Reason", "no other host name check is available")},
        {QT_TRANSLATE_NOOP("models::Reason", "a login lasts until its connection closes")},
        {QT_TRANSLATE_NOOP("models::Reason", "there is no tiered storage")},
        {QT_TRANSLATE_NOOP("models::Reason", "older versions are not secure")},
        {QT_TRANSLATE_NOOP("models::Reason", "the principal of a certificate is its full name")},
        {QT_TRANSLATE_NOOP("models::Reason", "Invalid value %1 for configuration %2: %3"), "3"},
        {QT_TRANSLATE_NOOP("models::Reason", "Value must be between %1 and %2 or equal to -1")},
        {QT_TRANSLATE_NOOP("models::Reason", "Value must be at least %1")},
        {QT_TRANSLATE_NOOP("models::Reason", "Value must be no more than %1")},
        {QT_TRANSLATE_NOOP("models::Reason", "Expected value to be either true or false")},
        {QT_TRANSLATE_NOOP("models::Reason", "Not a number of type %1")},
        {QT_TRANSLATE_NOOP("models::Reason", "String must be one of: %1")},
        {QT_TRANSLATE_NOOP("models::Reason", "String must be non-empty")},
        {QT_TRANSLATE_NOOP("models::Reason", "Configuration '%1' must not be empty.")},
        {QT_TRANSLATE_NOOP("models::Reason", "Configuration '%1' values must not be empty.")},
        {QT_TRANSLATE_NOOP(
            "models::Reason",
            "Apache Kafka stored %1 at its first start and ignores a new value in its properties file. Start the "
            "cluster and run 'kafka-configs.sh --alter --entity-type brokers --entity-default --add-config %1=%2'")},

        // Settings that do not fit together.
        {QT_TRANSLATE_NOOP("models::Reason", "%1 has \"%2\", which is not of the form %3.")},
        {QT_TRANSLATE_NOOP("models::Reason", "%1 names the listener %2 twice.")},
        {QT_TRANSLATE_NOOP("models::Reason", "controller.quorum.voters names the controller %1 twice.")},
        {QT_TRANSLATE_NOOP("models::Reason",
                           "process.roles must specify this node's roles: broker, controller, or broker,controller.")},
        {QT_TRANSLATE_NOOP("models::Reason", "node.id must be set to a number that is unique within the cluster.")},
        {QT_TRANSLATE_NOOP("models::Reason", "node.id and broker.id differ; keep node.id only.")},
        {QT_TRANSLATE_NOOP(
            "models::Reason",
            "controller.listener.names must name the listener of the controller quorum, such as CONTROLLER.")},
        {QT_TRANSLATE_NOOP("models::Reason", "listener.security.protocol.map has no entry for the listener %1. Add its "
                                             "protocol, such as %1:PLAINTEXT, to the existing entries.")},
        {QT_TRANSLATE_NOOP("models::Reason", "listener.security.protocol.map has %1 for the listener %2; it must be "
                                             "PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL.")},
        {QT_TRANSLATE_NOOP("models::Reason", "listeners has no address for the controller listener %1.")},
        {QT_TRANSLATE_NOOP("models::Reason",
                           "listeners has a controller listener, but process.roles does not include controller.")},
        {QT_TRANSLATE_NOOP("models::Reason", "listeners has no address for clients: only controller listeners.")},
        {QT_TRANSLATE_NOOP("models::Reason", "inter.broker.listener.name and security.inter.broker.protocol serve the "
                                             "same purpose; keep only one of them.")},
        {QT_TRANSLATE_NOOP("models::Reason", "inter.broker.listener.name is %1, which is not in listeners.")},
        {QT_TRANSLATE_NOOP("models::Reason", "samsa.link.secret.file must be set when nodes connect over a SASL "
                                             "listener: they log in with the cluster's secret.")},
        {QT_TRANSLATE_NOOP("models::Reason", "samsa.link.secret.file must be set when an authorizer is configured: "
                                             "without the cluster's secret any client could impersonate a node.")},
        {QT_TRANSLATE_NOOP("models::Reason", "advertised.listeners has \"%1\", which no client can connect to.")},
        {QT_TRANSLATE_NOOP("models::Reason", "advertised.listeners has %1, which is not in listeners.")},
        {QT_TRANSLATE_NOOP("models::Reason",
                           "controller.quorum.voters must list the controllers: id@host:port, separated by commas. For "
                           "a dynamic quorum, set controller.quorum.bootstrap.servers instead.")},
        {QT_TRANSLATE_NOOP("models::Reason",
                           "controller.quorum.voters must list the controllers to contact when samsa.link.secret.file "
                           "is set: a node has to know the id of the node it logs in to.")},
        {QT_TRANSLATE_NOOP(
            "models::Reason",
            "controller.quorum.voters does not list this node, %1, though process.roles includes controller.")},
        {QT_TRANSLATE_NOOP(
            "models::Reason",
            "controller.quorum.voters lists this node, %1, though process.roles does not include controller.")},
        {QT_TRANSLATE_NOOP("models::Reason", "log.dirs must name at least one directory.")},
        {QT_TRANSLATE_NOOP("models::Reason", "log.dirs names %1 twice.")},
        {QT_TRANSLATE_NOOP("models::Reason",
                           "broker.heartbeat.interval.ms must be at most half of broker.session.timeout.ms.")},
        {QT_TRANSLATE_NOOP("models::Reason", "sasl.enabled.mechanisms must name a mechanism for the listener %1.")},
        {QT_TRANSLATE_NOOP("models::Reason", "sasl.enabled.mechanisms has %1; the listener %2 supports %3.")},
        {QT_TRANSLATE_NOOP("models::Reason", "listener.name.%1.plain.sasl.jaas.config must list the PLAIN users: %2")},
        {QT_TRANSLATE_NOOP("models::Reason",
                           "%1 must be PEM for the listener %2, not %3: Java key stores are not supported.")},
        {QT_TRANSLATE_NOOP("models::Reason",
                           "The listener %1 needs a certificate: either ssl.keystore.location, a PEM file with key and "
                           "certificates, or ssl.keystore.certificate.chain with ssl.keystore.key.")},
        {QT_TRANSLATE_NOOP("models::Reason",
                           "ssl.client.auth is %1 for the listener %2, but neither ssl.truststore.location nor "
                           "ssl.truststore.certificates is set to verify clients.")},

        // Why sasl.jaas.config cannot be used.
        {QT_TRANSLATE_NOOP("models::Reason", "it does not begin with a login module")},
        {QT_TRANSLATE_NOOP("models::Reason", "the login module is not followed by 'required'")},
        {QT_TRANSLATE_NOOP("models::Reason", "it does not end with a semicolon")},
        {QT_TRANSLATE_NOOP("models::Reason", "an option is not of the form name=\"value\"")},
        {QT_TRANSLATE_NOOP("models::Reason", "a value that begins with a digit, a dot or a minus sign must be quoted")},
        {QT_TRANSLATE_NOOP("models::Reason", "it has more than one login module")},
    };
    return kAll;
}

} // namespace models::localcluster
