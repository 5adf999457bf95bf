#include "tests/app/operations/prepare_connect.h"

#include "models/localcluster/local_cluster.h"
#include "tests/support/fake_connect.h"

namespace tests {

namespace {
std::unique_ptr<FakeConnect> worker;
}

QStringList writesToConnect() {
    auto requests = worker->requests();
    requests.removeIf([](const QString& line) { return line.startsWith(u"GET ") || line.endsWith(u"/validate"); });
    return requests;
}

QString prepareConnect() {
    using namespace Qt::StringLiterals;
    worker = std::make_unique<FakeConnect>();
    worker->setKafkaClusterId(models::localcluster::findCluster(u"dev"_s).value().clusterId);
    worker->addSink(u"orders-archive"_s, u"orders"_s, {{u"store.password"_s, QString::fromLatin1(kConnectorPassword)}});
    worker->setSinkOffset(u"orders-archive"_s, u"orders"_s, 0, 30);
    worker->addSink(u"orders-search"_s, u"orders"_s);
    worker->setSinkOffset(u"orders-search"_s, u"orders"_s, 0, 17);
    worker->failTask(u"orders-search"_s, 0, FakeConnect::jsonTrace());
    worker->addSource(u"inventory"_s, u"payments"_s);
    worker->setState(u"inventory"_s, u"PAUSED"_s);
    return worker->url();
}

} // namespace tests
