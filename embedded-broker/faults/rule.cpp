#include "embedded-broker/faults/rule.h"

#include "embedded-broker/faults/catalog.h"
#include "embedded-broker/faults/error_table.h"
#include "embedded-broker/faults/words.h"
#include "embedded-broker/protocol/api_table.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <map>

namespace broker::faults {

namespace {

constexpr std::size_t kWordsMax = 64;
constexpr std::size_t kWordBytesMax = 1024;
constexpr Duration kEffectMax = std::chrono::hours(24);
constexpr Duration kLastsMax = std::chrono::days(365);

std::unexpected<Error> badRule(std::string message) {
    return fail(ErrorCode::InvalidArgument, std::move(message));
}

std::string verbChoices() {
    Words names;
    names.reserve(verbs().size());
    for (const auto& verb : verbs())
        names.push_back(verb.name);
    return listOf(names, "or");
}

/// The requests of the error table, or those of them that have a property.
std::string apiChoices(bool ApiErrors::* property = nullptr) {
    Words names;
    for (const auto& row : errorTable())
        if (property == nullptr || row.*property)
            names.emplace_back(protocol::apiName(static_cast<std::int16_t>(row.api)));
    return listOf(names, "or");
}

Result<Duration> parseLength(const std::string& word, Duration max) {
    const Duration duration = TRY(parseDuration(word));
    if (duration < milliseconds(1) || duration > max)
        return badRule(fmt::format("'{}' must be from 1ms to {}d", word, max / std::chrono::days(1)));
    return duration;
}

class RuleParser {
public:
    RuleParser(const Words& words, const VerbHelp& verb)
        : m_verb(verb) {
        m_rule.words = words;
        m_rule.verb = static_cast<Verb>(&verb - verbs().data());
    }

    Result<Rule> parse() {
        TRY(sortWords());
        TRY(readOptions());
        TRY(readArguments());
        if (hasArgument())
            return badRule(fmt::format("'{}' is one word too many; write {}", m_arguments[m_next], m_verb.usage));
        TRY(checkSubjects());
        return std::move(m_rule);
    }

private:
    [[nodiscard]] bool has(const std::string& option) const { return m_options.contains(option); }
    [[nodiscard]] bool hasArgument() const { return m_next < m_arguments.size(); }

    Result<std::string> next(std::string_view what) {
        if (!hasArgument() || m_arguments[m_next].empty())
            return badRule(fmt::format("{} needs {}, as in '{}'", m_verb.name, what, m_verb.examples.front()));
        return m_arguments[m_next++];
    }

    [[nodiscard]] std::string optionChoices() const {
        Words names;
        names.reserve(m_verb.options.size());
        for (const auto& name : m_verb.options)
            names.push_back("--" + name);
        return names.empty() ? "no options" : listOf(names, "and");
    }

    /// Separates the options from the other words.
    Result<void> sortWords() {
        const Words& words = m_rule.words;
        bool optionsEnded = false;
        for (std::size_t i = 1; i < words.size(); ++i) {
            const std::string& word = words[i];
            if (optionsEnded || !word.starts_with("--")) {
                m_arguments.push_back(word);
                continue;
            }
            if (word == "--") {
                optionsEnded = true;
                continue;
            }
            const auto equals = word.find('=');
            const std::string name = word.substr(0, equals).substr(2);
            if (std::ranges::find(m_verb.options, name) == m_verb.options.end())
                return badRule(
                    fmt::format("'--{}' is not an option of {}, which takes {}", name, m_verb.name, optionChoices()));
            const OptionHelp& option = *std::ranges::find(options(), name, &OptionHelp::name);
            std::string value;
            if (equals != std::string::npos && !option.takesValue)
                return badRule(fmt::format("--{} takes no value", name));
            if (equals != std::string::npos)
                value = word.substr(equals + 1);
            else if (option.takesValue && i + 1 < words.size() && !words[i + 1].starts_with("--"))
                value = words[++i];
            if (option.takesValue && value.empty())
                return badRule(fmt::format("--{0} needs a value: --{0} {1}", name, option.value));
            if (!m_options.emplace(name, std::move(value)).second)
                return badRule(fmt::format("--{} is given twice", name));
        }
        return {};
    }

