#pragma once
// Finds the process at the other end of a TCP connection in the kernel's tables. This takes milliseconds, so a broker
// does it off its loop.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace broker::inspect {

struct Process {
    std::int32_t pid = 0;
    std::string program; ///< "java", "python3"
};

/// `peerAddress` is "127.0.0.1:51234". Returns nothing for another machine, container or user, or a closed connection.
std::optional<Process> processOf(const std::string& peerAddress);
/// The same for several connections, in one pass over the tables.
std::vector<std::optional<Process>> processesOf(const std::vector<std::string>& peerAddresses);

/// A search that usually takes less than a millisecond, for connections that would be gone before processOf() returns.
/// It looks only at the processes `likely` and at the youngest. `port` is the one that the peer has connected to.
std::optional<Process> quickProcessOf(const std::string& peerAddress, std::uint16_t port,
                                      const std::vector<std::int32_t>& likely);

} // namespace broker::inspect
