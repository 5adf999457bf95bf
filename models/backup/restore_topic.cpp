// The steps of one topic's restore. Each can be repeated, so a run that was killed starts again with the first.
#include "models/access/access_reads.h"
#include "models/backup/restore.h"
#include "models/backup/text.h"
#include "models/changes/cluster_reads.h"
#include "models/wire/access_client.h"
#include "models/wire/admin_client.h"
#include "models/wire/batch_writer.h"
#include "models/wire/maintenance_client.h"

#include <QDateTime>
#include <QDeadlineTimer>

namespace models::backup {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using client::ConfigChange;

namespace {

constexpr auto kTopicWaitMax = 60s;
/// Brokers hear of a setting one after the other, and a leader that has not would replace timestamps.
constexpr auto kSettingsSpreadTime = 1s;

/// The values that let a topic take messages with any timestamp, and keep it.
QMap<QString, QString> openSettings(const QList<client::ConfigEntry>& entries, qint64 newestMs) {
    const QString unlimited = QString::number(std::numeric_limits<qint64>::max());
    QMap<QString, QString> needed;
    for (const auto& entry : entries) {
        const QString value = entry.value.value_or(QString());
        if (entry.name == u"message.timestamp.type" && value == u"LogAppendTime")
            needed.insert(entry.name, u"CreateTime"_s);
        const bool limitsPast =
            entry.name == u"message.timestamp.before.max.ms" || entry.name == u"message.timestamp.difference.max.ms";
        const bool limitsFuture = entry.name == u"message.timestamp.after.max.ms" &&
                                  value.toLongLong() < newestMs - QDateTime::currentMSecsSinceEpoch() + 60'000;
        if ((limitsPast || limitsFuture) && entry.value && value != unlimited)
            needed.insert(entry.name, unlimited);
    }
    return needed;
}

class TopicRun {
public:
    TopicRun(const client::ApprovedPlan& approved, operations::Context& context, wire::AdminClient& admin,
             const RestoreBackup& request, TopicRestore& topic)
        : m_approved(approved)
        , m_context(context)
        , m_admin(admin)
        , m_request(request)
        , m_topic(topic)
        , m_journal(topic.journal)
        , m_resource{client::ResourceKind::Topic, topic.target} {}

    Result<void> makeReady(int brokers) {
        const SavedTopic& saved = m_topic.chosen.topic;
        const int replicas = std::clamp(saved.replicas, 1, std::max(brokers, 1));
        if (!m_topic.existing) {
            TRY(keep());
            client::NewTopic made{m_topic.target, static_cast<int>(saved.partitions.size()), replicas, {}};
            // Some services cannot change this one later.
            if (const QString policy = m_topic.settingsWith(m_request).value(kPolicy); policy.contains("compact"_L1))
                made.configs.insert(kPolicy, policy);
            TRY(m_admin.createTopic(m_approved, made));
        }
        return persistently([this] { return prepare(); });
    }

    Result<void> finishMessages() {
        QList<ConfigChange> changes;
        for (const auto& [name, value] : m_journal.putBack.asKeyValueRange())
            changes.append({value ? ConfigChange::Op::Set : ConfigChange::Op::Reset, name, value.value_or(QString())});
        if (!changes.isEmpty())
            TRY(persistently([&] { return m_admin.alterConfigs(m_approved, m_resource, changes); }));
        m_journal.putBack.clear();
        return {};
    }

    Result<void> placeGroups() {
        for (const auto& group : m_topic.groupsLeft(m_request)) {
            TRY(m_approved.checkUnlocked());
            if (const auto placed = persistently([&] { return placeGroup(group); }); placed)
                m_journal.placedGroups.append(group);
            else
                notes.append(Text::tr("The position of %1 in %2 was not restored: %3. Stop the group, and run: %4")
                                 .arg(group, m_topic.target, placed.error().why, m_journal.options));
        }
        m_journal.isFinished = true;
        return keep();
    }

    QStringList notes;

private:
    static constexpr auto kPolicy = "cleanup.policy"_L1;

    [[nodiscard]] Result<void> keep() const { return writeJournal(m_topic.journalFile, m_journal); }

    /// Repeats a step while a broker or a leader is away.
    Result<void> persistently(const std::function<Result<void>()>& step) {
        for (const QDeadlineTimer deadline(kTopicWaitMax);;) {
            const auto done = step();
            notes.removeDuplicates();
            if (done || !wire::BatchWriter::mayPass(done.error()) || deadline.hasExpired())
                return done;
            TRY(m_request.stopper->wait(200ms));
        }
    }

    Result<void> prepare() {
        const auto state = TRY(awaitLeaders());
        m_journal.topicId = state.topicId;
        if (m_topic.takesSettings && m_journal.partitions.isEmpty() && m_journal.putBack.isEmpty())
            TRY(giveSettings(static_cast<int>(state.partitions.first().replicas.size())));
        TRY(giveAcls());
        TRY(openForOldMessages());
        return m_journal.partitions.isEmpty() ? begin() : Result<void>();
    }

