// What a group's page draws of a catch-up, from the polls of a session and from what its PastRequest reads.
#include "models/activity/past_request.h"
#include "models/series/past_view.h"
#include "tests/models/activity/scripted_group.h"
#include "tests/support/session_filler.h"
#include "tests/support/test_registry.h"

#include <QDateTime>
#include <QTest>

using namespace models;
using namespace Qt::StringLiterals;
using activity::PastRequest;
using tests::ScriptedGroup;

namespace {

/// Twelve minutes that end about now. A message arrives each second, and the group commits every five seconds.
class WatchedGroup {
public:
    static constexpr qint64 kPollMs = 5000;

    /// The group reads nothing from minute 4 to minute 8, and then catches up with one commit.
    explicit WatchedGroup(bool leaves) {
        session::SessionFiller::setState(m_session, session::SessionState::Connected);
        run(at(4), true);
        if (leaves) {
            m_script->leave(at(4) + 100, m_member);
            m_member = 0;
        }
        run(at(8), false);
        if (leaves)
            m_script->join(at(8) + 2000, m_member = 2);
        run(at(12), true);
    }

    [[nodiscard]] qint64 at(int minute) const { return m_startMs + minute * series::kMinuteMs; }
    [[nodiscard]] series::SeriesKey readKey() const { return m_session.timeline()->readKey(m_script->name); }
    [[nodiscard]] series::MetricsStore& store() { return *m_session.metrics(); }

    /// The request of the group's page. It belongs to the session.
    PastRequest* openPage() {
        auto* request = new PastRequest(&m_session, &m_session, [script = m_script] {
            return std::make_shared<activity::Reconstructor>(script->offsets, script, nullptr);
        });
        request->wantGroup(m_script->name, at(0), at(12));
        return request;
    }

private:
    void run(qint64 untilMs, bool commits) {
        for (; m_nowMs < untilMs; m_nowMs += kPollMs) {
            m_script->run(m_nowMs, m_nowMs + kPollMs, commits);
            m_committed = commits ? m_script->log().timestamps.size() : m_committed;
            const qint64 lateMs = 100 + (m_nowMs - m_startMs) / kPollMs % 3 * 300; // Polls are uneven.
            m_script->offsets->nowMs = m_nowMs + kPollMs + lateMs;
            poll(m_script->offsets->nowMs);
        }
    }

    void poll(qint64 nowMs) {
        session::Group group;
        group.id = m_script->name;
        group.state = m_member > 0 ? u"Stable"_s : u"Empty"_s;
        auto& partition = group.partitions.emplaceBack();
        partition.partition = {m_script->name, 0};
        partition.begin = 0;
        partition.end = m_script->log().timestamps.size();
        partition.committed = m_committed;
        partition.leaderEpoch = 0;
        partition.lag = group.lag = partition.end - m_committed;
        if (m_member > 0) {
            partition.memberId = u"member-%1"_s.arg(m_member);
            group.members.append({partition.memberId, {}, group.id, u"/10.0.0.7"_s, {partition.partition}});
        }
        session::GroupsSnapshot groups;
        groups.groups = {group};
        session::SessionFiller::show(m_session, {}, {}, groups, nowMs);
    }

    // A request reads only for a session that has just polled, and the end lies ahead to leave it more time.
    const qint64 m_startMs = QDateTime::currentMSecsSinceEpoch() + 25'000 - 12 * series::kMinuteMs;
    const std::shared_ptr<ScriptedGroup> m_script = std::make_shared<ScriptedGroup>(m_startMs);
    session::ClusterSession m_session{{u"c-1"_s, u"shop"_s, {}}};
    qint64 m_nowMs = m_startMs;
    qint64 m_committed = 0;
    int m_member = 1;
};

} // namespace

class PastRequestTest : public QObject {
    Q_OBJECT
private slots:
    void aGroupsPageFillsTheHoleOfACatchUp() {
        WatchedGroup group(true);
        const series::PastView view(&group.store());
        const auto read = [&] { return view.total(group.readKey(), group.at(7), group.at(9)); };
        QVERIFY(!read().isExact && read().amount < 100);

        const PastRequest* request = group.openPage();
        QTRY_VERIFY_WITH_TIMEOUT(request->state() == PastRequest::State::Done, 60'000);
        QCOMPARE_LE(std::abs(read().amount - 300), 2);
        QVERIFY(std::ranges::none_of(view.cut(group.readKey(), group.at(1), group.at(11), 20), &series::Bucket::isGap));
    }

    void aWatchedCatchUpIsOnePieceAtTheEndOfItsStall() {
        WatchedGroup group(false);
        const series::Pieces read = group.store().series(group.readKey())->pieces();
        const auto first = std::ranges::find_if(series::overlapping(read, group.at(5), group.at(9)),
                                                [](const series::Piece& piece) { return piece.amount > 0; });
        QCOMPARE(qRound(first->amount), 245);
        QCOMPARE_GE(first->startMs, group.at(8) - 1000); // The polls are up to that late.
    }
};

SAMSA_TEST(PastRequestTest)
#include "past_request_test.moc"
