#include "tests/app/operations/prepare_mirrors.h"

#include "tests/models/mirrors/mirror_writer.h"
#include "tests/support/cluster_home.h"
#include "tests/support/command.h"

namespace tests {

void prepareMirrors(const models::client::ClientConfig& dev) {
    using namespace Qt::StringLiterals;
    if (samsa(u"topic list -c east"_s.split(u' ')).code == 0)
        return;
    const auto started = samsa(u"cluster up east --brokers 1 --port %1"_s.arg(ClusterHome::freePorts()).split(u' '));
    if (started.code != 0)
        qFatal("%s", started.err.constData());
    MirrorWriter writer(dev);
    writer.messages(u"east.orders"_s, 0, 30);
    writer.heartbeat(u"east.heartbeats"_s, u"dev"_s, u"east"_s);
    writer.checkpoint(u"east.checkpoints.internal"_s, u"billing"_s, u"east.orders"_s, 0, 25, 21);
}

} // namespace tests
