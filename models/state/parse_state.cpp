// fromYaml() of state_file.h.
#include "embedded-broker/settings/setting.h"
#include "models/access/names.h"
#include "models/base/file_text.h"
#include "models/base/language.h"
#include "models/base/names.h"
#include "models/maintenance/quotas.h"
#include "models/registry/add_schema.h"
#include "models/state/acl_words.h"
#include "models/state/file_checker.h"
#include "models/state/parse_local.h"
#include "models/state/schema_text.h"
#include "models/state/state_file.h"
#include "models/state/text.h"
#include "models/topics/setting_guide.h"
#include "models/yaml/reader.h"

#include <QFile>
#include <QJsonDocument>
#include <QRegularExpression>
#include <cmath>

namespace models::state {
namespace {

using namespace Qt::StringLiterals;

constexpr int kPartitionsInFileMax = 1'000'000;
constexpr int kReplicasInFileMax = 32'767;
constexpr qint64 kSchemaFileBytesMax = 16 << 20;

class StateParser {
public:
    explicit StateParser(const QString& folder)
        : m_state{.folder = folder} {}

    Result<ClusterState> parse(const yaml::Node& root) {
        QStringList kinds;
        for (const Kind kind : allKinds() + localKinds())
            kinds.append(idOf(kind));
        if (root.type != yaml::Node::Type::Map || root.isEmpty()) {
            m_check.report(root.line, Text::tr("The file declares nothing. It needs sections such as topics:, as "
                                               "`samsa state export` writes them."));
            TRY(m_check.result());
        }
        if (const auto* version = root.find(u"version"_s); version != nullptr && version->scalar != u"1") {
            m_check.report(version->line, Text::tr("This version of Samsa reads only files with version: 1."));
            TRY(m_check.result());
        }
        m_check.hasKeys(root, {}, QStringList{u"version"_s, u"prefixes"_s, u"incomplete"_s} + kinds);
        if (const auto* node = root.find(u"prefixes"_s))
            for (const auto& item : m_check.items(*node, u"prefixes"_s))
                m_state.prefixes.append(m_check.word(item, u"prefixes"_s));
        if (const auto* node = root.find(u"incomplete"_s))
            for (const auto& item : m_check.items(*node, u"incomplete"_s))
                if (const auto kind = kindWithId(m_check.choice(item, u"incomplete"_s, kinds)))
                    m_state.gaps.append(
                        {*kind, Text::tr("The file marks its section %1 as incomplete.").arg(idOf(*kind))});
        for (const auto& entry : root.entries)
            if (const auto kind = kindWithId(entry.key)) {
                m_state.lines.insert(lineKey(*kind, {}), entry.line);
                parseSection(*kind, entry.value);
            }
        checkLocalSections(m_state, m_check);
        TRY(m_check.result());
        return m_state;
    }

private:
    void parseSection(Kind kind, const yaml::Node& node) {
        switch (kind) {
        case Kind::Settings:
            return parseBrokers(node);
        case Kind::Topics:
            return parseTopics(node);
        case Kind::Acls:
            return parseAcls(node);
        case Kind::Quotas:
            return parseQuotas(node);
        case Kind::Schemas:
            return parseSchemas(node);
        case Kind::Connectors:
            return parseConnectors(node);
        case Kind::Cluster:
            return parseShape(node, m_state, m_check);
        case Kind::Users:
            return parseUsers(node, m_state, m_check);
        case Kind::Seed:
            return parseSeed(node, m_state, m_check);
        }
    }

    /// `item` is a name, an ACL or a quota's entity.
    template <class Item>
    void requirePrefix(const Item& item, int line) {
        if (!Scope{{}, m_state.prefixes}.includes(item))
            m_check.report(line,
                           Text::tr("This is outside the file's prefixes (%1).").arg(m_state.prefixes.join(u", ")));
    }

