#include "models/changes/cluster_reads.h"
#include "models/maintenance/broker_tables.h"
#include "models/maintenance/cluster_lookup.h"
#include "models/maintenance/queries.h"
#include "models/maintenance/text.h"

#include <QDeadlineTimer>

namespace models::maintenance {

using namespace Qt::StringLiterals;
using namespace operations;

BrokersDetail::BrokersDetail(BrokerReport from, ProgressMeter* meter)
    : report(std::move(from))
    , directories(directoryTable(report))
    , progress(moveProgress(report, meter, QDeadlineTimer::current().deadline())) {}

Result<BrokersDetail> inspectBrokers(Context& context, ProgressMeter* meter, bool hasQuorum) {
    auto* cluster = TRY(maintenanceOf(context));
    return BrokersDetail(reportBrokers(*cluster, TRY(changes::metadataOf(context)), hasQuorum), meter);
}

Query brokersQuery(bool hasQuorum) {
    return
        [hasQuorum, meter = std::make_shared<ProgressMeter>()](const Arguments&, Context& context) -> Result<Answer> {
            const auto detail = TRY(inspectBrokers(context, meter.get(), hasQuorum));
            const auto& report = detail.report;
            Answer answer{{{u"brokers"_s, Text::tr("Brokers"), brokerTable(report, nullptr)}}};
            // Without a quorum, a surviving broker may list nobody but itself.
            if (!report.metadataCertainty.isExact())
                answer.sections.first().certainty = Certainty::atLeast(report.metadataCertainty.reason);
            answer.detail = detail;
            return answer;
        };
}

void declareListBrokers(Registry& registry) {
    registry.add(
        {.id = u"broker list"_s,
         .title = Text::tr("List the brokers"),
         .description = Text::tr("A broker is up only if it answers."),
         .examples = {QStringList()},
         .query = [](const Arguments& arguments, Context& context) -> Result<Answer> {
             auto answer = TRY(brokersQuery()(arguments, context));
             if (const Certainty visibility = changes::topicVisibility(context); !visibility.isExact())
                 answer.notes.append(
                     Text::tr("The counts of leaders and replicas may be too low because %1.").arg(visibility.reason));
             return answer;
         }});
}

} // namespace models::maintenance
