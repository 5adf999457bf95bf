// samsa-demo, started by `samsa demo`: a realistic load on any cluster.
#include "app/common/exit_code.h"
#include "app/demo/target.h"
#include "embedded-broker/base/no_dump.h"

#include <CLI/CLI.hpp>
#include <atomic>
#include <cerrno>
#include <csignal>
#include <fmt/format.h>
#include <nlohmann/json.hpp>
#include <optional>
#include <poll.h>
#include <sys/prctl.h>
#include <unistd.h>

namespace {

using app::kFailure;
using app::kOk;
using app::kUsage;
using app::demo::Progress;
using nlohmann::ordered_json;

constexpr int kUnfinished = -1;

std::atomic<bool> g_stop{false};
std::atomic<bool> gHasDeadline{false};
std::atomic<int> gExitCode{kUnfinished};

/// librdkafka can wait without end for a cluster that has gone, so an alarm ends the process. Only the first call
/// counts. It is safe in a signal handler.
void exitSoon() {
    if (!gHasDeadline.exchange(true))
        ::alarm(static_cast<unsigned>(app::demo::kFlushAfterStop.count()) + 1);
}

void onExitDeadline(int) {
    constexpr std::string_view kMessage = "samsa demo: stopped without waiting for the cluster's answer\n";
    const int code = gExitCode;
    pollfd errors{STDERR_FILENO, POLLOUT, 0};
    if (code == kUnfinished && ::poll(&errors, 1, 0) == 1) {
        [[maybe_unused]] const auto written = ::write(STDERR_FILENO, kMessage.data(), kMessage.size());
    }
    ::_exit(code == kUnfinished ? kFailure : code);
}

/// JSON lines for a program that watches, sentences for a person.
class Report {
public:
    Report(std::optional<int> fd, bool json)
        : m_fd(fd.value_or(STDOUT_FILENO))
        , m_json(json || fd) {}

    void progress(const Progress& now) {
        if (m_json)
            return line({{"event", "progress"},
                         {"elapsedMs", now.elapsedMs},
                         {"produced", now.produced},
                         {"acknowledged", now.acknowledged},
                         {"failed", now.failed},
                         {"consumed", {{"billing", now.consumedBilling}, {"warehouse", now.consumedWarehouse}}},
                         {"lag", {{"billing", now.lagBilling}, {"warehouse", now.lagWarehouse}}},
                         {"longestSilenceMs", now.longestSilenceMs}});
        const double seconds = static_cast<double>(now.elapsedMs - m_before.elapsedMs) / 1000;
        const double rate = seconds > 0 ? static_cast<double>(now.acknowledged - m_before.acknowledged) / seconds : 0;
        write(fmt::format(
            "{:>6.0f} msg/s  acknowledged {:>9}  billing read {:>9} (lag {})  warehouse read {:>9} (lag {}){}\n", rate,
            now.acknowledged, now.consumedBilling, now.lagBilling, now.consumedWarehouse, now.lagWarehouse,
            now.failed > 0 ? fmt::format("  failed {}", now.failed) : std::string()));
        m_before = now;
    }
    void firstAcknowledged(std::int64_t afterMs) {
        if (m_json)
            line({{"event", "firstAcknowledged"}, {"afterMs", afterMs}});
    }
    void notice(const std::string& sentence) {
        if (m_json)
            line({{"event", "notice"}, {"message", sentence}});
        else
            fmt::print(stderr, "samsa demo: {}\n", sentence);
    }
    void summary(const Progress& all) {
        if (m_json)
            return line({{"event", "finished"}, {"acknowledged", all.acknowledged}, {"failed", all.failed}});
        write(fmt::format("{} message{} acknowledged in {:.1f} s, {} failed\n", all.acknowledged,
                          all.acknowledged == 1 ? "" : "s", static_cast<double>(all.elapsedMs) / 1000, all.failed));
    }

private:
    void line(const ordered_json& object) { write(object.dump(-1, ' ', false, ordered_json::error_handler_t::replace) + '\n'); }
    void write(const std::string& text) {
        for (std::size_t done = 0; done < text.size();) {
            const ssize_t n = ::write(m_fd, text.data() + done, text.size() - done);
            if (n < 0 && errno == EINTR)
                continue;
            if (n < 0) {
                g_stop = true; // nobody watches any more
                return;
            }
            done += static_cast<std::size_t>(n);
        }
    }

