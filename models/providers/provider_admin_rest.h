#pragma once
// What the admin clients of Heroku, Aiven and OVHcloud share. Only this folder includes it. Thread-safe.

#include "models/providers/provider_admin.h"
#include "models/providers/provider_admin_text.h"
#include "models/providers/rest_client.h"
#include "models/wire/admin_client.h"

#include <QDeadlineTimer>
#include <mutex>

namespace models::providers {

inline constexpr std::chrono::seconds kKafkaAccessTimeout(5);

/// A provider accepts a change at once and carries it out later, so each change below waits until the provider shows
/// it. If that takes too long, the change still counts as accepted, and the pipeline reports that it is not visible.
class RestAdmin : public wire::AdminClient, public ProviderAdmin {
public:
    using Entries = QList<client::ConfigEntry>;
    using Values = QMap<QString, QString>;

    RestAdmin(const client::ClientConfig& config, std::shared_ptr<client::ClusterHandle> library);
    ~RestAdmin() override;

    [[nodiscard]] QString name() const override { return m_name; }
    /// Asks Kafka, and the provider if Kafka refuses a topic's settings.
    Result<Entries> configs(const client::ConfigResource& resource) override;
    Result<void> createTopic(const client::ApprovedPlan& plan, const client::NewTopic& topic) override;
    Result<void> deleteTopic(const client::ApprovedPlan& plan, const QString& topic) override;
    Result<void> createPartitions(const client::ApprovedPlan& plan, const QString& topic, int totalCount) override;
    Result<void> alterConfigs(const client::ApprovedPlan& plan, const client::ConfigResource& resource,
                              const QList<client::ConfigChange>& changes) override;
    [[nodiscard]] wire::AccessClient& access() override;
    void cancel() override;

    /// Makes the next reads ask the provider again.
    void forgetReads();
    /// A topic's settings as the provider reports them.
    virtual Result<Entries> topicSettings(const QString& topic) = 0;

protected:
    enum class TopicPhase { Absent, Changing, Ready };
    virtual Result<TopicPhase> topicPhase(const QString& topic) = 0;
    virtual Result<void> sendTopic(const client::ApprovedPlan& plan, const client::NewTopic& topic) = 0;
    virtual Result<void> sendDeletion(const client::ApprovedPlan& plan, const QString& topic) = 0;
    virtual Result<void> sendPartitions(const client::ApprovedPlan& plan, const QString& topic, int totalCount) = 0;
    virtual Result<void> sendSettings(const client::ApprovedPlan& plan, const QString& topic, const Values& values) = 0;

    // The calls of access(). The default for those that change something is Unsupported.
    virtual Result<QList<client::AclRule>> effectiveAcls() = 0;
    virtual Result<QStringList> userNames() = 0;
    virtual Result<void> addNativeAcls(const client::ApprovedPlan& plan, const QList<client::AclRule>& rules);
    virtual Result<void> removeNativeAcls(const client::ApprovedPlan& plan, const QList<client::AclRule>& rules);
    virtual Result<void> setPassword(const client::ApprovedPlan& plan, const QString& user, const QByteArray& password);
    virtual Result<void> deleteUser(const client::ApprovedPlan& plan, const QString& user);

    // All paths follow that of the cluster.
    /// Answers and failures are remembered for a few seconds, or until this process changes something.
    Result<QJsonValue> read(const QString& path, const QString& what);
    /// The same for an array, which is the member of that name or the whole answer. Corrupt if it is missing.
    Result<QJsonArray> readList(const QString& path, const QString& member, const QString& what);
    /// Reads an object whose fields of interest never change, once in this process.
    Result<QJsonObject> readConstant(const QString& path, const QString& what);
    /// Returns the body of a 2xx response. PUT and DELETE may be sent more than once, unless `repeatable` is false, and
    /// a DELETE of what is gone succeeds.
    Result<QJsonValue> write(const client::ApprovedPlan& plan, const char* method, const QString& path,
                             const QJsonValue& body, const QString& what, bool repeatable = true);
    /// Polls until `done` returns true, the time is over, or the client is cancelled. Failures count as "not yet".
    void waitUntil(const std::function<Result<bool>()>& done, std::chrono::seconds timeout = std::chrono::seconds(60));
    [[nodiscard]] std::unexpected<Error> unsupported() const;

private:
    class Access;
    Result<QJsonValue> remembered(const QString& key, const std::function<Result<QJsonValue>(RestClient&)>& ask);
    /// The number of partitions that Kafka lists, which is zero for a missing topic.
    Result<qsizetype> partitionsInKafka(const QString& topic);

    const client::ClientConfig m_config;
    const QString m_name;
    const Result<std::shared_ptr<RestClient>> m_reader; ///< It gives up soon, because people wait for it to browse.
    const Result<std::shared_ptr<RestClient>> m_writer;

    std::mutex m_mutex; ///< Guards the members below.
    std::unique_ptr<Access> m_access;
    QHash<QString, Result<QJsonValue>> m_reads;
    std::optional<Error> m_outage; ///< It answers every other read, so that many reads cost one timeout.
    QDeadlineTimer m_readsExpire;
    quint64 m_writesSeen = 0;
    quint64 m_generation = 0; ///< Counts how often the reads were forgotten.
};

/// An entry that is set on the topic itself.
client::ConfigEntry topicEntry(const QString& name, const QString& value);

std::shared_ptr<RestAdmin> openHeroku(const client::ClientConfig& config,
                                      std::shared_ptr<client::ClusterHandle> library);
std::shared_ptr<RestAdmin> openAiven(const client::ClientConfig& config,
                                     std::shared_ptr<client::ClusterHandle> library);
std::shared_ptr<RestAdmin> openOvh(const client::ClientConfig& config, std::shared_ptr<client::ClusterHandle> library);

} // namespace models::providers
