#include "models/replay/letters/resend_plan.h"

#include "models/deadletters/resend_storage.h"
#include "models/replay/facts.h"
#include "models/replay/message_fetch.h"
#include "models/replay/one_time_source.h"
#include "models/replay/run/replay_position.h"
#include "models/replay/target_topic.h"
#include "models/replay/text.h"
#include "models/wire/access_probes.h"
#include "models/wire/admin_client.h"
#include "models/wire/batch_producer.h"
#include "models/wire/shared_connections.h"

namespace models::replay {
namespace {

/// Returns whether the record's topic has to be created, or why the login cannot use it. What cannot be found out now
/// is left to the run.
Result<bool> probeRecordTopic(const client::ClientConfig& config, int brokers) {
    const auto access = wire::accessTo(config, kResendRecordTopic.toString());
    if (!access && access.error().code == ErrorCode::NotAuthorized)
        return std::unexpected(access.error());
    if (!access)
        return true;
    if (!access->mayRead || !access->mayWrite)
        return fail(ErrorCode::NotAuthorized, kResendRecordTopic.toString(), {});
    if (access->exists)
        return false;
    const auto creation = wire::checkTopicCreation(config, deadletters::newRecordTopic(brokers));
    if (!creation &&
        QList{ErrorCode::NotAuthorized, ErrorCode::Refused, ErrorCode::Invalid}.contains(creation.error().code))
        return std::unexpected(creation.error());
    return true;
}

/// A login that may not read the record does not know what others have sent.
QList<Finding> checkHiddenRecord(const Prepared& prepared) {
    const QString topic = kResendRecordTopic.toString();
    const auto access = wire::accessTo(prepared.order.target, topic);
    if (access && access->mayRead)
        return {};
    const QString text =
        Text::tr("This login may not read %1, so dead letters that others have already sent may be sent again.")
            .arg(topic);
    if (!access) // The login may not even know whether the topic exists.
        return {Finding{Finding::Level::Warning, text}};
    const auto ends = wire::AdminClient(prepared.order.target).offsetsQuickly({{.partition = {topic, 0}}});
    const bool hasEntries = ends && !ends->isEmpty() && !ends->first().error && ends->first().offset > 0;
    if (hasEntries && !prepared.earlier)
        return {Finding::harm(HarmKind::Duplicates, text)};
    return {Finding{Finding::Level::Warning, text}};
}

/// Unless the record is part of the transaction, a run that is at work or has crashed may be a portion ahead of it.
QList<Finding> checkUnrecordedPortions(const Prepared& prepared, ReplayStore& store) {
    constexpr int kUnfinishedMax = 200;
    QList<Finding> findings;
    for (const auto& replay : store.newest(kUnfinishedMax, true).value_or(QList<StoredReplay>())) {
        const bool isOfTheseLetters = replay.sourceServers == prepared.order.source.bootstrapServers &&
                                      replay.sourceTopic == prepared.resend->topic &&
                                      replay.targetTopic == replay.sourceTopic;
        if (isOfTheseLetters && replay.state == ReplayState::Running &&
            !(replay.transactional && prepared.resend->isShared))
            findings.append(Finding::harm(HarmKind::Duplicates,
                                          Text::tr("Replay %1 of these dead letters is unfinished. Its last batch may "
                                                   "count as open and arrive twice, so continue it first.")
                                              .arg(replay.id)));
    }
    return findings;
}

} // namespace

QString transactionalIdOfLetters(const QString& topic) {
    return groupOf(QStringLiteral("letters:") + topic); // No replay has a colon in its name.
}

QList<Finding> planResend(Prepared& prepared, const client::TopicState& topic, ReplayStore& store) {
    const client::ClientConfig& config = prepared.order.target;
    auto isDenied = wire::sideBySide([&config, &topic, asks = prepared.transactional && !prepared.earlier] {
        return asks && wire::isTransactionalIdDenied(config, transactionalIdOfLetters(topic.name));
    });
    const auto creates = probeRecordTopic(config, prepared.target.brokers);
    prepared.resend = {topic.name, topic.topicId, creates.has_value(), creates.value_or(false)};
    if (isDenied.get()) {
        prepared.target.deniesTransactions = true;
        prepared.transactional = false;
    }

    QList<Finding> findings;
    if (!creates)
        findings.append({Finding::Level::Warning, localRecordText(creates.error())});
    else if (*creates)
        findings.append({Finding::Level::Note,
                         Text::tr("Samsa will create the topic %1 to record what was sent.").arg(kResendRecordTopic)});
    else
        findings.append({Finding::Level::Detail,
                         Text::tr("The topic %1 records which dead letters were sent again.").arg(kResendRecordTopic)});
    if (!creates && !prepared.order.options.includesSent)
        findings += checkHiddenRecord(prepared);
    if (creates && !prepared.transactional)
        findings.append({Finding::Level::Note, Text::tr("Without transactions, a colleague who sends the same dead "
                                                        "letters at the same time would duplicate them.")});
    if (!prepared.earlier && !prepared.order.options.includesSent)
        findings += checkUnrecordedPortions(prepared, store);
    return findings;
}

Result<void> planEditedLetter(Prepared& prepared, ReplayStore& store, const operations::Context& context) {
    Order& order = prepared.order;
    const auto edited = order.oneTimeSource->editedLetter();
    if (!edited)
        return {};
    wire::AdminClient cluster(order.target);
    const auto answers = TRY(askFirst(cluster, order.targetTopic));
    const auto* topic = topicIn(answers.metadata, edited->place.topic);
    if (topic == nullptr)
        return {};
    const auto letter = fetchMessage(order.target, topic->name, edited->place.partition, edited->offset).result();
    if (!letter) // A letter that has expired needs no record.
        return letter.error().code == ErrorCode::NotFound ? Result<void>() : std::unexpected(letter.error());
    store = ReplayStore({std::shared_ptr<void>(), TRY(context.backend<store::Database>())}); // The context owns it.
    const auto resends = TRY(deadletters::readResendsOf(order.target, &store.database(), topic->name, *letter));
    order.options.includesSent = !resends.isEmpty();
    if (!resends.isEmpty())
        prepared.findings.append(Finding::harm(
            HarmKind::Duplicates, Text::tr("%1 has already sent it again. Sending it once more creates a duplicate.")
                                      .arg(resends.last().sender)));
    if (order.id.isEmpty())
        order.id = newReplayId();
    prepared.target = TRY(targetFacts(order, cluster, answers));
    prepared.transactional = prepared.target.transactions.value_or(true) && !prepared.target.transactionsMustWait();
    prepared.findings += planResend(prepared, *topic, store);
    prepared.resend->editedLetter = *letter;
    prepared.resend->isEditChanged = edited->isChanged;
    return {};
}

QString localRecordText(const Error& why) {
    if (why.code == ErrorCode::NotAuthorized)
        return Text::tr("Only this computer will know that these dead letters were sent, because the shared record "
                        "needs the ACLs Read and Write on the topic %1, and Create if it is missing.")
            .arg(kResendRecordTopic);
    return Text::tr("Only this computer will know that these dead letters were sent, because the topic %1 cannot be "
                    "created (%2).")
        .arg(kResendRecordTopic, why.why);
}

} // namespace models::replay
