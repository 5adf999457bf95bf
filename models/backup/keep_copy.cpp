#include "models/backup/keep_copy.h"

#include "embedded-broker/platform/files.h"
#include "models/applications/reset_application.h"
#include "models/backup/copy_prospect.h"
#include "models/backup/restore.h"
#include "models/backup/text.h"
#include "models/base/file_writer.h"
#include "models/base/format.h"
#include "models/base/names.h"
#include "models/base/refusal.h"
#include "models/changes/batch_change.h"
#include "models/changes/cluster_reads.h"
#include "models/changes/copy_offer.h"
#include "models/changes/operator_check.h"
#include "models/changes/state_check.h"
#include "models/masking/saved_masks.h"
#include "models/masking/stored_content.h"
#include "models/operations/harm.h"
#include "models/operations/shell_text.h"
#include "models/store/state_paths.h"
#include "models/topics/alter_config.h"
#include "models/topics/delete_records.h"
#include "models/topics/delete_topic.h"
#include "models/topics/setting_arguments.h"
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
constexpr auto kNoCopyOption = "no-copy"_L1;
/// A copy that nobody has asked for leaves this much of the disk free.
constexpr qint64 kSpareBytes = 500'000'000;

QString copiesFolder() {
    return store::stateDirectory() + u"/copies"_s;
}

/// A copy that nobody has asked for has this file, which holds the key of its cluster.
QString unaskedMarkOf(const QString& place) {
    return place + u"/.unasked"_s;
}

Result<void> markAsUnasked(const QString& place, const QString& clusterKey) {
    TRY(makeFolder(place));
    return writeFile(unaskedMarkOf(place), clusterKey.toUtf8());
}

QString readUnaskedMark(const QString& place) {
    QFile mark(unaskedMarkOf(place));
    return mark.open(QIODevice::ReadOnly) ? QString::fromUtf8(mark.readAll()) : QString();
}

/// Whether the plan deletes messages that a copy could bring back. A shorter retention is never a safe change, and
/// counts even if no message is beyond it yet.
bool canKeepCopy(const Plan& plan) {
    const QStringList topics = plan.change ? doomedBy(plan.change).topics : QStringList();
    return plan.safety != operations::Safety::Safe && !topics.isEmpty() &&
           std::ranges::none_of(topics, [](const QString& each) { return ownerOfTopic(each) == TopicOwner::Kafka; });
}

QList<QStringList> commandsWith(const Change& change, QLatin1String option) {
    auto all = change->commands();
    for (auto& words : all)
        words.insert(2, u"--"_s + option);
    return all;
}

/// Messages that were written since are no obstacle to an undo, so only its other changes have expectations.
QString undoExpectation(const QString& place, const QString& ofOthers) {
    return operations::fingerprint({place, ofOthers});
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
        for (const auto& part : others ? changes::partsOf(others) : QList<Change>()) {
            const auto* settings = part.as<topics::AlterConfig>();
            if (settings != nullptr && settings->resource.kind == client::ResourceKind::Broker)
                return restore.survivors;
            if (settings != nullptr && restore.survivors.contains(settings->resource.name))
                shortened.append(settings->resource.name);
        }
        return shortened;
    }

    [[nodiscard]] bool hasCopy() const { return QFileInfo::exists(restore.address.place); }

    /// What the shorter retention has deleted beyond the copy, or all messages if the copy is gone.
    Result<QList<Gap>> findLacks(Context& context) const {
        if (!hasCopy())
            return QList<Gap>{
                {{}, u"missed"_s, Text::tr("The copy has expired or was deleted, so no message comes back.")}};
        return deletedAfterCopy(context, restore.address.place, shortenedTopics());
    }

    /// Whether the topics have their old settings again, as after an undo that was interrupted. `first` plans `others`.
    [[nodiscard]] bool areSettingsBack(const Plan& first) const {
        const auto isOfSettings = [](const Change& part) { return part.as<topics::AlterConfig>() != nullptr; };
        return others && std::ranges::all_of(changes::partsOf(others), isOfSettings) &&
               std::ranges::all_of(first.lines, [](const auto& line) { return line.before == line.after; });
    }

    Result<Plan> plan(Context& context) const {
        if (!hasCopy() && !others)
            return fail(ErrorCode::NotFound, {}, Text::tr("the copy of the messages has expired, or was deleted"));
        const Plan first = others ? TRY(others->plan(context)) : Plan();
        RestoreBackup afterOthers = restore;
        afterOthers.shortened = shortenedTopics();
        const auto messages = hasCopy() ? afterOthers.plan(context) : fail(ErrorCode::NothingToDo, {}, {});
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
            plan.harms = first.harms + plan.harms;
            plan.warnings = first.warnings + plan.warnings;
            plan.servers += first.servers;
            plan.safety = std::max(plan.safety, first.safety);
        } else if (gaps.isEmpty()) {
            plan.consequences.append(Text::tr("No message has been deleted yet."));
        }
        plan.warnings = sentencesOf(gaps) + plan.warnings;
        if (messages)
            plan.assumptions += first.assumptions;
        plan.expectation = areSettingsBack(first) ? changes::kOverwritesNothing
                                                  : undoExpectation(restore.address.place, first.expectation);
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
        for (const auto& sentence : sentencesOf(findLacks(context).value_or(lacks)))
            context.noteLeftOut(sentence);
        if (others && !hasCopy())
            return QString();
        auto restored = asSteps(!others, restore.apply(approved, context));
        if (!restored && others)
            restored.error().why =
                Text::tr("%1; continue with: samsa %2")
                    .arg(restored.error().why,
                         operations::shellLine(restore.commands().first() + context.cluster().commandOptions));
        return restored;
    }
    Result<operations::Verified> verify(const Plan& plan, Context& context) const {
        return restore.verify(plan, context);
    }
};

