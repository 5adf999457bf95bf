// A story claims only what the messages, Samsa's own log and the groups' offsets show.
#include "models/base/time_zone.h"
#include "models/trace/story_text.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace models;
using namespace models::trace;

namespace {

constexpr qint64 kPlacedMs = 1'798'900'085'000, kMinuteMs = 60'000; // 2027-01-02 14:28:05 UTC
constexpr qint64 kSentMs = kPlacedMs + 3 * kMinuteMs, kNowMs = kPlacedMs + 10 * kMinuteMs;

search::TraceHit hitAt(const QString& topic, qint64 offset, qint64 timestampMs = kPlacedMs,
                       const QByteArray& value = R"({"id":"O-1","total":219.60})") {
    search::TraceHit hit{
        topic, {}, {u"key"_s}, {std::make_shared<serdes::Decoder>(), std::make_shared<serdes::Decoder>(), {}}};
    hit.record.partition = 0;
    hit.record.offset = offset;
    hit.record.timestampMs = timestampMs;
    hit.record.key = "O-1";
    hit.record.value = value;
    return hit;
}

/// It keeps the timestamp of the message that failed, and its topic sorts before orders.
search::TraceHit letterAt(qint64 offset, qint64 failedOffset, const QByteArray& who = "billing") {
    auto hit = hitAt(u"dlq-orders"_s, offset);
    hit.record.headers = {{"__connect.errors.topic", "orders"},
                          {"__connect.errors.partition", "0"},
                          {"__connect.errors.offset", QByteArray::number(failedOffset)},
                          {"__connect.errors.connector.name", who}};
    return hit;
}

Sendings sentBackTo(const client::Arrival& offsets) {
    return {{{{u"orders"_s, 0}, offsets, u"dlq-orders"_s, true, kSentMs, kSentMs + 20}},
            {{u"dlq-orders"_s, deadletters::ResendRecord({}, {}, {}, {{{0, 0, 1}, {}, kSentMs + 30, kSentMs + 30}})}}};
}

session::Group groupAt(const QString& id, qint64 committed) {
    session::Group group;
    group.id = id;
    group.partitions.resize(1);
    group.partitions[0].partition = {u"orders"_s, 0};
    group.partitions[0].committed = committed;
    return group;
}

QString titles(const Story& story) {
    QStringList all;
    for (const auto& line : linesOf(story, u"O-1"_s, kNowMs))
        all.append(line.time + u' ' + line.title);
    return all.join(u" | ");
}

} // namespace

class StoryTest : public QObject {
    Q_OBJECT
    const search::TraceResult m_repaired{{hitAt(u"orders"_s, 5), hitAt(u"orders"_s, 9), letterAt(0, 5)}};

private slots:
    void initTestCase() { QVERIFY(zone::set(u"UTC"_s)); }

    void aMessageThatWasSentBackComesLast() {
        auto story = storyOf(m_repaired, sentBackTo({9, 9, 1}));
        const session::GroupsSnapshot groups{{groupAt(u"invoices"_s, 7), groupAt(u"warehouse"_s, 10)}};
        addReaders(story, &groups);
        QCOMPARE(headline(story, kNowMs), u"Failed in billing, sent again at 14:31, not yet read by invoices."_s);
        QCOMPARE(titles(story), u"14:28:05.000 orders | after 14:28:05 Failed in billing | 14:31:05.000 Sent again | "
                                "now Not yet read by invoices"_s);
        QCOMPARE(story.steps.last().readBy, QStringList{u"warehouse"_s});
        QCOMPARE(story.waiting.first().offsetsBefore, 2);
        QCOMPARE(linesOf(story, u"O-1"_s, kNowMs).first().detail, u"total: 219.60"_s);
    }

    void aDeletionIsNoResend() {
        auto tombstone = hitAt(u"orders"_s, 9, kSentMs);
        tombstone.record.value.reset();
        const search::TraceResult found{{hitAt(u"orders"_s, 5), tombstone}};
        const Sendings sendings{{{{u"orders"_s, 0}, {9, 9, 1}, u"orders"_s, false, kSentMs, kSentMs + 20}}, {}};
        QVERIFY(headline(storyOf(found, sendings), kNowMs).startsWith(u"Last seen as a tombstone in orders"));
    }

    void theHeadlineSaysHowFarAResendCame() {
        auto found = m_repaired;
        found.hits.append(hitAt(u"payments"_s, 0, kSentMs + 500));
        QCOMPARE(headline(storyOf(found, sentBackTo({9, 9, 1})), kNowMs),
                 u"Failed in billing, sent again at 14:31; it then reached payments."_s);
    }

    void aSecondFailureFollowsTheRepair() {
        auto found = m_repaired;
        found.hits.append(letterAt(1, 9));
        const auto story = storyOf(found, sentBackTo({9, 9, 1}));
        QCOMPARE(headline(story, kNowMs), u"Failed in billing, sent again at 14:31, failed again in billing."_s);
        QVERIFY(titles(story).endsWith(u"Sent again | after 14:31:05 Failed in billing"));
    }

