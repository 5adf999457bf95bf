#pragma once
// Where a serializer puts the ID of a message's schema. framing.h reads these forms, and encoder.h writes them.

#include <QString>
#include <array>
#include <optional>

namespace models::serdes {

enum class IdPlacement {
    Prefix,                ///< A zero byte and the ID in four bytes, as most serializers write it.
    GuidPrefix,            ///< The byte 1 and the schema's GUID.
    GuidHeader,            ///< The same bytes in the header __value_schema_id or __key_schema_id.
    IdHeader,              ///< The bytes of Prefix in that header.
    ApicurioPrefix,        ///< A zero byte and Apicurio's global ID in eight bytes.
    ApicurioHeader,        ///< The header apicurio.value.globalId or apicurio.key.globalId.
    ApicurioContentHeader, ///< The header apicurio.value.contentId or apicurio.key.contentId.
    None,                  ///< The message does not name its schema.
};
inline constexpr std::array kIdPlacements{IdPlacement::Prefix,
                                          IdPlacement::GuidPrefix,
                                          IdPlacement::GuidHeader,
                                          IdPlacement::IdHeader,
                                          IdPlacement::ApicurioPrefix,
                                          IdPlacement::ApicurioHeader,
                                          IdPlacement::ApicurioContentHeader,
                                          IdPlacement::None};

/// "prefix", "guid", "header" and so on, as in commands and in storage.
QString toId(IdPlacement placement);
std::optional<IdPlacement> idPlacementFromId(const QString& id);
/// The translated name, such as "GUID in a header".
QString toTitle(IdPlacement placement);

} // namespace models::serdes
