// Places replicas by hand.
#include "models/maintenance/move_partitions.h"
#include "models/maintenance/partition_text.h"
#include "models/maintenance/text.h"

namespace models::maintenance {

using namespace Qt::StringLiterals;
using namespace operations;

namespace {

Result<Change> assignmentFromArguments(const Arguments& arguments, Context& /*context*/) {
    MovePartitions move;
    for (const auto& text : arguments.texts(u"assignment"_s)) {
        const auto partition = TRY(parsePartition(text.section(u'=', 0, 0).trimmed()));
        if (move.targets.contains(partition))
            return fail(ErrorCode::Invalid, {},
                        Text::tr("%1 is assigned twice.").arg(client::partitionName(partition)));
        for (const auto& broker : text.section(u'=', 1).split(u',')) {
            bool isNumber = false;
            move.targets[partition].append(broker.toInt(&isNumber));
            if (!isNumber)
                return fail(ErrorCode::Invalid, {},
                            Text::tr("\"%1\" needs a list of broker IDs, as in orders-0=2,3.").arg(text));
        }
    }
    return Change(TRY(withThrottle(move, arguments)));
}

} // namespace

void declareAssignPartitions(Registry& registry) {
    registry.add(
        {.id = u"partition assign"_s,
         .title = Text::tr("Choose the brokers of partitions"),
         .description = Text::tr("The first broker of each list is the preferred leader. A longer or shorter "
                                 "list changes the partition's replication factor."),
         .parameters = withThrottleParameters({{.name = u"assignment"_s,
                                                .help = Text::tr("A partition and its brokers, as in orders-0=2,3."),
                                                .positional = true,
                                                .required = true,
                                                .repeated = true,
                                                .label = Text::tr("Partitions")}}),
         .examples = {{u"orders-0=2,3"_s}, {u"orders-0=3,1"_s, u"orders-1=1,2"_s, u"--throttle"_s, u"10MB/s"_s}},
         .change = assignmentFromArguments});
}

} // namespace models::maintenance
