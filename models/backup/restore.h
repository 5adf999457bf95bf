#pragma once
// What a restore is asked to do, and what it finds on its target. The calls block.

#include "models/backup/journal.h"
#include "models/backup/selection.h"
#include "models/backup/work.h"
#include "models/replay/schema_copy.h"

namespace models::backup {

struct RestoreBackup {
    Address address;
    Choice choice = {};
    QMap<QString, QString> renames = {};
    QMap<QString, QString> settings = {}; ///< For the topics that it creates. An undo gives them to all its topics.
    QStringList skipped = {};             ///< Any of "groups", "acls" and "schemas".
    bool appends = false;                 ///< It may write to a topic that has messages.
    bool mayReveal = false;               ///< The originals of masked topics may go where no rule covers them.
    bool isUndo = false;                  ///< A deleted topic gets its settings back even if it was created again.
    /// For an undo: the topics that were not deleted.
    QStringList survivors = {};
    std::shared_ptr<Stopper> stopper = std::make_shared<Stopper>();
    QJsonArray differences = {}; ///< What its plan has found, for the plan's JSON.
    QStringList shortened = {};  ///< Those of `survivors` that get their saved retention back before the restore.
    void stop() const { stopper->stop(); }
    SAMSA_CHANGE(RestoreBackup);
};

struct TopicRestore {
    ChosenTopic chosen = {};
    QString target = {};
    QString journalFile = {};
    Journal journal = {};
    std::optional<client::TopicState> existing = {};
    bool isResumed = false;
    bool isAtHome = false;     ///< The target has the cluster and the name of the topic that was saved.
    bool isSameTopic = false;  ///< The target is the topic that was saved, so only what it lacks is restored.
    qint64 heldOffsets = 0;    ///< What the target had before.
    QList<Bounds> bounds = {}; ///< What is left to restore, by partition.

    bool takesSettings = false;
    QStringList removedLimits = {}; ///< It gets -1 for these settings, or retention would delete restored messages.
    QList<std::pair<qint64, qint64>> extents = {}; ///< The first and the end offset of each partition of the target.
    QMap<QString, SavedGroup> readers = {};        ///< The groups that have offsets in the target.
    bool movesGroups = false; ///< It brings no message, but a group has read more of those that the target has.

    /// The journal's entry for a partition, or what that will be when the restore begins.
    [[nodiscard]] PartitionProgress progressOf(int partition) const;

