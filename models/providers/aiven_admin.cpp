// Topics, both kinds of ACLs, and users through Aiven's API.

#include "models/base/refusal.h"
#include "models/providers/provider_admin_access.h"

#include <algorithm>

namespace models::providers {

using namespace Qt::StringLiterals;

namespace {

/// The settings that the API has a field for. Its name has underscores in place of the dots.
QStringList aivenSettings() {
    return u"cleanup.policy compression.type delete.retention.ms diskless.enable file.delete.delay.ms flush.messages "
           "flush.ms index.interval.bytes local.retention.bytes local.retention.ms max.compaction.lag.ms "
           "max.message.bytes message.downconversion.enable message.format.version message.timestamp.after.max.ms "
           "message.timestamp.before.max.ms message.timestamp.difference.max.ms message.timestamp.type "
           "min.cleanable.dirty.ratio min.compaction.lag.ms min.insync.replicas preallocate remote.storage.enable "
           "retention.bytes retention.ms segment.bytes segment.index.bytes segment.jitter.ms segment.ms "
           "unclean.leader.election.enable"_s.split(u' ');
}

QJsonValue aivenValue(const QString& name, const QString& text) {
    if (name == u"message.format.version")
        return text;
    if (text == u"true" || text == u"false")
        return text == u"true";
    bool isNumber = false;
    if (const qint64 integer = text.toLongLong(&isNumber); isNumber)
        return integer;
    const double number = text.toDouble(&isNumber);
    return isNumber ? QJsonValue(number) : QJsonValue(text);
}

std::optional<QString> kafkaValue(const QJsonValue& value) {
    if (value.isNull() || value.isUndefined())
        return std::nullopt;
    return value.toVariant().toString();
}

client::ConfigSource aivenSource(const QJsonValue& source) {
    using client::ConfigSource;
    static const QHash<QString, ConfigSource> sources{
        {u"topic_config"_s, ConfigSource::Topic},
        {u"dynamic_broker_config"_s, ConfigSource::DynamicBroker},
        {u"dynamic_default_broker_config"_s, ConfigSource::DynamicDefaultBroker},
        {u"static_broker_config"_s, ConfigSource::StaticBroker},
        {u"default_config"_s, ConfigSource::Default}};
    return sources.value(source.toString(), ConfigSource::Unknown);
}

// Aiven's words for the parts of a native ACL, at the positions of Kafka's numbers.
QStringList aivenResources() {
    return u"  Topic Group Cluster TransactionalId DelegationToken User"_s.split(u' ');
}
QStringList aivenOperations() {
    return u"  All Read Write Create Delete Alter Describe ClusterAction DescribeConfigs AlterConfigs IdempotentWrite "
           "CreateTokens DescribeTokens"_s.split(u' ');
}

client::AclRule nativeAclIn(const QJsonValue& json) {
    const auto numberOf = [&json](const QStringList& words, QStringView key) {
        return std::max<qsizetype>(0, words.indexOf(json[key].toString()));
    };
    return {
        static_cast<client::AclResource>(numberOf(aivenResources(), u"resource_type")),
        json[u"resource_name"].toString(),
        json[u"pattern_type"].toString() == u"PREFIXED" ? client::AclPattern::Prefixed : client::AclPattern::Literal,
        json[u"principal"].toString(),
        json[u"host"].toString(u"*"_s),
        static_cast<client::AclOperation>(numberOf(aivenOperations(), u"operation")),
        json[u"permission_type"].toString() == u"DENY" ? client::AclPermission::Deny : client::AclPermission::Allow};
}

QJsonObject nativeAclJson(const client::AclRule& rule) {
    return {{u"resource_type"_s, aivenResources().value(static_cast<int>(rule.resource))},
            {u"resource_name"_s, rule.name},
            {u"pattern_type"_s, rule.pattern == client::AclPattern::Prefixed ? u"PREFIXED"_s : u"LITERAL"_s},
            {u"principal"_s, rule.principal},
            {u"host"_s, rule.host},
            {u"operation"_s, aivenOperations().value(static_cast<int>(rule.operation))},
            {u"permission_type"_s, rule.permission == client::AclPermission::Deny ? u"DENY"_s : u"ALLOW"_s}};
}

class AivenAdmin final : public AccessAdmin {
public:
    using AccessAdmin::AccessAdmin;

