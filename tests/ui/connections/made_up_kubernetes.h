#pragma once
// What FindClustersDialog would learn from kubectl, for tests that run none.

#include "ui/connections/kubernetes_source.h"

namespace tests {

/// Its first cluster has two listeners, two users and three services. Its second one is not ready.
inline models::kubernetes::Discovery madeUpDiscovery() {
    using namespace models::kubernetes;
    using namespace Qt::StringLiterals;
    using Kind = ClusterService::Kind;
    const FoundCluster orders{
        .context = u"prod"_s,
        .nameSpace = u"kafka"_s,
        .name = u"orders"_s,
        .platform = Platform::Strimzi,
        .kafkaVersion = u"4.1.0"_s,
        .isReady = true,
        .listeners = {{u"plain"_s, u"internal"_s, u"orders-kafka-bootstrap.kafka.svc:9092"_s},
                      {u"tls"_s, u"internal"_s, u"orders-kafka-bootstrap.kafka.svc:9093"_s, true,
                       Authentication::Scram512}},
        .users = {{u"billing"_s, u"kafka"_s, Authentication::Scram512, u"billing"_s},
                  {u"support"_s, u"kafka"_s, Authentication::Scram512, u"support"_s}},
        .services = {{Kind::Registry, u"registry"_s, u"http://registry.kafka.svc:8081"_s, true},
                     {Kind::Registry, u"old-registry"_s, u"http://old-registry.kafka.svc:8081"_s},
                     {Kind::Connect, u"etl"_s, u"http://etl-connect-api.kafka.svc:8083"_s, true}}};
    const FoundCluster starting{.context = u"prod"_s,
                                .nameSpace = u"payments-"_s.repeated(6) + u"eu"_s,
                                .name = u"settlement-"_s.repeated(4) + u"events"_s,
                                .platform = Platform::Strimzi,
                                .isReady = false,
                                .problem = u"Exceeded timeout of 300000ms while waiting for <b>Pods</b>"_s};
    return {{orders, starting}};
}

inline ui::connections::KubernetesCalls madeUpKubectl(const models::Result<models::kubernetes::Discovery>& discovery) {
    using namespace models::kubernetes;
    using namespace Qt::StringLiterals;
    QList<KubeContext> contexts{{u"arn:aws:eks:eu-west-1:123456789012:cluster/"_s + u"staging-"_s.repeated(9),
                                 u"https://staging.example.org"_s},
                                {u"prod"_s, u"https://prod.example.org:6443"_s, u"kafka"_s, true}};
    return {[contexts](const KubectlLimits&) { return contexts; },
            [discovery](const QString&, const QString&, const KubectlLimits&) { return discovery; },
            [](const FoundCluster&, const ConnectionChoice&, const KubectlLimits&) {
                return models::fail(models::ErrorCode::NotAuthorized, u"support"_s,
                                    u"Your role may not read the secret support. Ask for the right to get it."_s);
            }};
}

} // namespace tests
