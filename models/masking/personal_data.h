#pragma once
// Inside models/masking: recognizes personal data by a field's name or by its value.

#include <QString>

namespace models::masking {

enum class Personal { None, Email, Iban, Card, Phone, IpAddress, Name, Address, BirthDate, Identifier, Secret };

/// `parent` is the name of the group that holds the field: "name" is personal in "customer", but not in "product".
Personal personalByName(const QString& name, const QString& parent);
/// The first kind that occurs in the text. `isWhole` is set if the text is nothing else.
Personal personalInText(const QString& text, bool& isWhole);
/// "an email address", translated.
QString toText(Personal kind);

} // namespace models::masking