    Result<client::TopicState> awaitLeaders() {
        wire::BatchWriter writer(m_context.cluster().config);
        for (const QDeadlineTimer deadline(kTopicWaitMax); !deadline.hasExpired();) {
            const auto metadata = TRY(writer.metadata(m_topic.target));
            const auto* state = changes::topicIn(metadata, m_topic.target);
            if (state != nullptr && state->error && state->error->code == ErrorCode::NotAuthorized)
                return std::unexpected(*state->error);
            if (state != nullptr && state->partitions.size() >= m_topic.bounds.size() &&
                std::ranges::count(state->partitions, -1, &client::PartitionState::leader) == 0)
                return *state;
            TRY(m_request.stopper->wait(20ms));
        }
        return fail(ErrorCode::TimedOut, m_topic.target, Text::tr("not all of its partitions have a leader"));
    }

    /// The broker that is asked may not have heard of a new topic yet.
    Result<QList<client::ConfigEntry>> settings() {
        auto entries = m_admin.configs(m_resource);
        for (const QDeadlineTimer deadline(10s);
             !entries && entries.error().code == ErrorCode::NotFound && !deadline.hasExpired();) {
            TRY(m_request.stopper->wait(20ms));
            entries = m_admin.configs(m_resource);
        }
        return entries;
    }

    Result<void> awaitSettings(const QList<ConfigChange>& changes) {
        const auto isShown = [&changes](const QList<client::ConfigEntry>& entries) {
            return std::ranges::all_of(changes, [&entries](const ConfigChange& change) {
                const auto entry = std::ranges::find(entries, change.name, &client::ConfigEntry::name);
                return entry == entries.end() || entry->source == client::ConfigSource::Topic;
            });
        };
        for (const QDeadlineTimer deadline(5s);
             !changes.isEmpty() && !deadline.hasExpired() && !isShown(TRY(settings()));)
            TRY(m_request.stopper->wait(20ms));
        return {};
    }

    Result<void> giveSettings(int replicas) {
        const auto entries = TRY(settings());
        auto wanted = m_topic.settingsWith(m_request);
        if (const auto least = wanted.find(u"min.insync.replicas"_s);
            least != wanted.end() && least->toInt() > replicas)
            *least = QString::number(replicas);
        QList<ConfigChange> changes;
        QStringList refused;
        for (const auto& [name, value] : wanted.asKeyValueRange()) {
            const auto entry = std::ranges::find(entries, name, &client::ConfigEntry::name);
            const bool isOwn = m_topic.chosen.topic.settings.contains(name) || m_request.settings.contains(name);
            if (entry == entries.end())
                refused.append(name);
            else if (isOwn || entry->value != value)
                changes.append({ConfigChange::Op::Set, name, value});
        }
        // Another release or provider may refuse some of them. The messages matter more.
        if (!changes.isEmpty() && !m_admin.alterConfigs(m_approved, m_resource, changes))
            for (const auto& change : std::exchange(changes, {})) {
                const auto done = m_admin.alterConfigs(m_approved, m_resource, {change});
                if (!done && (!done.error().isRefusal() || m_request.settings.contains(change.name)))
                    return done;
                done ? changes.append(change) : refused.append(change.name);
            }
        if (!refused.isEmpty())
            notes.append(Text::tr("The cluster did not take these settings of %1: %2.")
                             .arg(m_topic.target, refused.join(u", ")));
        return awaitSettings(changes);
    }

    Result<void> giveAcls() {
        auto rules = m_topic.acls(m_request);
        if (rules.isEmpty())
            return {};
        const auto present = access::readAcls(m_context);
        if (!present) // The plan has said so.
            return {};
        rules.removeIf([&present](const client::AclRule& rule) { return present->contains(rule); });
        return rules.isEmpty() ? Result<void>() : m_admin.access().createAcls(m_approved, rules, 20s);
    }

    Result<void> openForOldMessages() {
        const auto entries = settings();
        if (!entries) // The writer notices if the broker replaces a timestamp.
            return entries.error().code == ErrorCode::NotAuthorized ? Result<void>() : std::unexpected(entries.error());
        qint64 newestMs = 0;
        for (const auto& partition : std::as_const(m_topic.chosen.topic.partitions))
            for (const auto& chunk : partition.chunks)
                newestMs = std::max(newestMs, chunk.newestMs);
        QList<ConfigChange> changes;
        const auto needed = openSettings(*entries, newestMs);
        for (const auto& entry : *entries) {
            if (!needed.contains(entry.name))
                continue;
            changes.append({ConfigChange::Op::Set, entry.name, needed.value(entry.name)});
            if (!m_journal.putBack.contains(entry.name))
                m_journal.putBack.insert(entry.name,
                                         entry.source == client::ConfigSource::Topic ? entry.value : std::nullopt);
        }
        if (changes.isEmpty())
            return {};
        TRY(keep());
        TRY(m_admin.alterConfigs(m_approved, m_resource, changes));
        TRY(awaitSettings(changes));
        return m_request.stopper->wait(kSettingsSpreadTime);
    }

