#include "models/backup/keep_copy.h"

#include "embedded-broker/platform/files.h"
#include "models/backup/copy_coverage.h"
#include "models/backup/restore.h"
#include "models/backup/text.h"
#include "models/base/format.h"
#include "models/base/names.h"
#include "models/base/refusal.h"
#include "models/changes/batch_change.h"
#include "models/changes/cluster_reads.h"
#include "models/changes/copy_offer.h"
#include "models/changes/operator_check.h"
#include "models/changes/state_check.h"
#include "models/masking/saved_masks.h"
#include "models/operations/shell_text.h"
#include "models/store/state_paths.h"
#include "models/topics/alter_config.h"
#include "models/topics/delete_records.h"
#include "models/topics/delete_topic.h"
#include "models/topics/setting_arguments.h"
#include "models/topics/topic_contents.h"
#include "models/topics/topic_plans.h"

#include <QDateTime>
#include <QDir>

namespace models::backup {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using operations::Change;
using operations::Context;
using operations::Plan;

namespace {

constexpr auto kKeepCopyOption = "keep-copy"_L1;

QString copiesFolder() {
    return store::stateDirectory() + u"/copies"_s;
}

/// Whether the plan deletes messages that a copy could bring back. A shorter retention is never a safe change, and
/// counts even if no message is beyond it yet.
bool canKeepCopy(const Plan& plan) {
    const QStringList topics = plan.change ? doomedBy(plan.change).topics : QStringList();
    return plan.safety != operations::Safety::Safe && plan.undoes == 0 && !topics.isEmpty() &&
           std::ranges::none_of(topics, [](const QString& each) { return ownerOfTopic(each) == TopicOwner::Kafka; });
}

/// It is -1 if a broker does not say.
qint64 bytesOf(Context& context, const Doomed& doomed) {
    const auto metadata = changes::metadataOf(context).value_or(client::ClusterMetadata());
    double bytes = 0;
    for (const auto& name : doomed.topics) {
        const auto* topic = changes::topicIn(metadata, name);
        if (topic == nullptr)
            return -1;
        const auto limits = doomed.limits.constFind(name);
        auto contents = limits == doomed.limits.cend() ? topics::TopicContents() : topics::contentsOf(context, *topic);
        topics::addSizes(context, *topic, contents);
        for (const auto& [number, partition] : contents.partitions.asKeyValueRange()) {
            if (partition.bytes < 0)
                return -1;
            const double share = limits == doomed.limits.cend() ? 1
                                 : partition.messages() <= 0
                                     ? 0
                                     : static_cast<double>(limits->value(number) - partition.first) /
                                           static_cast<double>(partition.messages());
            bytes += static_cast<double>(partition.bytes) * std::clamp(share, 0.0, 1.0);
        }
    }
    return static_cast<qint64>(bytes);
}

/// The undo of a change with a copy.
struct BringBack {
    RestoreBackup restore;
    Change others;         ///< Takes back the settings, and whatever else was changed. It may be empty.
    QList<Gap> lacks = {}; ///< The plan finds them.

    static operations::ChangeType type() {
        return {{{u"BringBack"_s, Text::tr("Bring back messages")}}, {.kafka = true}};
    }
    [[nodiscard]] operations::ChangeType combinedType() const {
        auto all = type();
        all.needs = others ? others->type().needs : all.needs;
        all.needs.kafka = true;
        return all;
    }
    void stop() const { restore.stop(); }
    [[nodiscard]] QJsonObject toJson() const {
        QJsonArray differences = restore.toJson().value(u"differences").toArray();
        for (const auto& gap : lacks)
            differences.append(QJsonObject{{u"topic"_s, gap.topic},
                                           {u"kind"_s, u"gap"_s},
                                           {u"group"_s, QJsonValue()},
                                           {u"gap"_s, gap.kind},
                                           {u"text"_s, gap.sentence}});
        return {{u"kind"_s, u"BringBack"_s},
                {u"differences"_s, differences},
                {u"restore"_s, restore.toJson()},
                {u"others"_s, others ? others->toJson() : QJsonObject()}};
    }
    [[nodiscard]] QList<QStringList> commands() const {
        return (others ? others->commands() : QList<QStringList>()) + restore.commands();
    }

