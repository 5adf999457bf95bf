#include "embedded-broker/faults/describe.h"

#include "embedded-broker/faults/words.h"
#include "embedded-broker/protocol/api_table.h"

#include <cctype>
#include <cmath>
#include <fmt/format.h>

namespace broker::faults {

namespace {

std::string idsText(const std::vector<NodeId>& brokers) {
    Words ids;
    ids.reserve(brokers.size());
    for (const NodeId broker : brokers)
        ids.push_back(std::to_string(broker));
    return listOf(ids, "and");
}

std::string peersText(const Rule& rule) {
    return rule.peers.empty() ? "the others" : idsText(rule.peers);
}

std::string clientsText(const Selector& selector) {
    std::string text = selector.client == "*" ? "" : selector.client;
    if (selector.pid != 0)
        text += fmt::format("{}process {}", text.empty() ? "" : " in ", selector.pid);
    if (!selector.user.empty())
        text += fmt::format("{}user {}", text.empty() ? "" : " of ", selector.user);
    return text.empty() ? "all clients" : text;
}

/// Whose traffic a delay or a limit affects.
std::string trafficText(const Rule& rule) {
    if (rule.nodes.empty())
        return clientsText(rule.selector);
    return fmt::format("traffic {} {} {} {}", rule.oneWay ? "from" : "between", brokersText(rule.nodes),
                       rule.oneWay ? "to" : "and", peersText(rule));
}

std::string rateText(std::int64_t bytesPerSecond) {
    auto value = static_cast<double>(bytesPerSecond);
    for (const char* unit : {"B", "kB", "MB"}) {
        if (value < 999.5)
            return fmt::format("{:.3g} {}/s", value, unit);
        value /= 1000;
    }
    return fmt::format("{:.3g} GB/s", value);
}

std::string ordinalText(std::int64_t number) {
    const auto last = number % 100 / 10 == 1 ? 0 : number % 10;
    return fmt::format("{}{}", number, last == 1 ? "st" : last == 2 ? "nd" : last == 3 ? "rd" : "th");
}

std::string chanceText(double chance) {
    const double among = 1 / chance;
    return std::abs(among - std::round(among)) < 1e-6 ? fmt::format("1 in {}", std::llround(among))
                                                      : fmt::format("{:.3g} % of them", chance * 100);
}

/// A verb in two forms, and what follows it.
struct Phrase {
    std::string_view imperative;
    std::string_view past;
    std::string object;
};

Phrase diskPhraseOf(const Rule& rule) {
    const auto disk = "the disk of " + brokersText(rule.nodes);
    if (rule.disk == DiskFault::Slow)
        return {"Slow", "Slowed", fmt::format("{} by {}", disk, durationText(rule.duration))};
    return rule.disk == DiskFault::Full ? Phrase{"Fill", "Filled", disk} : Phrase{"Break", "Broke", disk};
}

Phrase phraseOf(const Rule& rule) {
    const std::string api(rule.api ? protocol::apiName(*rule.api) : "");
    const auto duration = durationText(rule.duration);
    const auto partition = fmt::format("{}-{}", rule.partition.topic, rule.partition.partition);
    const auto target = rule.peers.empty() ? "" : " to " + brokersText(rule.peers);
    switch (rule.verb) {
    case Verb::Cut:
        if (!rule.nodes.empty())
            return {"Cut", "Cut", fmt::format("{} from {}", brokersText(rule.nodes), peersText(rule))};
        return {"Cut", "Cut",
                fmt::format("{} from {}", clientsText(rule.selector),
                            rule.selector.brokers.empty() ? "the cluster" : brokersText(rule.selector.brokers))};
    case Verb::Delay:
        return {"Delay", "Started delaying", fmt::format("{} by {}", trafficText(rule), duration)};
    case Verb::Bandwidth:
        return {"Limit", "Limited", fmt::format("{} to {}", trafficText(rule), rateText(rule.bytesPerSecond))};
    case Verb::Disconnect:
        return {"Disconnect", isLasting(rule) ? "Started disconnecting" : "Disconnected",
                clientsText(rule.selector) + (rule.api ? " at " + api + " requests" : "")};
    case Verb::Error:
        return {"Answer", "Started answering", fmt::format("{} with {}", api, protocol::name(rule.error))};
    case Verb::LoseResponse:
        return {"Lose", "Started dropping", api + " responses"};
    case Verb::Hold:
        return {"Hold", "Started holding", fmt::format("{} requests for {}", api, duration)};
    case Verb::Disk:
        return diskPhraseOf(rule);
    case Verb::Loading:
        return {"Keep", "Started keeping", fmt::format("the coordinator of {} loading", rule.name)};
    case Verb::MoveLeader:
        return {"Move", "Moved", fmt::format("the leader of {}{}", partition, target)};
    case Verb::MoveCoordinator:
        return {"Move", "Moved", fmt::format("the coordinator of {}{}", rule.name, target)};
    case Verb::Rebalance:
        return {"Rebalance", "Rebalanced", rule.name};
    case Verb::Evict:
        return {"Evict", "Evicted", fmt::format("{} from {}", rule.member, rule.name)};
    case Verb::Fence:
        return {"Fence", "Fenced", "the producer " + rule.name};
    case Verb::ExpireTransaction:
        return {"Expire", "Expired", "the transaction of " + rule.name};
    case Verb::LoseUnreplicated:
        return {"Lose", "Lost", "the unreplicated records of " + partition};
    case Verb::Kill:
        return {"Kill", "Killed", brokersText(rule.nodes)};
    case Verb::Pause:
        return {"Pause", "Paused", brokersText(rule.nodes)};
    case Verb::Restart:
        return {"Restart", "Restarted", brokersText(rule.nodes)};
    case Verb::Crash:
        if (rule.api)
            return {"Crash", "Prepared to crash", fmt::format("{} after its {} request", rule.name, api)};
        return {"Crash", "Crashed", rule.name};
    }
    return {};
}

/// For verbs whose title names no client: "to checkout". Empty if the rule selects none.
std::string partyText(const Rule& rule) {
    const Selector& selector = rule.selector;
    const bool named = rule.verb == Verb::Error || rule.verb == Verb::LoseResponse || rule.verb == Verb::Hold;
    if (!named || (selector.client.empty() && selector.pid == 0 && selector.user.empty()))
        return {};
    return (rule.verb == Verb::LoseResponse ? "to "
            : rule.verb == Verb::Hold       ? "from "
                                            : "for ") +
           clientsText(selector);
}

void addScope(const Rule& rule, Words& parts) {
    const Selector& selector = rule.selector;
    if (rule.verb == Verb::Cut && rule.nodes.empty())
        parts.emplace_back(rule.oneWay ? "responses only" : "both ways");
    else if (rule.verb <= Verb::Bandwidth && !rule.nodes.empty())
        parts.push_back(rule.oneWay ? "only data from " + brokersText(rule.nodes) : "both ways");
    std::string route = partyText(rule);
    if (!selector.brokers.empty() && rule.verb != Verb::Cut)
        route = fmt::format("{} {}{}{}", rule.verb == Verb::LoseResponse ? "from" : "on", brokersText(selector.brokers),
                            route.empty() ? "" : " ", route);
    if (!route.empty())
        parts.push_back(route);
    if (!selector.topic.empty())
        parts.push_back("topic " + selector.topic);
    if (selector.partition)
        parts.push_back(fmt::format("partition {}", *selector.partition));
    if (!selector.group.empty())
        parts.push_back("group " + selector.group);
}

void addTrigger(const Rule& rule, Words& parts) {
    const Trigger& trigger = rule.trigger;
    if (trigger.nth > 0)
        parts.push_back(fmt::format("{} the {} request", trigger.times > 1 || trigger.chance < 1 ? "from" : "only",
                                    ordinalText(trigger.nth)));
    if (trigger.chance < 1)
        parts.push_back(chanceText(trigger.chance));
    if (trigger.times > 1)
        parts.push_back(fmt::format("{} times", trigger.times));
    else if (trigger.isCounted() && (trigger.nth == 0 || trigger.chance < 1))
        parts.emplace_back("once");
    const bool perRequest = rule.api || (rule.nodes.empty() && rule.verb == Verb::Delay) ||
                            (rule.verb == Verb::Disconnect && isLasting(rule));
    if (perRequest && !trigger.isCounted() && trigger.chance >= 1)
        parts.emplace_back("every request");
}

} // namespace

std::string titleOf(const Rule& rule) {
    const Phrase phrase = phraseOf(rule);
    return fmt::format("{} {}", phrase.imperative, phrase.object);
}

std::string startTextOf(const Rule& rule) {
    const Phrase phrase = phraseOf(rule);
    const auto party = partyText(rule);
    return fmt::format("{} {}{}{}", phrase.past, phrase.object, party.empty() ? "" : " ", party);
}

std::string crashTextOf(const Rule& rule) {
    return "Crashed " + phraseOf(rule).object;
}

std::string detailOf(const Rule& rule, std::string_view ending) {
    if (rule.verb == Verb::LoseUnreplicated)
        return "Kills the leader; records that only it has are lost, even if they were acknowledged";
    Words parts;
    addScope(rule, parts);
    addTrigger(rule, parts);
    if (rule.timing == ErrorTiming::After)
        parts.emplace_back("after it has taken effect");
    if (needsAcksAll(rule))
        parts.emplace_back("only with acks=all");
    if (rule.likeKafka)
        parts.emplace_back("like Kafka");
    if (!ending.empty())
        parts.emplace_back(ending);
    else if (!isLasting(rule))
        parts.emplace_back("once");
    else if (rule.trigger.lasts != Duration{})
        parts.push_back("for " + durationText(rule.trigger.lasts));
    else if (!rule.trigger.isCounted() && rule.trigger.chance >= 1)
        parts.emplace_back("until healed");
    std::string text;
    for (const auto& part : parts)
        text += (text.empty() ? "" : ", ") + part;
    if (!text.empty())
        text.front() = static_cast<char>(std::toupper(static_cast<unsigned char>(text.front())));
    return text;
}

std::string durationText(Duration duration) {
    const auto ms = toMs(duration);
    if (ms > 0 && ms < 1000)
        return fmt::format("{} ms", ms);
    if (ms < 60'000)
        return fmt::format("{:g} s", static_cast<double>(ms) / 1000);
    const auto twoUnits = [](std::int64_t count, std::int64_t perLarge, const char* large, const char* small) {
        return fmt::format("{} {}", count / perLarge, large) +
               (count % perLarge == 0 ? "" : fmt::format(" {} {}", count % perLarge, small));
    };
    if (ms < 3'600'000)
        return twoUnits(ms / 1000, 60, "min", "s");
    return ms < 86'400'000 ? twoUnits(ms / 60'000, 60, "h", "min") : twoUnits(ms / 3'600'000, 24, "d", "h");
}

std::string brokersText(const std::vector<NodeId>& brokers) {
    return (brokers.size() == 1 ? "broker " : "brokers ") + idsText(brokers);
}

} // namespace broker::faults
