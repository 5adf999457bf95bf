// The page Dead letters on a real cluster: what it lists, what its ticks send, and what it says became of each message.
#include "models/audit/audit_log.h"
#include "models/client/record_reader.h"
#include "models/masking/saved_masks.h"
#include "models/operations/harm.h"
#include "models/workbench/session_target.h"
#include "tests/support/failed_messages.h"
#include "tests/support/fake_page_context.h"
#include "tests/support/process_cluster.h"
#include "tests/support/test_registry.h"
#include "tests/ui/deadletters/desk.h"
#include "ui/deadletters/causes_card.h"
#include "ui/deadletters/dead_letters_page.h"
#include "ui/deadletters/letter_evidence.h"
#include "ui/deadletters/resending.h"
#include "ui/theme/style.h"
#include "ui/widgets/dialog.h"
#include "ui/widgets/doubt.h"
#include "ui/widgets/label.h"
#include "ui/widgets/table_view.h"

#include <QCheckBox>
#include <QClipboard>
#include <QComboBox>
#include <QLineEdit>
#include <QMenu>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QTemporaryDir>
#include <QTest>
#include <QTreeWidget>

using namespace models;
using namespace tests::letters;
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;
using ui::deadletters::CauseTable;
using Failed = tests::FailedMessages;

namespace {

const QByteArray kException = "java.lang.IllegalStateException";

QString causeCell(const Desk& desk, int row, int column) {
    return desk.causes()->model()->index(row, column).data().toString();
}

} // namespace

#define VERIFY_AT(desk, condition) QVERIFY2(condition, qPrintable((desk).said()))

class DeadLettersPageTest : public QObject {
    Q_OBJECT
    tests::ProcessCluster m_cluster{1, 1};
    QByteArray m_servers;
    std::unique_ptr<Failed> m_failed;

    /// What a consumer of the topic's only partition sees.
    [[nodiscard]] QList<client::Record> contentOf(const QString& topic) const {
        QList<client::Record> all;
        auto reader = client::RecordReader::open(settingsOf(m_servers, false).client, topic, true, true);
        if (!reader || !(*reader)->assign({{0, 0}}))
            return all;
        for (const QDeadlineTimer deadline(kWaitMs); !deadline.hasExpired();) {
            const auto batch = (*reader)->poll(1000, 4 << 20, 200ms);
            if (batch)
                all += batch->records;
            if (!batch || !batch->endReached.isEmpty())
                break;
        }
        return all;
    }

    /// Writes the dead letter of a message, as the group billing would.
    bool reject(const QByteArray& topic, const client::Record& message) {
        auto headers = Failed::spring(topic, 0, message.offset, kException);
        for (auto& [name, value] : headers)
            if (name == "kafka_dlt-original-timestamp")
                value = Failed::big<qint64>(message.timestampMs);
        return m_failed->send((topic + ".DLT").constData(), *message.key, *message.value, headers);
    }

    /// Makes a topic with the orders o-0, o-1 and so on, on all of which billing has failed.
    bool makeFailedOrders(const QByteArray& topic, int count) {
        bool isDone = m_failed->topic(topic.constData(), 1) && m_failed->topic((topic + ".DLT").constData(), 1);
        for (int i = 0; i < count; ++i)
            isDone = isDone && m_failed->send(topic.constData(), "o-" + QByteArray::number(i), "{\"amount\":-1}", {});
        for (const auto& message : contentOf(QString::fromUtf8(topic)))
            isDone = isDone && reject(topic, message);
        return isDone && commit(topic, count);
    }

    [[nodiscard]] bool commit(const QByteArray& topic, qint64 offset) const {
        std::array<char, 256> reason{};
        auto* conf = rd_kafka_conf_new();
        rd_kafka_conf_set(conf, "bootstrap.servers", m_servers.constData(), reason.data(), reason.size());
        rd_kafka_conf_set(conf, "group.id", "billing", reason.data(), reason.size());
        auto* consumer = rd_kafka_new(RD_KAFKA_CONSUMER, conf, reason.data(), reason.size());
        auto* list = rd_kafka_topic_partition_list_new(1);
        rd_kafka_topic_partition_list_add(list, topic.constData(), 0)->offset = offset;
        const bool isDone = QTest::qWaitFor([&] { return rd_kafka_commit(consumer, list, 0) == 0; }, kWaitMs);
        rd_kafka_topic_partition_list_destroy(list);
        rd_kafka_destroy(consumer);
        return isDone;
    }

private slots:
    void initTestCase() {
        ui::theme::install(ui::theme::make(ui::theme::Scheme::Light));
        QVERIFY2(m_cluster.start(), m_cluster.logs().c_str());
        m_servers = QByteArray::fromStdString(m_cluster.bootstrap());
        m_failed = std::make_unique<Failed>(m_servers);
    }
    void cleanupTestCase() { m_failed.reset(); }

