// The steps of one topic's restore. Each can be repeated, so a run that was killed starts again with the first.
#include "models/access/access_reads.h"
#include "models/backup/restore.h"
#include "models/backup/text.h"
#include "models/base/refusal.h"
#include "models/changes/cluster_reads.h"
#include "models/operations/harm.h"
#include "models/wire/access_client.h"
#include "models/wire/admin_client.h"
#include "models/wire/batch_writer.h"

#include <QDeadlineTimer>

namespace models::backup {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using client::ConfigChange;

namespace {

constexpr auto kTopicWaitMax = 60s;
/// Brokers hear of a setting one after the other, and a leader that has not would replace timestamps.
constexpr auto kSettingsSpreadTime = 1s;

class TopicRun {
public:
    TopicRun(const client::ApprovedPlan& approved, operations::Context& context, wire::AdminClient& admin,
             const Archive& archive, const RestoreBackup& request, TopicRestore& topic)
        : m_approved(approved)
        , m_context(context)
        , m_admin(admin)
        , m_archive(archive)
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
            TRY(noted(asStep(true, m_admin.createTopic(m_approved, made))));
        }
        return asStep(true, persistently([this] { return prepare(); }));
    }

    /// The journal is written only when the groups have been placed.
    void beginWithoutMessages() {
        QList<PartitionProgress> partitions;
        for (int i = 0; i < m_topic.bounds.size(); ++i)
            partitions.append(m_topic.progressOf(i));
        m_journal.partitions = partitions;
        m_journal.topicId = m_topic.existing->topicId;
    }

    Result<void> putSettingsBack() {
        QList<ConfigChange> changes;
        for (const auto& [name, value] : m_journal.putBack.asKeyValueRange())
            changes.append({value ? ConfigChange::Op::Set : ConfigChange::Op::Reset, name, value.value_or(QString())});
        if (changes.isEmpty())
            return {};
        TRY(persistently([&] { return alter(changes); }));
        m_journal.putBack.clear();
        return keep();
    }

    Result<void> placeGroups() {
        for (const auto& group : m_topic.groupsLeft(m_request)) {
            TRY(m_approved.checkUnlocked());
            if (const auto placed = persistently([&] { return place(group); }); placed)
                m_journal.placedGroups.append(group);
            else
                m_context.noteLeftOut(
                    Text::tr("The position of %1 in %2 was not restored: %3. Stop the group, and run: %4")
                        .arg(group, m_topic.target, placed.error().why, m_journal.options));
        }
        m_journal.isFinished = true;
        return keep();
    }

    QStringList notes;
    bool mayHaveChanged = false; ///< A change of the topic, its settings or its ACLs was not refused.

private:
    static constexpr auto kPolicy = "cleanup.policy"_L1;

    [[nodiscard]] Result<void> keep() const { return writeJournal(m_topic.journalFile, m_journal); }

    Result<void> noted(Result<void> step) {
        mayHaveChanged = mayHaveChanged || step || !step.error().changedNothing;
        return step;
    }

