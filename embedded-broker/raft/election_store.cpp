#include "embedded-broker/raft/election_store.h"

#include <charconv>
#include <fmt/format.h>

namespace broker::raft {

namespace {

constexpr std::uint64_t kPoolKey = 0x7175'6f72'756d'0000; // the quorum's own lane
constexpr std::string_view kFileName = "/quorum-state";

/// The integer behind `"name":`; the file is one flat object with numbers, an array of voters and a cluster id.
Result<std::int64_t> numberOf(std::string_view json, std::string_view name, std::optional<std::int64_t> otherwise = {}) {
    const std::string key = fmt::format("\"{}\"", name);
    auto at = json.find(key);
    if (at == std::string_view::npos) {
        if (otherwise)
            return *otherwise;
        return fail(ErrorCode::Corrupt, fmt::format("quorum-state has no {}.", name));
    }
    at = json.find_first_not_of(" \n\t", at + key.size());
    if (at == std::string_view::npos || json[at] != ':')
        return fail(ErrorCode::Corrupt, fmt::format("quorum-state has no colon after {}.", name));
    at = std::min(json.find_first_not_of(" \n\t", at + 1), json.size());
    std::int64_t value = 0;
    const auto [end, problem] = std::from_chars(json.data() + at, json.data() + json.size(), value);
    if (problem != std::errc{})
        return fail(ErrorCode::Corrupt, fmt::format("quorum-state: {} is not a number.", name));
    return value;
}

Result<Uuid> votedDirectoryOf(std::string_view json) {
    constexpr std::string_view kKey = R"("votedDirectoryId")";
    const auto key = json.find(kKey);
    if (key == std::string_view::npos)
        return Uuid{};
    const auto value = json.substr(json.find('"', key + kKey.size()) + 1);
    if (auto id = Uuid::parse(value.substr(0, value.find('"'))))
        return id;
    return fail(ErrorCode::Corrupt, "quorum-state: votedDirectoryId is not a directory id.");
}

} // namespace

std::string printElectionState(const ElectionState& state, const std::vector<NodeId>& voters) {
    if (state.dynamic)
        return fmt::format(
            R"({{"leaderId":{},"leaderEpoch":{},"votedId":{},"votedDirectoryId":"{}","data_version":1}})", state.leader,
            state.epoch, state.voted, state.votedDirectory.toString());
    std::string list;
    for (const NodeId voter : voters)
        list += fmt::format("{}{{\"voterId\":{}}}", list.empty() ? "" : ",", voter);
    return fmt::format("{{\"clusterId\":\"\",\"leaderId\":{},\"leaderEpoch\":{},\"votedId\":{},\"appliedOffset\":0,\"currentVoters\":[{}],"
                       "\"data_version\":0}}",
                       state.leader, state.epoch, state.voted, list);
}

Result<ElectionState> parseElectionState(std::string_view json) {
    const auto version = numberOf(json, "data_version");
    const auto epoch = numberOf(json, "leaderEpoch");
    const auto leader = numberOf(json, "leaderId", -1);
    const auto voted = numberOf(json, "votedId", -1);
    for (const auto* field : {&version, &epoch, &leader, &voted})
        if (!*field)
            return std::unexpected(field->error());
    if (*version != 0 && *version != 1)
        return fail(ErrorCode::Unsupported,
                    fmt::format("quorum-state has data_version {}; this engine supports 0 and 1.", *version));
    if (*epoch < 0 || *epoch > INT32_MAX)
        return fail(ErrorCode::Corrupt, "quorum-state: leaderEpoch is not a valid epoch.");
    const auto directory = TRY(votedDirectoryOf(json));
    return ElectionState{static_cast<QuorumEpoch>(*epoch), static_cast<NodeId>(*leader), static_cast<NodeId>(*voted),
                         directory, *version == 1};
}

FileElectionStore::FileElectionStore(Disk& disk, DiskPool& pool, std::string directory, std::vector<NodeId> voters)
    : m_disk(disk), m_pool(pool), m_directory(std::move(directory)), m_voters(std::move(voters)) {}

Result<std::optional<ElectionState>> FileElectionStore::load() {
    const std::string path = m_directory + std::string(kFileName);
    if (!m_disk.exists(path))
        return std::nullopt;
    auto text = TRY(readWholeFile(m_disk, path, 1U << 20));
    auto state = parseElectionState(text);
    if (!state)
        return fail(state.error().code, path + ": " + state.error().message);
    return *state;
}

Result<void> FileElectionStore::remove() {
    TRY(m_disk.remove(m_directory + std::string(kFileName)));
    return m_disk.syncDirectory(m_directory);
}

void FileElectionStore::save(const ElectionState& state, std::function<void(Result<void>)> done) {
    auto result = std::make_shared<Result<void>>();
    m_pool.submit(
        kPoolKey,
        [this, result, content = printElectionState(state, m_voters)] {
            *result = m_disk.createDirectories(m_directory);
            if (*result)
                *result = writeFileAtomically(m_disk, m_directory + std::string(kFileName), content);
        },
        [result, done = std::move(done)] { done(*result); });
}

} // namespace broker::raft