    void theHeadlineIsCalmOnlyIfEveryMessageWasRead() {
        const auto headline = [](const deadletters::OutcomeCounts& counts, bool isComplete = true) {
            ui::deadletters::Listing listing;
            listing.failures.counts = counts;
            return ui::deadletters::headlineOf(listing, isComplete);
        };
        QCOMPARE(headline({.read = 3}), u"Nothing is left to send."_s);
        QCOMPARE(headline({.read = 3}, false), u"None of the listed messages is left to send."_s);
        QCOMPARE(headline({.read = 3, .unknown = 1}), u"The outcome of 1 message is unknown."_s);
        QCOMPARE(headline({.waiting = 2, .read = 3}), u"2 messages are waiting to be read."_s);
        QCOMPARE(headline({.open = 2, .waiting = 9}, false), u"At least 2 messages failed."_s);
        QCOMPARE(headline({.read = 8, .failedAgain = 5}),
                 u"5 messages failed. These were sent again and failed again."_s);
    }

    void listsByCauseAndInspects() {
        QVERIFY(m_failed->topic("orders.DLT", 1));
        for (int i = 0; i < 3; ++i)
            QVERIFY(m_failed->send("orders.DLT", "o-" + QByteArray::number(i), "{\"amount\":-1}",
                                   Failed::spring("orders", i, 40 + i, kException)));
        QVERIFY(m_failed->send("orders.DLT", "o-9", "{}", Failed::connect("orders", 1, 77)));
        QVERIFY(m_failed->send("orders.DLT", "fine", "{}", {}));
        Desk desk(m_servers, u"orders.DLT"_s);
        auto* letters = desk.letters();
        VERIFY_AT(desk, desk.comesToSay(u"4 messages failed."_s));
        QCOMPARE(causeCell(desk, 0, CauseTable::CauseColumn), u"amount must not be negative"_s);
        // It is the cause, and not what the container wraps around it.
        QCOMPARE(causeCell(desk, 0, CauseTable::ExceptionColumn), u"IllegalStateException"_s);
        QCOMPARE(causeCell(desk, 0, CauseTable::OpenColumn), u"3"_s);
        QCOMPARE(causeCell(desk, 1, CauseTable::ConsumerColumn), u"orders-sink"_s);
        for (const int column : {CauseTable::WaitingColumn, CauseTable::ReadColumn, CauseTable::FailedAgainColumn})
            QTRY_VERIFY(desk.causes()->isColumnHidden(column));
        QCOMPARE(letters->model()->rowCount(), 3);
        for (const int column : {LetterTable::SenderColumn, LetterTable::SentColumn, LetterTable::NoteColumn})
            QVERIFY(letters->isColumnHidden(column));
        QCOMPARE(desk.cell(u"o-1"_s, LetterTable::FromOffsetColumn), u"41"_s);
        const QStringList exported = letters->textOf(TableView::Format::Csv, false).section(u'\n', 1, 1).split(u',');
        QVERIFY2(QDateTime::fromString(exported[1], Qt::ISODateWithMs).isValid(), qPrintable(exported.join(u'|')));

        const auto* trace = desk.named<QPlainTextEdit>(u"Stack trace"_s, false);
        const auto* payload = desk.page->findChild<QTreeWidget*>();
        const auto amount = [payload] {
            const auto found = payload->findItems(u"amount"_s, Qt::MatchRecursive);
            return found.isEmpty() ? QString() : found.first()->text(1);
        };
        // No letter is selected, so none is shown or edited.
        QVERIFY(!payload->isVisible() && trace->toPlainText().isEmpty());
        for (const auto& name : {u"edit"_s, u"open"_s, u"copy"_s})
            QVERIFY(!desk.action(name)->isEnabled());
        const auto* send = desk.action(u"send"_s);
        QCOMPARE(send->text(), u"Send 3 again…"_s);
        desk.filter()->setText(u"o-9"_s); // It failed in another way than the selected cause.
        QCOMPARE(desk.cell(u"o-9"_s, LetterTable::OutcomeColumn), u"Open"_s);
        QCOMPARE(send->text(), u"Send 1 again…"_s);
        desk.filter()->setText(u"amount\":-1"_s);
        QCOMPARE(letters->model()->rowCount(), 3);
        desk.filter()->clear();

        // Reading a letter changes no tick, and Space does.
        letters->selectKey(u"0:1"_s);
        QTRY_VERIFY_WITH_TIMEOUT(payload->isVisible() && amount() == u"-1", kWaitMs);
        QCOMPARE(send->text(), u"Send 3 again…"_s);
        QTest::keyClick(letters, Qt::Key_Space);
        QCOMPARE(send->text(), u"Send 2 again…"_s);
        QCOMPARE(desk.cellOf(u"o-1"_s, LetterTable::TickColumn).data(Qt::CheckStateRole).toInt(), Qt::Unchecked);
        desk.named<QCheckBox>(u"Tick all"_s)->click();
        QVERIFY(!send->isEnabled());
        desk.named<QCheckBox>(u"Tick all"_s)->click();
        QCOMPARE(send->text(), u"Send 3 again…"_s);
        QCOMPARE(desk.page->location().view.value(u"selected"_s), u"0:1"_s);
        QTRY_VERIFY_WITH_TIMEOUT(trace->toPlainText().contains(u"Billing.java:41"), kWaitMs);
        desk.action(u"copy"_s)->trigger();
        QVERIFY(desk.context.copied.startsWith(u"java.lang.IllegalStateException\namount must not be negative\n"));
        desk.action(u"edit"_s)->trigger();
        QCOMPARE(desk.context.wentInNewTab.name, u"orders"_s);
        QCOMPARE(desk.context.wentInNewTab.view.value(u"from"_s), u"orders.DLT"_s);

        // A topic lists the letters of its dead-letter topic, and a link names the topic of its letter.
        QVERIFY(m_failed->topic("orders", 50));
        for (int i = 0; i < 21; ++i)
            QVERIFY(
                m_failed->send("orders", "one-key", "{}", i == 0 ? Failed::connect("old", 0, 1) : Failed::Headers()));
        desk.open(u"orders"_s);
        QTRY_COMPARE_WITH_TIMEOUT(send->text(), u"Send 3 again…"_s, kWaitMs);
        QCOMPARE(desk.page->location().name, u"orders"_s);
        letters->selectKey(u"0:0"_s);
        QCOMPARE(desk.page->location().view.value(u"in"_s), u"orders.DLT"_s);

        // With several of those, it is only sampled, and points to them.
        QVERIFY(m_failed->topic("orders-dlq", 1));
        VERIFY_AT(desk, desk.comesToSay(u"in another topic"_s) && desk.said().contains(u"orders-dlq"));
        QVERIFY(!send->isEnabled() && payload->topLevelItemCount() == 0);
        desk.action(u"related"_s)->trigger();
        auto* menu = desk.page->findChild<QMenu*>();
        menu->actions().first()->trigger();
        QCOMPARE(desk.context.went.name, menu->actions().first()->text());
        menu->close();
        QVERIFY(desk.press(u"Read the whole topic"_s));
        QTRY_COMPARE_WITH_TIMEOUT(letters->model()->rowCount(), 1, kWaitMs);

        // A restored tab selects its letter, whatever its cause is.
        desk.open(u"orders.DLT"_s, {{u"selected"_s, u"0:3"_s}});
        QTRY_VERIFY_WITH_TIMEOUT(trace->toPlainText().contains(u"no schema"), kWaitMs);
        QCOMPARE(letters->selectedKeys(), QStringList{u"0:3"_s});

        // The inspector follows the masks of the letter's original topic, whatever the two are called.
        QVERIFY(m_failed->send("orders-dlq", "o-1", "{\"amount\":4711}", Failed::connect("old", 0, 2)));
        desk.open(u"orders-dlq"_s, {{u"selected"_s, u"0:0"_s}});
        QTRY_COMPARE_WITH_TIMEOUT(amount(), u"4711"_s, kWaitMs);
        *desk.hidesAmount = true;
        desk.masks.reload();
        QTRY_COMPARE_WITH_TIMEOUT(payload->topLevelItemCount(), 0, kWaitMs);
        desk.open(u"orders-dlq"_s, {{u"selected"_s, u"0:0"_s}});
        QTRY_VERIFY_WITH_TIMEOUT(!amount().isEmpty(), kWaitMs);
        QVERIFY(amount() != u"4711");
        QTRY_COMPARE_WITH_TIMEOUT(desk.cell(u"o-1"_s, LetterTable::MaskColumn),
                                  u"value.amount, headers.__connect.errors.exception.message, "
                                  "headers.__connect.errors.exception.stacktrace"_s,
                                  kWaitMs);
        QVERIFY(letters->textOf(TableView::Format::Csv, false).contains(u"maskedFields"));
        desk.filter()->setText(u"4711"_s);
        QTRY_COMPARE(letters->model()->rowCount(), 0);
    }

