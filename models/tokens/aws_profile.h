#pragma once
// Reads the text of ~/.aws/credentials and ~/.aws/config. Nothing here starts a program.

#include "models/tokens/aws_credentials.h"

#include <QMap>
#include <QStringList>

namespace models::tokens {

/// The settings of the sections with these names. A nested one is named like "s3.addressing_style". A comment takes a
/// whole line.
QMap<QString, QString> awsSection(const QString& path, const QStringList& names);

struct AwsProfile {
    QString name;
    QString credentialsFile, configFile;
    QMap<QString, QString> credentials = {}, config = {}; ///< The profile's section in each file.

    /// As in the aws command, the credentials file comes first.
    [[nodiscard]] QString value(const QString& key) const { return credentials.value(key, config.value(key)); }
};

/// If `named` is empty, this is the environment's profile or else "default". One that does not exist has no settings.
AwsProfile awsProfile(const QString& named, const AwsEnvironment& place);

/// Splits at spaces, with the quotes and backslashes of a POSIX shell. Nothing is expanded.
QStringList shellWords(const QString& line);

} // namespace models::tokens
