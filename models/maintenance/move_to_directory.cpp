#include "models/maintenance/move_to_directory.h"

#include "models/base/format.h"
#include "models/changes/cluster_reads.h"
#include "models/maintenance/cluster_lookup.h"
#include "models/maintenance/partition_text.h"
#include "models/maintenance/text.h"
#include "models/operations/harm.h"
#include "models/operations/operation.h"
#include "models/operations/shell_text.h"
#include "models/wire/maintenance_client.h"

#include <QDir>

namespace models::maintenance {

using namespace Qt::StringLiterals;
using namespace operations;

namespace {

Result<QList<client::LogDirectory>> directoriesHolding(Context& context, int broker,
                                                       const QList<client::TopicPartition>& partitions) {
    auto* cluster = TRY(maintenanceOf(context));
    const auto metadata = TRY(changes::metadataOf(context));
    for (const auto& node : metadata.brokers)
        if (node.id == broker)
            return cluster->logDirectories({node}, partitions).value(node.id);
    return fail(ErrorCode::NotFound, Text::tr("move replicas"),
                Text::tr("broker %1 is down or does not exist").arg(broker));
}

Result<Change> directoryMoveFromArguments(const Arguments& arguments, Context& context) {
    MoveToDirectory change{arguments.integer(u"broker"_s), {}};
    const auto partitions = TRY(parsePartitions(arguments.texts(u"partition"_s)));
    const auto directories = TRY(directoriesHolding(context, change.broker, partitions));
    for (const auto& partition : partitions) {
        QString path = arguments.text(u"to"_s);
        if (path.isEmpty()) {
            auto others = directories;
            const QString home = homeOf(directories, partition).first;
            others.removeIf([&home](const client::LogDirectory& each) { return each.offline || each.path == home; });
            if (others.isEmpty())
                return fail(ErrorCode::Invalid, Text::tr("move replicas"),
                            Text::tr("broker %1 has no other log directory that is online").arg(change.broker));
            path = std::ranges::max_element(others, {}, &client::LogDirectory::usableBytes)->path;
        }
        change.targets.insert(partition, QDir::cleanPath(path));
    }
    return change;
}

} // namespace

std::pair<QString, qint64> homeOf(const QList<client::LogDirectory>& directories,
                                  const client::TopicPartition& partition) {
    std::pair<QString, qint64> home;
    for (const auto& directory : directories)
        if (const auto found = directory.replicas.constFind(partition); found != directory.replicas.cend())
            home = {found->future || home.first.isEmpty() ? directory.path : home.first,
                    std::max(home.second, found->bytes)};
    return home;
}

Result<client::LogDirectory> onlineDirectory(const QList<client::LogDirectory>& directories, int broker,
                                             const QString& path) {
    QStringList paths;
    for (const auto& each : directories) {
        if (each.offline)
            continue;
        if (each.path == path)
            return each;
        paths.append(each.path);
    }
    return fail(ErrorCode::Invalid, Text::tr("move replicas"),
                Text::tr("%1 is not one of the online log directories of broker %2, which are %3")
                    .arg(path, QString::number(broker), paths.join(u", ")));
}

ChangeType MoveToDirectory::type() {
    return {{{u"MoveToDirectory"_s, Text::tr("Move to directory")}}, {.kafka = true}};
}

Result<MoveToDirectory> MoveToDirectory::fromJson(const QJsonObject& json) {
    MoveToDirectory change{json[u"broker"].toInt(), {}};
    for (const QJsonValue each : json[u"targets"].toArray())
        change.targets.insert({each[0].toString(), each[1].toInt()}, each[2].toString());
    return change;
}

QJsonObject MoveToDirectory::toJson() const {
    QJsonArray list;
    for (const auto& [partition, path] : targets.asKeyValueRange())
        list.append(QJsonArray{partition.topic, partition.partition, path});
    return {{u"kind"_s, u"MoveToDirectory"_s}, {u"targets"_s, list}, {u"broker"_s, broker}};
}

QList<QStringList> MoveToDirectory::commands() const {
    QMap<QString, QStringList> byPath;
    for (const auto& [partition, path] : targets.asKeyValueRange())
        byPath[path].append(client::partitionName(partition));
    QList<QStringList> all;
    for (const auto& [path, names] : std::as_const(byPath).asKeyValueRange())
        all.append(QStringList{u"partition"_s, u"move-directory"_s} + names +
                   QStringList{u"--broker"_s, QString::number(broker), u"--to"_s, path});
    return all;
}

Result<Plan> MoveToDirectory::plan(Context& context) const {
    const auto metadata = TRY(changes::metadataOf(context));
    const auto directories = TRY(directoriesHolding(context, broker, targets.keys()));
    const auto states = changes::partitionStates(metadata);
    Plan plan;
    plan.target = Text::tr("broker %1").arg(broker);
    plan.title = Text::tr("Move replicas between directories of %1").arg(plan.target);
    plan.action = Text::tr("Move replicas");
    MoveToDirectory back{broker, {}};
    QMap<QString, qint64> incoming;
    QJsonArray list;
    QStringList facts{u"directories"_s}, settledFacts = facts;
    auto settled = std::make_shared<Plan>();
    for (const auto& [partition, path] : targets.asKeyValueRange()) {
        const QString name = client::partitionName(partition);
        const auto [home, bytes] = homeOf(directories, partition);
        if (home.isEmpty())
            return fail(ErrorCode::NotFound, plan.title, Text::tr("it has no replica of %1").arg(name));
        if (home == path)
            continue;
        plan.lines.append({name, home, path, format::bytes(bytes)});
        facts.append(name + u'@' + home);
        settled->lines.append({name, path, home});
        settledFacts.append(name + u'@' + path);
        back.targets.insert(partition, home);
        incoming[path] += bytes;
        const auto replicas = states.value(partition).replicas;
        QJsonArray paths;
        for (const int id : replicas)
            paths.append(id == broker ? path : u"any"_s);
        list.append(QJsonObject{{u"topic"_s, partition.topic},
                                {u"partition"_s, partition.partition},
                                {u"replicas"_s, brokersToJson(replicas)},
                                {u"log_dirs"_s, paths}});
    }
    if (list.isEmpty())
        return fail(ErrorCode::NothingToDo, plan.title, Text::tr("the replicas are already there"));
    for (const auto& [path, bytes] : std::as_const(incoming).asKeyValueRange()) {
        const auto directory = TRY(onlineDirectory(directories, broker, path));
        plan.consequences.append(Text::tr("Copies %1 to %2.").arg(format::bytes(bytes), path));
        if (directory.usableBytes >= 0 && bytes > directory.usableBytes)
            plan.harms.append({operations::HarmKind::FullDisk,
                               Text::tr("%1 has only %2 free.").arg(path, format::bytes(directory.usableBytes))});
    }
    assumeTopicsOf(back.targets.keys(), metadata, plan);
    plan.doneText = Text::tr("Started %Ln move(s)", nullptr, static_cast<int>(list.size()));
    plan.headline = Text::tr("%Ln replica(s) will move to another log directory of broker %1.", nullptr,
                             static_cast<int>(list.size()))
                        .arg(broker);
    plan.result = {.page = u"brokers"_s, .text = Text::tr("Open brokers")};
    plan.command = context.kafkaCommand("kafka-reassign-partitions.sh",
                                        u"--execute --additional --reassignment-json-file "_s + partitionsFile(list));
    plan.safety = Safety::Disruptive;
    settled->expectation = fingerprint(settledFacts);
    settled->assumptions = plan.assumptions;
    plan.settledUndo = settled;
    plan.undo = back;
    plan.undoText = Text::tr("Undo moves the replicas back, or cancels a copy that is under way.");
    plan.expectation = fingerprint(facts);
    return plan;
}

Result<QString> MoveToDirectory::apply(const client::ApprovedPlan& approved, Context& context) const {
    auto* cluster = TRY(maintenanceOf(context));
    TRY(cluster->moveToDirectories(approved, broker, targets));
    return QString();
}

Result<Verified> MoveToDirectory::verify(const Plan& plan, Context& context) const {
    const auto directories = TRY(directoriesHolding(context, broker, targets.keys()));
    const auto waiting = static_cast<int>(std::ranges::count_if(
        targets.keys(), [&](const auto& each) { return homeOf(directories, each).first != targets[each]; }));
    return Verified{waiting == 0 ? plan.doneText : Text::tr("%Ln move(s) not started", nullptr, waiting), waiting == 0};
}

void declareMoveToDirectory(Registry& registry) {
    registry.addChange<MoveToDirectory>();
    registry.add(
        {.id = u"partition move-directory"_s,
         .title = Text::tr("Move replicas to another log directory of their broker"),
         .description = Text::tr("\"samsa broker disks\" lists the directories."),
         .parameters = {{.name = u"partition"_s,
                         .help = Text::tr("Partitions such as orders-3."),
                         .positional = true,
                         .required = true,
                         .repeated = true},
                        {.name = u"broker"_s,
                         .type = Parameter::Type::Integer,
                         .help = Text::tr("The broker that holds the replicas."),
                         .required = true,
                         .completion = Parameter::Names::Brokers},
                        {.name = u"to"_s,
                         .help = Text::tr("The directory's path on the broker. The default is the other directory "
                                          "with the most free space.")}},
         .examples = {{u"orders-0"_s, u"--broker"_s, u"1"_s},
                      {u"orders-0"_s, u"--broker"_s, u"1"_s, u"--to"_s, u"/disk2/kafka"_s}},
         .change = directoryMoveFromArguments});
}

} // namespace models::maintenance
