#pragma once
// Client settings from a file as people have them: a client.properties of Java, of Spring or of Confluent Cloud, kcat's
// and librdkafka's, and what `samsa cluster up --secure` writes. Read as java.util.Properties reads them
// (embedded-broker/base/java_properties.h). It also recognizes the files of Spring (spring_settings.h) and Quarkus
// (quarkus_settings.h), and .env files (env_settings.h).

#include "models/client/client_config.h"

#include <QProcessEnvironment>
#include <optional>

namespace models::client {

struct PropertiesRead {
    ClientConfig
        config; ///< librdkafka's names, and a schema registry's (registry_settings.h); secrets are among the secrets
    /// What is understood and cannot work here: a Java key store, a value that Java's configuration providers would
    /// fill in. `what` is the setting, `why` says what to do.
    QList<Error> problems;
    /// Names that mean nothing here, as serializers, and "line 7" for a word that looks like no name: it may be part of
    /// a secret.
    QStringList ignored;
    QStringList notes; ///< Sentences about where values came from, such as the profile.

    /// Without `needsServers`, the caller has servers of its own, and a problem with those of the file does not count.
    [[nodiscard]] std::optional<Error> firstProblem(bool needsServers) const;
};

/// Nothing in a file of settings is a reason to refuse the others. `environment` fills in placeholders and chooses a
/// profile. Leave it empty for text that may be a stranger's, which could send any variable to its own server. If the
/// text is that of a file, `path` lets it find the application's other files.
PropertiesRead readProperties(const QString& text, const QProcessEnvironment& environment = {},
                              const QString& path = {});

/// The same with the environment of this process. The first problem is the error. NotFound: no such file.
/// `warnings` gets a sentence if settings for the servers, TLS or a login are not used.
Result<ClientConfig> readPropertiesFile(const QString& path, bool needsServers = true, QStringList* warnings = nullptr);
Result<ClientConfig> parseProperties(const QString& text, const QString& name, bool needsServers = true,
                                     QStringList* warnings = nullptr);

} // namespace models::client
