// The change `backup open`. A producer cannot choose offsets, so the topics are created empty, and their segments are
// written while the cluster is stopped.
#include "embedded-broker/platform/files.h"
#include "models/backup/batches.h"
#include "models/backup/originals.h"
#include "models/backup/segments.h"
#include "models/backup/selection.h"
#include "models/backup/text.h"
#include "models/backup/work.h"
#include "models/base/format.h"
#include "models/base/names.h"
#include "models/changes/cluster_reads.h"
#include "models/changes/masked_messages.h"
#include "models/localcluster/cluster_folder.h"
#include "models/localcluster/local_control.h"
#include "models/localcluster/new_cluster.h"
#include "models/masking/saved_masks.h"
#include "models/store/database.h"
#include "models/store/state_paths.h"
#include "models/wire/admin_client.h"
#include "models/wire/maintenance_client.h"

#include <QDateTime>
#include <QDeadlineTimer>
#include <QDir>
#include <QJsonDocument>
#include <QThread>

namespace models::backup {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
namespace protocol = broker::protocol;

namespace {

constexpr int kReplicasMax = 3;
constexpr auto kReadyWaitMax = 10min;

struct OpenBackup {
    Address address;
    Choice choice;
    QString name;
    int brokers = 1;
    int port = 0; ///< Of the first broker. With 0, a free one is found.
    std::shared_ptr<Stopper> stopper = std::make_shared<Stopper>();
    QJsonArray differences = {}; ///< What its plan has found, for the plan's JSON.
    void stop() const { stopper->stop(); }
    SAMSA_CHANGE(OpenBackup);
};

using localcluster::folderOfCluster;
using localcluster::unfinishedMark;

/// The name of a cluster that was left unfinished can be used again.
Result<void> checkClusterName(const QString& name) {
    auto checked = localcluster::checkNewName(name);
    if (!checked && checked.error().code == ErrorCode::AlreadyExists && QFileInfo::exists(unfinishedMark(name)))
        return {};
    return checked;
}

void removeUnfinished(const client::ApprovedPlan& approved, const QString& name) {
    if (!QFileInfo::exists(unfinishedMark(name)))
        return;
    const auto removed = localcluster::LocalControl().remove(approved, name);
    if (!removed && !localcluster::clusterNames().contains(name)) // It never became a cluster.
        platform::removeTree(folderOfCluster(name).toStdString());
}

/// The records of the registry's topic, as Confluent's registry and ours write them.
QList<client::Record> registryRecords(const Selection& selection) {
    QMap<std::tuple<int, QString, int>, registry::SchemaVersion> versions; // References have the lower IDs.
    QMap<QString, QString> levels;
    QList<std::pair<QString, int>> deleted;
    for (const auto& chosen : selection.topics) {
        deleted += chosen.topic.deletedSchemas;
        levels.insert(chosen.topic.levels);
        for (auto schema : chosen.topic.schemas) {
            if (schema.subject.isEmpty()) // The registry did not say, and an ID needs a subject.
                std::tie(schema.subject, schema.version) = std::pair(u"schema-%1"_s.arg(schema.id), 1);
            versions.insert({schema.id, schema.subject, schema.version}, schema);
        }
    }
    QList<client::Record> records;
    const auto add = [&records](const QJsonObject& key, const QJsonObject& value) {
        records.append({0,
                        records.size(),
                        QDateTime::currentMSecsSinceEpoch(),
                        client::TimestampType::CreateTime,
                        QJsonDocument(key).toJson(QJsonDocument::Compact),
                        QJsonDocument(value).toJson(QJsonDocument::Compact),
                        {}});
    };
    for (const auto& schema : std::as_const(versions)) {
        QJsonObject value = schemaJson(schema);
        value.insert(u"deleted"_s, deleted.contains(std::pair(schema.subject, schema.version)));
        add({{u"keytype"_s, u"SCHEMA"_s},
             {u"subject"_s, schema.subject},
             {u"version"_s, schema.version},
             {u"magic"_s, 1}},
            value);
    }
    for (const auto& [subject, level] : levels.asKeyValueRange())
        add({{u"keytype"_s, u"CONFIG"_s}, {u"subject"_s, subject}, {u"magic"_s, 0}},
            {{u"compatibilityLevel"_s, level}});
    return records;
}

class Opening {
public:
    Opening(const client::ApprovedPlan& approved, const OpenBackup& request, const Archive& archive,
            const Selection& selection, Activity& activity)
        : m_approved(approved)
        , m_request(request)
        , m_archive(archive)
        , m_selection(selection)
        , m_activity(activity) {
        // A backup of the registry's own topic is more complete than the schemas of some topics.
        if (!selection.topics.contains(registryTopic()))
            m_schemas = registryRecords(selection);
    }

