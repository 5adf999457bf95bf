#include "models/operations/change.h"

#include <QCryptographicHash>

namespace models::operations {

QString fingerprint(const QStringList& facts) {
    const QByteArray digest = QCryptographicHash::hash(facts.join(u'\n').toUtf8(), QCryptographicHash::Sha256);
    return QString::fromLatin1(digest.toHex().first(32));
}

} // namespace models::operations
