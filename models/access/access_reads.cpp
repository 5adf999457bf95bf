#include "models/access/access_reads.h"

#include "models/access/names.h"
#include "models/access/text.h"
#include "models/providers/provider_admin.h"
#include "models/wire/access_client.h"
#include "models/wire/admin_client.h"

namespace models::access {

Result<wire::AccessClient*> accessClient(const operations::Context& context) {
    auto* admin = TRY(context.backend<wire::AdminClient>());
    return &admin->access();
}

Result<QList<client::AclRule>> readAcls(operations::Context& context, const QList<client::AclRule>& named) {
    auto* client = TRY(accessClient(context));
    providers::providerOf(context); // What a provider told an earlier context may be out of date.
    return client->aclsLike(named, kAccessTimeout);
}

Result<QList<client::ScramUser>> readUsers(operations::Context& context) {
    auto* client = TRY(accessClient(context));
    providers::providerOf(context);
    return client->scramUsers(kAccessTimeout);
}

bool hasNoAuthorizer(const Result<QList<client::AclRule>>& rules) {
    return !rules && rules.error().kafkaCode == wire::kSecurityDisabled;
}

QString noAuthorizerNote() {
    return Text::tr("The cluster has no authorizer, so everyone may do everything.");
}

QString loginUser(const operations::Context& context) {
    return context.cluster().config.properties.value(QStringLiteral("sasl.username"));
}

bool mayBeScramUser(const QString& principal) {
    return principal.startsWith(u"User:") && principal != kAnyUser && principal != u"User:ANONYMOUS" &&
           !principal.contains(u'=');
}

PlainCell nameCell(const QString& name) {
    return {.text = shown(name), .json = name};
}

} // namespace models::access