    Result<void> begin() {
        QList<PartitionProgress> partitions;
        QList<client::OffsetQuery> starts, ends;
        for (int i = 0; i < m_topic.bounds.size(); ++i) {
            partitions.append({m_topic.bounds[i], m_topic.bounds[i].wanted.first});
            starts.append({{m_topic.target, i}, client::OffsetAt::Earliest});
            ends.append({{m_topic.target, i}, client::OffsetAt::Latest});
        }
        for (const bool isEnd : {false, true})
            for (const auto& answer : TRY(m_admin.offsets(isEnd ? ends : starts))) {
                const int i = answer.partition.partition;
                if (answer.error)
                    return std::unexpected(*answer.error);
                if (i >= 0 && i < partitions.size())
                    (isEnd ? partitions[i].targetStart : partitions[i].targetFirst) = partitions[i].targetNext =
                        answer.offset;
            }
        if (!m_request.appends && !std::ranges::all_of(partitions, &PartitionProgress::wasEmpty))
            return fail(ErrorCode::Refused, m_topic.target,
                        Text::tr("another producer has begun to write to it; stop that, or add to its end (--append)"));
        m_journal.partitions = partitions;
        return keep();
    }

    /// A group never skips a message that others have written.
    Result<void> placeGroup(const QString& name) {
        const SavedGroup& saved = m_topic.chosen.topic.groups[name];
        const auto now = changes::groupOffsets(m_context, name, saved.isShare);
        if (!now && now.error().code != ErrorCode::NotFound)
            return std::unexpected(now.error());
        QHash<int, qint64> committed;
        for (const auto& offset : now.value_or(QList<client::CommittedOffset>()))
            if (offset.partition.topic == m_topic.target)
                committed.insert(offset.partition.partition, offset.offset);
        QList<client::CommittedOffset> targets;
        bool readsAgain = false;
        for (const auto& [number, offset] : saved.offsets.asKeyValueRange()) {
            const auto& progress = m_journal.partitions.at(number);
            const qint64 current = committed.value(number, -1);
            const qint64 target = progress.marks.value(offset.offset, progress.targetNext);
            const bool isAlone = progress.targetNext - progress.targetStart == progress.messages;
            if ((progress.messages == 0 && (m_topic.isSameTopic || !progress.wasEmpty())) ||
                (current >= target && current <= progress.targetNext))
                continue;
            const bool hasReadOthers = isAlone && (progress.wasEmpty() || current >= progress.targetStart);
            readsAgain = readsAgain || (!hasReadOthers && target > progress.targetStart);
            // Without a valid offset, auto.offset.reset could skip everything.
            if (hasReadOthers || current < progress.targetFirst)
                targets.append(
                    {{m_topic.target, number}, hasReadOthers ? target : progress.targetFirst, -1, offset.metadata, {}});
        }
        if (readsAgain)
            notes.append(
                Text::tr("%1 has other messages to read in %2, so it reads them and then all restored messages.")
                    .arg(name, m_topic.target));
        if (targets.isEmpty())
            return {};
        if (saved.isShare)
            return m_admin.maintenance().setStartOffsets(m_approved, name, targets);
        for (const auto& answer : TRY(m_admin.commitOffsets(m_approved, name, targets)))
            if (answer.error)
                return std::unexpected(*answer.error);
        return {};
    }

    const client::ApprovedPlan& m_approved;
    operations::Context& m_context;
    wire::AdminClient& m_admin;
    const RestoreBackup& m_request;
    TopicRestore& m_topic;
    Journal& m_journal;
    const client::ConfigResource m_resource;
};

} // namespace

Result<QStringList> restoreTopic(const client::ApprovedPlan& approved, operations::Context& context,
                                 const Archive& archive, const RestoreBackup& request, TopicRestore topic, int brokers,
                                 Activity& activity, qint64& messages) {
    TRY(approved.checkUnlocked());
    TopicRun run(approved, context, *TRY(context.backend<wire::AdminClient>()), request, topic);
    if (!topic.journal.isFinished) {
        std::unique_ptr<SchemaTranslation> schemas;
        if (!request.skipped.contains(u"schemas") && !topic.chosen.topic.schemas.isEmpty())
            schemas = TRY(SchemaTranslation::open(context, topic, &approved));
        TRY(run.makeReady(brokers));
        const auto sent =
            sendMessages(approved, context, archive, topic, schemas && schemas->changesIds() ? schemas.get() : nullptr,
                         *request.stopper, activity);
        const auto closed = run.finishMessages(); // A topic that others write to gets its settings back in any case.
        if (!sent && sent.error().kafkaCode > 0 && sent.error().code != ErrorCode::NotAuthorized &&
            sent.error().isRefusal())
            return fail(sent.error().code, sent.error().what,
                        Text::tr("%1; change the topic's setting that refuses this, and run the restore again")
                            .arg(sent.error().why.left(300)));
        TRY(sent);
        TRY(closed);
    }
    for (const auto& partition : std::as_const(topic.journal.partitions))
        messages += partition.messages;
    TRY(run.placeGroups());
    return run.notes;
}

} // namespace models::backup