    [[nodiscard]] QStringList shortenedTopics() const {
        QStringList shortened;
        for (const auto& part : others ? changes::partsOf(others) : QList<Change>())
            if (const auto* settings = part.as<topics::AlterConfig>();
                settings != nullptr && restore.survivors.contains(settings->resource.name))
                shortened.append(settings->resource.name);
        return shortened;
    }

    /// What the shorter retention has deleted beyond the copy.
    Result<QList<Gap>> findLacks(Context& context) const {
        return deletedAfterCopy(context, restore.address.place, shortenedTopics());
    }

    /// Whether the topics have their old settings again, as after an undo that was interrupted. `first` plans `others`.
    [[nodiscard]] bool areSettingsBack(const Plan& first) const {
        const auto isOfTopic = [](const Change& part) {
            const auto* settings = part.as<topics::AlterConfig>();
            return settings != nullptr && settings->resource.kind == client::ResourceKind::Topic;
        };
        return others && std::ranges::all_of(changes::partsOf(others), isOfTopic) &&
               std::ranges::all_of(first.lines, [](const auto& line) { return line.before == line.after; });
    }

    Result<Plan> plan(Context& context) const {
        if (!QFileInfo::exists(restore.address.place))
            return fail(ErrorCode::NotFound, {}, Text::tr("the copy of the messages has expired, or was deleted"));
        const Plan first = others ? TRY(others->plan(context)) : Plan();
        RestoreBackup afterOthers = restore;
        afterOthers.shortened = shortenedTopics();
        const auto messages = afterOthers.plan(context);
        if (!messages && messages.error().code == ErrorCode::NothingToDo && others && !restore.settings.isEmpty())
            return fail(ErrorCode::Invalid, u"--set"_s, Text::tr("this undo has no messages to bring back"));
        if (!messages && (messages.error().code != ErrorCode::NothingToDo || !others))
            return messages;
        const auto gaps = TRY(findLacks(context));
        Plan plan = messages.value_or(first);
        if (messages) {
            plan.lines = first.lines + plan.lines;
            plan.consequences = first.consequences + plan.consequences;
            if (!first.headline.isEmpty() && !(first.consequences + first.losses).contains(first.headline))
                plan.consequences.prepend(first.headline);
            plan.details = first.details + plan.details;
            plan.affected = first.affected + plan.affected;
            plan.losses = first.losses + plan.losses;
            plan.warnings = first.warnings + plan.warnings;
            plan.servers += first.servers;
            plan.safety = std::max(plan.safety, first.safety);
        } else if (gaps.isEmpty()) {
            plan.consequences.append(Text::tr("No message has been deleted yet."));
        }
        plan.warnings = sentencesOf(gaps) + plan.warnings;
        // Messages that were written since are no obstacle, so only the other changes have expectations.
        if (messages)
            plan.assumptions += first.assumptions;
        plan.expectation = areSettingsBack(first) ? changes::kOverwritesNothing
                                                  : operations::fingerprint({restore.address.place, first.expectation});
        plan.change = BringBack{messages ? *messages->change.as<RestoreBackup>() : restore,
                                first.change ? first.change : others, gaps};
        plan.undo = {};
        plan.settledUndo = {};
        plan.undoText = Text::tr("Cannot be undone.");
        return plan;
    }

