// What is seen after a change, and whether it is what was wanted.
#include "models/changes/access_plan.h"
#include "models/changes/config_plan.h"
#include "models/changes/maintenance_plans.h"
#include "models/changes/planner.h"
#include "models/changes/reset_plan.h"
#include "models/changes/schema_plan.h"
#include "models/changes/text.h"
#include "models/changes/topic_facts.h"

#include <algorithm>

namespace models::changes {
namespace {

using namespace Qt::StringLiterals;

struct Verifier {
    const PlanContext& context;

    Result<Applied> topicIs(const QString& name, bool wanted) const {
        auto metadata = TRY(context.operations->metadata());
        const auto* topic = topicIn(metadata, name);
        const bool there = topic != nullptr && !topic->partitions.isEmpty();
        return Applied{0, there ? Text::tr("%1: %2").arg(name, sized(*topic)) : Text::tr("Deleted %1").arg(name),
                       there == wanted};
    }
    Result<Applied> operator()(const CreateTopic& change) const { return topicIs(change.topic.name, true); }
    Result<Applied> operator()(const DeleteTopic& change) const { return topicIs(change.topic, false); }
    Result<Applied> operator()(const AddPartitions& change) const {
        auto metadata = TRY(context.operations->metadata());
        const auto* topic = topicIn(metadata, change.topic);
        const auto count = topic == nullptr ? 0 : static_cast<int>(topic->partitions.size());
        return Applied{0, Text::tr("%1 has %n partition(s)", nullptr, count).arg(change.topic), count == change.totalCount};
    }
    Result<Applied> operator()(const AlterConfig& change) const { return verifyConfigs(change, *context.operations); }
    Result<Applied> operator()(const DeleteRecords& change) const {
        QList<client::OffsetQuery> queries;
        for (const auto& cut : change.cuts)
            queries.append({cut.partition, client::OffsetAt::Earliest});
        auto offsets = TRY(context.operations->offsets(queries));
        bool all = true;
        QStringList seen;
        for (const auto& answer : offsets) {
            seen.append(u"%1: %2"_qs.arg(answer.partition.partition).arg(answer.offset));
            for (const auto& cut : change.cuts)
                if (cut.partition == answer.partition && cut.offset >= 0)
                    all = all && answer.offset >= cut.offset;
        }
        return Applied{0, Text::tr("first offsets now %1").arg(someOf(seen)), all};
    }
    Result<Applied> operator()(const DeleteGroup& change) const {
        auto groups = TRY(context.operations->groups());
        const bool there = std::any_of(groups.begin(), groups.end(),
                                       [&change](const auto& group) { return group.id == change.group; });
        return Applied{0,
                       there ? Text::tr("%1 still exists").arg(change.group) : Text::tr("Deleted %1").arg(change.group),
                       !there};
    }
    Result<Applied> operator()(const ResetOffsets& change) const { return verifyReset(change, *context.operations); }
    Result<Applied> operator()(const ProduceMessage&) const { return Applied{0, {}, true}; }
    Result<Applied> operator()(const ReplayMessages&) const { return Applied{0, {}, true}; }
    Result<Applied> operator()(const AlterAcls& change) const { return verifyAcls(change, *context.operations); }
    Result<Applied> operator()(const AlterScramUser& change) const { return verifyScram(change, *context.operations); }
    Result<Applied> operator()(const AddSchema& change) const { return verifySchema(change, *context.operations); }
    Result<Applied> operator()(const DeleteSchemas& change) const { return verifySchema(change, *context.operations); }
    Result<Applied> operator()(const RestoreSchemas& change) const { return verifySchema(change, *context.operations); }
    Result<Applied> operator()(const SetCompatibility& change) const {
        return verifySchema(change, *context.operations);
    }
    Result<Applied> operator()(const Maintenance auto& change) const {
        return outcomeOf(change, {*context.operations, *context.operations->maintenance()});
    }
    Result<Applied> operator()(const BatchChange& change) const {
        Applied all{0, {}, true};
        QStringList seen;
        for (const auto& one : change.changes) {
            const auto verified = TRY(std::visit(*this, one->change));
            all.seen = all.seen && verified.seen;
            seen.append(verified.verified);
        }
        all.verified = seen.size() <= 3 ? seen.join(u", "_qs)
                                        : Text::tr("%1 and %n more", nullptr, static_cast<int>(seen.size()) - 2)
                                              .arg(seen.mid(0, 2).join(u", "_qs));
        return all;
    }
    Result<Applied> operator()(const BrokerAction& change) const {
        auto state = TRY(context.local->brokerState(change.cluster, change.broker));
        return Applied{0, state, true};
    }
};

} // namespace

Result<Applied> verifyChange(const Plan& plan, const PlanContext& context) { return std::visit(Verifier{context}, plan.change); }

} // namespace models::changes