    void copiesForATicketWithoutPersonalData() {
        QVERIFY(m_failed->topic("parcels.DLT", 1));
        auto headers = Failed::connect("parcels", 1, 77);
        headers[5].second = "no route to im winkel 7";
        QVERIFY(m_failed->send("parcels.DLT", "P-1", "{\"street\":\"Im Winkel 7\",\"total\":987.25}", headers));
        Desk desk(m_servers, u"parcels.DLT"_s);
        const auto copied = [&desk] {
            QGuiApplication::clipboard()->clear();
            return desk.press(u"Copy"_s) ? QGuiApplication::clipboard()->text() : desk.said();
        };
        VERIFY_AT(desk, desk.comesToSay(u"1 message failed in"_s) && desk.press(u"Copy for a ticket…"_s));
        QString text = copied();
        QVERIFY2(text.contains(u"P-1") && text.contains(u"987.25") && text.contains(u"original-offset: 77") &&
                     text.count(u"no route to [address 1]"_s) == 2 && !text.contains(u"winkel", Qt::CaseInsensitive),
                 qPrintable(text));

        VERIFY_AT(desk, desk.press(u"Copy for a ticket…"_s) && desk.comesToSay(u"1 value was removed."_s));
        const auto* fields = desk.named<QTreeWidget>(u"Fields to remove"_s);
        fields->findItems(u"value.street"_s, Qt::MatchExactly).first()->setCheckState(0, Qt::Unchecked);
        fields->findItems(u"value.total"_s, Qt::MatchExactly).first()->setCheckState(0, Qt::Checked);
        text = copied();
        QVERIFY2(text.contains(u"Im Winkel 7") && !text.contains(u"987.25"), qPrintable(text));
    }

