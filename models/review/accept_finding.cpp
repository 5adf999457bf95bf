// `finding accept` and `finding reopen`. They change only the profile, so they also work on a locked cluster.
#include "models/changes/cluster_reads.h"
#include "models/review/finding_commands.h"
#include "models/review/review_log.h"
#include "models/review/text.h"
#include "models/store/database.h"

#include <QDateTime>
#include <QJsonArray>

namespace models::review {

using namespace Qt::StringLiterals;

namespace {

constexpr operations::Needs kAcceptanceNeeds{.savedSettings = true};

struct AlterAcceptance {
    QString finding;
    std::optional<Acceptance> acceptance; ///< Without one, the finding is reopened.
    SAMSA_CHANGE(AlterAcceptance);
};

Result<std::optional<Acceptance>> storedAcceptance(const operations::Context& context, const QString& finding) {
    auto* database = TRY(context.backend<store::Database>());
    const auto all = TRY(acceptances(*database, context.cluster().key));
    return all.contains(finding) ? std::optional(all.value(finding)) : std::nullopt;
}

/// All that an acceptance says, without its time.
QStringList termsOf(const std::optional<Acceptance>& acceptance) {
    return acceptance ? QStringList{nameOf(acceptance->severity), acceptance->reason} + acceptance->subjects
                      : QStringList();
}

operations::ChangeType AlterAcceptance::type() {
    return {{{u"AlterAcceptance"_s, Text::tr("Accept or reopen a finding")}}, kAcceptanceNeeds};
}

QJsonObject AlterAcceptance::toJson() const {
    QJsonObject json{{u"kind"_s, u"AlterAcceptance"_s}, {u"finding"_s, finding}};
    if (acceptance)
        json.insert(u"acceptance", QJsonObject{{u"severity"_s, nameOf(acceptance->severity)},
                                               {u"subjects"_s, QJsonArray::fromStringList(acceptance->subjects)},
                                               {u"reason"_s, acceptance->reason},
                                               {u"timeMs"_s, acceptance->timeMs}});
    return json;
}

Result<AlterAcceptance> AlterAcceptance::fromJson(const QJsonObject& json) {
    AlterAcceptance read{json[u"finding"].toString(), std::nullopt};
    const QJsonValue stored = json[u"acceptance"];
    for (const auto severity : {Severity::Minor, Severity::Moderate, Severity::Severe})
        if (stored[u"severity"].toString() == nameOf(severity))
            read.acceptance = Acceptance{severity, stored[u"subjects"].toVariant().toStringList(),
                                         stored[u"reason"].toString(), stored[u"timeMs"].toInteger()};
    return read;
}

QList<QStringList> AlterAcceptance::commands() const {
    if (acceptance)
        return {{u"finding"_s, u"accept"_s, finding, u"--reason"_s, acceptance->reason}};
    return {{u"finding"_s, u"reopen"_s, finding}};
}

Result<operations::Plan> AlterAcceptance::plan(operations::Context& context) const {
    const auto before = TRY(storedAcceptance(context, finding));
    if (termsOf(before) == termsOf(acceptance))
        return fail(ErrorCode::NothingToDo, finding,
                    acceptance ? Text::tr("the finding is already accepted") : Text::tr("the finding is not accepted"));
    operations::Plan plan;
    if (acceptance) {
        plan.title = Text::tr("Accept the finding %1").arg(finding);
        plan.action = Text::tr("Accept");
        plan.doneText = Text::tr("Accepted the finding %1").arg(finding);
        plan.headline = Text::tr("The finding stays accepted until it becomes more severe, or spreads beyond %1.")
                            .arg(changes::someOf(acceptance->subjects));
    } else {
        plan.title = Text::tr("Reopen the finding %1").arg(finding);
        plan.action = Text::tr("Reopen");
        plan.doneText = Text::tr("Reopened the finding %1").arg(finding);
        plan.headline = Text::tr("The finding will count as open again.");
    }
    plan.target = finding;
    plan.lines = {
        {Text::tr("Reason"), before ? before->reason : QString(), acceptance ? acceptance->reason : QString()}};
    plan.expectation = operations::fingerprint(QStringList{finding} + termsOf(before));
    plan.undo = AlterAcceptance{finding, before};
    plan.undoText = before ? Text::tr("Undo restores the previous acceptance.") : Text::tr("Undo reopens the finding.");
    return plan;
}

Result<QString> AlterAcceptance::apply(const client::ApprovedPlan&, operations::Context& context) const {
    auto* database = TRY(context.backend<store::Database>());
    TRY(storeAcceptance(*database, context.cluster().key, finding, acceptance));
    return QString();
}

Result<operations::Verified> AlterAcceptance::verify(const operations::Plan&, operations::Context& context) const {
    const auto stored = TRY(storedAcceptance(context, finding));
    return operations::Verified{{}, termsOf(stored) == termsOf(acceptance)};
}

/// It accepts what the last review showed, and not what the finding may have become since.
Result<operations::Change> findingToAccept(const operations::Arguments& arguments, const operations::Context& context) {
    auto* database = TRY(context.backend<store::Database>());
    const auto last = TRY(lastReview(*database, context.cluster().key));
    const QString id = TRY(last.named(arguments.text(u"finding"_s))).id();
    const auto acceptance = TRY(acceptanceOf(last, id, arguments.text(u"reason"_s)));
    return operations::Change(AlterAcceptance{id, acceptance});
}

/// An acceptance outlasts its finding, so that a finding which comes and goes stays accepted.
Result<operations::Change> findingToReopen(const operations::Arguments& arguments, const operations::Context& context) {
    QString id = arguments.text(u"finding"_s);
    if (!TRY(storedAcceptance(context, id))) {
        auto* database = TRY(context.backend<store::Database>());
        const auto last = TRY(lastReview(*database, context.cluster().key));
        id = TRY(last.named(id)).id();
    }
    return changeToReopen(id);
}

} // namespace

operations::Change changeToAccept(const Finding& finding, const QString& reason) {
    return AlterAcceptance{finding.id(), Acceptance{finding.severity, finding.subjects, reason.trimmed(),
                                                    QDateTime::currentMSecsSinceEpoch()}};
}

operations::Change changeToReopen(const QString& id) {
    return AlterAcceptance{id, std::nullopt};
}

void declareAcceptFinding(operations::Registry& registry) {
    registry.addChange<AlterAcceptance>();
    registry.add(
        {.id = u"finding accept"_s,
         .title = Text::tr("Accept a finding of the last review"),
         .description = Text::tr("It opens again when it becomes more severe, or touches something new."),
         .parameters = {findingParameter(),
                        {.name = u"reason"_s, .help = Text::tr("Why the risk is acceptable."), .required = true}},
         .needs = kAcceptanceNeeds,
         .examples = {{u"retention-overtakes-group:billing"_s, u"--reason"_s, u"It is being retired."_s}},
         .change = findingToAccept,
         .forAssistants = false});
    registry.add({.id = u"finding reopen"_s,
                  .title = Text::tr("Take back the acceptance of a finding"),
                  .parameters = {findingParameter()},
                  .needs = kAcceptanceNeeds,
                  .examples = {{u"retention-overtakes-group:billing"_s}},
                  .change = findingToReopen,
                  .forAssistants = false});
}

} // namespace models::review
