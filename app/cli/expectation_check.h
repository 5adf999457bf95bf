#pragma once
// Waits for the user's application to finish its work, and judges what came out against what went in.

#include "app/cli/expectation.h"
#include "app/cli/services.h"

#include <functional>
#include <nlohmann/json.hpp>

namespace app::cli {

class AuditedLab;

/// Also fails in a build that cannot decode messages.
broker::Result<std::vector<Expectation>> parseExpectations(const std::vector<std::string>& texts);

/// What the cluster holds for one expectation.
struct Results {
    Comparison comparison = {};
    std::set<std::string> topics = {};  ///< Those that exist.
    std::set<std::string> trimmed = {}; ///< Those from which retention or compaction may have removed messages.
    std::string problem = {};           ///< Why the comparison is missing or incomplete.
    std::string reader = {};            ///< A group that reads the input.
    /// An active group that has not committed the input, or a service's group that has not committed another topic.
    std::string groupBehind = {};
    bool isCommitted = false; ///< None is behind, and one has committed past all of the input.
    bool anyMember = false;
    bool allGroupsAreStable = true; ///< Groups that nobody uses are left out.
};

/// What the lab saw while the results were made. control/README.md describes the answers of its calls.
struct RunHistory {
    nlohmann::json timeline = nlohmann::json::array();
    nlohmann::json activity = nlohmann::json::object();       ///< For the input.
    nlohmann::json activityAtStop = nlohmann::json::object(); ///< When the wait ended, with only the living clients.
    std::function<broker::WallMs(const MessagePlace&)> storedAt = {}; ///< Zero if it is unknown.
};

/// Findings in the form that the call `checkup` gives them.
nlohmann::json findingsOf(const Expectation& expectation, const Results& results, const RunHistory& history);
/// Where the group's consumers chose to start, in the partitions in which it had no committed offset.
Offsets startsOf(const nlohmann::json& activity, const std::string& group);

/// The topics that each group of a service reads.
using ServiceGroups = std::map<std::string, std::set<std::string>>;

/// Keeps the groups whose processes wrote an output, or a topic that leads to one. Other groups, such as an auditor's,
/// say nothing about the results. If none of the former reads the input, it is unknown who works, and all are kept.
nlohmann::json workingGroups(const Expectation& expectation, const nlohmann::json& groups,
                             const ServiceGroups& services, const nlohmann::json& activity);
/// Identifies the process of a client of the call `activity`, by its host if nothing else is known.
std::pair<std::int32_t, std::string> processOf(const nlohmann::json& client);

class ExpectationCheck {
public:
    ExpectationCheck(AuditedLab& lab, std::vector<Expectation> expectations)
        : m_lab(lab)
        , m_expectations(std::move(expectations)) {}

    /// Returns when the results are there, or when no more can be expected. Chaos plays on for a while, and `stopChaos`
    /// is called once when it should end. Without `waitsForOthers`, only services are waited for.
    void await(const Services& services, bool waitsForOthers, const std::function<void()>& stopChaos);
    nlohmann::json judge();

private:
    Results read(const Expectation& expectation, const nlohmann::json& activity);
    /// From where the application will still be given the input. Nothing if nobody reads it anymore.
    [[nodiscard]] std::optional<Offsets> positionsIn(const nlohmann::json& groups, const std::string& input,
                                                     const nlohmann::json& activity) const;
    void noteStop(const Services& services);
    /// Returns whether every service that runs has used a group.
    bool noteServices();
    void noteGroups(const nlohmann::json& groups, const std::string& input, Results& results) const;

    AuditedLab& m_lab;
    std::vector<Expectation> m_expectations;
    ServiceGroups m_serviceGroups;
    bool m_wasServing = false; ///< A service still ran when the wait ended.
    nlohmann::json m_activityAtStop = nlohmann::json::object();
};

/// Findings for a run that ended before its expectations could be judged.
nlohmann::json findingsOfEarlyEnd(const std::optional<Services::Failure>& failure, bool hasExpectations);

} // namespace app::cli
