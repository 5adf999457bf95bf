#pragma once
// Decides which stored batches a copy sends as they are. It looks at every message of a batch where it lies, and lets
// the batch pass only if Sender::send() would have sent each of them unchanged to the same partition, without a word.
// The messages of any other batch go through send(). Only a Sender makes a gate. Any thread may use it.

#include "models/client/partitioner.h"
#include "models/wire/whole_batch.h"

#include <QByteArrayList>
#include <memory>

namespace models::sending {

class PassedBatch {
public:
    [[nodiscard]] const wire::WholeBatch& batch() const { return m_batch; }
    /// The size of its keys, values and headers.
    [[nodiscard]] qint64 contentBytes() const { return m_contentBytes; }
    /// It is empty unless the target may be compacted.
    [[nodiscard]] const QByteArrayList& keys() const { return m_keys; }

private:
    friend class BatchGate;
    PassedBatch() = default;

    wire::WholeBatch m_batch;
    qint64 m_contentBytes = 0;
    QByteArrayList m_keys;
};

class BatchGate {
public:
    /// Returns null if the messages have to be sent one by one. The caller has checked the batch's CRC.
    [[nodiscard]] std::shared_ptr<const PassedBatch> pass(const wire::ScanBatch& batch) const;

private:
    friend class Sender;
    struct Rules {
        /// If it is set, each key must be in the partition that it chooses among `partitionCount`.
        std::optional<client::Partitioner> partitioner = {};
        int partitionCount = 0;
        bool needsKeys = false;
        bool routesTombstones = false;
        qint64 expiredBeforeMs = 0;
        qint64 bytesMax = 0;
        QString codec = {};      ///< If it is not empty, the user has chosen it.
        QString topicCodec = {}; ///< If it is not empty, the broker stores every batch with it.
    };
    explicit BatchGate(Rules rules)
        : m_rules(std::move(rules)) {}
    [[nodiscard]] bool fits(const wire::ScanBatch& batch) const;
    [[nodiscard]] bool admits(const wire::RawRecord& record, int partition) const;

    const Rules m_rules;
};

} // namespace models::sending
