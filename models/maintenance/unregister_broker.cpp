#include "models/maintenance/unregister_broker.h"

#include "models/changes/cluster_reads.h"
#include "models/maintenance/cluster_lookup.h"
#include "models/maintenance/text.h"
#include "models/operations/operation.h"
#include "models/wire/maintenance_client.h"

namespace models::maintenance {

using namespace Qt::StringLiterals;
using namespace operations;

ChangeType UnregisterBroker::type() {
    return {{{u"UnregisterBroker"_s, Text::tr("Unregister broker")}}, {.kafka = true}};
}

Result<UnregisterBroker> UnregisterBroker::fromJson(const QJsonObject& json) {
    return UnregisterBroker{json[u"broker"].toInt(-1)};
}

QJsonObject UnregisterBroker::toJson() const {
    return {{u"kind"_s, u"UnregisterBroker"_s}, {u"broker"_s, broker}};
}

QList<QStringList> UnregisterBroker::commands() const {
    return {{u"broker"_s, u"unregister"_s, QString::number(broker)}};
}

Result<Plan> UnregisterBroker::plan(Context& context) const {
    Plan plan;
    plan.target = Text::tr("broker %1").arg(broker);
    plan.title = plan.action = Text::tr("Unregister %1").arg(plan.target);
    plan.doneText = Text::tr("Unregistered %1").arg(plan.target);
    plan.headline = Text::tr("The cluster will forget broker %1.").arg(broker);
    const auto metadata = TRY(changes::metadataOf(context));
    if (isListed(metadata, broker))
        return fail(ErrorCode::Refused, plan.title,
                    Text::tr("it is running; move its partitions off and stop it first"));
    auto* cluster = TRY(maintenanceOf(context));
    if (const auto known = cluster->registeredBrokers();
        known && std::ranges::count(*known, broker, &client::Node::id) == 0)
        return fail(ErrorCode::NotFound, plan.title, Text::tr("no such broker is registered"));
    const auto held = std::ranges::count_if(changes::partitionStates(metadata).values(),
                                            [this](const auto& each) { return each.replicas.contains(broker); });
    plan.lines.append({plan.target, Text::tr("down"), {}});
    plan.consequences.append(Text::tr("New partitions will no longer be placed on it."));
    if (held > 0)
        plan.warnings.append(
            Text::tr("It still holds replicas of %1, which stay under-replicated until you move them off it.")
                .arg(changes::partitionCount(held)));
    if (const Certainty visibility = changes::topicVisibility(context); !visibility.isExact())
        plan.warnings.append(Text::tr("It may hold replicas that are not counted because %1.").arg(visibility.reason));
    plan.command = context.kafkaCommand("kafka-cluster.sh unregister", u"--id %1"_s.arg(broker))
                       .replace(u" --command-config "_s, u" --config "_s);
    plan.safety = Safety::Disruptive;
    plan.undoText = Text::tr("The broker registers again when it is started.");
    plan.expectation = fingerprint({u"unregister"_s, QString::number(broker), QString::number(held)});
    return plan;
}

Result<QString> UnregisterBroker::apply(const client::ApprovedPlan& approved, Context& context) const {
    auto* cluster = TRY(maintenanceOf(context));
    TRY(cluster->unregisterBroker(approved, broker));
    return QString();
}

Result<Verified> UnregisterBroker::verify(const Plan& /*plan*/, Context& context) const {
    auto* cluster = TRY(maintenanceOf(context));
    const auto brokers = cluster->registeredBrokers();
    return Verified{{}, brokers && std::ranges::count(*brokers, broker, &client::Node::id) == 0};
}

void declareUnregisterBroker(Registry& registry) {
    registry.addChange<UnregisterBroker>();
    registry.add({.id = u"broker unregister"_s,
                  .title = Text::tr("Remove a stopped broker from the cluster"),
                  .description = Text::tr("Drain the broker and stop it first."),
                  .parameters = {{.name = u"broker"_s,
                                  .type = Parameter::Type::Integer,
                                  .help = Text::tr("The broker's ID."),
                                  .positional = true,
                                  .required = true,
                                  .completion = Parameter::Names::Brokers}},
                  .examples = {{u"3"_s}},
                  .change = [](const Arguments& arguments, Context&) -> Result<Change> {
                      return UnregisterBroker{arguments.integer(u"broker"_s)};
                  }});
}

} // namespace models::maintenance
