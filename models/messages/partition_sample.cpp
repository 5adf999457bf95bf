#include "models/messages/partition_sample.h"

#include "models/wire/fetch_reader.h"

#include <QCoreApplication>

namespace models::messages {
namespace {

struct PartitionSampleText {
    Q_DECLARE_TR_FUNCTIONS(PartitionSample)
};

constexpr std::chrono::seconds kSamplePatience{10};

} // namespace

Result<PartitionSample> PartitionSample::open(const client::ClientConfig& config, const QString& topic, int partition,
                                              bool committed) {
    PartitionSample sample;
    sample.m_reader = TRY(wire::openReader(config, topic, committed, true));
    sample.m_topic = topic;
    sample.m_partition = partition;
    const auto extent = TRY(sample.m_reader->extent(partition, kSamplePatience));
    std::tie(sample.m_begin, sample.m_end) = extent;
    return sample;
}

Result<QList<client::Record>> PartitionSample::from(qint64 offset, qsizetype count) {
    return TRY(read(std::max(offset, m_begin), m_end, count)).records;
}

Result<QList<client::Record>> PartitionSample::before(qint64 offset, qint64 count) {
    constexpr qint64 kShrinkBy = 16;
    for (;; count = std::max<qint64>(1, count / kShrinkBy)) {
        auto portion = TRY(read(std::max(m_begin, offset - count), std::min(offset, m_end), count));
        if (!portion.isTooLarge || count == 1)
            return std::move(portion.records);
    }
}

Result<PartitionSample::Portion> PartitionSample::read(qint64 first, qint64 until, qsizetype count) {
    Portion portion;
    if (first >= until)
        return portion;
    TRY(m_reader->assign({{m_partition, first}}));
    Error problem{ErrorCode::TimedOut, PartitionSampleText::tr("read partition %1 of %2").arg(m_partition).arg(m_topic),
                  PartitionSampleText::tr("the broker did not answer in time")};
    qint64 bytes = 0;
    const auto deadline = std::chrono::steady_clock::now() + kSamplePatience;
    while (std::chrono::steady_clock::now() < deadline) {
        const auto batch = TRY(m_reader->poll(static_cast<int>(count), kBytesMax, std::chrono::milliseconds(200)));
        for (const auto& record : batch.records) {
            if (record.offset >= until)
                return portion;
            portion.records.append(record);
            if (portion.records.size() == count || record.offset + 1 == until)
                return portion;
            bytes += record.sizeBytes();
            portion.isTooLarge = bytes > kBytesMax;
            if (portion.isTooLarge)
                return portion;
        }
        if (!batch.endReached.isEmpty())
            return portion;
        for (const auto& error : batch.failed) {
            problem = error;
            if (error.code != ErrorCode::Unreachable && error.code != ErrorCode::TimedOut &&
                error.code != ErrorCode::Busy)
                return std::unexpected(error);
        }
    }
    return std::unexpected(problem);
}

} // namespace models::messages
