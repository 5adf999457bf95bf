#pragma once
// Inside models/search: the same field is `value.after.price` or `value.payload.after.price`, depending on the
// converter that Kafka Connect wrote it with. A condition finds it under either name.

#include "models/search/program.h"

#include <algorithm>
#include <array>

namespace models::search {

/// Another spelling of a path, and the top-level fields by which a message shows that it needs this spelling.
struct EnvelopePath {
    std::vector<PathStep> path; ///< Empty if there is no other spelling.
    bool isWrapped = false;     ///< Whether `path` begins with `payload`.
    std::vector<PathStep> absent;
    std::array<std::vector<PathStep>, 2> present;
};

inline EnvelopePath envelopePathOf(const std::vector<PathStep>& path) {
    const auto field = [](const std::string& name) { return std::vector<PathStep>{{.name = name}}; };
    if (path.empty() || path.front().kind != PathStep::Kind::Field || path.front().name == "schema")
        return {};
    if (path.front().name != "payload") {
        auto wrapped = field("payload");
        wrapped.insert(wrapped.end(), path.begin(), path.end());
        return {wrapped, true, field(path.front().name), {field("schema"), field("payload")}};
    }
    // Without its wrapper, only a Debezium event can be told from ordinary data that lacks a field named `payload`.
    constexpr std::array<std::string_view, 8> kEventFields{"before", "after", "source", "op",
                                                           "ts_ms",  "ts_us", "ts_ns",  "transaction"};
    if (path.size() < 2 || std::ranges::find(kEventFields, path[1].name) == kEventFields.end())
        return {};
    return {{path.begin() + 1, path.end()}, false, field("payload"), {field("op"), field("source")}};
}

/// Looks only at the name of the first field, so that other JSON costs next to nothing.
inline bool mayBeWrapped(std::string_view json) {
    if (!json.starts_with('{'))
        return false;
    json.remove_prefix(std::min(json.find_first_not_of(" \t\r\n", 1), json.size()));
    return json.starts_with(R"("schema")") || json.starts_with(R"("payload")");
}

} // namespace models::search
