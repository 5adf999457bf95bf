#include "embedded-broker/settings/topic_list.h"

#include "embedded-broker/settings/values.h"

#include <fmt/format.h>
#include <map>

namespace broker::settings {

namespace {

Result<ListedTopic> parseListedTopic(const std::string& item) {
    constexpr std::size_t lengthMax = 249;
    constexpr std::string_view allowed = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-";
    const auto colon = item.find(':');
    ListedTopic topic{item.substr(0, colon), {}};
    if (topic.name.empty() || topic.name.size() > lengthMax || topic.name == "." || topic.name == ".." ||
        topic.name.find_first_not_of(allowed) != std::string::npos)
        return fail(ErrorCode::InvalidArgument,
                    fmt::format("'{}' is not a valid topic name: use 1 to {} letters, digits, '.', '_' or '-'",
                                topic.name, lengthMax));
    if (colon == std::string::npos)
        return topic;
    const auto count = wholeNumber(item.substr(colon + 1));
    if (!count || *count < 1 || *count > INT32_MAX)
        return fail(ErrorCode::InvalidArgument,
                    fmt::format("'{}' needs a number of partitions after the colon, as in {}:3", item, topic.name));
    topic.partitions = static_cast<std::int32_t>(*count);
    return topic;
}

} // namespace

Result<std::vector<ListedTopic>> parseTopicList(std::string_view text) {
    std::vector<ListedTopic> topics;
    std::map<std::string, std::size_t> positions;
    for (const auto& item : splitList(text)) {
        const auto topic = TRY(parseListedTopic(item));
        const auto [position, isNew] = positions.emplace(topic.name, topics.size());
        if (isNew)
            topics.push_back(topic);
        auto& partitions = topics[position->second].partitions;
        if (partitions && topic.partitions && partitions != topic.partitions)
            return fail(ErrorCode::InvalidArgument,
                        fmt::format("the topic {} is listed with {} and with {} partitions; keep one of them",
                                    topic.name, *partitions, *topic.partitions));
        if (topic.partitions)
            partitions = topic.partitions;
    }
    return topics;
}

} // namespace broker::settings
