// `kubernetes connect`: saves a connection to a cluster that was found.

#include "models/base/file_text.h"
#include "models/client/properties_file.h"
#include "models/client/route_settings.h"
#include "models/connections/add_connection.h"
#include "models/connections/connection_form.h"
#include "models/kubernetes/cluster_arguments.h"
#include "models/kubernetes/make_connection.h"
#include "models/kubernetes/text.h"

#include <QFileInfo>
#include <algorithm>

namespace models::kubernetes {

using namespace Qt::StringLiterals;

namespace {

Result<ConnectionChoice> connectionChoiceOf(const operations::Arguments& arguments, const FoundCluster& cluster) {
    ConnectionChoice choice{arguments.text(u"listener"_s), arguments.text(u"user"_s)};
    if (!arguments.has(u"service"_s) && !arguments.flag(u"no-services"_s))
        return choice;
    choice.services.emplace();
    for (const auto& name : arguments.texts(u"service"_s)) {
        auto matches = cluster.services;
        matches.removeIf([&name](const ClusterService& each) { return each.name != name && each.url != name; });
        if (matches.size() != 1)
            return fail(ErrorCode::Invalid, u"--service"_s,
                        Text::tr("%1 does not name exactly one service. Use a URL that samsa kubernetes describe "
                                 "lists.")
                            .arg(name));
        choice.services->append(matches);
    }
    return choice;
}

/// The file's settings replace those that were found, except for the servers and the route.
Result<void> addFileSettings(const QString& text, client::ClientConfig& config) {
    const auto read = client::readProperties(text);
    if (!read.problems.isEmpty())
        return std::unexpected(read.problems.first());
    for (const auto* settings : {&read.config.properties, &read.config.secrets}) {
        for (const auto& [name, value] : settings->asKeyValueRange()) {
            if (client::isRouteSetting(name))
                continue;
            // The connection will be used from other directories.
            const bool isPath = (name.endsWith(u".location") || name.endsWith(u".keytab")) && QFileInfo::exists(value);
            config.set(name, isPath ? QFileInfo(value).absoluteFilePath() : value);
            if (name == u"ssl.ca.location")
                config.properties.remove(u"ssl.ca.pem"_s);
        }
    }
    return {};
}

/// Refuses to save a connection that cannot log in. It never picks a user, because that would be another's identity.
Result<void> requireLogin(const FoundCluster& cluster, const MadeConnection& made) {
    if (!made.lacksLogin)
        return {};
    QStringList names;
    for (const auto& user : usersFor(cluster, made.listener).mid(0, 20))
        names.append(user.name);
    const QString security = securityText(made.listener);
    return fail(
        ErrorCode::Invalid, u"--user"_s,
        names.isEmpty()
            ? Text::tr("The listener %1 needs a login (%2). Name a user (--user), or give the login (--file).")
                  .arg(made.listener.name, security)
            : Text::tr(
                  "The listener %1 needs a login (%2). Give it (--file), or choose one of these users (--user): %3.")
                  .arg(made.listener.name, security, names.join(u", "_s)));
}

/// The command names the context and namespace, so that it means the same cluster later.
QStringList connectCommand(const operations::Arguments& arguments, const FoundCluster& cluster,
                           const Listener& listener) {
    QStringList words{u"kubernetes"_s,  u"connect"_s,      cluster.name,    u"--context="_s + cluster.context,
                      u"--namespace"_s, cluster.nameSpace, u"--listener"_s, listener.name};
    for (const auto& option : {u"user"_s, u"name"_s, u"service"_s, u"secrets"_s})
        for (const auto& value : arguments.texts(option))
            words << u"--"_s + option << value;
    if (arguments.has(u"file"_s))
        words << u"--file"_s << u"<client.properties>"_s;
    for (const auto& flag : {u"no-services"_s, u"production"_s, u"read-only"_s, u"allow-unencrypted-password"_s})
        if (arguments.flag(flag))
            words << u"--"_s + flag;
    return words;
}

Result<operations::Change> kubernetesConnectionToAdd(const operations::Arguments& arguments,
                                                     const operations::Context& context) {
    const QString name = TRY(connections::connectionNameFrom(arguments.has(u"name"_s) ? arguments.text(u"name"_s)
                                                                                      : arguments.text(u"kafka"_s)));
    const auto discovery = TRY(discoverFor(arguments));
    const auto cluster = TRY(namedCluster(discovery, arguments));
    auto choice = TRY(connectionChoiceOf(arguments, cluster));
    choice.hasOwnLogin = arguments.has(u"file"_s);
    const auto made = TRY(makeConnection(cluster, choice));
    TRY(requireLogin(cluster, made));

    connections::AddConnection change{.profile = made.profile, .warnings = made.warnings};
    auto& profile = change.profile;
    if (arguments.has(u"file"_s))
        TRY(addFileSettings(decodeSettingsFile(arguments.bytes(u"file"_s)), profile.config));
    auto form = connections::formOf(profile.config);
    form.readablePassword = arguments.flag(u"allow-unencrypted-password"_s);
    const auto checked = connections::configOf(form);
    const bool isReadable = connections::sendsReadablePassword(form) || connections::sendsReadableServicePassword(form);
    if (!checked.problems.isEmpty())
        return fail(ErrorCode::Invalid, name,
                    checked.problems.first().text +
                        (isReadable && !form.readablePassword ? u" (--allow-unencrypted-password)"_s : QString()));

    profile.name = name;
    profile.config = checked.config;
    profile.production = arguments.flag(u"production"_s);
    profile.readOnly = !profile.production && arguments.flag(u"read-only"_s);
    profile.readablePassword = isReadable;
    profile.secretNames = profile.config.secrets.keys();
    if (!profile.secretNames.isEmpty())
        profile.place = TRY(connections::storageFor(arguments, context));
    change.warnings += checked.warnings;
    change.command = connectCommand(arguments, cluster, made.listener);
    return operations::Change(change);
}

} // namespace

void declareConnectKubernetes(operations::Registry& registry) {
    using Type = operations::Parameter::Type;
    registry.add(
        {.id = u"kubernetes connect"_s,
         .title = Text::tr("Save a connection to a cluster in Kubernetes"),
         .description = Text::tr("The connection reaches brokers and services through port-forwards of your kubectl. "
                                 "The CA and the user's login are copied from the cluster."),
         .parameters =
             {clusterNameParameter(),
              contextParameter(),
              namespaceParameter(),
              {.name = u"listener"_s,
               .help = Text::tr("The listener. The default is an internal one, with TLS if there is one.")},
              {.name = u"user"_s, .help = Text::tr("The KafkaUser, or the chart's user, whose secret has the login.")},
              {.name = u"name"_s, .help = Text::tr("The name of the new connection. The default is the cluster's.")},
              {.name = u"service"_s,
               .help = Text::tr("Use this service, by its name or URL, instead of those that are used by default."),
               .repeated = true},
              {.name = u"no-services"_s, .type = Type::Flag, .help = Text::tr("Use none of the services by default.")},
              {.name = u"file"_s,
               .type = Type::File,
               .help = Text::tr("A client.properties file with further settings, such as a login of your own.")},
              {.name = u"production"_s,
               .type = Type::Flag,
               .help = Text::tr("Mark the cluster as production, which locks it against changes.")},
              {.name = u"read-only"_s, .type = Type::Flag, .help = Text::tr("Lock the cluster against changes.")},
              {.name = u"secrets"_s,
               .help =
                   Text::tr("Where to save secrets. The default is the keychain if there is one, and else the vault."),
               .choices = {u"keychain"_s, u"vault"_s, u"none"_s}},
              {.name = u"allow-unencrypted-password"_s,
               .type = Type::Flag,
               .help = Text::tr("Accept settings that send a password without TLS.")}},
         .needs = {},
         .examples = {{u"my-cluster"_s},
                      {u"my-cluster"_s, u"--context"_s, u"prod"_s, u"--user"_s, u"support"_s, u"--name"_s, u"prod"_s,
                       u"--production"_s}},
         .change = kubernetesConnectionToAdd,
         .forAssistants = false});
}

} // namespace models::kubernetes