    Result<void> alter(const QList<ConfigChange>& changes) {
        return noted(asStep(true, m_admin.alterConfigs(m_approved, m_resource, changes)));
    }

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
        const bool hasSettings = m_topic.takesSettings || (m_request.isUndo && !m_request.settings.isEmpty());
        if (hasSettings && m_journal.partitions.isEmpty() && m_journal.putBack.isEmpty())
            TRY(giveSettings(static_cast<int>(state.partitions.first().replicas.size())));
        TRY(giveAcls());
        TRY(liftLimits());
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
        const auto isShown = [&](const QList<client::ConfigEntry>& entries) {
            return std::ranges::all_of(changes, [&](const ConfigChange& change) {
                const auto entry = std::ranges::find(entries, change.name, &client::ConfigEntry::name);
                return entry == entries.end() ||
                       (entry->source == client::ConfigSource::Topic &&
                        (!m_journal.putBack.contains(change.name) || entry->value == change.value));
            });
        };
        for (const QDeadlineTimer deadline(5s);
             !changes.isEmpty() && !deadline.hasExpired() && !isShown(TRY(settings()));)
            TRY(m_request.stopper->wait(20ms));
        return {};
    }

    Result<void> giveSettings(int replicas) {
        const auto entries = TRY(settings());
        auto wanted = m_topic.takesSettings ? m_topic.settingsWith(m_request) : m_request.settings;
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
        if (!changes.isEmpty() && !alter(changes))
            for (const auto& change : std::exchange(changes, {})) {
                const auto done = alter({change});
                if (!done && (!done.error().isRefusal() || m_request.settings.contains(change.name)))
                    return done;
                done ? changes.append(change) : refused.append(change.name);
            }
        for (const auto& name : std::as_const(m_topic.removedLimits))
            if (refused.contains(name))
                TRY(operations::checkAllowed(
                    {{operations::HarmKind::Expiry,
                      Text::tr("The cluster refuses %1=-1 for %2, so retention may delete the restored messages.")
                          .arg(name, m_topic.target)}},
                    m_context.allowed()));
        if (!refused.isEmpty())
            m_context.noteLeftOut(Text::tr("The cluster did not take these settings of %1: %2.")
                                      .arg(m_topic.target, refused.join(u", ")));
        return awaitSettings(changes);
    }

    Result<void> giveAcls() {
        const auto rules = m_topic.acls(m_request);
        if (rules.isEmpty())
            return {};
        const auto present = access::readAcls(m_context);
        if (!present) // The plan has said if the cluster has no ACLs.
            return present.error().code == ErrorCode::Unsupported ? Result<void>() : std::unexpected(present.error());
        const auto [usable, leftOut] = TRY(missingAcls(m_context, rules, *present));
        for (const auto& each : leftOut)
            m_context.noteLeftOut(each.sentence);
        return usable.isEmpty() ? Result<void>() : noted(m_admin.access().createAcls(m_approved, usable, 20s));
    }

    /// Fails before the first message is written if the topic cannot be made to accept all of them.
    Result<void> liftLimits() {
        const auto entries = settings();
        if (!entries) // The writer notices if the broker replaces a timestamp.
            return entries.error().code == ErrorCode::NotAuthorized ? Result<void>() : std::unexpected(entries.error());
        const auto values = settingValues(*entries);
        if (const Demands noted = notedDemands(m_topic, values); noted.areComplete)
            if (const auto done = lift(*entries, settingsToLift(values, noted)); done || !isRefused(done.error()))
                return done;
        // The messages themselves may ask for less than the manifest suggests.
        const auto needed = settingsToLift(values, TRY(readDemands(m_archive, m_topic, values, *m_request.stopper)));
        auto done = lift(*entries, needed);
        if (!done && isRefused(done.error()))
            done.error().why = Text::tr("no message was written, because the topic would refuse some, and its "
                                        "settings (%1) could not be changed: %2")
                                   .arg(needed.keys().join(u", "), done.error().why);
        return done;
    }

    static bool isRefused(const Error& error) { return error.isRefusal() && !wire::BatchWriter::mayPass(error); }

    Result<void> lift(const QList<client::ConfigEntry>& entries, const QMap<QString, QString>& needed) {
        const auto before = m_journal.putBack;
        QList<ConfigChange> changes;
        for (const auto& entry : entries) {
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
        const auto done = alter(changes);
        if (!done && isRefused(done.error())) {
            m_journal.putBack = before;
            TRY(keep());
        }
        TRY(done);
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

    Result<void> place(const QString& group) {
        if (TRY(placeGroup(m_approved, m_context, m_archive, m_topic, group)).readsAll)
            notes.append(
                Text::tr("%1 has other messages to read in %2, so it reads them and then all restored messages.")
                    .arg(group, m_topic.target));
        return {};
    }

    const client::ApprovedPlan& m_approved;
    operations::Context& m_context;
    wire::AdminClient& m_admin;
    const Archive& m_archive;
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
    TopicRun run(approved, context, *TRY(context.backend<wire::AdminClient>()), archive, request, topic);
    if (topic.movesGroups) {
        run.beginWithoutMessages();
    } else if (!topic.journal.isFinished) {
        std::unique_ptr<SchemaTranslation> schemas;
        if (!request.skipped.contains(u"schemas") && !topic.chosen.topic.schemas.isEmpty())
            schemas = TRY(SchemaTranslation::open(context, topic, &approved));
        auto sent = run.makeReady(brokers);
        const bool mustBeAlone =
            !request.appends && std::ranges::all_of(topic.journal.partitions, &PartitionProgress::wasEmpty);
        if (sent)
            sent = sendMessages(approved, context, archive, topic,
                                schemas && schemas->changesIds() ? schemas.get() : nullptr, mustBeAlone,
                                *request.stopper, activity);
        if (const auto closed = run.putSettingsBack(); !closed) {
            const Error& error = sent ? closed.error() : sent.error();
            return fail(error.code, error.what, error.why + u". "_s + liftedSentence(topic.journal, topic.journalFile));
        }
        const bool hasRegistered = schemas && std::ranges::any_of(schemas->plan().steps, &replay::SchemaStep::isNew);
        TRY(asSteps(!hasRegistered && !run.mayHaveChanged, sent));
    }
    qint64 others = 0;
    for (const auto& partition : std::as_const(topic.journal.partitions)) {
        messages += partition.messages;
        others += partition.targetNext - partition.targetStart - partition.messages;
    }
    if (others > 0)
        run.notes.append(Text::tr("Other producers wrote up to %1 to %2 between the restored ones.")
                             .arg(messageCount(others), topic.target));
    TRY(run.placeGroups());
    return run.notes;
}

} // namespace models::backup
