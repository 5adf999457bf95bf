// What a session asks of a broker, where the broker is older than the newest form of a request.
#include "models/wire/wire_client.h"

#include "tests/support/test_registry.h"
#include "tests/support/wire_broker.h"

#include <QTest>

using namespace models;
using namespace models::wire;
using namespace Qt::StringLiterals;
using tests::WireBroker;

namespace {

constexpr std::int16_t kOffsetFetch = 9;

Address addressOf(const WireBroker& broker) {
    return {QStringLiteral("127.0.0.1"), broker.port()};
}

} // namespace

class WireClientTest : public QObject {
    Q_OBJECT
private slots:
    void committedOffsetsInBothForms_data() {
        QTest::addColumn<int>("version");
        QTest::newRow("Redpanda, Kafka 2.8") << 7;
        QTest::newRow("Kafka 3.0") << 8;
        QTest::newRow("Kafka 4") << 9;
    }
    void committedOffsetsInBothForms() {
        QFETCH(int, version);
        WireBroker broker;
        broker.lastVersions[kOffsetFetch] = static_cast<std::int16_t>(version);
        for (int i = 0; i < 70; ++i) // more than are asked at once
            broker.groups["group" + std::to_string(i)] = {{0, i}, {1, 1000 + i}};
        broker.start();
        WireClient client({QString::fromStdString(broker.address()), {}, {}});
        const auto groups = client.groups(addressOf(broker), 1, std::chrono::seconds(10)).result();
        QVERIFY2(groups.has_value(), groups ? "" : qPrintable(groups.error().toString()));
        QCOMPARE(groups->committed.size(), 70);
        for (int i = 0; i < 70; ++i) {
            const auto& committed = groups->committed[QStringLiteral("group%1").arg(i)];
            QVERIFY(committed.has_value());
            QCOMPARE(committed->size(), 2);
            QCOMPARE(committed->at(0).offset, i);
            QCOMPARE(committed->at(1).offset, 1000 + i);
        }
    }
    void skipsGroupsWhileTheirStateIsUnchanged() {
        WireBroker broker; // It lists its groups without a state.
        broker.groups = {{"busy", {{0, 1}}}, {"changed", {{0, 2}}}, {"quiet", {{0, 3}}}};
        broker.start();
        WireClient client({QString::fromStdString(broker.address()), {}, {}});
        const GroupSelection selection{.skipped = {{u"quiet"_s, {}}, {u"changed"_s, u"Stable"_s}}};
        const auto groups = client.groups(addressOf(broker), 1, std::chrono::seconds(10), selection).result();
        QVERIFY(groups.has_value());
        QCOMPARE(groups->listings.size(), 3);
        QCOMPARE(groups->descriptions.size(), 2);
        QCOMPARE(groups->committed.size(), 2);
        QVERIFY(!groups->committed.contains(u"quiet"_s));
    }
    void reusesAListUnlessNothingElseWouldBeAsked() {
        WireBroker broker;
        broker.groups = {{"old", {{0, 1}}}, {"new", {{0, 2}}}};
        broker.start();
        WireClient client({QString::fromStdString(broker.address()), {}, {}});
        GroupSelection selection{.listed = {{u"old"_s, {}, u"Classic"_s}}};
        const auto reused = client.groups(addressOf(broker), 1, std::chrono::seconds(10), selection).result();
        QVERIFY(reused.has_value());
        QCOMPARE(reused->listings.size(), 1);
        QCOMPARE(reused->committed.keys(), QStringList{u"old"_s});

        selection.skipped.insert(u"old"_s, {});
        const auto listed = client.groups(addressOf(broker), 1, std::chrono::seconds(10), selection).result();
        QVERIFY(listed.has_value());
        QCOMPARE(listed->listings.size(), 2);
        QCOMPARE(listed->committed.keys(), QStringList{u"new"_s});
    }
    void cancelledItFailsAtOnce() {
        WireBroker broker;
        broker.start();
        WireClient client({QString::fromStdString(broker.address()), {}, {}});
        QVERIFY(client.metadata(addressOf(broker), std::chrono::seconds(10)).result().has_value());
        client.cancel();
        QVERIFY(client.metadata(addressOf(broker), std::chrono::seconds(10)).result().error().code ==
                ErrorCode::Cancelled);
    }
};

SAMSA_TEST(WireClientTest)
#include "wire_client_test.moc"