    Result<TopicRules> topicRules() override {
        TopicRules rules{.provider = name(), .settings = aivenSettings()};
        rules.minimums = {{u"segment.bytes"_s, 10 << 20}, {u"segment.ms"_s, 10'000}};
        rules.replicasMin = 2;
        return rules;
    }

    Result<void> reserve(operations::Context&, const QString&, qint64) override {
        TRY(topicIds()); // A plan fails now if Aiven cannot be reached or refuses the token.
        return {};
    }

    Result<Entries> topicSettings(const QString& topic) override {
        const QString what = AdminText::tr("read the settings of %1 from Aiven").arg(topic);
        const auto config = TRY(read(topicPath(topic), what))[u"topic"][u"config"].toObject();
        if (config.isEmpty())
            return fail(ErrorCode::Busy, what, AdminText::tr("Aiven has not read them from the brokers yet"));
        Entries entries;
        for (auto it = config.begin(); it != config.end(); ++it) {
            const QJsonValue json = *it;
            client::ConfigEntry entry;
            entry.name = it.key().replace(u'_', u'.');
            entry.value = kafkaValue(json[u"value"]);
            entry.source = aivenSource(json[u"source"]);
            entry.isDefault = entry.source != client::ConfigSource::Topic;
            for (const QJsonValue synonym : json[u"synonyms"].toArray())
                if (const auto value = kafkaValue(synonym[u"value"]))
                    entry.synonyms.append({synonym[u"name"].toString(), *value, aivenSource(synonym[u"source"])});
            entries.append(entry);
        }
        return entries;
    }

    Result<AclDecision> decideAcls(operations::Context& context, const AclSet& add, const AclSet& remove) override {
        for (const auto& rule : add.native)
            if (nativeAclIn(nativeAclJson(rule)) != rule)
                return fail(ErrorCode::Unsupported, {},
                            AdminText::tr("Aiven's API does not know this operation or resource"));
        return AccessAdmin::decideAcls(context, add, remove);
    }

    Result<void> checkUser(const QString& user, UserChange change) override {
        const auto all = TRY(users());
        for (const QJsonValue each : all)
            if (change == UserChange::Delete && each[u"username"] == user && each[u"type"] == u"primary"_s)
                return fail(ErrorCode::Refused, {}, AdminText::tr("Aiven does not delete a service's primary user"));
        return {};
    }

    Result<QByteArray> generatePassword(const client::ApprovedPlan& plan, operations::Context&,
                                        const client::ScramUpsert& credential) override {
        const QString& user = credential.user;
        QString password;
        if (TRY(userNames()).contains(user)) {
            for (const QJsonValue each : TRY(resetUser(plan, user, {}))[u"service"][u"users"].toArray())
                if (each[u"username"] == user)
                    password = each[u"password"].toString();
        } else {
            password = TRY(createUser(plan, user))[u"user"][u"password"].toString();
        }
        const auto isHidden = [&password] { return password.isEmpty() || password == u"<redacted>"; };
        const QString what = AdminText::tr("read the password of %1").arg(user);
        if (isHidden()) {
            password = read(userPath(user) + u"?include_secrets=true"_s, what)
                           .value_or(QJsonValue())[u"user"][u"password"]
                           .toString();
            forgetReads();
        }
        if (isHidden())
            return fail(ErrorCode::NotAuthorized, what,
                        AdminText::tr("the user has a new password, but Aiven did not reveal it to this token; read it "
                                      "in the Aiven Console"));
        return password.toUtf8();
    }

private:
    static QString topicPath(const QString& topic) { return u"/topic/"_s + encoded(topic); }
    static QString userPath(const QString& user) { return u"/user/"_s + encoded(user); }
    static QJsonObject configJson(const Values& values) {
        QJsonObject config;
        for (const auto& [setting, value] : values.asKeyValueRange())
            config.insert(QString(setting).replace(u'.', u'_'), aivenValue(setting, value));
        return config;
    }

    Result<QJsonArray> topics() { return readList(u"/topic"_s, u"topics"_s, AdminText::tr("list topics at Aiven")); }

    Result<Ids> topicIds() override {
        Ids ids;
        const auto all = TRY(topics());
        for (const QJsonValue topic : all)
            ids.insert(topic[u"topic_name"].toString(), topic[u"topic_name"].toString());
        return ids;
    }

    Result<TopicPhase> topicPhase(const QString& topic) override {
        const auto all = TRY(topics());
        for (const QJsonValue each : all)
            if (each[u"topic_name"] == topic)
                return each[u"state"] == u"ACTIVE"_s ? TopicPhase::Ready : TopicPhase::Changing;
        return TopicPhase::Absent;
    }

    Result<void> sendTopic(const client::ApprovedPlan& plan, const client::NewTopic& topic) override {
        QJsonObject body{{u"topic_name"_s, topic.name}};
        if (topic.partitions > 0)
            body.insert(u"partitions"_s, topic.partitions);
        if (topic.replicationFactor > 0)
            body.insert(u"replication"_s, topic.replicationFactor);
        Values values;
        for (const auto& [setting, value] : topic.configs.asKeyValueRange())
            values.insert(setting, value);
        if (!values.isEmpty())
            body.insert(u"config"_s, configJson(values));
        const QString what = AdminText::tr("create topic %1").arg(topic.name);
        // 501 leaves open whether Aiven has taken the request. If it has, the next one finds the topic.
        const auto isOpen = [](const Result<QJsonValue>& sent) {
            return !sent && sent.error().code == ErrorCode::Unsupported;
        };
        auto sent = write(plan, "POST", u"/topic"_s, body, what);
        if (isOpen(sent)) {
            waitUntil([&]() -> Result<bool> { return !isOpen(sent = write(plan, "POST", u"/topic"_s, body, what)); });
            if (isOpen(sent))
                return fail(ErrorCode::TimedOut, what,
                            AdminText::tr("Aiven has not confirmed the topic, and may still create it: %1")
                                .arg(sent.error().why));
            // Aiven also answers 409 when it refuses a setting, so only the message tells the two apart.
            if (!sent && sent.error().code == ErrorCode::AlreadyExists && sent.error().why.contains(u"already exists"))
                return {};
        }
        TRY(sent);
        return {};
    }

    Result<void> sendDeletion(const client::ApprovedPlan& plan, const QString& topic) override {
        TRY(write(plan, "DELETE", topicPath(topic), QJsonValue::Undefined,
                  AdminText::tr("delete topic %1").arg(topic)));
        return {};
    }

    Result<void> sendPartitions(const client::ApprovedPlan& plan, const QString& topic, int totalCount) override {
        TRY(write(plan, "PUT", topicPath(topic), QJsonObject{{u"partitions"_s, totalCount}},
                  AdminText::tr("add partitions to %1").arg(topic)));
        return {};
    }

    Result<void> sendSettings(const client::ApprovedPlan& plan, const QString& topic, const Values& values) override {
        TRY(write(plan, "PUT", topicPath(topic), QJsonObject{{u"config"_s, configJson(values)}},
                  AdminText::tr("configure %1").arg(topic)));
        return {};
    }

    [[nodiscard]] QString simpleAclPath() const override { return u"/acl"_s; }
    [[nodiscard]] bool hasNativeAcls() const override { return true; }

    Result<ResourceIds> aclIds() override {
        const QString what = AdminText::tr("list ACLs at Aiven");
        ResourceIds ids;
        const auto simple = TRY(readList(u"/acl"_s, u"acl"_s, what));
        for (const QJsonValue acl : simple)
            ids.simpleAcls.append({simpleAclIn(acl), acl[u"id"].toString()});
        // The API description marks the member as optional.
        const auto native = TRY(read(u"/kafka/acl"_s, what));
        if (!native.isObject())
            return fail(ErrorCode::Corrupt, what, AdminText::tr("Aiven's answer is not a list of ACLs"));
        for (const QJsonValue acl : native[u"kafka_acl"].toArray())
            ids.nativeAcls.append({nativeAclIn(acl), acl[u"id"].toString()});
        return ids;
    }

    void waitForNative(const QList<client::AclRule>& rules, bool present) {
        waitUntil([&]() -> Result<bool> {
            const auto stored = TRY(aclSet()).native;
            return std::ranges::all_of(rules,
                                       [&](const client::AclRule& rule) { return stored.contains(rule) == present; });
        });
    }

    Result<void> addNativeAcls(const client::ApprovedPlan& plan, const QList<client::AclRule>& rules) override {
        for (const auto& rule : rules)
            TRY(asStep(&rule == rules.constData(),
                       write(plan, "POST", u"/kafka/acl"_s, nativeAclJson(rule), AdminText::tr("add an ACL"))));
        waitForNative(rules, true);
        return {};
    }

    Result<void> removeNativeAcls(const client::ApprovedPlan& plan, const QList<client::AclRule>& rules) override {
        const auto ids = TRY(aclIds());
        bool isFirst = true;
        for (const auto& [rule, id] : ids.nativeAcls)
            if (rules.contains(rule))
                TRY(asStep(std::exchange(isFirst, false),
                           write(plan, "DELETE", u"/kafka/acl/"_s + encoded(id), QJsonValue::Undefined,
                                 AdminText::tr("delete an ACL"))));
        waitForNative(rules, false);
        return {};
    }

    Result<QJsonArray> users() {
        const QString what = AdminText::tr("list users at Aiven");
        const auto all = TRY(read({}, what))[u"service"][u"users"];
        if (!all.isArray())
            return fail(ErrorCode::NotAuthorized, what, AdminText::tr("Aiven does not show the users to this token"));
        return all.toArray();
    }

    Result<Ids> userIds() override {
        Ids ids;
        const auto all = TRY(users());
        for (const QJsonValue user : all)
            ids.insert(user[u"username"].toString(), user[u"username"].toString());
        return ids;
    }

    Result<QJsonValue> createUser(const client::ApprovedPlan& plan, const QString& user) {
        auto created = TRY(write(plan, "POST", u"/user"_s, QJsonObject{{u"username"_s, user}},
                                 AdminText::tr("add user %1").arg(user)));
        waitUntil([&]() -> Result<bool> { return TRY(userNames()).contains(user); });
        return created;
    }

    /// Aiven generates the password if it is empty.
    Result<QJsonValue> resetUser(const client::ApprovedPlan& plan, const QString& user, const QByteArray& password) {
        QJsonObject body{{u"operation"_s, u"reset-credentials"_s}};
        if (!password.isEmpty())
            body.insert(u"new_password"_s, QString::fromUtf8(password));
        auto answer =
            write(plan, "PUT", userPath(user), body, AdminText::tr("set the password of %1").arg(user), false);
        if (!answer && !password.isEmpty()) // A refusal may quote the value, and the audit log keeps refusals.
            answer.error().why.replace(QString::fromUtf8(password), u"***"_s);
        return answer;
    }

    Result<void> setPassword(const client::ApprovedPlan& plan, const QString& user,
                             const QByteArray& password) override {
        const bool isNew = !TRY(userNames()).contains(user);
        if (isNew)
            TRY(createUser(plan, user));
        const auto reset = resetUser(plan, user, password);
        if (reset)
            return {};
        Error error = reset.error();
        if (isNew)
            error.why = AdminText::tr("the user was added with a password of Aiven's, and yours could not be set: %1")
                            .arg(error.why);
        return std::unexpected(error);
    }

    Result<void> deleteUser(const client::ApprovedPlan& plan, const QString& user) override {
        TRY(write(plan, "DELETE", userPath(user), QJsonValue::Undefined, AdminText::tr("delete user %1").arg(user)));
        return {};
    }
};

} // namespace

std::shared_ptr<RestAdmin> openAiven(const client::ClientConfig& config,
                                     std::shared_ptr<client::ClusterHandle> library) {
    return std::make_shared<AivenAdmin>(config, std::move(library));
}

} // namespace models::providers
