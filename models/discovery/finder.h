#pragma once
// Lists the Kafka clusters of a provider's account and makes a connection to one of them. It only reads.
//
//     auto finder = TRY(Finder::open(TRY(signInOf(provider, method, values))));
//     const auto list = TRY(finder->clusters());
//     const auto logins = TRY(finder->logins(cluster));
//     const auto found = TRY(finder->connection(cluster, login.id, valuesOfItsFields));
//     const auto change = changeToAdd(found);
//
// The calls of a Finder block, so they belong on a worker. cancel() may be called from any thread.

#include "models/connections/connection_profile.h"
#include "models/discovery/sign_in.h"
#include "models/operations/change.h"

#include <memory>

namespace models::providers {
class RestClient;
}

namespace models::discovery {

struct FoundCluster {
    QString id; ///< The value of provider.cluster.
    QString name;
    QString project = {};     ///< The value of provider.project. MSK has none.
    QString projectName = {}; ///< What people call the app, project or environment.
    QString region = {};      ///< This and the next three are the provider's own words. Empty if it does not say.
    QString plan = {};
    QString version = {};
    QString state = {};
    bool running = false; ///< Whether the state is one in which the cluster serves clients.
};

struct ClusterList {
    QList<FoundCluster> clusters; ///< Sorted by project and name.
    /// A translated sentence for each project or cluster that could not be read. The list is partial if there is any.
    QStringList gaps = {};
};

/// One way in which a Kafka client can log in to a cluster.
struct KafkaLogin {
    QString id;               ///< "certificate:avnadmin", "iam-public", "new-key"
    QString title;            ///< "Client certificate of avnadmin", translated.
    QList<Field> fields = {}; ///< What the provider cannot tell, so that the user must enter it.
    bool createsKey = false;  ///< Saving the connection creates something at the provider.
};

/// An API key of Confluent Cloud that is created when the connection is saved.
struct KeyToCreate {
    QString resource; ///< "lkc-..." or "lsrc-..."
    QString owner;    ///< "u-..." or "sa-..."
    bool forRegistry = false;
    bool operator==(const KeyToCreate&) const = default;
};

struct FoundConnection {
    /// It has the cluster's name, its service, its secrets and their names, and no ID. The caller sets `place` and may
    /// change the name and the access.
    connections::ConnectionProfile profile;
    QStringList warnings = {}; ///< Translated sentences, for example about an allowlist.
    /// If there are any, the profile has no login yet. It cannot be tested, and only changeToAdd() can save it.
    QList<KeyToCreate> keys = {};
    client::ClientConfig signIn = {}; ///< With which the keys are created.
    bool operator==(const FoundConnection&) const = default;
};

class Finder {
public:
    /// Sends nothing.
    static Result<std::shared_ptr<Finder>> open(const client::ClientConfig& signIn);
    virtual ~Finder() = default;
    Finder(const Finder&) = delete;
    Finder& operator=(const Finder&) = delete;

    /// Fails if the sign-in is refused, or if nothing could be read.
    Result<ClusterList> clusters();
    /// At least one. The first is the default, and never creates anything.
    Result<QList<KafkaLogin>> logins(const FoundCluster& cluster);
    /// Invalid if a value for the login's fields is missing; `what` is then the field's setting.
    Result<FoundConnection> connection(const FoundCluster& cluster, const QString& loginId, const Values& values);
    void cancel();

protected:
    /// A login with the settings that it needs, apart from its fields.
    struct Offer {
        KafkaLogin login;
        FoundConnection connection;
    };
    Finder(client::ClientConfig signIn, std::shared_ptr<providers::RestClient> rest);
    virtual Result<ClusterList> readClusters() = 0;
    virtual Result<QList<Offer>> readOffers(const FoundCluster& cluster) = 0;
    /// Adds what is fetched only for the chosen login, or follows from the values of its fields.
    virtual Result<void> complete(const FoundCluster& cluster, Offer& offer, const Values& values);

    [[nodiscard]] const client::ClientConfig& signIn() const { return m_signIn; }
    [[nodiscard]] providers::RestClient& rest() const { return *m_rest; }

private:
    const client::ClientConfig m_signIn;
    const std::shared_ptr<providers::RestClient> m_rest;
};

/// An AddConnection, or a change that first creates the keys and then does the same. Neither needs a cluster.
operations::Change changeToAdd(const FoundConnection& found);

} // namespace models::discovery
