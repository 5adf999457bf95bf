#pragma once
// Reads the text of ~/.aws/credentials and ~/.aws/config. Nothing here starts a program.

#include <QMap>
#include <QStringList>

namespace models::tokens {

/// The settings of the sections with these names. Nested settings are left out, and a comment takes a whole line.
QMap<QString, QString> awsSection(const QString& path, const QStringList& names);

/// Splits at spaces, with the quotes and backslashes of a POSIX shell. Nothing is expanded.
QStringList shellWords(const QString& line);

} // namespace models::tokens
