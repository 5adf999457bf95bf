#include "models/base/file_writer.h"

#include "embedded-broker/platform/files.h"
#include "models/base/reason.h"

#include <QFileInfo>
#include <cerrno>
#include <cstring>

namespace models {

namespace {

std::unexpected<Error> failureToWrite(const QString& path) {
    const QString why = QString::fromLocal8Bit(std::strerror(errno));
    return fail(ErrorCode::Storage, Attempt::tr("write %1").arg(path), why);
}

} // namespace

FileWriter::FileWriter(const QString& path)
    : m_path(path)
    , m_file(path.toStdString()) {}

Result<void> FileWriter::write(QByteArrayView bytes) {
    if (!m_file.write({bytes.data(), static_cast<std::size_t>(bytes.size())}))
        return failureToWrite(m_path);
    return {};
}

Result<void> FileWriter::commit(Existing existing) {
    if (!m_file.commit(existing))
        return failureToWrite(m_path);
    if (const std::string folder = m_file.folder(); !folder.empty())
        platform::syncDirectory(folder); // Some network file systems refuse this, and need none.
    return {};
}

Result<void> writeFile(const QString& path, QByteArrayView bytes, FileWriter::Existing existing) {
    FileWriter file(path);
    TRY(file.write(bytes));
    return file.commit(existing);
}

Result<void> makeFolder(const QString& path) {
    const std::string folder = path.toStdString();
    if (platform::isDirectory(folder))
        return {};
    if (!platform::makeDirectories(folder))
        return failureToWrite(path);
    platform::syncDirectory(QFileInfo(path).path().toStdString());
    return {};
}

} // namespace models