    void aTicketTakesTheTickedRowsAndNotTheOneInTheInspector() {
        QVERIFY(m_failed->topic("crates.DLT", 1));
        for (const char* key : {"K-1", "K-2", "K-3"})
            QVERIFY(m_failed->send("crates.DLT", key, "{}", Failed::connect("crates", 0, key[2] - '0')));
        Desk desk(m_servers, u"crates.DLT"_s);
        VERIFY_AT(desk, desk.comesToSay(u"3 messages failed in"_s));
        QTRY_COMPARE(desk.letters()->shownCount(), 3);
        desk.clickTick(u"K-3"_s);
        QVERIFY(desk.letters()->selectKey(u"0:0"_s));
        VERIFY_AT(desk, desk.press(u"Copy for a ticket…"_s) && desk.press(u"Copy"_s));
        const QString text = QGuiApplication::clipboard()->text();
        QVERIFY2(text.contains(u"K-1") && text.contains(u"K-2") && !text.contains(u"K-3"), qPrintable(text));
    }

    void whatFailedAgainNamesItsCauseAndStaysInTheEvidence() {
        models::deadletters::Failures failures;
        failures.read.groups.resize(1);
        failures.byGroup.resize(1);
        for (const auto& [error, outcome] : {std::pair(u"Unknown currency"_s, models::deadletters::Outcome::Read),
                                             {u"Credit limit"_s, models::deadletters::Outcome::FailedAgain}}) {
            const int index = static_cast<int>(failures.messages.size());
            failures.read.letters.append({.offset = index, .key = {}, .message = error});
            failures.messages.append(
                {.letter = index, .letters = {index}, .outcome = outcome, .resends = {{.run = u"r-1"_s}}});
            failures.byGroup[0].add(outcome);
        }
        const ui::deadletters::Listing listing(failures);
        QCOMPARE(listing.causes.first().error, u"Credit limit"_s);
        QCOMPARE(listing.causes.first().otherErrors, 0);
        QCOMPARE(withRestOfTheirRuns({listing.rows[0]}, listing.rows), (QList{listing.rows[1], listing.rows[0]}));
    }