/// What KeepCopy and NoCopy pass on to the change that they wrap.
struct CopyChoice {
    Change change;

    static operations::ChangeType type() { return {{{u"KeepCopy"_s, Text::tr("Keep a copy")}}, {.kafka = true}}; }
    [[nodiscard]] operations::ChangeType combinedType() const {
        auto all = change->type();
        all.kinds = type().kinds + all.kinds;
        return all;
    }
    [[nodiscard]] QString auditKind() const { return change->auditKind(); }
    Result<Plan> planAlone(Context& context) const {
        Plan plan = TRY(change->plan(context));
        if (!plan.change)
            plan.change = change;
        return plan;
    }
    Result<operations::Verified> verify(const Plan& plan, Context& context) const {
        return change->verify(plan, context);
    }
};

/// A change whose user has declined the copy.
struct NoCopy : CopyChoice {
    [[nodiscard]] QJsonObject toJson() const {
        return {{u"kind"_s, u"KeepCopy"_s}, {u"declined"_s, true}, {u"change"_s, change->toJson()}};
    }
    [[nodiscard]] QList<QStringList> commands() const { return commandsWith(change, kNoCopyOption); }
    Result<Plan> plan(Context& context) const { return planAlone(context); }
    Result<QString> apply(const client::ApprovedPlan& approved, Context& context) const {
        return change->apply(approved, context);
    }
};

struct KeepCopy : CopyChoice {
    QString place = {}; ///< The plan chooses it.
    /// It is set if the user has not asked for the copy. Such a copy may lack what its plan has said.
    std::optional<CopyProspect> unasked = {};
    std::shared_ptr<Stopper> stopper = std::make_shared<Stopper>();

    void stop() const { stopper->stop(); }
    [[nodiscard]] QJsonObject toJson() const {
        return {{u"kind"_s, u"KeepCopy"_s}, {u"place"_s, place}, {u"change"_s, change->toJson()}};
    }
    [[nodiscard]] QList<QStringList> commands() const {
        return unasked ? change->commands() : commandsWith(change, kKeepCopyOption);
    }
    Result<Plan> plan(Context& context) const;
    /// Turns the plan of the wrapped change into one that keeps this copy first.
    Result<void> addTo(Plan& plan, Context& context) const;
    Result<QString> apply(const client::ApprovedPlan& approved, Context& context) const;
};

/// What a part of a change does besides deleting topics or purging them. It is empty if there is nothing.
Change besidesDeleting(const Change& part) {
    if (const auto* reset = part.as<applications::ResetApplication>())
        return reset->rewind ? Change(*reset->rewind) : Change();
    return part.as<topics::DeleteTopic>() != nullptr || part.as<topics::DeleteRecords>() != nullptr ? Change() : part;
}

