#include "embedded-broker/settings/reference_page.h"

#include "embedded-broker/settings/values.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <utility>

namespace broker::settings {

namespace {

/// Characters that would end a cell or begin a tag.
std::string cell(std::string_view text) {
    std::string out;
    for (const char c : text) {
        if (c == '|')
            out += "\\|";
        else if (c == '<')
            out += "&lt;";
        else
            out += c;
    }
    return out;
}

std::string code(std::string_view text) {
    return text.empty() ? std::string() : fmt::format("`{}`", text);
}

std::string shownDefault(const Setting& setting) {
    if (setting.defaultValue == kNull)
        return "not set";
    if (setting.defaultValue.empty())
        return "empty";
    if (setting.defaultValue == "9223372036854775807" || setting.defaultValue == "2147483647" ||
        setting.defaultValue.ends_with("E308"))
        return "no limit";
    return code(setting.defaultValue);
}

std::string shownUnit(Unit unit) {
    switch (unit) {
    case Unit::Milliseconds:
        return " (ms)";
    case Unit::Seconds:
        return " (s)";
    case Unit::Minutes:
        return " (min)";
    case Unit::Hours:
        return " (h)";
    case Unit::Bytes:
        return " (bytes)";
    case Unit::None:
    case Unit::Share:
        return {};
    }
    return {};
}

std::string shownValues(const Setting& setting) {
    std::string text = expected(setting);
    if (text == "a text" || text == "a list" || text == "a password")
        text = text.substr(2);
    text += shownUnit(setting.unit);
    if (setting.allowed.minusOneIsNoLimit)
        text += "; -1 for no limit";
    if (const auto here = onlyHere(setting); !here.empty())
        text += fmt::format("; {}", here);
    return text;
}

std::string_view shownUpdate(const Setting& setting) {
    switch (setting.update) {
    case Update::ReadOnly:
        return "restart";
    case Update::PerBroker:
        return setting.name == "cordoned.log.dirs" ? "one broker" : "restart";
    case Update::ClusterWide:
        return "while running";
    }
    return {};
}

void add(std::string& page, Scope scope, std::string_view title, std::string_view about, bool acting) {
    page += fmt::format("\n## {}\n\n{}\n\n", title, about);
    const bool ofBrokers = scope == Scope::Broker;
    page += ofBrokers ? "| setting | default | values | changes | what it does |\n|---|---|---|---|---|\n"
                      : "| setting | default | values | what it does |\n|---|---|---|---|\n";
    for (const Setting& setting : table(scope)) {
        const auto why = withoutEffect(setting);
        if (setting.importance == Importance::Internal || (ofBrokers && why.empty() != acting))
            continue;
        page +=
            fmt::format("| `{}` | {} | {} | ", setting.name, cell(shownDefault(setting)), cell(shownValues(setting)));
        if (ofBrokers)
            page += fmt::format("{} | ", shownUpdate(setting));
        page += cell(ofBrokers && !why.empty() ? fmt::format("{} No effect here: {}.", description(setting), why)
                                               : documentation(setting));
        if (!setting.broker.empty())
            page += fmt::format(" Broker default: `{}`.", setting.broker);
        page += " |\n";
    }
}

} // namespace

std::string referencePage() {
    std::string page =
        "# Settings\n\nEvery Apache Kafka 4.3 setting is accepted, with its name, type, default and "
        "range. This page is printed by\n`samsa-broker --settings`.\n\n| set | with |\n|---|---|\n| "
        "brokers of a cluster, while it is down | `samsa cluster up NAME --set KEY=VALUE` |\n| topics, "
        "groups and brokers, while they run | the window, or Kafka's `kafka-configs.sh --alter` |\n\nA "
        "misspelled name or an invalid value is rejected before anything is created or changed.\n\n"
        "As in Kafka, a value that was set while the brokers ran wins over their properties files. A "
        "later `--set` replaces it,\n"
        "except with `--engine apache`: change it with `kafka-configs.sh` there. A value of `--set` is "
        "read as in a properties\n"
        "file, so write a backslash as `\\\\`.\n\n"
        "The defaults are Kafka's. A local cluster [overrides a few](local-clusters.md#start-a-cluster).\n";
    add(page, Scope::Topic, "Topics", "A topic uses the broker default unless it has its own value.", true);
    add(page, Scope::Broker, "Brokers",
        "`restart` settings are read from the properties file when the broker starts. `while running` settings can "
        "also be changed for one broker or for all.",
        true);
    add(page, Scope::Broker, "Brokers: accepted, without effect",
        "These are accepted so that an existing `server.properties` works unchanged. The broker's log lists any that "
        "are set.",
        false);
    add(page, Scope::Group, "Groups", "A group uses the broker default unless it has its own value.", true);
    add(page, Scope::ClientMetrics, "Client metrics",
        "Settings for a subscription, which requests metrics from clients.", true);
    return page;
}

} // namespace broker::settings
