#pragma once
// The type of a message or of a field, in the terms that Flink and Spark have in common. Every value may be null. Pure.

#include "models/serdes/json_value.h"

#include <QStringList>
#include <functional>
#include <optional>

namespace models::serdes {
class AvroSchema;
struct Outline;
} // namespace models::serdes

namespace models::applications {

struct FieldType {
    enum class Kind {
        Unknown, ///< Only nulls were seen. It is read as text.
        Any,     ///< Values of several kinds. They are read as JSON text.
        Bool,
        Int,
        Long,
        Float,
        Double,
        Decimal,
        Text,
        Bytes,
        Date,
        Timestamp,      ///< In milliseconds.
        MicroTimestamp, ///< Flink would take it for milliseconds, so there it is a number.
        Record,
        List,
        Map, ///< Its keys are text.
    };
    Kind kind = Kind::Unknown;
    QString name = {};                    ///< Of the field.
    std::vector<FieldType> children = {}; ///< The fields of a Record, or the one element type of a List or a Map.
    int precision = 0;
    int scale = 0;
    QString logicalType = {}; ///< A meaning that the kind does not express, such as "io.debezium.time.Date".

    // Avro matches records, enums and fixed types by name.
    QString avroName = {};
    QStringList symbols = {};
    qint64 fixedSize = -1;

    /// Returns null if there is no such field.
    [[nodiscard]] const FieldType* field(QStringView fieldName) const;
    /// Whether `test` holds for this type or for any within it.
    [[nodiscard]] bool contains(const std::function<bool(const FieldType&)>& test) const;
};

/// Adds the names of the fields that it cannot express to `omitted`.
FieldType typeOfAvro(const serdes::AvroSchema& schema, QStringList& omitted);
FieldType typeOfJsonSchema(const serdes::Outline& outline);
/// `schema` is the member "schema" of a message that Connect's JsonConverter wrote.
FieldType typeOfConnectSchema(const serdes::JsonValue& schema);
/// Widens `type` so that it also fits `value`. The names within an object for which `isMasked` holds are not taken,
/// because they may be data. It gets the path from the root of the value.
void widenToFit(FieldType& type, const serdes::JsonValue& value,
                const std::function<bool(const QStringList&)>& isMasked);
/// Removes the fields whose names cannot be written as identifiers, and adds them to `omitted`.
void dropUnwritableNames(FieldType& type, QStringList& omitted);

} // namespace models::applications
