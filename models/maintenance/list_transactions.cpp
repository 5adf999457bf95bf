#include "models/changes/cluster_reads.h"
#include "models/maintenance/cluster_lookup.h"
#include "models/maintenance/queries.h"
#include "models/maintenance/text.h"

#include <QDateTime>

namespace models::maintenance {

using namespace Qt::StringLiterals;
using namespace operations;

TransactionsDetail::TransactionsDetail(TransactionReport from, qint64 nowMs)
    : report(std::move(from))
    , transactions(transactionTable(report, nowMs))
    , producers(producerTable(report, nowMs)) {}

Result<Answer> listTransactions(const Arguments& arguments, Context& context) {
    auto* cluster = TRY(maintenanceOf(context));
    const auto report = reportTransactions(*cluster, TRY(changes::metadataOf(context)));
    if (report.missing && report.missing->code == ErrorCode::Unsupported && report.producers.isEmpty())
        return std::unexpected(*report.missing);
    const TransactionsDetail detail(report, QDateTime::currentMSecsSinceEpoch());
    const Certainty certainty = report.missing ? Certainty::atLeast(report.missing->why) : Certainty();
    Answer answer{{{u"transactions"_s, Text::tr("Open transactions"), detail.transactions, certainty, false,
                    Text::tr("No open transaction was found.")}}};
    if (arguments.flag(u"producers"_s))
        answer.sections.append({u"producers"_s, Text::tr("Producers"), detail.producers, certainty, false,
                                Text::tr("No idempotent or transactional producer was found.")});
    answer.detail = detail;
    return answer;
}

void declareListTransactions(Registry& registry) {
    registry.add(
        {.id = u"transaction list"_s,
         .title = Text::tr("List open and hanging transactions"),
         .description = Text::tr("Kafka leaves out the transactional IDs that the login is not allowed to describe."),
         .parameters = {{.name = u"producers"_s,
                         .type = Parameter::Type::Flag,
                         .help = Text::tr("Also list the producers that the partitions remember.")}},
         .examples = {QStringList(), {u"--producers"_s}},
         .query = [](const Arguments& arguments, Context& context) -> Result<Answer> {
             // The page knows from its session what is hidden, so only the command asks.
             auto answer = TRY(listTransactions(arguments, context));
             const Certainty visibility = changes::topicVisibility(context);
             for (auto& section : answer.sections)
                 section.certainty = weakest(section.certainty, visibility);
             return answer;
         }});
}

} // namespace models::maintenance
