#pragma once
// Inside models/serdes: Avro's types as a flat list, so that a recursive one is an index and not a cycle.

#include "models/serdes/schema.h"

#include <mutex>
#include <string>
#include <vector>

namespace models::serdes {

struct AvroType {
    enum class Kind { Null, Boolean, Int, Long, Float, Double, Bytes, String, Record, Enum, Array, Map, Union, Fixed };
    enum class LogicalType {
        None,
        Decimal,
        BigDecimal,
        VariableDecimal, ///< Debezium's record of an int "scale" and bytes "value"
        Uuid,
        Date,
        Time,
        Timestamp,
        LocalTimestamp,
        Duration
    };
    Kind kind = Kind::Null;
    LogicalType meaning = LogicalType::None;
    int digits = 0;    ///< of a second, for times; the scale of a decimal
    int precision = 0; ///< of a decimal
    qint64 size = 0;   ///< of Fixed
    int items = -1;    ///< of Array and Map: a type
    std::string name;  ///< the full name of a record, an enum or a fixed
    std::string label; ///< "shop.Order", "long, timestamp-millis"
    std::vector<std::pair<std::string, int>> fields;
    std::vector<std::string> defaults; ///< of the fields, as JSON; empty = it has none
    std::vector<std::string> symbols;
    std::vector<int> branches;
    bool hasSeveralRecords = false; ///< of a union: its records are shown with kAvroBranchField
};

/// The first member of a record in a union of several records; its value is the record's full name. No field of an Avro
/// schema can have this name.
inline constexpr std::string_view kAvroBranchField = "@type";

/// The label of a string with the logical type "uuid".
inline constexpr std::string_view kAvroUuidTextLabel = "string, uuid";

/// Whether the bytes start like Avro's single-object encoding: a marker and the fingerprint of the writer's schema.
inline constexpr std::size_t kAvroSingleObjectHeaderBytes = 10;
inline bool isAvroSingleObject(std::string_view bytes) {
    return bytes.size() >= kAvroSingleObjectHeaderBytes && bytes.starts_with("\xC3\x01");
}

class AvroSchema : public Schema {
public:
    AvroSchema(QString name, std::vector<AvroType> types, int root)
        : Schema(SchemaKind::Avro, std::move(name))
        , m_types(std::move(types))
        , m_root(root) {}
    /// Also reads the single-object encoding, if its fingerprint is this schema's.
    [[nodiscard]] Fault walk(const Payload& payload, Sink& sink) const override;
    /// The same from [begin, end) of `bytes`, which may go on: answers where the value ended, -1 after a fault.
    qsizetype walkOne(std::string_view bytes, qsizetype begin, qsizetype end, Sink& sink, Fault* fault) const;
    [[nodiscard]] const std::vector<AvroType>& all() const { return m_types; }
    [[nodiscard]] int root() const { return m_root; }
    [[nodiscard]] std::uint64_t fingerprint() const;
    /// Whether the whole schema is "bytes". Confluent's serializers then write the bytes without their length.
    [[nodiscard]] bool isPlainBytes() const {
        const auto& type = m_types[static_cast<std::size_t>(m_root)];
        return type.kind == AvroType::Kind::Bytes && type.meaning == AvroType::LogicalType::None;
    }

private:
    const std::vector<AvroType> m_types;
    const int m_root;
    mutable std::once_flag m_fingerprintOnce;
    mutable std::uint64_t m_fingerprint = 0;
};

} // namespace models::serdes
