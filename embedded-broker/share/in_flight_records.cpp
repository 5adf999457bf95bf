#include "embedded-broker/share/in_flight_records.h"

#include <algorithm>

namespace broker::share {

namespace {

std::int64_t completeOffsetsIn(const InFlightRecords::Entry& entry) {
    return isDeliveryComplete(entry.second.state) ? entry.second.last - entry.first + 1 : 0;
}

} // namespace

InFlightRecords::Range InFlightRecords::touching(Offset first, Offset last) {
    if (first > last)
        return {m_runs.end(), m_runs.end()};
    auto from = m_runs.upper_bound(first);
    if (from != m_runs.begin() && std::prev(from)->second.last >= first)
        --from;
    return {from, m_runs.upper_bound(last)};
}

InFlightRecords::Range InFlightRecords::exactly(Offset first, Offset last) {
    splitAt(first);
    if (last < end())
        splitAt(last + 1);
    return touching(first, last);
}

void InFlightRecords::splitAt(Offset offset) {
    const auto next = m_runs.lower_bound(offset);
    if (next == m_runs.begin())
        return;
    auto& before = std::prev(next)->second;
    if (before.last < offset)
        return;
    m_runs.emplace_hint(next, offset, before);
    before.last = offset - 1;
}

Offset InFlightRecords::firstAcquirable() {
    m_searchFrom = std::max(m_searchFrom, m_start);
    for (const auto& [first, run] : touching(m_searchFrom, end())) {
        if (first > m_searchFrom || run.isAvailable())
            break;
        m_searchFrom = run.last + 1;
    }
    return m_searchFrom;
}

void InFlightRecords::add(Offset first, InFlightRun run) {
    m_complete += completeOffsetsIn(*m_runs.emplace(first, std::move(run)).first);
}

void InFlightRecords::change(Entry& entry, RecordState state, bool writing) {
    m_complete -= completeOffsetsIn(entry);
    entry.second.state = state;
    entry.second.writing = writing;
    m_complete += completeOffsetsIn(entry);
    if (entry.second.isAvailable())
        m_searchFrom = std::min(m_searchFrom, entry.first);
}

void InFlightRecords::advance() {
    Offset next = m_start;
    for (const auto& [first, run] : m_runs) {
        if (first != next || run.writing || !isDeliveryComplete(run.state))
            break;
        next = run.last + 1;
    }
    dropBefore(next);
}

void InFlightRecords::dropBefore(Offset offset) {
    if (offset <= m_start)
        return;
    splitAt(offset);
    while (!m_runs.empty() && m_runs.begin()->first < offset) {
        m_complete -= completeOffsetsIn(*m_runs.begin());
        m_runs.erase(m_runs.begin());
    }
    m_start = offset;
}

} // namespace broker::share
