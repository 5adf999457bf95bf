// What ProviderAdmin does for Kafka, and how a connection gets its admin client.
#include "models/providers/provider_admin.h"

#include "models/providers/provider_admin_rest.h"
#include "models/wire/access_client.h"

#include <QRandomGenerator>
#include <algorithm>
#include <array>
#include <set>

namespace models::providers {

using namespace Qt::StringLiterals;

namespace {

std::unexpected<Error> noSimpleAcls() {
    return fail(ErrorCode::Unsupported, AdminText::tr("ACLs"),
                AdminText::tr("only connections that are signed in to Aiven or OVHcloud have this kind of ACL"));
}

QByteArray randomPassword() {
    std::array<quint32, 6> words{};
    QRandomGenerator::system()->fillRange(words.data(), words.size());
    return QByteArray(reinterpret_cast<const char*>(words.data()), sizeof words).toHex();
}

} // namespace

QString ProviderAdmin::name() const {
    return {};
}

Result<bool> ProviderAdmin::manages(Area) {
    return false;
}

Result<void> ProviderAdmin::describe(Area area, operations::Plan& plan) {
    if (!TRY(manages(area)))
        return {};
    plan.consequences.prepend(AdminText::tr("The change goes through %1's API.").arg(name()));
    plan.command.clear(); // Kafka's tools would be refused, or would bypass the provider.
    return {};
}

Result<TopicRules> ProviderAdmin::topicRules() {
    return TopicRules();
}

Result<void> ProviderAdmin::reserve(operations::Context&, const QString&, qint64) {
    return {};
}

Result<QList<PlanLimit>> ProviderAdmin::limits() {
    return QList<PlanLimit>();
}

Result<QStringList> ProviderAdmin::registeredGroups() {
    return QStringList();
}

Result<void> ProviderAdmin::registerGroup(const client::ApprovedPlan&, const QString&) {
    return {};
}

Result<AclSet> ProviderAdmin::storedAcls(operations::Context& context, const QList<client::AclRule>& named) {
    auto* admin = TRY(context.backend<wire::AdminClient>());
    return AclSet{TRY(admin->access().aclsLike(named, kKafkaAccessTimeout))};
}

Result<AclDecision> ProviderAdmin::decideAcls(operations::Context& context, const AclSet& add, const AclSet& remove) {
    if (!add.simple.isEmpty() || !remove.simple.isEmpty())
        return noSimpleAcls();
    AclDecision decision;
    decision.before = TRY(storedAcls(context, add.native + remove.native)).native;
    const std::set<client::AclRule> before(decision.before.cbegin(), decision.before.cend());
    auto after = before;
    for (const auto& rule : remove.native)
        if (after.erase(rule) > 0)
            decision.remove.native.append(rule);
    for (const auto& rule : add.native)
        if (!before.contains(rule) && after.insert(rule).second)
            decision.add.native.append(rule);
    decision.after = {after.cbegin(), after.cend()};
    return decision;
}

Result<void> ProviderAdmin::addSimpleAcls(const client::ApprovedPlan&, const QList<SimpleAcl>& acls) {
    return acls.isEmpty() ? Result<void>() : noSimpleAcls();
}

Result<void> ProviderAdmin::removeSimpleAcls(const client::ApprovedPlan&, const QList<SimpleAcl>& acls) {
    return acls.isEmpty() ? Result<void>() : noSimpleAcls();
}

Result<void> ProviderAdmin::checkUser(const QString&, UserChange) {
    return {};
}

Result<QByteArray> ProviderAdmin::generatePassword(const client::ApprovedPlan& approved, operations::Context& context,
                                                   const client::ScramUpsert& credential) {
    auto* admin = TRY(context.backend<wire::AdminClient>());
    auto generated = credential;
    generated.password = std::make_shared<const client::Secret>(randomPassword());
    TRY(admin->access().setScramUser(approved, generated, kKafkaAccessTimeout));
    const QByteArray& bytes = generated.password->bytes();
    return QByteArray(bytes.constData(), bytes.size()); // A Secret overwrites its own bytes.
}

Result<ResourceIds> ProviderAdmin::resourceIds() {
    return ResourceIds();
}

bool hasProviderAdmin(const client::ClientConfig& config) {
    const auto provider = providerOf(config);
    return (provider == Provider::Heroku || provider == Provider::Aiven || provider == Provider::Ovh) &&
           hasApiLogin(config) && valueOf(config, "provider.admin"_L1) != u"kafka";
}

QString providerAdminName(const client::ClientConfig& config) {
    const auto provider = providerOf(config);
    return provider && hasProviderAdmin(config) ? providerName(*provider) : QString();
}

std::shared_ptr<wire::AdminClient> openAdmin(const client::ClientConfig& config,
                                             std::shared_ptr<client::ClusterHandle> library) {
    if (!hasProviderAdmin(config))
        return std::make_shared<wire::AdminClient>(config, std::move(library));
    const auto provider = providerOf(config);
    const auto open = provider == Provider::Heroku ? openHeroku : provider == Provider::Aiven ? openAiven : openOvh;
    return open(config, std::move(library));
}

ProviderAdmin& providerOf(wire::AdminClient& admin) {
    static ProviderAdmin kafka;
    auto* provider = dynamic_cast<ProviderAdmin*>(&admin);
    return provider != nullptr ? *provider : kafka;
}

ProviderAdmin& providerOf(operations::Context& context) {
    static ProviderAdmin kafka;
    auto* admin = dynamic_cast<RestAdmin*>(context.backend<wire::AdminClient>().value_or(nullptr));
    if (admin == nullptr)
        return kafka;
    return *context.once(u"providers/admin"_s, [admin] {
        admin->forgetReads();
        return admin;
    });
}

} // namespace models::providers