    /// If this process is killed, the cluster stops, and its mark keeps it from starting again.
    Result<localcluster::LocalCluster> run(operations::Context& context) {
        const QString markFile = unfinishedMark(m_request.name);
        platform::makeDirectories(folderOfCluster(m_request.name).toStdString());
        auto mark = platform::openFile(markFile.toStdString(), platform::Open::Create);
        if (!mark || !platform::lock(mark.get(), platform::Lock::Exclusive, true))
            return fail(ErrorCode::Storage, {}, Text::tr("%1 cannot be written").arg(markFile));
        localcluster::StartOptions options;
        options.name = m_request.name;
        options.brokers = m_request.brokers;
        if (m_request.port > 0)
            options.firstPort = static_cast<quint16>(m_request.port);
        auto started = TRY(localcluster::startCluster(m_approved, options));
        m_cluster = started.cluster;
        TRY(createTopics());
        TRY(localcluster::stopCluster(m_approved, m_request.name));
        TRY(writeSegments());
        options.registry = !m_schemas.isEmpty() || m_selection.topics.contains(registryTopic());
        started = TRY(localcluster::startCluster(m_approved, options));
        m_cluster = started.cluster;
        wire::AdminClient admin(config());
        TRY(awaitPartitions(admin, true));
        TRY(placeGroups(admin));
        TRY(rememberMasked(context, admin));
        TRY(started.keepRunning());
        mark.reset();
        if (!QFile::remove(markFile))
            return fail(ErrorCode::Storage, {}, Text::tr("%1 cannot be written").arg(markFile));
        return m_cluster;
    }

private:
    static QString registryTopic() { return internalTopicPatterns().at(static_cast<int>(TopicOwner::Registry) - 1); }
    [[nodiscard]] int replicas() const { return std::min(m_request.brokers, kReplicasMax); }
    [[nodiscard]] client::ClientConfig config() const {
        client::ClientConfig made;
        made.set(u"bootstrap.servers"_s, m_cluster.bootstrapServers);
        return made;
    }
    [[nodiscard]] QStringList foldersOf(const QString& topic, qsizetype partition) const {
        QStringList folders;
        for (const auto& node : m_cluster.nodes)
            if (const QString path = u"%1/%2-%3"_s.arg(node.logDirectory, topic).arg(partition);
                QFileInfo::exists(path + u"/partition.metadata"_s))
                folders.append(path);
        return folders;
    }

    Result<void> createTopics() {
        QList<client::NewTopic> topics;
        for (const auto& chosen : m_selection.topics) {
            const SavedTopic& saved = chosen.topic;
            client::NewTopic topic{saved.name, static_cast<int>(saved.partitions.size()), replicas(), {}};
            for (const auto& setting : kLastingSettings)
                if (!saved.setting(setting).isEmpty())
                    topic.configs.insert(setting, saved.setting(setting));
            // The cluster shows the backup as it is, so it deletes and compacts nothing.
            topic.configs.insert(u"retention.ms"_s, u"-1"_s);
            topic.configs.insert(u"retention.bytes"_s, u"-1"_s);
            if (saved.setting(u"cleanup.policy"_s).contains("compact"_L1))
                topic.configs.insert(u"min.compaction.lag.ms"_s, QString::number(qint64{1} << 53));
            topics.append(topic);
        }
        if (!m_schemas.isEmpty())
            topics.append({registryTopic(), 1, replicas(), {{u"cleanup.policy"_s, u"compact"_s}}});
        wire::AdminClient admin(config());
        for (const auto& topic : std::as_const(topics)) {
            TRY(admin.createTopic(m_approved, topic));
            for (int i = 0; i < topic.partitions; ++i)
                m_ends.insert({topic.name, i}, m_selection.topics.contains(topic.name)
                                                   ? m_selection.topics[topic.name].topic.partitions[i].end
                                                   : m_schemas.size());
        }
        return awaitPartitions(admin, false);
    }