    Result<QString> apply(const client::ApprovedPlan& approved, Context& context) const {
        if (others) {
            const Plan first = TRY(others->plan(context));
            const Change decided = first.change ? first.change : others;
            TRY(decided->apply(approved, context));
            // The restore must see the first offsets that the old retention leaves.
            for (int i = 0; i < 50 && !decided->verify(first, context).value_or(operations::Verified()).seen; ++i)
                TRY(restore.stopper->wait(100ms));
        }
        // Retention may have deleted more since the plan was made.
        QStringList report = sentencesOf(findLacks(context).value_or(lacks));
        auto restored = asSteps(!others, restore.apply(approved, context));
        if (!restored && others)
            restored.error().why =
                Text::tr("%1; continue with: samsa %2")
                    .arg(restored.error().why,
                         operations::shellLine(restore.commands().first() + context.cluster().commandOptions));
        if (const QString messages = TRY(restored); !messages.isEmpty())
            report.prepend(report.isEmpty() || messages.endsWith(u'.') ? messages : messages + u'.');
        return report.join(u' ');
    }
    Result<operations::Verified> verify(const Plan& plan, Context& context) const {
        return restore.verify(plan, context);
    }
};

struct KeepCopy {
    Change change;
    QString place = {}; ///< The plan chooses it.
    std::shared_ptr<Stopper> stopper = std::make_shared<Stopper>();

