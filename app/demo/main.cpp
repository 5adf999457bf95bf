// samsa-demo, started by `samsa demo`: a realistic load on any cluster.
#include "app/common/exit_code.h"
#include "app/demo/target.h"
#include "app/demo/traffic.h"
#include "embedded-broker/platform/process.h"
#include "embedded-broker/platform/program_end.h"
#include "embedded-broker/platform/system.h"
#include "embedded-broker/platform/thread.h"

#include <CLI/CLI.hpp>
#include <atomic>
#include <cerrno>
#include <cstring>
#include <fmt/format.h>
#include <nlohmann/json.hpp>
#include <optional>
#include <thread>

namespace {

using app::kFailure;
using app::kOk;
using app::kUsage;
using app::demo::Progress;
using nlohmann::ordered_json;

constexpr int kUnfinished = -1;

std::atomic<bool> g_stop{false};
std::atomic<bool> gPaused{false};
std::atomic<bool> gHasDeadline{false};
std::atomic<int> gExitCode{kUnfinished};

void exitAtDeadline() {
    std::this_thread::sleep_for(app::demo::kFlushAfterStop + std::chrono::seconds(1));
    const int code = gExitCode;
    if (code == kUnfinished && platform::waitFor(platform::kStandardError, platform::kWritable, 0))
        platform::writeAll(platform::kStandardError, "samsa demo: stopped without waiting for the cluster's answer\n");
    platform::ProgramEnd::abandon(code == kUnfinished ? kFailure : code);
}

/// librdkafka can wait without end for a cluster that has gone. Only the first call counts.
void exitSoon() {
    if (!gHasDeadline.exchange(true))
        platform::startThread("deadline", exitAtDeadline);
}

void readPauseCommands() {
    std::string line;
    for (char letter = 0; platform::read(platform::kStandardInput, &letter, 1) == 1;) {
        if (letter != '\n') {
            line += letter;
            continue;
        }
        if (line.starts_with("pause") || line.starts_with("resume"))
            gPaused = line.starts_with("pause");
        line.clear();
    }
}

/// JSON lines for a program that watches, sentences for a person.
class Report {
public:
    Report(std::optional<int> fd, bool json)
        : m_fd(platform::inherited(fd.value_or(platform::kStandardOutput)))
        , m_json(json || fd) {}

