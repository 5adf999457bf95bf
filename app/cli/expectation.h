#pragma once
// An expectation, such as "orders -> payments by orderId", and how the messages of its topics compare with it. It is
// pure.

#include "embedded-broker/base/error.h"
#include "embedded-broker/base/ids.h"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace app::cli {

struct Expectation {
    std::string input = {};
    std::vector<std::string> outputs = {}; ///< A result may be in any of them.
    std::string inputField = "key";
    std::string outputField = "key";
    bool allowsMore = false; ///< "at least once"
};

/// INPUT -> OUTPUT[, OUTPUT] [by FIELD[=FIELD]] [exactly once|at least once]
broker::Result<Expectation> parseExpectation(const std::string& text);
/// A query for `samsa sql` that lists the messages of those topics that exist, with the IDs by which they are matched.
std::string queryOf(const Expectation& expectation, const std::set<std::string>& topics);

/// Why the query's result cannot be used, from the exit code and the errors of `samsa sql`. Keys that are matched whole
/// need not be decoded, because they are then compared as bytes.
std::string problemOf(const Expectation& expectation, int code, std::string_view errors);

using Offsets = std::map<broker::PartitionIndex, broker::Offset>;

struct MessagePlace {
    broker::TopicPartition partition = {};
    broker::Offset offset = 0;
};

/// Messages that follow each other in a partition of the input, and are all lost, all waiting or all doubled.
struct Mishap {
    MessagePlace first = {};
    broker::Offset last = 0;
    std::int64_t count = 0;
    std::vector<std::string> ids = {}; ///< Of the first few.
    /// It happened between these two results. For a loss, they belong to the messages before and after it.
    std::optional<MessagePlace> after = {};
    std::optional<MessagePlace> before = {};
};

struct Comparison {
    std::int64_t inputs = 0;
    std::int64_t outputs = 0;
    std::int64_t inputsWithoutId = 0;
    std::int64_t inputsWithSharedId = 0;
    std::int64_t lostCount = 0;
    std::int64_t waitingCount = 0; ///< They have no result either, but can still be delivered.
    std::int64_t doubledCount = 0;
    std::vector<Mishap> lost = {};
    std::vector<Mishap> waiting = {};
    std::vector<Mishap> doubled = {};
    Offsets lastOffsets = {}; ///< Of the input.

    [[nodiscard]] std::int64_t missingCount() const { return lostCount + waitingCount; }
};

/// `rows` is the result of queryOf(), with one JSON object per line. Messages that share an ID are compared by count.
/// A message without a result is waiting if it lies at or beyond `positions`, where a missing partition counts as zero.
/// Without `positions`, nobody will read it anymore, so it is lost.
Comparison compare(const Expectation& expectation, std::string_view rows, const std::optional<Offsets>& positions);

} // namespace app::cli
