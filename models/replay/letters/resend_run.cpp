#include "models/replay/letters/resend_run.h"

#include "models/deadletters/letter_plan.h"
#include "models/replay/target_topic.h"
#include "models/replay/text.h"
#include "models/wire/access_probes.h"
#include "models/wire/admin_client.h"
#include "models/wire/fetch_reader.h"
#include "models/wire/shared_connections.h"

#include <QDateTime>
#include <QDeadlineTimer>

namespace models::replay {
namespace {

/// The coordinator aborts the transaction of a crashed run after a minute, and looks for those every ten seconds.
constexpr std::chrono::seconds kRecordEndWaitMax{90};
constexpr std::chrono::seconds kPortionFlushTimeout{60};

} // namespace

using deadletters::ResendEntry;

ResendRun::ResendRun(const client::ApprovedPlan& plan, const Prepared& prepared, ReplayStore& store,
                     ReplayControl& control, RunProgress& progress)
    : m_plan(plan)
    , m_prepared(prepared)
    , m_control(control)
    , m_progress(progress)
    , m_turn(prepared, store, control, progress)
    , m_keeping(*prepared.resend)
    , m_topic{prepared.order.target, prepared.target.clusterId, m_keeping.topic, m_keeping.topicId, &store.database()} {
}

Result<void> ResendRun::awaitTurn(bool mayBeOwn) {
    if (std::exchange(m_keeping.createsRecord, false))
        TRY(createRecordTopic());
    return m_turn.await(mayBeOwn);
}

Result<void> ResendRun::createRecordTopic() {
    wire::AdminClient cluster(m_topic.config);
    const client::NewTopic topic = deadletters::newRecordTopic(m_prepared.target.brokers);
    auto usable = cluster.createTopic(m_plan, topic);
    // A login that may not create the topic gets that answer even if it exists.
    if (usable || usable.error().code == ErrorCode::AlreadyExists ||
        topicIn(TRY(cluster.metadata()), topic.name) != nullptr) {
        TRY(awaitNewTopic(cluster, topic.name, m_control));
        const auto access = wire::accessTo(m_topic.config, topic.name).value_or(wire::TopicAccess());
        if (access.mayRead && access.mayWrite)
            return {};
        usable = fail(ErrorCode::NotAuthorized, topic.name, {});
    }
    if (usable.error().code == ErrorCode::TimedOut || usable.error().code == ErrorCode::Unreachable)
        return usable;
    m_keeping.isShared = false;
    m_notes.append(localRecordText(usable.error()));
    return {};
}

Result<void> ResendRun::readRecord() {
    m_portion.clear();
    auto extents = wire::sideBySide([this] { return readExtents(); });
    const auto shared = TRY(readToEnd());
    TRY(extents.get());
    if (shared.isDenied && std::exchange(m_keeping.isShared, false))
        m_notes.append(localRecordText({ErrorCode::NotAuthorized, {}, {}, 0}));
    m_record = TRY(deadletters::resendRecordOf(m_topic, shared));
    m_expired = m_record.expiredKeys(m_firsts);
    return m_keeping.editedLetter ? takeEditedLetter() : Result<void>();
}

/// The run knows a draft's only message by its number. Passing over it would look like success.
Result<void> ResendRun::takeEditedLetter() {
    const client::Record& letter = *m_keeping.editedLetter;
    noteLetter(letter);
    auto noted = m_noted.take({letter.partition, letter.offset});
    noted.isRepaired = m_keeping.isEditChanged;
    m_noted.insert({0, m_prepared.order.ranges.first().first}, noted);
    for (const auto& resend : m_record.resendsOf(noted.identity))
        if (!m_prepared.order.options.includesSent && resend.run != m_prepared.order.id)
            return fail(ErrorCode::ChangedMeanwhile, Text::tr("send to %1").arg(m_prepared.order.targetTopic),
                        Text::tr("%1 has sent this dead letter again in the meantime").arg(resend.sender));
    return {};
}

Result<deadletters::SharedEntries> ResendRun::readToEnd() {
    for (const QDeadlineTimer deadline(kRecordEndWaitMax);;) {
        auto shared = TRY(deadletters::readSharedEntries(m_topic.config, ResendEntry::keyPrefix(m_topic.name)));
        if (!shared.isBehind) {
            m_progress.endWaiting();
            return shared;
        }
        const QString why = Text::tr("a transaction is open in %1").arg(kResendRecordTopic);
        m_progress.setWaiting(why);
        if (m_control.stopping() || deadline.hasExpired())
            return fail(m_control.stopping() ? ErrorCode::Cancelled : ErrorCode::TimedOut,
                        Text::tr("find out which dead letters were already sent again"), why);
    }
}

/// A partition that does not answer gets the offset 0, with which nothing expires.
Result<void> ResendRun::readExtents() {
    const auto reader = TRY(wire::openReader(m_topic.config, m_topic.name));
    const auto state = TRY(reader->topicState(kPortionFlushTimeout));
    QList<int> partitions;
    for (const auto& each : state.partitions)
        if (each.leader >= 0)
            partitions.append(each.partition);
    const auto byPartition = [count = state.partitions.size()](const QList<client::OffsetResult>& answers) {
        QList<qint64> offsets(count);
        for (const auto& each : answers)
            offsets[each.partition.partition] = std::max<qint64>(0, each.offset);
        return offsets;
    };
    const auto [firsts, ends] = wire::partitionEnds(*reader, m_topic.name, partitions, false);
    m_firsts = byPartition(TRY(firsts));
    m_ends = byPartition(TRY(ends));
    return {};
}

void ResendRun::noteLetter(const client::Record& letter) {
    const auto failure = deadletters::deadLetterOf(letter.headers).value_or(deadletters::DeadLetter());
    m_noted.insert({letter.partition, letter.offset}, {deadletters::identityOf(failure, letter), failure.group});
}

bool ResendRun::wasSent(int partition, qint64 offset) {
    auto resends = m_record.resendsOf(m_noted.value({partition, offset}).identity);
    if (m_prepared.order.options.includesSent)
        resends.removeIf([this](const deadletters::Resend& each) { return each.run != m_prepared.order.id; });
    if (resends.isEmpty())
        return false;
    m_sentByOthers[resends.last().sender].insert({partition, offset});
    m_noted.remove({partition, offset});
    return true;
}

void ResendRun::noteSent(int partition, qint64 offset, bool isRepaired) {
    m_portion.emplace_back(m_noted.take({partition, offset})).isRepaired |= isRepaired;
}

QList<ResendEntry> ResendRun::entriesAt(const QList<client::StoredAt>& places) const {
    const QString sender = deadletters::senderNameOf(m_topic.config);
    const qint64 now = QDateTime::currentMSecsSinceEpoch();
    QList<ResendEntry> entries;
    std::map<std::tuple<int, client::TopicPartition, QString, bool>, qsizetype>
        newest; // The index of each kind's entry.
    for (qsizetype i = 0; i < m_portion.size(); ++i) {
        const auto& [letter, group, isRepaired] = m_portion[i];
        const client::StoredAt stored = places.value(i);
        const auto [at, isNew] = newest.try_emplace({letter.partition, stored.place, group, isRepaired});
        if (isNew || entries[at->second].letters.size() >= ResendEntry::kLettersMax) {
            const QString targetId =
                (m_prepared.goesBack() ? m_prepared.originals.value(stored.place.topic) : m_prepared.target).topicId;
            at->second = entries.size();
            entries.append({m_topic.name, m_topic.id, letter.partition, m_prepared.order.id, sender, now, isRepaired,
                            group, stored.place, targetId, m_ends});
        }
        entries[at->second].letters.append({letter.offset, letter.timestampMs, letter.original, stored.offset});
    }
    return entries;
}

Result<void> ResendRun::write(sending::Sender& sender) {
    m_written = entriesAt(TRY(sender.flush(kPortionFlushTimeout)));
    if (!m_keeping.isShared)
        return {};
    const auto send = [&sender](const QByteArray& key, const std::optional<QByteArray>& value) {
        client::Record entry;
        entry.timestampMs = QDateTime::currentMSecsSinceEpoch();
        entry.key = key;
        entry.value = value;
        return sender.sendEntry(entry, kResendRecordTopic.toString());
    };
    for (const auto& key : std::as_const(m_expired))
        TRY(send(key, std::nullopt));
    for (const auto& entry : std::as_const(m_written))
        TRY(send(entry.key(), entry.value()));
    return {};
}

Result<void> ResendRun::finishPortion() {
    m_portion.clear();
    if (m_keeping.isShared && m_expired.isEmpty())
        return {};
    return deadletters::storeLocally(m_topic, m_keeping.isShared ? QList<ResendEntry>() : m_written,
                                     std::exchange(m_expired, {}));
}

Result<void> ResendRun::finishRecoveredPortion() {
    if (m_keeping.isShared || m_written.isEmpty())
        return {};
    return deadletters::storeLocally(m_topic, m_written, {});
}

QStringList ResendRun::notes() const {
    using deadletters::LeftOutLetters;
    QStringList notes = m_notes;
    for (const auto& [sender, places] : m_sentByOthers.asKeyValueRange())
        notes << LeftOutLetters{LeftOutLetters::Reason::AlreadySent, sender, {places.size()}}.sentence();
    return notes;
}

} // namespace models::replay
