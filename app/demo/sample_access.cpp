#include "app/demo/sample_access.h"

#include "app/demo/shop.h"
#include "embedded-broker/protocol/messages/alter_user_scram_credentials_request.h"
#include "embedded-broker/protocol/messages/alter_user_scram_credentials_response.h"
#include "embedded-broker/protocol/messages/create_acls_request.h"
#include "embedded-broker/protocol/messages/create_acls_response.h"
#include "models/wire/access_client.h"
#include "models/wire/admin_client.h"
#include "models/wire/request_router.h"

#include <QRandomGenerator>

namespace app::demo {
namespace {

using namespace Qt::StringLiterals;
using models::Result;
using models::client::AclOperation;
using models::client::AclResource;
using models::wire::RequestRouter;

constexpr const char* kSampleUsers[] = {"billing", "warehouse", "dashboards"};

struct SampleAcl {
    const char* user;
    AclOperation operation;
    AclResource resource;
    const char* name;
};

constexpr SampleAcl kSampleAcls[] = {
    {"billing", AclOperation::Read, AclResource::Topic, kOrders},
    {"billing", AclOperation::Read, AclResource::Topic, kPayments},
    {"billing", AclOperation::Read, AclResource::Group, "billing"},
    {"warehouse", AclOperation::Read, AclResource::Topic, kOrders},
    {"warehouse", AclOperation::Read, AclResource::Topic, kShipments},
    {"warehouse", AclOperation::Read, AclResource::Group, "warehouse"},
    {"dashboards", AclOperation::Read, AclResource::Topic, "*"},        // This right is too wide.
    {"old-importer", AclOperation::Write, AclResource::Topic, kOrders}, // This user does not exist.
};

/// With allow.everyone.if.no.acl.found, the first ACL of a topic would shut everybody else out of it.
Result<bool> isFreeForSampleAccess(models::wire::AdminClient& admin) {
    const auto acls = admin.access().acls(RequestRouter::kTimeout);
    if (!acls && acls.error().kafkaCode == models::wire::kSecurityDisabled)
        return false;
    if (!TRY(acls).isEmpty() || !TRY(admin.access().scramUsers(RequestRouter::kTimeout)).isEmpty())
        return false;
    const int id = TRY(admin.metadata()).brokers.value(0).id;
    const auto settings = TRY(admin.configs({models::client::ResourceKind::Broker, QString::number(id)}));
    return std::ranges::none_of(settings, [](const models::client::ConfigEntry& entry) {
        return entry.name == u"allow.everyone.if.no.acl.found" && entry.value != u"false"_s;
    });
}

broker::Slice unguessableHash() {
    constexpr std::size_t kSha512Bytes = 64;
    std::vector<std::byte> bytes(kSha512Bytes);
    for (auto& byte : bytes)
        byte = static_cast<std::byte>(QRandomGenerator::system()->generate());
    return broker::Slice::take(std::move(bytes));
}

template <class Response, class Request>
Result<void> changeAccess(RequestRouter& router, const Request& request, const QString& what) {
    const auto response = TRY(router.any<Response>(request, what, {}, RequestRouter::Kind::Change));
    for (const auto& result : response.results)
        if (result.errorCode != 0)
            return std::unexpected(models::wire::kafkaError(what, result.errorCode));
    return {};
}

Result<void> addUsersAndAcls(const models::client::ClientConfig& config) {
    namespace protocol = broker::protocol;
    models::wire::AdminClient admin(config);
    if (!TRY(isFreeForSampleAccess(admin)))
        return {};
    protocol::AlterUserScramCredentialsRequest users;
    for (const char* name : kSampleUsers) {
        auto& user = users.upsertions.emplace_back();
        user.name = name;
        user.mechanism = std::to_underlying(models::client::ScramMechanism::Sha512);
        user.iterations = models::client::kScramIterationsMin;
        user.salt = unguessableHash();
        user.saltedPassword = unguessableHash();
    }
    protocol::CreateAclsRequest acls;
    for (const auto& [user, operation, resource, name] : kSampleAcls) {
        auto& acl = acls.creations.emplace_back();
        acl.resourceType = std::to_underlying(resource);
        acl.resourceName = name;
        acl.principal = std::string("User:") + user;
        acl.host = "*";
        acl.operation = std::to_underlying(operation);
        acl.permissionType = std::to_underlying(models::client::AclPermission::Allow);
    }
    RequestRouter router(config);
    TRY(changeAccess<protocol::AlterUserScramCredentialsResponse>(router, users, u"users"_s));
    return changeAccess<protocol::CreateAclsResponse>(router, acls, u"ACLs"_s);
}

} // namespace

broker::Result<void> addSampleAccess(const models::client::ClientConfig& config) {
    if (const auto added = addUsersAndAcls(config); !added)
        return broker::fail(broker::ErrorCode::Unavailable, added.error().toString().toStdString());
    return {};
}

} // namespace app::demo
