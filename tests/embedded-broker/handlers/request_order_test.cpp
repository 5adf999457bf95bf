#include "embedded-broker/handlers/request_order.h"
#include "tests/support/test_registry.h"

#include <QTest>
#include <optional>

using namespace broker;
using handlers::RequestOrder;

class RequestOrderTest : public QObject {
    Q_OBJECT
private slots:
    void oneProducersRequestsGoInOrder() {
        RequestOrder order;
        QVERIFY(order.empty());
        std::string gone;
        std::vector<RequestOrder::Turn> turns(4);
        turns[0] = order.enter({{{"t", 0}, 1}});
        turns[1] = order.enter({{{"t", 0}, 1}, {{"t", 1}, 1}});
        turns[2] = order.enter({{{"t", 1}, 1}, {{"t", 1}, 1}});
        turns[3] = order.enter({{{"t", 0}, 2}}); // of another producer
        for (const std::size_t i : {3, 2, 1, 0})
            turns[i].whenFirst([&, i] {
                gone += std::to_string(i);
                turns[i].leave();
            });
        QCOMPARE(gone, std::string("3012"));
        QVERIFY(order.empty());
    }

    void whoIsGivenUpHoldsNobody() {
        RequestOrder order;
        auto first = std::make_optional(order.enter({{{"t", 0}, 1}}));
        auto middle = std::make_optional(order.enter({{{"t", 0}, 1}}));
        auto last = order.enter({{{"t", 0}, 1}});
        bool gone = false;
        last.whenFirst([&] { gone = true; });
        middle.reset();
        QVERIFY(!gone);
        first.reset();
        QVERIFY(gone);
    }

    void manyThatWaitedNeedNoStack() {
        RequestOrder order;
        int gone = 0;
        auto first = order.enter({{{"t", 0}, 1}});
        std::vector<RequestOrder::Turn> turns;
        turns.reserve(100'000);
        for (int i = 0; i < 100'000; ++i)
            turns.push_back(order.enter({{{"t", 0}, 1}}));
        for (auto& turn : turns)
            turn.whenFirst([&] {
                ++gone;
                turn.leave();
            });
        first.leave();
        QCOMPARE(gone, 100'000);
    }

    /// A turn may be held by a part of the node that is destroyed later than what the next request would need.
    void nobodyGoesOnceItIsClosed() {
        RequestOrder order;
        auto first = std::make_optional(order.enter({{{"t", 0}, 1}}));
        auto second = order.enter({{{"t", 0}, 1}});
        bool gone = false;
        second.whenFirst([&] { gone = true; });
        order.close();
        first.reset();
        QVERIFY(!gone);
    }

    void whatWaitsAtTheEndIsLetGo() {
        const auto request = std::make_shared<int>(1);
        RequestOrder::Turn first;
        {
            RequestOrder order;
            first = order.enter({{{"t", 0}, 1}});
            auto second = std::make_shared<RequestOrder::Turn>(order.enter({{{"t", 0}, 1}}));
            second->whenFirst([request, second] {});
        }
        QCOMPARE(request.use_count(), 1L);
    }
};

SAMSA_TEST(RequestOrderTest)
#include "request_order_test.moc"
