// Random members work a queue while writes fail, locks end and leaders change. What they were told must stay true.

#include "tests/embedded-broker/share/queue_rig.h"
#include "tests/support/test_registry.h"

#include <QTest>
#include <random>
#include <set>

namespace {

class QueueModel {
    using Offset = broker::Offset;
    using Type = broker::share::AcknowledgeType;

public:
    explicit QueueModel(unsigned seed)
        : m_random(seed) {
        m_rig.settings.deadLetterTopic = "dlq.jobs";
        m_rig.settings.deliveryCountLimit = 2 + below(6);
        m_rig.settings.maxRecordLocks = 5 + below(60);
        m_rig.elect();
    }

    /// Empty if every rule held.
    std::string run() {
        for (int i = 0; i < 400 && m_problem.empty(); ++i) {
            step();
            checkCounts();
        }
        drain();
        for (const auto& batch : m_rig.log)
            for (Offset offset = batch.first; offset <= batch.last && !batch.aborted; ++offset)
                require(m_accepted.contains(offset) || m_deadLetters.contains(offset), "is lost", offset);
        require(m_rig.partition->records().runs().empty(), "stays in flight", m_rig.partition->records().start());
        return m_problem;
    }

private:
    struct Lock {
        std::string member;
        broker::Instant ends;
    };

    int below(int limit) { return static_cast<int>(m_random() % static_cast<unsigned>(limit)); }
    std::string anyMember() { return std::to_string(below(3)); }
    void require(bool holds, std::string_view otherwise, Offset offset) {
        if (!holds && m_problem.empty())
            m_problem = fmt::format("offset {} {}", offset, otherwise);
    }

    void step() {
        const int choice = below(100);
        if (choice < 12) {
            m_rig.end += below(8) == 0 ? below(30) : 0;
            m_rig.append(1 + below(9), below(8) == 0);
        } else if (choice < 40) {
            fetch(anyMember());
        } else if (choice < 62) {
            acknowledge(anyMember(), false);
        } else if (choice < 87) {
            const bool fails = below(4) == 0;
            if (!m_rig.writes.empty())
                m_rig.finishWrite(!fails, !fails || below(2) == 0);
        } else if (choice < 93) {
            finishLetters();
        } else if (choice < 96) {
            m_rig.scheduler.advance(broker::seconds(below(25)));
        } else if (choice < 98) {
            const auto member = anyMember();
            std::erase_if(m_locks, [&member](const auto& each) { return each.second.member == member; });
            m_rig.partition->releaseAll(member, [](const broker::share::ShareOutcome&) {});
        } else {
            m_rig.partition->fence();
            m_rig.letters.clear();
            m_locks.clear();
            m_rig.elect();
        }
    }

    void fetch(const std::string& member) {
        const broker::share::AcquireLimits limits{1 + below(20), 1 + below(10), below(2) == 0};
        const auto now = m_rig.scheduler.now();
        int count = 0;
        for (const auto& range : m_rig.acquire(member, limits)) {
            require(range.deliveryCount <= m_rig.settings.deliveryCountLimit, "is over its limit", range.first);
            for (Offset offset = range.first; offset <= range.last; ++offset, ++count) {
                const auto batch = std::ranges::lower_bound(m_rig.log, offset, {}, &broker::share::LogBatch::last);
                require(batch->first > offset || !batch->aborted, "was aborted", offset);
                require(!m_confirmed.contains(offset), "came again after its acknowledgement", offset);
                require(!m_locks.contains(offset) || m_locks[offset].ends <= now, "has two owners", offset);
                require(!limits.exact || count < limits.maxRecords, "is one too many", offset);
                m_locks[offset] = {member, now + broker::milliseconds(m_rig.settings.recordLockDurationMs)};
            }
        }
    }

    void acknowledge(const std::string& member, bool acceptsAll) {
        constexpr std::array kTypes{Type::Accept, Type::Accept, Type::Release, Type::Release, Type::Reject};
        std::vector<broker::share::Acknowledgement> ranges;
        for (const auto& [offset, lock] : m_locks)
            if (lock.member == member && lock.ends > m_rig.scheduler.now() && (acceptsAll || below(4) != 0))
                ranges.push_back({offset, offset, kTypes.at(static_cast<std::size_t>(acceptsAll ? 0 : below(5)))});
        for (const auto& each : ranges) {
            m_locks.erase(each.first);
            if (each.type == Type::Accept)
                m_accepted.insert(each.first);
        }
        m_rig.partition->acknowledge(member, ranges, [this, ranges](const broker::share::ShareOutcome& outcome) {
            for (const auto& each : ranges) {
                require(outcome.error != tests::QueueRig::Error::InvalidRecordState, "was refused", each.first);
                if (outcome.ok() && each.type != Type::Release)
                    m_confirmed.insert(each.first);
            }
        });
    }

    void finishLetters() {
        if (m_rig.letters.empty())
            return;
        const auto range = m_rig.finishLetters();
        for (Offset offset = range.first; offset <= range.last; ++offset)
            m_deadLetters.insert(offset);
    }

    void checkCounts() {
        const auto& records = m_rig.partition->records();
        Offset next = records.start();
        std::int64_t complete = 0;
        for (const auto& [first, each] : records.runs()) {
            require(first >= next && each.last >= first, "is in two runs", first);
            next = each.last + 1;
            complete += isDeliveryComplete(each.state) ? next - first : 0;
        }
        require(complete == records.completeCount(), "begins a wrong count", records.start());
    }

    void drain() {
        m_rig.append(1);
        for (int i = 0; i < 3000 && m_rig.partition->records().start() < m_rig.end; ++i) {
            m_rig.scheduler.advance(broker::seconds(31));
            fetch("0");
            acknowledge("0", true);
            finishLetters();
            m_rig.commitAll();
        }
    }

    std::mt19937 m_random;
    tests::QueueRig m_rig;
    std::map<Offset, Lock> m_locks;
    std::set<Offset> m_accepted;  ///< A member has processed them, whatever became of its request.
    std::set<Offset> m_confirmed; ///< A member was told that they are accepted or rejected.
    std::set<Offset> m_deadLetters;
    std::string m_problem;
};

} // namespace

class ShareModelTest : public QObject {
    Q_OBJECT

private slots:
    void nothingIsLostOrComesAgain() {
        for (unsigned seed = 1; seed <= 120; ++seed) {
            const auto problem = QueueModel(seed).run();
            QVERIFY2(problem.empty(), fmt::format("seed {}: {}", seed, problem).c_str());
        }
    }
};

SAMSA_TEST(ShareModelTest)
#include "share_model_test.moc"
