#include "models/providers/provider_admin_access.h"
#include "models/base/refusal.h"

#include <algorithm>

namespace models::providers {

using namespace Qt::StringLiterals;

SimpleAcl AccessAdmin::simpleAclIn(const QJsonValue& json) {
    return {json[u"username"].toString(), json[u"topic"].toString(), json[u"permission"].toString()};
}

Result<AclSet> AccessAdmin::aclSet() {
    const auto ids = TRY(aclIds());
    AclSet stored;
    for (const auto& each : ids.nativeAcls)
        stored.native.append(each.first);
    for (const auto& each : ids.simpleAcls)
        stored.simple.append(each.first);
    return stored;
}

Result<AclState> AccessAdmin::aclState(const QList<SimpleAcl>& others) {
    AclState state{TRY(aclSet())};
    if (!std::ranges::all_of(state.stored.simple + others, hasKafkaPatterns)) {
        state.users = TRY(userNames());
        state.topics = TRY(topicIds()).keys();
    }
    return state;
}

Result<QList<client::AclRule>> AccessAdmin::effectiveAcls() {
    return effectiveRules(TRY(aclState({})));
}

Result<AclSet> AccessAdmin::storedAcls(operations::Context&, const QList<client::AclRule>&) {
    return aclSet();
}

Result<AclDecision> AccessAdmin::decideAcls(operations::Context&, const AclSet& add, const AclSet& remove) {
    const auto state = TRY(aclState(add.simple));
    return decideAclChange(name(), hasNativeAcls(), state, add, remove);
}

Result<void> AccessAdmin::addSimpleAcls(const client::ApprovedPlan& plan, const QList<SimpleAcl>& acls) {
    if (acls.isEmpty())
        return {};
    for (const auto& acl : acls) {
        const QJsonObject body{{u"username"_s, acl.user}, {u"topic"_s, acl.topic}, {u"permission"_s, acl.permission}};
        TRY(asStep(&acl == acls.constData(), write(plan, "POST", simpleAclPath(), body, AdminText::tr("add an ACL"))));
    }
    waitUntil([&]() -> Result<bool> {
        const auto stored = TRY(aclSet()).simple;
        return std::ranges::all_of(acls, [&stored](const SimpleAcl& acl) { return stored.contains(acl); });
    });
    return {};
}

Result<void> AccessAdmin::removeSimpleAcls(const client::ApprovedPlan& plan, const QList<SimpleAcl>& acls) {
    if (acls.isEmpty())
        return {};
    const auto ids = TRY(aclIds());
    bool isFirst = true;
    for (const auto& [acl, id] : ids.simpleAcls) // The same ACL may be stored several times.
        if (acls.contains(acl))
            TRY(asStep(std::exchange(isFirst, false), write(plan, "DELETE", simpleAclPath() + u'/' + encoded(id),
                                                            QJsonValue::Undefined, AdminText::tr("delete an ACL"))));
    waitUntil([&]() -> Result<bool> {
        const auto stored = TRY(aclSet()).simple;
        return std::ranges::none_of(acls, [&stored](const SimpleAcl& acl) { return stored.contains(acl); });
    });
    return {};
}

Result<ResourceIds> AccessAdmin::resourceIds() {
    auto ids = TRY(aclIds());
    ids.topics = TRY(topicIds());
    ids.users = TRY(userIds());
    return ids;
}

} // namespace models::providers
