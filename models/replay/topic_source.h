#pragma once
// The committed messages of a topic, for a replay.
//
// It starts with a scan, which reads ahead on threads of its own. But a scan skips what it cannot read and cannot seek,
// and a replay must not miss a message. So at the scan's first problem, or the first seek, a strict reader takes over
// right after the last message that was handed out.

#include "models/replay/rewriter.h"
#include "models/replay/source.h"

namespace models::wire {
struct ScanBatch;
}

namespace models::replay {

class TopicSource : public Source {
public:
    /// With `makeMasker`, no original leaves the source: a message is masked or withheld (Record::mask), and one
    /// outside the order's ranges has no content.
    /// For a few messages, a scan costs more than it saves. With `gate` and without `makeMasker`, the scan hands out
    /// whole the batches that pass.
    static Result<std::unique_ptr<Source>> open(const Order& order, const MakeMasker& makeMasker = {},
                                                bool scans = true, std::shared_ptr<const sending::BatchGate> gate = {});
    ~TopicSource() override;
    Result<void> assign(const QList<Start>& starts) override;
    Result<Batch> poll(int recordsMax, qint64 bytesMax, std::chrono::milliseconds timeout) override;

private:
    class ReadAhead;
    TopicSource(const Order& order, MakeMasker makeMasker, bool scans, std::shared_ptr<const sending::BatchGate> gate);
    [[nodiscard]] std::shared_ptr<const sending::PassedBatch> passWhole(const wire::ScanBatch& batch) const;
    /// `masker` is the calling thread's, and is made by the first call.
    void mask(QList<client::Record>& records, std::unique_ptr<masking::Masker>& masker) const;

    const client::ClientConfig m_config;
    const QString m_topic;
    const QList<Range> m_ranges;
    const MakeMasker m_makeMasker;
    const bool m_scans;
    const std::shared_ptr<const sending::BatchGate> m_gate;
    std::unique_ptr<masking::Masker> m_masker; ///< For what the strict reader returns.
    QHash<int, qint64> m_ends;                 ///< by partition
    QHash<int, qint64> m_next;                 ///< of the scan: after what was handed out
    std::unique_ptr<ReadAhead> m_scan;
    std::unique_ptr<client::RecordReader> m_reader;
};

} // namespace models::replay
