#include "models/backup/survey.h"

#include "models/access/access_reads.h"
#include "models/access/names.h"
#include "models/backup/text.h"
#include "models/backup/work.h"
#include "models/base/names.h"
#include "models/changes/cluster_reads.h"
#include "models/masking/saved_masks.h"
#include "models/state/cluster_state.h"
#include "models/topics/topic_contents.h"
#include "models/wire/admin_client.h"
#include "models/wire/maintenance_client.h"

#include <QDateTime>
#include <QJsonDocument>

namespace models::backup {

using namespace Qt::StringLiterals;

namespace {

constexpr int kQuestionThreads = 16;

Result<topics::TopicList> matchingTopics(const client::ClusterMetadata& metadata, const QStringList& patterns) {
    topics::TopicList found;
    for (const auto& topic : metadata.topics) {
        const auto matches = [&topic](const QString& pattern) {
            return pattern == topic.name || (!isInternalTopic(topic.name) && matchesGlob(pattern, topic.name));
        };
        if (!std::ranges::any_of(patterns, matches))
            continue;
        if (ownerOfTopic(topic.name) == TopicOwner::Kafka)
            return fail(ErrorCode::Refused, topic.name, Text::tr("Kafka keeps its own state in this topic"));
        if (topic.partitions.isEmpty())
            return std::unexpected(topic.error.value_or(
                Error{ErrorCode::Busy, topic.name, Text::tr("the cluster lists no partitions for it")}));
        found.append(&topic);
    }
    if (found.isEmpty()) // One pattern is enough, so that a nightly backup survives a deleted topic.
        return fail(ErrorCode::NotFound, patterns.join(u", "), Text::tr("no topic matches"));
    return found;
}

void readSettings(wire::AdminClient& admin, SavedTopic& topic) {
    const auto entries = admin.configs({client::ResourceKind::Topic, topic.name});
    if (!entries)
        return topic.unread.append(u"settings"_s);
    for (const auto& entry : *entries) {
        if (!entry.value || !state::isPortableSetting(entry.name))
            continue;
        if (entry.source == client::ConfigSource::Topic)
            topic.settings.insert(entry.name, *entry.value);
        else if (kLastingSettings.contains(entry.name))
            topic.inherited.insert(entry.name, *entry.value);
    }
}

/// Returns whether these were all groups.
bool readGroups(operations::Context& context, wire::AdminClient& admin, const QHash<QString, SavedTopic*>& topics) {
    const auto groups = admin.groups();
    if (!groups)
        return false;
    // Kafka leaves the groups of a coordinator that is down out of its list.
    const auto metadata = changes::metadataOf(context).value_or(client::ClusterMetadata());
    const auto* offsets = changes::topicIn(metadata, u"__consumer_offsets"_s);
    bool isComplete =
        changes::groupVisibility(context).isExact() &&
        (offsets == nullptr || std::ranges::count(offsets->partitions, -1, &client::PartitionState::leader) == 0);
    std::mutex mutex;
    (void)inParallel(groups->size(), kQuestionThreads, [&](qsizetype i, int) -> Result<void> {
        const auto& group = groups->at(i);
        const bool isShare = group.type.compare(u"share", Qt::CaseInsensitive) == 0;
        const auto read = isShare ? admin.maintenance().startOffsets(group.id) : admin.committed(group.id);
        const std::scoped_lock lock(mutex);
        isComplete = isComplete && (read || read.error().code == ErrorCode::NotFound);
        for (const auto& offset : read.value_or(QList<client::CommittedOffset>())) {
            auto* topic = topics.value(offset.partition.topic);
            isComplete = isComplete && (topic == nullptr || !offset.error);
            if (topic == nullptr || offset.offset < 0)
                continue;
            topic->groups[group.id].isShare = isShare;
            topic->groups[group.id].offsets.insert(offset.partition.partition, offset);
        }
        return {};
    });
    return isComplete;
}

void readGroupsAndAcls(operations::Context& context, wire::AdminClient& admin, QList<TopicSurvey>& surveys) {
    QHash<QString, SavedTopic*> topics;
    for (auto& survey : surveys)
        topics.insert(survey.topic.name, &survey.topic);
    const bool hasAllGroups = readGroups(context, admin, topics);
    const auto acls = access::readAcls(context);
    for (auto* topic : std::as_const(topics)) {
        if (!hasAllGroups)
            topic->unread.append(u"groups"_s);
        if (!acls && acls.error().code != ErrorCode::Unsupported) // A cluster without an authorizer has none.
            topic->unread.append(u"acls"_s);
        const QStringList groups = topic->groups.keys();
        for (const auto& rule : acls.value_or(QList<client::AclRule>()))
            if (access::covers(rule, client::AclResource::Topic, topic->name) ||
                std::ranges::any_of(groups, [&rule](const QString& group) {
                    return access::covers(rule, client::AclResource::Group, group);
                }))
                topic->acls.append(rule);
    }
}

/// A plan does not wait for leaders, and does not look for open transactions.
Result<void> readBounds(wire::AdminClient& admin, const SaveRequest& request, bool forSaving,
                        QList<TopicSurvey>& surveys) {
    QHash<QString, TopicSurvey*> byName;
    for (auto& survey : surveys) {
        byName.insert(survey.topic.name, &survey);
        survey.topic.readMs = survey.topic.wholeMs = QDateTime::currentMSecsSinceEpoch();
    }
    const auto ask = [&](client::OffsetAt at, bool committed, const auto& take) -> Result<void> {
        QList<client::OffsetQuery> queries;
        for (const auto& survey : std::as_const(surveys))
            for (int partition = 0; partition < survey.ends.size() && !survey.error; ++partition)
                queries.append({{survey.topic.name, partition}, at});
        if (queries.isEmpty())
            return {};
        for (const auto& answer : TRY(forSaving ? admin.offsets(queries, committed) : admin.offsetsQuickly(queries))) {
            auto* survey = byName.value(answer.partition.topic);
            const int number = answer.partition.partition;
            if (survey == nullptr || number < 0 || number >= survey->ends.size())
                continue;
            if (answer.error)
                survey->error = {answer.error->code, client::partitionName(answer.partition), answer.error->why};
            else
                take(*survey, number, answer.offset);
        }
        return {};
    };
    TRY(ask(client::OffsetAt::Earliest, false, [](TopicSurvey& survey, int number, qint64 offset) {
        survey.topic.partitions[number] = {offset, offset};
    }));
    TRY(ask(client::OffsetAt::Latest, false,
            [](TopicSurvey& survey, int number, qint64 offset) { survey.ends[number] = offset; }));
    if (forSaving)
        TRY(ask(client::OffsetAt::Latest, true, [](TopicSurvey& survey, int number, qint64 offset) {
            if (offset < std::exchange(survey.ends[number], offset) && survey.warnings.isEmpty())
                survey.warnings.append(
                    Text::tr("%1 has an open transaction, so what follows its start is left for the next backup.")
                        .arg(survey.topic.name));
        }));
    for (auto& survey : surveys)
        for (int i = 0; i < survey.ends.size(); ++i) {
            if (const auto limits = request.limits.constFind(survey.topic.name); limits != request.limits.cend())
                survey.ends[i] = std::min(survey.ends[i], limits->value(i));
            survey.ends[i] = std::max(survey.ends[i], survey.topic.partitions[i].start);
        }
    return {};
}

/// Notes the topics that the newest point has, or remembers, and that the cluster no longer has.
void noteGoneTopics(const Point& newest, const QList<Manifest>& points, Survey& survey) {
    survey.point.gone = newest.gone;
    for (const auto& name : newest.topics.keys())
        if (!survey.allTopics.contains(name)) {
            survey.point.gone.insert(name, points.last().id);
            survey.notes.append(Text::tr("%1 no longer exists, so only earlier points hold it.").arg(name));
        }
    survey.point.gone.removeIf(
        [&](const auto& each) { return survey.allTopics.contains(each.key()) || each.value() < points.first().id; });
}

/// The newest state of each topic in the place, also from a run that was interrupted.
Result<QHash<QString, SavedTopic>> earlierTopics(const Archive& archive, Survey& survey) {
    QHash<QString, SavedTopic> earlier;
    if (archive.id().isEmpty())
        return earlier;
    auto manifests = TRY(archive.manifests()) + TRY(archive.manifests(Archive::Folder::Unfinished));
    std::ranges::stable_sort(manifests, std::greater(), &Manifest::id);
    survey.lastMs = manifests.isEmpty() ? 0 : timeOfPoint(manifests.first().id);
    for (const auto& manifest : std::as_const(manifests)) {
        const auto point = archive.read(manifest);
        if (!point && isDamage(point.error())) {
            survey.warnings.append(Text::tr("The manifest %1 is damaged, and is ignored.").arg(manifest.file));
            continue;
        }
        if (!point)
            return std::unexpected(point.error());
        if (point->clusterId != survey.point.clusterId)
            return fail(ErrorCode::Refused, archive.name(),
                        Text::tr("it holds backups of another cluster, %1 with the ID %2; choose a new place")
                            .arg(point->clusterName, point->clusterId));
        if (point->maskedWith != survey.point.maskedWith)
            return fail(ErrorCode::Refused, archive.name(),
                        Text::tr("its backups are not masked as this one would be; choose a new place"));
        for (const auto& each : std::as_const(survey.topics))
            if (point->topics.contains(each.topic.name) && !earlier.contains(each.topic.name))
                earlier.insert(each.topic.name, point->topics.value(each.topic.name));
        if (earlier.size() == survey.topics.size())
            break;
    }
    return earlier;
}

/// Returns a sentence if the new point cannot build on `earlier`.
QString whyStartOver(const TopicSurvey& now, const SavedTopic& earlier, const QHash<QString, qint64>& files) {
    const QString& name = earlier.name;
    if (earlier.id != now.topic.id || earlier.partitions.size() > now.ends.size())
        return Text::tr("%1 was deleted and created again, so it is saved from its start. Earlier points still hold "
                        "the old topic.")
            .arg(name);
    for (int i = 0; i < earlier.partitions.size(); ++i) {
        const auto& partition = earlier.partitions[i];
        if (partition.end > now.ends[i])
            return Text::tr("%1 has lost messages that were saved, so it is saved from its start. Earlier points still "
                            "hold them.")
                .arg(name);
        for (const auto& chunk : partition.chunks)
            if (chunk.next > now.topic.partitions[i].start && files.value(chunk.file, -1) != chunk.bytes)
                return Text::tr("The file %1 is missing or damaged, so %2 is saved from its start.")
                    .arg(chunk.file, name);
    }
    // A restore would bring a deleted key back if its tombstone had come and gone between two backups.
    if (now.topic.setting(u"cleanup.policy"_s).contains("compact"_L1) &&
        now.topic.readMs - earlier.wholeMs >= now.topic.setting(u"delete.retention.ms"_s).toLongLong())
        return Text::tr("%1 is saved from its start, because its tombstones may have been removed since the last "
                        "backup.")
            .arg(name);
    return {};
}

void countMissed(SavedTopic& topic, const SavedTopic& earlier, bool wasInterrupted) {
    for (int i = 0; i < topic.partitions.size() && topic.id == earlier.id; ++i) {
        const SavedPartition before = earlier.partitions.value(i);
        topic.partitions[i].missed =
            (wasInterrupted ? before.missed : 0) + std::max<qint64>(0, topic.partitions[i].start - before.end);
    }
}

void buildOn(SavedTopic& topic, const SavedTopic& earlier) {
    topic.wholeMs = earlier.wholeMs;
    if (earlier.unread.contains(u"schemas"))
        topic.unread.append(u"schemas"_s);
    topic.schemas = earlier.schemas;
    topic.schemaIds = earlier.schemaIds;
    topic.withheld = earlier.withheld;
    for (int i = 0; i < earlier.partitions.size(); ++i) {
        auto& partition = topic.partitions[i];
        const auto& before = earlier.partitions[i];

        partition.end = std::max(partition.start, before.end);
        partition.chunks = before.chunks;
        partition.chunks.removeIf([&partition](const Chunk& chunk) { return chunk.next <= partition.start; });
    }
}

void estimateBytes(operations::Context& context, const client::TopicState& state, TopicSurvey& survey) {
    topics::TopicContents sizes;
    topics::addSizes(context, state, sizes);
    double bytes = 0;
    for (int i = 0; i < survey.ends.size(); ++i) {
        const auto& partition = survey.topic.partitions[i];
        if (survey.ends[i] <= partition.end)
            continue;
        if (sizes.partitions.value(i).bytes < 0)
            return;
        bytes += static_cast<double>(sizes.partitions.value(i).bytes) *
                 static_cast<double>(survey.ends[i] - partition.end) /
                 static_cast<double>(survey.ends[i] - partition.start);
    }
    survey.newBytes = static_cast<qint64>(bytes);
}

Result<void> readMasks(operations::Context& context, const SaveRequest& request, Survey& survey) {
    const auto source = context.backend<masking::MaskSource>();
    survey.masks = source ? (*source)->load(true) : masking::Masks();
    survey.point.maskRules = survey.masks.rules;
    if (!survey.masks.problem.isEmpty())
        return fail(ErrorCode::Storage, Text::tr("read the masking rules"), survey.masks.problem);
    if (!request.isMasked)
        return {};
    if (std::ranges::none_of(survey.topics, [&](const auto& each) { return survey.masks.appliesTo(each.topic.name); }))
        return fail(ErrorCode::Invalid, u"--masked"_s, Text::tr("no masking rule applies to these topics"));
    survey.point.maskedWith =
        sha256Of(QJsonDocument(masking::toJson(survey.masks.rules)).toJson() + sha256Of(survey.masks.key)).first(16);
    return {};
}

} // namespace

qint64 TopicSurvey::newOffsets() const {
    qint64 total = 0;
    for (int i = 0; i < ends.size(); ++i)
        total += std::max<qint64>(0, ends[i] - topic.partitions[i].end);
    return total;
}

Result<Survey> surveyCluster(operations::Context& context, const Archive& archive, const SaveRequest& request,
                             bool forSaving) {
    auto* admin = TRY(context.backend<wire::AdminClient>());
    const auto metadata = TRY(changes::metadataOf(context));
    const auto states = TRY(matchingTopics(metadata, request.topics));
    Survey survey{{metadata.clusterId, context.cluster().name}};
    survey.point.clusterKey = context.cluster().key;
    for (const auto& topic : metadata.topics)
        survey.allTopics.insert(topic.name);
    for (const auto& pattern : request.topics)
        if (std::ranges::none_of(states, [&](const auto* each) { return matchesGlob(pattern, each->name); }))
            survey.warnings.append(Text::tr("No topic matches %1.").arg(pattern));
    if (std::ranges::any_of(request.topics, hasWildcards))
        if (const Certainty visible = changes::topicVisibility(context); !visible.isExact())
            survey.warnings.append(Text::tr("More topics may match, because %1.").arg(visible.reason));
    for (const auto* state : states) {
        TopicSurvey each{{state->name, state->topicId, static_cast<int>(state->partitions.first().replicas.size())}};
        each.topic.partitions.resize(state->partitions.size());
        each.ends.resize(state->partitions.size());
        if (std::ranges::count(state->partitions, -1, &client::PartitionState::leader) > 0)
            each.error = {ErrorCode::Unreachable, state->name, Text::tr("not all of its partitions have a leader")};
        survey.topics.append(each);
    }
    TRY(readMasks(context, request, survey));
    TopicSurvey* const all = survey.topics.data();
    (void)inParallel(states.size(), kQuestionThreads, [&](qsizetype i, int) -> Result<void> {
        readSettings(*admin, all[i].topic);
        return {};
    });
    if (forSaving) // The groups come first, so that none is ahead of the saved messages.
        readGroupsAndAcls(context, *admin, survey.topics);
    TRY(readBounds(*admin, request, forSaving, survey.topics));

    const auto earlier = TRY(earlierTopics(archive, survey));
    const auto points = TRY(archive.manifests());
    const qint64 completeMs = points.isEmpty() ? 0 : timeOfPoint(points.last().id);
    QHash<QString, qint64> files;
    for (const auto& file : earlier.isEmpty() ? QList<StoredFile>() : TRY(archive.place().list(u"data/"_s)))
        files.insert(file.name, file.bytes);
    for (const auto& file : store::readBackupNote({}, archive.name()).damagedFiles)
        files.remove(file);
    if (const auto newest =
            points.isEmpty() ? Result<Point>(fail(ErrorCode::NotFound, {}, {})) : archive.read(points.last()))
        noteGoneTopics(*newest, points, survey);
    for (qsizetype i = 0; i < states.size(); ++i) {
        TopicSurvey& each = survey.topics[i];
        if (const auto before = earlier.constFind(each.topic.name); before != earlier.cend()) {
            countMissed(each.topic, *before, before->readMs > completeMs);
            const QString why = each.error || request.isFull ? QString() : whyStartOver(each, *before, files);
            if (!why.isEmpty())
                each.warnings.append(why);
            else if (!request.isFull)
                buildOn(each.topic, *before);
        }
        if (!forSaving)
            estimateBytes(context, *states[i], each);
    }
    return survey;
}

QStringList gapsOf(const SavedTopic& topic) {
    return sentencesOf(topic.gaps());
}

} // namespace models::backup
