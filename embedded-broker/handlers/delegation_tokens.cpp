// Create-, Renew-, Expire- and DescribeDelegationToken (38-41): KIP-48, KIP-373.

#include "embedded-broker/handlers/access.h"
#include "embedded-broker/handlers/register.h"
#include "embedded-broker/metadata/quorum_controller.h"
#include "embedded-broker/protocol/messages/create_delegation_token_request.h"
#include "embedded-broker/protocol/messages/create_delegation_token_response.h"
#include "embedded-broker/protocol/messages/describe_delegation_token_request.h"
#include "embedded-broker/protocol/messages/describe_delegation_token_response.h"
#include "embedded-broker/protocol/messages/expire_delegation_token_request.h"
#include "embedded-broker/protocol/messages/expire_delegation_token_response.h"
#include "embedded-broker/protocol/messages/renew_delegation_token_request.h"
#include "embedded-broker/protocol/messages/renew_delegation_token_response.h"

#include <algorithm>
#include <set>

namespace broker::handlers {

namespace {

using metadata::TokenExpiryChange;
using protocol::KafkaError;

std::string tokenSecret(const BrokerContext& broker) {
    const auto found = broker.settings.staticConfig.find("delegation.token.secret.key");
    return found == broker.settings.staticConfig.end() ? "" : found->second;
}

/// Tokens are for those who have proved who they are, and not by a token: else one could be prolonged for ever.
KafkaError tokenRequestError(const BrokerContext& broker, const Origin& origin) {
    if (origin.byToken || origin.principal == "User:ANONYMOUS")
        return KafkaError::DelegationTokenRequestNotAllowed;
    return tokenSecret(broker).empty() ? KafkaError::DelegationTokenAuthDisabled : KafkaError::None;
}

std::string joinPrincipal(const auto& named) {
    return named.principalType + ":" + named.principalName;
}

std::pair<std::string, std::string> splitPrincipal(const std::string& principal) {
    const auto colon = principal.find(':');
    return {principal.substr(0, colon), principal.substr(colon + 1)};
}

void setTokenPrincipals(auto& answer, const security::DelegationToken& token) {
    std::tie(answer.principalType, answer.principalName) = splitPrincipal(token.owner);
    std::tie(answer.tokenRequesterPrincipalType, answer.tokenRequesterPrincipalName) = splitPrincipal(token.requester);
}

KafkaError tokenCreationError(const BrokerContext& broker, const Origin& origin,
                              const security::DelegationToken& token) {
    if (const KafkaError error = tokenRequestError(broker, origin); error != KafkaError::None)
        return error;
    if (token.owner != token.requester &&
        !Access(broker, origin).may(Operation::CreateTokens, security::ResourceType::User, token.owner))
        return KafkaError::DelegationTokenAuthorizationFailed;
    const auto isUser = [](const std::string& principal) { return principal.starts_with("User:"); };
    return isUser(token.owner) && std::ranges::all_of(token.renewers, isUser) ? KafkaError::None
                                                                              : KafkaError::InvalidPrincipalType;
}

void handleCreateToken(BrokerContext& broker, const Request<protocol::CreateDelegationTokenRequest>& request) {
    security::DelegationToken token;
    token.owner = token.requester = request.origin().principal;
    if (const std::string name = request->ownerPrincipalName.value_or(""); !name.empty())
        token.owner = request->ownerPrincipalType.value_or("") + ":" + name;
    for (const auto& renewer : request->renewers)
        token.renewers.push_back(joinPrincipal(renewer));

    protocol::CreateDelegationTokenResponse response;
    setTokenPrincipals(response, token);
    response.issueTimestampMs = response.expiryTimestampMs = response.maxTimestampMs = -1;
    response.errorCode = protocol::code(tokenCreationError(broker, request.origin(), token));
    if (response.errorCode != 0)
        return request.reply(response);
    if (broker.controller == nullptr)
        return request.notController();
    broker.controller->createDelegationToken(std::move(token), request->maxLifetimeMs,
                                             [&broker, request, response](const metadata::TokenResult& result) mutable {
                                                 if (result.error == KafkaError::NotController)
                                                     return request.notController();
                                                 response.issueTimestampMs = result.token.issuedAt;
                                                 response.expiryTimestampMs = result.token.expiresAt;
                                                 response.maxTimestampMs = result.token.renewableUntil;
                                                 response.tokenId = result.tokenId;
                                                 response.hmac = Slice::take(
                                                     security::tokenHmac(tokenSecret(broker), result.tokenId));
                                                 request.reply(response);
                                             });
}

template <class Response>
void changeExpiry(BrokerContext& broker, const RequestContext& request, const TokenExpiryChange& change) {
    const auto respond = [request](const metadata::TokenResult& result) {
        if (result.error == KafkaError::NotController)
            return request.notController();
        Response response;
        response.errorCode = protocol::code(result.error);
        response.expiryTimestampMs = result.error == KafkaError::None ? result.token.expiresAt : -1;
        request.reply(response);
    };
    if (const KafkaError error = tokenRequestError(broker, request.origin()); error != KafkaError::None)
        return respond({error});
    if (broker.controller == nullptr)
        return request.notController();
    broker.controller->changeTokenExpiry(change, respond);
}

void handleRenewToken(BrokerContext& broker, const Request<protocol::RenewDelegationTokenRequest>& request) {
    changeExpiry<protocol::RenewDelegationTokenResponse>(
        broker, request,
        {TokenExpiryChange::Kind::Renew, request.origin().principal, request->hmac, request->renewPeriodMs});
}

void handleExpireToken(BrokerContext& broker, const Request<protocol::ExpireDelegationTokenRequest>& request) {
    changeExpiry<protocol::ExpireDelegationTokenResponse>(
        broker, request,
        {TokenExpiryChange::Kind::Expire, request.origin().principal, request->hmac, request->expiryTimePeriodMs});
}

void handleDescribeTokens(BrokerContext& broker, const Request<protocol::DescribeDelegationTokenRequest>& request) {
    protocol::DescribeDelegationTokenResponse response;
    response.errorCode = protocol::code(tokenRequestError(broker, request.origin()));
    if (response.errorCode != 0)
        return request.reply(response);
    const Access access(broker, request.origin());
    std::set<std::string> owners;
    if (request->owners)
        for (const auto& named : *request->owners)
            owners.insert(joinPrincipal(named));
    const auto wanted = [&owners](const std::string& principal) { return owners.contains(principal); };
    for (const auto& [id, token] : broker.image->delegationTokens()) {
        if (request->owners && !wanted(token.owner) && !wanted(token.requester) &&
            std::ranges::none_of(token.renewers, wanted))
            continue;
        if (!token.involves(request.origin().principal) &&
            !access.may(Operation::Describe, security::ResourceType::DelegationToken, id) &&
            !access.may(Operation::DescribeTokens, security::ResourceType::User, token.owner))
            continue;
        auto& described = response.tokens.emplace_back();
        setTokenPrincipals(described, token);
        described.issueTimestamp = token.issuedAt;
        described.expiryTimestamp = token.expiresAt;
        described.maxTimestamp = token.renewableUntil;
        described.tokenId = id;
        described.hmac = Slice::take(security::tokenHmac(tokenSecret(broker), id));
        for (const std::string& principal : token.renewers) {
            auto& renewer = described.renewers.emplace_back();
            std::tie(renewer.principalType, renewer.principalName) = splitPrincipal(principal);
        }
    }
    request.reply(response);
}

} // namespace

void addDelegationTokenHandlers(HandlerTable& table) {
    table.addForwarded(handleCreateToken);
    table.addForwarded(handleRenewToken);
    table.addForwarded(handleExpireToken);
    table.add(handleDescribeTokens);
    table.add(handleDescribeTokens, Role::Controller);
}

} // namespace broker::handlers