/// Gives the plan the undo of its messages, after that of its other parts.
Result<void> addUndo(Context& context, const Doomed& doomed, const QString& place, Plan& plan) {
    QList<Change> others;
    QStringList permanent;
    for (const auto& part : changes::partsOf(plan.change))
        if (const Change other = besidesDeleting(part)) {
            const Plan own = TRY(other->plan(context));
            own.undo ? others.prepend(own.undo) : permanent.append(own.target);
        }
    RestoreBackup restore{{place}};
    restore.skipped = {u"acls"_s, u"schemas"_s}; // Both outlive their topic.
    restore.appends = restore.isUndo = true;
    restore.survivors = doomed.survivors;
    plan.undo = BringBack{restore, others.isEmpty() ? Change() : changes::makeBatch(others)};
    plan.settledUndo = {};
    // Planning the undo right after the change would fail if a producer has created the topic again in another shape.
    if (others.isEmpty()) {
        Plan settled;
        settled.expectation = undoExpectation(place, {});
        plan.settledUndo = std::make_shared<const Plan>(std::move(settled));
    }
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

/// Sentences about what the undo will not do, although the copy is complete.
QStringList undoLimits(Context& context, const Doomed& doomed, const Plan& plan, bool isUnasked) {
    QStringList limits;
    for (const auto& topic : doomed.survivors)
        if (topics::topicSetting(context, topic, u"cleanup.policy"_s).value_or(QString()).contains(u"compact"))
            limits.append(Text::tr("%1 is compacted, so an undo may overwrite newer values, which you have to allow.")
                              .arg(topic));
    QStringList shortened = doomed.survivors;
    shortened.removeIf([&doomed](const QString& each) { return doomed.limits.contains(each); });
    if (!shortened.isEmpty())
        limits.append(Text::tr("The copy holds the messages that are in %1 now. If the new retention deletes later "
                               "ones, undo cannot bring those back.")
                          .arg(changes::someOf(shortened)));
    const auto mayBeWriting = [](const operations::Affected& each) {
        return each.kind == operations::Affected::Kind::Producers && each.isHarmed;
    };
    if (isUnasked && doomed.topics.size() > doomed.survivors.size() && std::ranges::any_of(plan.affected, mayBeWriting))
        limits.append(Text::tr("The copy lacks messages that arrive in the last moment before the deletion."));
    return limits;
}

/// Words the plan so that it calls nothing permanent that the copy brings back.
void describeLosses(const Doomed& doomed, Plan& plan) {
    if (!plan.lossesWithCopy.isEmpty())
        plan.losses = plan.lossesWithCopy;
    if (plan.change.as<applications::ResetApplication>() != nullptr) {
        // A topic that was wrongly taken for the application's is no longer lost.
        if (!plan.undoIsPartial)
            plan.harms.removeIf(
                [](const operations::Harm& each) { return each.kind == operations::HarmKind::DataLoss; });
    } else if (!plan.losses.isEmpty()) {
        // The topics are not counted, because some may be empty or have nothing beyond their new retention.
        plan.headline = plan.lossesWithCopy.size() == 1 && doomed.topics.size() == 1
                            ? plan.losses.first()
                            : Text::tr("Messages will be deleted.");
    }
    if (!plan.undoIsPartial)
        plan.headline += u' ' + Text::tr("You can undo this for %n day(s).", nullptr, kCopyDays);
}

Result<void> KeepCopy::addTo(Plan& plan, Context& context) const {
    const Doomed doomed = doomedBy(plan.change);
    KeepCopy decided = *this;
    decided.change = plan.change;
    if (decided.place.isEmpty())
        decided.place = u"%1/%2-%3"_s.arg(copiesFolder(), pointIdAt(QDateTime::currentMSecsSinceEpoch()),
                                          QLatin1String(secrets::randomBytes(2).toHex()));
    TRY(addUndo(context, doomed, decided.place, plan));
    const QStringList lacks = unasked ? sentencesOf(unasked->lacks) : QStringList();
    plan.undoIsPartial = plan.undoIsPartial || !lacks.isEmpty();
    plan.undoText =
        (QStringList{plan.undoText} + lacks + undoLimits(context, doomed, plan, unasked.has_value())).join(u' ');
    describeLosses(doomed, plan);
    if (unasked)
        plan.harms += unasked->harms;

    const qint64 bytes = unasked ? unasked->bytes : TRY(findDoomedMessages(context, doomed)).bytes();
    const qint64 free = openPlace(copiesFolder())->freeBytes();
    plan.keepsCopy = true;
    plan.copyNote = copyNote(bytes, free);
    plan.consequences.append(unasked ? Text::tr("A copy of the messages is kept on this computer first, unless you "
                                                "decline it (--no-copy).")
                                     : Text::tr("A copy of the messages is kept on this computer first."));
    (free >= 0 && bytes > free ? plan.warnings : plan.details).append(plan.copyNote);
    if (!unasked && doomed.topics.size() > doomed.survivors.size())
        plan.details.append(Text::tr("A topic is deleted only if the copy is complete, and no message has arrived for "
                                     "a second."));
    plan.change = decided;
    return {};
}

/// Refuses a copy that the user has asked for if it would not do its job.
Result<void> checkAskedCopy(Context& context, Plan& plan) {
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
    return {};
}

Result<Plan> KeepCopy::plan(Context& context) const {
    Plan plan = TRY(planAlone(context));
    if (!unasked) {
        TRY(checkCopyHelps(context, plan.change));
        if (!canKeepCopy(plan)) {
            plan.consequences.append(Text::tr("No copy is kept, because no message is deleted."));
            return plan;
        }
        TRY(checkAskedCopy(context, plan));
        if (const auto operators = context.backend<changes::OperatorCheck>()) // The pipeline cannot see into this one.
            addAdvice(plan, TRY((*operators)->check(plan.change, context)));
    }
    TRY(addTo(plan, context));
    return plan;
}

Result<QString> KeepCopy::apply(const client::ApprovedPlan& approved, Context& context) const {
    const Doomed doomed = doomedBy(change);
    auto saved = unasked ? markAsUnasked(place, context.cluster().key) : saveCopy(context, doomed, place, *stopper);
    if (saved && unasked)
        saved = saveUnaskedCopy(context, doomed, unasked->lacks, place, *stopper);
    if (saved)
        saved = approved.checkUnlocked();
    if (!saved) {
        platform::removeTree(place.toStdString());
        const QString why = unasked ? Text::tr("no copy could be kept: %1. Try again, or decline the copy (--no-copy)")
                                    : Text::tr("no copy could be kept: %1");
        return std::unexpected(Error{ErrorCode::Refused, {}, why.arg(saved.error().toString()), 0, true});
    }
    auto applied = change->apply(approved, context);
    if (!applied && (applied.error().changedNothing ||
                     (change.as<topics::DeleteTopic>() != nullptr && wasTurnedDown(applied.error()))))
        platform::removeTree(place.toStdString());
    return applied;
}

/// The one rule for a change whose user has not asked for a copy. See changes::CopyOffer.
Result<void> decideOnCopy(const Change& asked, Plan& plan, Context& context) {
    if (!canKeepCopy(plan))
        return {};
    const Doomed doomed = doomedBy(plan.change);
    const DoomedMessages messages = TRY(findDoomedMessages(context, doomed));
    if (messages.isEmpty() || !checkCopyHelps(context, plan.change))
        return {};
    const qint64 free = openPlace(copiesFolder())->freeBytes();
    plan.copyNote = copyNote(messages.bytes(), free);
    if (asked.as<NoCopy>() != nullptr) {
        plan.change = NoCopy{{plan.change}};
        return {};
    }
    const auto offer = [&](const QString& reason) -> Result<void> {
        plan.consequences.append(
            reason + u' ' +
            Text::tr("If you keep a copy of the messages first (--keep-copy), undo can bring them back."));
        plan.details.append(plan.copyNote);
        return {};
    };
    const auto doWithout = [&plan](const QString& why) -> Result<void> {
        plan.warnings.append(Text::tr("No copy of the messages is kept, because %1.").arg(why));
        return {};
    };
    const QString tooLarge =
        Text::tr("Samsa copies no more than %1 by itself.").arg(format::bytes(kUnaskedCopyBytesMax));
    if (!masking::mayStoreContent(context))
        return offer(Text::tr("Samsa copies nothing from a production or masked cluster by itself."));
    const masking::Masks masks = TRY(context.backend<masking::MaskSource>())->load(true);
    if (std::ranges::any_of(doomed.topics, [&masks](const QString& each) { return masks.hidesConnectSecretsIn(each); }))
        return offer(Text::tr("Samsa does not copy a topic by itself that may hold Kafka Connect's passwords."));
    if (messages.bytes() > kUnaskedCopyBytesMax)
        return offer(tooLarge);
    const auto prospect = prospectOfCopy(context, doomed, messages);
    if (!prospect && prospect.error().code == ErrorCode::Cancelled)
        return std::unexpected(prospect.error());
    if (!prospect)
        return doWithout(prospect.error().why);
    if (prospect->bytes > kUnaskedCopyBytesMax)
        return offer(tooLarge);
    if (free >= 0 && free < prospect->bytes + kSpareBytes)
        return doWithout(Text::tr("this computer's disk has only %1 free").arg(format::bytes(free)));
    return KeepCopy{{plan.change}, {}, *prospect}.addTo(plan, context);
}

Result<Change> readKeepCopy(const QJsonObject& json, const operations::Registry& registry) {
    const Change change = TRY(registry.changeFromJson(json[u"change"].toObject()));
    return json[u"declined"].toBool() ? Change(NoCopy{{change}})
                                      : Change(KeepCopy{{change}, json[u"place"].toString()});
}

Result<Change> readBringBack(const QJsonObject& json, const operations::Registry& registry) {
    const QJsonObject others = json[u"others"].toObject();
    return BringBack{TRY(RestoreBackup::fromJson(json[u"restore"].toObject())),
                     others.isEmpty() ? Change() : TRY(registry.changeFromJson(others))};
}

} // namespace

