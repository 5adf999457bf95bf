// The resources of the provider confluentinc/confluent.
#include "models/access/names.h"
#include "models/connect/secret_masking.h"
#include "models/state/terraform_writer.h"

#include <QRegularExpression>

namespace models::state::terraform {
namespace {

using namespace Qt::StringLiterals;

bool isConfluentSetting(const QString& name) {
    static const QStringList editable =
        u"cleanup.policy delete.retention.ms max.compaction.lag.ms max.message.bytes message.timestamp.after.max.ms "
        "message.timestamp.before.max.ms message.timestamp.difference.max.ms message.timestamp.type "
        "min.compaction.lag.ms min.insync.replicas retention.bytes retention.ms segment.bytes segment.ms"_s.split(u' ');
    return editable.contains(name) || name.startsWith(u"confluent.");
}

/// "DescribeConfigs" becomes "DESCRIBE_CONFIGS".
QString upperSnakeCase(QString name) {
    static const QRegularExpression boundary(u"(?<=[a-z])(?=[A-Z])"_s);
    return name.replace(boundary, u"_"_s).toUpper();
}

class ConfluentWriter {
public:
    explicit ConfluentWriter(Writer& writer)
        : m_writer(writer)
        , m_cluster(writer.variable(u"kafka_id"_s, writer.target.service)) {}

    void write() {
        m_provider.set(u"kafka_rest_endpoint"_s, m_writer.variable(u"kafka_rest_endpoint"_s));
        addLogin(u"kafka"_s);
        const auto topics = m_writer.topics();
        for (const auto& [name, topic] : topics.asKeyValueRange())
            writeTopic(name, topic);
        for (const auto& name : m_writer.users().keys())
            m_writer.notes.add(Writer::tr("Confluent Cloud has no SCRAM users, so these are left out:"), name);
        for (const auto& rule : m_writer.state.acls.value_or(QList<client::AclRule>()))
            writeAcl(rule);
        for (const auto& quota : m_writer.state.quotas.value_or(QList<client::Quota>()))
            writeQuota(quota);
        if (m_writer.state.schemas)
            writeSchemas(*m_writer.state.schemas);
        for (const auto& connectors : m_writer.state.connectors.value_or(QMap<QString, Connectors>()))
            for (const auto& [name, connector] : connectors.asKeyValueRange())
                writeConnector(name, connector);
        m_writer.setProvider(u"confluentinc/confluent"_s, m_provider);
    }

private:
    void addLogin(const QString& api) {
        for (const auto& name : {QString(api + u"_api_key"_s), QString(api + u"_api_secret"_s)})
            m_provider.set(name, m_writer.secretVariable(name));
    }
    [[nodiscard]] Block clusterBlock() const { return Block(u"kafka_cluster"_s).set(u"id"_s, m_cluster); }
    /// Whatever belongs to an environment is reached with a Cloud API key.
    Block environmentBlock() {
        if (m_environment.isEmpty()) {
            m_environment = m_writer.variable(u"environment_id"_s, m_writer.target.project);
            addLogin(u"cloud"_s);
        }
        return Block(u"environment"_s).set(u"id"_s, m_environment);
    }
    void checkPrincipal(const QString& user) {
        static const QRegularExpression known(uR"(\A((sa|u|pool|group)-.+|\*)\z)"_s);
        if (!known.match(user).hasMatch())
            m_writer.notes.add(Writer::tr("The provider expects the IDs of service accounts, such as sa-abc123. "
                                          "Replace these principals:"),
                               user);
    }

    void writeTopic(const QString& name, const Topic& topic) {
        Block block(u"confluent_kafka_topic"_s);
        block.setText(u"topic_name"_s, name).set(u"partitions_count"_s, number(topic.partitions)).add(clusterBlock());
        if (topic.replicas != 3)
            m_writer.notes.add(Writer::tr("Confluent Cloud always keeps 3 replicas, so the replication factor of these "
                                          "topics is left out:"),
                               name);
        QMap<QString, QString> config;
        for (const auto& [setting, value] : topic.config->asKeyValueRange())
            if (m_writer.target.isSource || isConfluentSetting(setting))
                config.insert(setting, quoted(value));
            else
                m_writer.leaveOutSetting(name, setting, value);
        if (!config.isEmpty())
            block.setMap(u"config"_s, config);
        m_writer.addResource(name, block, pathOf({m_cluster}, name), Writer::Protection::PreventDestroy);
    }

    void writeAcl(const client::AclRule& rule) {
        if (!isCommonAcl(rule) || rule.host != access::kWildcard)
            return m_writer.leaveOutAcl(rule);
        checkPrincipal(rule.principal.section(u':', 1));
        const QStringList arguments =
            u"resource_type resource_name pattern_type principal host operation permission"_s.split(u' ');
        const QStringList values{upperSnakeCase(access::nameOf(rule.resource)),
                                 rule.name,
                                 isPrefixed(rule) ? u"PREFIXED"_s : u"LITERAL"_s,
                                 rule.principal,
                                 rule.host,
                                 upperSnakeCase(access::nameOf(rule.operation)),
                                 isAllowed(rule) ? u"ALLOW"_s : u"DENY"_s};
        Block block(u"confluent_kafka_acl"_s);
        for (qsizetype i = 0; i < arguments.size(); ++i)
            block.setText(arguments[i], values[i]);
        const QString all = values.join(QString());
        const bool canImport = !all.contains(u'#') && !all.contains(u'/');
        if (!canImport)
            m_writer.notes.add(Writer::tr("These have no import block, because their names contain \"#\" or \"/\":"),
                               access::sentenceOf(rule));
        m_writer.addResource(aclLabel(rule), block.add(clusterBlock()),
                             canImport ? pathOf({m_cluster}, values.join(u'#')) : QString());
    }

