#pragma once
// The one table of settings: those of topics, groups, client metrics and brokers, as Apache Kafka 4.3 has them, with
// those that 4.4 adds for share and streams groups, and a few of our own.
// Whoever reads a properties file, checks a change, answers DescribeConfigs, guides a person or prints
// docs/settings.md asks here.

#include <cstdint>
#include <limits>
#include <span>
#include <string>
#include <string_view>

namespace broker::settings {

/// Whose settings. The same name may stand in several: min.insync.replicas is a topic's and a broker's.
enum class Scope : std::uint8_t { Topic, Group, ClientMetrics, Broker };

/// Kafka's numbers, as in DescribeConfigs.
enum class Type : std::int8_t {
    Boolean = 1,
    String = 2,
    Int = 3,
    Short = 4,
    Long = 5,
    Double = 6,
    List = 7,
    Class = 8,
    Password = 9
};

/// What a number counts.
enum class Unit : std::uint8_t { None, Milliseconds, Seconds, Minutes, Hours, Bytes, Share };

/// Internal ones are accepted and, as in Kafka, not described.
enum class Importance : std::uint8_t { High, Medium, Low, Internal };

/// How a broker's setting changes: only with its file and a restart, or while it runs, one broker at a time or all of
/// them.
enum class Update : std::uint8_t { ReadOnly, PerBroker, ClusterWide };

/// What a range and a list of choices cannot say.
enum class Form : std::uint8_t {
    Plain,
    MinusOneToo, ///< the range, or -1
    AnyCase,     ///< choices in any mixture of capitals
    NotEmpty,
    ThrottledReplicas, ///< "PARTITION:BROKER,..." or "*"
    OffsetReset,       ///< earliest, latest, by_duration:PT1H
};

struct Allowed {
    double min = -std::numeric_limits<double>::infinity(); ///< of numbers, included
    double max = std::numeric_limits<double>::infinity();
    std::string_view choices = {}; ///< "a, b": of texts, and of each element of a list; empty = anything
    Form form = Form::Plain;
    bool minusOneIsNoLimit = false;
};

struct Setting {
    std::string_view name;
    Type type;
    std::string_view defaultValue; ///< as Kafka writes it; kNull = none
    Allowed allowed;
    Unit unit;
    Importance importance;
    Update update;
    std::string_view description = {}; ///< see description(): may stand with the setting of the same meaning
    std::string_view withoutEffect =
        {};                       ///< why this engine accepts it and does nothing about it; empty = it acts on it
    std::string_view broker = {}; ///< of topics and groups: the broker's setting that gives the default
};

/// Told apart by its address from a default that is an empty text.
inline constexpr std::string_view kNull = "(none)";

/// Sorted by name.
[[nodiscard]] std::span<const Setting> table(Scope scope);
/// Null when there is none.
[[nodiscard]] const Setting* find(Scope scope, std::string_view name);
/// A topic's setting by the broker's that gives its default: "log.retention.ms" -> retention.ms. A group's likewise.
/// Null when there is none.
[[nodiscard]] const Setting* givenBy(std::string_view brokerName);

/// What it does, in a sentence or two.
[[nodiscard]] std::string description(const Setting& setting);
/// Empty, or why it is without effect here.
[[nodiscard]] std::string_view withoutEffect(const Setting& setting);
/// Both, as DescribeConfigs and the reference page say it.
[[nodiscard]] std::string documentation(const Setting& setting);

/// The known name that `name` is probably meant to be; empty when none is near.
[[nodiscard]] std::string_view nearest(Scope scope, std::string_view name);
/// "There is no setting num.partition. Did you mean num.partitions?"
[[nodiscard]] std::string unknownSetting(Scope scope, std::string_view name);

} // namespace broker::settings
