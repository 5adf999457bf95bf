#include "app/container/broker_probe.h"

#include "app/container/frame_link.h"
#include "embedded-broker/protocol/api_table.h"
#include "embedded-broker/settings/values.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>

namespace app::container {

using broker::Result;

namespace {

constexpr std::int16_t kMetadata = 3;
constexpr std::int16_t kApiVersions = 18;

auto noAnswer(const std::string& address) {
    return broker::fail(broker::ErrorCode::Unavailable, fmt::format("No broker answers at {}.", address));
}

/// Returns the response without its header.
Result<std::string> ask(const std::string& address, std::int16_t key, std::int16_t version, const std::string& body) {
    constexpr std::string_view kClientId = "samsa-tools";
    constexpr std::size_t kCorrelationBytes = 4;
    const auto colon = address.rfind(':');
    const auto port = static_cast<std::uint16_t>(broker::settings::wholeNumber(address.substr(colon + 1)).value_or(0));
    const std::string request =
        fmt::format("{}{}{}{}{}{}", numberBytes(key, 2), numberBytes(version, 2), numberBytes(1, kCorrelationBytes),
                    numberBytes(std::ssize(kClientId), 2), kClientId, body);
    for (const auto& each : platform::lookUp(address.substr(0, colon), port).addresses)
        if (auto link = FrameLink::connect(each))
            if (const auto response = link->ask(request); response && response->size() > kCorrelationBytes)
                return response->substr(kCorrelationBytes);
    return noAnswer(address);
}

} // namespace

Result<std::string> apiVersionLines(const std::string& address) {
    const std::string response = TRY(ask(address, kApiVersions, 0, {}));
    FrameReader reader(response);
    const std::int64_t error = reader.number(2);
    std::vector<std::string> lines;
    for (auto count = reader.number(4); count > 0 && reader.isValid(); --count) {
        const auto key = static_cast<std::int16_t>(reader.number(2));
        const std::int64_t oldest = reader.number(2);
        const std::int64_t newest = reader.number(2);
        const std::string range = oldest == newest ? std::to_string(newest) : fmt::format("{} to {}", oldest, newest);
        if (const auto* known = broker::protocol::findApi(key))
            lines.push_back(fmt::format("\t{}({}): {} [usable: {}]", known->name, key, range,
                                        std::min<std::int64_t>(newest, known->maxVersion)));
        else
            lines.push_back(fmt::format("\tUNKNOWN({}): {}", key, range));
    }
    if (error != 0 || !reader.isValid())
        return noAnswer(address);
    return fmt::format("{}\n", fmt::join(lines, ",\n"));
}

Result<std::string> clusterIdLine(const std::string& address) {
    const std::string noTopics = numberBytes(0, 4);
    const std::string response = TRY(ask(address, kMetadata, 2, noTopics));
    FrameReader reader(response);
    for (auto brokers = reader.number(4); brokers > 0 && reader.isValid(); --brokers) {
        reader.number(4); // ID
        reader.text(2);   // host
        reader.number(4); // port
        reader.text(2);   // rack
    }
    const std::string id = reader.text(2);
    if (!reader.isValid())
        return noAnswer(address);
    return fmt::format("Cluster ID: {}\n", id);
}

} // namespace app::container