    /// Turns "7d" into milliseconds. Ranges differ between versions of Kafka, so the comparison checks those.
    QString settingValue(Kind kind, const yaml::Entry& entry) {
        using topics::SettingKind;
        QString typed = m_check.text(entry.value, entry.key);
        const auto scope = kind == Kind::Topics ? broker::settings::Scope::Topic : broker::settings::Scope::Broker;
        bool isNumber = false;
        (void)typed.toLongLong(&isNumber);
        if (entry.value.type != yaml::Node::Type::Scalar || isNumber ||
            broker::settings::find(scope, entry.key.toStdString()) == nullptr)
            return typed;
        const SettingKind form = topics::settingGuide(entry.key).kind;
        if (form == SettingKind::Text || form == SettingKind::Choice || form == SettingKind::Choices ||
            (form != SettingKind::Switch && typed.toDouble() > 1e15)) // Kafka's largest double
            return typed;
        // Templates write large whole numbers with an exponent.
        if (const double number = typed.toDouble(); typed.contains(u'e', Qt::CaseInsensitive) && number > 0 &&
                                                    number == std::floor(number) && form != SettingKind::Switch)
            return QString::number(number, 'f', 0);
        const auto value = topics::settingValue(entry.key, typed, QLocale::c());
        if (!value)
            m_check.report(entry.line, u"%1: %2"_s.arg(entry.key, value.error()));
        return value.value_or(typed);
    }

    Settings parseSettings(Kind kind, const QString& owner, const yaml::Node& node, const QString& name) {
        Settings settings;
        for (const auto& entry : m_check.entries(node, name)) {
            m_state.lines.insert(lineKey(kind, owner, entry.key), entry.line);
            if (isPortableSetting(entry.key))
                settings.insert(entry.key, settingValue(kind, entry));
            else
                m_check.report(entry.line,
                               Text::tr("A state file cannot hold %1, because it is a secret, a throttle or "
                                        "a setting of one machine.")
                                   .arg(entry.key));
        }
        return settings;
    }

    void parseBrokers(const yaml::Node& node) {
        auto& settings = m_state.settings.emplace();
        requirePrefix(QString(), node.line);
        m_check.hasKeys(node, u"settings"_s, {u"cluster"_s, u"brokers"_s});
        if (const auto* cluster = node.find(u"cluster"_s))
            settings.cluster = parseSettings(Kind::Settings, {}, *cluster, u"cluster"_s);
        const auto* brokers = node.find(u"brokers"_s);
        settings.listsBrokers = brokers != nullptr;
        if (brokers == nullptr)
            return;
        for (const auto& entry : m_check.entries(*brokers, u"brokers"_s)) {
            const int id = entry.key.toInt();
            if (id < 0 || QString::number(id) != entry.key)
                m_check.report(entry.line, Text::tr("The key must be a broker's ID, such as 1."));
            m_state.lines.insert(lineKey(Kind::Settings, entry.key), entry.line);
            settings.brokers.insert(id, parseSettings(Kind::Settings, entry.key, entry.value, entry.key));
        }
    }

    void checkTopicName(const yaml::Entry& entry) {
        static const QRegularExpression legal(uR"(\A(?!\.\.?\z)[A-Za-z0-9._-]{1,249}\z)"_s);
        if (!legal.match(entry.key).hasMatch())
            m_check.report(entry.line, Text::tr("'%1' is not a valid topic name. A name has 1 to 249 letters, digits, "
                                                "dots, underscores and hyphens.")
                                           .arg(entry.key.left(60)));
        else if (ownerOfTopic(entry.key) == TopicOwner::Kafka)
            m_check.report(entry.line, Text::tr("Kafka manages %1 itself. Remove it from the file.").arg(entry.key));
        requirePrefix(entry.key, entry.line);
    }

