#include "tests/app/operations/prepare_prometheus.h"

#include "tests/models/prometheus/fake_prometheus.h"

namespace tests {

QString preparePrometheus() {
    static FakePrometheus server;
    return server.url();
}

} // namespace tests
