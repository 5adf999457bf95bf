#include "models/providers/rest_errors.h"

#include "models/providers/rest_text.h"

namespace models::providers {

using namespace Qt::StringLiterals;

namespace {

/// OVHcloud, Aiven and AWS also use 400 or 403 for a login that is wrong or has expired.
bool blamesLogin(Provider provider, const Reply& reply) {
    if (reply.status == 401)
        return true;
    if (reply.status != 400 && reply.status != 403)
        return false;
    const auto says = [&reply](QStringView words) { return reply.message.contains(words, Qt::CaseInsensitive); };
    switch (provider) {
    case Provider::Ovh:
        return QStringList{u"INVALID_CREDENTIAL"_s, u"NOT_CREDENTIAL"_s, u"INVALID_KEY"_s, u"INVALID_SIGNATURE"_s}
            .contains(reply.json[u"errorCode"].toString());
    case Provider::Aiven:
        return reply.status == 403 && (says(u"invalid token") || says(u"expired"));
    case Provider::Msk:
        return says(u"security token") || says(u"signature");
    default:
        return false;
    }
}

QString loginAdvice(Provider provider) {
    switch (provider) {
    case Provider::Heroku:
        return RestText::tr("Create a token with `heroku authorizations:create`, and sign in again.");
    case Provider::Aiven:
        return RestText::tr("Create a token in the Aiven Console, and sign in again.");
    case Provider::Ovh:
        return RestText::tr(
            "Check that the login belongs to this OVHcloud region, or create a new one and sign in again.");
    case Provider::Confluent:
        return RestText::tr("Sign in with a Cloud API key; the key of a Kafka cluster does not work here.");
    case Provider::Msk:
        return RestText::tr(
            "Renew the AWS credentials, for example with `aws sso login`, and check this computer's clock.");
    }
    return {};
}

QString permissionAdvice(Provider provider) {
    switch (provider) {
    case Provider::Heroku:
        return RestText::tr("The account needs the operate permission on the app, and the token the global scope.");
    case Provider::Aiven:
        return RestText::tr("Ask for the operator role in the project, and check the token's IP allowlist.");
    case Provider::Ovh:
        return RestText::tr("Grant the login the rights to /cloud/project and /cloud/project/*.");
    case Provider::Confluent:
        return RestText::tr("Ask for a role in the environment for the key's owner, and check the IP filters.");
    case Provider::Msk:
        return RestText::tr("The IAM policy must allow kafka:ListClustersV2 and kafka:GetBootstrapBrokers.");
    }
    return {};
}

} // namespace

bool isRepeatable(const Call& call) {
    return call.repeatable || QByteArrayView(call.method.name) == "GET";
}

QString refusalMessage(const QJsonValue& body) {
    const QJsonValue first = body[u"errors"][0];
    for (const auto& text : {body[u"message"], body[u"Message"], first[u"detail"], first[u"message"], first[u"title"],
                             body[u"error"][u"message"], body[u"error"]})
        if (!text.toString().isEmpty())
            return text.toString();
    return {};
}

Error unknownOutcome(Provider provider, const Call& call, const QString& reason) {
    return {
        ErrorCode::TimedOut, call.what,
        RestText::tr("%1 did not confirm the request (%2). It may have taken effect, so check before you try again.")
            .arg(providerName(provider), reason)};
}

Error refusalError(Provider provider, const Call& call, const Reply& reply) {
    const QString name = providerName(provider);
    const QString status = u"HTTP %1"_s.arg(reply.status);
    const QString words = reply.message.isEmpty() ? status : u"%1: %2"_s.arg(status, reply.message);
    const auto error = [&call](ErrorCode code, const QString& why) { return Error{code, call.what, why}; };
    if (blamesLogin(provider, reply))
        return error(ErrorCode::AuthenticationFailed,
                     RestText::tr("%1 refused the login, which may have expired (%2).").arg(name, words) + u' ' +
                         loginAdvice(provider));
    if (reply.status >= 300 && reply.status < 400)
        return error(ErrorCode::Refused,
                     RestText::tr("%1 redirected the request (%2). Samsa sends a login only to the API's own address, "
                                  "so check that address.")
                         .arg(name, status));
    const QString refused = RestText::tr("%1 refused the request (%2).").arg(name, words);
    switch (reply.status) {
    case 400:
    case 422:
        return error(ErrorCode::Invalid, refused);
    case 403:
        return error(ErrorCode::NotAuthorized, refused + u' ' + permissionAdvice(provider));
    case 404:
    case 410:
        return error(ErrorCode::NotFound, RestText::tr("%1 did not find it (%2).").arg(name, words));
    case 409:
        return error(ErrorCode::AlreadyExists, refused);
    case 429:
        return error(ErrorCode::Busy,
                     reply.retryAfter.count() > 0
                         ? RestText::tr("The rate limit of %1 was reached. Try again in %n second(s).", nullptr,
                                        static_cast<int>(reply.retryAfter.count()))
                               .arg(name)
                         : RestText::tr("The rate limit of %1 was reached. Try again in a minute.").arg(name));
    case 501:
        return error(ErrorCode::Unsupported, refused);
    default:
        break;
    }
    if (reply.status < 500)
        return error(ErrorCode::Refused, refused);
    if (!isRepeatable(call))
        return unknownOutcome(provider, call, words);
    return error(ErrorCode::Unreachable,
                 RestText::tr("The API of %1 is not working (%2). Try again later.").arg(name, words));
}

} // namespace models::providers
