#pragma once
// The Connect cluster that the examples of `samsa connector` speak of.

#include <QString>

namespace tests {

/// Replaces the stand-in worker with a new one that works for the local cluster `dev`, and returns its URL.
QString prepareConnect();

} // namespace tests
