// A list says that an ID is missing somewhere only if that is certain, and sends again only what is lost.
#include "models/base/time_zone.h"
#include "models/replay/order.h"
#include "models/search/coverage.h"
#include "models/trace/follow_up.h"
#include "models/trace/list_resend.h"
#include "models/trace/list_text.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace models;
using namespace models::trace;

class ListTraceTest : public QObject {
    Q_OBJECT
    static constexpr qint64 kFirstOrderMs = 1'798'900'085'000; // 2027-01-02 14:28:05 UTC
    static constexpr qint64 kResentMs = kFirstOrderMs + 3'600'000;
    search::TraceOrder m_order;
    search::TraceResult m_found;
    Sendings m_sendings;
    session::GroupsSnapshot m_groups;
    Story m_story;
    ListTrace m_list;

    /// Order number N is placed N minutes after the first, and has the offset N in each topic unless `offset` is given.
    search::TraceHit& add(const QString& topic, int number, int delaySeconds, qint64 offset = -1) {
        search::TraceHit hit;
        hit.topic = topic;
        hit.ids = {number};
        hit.record.partition = 0;
        hit.record.offset = offset < 0 ? number : offset;
        hit.record.timestampMs = kFirstOrderMs + number * 60'000 + delaySeconds * 1'000;
        hit.record.key = m_order.ids[number].toUtf8();
        hit.record.value = "{}";
        return m_found.hits.emplace_back(hit);
    }
    void fail(int number, qint64 failedOffset = -1, qint64 letterOffset = -1) {
        add(u"orders.DLT"_s, number, 2, letterOffset).record.headers = {
            {"__connect.errors.topic", "orders"},
            {"__connect.errors.partition", "0"},
            {"__connect.errors.offset", QByteArray::number(failedOffset < 0 ? number : failedOffset)},
            {"__connect.errors.connector.name", "billing"}};
    }
    void remove(const QString& topic, int number) {
        m_found.hits.removeIf([&](const auto& hit) { return hit.topic == topic && hit.ids.contains(number); });
    }
    void resend(int number, qint64 offset) {
        add(u"orders"_s, number, 0, offset);
        m_sendings.arrivals.append({{u"orders"_s, 0}, {offset, offset, 1}, u"orders"_s, false, kResentMs, kResentMs});
    }
    void commit(const QString& name, qint64 offset) {
        session::Group& group = m_groups.groups.emplace_back();
        group.id = name;
        group.partitions.resize(1);
        group.partitions[0].partition = {u"orders"_s, 0};
        group.partitions[0].committed = offset;
    }

    /// Returns the headline.
    QString trace(const QString& focus = {}) {
        m_story = storyOf(m_found, m_sendings);
        addReaders(m_story, &m_groups);
        m_list = listOf(m_order, m_found, m_story, focus);
        return listHeadline(m_list);
    }
    [[nodiscard]] QString groups() const {
        QStringList titles;
        for (const auto& group : m_list.groups)
            titles.append(u"%1 %2"_s.arg(groupTitle(m_list, group)).arg(group.rows));
        return titles.join(u" | ");
    }
    [[nodiscard]] QString cells(int row) const {
        QStringList texts;
        for (qsizetype column = 0; column < m_list.columns.size(); ++column)
            texts.append(cellText(m_list.rows[row], column));
        return texts.join(u'|');
    }
    [[nodiscard]] QString sent(const QList<qsizetype>& rows) const {
        const auto choice = resendChoice(m_list, m_story, rows);
        QStringList parts;
        for (const auto& part : choice.letters + choice.sources)
            parts.append(part.topic + u' ' + replay::offsetsText(part.ranges));
        return parts.join(u" | ");
    }

private slots:
    /// Of ten orders, 5 has failed, 6 is unpaid, 7 is not shipped, and 9 does not exist.
    void init() {
        QVERIFY(zone::set(u"UTC"_s));
        m_order = {};
        m_found = {};
        m_sendings = {};
        m_groups = {};
        for (int number = 0; number < 10; ++number)
            m_order.ids.append(u"O-%1"_s.arg(number));
        for (int number = 0; number < 9; ++number) {
            add(u"orders"_s, number, 0);
            add(u"mails"_s, number, 1);
            if (number != 5 && number != 6)
                add(u"payments"_s, number, 3);
            if (number < 5 || number == 8)
                add(u"deliveries"_s, number, 40);
        }
        fail(5);
    }

