#include "embedded-broker/raft/voter_records.h"

#include "embedded-broker/protocol/messages/k_raft_version_record.h"
#include "embedded-broker/protocol/messages/voters_record.h"

#include <fmt/format.h>

namespace broker::raft {

namespace {

constexpr std::uint64_t kVoterScanBytes = 1U << 20;

template <class Record>
Slice controlValue(const Record& record) {
    protocol::Writer writer;
    record.encode(writer, 0);
    return writer.finishAsSlice();
}

Result<VoterSet> decodeVoters(Bytes value) {
    protocol::Reader reader(Slice::copy(value));
    const auto record = TRY(protocol::VotersRecord::decode(reader, 0));
    VoterSet voters;
    for (const auto& stored : record.voters) {
        Voter& voter = voters.emplace_back();
        voter.key = {stored.voterId, stored.voterDirectoryId};
        voter.supported = {stored.kRaftVersionFeature.minSupportedVersion,
                           stored.kRaftVersionFeature.maxSupportedVersion};
        for (const auto& endpoint : stored.endpoints)
            voter.listeners.push_back({endpoint.name, {endpoint.host, endpoint.port}});
    }
    return voters;
}

Result<void> checkKraftVersion(Bytes value) {
    protocol::Reader reader(Slice::copy(value));
    const auto record = TRY(protocol::KRaftVersionRecord::decode(reader, 0));
    if (record.kRaftVersion > kDynamicKraftVersion)
        return fail(
            ErrorCode::Unsupported,
            fmt::format("The quorum is at kraft.version {}; this engine supports 0 and 1.", record.kRaftVersion));
    return {};
}

} // namespace

void appendVoterRecords(protocol::RecordBatchBuilder& batch, WallMs now, const VoterSet& voters, bool withVersion) {
    if (withVersion) {
        protocol::KRaftVersionRecord version;
        version.kRaftVersion = kDynamicKraftVersion;
        batch.appendControl(now, protocol::ControlRecordType::KRaftVersion, controlValue(version).bytes());
    }
    protocol::VotersRecord record;
    for (const Voter& voter : voters) {
        auto& stored = record.voters.emplace_back();
        stored.voterId = voter.key.id;
        stored.voterDirectoryId = voter.key.directory;
        stored.kRaftVersionFeature.minSupportedVersion = voter.supported.min;
        stored.kRaftVersionFeature.maxSupportedVersion = voter.supported.max;
        for (const auto& listener : voter.listeners) {
            auto& endpoint = stored.endpoints.emplace_back();
            endpoint.name = listener.name;
            endpoint.host = listener.endpoint.host;
            endpoint.port = listener.endpoint.port;
        }
    }
    batch.appendControl(now, protocol::ControlRecordType::KRaftVoters, controlValue(record).bytes());
}

Slice buildVotersBatch(WallMs now, const VoterSet& voters, bool withVersion) {
    protocol::RecordBatchBuilder builder({.control = true});
    appendVoterRecords(builder, now, voters, withVersion);
    return builder.build();
}

Result<VoterSet> readVoterRecords(const protocol::RecordBatchView& batch) {
    Result<VoterSet> voters;
    TRY(protocol::forEachRecord(batch, [&](const protocol::RecordView& record) {
        const auto type = protocol::controlRecordType(record.key);
        const Bytes value = record.value.value_or(Bytes{});
        if (type == protocol::ControlRecordType::KRaftVoters) {
            voters = decodeVoters(value);
        } else if (type == protocol::ControlRecordType::KRaftVersion) {
            if (const auto known = checkKraftVersion(value); !known)
                voters = std::unexpected(known.error());
        }
        return voters.has_value();
    }));
    return voters;
}

Result<void> scanVoters(RaftLog& log, Offset from, VoterHistory& history) {
    const Offset end = log.endOffset();
    while (from < end) {
        auto batches = TRY(log.readBatches(from, end, kVoterScanBytes));
        if (batches.empty())
            return fail(ErrorCode::Corrupt, fmt::format("The quorum's log has no batch at offset {}.", from));
        for (Batch& batch : batches)
            if (!batch.voters.empty())
                history.add(batch.nextOffset - 1, std::move(batch.voters));
        from = batches.back().nextOffset;
    }
    return {};
}

} // namespace broker::raft
