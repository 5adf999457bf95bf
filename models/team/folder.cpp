#include "models/team/folder.h"

#include "models/base/file_text.h"
#include "models/base/file_writer.h"
#include "models/base/format.h"
#include "models/state/file_checker.h"
#include "models/team/entry_file.h"
#include "models/team/text.h"
#include "models/yaml/reader.h"

#include <QDir>
#include <QRegularExpression>

namespace models::team {
namespace {

using namespace Qt::StringLiterals;

constexpr QLatin1String kMarkerFile("samsa-team.yaml");
constexpr QLatin1String kClustersFolder("clusters");
constexpr qint64 kFolderBytesMax = 64'000'000;
constexpr qsizetype kEntriesMax = 10'000;
constexpr qsizetype kSlugMax = 60;

/// The names in a cluster's folder, in the order of Kind.
QStringList namesOfKinds() {
    return {u"cluster.yaml"_s, u"masks.yaml"_s, u"alerts.yaml"_s, u"findings.yaml"_s, u"saved"_s};
}

bool isYaml(const QFileInfo& file) {
    return file.suffix().toLower() == u"yaml" || file.suffix().toLower() == u"yml";
}

class FolderReader {
public:
    explicit FolderReader(const QString& folder)
        : m_folder(folder) {}

    Result<Entries> read() {
        if (isTeamFolder(m_folder.path()))
            TRY(readMarker());
        for (const auto& each : TRY(list(kClustersFolder))) {
            const QString path = kClustersFolder + u'/' + each.fileName();
            if (each.isDir())
                TRY(readClusterFolder(path));
            else if (isYaml(each))
                return wrong(path, Text::tr("this file belongs in the folder of its cluster"));
        }
        return m_entries;
    }

private:
    [[nodiscard]] std::unexpected<Error> wrong(const QString& path, const QString& why) const {
        return fail(ErrorCode::Invalid, QDir::toNativeSeparators(m_folder.filePath(path)), why);
    }

    [[nodiscard]] Result<void> refuseLink(const QString& path) const {
        if (const QFileInfo file(m_folder.filePath(path)); file.isSymLink() || file.isJunction())
            return wrong(path, Text::tr("this is a symbolic link; a team's folder may hold only plain files"));
        return {};
    }

    /// It leaves out hidden files. A folder that does not exist is empty.
    [[nodiscard]] Result<QFileInfoList> list(const QString& path) const {
        TRY(refuseLink(path));
        const QDir folder(m_folder.filePath(path));
        if (QFileInfo::exists(folder.path()) && (!folder.exists() || !folder.isReadable()))
            return wrong(path, Text::tr("this must be a folder that you can read"));
        auto all = folder.entryInfoList(QDir::AllEntries | QDir::System | QDir::NoDotAndDotDot, QDir::Name);
        for (const auto& each : std::as_const(all))
            TRY(refuseLink(path + u'/' + each.fileName()));
        return all;
    }

    Result<QString> textOf(const QString& path) {
        TRY(refuseLink(path));
        QFile file(m_folder.filePath(path));
        if (!QFileInfo(file).isFile())
            return wrong(path, Text::tr("this file is missing, or is not a plain file"));
        const QByteArray bytes = file.open(QIODevice::ReadOnly) ? file.read(kFileBytesMax + 1) : QByteArray();
        if (file.error() != QFile::NoError)
            return wrong(path, file.errorString());
        if (bytes.size() > kFileBytesMax)
            return wrong(path, Text::tr("this file is larger than %1").arg(format::bytes(kFileBytesMax)));
        m_bytes += bytes.size();
        if (m_bytes > kFolderBytesMax)
            return wrong(path,
                         Text::tr("the folder's files are larger than %1 in all").arg(format::bytes(kFolderBytesMax)));

        const auto decoded = decodeFile(bytes, {});
        if (!decoded)
            return wrong(path, decoded.error().why);
        QString text = *decoded;
        static const QRegularExpression conflict(uR"(^(<{7}|={7}|>{7})( |\r?$))"_s,
                                                 QRegularExpression::MultilineOption);
        if (const auto marker = conflict.match(text); marker.hasMatch())
            return wrong(path, yaml::atLine(static_cast<int>(text.first(marker.capturedStart()).count(u'\n')) + 1,
                                            Text::tr("Git has left a conflict here. Resolve it first.")));
        return text;
    }

    Result<void> readMarker() {
        const auto root = yaml::read(TRY(textOf(kMarkerFile)));
        if (!root)
            return wrong(kMarkerFile, root.error().why);
        const auto* version = root->find(u"version"_s);
        if (version == nullptr || version->scalar != u"1")
            return wrong(kMarkerFile, Text::tr("this Samsa reads only “version: 1”; you may need a newer one"));
        return {};
    }