    void aColleaguesResendIsPartOfTheStory() {
        const deadletters::ResendEntry entry{.topic = u"dlq-orders"_s,
                                             .topicId = {},
                                             .sender = u"ann"_s,
                                             .sentMs = kSentMs,
                                             .target = {u"orders"_s, 0},
                                             .ends = {1},
                                             .letters = {{0, kPlacedMs, {}, 9}}};
        auto found = m_repaired;
        found.hits.append(letterAt(1, 9));
        const Sendings sendings{{}, {{u"dlq-orders"_s, deadletters::ResendRecord({}, {}, {entry})}}};
        QCOMPARE(headline(storyOf(found, sendings), kNowMs),
                 u"Failed in billing, sent again at 14:31, failed again in billing."_s);
    }

    void aRepairDoesNotCoverAnotherFailure() {
        auto found = m_repaired;
        found.hits.append(letterAt(1, 5, "shipping"));
        QCOMPARE(headline(storyOf(found, sentBackTo({9, 9, 1})), kNowMs),
                 u"Failed in billing, sent again at 14:31, also failed in shipping."_s);
    }

    void theFailuresOfASharedIdAreCounted() {
        auto found = m_repaired;
        found.hits.append(hitAt(u"orders"_s, 6, kPlacedMs, "another order"));
        QCOMPARE(headline(storyOf(found, sentBackTo({9, 9, 1})), kNowMs),
                 u"1 message failed in billing, 1 was sent again."_s);
        found.hits << letterAt(1, 6) << letterAt(2, 7) << letterAt(3, 9);
        QCOMPARE(headline(storyOf(found, sentBackTo({9, 9, 1})), kNowMs),
                 u"3 messages failed in billing, 1 was sent again, 1 failed again."_s);
    }

    void aMissingCopyAndAnIdleGroupAreNamed() {
        auto story = storyOf({{hitAt(u"orders"_s, 5), letterAt(0, 5)}}, sentBackTo({9, 9, 1}));
        const session::GroupsSnapshot groups{{groupAt(u"invoices"_s, 3)}};
        addReaders(story, &groups);
        QVERIFY(summary(story, kNowMs).contains(u"What was sent again is not among them."));
        QCOMPARE(linesOf(story, u"O-1"_s, kNowMs).last().detail,
                 u"No consumer is running. The group is 2 offsets before it."_s);
    }

    void aCopyFromSomebodyElseIsNeitherOursNorTheCause() {
        const auto story = storyOf(m_repaired, {});
        QCOMPARE(headline(story, kNowMs), u"Failed in billing."_s);
        QVERIFY(titles(story).endsWith(u"Failed in billing | after 14:28:05 Duplicate"));
    }

    void weakEvidenceIsCalledProbable() {
        auto unlogged = sentBackTo({});
        unlogged.arrivals.clear();
        QVERIFY(titles(storyOf(m_repaired, unlogged)).endsWith(u"Probably sent again"));
        auto mixed = m_repaired;
        mixed.hits.append(hitAt(u"orders"_s, 10, kSentMs + 5, "of another producer"));
        QVERIFY(titles(storyOf(mixed, sentBackTo({8, 11, 3}))).endsWith(u"Probably sent again | 14:31:05.005 orders"));
    }

    void anOffsetThatWasUsedAgainIsNotOurs() {
        const auto story = storyOf({{hitAt(u"orders"_s, 9, kNowMs)}}, sentBackTo({9, 9, 1}));
        QCOMPARE(headline(story, kNowMs), u"Last seen in orders at 14:38."_s);
    }

    void aTerminalGetsDecodedValuesAndTimes() {
        const auto story =
            storyOf({{hitAt(u"orders"_s, 5, kPlacedMs, "{\"total\":219.60,\"note\":\"\\u001b[2J\"}")}}, {});
        const QString text = toText(story, u"O-1"_s, kNowMs);
        QVERIFY2(text.startsWith(u"14:28:05.000  orders · partition 0, offset 5\n              total: 219.60, note: "),
                 qPrintable(text));
        QVERIFY(text.endsWith(u"ID in key\n") && !text.contains(u'\x1b'));
    }

    void whatIsUnknownIsSaid() {
        auto story = storyOf({{hitAt(u"orders"_s, 5)}, {u"the trace was stopped"_s}}, {});
        addReaders(story, nullptr);
        QCOMPARE(headline(story, kNowMs), u"Last seen in orders at 14:28, but the search is incomplete."_s);
        QVERIFY(summary(story, kNowMs).contains(u"Not all consumer groups are known"));
        QVERIFY(headline(storyOf({{}, story.gaps}, {}), kNowMs).endsWith(u"but the search is incomplete."));
    }
};

SAMSA_TEST(StoryTest)
#include "story_test.moc"
