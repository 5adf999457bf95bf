// The shape, the users and the seeds of a local cluster.
#include "models/access/access_reads.h"
#include "models/access/alter_acls.h"
#include "models/client/registry_settings.h"
#include "models/localcluster/local_cluster.h"
#include "models/replay/file_source.h"
#include "models/state/add_local_user.h"
#include "models/state/comparison.h"
#include "models/state/file_checker.h"
#include "models/state/local_state.h"
#include "models/state/send_seed.h"
#include "models/state/text.h"

namespace models::state {
namespace {

using namespace Qt::StringLiterals;

/// Records a difference that no change removes, and that holds up nothing else. Its note says why.
void keepDifferent(Comparison& comparison, Difference difference) {
    if (comparison.options.fit) {
        comparison.drift.notes.append(difference.note);
        return;
    }
    difference.action = Difference::Action::Unlisted;
    comparison.add(difference);
}

Result<void> compareShape(Comparison& comparison) {
    const Shape& declared = *comparison.declared.cluster;
    const Shape actual = TRY(shapeOf(comparison.context));
    const auto compare = [&](const QString& key, const auto& wanted, const auto& found) {
        if (!wanted || !found || wanted == found)
            return;
        const QString inFile = QVariant(*wanted).toString(), inCluster = QVariant(*found).toString();
        // Whoever fits a file to a cluster may have chosen its shape on purpose.
        const QString note =
            comparison.options.fit
                ? Text::tr("The cluster was started with %1: %2, so the file's %3 is not used.")
                : Text::tr("The cluster was started with %1: %2. To get the file's %3, delete the cluster first.");
        keepDifferent(comparison, {.kind = Kind::Cluster,
                                   .name = comparison.context.cluster().name,
                                   .property = key,
                                   .actual = inCluster,
                                   .declared = inFile,
                                   .note = note.arg(key, inCluster, inFile),
                                   .line = comparison.lineOf(Kind::Cluster, {}, key)});
    };
    compare(u"brokers"_s, declared.brokers, actual.brokers);
    compare(u"port"_s, declared.port, actual.port);
    compare(u"registry"_s, declared.registry, actual.registry);
    compare(u"secure"_s, declared.secure, actual.secure);
    return {};
}

/// The ACLs are planned before the user exists, and must not warn that the login is missing.
void announceUser(Comparison& comparison, const QString& name) {
    for (auto& step : comparison.stages[Stage::Acls])
        if (const auto* planned = step.as<access::AlterAcls>()) {
            access::AlterAcls acls = *planned;
            acls.newPrincipals.append(u"User:"_s + name);
            step = acls;
        }
}

Result<void> compareUsers(Comparison& comparison) {
    const QStringList& declared = *comparison.declared.users;
    const auto access = localcluster::accessOf(comparison.context.cluster().name);
    if (!access) {
        for (const auto& name : declared)
            keepDifferent(comparison, {.kind = Kind::Users,
                                       .name = name,
                                       .note = Text::tr("The cluster is not secure, so it gets no users."),
                                       .line = comparison.lineOf(Kind::Users, name)});
        comparison.drift.notes.removeDuplicates();
        return {};
    }
    const auto actual = TRY(access::readUsers(comparison.context));
    for (const auto& name : declared) {
        const auto user = std::ranges::find(actual, name, &client::ScramUser::name);
        const bool hasFiles = std::ranges::contains(access->users, name, &localcluster::LocalUser::name);
        Difference difference{.action = Difference::Action::Create,
                              .kind = Kind::Users,
                              .name = name,
                              .declared = Text::tr("a generated password"),
                              .line = comparison.lineOf(Kind::Users, name)};
        if (user != actual.end() && !hasFiles) {
            difference.note =
                Text::tr("%1 keeps the password that was set by hand, and so has no client files.").arg(name);
            keepDifferent(comparison, difference);
        } else if (user == actual.end() || !std::ranges::contains(user->credentials, client::ScramMechanism::Sha512,
                                                                  &client::ScramCredential::mechanism)) {
            comparison.add(difference);
            comparison.addChange(Stage::Users, AddLocalUser{name});
            announceUser(comparison, name);
        }
    }
    for (const auto& name : TRY(addedUsersOf(comparison.context)))
        if (!declared.contains(name))
            comparison.unlisted({.kind = Kind::Users,
                                 .name = name,
                                 .note = Text::tr("A state file deletes no users; samsa user delete does.")});
    return {};
}

/// Says why a seed is not sent although its topic has not got it. It is empty if nothing is in the way.
QString obstacleOfSeed(const Comparison& comparison, const SendSeed& seed, SeedStatus status) {
    const bool isCreated = comparison.options.scope.includes(Kind::Topics);
    if (status == SeedStatus::NoTopic && !isCreated)
        return Text::tr("%1 does not exist, so it does not get its seed.").arg(seed.topic);
    if (status == SeedStatus::Changed)
        return Text::tr("The seed of %1 has changed since it was sent. To send the new one, delete the topic or reset "
                        "the cluster.")
            .arg(seed.topic);
    if (status == SeedStatus::OtherMessages)
        return Text::tr("%1 already has messages, so its seed is not sent. To send it, delete the topic or reset the "
                        "cluster.")
            .arg(seed.topic);
    if (seed.needsSchema && client::registryOf(comparison.context.cluster().config).url.isEmpty())
        return Text::tr("The seed of %1 is not sent, because the cluster has no registry for its schema.")
            .arg(seed.topic);
    return {};
}

/// Says why an import would refuse the file, whatever the topic's schema is. It is empty if it would not.
QString faultInSeedFile(const SendSeed& seed) {
    replay::ReplayControl control;
    const auto facts = replay::inspectFile(seed.file, control, {.keyField = seed.keyField}, {{}, seed.topic});
    if (!facts)
        return u"%1: %2"_s.arg(seed.file, facts.error().why);
    if (facts->problems.isEmpty())
        return {};
    const auto& [line, problem] = facts->problems.first();
    return Text::tr("%1, line %2: %3").arg(seed.file, QString::number(line), problem);
}

Result<void> compareSeeds(Comparison& comparison) {
    const ClusterState& declared = comparison.declared;
    const auto subjects = declared.schemas.value_or(Schemas()).subjects.value_or(QMap<QString, Subject>());
    for (const auto& [topic, seed] : declared.seed->asKeyValueRange()) {
        if (!comparison.manages(topic))
            continue;
        const auto path = fileInside(declared.folder, seed.file);
        if (!path)
            return fail(ErrorCode::Invalid, {}, path.error());
        const SendSeed change{topic, *path, seed.keyField, subjects.contains(topic + u"-value"_s)};
        const SeedStatus status = TRY(change.status(comparison.context));
        if (status == SeedStatus::Sent)
            continue;
        Difference difference{.action = Difference::Action::Create,
                              .kind = Kind::Seed,
                              .name = topic,
                              .declared = seed.file,
                              .note = obstacleOfSeed(comparison, change, status),
                              .line = seed.line};
        if (!difference.note.isEmpty()) {
            keepDifferent(comparison, difference);
            continue;
        }
        difference.note = faultInSeedFile(change);
        if (difference.note.isEmpty())
            comparison.addChange(Stage::Seed, change);
        else
            difference.action = Difference::Action::Impossible;
        comparison.add(difference);
    }
    return {};
}

} // namespace

Result<void> compareLocal(Comparison& comparison, Kind kind) {
    const auto& cluster = comparison.context.cluster();
    if (kind != Kind::Seed && !comparison.options.scope.prefixes.isEmpty())
        return {};
    if (kind == Kind::Cluster)
        return cluster.local ? compareShape(comparison) : Result<void>();
    if (isForDevelopment(cluster))
        return kind == Kind::Users ? compareUsers(comparison) : compareSeeds(comparison);
    if (kind == Kind::Users ? !comparison.declared.users->isEmpty() : !comparison.declared.seed->isEmpty())
        comparison.drift.notes.append(
            Text::tr("The section %1 is skipped: it is only for local clusters that are not locked.").arg(idOf(kind)));
    return {};
}

} // namespace models::state
