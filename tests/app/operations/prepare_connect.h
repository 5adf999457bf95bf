#pragma once
// The Connect cluster that the examples of `samsa connector` speak of.

#include <QStringList>

namespace tests {

/// Replaces the stand-in worker with a new one that works for the local cluster `dev`, and returns its URL.
QString prepareConnect();
/// The requests to that worker which could have changed it.
QStringList writesToConnect();

/// One of its connectors has this password.
inline constexpr auto kConnectorPassword = "marker-of-a-connector";

} // namespace tests
