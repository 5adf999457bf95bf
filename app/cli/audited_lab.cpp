#include "app/cli/audited_lab.h"

#include "app/cli/audit_note.h"
#include "app/cli/cluster_lock.h"
#include "embedded-broker/cluster/checkup_verdict.h"
#include "embedded-broker/control/channel.h"

#include <fmt/format.h>

namespace app::cli {

using broker::control::Json;

namespace {

struct LabChange {
    const char* kind;
    std::string text;
};

/// Nothing if the call changes nothing.
std::optional<LabChange> changeOf(const std::string& name, const Json& arguments) {
    const auto field = [&arguments](const char* key) { return fieldText(arguments, key); };
    if (name == "fault") {
        std::string rule;
        for (const auto& word : fieldList(arguments, "words"))
            rule += (rule.empty() ? "" : " ") + (word.is_string() ? word.get<std::string>() : "?");
        return LabChange{"AddFault", rule};
    }
    if (name == "heal")
        return LabChange{"HealFaults", field("id").empty() ? "all faults healed" : "fault " + field("id") + " healed"};
    if (name == "stop-script")
        return LabChange{"HealFaults", "the chaos stopped, and its faults healed"};
    if (name == "like-kafka")
        return LabChange{"LikeKafka", field("on") == "false" ? "off" : "on"};
    if (name == "script")
        return LabChange{"RunChaos", fmt::format("{}{}{}",
                                                 !arguments.contains("text") ? "the default chaos"
                                                 : field("name").empty()     ? "a script"
                                                                             : field("name"),
                                                 field("seed").empty() ? "" : " with seed ", field("seed"))};
    if (name == "snapshot")
        return LabChange{"TakeSnapshot", "snapshot " + field("tag")};
    if (name == "delete-snapshot")
        return LabChange{"DeleteSnapshot", "snapshot " + field("tag") + " deleted"};
    if (name == "rewind" && field("dryRun") != "true")
        return LabChange{"RewindCluster", "rewound to snapshot " + field("tag")};
    if (name == "fork" && field("dryRun") != "true")
        return LabChange{"ForkCluster", fmt::format("the cluster {}, from snapshot {}", field("name"), field("tag"))};
    if (name == "advance")
        return LabChange{"AdvanceClock", "the data is " + field("ms") + " ms older"};
    if (name == "compact")
        return LabChange{"CompactTopic", "topic " + field("topic") + " compacted"};
    return std::nullopt;
}

/// Fails if the cluster is locked. A rewind also learns whether it may keep the data that it replaces.
broker::Result<Json> argumentsPastLock(const std::string& cluster, const std::string& unlock, const std::string& name,
                                       Json arguments) {
    if (name == "rewind")
        arguments["keep"] = TRY(passLockAndAskToKeep(cluster, unlock));
    else
        TRY(passLock(cluster, unlock));
    return arguments;
}

} // namespace

AuditedLab::AuditedLab(const std::string& cluster, std::string command)
    : m_lab(cluster)
    , m_command(std::move(command)) {}

broker::Result<Json> AuditedLab::call(const std::string& name, const Json& arguments) {
    const auto change = changeOf(name, arguments);
    if (!change)
        return m_lab.call(name, arguments);
    const std::string note = beginNote({change->kind, cluster(), -1, {}, change->text, m_command});
    const auto passed = m_unlock ? argumentsPastLock(cluster(), *m_unlock, name, arguments) : arguments;
    auto result = passed ? m_lab.call(name, *passed) : std::unexpected(passed.error());
    endNote(note, result.has_value(), result ? std::string() : result.error().message);
    return result;
}

broker::Result<Json> AuditedLab::checkup(const Json& arguments, const Json& more) {
    Json answer = TRY(m_lab.call("checkup", arguments));
    Json& findings = answer["findings"];
    findings.insert(findings.begin(), more.begin(), more.end());
    TRY(broker::cluster::CheckupVerdict::from(arguments)).apply(findings);
    return answer;
}

std::string fieldText(const Json& object, const char* name) {
    const auto found = object.find(name);
    if (found == object.end() || found->is_null())
        return {};
    return found->is_string() ? found->get<std::string>() : broker::control::toText(*found);
}

Json fieldList(const Json& object, const char* name) {
    const auto found = object.find(name);
    return found != object.end() && found->is_array() ? *found : Json::array();
}

} // namespace app::cli
