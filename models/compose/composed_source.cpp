#include "models/compose/composed_source.h"

#include "models/compose/text.h"
#include "models/sending/dead_letter_check.h"

namespace models::compose {

ComposedSource::ComposedSource(Draft draft, DestinationPointer destination, QStringList warnings)
    : m_draft(std::move(draft))
    , m_destination(std::move(destination))
    , m_warnings(std::move(warnings)) {}

replay::SendMessages ComposedSource::changeOf(const std::shared_ptr<ComposedSource>& source,
                                              const replay::Order& order) {
    const Draft& draft = source->draft();
    replay::SendMessages change{order, std::make_shared<replay::ReplayContext>(nullptr)};
    change.order.oneTimeSource = source;
    change.order.targetTopic = draft.topic;
    change.order.placement = draft.partition >= 0 ? replay::Placement::Keep : replay::Placement::ByKey;
    change.order.messagesPerSecond = source->numbers().count == 1 ? 0 : draft.rate;
    change.order.options.schemaIds = replay::SchemaIds::Keep;
    return change;
}

Result<QList<sending::Finding>> ComposedSource::inspect(sending::Transfer& transfer) {
    if (!m_destination || !m_destination->covers(m_draft))
        m_destination = TRY(loadDestination(transfer.config, m_draft));
    else if (m_destination->profile.partitionCount != transfer.target.partitionCount)
        return cannotSend(
            ErrorCode::ChangedMeanwhile,
            Text::tr("the number of its partitions has changed, so keys go elsewhere; refresh and send again"));
    for (const bool ofKey : {false, true})
        if (const auto& error = m_destination->part(ofKey).error)
            return std::unexpected(*error);

    const auto settings = transfer.target.settings; // They are newer than those of a form.
    transfer.target = m_destination->profile;
    transfer.target.settings = settings;
    transfer.partitioner = m_destination->partitionerFor(m_draft);
    transfer.byKey = m_draft.partition < 0;
    transfer.highestPartition = m_draft.partition;
    transfer.hasTimestamps = m_draft.timestampMs >= 0;
    transfer.encodesKeys = m_draft.key.format == PartFormat::Schema;
    transfer.areEdited = m_destination->key.editable || m_destination->value.editable;

    QList<sending::Finding> findings;
    for (const auto& warning : m_warnings)
        findings.append({sending::Finding::Level::Warning, warning});
    findings += TRY(inspectMessages(transfer));
    for (const bool ofKey : {true, false})
        if (const auto& schema = m_destination->part(ofKey).schema)
            findings += schema->findings;
    return findings;
}

std::unexpected<Error> ComposedSource::cannotSend(ErrorCode code, const QString& why) const {
    return fail(code, Text::tr("send to %1").arg(m_draft.topic), why);
}

QList<sending::Finding> ComposedSource::checkHeaders(const QList<client::Header>& headers) const {
    if (const QString warning = sending::deadLetterWarning(headers, m_draft.topic); !warning.isEmpty())
        return {{sending::Finding::Level::Warning, warning}};
    return {};
}

void ComposedSource::describeSchemas(operations::Plan& plan) const {
    for (const bool ofKey : {true, false}) {
        const auto& writer = m_destination->part(ofKey);
        if (writer.schema || writer.editable)
            plan.lines.append({ofKey ? Text::tr("key schema") : Text::tr("value schema"),
                               {},
                               writer.schema ? writer.schema->description() : writer.title});
    }
}

} // namespace models::compose
