// `team export`. It writes only what the user has changed since the last sync, so it cannot undo a colleague's work.

#include "models/masking/personal_data.h"
#include "models/masking/stricter_rules.h"
#include "models/operations/harm.h"
#include "models/store/database.h"
#include "models/team/comparison.h"
#include "models/team/folder.h"
#include "models/team/text.h"

#include <QDir>
#include <QJsonArray>

namespace models::team {
namespace {

using namespace Qt::StringLiterals;

struct ExportTeam {
    QString folder;
    QStringList only = {};
    bool replaces = false;

    // The plan fills in these.
    Entries entries = {};   ///< All that the folder will hold.
    QStringList paths = {}; ///< The files that change.
    QList<Key> added = {};
    QStringList leftOut = {};
    SAMSA_CHANGE(ExportTeam);
};

bool protectsLess(const Entry& own, const Entry& shared) {
    if (own.key.kind == Kind::Mask)
        return masking::strengthOf(own.as<masking::Rule>().method) <
               masking::strengthOf(shared.as<masking::Rule>().method);
    return own.key.kind == Kind::Cluster && own.as<SharedConnection>().access < shared.as<SharedConnection>().access;
}

bool seemsToHoldPersonalData(const saved::Item& item) {
    QStringList texts = item.settings.values();
    texts << item.name;
    for (const auto& edit : item.edits)
        texts << edit.text << edit.with;
    for (const auto& message : item.messages) {
        texts << message.draft.key.text << message.draft.value.text;
        for (const auto& header : message.draft.headers)
            texts << header.text;
    }
    return std::ranges::any_of(texts, [](const QString& text) { return !masking::personalParts(text).isEmpty(); });
}

/// Decides what becomes of each entry in the folder.
class ExportPlanner {
public:
    ExportPlanner(const ExportTeam& wanted, const Comparison& comparison)
        : decided{wanted.folder, wanted.only, wanted.replaces, comparison.shared}
        , m_comparison(comparison) {
        for (const auto& key : comparison.keys())
            decide(key);
        for (const auto& key : std::as_const(m_removedClusters))
            if (std::ranges::count(decided.entries.keys(), key.cluster, &Key::cluster) == 1)
                remove(key);
        decided.paths.removeDuplicates();
        if (!m_conflicts.isEmpty())
            decided.leftOut.append(
                Text::tr("The folder has another version of these, which stays unless you replace it (--replace): %1.")
                    .arg(someTitlesOf(m_conflicts)));
    }

    ExportTeam decided;
    QList<operations::PlanLine> lines;
    QList<Key> written, removed, overwritten, weakened, personal, notImported, notOwn;

private:
    void decide(const Key& key) {
        const Sides sides = m_comparison.sidesOf(key);
        if (sides.areEqual() || m_skippedClusters.contains(key.cluster))
            return;
        const bool isCluster = key.kind == Kind::Cluster;
        const bool isUnwanted =
            sides.shared == nullptr && !decided.only.isEmpty() && !decided.only.contains(key.cluster);
        if (isCluster && isUnwanted) {
            m_skippedClusters.append(key.cluster);
        } else if (sides.own != nullptr && !sides.own->problem.isEmpty()) {
            decided.leftOut.append(Text::tr("%1 cannot be shared: %2.").arg(titleOf(key), sides.own->problem));
            if (isCluster)
                m_skippedClusters.append(key.cluster);
        } else if (!sides.hasOwnChange) {
            if (sides.hasSharedChange && sides.shared != nullptr)
                notImported.append(key);
        } else if (sides.hasSharedChange && (!decided.replaces || sides.own == nullptr)) {
            (sides.own != nullptr ? m_conflicts : notImported).append(key);
            if (isCluster && m_comparison.areStrangers(key.cluster))
                m_skippedClusters.append(key.cluster);
        } else if (sides.own != nullptr) {
            write(sides);
        } else if (!decided.replaces && !m_comparison.last.value(key).isOwn) {
            notOwn.append(key);
        } else if (isCluster) {
            m_removedClusters.append(key); // It stays as long as the folder has anything else of it.
        } else {
            remove(key);
        }
    }