    Result<QList<Entry>> readFile(Kind kind, const QString& cluster, const QString& path) {
        auto entries = entriesOfText(kind, cluster, TRY(textOf(path)));
        if (!entries)
            return wrong(path, entries.error().why);
        if (m_entries.size() + entries->size() > kEntriesMax)
            return wrong(path, Text::tr("the folder has more than %1 items").arg(format::count(kEntriesMax)));
        for (auto& entry : *entries) {
            if (const Entry* first = entryAt(m_entries, entry.key))
                return wrong(path, Text::tr("%1 has the same name; rename one of the two").arg(first->path));
            entry.path = path;
            m_entries.insert(entry.key, entry);
        }
        return entries;
    }

    Result<void> readClusterFolder(const QString& path) {
        const QStringList names = namesOfKinds();
        QList<std::pair<Kind, QString>> files;
        for (const auto& each : TRY(list(path))) {
            const QString inner = path + u'/' + each.fileName();
            const qsizetype kind = names.indexOf(each.fileName());
            if (kind == static_cast<qsizetype>(Kind::Saved)) {
                for (const auto& item : TRY(list(inner)))
                    if (isYaml(item))
                        files.append({Kind::Saved, inner + u'/' + item.fileName()});
            } else if (kind >= 0) {
                files.append({static_cast<Kind>(kind), inner});
            } else if (isYaml(each)) { // Masks in a misspelt file must not be passed over.
                return wrong(inner, Text::tr("Samsa does not know this file. %1")
                                        .arg(state::hintFor(each.fileName(), names.first(names.size() - 1))));
            }
        }
        if (files.isEmpty())
            return {};
        const QString cluster = TRY(readFile(Kind::Cluster, {}, path + u'/' + names.first())).first().key.cluster;
        for (const auto& [kind, file] : std::as_const(files))
            if (kind != Kind::Cluster)
                TRY(readFile(kind, cluster, file));
        return {};
    }

    const QDir m_folder;
    Entries m_entries;
    qint64 m_bytes = 0;
};

/// A name that every file system takes, and that differs from another one in more than its case.
QString slugOf(const QString& name) {
    static const QRegularExpression other(uR"([^\p{L}\p{N}_]+)"_s);
    static const QRegularExpression reserved(uR"(\A(|con|prn|aux|nul|com\d|lpt\d)\z)"_s);
    const QString slug = name.toLower().split(other, Qt::SkipEmptyParts).join(u'-').left(kSlugMax);
    return reserved.match(slug).hasMatch() ? QString(slug + u'_') : slug;
}

} // namespace

bool isTeamFolder(const QString& folder) {
    const QFileInfo marker(QDir(folder).filePath(kMarkerFile));
    return marker.exists() || marker.isSymLink();
}

Result<Entries> readFolder(const QString& folder) {
    return FolderReader(folder).read();
}

QString pathFor(const Key& key, const Entries& entries) {
    const QString ofKind = u'/' + namesOfKinds().at(static_cast<qsizetype>(key.kind));
    QString start = kClustersFolder + u'/' + slugOf(key.cluster);
    QString end = ofKind;
    if (key.kind != Kind::Cluster) {
        const QString inCluster = entries.value(key.ofCluster()).path.section(u'/', 0, -2) + ofKind;
        if (key.kind != Kind::Saved)
            return inCluster;
        start = inCluster + u'/' + slugOf(key.name);
        end = u".yaml"_s;
    }
    QString path = start + end;
    const auto isThere = [&path](const Entry& entry) { return entry.path.compare(path, Qt::CaseInsensitive) == 0; };
    for (int number = 2; std::ranges::any_of(entries, isThere); ++number)
        path = start + u'-' + QString::number(number) + end;
    return path;
}

Result<void> writeFolder(const QString& folder, const Entries& entries, const QStringList& paths) {
    const QDir root(folder);
    TRY(makeFolder(folder));
    if (!isTeamFolder(folder))
        TRY(writeFile(root.filePath(kMarkerFile), "# A team's set-up for Samsa. To see what it would add, run:\n"
                                                  "#     samsa team import . --plan\n"
                                                  "version: 1\n"));
    QMap<QString, QList<Entry>> files;
    for (const auto& entry : entries)
        files[entry.path].append(entry);
    // A cluster's own file is written first and removed last, so that an interrupted run leaves a readable folder.
    QStringList obsolete;
    for (const auto& path : paths) {
        if (!files.contains(path)) {
            obsolete.prepend(path);
            continue;
        }
        TRY(makeFolder(root.filePath(path.section(u'/', 0, -2))));
        TRY(writeFile(root.filePath(path), TRY(fileTextOf(files.value(path))).toUtf8()));
    }
    for (const auto& path : std::as_const(obsolete)) {
        if (QFile file(root.filePath(path)); !file.remove())
            return fail(ErrorCode::Storage, file.fileName(), file.errorString());
        root.rmdir(path.section(u'/', 0, -2)); // This fails unless the folder is empty.
    }
    return {};
}

} // namespace models::team
