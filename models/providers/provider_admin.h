#pragma once
// Changes that go through a managed service instead of Kafka's admin API.
//
// Operations keep asking for wire::AdminClient. For a connection to Heroku, Aiven or OVHcloud, openAdmin() makes one
// whose calls about topics, settings, groups, ACLs and users go to the provider. Plans also consult providerOf(), which
// says what the provider allows. For other connections, that is the base class below, which is Kafka and objects to
// nothing. All calls block.

#include "models/operations/change.h"
#include "models/providers/provider_admin_types.h"

namespace models::client {
class ClusterHandle;
}
namespace models::wire {
class AdminClient;
}

namespace models::providers {

/// How a change of ACLs is carried out, and all that the cluster allows and denies before and after it.
struct AclDecision {
    AclSet add;
    AclSet remove;
    QList<client::AclRule> before;
    QList<client::AclRule> after;
};

class ProviderAdmin {
public:
    virtual ~ProviderAdmin() = default;

    /// "Heroku", "Aiven" or "OVHcloud". It is empty for Kafka.
    [[nodiscard]] virtual QString name() const;
    /// Whether changes in this area go through the provider. Unsupported, with the reason, if there is no way to make
    /// them.
    virtual Result<bool> manages(Area area);
    /// Makes the plan say that it goes through the provider, if it does. Call it last.
    Result<void> describe(Area area, operations::Plan& plan);

    virtual Result<TopicRules> topicRules();
    /// Refused, with the figures, if the topic would exceed a limit together with the others that the context has
    /// planned. Zero replicas stand for a topic that is deleted.
    virtual Result<void> reserve(operations::Context& context, const QString& topic, qint64 partitionReplicas);
    /// Empty if the provider reports none.
    virtual Result<QList<PlanLimit>> limits();

    /// The full names of the groups that were created at the provider. Empty if groups need not be created.
    virtual Result<QStringList> registeredGroups();
    virtual Result<void> registerGroup(const client::ApprovedPlan& approved, const QString& group);

    /// The ACLs as they are stored. AccessClient::acls() gives all that they grant, as Kafka's ACLs.
    virtual Result<AclSet> storedAcls(operations::Context& context, const QList<client::AclRule>& named = {});
    /// Leaves out what exists already. Refused if the provider could only grant or remove more than was asked.
    virtual Result<AclDecision> decideAcls(operations::Context& context, const AclSet& add, const AclSet& remove);
    virtual Result<void> addSimpleAcls(const client::ApprovedPlan& approved, const QList<SimpleAcl>& acls);
    virtual Result<void> removeSimpleAcls(const client::ApprovedPlan& approved, const QList<SimpleAcl>& acls);

    enum class UserChange { SetPassword, GeneratePassword, Delete };
    /// Refused if the provider does not allow this for the user.
    virtual Result<void> checkUser(const QString& user, UserChange change);
    /// Creates the user if necessary, and returns its new password.
    virtual Result<QByteArray> generatePassword(const client::ApprovedPlan& approved, operations::Context& context,
                                                const client::ScramUpsert& credential);

    /// Empty for Kafka. Heroku has only topics.
    virtual Result<ResourceIds> resourceIds();
};

/// Gives a failure that has no `what` this one.
template <class T>
Result<T> attempting(const QString& what, Result<T> result) {
    if (!result && result.error().what.isEmpty())
        result.error().what = what;
    return result;
}

/// Whether changes on this connection go through a provider. It reads only the settings.
bool hasProviderAdmin(const client::ClientConfig& config);
/// "Heroku", "Aiven" or "OVHcloud" if hasProviderAdmin(); otherwise empty.
QString providerAdminName(const client::ClientConfig& config);
/// The admin client of a connection. It sends nothing until it is used.
std::shared_ptr<wire::AdminClient> openAdmin(const client::ClientConfig& config,
                                             std::shared_ptr<client::ClusterHandle> library = {});
/// The provider behind an admin client, or Kafka. It lives as long as the client.
ProviderAdmin& providerOf(wire::AdminClient& admin);
/// The same for the context's admin client. What the provider answers is remembered, but not from earlier contexts.
///
///     const auto ids = TRY(providers::providerOf(context).resourceIds());
ProviderAdmin& providerOf(operations::Context& context);

} // namespace models::providers
