// The change `backup create`.
#include "models/backup/save.h"
#include "models/backup/text.h"
#include "models/base/format.h"
#include "models/changes/cluster_reads.h"
#include "models/masking/saved_masks.h"
#include "models/store/stuck_backups.h"

#include <QJsonArray>

namespace models::backup {

using namespace Qt::StringLiterals;
using operations::Parameter;

namespace {

struct CreateBackup {
    Address address;
    SaveRequest request; ///< The first plan gives it its slice.
    SliceChoice choice = {};
    std::shared_ptr<Stopper> stopper = std::make_shared<Stopper>();
    void stop() const { stopper->stop(); }
    SAMSA_CHANGE(CreateBackup);
};

// It only reads the cluster, so it also works while that is locked.
operations::ChangeType CreateBackup::type() {
    return {{{u"CreateBackup"_s, Text::tr("Back up")}}, {.savedSettings = true}};
}

QJsonObject CreateBackup::toJson() const {
    return {{u"kind"_s, u"CreateBackup"_s},
            {u"place"_s, address.place},
            {u"topics"_s, QJsonArray::fromStringList(request.topics)},
            {u"masked"_s, request.isMasked},
            {u"originals"_s, request.mayReveal},
            {u"full"_s, request.isFull},
            {u"skipped"_s, QJsonArray::fromStringList(request.skipped)},
            {u"slice"_s, choice.toJson()}};
}

Result<CreateBackup> CreateBackup::fromJson(const QJsonObject& json) {
    return CreateBackup{{json[u"place"].toString()},
                        {json[u"topics"].toVariant().toStringList(),
                         json[u"masked"].toBool(),
                         json[u"originals"].toBool(),
                         json[u"full"].toBool(),
                         {},
                         json[u"skipped"].toVariant().toStringList()},
                        SliceChoice::fromJson(json[u"slice"].toObject())};
}

QList<QStringList> CreateBackup::commands() const {
    QStringList words = QStringList{u"backup"_s, u"create"_s} + address.words();
    for (const auto& topic : request.topics)
        words << u"--topic"_s << topic;
    if (request.isMasked || request.mayReveal)
        words << (request.isMasked ? u"--masked"_s : QString(u"--"_s + masking::kShowOriginals));
    if (request.isFull)
        words << u"--full"_s;
    for (const auto& skipped : request.skipped)
        words << u"--skip"_s << skipped;
    if (!choice.group.isEmpty())
        words << u"--group"_s << choice.group;
    return {words + choice.words()};
}

QString sliceHeadline(const SliceChoice& choice, const QString& place) {
    const QString time = format::dateTime(choice.groupsAtMs().value_or(0));
    if (!choice.group.isEmpty())
        return choice.atMs
                   ? Text::tr("The messages around the position of %1 at %2 will be saved to %3.")
                         .arg(choice.group, time, place)
                   : Text::tr("The messages around the position of %1 will be saved to %2.").arg(choice.group, place);
    if (choice.fromMs && choice.untilMs)
        return Text::tr("The messages from %1 to %2 will be saved to %3, with the groups as they were at the start.")
            .arg(time, format::dateTime(*choice.untilMs), place);
    return (choice.fromMs ? Text::tr("The messages since %1 will be saved to %2, with the groups as they were then.")
                          : Text::tr("The messages up to %1 will be saved to %2, with the groups as they were then."))
        .arg(time, place);
}

Result<operations::Plan> planBackup(CreateBackup change, operations::Context& context) {
    const Archive archive = TRY(Archive::open(change.address, true));
    if (!change.choice.isEmpty() && !change.request.slice)
        change.request.slice = TRY(chooseSlice(context, change.request, change.choice, *change.stopper));
    change.request.keepsCommits = change.choice.group.isEmpty();
    const Survey survey = TRY(surveyCluster(context, &archive, change.request, nullptr));
    operations::Plan plan;
    plan.change = change;
    if (const QStringList revealed = revealedTopics(survey); !revealed.isEmpty()) {
        if (!change.request.mayReveal)
            return fail(ErrorCode::Refused, {},
                        Text::tr("masking rules apply to %1; choose a masked backup (--masked), or one with the "
                                 "original data (--show-originals)")
                            .arg(changes::someOf(revealed)));
        plan.warnings.append(Text::tr("The backup holds the originals of %1, which the history records.")
                                 .arg(changes::someOf(revealed)));
    }
    plan.title = Text::tr("Back up %n topic(s)", nullptr, static_cast<int>(survey.topics.size()));
    plan.action = Text::tr("Back up");
    plan.doneText = Text::tr("Backed up to %1").arg(archive.name());
    plan.headline = Text::tr("%n topic(s) will be saved to %1.", nullptr, static_cast<int>(survey.topics.size()))
                        .arg(archive.name());
    plan.result = {.page = u"backups"_s, .text = Text::tr("Open backups")};
    plan.target = archive.name();
    plan.warnings += survey.warnings + sentencesOf(survey.point.gaps());
    plan.details = survey.notes;
    if (change.request.slice) {
        change.request.slice->addTo(plan);
        plan.headline = sliceHeadline(change.choice, archive.name());
    }
    for (const auto& each : survey.topics) {
        const qint64 held = each.topic.sum(&Chunk::messages);
        plan.lines.append(
            {each.topic.name, held > 0 ? messageCount(held) : QString(),
             each.error ? Text::tr("cannot be read")
             : each.newOffsets() > 0
                 ? (held > 0 ? Text::tr("up to %1 more") : Text::tr("up to %1")).arg(messageCount(each.newOffsets()))
                 : Text::tr("no new messages")});
        plan.warnings += sentencesOf(each.topic.gaps());
        plan.details += each.notes;
        if (each.error)
            plan.warnings.append(Text::tr("The backup will stay unfinished: %1").arg(each.error->toString()));
    }
    if (change.request.skipped.isEmpty())
        plan.consequences.append(Text::tr("Saves their settings, schemas, groups and ACLs too."));
    if (std::ranges::any_of(survey.topics, [](const auto& each) { return each.topic.sum(&Chunk::messages) > 0; }))
        plan.details.append(Text::tr("A partition that turns out to be compacted or rewound is saved again."));
    if (const qint64 free = archive.place().freeBytes(), bytes = survey.newBytes(); bytes > 0)
        (free >= 0 && bytes > free ? plan.warnings : plan.consequences).append(spaceSentence(bytes, free));
    if (change.request.isMasked)
        plan.consequences.append(Text::tr("The backup is masked, so it cannot bring back the original values."));
    if (archive.isEncrypted())
        plan.consequences.append(Text::tr("It is encrypted. Nobody can read it if the passphrase is lost."));
    plan.undoText = Text::tr("Nothing on the cluster changes.");
    plan.expectation = operations::fingerprint({u"backup"_s, archive.name(), survey.point.clusterId});
    return plan;
}

Result<operations::Plan> CreateBackup::plan(operations::Context& context) const {
    auto plan = planBackup(*this, context);
    // A timer's backup that cannot even be planned has failed, too.
    if (auto note = store::readBackupNote(context.cluster().key, address.place);
        !plan && plan.error().code != ErrorCode::Cancelled && note.savedMs > 0 && note.topics == request.topics &&
        choice.isEmpty()) {
        note.hasFailed = true;
        note.problem = plan.error().why;
        store::writeBackupNote(note);
    }
    return plan;
}

/// Says how a later run can do without these gaps. It is empty if none can.
QString adviceOnGaps(const QList<Gap>& gaps) {
    const auto has = [&gaps](const QStringList& kinds) {
        return std::ranges::any_of(gaps, [&kinds](const Gap& gap) { return kinds.contains(gap.kind); });
    };
    QStringList advice;
    if (has({u"open-transaction"_s, u"split-transaction"_s, u"compacted"_s}))
        advice.append(Text::tr("Run the backup again later to complete it."));
    if (has({u"groups"_s, u"acls"_s, u"schemas"_s}))
        advice.append(Text::tr("If you do not need the groups, ACLs or schemas, leave them out (--skip)."));
    if (has({u"topics"_s}))
        advice.append(Text::tr("Name the topics instead of a pattern."));
    return advice.join(u' ');
}

Result<QString> CreateBackup::apply(const client::ApprovedPlan&, operations::Context& context) const {
    const auto lock = TRY(lockFor(address.place, address.place));
    Archive archive = TRY(Archive::open(address, true, stopper.get()));
    Activity activity(context.cluster().key, address.place, store::BackupNote::Activity::Saving);
    const auto saved = save(context, archive, request, *stopper, activity);
    activity.finish([&](store::BackupNote& note) {
        if (request.slice) // It is saved once, so it can never be overdue.
            return;
        note.topics = request.topics;
        note.isMasked = request.isMasked;
        note.isEncrypted = archive.isEncrypted();
        const auto failure = saved ? saved->unreadable : saved.error();
        note.hasFailed = failure.has_value();
        note.problem = failure ? failure->toString() : saved->leftOut.join(u' ');
        note.savedMs = failure ? note.savedMs : timeOfPoint(saved->id);
    });
    if (!saved)
        return std::unexpected(Error{saved.error().code, {}, saved.error().toString(), saved.error().kafkaCode, true});
    for (const auto& sentence : saved->leftOut)
        context.noteLeftOut(sentence);
    if (saved->unreadable) {
        context.noteLeftOut(Text::tr("A topic could not be read (%1), so the point is unfinished. Run the backup again "
                                     "to finish it.")
                                .arg(saved->unreadable->toString()));
        return messageCount(saved->newMessages);
    }
    if (const QString advice = adviceOnGaps(saved->point.gaps()); !advice.isEmpty())
        context.noteLeftOut(advice);
    store::noteBackupStuck(address.place, saved->stuckSinceMs);
    QString text = Text::tr("point %1, with %2 (%3) more")
                       .arg(saved->id, messageCount(saved->newMessages), format::bytes(saved->newBytes));
    return saved->notes.isEmpty() ? text : QString(text + u". "_s + saved->notes.join(u' '));
}

Result<operations::Verified> CreateBackup::verify(const operations::Plan&, operations::Context&) const {
    const auto points = TRY(TRY(Archive::open(address)).manifests());
    return operations::Verified{{}, !points.isEmpty()};
}

Result<operations::Change> makeCreateBackup(const operations::Arguments& arguments, operations::Context&) {
    if (arguments.flag(u"masked"_s) && arguments.flag(masking::kShowOriginals))
        return fail(ErrorCode::Invalid, u"--masked"_s, Text::tr("a backup is either masked or has the originals"));
    if (!arguments.has(u"topic"_s) && !arguments.has(u"group"_s))
        return fail(ErrorCode::Invalid, u"--topic"_s, Text::tr("name the topics to save"));
    const Address address = TRY(addressIn(arguments));
    const SliceChoice choice = TRY(sliceChoiceIn(arguments));
    const SaveRequest request{.topics = patternsIn(arguments),
                              .isMasked = arguments.flag(u"masked"_s),
                              .mayReveal = arguments.flag(masking::kShowOriginals),
                              .isFull = arguments.flag(u"full"_s),
                              .skipped = arguments.texts(u"skip"_s)};
    return CreateBackup{address, request, choice};
}

} // namespace

void declareCreateBackup(operations::Registry& registry) {
    registry.addChange<CreateBackup>();
    registry.add(
        {.id = u"backup create"_s,
         .title = Text::tr("Back up topics"),
         .description = Text::tr("Saves committed messages with their settings, schemas, groups and ACLs. Running it "
                                 "again adds only what is new. It also works on a locked cluster."),
         .parameters = addressParameters(
             QList<Parameter>{
                 {.name = u"topic"_s,
                  .help = Text::tr("The topics to save, such as orders, pay*."),
                  .repeated = true,
                  .completion = Parameter::Names::Topics,
                  .label = Text::tr("Topics")},
                 {.name = u"masked"_s,
                  .type = Parameter::Type::Flag,
                  .help = Text::tr("Apply the connection's masking rules to the saved messages."),
                  .label = Text::tr("Mask the saved messages")},
                 {.name = masking::kShowOriginals,
                  .type = Parameter::Type::Flag,
                  .help = Text::tr("Save the originals of masked topics. The audit log records that."),
                  .label = Text::tr("Save the originals")},
                 {.name = u"full"_s,
                  .type = Parameter::Type::Flag,
                  .help = Text::tr("Save everything again, and not only what is new."),
                  .label = Text::tr("Make a full backup")},
                 {.name = u"skip"_s,
                  .help =
                      Text::tr("Leave out groups, ACLs or schemas, for example because the login may not read them."),
                  .repeated = true,
                  .choices = {u"groups"_s, u"acls"_s, u"schemas"_s},
                  .label = Text::tr("Leave out"),
                  .choiceLabels = {Text::tr("Groups"), Text::tr("ACLs"), Text::tr("Schemas")}}} +
             periodParameters() +
             QList<Parameter>{{.name = u"group"_s,
                               .help = Text::tr("Save only this group, with the messages around its position."),
                               .completion = Parameter::Names::Groups,
                               .label = Text::tr("Group")}} +
             positionParameters()),
         .examples = {{u"nightly"_s, u"-t"_s, u"orders"_s},
                      {u"s3://backups/shop"_s, u"-t"_s, u"*"_s},
                      {u"incident"_s, u"--group"_s, u"billing"_s, u"--at"_s, u"14:05"_s}},
         .change = makeCreateBackup,
         .forAssistants = false});
}

} // namespace models::backup
