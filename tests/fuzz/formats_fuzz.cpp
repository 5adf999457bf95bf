// Messages in every format that the workbench decodes, and their schemas.
#include "embedded-broker/protocol/messages/all.h"
#include "embedded-broker/protocol/record_frame.h"
#include "models/masking/masker.h"
#include "models/serdes/decoder.h"
#include "models/serdes/editable.h"
#include "models/serdes/envelope.h"
#include "models/serdes/json_schema.h"
#include "models/serdes/wrapping.h"
#include "tests/fuzz/fuzzer.h"

namespace tests::fuzz {
namespace {

using namespace models;
using namespace models::serdes;
using namespace std::string_literals;

constexpr std::size_t kTextBytesMax = 1 << 20;

constexpr const char* kAvro = R"({"type":"record","name":"Order","namespace":"shop","fields":[
    {"name":"email","type":"string","default":""},
    {"name":"lines","type":{"type":"array","items":["null","Order","double"]}},
    {"name":"prices","type":{"type":"map","values":{"type":"bytes","logicalType":"decimal","precision":9,"scale":2}}},
    {"name":"state","type":{"type":"enum","name":"State","symbols":["NEW","PAID"]}},
    {"name":"code","type":{"type":"fixed","name":"Code","size":2}},
    {"name":"at","type":{"type":"long","logicalType":"timestamp-micros"}}]})";
const std::string kAvroOrder = "\6a@b\2\0\0\2\2k\2\x7b\0\2xy\x80\1"s;

constexpr const char* kProtobuf = R"(syntax = "proto3"; package shop;
    import "google/protobuf/any.proto"; import "google/protobuf/struct.proto"; import "google/protobuf/timestamp.proto";
    message Order { string email = 1; repeated sint64 lines = 2; map<string, Order> parts = 3;
      google.protobuf.Value note = 4; google.protobuf.Any extra = 5; google.protobuf.Timestamp at = 6;
      enum State { NEW = 0; PAID = 1; } oneof either { State state = 7; Order next = 8; } })";
const std::string kProtobufOrder = "\x0a\3a@b\x12\2\1\2\x1a\5\x0a\1k\x12\0\x22\2\x20\1\x32\2\x08\x07\x38\1"s;

constexpr const char* kJsonSchema = R"({"$schema":"https://json-schema.org/draft/2020-12/schema","type":"object",
    "properties":{"email":{"type":"string","pattern":"^\\w+@[a-z]{1,9}$"},"next":{"$ref":"#"},
    "lines":{"type":"array","items":{"anyOf":[{"multipleOf":0.5},{"enum":[null]}]}}},"required":["email"]})";
constexpr const char* kJsonOrder = R"({"email":"a@b","lines":[1.5,null,-2e3],"note":"\u00e4\n"})";

QByteArray bytesOf(std::string_view text) {
    return {text.data(), static_cast<qsizetype>(text.size())};
}

/// A registry in which the ID 1 is the Avro schema, 2 the Protobuf schema and 3 the JSON schema.
class ThreeSchemas final : public SchemaSource {
public:
    Lookup find(const SchemaId& id, Wait /*wait*/) override {
        if (id.number < 1 || id.number > std::ssize(m_schemas))
            return {};
        return {.schema = m_schemas.at(id.number - 1), .exists = true};
    }

private:
    std::array<SchemaPointer, 3> m_schemas{parseAvro(kAvro).value(), parseProtobuf({{}, kProtobuf}).value(),
                                           jsonSchema(kJsonSchema)};
};

std::shared_ptr<SchemaSource> threeSchemas() {
    static const auto source = std::make_shared<ThreeSchemas>();
    return source;
}

/// Reads a message in the ways of the window, the command line and an edit.
bool show(const Decoder& decoder, const Part& part) {
    const auto reading = decoder.read(part);
    (void)envelopeOf(part, reading.root);
    (void)changeEventOf(reading.root);
    std::string json;
    (void)decoder.write(part, json, true, SchemaSource::Wait::No, kTextBytesMax);
    bool pending = false;
    (void)decoder.preview(part, 300, &pending);
    if (const auto editable = Editable::open(decoder, part, SchemaSource::Wait::No); editable.hasFields())
        (void)editable.write(editable.text());
    return reading.problem.isEmpty();
}