Change withCopyChoice(const Change& change, bool keepsCopy) {
    const Change alone = withoutCopyChoice(change);
    return keepsCopy ? Change(KeepCopy{{alone}}) : Change(NoCopy{{alone}});
}

Result<Change> withCopyChoice(const Change& change, const operations::Arguments& arguments) {
    const bool keeps = arguments.flag(kKeepCopyOption), declines = arguments.flag(kNoCopyOption);
    if (keeps && declines)
        return fail(ErrorCode::Invalid, u"--no-copy"_s, Text::tr("it cannot be combined with --keep-copy"));
    return keeps || declines ? withCopyChoice(change, keeps) : change;
}

Change withoutCopyChoice(const Change& change) {
    if (const auto* kept = change.as<KeepCopy>())
        return kept->change;
    const auto* declined = change.as<NoCopy>();
    return declined != nullptr ? declined->change : change;
}

QList<operations::Parameter> copyParameters() {
    return {{.name = kKeepCopyOption,
             .type = operations::Parameter::Type::Flag,
             .help = Text::tr("Copy the messages that this deletes, so that undo can bring them back, even from a "
                              "production or masked cluster, or if they take more than 100 MB."),
             .label = Text::tr("Always keep a copy")},
            {.name = kNoCopyOption,
             .type = operations::Parameter::Type::Flag,
             .help = Text::tr("Keep no copy of the messages that this deletes."),
             .label = Text::tr("Keep no copy")}};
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

void provideCopyOffer(operations::Backends& backends) {
    backends.provide<changes::CopyOffer>([]() -> Result<std::shared_ptr<changes::CopyOffer>> {
        (void)keptCopies(); // Old copies go with the next change of any kind.
        return std::make_shared<changes::CopyOffer>(changes::CopyOffer{decideOnCopy});
    });
}

QList<KeptCopy> keptCopies() {
    QList<KeptCopy> copies;
    for (const auto& folder : QDir(copiesFolder()).entryInfoList(QDir::Dirs | QDir::NoDotAndDotDot, QDir::Name)) {
        const qint64 keptMs = timeOfPoint(folder.fileName().section(u'-', 0, 0));
        const qint64 expiresMs = keptMs + kCopyDays * qint64{86'400'000};
        if (keptMs >= 0 &&
            (expiresMs > QDateTime::currentMSecsSinceEpoch() || !platform::removeTree(folder.filePath().toStdString())))
            copies.append({folder.filePath(), keptMs, expiresMs, readUnaskedMark(folder.filePath())});
    }
    return copies;
}

void declareKeepCopy(operations::Registry& registry) {
    registry.addNestingKind(KeepCopy::type().kinds.first(), readKeepCopy);
    registry.addNestingKind(BringBack::type().kinds.first(), readBringBack);
}

void addKeepCopyOption(operations::Operation& operation) {
    static const QStringList kDeleting{u"topic delete"_s,      u"topic purge"_s,  u"topic set"_s,   u"topic unset"_s,
                                       u"broker set"_s,        u"broker unset"_s, u"state apply"_s, u"state undo"_s,
                                       u"application reset"_s, u"finding fix"_s};
    if (!kDeleting.contains(operation.id))
        return;
    operation.parameters += copyParameters();
    operation.change = [make = operation.change](const operations::Arguments& arguments,
                                                 Context& context) -> Result<Change> {
        return withCopyChoice(TRY(make(arguments, context)), arguments);
    };
}

} // namespace models::backup
