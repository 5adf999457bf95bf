#pragma once
// The logical types of Kafka Connect and Debezium. Every converter names them in its own way. Decoders and the
// comparison of schemas look them up here.

#include <algorithm>
#include <array>
#include <string_view>

namespace models::serdes {

struct ConnectType {
    enum class Shape {
        Date,            ///< days since 1970
        TimeOfDay,       ///< units since midnight
        Instant,         ///< units since 1970, in UTC
        Local,           ///< the same without a time zone
        Decimal,         ///< bytes; the schema has the scale
        VariableDecimal, ///< a struct of "scale" and "value"
    };
    std::string_view name;
    Shape shape;
    int digits = 0; ///< a second has ten to the power of this many units

    /// The name without its package, which is all that a Protobuf schema keeps.
    [[nodiscard]] constexpr std::string_view shortName() const { return name.substr(name.rfind('.') + 1); }
};

inline constexpr ConnectType kVariableScaleDecimal{"io.debezium.data.VariableScaleDecimal",
                                                   ConnectType::Shape::VariableDecimal};

inline constexpr std::array<ConnectType, 12> kConnectTypes{{
    {"org.apache.kafka.connect.data.Date", ConnectType::Shape::Date},
    {"org.apache.kafka.connect.data.Time", ConnectType::Shape::TimeOfDay, 3},
    {"org.apache.kafka.connect.data.Timestamp", ConnectType::Shape::Instant, 3},
    {"org.apache.kafka.connect.data.Decimal", ConnectType::Shape::Decimal},
    {"io.debezium.time.Date", ConnectType::Shape::Date},
    {"io.debezium.time.Time", ConnectType::Shape::TimeOfDay, 3},
    {"io.debezium.time.MicroTime", ConnectType::Shape::TimeOfDay, 6},
    {"io.debezium.time.NanoTime", ConnectType::Shape::TimeOfDay, 9},
    {"io.debezium.time.Timestamp", ConnectType::Shape::Local, 3},
    {"io.debezium.time.MicroTimestamp", ConnectType::Shape::Local, 6},
    {"io.debezium.time.NanoTimestamp", ConnectType::Shape::Local, 9},
    kVariableScaleDecimal,
}};

/// Returns null for any other name.
inline const ConnectType* findConnectType(std::string_view name) {
    const auto* found = std::ranges::find(kConnectTypes, name, &ConnectType::name);
    return found != kConnectTypes.end() ? found : nullptr;
}

} // namespace models::serdes
