// What people type, paste or import, and the replies to a new connection.
#include "embedded-broker/base/jaas.h"
#include "embedded-broker/base/java_properties.h"
#include "embedded-broker/platform/socket.h"
#include "models/alerts/webhook_sender.h"
#include "models/base/moment.h"
#include "models/base/typed_words.h"
#include "models/compose/message_template.h"
#include "models/connections/connection_text.h"
#include "models/maintenance/partition_text.h"
#include "models/maintenance/quotas.h"
#include "models/masking/masks.h"
#include "models/network/route.h"
#include "models/network/socks5.h"
#include "models/prometheus/prometheus_settings.h"
#include "models/replay/edits.h"
#include "models/replay/file_source.h"
#include "models/replay/order.h"
#include "models/replay/replay_control.h"
#include "models/search/expression.h"
#include "models/search/pattern.h"
#include "models/sql/formula.h"
#include "models/sql/json_fields.h"
#include "models/state/saved_plan.h"
#include "models/state/state_file.h"
#include "tests/fuzz/fuzzer.h"
#include "ui/shell/location.h"

#include <ranges>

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

/// An SQL expression, and the value of the message that it is calculated for.
bool parseFormula(std::string_view input) {
    const auto formula = sql::Formula::compile(QString::fromStdString(takeField(input)));
    sql::JsonFields fields;
    const auto names = fields.names(input);
    sql::Rows rows(names.size());
    rows.addRow();
    (void)fields.pick(input, false, names, rows, 0);
    if (!formula)
        return false;
    serdes::JsonValue document;
    const bool isJson = serdes::readJson(bytesOf(input), &document);
    std::vector<serdes::JsonValue> values;
    for (const auto& wanted : (*formula)->inputs()) {
        const auto* field = isJson ? document.find(wanted.name.toStdString()) : nullptr;
        values.push_back(field != nullptr ? *field : serdes::JsonValue::string(std::string(input)));
    }
    return (*formula)->evaluate(values).has_value();
}

Seeds conditionSeeds() {
    return {joinFields({R"(value.total > 3e2 && !(value.lines[*].sku in ["A", "B"]) or value["a b"] =~ "(?i)x")",
                        R"({"total":301.5,"lines":[{"sku":"\u0041"}],"a b":"X"})"}),
            joinFields({R"(key startsWith "k" && headers.h == "1" && timestamp >= "2 h ago" && size > 1)",
                        "\x18\0\0\0\2k\2v\2\2h\2\x31"s}),
            joinFields({"total * 100 + (value->>'lines[#-1].n')", R"({"total":19.99,"lines":[null,{"n":2}]})"}),
            joinFields({"json_array(value->'$.text.a'->0, moment('2 h ago'), (SELECT sum(1.5)))",
                        R"({"text":"{\"a\":[true]}"})"})};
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
    return any(read, state::readSavedPlan(QString::fromUtf8(bytesOf(input))));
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
)",
            R"({"samsaPlan":1,"plan":{},"reliesOn":{},"source":{"kinds":[],"prefixes":["o"],)"
            R"("state":"version: 1\ntopics:\n  orders: {partitions: 6, replicas: 3}\n"}})"};
}

/// Whether parsePasted() would find a setting such as ssl.truststore.location, and open a file of this machine.
/// The escapes of properties and of JAAS can spell that name, so this undoes them in the same steps.
bool namesFile(QString text) {
    const auto isLocation = [](const std::string& words) {
        return QString::fromStdString(words).contains(u"location", Qt::CaseInsensitive);
    };
    const auto hasLocationOption = [&](const std::string& entry) {
        const auto jaas = broker::parseJaas(entry);
        return jaas && std::ranges::any_of(std::views::keys(jaas->options), isLocation);
    };
    const std::string clean = text.remove(QChar(0xFEFF)).replace(u"\r\n"_qs, u"\n"_qs).trimmed().toStdString();
    return std::ranges::any_of(broker::readJavaProperties(broker::utf8OfProperties(clean)), [&](const auto& setting) {
        return isLocation(setting.name) || hasLocationOption(setting.written) ||
               hasLocationOption(QString::fromStdString(setting.value).trimmed().toStdString());
    });
}

/// What is pasted into a connection. Neither parser connects to anything.
bool parseConnection(std::string_view input) {
    const QString text = QString::fromUtf8(bytesOf(input));
    if (namesFile(text))
        return false;
    return any(connections::parsePasted(text), network::Route::parse(text));
}

/// All that a SOCKS5 proxy says. It waits in a pair of sockets, which have no address.
bool parseProxyReplies(std::string_view input) {
    const auto [ours, proxy] = platform::socketPair();
    require(ours && proxy, "a pair of sockets can be created");
    (void)platform::send(proxy.get(), input.data(), input.size());
    platform::endSending(proxy.get());
    network::Route route;
    route.user = u"me"_qs;
    return network::greet(ours.get(), route, {}, {}, -1) &&
           network::askFor(ours.get(), u"example.org"_qs, 9092, {}, {}, -1);
}

Seeds connectionSeeds() {
    return {"SASL_SSL://a.example.org:9093,[::1]:9093",
            ("bootstrap.servers=example.org:9093\nsecurity.protocol=SASL_SSL\nsasl.mechanism=PLAIN\nsasl.jaas.config="
             "org.apache.kafka.common.security.plain.PlainLoginModule required username='a' password='b';\n"),
            "Endpoint=sb://shop.example.org/;SharedAccessKeyName=a;SharedAccessKey=b",
            "socks5://me:p%40ss@example.org:1080",
            "ssh://me@example.org",
            "kubernetes://prod/kafka?cluster=shop",
            "bootstrap\\u002eservers=a.example.org:9093,\\\n  b.example.org:9093\nclient.id=a\\tb\n",
            "\5\2\1\0\5\0\0\3\1p\0\7"s};
}

/// The short values of options and fields.
bool parseWords(std::string_view input) {
    const QString text = QString::fromUtf8(bytesOf(input));
    const auto path = serdes::parseJsonPath(text);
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
    return {{"conditions", anyOf<parseCondition, parseFormula>, conditionSeeds},
            {"imports", parseImport, importSeeds},
            {"placeholders", parseDraft, draftSeeds},
            {"state-files", parseState, stateSeeds},
            {"connections", anyOf<parseConnection, parseProxyReplies>, connectionSeeds},
            {"words", parseWords, wordSeeds}};
}

} // namespace tests::fuzz
