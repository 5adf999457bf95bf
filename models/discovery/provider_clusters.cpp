// `provider clusters`, `provider logins` and `provider connect`. Assistants get none of them, because they would act
// with the tokens in the environment.

#include "models/connections/add_connection.h"
#include "models/discovery/finder_parts.h"
#include "models/discovery/sign_in_arguments.h"

namespace models::discovery {

using namespace Qt::StringLiterals;

namespace {

PlainCell providerCell(const QString& text) {
    return text.isEmpty() ? operations::nullCell() : PlainCell{text};
}

Result<operations::Answer> listProviderClusters(const operations::Arguments& arguments,
                                                const operations::Context& context) {
    const auto finder = TRY(Finder::open(TRY(signInFrom(arguments, context))));
    const auto list = TRY(finder->clusters());
    PlainTable table{{{u"name"_s, Text::tr("Name")},
                      {u"project"_s, Text::tr("Project")},
                      {u"region"_s, Text::tr("Region")},
                      {u"plan"_s, Text::tr("Plan")},
                      {u"version"_s, Text::tr("Version")},
                      {u"state"_s, Text::tr("State")},
                      {u"id"_s, Text::tr("ID")}}};
    for (const auto& cluster : list.clusters)
        table.rows.append({cluster.project + u'/' + cluster.id,
                           {{cluster.name},
                            providerCell(cluster.projectName),
                            providerCell(cluster.region),
                            providerCell(cluster.plan),
                            providerCell(cluster.version),
                            stateCell(cluster.state, cluster.running ? CellState::Normal : CellState::Warning),
                            {cluster.id}}});
    const bool isPartial = !list.gaps.isEmpty();
    return operations::Answer{
        {{.id = u"clusters"_s,
          .title = Text::tr("Clusters"),
          .table = table,
          .certainty =
              isPartial ? Certainty::atLeast(Text::tr("some projects or clusters could not be read")) : Certainty(),
          .emptyText = isPartial ? Text::tr("The projects that could be read have no Kafka cluster.")
                                 : Text::tr("This login sees no Kafka cluster.")}},
        list.gaps};
}

Result<FoundCluster> namedProviderCluster(const ClusterList& list, const operations::Arguments& arguments) {
    const QString name = arguments.text(u"kafka"_s);
    const QString project = arguments.text(u"project"_s);
    QList<FoundCluster> matches;
    QStringList places;
    for (const auto& cluster : list.clusters) {
        if ((cluster.id == name || cluster.name == name) &&
            (project.isEmpty() || cluster.project == project || cluster.projectName == project)) {
            matches.append(cluster);
            places.append(cluster.project.isEmpty() ? cluster.id : cluster.project + u'/' + cluster.id);
        }
    }
    if (matches.size() == 1)
        return matches.first();
    if (!matches.isEmpty())
        return fail(
            ErrorCode::Invalid, name,
            Text::tr("several clusters have this name (%1); add --project, or use the ID").arg(places.join(u", "_s)));
    if (list.gaps.isEmpty())
        return fail(ErrorCode::NotFound, name,
                    Text::tr("this login sees no such cluster; samsa provider clusters lists all"));
    return fail(ErrorCode::NotFound, name,
                Text::tr("it is in no project that could be read. %1").arg(list.gaps.join(u' ')));
}

Result<operations::Answer> listProviderLogins(const operations::Arguments& arguments,
                                              const operations::Context& context) {
    const auto finder = TRY(Finder::open(TRY(signInFrom(arguments, context))));
    const auto list = TRY(finder->clusters());
    const auto cluster = TRY(namedProviderCluster(list, arguments));
    const auto logins = TRY(finder->logins(cluster));
    PlainTable table{{{u"login"_s, Text::tr("Login")},
                      {u"title"_s, Text::tr("Description")},
                      {u"options"_s, Text::tr("Options")},
                      {u"users"_s, Text::tr("Users")}}};
    for (const auto& login : logins) {
        QStringList options;
        QStringList users;
        for (const auto& each : login.fields) {
            options.append(optionOf(each));
            users += each.choices;
        }
        table.rows.append(
            {login.id, {{login.id}, {login.title}, operations::listCell(options), operations::listCell(users)}});
    }
    return operations::Answer{{{.id = u"logins"_s, .title = Text::tr("Logins"), .table = table}},
                              {Text::tr("samsa provider connect uses the first, unless --login names another.")}};
}

QList<operations::Parameter> kafkaLoginParameters() {
    using Type = operations::Parameter::Type;
    return {
        {.name = field::kUser,
         .help = Text::tr("The Kafka user; at Confluent Cloud, the cluster's API key, instead of KAFKA_API_KEY.")},
        {.name = field::kPassword,
         .type = Type::Secret,
         .help = Text::tr("The user's password; at Confluent Cloud, the key's secret, instead of KAFKA_API_SECRET.")},
        {.name = field::kRegistryUser,
         .help = Text::tr("The API key of Confluent's registry, instead of SCHEMA_REGISTRY_API_KEY.")},
        {.name = field::kRegistryPassword,
         .type = Type::Secret,
         .help = Text::tr("That key's secret, instead of SCHEMA_REGISTRY_API_SECRET.")},
        {.name = field::kCertificate, .type = Type::File, .help = Text::tr("A client certificate for MSK, in PEM.")},
        {.name = field::kPrivateKey, .type = Type::Secret, .help = Text::tr("The certificate's private key, in PEM.")},
        {.name = field::kOwner,
         .help = Text::tr("The Confluent service account or user that owns the keys of --login new-key.")}};
}

Result<KafkaLogin> chosenKafkaLogin(const QList<KafkaLogin>& logins, const operations::Arguments& arguments) {
    QStringList ids;
    for (const auto& login : logins)
        ids.append(login.id);
    const qsizetype index = arguments.has(u"login"_s) ? ids.indexOf(arguments.text(u"login"_s)) : 0;
    if (index < 0)
        return fail(ErrorCode::Invalid, u"--login"_s, Text::tr("the cluster offers: %1").arg(ids.join(u", "_s)));
    const auto& login = logins.at(index);
    for (const auto& parameter : kafkaLoginParameters())
        if (arguments.has(parameter.name) && std::ranges::count(login.fields, parameter.name, &Field::setting) == 0)
            return fail(
                ErrorCode::Invalid, parameter.spelling(),
                Text::tr("the login %1 does not take it; samsa provider logins lists the others").arg(login.id));
    return login;
}

QList<operations::Parameter> providerClusterParameters() {
    auto parameters = signInParameters({{.name = u"kafka"_s,
                                         .help = Text::tr("The cluster's name or ID at the provider."),
                                         .positional = true,
                                         .required = true}});
    parameters.append(
        {.name = u"project"_s, .help = Text::tr("The app, project or environment that the cluster is in.")});
    return parameters;
}

QList<operations::Parameter> providerConnectParameters() {
    using Type = operations::Parameter::Type;
    auto parameters = providerClusterParameters();
    parameters += {{.name = u"name"_s, .help = Text::tr("The name of the new connection, instead of the cluster's.")},
                   {.name = u"login"_s, .help = Text::tr("One of the logins that samsa provider logins lists.")}};
    parameters += kafkaLoginParameters();
    parameters +=
        {{.name = u"production"_s,
          .type = Type::Flag,
          .help = Text::tr("Mark the cluster as production, which locks it against changes.")},
         {.name = u"read-only"_s, .type = Type::Flag, .help = Text::tr("Lock the cluster against changes.")},
         {.name = u"secrets"_s,
          .help = Text::tr("Where to save secrets. The default is the keychain if there is one, and else the vault."),
          .choices = {u"keychain"_s, u"vault"_s}}};
    return parameters;
}

/// The command as it was given, with placeholders for the files.
QStringList providerConnectWords(const operations::Arguments& arguments) {
    using Type = operations::Parameter::Type;
    QStringList words{u"provider"_s, u"connect"_s};
    for (const auto& parameter : providerConnectParameters()) {
        if (!arguments.has(parameter.name) || (parameter.type == Type::Flag && !arguments.flag(parameter.name)))
            continue;
        if (!parameter.positional)
            words.append(parameter.spelling() + (parameter.type == Type::Secret ? u"-file"_s : QString()));
        if (parameter.type != Type::Flag)
            words.append(parameter.type == Type::Text ? arguments.text(parameter.name) : u"FILE"_s);
    }
    return words;
}

Result<operations::Change> providerConnectionToAdd(const operations::Arguments& arguments,
                                                   const operations::Context& context) {
    const auto finder = TRY(Finder::open(TRY(signInFrom(arguments, context))));
    const auto list = TRY(finder->clusters());
    const auto cluster = TRY(namedProviderCluster(list, arguments));
    const auto logins = TRY(finder->logins(cluster));
    const auto login = TRY(chosenKafkaLogin(logins, arguments));
    auto found = finder->connection(cluster, login.id, valuesFrom(login.fields, arguments));
    if (!found) {
        auto error = inTermsOfOptions(found.error(), login.fields);
        if (error.code == ErrorCode::Invalid && !login.createsKey && logins.last().createsKey)
            error.why = Text::tr("%1; or create a key with --login %2").arg(error.why, logins.last().id);
        return std::unexpected(error);
    }
    if (!list.gaps.isEmpty() && !arguments.has(u"project"_s) && cluster.name == arguments.text(u"kafka"_s))
        found->warnings.append(Text::tr("This is the cluster in %1. Another may have the same name. %2")
                                   .arg(cluster.projectName, list.gaps.first()));
    auto& profile = found->profile;
    profile.name =
        TRY(connections::connectionNameFrom(arguments.has(u"name"_s) ? arguments.text(u"name"_s) : profile.name));
    profile.production = arguments.flag(u"production"_s);
    profile.readOnly = !profile.production && arguments.flag(u"read-only"_s);
    if (!profile.secretNames.isEmpty())
        profile.place = TRY(connections::storageFor(arguments, context));
    if (!found->keys.isEmpty())
        return changeToAdd(*found);
    return operations::Change(
        connections::AddConnection{profile, false, found->warnings, providerConnectWords(arguments)});
}

} // namespace

void declareProviderClusters(operations::Registry& registry) {
    const QString signIn =
        Text::tr("The sign-in comes from the options, or from the provider's usual environment variables.");
    registry.add({.id = u"provider clusters"_s,
                  .title = Text::tr("List the Kafka clusters of an account at a managed service"),
                  .description = signIn,
                  .parameters = signInParameters(),
                  .needs = {},
                  .examples = {{u"aiven"_s},
                               {u"heroku"_s, u"--token-file"_s, u"token.txt"_s},
                               {u"msk"_s, u"--region"_s, u"eu-west-1"_s}},
                  .query = listProviderClusters,
                  .forAssistants = false});
    registry.add({.id = u"provider logins"_s,
                  .title = Text::tr("List the ways to log in to a managed cluster"),
                  .description = signIn,
                  .parameters = providerClusterParameters(),
                  .needs = {},
                  .examples = {{u"aiven"_s, u"orders"_s}},
                  .query = listProviderLogins,
                  .forAssistants = false});
    registry.add(
        {.id = u"provider connect"_s,
         .title = Text::tr("Save a connection to a managed cluster"),
         .description =
             Text::tr("Samsa asks the provider for the servers, certificates, login, schema registry and Connect. "
                      "It creates something there only with --login new-key.") +
             u' ' + signIn,
         .parameters = providerConnectParameters(),
         .needs = {},
         .examples = {{u"aiven"_s, u"orders"_s, u"--name"_s, u"shop"_s},
                      {u"confluent"_s, u"orders"_s, u"--login"_s, u"new-key"_s, u"--production"_s}},
         .change = providerConnectionToAdd,
         .forAssistants = false});
}

} // namespace models::discovery
