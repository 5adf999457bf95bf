#include "models/access/alter_scram_user.h"

#include "models/access/access_reads.h"
#include "models/access/names.h"
#include "models/access/text.h"
#include "models/base/format.h"
#include "models/changes/batch_change.h"
#include "models/operations/operation.h"
#include "models/operations/shell_text.h"
#include "models/wire/access_client.h"

namespace models::access {

using namespace Qt::StringLiterals;
using client::ScramMechanism;
using operations::Plan;

namespace {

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
    plan.consequences.append(
        Text::tr("%1 can no longer log in with %2. Open connections stay open.").arg(user, mechanisms.join(u", "_s)));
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
        plan.consequences.append(Text::tr("%1 can log in with %2. Grant access with ACLs.").arg(user, mechanism));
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
    plan.consequences.append(
        Text::tr("New logins as %1 with %2 need the new password. Open connections stay open.").arg(user, mechanism));
    plan.safety = operations::Safety::Disruptive;
    plan.undoText = Text::tr("Cannot be undone: Kafka does not reveal the old password.");
}

/// The command takes the password from a shell variable.
QString scramCommand(const client::ScramUpsert& wanted, const operations::Context& context) {
    QString what;
    if (wanted.password) {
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
    for (const auto& user : users)
        for (const auto& credential : user.credentials)
            section.table.rows.append(
                {user.name + u' ' + nameOf(credential.mechanism),
                 {nameCell(user.name), {nameOf(credential.mechanism)}, countCell(credential.iterations)}});
    return operations::Answer{{section}};
}

} // namespace

operations::ChangeType AlterScramUser::type() {
    return {{{u"AlterScramUser"_s, Text::tr("Change user")}, {u"DeleteScramUser"_s, Text::tr("Delete user")}},
            {.kafka = true}};
}

QJsonObject AlterScramUser::toJson() const {
    QJsonObject json{{u"kind"_s, credential.password ? u"AlterScramUser"_s : u"DeleteScramUser"_s},
                     {u"user"_s, credential.user},
                     {u"mechanism"_s, static_cast<int>(credential.mechanism)}};
    if (credential.password)
        json.insert(u"iterations"_s, credential.iterations);
    return json;
}

Result<AlterScramUser> AlterScramUser::fromJson(const QJsonObject& json) {
    AlterScramUser change;
    change.credential.user = json[u"user"].toString();
    change.credential.mechanism = static_cast<ScramMechanism>(json[u"mechanism"].toInt());
    if (json[u"kind"].toString() != u"DeleteScramUser") {
        change.credential.iterations = json[u"iterations"].toInt();
        change.credential.password =
            std::make_shared<const client::Secret>(QByteArray()); // Null would delete the user.
    }
    return change;
}

QList<QStringList> AlterScramUser::commands() const {
    QStringList words{u"user"_s, credential.password ? u"set"_s : u"delete"_s, credential.user};
    if (credential.mechanism != ScramMechanism::Unknown)
        words << u"--mechanism"_s << nameOf(credential.mechanism);
    if (credential.password)
        words << u"--iterations"_s << QString::number(credential.iterations) << u"--password-file"_s
              << u"password.txt"_s;
    return {words};
}

Result<Plan> AlterScramUser::plan(operations::Context& context) const {
    const auto& wanted = credential;
    const bool removes = wanted.password == nullptr;
    const QString what = removes ? Text::tr("delete user %1").arg(shown(wanted.user))
                                 : Text::tr("set the password of %1").arg(shown(wanted.user));
    if (wanted.user.isEmpty())
        return fail(ErrorCode::Invalid, what, Text::tr("a user needs a name"));
    if (!removes && wanted.mechanism == client::ScramMechanism::Unknown)
        return fail(ErrorCode::Invalid, what, Text::tr("no mechanism was specified"));
    if (!removes && wanted.password->bytes().isEmpty())
        return fail(ErrorCode::Invalid, what, Text::tr("the password is empty"));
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
    plan.command = scramCommand(real.credential, context);
    plan.target = plan.subject = shown(wanted.user);
    QStringList facts{u"scram"_s, wanted.user};
    for (const auto& each : now)
        facts.append(nameOf(each.mechanism) + u'=' + QString::number(each.iterations));
    plan.expectation = operations::fingerprint(facts);
    removes ? planRemoval(wanted, now, plan) : planUpsert(wanted, now, plan);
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
        plan.warnings.append(
            (removes ? Text::tr("You are connected as %1. This connection may not be able to log in again.")
                     : Text::tr("You are connected as %1. Edit this connection afterwards: its next login needs the "
                                "new password."))
                .arg(plan.target));
    return plan;
}

Result<QString> AlterScramUser::apply(const client::ApprovedPlan& approved, operations::Context& context) const {
    auto* client = TRY(accessClient(context));
    if (credential.password) {
        TRY(client->setScramUser(approved, credential, kAccessTimeout));
        return QString();
    }
    const auto now = affectedBy(credential, TRY(credentialsOf(credential.user, context)));
    for (const auto& each : now)
        TRY(client->deleteScramUser(approved, credential.user, each.mechanism, kAccessTimeout));
    return QString();
}

Result<operations::Verified> AlterScramUser::verify(const Plan&, operations::Context& context) const {
    const auto& wanted = credential;
    const auto now = affectedBy(wanted, TRY(credentialsOf(wanted.user, context)));
    if (!wanted.password)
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
             {.name = u"mechanism"_s,
              .help = Text::tr("The SASL mechanism."),
              .choices = mechanisms,
              .defaultValue = mechanisms.last()},
             {.name = u"iterations"_s,
              .type = Type::Integer,
              .help = Text::tr("How often the password is hashed."),
              .defaultValue = QString::number(client::ScramUpsert().iterations)}},
        .examples = {{u"bob"_s, u"--password-file"_s, u"password.txt"_s}},
        .change = makeSetUser,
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
