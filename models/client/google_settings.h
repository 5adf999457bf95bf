#pragma once
// The login to Google's Managed Service for Apache Kafka. Like AWS_MSK_IAM, it is OAUTHBEARER on the wire.

#include <QString>

namespace models::client {

/// The value of sasl.mechanisms.
inline constexpr QLatin1String kGoogleIam("GOOGLE_IAM");
inline constexpr QLatin1String kGooglePrefix("google.");
/// The path of a credentials file. Without it, the application default credentials are used.
inline constexpr QLatin1String kGoogleKeyFile("google.key.file");
/// The account's email address, for credentials that do not tell it.
inline constexpr QLatin1String kGooglePrincipal("google.principal");

} // namespace models::client