    void rowsAreGroupedByWhereTheyStopped() {
        QCOMPARE(trace(), u"2 of 10 IDs have no message in payments. 1 was not found."_s);
        QCOMPARE(groups(), u"Failed, no payments 1 | No payments 1 | No deliveries 1 | Not found 1 | Complete 6"_s);
        QCOMPARE(cells(0), u"2 Jan 14:28:05|14:28:06|–|14:28:08|14:28:45"_s);
        QCOMPARE(cells(5), u"2 Jan 14:33:05|14:33:06|failed|–|–"_s);
        QCOMPARE(cells(9), u"not found|–|–|–|–"_s);
    }

    void aTicketThatIsCutKeepsTheEventfulRows() {
        resend(6, 100);
        add(u"payments"_s, 6, 3'700);
        add(u"deliveries"_s, 6, 3'740);
        trace();
        QStringList ids;
        for (const auto& row : plainTableOf(m_list, {0, 1, 5, 6, 9}).rows)
            ids.append(row.cells.first().text);
        QCOMPARE(ids.mid(3), (QStringList{u"O-0"_s, u"O-1"_s}));
    }

    void aFailedRowGoesAsItsLetterAndTheOthersFromTheSameTopic() {
        trace();
        QCOMPARE(rowsToResend(m_list), (QList<qsizetype>{5, 6}));
        QCOMPARE(sent({5, 6}), u"orders.DLT 0:5 | orders 0:6"_s);
    }

    void withoutALetterTheUserChoosesAmongTheEarlierTopics() {
        trace();
        QCOMPARE(sent({7}), u"orders 0:7 | mails 0:7 | payments 0:7"_s);
    }

    void anOrderWithoutItsLastStateIsNotComplete() {
        for (const int number : {0, 1, 2, 3, 8})
            add(u"deliveries"_s, number, 90, 100 + number).record.value = "delivered";
        QVERIFY(trace().contains(u"1 has fewer messages than usual in deliveries."));
        QVERIFY2(groups().endsWith(u"Fewer messages in deliveries 1 | Not found 1 | Complete 5"), qPrintable(groups()));
    }

    void whatAColleagueMayHaveSentAgainIsLeftOut() {
        add(u"orders"_s, 6, 0, 20);
        trace();
        QVERIFY2(groups().contains(u"Duplicated, no payments 1"), qPrintable(groups()));
        QCOMPARE(rowsToResend(m_list), QList<qsizetype>{5});
    }

    void theHeadlineCountsWhatAColleagueMayHaveRepaired() {
        add(u"orders"_s, 6, 0, 20);
        add(u"payments"_s, 6, 3'700);
        add(u"deliveries"_s, 6, 3'740);
        QVERIFY(trace().contains(u" 1 has a message that was written twice."));
        QVERIFY2(groups().contains(u"Duplicated, complete 1"), qPrintable(groups()));
    }

    void aRareTopicIsNotMissingFromTheOthers() {
        add(u"refunds"_s, 0, 50);
        QCOMPARE(trace(), u"2 of 10 IDs have no message in payments. 1 was not found."_s);
        QVERIFY2(groups().endsWith(u"Ends in deliveries 5 | Ends in refunds 1"), qPrintable(groups()));
    }

    void aTopicThatTheUserNamedIsExpected() {
        m_found.hits.removeIf([](const auto& hit) { return hit.topic != u"orders"; });
        m_order.topics = {u"orders"_s, u"payments"_s};
        m_found.coverages = {{u"orders"_s}, {u"payments"_s}};
        QCOMPARE(trace(), u"9 of 10 IDs have no message in payments. 1 was not found."_s);
    }

    void anUnsearchedTopicHasQuestionMarks() {
        search::Coverage payments{u"payments"_s};
        payments.heldBack = {0};
        m_found.coverages = {payments};
        QVERIFY(trace().endsWith(u"The results of 3 are unknown. 1 topic was not searched in full."));
        QCOMPARE(cells(9), u"–|–|–|?|–"_s);
        QCOMPARE(cells(6), u"2 Jan 14:34:05|14:34:06|–|?|–"_s);
        QVERIFY(cellDoubt(m_list.columns[3], m_list.rows[6].cells[3]).contains(u"open transaction"));
        QVERIFY2(groups().contains(u"Unknown in payments 1"), qPrintable(groups()));
        QVERIFY(!rowsToResend(m_list).contains(6));
    }

    void aMessageThatRetentionDeletedIsNotMissing() {
        remove(u"payments"_s, 0);
        search::Coverage payments{u"payments"_s};
        payments.oldestMs.insert(0, kFirstOrderMs + 30'000);
        m_found.coverages = {payments};
        QCOMPARE(trace(), u"2 of 10 IDs have no message in payments. The result of 1 is unknown. 1 was not found."_s);
        QVERIFY(m_list.notes.value(0).endsWith(u"earlier messages were deleted."));
        QCOMPARE(cellText(m_list.rows[0], 3), u"?"_s);
        QCOMPARE(rowsToResend(m_list), (QList<qsizetype>{5, 6}));
    }

    void anOrderThatIsStillUnreadIsNotSentAgain() {
        remove(u"payments"_s, 8);
        remove(u"deliveries"_s, 8);
        commit(u"billing"_s, 8);
        commit(u"abandoned"_s, 0);
        QCOMPARE(trace(), u"3 of 10 IDs have no message in payments. 1 of them is not yet read. 1 was not found."_s);
        QVERIFY2(groups().contains(u"Not yet read by billing, no payments 1"), qPrintable(groups()));
        QCOMPARE(rowsToResend(m_list), (QList<qsizetype>{5, 6}));
    }

    void aResendShowsItsOutcomeAndIsNotRepeated() {
        resend(6, 20);
        trace();
        QCOMPARE(rowsToResend(m_list), QList<qsizetype>{5});
        QCOMPARE(sent({5, 6}), u"orders.DLT 0:5"_s);

        resend(5, 21);
        fail(5, 21, 30);
        add(u"payments"_s, 6, 3'600);
        QCOMPARE(trace(u"payments"_s), u"1 of 10 IDs has no message in payments. Of the 2 that were sent again, 1 "
                                       "failed. 1 was not found."_s);
        QCOMPARE(cells(6), u"2 Jan 14:34:05, sent again|14:34:06|–|15:34:05|–"_s);
        QVERIFY2(groups().startsWith(u"Failed again, no payments 1"), qPrintable(groups()));
    }

    /// Dead letters calls such a message open, and the two pages must agree.
    void aResendThatFailsForTheFirstTimeHasNotFailedAgain() {
        resend(6, 20);
        fail(6, 20, 30);
        QVERIFY(trace().contains(u"1 was sent again, and failed."));
        QVERIFY2(groups().startsWith(u"Failed, no payments 2"), qPrintable(groups()));
    }

    void messagesThatDifferOnlyInTheirHeadersAreNoDuplicates() {
        for (auto& hit : m_found.hits)
            hit.record.key = "same";
        trace();
        QCOMPARE(sent({6}), u"orders 0:6"_s);
    }

    void aFollowUpAddsEachMessageOnce() {
        const auto earlier = m_found;
        m_found = {};
        add(u"orders"_s, 8, 0);
        add(u"payments"_s, 6, 3'600);
        QCOMPARE(merged(earlier, m_found).hits.size(), earlier.hits.size() + 1);
        QVERIFY(hasNoNewGaps(earlier, m_found));
        m_found.gaps = {u"payments could not be read"_s};
        QCOMPARE(merged(earlier, m_found).gaps, m_found.gaps);
    }
};

SAMSA_TEST(ListTraceTest)
#include "list_trace_test.moc"
