#include "models/review/review_log.h"

#include "models/changes/batch_change.h"
#include "models/changes/cluster_reads.h"
#include "models/maintenance/move_partitions.h"
#include "models/review/text.h"
#include "models/store/database.h"

#include <QDateTime>
#include <QJsonArray>
#include <QJsonDocument>

namespace models::review {

using namespace Qt::StringLiterals;

namespace {

QString storedSubjects(const QStringList& subjects) {
    return QString::fromUtf8(QJsonDocument(QJsonArray::fromStringList(subjects)).toJson(QJsonDocument::Compact));
}

QStringList subjectsIn(const QVariant& stored) {
    return QJsonDocument::fromJson(stored.toString().toUtf8()).toVariant().toStringList();
}

Severity severityIn(const QVariant& stored) {
    return static_cast<Severity>(std::clamp(stored.toInt(), 0, static_cast<int>(Severity::Severe)));
}

/// SQLite stores a null string as NULL.
QString notNull(const QString& text) {
    return text.isNull() ? u""_s : text;
}

Result<QHash<QString, Acceptance>> readAcceptances(store::Connection& connection, const QString& cluster) {
    const auto rows = TRY(connection.query(
        "SELECT finding, severity, subjects, reason, accepted_ms FROM review_acceptance WHERE cluster_key=?",
        {cluster}));
    QHash<QString, Acceptance> all;
    for (const auto& row : rows)
        all.insert(row[0].toString(), {severityIn(row[1]), subjectsIn(row[2]), row[3].toString(), row[4].toLongLong()});
    return all;
}

Result<QList<Finding>> readStoredFindings(store::Connection& connection, const QString& cluster, bool onlyCurrent) {
    const auto rows = TRY(connection.query(
        "SELECT kind, key, severity, subjects, found_ms FROM review_finding WHERE cluster_key=? AND is_current>=?",
        {cluster, onlyCurrent}));
    QList<Finding> all;
    for (const auto& row : rows)
        all.append(Finding{.kind = row[0].toString(),
                           .key = row[1].toString(),
                           .severity = severityIn(row[2]),
                           .subjects = subjectsIn(row[3]),
                           .foundMs = row[4].toLongLong()});
    return all;
}

/// Removes the topics or the group for which `spares` returns true. The result is empty if nothing is left to do.
operations::Change stepWithout(const operations::Change& step, const std::function<bool(const QString&)>& spares) {
    const auto* move = step.as<maintenance::MovePartitions>();
    if (move == nullptr) // Any other step changes one thing, which its command names after the noun and the verb.
        return spares(step->commands().value(0).value(2)) ? operations::Change() : step;
    auto rest = *move;
    const qsizetype removed = rest.topics.removeIf(spares) + rest.targets.removeIf([&spares](const auto& target) {
        return spares(target.key().topic);
    });
    return removed > 0 && rest.topics.isEmpty() && rest.targets.isEmpty() ? operations::Change() : rest;
}

/// A finding opens again when it touches something new. Its fix must then spare what the user chose to keep as it is.
void spareAccepted(Finding& finding, const Acceptance& acceptance) {
    if (!finding.fix.change)
        return;
    const QSet<QString> accepted(acceptance.subjects.cbegin(), acceptance.subjects.cend());
    QList<operations::Change> steps;
    QStringList spared;
    const auto spares = [&](const QString& name) {
        const bool isAccepted = name != finding.key && accepted.contains(name);
        if (isAccepted)
            spared.append(name);
        return isAccepted;
    };
    for (const auto& step : changes::partsOf(finding.fix.change))
        if (const auto rest = stepWithout(step, spares))
            steps.append(rest);
    if (spared.isEmpty() || steps.isEmpty())
        return;
    spared.removeDuplicates();
    finding.fix.change = changes::withParts(finding.fix.change, steps);
    finding.fix.sentence =
        Text::tr("%1 This leaves out what you accepted: %2.").arg(finding.fix.sentence, changes::someOf(spared));
}

Result<Review> withStoredAcceptances(store::Connection& connection, const QString& cluster, Review review) {
    const auto all = TRY(readAcceptances(connection, cluster));
    for (auto& finding : review.findings) {
        const auto found = all.constFind(finding.id());
        const bool holds = found != all.cend() && found->covers(finding.severity, finding.subjects);
        finding.acceptedFor = holds ? found->reason : QString();
        finding.acceptedMs = holds ? found->timeMs : 0;
        if (found != all.cend() && !holds)
            spareAccepted(finding, *found);
    }
    return review;
}

Result<Review> readLastReview(store::Connection& connection, const QString& cluster) {
    Review review;
    review.findings = TRY(readStoredFindings(connection, cluster, true));
    return withStoredAcceptances(connection, cluster, review);
}

/// Whether the review could have missed a finding of this kind.
bool mayHaveMissed(const Review& review, const QString& kind) {
    return std::ranges::any_of(review.gaps, [&kind](const Gap& gap) { return gap.kind.isEmpty() || gap.kind == kind; });
}

/// Replaces the stored findings, and gives those of the review their dates.
Result<void> writeFindings(store::Connection& connection, const QString& cluster, Review& review) {
    QHash<QString, Finding> earlier;
    for (const auto stored = TRY(readStoredFindings(connection, cluster, false)); const auto& finding : stored)
        earlier.insert(finding.id(), finding);
    QList<store::Row> rows;
    const auto add = [&](const Finding& finding, bool isCurrent) {
        rows.append({cluster, finding.kind, notNull(finding.key), static_cast<int>(finding.severity),
                     storedSubjects(finding.subjects), finding.foundMs, isCurrent});
    };
    for (auto& finding : review.findings) {
        const qint64 foundMs = earlier.take(finding.id()).foundMs;
        finding.foundMs = foundMs > 0 ? foundMs : review.takenMs;
        add(finding, true);
    }
    for (const auto& finding : std::as_const(earlier))
        if (mayHaveMissed(review, finding.kind))
            add(finding, false);
    TRY(connection.execute("DELETE FROM review_finding WHERE cluster_key=?", {cluster}));
    return connection.executeEach("INSERT OR REPLACE INTO review_finding(cluster_key, kind, key, severity, subjects, "
                                  "found_ms, is_current) VALUES(?,?,?,?,?,?,?)",
                                  rows);
}

Result<void> writeReview(store::Connection& connection, const QString& cluster, Review& review) {
    // Nothing that was accepted carries over to another cluster under the same name or address.
    TRY(connection.execute("DELETE FROM review WHERE cluster_key=?1 AND cluster_id NOT IN ('', ?2) AND ?2<>''",
                           {cluster, notNull(review.clusterId)}));
    TRY(connection.execute("INSERT INTO review(cluster_key, cluster_id, taken_ms, is_complete) VALUES(?1,?2,?3,?4) "
                           "ON CONFLICT(cluster_key) DO UPDATE SET cluster_id=?2, taken_ms=?3, is_complete=?4",
                           {cluster, notNull(review.clusterId), review.takenMs, review.gaps.isEmpty()}));
    return writeFindings(connection, cluster, review);
}

} // namespace

bool Acceptance::covers(Severity found, const QStringList& foundSubjects) const {
    const QSet<QString> known(subjects.cbegin(), subjects.cend());
    return found <= severity &&
           std::ranges::all_of(foundSubjects, [&known](const QString& subject) { return known.contains(subject); });
}

Result<Review> record(store::Database& database, const QString& cluster, Review review) {
    const auto write = [&](store::Connection& connection) { return writeReview(connection, cluster, review); };
    TRY(database.run<void>([&](store::Connection& connection) { return connection.transaction(write); }).result());
    return withAcceptances(database, cluster, std::move(review));
}

Summary summaryOf(const Review& review) {
    return {.takenMs = review.takenMs,
            .severe = review.openCount(Severity::Severe),
            .moderate = review.openCount(Severity::Moderate),
            .minor = review.openCount(Severity::Minor),
            .accepted = static_cast<int>(std::ranges::count_if(review.findings, &Finding::isAccepted)),
            .isComplete = review.gaps.isEmpty()};
}

Result<QHash<QString, Summary>> summaries(store::Database& database) {
    const auto read = [](store::Connection& connection) -> Result<QHash<QString, Summary>> {
        const auto rows = TRY(connection.query("SELECT cluster_key, taken_ms, is_complete FROM review"));
        QHash<QString, Summary> all;
        for (const auto& row : rows) {
            Summary summary = summaryOf(TRY(readLastReview(connection, row[0].toString())));
            summary.takenMs = row[1].toLongLong();
            summary.isComplete = row[2].toBool();
            all.insert(row[0].toString(), summary);
        }
        return all;
    };
    return database.run<QHash<QString, Summary>>(read).result();
}

Result<QHash<QString, Acceptance>> acceptances(store::Database& database, const QString& cluster) {
    const auto read = [&cluster](store::Connection& connection) { return readAcceptances(connection, cluster); };
    return database.run<QHash<QString, Acceptance>>(read).result();
}

Result<void> storeAcceptance(store::Database& database, const QString& cluster, const QString& id,
                             const std::optional<Acceptance>& acceptance) {
    const auto write = [&](store::Connection& connection) {
        if (!acceptance)
            return connection.execute("DELETE FROM review_acceptance WHERE cluster_key=? AND finding=?", {cluster, id});
        return connection.execute("INSERT OR REPLACE INTO review_acceptance(cluster_key, finding, severity, subjects, "
                                  "reason, accepted_ms) VALUES(?,?,?,?,?,?)",
                                  {cluster, id, static_cast<int>(acceptance->severity),
                                   storedSubjects(acceptance->subjects), acceptance->reason, acceptance->timeMs});
    };
    return database.run<void>(write).result();
}

Result<Review> lastReview(store::Database& database, const QString& cluster) {
    const auto read = [&cluster](store::Connection& connection) { return readLastReview(connection, cluster); };
    return database.run<Review>(read).result();
}

Result<Acceptance> acceptanceOf(const Review& review, const QString& id, const QString& reason) {
    const auto finding = TRY(review.named(id));
    if (reason.trimmed().isEmpty())
        return fail(ErrorCode::Invalid, id, Text::tr("give the reason why this finding is acceptable"));
    return Acceptance{finding.severity, finding.subjects, reason.trimmed(), QDateTime::currentMSecsSinceEpoch()};
}

Result<Review> withAcceptances(store::Database& database, const QString& cluster, Review review) {
    const auto read = [&](store::Connection& connection) {
        return withStoredAcceptances(connection, cluster, std::move(review));
    };
    return database.run<Review>(read).result();
}

} // namespace models::review
