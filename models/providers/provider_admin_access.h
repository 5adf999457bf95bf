#pragma once
// What Aiven and OVHcloud share: they manage topics, ACLs and users, and have the same simple ACLs.

#include "models/providers/provider_admin_acls.h"
#include "models/providers/provider_admin_rest.h"

namespace models::providers {

class AccessAdmin : public RestAdmin {
public:
    using RestAdmin::RestAdmin;

    Result<bool> manages(Area area) override { return area != Area::Groups; }
    Result<AclSet> storedAcls(operations::Context& context, const QList<client::AclRule>& named) override;
    Result<AclDecision> decideAcls(operations::Context& context, const AclSet& add, const AclSet& remove) override;
    Result<void> addSimpleAcls(const client::ApprovedPlan& approved, const QList<SimpleAcl>& acls) override;
    Result<void> removeSimpleAcls(const client::ApprovedPlan& approved, const QList<SimpleAcl>& acls) override;
    Result<ResourceIds> resourceIds() override;

protected:
    /// IDs by name.
    using Ids = QMap<QString, QString>;
    virtual Result<Ids> topicIds() = 0;
    virtual Result<Ids> userIds() = 0;
    /// Fills in only the ACLs.
    virtual Result<ResourceIds> aclIds() = 0;
    /// The collection of simple ACLs, such as "/acl".
    [[nodiscard]] virtual QString simpleAclPath() const = 0;
    [[nodiscard]] virtual bool hasNativeAcls() const = 0;

    Result<QList<client::AclRule>> effectiveAcls() override;
    Result<QStringList> userNames() override { return TRY(userIds()).keys(); }
    Result<AclSet> aclSet();
    static SimpleAcl simpleAclIn(const QJsonValue& json);

private:
    /// It has the names of users and topics if a stored ACL or one of `others` needs them.
    Result<AclState> aclState(const QList<SimpleAcl>& others);
};

} // namespace models::providers
