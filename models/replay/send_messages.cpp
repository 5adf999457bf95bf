// The steps of SendMessages. Its plan is in replay_plan.cpp.

#include "models/replay/send_messages.h"

#include "models/audit/record_read.h"
#include "models/base/format.h"
#include "models/base/language.h"
#include "models/masking/managed_rules.h"
#include "models/operations/operation.h"
#include "models/replay/one_time_source.h"
#include "models/replay/plan_memory.h"
#include "models/replay/replay_command.h"
#include "models/replay/text.h"
#include "models/topics/topic_plans.h"

#include <QScopeGuard>

using namespace Qt::StringLiterals;

namespace models::replay {

operations::ChangeType SendMessages::type() {
    return {{{u"SendMessages"_s, Text::tr("Send messages")},
             {u"ProduceMessage"_s, Text::tr("Send message")},
             {u"ReplayMessages"_s, Text::tr("Send again or import")}},
            {.kafka = true}};
}

QString SendMessages::auditKind() const {
    return order.oneTimeSource ? order.oneTimeSource->auditKind() : u"ReplayMessages"_s;
}

QJsonObject SendMessages::toJson() const {
    return {{u"kind"_s, u"SendMessages"_s},
            {u"id"_s, order.id},
            {u"from"_s, order.sourceTopic},
            {u"to"_s, order.targetTopic}};
}

Result<SendMessages> SendMessages::fromJson(const QJsonObject& json) {
    SendMessages change;
    change.order.id = json[u"id"].toString();
    change.order.sourceTopic = json[u"from"].toString();
    change.order.targetTopic = json[u"to"].toString();
    return change;
}

QList<QStringList> SendMessages::commands() const {
    return {order.oneTimeSource ? order.oneTimeSource->command() : replayWords(order, Literals::Hidden)};
}

void SendMessages::spreadOver(const QStringList& topics) {
    const Order pattern = order;
    QStringList sorted = topics; // The same topics in any order are the same request.
    sorted.sort();
    sorted.removeDuplicates();
    further.clear();
    for (const auto& topic : std::as_const(sorted)) {
        Order one = pattern;
        one.sourceTopic = one.targetTopic = topic;
        if (sorted.size() > 1) {
            one.options.allTopics = sorted;
            if (one.named)
                one.id += u".%1"_s.arg(further.size() + 1);
        }
        further.append(one);
    }
    order = further.takeFirst();
}

operations::ClusterInfo SendMessages::sourceCluster(const operations::ClusterInfo& target) const {
    if (!source.key.isEmpty())
        return source;
    if (order.source.bootstrapServers == order.target.bootstrapServers)
        return target;
    return {.key = order.source.bootstrapServers, .name = order.source.bootstrapServers, .config = order.source};
}

void SendMessages::stop() const {
    if (progress)
        progress->control.stop();
}

Result<QString> SendMessages::apply(const client::ApprovedPlan& approved, operations::Context& context) const {
    if (!progress || progress->parts.isEmpty())
        return fail(ErrorCode::Internal, Text::tr("replay"), Text::tr("it has not been planned"));
    const auto from = sourceCluster(context.cluster());
    if (order.file.isEmpty() && from.key != context.cluster().key) {
        auto* log = TRY(context.backend<audit::AuditLog>());
        const language::InEnglish english; // for the audit log
        for (const auto& part : std::as_const(progress->parts)) {
            QString detail = Text::tr("replay %1 copies up to %2 to %3 on %4")
                                 .arg(part.order.id, topics::messagesText(part.offsetsLeft()), part.order.targetTopic,
                                      context.cluster().name);
            QStringList masked;
            for (const auto& rule : part.order.decided.rules)
                masked << masking::toText(rule);
            if (!masked.isEmpty())
                detail = Text::tr("%1, masking %2").arg(detail, masked.join(u", "));
            TRY(audit::recordRead(*log, from.key, from.name, u"CopyMessages"_s, part.order.sourceTopic, detail)
                    .result());
        }
    }
    for (const auto& part : std::as_const(progress->parts)) {
        TRY(masking::saveInheritedRules(context, part.masking.inherited));
        if (part.masking.revealsSecrets)
            TRY(audit::recordRead(*TRY(context.backend<audit::AuditLog>()), from.key, from.name, audit::kRevealKind,
                                  part.order.sourceTopic, u"a copy to "_s + part.order.targetTopic)
                    .result());
    }
    auto& connections = progress->memory->connections;
    const auto release = qScopeGuard([&connections] { connections.release(); });
    const wire::SharedConnections::Use use(&connections);
    progress->report = TRY(run(approved, context, progress->parts, progress->store, progress->control));
    for (const auto& sentence : std::as_const(progress->report->leftOut))
        context.noteLeftOut(sentence);
    if (!progress->report->result.isEmpty())
        return progress->report->result;
    const auto& tally = progress->report->tally;
    const QString sent = topics::messagesText(tally.sent);
    const QString outcome = progress->report->finished || !progress->control.stopping()
                                ? Text::tr("%1 arrived, %2").arg(sent, format::bytes(tally.bytes))
                                : Text::tr("stopped after %1; it can be continued").arg(sent);
    return tally.repeatedMax == 0
               ? outcome
               : Text::tr("%1; up to %2 may have arrived twice").arg(outcome, format::count(tally.repeatedMax));
}

Result<operations::Verified> SendMessages::verify(const operations::Plan&, operations::Context&) const {
    return operations::Verified{{}, true}; // The run compares with the target itself, before it ends.
}

void declareSendMessages(operations::Registry& registry) {
    registry.addChange<SendMessages>(); // Its commands are in models/compose and app/commands.
}

} // namespace models::replay
