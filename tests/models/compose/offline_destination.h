#pragma once
// Schemas, and destinations for them that need no cluster. JSON is written with ' for ".

#include "models/compose/editing.h"
#include "models/compose/preview.h"
#include "models/serdes/encoder.h"
#include "models/serdes/json_schema.h"

namespace tests {

inline QByteArray quotesOf(QByteArray text) {
    return text.replace('\'', '"');
}

inline models::serdes::SchemaPointer avroOrder() {
    return models::serdes::parseAvro(
               quotesOf("{'type':'record','name':'shop.Order','fields':[{'name':'orderId','type':'string'},"
                        "{'name':'status','type':{'type':'enum','name':'OrderStatus','symbols':['PLACED','PAID','"
                        "SHIPPED','CANCELLED']}},"
                        "{'name':'total','type':{'type':'bytes','logicalType':'decimal','precision':9,'scale':3}},"
                        "{'name':'placedAt','type':{'type':'long','logicalType':'timestamp-millis'},'default':0},"
                        "{'name':'customer','type':['null','shop.Customer'],'default':null},"
                        "{'name':'items','default':[],'type':{'type':'array','items':{'type':'record','name':'Item',"
                        "'fields':[{'name':'sku','type':'string'},{'name':'quantity','type':'int'}]}}}]}"),
               {{QStringLiteral("shop.Customer"),
                 quotesOf("{'type':'record','name':'shop.Customer','fields':[{'name':'email','type':'string'},"
                          "{'name':'age','type':'int','default':30}]}")}})
        .value();
}

/// Knows one schema under every ID.
class OneSchema : public models::serdes::SchemaSource {
public:
    explicit OneSchema(models::serdes::SchemaPointer schema)
        : m_schema(std::move(schema)) {}
    models::serdes::Lookup find(const models::serdes::SchemaId&, Wait) override { return {m_schema}; }

private:
    models::serdes::SchemaPointer m_schema;
};

/// A topic with six partitions whose values have this schema, if it is not null.
inline models::compose::Destination destinationWith(const models::serdes::SchemaPointer& schema,
                                                    const models::serdes::EncoderOptions& options = {.ids = {7}}) {
    models::compose::Destination destination{.profile = {.topic = QStringLiteral("orders"), .partitionCount = 6},
                                             .todayMs = 1'764'115'200'000};
    if (schema) {
        const auto encoder = models::serdes::Encoder::make(schema, options).value();
        destination.value = {.schema = models::sending::LoadedSchema{.encoder = encoder},
                             .outline = encoder->outline(),
                             .encoder = encoder};
        destination.profile.value.subject = QStringLiteral("orders-value");
    }
    return destination;
}

inline models::compose::Draft draftWith(const QByteArray& value,
                                        models::compose::PartFormat format = models::compose::PartFormat::Schema) {
    return {.topic = QStringLiteral("orders"), .value = {format, QString::fromUtf8(quotesOf(value))}};
}

/// The value as Samsa shows it, or the decoder's complaint.
inline QByteArray decodedValue(const models::serdes::SchemaPointer& schema, const models::client::Record& record) {
    std::vector<models::serdes::HeaderView> headers;
    headers.reserve(record.headers.size());
    const auto view = [](const QByteArray& bytes) { return std::string_view(bytes.constData(), bytes.size()); };
    for (const auto& header : record.headers)
        headers.push_back({view(header.name), view(*header.value)});
    std::string json;
    const auto reading = models::serdes::Decoder({}, std::make_shared<OneSchema>(schema))
                             .write({view(*record.value), false, headers}, json, false);
    if (!reading.problem.isEmpty())
        return reading.problem.toUtf8();
    return reading.hasTree ? QByteArray::fromStdString(json) : record.value->mid(reading.begin);
}

} // namespace tests
