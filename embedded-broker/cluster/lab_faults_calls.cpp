// The calls about faults. control/README.md describes them.
#include "embedded-broker/cluster/clocks.h"
#include "embedded-broker/cluster/lab_faults.h"
#include "embedded-broker/faults/catalog.h"
#include "embedded-broker/faults/describe.h"
#include "embedded-broker/faults/words.h"

namespace broker::cluster {

namespace {

constexpr Duration kListHitsTimeout = seconds(3);

Json catalogJson() {
    Json verbs = Json::array();
    for (const auto& verb : faults::verbs())
        verbs.push_back({{"name", verb.name},
                         {"usage", verb.usage},
                         {"help", verb.help},
                         {"examples", verb.examples},
                         {"options", verb.options}});
    Json options = Json::array();
    for (const auto& option : faults::options())
        options.push_back(
            {{"name", option.name}, {"takesValue", option.takesValue}, {"value", option.value}, {"help", option.help}});
    return {{"verbs", std::move(verbs)}, {"options", std::move(options)}};
}

Result<faults::Rule> ruleOfCall(const Json& arguments) {
    const Json words = arguments.value("words", Json());
    if (!words.is_array() || !std::ranges::all_of(words, &Json::is_string))
        return fail(ErrorCode::InvalidArgument, "'words' must be a list of strings, such as [\"kill\", \"2\"]");
    return faults::parseRule(words.get<faults::Words>());
}

Result<Json> checkFaultCall(const Faults& faults, const Json& arguments) {
    auto rule = TRY(ruleOfCall(arguments));
    TRY(faults.check(rule));
    Json result = faults.toJson(Fault{.rule = std::move(rule), .sinceMs = wallMs()});
    result.erase("id");
    return result;
}

Json faultListJson(const Faults& faults, const Faults::Unheard& unheard, Json script) {
    Json result{{"faults", Json::array()}, {"likeKafka", faults.likeKafka()}, {"unheard", Json::array()}};
    for (const auto& [id, fault] : faults.listed())
        if (fault->phase != Fault::Phase::Beginning)
            result["faults"].push_back(faults.toJson(*fault));
    for (const auto& [node, heard] : unheard)
        result["unheard"].push_back(node);
    if (!script.is_null())
        result["script"] = std::move(script);
    return result;
}

Result<void> checkListed(const Faults& faults, std::int64_t id) {
    faults::Words ids;
    ids.reserve(faults.listed().size());
    for (const auto& [listedId, fault] : faults.listed()) {
        if (listedId == id)
            return {};
        ids.push_back(std::to_string(listedId));
    }
    return fail(ErrorCode::NotFound,
                fmt::format("there is no fault {} to heal; {}", id,
                            ids.empty() ? "the cluster has no faults" : "choose " + faults::listOf(ids, "or")));
}

void healCall(Faults& faults, const ScriptControl& script, const Json& arguments, const control::Reply& reply) {
    const Json given = arguments.value("id", Json());
    if (!given.is_null() && !given.is_number_integer())
        return reply(fail(ErrorCode::InvalidArgument, "'id' must be the number of a fault"));
    const auto id = given.is_null() ? 0 : given.get<std::int64_t>();
    if (given.is_null())
        script.halt();
    else if (const auto listed = checkListed(faults, id); !listed)
        return reply(std::unexpected(listed.error()));
    faults.heal([id](const Fault& fault) { return id == 0 || fault.rule.id == id; },
                [&faults, reply](const Result<std::vector<FaultPtr>>& healed) {
                    if (!healed)
                        return reply(std::unexpected(healed.error()));
                    Json list = Json::array();
                    for (const auto& fault : *healed)
                        list.push_back(faults.toJson(*fault));
                    reply(Json{{"healed", std::move(list)}});
                });
}

} // namespace

Json Faults::toJson(const Fault& fault) const {
    const faults::Rule& rule = fault.rule;
    const bool lasting = faults::isLasting(rule);
    std::string ending;
    if (lasting && fault.isOver())
        ending = "ended";
    else if (fault.untilMs != 0)
        ending = faults::durationText(seconds(std::max<WallMs>(fault.untilMs - wallMs() + 999, 0) / 1000)) + " left";
    const faults::Rule named = withPeers(rule);
    Json result{{"id", rule.id},
                {"verb", rule.words.front()},
                {"words", rule.words},
                {"title", faults::titleOf(named)},
                {"detail", faults::detailOf(named, ending)},
                {"lasting", lasting},
                {"destroys", rule.verb == faults::Verb::LoseUnreplicated},
                {"hits", fault.hits},
                {"fired", fault.hasFired()},
                {"sinceMs", fault.sinceMs},
                {"brokers", rule.nodes.empty() ? rule.selector.brokers : rule.nodes},
                {"peers", named.peers},
                {"oneWay", rule.oneWay},
                {"ended", fault.isOver()}};
    if (fault.untilMs != 0)
        result["untilMs"] = fault.untilMs;
    if (!rule.selector.client.empty())
        result["client"] = rule.selector.client;
    if (rule.selector.pid != 0)
        result["pid"] = rule.selector.pid;
    if (!fault.text.empty())
        result["text"] = fault.text;
    return result;
}

Faults& addFaults(LabHub& hub) {
    Faults& faults = hub.keep<Faults>();
    const ScriptControl script = addScripts(hub, faults);
    using control::Reply;
    using ClientId = LabHub::ClientId;

    hub.onCall("verbs", [](const Json&, ClientId, const Reply& reply) { reply(catalogJson()); });
    hub.onCall("check-fault", [&faults](const Json& arguments, ClientId, const Reply& reply) {
        reply(checkFaultCall(faults, arguments));
    });
    hub.onCall("fault", [&faults](const Json& arguments, ClientId client, const Reply& reply) {
        auto rule = ruleOfCall(arguments);
        if (!rule)
            return reply(std::unexpected(rule.error()));
        faults.add(std::move(*rule), {.lease = arguments.value("lease", false) ? client : 0},
                   [&faults, reply](const Result<FaultPtr>& fault) {
                       reply(fault ? Result<Json>(faults.toJson(**fault)) : std::unexpected(fault.error()));
                   });
    });
    hub.onCall("faults", [&faults, script](const Json&, ClientId, const Reply& reply) {
        if (faults.listed().empty())
            return reply(faultListJson(faults, {}, script.describe()));
        faults.awaitBrokers(kListHitsTimeout, [&faults, script, reply](const Faults::Unheard& unheard) {
            reply(faultListJson(faults, unheard, script.describe()));
        });
    });
    hub.onCall("heal", [&faults, script](const Json& arguments, ClientId, const Reply& reply) {
        healCall(faults, script, arguments, reply);
    });
    hub.onCall("like-kafka", [&faults](const Json& arguments, ClientId, const Reply& reply) {
        const Json on = arguments.value("on", Json());
        if (!on.is_boolean())
            return reply(fail(ErrorCode::InvalidArgument, "'on' must be true or false"));
        if (const auto possible = faults.checkEngine("turning like-kafka off"); !possible && !on.get<bool>())
            return reply(std::unexpected(possible.error()));
        faults.setLikeKafka(on.get<bool>(), [&faults, reply](const Result<void>& result) {
            reply(result ? Result<Json>(Json{{"likeKafka", faults.likeKafka()}}) : std::unexpected(result.error()));
        });
    });
    return faults;
}

} // namespace broker::cluster
