#include "models/search/found_records.h"

#include "models/base/task.h"

#include <algorithm>
#include <memory>
#include <utility>

namespace models::search {

void FoundRecords::clear() {
    // A hundred thousand messages take longer to be forgotten than a turn of the interface thread may: elsewhere.
    auto old = std::make_shared<std::pair<decltype(m_rows), decltype(m_index)>>(std::exchange(m_rows, {}), std::exchange(m_index, {}));
    task::start([old = std::move(old)]() mutable { old.reset(); }, task::Lane::Ordered);
    m_anchor = 0;
    m_atBottom = false;
    m_sorted = false;
    emit reset();
}

void FoundRecords::reorder(const QList<int>& order, int top) {
    if (order.size() != rowCount())
        return;
    m_sorted = true;
    if (top >= 0 && std::ranges::is_sorted(order))
        return;
    m_anchor = 0;
    std::deque<Row> rows;
    for (const int before : order) {
        const auto after = static_cast<int>(rows.size());
        if (before == top)
            m_anchor = after;
        m_index[idAt(before)] = after;
        rows.push_back(std::move(m_rows[static_cast<std::size_t>(before)]));
    }
    m_rows = std::move(rows);
    m_atBottom = false;
    emit reset();
}

messages::RowId FoundRecords::idAt(int index) const {
    const auto& [record, source] = m_rows.at(static_cast<std::size_t>(index));
    return {record.partition, record.offset, source};
}

void FoundRecords::append(QList<client::Record> records, int source) {
    if (records.isEmpty())
        return;
    const int before = rowCount();
    m_sorted = false;
    for (auto& record : records) {
        m_index.insert({record.partition, record.offset, source}, rowCount());
        m_rows.push_back({std::move(record), source});
    }
    if (before == 0) {
        m_anchor = 0;
        m_atBottom = false;
        emit reset(); // the first of them becomes the current one
    } else {
        emit rowsInserted(before, rowCount() - before);
    }
}

void FoundRecords::goToFraction(double fraction) {
    m_anchor = qBound(0, static_cast<int>(fraction * rowCount()), qMax(0, rowCount() - 1));
    m_atBottom = false;
    emit reset();
}

void FoundRecords::goToEnd() {
    m_anchor = qMax(0, rowCount() - 1);
    m_atBottom = true;
    emit reset();
}

} // namespace models::search
