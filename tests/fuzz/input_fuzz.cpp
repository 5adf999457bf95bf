// What people type, paste or import.
#include "models/alerts/webhook_sender.h"
#include "models/base/moment.h"
#include "models/base/typed_words.h"
#include "models/compose/message_template.h"
#include "models/connections/connection_text.h"
#include "models/maintenance/partition_text.h"
#include "models/maintenance/quotas.h"
#include "models/masking/masks.h"
#include "models/network/route.h"
#include "models/prometheus/prometheus_settings.h"
#include "models/replay/edits.h"
#include "models/replay/file_source.h"
#include "models/replay/order.h"
#include "models/replay/replay_control.h"
#include "models/search/expression.h"
#include "models/search/pattern.h"
#include "models/sql/json_fields.h"
#include "models/state/state_file.h"
#include "tests/fuzz/fuzzer.h"
#include "ui/shell/location.h"

namespace tests::fuzz {
namespace {

using namespace models;
using namespace std::string_literals;

constexpr qint64 kNowMs = 1'700'000'000'000;

QByteArray bytesOf(std::string_view text) {
    return {text.data(), static_cast<qsizetype>(text.size())};
}

/// A condition, and bytes that it is asked about: as the records of a batch, and as one value.
bool parseCondition(std::string_view input) {
    using namespace models::search;
    const QString text = QString::fromStdString(takeField(input));
    (void)Expression::tokens(text);
    const auto pattern = Pattern::make(PatternKind::Condition, text);
    if (!pattern) {
        const auto& problem = pattern.error();
        require(!toText(problem).isEmpty() && problem.position >= 0 && problem.position + problem.length <= text.size(),
                "a mistake in a condition has words and a place");
        return false;
    }
    const std::string padded = std::string(input) + std::string(128, '\0'); // Fetched bytes have this padding too.
    wire::ScanBatch batch;
    batch.records = std::string_view(padded).substr(0, input.size());
    batch.recordCount = 1000;
    batch.lastOffset = 1000;
    batch.next = 1001;
    (void)Matcher(*pattern).search(batch, [](const wire::RawRecord&) {});
    wire::RawRecord record;
    record.value = batch.records;
    const auto expression = Expression::parse(text);
    (void)Evaluator(*expression).matches(record, 0);
    return true;
}

Seeds conditionSeeds() {
    return {joinFields({R"(value.total > 3e2 && !(value.lines[*].sku in ["A", "B"]) or value["a b"] =~ "(?i)x")",
                        R"({"total":301.5,"lines":[{"sku":"\u0041"}],"a b":"X"})"}),
            joinFields({R"(key startsWith "k" && headers.h == "1" && timestamp >= "2 h ago" && size > 1)",
                        "\x18\0\0\0\2k\2v\2\2h\2\x31"s})};
}

/// A file to import. The first byte chooses its name.
bool parseImport(std::string_view input) {
    constexpr std::array kNames{"import.txt", "import.csv", "import.json"};
    const char* name = kNames.at(takeChoice(input, kNames.size()));
    replay::ReplayControl control;
    const auto facts = replay::inspectFile(QString::fromStdString(scratchFile(name, input)), control);
    return facts && facts->messages > 0 && facts->problemCount == 0;
}

Seeds importSeeds() {
    return {withChoice(1, "key,value,partition\r\nk,\"a \"\"b\"\"\nc\",0\r\n"),
            withChoice(1, "id;total\n1;2,5\n"),
            withChoice(2, R"([{"id":1},{"id":[2]}])"),
            withChoice(2, R"({"partition":0,"offset":1,"timestamp":1700000000000,"key":"k","value":"v"})"),
            withChoice(2, R"({"topic":"t","partition":0,"offset":1,"tstype":"create","ts":1700000000000,"broker":1,)"
                          R"("headers":["h","1"],"key":"k","payload":"v"})"),
            withChoice(0, "CreateTime:1700000000000\tPartition:0\tOffset:1\th:1\tk\tv\n"),
            withChoice(0, "\xff\xfe{\0}\0\n\0"s)};
}

/// A draft with placeholders. The first byte chooses its syntax.
bool parseDraft(std::string_view input) {
    using compose::MessageTemplate;
    const auto syntax = static_cast<MessageTemplate::Syntax>(takeChoice(input, 3));
    const auto draft = MessageTemplate::parse(bytesOf(input), {.syntax = syntax});
    if (!draft)
        return false;
    compose::Filling filling{.index = 3, .nowMs = kNowMs, .todayMs = kNowMs};
    (*draft)->fill(filling);
    std::string text;
    (*draft)->appendText(text);
    return true;
}

Seeds draftSeeds() {
    return {withChoice(0, R"({{{{ {{pattern [A-Z]{3}-(\d+|x)}} {{pick A "B C"}} {{hex 4}} {{past 1d..2y}})"),
            withChoice(2, R"({"id":{{sequence 5 10}},"n":[{{integer 1..4}},{{decimal 0.5..9}}],"at":"{{now -2h}}"})")};
}

bool parseState(std::string_view input) {
    const auto read = state::fromFileContent(bytesOf(input));
    if (read)
        (void)state::toYaml(*read);
    return read.has_value();
}

Seeds stateSeeds() {
    return {R"(version: 1
settings: {cluster: {log.retention.ms: 14d}}
topics:
  orders: &usual {partitions: 6, replicas: 3, config: {cleanup.policy: compact}}
  payments: {<<: *usual}
acls:
  - {principal: "User:billing", resource: topic, name: orders, operations: [Read]}
quotas:
  - {user: billing, limits: {consumer_byte_rate: 10MB/s}}
)"};
}

/// What is pasted into a connection. Neither parser connects to anything.
bool parseConnection(std::string_view input) {
    const QString text = QString::fromUtf8(bytesOf(input));
    // A setting such as ssl.truststore.location would open a file of this machine, and an escape could spell its name.
    if (text.contains(u"location", Qt::CaseInsensitive) || text.contains(u'\\'))
        return false;
    return any(connections::parsePasted(text), network::Route::parse(text));
}

Seeds connectionSeeds() {
    return {"SASL_SSL://a.example.org:9093,[::1]:9093",
            ("bootstrap.servers=example.org:9093\nsecurity.protocol=SASL_SSL\nsasl.mechanism=PLAIN\nsasl.jaas.config="
             "org.apache.kafka.common.security.plain.PlainLoginModule required username='a' password='b';\n"),
            "Endpoint=sb://shop.example.org/;SharedAccessKeyName=a;SharedAccessKey=b",
            "socks5://me:p%40ss@example.org:1080",
            "ssh://me@example.org",
            "kubernetes://prod/kafka?cluster=shop"};
}

/// The short values of options and fields.
bool parseWords(std::string_view input) {
    const QString text = QString::fromUtf8(bytesOf(input));
    const auto path = sql::parseJsonPath(input);
    if (path)
        (void)sql::JsonFields().at(R"({"lines":[{"unit price":1.10},[]]})", *path, false);
    (void)sql::exactNumber(input);
    return any(path, parseMoment(text, kNowMs), parsePortableMoment(text), parseDuration(text),
               replay::parseBound(text), replay::parseOffsets(text), replay::parseSet(text),
               maintenance::parsePartition(text), maintenance::parseByteRate(text),
               masking::parseRule(u"orders"_qs, text), prometheus::parseSelector(text),
               alerts::parseWebhookHeaders(text), alerts::parseHeartbeat(text), ui::shell::Location::fromText(text));
}

Seeds wordSeeds() {
    const ui::shell::Location place{u"dev"_qs, u"messages"_qs, u"orders"_qs, {{u"offset"_qs, u"7"_qs}}};
    return {"2026-11-26 14:00:01.5+01:00",
            "yesterday 14:00",
            "2 h ago",
            "1700000000000",
            "1h30m",
            "0:5-9,1:7",
            "value.total=3",
            R"($.lines[#-2]."unit price")",
            "orders:2",
            "10MB/s",
            "value.lines[*].iban=last4",
            R"(job="kafka",zone=~"a.*")",
            "X-Team: shop",
            place.toText().toStdString()};
}

} // namespace

std::vector<Entry> entries() {
    return {{"conditions", parseCondition, conditionSeeds},    {"imports", parseImport, importSeeds},
            {"placeholders", parseDraft, draftSeeds},          {"state-files", parseState, stateSeeds},
            {"connections", parseConnection, connectionSeeds}, {"words", parseWords, wordSeeds}};
}

} // namespace tests::fuzz
