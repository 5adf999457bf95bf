#include "models/connections/add_connection.h"

#include "models/base/file_text.h"
#include "models/client/properties_file.h"
#include "models/client/route_settings.h"
#include "models/client/server_prefixes.h"
#include "models/connections/connection_form.h"
#include "models/connections/connection_operations.h"
#include "models/connections/connection_settings.h"
#include "models/connections/connection_text.h"
#include "models/connections/remove_connection.h"
#include "models/connections/service_urls.h"
#include "models/connections/services.h"
#include "models/connections/stored_connections.h"
#include "models/connections/text.h"
#include "models/localcluster/local_cluster.h"
#include "models/secrets/secret_client.h"

#include <QFileInfo>

namespace models::connections {

using namespace Qt::StringLiterals;

namespace {

Result<PastedConnection> readSettings(const operations::Arguments& arguments) {
    PastedConnection pasted;
    if (arguments.has(u"file"_s)) {
        const QString text = decodeSettingsFile(arguments.bytes(u"file"_s));
        const auto environment = QProcessEnvironment::systemEnvironment();
        const QString path = arguments.text(u"@file"_s);
        const auto settings = client::readProperties(text, environment, path);
        // The form lets the user repair these afterwards; a command would save a connection that cannot work.
        if (const auto problem = settings.firstProblem(!arguments.has(u"servers"_s)))
            return std::unexpected(*problem);
        // The problems that remain concern the file's servers, which --servers replaces.
        const bool hasOnlyServers = !settings.problems.isEmpty() && settings.config == client::ClientConfig();
        const auto read = parsePasted(text, environment, path);
        if (!read && !hasOnlyServers)
            return fail(read.error().code, u"--file"_s, read.error().why);
        pasted = read.value_or(PastedConnection());
        for (const auto& problem : settings.problems)
            pasted.note.remove(u"%1: %2."_s.arg(problem.what, problem.why));
    }
    if (arguments.has(u"servers"_s)) {
        QString& servers = pasted.config.bootstrapServers;
        servers = arguments.text(u"servers"_s);
        TRY(client::applyPrefixes(pasted.config));
        if (!parsePasted(servers) || servers.contains(u'='))
            return fail(ErrorCode::Invalid, u"--servers"_s, Text::tr("enter the bootstrap servers as HOST:PORT,..."));
        pasted.note =
            pasted.note.remove(Text::tr("The text contains no bootstrap servers. Enter them manually.")).trimmed();
    }
    if (pasted.config.servers().isEmpty())
        return fail(ErrorCode::Invalid, u"--servers"_s,
                    Text::tr("give the bootstrap servers with --servers HOST:PORT, or a --file that has them"));
    if (arguments.has(u"registry-url"_s))
        pasted.config.set(u"schema.registry.url"_s, arguments.text(u"registry-url"_s));
    if (arguments.has(u"route"_s))
        pasted.config.set(client::kRouteSetting, TRY(parseRouteOption(arguments.text(u"route"_s))));
    pasted.config.properties.insert(TRY(serviceUrlsFrom(arguments)));
    // The connection will be used from other directories.
    for (auto it = pasted.config.properties.begin(); it != pasted.config.properties.end(); ++it)
        if ((it.key().endsWith(u".location") || it.key().endsWith(u".keytab") || it.key() == u"google.key.file") &&
            QFileInfo::exists(it.value()))
            it.value() = QFileInfo(it.value()).absoluteFilePath();
    return pasted;
}

Error formRefusal(const FormProblem& problem, const ConnectionForm& form, const QString& name) {
    QString why = problem.text;
    const bool ofService = std::ranges::any_of(serviceSlotsOf(form), [&problem](const ServiceSlot& slot) {
        return slot.field == problem.field && sendsReadablePassword(slot.form);
    });
    if (!form.readablePassword && (ofService || (problem.field == u"protocol" && sendsReadablePassword(form))))
        why += u" (--allow-unencrypted-password)"_s;
    else if (!form.anyCertificate && problem.field == u"further" && trustsAnyCertificate(form))
        why += u" (--trust-any-certificate)"_s;
    return {ErrorCode::Invalid, name, why, 0};
}

Result<operations::Change> connectionToAdd(const operations::Arguments& arguments, const operations::Context& context) {
    AddConnection change;
    auto& profile = change.profile;
    profile.name = TRY(connectionNameFrom(arguments.text(u"name"_s)));

    const auto pasted = TRY(readSettings(arguments));
    auto form = formOf(pasted.config);
    form.readablePassword = arguments.flag(u"allow-unencrypted-password"_s);
    form.anyCertificate = arguments.flag(u"trust-any-certificate"_s);
    const auto checked = configOf(form);
    if (!checked.problems.isEmpty())
        return std::unexpected(formRefusal(checked.problems.first(), form, profile.name));

    profile.config = checked.config;
    profile.service = pasted.service.isEmpty() ? serviceOf(profile.config.bootstrapServers) : pasted.service;
    profile.production = arguments.flag(u"production"_s);
    profile.readOnly = !profile.production && arguments.flag(u"read-only"_s);
    profile.readablePassword =
        form.readablePassword && (sendsReadablePassword(form) || sendsReadableServicePassword(form));
    profile.anyCertificate = form.anyCertificate && trustsAnyCertificate(form);
    profile.secretNames = profile.config.secrets.keys();
    if (!profile.secretNames.isEmpty())
        profile.place = TRY(storageFor(arguments, context));
    change.warnings = checked.warnings;
    if (!pasted.note.isEmpty())
        change.warnings.append(pasted.note);
    return operations::Change(change);
}

} // namespace

Result<QString> connectionNameFrom(const QString& text) {
    QString name = text.trimmed();
    const bool printable = std::ranges::none_of(name, [](QChar letter) {
        return letter.category() == QChar::Other_Control || letter.category() == QChar::Other_Format;
    });
    if (name.isEmpty() || !printable || name.startsWith(u'-') || name.startsWith(u"local:"))
        return fail(ErrorCode::Invalid, u"NAME"_s,
                    Text::tr("a connection needs a printable name that starts with neither \"-\" nor \"local:\""));
    return name;
}

Result<SecretStorage> storageFor(const operations::Arguments& arguments, const operations::Context& context) {
    const QString wanted = arguments.text(u"secrets"_s);
    if (wanted == u"none")
        return SecretStorage::Session;
    auto* secrets = TRY(context.backend<secrets::SecretClient>());
    const auto status = TRY(secrets->status());
    const bool keychain = wanted.isEmpty() ? status.hasKeychain : wanted == u"keychain";
    if (keychain && !status.hasKeychain)
        return fail(ErrorCode::Unsupported, u"--secrets"_s, Text::tr("this session has no keychain; use the vault"));
    if (!keychain && status.vault == secrets::VaultState::Broken)
        return fail(ErrorCode::Corrupt, u"--secrets"_s,
                    Text::tr("the vault cannot be read, so it cannot keep secrets"));
    return keychain ? SecretStorage::Keychain : SecretStorage::Vault;
}

operations::ChangeType AddConnection::type() {
    return {.kinds = {{u"AddConnection"_s, Text::tr("Add connection")}}, .needs = {}};
}

Result<AddConnection> AddConnection::fromJson(const QJsonObject& json) {
    AddConnection read{profileFromJson(json[u"connection"].toObject()), json[u"restores"].toBool()};
    if (read.profile.config.servers().isEmpty())
        return fail(ErrorCode::Corrupt, u"AddConnection"_s, Text::tr("the stored change is incomplete"));
    return read;
}

QJsonObject AddConnection::toJson() const {
    auto shown = profile;
    for (auto& value : shown.config.properties)
        value = withoutUrlPassword(value);
    return {{u"kind"_s, u"AddConnection"_s}, {u"connection"_s, profileToJson(shown)}, {u"restores"_s, restores}};
}

QList<QStringList> AddConnection::commands() const {
    if (!command.isEmpty())
        return {command};
    QStringList words{u"connection"_s, u"add"_s, profile.name, u"--servers"_s, profile.config.bootstrapServers};
    auto properties = profile.config.properties;
    if (const QString url = properties.take(u"schema.registry.url"_s); !url.isEmpty())
        words << u"--registry-url"_s << withoutUrlPassword(url);
    if (const QString route = properties.take(client::kRouteSetting); !route.isEmpty())
        words << u"--route"_s << route;
    words += takeServiceOptions(properties);
    if (!properties.isEmpty() || !profile.secretNames.isEmpty())
        words << u"--file"_s << u"<client.properties>"_s;
    if (profile.opensReadOnly())
        words << u"--"_s + accessName(profile.access());
    if (!profile.secretNames.isEmpty())
        words << u"--secrets"_s << (profile.place == SecretStorage::Session ? u"none"_s : storageText(profile.place));
    if (profile.readablePassword)
        words << u"--allow-unencrypted-password"_s;
    if (profile.anyCertificate)
        words << u"--trust-any-certificate"_s;
    return {words};
}

Result<operations::Plan> AddConnection::plan(operations::Context& context) const {
    const auto profiles = TRY(savedConnections(context));
    if (!connectionsNamed(profiles, restores ? profile.id : profile.name).isEmpty())
        return fail(ErrorCode::AlreadyExists, profile.name, Text::tr("a connection with this name already exists"));
    if (!restores && localcluster::clusterNames().contains(profile.name))
        return fail(ErrorCode::AlreadyExists, profile.name, Text::tr("a local cluster already has this name"));

    auto decided = *this;
    if (decided.profile.id.isEmpty())
        decided.profile.id = newConnectionId();
    if (!profile.missingSecrets().isEmpty())
        decided.profile.place = SecretStorage::Session;

    operations::Plan plan;
    plan.change = decided;
    plan.title = Text::tr("Add the connection %1").arg(profile.name);
    plan.action = Text::tr("Add connection");
    plan.doneText = Text::tr("Added the connection %1").arg(profile.name);
    plan.headline = Text::tr("The connection %1 will be saved on this computer.").arg(profile.name);
    plan.target = plan.subject = profile.name;
    plan.lines = planLinesOf(decided.profile, false);
    plan.warnings = warnings;
    plan.expectation = operations::fingerprint({u"no connection"_s, profile.name});
    if (!profile.secretNames.isEmpty() && decided.profile.place == SecretStorage::Session) {
        plan.warnings.append(Text::tr("Its secrets are not saved. Commands cannot use the connection until you enter "
                                      "and save them in the window."));
    } else if (!profile.secretNames.isEmpty() && profile.place == SecretStorage::Vault) {
        auto* secrets = TRY(context.backend<secrets::SecretClient>());
        if (TRY(secrets->status()).vault == secrets::VaultState::None)
            plan.warnings.append(Text::tr("There is no vault yet. It is created with the master password that you "
                                          "give, and cannot be opened without it."));
    }
    if (profile.opensReadOnly()) {
        plan.consequences.append(Text::tr("Changes to its cluster are refused until it is unlocked by this name."));
        plan.undoText = Text::tr("Cannot be undone, because that would lift a lock. You can remove the connection.");
    } else {
        plan.undo = RemoveConnection{decided.profile.id, profile.name};
        plan.undoText = Text::tr("Undo removes the connection.");
    }
    return plan;
}

Result<QString> AddConnection::apply(const client::ApprovedPlan&, operations::Context& context) const {
    auto* database = TRY(context.backend<store::Database>());
    secrets::SecretClient* secrets = nullptr;
    if (!profile.secretNames.isEmpty() && profile.place != SecretStorage::Session) {
        secrets = TRY(context.backend<secrets::SecretClient>());
        TRY(secrets->keep(profile.place, profile.id, profile.config.secrets));
    }
    const auto stored = (restores ? storeProfile(*database, profile) : storeNewProfile(*database, profile)).result();
    if (!stored) {
        if (secrets != nullptr)
            (void)secrets->forget(profile.place, profile.id);
        return std::unexpected(stored.error());
    }
    return QString();
}

Result<operations::Verified> AddConnection::verify(const operations::Plan&, operations::Context& context) const {
    const auto profiles = TRY(savedConnections(context));
    const auto saved = TRY(findConnection(profiles, profile.id));
    return operations::Verified{u"%1, %2"_s.arg(saved.config.bootstrapServers, accessText(saved.access())), true};
}

void declareAddConnection(operations::Registry& registry) {
    using Type = operations::Parameter::Type;
    registry.addChange<AddConnection>();
    registry.add(
        {.id = u"connection add"_s,
         .title = Text::tr("Save a connection"),
         .description = Text::tr("The window shows it, and commands take it with -c. Passwords and keys come from the "
                                 "file, and are saved in the keychain or the vault."),
         .parameters =
             {{.name = u"name"_s,
               .help = Text::tr("The name of the new connection."),
               .positional = true,
               .required = true},
              {.name = u"servers"_s,
               .help = Text::tr("The bootstrap servers, HOST:PORT,... They replace those in the file.")},
              {.name = u"file"_s,
               .type = Type::File,
               .help = Text::tr("Client settings: a client.properties or .env file, Spring's application.yml, or "
                                "anything else that the form can paste.")},
              routeParameter(),
              {.name = u"registry-url"_s, .help = Text::tr("The address of its schema registry.")},
              connectUrlParameter(),
              ksqlUrlParameter(),
              prometheusUrlParameter(),
              prometheusSelectorParameter(),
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
               .help = Text::tr("Accept settings that send a password without TLS.")},
              {.name = u"trust-any-certificate"_s,
               .type = Type::Flag,
               .help = Text::tr("Accept settings that turn off certificate verification.")}},
         .needs = {},
         .examples = {{u"analytics"_s, u"--servers"_s, u"localhost:9092"_s},
                      {u"prod"_s, u"--file"_s, u"client.properties"_s, u"--production"_s}},
         .change = connectionToAdd,
         .forAssistants = false});
}

} // namespace models::connections
