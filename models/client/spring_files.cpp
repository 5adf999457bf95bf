#include "models/client/spring_files.h"

#include "models/base/reason.h"

#include <QDir>
#include <QRegularExpression>

namespace models::client {

using namespace Qt::StringLiterals;

namespace {

constexpr QLatin1String kApplicationName("application");
constexpr QLatin1String kResourcesFolder("/src/main/resources");

/// The folder of the file, or the one above if that is `config`.
QString rootFolderOf(const QString& path) {
    const QFileInfo folder(QFileInfo(path).absolutePath());
    return folder.fileName() == u"config" ? folder.absolutePath() : folder.absoluteFilePath();
}

/// Where the application is started: in its project if the file is among the sources, and otherwise beside the file.
QString workingFolderOf(const QString& path) {
    const QString root = rootFolderOf(path);
    return root.left(root.lastIndexOf(kResourcesFolder));
}

void addIfPresent(QList<SpringFile>& files, const QString& path, bool isYaml) {
    if (const QFileInfo file(path); file.isFile())
        files.append({QDir::cleanPath(file.absoluteFilePath()), isYaml});
}

/// The end of the name of the common file, and those of the profiles' files.
QStringList nameEndsOf(const QStringList& profiles) {
    QStringList ends{QString()};
    for (const auto& profile : profiles)
        ends.append(u'-' + profile);
    return ends;
}

/// Spring prefers properties to YAML, and a profile's file in any of these folders to the common files of all.
QList<SpringFile> filesNamed(const QString& name, const QStringList& folders, const QStringList& profiles) {
    QList<SpringFile> files;
    for (const auto& end : nameEndsOf(profiles))
        for (const auto& folder : folders)
            for (const auto suffix : {".yaml"_L1, ".yml"_L1, ".properties"_L1})
                addIfPresent(files, folder + u'/' + name + end + suffix, suffix != ".properties"_L1);
    return files;
}

} // namespace

QList<SpringFile> applicationFiles(const QString& path, const QStringList& profiles) {
    const QFileInfo given(path);
    const QString name = given.completeBaseName();
    QList<SpringFile> files;
    if (name == kApplicationName) {
        const QString root = rootFolderOf(path), working = workingFolderOf(path);
        if (root != working)
            files = filesNamed(name, {root, root + u"/config"_s}, profiles);
        QStringList folders{working, working + u"/config"_s};
        for (const auto& each : QDir(folders.last()).entryInfoList(QDir::Dirs | QDir::NoDotAndDotDot, QDir::Name))
            folders.append(each.absoluteFilePath());
        files += filesNamed(name, folders, profiles);
    }
    const QString own = QDir::cleanPath(given.absoluteFilePath());
    if (std::ranges::count(files, own, &SpringFile::path) > 0)
        return files;
    // Spring reads a file of another name only if it is told to.
    files = filesNamed(name, {given.absolutePath()}, profiles).mid(filesNamed(name, {given.absolutePath()}, {}).size());
    files.prepend({own});
    return files;
}

QList<SpringFile> quarkusFiles(const QString& path, const QStringList& profiles) {
    const QString working = workingFolderOf(path);
    QStringList folders{working + kResourcesFolder, rootFolderOf(path), working + u"/config"_s};
    folders.removeDuplicates();
    QList<SpringFile> files;
    addIfPresent(files, folders.first() + u"/META-INF/microprofile-config.properties"_s, false);
    for (const auto& folder : std::as_const(folders))
        for (const auto suffix : {".properties"_L1, ".yml"_L1, ".yaml"_L1})
            for (const auto& end : nameEndsOf(profiles))
                addIfPresent(files, folder + u'/' + kApplicationName + end + suffix, suffix != ".properties"_L1);
    addIfPresent(files, working + u"/.env"_s, false);
    const QFileInfo given(path);
    const SpringFile own{QDir::cleanPath(given.absoluteFilePath())};
    if (given.completeBaseName() != kApplicationName || std::ranges::count(files, own.path, &SpringFile::path) == 0)
        return {own};
    return files;
}

Result<QList<SpringFile>> importedFiles(const QString& location, const QString& importer, const QStringList& profiles) {
    static const QRegularExpression kLocation(uR"(\A(optional:)?(?:([\w-]{2,}):(?://)?)?(.*?)(?:\[(\.\w+)\])?\z)"_s);
    const auto parts = kLocation.match(location);
    const QString scheme = parts.captured(2), name = parts.captured(3);
    if (name.contains(u'*') || !(scheme.isEmpty() || scheme == u"file" || scheme == u"classpath"))
        return fail(ErrorCode::Unsupported, {},
                    Reason::tr("Samsa cannot read this import (%1), which may override the Kafka settings; use a copy "
                               "of the file that has those settings instead of the import")
                        .arg(name.contains(u'*') ? name : scheme));
    const QString path =
        scheme == u"classpath"
            ? QString(rootFolderOf(importer) + u'/' + name)
            : QDir(scheme.isEmpty() ? QFileInfo(importer).absolutePath() : workingFolderOf(importer)).filePath(name);
    QList<SpringFile> files;
    if (name.endsWith(u'/')) {
        files = filesNamed(kApplicationName, {path}, profiles);
    } else {
        const bool hasHint = !parts.captured(4).isEmpty();
        const QString suffix = hasHint ? parts.captured(4) : QString(u'.' + QFileInfo(path).suffix());
        const qsizetype stemSize = path.size() - (hasHint || !path.endsWith(suffix) ? 0 : suffix.size());
        for (const auto& end : nameEndsOf(profiles))
            addIfPresent(files, QString(path).insert(stemSize, end), suffix == u".yml" || suffix == u".yaml");
    }
    if (files.isEmpty() && parts.captured(1).isEmpty() && !QFileInfo(path).isDir())
        return fail(ErrorCode::NotFound, {}, Reason::tr("the imported file %1 does not exist").arg(path));
    return files;
}

} // namespace models::client
