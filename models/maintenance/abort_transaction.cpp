// Aborts an open transaction. The plan checks that it is still the very transaction that the user chose.
#include "models/maintenance/abort_transaction.h"

#include "models/changes/cluster_reads.h"
#include "models/maintenance/abort_hanging_transaction.h"
#include "models/maintenance/cluster_lookup.h"
#include "models/maintenance/partition_text.h"
#include "models/maintenance/text.h"
#include "models/maintenance/transaction_report.h"
#include "models/operations/operation.h"
#include "models/operations/shell_text.h"
#include "models/wire/maintenance_client.h"

namespace models::maintenance {

using namespace Qt::StringLiterals;
using namespace operations;

namespace {

/// Looks for the open transaction with this ID. If `startMs` is given, a later one does not count.
Result<std::optional<client::Transaction>> openTransaction(Context& context, const QString& id,
                                                           std::optional<qint64> startMs) {
    auto* cluster = TRY(maintenanceOf(context));
    const auto metadata = TRY(changes::metadataOf(context));
    const auto all = cluster->transactions(metadata.brokers, {});
    for (const auto& each : all.items)
        if (each.id == id && each.startMs == startMs.value_or(each.startMs) && each.isOpen())
            return each;
    if (all.missing)
        return std::unexpected(*all.missing);
    return std::nullopt;
}

Result<Change> hangingFromArguments(const Arguments& arguments, Context& context) {
    const auto partition = TRY(parsePartition(arguments.text(u"partition"_s)));
    const QString what = Text::tr("Abort the hanging transaction on %1").arg(client::partitionName(partition));
    bool isNumber = false;
    const qint64 offset = arguments.text(u"start-offset"_s).toLongLong(&isNumber);
    if (arguments.has(u"start-offset"_s) && !isNumber)
        return fail(ErrorCode::Invalid, {}, Text::tr("--start-offset must be a whole number."));
    auto* cluster = TRY(maintenanceOf(context));
    const auto metadata = TRY(changes::metadataOf(context));
    if (!changes::partitionStates(metadata).contains(partition))
        return fail(ErrorCode::NotFound, what,
                    Text::tr("there is no partition %1").arg(client::partitionName(partition)));
    auto report = reportTransactions(*cluster, metadata, {partition});
    report.strays.removeIf(
        [&](const StrayTransaction& each) { return isNumber && each.producer.transactionStart != offset; });
    if (report.strays.isEmpty() && report.missing)
        return std::unexpected(*report.missing);
    if (report.strays.isEmpty())
        return fail(ErrorCode::NotFound, what, Text::tr("no such transaction is hanging"));
    if (report.strays.size() > 1)
        return fail(ErrorCode::Invalid, what, Text::tr("there are several; choose one (--start-offset)"));
    return AbortHangingTransaction{report.strays.first().producer};
}

Result<Change> abortFromArguments(const Arguments& arguments, Context& context) {
    const bool byId = arguments.has(u"id"_s);
    if (byId == arguments.has(u"partition"_s) || (byId && arguments.has(u"start-offset"_s)))
        return fail(ErrorCode::Invalid, {},
                    Text::tr("Give either a transactional ID, or --partition for a hanging transaction."));
    if (!byId)
        return hangingFromArguments(arguments, context);
    const QString id = arguments.text(u"id"_s);
    const auto open = TRY(openTransaction(context, id, std::nullopt));
    if (!open)
        return fail(ErrorCode::NotFound, Text::tr("Abort the transaction of %1").arg(id),
                    Text::tr("its coordinator knows of no open transaction; for a hanging one, use --partition"));
    return AbortTransaction{*open};
}

} // namespace

Plan abortPlan(const QString& target, const QString& key) {
    Plan plan;
    plan.target = target;
    plan.action = Text::tr("Abort transaction");
    plan.headline = Text::tr("The open transaction of %1 will be aborted.").arg(target);
    plan.losses.append(
        Text::tr("Consumers with read_committed never get its messages, and can read what follows them."));
    plan.safety = Safety::Destructive;
    plan.undoText = Text::tr("Cannot be undone.");
    plan.expectation = fingerprint({u"abort"_s, key});
    return plan;
}

ChangeType AbortTransaction::type() {
    return {{{u"AbortTransaction"_s, Text::tr("Abort transaction")}}, {.kafka = true}};
}

Result<AbortTransaction> AbortTransaction::fromJson(const QJsonObject& json) {
    return AbortTransaction{{json[u"id"].toString(), json[u"state"].toString(), json[u"coordinator"].toInt(-1),
                             json[u"producer"].toString().toLongLong(), json[u"epoch"].toInt(-1),
                             json[u"startMs"].toInteger(-1), json[u"timeoutMs"].toInt(-1),
                             partitionsFromJson(json[u"partitions"])}};
}

QJsonObject AbortTransaction::toJson() const {
    return {{u"kind"_s, u"AbortTransaction"_s},
            {u"id"_s, transaction.id},
            {u"state"_s, transaction.state},
            {u"coordinator"_s, transaction.coordinator},
            {u"producer"_s, QString::number(transaction.producerId)},
            {u"epoch"_s, transaction.epoch},
            {u"startMs"_s, transaction.startMs},
            {u"timeoutMs"_s, transaction.timeoutMs},
            {u"partitions"_s, partitionsToJson(transaction.partitions)}};
}

QList<QStringList> AbortTransaction::commands() const {
    return {{u"transaction"_s, u"abort"_s, transaction.id}};
}

Result<Plan> AbortTransaction::plan(Context& context) const {
    const QString title = Text::tr("Abort the transaction of %1").arg(transaction.id);
    const auto open = TRY(openTransaction(context, transaction.id, transaction.startMs));
    if (!open)
        return fail(ErrorCode::NotFound, title, Text::tr("it has already ended"));
    if (open->state != u"Ongoing")
        return fail(ErrorCode::Refused, title,
                    Text::tr("its outcome is already decided; it ends when all its partitions are available"));
    Plan plan = abortPlan(open->id, transactionKey(*open));
    plan.title = title;
    plan.subject = open->id;
    plan.doneText = Text::tr("Aborted the transaction of %1").arg(open->id);
    for (const auto& partition : open->partitions)
        plan.lines.append({client::partitionName(partition), Text::tr("open"), Text::tr("aborted")});
    plan.warnings.append(Text::tr(
        "This fences its producer. If the application is still running, it fails until it creates a new producer."));
    plan.affected.append(
        {operations::Affected::Kind::Producers, open->id, plan.warnings.last(), true, plan.warnings.last()});
    plan.command = context.kafkaCommand("kafka-transactions.sh",
                                        u"forceTerminateTransaction --transactionalId "_s + shellQuoted(open->id));
    plan.change = AbortTransaction{*open};
    return plan;
}

Result<QString> AbortTransaction::apply(const client::ApprovedPlan& approved, Context& context) const {
    auto* cluster = TRY(maintenanceOf(context));
    TRY(cluster->fenceProducer(approved, transaction));
    return QString();
}

Result<Verified> AbortTransaction::verify(const Plan& /*plan*/, Context& context) const {
    const auto open = TRY(openTransaction(context, transaction.id, transaction.startMs));
    return Verified{open ? Text::tr("it has not ended yet") : QString(), !open};
}

void declareAbortTransaction(Registry& registry) {
    registry.addChange<AbortTransaction>();
    registry.addChange<AbortHangingTransaction>();
    registry.add(
        {.id = u"transaction abort"_s,
         .title = Text::tr("Abort an open or hanging transaction"),
         .description = Text::tr("Aborting an open transaction fences its producer. A hanging one is unknown to its "
                                 "coordinator, so it is named by its partition."),
         .parameters = {{.name = u"id"_s, .help = Text::tr("The transactional ID."), .positional = true},
                        {.name = u"partition"_s,
                         .help = Text::tr("The partition of a hanging transaction, such as orders-3.")},
                        {.name = u"start-offset"_s,
                         .help = Text::tr("The first offset of the hanging transaction, if there are several.")}},
         .examples = {{u"checkout"_s}, {u"--partition"_s, u"payments-0"_s, u"--start-offset"_s, u"42"_s}},
         .change = abortFromArguments});
}

} // namespace models::maintenance
