#pragma once
// The ACLs and SCRAM users of one connected cluster, asked again while somebody looks. Interface thread; the questions run on a thread of their own,
// so nothing here waits for a broker.

#include "models/base/repeated_read.h"
#include "models/base/snapshot.h"
#include "models/client/access_types.h"
#include "models/session/cluster_session.h"

#include <QObject>
#include <functional>
#include <memory>
#include <optional>
#include <stop_token>

class QTimer;

namespace models::access {

struct AccessSnapshot {
    QList<client::AclRule> rules; ///< sorted
    QList<client::ScramUser> users; ///< by name
    bool honorsSubnets = false;
};

/// Of one round. What was refused brings its own reason: who may not see the users may see the rules.
struct AccessResults {
    Result<QList<client::AclRule>> rules;
    Result<QList<client::ScramUser>> users;
    bool honorsSubnets = false;
};

/// How far the rules (or the users) are known.
enum class PartState {
    Unknown,    ///< not asked yet, or not answered
    Known,
    Off,        ///< the cluster has no authorizer: everybody may do everything, and there are no rules
    NotAllowed, ///< our login may not see them
    Failed,     ///< nobody answered, or our client does not speak this cluster's login; what was known before stays
};

class AccessService : public QObject {
    Q_OBJECT
public:
    /// Takes the place of the brokers in tests. It answers at most once, on the interface thread.
    using Source = std::function<void(const client::ClientConfig& config, std::function<void(AccessResults)> answer)>;

    explicit AccessService(session::ClusterSession* session, QObject* parent = nullptr);
    ~AccessService() override; ///< waits for nobody

    /// While true: asks at once, whenever the cluster connects, and every 10 s.
    void setWatched(bool watched);
    void refresh();
    /// Who is asked, for tests.
    void setSource(Source source);
    /// An answer, as if it had been asked for.
    void take(const AccessResults& answers);

    /// The managed service that is asked instead of the brokers. Empty if there is none.
    [[nodiscard]] QString providerName() const;
    /// Null data before the first good answer. Errors by part: "rules", "users".
    [[nodiscard]] const Snapshot<AccessSnapshot>& snapshot() const { return m_snapshot; }
    [[nodiscard]] PartState rulesState() const { return m_rules.state; }
    [[nodiscard]] PartState usersState() const { return m_users.state; }
    /// Wall clock of the last good answer; 0 = none.
    [[nodiscard]] qint64 rulesTakenMs() const { return m_rules.takenMs; }
    [[nodiscard]] qint64 usersTakenMs() const { return m_users.takenMs; }
    [[nodiscard]] std::optional<Error> rulesError() const { return m_rules.error; }
    [[nodiscard]] std::optional<Error> usersError() const { return m_users.error; }

signals:
    void changed();

private:
    struct Part {
        PartState state = PartState::Unknown;
        qint64 takenMs = 0;
        std::optional<Error> error;
    };

    void ask();
    void cancel();
    void forget();

    session::ClusterSession* m_session;
    QTimer* m_timer;
    Source m_source;
    RepeatedRead m_read;
    std::stop_source m_stop; ///< Ends the calls of the running attempt.
    bool m_watched = false;
    Snapshot<AccessSnapshot> m_snapshot;
    Part m_rules, m_users;
};

} // namespace models::access
