#include "embedded-broker/settings/rules.h"

#include "embedded-broker/settings/values.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <limits>

namespace broker::settings {

namespace {

std::unexpected<Error> bad(std::string message) {
    return fail(ErrorCode::InvalidArgument, std::move(message));
}

std::int64_t numberIn(const Values& values, const std::string& name, std::int64_t otherwise) {
    const auto found = values.find(name);
    return found == values.end() ? otherwise : wholeNumber(found->second).value_or(otherwise);
}

Result<Values> readKnown(Scope scope, const Values& given, std::string_view kind) {
    Values read;
    for (const auto& [name, value] : given)
        if (find(scope, name) == nullptr)
            return bad(fmt::format("Unknown {} config name: {}", kind, name));
    for (const auto& [name, value] : given) {
        auto checked = TRY(readValue(*find(scope, name), value));
        read.emplace(name, std::move(checked));
    }
    return read;
}

/// A group's setting and the limits that brokers have for it.
struct Limits {
    std::string_view name;
    std::string_view least;
    std::string_view most;
};
constexpr auto kGroupLimits = std::to_array<Limits>({
    {"consumer.session.timeout.ms", "group.consumer.min.session.timeout.ms", "group.consumer.max.session.timeout.ms"},
    {"consumer.heartbeat.interval.ms", "group.consumer.min.heartbeat.interval.ms",
     "group.consumer.max.heartbeat.interval.ms"},
    {"consumer.assignment.interval.ms", "group.consumer.min.assignment.interval.ms",
     "group.consumer.max.assignment.interval.ms"},
    {"streams.session.timeout.ms", "group.streams.min.session.timeout.ms", "group.streams.max.session.timeout.ms"},
    {"streams.heartbeat.interval.ms", "group.streams.min.heartbeat.interval.ms",
     "group.streams.max.heartbeat.interval.ms"},
    {"streams.assignment.interval.ms", "group.streams.min.assignment.interval.ms",
     "group.streams.max.assignment.interval.ms"},
    {"streams.num.standby.replicas", "", "group.streams.max.standby.replicas"},
    {"streams.num.warmup.replicas", "", "group.streams.max.warmup.replicas"},
    {"streams.task.offset.interval.ms", "group.streams.min.task.offset.interval.ms", ""},
    {"share.session.timeout.ms", "group.share.min.session.timeout.ms", "group.share.max.session.timeout.ms"},
    {"share.heartbeat.interval.ms", "group.share.min.heartbeat.interval.ms", "group.share.max.heartbeat.interval.ms"},
    {"share.assignment.interval.ms", "group.share.min.assignment.interval.ms",
     "group.share.max.assignment.interval.ms"},
    {"share.delivery.count.limit", "group.share.min.delivery.count.limit", "group.share.max.delivery.count.limit"},
    {"share.partition.max.record.locks", "group.share.min.partition.max.record.locks",
     "group.share.max.partition.max.record.locks"},
    {"share.record.lock.duration.ms", "group.share.min.record.lock.duration.ms",
     "group.share.max.record.lock.duration.ms"},
});

Result<void> withinLimits(std::string_view name, std::int64_t value, const Limits& limits, const BrokerLayers& broker) {
    const auto limit = [&](std::string_view which) { return wholeNumber(valueOf(which, broker)); };
    if (const auto least = limit(limits.least); least && value < *least)
        return bad(fmt::format("{} must be greater than or equal to {}", name, limits.least));
    if (const auto most = limit(limits.most); most && value > *most)
        return bad(fmt::format("{} must be less than or equal to {}", name, limits.most));
    return {};
}

/// Numbers of threads may at most double or halve in one step.
constexpr auto kThreads = std::to_array<std::string_view>(
    {"background.threads", "log.cleaner.threads", "num.io.threads", "num.network.threads",
     "num.recovery.threads.per.data.dir", "num.replica.fetchers", "remote.log.manager.copier.thread.pool.size",
     "remote.log.manager.expiration.thread.pool.size", "remote.log.manager.follower.thread.pool.size",
     "remote.log.reader.threads"});

struct LowerBound {
    std::string_view name;
    std::int64_t least;
};
/// Of settings whose type allows less.
constexpr auto kLeast = std::to_array<LowerBound>(
    {{"log.roll.ms", 1}, {"log.roll.jitter.ms", 0}, {"max.connections", 1}, {"max.connection.creation.rate", 1}});

Result<void> checkOverrides(const std::string& value) {
    for (const auto& each : splitList(value)) {
        const auto colon = each.rfind(':');
        if (colon == std::string::npos || !wholeNumber(std::string_view(each).substr(colon + 1)))
            return bad(
                fmt::format("max.connections.per.ip.overrides has \"{}\", which is not of the form HOST:NUMBER", each));
    }
    return {};
}

} // namespace

std::string_view withoutListener(std::string_view name) {
    constexpr std::string_view prefix = "listener.name.";
    if (!name.starts_with(prefix))
        return name;
    const auto dot = name.find('.', prefix.size());
    return dot == std::string_view::npos ? name : name.substr(dot + 1);
}

Result<Values> readTopic(const Values& overrides) {
    auto read = readKnown(Scope::Topic, overrides, "topic");
    if (!read)
        return read;
    constexpr auto kEver = std::numeric_limits<std::int64_t>::max();
    if (const auto min = numberIn(*read, "min.compaction.lag.ms", 0),
        max = numberIn(*read, "max.compaction.lag.ms", kEver);
        min > max)
        return bad(fmt::format("conflict topic config setting min.compaction.lag.ms ({}) > max.compaction.lag.ms ({})",
                               min, max));
    if (const auto tiered = read->find("remote.storage.enable"); tiered != read->end() && tiered->second == "true")
        return bad("Tiered Storage functionality is disabled in the broker. Topic cannot be configured with remote log "
                   "storage.");
    return read;
}

Result<Values> readGroup(const Values& own, const BrokerLayers& broker) {
    auto read = readKnown(Scope::Group, own, "group");
    if (!read)
        return read;
    for (const auto& limits : kGroupLimits)
        if (const auto found = read->find(std::string(limits.name)); found != read->end())
            TRY(withinLimits(limits.name, wholeNumber(found->second).value_or(0), limits, broker));
    for (const std::string kind : {"consumer", "streams", "share"}) {
        const std::string session = kind + ".session.timeout.ms";
        const std::string heartbeat = kind + ".heartbeat.interval.ms";
        if (!read->contains(session) && !read->contains(heartbeat))
            continue;
        const auto value = [&](const std::string& name) {
            return numberIn(*read, name, wholeNumber(valueOf("group." + name, broker)).value_or(0));
        };
        if (value(session) <= value(heartbeat))
            return bad(fmt::format("{} must be greater than {}", session, heartbeat));
    }
    if (const auto topic = read->find("errors.deadletterqueue.topic.name");
        topic != read->end() && topic->second.starts_with("__"))
        return bad("errors.deadletterqueue.topic.name must not begin with __, which marks internal topics");
    if (const auto tags = own.find("streams.rack.aware.assignment.tags"); tags != own.end()) {
        auto names = splitList(tags->second);
        std::ranges::sort(names);
        if (std::ranges::adjacent_find(names) != names.end())
            return bad("streams.rack.aware.assignment.tags must not name a tag twice");
    }
    return read;
}

Result<Values> readClientMetrics(const Values& own) {
    constexpr auto kMatches =
        std::to_array<std::string_view>({"client_id", "client_instance_id", "client_software_name",
                                         "client_software_version", "client_source_address", "client_source_port"});
    for (const auto& [name, value] : own)
        if (find(Scope::ClientMetrics, name) == nullptr)
            return fail(ErrorCode::Unsupported, fmt::format("Unknown client metrics configuration: {}", name));
    auto read = readKnown(Scope::ClientMetrics, own, "client metrics");
    if (!read)
        return read;
    if (const auto interval = numberIn(*read, "interval.ms", 100); interval < 100 || interval > 3'600'000)
        return fail(ErrorCode::Unsupported,
                    fmt::format("Invalid value {} for interval.ms, interval must be between 100 and 3600000 (1 hour)",
                                interval));
    if (const auto match = read->find("match"); match != read->end())
        for (const auto& pattern : splitList(match->second))
            if (std::ranges::find(kMatches, std::string_view(pattern).substr(0, pattern.find('='))) == kMatches.end() ||
                !pattern.contains('='))
                return bad(fmt::format("Illegal client matching pattern: {}", pattern));
    return read;
}

Result<Values> readBrokerUpdate(const Values& changed, bool ofOneBroker) {
    for (const auto& [name, value] : changed) {
        const auto* setting = find(Scope::Broker, name);
        if (setting != nullptr && setting->update == Update::ReadOnly)
            return bad(fmt::format("Cannot update these configs dynamically: [{}]", name));
    }
    Values read;
    for (const auto& [name, value] : changed) {
        const auto* setting = find(Scope::Broker, withoutListener(name));
        auto checked = TRY(setting == nullptr ? Result<std::string>(value) : readValue(*setting, value));
        read.emplace(name, std::move(checked));
    }
    for (const auto& [name, value] : read) {
        const auto own = withoutListener(name);
        const auto* setting = find(Scope::Broker, own);
        const bool listener = own.size() != name.size();
        if (!listener && (own.starts_with("ssl.key") || own.starts_with("ssl.truststore")) &&
            own != "ssl.keymanager.algorithm")
            return bad(fmt::format(
                "These security configs can be dynamically updated only per-listener using the listener prefix: [{}]",
                name));
        const bool ofOne = (setting != nullptr && setting->update == Update::PerBroker) ||
                           (listener && (setting == nullptr || setting->update == Update::ReadOnly));
        if (ofOne && !ofOneBroker)
            return bad(fmt::format(
                "Cannot update these configs at default cluster level, broker id must be specified: [{}]", name));
        // Kafka opens listeners and reads certificates anew. Here that is done at the start alone, and a certificate
        // that seems to be replaced would run out.
        if (ofOne && (setting == nullptr || withoutEffect(*setting).empty()))
            return bad(fmt::format(
                "{} is read when a broker starts: change it in its properties file and restart the broker", name));
        if (setting != nullptr)
            TRY(readGiven(*setting, value));
    }
    return read;
}

Result<void> checkBrokerUpdate(const Values& changed, const BrokerLayers& before) {
    const auto after = [&](const std::string& name) {
        const auto found = changed.find(name);
        return found == changed.end() ? valueOf(name, before) : found->second;
    };
    for (const auto& [name, value] : changed) {
        const auto number = wholeNumber(value);
        if (!number)
            continue;
        if (std::ranges::find(kThreads, name) != kThreads.end()) {
            const auto now = wholeNumber(valueOf(name, before)).value_or(*number);
            if (*number < std::max<std::int64_t>(1, now / 2))
                return bad(fmt::format("Dynamic thread count update validation failed for {}={}, value should be at "
                                       "least half the current value {}",
                                       name, *number, now));
            if (*number > now * 2)
                return bad(fmt::format("Dynamic thread count update validation failed for {}={}, value should not be "
                                       "greater than double the "
                                       "current value {}",
                                       name, *number, now));
        }
        if (const auto least = std::ranges::find(kLeast, withoutListener(name), &LowerBound::name);
            least != kLeast.end() && *number < least->least)
            return bad(fmt::format("{} must be greater than or equal to {}", name, least->least));
        if (name == "log.retention.ms" && *number == 0)
            return bad("log.retention.ms must be unlimited (-1) or, greater than or equal to 1");
        if (name == "max.connections.per.ip" && *number == 0 && after("max.connections.per.ip.overrides").empty())
            return bad(
                "max.connections.per.ip can be set to zero only if max.connections.per.ip.overrides property is set.");
        for (const auto& limits : kGroupLimits)
            if (name == fmt::format("group.{}", limits.name))
                TRY(withinLimits(name, *number, limits, before));
    }
    if (changed.contains("log.cleaner.dedupe.buffer.size") || changed.contains("log.cleaner.threads"))
        if (const auto threads = wholeNumber(after("log.cleaner.threads")).value_or(1);
            wholeNumber(after("log.cleaner.dedupe.buffer.size")).value_or(0) / std::max<std::int64_t>(1, threads) <
            (1 << 20) + 1)
            return bad("log.cleaner.dedupe.buffer.size must be at least 1MB per cleaner thread.");
    if (const auto overrides = changed.find("max.connections.per.ip.overrides"); overrides != changed.end())
        TRY(checkOverrides(overrides->second));
    if (const auto cordoned = changed.find("cordoned.log.dirs"); cordoned != changed.end() && cordoned->second != "*") {
        const bool several = before.file != nullptr && before.file->contains("log.dirs");
        const auto dirs = splitList(valueOf(several ? "log.dirs" : "log.dir", before));
        for (const auto& dir : splitList(cordoned->second))
            if (std::ranges::find(dirs, dir) == dirs.end())
                return bad(fmt::format(
                    "All entries in cordoned.log.dirs must be present in log.dirs or log.dir. Missing entries : {}",
                    dir));
    }
    for (const auto& [local, all] : {std::pair<std::string, std::string>{"log.local.retention.ms", "log.retention.ms"},
                                     {"log.local.retention.bytes", "log.retention.bytes"}}) {
        if (!changed.contains(local))
            continue;
        const auto part = wholeNumber(after(local)).value_or(-2);
        const auto whole = wholeNumber(after(all)).value_or(-1);
        if (whole != -1 && part == -1)
            return bad(
                fmt::format("Invalid value {} for configuration {}: Value must not be -1 as {} value is set as {}.",
                            part, local, all, whole));
        if (whole != -1 && part > whole)
            return bad(
                fmt::format("Invalid value {} for configuration {}: Value must not be more than {} property value: {}",
                            part, local, all, whole));
    }
    return {};
}

} // namespace broker::settings
