#pragma once
// Client quotas: their names and values as people write them, and which one applies to a client. Pure.

#include "models/base/plain_table.h"
#include "models/client/admin_types.h"

namespace models::maintenance {

inline const QString kQuotaUser = QStringLiteral("user");
inline const QString kQuotaClient = QStringLiteral("client-id");
inline const QString kQuotaAddress = QStringLiteral("ip");

struct QuotaKind {
    QString key; ///< Kafka's name
    QString title;
    QString example;
    bool ofAddress = false;
};
QList<QuotaKind> quotaKinds();

/// "user alice, each client"
QString entityText(const client::QuotaEntity& entity);
/// Different for different entities, whatever their names are.
QString entityKey(const client::QuotaEntity& entity);
/// {"user": "alice", "client-id": null}, where null is the default. The audit log stores this form.
QJsonObject entityJson(const client::QuotaEntity& entity);
/// "10 MiB/s", "50 %"; exact.
QString limitText(const QString& key, double value);
/// Reads what limitText() writes, and plain numbers.
Result<double> parseLimit(const QString& key, const QString& typed);
/// Without the "User:" that principals have in ACLs: Kafka would take it for part of the name.
QString quotaUser(const QString& typed);
/// Exact, in the unit that gives the smallest number.
QString byteRateText(qint64 bytesPerSecond);
/// "50 MB/s", "1 GiB": positive bytes per second.
Result<qint64> parseByteRate(const QString& typed);

struct QuotaSubject {
    QString user; ///< empty: not logged in
    QString client;
    QString address;
};
/// The quotas that match and limit `key`, in Kafka's order of precedence: the first one applies.
QList<client::Quota> matchingQuotas(const QList<client::Quota>& all, const QuotaSubject& subject, const QString& key);

PlainTable quotaTable(const QList<client::Quota>& all);
/// One row per kind of limit, with its value and where that comes from.
PlainTable effectiveQuotaTable(const QList<client::Quota>& all, const QuotaSubject& subject);

} // namespace models::maintenance