    void parseTopics(const yaml::Node& node) {
        auto& all = m_state.topics.emplace();
        for (const auto& entry : m_check.entries(node, u"topics"_s)) {
            checkTopicName(entry);
            Topic topic{.line = entry.line};
            m_check.hasKeys(entry.value, entry.key, {u"partitions"_s, u"replicas"_s, u"config"_s});
            for (const auto& field : entry.value.entries) {
                m_state.lines.insert(lineKey(Kind::Topics, entry.key, field.key), field.line);
                if (field.key == u"partitions")
                    topic.partitions = m_check.count(field.value, field.key, kPartitionsInFileMax);
                else if (field.key == u"replicas")
                    topic.replicas = m_check.count(field.value, field.key, kReplicasInFileMax);
                else if (field.key == u"config")
                    topic.config = parseSettings(Kind::Topics, entry.key, field.value, field.key);
            }
            all.insert(entry.key, topic);
        }
    }

    /// Everything but the operation.
    client::AclRule parseAclTarget(const yaml::Node& node) {
        client::AclRule rule;
        const auto& principal = *node.find(u"principal"_s);
        rule.principal = m_check.word(principal, u"principal"_s);
        if (!rule.principal.isEmpty() &&
            (rule.principal.indexOf(u':') < 1 || rule.principal.section(u':', 1).isEmpty()))
            m_check.report(principal.line, Text::tr("A principal has a type and a name, such as User:alice."));
        const QString resource = m_check.choice(*node.find(u"resource"_s), u"resource"_s, aclResourceWords().keys());
        rule.resource = aclResourceWords().value(resource, client::AclResource::Topic);
        const bool isCluster = rule.resource == client::AclResource::Cluster;
        const auto* name = node.find(u"name"_s);
        rule.name = name != nullptr ? m_check.word(*name, u"name"_s) : access::kClusterName;
        if (name == nullptr && !isCluster)
            m_check.report(node.line, Text::tr("The ACL needs the key name. Write \"*\" for all names."));
        if (name != nullptr && isCluster && rule.name != access::kClusterName)
            m_check.report(name->line, Text::tr("The name of the cluster resource is always kafka-cluster."));
        if (const auto* pattern = node.find(u"pattern"_s))
            if (m_check.choice(*pattern, u"pattern"_s, {u"literal"_s, u"prefixed"_s}) == u"prefixed")
                rule.pattern = client::AclPattern::Prefixed;
        if (const auto* permission = node.find(u"permission"_s))
            if (m_check.choice(*permission, u"permission"_s, {u"allow"_s, u"deny"_s}) == u"deny")
                rule.permission = client::AclPermission::Deny;
        if (const auto* host = node.find(u"host"_s))
            rule.host = m_check.word(*host, u"host"_s);
        requirePrefix(rule, node.line);
        return rule;
    }

    void parseAcls(const yaml::Node& node) {
        static const QStringList keys = u"principal resource operations name pattern permission host"_s.split(u' ');
        QMap<client::AclRule, int> lines;
        for (const auto& item : m_check.items(node, u"acls"_s)) {
            if (!m_check.hasKeys(item, Text::tr("The ACL"), keys, keys.first(3)))
                continue;
            client::AclRule rule = parseAclTarget(item);
            const auto& operations = *item.find(u"operations"_s);
            if (operations.type == yaml::Node::Type::List && operations.isEmpty())
                m_check.report(operations.line, Text::tr("The ACL needs at least one operation."));
            for (const auto& each : m_check.items(operations, u"operations"_s)) {
                const QString operation = m_check.choice(each, u"operations"_s, aclOperationWords().keys());
                if (operation.isEmpty())
                    continue;
                rule.operation = aclOperationWords().value(operation);
                if (const int first = lines.value(rule))
                    m_check.report(each.line, Text::tr("Line %1 already has this ACL.").arg(first));
                lines.insert(rule, each.line);
            }
        }
        m_state.acls = lines.keys();
    }

