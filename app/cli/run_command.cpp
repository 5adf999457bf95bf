#include "app/cli/run_command.h"

#include "app/cli/audit_note.h"
#include "app/cli/audited_lab.h"
#include "app/cli/checkup_report.h"
#include "app/cli/child_process.h"
#include "app/cli/output.h"
#include "app/cli/temporary_cluster.h"
#include "app/common/exit_code.h"
#include "embedded-broker/cluster/files.h"
#include "embedded-broker/faults/script.h"

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <cstdio>
#include <filesystem>
#include <fmt/chrono.h>
#include <fmt/format.h>
#include <random>

namespace app::cli {

using namespace broker::cluster;
using broker::ErrorCode;
using broker::Result;
using Json = nlohmann::json;

namespace {

constexpr std::size_t kFiredFilesKept = 100;
constexpr int kCannotExecute = 126;
constexpr int kCommandNotFound = 127;

void say(const std::string& sentence) {
    fmt::print(stderr, "samsa: {}\n", sentence);
}

/// Writes in place, because the user may name a pipe or /dev/stdout.
Result<void> writeOutput(const std::string& path, const std::string& text) {
    std::error_code ignored; // Opening the file reports what is wrong.
    std::filesystem::create_directories(std::filesystem::path(path).parent_path(), ignored);
    std::FILE* const file = std::fopen(path.c_str(), "we");
    if (!file)
        return std::unexpected(broker::systemError("write", path, errno));
    const bool written = std::fwrite(text.data(), 1, text.size(), file) == text.size();
    if (std::fclose(file) != 0 || !written)
        return std::unexpected(broker::systemError("write", path, errno));
    return {};
}

/// Refuses options that cannot work, before anything starts.
Result<void> checkRunOptions(const Options& options) {
    const auto refuse = [](const std::string& message) { return broker::fail(ErrorCode::InvalidArgument, message); };
    if (options.command.empty())
        return refuse("specify a command: samsa cluster run [OPTIONS] -- COMMAND [ARGUMENTS]");
    if (!options.chaos && (options.seed || !options.firedFile.empty()))
        return refuse(fmt::format("{} requires --chaos", options.seed ? "--seed" : "--fired"));
    if (std::ranges::count(options.words, "--chaos=") > 0)
        return refuse("--chaos= names no file; use --chaos=FILE, or --chaos alone for the default faults");
    for (const auto& output : {options.firedFile, options.junitFile})
        if (std::error_code ignored; std::filesystem::equivalent(output, options.chaosFile, ignored))
            return refuse(fmt::format("{} is the file of --chaos; name another file for the output", output));
    return {};
}

/// The arguments of the call `script`.
Result<Json> scriptOf(const Options& options) {
    constexpr unsigned seedsMax = 999'999;
    Json script{{"seed", options.seed.value_or(1 + std::random_device()() % seedsMax)},
                {"waitForClient", true},
                {"lease", true}};
    if (!options.chaosFile.empty()) {
        script["name"] = options.chaosFile;
        script["text"] =
            broker::faults::decodeScript(TRY(readFile(options.chaosFile, broker::faults::kScriptBytesMax)));
    }
    return script;
}

/// A new file in Samsa's own folder, from which the oldest files are removed.
std::string newFiredFile(const std::string& runId) {
    const std::string folder = stateDirectory() + "/chaos";
    std::error_code error;
    std::vector<std::filesystem::path> files;
    for (std::filesystem::directory_iterator it(folder, error), end; !error && it != end; it.increment(error))
        if (it->path().extension() == ".faults" && it->path().filename().string().starts_with("fired-"))
            files.push_back(it->path());
    std::ranges::sort(files); // Their names begin with the time.
    for (std::size_t i = 0; i + kFiredFilesKept <= files.size(); ++i)
        std::filesystem::remove(files[i], error);
    return fmt::format("{}/fired-{}.faults", folder, runId);
}

/// One run of the command on a cluster that serves.
class LabRun {
public:
    LabRun(const Options& options, const ClusterStatus& cluster, const Json& script)
        : m_options(options)
        , m_cluster(cluster)
        , m_script(script)
        , m_lab(cluster.name, commandLine(options.words))
        , m_id(fmt::format("{:%Y%m%d-%H%M%S}-{}", fmt::gmtime(std::time(nullptr)),
                           cluster.name.substr(cluster.name.size() - 4))) {}

    int run() {
        const auto environment = clientEnvironment(m_cluster);
        if (!environment)
            return report(environment.error());
        if (const auto prepared = prepare(); !prepared) {
            const auto& error = prepared.error();
            return error.code == ErrorCode::InvalidArgument ? reportUsage(error.message) : report(error);
        }
        const int commandCode = runCommand(m_options.command, *environment);
        const int chaosCode = m_options.chaos ? finishChaos() : kOk;
        const int checkupCode = m_options.checkup ? finishCheckup() : kOk;
        const int code = commandCode != kOk ? commandCode : checkupCode;
        const bool ranToItsEnd = code != kCannotExecute && code != kCommandNotFound && code != kInterrupted;
        if (code != kOk && ranToItsEnd && (m_options.chaos || m_options.checkup))
            explainFailure();
        return code != kOk ? code : chaosCode;
    }

private:
    Result<void> prepare() {
        if (m_script.contains("text"))
            TRY(m_lab.call("check-script", m_script));
        if (m_options.checkup)
            TRY(m_lab.call("observe", {{"on", true}}));
        if ((m_options.likeKafka || m_options.chaos) && m_cluster.engine == Engine::Samsa)
            TRY(m_lab.call("like-kafka", {{"on", true}}));
        if (m_options.chaos) {
            TRY(m_lab.call("script", m_script));
            say(fmt::format("chaos with seed {}; it begins at the first client request", fieldText(m_script, "seed")));
        }
        return {};
    }

