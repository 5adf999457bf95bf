#include "models/audit/row_claims.h"

#include <QFileInfo>
#include <fcntl.h>
#include <unistd.h>

namespace models::audit {
namespace {

int openDirectoryOf(const QString& path) {
    return ::open(QFile::encodeName(QFileInfo(path).absolutePath()).constData(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
}

/// Returns the type of the lock afterwards, or F_UNLCK if the call failed.
int lockByte(int descriptor, int command, short type, qint64 offset) {
    struct flock lock = {};
    lock.l_type = type;
    lock.l_whence = SEEK_SET;
    lock.l_start = offset;
    lock.l_len = 1;
    return ::fcntl(descriptor, command, &lock) == 0 ? lock.l_type : F_UNLCK;
}

} // namespace

RowClaims::RowClaims(const QString& databasePath)
    : m_holder(openDirectoryOf(databasePath))
    , m_probe(openDirectoryOf(databasePath)) {}

RowClaims::~RowClaims() {
    for (const int descriptor : {m_holder, m_probe})
        if (descriptor >= 0)
            ::close(descriptor);
}

void RowClaims::claim(qint64 id) const {
    lockByte(m_holder, F_OFD_SETLK, F_RDLCK, id);
}

void RowClaims::release(qint64 id) const {
    lockByte(m_holder, F_OFD_SETLK, F_UNLCK, id);
}

bool RowClaims::isClaimed(qint64 id) const {
    return lockByte(m_probe, F_OFD_GETLK, F_WRLCK, id) != F_UNLCK;
}

} // namespace models::audit
