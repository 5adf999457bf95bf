// The resources of the provider ovh/ovh.
#include "models/state/terraform_writer.h"

namespace models::state::terraform {
namespace {

using namespace Qt::StringLiterals;

constexpr qint64 kOvhHourMs = 3'600'000;

void setOvhSettings(Writer& writer, const QString& name, const Topic& topic, Block& block) {
    for (const auto& [setting, value] : topic.config->asKeyValueRange()) {
        bool isNumber = false;
        const qint64 count = value.toLongLong(&isNumber);
        if (isNumber && (setting == u"min.insync.replicas" || setting == u"retention.bytes"))
            block.set(QString(setting).replace(u'.', u'_'), QString::number(count));
        else if (isNumber && setting == u"retention.ms" && (count < 0 || count % kOvhHourMs == 0))
            block.set(u"retention_hours"_s, QString::number(count < 0 ? -1 : count / kOvhHourMs));
        else
            writer.leaveOutSetting(name, setting, value);
    }
}

} // namespace

void writeForOvh(Writer& writer) {
    const QStringList service{writer.variable(u"service_name"_s, writer.target.project),
                              writer.variable(u"cluster_id"_s, writer.target.service)};
    writer.setProvider(u"ovh/ovh"_s, Block(u"ovh"_s));
    const auto block = [&service](const QString& type) -> Block {
        return Block(u"ovh_cloud_project_database_"_s + type)
            .set(u"service_name"_s, service[0])
            .set(u"cluster_id"_s, service[1]);
    };
    const auto ids = writer.target.ids.value_or(providers::ResourceIds());

    const auto topics = writer.topics();
    for (const auto& [name, topic] : topics.asKeyValueRange()) {
        Block resource = block(u"kafka_topic"_s);
        resource.setText(u"name"_s, name)
            .set(u"partitions"_s, number(topic.partitions))
            .set(u"replication"_s, number(topic.replicas));
        setOvhSettings(writer, name, topic, resource);
        writer.addResource(name, resource,
                           writer.opaqueId(service, ids.topics.value(name), Writer::tr("topic %1").arg(name)),
                           Writer::Protection::PreventDestroy);
    }
    const auto users = writer.users();
    for (const auto& [name, id] : users.asKeyValueRange()) {
        QString importId = writer.opaqueId(service, id, Writer::tr("user %1").arg(name));
        if (!importId.isEmpty()) // The ID of a user also names the engine.
            importId.insert(importId.indexOf(u'/'), u"/kafka"_s);
        writer.addResource(name, block(u"user"_s).setText(u"engine"_s, u"kafka"_s).setText(u"name"_s, name), importId,
                           Writer::Protection::PreventDestroy);
    }
    for (const auto& [acl, id] : writer.simpleAcls()) {
        const QString name = QStringList{acl.user, acl.permission, acl.topic}.join(u' ');
        writer.addResource(QString(name).replace(u'*', u"all"_s),
                           block(u"kafka_acl"_s)
                               .setText(u"username"_s, acl.user)
                               .setText(u"topic"_s, acl.topic)
                               .setText(u"permission"_s, acl.permission),
                           writer.opaqueId(service, id, name));
    }
    // An ACL of OVHcloud also opens all groups or transactional IDs, so it would grant more than one of Kafka's.
    for (const auto& rule : writer.nativeAcls().keys())
        writer.leaveOutAcl(rule);
    for (const auto& quota : writer.state.quotas.value_or(QList<client::Quota>()))
        writer.leaveOutQuota(quota);
    writer.leaveOutSchemas();
    writer.leaveOutConnectors();
}

} // namespace models::state::terraform