    Result<void> awaitPartitions(wire::AdminClient& admin, bool areFilled) {
        QList<client::OffsetQuery> queries;
        for (const auto& partition : m_ends.keys())
            queries.append({partition});
        for (const QDeadlineTimer deadline(kReadyWaitMax); !deadline.hasExpired();) {
            const auto answers = admin.offsetsQuickly(queries);
            if (answers && std::ranges::all_of(*answers, [&](const client::OffsetResult& each) {
                    return !each.error &&
                           (areFilled ? each.offset >= m_ends.value(each.partition)
                                      : foldersOf(each.partition.topic, each.partition.partition).size() == replicas());
                }))
                return {};
            TRY(m_request.stopper->wait(10ms));
        }
        return fail(ErrorCode::TimedOut, m_request.name, Text::tr("the new cluster does not serve all saved messages"));
    }

    Result<void> writeSegments() {
        const auto partitions = m_ends.keys();
        for (const auto& chosen : m_selection.topics)
            m_activity.expect(chosen.topic.sum(&Chunk::messages));
        TRY(inParallel(partitions.size(), QThread::idealThreadCount() + 1, [&](qsizetype i, int) -> Result<void> {
            const auto& [topic, number] = partitions[i];
            if (const auto chosen = m_selection.topics.constFind(topic); chosen != m_selection.topics.cend())
                return writePartition(foldersOf(topic, number), chosen->topic.partitions[number]);
            SegmentWriter writer(foldersOf(topic, number), 0);
            for (const auto& record : std::as_const(m_schemas))
                TRY(addRecords(writer, {record}, protocol::Codec::None));
            return writer.finish(m_schemas.size());
        }));
        return {};
    }

    static Result<void> addRecords(SegmentWriter& writer, const QList<client::Record>& records, protocol::Codec codec) {
        const broker::Slice bytes = batchOf(records, codec);
        const auto batch = protocol::BatchWalker(bytes.bytes()).next();
        return batch ? writer.add(*batch) : Result<void>();
    }

    [[nodiscard]] Result<void> writePartition(const QStringList& folders, const SavedPartition& partition) const {
        SegmentWriter writer(folders, partition.start);
        Stretch wanted{partition.start, partition.end, m_request.choice.untilMs};
        for (const auto& chunk : partition.chunks) {
            TRY(m_request.stopper->check());
            TRY(m_archive.forEachBatch(chunk, [&](const protocol::RecordBatchView& batch) -> Result<void> {
                if (wanted.has(batch.baseOffset(), batch.maxTimestamp()))
                    return writer.add(batch);
                QList<client::Record> records;
                TRY(forEachMessage(batch, [&](const protocol::RecordView& record) -> Result<void> {
                    if (wanted.has(record.offset, record.timestamp))
                        records.append(recordOf(record));
                    return {};
                }));
                return addRecords(writer, records, batch.codec());
            }));
            wanted.first = std::max(wanted.first, chunk.next); // The chunks of two points may overlap.
            m_activity.advance(chunk.messages);
        }
        return writer.finish(partition.end);
    }

    Result<void> rememberMasked(operations::Context& context, wire::AdminClient& admin) const {
        QStringList ids;
        const auto metadata = TRY(admin.metadata());
        for (const auto& topic : metadata.topics)
            if (const auto chosen = m_selection.topics.constFind(topic.name);
                chosen != m_selection.topics.cend() &&
                (chosen->isMasked || TRY(changes::holdsMaskedMessages(context, chosen->topic.id))))
                ids.append(topic.topicId);
        if (ids.isEmpty())
            return {};
        return changes::rememberMaskedTopics(*TRY(context.backend<store::Database>()), ids);
    }

    Result<void> placeGroups(wire::AdminClient& admin) {
        QMap<std::pair<QString, bool>, QList<client::CommittedOffset>> groups;
        for (const auto& chosen : m_selection.topics)
            for (const auto& [name, group] : chosen.topic.groups.asKeyValueRange())
                for (auto offset : group.offsets) {
                    offset.offset = std::min(offset.offset, m_ends.value(offset.partition));
                    groups[{name, group.isShare}].append(offset);
                }
        for (const auto& [group, offsets] : groups.asKeyValueRange()) {
            if (group.second)
                TRY(admin.maintenance().setStartOffsets(m_approved, group.first, offsets));
            else
                for (const auto& answer : TRY(admin.commitOffsets(m_approved, group.first, offsets)))
                    if (answer.error)
                        return std::unexpected(*answer.error);
        }
        return {};
    }

