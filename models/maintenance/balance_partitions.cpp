// Evens out the bytes that the brokers hold.
#include "models/base/format.h"
#include "models/changes/cluster_reads.h"
#include "models/changes/name_patterns.h"
#include "models/maintenance/cluster_lookup.h"
#include "models/maintenance/move_partitions.h"
#include "models/maintenance/partition_text.h"
#include "models/maintenance/size_balancer.h"
#include "models/maintenance/text.h"

namespace models::maintenance {

using namespace Qt::StringLiterals;
using namespace operations;

namespace {

struct BalancePartitions {
    QStringList topics; ///< Only these move. Empty means all topics.
    int tolerancePercent = kUsualTolerancePercent;
    MovePartitions move; ///< The plan fills in its targets.
    SAMSA_CHANGE(BalancePartitions);
};

ChangeType BalancePartitions::type() {
    return {{{u"BalancePartitions"_s, Text::tr("Balance partitions")}}, {.kafka = true}, true};
}

Result<BalancePartitions> BalancePartitions::fromJson(const QJsonObject& json) {
    return BalancePartitions{json[u"topics"].toVariant().toStringList(), json[u"tolerance"].toInt(),
                             TRY(MovePartitions::fromJson(json[u"move"].toObject()))};
}

QJsonObject BalancePartitions::toJson() const {
    return {{u"kind"_s, u"BalancePartitions"_s},
            {u"topics"_s, QJsonArray::fromStringList(topics)},
            {u"tolerance"_s, tolerancePercent},
            {u"move"_s, move.toJson()}};
}

QList<QStringList> BalancePartitions::commands() const {
    return {QStringList{u"partition"_s, u"balance"_s, u"--tolerance"_s, QString::number(tolerancePercent)} +
            topicOptions(topics) + throttleOptions(move)};
}

Result<Plan> BalancePartitions::plan(Context& context) const {
    const QString title = Text::tr("Balance the brokers by size");
    const auto layout = TRY(layoutOf(context));
    TRY(requireTopics(layout.metadata, topics, title));
    for (const auto& [id, answer] : layout.directories.asKeyValueRange())
        if (!answer)
            return fail(answer.error().code, title,
                        Text::tr("broker %1 did not report its sizes (%2)").arg(id).arg(answer.error().why));
    if (layout.metadata.brokers.size() < 2)
        return fail(ErrorCode::Invalid, title, Text::tr("fewer than two brokers are up"));
    if (topics.isEmpty())
        TRY(requireAllReplicasVisible(context, title));
    BalancePartitions decided = *this;
    QStringList consequences, warnings;
    if (move.targets.isEmpty()) {
        SizeBalancer balancer(layout, topics, tolerancePercent);
        const auto range = [&balancer] {
            const auto [least, most] = std::ranges::minmax(balancer.bytes().values());
            return Text::tr("%1 to %2").arg(format::bytes(least), format::bytes(most));
        };
        const QString before = range();
        decided.move.targets = balancer.run();
        if (decided.move.targets.isEmpty())
            return fail(
                balancer.isBalanced() ? ErrorCode::NothingToDo : ErrorCode::Refused, title,
                balancer.isBalanced()
                    ? Text::tr("the brokers hold %1, which is already within %2 % of the mean")
                          .arg(before)
                          .arg(tolerancePercent)
                    : Text::tr("the brokers hold %1, and no replica that may move would even that out").arg(before));
        consequences.append(Text::tr("The brokers hold %1 now, and %2 afterwards.").arg(before, range()));
        if (!balancer.isBalanced())
            warnings.append(Text::tr("Some brokers stay more than %1 % from the mean. The remaining replicas are too "
                                     "large, find no room on a disk, would end up in fewer racks, or may not move.")
                                .arg(tolerancePercent));
    }
    Plan plan = TRY(decided.move.plan(context));
    decided.move = *plan.change.as<MovePartitions>();
    plan.title = title;
    plan.consequences = consequences + plan.consequences;
    plan.warnings = warnings + plan.warnings;
    plan.change = decided;
    return plan;
}

Result<QString> BalancePartitions::apply(const client::ApprovedPlan& approved, Context& context) const {
    return move.apply(approved, context);
}

Result<Verified> BalancePartitions::verify(const Plan& plan, Context& context) const {
    return move.verify(plan, context);
}

} // namespace

Change balanceAllPartitions() {
    return BalancePartitions{{}, kUsualTolerancePercent, {.throttle = kUsualThrottle}};
}

void declareBalancePartitions(Registry& registry) {
    registry.addChange<BalancePartitions>();
    registry.add(
        {.id = u"partition balance"_s,
         .title = Text::tr("Balance the brokers by size"),
         .description =
             Text::tr("It copies few bytes, keeps each partition in as many racks as now, and never makes the "
                      "fullest broker fuller. A broker with a small or full disk receives less. Partitions that are "
                      "moving or out of sync stay where they are."),
         .parameters =
             withThrottleParameters({{.name = u"topic"_s,
                                      .help = Text::tr("Move only replicas of this topic. The default is all topics."),
                                      .repeated = true,
                                      .completion = Parameter::Names::Topics,
                                      .label = Text::tr("Topics")},
                                     {.name = u"tolerance"_s,
                                      .type = Parameter::Type::Integer,
                                      .help = Text::tr("How far a broker may be from the mean size, in percent."),
                                      .defaultValue = QString::number(kUsualTolerancePercent),
                                      .label = Text::tr("Tolerance")}}),
         .examples = {QStringList(), {u"--topic"_s, u"orders"_s, u"--tolerance"_s, u"5"_s}},
         .change = [](const Arguments& arguments, Context& context) -> Result<Change> {
             const int tolerance = arguments.integer(u"tolerance"_s);
             if (tolerance < 1 || tolerance > 100)
                 return fail(ErrorCode::Invalid, {}, Text::tr("The tolerance must be between 1 and 100 percent."));
             const auto topics = TRY(changes::topicsNamed(context, arguments.texts(u"topic"_s)));
             return BalancePartitions{topics, tolerance, TRY(withThrottle({}, arguments))};
         }});
}

} // namespace models::maintenance
