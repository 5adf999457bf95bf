// What comes from the services beside Kafka, from a registry's clients, from the vault, backups and a shell.
#include "app/cli/expectation.h"
#include "app/commands/completion.h"
#include "app/commands/syntax.h"
#include "app/registry/api.h"
#include "models/backup/archive.h"
#include "models/backup/journal.h"
#include "models/changes/command_notes.h"
#include "models/connect/config_text.h"
#include "models/connect/failure_trace.h"
#include "models/deadletters/dead_letter.h"
#include "models/ksql/row_stream.h"
#include "models/ksql/statement.h"
#include "models/secrets/vault_file.h"
#include "models/wire/fetched_records.h"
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

/// The batches of a fetch, in which the producer 7 has aborted a transaction. Each message may be a dead letter.
bool parseFetched(std::string_view input) {
    wire::FetchedData data;
    data.records = broker::protocol::Records(broker::Slice::copy(input));
    data.abortedTransactions.emplace(1).front().producerId = 7;
    qint64 position = 0;
    for (wire::FetchedRecords fetched(data, true); fetched.hasBatch();) {
        const auto records = fetched.takeBatch(position, true);
        if (!records)
            return false;
        for (const auto& record : *records)
            (void)deadletters::deadLetterOf(record.headers);
    }
    return position > 0;
}

std::string batchOfOne(const broker::protocol::BatchOptions& options) {
    const std::array headers{broker::protocol::HeaderView{"dead-letter-topic", broker::asBytes("orders")}};
    broker::protocol::RecordBatchBuilder builder(options);
    builder.append(1, broker::asBytes("k"), broker::asBytes("v"), headers);
    return std::string(builder.build().text());
}

Seeds deadLetterSeeds() {
    return {batchOfOne({}) + batchOfOne({.baseOffset = 1, .codec = broker::protocol::Codec::Snappy}),
            batchOfOne({.producerId = 7, .producerEpoch = 0, .baseSequence = 0, .transactional = true}) +
                std::string(broker::protocol::endTransactionBatch(7, 0, false, 0, 1).text()),
            joinFields({"kafka_dlt-original-topic", "orders", "kafka_dlt-original-partition", "\0\0\0\1"s,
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

/// A backup's header, a manifest, and the batches of its first chunk. The checksums of the files are computed here.
bool parseBackup(std::string_view input) {
    const std::string header = takeField(input);
    const std::string manifest = takeField(input);
    scratchFile("samsa-backup.json", header);
    const backup::Address address{QString::fromStdString(scratchDirectory()),
                                  header.contains("encryption") ? u"a password"_qs : QString()};
    *address.key = vaultKey();
    const auto archive = backup::Archive::open(address);
    if (!archive)
        return false;
    const QString name = u"point-"_qs + QString::fromLatin1(backup::sha256Of(bytesOf(manifest)));
    scratchFile(name.toStdString(), manifest);
    auto point = archive->read({{}, name});
    require(archive->place().remove(name).has_value(), "a manifest can be removed");
    if (archive->isEncrypted()) // It has refused the manifest, which is not sealed.
        point = backup::pointFromJson(bytesOf(manifest));
    if (!point || point->topics.isEmpty())
        return false;
    const auto& topic = point->topics.first();
    (void)topic.sum(&backup::Chunk::messages);
    (void)topic.missed();
    auto chunk = topic.partitions.first().chunks.value(0);
    chunk.file = u"chunk"_qs;
    std::vector<std::byte> buffer;
    scratchFile("chunk", archive->pack(chunk, broker::asBytes(input), buffer).value().toStdString());
    return archive->forEachBatch(chunk, [](const auto&) { return Result<void>(); }).has_value();
}

bool parseRestoreJournal(std::string_view input) {
    return backup::readJournal(QString::fromStdString(scratchFile("restore.json", input))).has_value();
}

Seeds vaultSeeds() {
    const backup::Chunk chunk{.file = u"data/1.zst"_qs, .next = 1, .messages = 1};
    backup::SavedTopic topic{.name = u"orders"_qs, .partitions = {{.end = 1, .chunks = {chunk}}}};
    topic.groups[u"billing"_qs].offsets[0] = {{topic.name, 0}, 1, -1, {}, {}};
    topic.acls.resize(1);
    topic.schemas.resize(1);
    const std::string manifest = backup::toJson({.topics = {{topic.name, topic}}}).toStdString();
    // The key is derived only for another salt, and these settings keep that quick.
    const QByteArray encrypted = R"({"format":1,"id":"a","encryption":{"log2N":10,"r":1,"p":1,"salt":")" +
                                 vaultKey().salt().toHex() + R"(","check":")" +
                                 backup::sha256Of({vaultKey().checkKey(), 32}) + "\"}}";
    return {secrets::sealVault({{u"prod"_qs, {{u"password"_qs, u"secret"_qs}}}}, vaultKey()).toStdString(),
            joinFields({R"({"format":1,"id":"a"})", manifest, batchOfOne({})}),
            joinFields({encrypted.toStdString(), manifest, batchOfOne({})}),
            (R"({"source":"a","putBack":[["retention.ms","1"]],"deliveries":[[0,"a",[0,1,null],1]],)"
             R"("partitions":[{"wanted":[0,9,5],"next":1,"held":[[0,1]],"marks":[[1,1]]}]})")};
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

bool parseExpectation(std::string_view input) {
    const auto expectation = app::cli::parseExpectation(std::string(input));
    return expectation && !app::cli::queryOf(*expectation, {expectation->input}).empty();
}

bool parseCommandNotes(std::string_view input) {
    return !changes::readCommandNotes(bytesOf(input), 5).entries.isEmpty();
}

Seeds commandLineSeeds() {
    return {R"(--json -c 'my dev' --registry="http://example.org/a\"b" --yes)",
            "orders -> paid, failed by header.id = key.order at least once",
            R"({"id":"1","startedMs":7,"kind":"KillBroker","cluster":"dev","broker":2,"before":"running"}
{"id":"1","endedMs":9,"done":true})"};
}

} // namespace

std::vector<Entry> entries() {
    return {{"ksqldb", parseKsql, ksqlSeeds},
            {"connect", parseConnect, connectSeeds},
            {"dead-letters", anyOf<parseDeadLetter, parseFetched>, deadLetterSeeds},
            {"registry", parseRegistryRequests, registrySeeds},
            {"vault", anyOf<parseVault, parseBackup, parseRestoreJournal>, vaultSeeds},
            {"command-line", anyOf<parseCommandLine, parseExpectation, parseCommandNotes>, commandLineSeeds}};
}

} // namespace tests::fuzz