    client::QuotaEntity parseQuotaEntity(const yaml::Node& node) {
        client::QuotaEntity entity;
        for (const auto& type : {maintenance::kQuotaUser, maintenance::kQuotaClient, maintenance::kQuotaAddress}) {
            const QString defaultKey = u"default-"_s + type;
            if (const auto* name = node.find(type))
                entity.insert(type, m_check.word(*name, type));
            const auto* flag = node.find(defaultKey);
            if (flag == nullptr || !m_check.flag(*flag, defaultKey))
                continue;
            if (entity.contains(type))
                m_check.report(flag->line, Text::tr("A quota has either %1 or %2.").arg(type, defaultKey));
            entity.insert(type, std::nullopt);
        }
        if (entity.isEmpty())
            m_check.report(node.line, Text::tr("The quota needs a user, a client-id or an ip."));
        else if (entity.contains(maintenance::kQuotaAddress) && entity.size() > 1)
            m_check.report(node.line, Text::tr("A quota for an IP address cannot also name a user or a client ID."));
        else
            requirePrefix(entity, node.line);
        return entity;
    }

    QMap<QString, double> parseLimits(const yaml::Node& node, bool ofAddress) {
        QStringList keys;
        for (const auto& kind : maintenance::quotaKinds())
            if (kind.ofAddress == ofAddress)
                keys.append(kind.key);
        m_check.hasKeys(node, u"limits"_s, keys);
        QMap<QString, double> limits;
        for (const auto& entry : node.entries) {
            const QString typed = m_check.word(entry.value, entry.key);
            if (!keys.contains(entry.key) || typed.isEmpty())
                continue;
            const double plain = typed.toDouble();
            const bool takesFractions = entry.key == u"request_percentage" || entry.key == u"controller_mutation_rate";
            const bool isPlain = plain > 0 && std::isfinite(plain) && (takesFractions || plain == std::floor(plain));
            // A file means the same in every language, and only a separator could be read in two ways.
            std::optional<language::InEnglish> english;
            if (typed.contains(u'.') || typed.contains(u','))
                english.emplace();
            const auto value = isPlain ? plain : maintenance::parseLimit(entry.key, typed);
            english.reset();
            if (!value)
                m_check.report(entry.line, u"%1: %2"_s.arg(entry.key, value.error().why));
            limits.insert(entry.key, value.value_or(0));
        }
        return limits;
    }

    void parseQuotas(const yaml::Node& node) {
        static const QStringList keys =
            u"limits user client-id ip default-user default-client-id default-ip"_s.split(u' ');
        QMap<QString, client::Quota> sorted;
        for (const auto& item : m_check.items(node, u"quotas"_s)) {
            if (!m_check.hasKeys(item, Text::tr("The quota"), keys, keys.first(1)))
                continue;
            const auto entity = parseQuotaEntity(item);
            const QString key = maintenance::entityKey(entity);
            if (const int first = m_state.lines.value(lineKey(Kind::Quotas, key)); first > 0 && !entity.isEmpty())
                m_check.report(item.line, Text::tr("Line %1 already has this quota.").arg(first));
            m_state.lines.insert(lineKey(Kind::Quotas, key), item.line);
            sorted.insert(key,
                          {entity, parseLimits(*item.find(u"limits"_s), entity.contains(maintenance::kQuotaAddress))});
        }
        m_state.quotas = sorted.values();
    }

    QList<registry::SchemaReference> parseReferences(const yaml::Node& node) {
        static const QStringList keys{u"name"_s, u"subject"_s, u"version"_s};
        QList<registry::SchemaReference> references;
        for (const auto& item : m_check.items(node, u"references"_s))
            if (m_check.hasKeys(item, Text::tr("The reference"), keys, keys)) {
                references.append({m_check.word(*item.find(keys[0]), keys[0]),
                                   m_check.word(*item.find(keys[1]), keys[1]),
                                   m_check.count(*item.find(keys[2]), keys[2], std::numeric_limits<int>::max())});
                m_references.append({item.line, references.last()});
            }
        return references;
    }

    QByteArray readSchemaFile(const yaml::Node& node) {
        QFile file(m_check.file(node, m_state.folder));
        if (file.fileName().isEmpty())
            return {};
        if (file.size() == 0 || file.size() > kSchemaFileBytesMax || !file.open(QIODevice::ReadOnly)) {
            m_check.report(node.line,
                           Text::tr("%1 is empty, too large for a schema, or cannot be read.").arg(node.scalar));
            return {};
        }
        const auto text = decodeFile(file.readAll(), node.scalar);
        if (!text)
            m_check.report(node.line, text.error().toString() + u'.');
        return text.value_or(QString()).toUtf8();
    }

