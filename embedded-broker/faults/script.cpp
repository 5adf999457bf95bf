#include "embedded-broker/faults/script.h"

#include "embedded-broker/base/utf8.h"
#include "embedded-broker/faults/catalog.h"
#include "embedded-broker/faults/describe.h"
#include "embedded-broker/faults/words.h"

#include <algorithm>
#include <cctype>
#include <fmt/format.h>

namespace broker::faults {

namespace {

constexpr Duration kIntervalMin = milliseconds(50);

std::unexpected<Error> badStep(std::string message) {
    return fail(ErrorCode::InvalidArgument, std::move(message));
}

std::string fromUtf16(std::string_view bytes, bool bigEndian) {
    const auto unitAt = [&](std::size_t at) {
        const auto first = static_cast<unsigned char>(bytes[at]);
        const auto second = static_cast<unsigned char>(bytes[at + 1]);
        return static_cast<char32_t>(bigEndian ? first * 256 + second : second * 256 + first);
    };
    std::string text;
    for (std::size_t at = 0; at + 1 < bytes.size(); at += 2) {
        char32_t character = unitAt(at);
        if (character >> 10U == 0x36 && at + 3 < bytes.size() && unitAt(at + 2) >> 10U == 0x37) {
            at += 2;
            character = 0x10000 + ((character & 0x3FFU) << 10U) + (unitAt(at) & 0x3FFU);
        }
        appendUtf8(text, character);
    }
    if (bytes.size() % 2 != 0)
        text += '\xFF'; // The file is cut short. Its last line is then refused.
    return text;
}

/// Returns how many words the timing takes.
Result<std::ptrdiff_t> readTiming(const Words& words, Step& step) {
    const std::string& first = words.front();
    if (first == "when") {
        if (words.size() < 4 || words[1] != "group" || words[2].empty() || words[3] != "stable")
            return badStep("write 'when group GROUP stable', followed by a fault");
        step.timing = Step::Timing::WhenStable;
        step.group = words[2];
        return 4;
    }
    if (first != "at" && first != "every")
        return 0;
    if (words.size() < 2)
        return badStep(fmt::format("'{0}' needs a time, as in '{0} 5s restart 2'", first));
    step.timing = first == "at" ? Step::Timing::At : Step::Timing::Every;
    const auto dots = first == "at" ? std::string::npos : words[1].find("..");
    step.earliest = TRY(parseDuration(words[1].substr(0, dots)));
    step.latest = step.earliest;
    if (dots != std::string::npos)
        step.latest = TRY(parseDuration(words[1].substr(dots + 2)));
    if (step.latest < step.earliest)
        return badStep(fmt::format("'{}' must begin with the shorter time", words[1]));
    if (step.timing == Step::Timing::Every && step.earliest < kIntervalMin)
        return badStep(fmt::format("'{}' is too often; the least is {}", words[1], durationWord(kIntervalMin)));
    return 2;
}

Result<void> readAction(Step& step) {
    const Words& words = step.words;
    if (words.empty())
        return badStep(fmt::format("a fault must follow '{}'", step.text));
    const std::string& verb = words.front();
    if (verb == "heal") {
        if (words.size() > 1)
            return badStep("heal ends all of the script's faults and takes no more words; use --for to end one");
        step.action = Step::Action::Heal;
    } else if (verb == "like-kafka") {
        if (words.size() > 2 || (words.size() == 2 && words[1] != "on" && words[1] != "off"))
            return badStep("write 'like-kafka', 'like-kafka on' or 'like-kafka off'");
        step.action = words.back() == "off" ? Step::Action::LikeSamsa : Step::Action::LikeKafka;
    } else if (verb == "await-services") {
        if (words.size() > 1 || step.timing != Step::Timing::Start)
            return badStep("write 'await-services' alone on its line");
        step.action = Step::Action::AwaitServices;
    } else if (verb == "start" || verb == "resume") {
        if (words.size() != 2)
            return badStep(fmt::format("{0} needs one broker, as in '{0} 2'", verb));
        step.action = verb == "start" ? Step::Action::Start : Step::Action::Resume;
        step.node = TRY(parseBroker(words[1]));
    } else {
        auto rule = parseRule(words);
        if (!rule && std::ranges::find(verbs(), verb, &VerbHelp::name) == verbs().end())
            return badStep(rule.error().message + ". A script also has heal, like-kafka, start and resume, and a line "
                                                  "may begin with at, every or when");
        step.rule = TRY(std::move(rule));
    }
    return {};
}

Result<void> readLine(std::string_view line, int number, std::vector<Step>& steps) {
    const auto isControl = [](unsigned char each) { return each < ' ' && each != '\t'; };
    const Words words = TRY(splitWords(line));
    if (words.empty())
        return {};
    Step step{.line = number, .text = joinWords(words)};
    if (!isUtf8(step.text) || std::ranges::any_of(step.text, isControl))
        return badStep("this is not UTF-8 text; save the script as UTF-8");
    if (steps.size() == kScriptStepsMax)
        return badStep(fmt::format("a script has at most {} steps", kScriptStepsMax));
    const auto taken = TRY(readTiming(words, step));
    step.words.assign(words.begin() + taken, words.end());
    TRY(readAction(step));
    steps.push_back(std::move(step));
    return {};
}

std::string actionText(const Step& step) {
    switch (step.action) {
    case Step::Action::Heal:
        return "Heal the script's faults";
    case Step::Action::LikeKafka:
        return "Behave like Kafka";
    case Step::Action::LikeSamsa:
        return "Stop behaving like Kafka";
    case Step::Action::Start:
        return fmt::format("Start broker {}", step.node);
    case Step::Action::Resume:
        return fmt::format("Resume broker {}", step.node);
    case Step::Action::AwaitServices:
        return "Wait until the services are ready";
    case Step::Action::Fault:
        break;
    }
    auto detail = detailOf(step.rule);
    if (detail.empty() || (detail == "Once" && !step.rule.trigger.isCounted()))
        return titleOf(step.rule);
    detail.front() = static_cast<char>(std::tolower(static_cast<unsigned char>(detail.front())));
    return fmt::format("{} ({})", titleOf(step.rule), detail);
}

} // namespace

std::string decodeScript(std::string_view bytes) {
    if (bytes.starts_with("\xEF\xBB\xBF"))
        return std::string(bytes.substr(3));
    if (bytes.starts_with("\xFF\xFE") || bytes.starts_with("\xFE\xFF"))
        return fromUtf16(bytes.substr(2), bytes.front() == '\xFE');
    return std::string(bytes);
}

Result<std::vector<Step>> parseScript(std::string_view bytes) {
    if (bytes.size() > kScriptBytesMax)
        return badStep(fmt::format("a script has at most {} MiB", kScriptBytesMax >> 20U));
    const std::string decoded = decodeScript(bytes);
    std::vector<Step> steps;
    int number = 0;
    for (std::string_view rest = decoded; !rest.empty();) {
        const auto line = rest.substr(0, rest.find_first_of("\r\n"));
        rest.remove_prefix(line.size());
        rest.remove_prefix(rest.starts_with("\r\n") ? 2 : std::min<std::size_t>(rest.size(), 1));
        if (const auto read = readLine(line, ++number, steps); !read)
            return badStep(fmt::format("line {}: {}", number, read.error().message));
    }
    return steps;
}

std::string describeStep(const Step& step) {
    std::string timing = "At the start";
    if (step.timing == Step::Timing::At)
        timing = "At " + durationText(step.earliest);
    else if (step.timing == Step::Timing::Every)
        timing = "Every " + durationText(step.earliest) +
                 (step.latest == step.earliest ? "" : " to " + durationText(step.latest));
    else if (step.timing == Step::Timing::WhenStable)
        timing = fmt::format("When group {} is stable", step.group);
    return fmt::format("{}: {}", timing, actionText(step));
}

bool isPreparation(const Step& step) {
    if (step.timing != Step::Timing::Start)
        return false;
    if (step.action == Step::Action::Fault)
        return isKeptByBrokers(step.rule) && step.rule.trigger.lasts == Duration{};
    return step.action == Step::Action::LikeKafka || step.action == Step::Action::LikeSamsa ||
           step.action == Step::Action::AwaitServices;
}

bool awaitsServices(const std::vector<Step>& steps) {
    return std::ranges::count(steps, Step::Action::AwaitServices, &Step::action) > 0;
}

bool countsFromServiceStart(const std::vector<Step>& steps) {
    return !awaitsServices(steps) && !std::ranges::all_of(steps, isPreparation);
}

} // namespace broker::faults
