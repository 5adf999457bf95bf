#include "models/access/alter_scram_user.h"

#include "models/access/access_reads.h"
#include "models/access/names.h"
#include "models/access/stopped_groups.h"
#include "models/access/text.h"
#include "models/base/format.h"
#include "models/base/refusal.h"
#include "models/changes/batch_change.h"
#include "models/changes/principal.h"
#include "models/changes/shown_once.h"
#include "models/operations/harm.h"
#include "models/operations/operation.h"
#include "models/operations/shell_text.h"
#include "models/providers/provider_admin.h"
#include "models/wire/access_client.h"

namespace models::access {

using namespace Qt::StringLiterals;
using client::ScramMechanism;
using operations::Plan;

namespace {

/// Says what follows when the plan's user is the one that this connection logs in as.
void noteOwnLogin(bool isRemoved, Plan& plan) {
    if (isRemoved)
        plan.harms.append(
            {operations::HarmKind::Lockout,
             Text::tr("You are connected as %1. This connection may not be able to log in again.").arg(plan.target)});
    else
        plan.warnings.append(
            Text::tr("You are connected as %1. Edit this connection afterwards: its next login needs the "
                     "new password.")
                .arg(plan.target));
}

Result<QList<client::ScramCredential>> credentialsOf(const QString& name, operations::Context& context) {
    const auto users = TRY(readUsers(context));
    const auto user = std::ranges::find(users, name, &client::ScramUser::name);
    return user == users.end() ? QList<client::ScramCredential>() : user->credentials;
}

/// Keeps the credentials that the change replaces or deletes.
QList<client::ScramCredential> affectedBy(const client::ScramUpsert& wanted,
                                          QList<client::ScramCredential> credentials) {
    if (wanted.mechanism != ScramMechanism::Unknown)
        credentials.removeIf([&wanted](const auto& each) { return each.mechanism != wanted.mechanism; });
    return credentials;
}

QString iterationsText(int iterations) {
    return Text::tr("%1 iterations").arg(format::count(iterations));
}

void planRemoval(const client::ScramUpsert& wanted, const QList<client::ScramCredential>& now, Plan& plan) {
    const QString user = shown(wanted.user);
    plan.title = Text::tr("Delete user %1").arg(user);
    plan.action = Text::tr("Delete user");
    plan.doneText = Text::tr("Deleted user %1").arg(user);
    plan.titleOfMany = [](int count) { return Text::tr("Delete %n user(s)", nullptr, count); };
    plan.linesOmitTarget = true;
    QStringList mechanisms;
    for (const auto& credential : now) {
        mechanisms.append(nameOf(credential.mechanism));
        plan.lines.append({mechanisms.last(), iterationsText(credential.iterations), {}});
    }
    plan.consequences.append(Text::tr("Open connections stay open."));
    plan.headline = Text::tr("%1 will no longer be able to log in with %2.").arg(user, mechanisms.join(u", "_s));
    plan.safety = operations::Safety::Destructive;
    plan.losses.append(Text::tr("The password is deleted."));
    plan.hasSteps = now.size() > 1;
    plan.undoText = Text::tr("Cannot be undone: Kafka does not reveal the password. The user's ACLs are kept.");
}

void planUpsert(const client::ScramUpsert& wanted, const QList<client::ScramCredential>& now, Plan& plan) {
    const QString user = shown(wanted.user);
    const QString mechanism = nameOf(wanted.mechanism);
    if (now.isEmpty()) {
        plan.title = Text::tr("Add user %1").arg(user);
        plan.action = Text::tr("Add user");
        plan.doneText = Text::tr("Added user %1").arg(user);
        plan.lines.append({mechanism, {}, iterationsText(wanted.iterations)});
        plan.headline = Text::tr("%1 will be able to log in with %2.").arg(user, mechanism);
        plan.consequences.append(Text::tr("ACLs decide what the user may do."));
        plan.result = {u"users"_s, {}, {{u"selected"_s, wanted.user}}, Text::tr("Show user")};
        auto undo = wanted;
        undo.password = nullptr;
        plan.undo = AlterScramUser{undo};
        plan.undoText = Text::tr("Can be undone.");
        return;
    }
    plan.title = Text::tr("Change password of %1").arg(user);
    plan.action = Text::tr("Change password");
    plan.doneText = Text::tr("Changed the password of %1").arg(user);
    plan.lines.append({mechanism, iterationsText(now.first().iterations),
                       Text::tr("%1, a new password").arg(iterationsText(wanted.iterations))});
    plan.headline = Text::tr("New logins as %1 with %2 will need the new password.").arg(user, mechanism);
    plan.consequences.append(Text::tr("Open connections stay open."));
    plan.safety = operations::Safety::Disruptive;
    plan.undoText = Text::tr("Cannot be undone: Kafka does not reveal the old password.");
}

/// A provider keeps one password and one certificate for each user, and chooses the mechanisms itself.
Result<Plan> planAtProvider(const AlterScramUser& change, const QString& what, operations::Context& context) {
    using UserChange = providers::ProviderAdmin::UserChange;
    auto& provider = providers::providerOf(context);
    const QString& name = change.credential.user;
    const QString user = shown(name);
    const auto kind = change.deletes()  ? UserChange::Delete
                      : change.generate ? UserChange::GeneratePassword
                                        : UserChange::SetPassword;
    TRY(providers::attempting(what, provider.checkUser(name, kind)));
    const bool exists = !TRY(credentialsOf(name, context)).isEmpty();
    if (change.deletes() && !exists)
        return fail(ErrorCode::NotFound, what, Text::tr("there is no such user"));
    if (change.deletes() && change.credential.mechanism != ScramMechanism::Unknown)
        return fail(ErrorCode::Unsupported, what,
                    Text::tr("%1 deletes only whole users; leave out the mechanism").arg(provider.name()));
    AlterScramUser decided = change;
    decided.credential.mechanism = ScramMechanism::Unknown;
    decided.credential.iterations = 0;
    Plan plan;
    plan.change = decided;
    plan.target = plan.subject = user;
    plan.expectation = operations::fingerprint({u"provider-user"_s, name, QString::number(exists ? 1 : 0)});
    const QString login = Text::tr("password and certificate");
    plan.lines.append({user, exists ? login : QString(),
                       change.deletes() ? QString()
                       : exists         ? Text::tr("a new password and certificate")
                                        : login});
    if (change.deletes()) {
        plan.title = Text::tr("Delete user %1").arg(user);
        plan.action = Text::tr("Delete user");
        plan.doneText = Text::tr("Deleted user %1").arg(user);
        plan.titleOfMany = [](int count) { return Text::tr("Delete %n user(s)", nullptr, count); };
        plan.headline = Text::tr("%1 will no longer be able to log in.").arg(user);
        plan.losses.append(Text::tr("The password and the certificate are deleted."));
        plan.safety = operations::Safety::Destructive;
        plan.undoText = Text::tr("Cannot be undone: a new user gets other credentials.");
    } else if (exists) {
        plan.title = Text::tr("Change password of %1").arg(user);
        plan.action = Text::tr("Change password");
        plan.doneText = Text::tr("Changed the password of %1").arg(user);
        plan.headline = Text::tr("New logins as %1 will need the new credentials.").arg(user);
        plan.consequences.append(Text::tr("%1 resets all of the user's credentials, so clients that log in with its "
                                          "certificate need the new certificate.")
                                     .arg(provider.name()));
        plan.safety = operations::Safety::Disruptive;
        plan.undoText = Text::tr("Cannot be undone: the old credentials cannot be restored.");
    } else {
        plan.title = Text::tr("Add user %1").arg(user);
        plan.action = Text::tr("Add user");
        plan.doneText = Text::tr("Added user %1").arg(user);
        plan.headline = Text::tr("%1 will be able to log in.").arg(user);
        plan.consequences.append(Text::tr("ACLs decide what the user may do."));
        plan.undo = AlterScramUser{{name, ScramMechanism::Unknown, 0, nullptr}};
        plan.undoText = Text::tr("Can be undone.");
    }
    const QString self = changes::principalOf(context.cluster().config);
    if (exists && (self == name || self.split(u',').contains(u"CN="_s + name)))
        noteOwnLogin(change.deletes(), plan);
    if (exists)
        noteGroupsOfUser(name, context, plan);
    TRY(provider.describe(providers::Area::Users, plan));
    return plan;
}

void noteGeneratedPassword(const AlterScramUser& change, Plan& plan) {
    if (change.generate)
        plan.consequences.append(Text::tr("The generated password is shown once. Samsa does not store it."));
}

/// The command takes the password from a shell variable.
QString scramCommand(const AlterScramUser& change, const operations::Context& context) {
    const auto& wanted = change.credential;
    QString what;
    if (!change.deletes()) {
        what = u"--add-config \"%1=[iterations=%2,password=$PASSWORD]\""_s.arg(nameOf(wanted.mechanism))
                   .arg(wanted.iterations);
    } else {
        QStringList mechanisms;
        for (const auto mechanism : {ScramMechanism::Sha256, ScramMechanism::Sha512})
            if (wanted.mechanism == ScramMechanism::Unknown || wanted.mechanism == mechanism)
                mechanisms.append(nameOf(mechanism));
        what = u"--delete-config "_s + operations::shellQuoted(mechanisms.join(u','));
    }
    return context.kafkaCommand("kafka-configs.sh", u"--alter %1 --entity-type users --entity-name %2"_s.arg(
                                                        what, operations::shellQuoted(wanted.user)));
}

ScramMechanism mechanismIn(const operations::Arguments& arguments) {
    for (const auto mechanism : {ScramMechanism::Sha256, ScramMechanism::Sha512})
        if (arguments.text(u"mechanism"_s) == nameOf(mechanism))
            return mechanism;
    return ScramMechanism::Unknown;
}

Result<operations::Change> makeSetUser(const operations::Arguments& arguments, operations::Context&) {
    return AlterScramUser{{arguments.text(u"user"_s), mechanismIn(arguments), arguments.integer(u"iterations"_s),
                           std::make_shared<const client::Secret>(arguments.bytes(u"password"_s))}};
}

Result<operations::Change> makeGeneratePassword(const operations::Arguments& arguments, operations::Context&) {
    return AlterScramUser{
        {arguments.text(u"user"_s), mechanismIn(arguments), arguments.integer(u"iterations"_s), nullptr}, true};
}

Result<operations::Change> makeDeleteUsers(const operations::Arguments& arguments, operations::Context&) {
    QStringList names = arguments.texts(u"user"_s);
    names.removeDuplicates();
    QList<operations::Change> all;
    for (const auto& name : std::as_const(names))
        all.append(AlterScramUser{{.user = name, .mechanism = mechanismIn(arguments), .password = nullptr}});
    return changes::makeBatch(all);
}

Result<operations::Answer> listUsers(const operations::Arguments&, operations::Context& context) {
    operations::Section section{u"users"_s,
                                Text::tr("Users"),
                                {{{u"user"_s, Text::tr("User")},
                                  {u"mechanism"_s, Text::tr("Mechanism")},
                                  {u"iterations"_s, Text::tr("Iterations"), true}}}};
    section.emptyText = Text::tr("The cluster has no SCRAM users.");
    const auto users = TRY(readUsers(context));
    const QString provider = providers::providerOf(context).name();
    for (const auto& user : users)
        for (const auto& credential : user.credentials)
            section.table.rows.append(
                {user.name + u' ' + nameOf(credential.mechanism),
                 {nameCell(user.name),
                  provider.isEmpty() ? PlainCell{nameOf(credential.mechanism)} : operations::nullCell(),
                  countCell(provider.isEmpty() ? credential.iterations : -1)}});
    if (provider.isEmpty())
        return operations::Answer{{section}};
    return operations::Answer{{section},
                              {Text::tr("%1 manages these users and chooses their mechanisms.").arg(provider)}};
}

} // namespace

operations::ChangeType AlterScramUser::type() {
    return {{{u"AlterScramUser"_s, Text::tr("Change user")}, {u"DeleteScramUser"_s, Text::tr("Delete user")}},
            {.kafka = true}};
}

QJsonObject AlterScramUser::toJson() const {
    QJsonObject json{{u"kind"_s, deletes() ? u"DeleteScramUser"_s : u"AlterScramUser"_s},
                     {u"user"_s, credential.user},
                     {u"mechanism"_s, static_cast<int>(credential.mechanism)}};
    if (!deletes())
        json.insert(u"iterations"_s, credential.iterations);
    if (generate)
        json.insert(u"generate"_s, true);
    return json;
}

Result<AlterScramUser> AlterScramUser::fromJson(const QJsonObject& json) {
    AlterScramUser change;
    change.credential.user = json[u"user"].toString();
    change.credential.mechanism = static_cast<ScramMechanism>(json[u"mechanism"].toInt());
    if (json[u"kind"].toString() != u"DeleteScramUser") {
        change.credential.iterations = json[u"iterations"].toInt();
        change.generate = json[u"generate"].toBool();
        if (!change.generate) // Null would delete the user.
            change.credential.password = std::make_shared<const client::Secret>(QByteArray());
    }
    return change;
}

QList<QStringList> AlterScramUser::commands() const {
    QStringList words{u"user"_s,
                      generate    ? u"generate-password"_s
                      : deletes() ? u"delete"_s
                                  : u"set"_s,
                      credential.user};
    if (credential.mechanism != ScramMechanism::Unknown)
        words << u"--mechanism"_s << nameOf(credential.mechanism);
    if (!deletes() && credential.iterations > 0)
        words << u"--iterations"_s << QString::number(credential.iterations);
    if (credential.password)
        words << u"--password-file"_s << u"<password.txt>"_s;
    return {words};
}

Result<Plan> AlterScramUser::plan(operations::Context& context) const {
    const auto& wanted = credential;
    const bool removes = deletes();
    const QString what = removes ? Text::tr("delete user %1").arg(shown(wanted.user))
                                 : Text::tr("set the password of %1").arg(shown(wanted.user));
    if (wanted.user.isEmpty())
        return fail(ErrorCode::Invalid, what, Text::tr("a user needs a name"));
    if (!removes && !generate && wanted.password->bytes().isEmpty())
        return fail(ErrorCode::Invalid, what, Text::tr("the password is empty"));
    if (TRY(providers::attempting(what, providers::providerOf(context).manages(providers::Area::Users)))) {
        Plan plan = TRY(planAtProvider(*this, what, context));
        noteGeneratedPassword(*this, plan);
        return plan;
    }
    if (!removes && wanted.mechanism == client::ScramMechanism::Unknown)
        return fail(ErrorCode::Invalid, what, Text::tr("no mechanism was specified"));
    if (!removes &&
        (wanted.iterations < client::kScramIterationsMin || wanted.iterations > client::kScramIterationsMax))
        return fail(ErrorCode::Invalid, what,
                    Text::tr("Kafka accepts between %1 and %2 iterations")
                        .arg(client::kScramIterationsMin)
                        .arg(client::kScramIterationsMax));
    const auto all = TRY(credentialsOf(wanted.user, context));
    const auto now = affectedBy(wanted, all);
    if (removes && now.isEmpty())
        return fail(ErrorCode::NotFound, what,
                    all.isEmpty() ? Text::tr("there is no such user")
                                  : Text::tr("the user has no password for %1").arg(nameOf(wanted.mechanism)));
    Plan plan;
    AlterScramUser real = *this;
    if (removes && now.size() == 1)
        real.credential.mechanism = now.first().mechanism;
    plan.change = real;
    plan.command = scramCommand(real, context);
    plan.target = plan.subject = shown(wanted.user);
    QStringList facts{u"scram"_s, wanted.user};
    for (const auto& each : now)
        facts.append(nameOf(each.mechanism) + u'=' + QString::number(each.iterations));
    plan.expectation = operations::fingerprint(facts);
    removes ? planRemoval(wanted, now, plan) : planUpsert(wanted, now, plan);
    noteGeneratedPassword(*this, plan);
    if (!removes) {
        QStringList kept;
        for (const auto& each : all)
            if (each.mechanism != wanted.mechanism)
                kept.append(nameOf(each.mechanism));
        if (!kept.isEmpty())
            plan.warnings.append(Text::tr("%1 can still log in with the old password through %2. Change it there, too.")
                                     .arg(plan.target, kept.join(u", "_s)));
    }
    if (!now.isEmpty() && loginUser(context) == wanted.user)
        noteOwnLogin(removes, plan);
    if (!now.isEmpty())
        noteGroupsOfUser(wanted.user, context, plan);
    return plan;
}

Result<QString> AlterScramUser::apply(const client::ApprovedPlan& approved, operations::Context& context) const {
    if (generate) {
        const auto password = TRY(providers::providerOf(context).generatePassword(approved, context, credential));
        if (!generated)
            return QString(changes::kShownOnce + u"password="_s + QString::fromUtf8(password));
        *generated = password;
        return QString();
    }
    auto* client = TRY(accessClient(context));
    if (credential.password) {
        TRY(client->setScramUser(approved, credential, kAccessTimeout));
        return QString();
    }
    const auto now = affectedBy(credential, TRY(credentialsOf(credential.user, context)));
    for (const auto& each : now)
        TRY(asStep(&each == now.constData(),
                   client->deleteScramUser(approved, credential.user, each.mechanism, kAccessTimeout)));
    return QString();
}

Result<operations::Verified> AlterScramUser::verify(const Plan&, operations::Context& context) const {
    const auto& wanted = credential;
    const auto now = affectedBy(wanted, TRY(credentialsOf(wanted.user, context)));
    if (deletes())
        return operations::Verified{now.isEmpty() ? Text::tr("Deleted %1").arg(shown(wanted.user))
                                                  : Text::tr("%1 still exists").arg(shown(wanted.user)),
                                    now.isEmpty()};
    const bool there = !now.isEmpty() && now.first().iterations == wanted.iterations;
    return operations::Verified{there ? Text::tr("%1 can log in").arg(shown(wanted.user))
                                      : Text::tr("%1 is not listed yet").arg(shown(wanted.user)),
                                there};
}

void declareAlterScramUser(operations::Registry& registry) {
    using Type = operations::Parameter::Type;
    const QStringList mechanisms{nameOf(ScramMechanism::Sha256), nameOf(ScramMechanism::Sha512)};
    const operations::Parameter mechanism{.name = u"mechanism"_s,
                                          .help = Text::tr("The SASL mechanism."),
                                          .choices = mechanisms,
                                          .defaultValue = mechanisms.last()};
    const operations::Parameter iterations{.name = u"iterations"_s,
                                           .type = Type::Integer,
                                           .help = Text::tr("How often the password is hashed."),
                                           .defaultValue = QString::number(client::ScramUpsert().iterations)};
    registry.addChange<AlterScramUser>();
    registry.add({
        .id = u"user list"_s,
        .title = Text::tr("List SCRAM users"),
        .description =
            Text::tr("Users that log in by other means, such as PLAIN or a certificate, are not stored in Kafka."),
        .examples = {{}},
        .query = listUsers,
    });
    registry.add({
        .id = u"user set"_s,
        .title = Text::tr("Add a SCRAM user, or change its password"),
        .parameters =
            {{.name = u"user"_s, .help = Text::tr("The user's name."), .positional = true, .required = true},
             {.name = u"password"_s, .type = Type::Secret, .help = Text::tr("The new password."), .required = true},
             mechanism,
             iterations},
        .examples = {{u"bob"_s, u"--password-file"_s, u"password.txt"_s}},
        .change = makeSetUser,
        .forAssistants = false,
    });
    registry.add({
        .id = u"user generate-password"_s,
        .title = Text::tr("Add a user with a generated password, or replace its password"),
        .description = Text::tr("Aiven and OVHcloud generate the password themselves; elsewhere Samsa does. It is "
                                "printed once, and is neither stored nor written to the history."),
        .parameters = {{.name = u"user"_s, .help = Text::tr("The user's name."), .positional = true, .required = true},
                       mechanism,
                       iterations},
        .examples = {{u"carol"_s}},
        .change = makeGeneratePassword,
        .forAssistants = false,
    });
    registry.add({
        .id = u"user delete"_s,
        .title = Text::tr("Delete SCRAM users"),
        .description = Text::tr("Their ACLs and quotas are kept."),
        .parameters = {{.name = u"user"_s,
                        .help = Text::tr("The users to delete."),
                        .positional = true,
                        .required = true,
                        .repeated = true},
                       {.name = u"mechanism"_s,
                        .help = Text::tr("Delete only the password for this mechanism."),
                        .choices = mechanisms}},
        .examples = {{u"alice"_s}},
        .change = makeDeleteUsers,
    });
}

} // namespace models::access
