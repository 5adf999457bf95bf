#include "app/container/start_topics.h"

#include "embedded-broker/base/java_properties.h"
#include "embedded-broker/settings/rules.h"
#include "embedded-broker/settings/values.h"

#include <algorithm>
#include <fmt/format.h>
#include <sstream>
#include <utility>

namespace app::container {

using broker::ErrorCode;
using broker::fail;
using broker::Result;

namespace {

using Fields = std::vector<std::string>;

/// Splits at any of the separators, except between brackets, and trims the parts.
Fields split(std::string_view text, std::string_view separators) {
    Fields parts(1);
    bool isInBrackets = false;
    for (const char c : text) {
        isInBrackets = c == '[' || (isInBrackets && c != ']');
        if (!isInBrackets && separators.contains(c))
            parts.emplace_back();
        else
            parts.back() += c;
    }
    for (auto& part : parts)
        part = std::string(broker::trimmedAsKafka(part));
    return parts;
}

Result<StartTopic> topicOf(const Fields& fields) {
    const auto firstSetting =
        std::find_if(fields.begin() + 1, fields.end(), [](auto& each) { return each.contains('='); });
    const auto numbers = firstSetting - fields.begin() - 1;
    const auto listed = TRY(broker::settings::parseTopicList(numbers > 0 ? fields[0] + ':' + fields[1] : fields[0]));
    if (listed.size() != 1)
        return fail(ErrorCode::InvalidArgument, "each entry must begin with the name of one topic");
    StartTopic topic = listed.front();
    if (numbers > 1) {
        const auto replicas = broker::settings::wholeNumber(fields[2]).value_or(0);
        if (replicas < 1 || !std::in_range<std::int16_t>(replicas))
            return fail(ErrorCode::InvalidArgument,
                        fmt::format("the topic {} needs a number of replicas instead of '{}'", topic.name, fields[2]));
        topic.replicas = static_cast<std::int16_t>(replicas);
    }
    broker::settings::Values given;
    for (auto field = fields.begin() + 1 + std::min<std::ptrdiff_t>(numbers, 2); field != fields.end(); ++field) {
        const auto equals = field->find('=');
        if (equals == std::string::npos)
            return fail(ErrorCode::InvalidArgument,
                        fmt::format("the topic {} needs SETTING=VALUE instead of '{}'", topic.name, *field));
        std::string value = field->substr(equals + 1);
        if (value.starts_with('[') && value.ends_with(']'))
            value = value.substr(1, value.size() - 2);
        given[field->substr(0, equals)] = value;
    }
    const auto checked = broker::settings::readTopic(given);
    if (!checked)
        return fail(checked.error().code, fmt::format("the topic {}: {}", topic.name, checked.error().message));
    topic.settings.insert(checked->begin(), checked->end());
    return topic;
}

/// That image hands the policy to a shell, so files append "--config NAME=VALUE" to it.
Fields settingsOfPolicy(const std::string& policy) {
    constexpr std::string_view kOption = "--config";
    Fields settings;
    std::istringstream words(policy);
    for (std::string word; words >> word;) {
        if (word.starts_with(kOption))
            word.erase(0, kOption.size() + 1);
        if (!word.empty())
            settings.push_back(word.contains('=') ? word : "cleanup.policy=" + word);
    }
    return settings;
}

} // namespace

Result<std::vector<StartTopic>> parseSamsaTopics(std::string_view text) {
    std::vector<StartTopic> topics;
    if (broker::trimmedAsKafka(text).empty())
        return topics;
    for (const auto& entry : split(text, ",")) {
        auto topic = TRY(topicOf(split(entry, ":")));
        const auto earlier = std::ranges::find(topics, topic.name, &StartTopic::name);
        const StartTopic bare{.name = topic.name};
        if (earlier == topics.end())
            topics.push_back(std::move(topic));
        else if (*earlier == bare)
            *earlier = std::move(topic);
        else if (topic != bare && topic != *earlier)
            return fail(ErrorCode::InvalidArgument,
                        fmt::format("the topic {} is listed in two different ways; keep one of them", topic.name));
    }
    return topics;
}

std::vector<Result<StartTopic>> parseCreateTopics(std::string_view text, std::string separators) {
    if (separators.contains("\\n"))
        separators = "\n";
    std::string list(text);
    std::erase_if(list, [](char c) { return c == '"' || c == '\''; }); // Compose passes quotes on.
    std::vector<Result<StartTopic>> topics;
    for (const auto& entry : split(list, separators.empty() ? "," : separators)) {
        constexpr std::size_t kPolicyField = 3;
        Fields fields = split(entry, ":");
        if (fields.size() > kPolicyField) {
            const Fields settings = settingsOfPolicy(fields[kPolicyField]);
            fields.resize(kPolicyField);
            fields.insert(fields.end(), settings.begin(), settings.end());
        }
        if (!entry.empty())
            topics.push_back(topicOf(fields));
    }
    return topics;
}

} // namespace app::container
