#pragma once
// Spring Boot's application.yml and application.properties: its names under spring.kafka and those of Spring Cloud
// Stream, its placeholders and its profiles. spring_clients.h decides between the settings of its clients.

#include "models/client/settings_text.h"
#include "models/client/spring_files.h"

#include <QProcessEnvironment>

namespace models::client {

/// The settings between two separators, by their names in the file.
using SettingsDocument = QList<Setting>;

/// Kafka's name for one of Spring's, in any of its spellings. Other names stay.
QString withoutSpring(const QString& name);

/// The file that a text comes from, and how to read the application's other files.
struct SpringSource {
    QString path = {}; ///< It is empty for a text that has no folder.
    std::function<Result<QList<SettingsDocument>>(const SpringFile& file)> read = {};
};

bool isSpringYaml(const QString& text);
Result<QList<SettingsDocument>> yamlDocuments(const QString& text);
SettingsText readSpringYaml(const QString& text, const QProcessEnvironment& environment, const SpringSource& source);

/// Settings that are not Spring's pass through. The precedence is Spring Boot's: the environment overrides the files
/// of the application, among which `documents` take the place of their own. If no profile is active and the profiles
/// connect differently, that is a problem.
SettingsText readSpring(const QList<SettingsDocument>& documents, const QProcessEnvironment& environment,
                        const SpringSource& source = {});

} // namespace models::client
