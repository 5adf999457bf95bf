// samsa-broker: the process of one node.
//
//   samsa-broker [--cluster-id ID [--scram-users FILE] [--formatted | --replace-disk]] [--ready-fd N]
//                [--control-fd N] [--die-with-parent] [--changed-settings NAMES] [--owner-only] FILE.properties
//   samsa-broker --upgrade-features [--feature NAME=LEVEL]... FILE.properties
//   samsa-broker --enforce-settings NAMES FILE.properties
//   samsa-broker --create-topics NAME[:PARTITIONS],... FILE.properties
//   samsa-broker [--die-with-parent] --snapshot-job FILE.json
//
// Formats unformatted log.dirs when --cluster-id is given; a new cluster begins with the SCRAM users of that file. With
// --formatted the node has run before, and an unformatted directory is refused: its disk is missing. --replace-disk
// formats it all the same, and the node is filled from the others before it votes or leads. Writes "ready\n" to
// descriptor N once the node serves, and from then on a line "notice TEXT\n" for each thing that a person must hear of.
// The lines "logs unreadable\n" and "logs readable\n" say whether a coordinator has failed to load its log.
// SIGTERM and SIGINT stop it cleanly. --upgrade-features starts no node: it raises the feature levels of the running
// cluster that the node of that file belongs to, and prints what it raised. Exit code 0 after a clean stop, 1 with one
// sentence otherwise.
//
// NAMES is a file that lists settings whose dynamic values shall give way to the properties file. With
// --changed-settings the node sees to that before it reports "ready", and removes the file. --enforce-settings does it
// for a node that is already running. --create-topics also needs a running node (create_topics.h).
//
// With --owner-only, listeners on loopback addresses accept only this user and root. The line "refused USER\n" on
// descriptor N names another user who has tried.
//
// --control-fd is an inherited socket through which the supervisor controls the lab (control/README.md).
// --snapshot-job starts no node: it works on log directories (lab/snapshot_job.h) and prints the result as JSON.

#include "embedded-broker/base/descriptor_budget.h"
#include "embedded-broker/base/disk.h"
#include "embedded-broker/base/log.h"
#include "embedded-broker/control/refusal.h"
#include "embedded-broker/lab/lab.h"
#include "embedded-broker/lab/snapshot_job.h"
#include "embedded-broker/net/admission.h"
#include "embedded-broker/net/disk_pool.h"
#include "embedded-broker/net/event_loop.h"
#include "embedded-broker/net/tcp_network.h"
#include "embedded-broker/net/tls_network.h"
#include "embedded-broker/node/format.h"
#include "embedded-broker/node/node.h"
#include "embedded-broker/platform/port_owner.h"
#include "embedded-broker/platform/process.h"
#include "embedded-broker/platform/system.h"
#include "embedded-broker/settings/reference_page.h"
#include "embedded-broker/settings/values.h"
#include "embedded-broker/tools/broker_disk.h"
#include "embedded-broker/tools/create_topics.h"
#include "embedded-broker/tools/enforce_settings.h"
#include "embedded-broker/tools/upgrade_features.h"

#include <algorithm>
#include <charconv>
#include <cstdio>
#include <cstdlib>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <thread>
#include <utility>
#include <vector>

