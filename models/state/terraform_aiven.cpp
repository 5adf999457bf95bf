// The resources of the provider aiven/aiven.
#include "models/access/names.h"
#include "models/state/terraform_writer.h"

#include <algorithm>

namespace models::state::terraform {
namespace {

using namespace Qt::StringLiterals;

/// The value of a topic setting in the provider's type for it. Empty if the provider lacks the setting.
QString aivenSettingValue(const QString& name, const QString& value) {
    static const QStringList strings =
        u"compression.type delete.retention.ms file.delete.delay.ms flush.messages flush.ms index.interval.bytes "
        "local.retention.bytes local.retention.ms max.compaction.lag.ms max.message.bytes message.format.version "
        "message.timestamp.difference.max.ms message.timestamp.type min.compaction.lag.ms min.insync.replicas "
        "retention.bytes retention.ms segment.bytes segment.index.bytes segment.jitter.ms segment.ms"_s.split(u' ');
    static const QStringList flags = u"diskless.enable message.downconversion.enable preallocate remote.storage.enable "
                                     "unclean.leader.election.enable"_s.split(u' ');
    if (strings.contains(name))
        return quoted(value);
    if (flags.contains(name))
        return value.trimmed().toLower() == u"true" ? u"true"_s : u"false"_s;
    if (name == u"message.timestamp.after.max.ms" || name == u"message.timestamp.before.max.ms")
        return QString::number(value.toLongLong());
    if (name == u"min.cleanable.dirty.ratio")
        return number(value.toDouble());
    if (name != u"cleanup.policy")
        return {};
    QStringList policies = QString(value).remove(u' ').split(u',', Qt::SkipEmptyParts);
    policies.sort(); // The provider takes "compact,delete" only in this order.
    return policies.isEmpty() ? QString() : quoted(policies.join(u','));
}

class AivenWriter {
public:
    explicit AivenWriter(Writer& writer)
        : m_writer(writer)
        , m_service{writer.variable(u"project"_s, writer.target.project),
                    writer.variable(u"service_name"_s, writer.target.service)} {}

    void write() {
        m_writer.setProvider(u"aiven/aiven"_s,
                             Block(u"aiven"_s).set(u"api_token"_s, m_writer.secretVariable(u"api_token"_s)));
        const auto topics = m_writer.topics();
        for (const auto& [name, topic] : topics.asKeyValueRange())
            writeTopic(name, topic);
        for (const auto& name : m_writer.users().keys())
            if (name == u"avnadmin")
                m_writer.notes.add(Writer::tr("The user avnadmin is left out, because it belongs to the service."));
            else
                m_writer.addResource(name, block(u"user"_s).setText(u"username"_s, name), pathOf(m_service, name),
                                     Writer::Protection::PreventDestroy);
        writeAcls();
        for (const auto& quota : m_writer.state.quotas.value_or(QList<client::Quota>()))
            writeQuota(quota);
        if (m_writer.state.schemas)
            writeSchemas(*m_writer.state.schemas);
        for (const auto& connectors : m_writer.state.connectors.value_or(QMap<QString, Connectors>()))
            for (const auto& [name, connector] : connectors.asKeyValueRange())
                writeConnector(name, connector);
    }

private:
    [[nodiscard]] Block block(const QString& type) const {
        return Block(u"aiven_kafka_"_s + type).set(u"project"_s, m_service[0]).set(u"service_name"_s, m_service[1]);
    }

    void writeTopic(const QString& name, const Topic& topic) {
        Block resource = block(u"topic"_s);
        resource.setText(u"topic_name"_s, name)
            .set(u"partitions"_s, number(topic.partitions))
            .set(u"replication"_s, number(topic.replicas));
        Block config(u"config"_s);
        for (const auto& [setting, value] : topic.config->asKeyValueRange()) {
            const QString expression = aivenSettingValue(setting, value);
            // The provider takes a local retention only together with the total one.
            if (expression.isEmpty() || (setting.startsWith(u"local.") && !topic.config->contains(setting.sliced(6))))
                m_writer.leaveOutSetting(name, setting, value);
            else
                config.set(QString(setting).replace(u'.', u'_'), expression);
        }
        if (!config.isEmpty())
            resource.add(config);
        m_writer.addResource(name, resource, pathOf(m_service, name), Writer::Protection::PreventDestroy);
    }