/// A message that names its schema, in front of its bytes or in a header. It is shown and masked.
bool parseWithSchema(std::string_view input) {
    static const auto decoder = std::make_shared<const Decoder>(Choice{}, threeSchemas());
    const std::string value = takeField(input);
    const std::string name = takeField(input);
    const std::array headers{HeaderView{name, input}};
    masking::Masks masks{.key = QByteArray(32, 'k')};
    for (const char* rule : {"value.email", "value.lines[*]=hide", "value.at=remove", "value.note=last4"})
        masks.rules.append(masking::parseRule(u"*"_qs, QString::fromLatin1(rule)).value());
    client::Record record;
    record.value = bytesOf(value);
    record.headers.append({bytesOf(name), bytesOf(input)});
    (void)masking::Masker(masks, u"orders"_qs, decoder, decoder).mask(record);
    return show(*decoder, {.bytes = value, .headers = headers});
}

Seeds withSchemaSeeds() {
    return {"\0\0\0\0\1"s + kAvroOrder,
            "\0\0\0\0\2\0"s + kProtobufOrder,
            "\0\0\0\0\3"s + kJsonOrder,
            joinFields({kAvroOrder, "__value_schema_id", "\0\0\0\0\1"s}),
            kJsonOrder,
            "<order><email>a@b</email></order>"};
}

/// A message without a schema, in the format that the first byte chooses.
bool parseWithoutSchema(std::string_view input) {
    Choice choice;
    choice.format = kFormats[takeChoice(input, std::size(kFormats))];
    (void)decode(bytesOf(input), choice.format);
    return show(Decoder(choice), {.bytes = input, .isKey = choice.format == Format::WindowKey});
}

Seeds withoutSchemaSeeds() {
    const auto as = [](Format format, const std::string& bytes) {
        return withChoice(std::ranges::find(kFormats, format) - std::begin(kFormats), bytes);
    };
    const std::string marker(16, 'm');
    const std::string time = "\0\0\1\x8b\xcf\xe5\x68\0"s;
    using enum models::serdes::Wrapping;
    const auto wrapped = [](std::vector<models::serdes::Wrapping> layers) {
        return *models::serdes::Unwrapped{std::move(layers)}.wrapped(kJsonOrder);
    };
    return {as(Format::Automatic, kJsonOrder),
            as(Format::Automatic,
               R"({"a":)" + wrapped({JsonString}) + R"(,"data_base64":")" + wrapped({Base64, Gzip}) + "\"}"),
            as(Format::Automatic, wrapped({Base64, Gzip})),
            as(Format::Automatic, wrapped({Zstd, JsonString})),
            as(Format::Automatic, wrapped({Zlib})),
            as(Format::Automatic,
               R"({"schema":{"type":"struct","fields":[{"field":"n","type":"bytes","name":)"
               R"("org.apache.kafka.connect.data.Decimal","parameters":{"scale":"2"}}]},"payload":{"n":"ew=="}})"),
            as(Format::Automatic, R"({"before":null,"after":{"id":1},"op":"c","source":{"table":"orders"}})"),
            as(Format::Automatic, "Obj\1\2\x16"s + "avro.schema\x0c\"long\"\0"s + marker + "\2\2\x0e" + marker),
            as(Format::Automatic, "\xff\xfeo\0r\0d\0e\0r\0"s),
            as(Format::Protobuf, kProtobufOrder),
            as(Format::MessagePack, "\x82\xa1k\x92\1\xc0\xa1t\xd6\xff\0\0\0\7"s),
            as(Format::Cbor, "\xa2\x61k\x9f\1\xf9\x3c\0\xff\x61t\xc1\7"s),
            as(Format::Xml, R"(<?xml version="1.0"?><order id="7"><line>a &amp; b</line><line/></order>)"),
            as(Format::Number, time),
            as(Format::Uuid, marker),
            as(Format::WindowKey, "key" + time),
            as(Format::SessionKey, "key" + time + time)};
}

