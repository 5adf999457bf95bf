#include "models/changes/masked_messages.h"

#include "models/changes/cluster_reads.h"
#include "models/changes/text.h"
#include "models/operations/harm.h"
#include "models/store/database.h"

#include <algorithm>

namespace models::changes {
namespace {

// A plan relies on whether its messages are masked. As assumptions, these facts reach batches and wrapping changes.
constexpr QLatin1String kMaskedMessagesKey("masked-messages:");
constexpr QLatin1String kUnmaskedMessagesKey("unmasked-messages:");

QString maskedHarmText(const ArrivingMessages& messages, bool isFromMaskedCopy, const QString& cluster) {
    QStringList sentences;
    if (isFromMaskedCopy)
        sentences << Text::tr("The source holds a masked copy, and %1 is protected.").arg(cluster);
    else if (!messages.fields.isEmpty())
        sentences << Text::tr("These messages have masked values in %1, and %2 is protected.")
                         .arg(someOf(messages.fields), cluster);
    else
        sentences << Text::tr("These messages are masked, and %1 is protected.").arg(cluster);
    sentences << Text::tr("Its consumers would take the substitutes for real values.");
    if (messages.mayBeRepair)
        sentences << Text::tr("To repair messages and keep their real values, use samsa replay --set.");
    return sentences.join(u' ');
}

} // namespace

Result<bool> admitMessages(operations::Context& context, operations::Plan& plan, const ArrivingMessages& messages) {
    const bool isFromMaskedCopy = TRY(holdsMaskedMessages(context, messages.sourceTopicId));
    const bool areMasked = messages.areMasked || isFromMaskedCopy;
    for (const auto& topic : messages.topics)
        plan.assumptions.append({(areMasked ? kMaskedMessagesKey : kUnmaskedMessagesKey) + topic, {}, {}, {}});
    const auto& cluster = context.cluster();
    if (!areMasked || !cluster.isProtected || (messages.isWithinCluster && !messages.areMasked))
        return false;
    const operations::Harm harm{operations::HarmKind::Masked, maskedHarmText(messages, isFromMaskedCopy, cluster.name)};
    if (!plan.harms.contains(harm))
        plan.harms.prepend(harm);
    return true;
}

bool hasAdmittedMessages(const operations::Plan& plan) {
    return std::ranges::any_of(plan.assumptions, [](const operations::Assumption& each) {
        return each.key.startsWith(kMaskedMessagesKey) || each.key.startsWith(kUnmaskedMessagesKey);
    });
}

void rememberMaskedTopics(operations::Context& context, const operations::Plan& plan) {
    QStringList topics;
    for (const auto& assumption : plan.assumptions)
        if (assumption.key.startsWith(kMaskedMessagesKey))
            topics.append(assumption.key.sliced(kMaskedMessagesKey.size()));
    if (topics.isEmpty())
        return;
    const auto database = context.backend<store::Database>();
    const auto metadata = metadataOf(context);
    if (!database || !metadata)
        return;
    QStringList ids;
    for (const auto& topic : metadata->topics)
        if (topics.contains(topic.name))
            ids.append(topic.topicId);
    (void)rememberMaskedTopics(**database, ids);
}

Result<void> rememberMaskedTopics(store::Database& database, const QStringList& topicIds) {
    const auto write = [topicIds](store::Connection& connection) -> Result<bool> {
        for (const auto& id : topicIds)
            if (!id.isEmpty())
                TRY(connection.execute("INSERT OR IGNORE INTO masked_topic VALUES (?)", {id}));
        return true;
    };
    TRY(database.run<bool>(write).result());
    return {};
}

Result<bool> holdsMaskedMessages(operations::Context& context, const QString& topicId) {
    // Without a database, the pipeline applies nothing.
    const auto database = topicId.isEmpty() ? nullptr : context.backend<store::Database>().value_or(nullptr);
    if (database == nullptr)
        return false;
    const auto read = [topicId](store::Connection& connection) -> Result<bool> {
        return !TRY(connection.query("SELECT 1 FROM masked_topic WHERE topic_id=?", {topicId})).isEmpty();
    };
    return database->run<bool>(read).result();
}

} // namespace models::changes