    /// Checks that the map has `file` or else the key `other`.
    bool hasFileOr(const yaml::Node& node, const QString& name, const QStringList& keys, const QString& other) {
        const bool hasFile = node.find(u"file"_s) != nullptr;
        if (hasFile && node.find(other) != nullptr)
            m_check.report(node.line, Text::tr("%1 may have either file or %2, but not both.").arg(name, other));
        return m_check.hasKeys(node, name, keys, {hasFile ? u"file"_s : other});
    }

    registry::SchemaDraft parseVersion(const yaml::Node& node) {
        static const QStringList keys = u"type schema file references contract"_s.split(u' ');
        registry::SchemaDraft draft;
        if (!hasFileOr(node, Text::tr("The version"), keys, u"schema"_s))
            return draft;
        const auto* file = node.find(u"file"_s);
        const auto& schema = file != nullptr ? *file : *node.find(u"schema"_s);
        if (file != nullptr)
            draft.text = readSchemaFile(*file);
        else if (schema.type == yaml::Node::Type::Map || schema.type == yaml::Node::Type::List)
            m_check.report(schema.line, Text::tr("A schema is text. Write schema: | and indent it on the next lines."));
        else
            draft.text = m_check.word(schema, u"schema"_s).toUtf8();
        const auto* type = node.find(u"type"_s);
        draft.type = type != nullptr ? m_check.choice(*type, u"type"_s, {u"AVRO"_s, u"PROTOBUF"_s, u"JSON"_s})
                                     : registry::guessSchemaType(draft.text);
        QJsonParseError error{};
        // The brackets let Qt read a schema that is a single string.
        if ((draft.type == u"AVRO" || draft.type == u"JSON") &&
            QJsonDocument::fromJson('[' + draft.text + ']', &error).isNull())
            m_check.report(schema.line, Text::tr("The schema is not valid JSON: %1.").arg(error.errorString()));
        if (const auto* references = node.find(u"references"_s))
            draft.references = parseReferences(*references);
        if (const auto* contract = node.find(u"contract"_s)) {
            draft.contract = QJsonDocument::fromJson(contract->scalar.toUtf8()).object();
            const int known = int{draft.contract.contains(u"metadata")} + int{draft.contract.contains(u"ruleSet")};
            if (known == 0 || known != draft.contract.size())
                m_check.report(contract->line,
                               Text::tr("A contract is the text of a JSON object with metadata, ruleSet or both."));
        }
        return compactSchema(draft);
    }

    Subject parseSubject(const yaml::Entry& entry) {
        Subject subject{.line = entry.line};
        requirePrefix(entry.key, entry.line);
        if (entry.key.trimmed().isEmpty())
            m_check.report(entry.line, Text::tr("A subject needs a name."));
        if (!hasFileOr(entry.value, entry.key, {u"compatibility"_s, u"versions"_s, u"file"_s}, u"versions"_s))
            return subject;
        if (const auto* level = entry.value.find(u"compatibility"_s))
            subject.compatibility = m_check.choice(*level, u"compatibility"_s, registry::kLevels);
        if (const auto* file = entry.value.find(u"file"_s)) {
            subject.versions.append(parseVersion(yaml::Node::map().add(u"file"_s, *file)));
            m_state.lines.insert(lineKey(Kind::Schemas, entry.key, u"1"_s), file->line);
            return subject;
        }
        const auto& versions = *entry.value.find(u"versions"_s);
        if (versions.type == yaml::Node::Type::List && versions.isEmpty())
            m_check.report(versions.line, Text::tr("A subject needs at least one version."));
        QMultiHash<QByteArray, qsizetype> places;
        for (const auto& item : m_check.items(versions, u"versions"_s)) {
            const auto draft = parseVersion(item);
            for (const qsizetype place : places.values(draft.text))
                if (!draft.text.isEmpty() && subject.versions[place] == draft) {
                    m_check.report(item.line, Text::tr("This version is the same as version %1.").arg(place + 1));
                    break;
                }
            places.insert(draft.text, subject.versions.size());
            subject.versions.append(draft);
            m_state.lines.insert(lineKey(Kind::Schemas, entry.key, QString::number(subject.versions.size())),
                                 item.line);
        }
        return subject;
    }