    static operations::ChangeType type() { return {{{u"KeepCopy"_s, Text::tr("Keep a copy")}}, {.kafka = true}}; }
    [[nodiscard]] operations::ChangeType combinedType() const {
        auto all = change->type();
        all.kinds = type().kinds + all.kinds;
        return all;
    }
    [[nodiscard]] QString auditKind() const { return change->auditKind(); }
    void stop() const { stopper->stop(); }
    [[nodiscard]] QJsonObject toJson() const {
        return {{u"kind"_s, u"KeepCopy"_s}, {u"place"_s, place}, {u"change"_s, change->toJson()}};
    }
    [[nodiscard]] QList<QStringList> commands() const {
        auto all = change->commands();
        for (auto& words : all)
            words.insert(2, u"--"_s + kKeepCopyOption);
        return all;
    }
    Result<Plan> plan(Context& context) const;
    Result<QString> apply(const client::ApprovedPlan& approved, Context& context) const;
    Result<operations::Verified> verify(const Plan& plan, Context& context) const {
        return change->verify(plan, context);
    }
};

/// Gives the plan the undo of its messages, after that of its other parts.
Result<void> addUndo(Context& context, const Doomed& doomed, const QString& place, Plan& plan) {
    QList<Change> others;
    QStringList permanent;
    for (const auto& part : changes::partsOf(plan.change)) {
        if (part.as<topics::DeleteTopic>() != nullptr || part.as<topics::DeleteRecords>() != nullptr)
            continue;
        const Plan own = TRY(part->plan(context));
        own.undo ? others.prepend(own.undo) : permanent.append(own.target);
    }
    RestoreBackup restore{{place}};
    restore.skipped = {u"acls"_s, u"schemas"_s}; // Both outlive their topic.
    restore.appends = restore.isUndo = true;
    restore.survivors = doomed.survivors;
    plan.undo = BringBack{restore, others.isEmpty() ? Change() : changes::makeBatch(others)};
    plan.undoIsPartial = !permanent.isEmpty();
    plan.undoText = Text::tr("For %n day(s), undo brings back the messages, the settings and the positions of groups.",
                             nullptr, kCopyDays);
    if (!permanent.isEmpty())
        plan.undoText += u' ' + Text::tr("The change to %1 is permanent.").arg(changes::someOf(permanent));
    return {};
}

QString copyNote(qint64 bytes, qint64 freeBytes) {
    return Text::tr("The copy stays on this computer, and is not encrypted.") + u' ' + spaceSentence(bytes, freeBytes);
}

/// Words the plan so that it calls nothing permanent that the copy brings back.
void describeCopy(Context& context, const Doomed& doomed, Plan& plan) {
    if (!plan.lossesWithCopy.isEmpty())
        plan.losses = plan.lossesWithCopy;
    const auto topics = static_cast<int>(doomed.topics.size());
    const QString loss = plan.losses.isEmpty() ? plan.headline
                         : plan.lossesWithCopy.size() == 1 && topics == 1
                             ? plan.losses.first()
                             : Text::tr("Messages of %n topic(s) will be deleted.", nullptr, topics);
    plan.headline = loss + u' ' + Text::tr("You can undo this for %n day(s).", nullptr, kCopyDays);
    for (const auto& topic : doomed.survivors)
        if (topics::topicSetting(context, topic, u"cleanup.policy"_s).value_or(QString()).contains(u"compact")) {
            plan.headline = loss;
            plan.warnings.append(Text::tr("%1 is compacted, and an undo writes the old messages after the newer ones. "
                                          "An old value then replaces a newer one with the same key.")
                                     .arg(topic));
        }
    QStringList shortened = doomed.survivors;
    shortened.removeIf([&doomed](const QString& each) { return doomed.limits.contains(each); });
    if (!shortened.isEmpty())
        plan.warnings.append(Text::tr("The copy holds the messages that are in %1 now. If the new retention deletes "
                                      "later ones, undo cannot bring those back.")
                                 .arg(changes::someOf(shortened)));
    if (doomed.topics.size() > doomed.survivors.size())
        plan.details.append(Text::tr("A topic is deleted only if the copy is complete, and no message has arrived for "
                                     "a second."));
    const qint64 bytes = bytesOf(context, doomed), free = openPlace(copiesFolder())->freeBytes();
    plan.keepsCopy = true;
    plan.copyNote = copyNote(bytes, free);
    if (!plan.losses.isEmpty())
        plan.details.prepend(Text::tr("Afterwards, only the copy has these messages."));
    (free >= 0 && bytes > free ? plan.warnings : plan.details)
        .append(Text::tr("A copy of the messages is kept on this computer first.") + u' ' + spaceSentence(bytes, free));
    plan.action = doomed.survivors.isEmpty() ? Text::tr("Copy, then delete") : Text::tr("Copy, then apply");
}

Result<Plan> KeepCopy::plan(Context& context) const {
    Plan plan = TRY(change->plan(context));
    if (!plan.change)
        plan.change = change;
    TRY(checkCopyHelps(context, plan.change));
    if (!canKeepCopy(plan)) {
        plan.consequences.append(Text::tr("No copy is kept, because no message is deleted."));
        return plan;
    }
    const Doomed doomed = doomedBy(plan.change);
    TRY(checkCopyCanCover(context, doomed));
    const auto masks = context.backend<masking::MaskSource>();
    const masking::Masks rules = masks ? (*masks)->load(true) : masking::Masks();
    for (const auto& topic : doomed.topics)
        if (rules.appliesTo(topic) && (*masks)->forAssistant)
            return fail(ErrorCode::Refused, topic,
                        Text::tr("%1 has masking rules, so its originals cannot be saved here").arg(topic));
        else if (rules.appliesTo(topic))
            plan.warnings.append(Text::tr("The copy holds the originals of %1, which the history records.").arg(topic));
    if (const auto operators = context.backend<changes::OperatorCheck>()) // The pipeline cannot see into this change.
        addAdvice(plan, TRY((*operators)->check(plan.change, context)));
    describeCopy(context, doomed, plan);
    plan.command.clear(); // Kafka's tools keep no copy.
    KeepCopy decided{plan.change, place, stopper};
    if (decided.place.isEmpty())
        decided.place = u"%1/%2-%3"_s.arg(copiesFolder(), pointIdAt(QDateTime::currentMSecsSinceEpoch()),
                                          QLatin1String(secrets::randomBytes(2).toHex()));
    TRY(addUndo(context, doomed, decided.place, plan));
    plan.settledUndo = {};
    plan.change = decided;
    return plan;
}

Result<QString> KeepCopy::apply(const client::ApprovedPlan& approved, Context& context) const {
    auto saved = saveCopy(context, doomedBy(change), place, *stopper);
    if (saved)
        saved = approved.checkUnlocked();
    if (!saved) {
        platform::removeTree(place.toStdString());
        return std::unexpected(Error{
            ErrorCode::Refused, {}, Text::tr("no copy could be kept: %1").arg(saved.error().toString()), 0, true});
    }
    return change->apply(approved, context);
}

Result<Change> readKeepCopy(const QJsonObject& json, const operations::Registry& registry) {
    return KeepCopy{TRY(registry.changeFromJson(json[u"change"].toObject())), json[u"place"].toString()};
}

Result<Change> readBringBack(const QJsonObject& json, const operations::Registry& registry) {
    const QJsonObject others = json[u"others"].toObject();
    return BringBack{TRY(RestoreBackup::fromJson(json[u"restore"].toObject())),
                     others.isEmpty() ? Change() : TRY(registry.changeFromJson(others))};
}

} // namespace

Change withCopy(const Change& change) {
    return KeepCopy{change};
}

Result<Change> undoWithSettings(const Change& undo, const QStringList& settings) {
    const auto* found = undo.as<BringBack>();
    if (found == nullptr)
        return fail(ErrorCode::Invalid, u"--set"_s, Text::tr("this undo has no messages to bring back"));
    BringBack changed = *found;
    for (const auto& setting : TRY(topics::parseSettings(settings)))
        changed.restore.settings.insert(setting.name, setting.value);
    return changed;
}

Result<void> checkUndoLasts(const Plan& plan) {
    const auto* undo = plan.change.as<BringBack>();
    if (undo == nullptr || undo->restore.expiring.isEmpty() || undo->restore.settings.contains(u"retention.ms"_s))
        return {};
    return fail(ErrorCode::Refused, {},
                Text::tr("retention would delete all restored messages of %1 at once, and an undo works only once; add "
                         "--set retention.ms=-1 to keep them, or set another retention")
                    .arg(changes::someOf(undo->restore.expiring)));
}

void provideCopyOffer(operations::Backends& backends) {
    const auto addOffer = [](Plan& plan, Context& context) {
        if (!canKeepCopy(plan) ||
            (plan.safety != operations::Safety::Destructive && !checkCopyHelps(context, plan.change)))
            return;
        const qint64 bytes = bytesOf(context, doomedBy(plan.change)), free = openPlace(copiesFolder())->freeBytes();
        plan.copyNote = copyNote(bytes, free);
        if (bytes == 0) // There are no messages to bring back.
            return;
        plan.details.append(
            Text::tr("If you keep a copy of the messages first (--keep-copy), undo can bring them back.") + u' ' +
            spaceSentence(bytes, free));
    };
    backends.provide<changes::CopyOffer>([addOffer]() -> Result<std::shared_ptr<changes::CopyOffer>> {
        (void)keptCopies(); // Old copies go with the next change of any kind.
        return std::make_shared<changes::CopyOffer>(changes::CopyOffer{addOffer});
    });
}

QList<KeptCopy> keptCopies() {
    QList<KeptCopy> copies;
    for (const auto& folder : QDir(copiesFolder()).entryInfoList(QDir::Dirs | QDir::NoDotAndDotDot, QDir::Name)) {
        const qint64 keptMs = timeOfPoint(folder.fileName().section(u'-', 0, 0));
        const qint64 expiresMs = keptMs + kCopyDays * qint64{86'400'000};
        if (keptMs >= 0 &&
            (expiresMs > QDateTime::currentMSecsSinceEpoch() || !platform::removeTree(folder.filePath().toStdString())))
            copies.append({folder.filePath(), keptMs, expiresMs});
    }
    return copies;
}

void declareKeepCopy(operations::Registry& registry) {
    registry.addNestingKind(KeepCopy::type().kinds.first(), readKeepCopy);
    registry.addNestingKind(BringBack::type().kinds.first(), readBringBack);
}

void addKeepCopyOption(operations::Operation& operation) {
    static const QStringList kDeleting{u"topic delete"_s, u"topic purge"_s, u"topic set"_s, u"topic unset"_s,
                                       u"state apply"_s};
    if (!kDeleting.contains(operation.id))
        return;
    operation.parameters.append(
        {.name = kKeepCopyOption,
         .type = operations::Parameter::Type::Flag,
         .help =
             Text::tr("Save the messages that this deletes on this computer first, so that undo can bring them back."),
         .label = Text::tr("Keep a copy")});
    operation.change = [make = operation.change](const operations::Arguments& arguments,
                                                 Context& context) -> Result<Change> {
        const Change change = TRY(make(arguments, context));
        return arguments.flag(kKeepCopyOption) ? withCopy(change) : change;
    };
}

} // namespace models::backup
