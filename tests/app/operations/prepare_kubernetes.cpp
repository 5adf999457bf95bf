#include "tests/app/operations/prepare_kubernetes.h"

#include "tests/support/fake_kubectl.h"

namespace tests {

void prepareKubernetes() {
    static FakeKubectl kubectl;
    kubectl.add(QStringLiteral("kafkas.kafka.strimzi.io"),
                "{'metadata': {'name': 'my-cluster'}, 'spec': {'kafka': {'listeners': ["
                "{'name': 'plain', 'port': 9092, 'type': 'internal', 'tls': false}]}}}");
}

} // namespace tests
