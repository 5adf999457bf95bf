#pragma once
// What one run of the simulation does. A seed draws a plan, and a plan can be printed, shortened and read again:
//
//   cluster seed=17 brokers=3 replicas=2 minIsr=1      the cluster and its topics
//   client kind=idempotent topic=log pause=200          one line for each client
//   kill after=120 node=leader                          the steps, each `after` milliseconds behind the last

#include "embedded-broker/base/error.h"

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace tests::swarm {

struct Line {
    std::string verb;
    std::map<std::string, std::string, std::less<>> values;

    [[nodiscard]] std::string word(std::string_view key, std::string_view otherwise = {}) const;
    [[nodiscard]] int number(std::string_view key, int otherwise = 0) const;
    Line& set(const std::string& key, std::string value);
    Line& set(const std::string& key, std::int64_t value) { return set(key, std::to_string(value)); }
    [[nodiscard]] std::string text() const;
};

/// The classic, consumer or streams group of a client, or nothing.
std::string groupOf(const Line& client);

struct Plan {
    Line cluster{"cluster", {}};
    std::vector<Line> clients;
    std::vector<Line> steps;

    static Plan draw(std::uint64_t seed);
    /// Lines that begin with # are comments.
    static broker::Result<Plan> parse(std::string_view text);
    [[nodiscard]] std::string text() const;
    /// Decides the delays and everything else that the lines leave open.
    [[nodiscard]] std::uint64_t seed() const;
};

} // namespace tests::swarm
