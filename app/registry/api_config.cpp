// The routes under /config and /mode, and the settings that apply to a subject.
#include "app/registry/api.h"

#include <algorithm>
#include <fmt/format.h>

namespace app::registry {

namespace {

constexpr std::string_view kLevels[] = {
    "NONE", "BACKWARD", "BACKWARD_TRANSITIVE", "FORWARD", "FORWARD_TRANSITIVE", "FULL", "FULL_TRANSITIVE"};
/// What may be set for a subject beside its level.
constexpr const char* kSettings[] = {
    "alias",           "normalize",        "validateFields", "compatibilityGroup", "compatibilityPolicy",
    "defaultMetadata", "overrideMetadata", "defaultRuleSet", "overrideRuleSet"};
constexpr std::string_view kModes[] = {"READWRITE", "READONLY", "READONLY_OVERRIDE", "IMPORT"};

} // namespace

Json Api::settingOf(const std::string& subject, const char* name) const {
    const std::string context = contextOf(subject);
    for (const auto& place : {subject, context == "." ? std::string() : ':' + context + ':', std::string()})
        if (const Json config = m_subjects.config(place); config.contains(name) && !config.at(name).is_null())
            return config.at(name);
    return {};
}

std::string Api::levelOf(const std::string& subject) const {
    const Json level = settingOf(subject, "compatibilityLevel");
    return level.is_string() && !level.get<std::string>().empty() ? level.get<std::string>() : "BACKWARD";
}

std::string Api::modeOf(const std::string& subject) const {
    // That of all wins over a subject's where it says so.
    std::string all = m_subjects.mode("");
    if (all == "READONLY_OVERRIDE")
        return all;
    const std::string context = contextOf(subject);
    for (const auto& place : {subject, context == "." ? std::string() : ':' + context + ':'})
        if (const std::string mode = m_subjects.mode(place); !mode.empty())
            return mode;
    return all.empty() ? "READWRITE" : all;
}

void Api::checkWritable(const std::string& subject) const {
    if (modeOf(subject).starts_with("READONLY"))
        throw Failure{42205, fmt::format("Subject {} is in read-only mode", subject)};
}

Json Api::config(const HttpRequest& request, const std::string& subject) {
    if (request.method == "GET") {
        const std::shared_lock state(m_state);
        Json own = m_subjects.config(subject);
        if (own.is_null() && !subject.empty() && !hasQueryFlag(request, "defaultToGlobal"))
            throw Failure{40408,
                          fmt::format("Subject '{}' does not have subject-level compatibility configured", subject)};
        if (own.is_null())
            own = Json::object();
        if (!own.contains("compatibilityLevel") && (subject.empty() || hasQueryFlag(request, "defaultToGlobal")))
            own["compatibilityLevel"] = levelOf(subject);
        return own;
    }
    const std::lock_guard writing(m_writing);
    if (request.method == "PUT") {
        Json body = Json::parse(request.body, nullptr, false);
        if (!body.is_object())
            throw Failure{400, "The request is not a JSON object"};
        const std::string level = toUpper(textOf(body, "compatibility"));
        const bool othersOnly =
            level.empty() && std::ranges::any_of(kSettings, [&body](const char* key) { return body.contains(key); });
        if (!othersOnly && std::ranges::find(kLevels, level) == std::end(kLevels))
            throw Failure{42203, "Invalid compatibility level. Valid values are none, backward, forward, full, "
                                 "backward_transitive, forward_transitive, and full_transitive"};
        Json kept; // what is not named stays
        {
            const std::shared_lock state(m_state);
            kept = m_subjects.config(subject);
        }
        if (!othersOnly)
            kept["compatibilityLevel"] = level;
        for (const auto& [key, value] : body.items())
            if (key != "compatibility" && key != "compatibilityLevel" && !value.is_null())
                kept[key] = value;
        write({Subjects::configEntry(subject, kept)});
        if (!othersOnly)
            body["compatibility"] = level;
        return body;
    }
    if (request.method != "DELETE")
        throw Failure{405, "HTTP 405 Method Not Allowed"};
    Json before;
    {
        const std::shared_lock state(m_state);
        before = m_subjects.config(subject);
        if (before.is_null() && !subject.empty())
            throw Failure{40408,
                          fmt::format("Subject '{}' does not have subject-level compatibility configured", subject)};
    }
    if (!before.is_null())
        write({Subjects::configEntry(subject, {})});
    return before.is_null() ? Json{{"compatibilityLevel", "BACKWARD"}} : before;
}

Json Api::mode(const HttpRequest& request, const std::string& subject) {
    if (request.method == "GET") {
        const std::shared_lock state(m_state);
        const std::string own = m_subjects.mode(subject);
        if (own.empty() && !subject.empty() && !hasQueryFlag(request, "defaultToGlobal"))
            throw Failure{40409, fmt::format("Subject '{}' does not have subject-level mode configured", subject)};
        return {{"mode", own.empty() ? modeOf(subject) : own}};
    }
    const std::lock_guard writing(m_writing);
    if (request.method == "PUT") {
        const Json body = Json::parse(request.body, nullptr, false);
        const std::string wanted = body.is_object() ? toUpper(textOf(body, "mode")) : std::string();
        if (std::ranges::find(kModes, wanted) == std::end(kModes))
            throw Failure{42204, "Invalid mode. Valid values are READWRITE, READONLY, READONLY_OVERRIDE and IMPORT"};
        if (wanted == "IMPORT" && !hasQueryFlag(request, "force")) {
            // Ids that are given from outside may not meet those that are there.
            const std::shared_lock state(m_state);
            if (std::ranges::any_of(m_subjects.all(), [&](const auto& each) {
                    return each.second.alive() && (subject.empty() || each.first == subject);
                }))
                throw Failure{42205, "Cannot import since found existing subjects"};
        }
        write({Subjects::modeEntry(subject, wanted)});
        return {{"mode", wanted}};
    }
    if (request.method != "DELETE")
        throw Failure{405, "HTTP 405 Method Not Allowed"};
    std::string before;
    {
        const std::shared_lock state(m_state);
        before = m_subjects.mode(subject);
        if (before.empty())
            throw Failure{40409, fmt::format("Subject '{}' does not have subject-level mode configured", subject)};
    }
    write({Subjects::modeEntry(subject, {})});
    return {{"mode", before}};
}

} // namespace app::registry
