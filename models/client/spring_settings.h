#pragma once
// Spring Boot's application.yml and application.properties: its names under spring.kafka, its placeholders and its
// profiles. spring_clients.h decides between the settings of its clients. Pure.

#include "models/client/settings_text.h"

#include <QProcessEnvironment>

namespace models::client {

/// The settings between two separators, by their names in the file.
using SettingsDocument = QList<Setting>;

/// Kafka's name for one of Spring's, in any of its spellings. Other names stay.
QString withoutSpring(const QString& name);

/// Reads the files of a profile, such as application-dev.yml, which may not exist. The function is empty for a text
/// that has no folder.
using ReadProfileFiles = std::function<Result<QList<SettingsDocument>>(const QString& profile)>;

bool isSpringYaml(const QString& text);
Result<QList<SettingsDocument>> yamlDocuments(const QString& text);
SettingsText readSpringYaml(const QString& text, const QProcessEnvironment& environment,
                            const ReadProfileFiles& readProfileFiles);

/// Settings that are not Spring's pass through. The precedence is Spring Boot's: the environment overrides the files
/// of the active profiles, and those override `documents`. If no profile is active and the profiles connect
/// differently, that is a problem.
SettingsText readSpring(const QList<SettingsDocument>& documents, const QProcessEnvironment& environment,
                        const ReadProfileFiles& readProfileFiles = {});

} // namespace models::client
