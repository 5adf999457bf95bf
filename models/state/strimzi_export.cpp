#include "models/state/strimzi_export.h"

#include "models/access/names.h"
#include "models/connect/connect_settings.h"
#include "models/connect/secret_masking.h"
#include "models/kubernetes/settings.h"
#include "models/kubernetes/strimzi_resources.h"
#include "models/network/kubectl.h"
#include "models/state/export_notes.h"
#include "models/state/read_state.h"
#include "models/yaml/writer.h"

#include <QSet>
#include <algorithm>

namespace models::state {
namespace {

using namespace Qt::StringLiterals;
namespace strimzi = kubernetes::strimzi;

constexpr QLatin1String kStrimziClusterOption("strimzi-cluster");
constexpr QLatin1String kStrimziNamespaceOption("namespace");
constexpr QLatin1String kStrimziApiOption("strimzi-api");
constexpr qsizetype kKubernetesLabelMax = 63;

class StrimziWriter {
    Q_DECLARE_TR_FUNCTIONS(StateExport)
public:
    StrimziWriter(const ClusterState& state, const StrimziTarget& target)
        : m_state(state)
        , m_target(target) {}

    Exported write() {
        if (m_target.isClusterGuessed)
            m_notes.add(
                tr("The resources belong to a Kafka resource named %1. If yours has another name, enter that name "
                   "(--strimzi-cluster).")
                    .arg(m_target.cluster));
        if (!m_target.problemOfExisting.isEmpty())
            m_notes.add(tr("The resources that exist in Kubernetes could not be read, so their names and logins may "
                           "differ from these. %1")
                            .arg(m_target.problemOfExisting));
        m_notes.leaveOutBrokerSettings(m_state);
        writeTopics();
        writeUsers();
        writeConnectors();
        if (m_state.schemas)
            for (const auto& subject : m_state.schemas->subjects.value_or(QMap<QString, Subject>()).keys())
                m_notes.add(tr("Strimzi has no resource for schemas, so these subjects are left out:"), subject);
        if (m_state.schemas && !m_state.schemas->compatibility.isEmpty())
            m_notes.add(
                tr("The schema registry's compatibility level, %1, is left out.").arg(m_state.schemas->compatibility));
        return m_notes.finish(tr("Strimzi resources, exported by Samsa."), m_state,
                              m_documents.isEmpty() ? QString() : yaml::writeAll(m_documents));
    }

private:
    /// The KafkaUser of one Kafka user, while it is put together.
    struct User {
        QList<client::AclRule> acls = {};
        QJsonObject quotas = {};
        bool hasScram = false;
    };

    [[nodiscard]] strimzi::Place placeIn(const QString& nameSpace) const {
        return {m_target.apiVersion, nameSpace, m_target.cluster};
    }

    void writeTopics() {
        const auto topics = m_state.topics.value_or(QMap<QString, Topic>());
        QHash<QString, QString> names;
        QSet<QString> taken;
        for (const auto& resource : m_target.existing)
            if (resource[u"kind"] == u"KafkaTopic"_s) {
                names.insert(strimzi::topicNameOf(resource), strimzi::nameOf(resource));
                taken.insert(strimzi::nameOf(resource));
            }
        for (const auto& topic : topics.keys()) // A topic whose own name is valid has the first claim to it.
            if (!names.contains(topic) && !taken.contains(topic) && strimzi::isResourceName(topic)) {
                names.insert(topic, topic);
                taken.insert(topic);
            }
        for (const auto& [name, topic] : topics.asKeyValueRange()) {
            if (!topic.config) {
                m_notes.add(tr("These topics are left out, because their settings could not be read and the Topic "
                               "Operator would remove them:"),
                            name);
                continue;
            }
            QString resourceName = names.value(name);
            for (QString source = name; resourceName.isEmpty(); source += u'_')
                if (const QString derived = strimzi::derivedName(source); !taken.contains(derived))
                    resourceName = derived;
            taken.insert(resourceName);
            QJsonObject spec;
            if (resourceName != name)
                spec.insert(u"topicName", name);
            if (topic.partitions > 0)
                spec.insert(u"partitions", topic.partitions);
            if (topic.replicas > 0)
                spec.insert(u"replicas", topic.replicas);
            QJsonObject config;
            for (const auto& [setting, value] : topic.config->asKeyValueRange())
                config.insert(setting, value);
            if (!config.isEmpty())
                spec.insert(u"config", config);
            m_documents.append(strimzi::toNode(
                strimzi::newResource(u"KafkaTopic"_s, resourceName, placeIn(m_target.topicNamespace), spec)));
        }
    }

