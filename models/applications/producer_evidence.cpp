#include "models/applications/producer_evidence.h"

#include "models/applications/text.h"
#include "models/wire/admin_client.h"
#include "models/wire/maintenance_client.h"

namespace models::applications {

ProducerEvidence readProducerEvidence(wire::AdminClient& admin) {
    const auto incomplete = [](const Error& error) {
        return Certainty::atLeast(Text::tr("not all transactional producers could be read (%1)").arg(error.why));
    };
    const auto metadata = admin.metadata();
    if (!metadata)
        return {.certainty = incomplete(metadata.error())};
    auto listed = admin.maintenance().transactionalIds(metadata->brokers);
    client::Gathered<client::PartitionProducer> producers;
    if (!listed.items.isEmpty())
        producers = admin.maintenance().producers(*metadata);
    const auto missing = listed.missing ? listed.missing : producers.missing;
    return {std::move(listed.items), std::move(producers.items), missing ? incomplete(*missing) : Certainty()};
}

} // namespace models::applications