    int finishChaos() {
        const auto fired = m_lab.call("stop-script");
        if (!fired)
            return report(fired.error());
        if (const auto problem = fieldText(*fired, "problem"); !problem.empty())
            say(printable(problem));
        for (const auto& line : fieldList(*fired, "neverFired"))
            say("never fired: " + printable(line.is_string() ? line.get<std::string>() : line.dump()));
        const std::string path = m_options.firedFile.empty() ? newFiredFile(m_id) : m_options.firedFile;
        if (const auto written = writeOutput(path, fieldText(*fired, "text")); !written)
            return report(written.error());
        m_firedFile = path;
        say("the faults that fired are in " + path);
        return kOk;
    }

    int finishCheckup() {
        const auto checkup = m_lab.call("checkup");
        const auto findings = checkup ? CheckupReport(*checkup) : CheckupReport::failed(checkup.error().message);
        fmt::print(stderr, "{}", findings.text());
        if (!m_options.junitFile.empty())
            if (const auto written = writeOutput(m_options.junitFile, findings.junit()); !written)
                return report(written.error());
        if (!checkup)
            return kFailure;
        return findings.hasErrors() ? kNotOk : kOk;
    }

    /// Copies the cluster to a stopped one, which outlives this process.
    Result<void> keepAs(const std::string& name) {
        TRY(m_lab.call("snapshot", {{"tag", name}}));
        ClusterSpec spec;
        spec.name = name;
        spec.from = m_cluster.name + '@' + name;
        const auto note =
            beginNote({"ForkCluster", name, -1, {}, "a fork of " + spec.from, commandLine(m_options.words)});
        auto client = ClusterClient::start(spec);
        endNote(note, client.has_value(), client ? std::string() : client.error().message);
        if (!client)
            return std::unexpected(client.error());
        TRY(client->call({.action = Action::Stop}, kStopTimeout));
        return client->waitForEnd(kStopTimeout);
    }

    /// This run's command line, with another file for --chaos and with the seed spelled out.
    [[nodiscard]] std::string rerunLine(const std::string& chaosFile) const {
        std::vector<std::string> words;
        for (std::size_t i = 0; i < m_options.words.size(); ++i) {
            const std::string& word = m_options.words[i];
            const std::string option = word.substr(0, word.find('='));
            if (option != "--chaos" && option != "--seed" && option != "--fired")
                words.push_back(word);
            else if (word == option && (option != "--chaos" || !m_options.chaosFile.empty()))
                ++i; // The next word is its value.
        }
        words.insert(words.end(), {chaosFile.empty() ? "--chaos" : "--chaos=" + chaosFile, "--seed",
                                   fieldText(m_script, "seed"), "--"});
        words.insert(words.end(), m_options.command.begin(), m_options.command.end());
        return commandLine(words);
    }

    void explainFailure() {
        const std::string name = "failed-" + m_id;
        if (const auto kept = keepAs(name); kept)
            say(fmt::format("the run failed, so its data was kept as the stopped cluster '{0}'\n"
                            "  open it:           samsa cluster up {0}\n"
                            "  delete it:         samsa cluster down {0} --delete",
                            name));
        else
            say("the run failed, and its data could not be kept: " + kept.error().message);
        if (m_options.chaos)
            fmt::print(stderr, "  repeat the seed:   {}\n", rerunLine(m_options.chaosFile));
        if (!m_firedFile.empty())
            fmt::print(stderr, "  replay the faults: {}\n", rerunLine(m_firedFile));
    }

    const Options& m_options;
    const ClusterStatus& m_cluster;
    const Json& m_script;
    AuditedLab m_lab;
    std::string m_id; ///< Names what the run leaves behind: the time in UTC and four random digits.
    std::string m_firedFile;
};

} // namespace

int run(const Options& options) {
    if (const auto checked = checkRunOptions(options); !checked)
        return reportUsage(checked.error().message);
    const auto script = scriptOf(options);
    if (!script)
        return reportUsage(script.error().message);
    // An old report must not pass for this run's, and a path that cannot be written must not waste a long run.
    for (const auto& path : {options.junitFile, options.firedFile})
        if (const auto emptied = path.empty() ? Result<void>() : writeOutput(path, {}); !emptied)
            return report(emptied.error());
    return withTemporaryCluster(options, "run",
                                [&](const ClusterStatus& cluster) { return LabRun(options, cluster, *script).run(); });
}

} // namespace app::cli
