// A consumer starts and commits its whole backlog between two polls, which looks just like a skip before its start.
#include "models/activity/reading_holes.h"
#include "models/series/past_view.h"
#include "tests/models/week/watcher.h"
#include "tests/support/test_registry.h"

#include <QTemporaryDir>

namespace tests::week {
namespace {

/// A cluster that does not let its clients read __consumer_offsets.
class HiddenGroups : public WeekGroups {
public:
    using WeekGroups::WeekGroups;

    Result<void> read(past::GroupLog& log, qint64, qint64, past::Budget&) override {
        log.whyUnknown = u"the commits are hidden"_s;
        return {};
    }
};

class Outage {
public:
    /// The group "billing" stops for three minutes, and is then watched for five more.
    explicit Outage(bool skipsBacklog) {
        Group& group = m_model.groups[m_key.entity];
        group.speed = 5000;
        m_watcher.start();
        watch(5 * kMinuteMs);
        group.mode = Group::Mode::Stopped;
        watch(3 * kMinuteMs);
        m_backMs = m_model.nowMs;
        if (skipsBacklog) {
            group.positions = group.commits = m_model.topics[group.topic].ends;
            group.epoch = -1;
            m_model.tick();
        }
        group.mode = Group::Mode::Running;
        watch(5 * kMinuteMs);
    }

    void fillHoles(bool hidesCommits) {
        series::MetricsStore& store = *m_watcher.clusterSession().metrics();
        const auto groups =
            hidesCommits ? std::make_shared<HiddenGroups>(m_model) : std::make_shared<WeekGroups>(m_model);
        activity::PastJob job{.reconstructor = std::make_shared<activity::Reconstructor>(
                                  std::make_shared<WeekOffsets>(m_model), groups, nullptr),
                              .period = past::Period::rounded(kStartMs, m_model.nowMs),
                              .watched = m_watcher.clusterSession().timeline(),
                              .budget = past::Budget::ofGroup()};
        for (const auto& [key, series] : store.allSeries())
            job.recent.insert(key, series.pieces());
        const auto fillings = activity::readHoles(job, m_key.entity, kStartMs);
        for (const activity::Filling& each : fillings.value())
            store.fill(each.key, each.fromMs, each.toMs, each.series);
    }

    /// The messages that a chart with columns of a minute shows around the return. It is NaN if the chart has a gap.
    [[nodiscard]] double drawn() {
        const series::PastView view(m_watcher.clusterSession().metrics());
        double messages = 0;
        for (const series::Bucket& column : view.cut(m_key, m_backMs - kAroundMs, m_backMs + kAroundMs, 4))
            messages += column.mean * 60;
        return messages;
    }
    [[nodiscard]] double read() const {
        return m_model.groups[m_key.entity].read.between(m_backMs - kAroundMs, m_backMs + kAroundMs);
    }

private:
    static constexpr qint64 kAroundMs = 2 * kMinuteMs;

    void watch(qint64 ms) {
        for (const qint64 untilMs = m_model.nowMs + ms; m_model.nowMs < untilMs;) {
            m_model.tick();
            if (m_model.nowMs % (3 * kTickMs) == 0)
                m_watcher.poll();
        }
    }

    const series::SeriesKey m_key{series::Quantity::ReadPerSecond, series::Scope::Group, u"billing"_s};
    QTemporaryDir m_folder;
    ModelCluster m_model{1};
    Watcher m_watcher{m_model, m_folder.path(), {}};
    qint64 m_backMs = 0;
};

} // namespace
} // namespace tests::week

class CatchUpTest : public QObject {
    Q_OBJECT
private slots:
    void theChartShowsWhatWasRead_data() {
        QTest::addColumn<bool>("skipsBacklog");
        QTest::newRow("the consumer catches up") << false;
        QTest::newRow("a tool skips the backlog") << true;
    }
    void theChartShowsWhatWasRead() {
        QFETCH(const bool, skipsBacklog);
        tests::week::Outage outage(skipsBacklog);
        outage.fillHoles(false);
        QCOMPARE_LT(std::abs(outage.drawn() - outage.read()), outage.read() / 10);
    }

    void theChartHasAGapIfTheCommitsAreHidden() {
        tests::week::Outage outage(false);
        outage.fillHoles(true);
        QVERIFY(std::isnan(outage.drawn()));
    }
};

SAMSA_TEST(CatchUpTest)
#include "catch_up_test.moc"