    void aWithheldLetterIsNoBlankRow() {
        QVERIFY(m_failed->topic("old.DLT", 1));
        QVERIFY(m_failed->send("old.DLT", "o-1", "{\"amount\":47", Failed::connect("old", 0, 2)));
        Desk desk(m_servers, u"old.DLT"_s);
        *desk.hidesAmount = true;
        desk.masks.reload();
        QTRY_COMPARE_WITH_TIMEOUT(desk.cell(u"(withheld)"_s, LetterTable::OutcomeColumn), u"Open"_s, kWaitMs);
        QCOMPARE(causeCell(desk, 0, CauseTable::CauseColumn), u"Withheld, because it could not be masked"_s);
    }

    void aTrialFailsAgainAndARepairIsRead() {
        QVERIFY(makeFailedOrders("paid", 12));
        Desk desk(m_servers, u"paid.DLT"_s);
        VERIFY_AT(desk, desk.comesToSay(u"12 messages failed in billing."_s) && desk.press(u"Send 12 again…"_s));
        VERIFY_AT(desk, desk.comesToSay(u"12 messages will be sent to paid again"_s));
        VERIFY_AT(desk, desk.said().contains(u"o-0, o-1") && desk.said().contains(u"Readers\nbilling"));
        desk.keepPicture(u"plan"_s);
        VERIFY_AT(desk, desk.press(u"Try 10 first"_s) && desk.comesToSay(u"10 messages are waiting for billing."_s));
        QTRY_COMPARE_WITH_TIMEOUT(desk.cell(u"o-0"_s, LetterTable::OutcomeColumn), u"Waiting"_s, kWaitMs);
        QCOMPARE(desk.cell(u"o-0"_s, LetterTable::SenderColumn), u"you"_s);
        // The header of an export also names the columns that do not fit beside the result.
        QTRY_VERIFY(desk.letters()->textOf(TableView::Format::Tsv, false).contains(u"Sent by\tWhen\tNote"));

        // The group reads all ten, and rejects nine of them. Nobody presses F5.
        auto messages = contentOf(u"paid"_s);
        QCOMPARE(messages.size(), 22);
        for (const auto& message : messages.sliced(13))
            QVERIFY(reject("paid", message));
        QVERIFY(commit("paid", messages.last().offset + 1));
        const QString outcomes = u"9 messages failed again. 1 message was read by billing."_s;
        VERIFY_AT(desk, desk.comesToSay(outcomes));
        const auto labels = desk.window.findChildren<ui::widgets::PlainLabel*>();
        QCOMPARE((*std::ranges::find(labels, outcomes, &QLabel::text))->accessibleDescription(), u"Failed again"_s);
        VERIFY_AT(desk,
                  desk.comesToSay(u"11 messages failed in billing. 9 of them were sent again and failed again."_s));
        QCOMPARE(desk.letters()->model()->rowCount(), 12);
        QCOMPARE(desk.cell(u"o-0"_s, LetterTable::OutcomeColumn), u"Read"_s);
        QCOMPARE(desk.cell(u"o-1"_s, LetterTable::OutcomeColumn), u"Failed again"_s);
        QCOMPARE(desk.cell(u"o-1"_s, LetterTable::NoteColumn), u"Sent unchanged"_s);
        QCOMPARE(causeCell(desk, 0, CauseTable::FailedAgainColumn), u"9"_s);
        QVERIFY(!desk.causes()->isColumnHidden(CauseTable::FailedAgainColumn));
        QTRY_VERIFY_WITH_TIMEOUT(desk.named<ui::widgets::Doubt>(u"Read"_s), kWaitMs); // It follows the header's layout.
        QVERIFY(desk.named<ui::widgets::Doubt>(u"Read"_s)->accessibleDescription().contains(u"committed"));
        VERIFY_AT(desk, desk.offers(u"Plan the other 2"_s)); // The new letters have not joined the open plan.
        desk.keepPicture(u"result"_s);

        // The new letter links to the old one.
        QVERIFY(desk.press(u"Close"_s));
        desk.letters()->selectKey(u"0:1"_s);
        VERIFY_AT(desk, desk.comesToSay(u"Failure 2 of 2"_s));
        QCOMPARE(desk.page->location().view.value(u"selected"_s), u"0:12"_s);
        desk.keepPicture(u"inspector"_s);
        VERIFY_AT(desk, desk.press(u"Earlier dead letter"_s) && desk.comesToSay(u"Failure 1 of 2"_s));
        QCOMPARE(desk.page->location().view.value(u"selected"_s), u"0:1"_s);

        QVERIFY(desk.press(u"Send 11 again…"_s) && desk.press(u"Edit…"_s));
        QTRY_VERIFY(desk.named<QLineEdit>(u"Path"_s) != nullptr);
        desk.named<QLineEdit>(u"Path"_s)->setText(u"value.amount"_s);
        desk.named<QLineEdit>(u"New value"_s)->setText(u"12"_s);
        desk.named<QLineEdit>(u"Name of the repair"_s)->setText(u"Positive amounts"_s);
        VERIFY_AT(desk, desk.comesToSay(u"Preview of"_s));
        const auto tables = desk.window.findChild<ui::widgets::Dialog*>()->findChildren<TableView*>();
        QCOMPARE(tables.size(), 1);
        QTRY_VERIFY(tables.first()->model()->index(0, 0).data().toString().startsWith(u"o-"));
        desk.keepPicture(u"repair"_s);
        VERIFY_AT(desk, desk.press(u"Use"_s) && desk.comesToSay(u"value.amount = 12"_s));
        // The saved repair is offered in the next plan, and is not applied unasked.
        QVERIFY(desk.press(u"Close"_s) && desk.press(u"Send 11 again…"_s));
        auto* repairs = desk.named<QComboBox>(u"Repair"_s);
        QTRY_COMPARE_WITH_TIMEOUT(repairs->itemText(1), u"Positive amounts"_s, kWaitMs);
        QCOMPARE(repairs->currentText(), u"None"_s);
        QTest::keyClick(repairs, Qt::Key_Down);
        VERIFY_AT(desk, desk.press(u"Send 11 to paid"_s) && desk.comesToSay(u"11 messages are waiting for billing."_s));
        messages = contentOf(u"paid"_s);
        QCOMPARE(messages.size(), 33);
        for (const auto& message : messages.sliced(22))
            QCOMPARE(*message.value, "{\"amount\":12}");
        QVERIFY(commit("paid", messages.last().offset + 1));
        VERIFY_AT(desk, desk.comesToSay(u"Nothing is left to send."_s));
        QCOMPARE(desk.cell(u"o-1"_s, LetterTable::NoteColumn), u"Repaired"_s);
        QVERIFY(!desk.action(u"send"_s)->isEnabled());
    }

