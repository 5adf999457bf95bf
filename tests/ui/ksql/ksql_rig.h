#pragma once
// The ksqlDB operations on a stand-in server.

#include "models/ksql/ksql_client.h"
#include "models/masking/saved_masks.h"
#include "tests/support/fake_ksql.h"
#include "tests/support/operation_rig.h"

namespace models::ksql {
void registerOperations(operations::Registry& registry);
}

namespace tests {

struct KsqlRig : OperationRig {
    KsqlRig() {
        cluster.config.set(QStringLiteral("ksql.url"), server.url());
        models::ksql::provideBackends(*backends, cluster.config);
        models::ksql::registerOperations(registry);
        provide(maskSource);
    }

    FakeKsql server;
    models::masking::Masks masks;
    std::shared_ptr<models::masking::MaskSource> maskSource =
        std::make_shared<models::masking::MaskSource>(models::masking::MaskSource{[this](bool) { return masks; }});
};

} // namespace tests
