#include "models/base/future_then.h"
#include "models/base/task.h"
#include "tests/support/test_registry.h"

#include <QSemaphore>
#include <QTest>
#include <QThread>
#include <pthread.h>
#include <thread>

using namespace models;

class TaskTest : public QObject {
    Q_OBJECT
    static constexpr int kWaitMs = 30'000;
    static constexpr task::Lane kLanes[] = {task::Lane::Pool, task::Lane::Ordered, task::Lane::Blocking};

private slots:
    void worksOnAnotherThreadAndDeliversOnThisOne() {
        for (const auto lane : kLanes) {
            Qt::HANDLE worker = nullptr, receiver = nullptr;
            task::run(
                this, [] { return std::make_unique<Qt::HANDLE>(QThread::currentThreadId()); },
                [&](std::unique_ptr<Qt::HANDLE> thread) {
                    worker = *thread;
                    receiver = QThread::currentThreadId();
                },
                lane);
            QVERIFY(receiver == nullptr);
            QTRY_COMPARE_WITH_TIMEOUT(receiver, QThread::currentThreadId(), kWaitMs);
            QVERIFY(worker != nullptr && worker != receiver);
        }
    }

    void dropsTheResultOfADestroyedContext() {
        for (const auto lane : kLanes) {
            auto context = std::make_unique<QObject>();
            auto gate = std::make_shared<QSemaphore>();
            const std::weak_ptr<QSemaphore> held = gate;
            bool delivered = false;
            task::run(
                context.get(), [gate] { return gate->tryAcquire(1, kWaitMs); }, [&](bool) { delivered = true; }, lane);
            context.reset();
            std::exchange(gate, nullptr)->release();
            QTRY_VERIFY_WITH_TIMEOUT(held.expired(), kWaitMs);
            QCoreApplication::processEvents();
            QVERIFY(!delivered);
        }
    }

    void dropsAResultThatAwaitsDelivery() {
        auto context = std::make_unique<QObject>();
        bool delivered = false;
        task::runThen(context.get(), [] {}, [&] { delivered = true; });
        task::waitForIdle(task::Lane::Pool);
        context.reset();
        QCoreApplication::processEvents();
        QVERIFY(!delivered);
    }

    void theOrderedLaneKeepsTheOrder() {
        QList<int> sent, received;
        for (int i = 0; i < 200; ++i) {
            sent.append(i);
            task::run(this, [i] { return i; }, [&](int value) { received.append(value); }, task::Lane::Ordered);
        }
        QTRY_COMPARE_WITH_TIMEOUT(received, sent, kWaitMs);
    }

    void blockingWorkHoldsUpNoOtherWork() {
        const int blocked = QThread::idealThreadCount() + 2;
        const auto started = std::make_shared<QSemaphore>(), gate = std::make_shared<QSemaphore>();
        const auto openGate = qScopeGuard([&] { gate->release(blocked); });
        for (int i = 0; i < blocked; ++i)
            task::start(
                [started, gate] {
                    started->release();
                    gate->acquire();
                },
                task::Lane::Blocking);
        QVERIFY(started->tryAcquire(blocked, kWaitMs));
        task::start([started] { started->release(); });
        QVERIFY(started->tryAcquire(1, kWaitMs));
    }

    void aContinuationRunsOnceIfItsFutureIsJustFinishing() {
        QFutureInterface<int> worker(QFutureInterfaceBase::Started);
        worker.reportResult(7);
        worker.QFutureInterfaceBase::reportFinished(); // The worker has not looked for a continuation yet.
        int sum = 0;
        task::then(worker.future(), this, [&sum](int value) { sum += value; });
        worker.reportFinished();
        QCoreApplication::processEvents();
        QCOMPARE(sum, 7);
    }

    void aContinuationIsCancelledWithItsFuture() {
        auto promise = std::make_unique<QPromise<int>>();
        promise->start();
        const auto next = task::then(promise->future(), [](int value) { return value; });
        promise.reset();
        QVERIFY(next.isFinished() && next.isCanceled());
    }

    void aContextCanBeDestroyedWhileAnotherThreadFinishesItsFuture() {
        constexpr int kRounds = 20'000;
        std::vector<QPromise<int>> promises(kRounds);
        std::vector<std::unique_ptr<QObject>> contexts;
        QList<QFuture<void>> continuations;
        int calls = 0;
        for (auto& promise : promises) {
            promise.start();
            const auto& context = contexts.emplace_back(std::make_unique<QObject>());
            continuations.append(task::then(promise.future(), context.get(), [&calls](int) { ++calls; }));
        }
        std::atomic<int> finishing = -1;
        std::jthread worker([&] {
            for (auto& promise : promises) {
                promise.addResult(1);
                ++finishing;
                promise.finish();
            }
        });
        for (int round = 0; round < kRounds; ++round) {
            while (finishing < round)
                std::this_thread::yield();
            contexts[static_cast<std::size_t>(round)].reset();
        }
        worker.join();
        QCoreApplication::processEvents();
        QCOMPARE(calls, 0);
        QVERIFY(std::ranges::all_of(continuations, &QFuture<void>::isCanceled));
    }

    void aLongThreadNameIsShortened() {
        const auto done = std::make_shared<QSemaphore>();
        const auto name = std::make_shared<std::array<char, 16>>();
        task::startThread("a-name-of-more-than-15-bytes", [done, name] {
            ::pthread_getname_np(::pthread_self(), name->data(), name->size());
            done->release();
        });
        QVERIFY(done->tryAcquire(1, kWaitMs));
        QCOMPARE(QByteArray(name->data()), QByteArray("a-name-of-more-"));
    }
};

SAMSA_TEST(TaskTest)
#include "task_test.moc"