    void progress(const Progress& now) {
        if (m_json) {
            ordered_json object{{"event", "progress"},
                                {"elapsedMs", now.elapsedMs},
                                {"produced", now.produced},
                                {"acknowledged", now.acknowledged},
                                {"failed", now.failed},
                                {"consumed", {{"billing", now.consumedBilling}, {"warehouse", now.consumedWarehouse}}},
                                {"lag", {{"billing", now.lagBilling}, {"warehouse", now.lagWarehouse}}},
                                {"longestSilenceMs", now.longestSilenceMs}};
            if (!now.order.empty())
                object["order"] = now.order;
            return line(object);
        }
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

    /// A reader that has left is no failure.
    [[nodiscard]] bool hasFailed() const { return m_hasFailed; }

private:
    void line(const ordered_json& object) { write(object.dump(-1, ' ', false, ordered_json::error_handler_t::replace) + '\n'); }
    void write(const std::string& text) {
        if (platform::writeAll(m_fd, text))
            return;
        g_stop = true; // nobody watches any more
        if (const int error = errno; error != EPIPE && !m_hasFailed.exchange(true))
            fmt::print(stderr, "samsa demo: cannot write to standard output ({})\n", std::strerror(error));
    }

    int m_fd;
    bool m_json;
    Progress m_before;
    std::atomic<bool> m_hasFailed{false};
};

int runDemo(int argc, char** argv) {
    platform::allowNoDump();
    CLI::App app("Produce orders, payments and shipments, and consume them in the groups billing and warehouse.\n"
                 "On a local cluster, the share group couriers also works through the shipments.",
                 "samsa demo");
    app::demo::TargetOptions wanted;
    app::demo::LoadOptions options;
    std::vector<std::string> properties;
    std::int64_t durationS = 0;
    bool json = false;
    bool pausable = false;
    std::optional<int> reportFd;
    auto* local =
        app.add_option("CLUSTER", wanted.localCluster, "a local cluster (default: $BOOTSTRAP_SERVERS, else local)");
    app.add_option("-c,--cluster", wanted.name, "a saved connection or a local cluster")
        ->type_name("NAME")
        ->excludes(local);
    app.add_option("-b,--bootstrap-servers,--bootstrap-server", wanted.servers, "any cluster: HOST:PORT,...");
    app.add_option("-F,--config,--command-config", wanted.settingsFile,
                   "a file of librdkafka client properties, KEY=VALUE lines (a secure local cluster needs none)")
        ->type_name("TEXT:FILE");
    app.add_option("-X,--property", properties, "a librdkafka client property, KEY=VALUE; may be repeated")
        ->allow_extra_args(false);
    const auto* rate =
        app.add_option("--rate", options.messagesPerSecond, "messages per second (default: 200, or 10 with --stories)")
            ->check(CLI::Range(0.1, 1e6));
    app.add_option("--duration", durationS, "seconds; 0 = until interrupted")->check(CLI::Range(0, 1'000'000'000));
    app.add_option("--seed", options.seed, "the same seed produces the same data");
    app.add_option("--unlock", wanted.unlock,
                   "name of the connection, when the cluster is marked production or read-only in the window");
    app.add_flag(
        "--stories", options.stories,
        "on a local cluster: add dead letters, a stuck group, a topic to compact, an Avro topic, users and ACLs, "
        "and limit the topics' size; at a rate of up to 15, new topics also get six hours of history");
    app.add_flag("--pausable", pausable, "obey the lines 'pause' and 'resume' on standard input");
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
    if (options.stories && rate->empty())
        options.messagesPerSecond = app::demo::kSampleRate;
    options.duration = std::chrono::seconds(durationS);
    app::demo::Target target;
    if (const int code = target.open(wanted, options); code != kOk)
        return code;
    if (options.stories && !options.local)
        return app::demo::failWith(kUsage, "--stories changes the settings of topics, so it needs a local cluster");

    using enum platform::Signal;
    platform::startThread("signals", [watch = new platform::SignalWatch({Interrupt, Terminate, HangUp})] {
        static_cast<void>(watch->await()); // It is never destroyed, so later signals change nothing.
        g_stop = true;
        exitSoon();
    });
    options.paused = &gPaused;
    if (pausable)
        platform::startThread("pause", readPauseCommands);
    platform::ignoreBrokenPipes();
    if (reportFd)
        platform::endWithParent(Terminate);

    Report report(reportFd, json);
    const app::demo::LoadEvents events{[&](const Progress& now) { report.progress(now); },
                                       [&](std::int64_t afterMs) { report.firstAcknowledged(afterMs); },
                                       [&](const std::string& sentence) { report.notice(sentence); },
                                       [&](const Progress& all) {
                                           report.summary(all);
                                           gExitCode = all.acknowledged > 0 && all.failed == 0 && !report.hasFailed()
                                                           ? kOk
                                                           : kFailure;
                                           exitSoon();
                                       }};
    if (const auto seen = app::demo::run(options, events, g_stop); !seen) {
        fmt::print(stderr, "samsa demo: {}\n", seen.error().message);
        return seen.error().code == broker::ErrorCode::Fenced ? app::kRefused : kFailure; // The cluster is locked.
    }
    return gExitCode;
}

} // namespace

int main(int argc, char** argv) {
    int code = kFailure;
    try {
        code = runDemo(argc, argv);
    } catch (const std::exception& error) {
        std::fprintf(stderr, "samsa demo: %s\n", error.what());
    }
    platform::ProgramEnd::exit(code);
}