    /// At most so many messages are left to restore. `isExact` is cleared if there may be fewer.
    [[nodiscard]] qint64 count(bool& isExact) const;
    /// Whether the target already has all messages and positions, although this restore has not begun.
    [[nodiscard]] bool lacksNothing() const;
    /// The settings of a new topic: the saved ones without `removedLimits`, and the user's.
    [[nodiscard]] QMap<QString, QString> settingsWith(const RestoreBackup& request) const;
    [[nodiscard]] QStringList groupsLeft(const RestoreBackup& request) const;
    [[nodiscard]] QList<client::AclRule> acls(const RestoreBackup& request) const;
};

struct Restore {
    Selection selection = {};
    QList<TopicRestore> topics = {};
    int brokers = 1;
};

/// Refused if a target has messages that it may not mix with, or another restore to it is unfinished.
Result<Restore> prepareRestore(operations::Context& context, const Archive& archive, const RestoreBackup& request);
/// Returns sentences about what was out of the ordinary, and notes in the context what it has left out. `messages`
/// grows by those that it has restored.
Result<QStringList> restoreTopic(const client::ApprovedPlan& approved, operations::Context& context,
                                 const Archive& archive, const RestoreBackup& request, TopicRestore topic, int brokers,
                                 Activity& activity, qint64& messages);

/// Saved ACLs that the target lacks. One that would match nobody there is left out, and not corrected, because that
/// could give access which nobody had.
struct MissingAcls {
    QList<client::AclRule> usable = {};
    QList<Difference> leftOut = {};
};
Result<MissingAcls> missingAcls(operations::Context& context, QList<client::AclRule> saved,
                                const QList<client::AclRule>& present);

// restore_groups.cpp

struct Placement {
    QList<client::CommittedOffset> moves = {};
    bool readsAll = false; ///< Unread messages come first, so the group cannot pass restored ones that it had read.
    bool repeats = false;  ///< It may read messages again for another reason.
    bool isAhead = false;  ///< It is further in the target than in the backup.
};

/// The offsets of all groups, by topic. `groups` are asked even if the cluster does not list them, and are true for a
/// share group.
Result<QHash<QString, QMap<QString, SavedGroup>>> readPositions(operations::Context& context,
                                                                QMap<QString, bool> groups);
/// Notes in the journal which of the target's readers have offsets that can be trusted.
void noteStaleGroups(TopicRestore& topic);
/// `now` has the group's offsets in the target. The moves are final once all messages have arrived.
Result<Placement> placementOf(const Archive& archive, const TopicRestore& topic, const QString& name,
                              const SavedGroup& now);
Result<QList<Difference>> groupDifferences(operations::Context& context, const Archive& archive,
                                           const RestoreBackup& request, const TopicRestore& topic);
Result<Placement> placeGroup(const client::ApprovedPlan& approved, operations::Context& context, const Archive& archive,
                             const TopicRestore& topic, const QString& name);

// restore_retention.cpp

/// A topic that was created again and has messages keeps those of its own retention limits that are more generous than
/// the saved ones.
void keepOwnRetention(operations::Context& context, const RestoreBackup& request, TopicRestore& topic);
/// Whether retention deletes any message, sooner or later, under these settings.
bool expiresMessages(const QMap<QString, QString>& settings);
/// The saved retention limits under which a new topic would lose restored messages. Those that the user has set stay.
QStringList limitsToRemove(const TopicRestore& topic, const RestoreBackup& request);
/// `settings` are those under which the restored messages will be kept.
QList<Difference> retentionDifferences(const TopicRestore& topic, const RestoreBackup& request,
                                       const QMap<QString, QString>& settings);

// restore_limits.cpp

/// What a topic has to accept.
struct Demands {
    qint64 batchBytes = 0; ///< The size of the largest message, in a batch of its own.
    qint64 newestMs = 0;
    bool hasKeyless = false;
    bool mayBeCompressed = false; ///< A broker that unpacks the batches may find them too large.
    bool areComplete = true;      ///< It is false if a file that the manifest does not describe may ask for more.
};

QMap<QString, QString> settingValues(const QList<client::ConfigEntry>& entries);
/// The size of the largest batch that a topic with these settings accepts.
qint64 batchBytesLimit(const QMap<QString, QString>& settings);
/// Takes them from the manifest, and may overestimate them.
Demands notedDemands(const TopicRestore& topic, const QMap<QString, QString>& settings);
/// Reads the files that may have a message which these settings refuse.
Result<Demands> readDemands(const Archive& archive, const TopicRestore& topic, const QMap<QString, QString>& settings,
                            const Stopper& stopper);
QMap<QString, QString> settingsToLift(const QMap<QString, QString>& settings, const Demands& demands);
/// Says which settings the journal's restore has yet to put back.
QString liftedSentence(const Journal& journal, const QString& file);
/// The same for all unfinished restores of this profile to a cluster.
QStringList liftedSettings(const QString& clusterKey);

/// Registers a saved topic's schemas on the target, and replaces their IDs in messages.
class SchemaTranslation {
public:
    /// Without `approved`, it only finds out what it would register.
    static Result<std::unique_ptr<SchemaTranslation>> open(operations::Context& context, const TopicRestore& topic,
                                                           const client::ApprovedPlan* approved);
    [[nodiscard]] const replay::SchemaCopyPlan& plan() const { return m_plan; }
    /// Whether any ID differs on the target.
    [[nodiscard]] bool changesIds() const { return m_changesIds; }
    /// Whether the ID in a key may differ, and with it the key's hash.
    [[nodiscard]] bool changesKeys() const { return m_changesKeys; }
    /// Thread-safe.
    Result<void> rewrite(client::Record& record);

private:
    std::mutex m_mutex; ///< Guards the copier.
    std::unique_ptr<replay::SchemaCopier> m_copier;
    replay::SchemaCopyPlan m_plan;
    QSet<QString> m_ids;
    bool m_changesIds = false;
    bool m_changesKeys = false;
};

/// Sends the messages that have not arrived yet, and keeps the journal. It waits for leaders and brokers that return.
/// With `mustBeAlone`, it stops when it finds a message of another producer.
Result<void> sendMessages(const client::ApprovedPlan& approved, operations::Context& context, const Archive& archive,
                          TopicRestore& topic, SchemaTranslation* schemas, bool mustBeAlone, Stopper& stopper,
                          Activity& activity);

} // namespace models::backup
