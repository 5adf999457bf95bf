#include "tests/simulation/swarm/shrink.h"

#include "tests/simulation/swarm/run.h"

#include <array>
#include <csignal>
#include <sys/wait.h>
#include <unistd.h>

namespace tests::swarm {

namespace {

class Shrinker {
public:
    Shrinker(Plan plan, std::string rule)
        : m_plan(std::move(plan))
        , m_rule(std::move(rule)) {}

    Plan run() {
        for (std::size_t before = 0; before != m_plan.text().size();) {
            before = m_plan.text().size();
            dropSteps();
            dropClients();
            dropSettings();
        }
        return m_plan;
    }

private:
    /// Any change moves all later delays, so a candidate gets a second chance with other ones.
    bool accept(Plan candidate) {
        for (int attempt = 0; attempt < 2; ++attempt) {
            if (brokenRule(candidate) == m_rule) {
                m_plan = std::move(candidate);
                return true;
            }
            candidate.cluster.set("seed", std::to_string(candidate.seed() + 1));
        }
        return false;
    }

    void dropSteps() {
        for (auto count = std::ssize(m_plan.steps); count > 0; count /= 2) {
            for (auto end = std::ssize(m_plan.steps); end >= count;
                 end = std::min(end - count, std::ssize(m_plan.steps))) {
                Plan candidate = m_plan;
                auto& steps = candidate.steps;
                // The steps that remain keep their times.
                for (auto index = end - count; index < end && end < std::ssize(steps); ++index)
                    steps[end].set("after", steps[end].number("after") + steps[index].number("after"));
                steps.erase(steps.begin() + end - count, steps.begin() + end);
                accept(std::move(candidate));
            }
        }
    }

    void dropClients() {
        for (auto index = std::ssize(m_plan.clients) - 1; index >= 0; --index) {
            Plan candidate = m_plan;
            candidate.clients.erase(candidate.clients.begin() + index);
            accept(std::move(candidate));
        }
    }

    void dropSettings() {
        for (const auto& [key, value] : Line(m_plan.cluster).values) {
            if (key == "seed" || key == "brokers" || key == "voters" || key == "replicas" || key == "minIsr")
                continue;
            Plan candidate = m_plan;
            candidate.cluster.values.erase(key);
            value == "0" ? void(m_plan.cluster.values.erase(key)) : void(accept(std::move(candidate)));
        }
    }

    Plan m_plan;
    std::string m_rule;
};

} // namespace

std::optional<std::string> brokenRule(const Plan& plan) {
    constexpr unsigned kHangSeconds = 120;
    std::array<int, 2> pipe{};
    if (::pipe(pipe.data()) != 0)
        std::abort();
    const pid_t child = ::fork();
    if (child < 0)
        std::abort();
    if (child == 0) {
        for (const int signal : {SIGSEGV, SIGABRT, SIGALRM})
            std::signal(signal, SIG_DFL);
        ::alarm(kHangSeconds);
        const auto finding = run(plan).finding;
        ::_exit(finding && ::write(pipe[1], finding->rule.data(), finding->rule.size()) < 0 ? 1 : 0);
    }
    ::close(pipe[1]);
    std::array<char, 64> rule{};
    const auto length = ::read(pipe[0], rule.data(), rule.size());
    ::close(pipe[0]);
    int status = 0;
    ::waitpid(child, &status, 0);
    if (status != 0)
        return "crash";
    return length > 0 ? std::optional(std::string(rule.data(), length)) : std::nullopt;
}

Plan shrink(Plan plan, const std::string& rule) {
    return Shrinker(std::move(plan), rule).run();
}

} // namespace tests::swarm
