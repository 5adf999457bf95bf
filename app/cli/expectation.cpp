#include "app/cli/expectation.h"

#include "app/cli/audited_lab.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <ranges>
#include <sstream>
#include <unordered_map>

namespace app::cli {

using broker::Offset;
using broker::PartitionIndex;

namespace {

constexpr std::size_t kIdsPerMishap = 3;

bool isTopicName(const std::string& word) {
    return !word.empty() && std::ranges::all_of(word, [](unsigned char each) {
        return std::isalnum(each) != 0 || each == '.' || each == '_' || each == '-';
    });
}

/// The arrow, commas and equals signs are words of their own.
std::vector<std::string> wordsOfExpectation(std::string text) {
    for (const std::string_view mark : {"->", ",", "="})
        for (auto at = text.find(mark); at != std::string::npos; at = text.find(mark, at + mark.size() + 2))
            text.replace(at, mark.size(), fmt::format(" {} ", mark));
    std::istringstream stream(text);
    return {std::istream_iterator<std::string>(stream), std::istream_iterator<std::string>()};
}

/// "key", "value.customer.id", "header.trace", or a field of the value without "value.".
std::string expressionOf(std::string field) {
    if (field == "key" || field == "value")
        return field;
    for (auto at = field.find('\''); at != std::string::npos; at = field.find('\'', at + 2))
        field.insert(at, 1, '\'');
    const auto dot = field.find('.');
    const std::string part = dot == std::string::npos ? "" : field.substr(0, dot);
    if (part == "header" || part == "headers")
        return fmt::format(R"(headers->>'$."{}"')", field.substr(dot + 1));
    if (part == "key" || part == "value")
        return fmt::format("{}->>'${}'", part, field.substr(dot));
    return fmt::format("value->>'$.{}'", field);
}

/// The messages that have one ID. A result is kept as the number of its topic, its partition and its offset.
struct Matches {
    std::size_t inputs = 0;
    std::size_t taken = 0;
    std::vector<std::tuple<std::size_t, PartitionIndex, Offset>> results = {};
};
using MatchesById = std::unordered_map<std::string, Matches>;
using InputPartition = std::vector<std::pair<Offset, MatchesById::value_type*>>;

/// Finds the mishaps among the messages of one partition, which are in the order of their offsets.
void walkPartition(const Expectation& expectation, PartitionIndex index, const InputPartition& messages,
                   Comparison& found) {
    std::optional<MessagePlace> lastResult;
    const std::vector<Mishap>* lastKind = nullptr;
    for (const auto& [offset, entry] : messages) {
        auto& [id, matches] = *entry;
        const auto resultAt = [&](std::size_t position) {
            const auto& [topic, partition, at] = matches.results[position];
            return MessagePlace{{expectation.outputs[topic], partition}, at};
        };
        const std::size_t own = matches.taken++;
        const bool isLost = own >= matches.results.size();
        const bool isDoubled = own + 1 == matches.inputs && matches.results.size() > matches.inputs;
        auto* const kind = isLost ? &found.lost : isDoubled ? &found.doubled : nullptr;
        if (!isLost) {
            lastResult = resultAt(own);
            if (lastKind == &found.lost)
                found.lost.back().before = lastResult;
        }
        if (kind != nullptr && kind != lastKind)
            kind->push_back({.first = {{expectation.input, index}, offset},
                             .after = lastResult,
                             .before = isDoubled ? std::optional(resultAt(own + 1)) : std::nullopt});
        if (kind != nullptr) {
            ++(isLost ? found.lostCount : found.doubledCount);
            Mishap& mishap = kind->back();
            mishap.last = offset;
            if (++mishap.count <= std::int64_t{kIdsPerMishap})
                mishap.ids.push_back(id);
        }
        lastKind = kind;
        found.inputsWithSharedId += matches.inputs > 1 ? 1 : 0;
    }
}

} // namespace

broker::Result<Expectation> parseExpectation(const std::string& text) {
    const auto words = wordsOfExpectation(text);
    std::size_t at = 0;
    const auto next = [&] { return at++ < words.size() ? words[at - 1] : std::string(); };
    const auto skips = [&](std::initializer_list<std::string_view> wanted) {
        const bool matches = at <= words.size() &&
                             std::ranges::equal(words | std::views::drop(at) | std::views::take(wanted.size()), wanted);
        at += matches ? wanted.size() : 0;
        return matches;
    };
    Expectation expectation{.input = next()};
    for (bool more = skips({"->"}); more; more = skips({","}))
        expectation.outputs.push_back(next());
    if (skips({"by"})) {
        expectation.inputField = next();
        expectation.outputField = skips({"="}) ? next() : expectation.inputField;
    }
    expectation.allowsMore = !skips({"exactly", "once"}) && skips({"at", "least", "once"});
    std::set topics(expectation.outputs.begin(), expectation.outputs.end());
    topics.insert(expectation.input);
    if (at != words.size() || expectation.outputs.empty() || !std::ranges::all_of(topics, isTopicName))
        return broker::fail(
            broker::ErrorCode::InvalidArgument,
            fmt::format("cannot read the expectation '{}'; write INPUT -> OUTPUT [by FIELD[=FIELD]] [at "
                        "least once] in quotes, as in 'orders -> payments by orderId'",
                        text));
    if (topics.size() <= expectation.outputs.size())
        return broker::fail(broker::ErrorCode::InvalidArgument,
                            fmt::format("the expectation '{}' names a topic twice", text));
    return expectation;
}

std::string queryOf(const Expectation& expectation, const std::set<std::string>& topics) {
    std::vector<std::string> parts;
    for (std::size_t side = 0; side <= expectation.outputs.size(); ++side) {
        const std::string& topic = side == 0 ? expectation.input : expectation.outputs[side - 1];
        const std::string id = expressionOf(side == 0 ? expectation.inputField : expectation.outputField);
        if (topics.contains(topic)) // A tombstone has no fields to be matched by.
            parts.push_back(fmt::format(R"(SELECT {} AS side, partition AS p, "offset" AS o, {} AS id FROM "{}"{})",
                                        side, id, topic, id.starts_with("value") ? " WHERE value IS NOT NULL" : ""));
    }
    return fmt::format("{}", fmt::join(parts, " UNION ALL "));
}

Comparison compare(const Expectation& expectation, std::string_view rows) {
    Comparison found;
    MatchesById byId;
    std::map<PartitionIndex, InputPartition> input;
    for (const auto line : std::views::split(rows, '\n')) {
        const auto row = nlohmann::json::parse(line.begin(), line.end(), nullptr, false);
        if (!row.is_object())
            continue;
        const std::size_t side = row.at("side");
        const PartitionIndex partition = row.at("p");
        const Offset offset = row.at("o");
        ++(side == 0 ? found.inputs : found.outputs);
        if (row.at("id").is_null()) {
            found.inputsWithoutId += side == 0 ? 1 : 0;
            continue;
        }
        auto& entry = *byId.try_emplace(fieldText(row, "id")).first;
        if (side == 0) {
            ++entry.second.inputs;
            input[partition].emplace_back(offset, &entry);
        } else {
            entry.second.results.emplace_back(side - 1, partition, offset);
        }
    }
    for (auto& [id, matches] : byId)
        std::ranges::sort(matches.results);
    for (auto& [index, messages] : input) {
        std::ranges::sort(messages);
        found.lastOffsets[index] = messages.back().first;
        walkPartition(expectation, index, messages, found);
    }
    return found;
}

} // namespace app::cli
