// `finding list`, whose short name is `samsa review`, and `finding describe`. The detail of the list is the Review.
#include "models/review/finding_commands.h"
#include "models/review/review_cluster.h"
#include "models/review/review_report.h"
#include "models/review/text.h"

#include <QJsonArray>

namespace models::review {

using namespace Qt::StringLiterals;

namespace {

PlainCell optionalCell(const QString& text) {
    return text.isEmpty() ? operations::nullCell() : PlainCell{text};
}

PlainCell evidenceCell(const Evidence& evidence) {
    const operations::Answer rows{{{.id = u"rows"_s, .title = {}, .table = evidence.table}}};
    const QJsonObject json{{u"headline"_s, evidence.headline}, {u"rows"_s, toJson(rows).value(u"rows")}};
    return {.text = evidence.headline, .json = json};
}

/// The columns without a title are for programs.
PlainTable findingTable(const QList<Finding>& findings, const operations::ClusterInfo& cluster) {
    PlainTable table{{{u"id"_s, Text::tr("ID")},
                      {u"kind"_s, {}},
                      {u"area"_s, {}},
                      {u"severity"_s, Text::tr("Severity")},
                      {u"subjects"_s, {}},
                      {u"sentence"_s, Text::tr("Finding")},
                      {u"certainty"_s, {}},
                      {u"evidence"_s, Text::tr("Evidence")},
                      {u"found"_s, Text::tr("Found")},
                      {u"accepted"_s, {}},
                      {u"reason"_s, Text::tr("Reason")},
                      {u"fix"_s, Text::tr("Fix")},
                      {u"command"_s, Text::tr("Command")}}};
    for (const auto& finding : findings)
        table.rows.append({finding.id(),
                           {{finding.id()},
                            {finding.kind},
                            {nameOf(finding.area)},
                            {nameOf(finding.severity)},
                            operations::listCell(finding.subjects),
                            {finding.sentence},
                            {.text = doubtOf(finding), .json = toJson(finding.certainty)},
                            evidenceCell(finding.evidence),
                            operations::timeCell(finding.foundMs),
                            operations::flagCell(finding.isAccepted()),
                            optionalCell(finding.acceptedFor),
                            optionalCell(finding.fix.sentence),
                            optionalCell(fixCommand(finding, cluster))}});
    return table;
}

PlainTable gapTable(const QList<Gap>& gaps) {
    PlainTable table{{{u"kind"_s, Text::tr("Kind")}, {u"what"_s, Text::tr("What")}, {u"reason"_s, Text::tr("Reason")}}};
    for (const auto& gap : gaps)
        table.rows.append({gap.title, {optionalCell(gap.kind), {gap.title}, {gap.reason}}});
    return table;
}

Result<operations::Answer> listFindings(const operations::Arguments&, operations::Context& context) {
    const auto result = TRY(reviewCluster(context));
    return operations::Answer{
        .sections = {{.id = u"findings"_s,
                      .title = Text::tr("Findings"),
                      .table = findingTable(result.findings, context.cluster()),
                      .certainty =
                          result.gaps.isEmpty() ? Certainty() : Certainty::atLeast(result.gaps.first().reason)},
                     {.id = u"notChecked"_s, .title = Text::tr("Not checked"), .table = gapTable(result.gaps)}},
        .ok = result.openCount(Severity::Severe) == 0 && !result.wasHindered,
        .detail = result,
        .saved = [result](const operations::Context& used) -> Result<QString> {
            return reportOf(result, used.cluster());
        }};
}

Result<operations::Answer> describeFinding(const operations::Arguments& arguments, operations::Context& context) {
    const auto result = TRY(reviewCluster(context));
    const auto finding = TRY(result.named(arguments.text(u"finding"_s)));
    operations::Answer answer{
        {{.id = u"finding"_s, .title = {}, .table = findingTable({finding}, context.cluster()), .isRecord = true}}};
    if (!finding.evidence.table.rows.isEmpty())
        answer.sections.append({.id = u"evidence"_s, .title = Text::tr("Evidence"), .table = finding.evidence.table});
    if (!finding.fix.table.rows.isEmpty())
        answer.sections.append({.id = u"afterFix"_s, .title = Text::tr("After the fix"), .table = finding.fix.table});
    if (!finding.certainty.isExact())
        answer.notes.append(doubtOf(finding));
    return answer;
}

} // namespace

void declareListFindings(operations::Registry& registry) {
    registry.add({.id = u"finding list"_s,
                  .title = Text::tr("Review a cluster"),
                  .description = Text::tr("Lists the trouble that has not happened yet, worst first, and changes "
                                          "nothing. It exits with 3 if a severe finding is not accepted, or if the "
                                          "login's rights or an outage hid something."),
                  .needs = kReviewNeeds,
                  .examples = {{}},
                  .query = listFindings});
    registry.add({.id = u"finding describe"_s,
                  .title = Text::tr("Show the evidence of a finding"),
                  .parameters = {findingParameter()},
                  .needs = kReviewNeeds,
                  .examples = {{u"retention-overtakes-group:billing"_s}},
                  .query = describeFinding});
}

} // namespace models::review