namespace {

using namespace broker;

struct Options {
    std::string clusterId;
    std::string scramUsersFile;
    std::string changedSettingsFile;
    std::string enforcedSettingsFile;
    std::optional<std::string> topics;
    int readyDescriptor = -1;
    int controlDescriptor = -1;
    bool dieWithParent = false;
    bool ownerOnly = false;
    std::map<std::string, std::int16_t> features;
    bool upgradeFeatures = false;
    bool snapshotJob = false;
    bool checkOnly = false;     ///< whether a node could start with the file
    bool printSettings = false; ///< the reference of all settings, and nothing else
    node::Unformatted unformatted = node::Unformatted::New;
    std::string file;
};

constexpr const char* kUsage =
    "usage: samsa-broker [--cluster-id ID [--scram-users FILE] [--formatted | "
    "--replace-disk]] [--ready-fd N] [--control-fd N] [--die-with-parent] [--changed-settings NAMES] "
    "[--owner-only] FILE.properties\n"
    "       samsa-broker --enforce-settings NAMES FILE.properties\n"
    "       samsa-broker --create-topics NAME[:PARTITIONS],... FILE.properties\n"
    "       samsa-broker --upgrade-features [--feature NAME=LEVEL]... FILE.properties\n"
    "       samsa-broker --snapshot-job FILE.json\n"
    "       samsa-broker --check FILE.properties\n"
    "       samsa-broker --settings";

Result<Options> parseArguments(int argc, char** argv) {
    Options options;
    for (int i = 1; i < argc; ++i) {
        const std::string_view argument = argv[i];
        const bool hasValue = i + 1 < argc;
        if (argument == "--cluster-id" && hasValue) {
            options.clusterId = argv[++i];
        } else if (argument == "--scram-users" && hasValue) {
            options.scramUsersFile = argv[++i];
        } else if (argument == "--changed-settings" && hasValue) {
            options.changedSettingsFile = argv[++i];
        } else if (argument == "--enforce-settings" && hasValue) {
            options.enforcedSettingsFile = argv[++i];
        } else if (argument == "--create-topics" && hasValue) {
            options.topics = argv[++i];
        } else if ((argument == "--ready-fd" || argument == "--control-fd") && hasValue) {
            const std::string_view value = argv[++i];
            int& descriptor = argument == "--ready-fd" ? options.readyDescriptor : options.controlDescriptor;
            const auto parsed = std::from_chars(value.data(), value.data() + value.size(), descriptor);
            if (parsed.ec != std::errc{} || parsed.ptr != value.data() + value.size() || descriptor < 0)
                return fail(ErrorCode::InvalidArgument,
                            fmt::format("{} needs a file descriptor number, not \"{}\".", argument, value));
        } else if (argument == "--die-with-parent") {
            options.dieWithParent = true;
        } else if (argument == "--owner-only") {
            options.ownerOnly = true;
        } else if (argument == "--check") {
            options.checkOnly = true;
        } else if (argument == "--settings") {
            options.printSettings = true;
        } else if (argument == "--formatted") {
            options.unformatted = node::Unformatted::Lost;
        } else if (argument == "--replace-disk") {
            options.unformatted = node::Unformatted::Replaced;
        } else if (argument == "--snapshot-job") {
            options.snapshotJob = true;
        } else if (argument == "--feature" && hasValue) {
            const std::string_view value = argv[++i];
            const auto equals = value.find('=');
            const auto level = settings::wholeNumber(value.substr(equals + 1));
            if (equals == std::string_view::npos || !level || *level < 0 || *level > INT16_MAX)
                return fail(ErrorCode::InvalidArgument,
                            fmt::format("--feature needs NAME=LEVEL, such as share.version=2, not \"{}\".", value));
            options.features[std::string(value.substr(0, equals))] = static_cast<std::int16_t>(*level);
        } else if (argument == "--upgrade-features") {
            options.upgradeFeatures = true;
        } else if (!argument.starts_with("--") && options.file.empty()) {
            options.file = argument;
        } else {
            return fail(ErrorCode::InvalidArgument, kUsage);
        }
    }
    if (options.file.empty() != options.printSettings)
        return fail(ErrorCode::InvalidArgument, kUsage);
    return options;
}

/// SIGTERM and SIGINT as events of the loop.
class Signals final : public net::Pollable {
public:
    Signals(net::EventLoop& loop, const platform::SignalWatch& watch, std::function<void(node::StopScope)> onStop)
        : m_loop(loop)
        , m_watch(watch)
        , m_onStop(std::move(onStop)) {
        m_loop.watch(m_watch.descriptor(), platform::kReadable, this);
    }
    ~Signals() override { m_loop.forget(m_watch.descriptor(), this); }
    Signals(const Signals&) = delete;
    Signals& operator=(const Signals&) = delete;
    void onEvents(std::uint32_t) override {
        while (const auto arrival = m_watch.take())
            m_onStop(arrival->signal == platform::Signal::TerminateAll ? node::StopScope::WholeCluster
                                                                       : node::StopScope::Node);
    }

private:
    net::EventLoop& m_loop;
    const platform::SignalWatch& m_watch;
    std::function<void(node::StopScope)> m_onStop;
};

/// Whoever started this process hears through one pipe that the node serves, and then what is wrong. Any thread.
class Parent {
public:
    explicit Parent(int descriptor)
        : m_descriptor(descriptor) {
        if (m_descriptor >= 0)
            platform::setBlocking(m_descriptor, false); // A parent that does not read must not hold us up.
        log::onNotice([this](std::string_view sentence) {
            std::string line = fmt::format("notice {}\n", sentence);
            std::ranges::replace(line.begin(), std::prev(line.end()), '\n', ' ');
            tell(std::move(line));
        });
    }
    ~Parent() { log::onNotice({}); }
    Parent(const Parent&) = delete;
    Parent& operator=(const Parent&) = delete;
    void tell(std::string line) {
        const std::lock_guard lock(m_mutex);
        m_ready ? write(line) : m_early.push_back(std::move(line));
    }
    void ready() {
        const std::lock_guard lock(m_mutex);
        m_ready = true;
        write("ready\n");
        for (const auto& line : std::exchange(m_early, {}))
            write(line);
    }

private:
    void write(std::string_view line) const {
        if (m_descriptor >= 0)
            platform::write(m_descriptor, line.data(), line.size());
    }
    int m_descriptor;
    std::mutex m_mutex; ///< guards the two below
    bool m_ready = false;
    std::vector<std::string> m_early; ///< before "ready" nobody expects anything else
};

log::Level levelOf(const std::string& text) {
    return text == "debug" ? log::Level::Debug : text == "warning" ? log::Level::Warning : text == "error" ? log::Level::Error : log::Level::Info;
}

Result<void> run(const Options& options, const platform::SignalWatch& stops) {
    if (options.printSettings) {
        fmt::print("{}", settings::referencePage());
        return {};
    }
    const auto disk = tools::makeBrokerDisk();
    const auto text = TRY(readWholeFile(*disk, options.file, 1U << 20));
    if (options.snapshotJob) {
        fmt::print("{}\n", lab::runSnapshotJob(text));
        return {};
    }
    auto config = node::BrokerConfig::parse(text, options.checkOnly ? node::ConfigMistakes::Refused
                                                                    : node::ConfigMistakes::Noted);
    if (!config)
        return options.checkOnly
                   ? std::unexpected(config.error())
                   : fail(config.error().code, fmt::format("{}: {}", options.file, config.error().message));
    if (options.checkOnly)
        return {};
    if (options.upgradeFeatures)
        return tools::upgradeFeatures(*config, *disk, options.features);
    if (!options.enforcedSettingsFile.empty())
        return tools::enforceSettings(*config, *disk, options.enforcedSettingsFile);
    if (options.topics)
        return tools::createTopics(*config, *disk, *options.topics);
    log::setLevel(levelOf(config->text("samsa.log.level")));
    for (const auto& slip : config->mistakes())
        log::warning("node", "{}: {}", options.file, slip);
    if (const auto ignored = config->ignored(); !ignored.empty())
        log::info("node", "settings with no effect in this engine: {}", fmt::join(ignored, ", "));
    Parent parent(platform::inherited(options.readyDescriptor));
    const auto random = makeSystemRandom();
    net::EventLoop loop;
    std::string scramUsers;
    if (!options.scramUsersFile.empty()) {
        auto users = TRY(readWholeFile(*disk, options.scramUsersFile, 1U << 20));
        scramUsers = std::move(users);
    }
    TRY(node::formatIfNeeded(*disk, *random, loop.wallNow(), *config, options.clusterId, scramUsers,
                             options.unformatted));
    platform::OwnerGate gate([&parent](const std::string& user) {
        log::warning("net", "{}", control::refusalSentence(user));
        parent.tell(fmt::format("{}{}\n", control::kRefusedLine, user));
    });
    if (options.ownerOnly)
        net::admission() = [&gate](int socket) { return gate.admits(socket); };
    net::TcpNetwork network(loop);
    std::optional<lab::Lab> lab;
    if (options.controlDescriptor >= 0)
        lab.emplace(loop, platform::inherited(options.controlDescriptor), *disk, config->nodeId);
    net::ThreadDiskPool pool(loop);
    net::ThreadDiskPool checkPool(loop, 2, "check"); // records are looked at while the others wait for the disk
    const MakeTlsNetwork makeTls = [&loop](const TlsOptions& tls) { return net::TlsNetwork::make(loop, tls); };
    node::Node node(*config, lab ? node::NodeSeams{loop, pool, lab->disk(), lab->links().wrap(network), *random,
                                                   lab->links().wrap(makeTls), &checkPool,
                                                   std::bind_front(&lab::Lab::attach, &*lab)}
                                 : node::NodeSeams{loop, pool, *disk, network, *random, makeTls, &checkPool});
    Result<void> outcome;
    std::jthread enforcing;
    node.onReady([&] {
        if (options.changedSettingsFile.empty())
            return parent.ready();
        // This blocks until the controller answers. It needs its own thread, because this node may be the controller.
        enforcing = std::jthread([&] {
            if (const auto enforced = tools::enforceSettings(*config, *disk, options.changedSettingsFile); enforced)
                platform::removeFile(options.changedSettingsFile);
            else
                log::notice("node", "{}", enforced.error().message);
            parent.ready();
        });
    });
    node.onUnreadableLogs([&](bool any) { parent.tell(any ? "logs unreadable\n" : "logs readable\n"); });
    node.onStopped([&](Result<void> result) {
        outcome = std::move(result);
        loop.stop();
    });
    const Signals signals(loop, stops, [&](node::StopScope scope) { node.stop(scope); });
    TRY(node.start());
    loop.run();
    return outcome;
}

} // namespace

int main(int argc, char** argv) {
    platform::allowNoDump();
    platform::ignoreBrokenPipes();
    // It is never destroyed, so that a signal does not cut the exit short.
    static const auto& stops = *new platform::SignalWatch({platform::Signal::Terminate, platform::Signal::Interrupt});
    platform::raiseDescriptorLimit();
    platform::tuneForBroker();
    descriptorBudget() = DescriptorBudget::forLimit(platform::descriptorLimit());
    const auto options = parseArguments(argc, argv);
    if (!options) {
        fmt::print(stderr, "{}\n", options.error().message);
        return 1;
    }
    if (options->dieWithParent)
        platform::endWithParent(platform::Signal::Kill);
    try {
        const auto result = run(*options, stops);
        if (result)
            return 0;
        fmt::print(stderr, "samsa-broker: {}\n", result.error().message);
    } catch (const std::exception& error) { // of the system: no memory, no descriptors
        fmt::print(stderr, "samsa-broker: {}\n", error.what());
    }
    return 1;
}
