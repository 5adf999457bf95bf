// DescribeUserScramCredentials (50), AlterUserScramCredentials (51): KIP-554.

#include "embedded-broker/handlers/access.h"
#include "embedded-broker/handlers/refusal_text.h"
#include "embedded-broker/handlers/register.h"
#include "embedded-broker/metadata/metadata_image.h"
#include "embedded-broker/metadata/quorum_controller.h"
#include "embedded-broker/protocol/messages/alter_user_scram_credentials_request.h"
#include "embedded-broker/protocol/messages/alter_user_scram_credentials_response.h"
#include "embedded-broker/protocol/messages/describe_user_scram_credentials_request.h"
#include "embedded-broker/protocol/messages/describe_user_scram_credentials_response.h"

#include <fmt/format.h>
#include <map>
#include <set>

namespace broker::handlers {

namespace {

using protocol::KafkaError;
using UserResult = protocol::DescribeUserScramCredentialsResponse::DescribeUserScramCredentialsResult;

void handleDescribeUsers(BrokerContext& broker, const Request<protocol::DescribeUserScramCredentialsRequest>& request) {
    protocol::DescribeUserScramCredentialsResponse response;
    response.errorMessage.reset();
    if (!Access(broker, request.origin()).cluster(Operation::Describe)) {
        response.errorCode = protocol::code(KafkaError::ClusterAuthorizationFailed);
        if (request->users)
            for (const auto& user : *request->users) {
                auto& result = response.results.emplace_back();
                result.user = user.name;
                result.errorCode = response.errorCode;
                result.errorMessage = response.errorMessage;
            }
        return request.reply(response);
    }
    std::map<std::string, std::vector<UserResult::CredentialInfo>> users;
    for (const auto& [key, credential] : broker.image->scramUsers()) {
        UserResult::CredentialInfo info;
        info.mechanism = static_cast<std::int8_t>(key.second);
        info.iterations = static_cast<std::int32_t>(credential.iterations);
        users[key.first].push_back(info);
    }
    const auto add = [&](const std::string& name, KafkaError error, std::optional<std::string> message,
                         std::vector<UserResult::CredentialInfo> infos) {
        auto& result = response.results.emplace_back();
        result.user = name;
        result.errorCode = protocol::code(error);
        result.errorMessage = std::move(message);
        result.credentialInfos = std::move(infos);
    };
    if (!request->users || request->users->empty()) {
        for (auto& [name, infos] : users)
            add(name, KafkaError::None, std::nullopt, std::move(infos));
        return request.reply(response);
    }
    std::map<std::string, int> named;
    for (const auto& user : *request->users)
        ++named[user.name];
    for (const auto& [name, times] : named) {
        if (times > 1)
            add(name, KafkaError::DuplicateResource, fmt::format("Cannot describe SCRAM credentials for the same user twice in a single request: {}", name), {});
        else if (const auto found = users.find(name); found == users.end())
            add(name, KafkaError::ResourceNotFound, fmt::format("Attempt to describe a user credential that does not exist: {}", name), {});
        else
            add(name, KafkaError::None, std::nullopt, std::move(found->second));
    }
    request.reply(response);
}

void handleAlterUsers(BrokerContext& broker, const Request<protocol::AlterUserScramCredentialsRequest>& request) {
    if (!Access(broker, request.origin()).cluster(Operation::Alter)) {
        protocol::AlterUserScramCredentialsResponse response;
        std::set<std::string> names;
        for (const auto& deletion : request->deletions)
            names.insert(deletion.name);
        for (const auto& upsertion : request->upsertions)
            names.insert(upsertion.name);
        for (const auto& name : names) {
            auto& result = response.results.emplace_back();
            result.user = name;
            result.errorCode = protocol::code(KafkaError::ClusterAuthorizationFailed);
            result.errorMessage = missingPermissionText(request, Operation::Alter);
        }
        return request.reply(response);
    }
    if (broker.controller == nullptr || !broker.controller->active())
        return request.notController();
    broker.controller->alterUserScramCredentials(
        *request, [request](const protocol::AlterUserScramCredentialsResponse& response) { request.reply(response); });
}

} // namespace

void addScramUserHandlers(HandlerTable& table) {
    table.add(handleDescribeUsers);
    table.add(handleDescribeUsers, Role::Controller);
    table.addForwarded(handleAlterUsers);
}

} // namespace broker::handlers
