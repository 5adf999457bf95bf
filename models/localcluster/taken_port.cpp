#include "models/localcluster/taken_port.h"

#include "embedded-broker/cluster/port_move.h"
#include "models/base/reason.h"
#include "models/localcluster/text.h"

#include <QRegularExpression>

namespace models::localcluster {

using namespace Qt::StringLiterals;

std::optional<PortOffer> offerOtherPorts(const StartOptions& tried, const QString& problem) {
    // The errors of brokers and of the registry both suggest this command.
    static const QRegularExpression command(uR"(ss -ltnp sport = :(\d+))"_s);
    const auto found = command.match(Reason::inEnglish(problem));
    if (!found.hasMatch())
        return std::nullopt;
    PortOffer offer{Text::tr("%1 cannot start, because its port %2 is not free. It can move to other ports with its "
                             "data; your programs then need its new address.")
                        .arg(tried.name, found.captured(1)),
                    Text::tr("Start on other ports"), tried};
    offer.options.firstPort = broker::cluster::kAnyPort;
    return offer;
}

} // namespace models::localcluster