    void anotherCauseClosesTheResult() {
        QVERIFY(makeFailedOrders("sorted", 2));
        QVERIFY(m_failed->send("sorted.DLT", "o-9", "{}", Failed::connect("sorted", 0, 77)));
        Desk desk(m_servers, u"sorted.DLT"_s);
        VERIFY_AT(desk, desk.press(u"Send 2 again…"_s) && desk.press(u"Send 2 to sorted"_s));
        VERIFY_AT(desk, desk.comesToSay(u"2 messages are waiting for billing."_s));
        QTRY_COMPARE_WITH_TIMEOUT(desk.cell(u"o-0"_s, LetterTable::OutcomeColumn), u"Waiting"_s, kWaitMs);
        QVERIFY(desk.offers(u"Close"_s));
        desk.causes()->selectRow(desk.causes()->selectionModel()->isRowSelected(0) ? 1 : 0);
        QTRY_VERIFY(!desk.offers(u"Close"_s));
        QTRY_VERIFY_WITH_TIMEOUT(desk.offers(u"Send 1 again…"_s), kWaitMs);
    }

    void whatAColleagueSentGoesOnlyOnRequest() {
        QVERIFY(makeFailedOrders("shipped", 3));
        Desk desk(m_servers, u"shipped.DLT"_s);
        {
            Desk colleague(m_servers, u"shipped.DLT"_s);
            const QString selection = colleague.selections.put({u"shipped.DLT"_s, {}, {{0, 0, 1}}, 1});
            colleague.open(u"shipped.DLT"_s, {{u"selection"_s, selection}});
            VERIFY_AT(colleague, colleague.press(u"Send 1 to shipped"_s) && colleague.comesToSay(u"is waiting"_s));
        }
        QTRY_COMPARE_WITH_TIMEOUT(desk.cell(u"o-0"_s, LetterTable::OutcomeColumn), u"Waiting"_s, kWaitMs);
        desk.clickTick(u"o-0"_s);
        desk.clickTick(u"o-1"_s);
        desk.clickTick(u"o-2"_s);
        VERIFY_AT(desk, desk.press(u"Send 1 again…"_s) && desk.comesToSay(u"Nothing will be sent."_s));
        desk.clickTick(u"o-1"_s); // The open plan follows the ticks.
        VERIFY_AT(desk, desk.comesToSay(u"1 message will be sent"_s) && desk.press(u"Close"_s));
        desk.window.resize(kNarrow);
        QTRY_VERIFY(desk.causes()->isColumnHidden(CauseTable::BarColumn));
        VERIFY_AT(desk, desk.press(u"Send 2 again…"_s) && desk.comesToSay(u"1 dead letter is left out because"_s));
        QVERIFY(desk.window.findChild<ui::widgets::Dialog*>() != nullptr && desk.offers(u"Send 1 to shipped"_s));
        desk.keepPicture(u"dialog"_s);
        QVERIFY(desk.press(u"Show"_s));
        QCOMPARE(desk.letters()->model()->rowCount(), 1);
        QCOMPARE(desk.cell(u"o-0"_s, LetterTable::OutcomeColumn), u"Waiting"_s);
        desk.keepPicture(u"left-out"_s);
        VERIFY_AT(desk, desk.press(u"Include them"_s) && desk.comesToSay(u"2 messages will be sent"_s));

        // The plan moves beside the rows when there is room.
        desk.window.resize(kWide);
        QTRY_VERIFY(desk.page->findChild<QComboBox*>() != nullptr);
        VERIFY_AT(desk, desk.comesToSay(u"Messages that were already sent again are included."_s));
        VERIFY_AT(desk, desk.press(u"Send 2 to shipped"_s) && desk.comesToSay(u"2 messages were sent"_s));
        QByteArrayList keys;
        for (const auto& message : contentOf(u"shipped"_s).sliced(3))
            keys << *message.key;
        QCOMPARE(keys, (QByteArrayList{"o-0", "o-0", "o-1"}));

        // The window announces the result only if the page does not show it.
        QVERIFY(!desk.context.tasks.isEmpty());
        const auto progress = desk.context.tasks.last().progress;
        QVERIFY(progress().finished && progress().outcome.text.isEmpty());
        desk.page->hide();
        QVERIFY(!progress().outcome.text.isEmpty());
    }

