#include "models/problems/problem_store.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace models::problems {

using namespace Qt::StringLiterals;

namespace {

QString storedProblem(const Problem& problem) {
    QJsonArray partitions;
    for (const auto& partition : problem.partitions)
        partitions.append(QJsonArray{partition.topic, partition.partition});
    QJsonArray lostUpTo;
    for (auto it = problem.lostUpTo.cbegin(); it != problem.lostUpTo.cend(); ++it)
        lostUpTo.append(QJsonArray{it.key().topic, it.key().partition, it.value()});
    QJsonObject overLimit;
    for (const auto& [id, sinceMs] : problem.overLimitSinceMs.asKeyValueRange())
        overLimit.insert(id, sinceMs);
    const QJsonObject data{{u"kind"_s, nameOf(problem.kind)},
                           {u"subject"_s, problem.subject},
                           {u"cause"_s, problem.cause},
                           {u"severe"_s, problem.isSevere},
                           {u"startMs"_s, problem.startMs},
                           {u"kindChangedMs"_s, problem.kindChangedMs},
                           {u"kindChangedEarlier"_s, problem.kindChangedEarlier},
                           {u"beganEarlier"_s, problem.beganEarlier},
                           {u"seenMs"_s, problem.seenMs},
                           {u"recoveringSinceMs"_s, problem.recoveringSinceMs},
                           {u"endedEarlier"_s, problem.endedEarlier},
                           {u"reconstructed"_s, problem.isReconstructed},
                           {u"mutedUntilMs"_s, problem.mutedUntilMs},
                           {u"amount"_s, problem.amount},
                           {u"spansBreak"_s, problem.details.contains(u"spansBreak"_s)},
                           {u"partitions"_s, partitions},
                           {u"lostUpTo"_s, lostUpTo},
                           {u"overLimitSinceMs"_s, overLimit}};
    return QString::fromUtf8(QJsonDocument(data).toJson(QJsonDocument::Compact));
}

std::optional<Problem> restoredProblem(qint64 id, qint64 endMs, const QString& stored) {
    const QJsonObject data = QJsonDocument::fromJson(stored.toUtf8()).object();
    const auto kind = problemKindOf(data[u"kind"].toString());
    if (!kind)
        return std::nullopt;
    Problem problem{.id = id,
                    .kind = *kind,
                    .subject = data[u"subject"].toString(),
                    .cause = data[u"cause"].toString(),
                    .isSevere = data[u"severe"].toBool(),
                    .startMs = data[u"startMs"].toInteger(),
                    .beganEarlier = data[u"beganEarlier"].toBool(),
                    .seenMs = data[u"seenMs"].toInteger(),
                    .recoveringSinceMs = data[u"recoveringSinceMs"].toInteger(),
                    .endMs = endMs,
                    .endedEarlier = data[u"endedEarlier"].toBool(),
                    .isReconstructed = data[u"reconstructed"].toBool(),
                    .kindChangedMs = data[u"kindChangedMs"].toInteger(),
                    .kindChangedEarlier = data[u"kindChangedEarlier"].toBool(),
                    .mutedUntilMs = data[u"mutedUntilMs"].toInteger(),
                    .amount = data[u"amount"].toDouble()};
    if (data[u"spansBreak"].toBool())
        problem.details.insert(u"spansBreak"_s, {});
    for (const QJsonArray partitions = data[u"partitions"].toArray(); const auto& partition : partitions)
        problem.partitions.append({partition[0].toString(), partition[1].toInt()});
    for (const QJsonArray lostUpTo = data[u"lostUpTo"].toArray(); const auto& loss : lostUpTo)
        problem.lostUpTo.insert({loss[0].toString(), loss[1].toInt()}, loss[2].toInteger());
    const QJsonObject overLimit = data[u"overLimitSinceMs"].toObject();
    for (auto it = overLimit.begin(); it != overLimit.end(); ++it)
        problem.overLimitSinceMs.insert(it.key(), it.value().toInteger());
    return problem;
}

Result<QList<Problem>> selectProblems(store::Connection& connection, const char* sql, const QString& cluster) {
    const auto rows = TRY(connection.query(sql, {cluster}));
    QList<Problem> problems;
    for (const auto& row : rows) {
        if (const auto problem = restoredProblem(row[0].toLongLong(), row[1].toLongLong(), row[2].toString()))
            problems.append(*problem);
    }
    return problems;
}

} // namespace

Result<void> writeProblems(store::Connection& connection, const QString& cluster, const QList<Problem>& problems) {
    QList<QList<QVariant>> rows;
    for (const Problem& problem : problems)
        rows.append({cluster, problem.id, problem.endMs, storedProblem(problem)});
    return connection.transaction([&](store::Connection& inside) {
        return inside.executeEach("INSERT OR REPLACE INTO problem(cluster, id, end_ms, data) VALUES(?,?,?,?)", rows);
    });
}

Result<void> deleteProblem(store::Connection& connection, const QString& cluster, qint64 id) {
    return connection.execute("DELETE FROM problem WHERE cluster=? AND id=?", {cluster, id});
}

Result<QList<Problem>> readOpenProblems(store::Connection& connection, const QString& cluster) {
    return selectProblems(connection, "SELECT id, end_ms, data FROM problem WHERE cluster=? AND end_ms=0", cluster);
}

Result<QList<Problem>> readProblems(store::Connection& connection, const QString& cluster) {
    TRY(connection.execute("DELETE FROM problem WHERE cluster=? AND id IN (SELECT id FROM problem WHERE cluster=? AND "
                           "end_ms<>0 ORDER BY end_ms DESC LIMIT -1 OFFSET ?)",
                           {cluster, cluster, static_cast<qint64>(kEndedProblemsMax)}));
    return selectProblems(connection, "SELECT id, end_ms, data FROM problem WHERE cluster=? ORDER BY end_ms, id",
                          cluster);
}

} // namespace models::problems
