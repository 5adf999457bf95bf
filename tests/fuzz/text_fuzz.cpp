// The text that the engine reads: settings, faults, and the files of a cluster.
#include "embedded-broker/base/jaas.h"
#include "embedded-broker/base/java_properties.h"
#include "embedded-broker/cluster/files.h"
#include "embedded-broker/cluster/listeners.h"
#include "embedded-broker/cluster/snapshot_store.h"
#include "embedded-broker/faults/catalog.h"
#include "embedded-broker/faults/describe.h"
#include "embedded-broker/faults/script.h"
#include "embedded-broker/faults/words.h"
#include "embedded-broker/node/broker_config.h"
#include "embedded-broker/node/security_setup.h"
#include "embedded-broker/platform/tcp_table.h"
#include "embedded-broker/security/authorizer.h"
#include "embedded-broker/security/crypto.h"
#include "embedded-broker/security/host_range.h"
#include "embedded-broker/settings/values.h"
#include "tests/fuzz/fuzzer.h"

namespace tests::fuzz {
namespace {

using namespace broker;

cluster::ClusterFile plannedCluster() {
    cluster::ClusterSpec spec;
    spec.settings = {{"log.retention.ms", "60000"}};
    return cluster::planCluster(spec, cluster::kFirstPort, "UQAAAAAAAAAAAAAAAAAAAQ").value();
}

bool parseProperties(std::string_view input) {
    const auto text = utf8OfProperties(input);
    (void)node::BrokerConfig::parse(text);
    return !readJavaProperties(text).empty();
}

Seeds propertiesSeeds() {
    const auto file = plannedCluster();
    return {cluster::nodeProperties(file, file.nodes.front(), {"/clusters/dev"}),
            "# a comment\r\na\\ b : \\u00e4\\t\\\n    continued\n! another\nalone\n"};
}

/// JAAS, and the other values of security settings.
bool parseSecurity(std::string_view input) {
    const auto jaas = parseJaas(input);
    if (jaas)
        (void)jaas->users();
    (void)security::inHostRange("10.1.2.3", input);
    (void)security::inHostRange(input, "2001:db8::/32");
    return any(jaas, node::parseScramUsers(input), security::Authorizer::parseSuperUsers(input),
               security::checkHostRange(input), security::fromBase64(input), Uuid::parse(input));
}

/// The values of --listen and --advertise, by turns.
bool parseListeners(std::string_view input) {
    std::vector<cluster::ListenSpec> specs;
    while (!input.empty())
        specs.push_back({takeField(input), takeField(input)});
    return cluster::parseListen(specs).has_value();
}

Seeds securitySeeds() {
    return {R"(a.PlainLoginModule required /* note */ username="a\"b" user_bob='s\101' debug=true; // end)",
            "--add-scram\nSCRAM-SHA-256=[name=alice,iterations=4096,password=secret]\n",
            "User:admin;User:CN=broker",
            "10.0.0.0/8",
            "2001:db8::/32",
            "c2FsdA==",
            joinFields({"DOCKER://[::1]:29092", "kafka.example:9092", "127.0.0.2", ""}),
            "UQAAAAAAAAAAAAAAAAAAAQ"};
}

constexpr std::array kScopes{settings::Scope::Topic, settings::Scope::Group, settings::Scope::ClientMetrics,
                             settings::Scope::Broker};

/// A setting's name and its value.
bool parseSetting(std::string_view input) {
    const auto scope = kScopes.at(takeChoice(input, kScopes.size()));
    const auto name = takeField(input);
    (void)settings::isoDurationMs(input);
    const auto* setting = settings::find(scope, name);
    if (setting == nullptr) {
        (void)settings::unknownSetting(scope, name);
        return false;
    }
    return any(settings::readGiven(*setting, input), settings::readValue(*setting, input));
}

Seeds settingSeeds() {
    Seeds seeds{withChoice(0, joinFields({"leader.replication.throttled.replicas", "0:1,1:2"})),
                withChoice(1, joinFields({"share.auto.offset.reset", "by_duration:P1DT2H3M4.5S"}))};
    for (std::size_t i = 0; i < kScopes.size(); ++i)
        for (const auto& setting : settings::table(kScopes.at(i)))
            if (settings::readValue(setting, setting.defaultValue))
                seeds.push_back(withChoice(i, joinFields({setting.name, setting.defaultValue})));
    return seeds;
}

/// The words of one fault, or a .faults file.
bool parseFaults(std::string_view input) {
    const auto script = faults::parseScript(input);
    for (const auto& step : script.value_or(std::vector<faults::Step>{}))
        (void)faults::describeStep(step);
    const auto rule = faults::parseRule(faults::splitWords(input).value_or(faults::Words()));
    if (rule) {
        (void)faults::titleOf(*rule);
        (void)faults::detailOf(*rule);
        (void)faults::startTextOf(*rule);
    }
    return any(script, rule);
}

Seeds faultSeeds() {
    Seeds seeds{"# a comment\nat 5s kill 1\nat 1.5m heal\nevery 2s..6s evict billing 'a worker'\n"
                "when group billing stable rebalance billing\n"};
    for (const auto& verb : faults::verbs())
        seeds.insert(seeds.end(), verb.examples.begin(), verb.examples.end());
    return seeds;
}

/// cluster.json and a snapshot's snapshot.json.
bool parseClusterFile(std::string_view input) {
    const cluster::ClusterPaths paths{scratchDirectory()};
    scratchFile("cluster.json", input);
    scratchFile("snapshots/tag/snapshot.json", input);
    const auto file = cluster::loadCluster(paths, "dev");
    if (file) {
        (void)cluster::stoppedStatus(*file, paths);
        for (const auto& node : file->nodes)
            (void)cluster::nodeProperties(*file, node, paths);
    }
    static const bool saved = cluster::saveCluster(cluster::snapshotPaths(paths, "tag"), plannedCluster()).has_value();
    require(saved, "a snapshot's cluster.json can be written");
    const auto snapshot = cluster::findSnapshot(paths, "dev", "tag");
    return file || (snapshot && !snapshot->damaged);
}

Seeds clusterFileSeeds() {
    const cluster::ClusterPaths paths{scratchDirectory()};
    const auto snapshotFile = scratchFile("snapshots/tag/snapshot.json", "");
    require(cluster::saveCluster(paths, plannedCluster()) &&
                cluster::writeSnapshotFile({.tag = "tag", .paths = cluster::snapshotPaths(paths, "tag")}),
            "a cluster's files can be written");
    return {cluster::readFile(paths.file(), 1 << 20).value(), cluster::readFile(snapshotFile, 1 << 20).value()};
}

/// The kernel's table of connections, from which the check-up learns a client's process.
bool parseTcpTable(std::string_view input) {
    return !platform::readTcpTable(input).empty() || !platform::readLsofTable(input).empty();
}

Seeds tcpTableSeeds() {
    const std::string rest = " 01 00000000:00000000 00:00000000 00000000 1000 0 4711 1\n";
    const std::string address6 = "0000000000000000FFFF00000100007F";
    return {"heading\n 0: 0100007F:4A94 0100007F:C350" + rest,
            "heading\n 0: " + address6 + ":4A94 " + address6 + ":C350" + rest,
            "p41\nu501\nf4\nn[::1]:50000->[::1]:9092\nTST=ESTABLISHED\n"};
}

} // namespace

std::vector<Entry> entries() {
    return {{"properties", parseProperties, propertiesSeeds},
            {"security", anyOf<parseSecurity, parseListeners>, securitySeeds},
            {"settings", parseSetting, settingSeeds},
            {"faults", parseFaults, faultSeeds},
            {"cluster-files", parseClusterFile, clusterFileSeeds},
            {"tcp-table", parseTcpTable, tcpTableSeeds}};
}

} // namespace tests::fuzz
