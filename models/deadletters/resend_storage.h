#pragma once
// Where the record of resends is kept: in the cluster's topic kResendRecordTopic, or in samsa.db if the login cannot
// use that topic. An entry is in only one of them, so a rewind of the cluster leaves no copy behind. The calls block.

#include "models/base/failure_names.h"
#include "models/client/client_config.h"
#include "models/deadletters/resend_record.h"
#include "models/store/database.h"

namespace models::deadletters {

struct LetterTopic {
    client::ClientConfig config;
    QString clusterId;
    QString name;
    QString id;                          ///< It is empty if the brokers do not report it.
    store::Database* database = nullptr; ///< It may be null.
};
/// `metadata` is that of the cluster at `config`.
LetterTopic letterTopicIn(const client::ClusterMetadata& metadata, const client::ClientConfig& config,
                          const QString& name, store::Database* database);

/// What the cluster's topic holds, by key.
struct SharedEntries {
    QMap<QByteArray, QByteArray> values = {};
    bool isDenied = false; ///< The login may not read it.
    bool isBehind = false; ///< An open transaction hides its end.
};
/// Reads the committed entries that start with `keyPrefix`. It waits a few seconds for open transactions, which may
/// belong to any dead-letter topic.
Result<SharedEntries> readSharedEntries(const client::ClientConfig& config, const QByteArray& keyPrefix = {});

/// Joins the shared entries of this topic with those in samsa.db.
Result<ResendRecord> resendRecordOf(const LetterTopic& topic, const SharedEntries& shared);
Result<ResendRecord> readResendRecord(const LetterTopic& topic);
/// ResendRecord::resendsOf() for one letter, as `topic` has it.
Result<QList<Resend>> readResendsOf(const client::ClientConfig& config, store::Database* database, const QString& topic,
                                    const client::Record& letter);

/// The name under which a login is recorded as the sender.
QString senderNameOf(const client::ClientConfig& config);
client::NewTopic newRecordTopic(int brokers);

/// Adds entries to samsa.db and deletes those with the `expired` keys, all or nothing.
Result<void> storeLocally(const LetterTopic& topic, const QList<ResendEntry>& entries, const QByteArrayList& expired);
/// A text that changes whenever the topic's entries in samsa.db do.
QString localRevision(const LetterTopic& topic);

} // namespace models::deadletters