    QMap<QString, User> gatherUsers() {
        QMap<QString, User> users;
        for (const auto& rule : m_state.acls.value_or(QList<client::AclRule>()))
            if (rule.principal.startsWith(u"User:") && strimzi::canExpress(rule))
                users[rule.principal.sliced(5)].acls.append(rule);
            else
                m_notes.add(tr("A KafkaUser cannot express these ACLs, so they are left out:"),
                            access::sentenceOf(rule));
        for (const auto& quota : m_state.quotas.value_or(QList<client::Quota>())) {
            const auto user = quota.entity.size() == 1 ? quota.entity.value(u"user"_s) : std::nullopt;
            for (const auto& [limit, value] : quota.limits.asKeyValueRange())
                if (user && strimzi::canExpress(limit, value))
                    users[*user].quotas.insert(strimzi::quotaField(limit), value);
                else
                    m_notes.add(tr("A KafkaUser takes only the quotas of one named user, and most of them only as "
                                   "whole numbers up to 2147483647. These are left out:"),
                                tr("%1 of %2").arg(limit, quotaEntityName(quota.entity)));
        }
        for (const auto& user : m_target.scramUsers.value_or(QList<client::ScramUser>())) {
            if (!users.contains(user.name) && !Scope{{}, m_state.prefixes}.includes(user.name))
                continue;
            for (const auto& credential : user.credentials)
                if (credential.mechanism == client::ScramMechanism::Sha512)
                    users[user.name].hasScram = true;
                else
                    m_notes.add(tr("Strimzi has only SCRAM-SHA-512, so the SCRAM-SHA-256 passwords of these users are "
                                   "left out:"),
                                user.name);
        }
        return users;
    }

    void writeUsers() {
        if (m_state.hasGap(Kind::Acls) || m_state.hasGap(Kind::Quotas)) {
            m_notes.add(tr("The users are left out, because not all their ACLs and quotas could be read, and the User "
                           "Operator would remove the others."));
            return;
        }
        const auto users = gatherUsers();
        QHash<QString, QJsonObject> existing;
        for (const auto& resource : m_target.existing)
            if (resource[u"kind"] == u"KafkaUser"_s)
                existing.insert(strimzi::nameOf(resource), resource);
        const qsizetype documentsBefore = m_documents.size();
        for (const auto& [principal, user] : users.asKeyValueRange()) {
            const auto name = strimzi::userNameOf(principal);
            if (!name || !strimzi::isResourceName(name->resource)) {
                m_notes.add(tr("No KafkaUser can have the names of these users, so their ACLs, quotas and passwords "
                               "are left out. Add them to the User Operator's STRIMZI_IGNORED_USERS_PATTERN, or it "
                               "may delete all that:"),
                            principal);
                continue;
            }
            const auto found = existing.constFind(name->resource);
            if (found != existing.cend() ? strimzi::usesCertificate(*found) != name->hasCertificate
                                         : name->hasCertificate && users.contains(name->resource)) {
                m_notes.add(tr("These users are left out, because their KafkaUser belongs to the same name with or "
                               "without \"CN=\". The User Operator deletes their ACLs and quotas:"),
                            principal);
                continue;
            }
            QJsonObject resource =
                strimzi::newResource(u"KafkaUser"_s, name->resource, placeIn(m_target.userNamespace));
            if (found != existing.cend()) {
                for (const auto& path : {u"spec/authentication"_s, u"spec/template"_s})
                    strimzi::setValueAt(resource, path, strimzi::valueAt(*found, path));
            } else if (name->hasCertificate) {
                strimzi::setValueAt(resource, u"spec/authentication/type"_s, u"tls-external"_s);
            } else if (user.hasScram) {
                strimzi::setValueAt(resource, u"spec/authentication"_s, strimzi::scramAuthentication(principal));
                m_notes.add(
                    tr("Passwords cannot be exported. Create these Secrets with the key \"password\", or remove "
                       "spec.authentication.password so that Strimzi generates new passwords:"),
                    strimzi::passwordSecret(principal));
            }
            if (!user.acls.isEmpty())
                strimzi::addAcls(resource, user.acls);
            if (!user.quotas.isEmpty())
                strimzi::setValueAt(resource, u"spec/quotas"_s, user.quotas);
            m_documents.append(strimzi::toNode(resource));
        }
        if (m_documents.size() == documentsBefore)
            return;
        if (!m_target.scramUsers)
            m_notes.add(tr("The SCRAM users could not be read (%1). The User Operator deletes the password of a user "
                           "whose KafkaUser has no authentication, so add that first.")
                            .arg(m_target.scramUsers.error().why));
    }

