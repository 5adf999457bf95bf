#pragma once
// The OAUTHBEARER token of Google's Managed Service for Apache Kafka: a Google access token inside an unsigned JWT.

#include "models/tokens/token_source.h"

namespace models::tokens {

struct GoogleLogin {
    /// A service account's key, or the user credentials that gcloud saves. If it is empty, the file is that of
    /// GOOGLE_APPLICATION_CREDENTIALS, or else gcloud's application_default_credentials.json.
    QString file;
    /// If it is empty, GOOGLE_MANAGED_KAFKA_AUTH_PRINCIPAL or the credentials name the account.
    QString principal;
};

/// Reads the file and asks its token endpoint. It blocks, and never asks a metadata server.
Result<Token> googleKafkaToken(const GoogleLogin& login, const WaitLimit& patience);

} // namespace models::tokens
