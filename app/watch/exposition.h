#pragma once
// What `samsa watch --metrics` tells Prometheus, in its text format. README.md lists the metrics. A figure
// that is unknown, partial or stale has no line. Pure; any thread.

#include "models/diagnosis/group_status.h"
#include "models/problems/problem.h"
#include "models/session/snapshots.h"

#include <QHash>
#include <QMap>
#include <memory>

namespace app::watch {

struct AlertState {
    QString alert;
    QString state;
    QString group = {};
    QString pattern = {};
    QString topic = {};
};

/// What is known of a cluster at one moment. The snapshots are null while it does not answer.
struct Observation {
    std::shared_ptr<const models::session::BrokersSnapshot> brokers = {};
    std::shared_ptr<const models::session::TopicsSnapshot> topics = {};
    std::shared_ptr<const models::session::GroupsSnapshot> groups = {};
    QList<AlertState> alerts = {};
    qint64 lastAnswerMs = 0;
    QHash<QString, models::diagnosis::GroupStatus> groupStatuses = {}; ///< By the group's ID.
    QList<models::problems::Problem> problems = {};                    ///< The open ones.
};

/// Whether the metrics have a label of this name themselves.
bool isOwnLabel(const QString& name);

/// Writes the text in pieces, so that a scrape needs little memory however large the cluster is.
class Exposition {
public:
    Exposition(Observation observation, const QMap<QString, QString>& constantLabels, qint64 nowMs);
    /// Returns an empty piece at the end.
    QByteArray nextPiece();

private:
    Observation m_observation;
    QByteArray m_constantLabels;
    qint64 m_nowMs;
    std::size_t m_metric = 0;
    qsizetype m_item = 0;     ///< The next topic or group of that metric.
    bool m_described = false; ///< Whether its HELP and TYPE lines were written.
};

} // namespace app::watch
