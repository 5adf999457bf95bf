#include "models/serdes/envelope.h"

#include "models/serdes/text.h"

namespace models::serdes {
namespace {

constexpr int kEnvelopeNameMax = 120;

/// A string member without its quotes.
QString stringMember(const JsonNode* object, QStringView name) {
    const auto* node = object != nullptr ? object->child(name) : nullptr;
    return node != nullptr && node->text.startsWith(u'"') ? node->text.sliced(1).chopped(1).left(kEnvelopeNameMax)
                                                          : QString();
}

QString lastHeader(const Part& part, std::string_view name) {
    QString text;
    for (const auto& header : part.headers)
        if (header.name == name)
            text = safeText(QByteArrayView(header.value.substr(0, kEnvelopeNameMax)).toByteArray());
    return text;
}

// The two layouts follow the event formats of CloudEvents 1.0.
constexpr char kAvroEvent[] = R"({"type": "record", "name": "io.cloudevents.CloudEvent", "fields": [
  {"name": "attribute", "type": {"type": "map", "values": ["null", "boolean", "int", "string", "bytes"]}},
  {"name": "data", "type": ["bytes", "null", "boolean",
    {"type": "map", "values": ["null", "boolean",
      {"type": "record", "name": "Data", "fields": [{"name": "value", "type": {"type": "map", "values": [
        "null", "boolean", {"type": "map", "values": "Data"}, {"type": "array", "items": "Data"}, "double", "string"]}}]},
      "double", "string"]},
    {"type": "array", "items": "Data"}, "double", "string"]}]})";

constexpr char kProtobufEvent[] = R"(syntax = "proto3"; package io.cloudevents.v1;
  import "google/protobuf/any.proto"; import "google/protobuf/timestamp.proto";
  message CloudEvent {
    string id = 1; string source = 2; string spec_version = 3; string type = 4; map<string, Attribute> attributes = 5;
    oneof data { bytes binary_data = 6; string text_data = 7; google.protobuf.Any proto_data = 8; }
  }
  message Attribute {
    oneof value { bool ce_boolean = 1; int32 ce_integer = 2; string ce_string = 3; bytes ce_bytes = 4;
                  string ce_uri = 5; string ce_uri_ref = 6; google.protobuf.Timestamp ce_timestamp = 7; }
  }
  message CloudEventBatch { repeated CloudEvent events = 1; })";

} // namespace

SchemaPointer cloudEventSchemaOf(const Part& part) {
    QByteArray type;
    for (const auto& header : part.headers)
        if (header.name == "content-type" && !part.isKey)
            type = asByteArray(header.value.substr(0, header.value.find_first_of("; "))).toLower();
    const auto protobuf = [](const char* message) {
        return parseProtobuf({{}, kProtobufEvent}, {}, QLatin1String(message)).value_or(nullptr);
    };
    if (type == "application/cloudevents+avro") {
        static const SchemaPointer kSchema = parseAvro(kAvroEvent).value_or(nullptr);
        return kSchema;
    }
    if (type == "application/cloudevents+protobuf") {
        static const SchemaPointer kSchema = protobuf("io.cloudevents.v1.CloudEvent");
        return kSchema;
    }
    if (type == "application/cloudevents-batch+protobuf") {
        static const SchemaPointer kSchema = protobuf("io.cloudevents.v1.CloudEventBatch");
        return kSchema;
    }
    return nullptr;
}

std::optional<ChangeEvent> changeEventOf(const JsonNode& root) {
    const auto* payload = root.child(u"payload");
    const auto& event = payload != nullptr ? *payload : root;
    const QString operation = stringMember(&event, u"op");
    ChangeEvent change{event.child(u"before"), event.child(u"after"),
                       operation == u"c"   ? Text::tr("Debezium insert")
                       : operation == u"u" ? Text::tr("Debezium update")
                       : operation == u"d" ? Text::tr("Debezium delete")
                       : operation == u"r" ? Text::tr("Debezium snapshot")
                                           : QString()};
    for (auto* side : {&change.before, &change.after})
        if (*side != nullptr && (*side)->kind == JsonNode::Kind::Null)
            *side = nullptr;
    if (change.title.isEmpty() || (change.before == nullptr && change.after == nullptr))
        return std::nullopt;
    const auto* source = event.child(u"source");
    QStringList table{stringMember(source, u"db"), stringMember(source, u"schema"), stringMember(source, u"table"),
                      stringMember(source, u"collection")};
    table.removeAll(QString());
    if (!table.isEmpty())
        change.title = Text::tr("%1 on %2", "operation, table").arg(change.title, table.join(u'.'));
    return change;
}

QString envelopeOf(const Part& part, const JsonNode& root) {
    if (const QString type = lastHeader(part, part.isKey ? "__KeyTypeId__" : "__TypeId__"); !type.isEmpty()) {
        const QString content = part.isKey ? QString() : lastHeader(part, "__ContentTypeId__");
        return Text::tr("Spring type %1")
            .arg(content.isEmpty() ? type : Text::tr("%1 of %2", "list, element").arg(type, content));
    }
    if (part.isKey)
        return {};
    if (const auto change = changeEventOf(root))
        return change->title;
    const auto* attributes = root.child(u"attribute") != nullptr ? root.child(u"attribute") : &root;
    const bool isStructured = attributes->child(u"specversion") != nullptr || root.child(u"spec_version") != nullptr;
    const QString type = isStructured ? stringMember(attributes, u"type") : lastHeader(part, "ce_type");
    return type.isEmpty() ? QString() : Text::tr("CloudEvent %1").arg(type);
}

} // namespace models::serdes
