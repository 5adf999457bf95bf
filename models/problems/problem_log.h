#pragma once
// The problems of one cluster, open and ended, and what cannot be checked now. Judges report here, and everything that
// shows or announces problems reads them here. It has no clock. Interface thread.

#include "models/problems/subscription.h"

#include <QObject>
#include <memory>

namespace models::series {
class History;
}

namespace models::problems {

class ProblemLog : public QObject {
    Q_OBJECT
public:
    explicit ProblemLog(QObject* parent = nullptr);
    ~ProblemLog() override;

    /// Reads the problems that earlier runs saved for this cluster, and saves every change from now on.
    void attach(const std::shared_ptr<series::History>& history, const QString& cluster);
    /// Saves the figures of the open problems, which are otherwise saved only now and then.
    void save();
    /// Whether the saved problems are on their way. Until they arrive, a new problem may turn out to be an old one, so
    /// `began` is held back.
    [[nodiscard]] bool isReading() const;
    /// Forgets all problems in memory, because the session leads to another cluster now.
    void clear();

    /// The problem is there now. This opens a record, or updates the open one of the same kind and subject, which keeps
    /// its ID and start. The log itself sets the ID, `seenMs` and the end, and takes the start and the muting only for
    /// a new record. A start of 0 means now. It dates a change of kind itself, unless `seen` does.
    void report(const Problem& seen, qint64 nowMs);
    /// The subject was seen to be fine. Its problem ends when that has lasted. Report nothing while it is unknown.
    void reportFine(Problem::Kind kind, const QString& subject, qint64 nowMs);
    /// `seen` has all problems of this kind that are there now, so every other subject is fine.
    void reportAll(Problem::Kind kind, const QList<Problem>& seen, qint64 nowMs);
    /// Ends a problem without waiting, because its subject no longer exists.
    void reportGone(Problem::Kind kind, const QString& subject, qint64 nowMs);
    /// Takes a problem that was found afterwards, in a time that Samsa did not watch. If it overlaps a record of the
    /// same kind and subject, it moves that record's start or end to where they really were. Otherwise it becomes an
    /// ended record, which is not announced.
    void takePast(const Problem& past);
    /// The wall clock went back to `nowMs`. Open problems move with it, and ended ones are cut off at that time.
    void shift(qint64 byMs, qint64 nowMs);
    /// A muted problem leaves the counts and raises no alert. A time of 0 unmutes it.
    void mute(const QList<qint64>& ids, qint64 untilMs);

    /// Replaces the cluster's rules. Judges read their limits, and the open problems follow changes of their muting.
    void setSubscriptions(const QList<Subscription>& subscriptions);
    [[nodiscard]] const QList<Subscription>& subscriptions() const;
    [[nodiscard]] QList<Subscription> subscriptionsTo(Problem::Kind kind) const;
    /// Since when an open problem has been of the subscription's kind and beyond its limit, or 0 if it is not. That
    /// stays true while the problem recovers.
    [[nodiscard]] qint64 concernsSinceMs(const Subscription& subscription, const Problem& problem) const;

    /// Replaces what the judge of this kind cannot tell. An empty list says that it has checked everything.
    void setUnchecked(Problem::Kind kind, const QList<Unchecked>& unchecked);
    /// A kind that no judge has looked at yet is unchecked and awaited.
    [[nodiscard]] QList<Unchecked> unchecked(Problem::Kind kind) const;
    /// Why the subscription cannot be called fine, or nothing if it can. An awaited reason comes before the others.
    [[nodiscard]] std::optional<Unchecked> whyUnchecked(const Subscription& subscription) const;

    /// Oldest first, with the muted ones.
    [[nodiscard]] QList<Problem> open() const;
    /// The same for one kind.
    [[nodiscard]] QList<Problem> open(Problem::Kind kind) const;
    /// The problems that have ended and overlap [fromMs, toMs), the one that began last first.
    [[nodiscard]] QList<Problem> ended(qint64 fromMs, qint64 toMs) const;
    /// The open problem of this kind, or null. Any of the four kinds of a group's progress finds the same problem. The
    /// pointer is valid until the next change.
    [[nodiscard]] const Problem* find(Problem::Kind kind, const QString& subject) const;
    /// The same for the problem that ended last.
    [[nodiscard]] const Problem* findEnded(Problem::Kind kind, const QString& subject) const;

signals:
    void began(const models::problems::Problem& problem);
    void finished(const models::problems::Problem& problem);
    /// A problem began, ended, changed its kind, cause or severity, crossed a limit, or was muted; or the saved ones
    /// have been read.
    void changed();
    void subscriptionsChanged();

private:
    struct Private;
    const std::unique_ptr<Private> m_private;
};

} // namespace models::problems
