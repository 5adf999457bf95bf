#include "models/series/levelling.h"

#include "models/series/metrics_store.h"

#include <algorithm>
#include <vector>

namespace models::series {
namespace {

/// Neighbouring columns, each of which has few messages.
class SparseColumns {
public:
    SparseColumns(std::span<Bucket> columns, double messageAmount)
        : m_columns(columns)
        , m_messageAmount(messageAmount) {
        for (std::size_t i = 0; i < columns.size(); ++i) {
            m_before.push_back(m_before.back() + messagesIn(columns[i], messageAmount));
            if (columns[i].mean > 0)
                m_written.push_back(i);
        }
    }

    static double messagesIn(const Bucket& column, double messageAmount) {
        return column.mean * static_cast<double>(column.endMs - column.startMs) / 1000 / messageAmount;
    }

    /// Levels each run between two silences.
    void level() {
        constexpr std::size_t kWrittenMin = 5;
        constexpr double kMissedMessagesMax = 8;
        std::size_t runFrom = 0, firstWritten = 0;
        for (std::size_t next = 0; next <= m_written.size(); ++next) {
            const std::size_t idleFrom = next == 0 ? 0 : m_written[next - 1] + 1;
            const std::size_t idleTo = next == m_written.size() ? m_columns.size() : m_written[next];
            const bool isSilence = static_cast<double>(idleTo - idleFrom) * densityAround(next) > kMissedMessagesMax;
            if (!isSilence && next < m_written.size())
                continue;
            if (next - firstWritten >= kWrittenMin)
                levelRun(runFrom, isSilence ? idleFrom : idleTo);
            runFrom = idleTo;
            firstWritten = next;
        }
    }

private:
    /// The messages a column on the busier side of the idle columns before `m_written[next]`.
    [[nodiscard]] double densityAround(std::size_t next) const {
        constexpr std::size_t kCompared = 8;
        const auto densityOf = [this](std::size_t from, std::size_t to) {
            if (to - from < 2)
                return 0.0;
            const std::size_t first = m_written[from], last = m_written[to - 1];
            return (m_before[last + 1] - m_before[first + 1]) / static_cast<double>(last - first);
        };
        return std::max(densityOf(next - std::min(next, kCompared), next),
                        densityOf(next, std::min(m_written.size(), next + kCompared)));
    }

    void levelRun(std::size_t runFrom, std::size_t runTo) {
        for (std::size_t i = runFrom; i < runTo; ++i) {
            std::size_t from = i, to = i + 1;
            while (m_before[to] - m_before[from] < kMessagesForRate && to - from < runTo - runFrom) {
                from -= from > runFrom ? 1 : 0;
                to += to < runTo ? 1 : 0;
            }
            const auto ms = static_cast<double>(m_columns[to - 1].endMs - m_columns[from].startMs);
            m_columns[i].mean = (m_before[to] - m_before[from]) * m_messageAmount * 1000 / ms;
        }
    }

    std::span<Bucket> m_columns;
    double m_messageAmount;
    std::vector<double> m_before{0};    ///< The messages before each column, and at last their total.
    std::vector<std::size_t> m_written; ///< The columns that have messages.
};

} // namespace

QList<Bucket> levelled(QList<Bucket> buckets, double messageAmount) {
    if (messageAmount <= 0)
        return buckets;
    const auto isSparse = [messageAmount](const Bucket& each) {
        return !each.isGap() && SparseColumns::messagesIn(each, messageAmount) < kMessagesForRate;
    };
    const std::span all(buckets.data(), static_cast<std::size_t>(buckets.size()));
    for (auto first = all.begin(); first != all.end();) {
        const auto last = std::find_if_not(first, all.end(), isSparse);
        if (first != last)
            SparseColumns({first, last}, messageAmount).level();
        first = std::find_if(last, all.end(), isSparse);
    }
    return buckets;
}

double messageAmountOf(const MetricsStore& store, const SeriesKey& key) {
    if (key.quantity != Quantity::BytesPerSecond)
        return isLevel(key.quantity) ? 0 : 1;
    const Series* bytes = store.series(key);
    const Series* messages = store.series({Quantity::MessagesPerSecond, key.scope, key.entity});
    if (bytes == nullptr || messages == nullptr)
        return 0;
    const double count = totalOf(messages->pieces(), bytes->firstMs(), bytes->lastMs()).amount;
    return count > 0 ? totalOf(bytes->pieces(), bytes->firstMs(), bytes->lastMs()).amount / count : 0;
}

} // namespace models::series