    void write(const Sides& sides) {
        Entry entry = *sides.own;
        if (entry.key.kind != Kind::Cluster && !decided.entries.contains(entry.key.ofCluster()))
            return; // The team has removed the cluster.
        entry.path = sides.shared != nullptr ? sides.shared->path : pathFor(entry.key, decided.entries);
        decided.entries.insert(entry.key, entry);
        decided.paths.append(entry.path);
        lines += linesBetween(sides.shared, sides.own);
        written.append(entry.key);
        if (sides.shared == nullptr)
            decided.added.append(entry.key);
        else if (sides.hasSharedChange)
            overwritten.append(entry.key);
        if (sides.shared != nullptr && protectsLess(entry, *sides.shared))
            weakened.append(entry.key);
        if (entry.key.kind == Kind::Saved && seemsToHoldPersonalData(entry.as<saved::Item>()))
            personal.append(entry.key);
    }

    void remove(const Key& key) {
        const Entry entry = decided.entries.take(key);
        // writeFolder() removes files in the opposite order.
        decided.paths.insert(key.kind == Kind::Cluster ? 0 : decided.paths.size(), entry.path);
        lines += linesBetween(&entry, nullptr);
        removed.append(key);
    }

    const Comparison& m_comparison;
    QStringList m_skippedClusters;
    QList<Key> m_removedClusters, m_conflicts;
};

operations::ChangeType ExportTeam::type() {
    return {.kinds = {{u"ExportTeam"_s, Text::tr("Export to a team's folder")}}, .needs = {}};
}

Result<ExportTeam> ExportTeam::fromJson(const QJsonObject& json) {
    return ExportTeam{json[u"folder"].toString(), json[u"only"].toVariant().toStringList(), json[u"replaces"].toBool()};
}

QJsonObject ExportTeam::toJson() const {
    return {{u"kind"_s, u"ExportTeam"_s},
            {u"folder"_s, folder},
            {u"only"_s, QJsonArray::fromStringList(only)},
            {u"replaces"_s, replaces}};
}

QList<QStringList> ExportTeam::commands() const {
    QStringList words{u"team"_s, u"export"_s, folder};
    for (const auto& name : only)
        words << u"--only"_s << name;
    if (replaces)
        words << u"--replace"_s;
    return {words};
}

void describeExport(const ExportPlanner& planner, operations::Plan& plan) {
    const auto isOfKind = [&planner](Kind kind) { return std::ranges::count(planner.written, kind, &Key::kind) > 0; };
    plan.headline = planner.written.isEmpty()
                        ? Text::tr("Samsa will remove %1 from the folder.").arg(countsOf(planner.removed))
                        : Text::tr("Samsa will write %1 to the folder.").arg(countsOf(planner.written));
    if (isOfKind(Kind::Cluster))
        plan.consequences.append(Text::tr("Users, passwords, keys and webhooks stay on this computer."));
    if (isOfKind(Kind::Saved))
        plan.consequences.append(
            Text::tr("Saved items are written as they are, with their search texts and messages."));
    if (!planner.notImported.isEmpty())
        plan.consequences.append(Text::tr("You have not imported %1 of the folder. Samsa leaves them as they are.")
                                     .arg(countsOf(planner.notImported)));
    if (!planner.notOwn.isEmpty())
        plan.details.append(Text::tr("These stay in the folder, because colleagues have added them; --replace removes "
                                     "them: %1.")
                                .arg(someTitlesOf(planner.notOwn)));
    plan.warnings = planner.decided.leftOut;
    if (std::ranges::count(planner.removed, Kind::Mask, &Key::kind) > 0)
        plan.warnings.append(Text::tr("New colleagues will not get the removed masks. The others keep them."));
    if (!planner.weakened.isEmpty())
        plan.harms.append(
            {operations::HarmKind::Leak,
             Text::tr("New colleagues will get a weaker lock or mask for %1.").arg(someTitlesOf(planner.weakened))});
    if (!planner.personal.isEmpty())
        plan.harms.append(
            {operations::HarmKind::Leak,
             Text::tr("Everyone who can read the folder will see what looks like personal data in %1. "
                      "To avoid that, save the item again, and choose that value under “Ask each time for”.")
                 .arg(someTitlesOf(planner.personal))});
    if (!planner.overwritten.isEmpty()) {
        plan.losses.append(
            Text::tr("The folder's version of these is lost: %1.").arg(someTitlesOf(planner.overwritten)));
        plan.safety = operations::Safety::Destructive;
    }
}

Result<operations::Plan> ExportTeam::plan(operations::Context& context) const {
    if (QFileInfo::exists(folder) && !QFileInfo(folder).isDir())
        return fail(ErrorCode::Invalid, folder, Text::tr("this is not a folder"));
    const auto comparison = TRY(Comparison::of(*TRY(context.backend<store::Database>()), folder));
    for (const auto& name : only)
        if (!comparison.own.entries.contains(Key{name}))
            return fail(ErrorCode::NotFound, name,
                        Text::tr("there is no such connection, and no such local:NAME with anything to share"));
    const ExportPlanner planner(*this, comparison);
    if (planner.lines.isEmpty())
        return nothingToApply(folder,
                              comparison.own.entries.isEmpty() ? Text::tr("you have nothing to share yet")
                                                               : Text::tr("the folder already has all of your changes"),
                              planner.decided.leftOut);
    operations::Plan plan;
    plan.change = planner.decided;
    plan.target = QDir::toNativeSeparators(folder);
    plan.subject = QDir(folder).dirName();
    plan.title = Text::tr("Export your set-up to %1").arg(plan.target);
    plan.action = Text::tr("Export");
    plan.doneText = Text::tr("Exported your set-up to %1").arg(plan.target);
    plan.lines = planner.lines;
    plan.expectation = comparison.fingerprint();
    plan.hasSteps = true;
    plan.undoText = Text::tr("Samsa cannot undo this. Git can, if the folder is in a repository.");
    describeExport(planner, plan);
    return plan;
}

Result<QString> ExportTeam::apply(const client::ApprovedPlan&, operations::Context& context) const {
    auto* database = TRY(context.backend<store::Database>());
    const LastSync last = TRY(Comparison::of(*database, folder)).last;
    TRY(writeFolder(folder, entries, paths));
    auto after = TRY(Comparison::of(*database, folder));
    after.last = last;
    TRY(after.recordSync(*database, {}, added));
    for (const auto& sentence : leftOut)
        context.noteLeftOut(sentence);
    return QString();
}

Result<operations::Verified> ExportTeam::verify(const operations::Plan&, operations::Context&) const {
    const Entries found = TRY(readFolder(folder));
    return operations::Verified{Text::tr("%n file(s) changed", nullptr, static_cast<int>(paths.size())),
                                std::ranges::equal(found, entries, {}, &Entry::digest, &Entry::digest)};
}

Result<operations::Change> exportOfArguments(const operations::Arguments& arguments, const operations::Context&) {
    return operations::Change(ExportTeam{QDir(arguments.text(u"folder"_s)).absolutePath(), arguments.texts(u"only"_s),
                                         arguments.flag(u"replace"_s)});
}

} // namespace

void declareExportTeam(operations::Registry& registry) {
    registry.addChange<ExportTeam>();
    registry.add(
        {.id = u"team export"_s,
         .title = Text::tr("Share your set-up as a team's folder"),
         .description = Text::tr("The folder gets your connections without their logins, and their saved items, masks, "
                                 "alert rules and accepted findings."),
         .parameters = {folderParameter(),
                        {.name = u"only"_s,
                         .help = Text::tr("Add only the connections that you name, or local:NAME, instead of all. "
                                          "Those that the folder already has are updated in any case."),
                         .repeated = true,
                         .completion = operations::Parameter::Names::Connections,
                         .label = Text::tr("Connections")},
                        {.name = u"replace"_s,
                         .type = operations::Parameter::Type::Flag,
                         .help = Text::tr("Write your version where a colleague has changed the same thing, and remove "
                                          "what you have imported and then deleted."),
                         .label = Text::tr("Replace the team's versions")}},
         .needs = {},
         .examples = {{u"kafka-setup"_s}, {u"kafka-setup"_s, u"--only"_s, u"prod"_s}},
         .change = exportOfArguments,
         .forAssistants = false});
}

} // namespace models::team
