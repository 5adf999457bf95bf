// Places replicas as a file of kafka-reassign-partitions.sh says, on brokers and in their log directories.
#include "models/base/format.h"
#include "models/base/refusal.h"
#include "models/changes/cluster_reads.h"
#include "models/maintenance/cluster_lookup.h"
#include "models/maintenance/move_partitions.h"
#include "models/maintenance/move_to_directory.h"
#include "models/maintenance/partition_text.h"
#include "models/maintenance/placement.h"
#include "models/maintenance/text.h"
#include "models/operations/shell_text.h"
#include "models/wire/maintenance_client.h"

#include <QDeadlineTimer>
#include <QDir>
#include <QJsonDocument>
#include <thread>

namespace models::maintenance {

using namespace Qt::StringLiterals;
using namespace operations;

namespace {

/// The path of each replica, by broker.
using ReplicaPaths = QMap<int, QMap<client::TopicPartition, QString>>;

/// A move between brokers that also chooses log directories. A file without directories is just a MovePartitions.
struct PlaceReplicas {
    MovePartitions move; ///< It has no targets if only directories change.
    ReplicaPaths paths;
    SAMSA_CHANGE(PlaceReplicas);
};

/// Where each partition is, or will be when its running move has ended.
client::Assignment settledAssignment(const ReplicaLayout& layout) {
    client::Assignment all;
    const auto states = changes::partitionStates(layout.metadata);
    for (const auto& [partition, state] : states.asKeyValueRange())
        all.insert(partition, layout.moves.contains(partition) ? layout.moves[partition].to : state.replicas);
    return all;
}

QString placementFingerprint(const client::Assignment& replicas, const ReplicaPaths& paths) {
    QStringList facts{u"place"_s};
    for (const auto& [partition, brokers] : replicas.asKeyValueRange())
        facts.append(client::partitionName(partition) + u'@' + brokerList(brokers));
    for (const auto& [broker, ofBroker] : paths.asKeyValueRange())
        for (const auto& [partition, path] : ofBroker.asKeyValueRange())
            facts.append(u"%1:%2@%3"_s.arg(QString::number(broker), client::partitionName(partition), path));
    return fingerprint(facts);
}

QString placementFile(const client::Assignment& replicas, const ReplicaPaths& paths) {
    QJsonArray list;
    for (const auto& [partition, brokers] : replicas.asKeyValueRange()) {
        QJsonArray directories;
        for (const int id : brokers)
            directories.append(paths.value(id).value(partition, u"any"_s));
        list.append(QJsonObject{{u"topic"_s, partition.topic},
                                {u"partition"_s, partition.partition},
                                {u"replicas"_s, brokersToJson(brokers)},
                                {u"log_dirs"_s, directories}});
    }
    return partitionsFile(list);
}

ChangeType PlaceReplicas::type() {
    return {{{u"PlaceReplicas"_s, Text::tr("Place replicas")}}, {.kafka = true}, true};
}

Result<PlaceReplicas> PlaceReplicas::fromJson(const QJsonObject& json) {
    PlaceReplicas change{TRY(MovePartitions::fromJson(json[u"move"].toObject())), {}};
    for (const QJsonValue each : json[u"directories"].toArray()) {
        const auto part = TRY(MoveToDirectory::fromJson(each.toObject()));
        change.paths.insert(part.broker, part.targets);
    }
    return change;
}

QJsonObject PlaceReplicas::toJson() const {
    QJsonArray directories;
    for (const auto& [broker, targets] : paths.asKeyValueRange())
        directories.append(MoveToDirectory{broker, targets}.toJson());
    return {{u"kind"_s, u"PlaceReplicas"_s}, {u"move"_s, move.toJson()}, {u"directories"_s, directories}};
}

QList<QStringList> PlaceReplicas::commands() const {
    auto all = move.targets.isEmpty() ? QList<QStringList>() : move.commands();
    for (const auto& [broker, targets] : paths.asKeyValueRange())
        all += MoveToDirectory{broker, targets}.commands();
    return all;
}

Result<Plan> PlaceReplicas::plan(Context& context) const {
    const QString title = Text::tr("Place replicas");
    const auto layout = TRY(layoutOf(context));
    const auto present = settledAssignment(layout);
    PlaceReplicas decided{move, {}}, back{{.throttle = move.throttle}, {}};
    decided.move.targets.removeIf(
        [&present](client::Assignment::iterator each) { return present.value(each.key()) == *each; });
    Plan plan;
    if (!decided.move.targets.isEmpty()) {
        plan = TRY(decided.move.plan(context));
        decided.move = *plan.change.as<MovePartitions>();
        back.move = *plan.undo.as<MovePartitions>();
    }
    const auto homeOn = [&](int broker, const client::TopicPartition& partition) {
        const auto directories = layout.directories.value(broker).value_or(QList<client::LogDirectory>());
        return present.value(partition).contains(broker) ? homeOf(directories, partition).first : QString();
    };
    ReplicaPaths found, settled; // What this plan finds, and what its undo will find.
    client::Assignment affected = decided.move.targets;
    for (const auto& [broker, targets] : paths.asKeyValueRange()) {
        if (!layout.directories.contains(broker))
            return fail(ErrorCode::NotFound, title, Text::tr("broker %1 is down or does not exist").arg(broker));
        const auto directories = TRY(layout.directories.value(broker));
        for (const auto& [partition, path] : targets.asKeyValueRange()) {
            const QString name = client::partitionName(partition), home = homeOn(broker, partition);
            const auto replicas = decided.move.targets.value(partition, present.value(partition));
            if (!replicas.contains(broker))
                return fail(ErrorCode::NotFound, title,
                            Text::tr("broker %1 has no replica of %2").arg(broker).arg(name));
            if (home == path)
                continue;
            TRY(onlineDirectory(directories, broker, path));
            plan.lines.append({Text::tr("%1 on broker %2").arg(name).arg(broker), home, path,
                               home.isEmpty() ? QString() : format::bytes(homeOf(directories, partition).second)});
            decided.paths[broker].insert(partition, path);
            found[broker].insert(partition, home);
            affected.insert(partition, replicas);
            if (!home.isEmpty()) {
                back.paths[broker].insert(partition, home);
                settled[broker].insert(partition, path);
            }
        }
    }
    if (affected.isEmpty())
        return fail(ErrorCode::NothingToDo, title, Text::tr("no partition needs to move"));
    if (!back.paths.isEmpty())
        plan.consequences.append(Text::tr("The throttle does not limit copies between the directories of one broker."));
    for (const auto& [partition, replicas] : std::as_const(back.move.targets).asKeyValueRange())
        for (const int id : replicas)
            if (const QString home = homeOn(id, partition); !affected[partition].contains(id) && !home.isEmpty()) {
                back.paths[id].insert(partition, home);
                settled[id].insert(partition, {});
            }

    auto undo = std::make_shared<Plan>();
    assumeTopicsOf(affected.keys(), layout.metadata, *undo);
    undo->expectation = placementFingerprint(decided.move.targets, settled);
    plan.assumptions.removeIf([&undo](const Assumption& each) {
        return std::ranges::count(undo->assumptions, each.key, &Assumption::key) > 0;
    });
    plan.assumptions += undo->assumptions;
    plan.subject = undo->subject;
    plan.target = changes::partitionCount(affected.size());
    plan.title = Text::tr("Place the replicas of %1").arg(plan.target);
    if (plan.action.isEmpty())
        plan.action = Text::tr("Move replicas");
    plan.doneText = Text::tr("Started %Ln move(s)", nullptr, static_cast<int>(affected.size()));
    plan.headline = Text::tr("The replicas of %Ln partition(s) will move.", nullptr, static_cast<int>(affected.size()));
    plan.result = {.page = u"brokers"_s, .text = Text::tr("Open brokers")};
    // The command of the move has the right throttle, but its file lacks the directories.
    const QString option = u"--reassignment-json-file "_s;
    if (plan.command.isEmpty())
        plan.command = context.kafkaCommand("kafka-reassign-partitions.sh", u"--execute --additional "_s + option);
    plan.command = plan.command.left(plan.command.indexOf(option)) + option + placementFile(affected, decided.paths);
    plan.safety = Safety::Disruptive;
    plan.hasSteps = true;
    plan.undo = back;
    plan.undoText = Text::tr("Undo moves the replicas back to their brokers and directories.");
    plan.settledUndo = undo;
    plan.expectation = placementFingerprint(back.move.targets, found);
    plan.change = decided;
    return plan;
}

Result<QString> PlaceReplicas::apply(const client::ApprovedPlan& approved, Context& context) const {
    constexpr int kReplicaNotAvailable = 9;
    if (!move.targets.isEmpty())
        TRY(move.apply(approved, context));
    auto* cluster = TRY(maintenanceOf(context));
    const QDeadlineTimer deadline(std::chrono::seconds(20));
    for (const auto& [broker, targets] : paths.asKeyValueRange()) {
        // A broker learns of a new replica a moment after the controller has assigned it.
        auto done = cluster->moveToDirectories(approved, broker, targets);
        while (!done && done.error().kafkaCode == kReplicaNotAvailable && !deadline.hasExpired()) {
            std::this_thread::sleep_for(std::chrono::milliseconds(100));
            done = cluster->moveToDirectories(approved, broker, targets);
        }
        TRY(asSteps(move.targets.isEmpty() && broker == paths.firstKey(), done));
    }
    return QString();
}

Result<Verified> PlaceReplicas::verify(const Plan& plan, Context& context) const {
    bool seen = move.targets.isEmpty() || TRY(move.verify(plan, context)).seen;
    for (const auto& [broker, targets] : paths.asKeyValueRange()) {
        const MoveToDirectory part{broker, targets};
        seen = seen && TRY(part.verify(plan, context)).seen;
    }
    return Verified{seen ? plan.doneText : Text::tr("some moves have not started"), seen};
}

/// Returns what is wrong with the entry, or an empty text.
QString readReassignmentEntry(const QJsonObject& entry, const client::Assignment& present, const ReplicaLayout& layout,
                              PlaceReplicas& change) {
    const client::TopicPartition partition{entry[u"topic"].toString(), entry[u"partition"].toInt(-1)};
    if (partition.topic.isEmpty())
        return Text::tr("\"topic\" must be the name of a topic");
    if (partition.partition < 0)
        return Text::tr("\"partition\" must be the number of a partition");
    if (!present.contains(partition))
        return Text::tr("there is no such partition, or this login cannot see it");
    if (change.move.targets.contains(partition))
        return Text::tr("the partition is listed twice");
    QList<int> replicas;
    for (const QJsonValue each : entry[u"replicas"].toArray()) {
        const int id = each.toInt(-1);
        if (id < 0)
            return Text::tr("\"replicas\" must be a list of broker IDs");
        if (replicas.contains(id))
            return Text::tr("broker %1 is listed twice").arg(id);
        if (!isListed(layout.metadata, id) && !present[partition].contains(id))
            return Text::tr("broker %1 is down or does not exist").arg(id);
        replicas.append(id);
    }
    if (replicas.isEmpty())
        return Text::tr("\"replicas\" must be a list of broker IDs");
    change.move.targets.insert(partition, replicas);
    const QJsonArray directories = entry[u"log_dirs"].toArray();
    if (entry.contains(u"log_dirs") && directories.size() != replicas.size())
        return Text::tr("\"log_dirs\" must have one path, or \"any\", for each replica");
    for (qsizetype i = 0; i < directories.size(); ++i) {
        const QString path = QDir::cleanPath(directories[i].toString());
        if (path == u"any")
            continue;
        if (path.isEmpty())
            return Text::tr("\"log_dirs\" must have one path, or \"any\", for each replica");
        // The plan reports a broker that is down or did not answer.
        if (const auto known = layout.directories.value(replicas[i]); known && !known->isEmpty())
            if (const auto directory = onlineDirectory(*known, replicas[i], path); !directory)
                return directory.error().why;
        change.paths[replicas[i]].insert(partition, path);
    }
    return {};
}

Result<Change> reassignmentFromFile(const Arguments& arguments, Context& context) {
    const QString what = Text::tr("read the reassignment file");
    const QByteArray text = TRY(arguments.fileText(u"file"_s)).toUtf8();
    QJsonParseError problem{};
    const QJsonObject file = QJsonDocument::fromJson(text, &problem).object();
    if (text.contains("Proposed partition reassignment"))
        return fail(ErrorCode::Invalid, what,
                    Text::tr("it is the whole output of kafka-reassign-partitions.sh (--generate); keep only the JSON "
                             "that was proposed"));
    if (problem.error != QJsonParseError::NoError)
        return fail(ErrorCode::Invalid, what,
                    Text::tr("line %1 is not valid JSON (%2)")
                        .arg(text.left(problem.offset).count('\n') + 1)
                        .arg(problem.errorString()));
    if (file.contains(u"version") && file[u"version"].toInt() != 1)
        return fail(ErrorCode::Invalid, what, Text::tr("\"version\" must be 1"));
    const QJsonArray entries = file[u"partitions"].toArray();
    if (entries.isEmpty())
        return fail(ErrorCode::Invalid, what, Text::tr("it needs a list \"partitions\" with at least one entry"));
    PlaceReplicas change{TRY(withThrottle({}, arguments)), {}};
    const auto layout = TRY(layoutOf(context));
    const auto present = settledAssignment(layout);
    for (qsizetype i = 0; i < entries.size(); ++i) {
        const QJsonObject entry = entries[i].toObject();
        const QString wrong = readReassignmentEntry(entry, present, layout, change);
        if (wrong.isEmpty())
            continue;
        QString name = Text::tr("entry %1").arg(i + 1);
        if (entry[u"topic"].isString() && entry[u"partition"].toInt(-1) >= 0)
            name += u" (%1)"_s.arg(client::partitionName({entry[u"topic"].toString(), entry[u"partition"].toInt()}));
        return fail(ErrorCode::Invalid, what, name + u": "_s + wrong);
    }
    return change.paths.isEmpty() ? Change(change.move) : Change(change);
}

} // namespace

void declareReassignPartitions(Registry& registry) {
    registry.addChange<PlaceReplicas>();
    registry.add(
        {.id = u"partition reassign"_s,
         .title = Text::tr("Move partitions as a reassignment file says"),
         .description = Text::tr("The file has the format of kafka-reassign-partitions.sh, and may include log_dirs."),
         .parameters = withThrottleParameters({{.name = u"file"_s,
                                                .type = Parameter::Type::File,
                                                .help = Text::tr("The reassignment, as JSON."),
                                                .positional = true,
                                                .required = true,
                                                .label = Text::tr("File")}}),
         .examples = {{u"moves.json"_s}},
         .change = reassignmentFromFile});
}

} // namespace models::maintenance
