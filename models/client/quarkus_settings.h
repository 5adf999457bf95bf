#pragma once
// Quarkus's application.properties and application.yml: the settings under kafka., those of its messaging channels and
// of Kafka Streams, and its profiles.

#include "models/client/spring_settings.h"

namespace models::client {

/// Kafka's name for a connection setting of Quarkus, with or without a profile. Other names stay.
QString withoutQuarkus(const QString& name);

/// Whether the text is YAML that has one of Quarkus's sections.
bool mayBeQuarkusYaml(const QString& text);
bool isQuarkus(const QList<SettingsDocument>& documents);

/// The precedence is Quarkus's: a channel overrides the connector, which overrides kafka.*. The environment overrides
/// the files, and within each source a profile overrides the common value. It is a problem if the application's clients
/// connect differently, or if no profile is chosen and dev and prod do.
SettingsText readQuarkus(const QList<SettingsDocument>& documents, const QProcessEnvironment& environment,
                         const SpringSource& source);

} // namespace models::client