    void writeQuota(const client::Quota& quota) {
        auto limits = quota.limits;
        const double ingress = limits.take(u"producer_byte_rate"_s);
        const double egress = limits.take(u"consumer_byte_rate"_s);
        if (quota.entity.keys() != QStringList{u"user"_s} || ingress <= 0 || egress <= 0) // It takes only both rates.
            return m_writer.leaveOutQuota(quota);
        for (const auto& limit : limits.keys())
            m_writer.leaveOutQuota(quota, limit);
        const auto& user = quota.entity.first();
        if (user)
            checkPrincipal(*user);
        const QString name = quotaEntityName(quota.entity);
        Block block(u"confluent_kafka_client_quota"_s);
        block.setText(u"display_name"_s, name)
            .set(u"principals"_s, u'[' + quoted(user.value_or(u"<default>"_s)) + u']')
            .add(Block(u"throughput"_s)
                     .setText(u"ingress_byte_rate"_s, number(ingress))
                     .setText(u"egress_byte_rate"_s, number(egress)))
            .add(clusterBlock())
            .add(environmentBlock());
        m_writer.addResource(name, block, m_writer.opaqueId({}, {}, Writer::tr("the quota of %1").arg(name)));
    }

    void writeSchemas(const Schemas& schemas) {
        const QString registry = m_writer.variable(u"schema_registry_id"_s);
        m_provider.set(u"schema_registry_id"_s, registry)
            .set(u"schema_registry_rest_endpoint"_s, m_writer.variable(u"schema_registry_rest_endpoint"_s));
        addLogin(u"schema_registry"_s);
        if (!schemas.compatibility.isEmpty())
            m_writer.addResource(u"global"_s,
                                 Block(u"confluent_schema_registry_cluster_config"_s)
                                     .setText(u"compatibility_level"_s, schemas.compatibility),
                                 registry);
        const auto subjects = schemas.subjects.value_or(QMap<QString, Subject>());
        for (const auto& [name, subject] : subjects.asKeyValueRange()) {
            if (const auto* schema = m_writer.latestSchema(name, subject)) {
                Block block(u"confluent_schema"_s);
                block.setText(u"subject_name"_s, name)
                    .setText(u"format"_s, schema->type)
                    .setText(u"schema"_s, QString::fromUtf8(schema->text));
                for (const auto& reference : schema->references) {
                    // The state counts a subject's versions from 1, and the registry has numbers of its own.
                    const int version =
                        subjects.value(reference.subject).numbers.value(reference.version - 1, reference.version);
                    block.add(Block(u"schema_reference"_s)
                                  .setText(u"name"_s, reference.name)
                                  .setText(u"subject_name"_s, reference.subject)
                                  .set(u"version"_s, number(version)));
                }
                m_writer.addResource(name, block, pathOf({registry}, name + u"/latest"_s),
                                     Writer::Protection::PreventDestroy);
            }
            if (!subject.compatibility.isEmpty())
                m_writer.addResource(name,
                                     Block(u"confluent_subject_config"_s)
                                         .setText(u"subject_name"_s, name)
                                         .setText(u"compatibility_level"_s, subject.compatibility),
                                     pathOf({registry}, name));
        }
    }

    void writeConnector(const QString& name, const Connector& connector) {
        Block block(u"confluent_connector"_s);
        block.add(environmentBlock()).add(clusterBlock());
        if (connector.state != connect::State::Running)
            block.setText(u"status"_s, u"PAUSED"_s);
        if (connector.state == connect::State::Stopped)
            m_writer.notes.add(Writer::tr("The provider cannot stop a connector, so these are paused instead:"), name);
        if (!m_writer.target.isSource)
            m_writer.notes.add(Writer::tr("Confluent Cloud's connectors have classes and settings of their own, so "
                                          "review these:"),
                               name);
        auto settings = m_writer.connectorSettings(name, connector);
        QMap<QString, QString> secrets;
        for (const auto& [setting, value] : connector.config.asKeyValueRange())
            if (connect::hasMask(value))
                secrets.insert(setting, settings.take(setting));
        block.setMap(u"config_nonsensitive"_s, settings).setMap(u"config_sensitive"_s, secrets);
        m_writer.addResource(name, block, pathOf({m_environment, m_cluster}, name), Writer::Protection::PreventDestroy);
    }

    Writer& m_writer;
    QString m_cluster;
    QString m_environment;
    Block m_provider{u"confluent"_s};
};

} // namespace

void writeForConfluent(Writer& writer) {
    ConfluentWriter(writer).write();
}

} // namespace models::state::terraform