    void anOpenPlanDropsWhatAColleagueSends() {
        QVERIFY(makeFailedOrders("packed", 3));
        Desk desk(m_servers, u"packed.DLT"_s);
        VERIFY_AT(desk, desk.press(u"Send 3 again…"_s) && desk.comesToSay(u"3 messages will be sent"_s));
        Desk colleague(m_servers, u"packed.DLT"_s);
        const QString selection = colleague.selections.put({u"packed.DLT"_s, {}, {{0, 0, 1}}, 1});
        colleague.open(u"packed.DLT"_s, {{u"selection"_s, selection}});
        VERIFY_AT(colleague, colleague.press(u"Send 1 to packed"_s));
        VERIFY_AT(desk, desk.comesToSay(u"2 messages will be sent"_s));
        QCOMPARE(desk.cellOf(u"o-0"_s, LetterTable::TickColumn).data(Qt::CheckStateRole).toInt(), Qt::Unchecked);
    }

    void theResultDoesNotOfferWhatWasLeftOut() {
        QVERIFY(makeFailedOrders("noted", 2));
        Desk desk(m_servers, u"noted.DLT"_s);
        {
            Desk colleague(m_servers, u"noted.DLT"_s);
            const QString selection = colleague.selections.put({u"noted.DLT"_s, {}, {{0, 0, 1}}, 1});
            colleague.open(u"noted.DLT"_s, {{u"selection"_s, selection}});
            VERIFY_AT(colleague, colleague.press(u"Send 1 to noted"_s) && colleague.comesToSay(u"is waiting"_s));
        }
        QTRY_COMPARE_WITH_TIMEOUT(desk.cell(u"o-0"_s, LetterTable::OutcomeColumn), u"Waiting"_s, kWaitMs);
        desk.clickTick(u"o-0"_s);
        VERIFY_AT(desk, desk.press(u"Send 2 again…"_s) && desk.comesToSay(u"1 dead letter is left out because"_s));
        VERIFY_AT(desk, desk.press(u"Send 1 to noted"_s) && desk.comesToSay(u"1 message was sent"_s));
        VERIFY_AT(desk, !desk.offers(u"Plan the other 1"_s));
    }

