#include "app/cli/test_record.h"

#include "app/cli/checkup_report.h"
#include "app/cli/expectation_check.h"
#include "app/cli/output.h"
#include "app/cli/run_remains.h"
#include "app/cli/shrink.h"
#include "embedded-broker/cluster/checkup_verdict.h"
#include "embedded-broker/faults/words.h"

#include <algorithm>
#include <fmt/format.h>

namespace app::cli {

using Json = nlohmann::json;

namespace {

std::string ruleOf(const Json& fault) {
    return printable(broker::faults::joinWords(fault.at("words").get<broker::faults::Words>()));
}

} // namespace

void TestRecord::note(const std::string& call, const Json& answer) {
    if (call == "fault") {
        Json& fault = m_faults[answer.at("id")] = answer;
        // It may yet fire, and leave the lab's list before the test ends.
        if (fieldText(fault, "lasting") == "true" && fieldText(fault, "fired") == "false")
            fault.erase("fired");
    } else if (call == "heal") {
        update(fieldList(answer, "healed"));
    } else if (call == "script") {
        m_seed = fieldText(answer, "seed");
    } else if (call == "checkup") {
        m_lackedClient = std::ranges::any_of(fieldList(answer, "findings"),
                                             [](const Json& each) { return fieldText(each, "rule") == "no-client"; });
    }
}

void TestRecord::update(const Json& faults) {
    for (const auto& fault : faults)
        if (const auto own = m_faults.find(fault.at("id")); own != m_faults.end())
            own->second = fault;
}

broker::Result<Json> TestRecord::expect(const Json& arguments) {
    const Json texts = fieldList(arguments, "expectations");
    if (texts.empty() || !std::ranges::all_of(texts, &Json::is_string))
        return broker::fail(broker::ErrorCode::InvalidArgument,
                            "'expectations' must be a list such as [\"orders -> payments\"]");
    ExpectationCheck check(m_lab, TRY(parseExpectations(texts)));
    const auto verdict = TRY(broker::cluster::CheckupVerdict::from(arguments));
    TRY(m_lab.call("groups")); // Apache Kafka refuses it.
    check.await(m_services, true, [this] {
        if (!m_seed.empty())
            static_cast<void>(m_lab.call("stop-script")); // `finish` reports on the script.
    });
    m_services.stop();
    if (const auto failure = m_services.takeFailure())
        return broker::fail(broker::ErrorCode::Unavailable, printable(failure->text));
    m_compared = check.judge();
    verdict.apply(m_compared);
    return Json{{"findings", m_compared}};
}

broker::Result<Json> TestRecord::finish(const Json& arguments) {
    const bool failed = fieldText(arguments, "failed") == "true";
    if (!m_faults.empty())
        update(fieldList(TRY(m_lab.call("faults")), "faults"));
    const Json fired = m_seed.empty() ? Json::object() : TRY(m_lab.call(failed ? "stop-script" : "fired"));
    Json answer{{"neverFired", fieldList(fired, "neverFired")}};
    for (const auto& [id, fault] : m_faults)
        if (fieldText(fault, "fired") == "false")
            answer["neverFired"].push_back(ruleOf(fault) + " (nothing matched it)");
    if (const auto failure = m_services.takeFailure())
        answer["serviceFailure"] = printable(failure->text);
    if (failed)
        answer["report"] =
            (answer.contains("serviceFailure") ? "samsa: " + fieldText(answer, "serviceFailure") + '\n' : "") +
            explain(fieldText(fired, "text"), arguments);
    return answer;
}

std::string TestRecord::explain(const std::string& firedText, const Json& arguments) {
    const std::string id = newRunId(m_lab.cluster());
    std::string text;
    if (!m_seed.empty()) {
        text += fmt::format("samsa: chaos had the seed {}; pass it to chaos() to repeat the schedule\n", m_seed);
        const std::string path = newFiredFile(id);
        if (writeOutput(path, firedText))
            text += fmt::format("samsa: the faults that fired are in {}\n", path);
    }
    for (const auto& line : stepsOf(firedText)) {
        const auto [step, number] = splitNumber(printable(line));
        text += fmt::format("samsa: {}fired: {}\n", number.empty() ? "" : fmt::format("fault {} ", number), step);
    }
    for (const auto& [number, fault] : m_faults)
        if (const auto fired = fieldText(fault, "fired"); fired != "false")
            text += fmt::format("samsa: fault {} {}: {}\n", number, fired.empty() ? "may have fired" : "fired",
                                ruleOf(fault));
    Json question = arguments;
    question["needsClient"] = m_lackedClient;
    const auto checkup = m_lab.checkup(question, m_compared);
    if (!checkup && checkup.error().code == broker::ErrorCode::Unsupported) // Apache Kafka has none.
        return text;
    const auto findings = checkup ? CheckupReport(*checkup) : CheckupReport::failed(checkup.error().message);
    text += findings.text();
    if (m_isTemporary && (!m_seed.empty() || !m_faults.empty() || (checkup && findings.hasErrors())))
        text += fmt::format("samsa: {}\n",
                            keepCluster(m_lab, id, checkup ? fieldList(*checkup, "findings") : Json::array()));
    return text;
}

} // namespace app::cli
