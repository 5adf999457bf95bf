#pragma once
// Compares the value of a dead letter with that of a message which may be its original. The letter may have passed
// through the consumer's class, which drops and adds fields, and writes numbers and dates in its own way. Pure; any
// thread.

#include <QByteArray>

namespace models::deadletters {

/// The order matters: of several fields, the one with the highest likeness decides.
enum class Likeness {
    Unknown,   ///< They cannot be compared, as with Avro, or they share no field.
    Agreeing,  ///< The fields that they share have the same values.
    Different, ///< No round trip through a class explains the difference.
    Identical, ///< The letter has the message's bytes, perhaps in base64 or in quotes. It is never said of a field.
};

Likeness likenessOf(const QByteArray& original, const QByteArray& ofLetter);
/// Whether both are JSON objects, and more of their shared fields agree than differ.
bool mostFieldsAgree(const QByteArray& original, const QByteArray& ofLetter);

} // namespace models::deadletters
