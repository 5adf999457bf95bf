// Topics, ACLs and users through OVHcloud's API, whose lists contain only IDs.

#include "models/providers/provider_admin_access.h"

namespace models::providers {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 kOvhHourMs = 3'600'000;

class OvhAdmin final : public AccessAdmin {
public:
    using AccessAdmin::AccessAdmin;

    Result<TopicRules> topicRules() override {
        TopicRules rules{.provider = name()};
        rules.defaults = {{u"min.insync.replicas"_s, u"1"_s},
                          {u"retention.bytes"_s, u"-1"_s},
                          {u"retention.ms"_s, QString::number(168 * kOvhHourMs)}};
        rules.settings = rules.defaults.keys();
        rules.minimums = {{u"min.insync.replicas"_s, 1}};
        rules.defaultPartitions = 1;
        rules.defaultReplicas = rules.replicasMin = 2;
        rules.retentionMinMs = rules.retentionStepMs = kOvhHourMs;
        return rules;
    }

    Result<void> reserve(operations::Context&, const QString&, qint64) override {
        // A plan fails now if OVHcloud cannot be reached or refuses the login.
        TRY(readList(u"/topic"_s, {}, AdminText::tr("list topics at OVHcloud")));
        return {};
    }

    Result<Entries> topicSettings(const QString& topic) override {
        const QString what = AdminText::tr("read the settings of %1 from OVHcloud").arg(topic);
        const QString path = TRY(topicPath(topic));
        const auto json = TRY(read(path, what));
        Entries entries;
        for (const auto& [setting, field] : fields()) {
            if (!json[field].isDouble())
                return fail(ErrorCode::Corrupt, what, AdminText::tr("OVHcloud's answer lacks %1").arg(field));
            const qint64 value = json[field].toInteger();
            entries.append(topicEntry(
                setting, QString::number(setting == u"retention.ms" && value > 0 ? value * kOvhHourMs : value)));
        }
        return entries;
    }

    Result<void> checkUser(const QString& user, UserChange change) override {
        if (change == UserChange::SetPassword)
            return fail(ErrorCode::Unsupported, {},
                        AdminText::tr("OVHcloud generates all passwords itself; use samsa user generate-password"));
        if (change == UserChange::Delete && user == u"avnadmin")
            return fail(ErrorCode::Refused, {}, AdminText::tr("OVHcloud does not delete a service's primary user"));
        return {};
    }

    Result<QByteArray> generatePassword(const client::ApprovedPlan& plan, operations::Context&,
                                        const client::ScramUpsert& credential) override {
        const QString& user = credential.user;
        const QString id = TRY(userIds()).value(user);
        const QString what = AdminText::tr("set the password of %1").arg(user);
        const auto answer = TRY(
            id.isEmpty() ? write(plan, "POST", u"/user"_s, QJsonObject{{u"name"_s, user}}, what)
                         : write(plan, "POST", userPath(id) + u"/credentials/reset"_s, QJsonValue::Undefined, what));
        const QString path = userPath(answer[u"id"].toString(id));
        waitUntil([&]() -> Result<bool> {
            const QString status = TRY(read(path, what))[u"status"].toString();
            return status == u"READY" || status.startsWith(u"ERROR");
        });
        if (read(path, what).value_or(QJsonValue())[u"status"].toString().startsWith(u"ERROR"))
            return fail(ErrorCode::Refused, what,
                        AdminText::tr("OVHcloud reports an error for the user; see its Control Panel"));
        const QString password = answer[u"password"].toString();
        if (password.isEmpty())
            return fail(ErrorCode::Corrupt, what,
                        AdminText::tr("OVHcloud did not send the new password; generate another"));
        return password.toUtf8();
    }

private:
    /// Kafka's settings and the API's fields.
    static QList<std::pair<QString, QString>> fields() {
        return {{u"min.insync.replicas"_s, u"minInsyncReplicas"_s},
                {u"retention.bytes"_s, u"retentionBytes"_s},
                {u"retention.ms"_s, u"retentionHours"_s}};
    }
    /// It has only the given settings, because the hours that OVHcloud reports may be rounded.
    static Result<QJsonObject> fieldsOf(const Values& values) {
        QJsonObject body;
        for (const auto& [setting, field] : fields()) {
            if (!values.contains(setting))
                continue;
            bool isNumber = false;
            const qint64 value = values.value(setting).toLongLong(&isNumber);
            if (!isNumber)
                return fail(ErrorCode::Invalid, setting, AdminText::tr("%1 must be a number").arg(setting));
            body.insert(field, setting == u"retention.ms" && value > 0 ? value / kOvhHourMs : value);
        }
        return body;
    }
    static QString userPath(const QString& id) { return u"/user/"_s + encoded(id); }

