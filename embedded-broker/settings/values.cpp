#include "embedded-broker/settings/values.h"

#include "embedded-broker/base/names.h"
#include "embedded-broker/platform/real_number.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <limits>

namespace broker::settings {

namespace {

constexpr double kUnbounded = std::numeric_limits<double>::infinity();

/// What this engine needs to be so, though Kafka takes more.
struct EngineConstraint {
    std::string_view name;
    Allowed allowed;      ///< choices "-" = not set at all, or empty
    std::string_view why; ///< may be empty
};

constexpr Allowed only(std::string_view choices) {
    return {.choices = choices};
}
constexpr Allowed from(double min, double max = kUnbounded) {
    return {.min = min, .max = max};
}
constexpr std::string_view kNothing = "-";

constexpr auto kHere = std::to_array<EngineConstraint>({
    // Taken silently, they would leave something open that the user believes to be guarded.
    {"alter.config.policy.class.name", only(kNothing),
     "Java classes are not loaded, so settings would change without the policy"},
    {"authorizer.class.name", only("org.apache.kafka.metadata.authorizer.StandardAuthorizer"),
     "no other authorizer can be loaded"},
    {"client.quota.callback.class", only(kNothing), "Java classes are not loaded, so clients would have no quota"},
    {"config.providers", only(kNothing),
     "Java classes are not loaded, so ${...} in other values would be taken literally"},
    {"connections.max.reauth.ms", only("0"), "a login lasts until its connection closes"},
    {"create.topic.policy.class.name", only(kNothing),
     "Java classes are not loaded, so topics would be created without the policy"},
    {"principal.builder.class", only("org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder"),
     "no other class can be loaded"},
    {"remote.log.storage.system.enable", only("false"), "there is no tiered storage"},
    {"remote.storage.enable", only("false"), "there is no tiered storage"},
    {"sasl.server.callback.handler.class", only(kNothing),
     "Java classes are not loaded, so this class would not check logins"},
    {"ssl.enabled.protocols", only("TLSv1.2, TLSv1.3"), "older versions are not secure"},
    {"ssl.endpoint.identification.algorithm", only("https"), "no other host name check is available"},
    {"ssl.engine.factory.class", only(kNothing), "Java classes are not loaded"},
    {"ssl.principal.mapping.rules", only("DEFAULT"), "the principal of a certificate is its full name"},
    // Less would make a node do nothing else, or nothing at all.
    {"broker.heartbeat.interval.ms", from(1), ""},
    {"broker.session.timeout.ms", from(1), ""},
    {"connections.max.idle.ms", from(-1), ""},
    {"controller.quorum.election.timeout.ms", from(1), ""},
    {"controller.quorum.fetch.timeout.ms", from(1), ""},
    {"controller.quorum.request.timeout.ms", from(1), ""},
    {"default.replication.factor", from(1, 32767), ""},
    {"group.initial.rebalance.delay.ms", from(0), ""},
    {"group.max.session.timeout.ms", from(1), ""},
    {"group.min.session.timeout.ms", from(1), ""},
    {"log.cleaner.dedupe.buffer.size", from(1024), ""},
    {"log.cleaner.io.buffer.load.factor", from(0, 1), ""},
    {"log.cleaner.io.max.bytes.per.second", from(0), ""},
    {"log.roll.jitter.ms", from(0), ""},
    {"log.roll.ms", from(1), ""},
    {"offset.metadata.max.bytes", from(0), ""},
    {"replica.fetch.min.bytes", from(0), ""},
    {"replica.fetch.wait.max.ms", from(0), ""},
    {"replica.lag.time.max.ms", from(1), ""},
    {"request.timeout.ms", from(0), ""},
});

const EngineConstraint* hereOf(std::string_view name) {
    const auto found = std::ranges::find(kHere, name, &EngineConstraint::name);
    return found == kHere.end() ? nullptr : &*found;
}

std::string_view trimmed(std::string_view text) {
    constexpr std::string_view blanks = " \t\r\n\f";
    const auto first = text.find_first_not_of(blanks);
    return first == std::string_view::npos ? std::string_view()
                                           : text.substr(first, text.find_last_not_of(blanks) - first + 1);
}

/// As Java prints a double: 0.5, 1.0, 1.0E10.
std::string asJava(double value) {
    std::array<char, 64> buffer{};
    const auto end =
        std::to_chars(buffer.data(), buffer.data() + buffer.size(), value, std::chars_format::scientific).ptr;
    const std::string_view text(buffer.data(), end); // "1.5e+03"
    const auto e = text.find('e');
    if (const double size = std::abs(value); size != 0 && (size < 1e-3 || size >= 1e7)) {
        std::string digits(text.substr(0, e));
        if (!digits.contains('.'))
            digits += ".0";
        return fmt::format("{}E{}", digits, *wholeNumber(text.substr(e + 1)));
    }
    const auto plain = std::to_chars(buffer.data(), buffer.data() + buffer.size(), value, std::chars_format::fixed).ptr;
    std::string digits(buffer.data(), plain);
    return digits.contains('.') ? digits : digits + ".0";
}

std::string_view typeName(Type type) {
    switch (type) {
    case Type::Int:
        return "INT";
    case Type::Short:
        return "SHORT";
    case Type::Long:
        return "LONG";
    default:
        return "DOUBLE";
    }
}

bool fits(Type type, std::int64_t number) {
    return type == Type::Long || (type == Type::Int && number == static_cast<std::int32_t>(number)) ||
           (type == Type::Short && number == static_cast<std::int16_t>(number));
}

std::string bound(double value) {
    return fmt::format("{}", static_cast<std::int64_t>(value));
}
std::string shortest(double value) {
    return value == std::floor(value) ? bound(value) : fmt::format("{}", value);
}

/// Empty, or what Kafka says of a number outside its range.
std::string rangeProblem(const Allowed& allowed, double number) {
    if (allowed.form == Form::MinusOneToo && number != -1 && (number < allowed.min || number > allowed.max))
        return fmt::format("Value must be between {} and {} or equal to -1", bound(allowed.min), bound(allowed.max));
    if (allowed.form == Form::MinusOneToo)
        return {};
    if (number < allowed.min)
        return fmt::format("Value must be at least {}", shortest(allowed.min));
    if (number > allowed.max)
        return fmt::format("Value must be no more than {}", shortest(allowed.max));
    return {};
}

bool isChoice(const Allowed& allowed, std::string_view value) {
    if (allowed.choices.empty())
        return true;
    const auto choices = splitList(allowed.choices);
    return std::ranges::any_of(choices, [&](const std::string& choice) {
        return allowed.form == Form::AnyCase ? lowerCase(choice) == lowerCase(value) : choice == value;
    });
}

/// "PARTITION:BROKER"
bool isReplica(std::string_view text) {
    const auto colon = text.find(':');
    const auto digits = [](std::string_view part) {
        return !part.empty() && std::ranges::all_of(part, [](char c) { return c >= '0' && c <= '9'; });
    };
    return colon != std::string_view::npos && digits(text.substr(0, colon)) && digits(text.substr(colon + 1));
}

} // namespace

std::optional<std::int64_t> isoDurationMs(std::string_view text) {
    const std::string low = lowerCase(text);
    std::string_view rest = low;
    double total = 0;
    const auto take = [&](char unit, double unitMs) {
        const auto end = rest.find_first_not_of(unit == 's' ? "0123456789." : "0123456789");
        if (end == 0 || end == std::string_view::npos || rest[end] != unit)
            return false;
        const auto count = decimalNumber(rest.substr(0, end));
        if (!count)
            return false;
        total += *count * unitMs;
        rest.remove_prefix(end + 1);
        return true;
    };
    if (!rest.starts_with('p'))
        return std::nullopt;
    rest.remove_prefix(1);
    bool complete = take('d', 86'400'000);
    if (rest.starts_with('t')) {
        rest.remove_prefix(1);
        const bool hours = take('h', 3'600'000);
        const bool minutes = take('m', 60'000);
        complete = take('s', 1000) || hours || minutes;
    }
    constexpr double kLongestMs = 1e18;
    if (!complete || !rest.empty())
        return std::nullopt;
    return static_cast<std::int64_t>(std::min(total + 0.5, kLongestMs));
}

std::optional<std::int64_t> wholeNumber(std::string_view text) {
    text = trimmed(text);
    if (text.starts_with('+') && text.size() > 1 && text[1] != '-')
        text.remove_prefix(1);
    std::int64_t number = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
    return error == std::errc{} && end == text.data() + text.size() ? std::optional(number) : std::nullopt;
}

std::optional<double> decimalNumber(std::string_view text) {
    text = trimmed(text);
    if (text.starts_with('+') && text.size() > 1 && text[1] != '-')
        text.remove_prefix(1);
    double number = 0;
    const auto [end, error] = platform::realFromChars(text.data(), text.data() + text.size(), number);
    return error == std::errc{} && end == text.data() + text.size() && std::isfinite(number) ? std::optional(number)
                                                                                             : std::nullopt;
}

std::vector<std::string> splitList(std::string_view value) {
    std::vector<std::string> elements;
    value = trimmed(value);
    while (!value.empty()) {
        const auto comma = value.find(',');
        elements.emplace_back(trimmed(value.substr(0, comma)));
        if (comma == std::string_view::npos)
            break;
        value.remove_prefix(comma + 1);
        if (value.empty())
            elements.emplace_back();
    }
    return elements;
}

std::string joinList(const std::vector<std::string>& elements) {
    return fmt::format("{}", fmt::join(elements, ","));
}

Result<std::string> readValue(const Setting& setting, std::string_view given) {
    const auto refuse = [&](std::string_view value, std::string_view why) {
        return fail(ErrorCode::InvalidArgument,
                    fmt::format("Invalid value {} for configuration {}: {}", value, setting.name, why));
    };
    const Allowed& allowed = setting.allowed;
    switch (setting.type) {
    case Type::Boolean: {
        std::string value = lowerCase(trimmed(given));
        if (value != "true" && value != "false")
            return refuse(given, "Expected value to be either true or false");
        return value;
    }
    case Type::Int:
    case Type::Short:
    case Type::Long: {
        const auto number = wholeNumber(given);
        if (!number || !fits(setting.type, *number))
            return refuse(given, fmt::format("Not a number of type {}", typeName(setting.type)));
        if (const auto problem = rangeProblem(allowed, static_cast<double>(*number)); !problem.empty())
            return refuse(std::to_string(*number), problem);
        return std::to_string(*number);
    }
    case Type::Double: {
        const auto number = decimalNumber(given);
        if (!number)
            return refuse(given, "Not a number of type DOUBLE");
        if (const auto problem = rangeProblem(allowed, *number); !problem.empty())
            return refuse(asJava(*number), problem);
        return asJava(*number);
    }
    case Type::List: {
        std::vector<std::string> elements;
        for (auto& element : splitList(given)) // what stands twice counts once
            if (std::ranges::find(elements, element) == elements.end())
                elements.push_back(std::move(element));
        if (allowed.form == Form::ThrottledReplicas) {
            const bool all = elements.size() == 1 && elements.front() == "*";
            if (!all &&
                !std::ranges::all_of(elements, [](const std::string& each) { return each.empty() || isReplica(each); }))
                return refuse(
                    fmt::format("[{}]", fmt::join(elements, ", ")),
                    fmt::format(
                        "{} must be the literal '*' or a list of replicas: PARTITION:BROKER, separated by commas",
                        setting.name));
            return joinList(elements);
        }
        if (allowed.form == Form::NotEmpty && elements.empty())
            return fail(ErrorCode::InvalidArgument, fmt::format("Configuration '{}' must not be empty.", setting.name));
        for (const auto& element : elements) {
            if (!isChoice(allowed, element))
                return refuse(element, fmt::format("String must be one of: {}", allowed.choices));
            if (element.empty())
                return fail(ErrorCode::InvalidArgument,
                            fmt::format("Configuration '{}' values must not be empty.", setting.name));
        }
        return joinList(elements);
    }
    case Type::String:
    case Type::Class: {
        std::string value(trimmed(given));
        if (allowed.form == Form::OffsetReset) {
            constexpr std::string_view byDuration = "by_duration:";
            if (value != "latest" && value != "earliest" &&
                !(value.starts_with(byDuration) && isoDurationMs(value.substr(byDuration.size()))))
                return refuse(
                    value, "The value must be earliest, latest, or by_duration: and an ISO 8601 duration such as PT1H");
        }
        if (allowed.form == Form::NotEmpty && value.empty())
            return refuse(value, "String must be non-empty");
        if (!isChoice(allowed, value))
            return refuse(value, fmt::format("String must be one of: {}", allowed.choices));
        return value;
    }
    case Type::Password:
        return std::string(given); // never in an error, and blanks may belong to it
    }
    return std::string(given);
}

namespace {

std::string expectedOf(Type type, const Allowed& allowed) {
    switch (type) {
    case Type::Boolean:
        return "true or false";
    case Type::Int:
    case Type::Short:
    case Type::Long:
    case Type::Double: {
        const std::string kind = type == Type::Double ? "a number" : "a whole number";
        std::string range = kind;
        if (allowed.min != -kUnbounded && allowed.max != kUnbounded)
            range = fmt::format("{} from {} to {}", kind, shortest(allowed.min), shortest(allowed.max));
        else if (allowed.min != -kUnbounded)
            range = fmt::format("{} of at least {}", kind, shortest(allowed.min));
        return allowed.form == Form::MinusOneToo ? range + ", or -1" : range;
    }
    case Type::List:
        if (allowed.form == Form::ThrottledReplicas)
            return "* or a list of PARTITION:BROKER";
        return allowed.choices.empty() ? "a list" : fmt::format("a list of {}", allowed.choices);
    case Type::String:
        if (allowed.form == Form::OffsetReset)
            return "earliest, latest, or by_duration:PT1H";
        return allowed.choices.empty() ? "a text" : fmt::format("one of {}", allowed.choices);
    case Type::Class:
        return "the name of a Java class";
    case Type::Password:
        return "a password";
    }
    return {};
}

} // namespace

std::string expected(const Setting& setting) {
    const EngineConstraint* here = hereOf(setting.name);
    return expectedOf(setting.type, here != nullptr && here->allowed.choices.empty() ? here->allowed : setting.allowed);
}

std::string onlyHere(const Setting& setting) {
    const EngineConstraint* here = hereOf(setting.name);
    if (here == nullptr || here->allowed.choices.empty())
        return {};
    return here->allowed.choices == kNothing ? fmt::format("cannot be used: {}", here->why)
                                             : fmt::format("only {}: {}", here->allowed.choices, here->why);
}

Result<std::string> readGiven(const Setting& setting, std::string_view given) {
    const auto refuse = [&](std::string_view wanted) {
        const std::string shown = setting.type == Type::Password ? std::string() : fmt::format(", not \"{}\"", given);
        return fail(ErrorCode::InvalidArgument, fmt::format("{} must be {}{}.", setting.name, wanted, shown));
    };
    auto value = readValue(setting, given);
    if (!value)
        return refuse(setting.allowed.form == Form::NotEmpty ? std::string("given a value") : expected(setting));
    const EngineConstraint* here = hereOf(setting.name);
    if (here == nullptr || value->empty())
        return value;
    if (here->allowed.choices == kNothing)
        return fail(ErrorCode::Unsupported, fmt::format("{} cannot be used: {}.", setting.name, here->why));
    if (!here->allowed.choices.empty()) {
        for (const auto& element : splitList(*value))
            if (!isChoice(here->allowed, element))
                return fail(ErrorCode::Unsupported, fmt::format("{} can only be {} here, not \"{}\": {}.", setting.name,
                                                                here->allowed.choices, given, here->why));
        return value;
    }
    if (const auto number = decimalNumber(*value); number && !rangeProblem(here->allowed, *number).empty())
        return refuse(expected(setting));
    return value;
}

} // namespace broker::settings