    void writeAcls() {
        for (const auto& [acl, id] : m_writer.simpleAcls()) {
            const QString name = QStringList{acl.user, acl.permission, acl.topic}.join(u' ');
            m_writer.addResource(QString(name).replace(u'*', u"all"_s),
                                 block(u"acl"_s)
                                     .setText(u"username"_s, acl.user)
                                     .setText(u"topic"_s, acl.topic)
                                     .setText(u"permission"_s, acl.permission),
                                 m_writer.opaqueId(m_service, id, name));
        }
        const auto rules = m_writer.nativeAcls();
        for (const auto& [rule, id] : rules.asKeyValueRange()) {
            if (rule.resource < client::AclResource::Topic || rule.resource > client::AclResource::User ||
                rule.operation < client::AclOperation::All || rule.operation > client::AclOperation::DescribeTokens) {
                m_writer.leaveOutAcl(rule);
                continue;
            }
            m_writer.addResource(aclLabel(rule),
                                 block(u"native_acl"_s)
                                     .setText(u"resource_type"_s, access::nameOf(rule.resource))
                                     .setText(u"resource_name"_s, rule.name)
                                     .setText(u"pattern_type"_s, isPrefixed(rule) ? u"PREFIXED"_s : u"LITERAL"_s)
                                     .setText(u"principal"_s, rule.principal)
                                     .setText(u"host"_s, rule.host)
                                     .setText(u"operation"_s, access::nameOf(rule.operation))
                                     .setText(u"permission_type"_s, isAllowed(rule) ? u"ALLOW"_s : u"DENY"_s),
                                 m_writer.opaqueId(m_service, id, access::sentenceOf(rule)));
        }
    }

    void writeQuota(const client::Quota& quota) {
        // Aiven spells the default of an entity type as the name "default".
        if (quota.entity.contains(u"ip"_s) || quota.entity.values().contains(u"default"_s))
            return m_writer.leaveOutQuota(quota);
        Block resource = block(u"quota"_s);
        QStringList id;
        for (const auto& type : {u"client-id"_s, u"user"_s}) {
            id.append(quota.entity.contains(type) ? quota.entity[type].value_or(u"default"_s) : QString());
            if (quota.entity.contains(type))
                resource.setText(QString(type).replace(u'-', u'_'), id.last());
        }
        bool hasLimit = false;
        for (const auto& [limit, value] : quota.limits.asKeyValueRange())
            if (limit.endsWith(u"_byte_rate") || limit == u"request_percentage") {
                resource.set(limit, number(value));
                hasLimit = true;
            } else {
                m_writer.leaveOutQuota(quota, limit);
            }
        if (hasLimit)
            m_writer.addResource(quotaEntityName(quota.entity), resource, pathOf(m_service, id.join(u'/')));
    }

    void writeSchemas(const Schemas& schemas) {
        if (!schemas.compatibility.isEmpty())
            m_writer.addResource(
                u"global"_s, block(u"schema_configuration"_s).setText(u"compatibility_level"_s, schemas.compatibility),
                pathOf(m_service));
        const auto subjects = schemas.subjects.value_or(QMap<QString, Subject>());
        for (const auto& [name, subject] : subjects.asKeyValueRange()) {
            if (!subject.versions.isEmpty() && !subject.versions.last().references.isEmpty()) {
                m_writer.notes.add(Writer::tr("These subjects are left out, because their schemas have references:"),
                                   name);
                continue;
            }
            const auto* schema = m_writer.latestSchema(name, subject);
            if (schema == nullptr)
                continue;
            Block resource = block(u"schema"_s);
            resource.setText(u"subject_name"_s, name).setText(u"schema_type"_s, schema->type);
            if (!subject.compatibility.isEmpty())
                resource.setText(u"compatibility_level"_s, subject.compatibility);
            m_writer.addResource(name, resource.setText(u"schema"_s, QString::fromUtf8(schema->text)),
                                 pathOf(m_service, name), Writer::Protection::PreventDestroy);
        }
    }

    void writeConnector(const QString& name, const Connector& connector) {
        if (connector.state != connect::State::Running)
            m_writer.notes.add(Writer::tr("The provider cannot express that these connectors are paused or stopped:"),
                               name);
        m_writer.addResource(name,
                             block(u"connector"_s)
                                 .setText(u"connector_name"_s, name)
                                 .setMap(u"config"_s, m_writer.connectorSettings(name, connector)),
                             pathOf(m_service, name), Writer::Protection::PreventDestroy);
    }

    Writer& m_writer;
    QStringList m_service; ///< The variables with the project and the service's name.
};

} // namespace

void writeForAiven(Writer& writer) {
    AivenWriter(writer).write();
}

} // namespace models::state::terraform