    Result<void> readOptions() {
        Selector& selector = m_rule.selector;
        Trigger& trigger = m_rule.trigger;
        for (const auto& [name, value] : m_options) {
            if (name == "client")
                selector.client = value;
            else if (name == "pid")
                selector.pid = static_cast<std::int32_t>(TRY(parseNumber(value, "--pid", 1, INT32_MAX)));
            else if (name == "user")
                selector.user = value.starts_with("User:") && value.size() > 5 ? value.substr(5) : value;
            else if (name == "broker")
                selector.brokers = TRY(parseBrokers(value));
            else if (name == "topic")
                selector.topic = value;
            else if (name == "partition")
                selector.partition = static_cast<PartitionIndex>(TRY(parseNumber(value, "--partition", 0, INT32_MAX)));
            else if (name == "group")
                selector.group = value;
            else if (name == "nth")
                trigger.nth = TRY(parseNumber(value, "--nth", 1, INT32_MAX));
            else if (name == "times")
                trigger.times = TRY(parseNumber(value, "--times", 1, INT32_MAX));
            else if (name == "chance")
                trigger.chance = TRY(parseChance(value));
            else if (name == "seed")
                trigger.seed = static_cast<std::uint64_t>(TRY(parseNumber(value, "--seed", 0, INT64_MAX)));
            else if (name == "for")
                trigger.lasts = TRY(parseLength(value, kLastsMax));
            else if (name == "to")
                m_rule.peers.push_back(TRY(parseBroker(value)));
        }
        m_rule.oneWay = has("one-way");
        m_rule.unrealistic = has("unrealistic");
        m_rule.likeKafka = has("like-kafka");
        if (has("seed") && !has("chance"))
            return badRule("--seed applies only with --chance");
        if (selector.topic.contains(':'))
            return badRule(fmt::format("'{}' is not a topic; name a partition with --partition", selector.topic));
        if (isSamsaClient(selector.client))
            return badRule(
                fmt::format("'{}' is one of Samsa's own clients, which faults never affect", selector.client));
        return {};
    }

    Result<void> readArguments() {
        switch (m_rule.verb) {
        case Verb::Cut:
            if (!hasArgument() && m_rule.selector == Selector())
                return badRule("cut needs brokers or clients, as in 'cut 3', 'cut 1 2,3' or 'cut --client checkout'");
            return readSides();
        case Verb::Delay:
            TRY(readDuration());
            return readSides();
        case Verb::Bandwidth: {
            const std::string rate = TRY(next("a rate"));
            m_rule.bytesPerSecond = TRY(parseRate(rate));
            return readSides();
        }
        case Verb::Disconnect:
            return hasArgument() ? readApi() : Result<void>();
        case Verb::Error: {
            TRY(readApi());
            const std::string code = TRY(next("an error code"));
            return chooseError(m_rule, code, has("after"));
        }
        case Verb::LoseResponse:
            return readApi();
        case Verb::Hold:
            TRY(readApi());
            return readDuration();
        case Verb::Disk:
            return readDisk();
        case Verb::Loading:
            m_rule.name = TRY(next("a group"));
            TRY(readDuration());
            m_rule.trigger.lasts = m_rule.duration;
            return {};
        case Verb::MoveLeader:
            return readPartition();
        case Verb::LoseUnreplicated:
            if (m_rule.trigger.lasts > seconds(30))
                return badRule("lose-unreplicated waits at most 30s for a write; shorten --for");
            return readPartition();
        case Verb::MoveCoordinator:
        case Verb::Rebalance:
            m_rule.name = TRY(next("a group"));
            return {};
        case Verb::Evict:
            m_rule.name = TRY(next("a group"));
            m_rule.member = TRY(next("a member"));
            return {};
        case Verb::Fence:
        case Verb::ExpireTransaction:
            m_rule.name = TRY(next("a transactional ID"));
            return {};
        case Verb::Kill:
        case Verb::Pause:
        case Verb::Restart:
            return readBroker();
        case Verb::Crash:
            return readCrash();
        }
        return {};
    }

    Result<void> readCrash() {
        m_rule.name = TRY(next("a service"));
        if (!hasArgument() && m_options.empty())
            return {};
        // A service that dies at every such request would never get further.
        m_rule.trigger.times = std::max<std::int64_t>(m_rule.trigger.times, 1);
        return readApi();
    }

    Result<void> readDuration() {
        const std::string word = TRY(next("a duration"));
        m_rule.duration = TRY(parseLength(word, kEffectMax));
        return {};
    }

    Result<void> readBroker() {
        const std::string word = TRY(next("a broker"));
        m_rule.nodes.push_back(TRY(parseBroker(word)));
        return {};
    }

