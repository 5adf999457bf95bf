#pragma once
// Messages into a file. Blocking: a job.

#include "models/base/job.h"
#include "models/client/client_config.h"
#include "models/client/kafka_types.h"
#include "models/serdes/decoder.h"
#include "models/wire/record_cursor.h"

#include <QList>
#include <QMap>

namespace models::messages {

enum class ExportFormat {
    JsonLines,    ///< as `samsa search` prints them: every byte comes back
    DecodedLines, ///< the same with what keys and values say: Avro, Protobuf and others as JSON
    Csv,          ///< for spreadsheets: what they would run or convert gets a ' before it
    ExactCsv,     ///< the text itself
};

/// For DecodedLines; without them what describes itself is decoded.
struct Decoders {
    std::shared_ptr<const serdes::Decoder> key, value;
};

/// The messages of aborted and open transactions, by partition and offset.
using Transactions = QMap<std::pair<int, qint64>, wire::TransactionState>;
/// Reads each partition again from the first of these messages to the last, so they should lie close together.
Result<Transactions> readTransactions(const client::ClientConfig& config, const QString& topic,
                                      const QList<client::Record>& records);

struct ExportedTopic {
    QString name = {};
    Decoders decoders = {};
    Transactions transactions = {};
    [[nodiscard]] wire::TransactionState transactionOf(const client::Record& record) const {
        return transactions.value({record.partition, record.offset}, wire::TransactionState::Settled);
    }
};
/// How many of the messages are of aborted or open transactions. If there are any, tables get a column `transaction`.
qint64 countUnsettled(const QList<client::Record>& records, const QList<int>& sources,
                      const QList<ExportedTopic>& topics);

/// Messages of several topics: `sources` has an index into `topics` for each record.
Result<qint64> exportMessages(const QList<client::Record>& records, const QList<int>& sources,
                              const QList<ExportedTopic>& topics, const QString& path, ExportFormat format,
                              JobControl& control);

/// How many were written. The file is there whole or not at all. Bytes that are no text are base64, and a column says so.
Result<qint64> exportMessages(const QList<client::Record>& records, const QString& topic, const QString& path,
                              ExportFormat format, JobControl& control, const Decoders& decoders = {});

} // namespace models::messages
