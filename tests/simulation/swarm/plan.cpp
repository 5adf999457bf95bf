#include "tests/simulation/swarm/plan.h"

#include <charconv>
#include <fmt/format.h>
#include <sstream>

namespace tests::swarm {

namespace {

template <class Number>
Number parsedOr(const std::string& text, Number otherwise) {
    std::from_chars(text.data(), text.data() + text.size(), otherwise);
    return otherwise;
}

} // namespace

std::string Line::word(std::string_view key, std::string_view otherwise) const {
    const auto found = values.find(key);
    return found == values.end() ? std::string(otherwise) : found->second;
}

int Line::number(std::string_view key, int otherwise) const {
    return parsedOr(word(key), otherwise);
}

Line& Line::set(const std::string& key, std::string value) {
    values[key] = std::move(value);
    return *this;
}

std::string Line::text() const {
    std::string line = verb;
    for (const auto& [key, value] : values)
        line += fmt::format(" {}={}", key, value);
    return line;
}

std::uint64_t Plan::seed() const {
    return parsedOr(cluster.word("seed"), std::uint64_t{0});
}

std::string Plan::text() const {
    std::string all = cluster.text() + '\n';
    for (const auto* lines : {&clients, &steps})
        for (const auto& line : *lines)
            all += line.text() + '\n';
    return all;
}

std::string groupOf(const Line& client) {
    const auto kind = client.word("kind");
    return kind == "classic" || kind == "consumer" || kind == "streams" ? client.word("group", kind) : "";
}

broker::Result<Plan> Plan::parse(std::string_view text) {
    Plan plan;
    std::istringstream lines{std::string(text)};
    for (std::string source; std::getline(lines, source);) {
        std::istringstream words(source);
        Line line;
        if (!(words >> line.verb) || line.verb.starts_with('#'))
            continue;
        for (std::string word; words >> word;) {
            const auto equals = word.find('=');
            if (equals == std::string::npos)
                return broker::fail(broker::ErrorCode::InvalidArgument,
                                    fmt::format("'{}' must have the form KEY=VALUE, in: {}", word, source));
            line.set(word.substr(0, equals), word.substr(equals + 1));
        }
        if (line.verb == "cluster")
            plan.cluster = std::move(line);
        else
            (line.verb == "client" ? plan.clients : plan.steps).push_back(std::move(line));
    }
    if (plan.cluster.values.empty())
        return broker::fail(broker::ErrorCode::InvalidArgument, "a plan needs a line that begins with 'cluster'");
    return plan;
}

} // namespace tests::swarm
