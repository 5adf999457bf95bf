// Aborts a hanging transaction. abort_transaction.cpp declares it, because both kinds share one command.
#include "models/maintenance/abort_hanging_transaction.h"

#include "models/changes/cluster_reads.h"
#include "models/maintenance/abort_transaction.h"
#include "models/maintenance/cluster_lookup.h"
#include "models/maintenance/text.h"
#include "models/maintenance/transaction_report.h"
#include "models/operations/shell_text.h"
#include "models/wire/maintenance_client.h"

namespace models::maintenance {

using namespace Qt::StringLiterals;
using namespace operations;

ChangeType AbortHangingTransaction::type() {
    return {{{u"AbortHangingTransaction"_s, Text::tr("Abort hanging transaction")}}, {.kafka = true}};
}

Result<AbortHangingTransaction> AbortHangingTransaction::fromJson(const QJsonObject& json) {
    return AbortHangingTransaction{{{json[u"topic"].toString(), json[u"partition"].toInt()},
                                    json[u"leader"].toInt(-1),
                                    json[u"producer"].toString().toLongLong(),
                                    json[u"epoch"].toInt(-1),
                                    json[u"coordinatorEpoch"].toInt(-1),
                                    json[u"lastTimestampMs"].toInteger(-1),
                                    json[u"startOffset"].toString().toLongLong()}};
}

QJsonObject AbortHangingTransaction::toJson() const {
    return {{u"kind"_s, u"AbortHangingTransaction"_s},
            {u"topic"_s, producer.partition.topic},
            {u"partition"_s, producer.partition.partition},
            {u"leader"_s, producer.leader},
            {u"producer"_s, QString::number(producer.id)},
            {u"epoch"_s, producer.epoch},
            {u"coordinatorEpoch"_s, producer.coordinatorEpoch},
            {u"lastTimestampMs"_s, producer.lastTimestampMs},
            {u"startOffset"_s, QString::number(producer.transactionStart)}};
}

QList<QStringList> AbortHangingTransaction::commands() const {
    return {{u"transaction"_s, u"abort"_s, u"--partition"_s, client::partitionName(producer.partition),
             u"--start-offset"_s, QString::number(producer.transactionStart)}};
}

Result<Plan> AbortHangingTransaction::plan(Context& context) const {
    const auto& partition = producer.partition;
    Plan plan = abortPlan(client::partitionName(partition), transactionKey(producer));
    plan.title = Text::tr("Abort the hanging transaction on %1").arg(plan.target);
    plan.doneText = Text::tr("Aborted the hanging transaction on %1").arg(plan.target);
    plan.headline = Text::tr("The transaction that hangs on %1 will be aborted.").arg(plan.target);
    auto* cluster = TRY(maintenanceOf(context));
    const auto metadata = TRY(changes::metadataOf(context));
    const auto report = reportTransactions(*cluster, metadata, {partition});
    const auto stray = std::ranges::find(report.strays, transactionKey(producer),
                                         [](const auto& each) { return transactionKey(each.producer); });
    if (report.missing && (stray == report.strays.end() || !stray->hanging))
        return std::unexpected(*report.missing);
    if (stray == report.strays.end())
        return fail(ErrorCode::NotFound, plan.title, Text::tr("it is not hanging now"));
    if (!stray->hanging)
        return fail(
            ErrorCode::Refused, plan.title,
            Text::tr(
                "it may still be in progress; wait until its last message is older than transaction.max.timeout.ms"));
    plan.lines.append({Text::tr("producer %1").arg(producer.id),
                       Text::tr("open from offset %1").arg(format::count(producer.transactionStart)),
                       Text::tr("aborted")});
    if (stray->transactionalId.isEmpty())
        plan.warnings.append(Text::tr("Make sure this login may describe all transactional IDs. Otherwise a live "
                                      "transaction can look like a hanging one."));
    assumeTopicsOf({partition}, metadata, plan);
    plan.command = context.kafkaCommand(
        "kafka-transactions.sh",
        u"abort --partition %1 --start-offset %2 --topic "_s.arg(partition.partition).arg(producer.transactionStart) +
            shellQuoted(partition.topic));
    plan.change = AbortHangingTransaction{stray->producer};
    return plan;
}

Result<QString> AbortHangingTransaction::apply(const client::ApprovedPlan& approved, Context& context) const {
    auto* cluster = TRY(maintenanceOf(context));
    TRY(cluster->writeAbortMarker(approved, producer));
    return QString();
}

Result<Verified> AbortHangingTransaction::verify(const Plan& /*plan*/, Context& context) const {
    auto* cluster = TRY(maintenanceOf(context));
    const auto producers = cluster->producers(TRY(changes::metadataOf(context)), {producer.partition});
    if (producers.missing)
        return std::unexpected(*producers.missing);
    const bool open = std::ranges::any_of(
        producers.items, [this](const auto& each) { return transactionKey(each) == transactionKey(producer); });
    return Verified{open ? Text::tr("it has not ended yet") : QString(), !open};
}

} // namespace models::maintenance
