#include "embedded-broker/metadata/metadata_loader.h"

#include "embedded-broker/base/log.h"
#include "embedded-broker/metadata/features.h"
#include "embedded-broker/metadata/record.h"

#include <algorithm>
#include <limits>
#include <utility>

namespace broker::metadata {

namespace {
constexpr std::size_t kRecordsATurn = 500; ///< a few milliseconds
} // namespace

MetadataLoader::MetadataLoader(Scheduler* scheduler)
    : m_image(std::make_shared<MetadataImage>())
    , m_scheduler(scheduler) {}

void MetadataLoader::addPublisher(MetadataPublisher* publisher) { m_publishers.push_back(publisher); }

void MetadataLoader::onCommit(const std::vector<raft::Batch>& batches) {
    const bool idle = m_raftEvents.empty();
    m_raftEvents.emplace_back();
    std::size_t records = 0;
    for (const auto& batch : batches) {
        if (records > 0 && records + batch.records.size() > kRecordsATurn) {
            m_raftEvents.emplace_back();
            records = 0;
        }
        m_raftEvents.back().batches.push_back(batch);
        records += batch.records.size();
    }
    if (idle)
        goOn();
}
void MetadataLoader::onSnapshot(const raft::Batch& state) {
    take({.batches = {}, .snapshot = state, .leader = {}});
}
void MetadataLoader::onLeaderChange(const raft::LeaderHint& leader) {
    take({.batches = {}, .snapshot = {}, .leader = leader});
}

void MetadataLoader::take(RaftEvent said) {
    m_raftEvents.push_back(std::move(said));
    if (m_raftEvents.size() == 1) // else a turn for the first of them is on its way
        goOn();
}

void MetadataLoader::goOn() {
    std::size_t left = m_scheduler != nullptr ? kRecordsATurn : std::numeric_limits<std::size_t>::max();
    while (!m_raftEvents.empty() && !m_failed) {
        const RaftEvent& next = m_raftEvents.front();
        if (next.leader) {
            m_leader = *next.leader;
            for (MetadataPublisher* publisher : m_publishers)
                publisher->onController(m_leader.leader, m_leader.epoch);
        } else if (next.snapshot) {
            load(*next.snapshot);
        } else if (!read(next.batches, left)) {
            m_scheduler->post([this, alive = std::weak_ptr(m_alive)] {
                if (!alive.expired())
                    goOn();
            });
            return;
        }
        m_raftEvents.pop_front();
    }
}

bool MetadataLoader::read(const std::vector<raft::Batch>& batches, std::size_t& left) {
    if (!m_reading)
        m_reading.emplace(MetadataDelta(m_image), 0, 0, m_inTransaction);
    auto& reading = *m_reading;
    for (; reading.batch < batches.size(); ++reading.batch, reading.record = 0) {
        const auto& batch = batches[reading.batch];
        for (; !batch.control && reading.record < batch.records.size(); ++reading.record) {
            if (left == 0)
                return false;
            --left;
            auto record = decode(batch.baseOffset, batch.records[reading.record]);
            if (!record)
                return true;
            apply(std::move(*record));
        }
    }
    std::uint64_t size = 0;
    WallMs timestamp = -1;
    for (const auto& batch : batches) {
        size += batch.bytes;
        timestamp = std::max(timestamp, batch.timestamp);
    }
    m_inTransaction = reading.open;
    m_image = batches.empty() ? reading.delta.finish(m_image->offset(), m_image->epoch())
                              : reading.delta.finish(batches.back().nextOffset - 1, batches.back().epoch);
    const auto delta = std::move(reading.delta);
    m_reading.reset();
    publish(delta);
    if (m_snapshots)
        m_snapshots->changed(m_image, size, timestamp, m_inTransaction);
    return true;
}

void MetadataLoader::apply(Record record) {
    auto& reading = *m_reading;
    if (record.get<protocol::BeginTransactionRecord>() != nullptr) {
        reading.open = true;
        m_held.clear();
    } else if (record.get<protocol::EndTransactionRecord>() != nullptr) {
        for (const auto& held : m_held)
            reading.delta.apply(held);
        m_held.clear();
        reading.open = false;
    } else if (record.get<protocol::AbortTransactionRecord>() != nullptr) {
        m_held.clear();
        reading.open = false;
    } else if (reading.open) {
        m_held.push_back(std::move(record));
    } else {
        reading.delta.apply(record);
    }
}

void MetadataLoader::load(const raft::Batch& state) {
    MetadataDelta made(std::make_shared<const MetadataImage>());
    for (const auto& bytes : state.records) {
        const auto record = decode(0, bytes);
        if (!record)
            return;
        made.apply(*record);
    }
    m_held.clear();
    m_inTransaction = false;
    const ImagePtr before = std::exchange(m_image, made.finish(state.nextOffset - 1, state.epoch));
    publish(MetadataDelta::between(before, m_image));
    if (m_snapshots)
        m_snapshots->loaded(state.timestamp);
}

std::optional<Record> MetadataLoader::decode(Offset batch, const Slice& bytes) {
    auto record = decodeRecord(bytes);
    if (record)
        if (const auto* feature = record->get<protocol::FeatureLevelRecord>();
            feature != nullptr && feature->name == kMetadataVersionFeature)
            if (const auto readable = checkMetadataVersion(feature->featureLevel); !readable)
                record = std::unexpected(readable.error());
    if (record)
        return std::move(*record);
    log::error("metadata", "Offset {}: {}", batch, record.error().message);
    m_failed = true;
    if (m_onFailed)
        m_onFailed(record.error());
    return std::nullopt;
}

void MetadataLoader::publish(const MetadataDelta& delta) {
    for (MetadataPublisher* publisher : m_publishers)
        publisher->onMetadata(delta, m_image);
}

void MetadataLoader::onRaftFailed(const Error& error) {
    if (m_onFailed)
        m_onFailed(error);
}

} // namespace broker::metadata
