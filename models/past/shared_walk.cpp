#include "models/past/shared_walk.h"

namespace models::past {

std::string_view SharedWalk::Fetched::from(qint64 first, qint64 bytesMax) const {
    const auto batch = std::ranges::upper_bound(batches, first, {}, &wire::BatchEnd::nextOffset);
    const qint64 begin = batch == batches.begin() ? 0 : std::prev(batch)->position;
    const qint64 end = std::clamp(begin + bytesMax, batch->position, batches.last().position);
    return {bytes.constData() + begin, static_cast<std::size_t>(end - begin)};
}

SharedWalk::SharedWalk(std::shared_ptr<wire::OffsetsTopic> cluster, const QHash<QString, wire::PresentGroup>& present,
                       Cost& spent)
    : m_cluster(std::move(cluster))
    , m_present(present)
    , m_spent(spent) {}

void SharedWalk::beginPartition() {
    m_positions.clear();
    m_fetched.clear();
    m_failure.reset();
}

qint64 SharedWalk::keptBytes() const {
    qint64 bytes = 0;
    for (const Fetched& each : m_fetched)
        bytes += each.bytes.size();
    return bytes;
}

Result<wire::OffsetsTopicLayout> SharedWalk::layout() {
    if (!m_layout) {
        ++m_spent.requests;
        m_layout = m_cluster->layout();
    }
    return *m_layout;
}

Result<wire::OffsetsTopicPositions> SharedWalk::positions(int partition, const QList<qint64>& timesMs) {
    if (m_failure)
        return std::unexpected(*m_failure);
    if (const auto known = m_positions.constFind(timesMs); known != m_positions.cend())
        return *known;
    m_spent.requests += 2 + timesMs.size();
    auto found = m_cluster->positions(partition, timesMs);
    if (found)
        m_positions.insert(timesMs, *found);
    else
        m_failure = found.error();
    return found;
}

Result<void> SharedWalk::fetch(int partition, qint64 offset, qint64 bytesMax,
                               const std::function<void(std::string_view)>& take) {
    const auto kept = std::ranges::find_if(m_fetched, [offset](const Fetched& each) {
        return each.offset <= offset && offset < each.batches.last().nextOffset;
    });
    if (kept != m_fetched.end()) {
        take(kept->from(offset, bytesMax));
        return {};
    }
    if (m_failure)
        return std::unexpected(*m_failure);
    ++m_spent.requests;
    auto done = m_cluster->fetch(partition, offset, bytesMax, [&](std::string_view batches) {
        m_spent.bytes += std::ssize(batches);
        if (const auto ends = wire::batchEndsIn(batches); !ends.isEmpty())
            m_fetched.append({offset, QByteArrayView(batches).toByteArray(), ends});
        take(batches);
    });
    if (!done)
        m_failure = done.error();
    return done;
}

Result<wire::PresentGroup> SharedWalk::group(const QString& id) {
    constexpr int kCoordinatorRequests = 6;
    if (const auto known = m_present.constFind(id); known != m_present.cend())
        return *known;
    m_positions.clear(); // The walk must reach an end that is newer than the coordinator's answer.
    m_spent.requests += kCoordinatorRequests;
    return m_cluster->group(id);
}

Result<QHash<QString, QString>> SharedWalk::topicNames() {
    if (!m_topicNames) {
        ++m_spent.requests;
        m_topicNames = m_cluster->topicNames();
    }
    return *m_topicNames;
}

} // namespace models::past