    void aHarmNeedsItsCheckBox() {
        QVERIFY(m_failed->topic("aged", 1) && m_failed->topic("aged.DLT", 1));
        client::Record expired;
        expired.offset = 7;
        expired.timestampMs = 1'000'000'000'000;
        expired.key = expired.value = "old";
        QVERIFY(reject("aged", expired));
        Desk desk(m_servers, u"aged.DLT"_s);
        VERIFY_AT(desk, desk.press(u"Send 1 again…"_s) && desk.comesToSay(u"1 message will be sent"_s));
        VERIFY_AT(desk, !desk.offers(u"Send 1 to aged"_s));
        const auto box = [&desk](const QString& text) {
            const auto boxes = desk.page->findChildren<QCheckBox*>();
            const auto found = std::ranges::find(boxes, text, &QCheckBox::text);
            return found != boxes.end() && (*found)->isVisible() ? *found : nullptr;
        };
        const QString consent = operations::consentText(operations::HarmKind::Expiry);
        QTRY_VERIFY(box(consent) != nullptr);
        desk.keepPicture(u"harm"_s);
        box(consent)->click();
        QVERIFY(desk.offers(u"Send 1 to aged"_s));

        box(u"Keep timestamps"_s)->click(); // That avoids the harm.
        QTRY_VERIFY_WITH_TIMEOUT(box(consent) == nullptr, kWaitMs);
        VERIFY_AT(desk, desk.press(u"Send 1 to aged"_s) && desk.comesToSay(u"1 message was sent"_s));
        QVERIFY(contentOf(u"aged"_s).value(0).timestampMs > expired.timestampMs);
    }

    void productionNeedsTheUnlockAndTheName() {
        QVERIFY(makeFailedOrders("billed", 2));
        Desk desk(m_servers, u"billed.DLT"_s, true);
        VERIFY_AT(desk, desk.press(u"Send 2 again…"_s) && desk.comesToSay(u"2 messages will be sent"_s));
        VERIFY_AT(desk, desk.said().contains(u"read-only until you unlock it") && !desk.offers(u"Send 2 to billed"_s));
        desk.keepPicture(u"production"_s);
        desk.session.setReadOnly(false);
        VERIFY_AT(desk, !desk.offers(u"Send 2 to billed"_s));
        auto* name = desk.named<QLineEdit>(u"Type \u201cbilled\u201d to confirm."_s);
        VERIFY_AT(desk, name != nullptr);
        QTest::keyClicks(name, u"billed"_s);
        QTest::keyClick(name, Qt::Key_Return);
        VERIFY_AT(desk, desk.comesToSay(u"2 messages were sent to billed again."_s));
        QCOMPARE(contentOf(u"billed"_s).size(), 4);
    }

    void unknownHeadersLeadToNamingThem() {
        QVERIFY(m_failed->topic("custom.DLT", 1) &&
                m_failed->send("custom.DLT", "k", "{}", {{"failed-topic", "custom"}}));
        Desk desk(m_servers, u"custom.DLT"_s);
        VERIFY_AT(desk, desk.comesToSay(u"No dead letters in custom.DLT"_s));
        QTRY_VERIFY(desk.offers(u"Name the failure headers…"_s));
        desk.keepPicture(u"empty"_s);
        QVERIFY(m_failed->send("custom.DLT", "k", "{}", Failed::connect("custom", 0, 0)));
        VERIFY_AT(desk, desk.comesToSay(u"1 message failed in orders-sink."_s));
    }
};

SAMSA_TEST(DeadLettersPageTest)
#include "dead_letters_page_test.moc"
