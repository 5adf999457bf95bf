#pragma once
// The last count of a cluster's dead letters that have not been sent again. The cluster's Watcher counts them,
// and other pages read the count here, so that all show the same number. Interface thread.

#include "models/base/certainty.h"

#include <QDeadlineTimer>
#include <QHash>
#include <QObject>

namespace models::deadletters {

class WaitingCounts : public QObject {
    Q_OBJECT
public:
    /// `counts` is by dead-letter topic. The session keeps them.
    static void publish(QObject* session, const QHash<QString, Figure>& counts);
    /// It leaves out the topics whose count is unknown, and is empty if nobody has counted for a minute.
    static QHash<QString, Figure> of(const QObject* session);

private:
    using QObject::QObject;

    QHash<QString, Figure> m_counts;
    QDeadlineTimer m_expiry;
};

} // namespace models::deadletters
