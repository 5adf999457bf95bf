#include "models/operations/shell_text.h"
#include "models/review/finding_commands.h"
#include "models/review/review_cluster.h"
#include "models/review/text.h"

namespace models::review {

using namespace Qt::StringLiterals;

operations::Parameter findingParameter() {
    return {.name = u"finding"_s,
            .help = Text::tr("The finding's ID, as samsa review shows it."),
            .positional = true,
            .required = true};
}

QString fixCommand(const Finding& finding, const operations::ClusterInfo& cluster) {
    if (!finding.fix.change)
        return {};
    return operations::shellLine(QStringList{u"samsa"_s, u"finding"_s, u"fix"_s, finding.id()} +
                                 cluster.commandOptions);
}

namespace {

Result<operations::Change> changeThatFixes(const operations::Arguments& arguments, operations::Context& context) {
    const auto result = TRY(reviewCluster(context));
    const auto finding = TRY(result.named(arguments.text(u"finding"_s)));
    if (!finding.fix.change)
        return fail(ErrorCode::Refused, finding.id(),
                    Text::tr("Samsa cannot fix this itself. %1").arg(finding.fix.sentence).trimmed());
    return finding.fix.change;
}

} // namespace

void declareFixFinding(operations::Registry& registry) {
    registry.add(
        {.id = u"finding fix"_s,
         .title = Text::tr("Fix a finding"),
         .description = Text::tr("Reviews the cluster again, and makes one plan for all that the finding touches."),
         .parameters = {findingParameter()},
         .needs = kReviewNeeds,
         .examples = {{u"retention-overtakes-group:billing"_s}},
         .change = changeThatFixes});
}

} // namespace models::review
