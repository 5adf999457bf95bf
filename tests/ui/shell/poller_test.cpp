// The Poller through which pages repeat their queries.
#include "models/changes/poller.h"
#include "tests/support/test_registry.h"

#include <QSemaphore>
#include <QTest>

class PollerTest : public QObject {
    Q_OBJECT
    using Answer = models::operations::Answer;
    using Arguments = models::operations::Arguments;
    static constexpr int kWaitMs = 30'000;

    bool m_connected = true;
    std::shared_ptr<QSemaphore> m_gate; ///< Each query takes one permit before it answers.
    std::unique_ptr<models::changes::ChangeService> m_cluster;
    std::unique_ptr<models::changes::Poller> m_poller;
    QStringList m_answers;

    /// The query answers with this word, or fails if it is empty.
    void ask(const char* word) {
        Arguments arguments;
        arguments.addBytes(QStringLiteral("word"), word);
        const auto query = [gate = m_gate](const Arguments& given, auto&) -> models::Result<Answer> {
            const QString text = given.text(QStringLiteral("word"));
            if (!gate->tryAcquire(1, kWaitMs) || text.isEmpty())
                return models::fail(models::ErrorCode::TimedOut, {}, {});
            return Answer{.sections = {}, .detail = text};
        };
        m_poller->setQuery(query, arguments);
        m_poller->poll();
    }

private slots:
    void init() {
        m_connected = true;
        m_answers.clear();
        m_gate = std::make_shared<QSemaphore>();
        models::changes::Target target;
        target.info = [] { return models::operations::ClusterInfo(); };
        target.connected = [this] { return m_connected; };
        target.backends = [] { return std::make_shared<models::operations::Backends>(); };
        m_cluster = std::make_unique<models::changes::ChangeService>(target, nullptr);
        m_poller = std::make_unique<models::changes::Poller>(m_cluster.get(), nullptr, Arguments(), nullptr);
        connect(m_poller.get(), &models::changes::Poller::answered, this,
                [this](const Answer& answer) { m_answers.append(std::any_cast<QString>(answer.detail)); });
    }

    void aRefreshDuringAQueryAsksAgain() {
        ask("a");
        m_poller->refresh();
        m_gate->release(2);
        QTRY_COMPARE_WITH_TIMEOUT(m_answers.join(u' '), u"a a", kWaitMs);
    }

    void theAnswerToAReplacedQueryIsDropped() {
        ask("old");
        ask("new");
        m_gate->release(2);
        QTRY_VERIFY_WITH_TIMEOUT(m_gate.use_count() == 2 && !m_answers.isEmpty(), kWaitMs);
        QCoreApplication::processEvents();
        QCOMPARE(m_answers.join(u' '), u"new");
    }

    void anErrorLastsUntilTheNextAnswer() {
        m_gate->release(2);
        ask("");
        QTRY_VERIFY_WITH_TIMEOUT(m_poller->error().has_value(), kWaitMs);
        QVERIFY(m_answers.isEmpty());
        ask("a");
        QTRY_COMPARE_WITH_TIMEOUT(m_answers.join(u' '), u"a", kWaitMs);
        QVERIFY(!m_poller->error());
    }

    void nothingIsAskedWithoutAConnection() {
        m_connected = false;
        ask("a");
        QCOMPARE(m_gate.use_count(), 2); // A running query would hold a third reference.
    }
};

SAMSA_TEST(PollerTest)
#include "poller_test.moc"
