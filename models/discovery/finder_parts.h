#pragma once
// What the finders of the five providers share. Only this folder includes it.

#include "models/discovery/finder.h"
#include "models/discovery/text.h"
#include "models/providers/rest_client.h"

namespace models::discovery {

using providers::encoded;
using RestClientPtr = std::shared_ptr<providers::RestClient>;

std::shared_ptr<Finder> herokuFinder(const client::ClientConfig& signIn, const RestClientPtr& rest);
std::shared_ptr<Finder> aivenFinder(const client::ClientConfig& signIn, const RestClientPtr& rest);
std::shared_ptr<Finder> ovhFinder(const client::ClientConfig& signIn, const RestClientPtr& rest);
std::shared_ptr<Finder> confluentFinder(const client::ClientConfig& signIn, const RestClientPtr& rest);
std::shared_ptr<Finder> mskFinder(const client::ClientConfig& signIn, const RestClientPtr& rest);

/// The settings of the fields that logins have. Each finder decides what becomes of their values.
namespace field {
inline constexpr QLatin1String kUser("user");
inline constexpr QLatin1String kPassword("password");
inline constexpr QLatin1String kRegistryUser("registry-user");
inline constexpr QLatin1String kRegistryPassword("registry-password");
inline constexpr QLatin1String kCertificate("certificate");
inline constexpr QLatin1String kPrivateKey("private-key");
inline constexpr QLatin1String kOwner("owner");
} // namespace field

using ReadPart = std::function<Result<ClusterList>(const QString& id)>;
/// Reads each project or cluster, and notes those that fail as gaps. It fails if all do, or if it is cancelled.
Result<ClusterList> readEach(const QStringList& ids, const ReadPart& read);
/// The strings of an array, or the member `name` of its objects.
QStringList textsOf(const QJsonArray& items, const QString& name = {});
/// A choice among the users of Aiven or OVHcloud, with the administrator first.
Field userChoice(QStringList users);
/// "host:port", or an empty text if either is missing.
QString addressOf(const QJsonValue& host, const QJsonValue& port);
void useSasl(client::ClientConfig& config, const QString& mechanism, const QString& user, const QString& password);
void useCertificate(client::ClientConfig& config, const QString& certificate, const QString& key);
/// Adds a schema registry or a Connect cluster. `prefix` ends in a dot.
void useService(client::ClientConfig& config, const QString& prefix, const QString& url, const QString& user,
                const QString& password);

} // namespace models::discovery
