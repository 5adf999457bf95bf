#include "models/replay/run/run_target.h"

#include "models/base/failure_names.h"
#include "models/base/format.h"
#include "models/replay/one_time_source.h"
#include "models/replay/text.h"
#include "models/wire/admin_client.h"

namespace models::replay {
namespace {

constexpr std::chrono::seconds kStartWaitMax{60};
constexpr std::chrono::seconds kStartSlice{2}; ///< After each slice, the run looks whether it was stopped.

bool fitsShortTransaction(const Prepared& prepared) {
    constexpr qint64 kMessagesMax = 100, kBytesMax = 256 << 10;
    const Order& order = prepared.order;
    return prepared.transactional && !prepared.earlier && order.file.isEmpty() && order.messagesPerSecond == 0 &&
           order.offsetCount() <= kMessagesMax && prepared.messagesLeft && prepared.source.sample.bytes <= kBytesMax;
}

bool keepsAllPartitions(const Order& order) {
    return order.placement == Placement::Keep || order.decided.keepsPartitions;
}

/// Whether stored batches may be right for the target as they are. The sender's gate decides about each one.
bool mayForwardBatches(const Prepared& prepared) {
    const Order& order = prepared.order;
    const CopyOptions& options = order.options;
    const bool changesMessages = order.edits || !order.decided.rules.isEmpty() || !options.keepTimestamps ||
                                 !options.keepHeaders || options.schemaIds == SchemaIds::Copy;
    return prepared.transactional && order.file.isEmpty() && order.messagesPerSecond == 0 && !changesMessages &&
           (keepsAllPartitions(order) || prepared.source.partitions == prepared.target.partitions);
}

} // namespace

RunTarget::RunTarget(const client::ApprovedPlan& plan, operations::Context& context, const Prepared& prepared,
                     ReplayControl& control, RunProgress& progress)
    : m_plan(plan)
    , m_prepared(prepared)
    , m_order(prepared.order)
    , m_control(control)
    , m_progress(progress)
    , m_sender(plan, context, prepared.admissions,
               m_order.oneTimeSource ? m_order.oneTimeSource->listener() : sending::Listener())
    , m_isShort(fitsShortTransaction(prepared))
    , m_usesOwnProducer(m_isShort || mayForwardBatches(prepared)) {}

QString RunTarget::transactionalId() const {
    if (!m_prepared.transactional)
        return {};
    return m_prepared.resend ? transactionalIdOfLetters(m_prepared.resend->topic) : groupOf(m_order.id);
}

client::BulkProducer::Options RunTarget::producerOptions() const {
    const bool isStream = m_prepared.admissions.first()->transfer().isStream;
    const bool isFileWithoutTimes = !m_order.file.isEmpty() && m_prepared.source.file.newestMs < 0 && !m_order.edits;
    const qint64 reportedMax = m_order.canBeReadAgain() ? kChunkMessages : 1;
    return {.topic = m_order.targetTopic,
            .transactionalId = transactionalId(),
            .idempotent = m_isIdempotent,
            .fillsBatches = m_prepared.transactional || isStream,
            .reportsArrivals = m_order.offsetCount() <= reportedMax,
            .reportsPlaces = m_prepared.resend.has_value(),
            .groupsMessages = isStream || isFileWithoutTimes};
}

Result<void> RunTarget::open(bool hasBegun) {
    m_usesOwnProducer = m_usesOwnProducer && m_sender.openForBatches(producerOptions(), groupOf(m_order.id));
    if (!m_usesOwnProducer)
        TRY(m_sender.open(producerOptions()));
    if (m_prepared.transactional)
        TRY(initTransactions(hasBegun));
    m_hasOpenPortion = false;
    return {};
}

Result<std::shared_ptr<const sending::BatchGate>> RunTarget::batchGate() {
    if (m_isShort || !mayForwardBatches(m_prepared))
        return nullptr;
    return m_sender.batchGate(keepsAllPartitions(m_order));
}

Result<void> RunTarget::initTransactions(bool hasBegun) {
    const auto until = std::chrono::steady_clock::now() + kStartWaitMax;
    for (;;) {
        auto ready = m_sender.initTransactions(kStartSlice);
        if (!ready && ready.error().code != ErrorCode::TimedOut && giveUpOwnProducer()) {
            TRY(m_sender.open(producerOptions()));
            continue;
        }
        m_progress.setNoTransactions(!ready && !hasBegun);
        if (ready) {
            m_progress.endWaiting();
            return {};
        }
        const Error& error = ready.error();
        m_progress.setWaiting(Text::tr("the target cannot start a transaction (%1)").arg(error.why));
        if (m_control.stopping())
            return fail(ErrorCode::Cancelled, error.what,
                        hasBegun ? Text::tr("stopped") : Text::tr("it was stopped before anything was sent"));
        if (error.code == ErrorCode::TimedOut && std::chrono::steady_clock::now() < until)
            continue;
        if (hasBegun) // Sending without transactions could double what has been committed.
            return ready;
        return fail(error.code, error.what,
                    Text::tr("%1. If the target or this login cannot use transactions, send without them "
                             "(--without-transactions).")
                        .arg(error.why),
                    error.kafkaCode);
    }
}

Result<std::optional<TargetPosition>> RunTarget::committedPosition() {
    wire::AdminClient cluster(m_order.target);
    QList<client::TopicPartition> partitions; // Their offsets hold the position (replay_position.h).
    for (int partition = 0; partition < std::max(1, m_prepared.target.partitions); ++partition)
        partitions.append({m_order.targetTopic, partition});
    // At its first transaction, a cluster may still be creating __consumer_offsets.
    const auto until = std::chrono::steady_clock::now() + kStartWaitMax;
    auto offsets = cluster.stableCommitted(groupOf(m_order.id), partitions);
    while (!offsets && offsets.error().code == ErrorCode::Busy && std::chrono::steady_clock::now() < until &&
           !m_control.stopping()) {
        m_progress.setWaiting(
            Text::tr("the target has not returned the saved position yet (%1)").arg(offsets.error().why));
        offsets = cluster.stableCommitted(groupOf(m_order.id), partitions);
    }
    m_progress.endWaiting();
    if (!offsets)
        return std::unexpected(offsets.error());
    auto found = TRY(fromCommitted(*offsets, m_order.targetTopic));
    if (found && found->job != 0 && m_order.job != 0 && found->job != m_order.job)
        return fail(ErrorCode::Invalid, Text::tr("replay %1").arg(m_order.id),
                    Text::tr("another command has used this name for %1, perhaps on another computer: run that "
                             "command to continue it, or choose a new name to start from the beginning")
                        .arg(m_order.targetTopic));
    return found;
}

Result<bool> RunTarget::holdsPosition(const Tally& tally) const {
    if (!m_prepared.transactional || tally.sent == 0)
        return true;
    const auto offsets =
        wire::AdminClient(m_order.target).stableCommitted(groupOf(m_order.id), {{m_order.targetTopic, 0}});
    const auto found = offsets ? fromCommitted(*offsets, m_order.targetTopic).value_or(std::nullopt) : std::nullopt;
    if (found && found->tally.sent < tally.sent)
        return fail(ErrorCode::ChangedMeanwhile, Text::tr("replay %1").arg(m_order.id),
                    Text::tr("the target has acknowledged %1 messages, but has committed only %2")
                        .arg(format::count(tally.sent), format::count(found->tally.sent)));
    return found && found->tally.sent == tally.sent;
}

Result<void> RunTarget::begin() {
    if (!m_hasOpenPortion)
        TRY(m_sender.begin());
    m_hasOpenPortion = true;
    return {};
}

Result<client::Arrivals> RunTarget::commit(const TargetPosition& position) {
    if (m_order.canBeReadAgain() || m_prepared.transactional) {
        const auto offsets = TRY(toCommitted(position, m_order.targetTopic, m_prepared.target.partitions));
        TRY(m_sender.commit(groupOf(m_order.id), offsets, std::chrono::seconds(m_prepared.transactional ? 60 : 320)));
    } else {
        TRY(awaitAcknowledgements());
    }
    m_hasOpenPortion = false;
    auto arrivals = m_sender.arrivals();
    if (m_prepared.resend)
        arrivals.remove({kResendRecordTopic.toString(), 0});
    return arrivals;
}

/// It waits in slices, so that a stop does not have to wait for brokers that do not answer.
Result<void> RunTarget::awaitAcknowledgements() {
    using Clock = std::chrono::steady_clock;
    constexpr std::chrono::milliseconds kSlice{500};
    constexpr std::chrono::seconds kWaitAfterStop{5};
    auto deadline = Clock::now() + std::chrono::seconds(m_order.offsetCount() == 1 ? 30 : 60);
    for (;;) {
        const auto before = Clock::now();
        auto arrived = m_sender.commit({}, {}, kSlice);
        if (m_control.stopping())
            deadline = std::min(deadline, before + kWaitAfterStop);
        const bool isStillWaiting =
            !arrived && arrived.error().code == ErrorCode::TimedOut && Clock::now() - before >= kSlice / 2;
        if (!isStillWaiting || Clock::now() > deadline) {
            m_progress.endWaiting();
            return arrived;
        }
        m_progress.setWaiting(Text::tr("Waiting for the brokers"));
    }
}

void RunTarget::abort() {
    if (m_hasOpenPortion && (m_order.canBeReadAgain() || m_prepared.transactional))
        (void)m_sender.abort(std::chrono::seconds(10));
}

QString RunTarget::forgetPosition() {
    const auto gone = wire::AdminClient(m_order.target).deleteGroup(m_plan, groupOf(m_order.id));
    if (gone || gone.error().code == ErrorCode::NotFound)
        return {};
    return Text::tr("The group %1, which stored how far sending had come, could not be deleted. "
                    "It disappears when its offsets expire.")
        .arg(groupOf(m_order.id));
}

bool RunTarget::giveUpIdempotence(const Error& error) {
    return !m_prepared.transactional && client::mayNotBeIdempotent(error) && std::exchange(m_isIdempotent, false);
}

} // namespace models::replay