    void parseSchemas(const yaml::Node& node) {
        auto& schemas = m_state.schemas.emplace();
        m_check.hasKeys(node, u"schemas"_s, {u"compatibility"_s, u"subjects"_s});
        if (const auto* level = node.find(u"compatibility"_s)) {
            requirePrefix(QString(), level->line);
            schemas.compatibility = m_check.choice(*level, u"compatibility"_s, registry::kLevels);
        }
        const auto* subjects = node.find(u"subjects"_s);
        if (subjects == nullptr)
            return;
        auto& all = schemas.subjects.emplace();
        for (const auto& entry : m_check.entries(*subjects, u"subjects"_s))
            all.insert(entry.key, parseSubject(entry));
        for (const auto& [line, reference] : std::as_const(m_references))
            if (const auto target = all.constFind(reference.subject);
                target != all.cend() && reference.version > target->versions.size())
                m_check.report(line, Text::tr("The file lists %n version(s) of %1, and a reference counts them from 1.",
                                              nullptr, static_cast<int>(target->versions.size()))
                                         .arg(reference.subject));
    }

    Connector parseConnector(const yaml::Entry& entry) {
        Connector connector{.line = entry.line, .managesState = false};
        requirePrefix(entry.key, entry.line);
        if (const QString problem = connect::problemOfName(entry.key); !problem.isEmpty())
            m_check.report(entry.line, problem);
        if (!m_check.hasKeys(entry.value, entry.key, {u"state"_s, u"config"_s}, {u"config"_s}))
            return connector;
        if (const auto* node = entry.value.find(u"state"_s)) {
            const QString state = m_check.choice(*node, u"state"_s, {u"running"_s, u"paused"_s, u"stopped"_s});
            connector.managesState = true;
            connector.state = state == u"paused"    ? connect::State::Paused
                              : state == u"stopped" ? connect::State::Stopped
                                                    : connect::State::Running;
        }
        for (const auto& setting : m_check.entries(*entry.value.find(u"config"_s), u"config"_s)) {
            const QString value = m_check.text(setting.value, setting.key);
            if (setting.key != u"name")
                connector.config.insert(setting.key, value);
            else if (value != entry.key)
                m_check.report(setting.line,
                               Text::tr("This name differs from the connector's key, %1.").arg(entry.key));
        }
        if (!connector.config.contains(u"connector.class"_s))
            m_check.report(entry.line, Text::tr("The config of %1 needs connector.class.").arg(entry.key));
        return connector;
    }

    void parseConnectors(const yaml::Node& node) {
        auto& clusters = m_state.connectors.emplace();
        for (const auto& cluster : m_check.entries(node, u"connectors"_s)) {
            m_state.lines.insert(lineKey(Kind::Connectors, cluster.key), cluster.line);
            if (const auto* config = cluster.value.find(u"config"_s);
                config != nullptr && config->find(u"connector.class"_s) != nullptr) {
                m_check.report(cluster.line, Text::tr("Connectors belong under the name of their Connect cluster."));
                continue;
            }
            auto& connectors = clusters[cluster.key];
            for (const auto& entry : m_check.entries(cluster.value, cluster.key))
                connectors.insert(entry.key, parseConnector(entry));
        }
    }

    FileChecker m_check;
    ClusterState m_state;
    QList<std::pair<int, registry::SchemaReference>> m_references; ///< With their lines.
};

} // namespace

Result<ClusterState> fromYaml(const QString& text, const QString& folder) {
    return StateParser(folder).parse(TRY(yaml::read(text)));
}

Result<ClusterState> fromFileContent(const QByteArray& bytes, const QString& folder) {
    return fromYaml(TRY(decodeFile(bytes, {})), folder);
}

} // namespace models::state