    /// The objects of a collection by their IDs. Only their names, and all of an ACL, are certain to be current.
    Result<QList<std::pair<QString, QJsonObject>>> collection(const QString& path, const QString& what) {
        const auto ids = TRY(readList(path, {}, what));
        QList<std::pair<QString, QJsonObject>> all;
        for (const QJsonValue id : ids) {
            const auto object = readConstant(path + u'/' + encoded(id.toString()), what);
            if (object)
                all.append({id.toString(), *object});
            else if (object.error().code != ErrorCode::NotFound) // It may have been deleted since it was listed.
                return std::unexpected(object.error());
        }
        return all;
    }
    Result<Ids> idsBy(QStringView field, const QString& path, const QString& what) {
        Ids ids;
        const auto all = TRY(collection(path, what));
        for (const auto& [id, object] : all)
            ids.insert(object[field].toString(), id);
        return ids;
    }

    Result<Ids> topicIds() override { return idsBy(u"name", u"/topic"_s, AdminText::tr("list topics at OVHcloud")); }
    Result<Ids> userIds() override { return idsBy(u"username", u"/user"_s, AdminText::tr("list users at OVHcloud")); }

    Result<QString> topicPath(const QString& topic) {
        const QString id = TRY(topicIds()).value(topic);
        if (id.isEmpty())
            return fail(ErrorCode::NotFound, topic, AdminText::tr("%1 does not list this topic").arg(name()));
        return QString(u"/topic/"_s + encoded(id));
    }

    Result<TopicPhase> topicPhase(const QString& topic) override {
        return TRY(topicIds()).contains(topic) ? TopicPhase::Ready : TopicPhase::Absent;
    }

    Result<void> sendTopic(const client::ApprovedPlan& plan, const client::NewTopic& topic) override {
        Values values;
        for (const auto& [setting, value] : topic.configs.asKeyValueRange())
            values.insert(setting, value);
        auto body = TRY(fieldsOf(values));
        body.insert(u"name"_s, topic.name);
        body.insert(u"partitions"_s, topic.partitions);
        body.insert(u"replication"_s, topic.replicationFactor);
        TRY(write(plan, "POST", u"/topic"_s, body, AdminText::tr("create topic %1").arg(topic.name)));
        return {};
    }

    Result<void> sendToTopic(const client::ApprovedPlan& plan, const char* method, const QString& topic,
                             const QJsonValue& body, const QString& what) {
        const QString path = TRY(topicPath(topic));
        TRY(write(plan, method, path, body, what));
        return {};
    }
    Result<void> sendDeletion(const client::ApprovedPlan& plan, const QString& topic) override {
        return sendToTopic(plan, "DELETE", topic, QJsonValue::Undefined, AdminText::tr("delete topic %1").arg(topic));
    }
    Result<void> sendPartitions(const client::ApprovedPlan& plan, const QString& topic, int totalCount) override {
        return sendToTopic(plan, "PUT", topic, QJsonObject{{u"partitions"_s, totalCount}},
                           AdminText::tr("add partitions to %1").arg(topic));
    }
    Result<void> sendSettings(const client::ApprovedPlan& plan, const QString& topic, const Values& values) override {
        const auto body = TRY(fieldsOf(values));
        return sendToTopic(plan, "PUT", topic, body, AdminText::tr("configure %1").arg(topic));
    }

    [[nodiscard]] QString simpleAclPath() const override { return u"/topicAcl"_s; }
    [[nodiscard]] bool hasNativeAcls() const override { return false; }

    Result<ResourceIds> aclIds() override {
        ResourceIds ids;
        const auto all = TRY(collection(simpleAclPath(), AdminText::tr("list ACLs at OVHcloud")));
        for (const auto& [id, object] : all)
            ids.simpleAcls.append({simpleAclIn(object), id});
        return ids;
    }

    Result<void> deleteUser(const client::ApprovedPlan& plan, const QString& user) override {
        const QString id = TRY(userIds()).value(user);
        if (!id.isEmpty())
            TRY(write(plan, "DELETE", userPath(id), QJsonValue::Undefined, AdminText::tr("delete user %1").arg(user)));
        return {};
    }
};

} // namespace

std::shared_ptr<RestAdmin> openOvh(const client::ClientConfig& config, std::shared_ptr<client::ClusterHandle> library) {
    return std::make_shared<OvhAdmin>(config, std::move(library));
}

} // namespace models::providers
