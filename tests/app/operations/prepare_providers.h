#pragma once
// The account at Aiven that the examples of `samsa provider` speak of.

#include <QString>

namespace tests {

/// Points Aiven's environment variables at a stand-in, and saves the connection "managed" if the operation needs it.
/// Returns whether later examples could notice.
bool prepareProviderAccount(const QString& operation);

} // namespace tests
