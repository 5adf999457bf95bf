#pragma once
// Reads the providers' refusals, and words them so that the user knows what to do. Only RestClient uses it.

#include "models/providers/rest_client.h"

namespace models::providers {

/// The message in the body of a refusal. It may be long and may quote a secret.
QString refusalMessage(const QJsonValue& body);
Error refusalError(Provider provider, const Call& call, const Reply& reply);
/// Says that a request which must not be repeated blindly may or may not have taken effect.
Error unknownOutcome(Provider provider, const Call& call, const QString& reason);
bool isRepeatable(const Call& call);

} // namespace models::providers