    const client::ApprovedPlan& m_approved;
    const OpenBackup& m_request;
    const Archive& m_archive;
    const Selection& m_selection;
    Activity& m_activity;
    QList<client::Record> m_schemas;
    QMap<client::TopicPartition, qint64> m_ends;
    localcluster::LocalCluster m_cluster;
};

/// The rules that hid fields of the originals on the cluster that was saved.
Result<QList<masking::Rule>> rulesToKeep(operations::Context& context, const Selection& selection) {
    QList<masking::Rule> rules;
    for (const auto& chosen : selection.topics)
        for (const auto& rule : TRY(rulesOfOriginal(context, chosen)))
            if (!rules.contains(rule))
                rules.append(rule);
    return rules;
}

operations::ChangeType OpenBackup::type() {
    return {{{u"OpenBackup"_s, Text::tr("Open a backup")}}, {}};
}

QJsonObject OpenBackup::toJson() const {
    QJsonObject json{{u"kind"_s, u"OpenBackup"_s}, {u"place"_s, address.place}, {u"name"_s, name},
                     {u"brokers"_s, brokers},      {u"port"_s, port},           {u"differences"_s, differences}};
    choice.addTo(json);
    return json;
}

Result<OpenBackup> OpenBackup::fromJson(const QJsonObject& json) {
    OpenBackup change{{json[u"place"].toString()},
                      Choice::fromJson(json),
                      json[u"name"].toString(),
                      json[u"brokers"].toInt(),
                      json[u"port"].toInt()};
    change.differences = json[u"differences"].toArray();
    return change;
}

QList<QStringList> OpenBackup::commands() const {
    QStringList words = QStringList{u"backup"_s, u"open"_s} + address.words() + choice.words();
    words << u"--name"_s << name << u"--brokers"_s << QString::number(brokers);
    if (port > 0)
        words << u"--port"_s << QString::number(port);
    return {words};
}

Result<operations::Plan> OpenBackup::plan(operations::Context& context) const {
    TRY(checkClusterName(name));
    const Archive archive = TRY(Archive::open(address));
    const Selection selection = TRY(select(archive, choice));
    operations::Plan plan;
    plan.warnings = selection.warnings;
    OpenBackup decided = *this;
    decided.choice.newestPoint = selection.newestPoint;
    decided.differences = {};
    qint64 bytes = 0;
    QStringList facts{u"open"_s, name};
    for (const auto& chosen : selection.topics) {
        const SavedTopic& saved = chosen.topic;
        qint64 count = 0;
        bool isExact = true;
        for (const auto& partition : saved.partitions)
            count += Bounds{{partition.start, partition.end, choice.untilMs}}.count(partition, isExact);
        plan.lines.append({saved.name,
                           {},
                           isExact ? messageCount(count) : Text::tr("up to %1").arg(messageCount(count)),
                           Text::tr("%1 as saved at %2").arg(saved.name, format::dateTime(saved.readMs))});
        bytes += saved.sum(&Chunk::batchBytes) * std::min(brokers, kReplicasMax);
        facts += chosen.points;
        auto found = chosen.differences;
        for (const auto& [group, position] : saved.groups.asKeyValueRange())
            if (position.mayRepeat)
                found.append({u"repeats"_s,
                              Text::tr("These groups may read some messages of %1 again: %2.").arg(saved.name, group),
                              group});
        addDifferences(saved.name, found, plan, decided.differences);
    }
    const qint64 free = openPlace(store::stateDirectory())->freeBytes();
    if (free >= 0 && bytes > free)
        return fail(ErrorCode::Storage, store::stateDirectory(),
                    Text::tr("the cluster needs %1, but only %2 are free; choose fewer topics")
                        .arg(format::bytes(bytes), format::bytes(free)));
    plan.consequences = {
        Text::tr("The cluster has the saved offsets, groups and schema IDs, and takes %1.").arg(format::bytes(bytes)),
        Text::tr("It has no ACLs and no retention, and keeps running until you stop it.")};
    if (!TRY(rulesToKeep(context, selection)).isEmpty())
        plan.consequences.append(Text::tr("It gets the masking rules of the cluster that was saved."));
    if (QFileInfo::exists(unfinishedMark(name)))
        plan.consequences.append(Text::tr("It replaces the unfinished cluster of an earlier attempt."));
    plan.change = decided;
    plan.title = Text::tr("Open the backup as the local cluster %1").arg(name);
    plan.action = Text::tr("Open");
    plan.doneText = Text::tr("Opened the backup as %1").arg(name);
    plan.headline = Text::tr("The new local cluster %1 will start with the content of the backup.").arg(name);
    plan.target = plan.subject = name;
    plan.undoText = Text::tr("The backup stays as it is. Delete the cluster when you no longer need it.");
    plan.expectation = operations::fingerprint(facts);
    return plan;
}

Result<QString> OpenBackup::apply(const client::ApprovedPlan& approved, operations::Context& context) const {
    const auto lock = TRY(lockFor(name, u"local:"_s + name));
    removeUnfinished(approved, name);
    TRY(localcluster::checkNewName(name));
    const Archive archive = TRY(Archive::open(address, false, stopper.get()));
    const Selection selection = TRY(select(archive, choice));
    if (const auto rules = TRY(rulesToKeep(context, selection)); !rules.isEmpty())
        TRY(masking::saveRules(*TRY(context.backend<store::Database>()), u"local:"_s + name, rules, {}));
    Activity activity(u"local:"_s + name, address.place, store::BackupNote::Activity::Restoring);
    const auto cluster = Opening(approved, *this, archive, selection, activity).run(context);
    activity.finish([](store::BackupNote&) {});
    if (!cluster) {
        removeUnfinished(approved, name); // Half a backup must not pass for the whole.
        return std::unexpected(Error{cluster.error().code, {}, cluster.error().toString(), 0, true});
    }
    QStringList lacks = sentencesOf(selection.gaps);
    for (const auto& chosen : selection.topics)
        lacks += lacksOf(chosen, {u"acls"_s}); // The cluster gets no ACLs in any case.
    for (const auto& sentence : std::as_const(lacks))
        context.noteLeftOut(sentence);
    return cluster->bootstrapServers;
}

Result<operations::Verified> OpenBackup::verify(const operations::Plan&, operations::Context&) const {
    return operations::Verified{{}, TRY(localcluster::findCluster(name)).serving()};
}

Result<operations::Change> makeOpenBackup(const operations::Arguments& arguments, operations::Context&) {
    const int brokers = arguments.integer(u"brokers"_s), port = arguments.integer(u"port"_s, 0);
    if (brokers < 1 || brokers > 9)
        return fail(ErrorCode::Invalid, u"--brokers"_s, Text::tr("give a number from %1 to %2").arg(1).arg(9));
    if (arguments.has(u"port"_s) && (port < 1 || port > 65535))
        return fail(ErrorCode::Invalid, u"--port"_s, Text::tr("give a number from %1 to %2").arg(1).arg(65535));
    return OpenBackup{TRY(addressIn(arguments)), TRY(choiceIn(arguments)), arguments.text(u"name"_s), brokers, port};
}

} // namespace

void declareOpenBackup(operations::Registry& registry) {
    using operations::Parameter;
    registry.addChange<OpenBackup>();
    registry.add(
        {.id = u"backup open"_s,
         .title = Text::tr("Open a backup as a local cluster"),
         .description = Text::tr("Starts a new cluster with the saved offsets, groups and schemas."),
         .parameters = addressParameters(
             QList<Parameter>{{.name = u"name"_s,
                               .help = Text::tr("The name of the new cluster."),
                               .required = true,
                               .label = Text::tr("Cluster name")}} +
             choiceParameters() +
             QList<Parameter>{{.name = u"brokers"_s,
                               .type = Parameter::Type::Integer,
                               .help = Text::tr("The number of brokers. Up to three get a replica of each partition."),
                               .defaultValue = u"1"_s,
                               .label = Text::tr("Brokers")},
                              {.name = u"port"_s,
                               .type = Parameter::Type::Integer,
                               .help = Text::tr("The first broker's port."),
                               .label = Text::tr("Port")}}),
         .needs = {},
         .examples = {{u"nightly"_s, u"--name"_s, u"last-night"_s}},
         .change = makeOpenBackup,
         .forAssistants = false});
}

} // namespace models::backup