    void writeConnectors() {
        const auto clusters = m_state.connectors.value_or(QMap<QString, Connectors>());
        QSet<QString> taken;
        for (const auto& [cluster, connectors] : clusters.asKeyValueRange()) {
            const auto service = strimzi::connectNameOf(m_target.connectUrls.value(cluster));
            const strimzi::Place place{m_target.apiVersion,
                                       service && !service->nameSpace.isEmpty() ? service->nameSpace
                                                                                : m_target.connectNamespace,
                                       service ? service->name : strimzi::derivedName(cluster)};
            for (const auto& [name, connector] : connectors.asKeyValueRange()) {
                if (service && service->isMirrorMaker) {
                    m_notes.add(
                        tr("These connectors are left out, because a KafkaMirrorMaker2 resource declares them:"), name);
                    continue;
                }
                if (!strimzi::isResourceName(name) || taken.contains(place.nameSpace + u'/' + name)) {
                    m_notes.add(tr("A KafkaConnector must have its connector's name, and under another name a "
                                   "connector would lose its offsets. These are left out, because their names are "
                                   "invalid in Kubernetes or taken. Strimzi deletes connectors without a resource:"),
                                name);
                    continue;
                }
                taken.insert(place.nameSpace + u'/' + name);
                if (!service)
                    m_notes.add(tr("The connectors belong to KafkaConnect resources with these names, which need the "
                                   "annotation strimzi.io/use-connector-resources:"),
                                place.cluster);
                if (std::ranges::any_of(connector.config, connect::hasMask))
                    m_notes.add(tr("The secrets of connectors are not exported. Create these Secrets with the keys "
                                   "that the settings refer to, and give Connect Strimzi's "
                                   "KubernetesSecretConfigProvider under the name \"secrets\":"),
                                strimzi::connectorSecret(name));
                m_documents.append(
                    strimzi::toNode(strimzi::newConnector(name, place, connector.config, connector.state)));
            }
        }
    }

