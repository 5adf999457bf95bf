#pragma once
// What an operation knows of the cluster that it runs on, and how it reaches it.

#include "models/client/client_config.h"
#include "models/operations/backends.h"

#include <QHash>
#include <any>
#include <mutex>

namespace models::operations {

enum class HarmKind : int; // See harm.h.

/// What must be reachable for an operation to run. Every operation can use the user's profile: samsa.db and the vault.
struct Needs {
    bool kafka = false;
    bool registry = false;     ///< The schema registry, which can be used while Kafka is down.
    bool service = false;      ///< Kafka Connect or ksqlDB, which can be used while Kafka is down, too.
    bool localCluster = false; ///< The supervisor of a cluster on this computer.
    /// What the profile keeps about the cluster, such as its alert rules. An operation that needs nothing else works
    /// while the cluster is stopped or locked.
    bool savedSettings = false;
    [[nodiscard]] bool cluster() const { return kafka || registry || service || localCluster || savedSettings; }
    [[nodiscard]] bool onlySavedSettings() const {
        return savedSettings && !kafka && !registry && !service && !localCluster;
    }
};

struct ClusterInfo {
    QString key;  ///< A connection's ID, "local:NAME", or the bootstrap servers. Empty if there is no cluster.
    QString name; ///< What people call it.
    client::ClientConfig config = {};
    bool production = false;         ///< Whether any connection to this cluster is marked as production.
    bool local = false;              ///< Whether Samsa runs it on this computer.
    QStringList commandOptions = {}; ///< How a samsa command names it, such as {"-c", "dev"}.
    bool isProtected = false;        ///< Whether a connection locks it, even if it is unlocked for now.
};

/// One worker uses a context for one step: a query, a plan, an application or one attempt to verify.
class Context {
public:
    /// A context that `remembers` asks each question of once() only one time.
    Context(ClusterInfo cluster, std::shared_ptr<Backends> backends, bool remembers = true)
        : m_cluster(std::move(cluster))
        , m_backends(std::move(backends))
        , m_remembers(remembers) {}

    [[nodiscard]] const ClusterInfo& cluster() const { return m_cluster; }

    ///     auto* admin = TRY(context.backend<wire::AdminClient>());
    template <class T>
    [[nodiscard]] Result<T*> backend() const {
        return m_backends->get<T>();
    }

    /// Returns what `ask` returned for this key before, so that a plan for 500 topics reads the metadata once.
    template <class Ask>
    std::invoke_result_t<Ask&> once(const QString& key, Ask ask) {
        if (!m_remembers)
            return ask();
        if (!m_answers.contains(key))
            m_answers.insert(key, ask());
        return std::any_cast<std::invoke_result_t<Ask&>>(m_answers.value(key));
    }

    /// "kafka-topics.sh --bootstrap-server a:9092 --command-config client.properties OPTIONS"
    [[nodiscard]] QString kafkaCommand(const char* tool, const QString& options) const;

    /// The pipeline calls this before a change's apply().
    void setAllowed(QList<HarmKind> harms) { m_allowed = std::move(harms); }
    /// For checkAllowed(), when apply() meets a harm that its plan could not see, such as in a later line of a pipe.
    [[nodiscard]] const QList<HarmKind>& allowed() const { return m_allowed; }

    /// Records that apply() did its work, but without a part of it. The change then ends as incomplete, and its command
    /// exits with 3. The sentence says what is missing and how to continue. Any thread may call it.
    void noteLeftOut(const QString& sentence) const;
    [[nodiscard]] QStringList leftOut() const;

private:
    struct LeftOut {
        std::mutex mutex;
        QStringList sentences;
    };

    ClusterInfo m_cluster;
    std::shared_ptr<Backends> m_backends;
    bool m_remembers;
    QHash<QString, std::any> m_answers;
    QList<HarmKind> m_allowed;
    std::shared_ptr<LeftOut> m_leftOut = std::make_shared<LeftOut>(); ///< Copies of a context share it.
};

} // namespace models::operations
