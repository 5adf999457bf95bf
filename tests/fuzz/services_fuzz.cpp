// What comes from the services beside Kafka, from a registry's clients, from the vault and from a shell.
#include "app/commands/completion.h"
#include "app/commands/syntax.h"
#include "app/registry/api.h"
#include "models/connect/config_text.h"
#include "models/connect/failure_trace.h"
#include "models/deadletters/dead_letter.h"
#include "models/ksql/row_stream.h"
#include "models/ksql/statement.h"
#include "models/secrets/vault_file.h"
#include "tests/fuzz/fuzzer.h"

namespace tests::fuzz {
namespace {

using namespace models;
using namespace std::string_literals;

QByteArray bytesOf(std::string_view text) {
    return {text.data(), static_cast<qsizetype>(text.size())};
}

/// Statements for ksqlDB, and the stream of rows that it answers with.
bool parseKsql(std::string_view input) {
    const QByteArray bytes = bytesOf(input);
    (void)ksql::withoutSecrets(QString::fromUtf8(bytes));
    const auto script = ksql::parseScript(QString::fromUtf8(bytes));
    for (const auto& statement : script.value_or(ksql::Script()))
        (void)statement.loggedText();
    bool hasRow = false;
    ksql::RowStream rows({.columns = [](const auto&) {}, .row = [&hasRow](const auto&) { return hasRow = true; }});
    if (rows.feed(bytes.first(bytes.size() / 2)))
        rows.feed(bytes.sliced(bytes.size() / 2));
    return script || hasRow;
}

Seeds ksqlSeeds() {
    return {"DEFINE t = 'orders'; SET 'auto.offset.reset'='earliest'; -- note\nSELECT `a b` FROM ${t} /* c */;",
            "CREATE SINK CONNECTOR s WITH ('connection.password'='it''s');",
            R"([{"header":{"queryId":"q","schema":"`ID` STRING KEY, `N` STRUCT<`A` INTEGER>"}},)"
            R"({"row":{"columns":["a",{"A":1}]}},{"finalMessage":"Limit Reached"}])"};
}

/// A connector's settings and offsets, and the trace of a failed task.
bool parseConnect(std::string_view input) {
    const QString text = QString::fromUtf8(bytesOf(input));
    return any(connect::parseConfig(text), connect::parseOffsets(text), connect::readFailureTrace(text).isAboutMessage);
}

Seeds connectSeeds() {
    return {R"({"name":"sink","config":{"connector.class":"FileSink","tasks.max":1}})", "name=sink\ntopics=orders\n",
            R"({"offsets":[{"partition":{"file":"a"},"offset":{"position":7}}]})",
            "org.apache.kafka.connect.errors.ConnectException: Tolerance exceeded in error handler\n"
            "Caused by: org.apache.kafka.connect.errors.DataException: Unrecognized token 'x'\n"};
}

/// The headers of a dead letter, as a name and a value by turns.
bool parseDeadLetter(std::string_view input) {
    QList<client::Header> headers;
    while (!input.empty())
        headers.append({bytesOf(takeField(input)), bytesOf(takeField(input))});
    const auto letter = deadletters::deadLetterOf(headers);
    if (letter)
        (void)deadletters::shortName(letter->exception);
    return letter.has_value();
}

Seeds deadLetterSeeds() {
    return {joinFields({"kafka_dlt-original-topic", "orders", "kafka_dlt-original-partition", "\0\0\0\1"s,
                        "kafka_dlt-original-offset", "\0\0\0\0\0\0\0\7"s, "kafka_dlt-exception-fqcn", "shop.Failure"}),
            joinFields({"__connect.errors.topic", "orders", "__connect.errors.partition", "1",
                        "__connect.errors.offset", "7"}),
            joinFields({"dead-letter-topic", "orders", "dead-letter-partition", "1", "dead-letter-offset", "7"})};
}

class EmptyStore final : public app::registry::SchemaStore {
public:
    broker::Result<Opened> open(int /*replicas*/, std::chrono::seconds /*patience*/) override {
        return Opened{"topic", true};
    }
    bool wasReplaced(const std::string& /*topicId*/) override { return false; }
    broker::Result<std::int64_t> append(std::span<const app::registry::Entry> records) override {
        return m_last += std::ssize(records);
    }
    broker::Result<std::int64_t> read(const std::function<void(const app::registry::Entry&)>& /*take*/) override {
        return m_last;
    }

private:
    std::int64_t m_last = -1;
};

/// Requests to the schema registry of a local cluster, each as a method, a path and a body.
bool parseRegistryRequests(std::string_view input) {
    EmptyStore store;
    app::registry::Api api(store, 1);
    require(api.load(std::chrono::seconds(1)).has_value(), "an empty registry loads");
    bool accepted = true;
    while (!input.empty()) {
        const app::registry::HttpRequest request{.method = takeField(input),
                                                 .path = takeField(input),
                                                 .query = {{"normalize", "true"}},
                                                 .body = takeField(input)};
        accepted &= api.handle(request).status == 200;
    }
    return accepted;
}

Seeds registrySeeds() {
    // The second version is compared with the first.
    const auto twoVersions = [](const char* type, const char* first, const char* second) {
        const auto post = [type](const char* schema) {
            const app::registry::Json body{{"schemaType", type}, {"schema", schema}};
            return joinFields({"POST", "/subjects/a%2Fb/versions", body.dump()});
        };
        return joinFields({post(first), post(second), "GET", "/subjects/a%2Fb/versions/latest"});
    };
    return {twoVersions("AVRO", R"({"type":"record","name":"A","fields":[{"name":"n","type":"int"}]})",
                        R"({"type":"record","name":"A","fields":[{"name":"n","type":["long","A"]}]})"),
            twoVersions("PROTOBUF", R"(syntax = "proto3"; message A { int32 n = 1; })",
                        R"(syntax = "proto3"; message A { int64 n = 1; map<string, A> m = 2; })"),
            twoVersions("JSON", R"({"type":"object","properties":{"n":{"type":"integer","maximum":5}}})",
                        R"({"type":"object","properties":{"n":{"type":"number"}}})"),
            joinFields({"PUT", "/config", R"({"compatibility":"FULL"})"})};
}

const secrets::VaultKey& vaultKey() {
    static const auto key =
        secrets::VaultKey::derive(u"a password"_qs, QByteArray(secrets::kSaltBytes, 's'), {}).value();
    return key;
}

bool parseVault(std::string_view input) {
    (void)secrets::checkVault(bytesOf(input));
    return secrets::openVaultByKey(bytesOf(input), vaultKey()).has_value();
}

Seeds vaultSeeds() {
    return {secrets::sealVault({{u"prod"_qs, {{u"password"_qs, u"secret"_qs}}}}, vaultKey()).toStdString()};
}

/// A command line, as the shell passes it for completion.
bool parseCommandLine(std::string_view input) {
    app::commands::Syntax syntax{.command = u"topic list"_qs};
    syntax.addClusterOptions();
    syntax.addOutputOptions(true);
    const auto line = app::commands::splitLine(bytesOf(input));
    (void)app::commands::continuation(line, "a 'b'");
    return app::commands::parse(syntax, line.words).problem.isEmpty();
}

Seeds commandLineSeeds() {
    return {R"(--json -c 'my dev' --registry="http://example.org/a\"b" --yes)"};
}

} // namespace

std::vector<Entry> entries() {
    return {{"ksqldb", parseKsql, ksqlSeeds},
            {"connect", parseConnect, connectSeeds},
            {"dead-letters", parseDeadLetter, deadLetterSeeds},
            {"registry", parseRegistryRequests, registrySeeds},
            {"vault", parseVault, vaultSeeds},
            {"command-line", parseCommandLine, commandLineSeeds}};
}

} // namespace tests::fuzz