    const ClusterState& m_state;
    const StrimziTarget& m_target;
    ExportNotes m_notes;
    QList<yaml::Node> m_documents;
};

Result<void> readExistingResources(const kubernetes::StrimziCluster& cluster, const ClusterState& state,
                                   StrimziTarget& target) {
    const network::Kubectl kubectl(cluster.context);
    const auto kafka = kubectl.get(kubernetes::kKafkaResource, cluster.nameSpace, cluster.name);
    if (!kafka && kafka.error().code != ErrorCode::NotAuthorized)
        return std::unexpected(kafka.error());
    const QJsonObject found = kafka.value_or(QJsonObject());
    target.apiVersion = found[u"apiVersion"].toString(target.apiVersion);
    target.topicNamespace = strimzi::watchedNamespace(found, u"topicOperator"_s, cluster.nameSpace);
    target.userNamespace = strimzi::watchedNamespace(found, u"userOperator"_s, cluster.nameSpace);
    const QString selector = kubernetes::kClusterLabel + u'=' + cluster.name;
    if (state.topics)
        target.existing += TRY(kubectl.list(kubernetes::kKafkaTopicResource, target.topicNamespace, selector));
    if (state.acls || state.quotas)
        target.existing += TRY(kubectl.list(kubernetes::kKafkaUserResource, target.userNamespace, selector));
    return {};
}

/// The User Operator removes whatever a KafkaUser does not list, so a partial export needs the rest of its users'
/// rights.
Result<ClusterState> withWholeUsers(const ClusterState& state, operations::Context& context) {
    const bool isPartial = !state.prefixes.isEmpty() || !state.acls || !state.quotas;
    if (!isPartial || (!state.acls && !state.quotas) || state.hasGap(Kind::Acls) || state.hasGap(Kind::Quotas))
        return state;
    const ClusterState whole = TRY(readState(context, {{Kind::Acls, Kind::Quotas}}));
    if (!whole.gaps.isEmpty())
        return fail(
            ErrorCode::Refused, {},
            ExportNotes::tr("A KafkaUser must list all ACLs and quotas of its user. %1").arg(whole.gaps.first().text));
    return withUsersFrom(state, whole);
}

} // namespace

ClusterState withUsersFrom(ClusterState state, const ClusterState& whole) {
    const auto exportedAcls = state.acls.value_or(QList<client::AclRule>());
    QSet<QString> principals;
    for (const auto& rule : exportedAcls)
        principals.insert(rule.principal);
    const Scope scope{{}, state.prefixes};
    const auto isExported = [&](const QString& user) {
        return scope.includes(user) || principals.contains(u"User:"_s + user);
    };
    state.acls = whole.acls.value_or(QList<client::AclRule>());
    state.acls->removeIf([&](const client::AclRule& rule) {
        return rule.principal.startsWith(u"User:") ? !isExported(rule.principal.sliced(5))
                                                   : !exportedAcls.contains(rule);
    });
    const auto exportedQuotas = state.quotas.value_or(QList<client::Quota>());
    state.quotas = whole.quotas.value_or(QList<client::Quota>());
    state.quotas->removeIf([&](const client::Quota& quota) {
        const auto user = quota.entity.size() == 1 ? quota.entity.value(u"user"_s) : std::nullopt;
        return user ? !isExported(*user) : !exportedQuotas.contains(quota);
    });
    return state;
}

QList<operations::Parameter> strimziParameters() {
    return {{.name = kStrimziClusterOption,
             .help = ExportNotes::tr("For Strimzi: the name of the Kafka resource. The default is the connection's.")},
            {.name = kStrimziNamespaceOption,
             .help = ExportNotes::tr("For Strimzi: the namespace of the resources. The default is the connection's.")},
            {.name = kStrimziApiOption,
             .help = ExportNotes::tr("For Strimzi: the API version. Releases before 0.49 need v1beta2."),
             .choices = {u"v1"_s, u"v1beta2"_s}}};
}

Exported writeStrimzi(const ClusterState& state, const StrimziTarget& target) {
    return withEnglishText([&] { return StrimziWriter(state, target).write(); });
}

Result<Exported> toStrimzi(const ClusterState& state, const FormatOptions& options, operations::Context& context) {
    const auto& config = context.cluster().config;
    const auto own = kubernetes::strimziClusterOf(config);
    const QString name = options.value(kStrimziClusterOption, own ? own->name : QString());
    const QString nameSpace = options.value(kStrimziNamespaceOption, own ? own->nameSpace : QString());
    for (const auto& given : {name, nameSpace})
        if (!given.isEmpty() && (!strimzi::isResourceName(given) || given.size() > kKubernetesLabelMax))
            return fail(ErrorCode::Invalid, {},
                        ExportNotes::tr("\"%1\" is not a name in Kubernetes. Use up to 63 lower-case letters, digits "
                                        "and hyphens.")
                            .arg(access::shown(given)));

    StrimziTarget target{.cluster = name, .isClusterGuessed = name.isEmpty()};
    if (const QString& connection = context.cluster().name; name.isEmpty())
        target.cluster = strimzi::isResourceName(connection) && connection.size() <= kKubernetesLabelMax
                             ? connection
                             : u"my-cluster"_s;
    target.topicNamespace = target.userNamespace = target.connectNamespace = nameSpace;
    if (own && own->name == name && own->nameSpace == nameSpace)
        if (const auto read = readExistingResources(*own, state, target); !read)
            target.problemOfExisting = read.error().why;
    if (options.contains(kStrimziApiOption))
        target.apiVersion = u"kafka.strimzi.io/"_s + options[kStrimziApiOption];
    for (const auto& cluster : connect::connectClustersOf(config))
        target.connectUrls.insert(cluster.name, cluster.urls);
    target.scramUsers = scramUsersFor(state, context);
    return writeStrimzi(TRY(withWholeUsers(state, context)), target);
}

} // namespace models::state
