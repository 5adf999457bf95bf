#include "app/cli/expectation.h"

#include "app/cli/audited_lab.h"
#include "app/common/exit_code.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <limits>
#include <ranges>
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

/// The arrow, commas and equals signs are words of their own, except in double quotes.
std::vector<std::string> wordsOfExpectation(std::string_view text) {
    std::vector<std::string> words(1);
    bool isQuoted = false;
    for (std::size_t at = 0; at < text.size(); ++at) {
        const char character = text[at];
        isQuoted = isQuoted != (character == '"');
        const std::size_t markSize = text.substr(at, 2) == "->" ? 2 : character == ',' || character == '=' ? 1 : 0;
        if (isQuoted || (markSize == 0 && std::isspace(static_cast<unsigned char>(character)) == 0)) {
            words.back() += character;
            continue;
        }
        words.insert(words.end(), {std::string(text.substr(at, markSize)), std::string()});
        at += markSize / 2;
    }
    std::erase(words, "");
    return words;
}

std::string sqlTextOf(const std::string& text) {
    std::string literal = "'";
    for (const char character : text)
        literal.append(character == '\'' ? 2 : 1, character);
    return literal + '\'';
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
                   Offset position, Comparison& found) {
    std::optional<MessagePlace> lastResult;
    const std::vector<Mishap>* lastKind = nullptr;
    for (const auto& [offset, entry] : messages) {
        auto& [id, matches] = *entry;
        const auto resultAt = [&](std::size_t number) {
            const auto& [topic, partition, at] = matches.results[number];
            return MessagePlace{{expectation.outputs[topic], partition}, at};
        };
        const std::size_t own = matches.taken++;
        const bool isMissing = own >= matches.results.size();
        const bool isLost = isMissing && offset < position;
        const bool isDoubled = own + 1 == matches.inputs && matches.results.size() > matches.inputs;
        auto* const kind = isLost ? &found.lost : isMissing ? &found.waiting : isDoubled ? &found.doubled : nullptr;
        if (!isMissing) {
            lastResult = resultAt(own);
            if (lastKind == &found.lost)
                found.lost.back().before = lastResult;
        }
        if (kind != nullptr && kind != lastKind)
            kind->push_back({.first = {{expectation.input, index}, offset},
                             .after = lastResult,
                             .before = isDoubled ? std::optional(resultAt(own + 1)) : std::nullopt});
        if (kind != nullptr) {
            ++(isLost ? found.lostCount : isMissing ? found.waitingCount : found.doubledCount);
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
        const std::string field = sqlTextOf(side == 0 ? expectation.inputField : expectation.outputField);
        if (topics.contains(topic)) // SQL reads the field's name, in the same way as for every other feature.
            parts.push_back(fmt::format(R"(SELECT {0} AS side, partition AS p, "offset" AS o, samsa_field({1}) AS id )"
                                        R"(FROM "{2}" WHERE samsa_may_have({1}))",
                                        side, field, topic));
    }
    return fmt::format("{}", fmt::join(parts, " UNION ALL "));
}

std::string problemOf(const Expectation& expectation, int code, std::string_view errors) {
    if (code == kOk)
        return {};
    std::vector<std::string> byKey =
        expectation.outputField == "key" ? expectation.outputs : std::vector<std::string>();
    if (expectation.inputField == "key")
        byKey.push_back(expectation.input);
    bool isOnlyKeys = false;
    for (const auto each : std::views::split(errors, '\n')) {
        std::string_view line(each.begin(), each.end());
        if (constexpr std::string_view prefix = "samsa: "; line.starts_with(prefix))
            line.remove_prefix(prefix.size());
        const auto isOfKeys = [line](const std::string& topic) {
            return line.contains(fmt::format(" of {} could not be decoded (", topic));
        };
        if (std::ranges::any_of(byKey, isOfKeys))
            isOnlyKeys = true;
        else if (code == kIncomplete ? line.starts_with("the result is incomplete") : !line.empty())
            return std::string(line);
    }
    return isOnlyKeys && code == kIncomplete ? "" : "the query was ended";
}

Comparison compare(const Expectation& expectation, std::string_view rows, const std::optional<Offsets>& positions) {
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
        Offset position = std::numeric_limits<Offset>::max();
        if (positions)
            position = positions->contains(index) ? positions->at(index) : 0;
        walkPartition(expectation, index, messages, position, found);
    }
    return found;
}

} // namespace app::cli
