// `provider sign-in` replaces the login to the provider's API that a saved connection keeps.

#include "models/connections/add_connection.h"
#include "models/connections/connection_operations.h"
#include "models/connections/connection_settings.h"
#include "models/connections/stored_connections.h"
#include "models/discovery/finder_parts.h"
#include "models/discovery/sign_in_arguments.h"
#include "models/secrets/secret_client.h"

namespace models::discovery {

using namespace Qt::StringLiterals;

namespace {

struct RenewSignIn {
    QString id;
    QString name; ///< What a command calls the connection.
    connections::SecretStorage place = connections::SecretStorage::Session;
    client::ClientConfig signIn = {}; ///< It is never stored in the audit log.
    SAMSA_CHANGE(RenewSignIn);
};

Result<connections::ConnectionProfile> connectionToRenew(const QString& name, const operations::Context& context) {
    const auto profiles = TRY(connections::savedConnections(context));
    auto profile = TRY(connections::findConnection(profiles, name));
    const auto provider = providers::providerOf(profile.config);
    if (provider != Provider::Heroku && provider != Provider::Aiven && provider != Provider::Ovh)
        return fail(ErrorCode::Invalid, profile.name,
                    Text::tr("only connections that samsa provider connect or the window's sign-in made for Heroku, "
                             "Aiven or OVHcloud keep a sign-in"));
    return profile;
}

void replaceApiLogin(client::ClientConfig& config, const client::ClientConfig& signIn) {
    namespace names = providers::setting;
    for (const auto name :
         {names::kToken, names::kKey, names::kSecret, names::kConsumerKey, names::kClientId, names::kClientSecret}) {
        config.properties.remove(name);
        config.secrets.remove(name);
        if (const QString value = providers::valueOf(signIn, name); !value.isEmpty())
            config.set(name, value);
    }
}

operations::ChangeType RenewSignIn::type() {
    return {.kinds = {{u"RenewSignIn"_s, Text::tr("Renew sign-in")}}, .needs = {}};
}

Result<RenewSignIn> RenewSignIn::fromJson(const QJsonObject& json) {
    if (json[u"id"].toString().isEmpty())
        return fail(ErrorCode::Corrupt, u"RenewSignIn"_s, Text::tr("the stored change is incomplete"));
    return RenewSignIn{json[u"id"].toString(), json[u"name"].toString()};
}

QJsonObject RenewSignIn::toJson() const {
    return {{u"kind"_s, u"RenewSignIn"_s}, {u"id"_s, id}, {u"name"_s, name}};
}

QList<QStringList> RenewSignIn::commands() const {
    return {{u"provider"_s, u"sign-in"_s, name}};
}

Result<operations::Plan> RenewSignIn::plan(operations::Context& context) const {
    auto profile = TRY(connectionToRenew(id, context));
    replaceApiLogin(profile.config, signIn);
    const auto rest = TRY(providers::RestClient::open(profile.config));
    TRY(rest->call({.path = rest->clusterPath(), .what = Text::tr("read the cluster with the new login")}));

    operations::Plan plan;
    plan.title = Text::tr("Renew the sign-in of %1").arg(profile.name);
    plan.action = Text::tr("Renew sign-in");
    plan.doneText = Text::tr("Renewed the sign-in of %1").arg(profile.name);
    plan.headline = Text::tr("The new login will replace the old one of %1.").arg(profile.name);
    plan.target = plan.subject = profile.name;
    plan.lines.append({Text::tr("login to %1").arg(providers::providerName(rest->provider())), Text::tr("the old one"),
                       Text::tr("the new one, %1").arg(connections::placeText(place))});
    plan.consequences.append(Text::tr("An open window uses the new login after its next start."));
    plan.expectation = operations::fingerprint({u"sign-in"_s, id, rest->urlOf(rest->clusterPath())});
    plan.undoText = Text::tr("The old login is not kept. Sign in with it again to restore it.");
    return plan;
}

Result<QString> RenewSignIn::apply(const client::ApprovedPlan&, operations::Context& context) const {
    const auto profiles = TRY(connections::savedConnections(context));
    const auto position = std::ranges::find(profiles, id, &connections::ConnectionProfile::id) - profiles.begin();
    auto profile = TRY(connectionToRenew(id, context));
    profile.config.secrets = TRY(savedSecretsOf(profile, context));
    replaceApiLogin(profile.config, signIn);
    profile.secretNames = profile.config.secrets.keys();
    profile.place = place;
    auto* secrets = TRY(context.backend<secrets::SecretClient>());
    auto* database = TRY(context.backend<store::Database>());
    TRY(secrets->keep(place, id, profile.config.secrets));
    TRY(connections::storeProfile(*database, profile, static_cast<int>(position)).result());
    return QString();
}

Result<operations::Verified> RenewSignIn::verify(const operations::Plan&, operations::Context& context) const {
    const auto profile = TRY(connectionToRenew(id, context));
    const auto saved = TRY(savedSecretsOf(profile, context));
    const bool seen = std::ranges::all_of(
        signIn.secrets.keys(), [&](const QString& each) { return saved.value(each) == signIn.secrets.value(each); });
    return operations::Verified{connections::placeText(profile.place), seen};
}

Result<operations::Change> signInToRenew(const operations::Arguments& arguments, const operations::Context& context) {
    const auto profile = TRY(connectionToRenew(arguments.text(u"name"_s), context));
    Values fixed; // The environment must not move the connection to another region or address.
    for (const auto name : {providers::setting::kRegion, providers::setting::kUrl, providers::setting::kDataUrl})
        fixed.insert(name, providers::valueOf(profile.config, name));
    RenewSignIn change{profile.id, arguments.text(u"name"_s), profile.place};
    change.signIn = TRY(signInFrom(*providers::providerOf(profile.config), arguments, fixed));
    if (profile.secretNames.isEmpty())
        change.place = TRY(connections::storageFor(arguments, context));
    else if (profile.place == connections::SecretStorage::Session)
        TRY(savedSecretsOf(profile, context)); // It explains that they were not saved. A plan never opens the vault.
    return operations::Change(change);
}

} // namespace

void declareRenewSignIn(operations::Registry& registry) {
    registry.addChange<RenewSignIn>();
    registry.add(
        {.id = u"provider sign-in"_s,
         .title = Text::tr("Replace the provider's token in a saved connection"),
         .description = Text::tr("Use it when a token has expired. The new login comes from the options or the "
                                 "provider's usual environment variables, and is tried before it is saved."),
         .parameters = QList{connections::connectionParameter()} + credentialParameters(),
         .needs = {},
         .examples = {{u"managed"_s}, {u"managed"_s, u"--token-file"_s, u"token.txt"_s}},
         .change = signInToRenew,
         .forAssistants = false});
}

} // namespace models::discovery
