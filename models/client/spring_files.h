#pragma once
// Where Spring Boot and Quarkus look for an application's settings. Each list has only files that exist, as absolute
// paths, and a later file overrides an earlier one.

#include "models/base/error.h"

#include <QStringList>

namespace models::client {

struct SpringFile {
    QString path;
    bool isYaml = false;
};

/// The files of the application that `path` belongs to, with those of the profiles. `path` itself is among them.
QList<SpringFile> applicationFiles(const QString& path, const QStringList& profiles);

/// The same for Quarkus, which also reads a .env file.
QList<SpringFile> quarkusFiles(const QString& path, const QStringList& profiles);

/// The files that one location in spring.config.import of the file `importer` stands for. It fails if the location is
/// not a file, or is neither there nor optional.
Result<QList<SpringFile>> importedFiles(const QString& location, const QString& importer, const QStringList& profiles);

} // namespace models::client
