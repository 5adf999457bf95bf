#include "app/container/siblings.h"

#include "app/container/listeners.h"
#include "embedded-broker/cluster/listeners.h"
#include "embedded-broker/platform/socket.h"
#include "embedded-broker/settings/values.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>

namespace app::container {

using broker::settings::wholeNumber;

namespace {

constexpr std::string_view kMark = "samsa-broker";
constexpr const char* kDigits = "0123456789";
/// Few files use this port for anything else.
constexpr int kAdvisedPort = 9590;
constexpr std::int64_t kUsualNumberMax = 4;

/// Docker names a container after its ID unless it is given a name. That name ends with the container.
bool isGenerated(std::string_view name) {
    constexpr std::size_t kShortIdDigits = 12;
    return name.size() >= kShortIdDigits && name.find_first_not_of("0123456789abcdef") == std::string_view::npos;
}

void addOtherNumbers(const std::string& label, std::set<std::string>& labels) {
    for (auto begin = label.find_first_of(kDigits); begin != std::string::npos;) {
        const auto end = std::min(label.find_first_not_of(kDigits, begin), label.size());
        const std::string before = label.substr(0, begin), after = label.substr(end);
        const std::int64_t own = wholeNumber(label.substr(begin, std::min<std::size_t>(end - begin, 9))).value_or(0);
        std::set<std::int64_t> numbers{std::max<std::int64_t>(own - 1, 0), own + 1};
        for (std::int64_t number = 0; number <= kUsualNumberMax; ++number)
            numbers.insert(number);
        const std::size_t width = label[begin] == '0' ? end - begin : 1;
        for (const auto number : numbers)
            labels.insert(fmt::format("{}{:0{}}{}", before, number, width, after));
        if (const std::string stem = before.substr(0, before.find_last_not_of("-_") + 1); !stem.empty())
            labels.insert(stem + after);
        begin = label.find_first_of(kDigits, end);
    }
}

/// Compose appends the replica's number to the service's name, so the letter may come before that.
void addOtherLetters(const std::string& label, std::set<std::string>& labels) {
    const auto last = label.find_last_not_of("-_0123456789");
    if (last == std::string::npos || last == 0 || (label[last - 1] != '-' && label[last - 1] != '_'))
        return;
    for (const char letter : {'a', 'b', 'c'})
        labels.insert(label.substr(0, last) + letter + label.substr(last + 1));
}

template <class Member>
bool areDistinct(const std::vector<Introduction>& brokers, Member member) {
    return std::ranges::all_of(
        brokers, [&](const auto& each) { return std::ranges::count(brokers, each.*member, member) == 1; });
}

std::string votersLine(const std::vector<Introduction>& voters, const std::string& port) {
    std::vector<std::string> entries;
    entries.reserve(voters.size());
    for (const auto& voter : voters)
        entries.push_back(fmt::format("{}@{}:{}", voter.id, voter.host, port));
    return fmt::format("\n\n    KAFKA_CONTROLLER_QUORUM_VOTERS: {}\n\n", fmt::join(entries, ","));
}

} // namespace

std::string Introduction::text() const {
    return fmt::format("{},{},{},{},{}", kMark, family, instance, id, host);
}

std::optional<Introduction> Introduction::parse(std::string_view text) {
    constexpr std::size_t kFields = 5;
    const auto fields = broker::settings::splitList(text);
    const bool isPrintable = std::ranges::all_of(text, [](char c) { return c > ' ' && c <= '~'; });
    if (!isPrintable || fields.size() != kFields || fields[0] != kMark)
        return std::nullopt;
    return Introduction{fields[1], fields[2], static_cast<broker::NodeId>(wholeNumber(fields[3]).value_or(0)),
                        fields[4]};
}

bool Introduction::isSiblingOf(const Introduction& other) const {
    return instance != other.instance && family == other.family && (!family.empty() || id != other.id);
}

std::vector<std::string> ownNames(const Container& container, const NodeSettings& node,
                                  const std::vector<std::string>& networkNames) {
    std::vector<std::string> names;
    const auto add = [&names](const std::string& name) {
        if (!name.empty() && !isGenerated(name) && !broker::cluster::isLoopback(name) &&
            std::ranges::count(names, name) == 0)
            names.push_back(name);
    };
    for (const auto& each : listenersIn(node.settings, "advertised.listeners").value_or(std::vector<Listener>{})) {
        // Other names with dots, such as host.docker.internal, lead to the host.
        const bool isOwn = !each.host.contains('.') || each.host.starts_with(container.hostName + '.');
        if (isOwn && !each.host.contains(':'))
            add(each.host);
    }
    for (const auto& name : networkNames)
        add(name.substr(0, name.find('.')));
    add(container.hostName);
    return names;
}

std::set<std::string> siblingNames(const std::vector<std::string>& names) {
    std::set<std::string> all;
    for (const auto& name : names) {
        const std::string label = name.substr(0, name.find('.'));
        std::set<std::string> labels{label};
        addOtherNumbers(label, labels);
        addOtherLetters(label, labels);
        if (label.find_first_of(kDigits) == std::string::npos)
            for (const char* suffix : {"1", "2", "-1", "-2"})
                labels.insert(label + suffix);
        for (const auto& each : labels)
            all.insert(each + name.substr(label.size()));
    }
    return all;
}

std::string siblingAdvice(const NodeSettings& node, const Introduction& own, std::vector<Introduction> siblings) {
    std::string port = std::to_string(kAdvisedPort);
    for (const auto& each : listenersIn(node.settings, "listeners").value_or(std::vector<Listener>{}))
        if (each.hasName(controllerListener(node.settings)) && !broker::cluster::isLoopback(each.host))
            port = each.port;
    if (siblings.empty())
        return fmt::format("This broker does not start as a cluster of its own, because {}. If there are several "
                           "brokers, give each its own KAFKA_BROKER_ID, choose one as the controller, and add the same "
                           "line to the environment of all. For this one, the line is:{}If this is the only broker, "
                           "set the numbers of replicas to 1, or add this line instead:{}",
                           node.signOfSiblings, votersLine({own}, port),
                           votersLine({{.family = {}, .instance = {}, .id = own.id, .host = "localhost"}}, port));

    std::vector<Introduction> all = std::move(siblings);
    all.push_back(own);
    // A sibling that has restarted, or was seen in two ways, has introduced itself more than once.
    const auto key = [](const Introduction& each) { return std::pair(each.id, each.host); };
    std::ranges::sort(all, {}, key);
    all.erase(std::ranges::unique(all, {}, key).begin(), all.end());
    std::vector<std::string> descriptions;
    descriptions.reserve(all.size());
    for (const auto& each : all)
        descriptions.push_back(fmt::format("{} (ID {})", each.host, each.id));

    std::string ids;
    if (all.size() == 1 || !areDistinct(all, &Introduction::host)) {
        ids = "Each broker needs a service of its own with its own KAFKA_BROKER_ID. Put those IDs and the services' "
              "names into the line.\n";
    } else if (!areDistinct(all, &Introduction::id)) {
        ids = "Also give each broker its ID:\n\n";
        for (broker::NodeId id = 1; auto& each : all) {
            each.id = id++;
            ids += fmt::format("    KAFKA_BROKER_ID: {}    # for {}\n", each.id, each.host);
        }
        ids += '\n';
    }
    return fmt::format("These brokers belong together, but each would be a cluster of its own: {}. Samsa's brokers "
                       "do not form a cluster through ZooKeeper. Add this same line to the environment of every "
                       "broker:{}{}If your file has further brokers, add them to the line. A broker that has already "
                       "run alone needs a new volume.\n"
                       "If you want separate clusters, add KAFKA_CONTROLLER_QUORUM_VOTERS to each with only "
                       "its own ID at localhost, which is {}@localhost:{} for this one.",
                       fmt::join(descriptions, ", "), votersLine(all, port), ids, own.id, port);
}

} // namespace app::container
