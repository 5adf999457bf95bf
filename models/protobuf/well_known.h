#pragma once
// Types that schemas import and that neither registries nor libprotobuf have.

#include <string>
#include <string_view>

namespace models::protobuf {

/// The .proto file of that path ("google/type/money.proto", "confluent/type/decimal.proto"); empty: not one of them.
std::string wellKnownProto(std::string_view path);

} // namespace models::protobuf
