// Which dead letters count as sent, and which belong to the same message.
#include "models/deadletters/outcomes.h"
#include "models/deadletters/resend_storage.h"
#include "tests/support/test_registry.h"

#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace models;
using namespace models::deadletters;

class OutcomesTest : public QObject {
    Q_OBJECT
    static constexpr qint64 kFailedMs = 1000;

    /// The letters name these offsets of orders, and those that name the same one have the same original.
    static Letters lettersNaming(const QList<qint64>& offsets) {
        Letters read;
        read.groups.emplace_back().topic = u"orders"_s;
        for (const qint64 offset : offsets)
            read.letters.append(
                {0, read.count++, kFailedMs, 0, offset, 0, {}, {}, {}, {}, static_cast<quint64>(offset)});
        return read;
    }
    /// The dead-letter topic ended at `end` when the letter was sent.
    static ResendEntry sent(const Letter& letter, qint64 arrivedAt, qint64 end) {
        return {.topic = u"orders.DLT"_s,
                .topicId = u"id"_s,
                .run = u"r-%1"_s.arg(arrivedAt),
                .sender = u"ann"_s,
                .sentMs = kFailedMs + arrivedAt,
                .target = {u"orders"_s, 0},
                .ends = {end},
                .letters = {{letter.offset, letter.timestampMs, letter.original, arrivedAt}}};
    }
    static QList<Failure> join(const Letters& read, const QList<ResendEntry>& entries) {
        return joinLetters(read, ResendRecord(u"id"_s, u"ann"_s, entries));
    }

private slots:
    void anEntryIsReadAsItWasWritten() {
        ResendEntry entry = sent(lettersNaming({7}).letters[0], 9, 1);
        entry.letters.append({5, kFailedMs, UINT64_MAX, client::kUnknown});
        entry.letters.append({6, kFailedMs, std::nullopt, 10});
        QCOMPARE(entry.key(), "orders.DLT:id:0:0:r-9");
        QVERIFY(ResendEntry::parse(entry.key(), entry.value()) == entry);
        QVERIFY(!ResendEntry::parse(entry.key(), entry.value().replace("\"version\":1", "\"version\":2")));
    }

    void theHashOfAnOriginalNeverChanges() {
        DeadLetter failure;
        failure.topic = u"orders"_s;
        failure.partition = 1;
        failure.offset = 2;
        client::Record letter;
        letter.value = "tea";
        QCOMPARE(QString::number(*originalIdOf(failure, letter), 16), u"959483abad842ea0"_s);
        failure.timestampMs = 3;
        QCOMPARE(QString::number(*originalIdOf(failure, letter), 16), u"c044529f1dda33c8"_s);
    }

    void aNewLetterLinksToTheOld() {
        const auto read = lettersNaming({5, 5, 6, 20});
        const auto messages = join(read, {sent(read.letters[0], 20, 3)});
        QCOMPARE(messages.size(), 2);
        QCOMPARE(messages[0].letters, QList<int>({0, 1, 3}));
        QCOMPARE(messages[0].outcome, Outcome::FailedAgain);
        QCOMPARE(messages[0].letter, 3);
        QVERIFY(messages[0].resends.size() == 1 && messages[0].resends[0].isOwn);
        QCOMPARE(messages[1].outcome, Outcome::Open);
    }

    void sendingEitherLetterDealsWithTheMessage() {
        const auto read = lettersNaming({5, 20});
        for (const auto& letter : read.letters) {
            const auto messages = join(read, {sent(read.letters[0], 20, 1), sent(letter, 30, 2)});
            QVERIFY(messages.size() == 1 && !messages[0].needsSending());
            QCOMPARE(messages[0].resends.last().offset, 30);
        }
    }

    void anOlderLetterIsNoResultOfAResend() {
        // The topic was created again, so the resend has got an offset that an old letter names.
        const auto read = lettersNaming({5, 0});
        const auto messages = join(read, {sent(read.letters[0], 0, 2)});
        QVERIFY(messages.size() == 2 && !messages[0].needsSending());
        QCOMPARE(messages[1].outcome, Outcome::Open);
    }

    void restoredLettersAreKnownByTheirOriginals() {
        const auto entry = sent(lettersNaming({5}).letters[0], 20, 1);
        const ResendRecord record(u"restored"_s, u"ann"_s, {entry});
        const auto messages = joinLetters(lettersNaming({6, 5}), record);
        QVERIFY(messages.size() == 2 && messages[0].outcome == Outcome::Open && !messages[1].needsSending());
        QCOMPARE(joinLetters(lettersNaming({6, 5, 20}), record).last().outcome, Outcome::FailedAgain);
        QVERIFY(record.expiredKeys({100}).isEmpty() && record.sentRanges().isEmpty());
    }

    void whatEarlierVersionsSentStillCounts() {
        const QTemporaryDir folder;
        const QString path = folder.filePath(u"samsa.db"_s);
        const auto fill = [](store::Connection& connection) -> Result<bool> {
            for (const auto& [id, state, partition] : {std::tuple(u"a"_s, u"done"_s, 0), {u"b"_s, u"stopped"_s, 1}}) {
                TRY(connection.execute(
                    "INSERT INTO replay VALUES(?, '', 1, 500, ?, '', 'orders.DLT', '', 'orders.DLT', 0, 1, 2, 0, 0, "
                    "'', 0, ?)",
                    {id, state, uR"({"repeatedLetters":"2:5-6,2:9","newestLetterMs":1000,"sourceTopicId":"id"})"_s}));
                TRY(connection.execute("INSERT INTO replay_edits VALUES(?, 'cluster', 1, '')", {id}));
                TRY(connection.execute("INSERT INTO replay_range VALUES(?, ?, 0, 3)", {id, partition}));
                TRY(connection.execute("INSERT INTO replay_position VALUES(?, ?, 2)", {id, partition}));
            }
            return true;
        };
        constexpr int kVersionOfRecord = 15;
        auto earlier = store::migrations();
        earlier.removeIf([](const store::Migration& each) { return each.version >= kVersionOfRecord; });
        QVERIFY(store::Database::open(path, earlier).value()->run<bool>(fill).result().has_value());
        const auto database = store::Database::open(path, store::migrations()).value();
        const auto sentLetters = [&database](const QString& topicId, qint64 timestampMs) {
            const auto record =
                resendRecordOf({{}, u"cluster"_s, u"orders.DLT"_s, topicId, database.get()}, {}).value();
            QStringList places;
            for (int partition = 0; partition < 3; ++partition)
                for (int offset = 0; offset < 12; ++offset)
                    if (!record.resendsOf({partition, offset, timestampMs}).isEmpty())
                        places << u"%1:%2"_s.arg(partition).arg(offset);
            return places.join(u' ');
        };
        QCOMPARE(sentLetters(u"id"_s, kFailedMs), u"0:0 0:1 0:2 1:0 1:1 2:5 2:6 2:9"_s);
        QCOMPARE(sentLetters(u"id"_s, kFailedMs + 1), QString());
        QCOMPARE(sentLetters(u"another"_s, kFailedMs), QString());
    }
};

SAMSA_TEST(OutcomesTest)
#include "outcomes_test.moc"
