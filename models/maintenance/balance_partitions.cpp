// Evens out the bytes that the brokers hold.
#include "models/base/format.h"
#include "models/changes/cluster_reads.h"
#include "models/changes/name_patterns.h"
#include "models/maintenance/broker_report.h"
#include "models/maintenance/cluster_lookup.h"
#include "models/maintenance/move_partitions.h"
#include "models/maintenance/partition_text.h"
#include "models/maintenance/placement.h"
#include "models/maintenance/text.h"

#include <set>

namespace models::maintenance {

using namespace Qt::StringLiterals;
using namespace operations;

namespace {

/// Moves replicas from full brokers to emptier ones, largest first.
///
/// A replica moves only if it is smaller than the gap between the two brokers, so no broker ends up fuller than the
/// fullest was. A broker either gives or receives, so no byte moves twice and no broker grows before it shrinks.
class SizeBalancer {
public:
    SizeBalancer(const ReplicaLayout& layout, const QStringList& topics, int tolerancePercent)
        : m_sizes(partitionSizes(layout.directories))
        , m_placement(layout.metadata, m_sizes, layout.moves) {
        for (const auto& node : layout.metadata.brokers) {
            m_bytes[node.id] = m_placement.loads()[node.id].bytes + layout.hidden.value(node.id).bytes;
            m_mean += m_bytes[node.id];
        }
        m_mean /= std::max<qint64>(1, m_bytes.size());
        m_tolerance = m_mean * tolerancePercent / 100;
        const QSet<QString> wanted(topics.begin(), topics.end());
        const auto states = changes::partitionStates(layout.metadata);
        for (const auto& [partition, state] : states.asKeyValueRange()) {
            const bool healthy = state.leader >= 0 && state.inSync.size() == state.replicas.size();
            if (!healthy || layout.moves.contains(partition) || !(wanted.isEmpty() || wanted.contains(partition.topic)))
                continue;
            for (const int id : state.replicas)
                m_candidates[id].append(partition);
        }
        for (auto& candidates : m_candidates) {
            std::ranges::stable_sort(candidates, std::greater(),
                                     [this](const auto& each) { return m_sizes.value(each); });
            // The smallest replicas would be many moves that change nothing.
            for (qint64 tail = 0; !candidates.isEmpty(); candidates.removeLast())
                if (tail += m_sizes.value(candidates.constLast()); tail > m_mean / 100)
                    break;
        }
    }

    client::Assignment run() {
        // The first pass never overshoots the mean. Later ones allow larger replicas where nothing else helps.
        for (int pass = 0; pass < 3; ++pass) {
            m_next.clear();
            while (moveOne(pass)) {
            }
        }
        return m_targets;
    }
    [[nodiscard]] const QMap<int, qint64>& bytes() const { return m_bytes; }
    [[nodiscard]] bool isBalanced() const {
        return std::ranges::all_of(m_bytes.values(),
                                   [this](qint64 each) { return std::abs(each - m_mean) <= m_tolerance; });
    }

private:
    bool moveOne(int pass) {
        auto emptiestFirst = m_bytes.keys();
        std::ranges::stable_sort(emptiestFirst, {}, [this](int id) { return m_bytes.value(id); });
        for (auto from = emptiestFirst.crbegin(); from != emptiestFirst.crend(); ++from)
            for (const int to : std::as_const(emptiestFirst))
                if (!m_receivers.contains(*from) && !m_givers.contains(to) && moveBetween(*from, to, pass))
                    return true;
        return false;
    }

    bool moveBetween(int from, int to, int pass) {
        const qint64 excess = m_bytes[from] - m_mean, room = m_mean - m_bytes[to], gap = excess + room;
        if (gap <= m_tolerance || (excess <= m_tolerance && room <= m_tolerance))
            return false;
        const qint64 limit = pass == 0 ? std::min(excess, room) : pass == 1 ? gap / 2 : gap * 3 / 4;
        const auto candidates = m_candidates.value(from);
        // The limit only shrinks during a pass, so a replica that was passed over need not be looked at again.
        for (auto& next = m_next[{from, to}]; next < candidates.size(); ++next) {
            const auto& partition = candidates[next];
            const qint64 size = m_sizes.value(partition);
            const auto before = m_targets.value(partition, m_placement.original(partition).replicas);
            if (size > limit || !before.contains(from) || before.contains(to))
                continue;
            auto after = before;
            after.replace(after.indexOf(from), to);
            if (m_placement.rackCount(after) < m_placement.rackCount(before))
                continue;
            m_targets.insert(partition, after);
            m_bytes[from] -= size;
            m_bytes[to] += size;
            m_givers.insert(from);
            m_receivers.insert(to);
            return true;
        }
        return false;
    }

    Placement::Sizes m_sizes;
    Placement m_placement;
    QMap<int, qint64> m_bytes;
    qint64 m_mean = 0;
    qint64 m_tolerance = 0;
    QMap<int, QList<client::TopicPartition>> m_candidates; ///< The replicas that may leave each broker, largest first.
    std::map<std::pair<int, int>, qsizetype> m_next;       ///< The next candidate for each pair of brokers.
    std::set<int> m_givers, m_receivers;
    client::Assignment m_targets;
};

struct BalancePartitions {
    QStringList topics; ///< Only these move. Empty means all topics.
    int tolerancePercent = 10;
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
                                     "large, would end up in fewer racks, or are not allowed to move.")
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

void declareBalancePartitions(Registry& registry) {
    registry.addChange<BalancePartitions>();
    registry.add(
        {.id = u"partition balance"_s,
         .title = Text::tr("Balance the brokers by size"),
         .description =
             Text::tr("It copies few bytes, keeps each partition in as many racks as now, and never makes the "
                      "fullest broker fuller. Partitions that are moving or out of sync stay where they are."),
         .parameters =
             withThrottleParameters({{.name = u"topic"_s,
                                      .help = Text::tr("Move only replicas of this topic. The default is all topics."),
                                      .repeated = true,
                                      .completion = Parameter::Names::Topics,
                                      .label = Text::tr("Topics")},
                                     {.name = u"tolerance"_s,
                                      .type = Parameter::Type::Integer,
                                      .help = Text::tr("How far a broker may be from the mean size, in percent."),
                                      .defaultValue = u"10"_s,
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