constexpr std::array kInternalTopics{"__consumer_offsets",        "__transaction_state",
                                     "__share_group_state",       "heartbeats",
                                     "east.checkpoints.internal", "mm2-offset-syncs.west.internal"};

/// A key and a value of one of Kafka's or MirrorMaker's own topics.
bool parseInternal(std::string_view input) {
    const Decoder decoder({}, nullptr,
                          QString::fromLatin1(kInternalTopics.at(takeChoice(input, kInternalTopics.size()))));
    const std::string key = takeField(input);
    (void)show(decoder, {.bytes = key, .isKey = true});
    const Part value{.bytes = input, .key = key};
    return show(decoder, value) && decoder.read(value).format == Format::Internal;
}

Seeds internalSeeds() {
    using namespace broker::protocol;
    const auto record = [](std::size_t topic, const auto& key, const auto& value) {
        return withChoice(topic, joinFields({encodeCoordinatorKey(key).text(),
                                             encodeCoordinatorValue(value, value.kMaxVersion).text()}));
    };
    const std::string number = "\0\0\0\0\0\0\0\7"s;
    const std::string partition = "\0\6orders\0\0\0\1"s;
    return {record(0, OffsetCommitKey{}, OffsetCommitValue{}),
            record(0, GroupMetadataKey{}, GroupMetadataValue{}),
            record(1, TransactionLogKey{}, TransactionLogValue{}),
            record(2, ShareSnapshotKey{}, ShareSnapshotValue{}),
            withChoice(3, joinFields({"\0\4left\0\5right"s, "\0\0"s + number})),
            withChoice(4, joinFields({"\0\1g"s + partition, "\0\0"s + number + number + "\0\0"s})),
            withChoice(5, joinFields({partition, number + number}))};
}

bool walkWith(const Result<std::shared_ptr<Schema>>& schema, std::string_view message) {
    if (!schema)
        return false;
    std::string json;
    JsonWriter writer(json, JsonWriter::Style::Lines, kTextBytesMax);
    (void)(*schema)->walk({.bytes = message}, writer);
    return true;
}

/// This entry and the next two take a schema, and a message to read with it.
bool parseAvroSchema(std::string_view input) {
    const auto schema = parseAvro(bytesOf(takeField(input)));
    return walkWith(schema, input);
}

Seeds avroSchemaSeeds() {
    return {joinFields({kAvro, kAvroOrder}), joinFields({R"(["null",{"type":"int","logicalType":"date"}])", "\2\2"})};
}

bool parseProtobufSchema(std::string_view input) {
    const auto text = bytesOf(takeField(input));
    return any(walkWith(parseProtobuf({{}, text}), input), walkWith(parseDescriptorSet(text), input));
}

Seeds protobufSchemaSeeds() {
    return {joinFields({kProtobuf, kProtobufOrder}),
            R"(edition = "2023"; option features.field_presence = IMPLICIT;
               message M { M next = 1 [features.message_encoding = DELIMITED]; reserved old; })",
            "\x0a\x0e\x0a\7m.proto\x22\3\x0a\1M"s};
}

bool parseJsonSchema(std::string_view input) {
    const JsonSchema schema({}, bytesOf(takeField(input)), {});
    (void)schema.outline();
    JsonValue value;
    if (!readJson(bytesOf(input), &value))
        return false;
    const auto verdict = schema.check(value);
    return verdict.fault.isEmpty() && verdict.unchecked.isEmpty();
}

Seeds jsonSchemaSeeds() {
    return {joinFields({kJsonSchema, kJsonOrder})};
}

} // namespace

std::vector<Entry> entries() {
    return {{"with-schema", parseWithSchema, withSchemaSeeds},
            {"without-schema", parseWithoutSchema, withoutSchemaSeeds},
            {"internal-topics", parseInternal, internalSeeds},
            {"avro-schemas", parseAvroSchema, avroSchemaSeeds},
            {"protobuf-schemas", parseProtobufSchema, protobufSchemaSeeds},
            {"json-schemas", parseJsonSchema, jsonSchemaSeeds}};
}

} // namespace tests::fuzz
