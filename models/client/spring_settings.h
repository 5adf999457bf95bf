#pragma once
// Spring Boot's application.yml and application.properties: its names under spring.kafka, its placeholders and its
// profiles. Pure.

#include "models/client/settings_text.h"

#include <QProcessEnvironment>

namespace models::client {

/// The settings between two separators, by their names in the file.
using SettingsDocument = QList<Setting>;

/// Kafka's name for one of Spring's, in any of its spellings. Other names stay.
QString withoutSpring(const QString& name);

bool isSpringYaml(const QString& text);
SettingsText readSpringYaml(const QString& text, const QProcessEnvironment& environment);

/// Settings that are not Spring's pass through. If the profiles connect differently, SPRING_PROFILES_ACTIVE in the
/// environment has to choose among them.
SettingsText readSpring(const QList<SettingsDocument>& documents, const QProcessEnvironment& environment);

} // namespace models::client
