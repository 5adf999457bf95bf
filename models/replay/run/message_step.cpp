#include "models/replay/run/message_step.h"

#include "models/replay/one_time_source.h"
#include "models/replay/text.h"
#include "models/wire/admin_client.h"

namespace models::replay {
namespace {

bool isEditOf(const client::Record& made, const client::Record& letter, const Order& order) {
    const auto editsHeader = [](const Edit& edit) { return edit.place.startsWith(u"headers"); };
    return made.key != letter.key || made.value != letter.value ||
           (order.edits && std::ranges::any_of(order.edits->list, editsHeader));
}

} // namespace

MessageStep::MessageStep(Prepared& prepared, ReplayStore& store, sending::Sender& sender)
    : m_prepared(prepared)
    , m_order(prepared.order)
    , m_store(store)
    , m_sender(sender) {}

Result<void> MessageStep::open(const client::ApprovedPlan& plan) {
    m_rewriter = TRY(Rewriter::open(m_order));
    if (m_order.options.schemaIds == SchemaIds::Copy)
        m_schemas.emplace(m_order, &plan);
    return {};
}

Result<void> MessageStep::checkMask(const client::Record& record) {
    const bool isUnexpected = m_order.maskedLetters == Order::MaskedLetters::Unexpected;
    if (!record.mask || (!isUnexpected && record.mask->withheld.isEmpty()))
        return {};
    m_hasRefused = true;
    const QString partition = QString::number(record.partition), offset = QString::number(record.offset);
    if (isUnexpected)
        return fail(ErrorCode::Refused, Text::tr("copy %1").arg(m_order.sourceTopic),
                    Text::tr("the message at partition %1, offset %2 is a dead letter of a masked topic, and the "
                             "plan did not announce masked messages. If you continue the copy, it masks them")
                        .arg(partition, offset));
    return fail(ErrorCode::Refused, Text::tr("replay %1").arg(m_order.sourceTopic),
                Text::tr("The message at partition %1, offset %2 cannot be masked. %3")
                    .arg(partition, offset, record.mask->withheld));
}

Result<qint64> MessageStep::send(const client::Record& record, int wishedPartition) {
    if (m_rewriter->isIdle() && !m_schemas)
        return deliver(record, record, partitionFor(record, wishedPartition), {});
    auto made = m_rewriter->rewrite(record);
    if (!made) // The editor's reason may quote values, and this error goes to the audit log.
        return fail(ErrorCode::Invalid, Text::tr("replay %1").arg(m_order.sourceTopic),
                    Text::tr("The message at partition %1, offset %2 cannot be changed. A plan for it alone "
                             "(--offsets %1:%2 --plan) says why.")
                        .arg(record.partition)
                        .arg(record.offset));
    m_wasEdited = m_prepared.resend && isEditOf(made->record, record, m_order);
    if (m_schemas)
        TRY(m_schemas->rewrite(made->record));
    int partition = partitionFor(made->record, wishedPartition);
    if (!made->topic.isEmpty()) {
        const int partitions = TRY(partitionsOf(made->topic));
        partition = made->partition < partitions ? made->partition : -1;
    }
    return deliver(record, made->record, partition, made->topic);
}

Result<qint64> MessageStep::deliver(const client::Record& original, const client::Record& made, int partition,
                                    const QString& topic) {
    using Clock = std::chrono::steady_clock;
    std::optional<Clock::time_point> fullSince;
    const auto keepWaiting = [&fullSince] {
        fullSince = fullSince.value_or(Clock::now());
        return Clock::now() < *fullSince + std::chrono::minutes(1);
    };
    const auto& oneTimeSource = m_order.oneTimeSource;
    auto sent = oneTimeSource && oneTimeSource->isMasked(original) ? m_sender.admitMasked() : Result<void>();
    if (sent)
        sent = m_sender.send(made, partition, keepWaiting, topic);
    if (sent)
        return made.sizeBytes();
    return std::unexpected(oneTimeSource           ? oneTimeSource->refusalOf(original.offset, sent.error())
                           : m_sender.hasRefused() ? refusalOf(original, sent.error())
                                                   : sent.error());
}

/// Names the message that the sender has refused, and stores its offset for the sample of the next plan.
Error MessageStep::refusalOf(const client::Record& original, const Error& error) {
    m_order.decided.refusedAt = offsetsText({{original.partition, original.offset, original.offset + 1}});
    if (const auto stored = m_store.setOptions(m_order); !stored)
        return stored.error();
    const QString offset = QString::number(original.offset);
    return fail(error.code, Text::tr("replay %1").arg(m_order.sourceTopic),
                m_order.file.isEmpty() ? Text::tr("The message at partition %1, offset %2 was not sent: %3")
                                             .arg(QString::number(original.partition), offset, error.why)
                                       : Text::tr("Line %1 was not sent: %2").arg(offset, error.why))
        .error();
}

/// Returns -1 if the partitioner chooses. Messages without a key keep their order where the target allows it.
int MessageStep::partitionFor(const client::Record& record, int wishedPartition) const {
    const bool keeps = m_order.placement == Placement::Keep || m_order.decided.keepsPartitions ||
                       (!record.key && m_prepared.source.partitions == m_prepared.target.partitions);
    return keeps ? wishedPartition : -1;
}

/// The number of partitions of a topic that dead letters go back to.
Result<int> MessageStep::partitionsOf(const QString& topic) {
    if (const auto known = m_partitionsOf.constFind(topic); known != m_partitionsOf.cend())
        return *known;
    if (const auto planned = m_prepared.originals.constFind(topic); planned != m_prepared.originals.cend())
        return planned->partitions;
    const auto metadata = TRY(wire::AdminClient(m_order.target).metadata());
    int count = 0;
    for (const auto& each : metadata.topics)
        if (each.name == topic)
            count = static_cast<int>(each.partitions.size());
    m_partitionsOf.insert(topic, count);
    return count;
}

} // namespace models::replay
