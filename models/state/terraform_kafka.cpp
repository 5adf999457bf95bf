// The resources of the provider Mongey/kafka, which uses Kafka's admin API.
#include "models/access/names.h"
#include "models/state/terraform_writer.h"

namespace models::state::terraform {
namespace {

using namespace Qt::StringLiterals;

void writeKafkaProvider(Writer& writer) {
    QStringList servers;
    for (const auto& server : writer.target.servers)
        servers.append(quoted(server));
    const QString protocol = writer.target.securityProtocol.toUpper();
    Block provider(u"kafka"_s);
    provider.set(u"bootstrap_servers"_s, u'[' + servers.join(u", ") + u']')
        .set(u"tls_enabled"_s, protocol.endsWith(u"SSL") ? u"true"_s : u"false"_s);
    const QString mechanism = writer.target.saslMechanism.toLower().replace(u"sha-"_s, u"sha"_s);
    const bool hasPassword = protocol.startsWith(u"SASL") && (mechanism == u"plain" || mechanism.startsWith(u"scram"));
    if (hasPassword) {
        provider.setText(u"sasl_mechanism"_s, mechanism).set(u"sasl_username"_s, writer.variable(u"sasl_username"_s));
        provider.set(u"sasl_password"_s, writer.secretVariable(u"sasl_password"_s));
    }
    if (protocol.endsWith(u"SSL") || (protocol.startsWith(u"SASL") && !hasPassword))
        writer.notes.add(
            Writer::tr("The provider block has no certificates or tokens. Add those that the cluster needs."));
    writer.setProvider(u"Mongey/kafka"_s, provider);
}

/// The provider joins the parts of an ID with "|", and has no way to escape it.
QString kafkaImportId(Writer& writer, const QStringList& parts, const QString& name) {
    if (!parts.join(QString()).contains(u'|'))
        return quoted(parts.join(u'|'));
    writer.notes.add(Writer::tr("These have no import block, because their names contain \"|\":"), name);
    return {};
}

void writeKafkaAcl(Writer& writer, const client::AclRule& rule) {
    if (!isCommonAcl(rule))
        return writer.leaveOutAcl(rule);
    const QStringList arguments =
        u"acl_principal acl_host acl_operation acl_permission_type resource_type resource_name "
        "resource_pattern_type_filter"_s.split(u' ');
    const QStringList values{rule.principal,
                             rule.host,
                             access::nameOf(rule.operation),
                             isAllowed(rule) ? u"Allow"_s : u"Deny"_s,
                             access::nameOf(rule.resource).replace(u"Id"_s, u"ID"_s),
                             rule.name,
                             isPrefixed(rule) ? u"Prefixed"_s : u"Literal"_s};
    Block acl(u"kafka_acl"_s);
    for (qsizetype i = 0; i < arguments.size(); ++i)
        acl.setText(arguments[i], values[i]);
    writer.addResource(aclLabel(rule), acl, kafkaImportId(writer, values, access::sentenceOf(rule)));
}

void writeKafkaQuota(Writer& writer, const client::Quota& quota) {
    if (quota.entity.size() != 1)
        return writer.leaveOutQuota(quota);
    Block block(u"kafka_quota"_s);
    block.setText(u"entity_type"_s, quota.entity.firstKey());
    if (const auto& name = quota.entity.first())
        block.setText(u"entity_name"_s, *name);
    QMap<QString, QString> limits;
    for (const auto& [limit, value] : quota.limits.asKeyValueRange())
        limits.insert(limit, number(value));
    writer.addResource(quotaEntityName(quota.entity), block.setMap(u"config"_s, limits), {});
    writer.notes.add(Writer::tr("Quotas have no import block, because not every release of the provider can import "
                                "them. Applying them sets the same values again."));
}

void writeKafkaUsers(Writer& writer) {
    const auto names = writer.users();
    for (const auto& user : writer.target.scramUsers.value_or(QList<client::ScramUser>())) {
        if (!names.contains(user.name))
            continue;
        writer.needWriteOnlyArguments();
        const QString password = writer.secretVariable(u"password_"_s + user.name);
        for (const auto& credential : user.credentials) {
            const QString mechanism = access::nameOf(credential.mechanism);
            Block block(u"kafka_user_scram_credential"_s);
            block.setText(u"username"_s, user.name)
                .setText(u"scram_mechanism"_s, mechanism)
                .set(u"scram_iterations"_s, number(credential.iterations))
                .set(u"password_wo"_s, password);
            writer.addResource(user.name + u'_' + mechanism.right(3), block,
                               kafkaImportId(writer, {user.name, mechanism}, user.name),
                               Writer::Protection::PreventDestroy);
        }
    }
}

} // namespace

void writeForKafka(Writer& writer) {
    writeKafkaProvider(writer);
    const auto topics = writer.topics();
    for (const auto& [name, topic] : topics.asKeyValueRange()) {
        Block block(u"kafka_topic"_s);
        block.setText(u"name"_s, name)
            .set(u"partitions"_s, number(topic.partitions))
            .set(u"replication_factor"_s, number(topic.replicas));
        QMap<QString, QString> config;
        for (const auto& [setting, value] : topic.config->asKeyValueRange())
            config.insert(setting, quoted(value));
        if (!config.isEmpty())
            block.setMap(u"config"_s, config);
        writer.addResource(name, block, quoted(name), Writer::Protection::PreventDestroy);
    }
    writeKafkaUsers(writer);
    for (const auto& rule : writer.state.acls.value_or(QList<client::AclRule>()))
        writeKafkaAcl(writer, rule);
    for (const auto& quota : writer.state.quotas.value_or(QList<client::Quota>()))
        writeKafkaQuota(writer, quota);
    writer.leaveOutSchemas();
    writer.leaveOutConnectors();
}

} // namespace models::state::terraform