    Result<void> readSides() {
        if (!hasArgument()) {
            if (m_rule.oneWay && m_rule.verb != Verb::Cut)
                return badRule(fmt::format("--one-way applies to {} only between brokers", m_verb.name));
            return {};
        }
        m_rule.nodes = TRY(parseBrokers(m_arguments[m_next++]));
        if (hasArgument())
            m_rule.peers = TRY(parseBrokers(m_arguments[m_next++]));
        if (const auto both = std::ranges::find_first_of(m_rule.nodes, m_rule.peers); both != m_rule.nodes.end())
            return badRule(fmt::format("broker {} is on both sides", *both));
        for (const auto& [name, value] : m_options)
            if (name != "for" && name != "one-way" && name != "like-kafka")
                return badRule(fmt::format("--{} applies to clients; between brokers, {} takes --for, --one-way and "
                                           "--like-kafka",
                                           name, m_verb.name));
        return {};
    }

    Result<void> readApi() {
        const std::string word = TRY(next("an API"));
        for (const auto& api : protocol::apiTable())
            if (api.onBroker && equalsIgnoringCase(api.name, word))
                m_rule.api = api.key;
        if (m_rule.verb == Verb::Error && (!m_rule.api || errorsOf(*m_rule.api) == nullptr))
            return badRule(fmt::format("errors cannot be injected into '{}'; choose {}", word, apiChoices()));
        if (!m_rule.api)
            return badRule(
                fmt::format("'{}' is not an API of brokers; use Kafka's name, such as {}", word, apiChoices()));
        return {};
    }

    Result<void> readDisk() {
        TRY(readBroker());
        const std::string kind = TRY(next("slow, full or fail"));
        if (kind == "slow")
            return readDuration();
        if (kind != "full" && kind != "fail")
            return badRule(fmt::format("'{}' is not a fault of a disk; choose slow, full or fail", kind));
        m_rule.disk = kind == "full" ? DiskFault::Full : DiskFault::Fail;
        return {};
    }

    Result<void> readPartition() {
        const std::string word = TRY(next("a partition"));
        const auto colon = word.rfind(':');
        if (colon == std::string::npos || colon == 0)
            return badRule(fmt::format("'{}' is not a partition; write TOPIC:PARTITION, such as orders:0", word));
        const auto index = TRY(parseNumber(word.substr(colon + 1), "the partition", 0, INT32_MAX));
        m_rule.partition = {word.substr(0, colon), static_cast<PartitionIndex>(index)};
        return {};
    }

    /// Refuses a selector that could never match, because the request does not carry what it selects.
    [[nodiscard]] Result<void> checkSubjects() const {
        const ApiErrors* row = m_rule.api ? errorsOf(*m_rule.api) : nullptr;
        for (const auto& [option, property] :
             {std::pair("topic", &ApiErrors::hasTopics), std::pair("partition", &ApiErrors::hasPartitions),
              std::pair("group", &ApiErrors::hasGroup)})
            if (has(option) && (row == nullptr || !(row->*property)))
                return badRule(
                    fmt::format("--{0} needs an API whose requests name a {0}: {1}", option, apiChoices(property)));
        return {};
    }

    const VerbHelp& m_verb;
    Rule m_rule;
    Words m_arguments;
    std::size_t m_next = 0;
    std::map<std::string, std::string> m_options;
};

} // namespace

Result<Rule> parseRule(const std::vector<std::string>& words) {
    if (words.empty())
        return badRule("a fault needs a verb: " + verbChoices());
    if (words.size() > kWordsMax)
        return badRule(fmt::format("a fault has at most {} words", kWordsMax));
    for (const auto& word : words) {
        if (word.size() > kWordBytesMax)
            return badRule(fmt::format("a word of a fault has at most {} bytes", kWordBytesMax));
        if (std::ranges::any_of(word, [](unsigned char each) { return each < ' ' || each == 0x7F; }))
            return badRule("a word of a fault cannot contain control characters");
    }
    const auto verb = std::ranges::find(verbs(), words.front(), &VerbHelp::name);
    if (verb == verbs().end())
        return badRule(fmt::format("'{}' is not a fault; choose {}", words.front(), verbChoices()));
    return RuleParser(words, *verb).parse();
}

bool isKeptByBrokers(const Rule& rule) {
    if (rule.verb == Verb::Disconnect)
        return rule.api || rule.trigger != Trigger();
    return rule.verb <= Verb::Loading || (rule.verb == Verb::Crash && rule.api);
}

bool isLasting(const Rule& rule) {
    return isKeptByBrokers(rule) || rule.verb == Verb::Kill || rule.verb == Verb::Pause;
}

bool drawsHit(const Trigger& trigger, Random& random) {
    return trigger.chance >= 1 || static_cast<double>(random.next() >> 11U) * 0x1p-53 < trigger.chance;
}

bool isSamsaClient(std::string_view clientId) {
    static constexpr std::array<std::string_view, 5> own{"samsa", "samsa-registry", "samsa-broker", "samsa-upgrade",
                                                         "samsa-settings"};
    return std::ranges::find(own, clientId) != own.end();
}

} // namespace broker::faults
