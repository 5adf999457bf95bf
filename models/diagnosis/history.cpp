#include "models/diagnosis/history.h"

#include "models/timeline/json_fields.h"

namespace models::timeline {

// A Figure starts as unknown and a Certainty as exact, so the kind has no default to leave out.
template <>
inline constexpr bool kIsWrittenWhole<Certainty> = true;

SAMSA_FIELDS(Certainty, SAMSA_FIELD(kind), SAMSA_FIELD(reason), SAMSA_FIELD(sinceMs));
SAMSA_FIELDS(Figure, SAMSA_FIELD(value), SAMSA_FIELD(certainty));
SAMSA_FIELDS(diagnosis::OpenTransaction, SAMSA_FIELD(offset), SAMSA_FIELD(id), SAMSA_FIELD(startMs),
             SAMSA_FIELD(timeoutMs), SAMSA_FIELD(hanging));
SAMSA_FIELDS(diagnosis::Retention, SAMSA_FIELD(isKnown), SAMSA_FIELD(ms), SAMSA_FIELD(bytes));
SAMSA_FIELDS(diagnosis::Log, SAMSA_FIELDS_OF(Log), SAMSA_FIELD(earlierEnds), SAMSA_FIELD(retention),
             SAMSA_FIELD(transaction));
SAMSA_FIELDS(diagnosis::PartitionHistory, SAMSA_FIELDS_OF(Progress), SAMSA_FIELD(log));
SAMSA_FIELDS(diagnosis::FetchQuota, SAMSA_FIELD(clientId), SAMSA_FIELD(user), SAMSA_FIELD(entity),
             SAMSA_FIELD(bytesPerSecond), SAMSA_FIELD(requestPercent), SAMSA_FIELD(isShared));
SAMSA_FIELDS(diagnosis::History, SAMSA_FIELDS_OF(GroupState), SAMSA_FIELD(lag), SAMSA_FIELD(problem),
             SAMSA_FIELD(idleNote), SAMSA_FIELD(partitions), SAMSA_FIELD(quotas), SAMSA_FIELD(offsetsRetentionMs),
             SAMSA_FIELD(quotasAreKnown), SAMSA_FIELD(seesTransactions));

} // namespace models::timeline

namespace models::diagnosis {

QJsonObject toJson(const History& history) {
    return timeline::encoded(history).toObject();
}

History historyFromJson(const QJsonObject& json) {
    History history;
    timeline::decode(json, history);
    return history;
}

} // namespace models::diagnosis
