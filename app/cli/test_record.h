#pragma once
// What a test has done to its cluster through `samsa cluster serve`, for the calls `expect` and `finish`.

#include "app/cli/audited_lab.h"
#include "app/cli/services.h"

#include <map>

namespace app::cli {

class TestRecord {
public:
    /// Only a temporary cluster is copied when its test fails.
    TestRecord(AuditedLab& lab, Services& services, bool isTemporary)
        : m_lab(lab)
        , m_services(services)
        , m_isTemporary(isTemporary) {}

    /// Takes every call that has succeeded.
    void note(const std::string& call, const nlohmann::json& answer);
    broker::Result<nlohmann::json> expect(const nlohmann::json& arguments);
    broker::Result<nlohmann::json> finish(const nlohmann::json& arguments);

private:
    void update(const nlohmann::json& faults);
    std::string explain(const std::string& firedText, const nlohmann::json& arguments);

    AuditedLab& m_lab;
    Services& m_services;
    bool m_isTemporary;
    nlohmann::json m_compared = nlohmann::json::array(); ///< The findings of its last `expect`.
    std::map<std::int64_t, nlohmann::json> m_faults; ///< Those that the test has set itself, as they were last seen.
    std::string m_seed;                              ///< Of its last script.
    bool m_lackedClient = false; ///< Its last check-up reported `no-client`, so the report must, too.
};

} // namespace app::cli
