#pragma once
// Asks in the background for what the judges need and a session does not: connectors, dead letters, backups, disks and
// certificates. Each check has at most one request under way. Interface thread.

#include "models/watch/check_results.h"
#include "models/watch/watcher.h"

namespace models::connect {
class ConnectClusters;
}

namespace models::watch {

/// Whether the session's settings are complete and safe, so that they may be used while Kafka itself is down.
bool mayAskServices(const session::ClusterSession& session);

class Checks : public QObject {
public:
    /// `answered` is called after each new result.
    Checks(session::ClusterSession* session, const Sources& sources, std::function<void()> answered);
    ~Checks() override;

    /// Starts the checks that are due.
    void poll();
    /// Makes the checks of connectors, dead letters and backups due.
    void hurry();
    /// It leaves out results that are too old to prove anything, such as those from before the computer slept.
    [[nodiscard]] CheckResults results() const;

private:
    template <class T>
    struct Check {
        std::optional<T> result = {};
        qint64 takenMs = 0; ///< The wall clock, which also runs while the computer sleeps.
        bool isHurried = false;
        /// It is set while a request is under way. An answer counts only if this is still the one of its request.
        std::shared_ptr<bool> request = {};
        [[nodiscard]] bool isDue(qint64 everyMs) const;
        [[nodiscard]] std::optional<T> resultWithin(qint64 ageMs) const;
    };
    struct Target {
        QString name;
        wire::Address address;
        bool isDown = false;
        bool operator==(const Target&) const = default;
    };
    template <class T>
    struct BrokerCheck : Check<PerBroker<T>> {
        std::shared_ptr<wire::HealthProbe> probe = {};
        QList<Target> targets = {};
        void stop();
    };
    template <class T>
    using Ask = Result<QList<T>> (wire::HealthProbe::*)(const wire::Address&);

    template <class T, class Work>
    void start(Check<T>& check, Work work);
    template <class T>
    void pollBrokers(BrokerCheck<T>& check, Ask<T> ask, problems::Problem::Kind kind, qint64 everyMs);
    [[nodiscard]] QList<Target> targets() const;
    void stopAsking();
    void pollConnectors();
    void pollLetters();
    void pollBackups();

    session::ClusterSession* m_session;
    const Sources& m_sources;
    std::function<void()> m_answered;
    client::ClientConfig m_config; ///< The settings that the requests were made with.
    std::shared_ptr<connect::ConnectClusters> m_connect;
    masking::Masks m_letterMasks;    ///< The masks that the dead letters were read with.
    QStringList m_uncountableTopics; ///< Those that lacked offsets when the dead letters were last counted.
    Check<connect::ConnectorList> m_connectors;
    Check<QList<deadletters::WaitingLetters>> m_letters;
    Check<QList<store::BackupNote>> m_backups;
    BrokerCheck<wire::DiskUsage> m_disks;
    BrokerCheck<wire::CertificateExpiry> m_certificates;
};

} // namespace models::watch
