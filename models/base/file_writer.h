#pragma once
// The one way to write a file. A full disk is reported and leaves the old content, and the new file is private to its
// owner. Symbolic links are followed, and pipes and devices are written directly. The calls block.

#include "embedded-broker/platform/file_writer.h"
#include "models/base/error.h"

#include <QByteArrayView>

namespace models {

/// For content that arrives in pieces. Without commit(), the file stays as it was.
class FileWriter {
public:
    using Existing = platform::FileWriter::Existing;

    explicit FileWriter(const QString& path);
    Result<void> write(QByteArrayView bytes);
    Result<void> commit(Existing existing = Existing::Replace);

private:
    const QString m_path;
    platform::FileWriter m_file;
};

Result<void> writeFile(const QString& path, QByteArrayView bytes,
                       FileWriter::Existing existing = FileWriter::Existing::Replace);
/// Creates the folder and its parents, private to their owner. A folder that exists stays as it is.
Result<void> makeFolder(const QString& path);

} // namespace models
