#pragma once
// The Prometheus server that the examples of `samsa metrics` read.

#include <QString>

namespace tests {

/// Returns the URL of a stand-in that has the bytes in of the topic orders. It runs until the program ends.
QString preparePrometheus();

} // namespace tests
