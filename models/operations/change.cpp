#include "models/operations/change.h"

#include <QCryptographicHash>

namespace models::operations {

PlanLine routine(PlanLine line, bool isRoutine) {
    if (isRoutine)
        line.weight = PlanLine::Weight::Routine;
    return line;
}

PlanLine essential(PlanLine line) {
    line.weight = PlanLine::Weight::Essential;
    return line;
}

QString fingerprint(const QStringList& facts) {
    const QByteArray digest = QCryptographicHash::hash(facts.join(u'\n').toUtf8(), QCryptographicHash::Sha256);
    return QString::fromLatin1(digest.toHex().first(32));
}

} // namespace models::operations