    int m_fd;
    bool m_json;
    Progress m_before;
};

} // namespace

int main(int argc, char** argv) {
    broker::allowNoDump();
    CLI::App app("Produce orders, payments and shipments, and consume them in the groups billing and warehouse.\n"
                 "On a local cluster, the share group couriers also works through the shipments.",
                 "samsa demo");
    app::demo::TargetOptions wanted;
    app::demo::LoadOptions options;
    std::vector<std::string> properties;
    std::int64_t durationS = 0;
    bool json = false;
    std::optional<int> reportFd;
    auto* local =
        app.add_option("CLUSTER", wanted.localCluster, "a local cluster (default: $BOOTSTRAP_SERVERS, else local)");
    app.add_option("-c,--cluster", wanted.name, "a saved connection or a local cluster")
        ->type_name("NAME")
        ->excludes(local);
    app.add_option("-b,--bootstrap-servers,--bootstrap-server", wanted.servers, "any cluster: HOST:PORT,...");
    app.add_option("-F,--settings,--config,--command-config", wanted.settingsFile,
                   "a file of librdkafka client properties, KEY=VALUE lines (a secure local cluster needs none)")
        ->type_name("TEXT:FILE");
    app.add_option("-X,--property", properties, "a librdkafka client property, KEY=VALUE; may be repeated")
        ->allow_extra_args(false);
    app.add_option("--rate", options.messagesPerSecond, "messages per second (default: 200)")
        ->check(CLI::Range(0.1, 1e6));
    app.add_option("--duration", durationS, "seconds; 0 = until interrupted")->check(CLI::Range(0, 1'000'000'000));
    app.add_option("--seed", options.seed, "the same seed produces the same data");
    app.add_option("--unlock", wanted.unlock,
                   "name of the connection, when the cluster is marked production or read-only in the window");
    app.add_flag("--json", json, "print JSON, one object per line");
    app.add_option("--report-fd", reportFd,
                   "write the same output to this file descriptor; exit when its reader or the parent process does");
    app.footer("Exit codes: 0 all messages were acknowledged, 1 some were not, 2 usage error, 3 no such cluster.");
    try {
        app.parse(argc, argv);
    } catch (const CLI::ParseError& e) {
        return app.exit(e) == 0 ? kOk : kUsage;
    }
    for (const auto& property : properties) {
        const auto equals = property.find('=');
        if (equals == std::string::npos || equals == 0) {
            fmt::print(stderr, "samsa demo: -X takes KEY=VALUE, not '{}'\n", property);
            return kUsage;
        }
        wanted.properties.emplace_back(property.substr(0, equals), property.substr(equals + 1));
    }
    options.duration = std::chrono::seconds(durationS);
    app::demo::Target target;
    if (const int code = target.open(wanted, options); code != kOk)
        return code;

    struct sigaction action{};
    action.sa_handler = onExitDeadline;
    ::sigaction(SIGALRM, &action, nullptr);
    action.sa_handler = [](int) {
        g_stop = true;
        exitSoon();
    };
    for (const int signal : {SIGINT, SIGTERM, SIGHUP})
        ::sigaction(signal, &action, nullptr);
    ::signal(SIGPIPE, SIG_IGN);
    if (reportFd)
        ::prctl(PR_SET_PDEATHSIG, SIGTERM);

    Report report(reportFd, json);
    const app::demo::LoadEvents events{[&](const Progress& now) { report.progress(now); },
                                       [&](std::int64_t afterMs) { report.firstAcknowledged(afterMs); },
                                       [&](const std::string& sentence) { report.notice(sentence); },
                                       [&](const Progress& all) {
                                           report.summary(all);
                                           gExitCode = all.acknowledged > 0 && all.failed == 0 ? kOk : kFailure;
                                           exitSoon();
                                       }};
    if (const auto seen = app::demo::run(options, events, g_stop); !seen) {
        fmt::print(stderr, "samsa demo: {}\n", seen.error().message);
        return seen.error().code == broker::ErrorCode::Fenced ? app::kRefused : kFailure; // The cluster is locked.
    }
    return gExitCode;
}
