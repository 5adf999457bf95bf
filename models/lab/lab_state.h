#pragma once
// What the window knows of one local cluster's lab. The pages of all tabs share it, and it asks only for the parts that
// a visible page polls. Use it on the interface thread; the calls run on workers.

#include "models/base/error.h"
#include "models/base/repeated_read.h"
#include "models/lab/lab_values.h"

#include <QObject>
#include <array>
#include <atomic>
#include <functional>
#include <memory>
#include <optional>

class QTimer;

namespace models::lab {

class LabState : public QObject {
    Q_OBJECT
public:
    enum class Part { Faults, Timeline, Clients, Checkup, Snapshots, Clock, Verbs };
    /// It blocks, and is called on several workers at once.
    using Caller = std::function<Result<QJsonObject>(const QString& call, const QJsonObject& arguments)>;
    using Answered = std::function<void(const Result<QJsonObject>&)>;
    static constexpr int kEntriesMax = 5000;

    struct Content {
        QList<Fault> faults; ///< Those in force.
        QList<Fault> endedFaults;
        bool hitsArePartial = false;
        bool likeKafka = false;
        bool scriptRuns = false;
        QString scriptName, scriptSeed;
        qint64 scriptFired = 0;
        QList<TimelineEntry> timeline; ///< The oldest first.
        bool timelineIsCut = false;    ///< Older entries were dropped.
        QList<Client> clients;         ///< By name, without Samsa's own.
        QList<int> unheard;            ///< The brokers whose clients are missing.
        Checkup checkup;
        QList<SavedSnapshot> snapshots;
        qint64 aheadMs = 0;
        QList<Verb> verbs;
    };

    LabState(const QString& cluster, QObject* parent);
    /// Replaces callLabInEnglish, and forgets what is known.
    void setCaller(Caller caller);

    [[nodiscard]] const QString& cluster() const { return m_cluster; }
    [[nodiscard]] const Content& content() const { return m_content; }
    /// When the part last arrived, or 0 if it never did.
    [[nodiscard]] qint64 arrivedMs(Part part) const { return slot(part).arrivedMs; }
    /// Why the last call for the part failed. What arrived before it is kept.
    [[nodiscard]] const std::optional<Error>& error(Part part) const { return slot(part).error; }
    /// Whether any call is under way.
    [[nodiscard]] bool isBusy() const { return *m_pending > 0; }
    /// Finds a client by its key, or by its name if only one client has that.
    [[nodiscard]] const Client* findClient(const QString& keyOrName) const;

    /// Asks for the part if it is due.
    void poll(Part part);
    /// Asks for the part now, or right after the call that is under way.
    void refresh(Part part);
    /// The check-up sees only requests. While Samsa itself finds a group stalled, the rule `stuck` does not pass.
    void setStalledGroups(const QStringList& groups);
    /// For a cluster that has stopped: its faults and its timeline have ended with it.
    void forget();
    /// Makes any other call that changes nothing. The answer is dropped if `receiver` is destroyed first.
    void ask(const QString& call, const QJsonObject& arguments, QObject* receiver, const Answered& answered);
    /// The same, but an error is not translated, so the receiver can take it apart.
    void askInEnglish(const QString& call, const QJsonObject& arguments, QObject* receiver, const Answered& answered);

signals:
    void changed(models::lab::LabState::Part part);

private:
    struct Slot {
        RepeatedRead read;
        qint64 arrivedMs = 0;
        std::optional<Error> error;
    };
    [[nodiscard]] const Slot& slot(Part part) const { return m_slots.at(static_cast<std::size_t>(part)); }
    void take(Part part, const QJsonObject& answer);
    void mergeCheckup();
    void takeTimeline(const QJsonObject& answer);

    QString m_cluster;
    Caller m_caller;
    Content m_content;
    Checkup m_engineCheckup;
    QStringList m_stalledGroups;
    std::array<Slot, 7> m_slots;
    std::shared_ptr<std::atomic<int>> m_pending = std::make_shared<std::atomic<int>>(0);
    QTimer* m_faultTimer;
};

} // namespace models::lab
