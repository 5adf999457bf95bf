#include "embedded-broker/settings/setting.h"

#include "embedded-broker/base/edit_distance.h"
#include "embedded-broker/settings/table_parts.h"

#include <algorithm>
#include <fmt/format.h>
#include <initializer_list>
#include <vector>

namespace broker::settings {

namespace {

using Rows = std::vector<Setting>;

Rows sorted(std::initializer_list<std::span<const Setting>> parts) {
    Rows rows;
    for (const auto& part : parts)
        rows.insert(rows.end(), part.begin(), part.end());
    std::ranges::sort(rows, {}, &Setting::name);
    return rows;
}

/// The setting that says what this one does: itself, or the one of a topic or broker with the same meaning.
const Setting* described(const Setting& setting) {
    if (!setting.description.empty())
        return &setting;
    const Setting* other = setting.broker.empty() ? givenBy(setting.name) : find(Scope::Broker, setting.broker);
    return other == nullptr ? &setting : other;
}

} // namespace

std::span<const Setting> table(Scope scope) {
    static const Rows topic = sorted({topicRows()});
    static const Rows group = sorted({groupRows()});
    static const Rows clientMetrics = sorted({clientMetricsRows()});
    static const Rows broker = sorted({nodeRows(), logRows(), coordinatorRows(), securityRows()});
    switch (scope) {
    case Scope::Topic:
        return topic;
    case Scope::Group:
        return group;
    case Scope::ClientMetrics:
        return clientMetrics;
    case Scope::Broker:
        return broker;
    }
    return {};
}

const Setting* find(Scope scope, std::string_view name) {
    const auto rows = table(scope);
    const auto found = std::ranges::lower_bound(rows, name, {}, &Setting::name);
    return found != rows.end() && found->name == name ? &*found : nullptr;
}

const Setting* givenBy(std::string_view brokerName) {
    for (const Scope scope : {Scope::Topic, Scope::Group})
        for (const Setting& setting : table(scope))
            if (setting.broker == brokerName && !brokerName.empty())
                return &setting;
    return nullptr;
}

std::string description(const Setting& setting) {
    const Setting& other = *described(setting);
    if (&other == &setting || !setting.broker.empty())
        return std::string(other.description);
    return fmt::format("The default of {} for topics. {}", other.name, other.description);
}

std::string_view withoutEffect(const Setting& setting) {
    return described(setting)->withoutEffect;
}

std::string documentation(const Setting& setting) {
    const auto why = withoutEffect(setting);
    return why.empty() ? description(setting)
                       : fmt::format("{} Accepted, but has no effect here: {}.", description(setting), why);
}

std::string_view nearest(Scope scope, std::string_view name) {
    std::string_view best;
    int bestDistance = static_cast<int>(name.size() / 3 + 1);
    for (const Setting& setting : table(scope)) {
        if (setting.importance == Importance::Internal)
            continue;
        const int distance = editDistance(name, setting.name);
        if (distance < bestDistance) {
            bestDistance = distance;
            best = setting.name;
        }
    }
    return best;
}

std::string unknownSetting(Scope scope, std::string_view name) {
    const auto near = nearest(scope, name);
    return near.empty() ? fmt::format("There is no setting {}.", name)
                        : fmt::format("There is no setting {}. Did you mean {}?", name, near);
}

} // namespace broker::settings
