#include "models/store/state_paths.h"

#include "embedded-broker/platform/desktop.h"
#include "embedded-broker/platform/files.h"
#include "embedded-broker/platform/system.h"
#include "models/store/spare_copy.h"

#include <QDir>
#include <QFile>
#include <cerrno>

namespace models::store {

namespace {

/// As embedded-broker/cluster finds it: both must see the same clusters.
QString statePath() {
    if (const QString path = qEnvironmentVariable("SAMSA_HOME"); !path.isEmpty())
        return QDir::fromNativeSeparators(path);
    return QFile::decodeName(platform::defaultStateFolder().c_str());
}

} // namespace

QString stateDirectory() {
    const QString path = statePath();
    // Only what is made here is made private: a directory that is there may be shared on purpose.
    if (!QFile::exists(path))
        platform::makeDirectories(QFile::encodeName(path).toStdString());
    return path;
}

QString databasePath() { return stateDirectory() + QStringLiteral("/samsa.db"); }

QString historyPath() { return stateDirectory() + QStringLiteral("/history.db"); }

bool mayHoldProfile(const QString& databasePath) {
    const auto mayExist = [](const QString& path) { return platform::exists(path.toStdString()) || errno != ENOENT; };
    return mayExist(databasePath) || mayExist(sparePathOf(databasePath));
}

void makeProfilePrivate(const QString& folder) {
    if (platform::isWindows()) // There, everything inherits the rights of the folder.
        return;
    constexpr auto kOfOthers =
        QFile::ReadGroup | QFile::WriteGroup | QFile::ExeGroup | QFile::ReadOther | QFile::WriteOther | QFile::ExeOther;
    constexpr auto kOfOwner = QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner;
    for (const auto* name : {"window.json", "window.json.aside", "current-cluster", "audit.notes", "backups", "chaos",
                             "copies", "services"})
        if (const QFileInfo entry(folder + u'/' + QLatin1String(name));
            !entry.isSymLink() && entry.permissions().testAnyFlags(kOfOthers))
            QFile::setPermissions(entry.filePath(), entry.permissions() & kOfOwner);
}

} // namespace models::store
