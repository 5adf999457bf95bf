// Failed messages of Spring and Kafka Connect on a real cluster: grouped by what went wrong, with the stack trace of
// one, handed over to be sent back, and marked when they were.
#include "models/masking/cluster_masks.h"
#include "models/session/cluster_session.h"
#include "models/store/database.h"
#include "tests/support/failed_messages.h"
#include "tests/support/fake_page_context.h"
#include "tests/support/process_cluster.h"
#include "tests/support/test_registry.h"
#include "ui/deadletters/dead_letters_page.h"
#include "ui/theme/style.h"
#include "ui/widgets/label.h"
#include "ui/widgets/table_view.h"

#include <QLineEdit>
#include <QMenu>
#include <QPlainTextEdit>
#include <QTemporaryDir>
#include <QTest>
#include <QTreeWidget>

using namespace models;
using namespace Qt::StringLiterals;
using ui::deadletters::DeadLettersPage;
using ui::deadletters::LetterTable;

namespace {
constexpr int kWaitMs = 60'000;
}

class DeadLettersPageTest : public QObject {
    Q_OBJECT
private slots:
    void aLetterAheadOfThisClockKeepsItsMark() {
        const ui::deadletters::SentMarks marks({replay::SentBack{{0, 0, 1}, 100, {}, 500}});
        deadletters::Letter letter;
        letter.offset = 0;
        letter.timestampMs = 500;
        QCOMPARE(marks.whenMs(letter), 100);
        letter.timestampMs = 501;
        QCOMPARE(marks.whenMs(letter), -1);
    }
    void theNewestTimeCounts() {
        const auto back = [](qint64 first, qint64 until, qint64 whenMs) {
            return replay::SentBack{{0, first, until}, whenMs, {}};
        };
        const ui::deadletters::SentMarks marks({back(5, 7, 300), back(0, 10, 200), back(8, 12, 100)});
        const auto at = [&marks](qint64 offset, qint64 timestampMs) {
            deadletters::Letter letter;
            letter.offset = offset;
            letter.timestampMs = timestampMs;
            return marks.whenMs(letter);
        };
        QCOMPARE(at(4, 50), 200);
        QCOMPARE(at(5, 50), 300);
        QCOMPARE(at(7, 50), 200);
        QCOMPARE(at(9, 50), 200);
        QCOMPARE(at(10, 50), 100);
        QCOMPARE(at(12, 50), -1);
        QCOMPARE(at(10, 150), -1); // of a topic that was made anew
    }

    void groupsReadsAndHandsOver() {
        ui::theme::install(ui::theme::make(ui::theme::Scheme::Light));
        tests::ProcessCluster cluster(1, 1);
        QVERIFY2(cluster.start(), cluster.logs().c_str());
        const QByteArray servers = QByteArray::fromStdString(cluster.bootstrap());
        using Failed = tests::FailedMessages;
        Failed failed(servers);
        QVERIFY(failed.topic("orders.DLT", 1));
        for (int i = 0; i < 3; ++i)
            QVERIFY(failed.send("orders.DLT", "o-" + QByteArray::number(i), "{\"amount\":-1}",
                                Failed::spring("orders", i, 40 + i, "java.lang.IllegalStateException")));
        QVERIFY(failed.send("orders.DLT", "o-9", "{}", Failed::connect("orders", 1, 77)));
        QVERIFY(failed.send("orders.DLT", "fine", "{}", {}));

        QTemporaryDir home;
        const auto database = store::Database::open(home.filePath(QStringLiteral("samsa.db"))).value();
        session::SessionConfig settings;
        settings.key = settings.name = QStringLiteral("here");
        settings.client.bootstrapServers = QString::fromUtf8(servers);
        session::ClusterSession session(settings);
        JobRunner jobs;
        replay::SelectionStore shelf;
        tests::FakePageContext context;
        const auto hidesAmount = std::make_shared<std::atomic<bool>>(false);
        const auto loadMasks = [hidesAmount] {
            masking::Masks loaded{.key = QByteArray(32, 'k')};
            if (*hidesAmount)
                loaded.rules.append({u"old"_s, u"value.amount"_s});
            return loaded;
        };
        masking::ClusterMasks masks(settings.key, settings.name, loadMasks, nullptr);
        DeadLettersPage page(context, &session, {&jobs, &shelf, database, &masks});
        page.resize(1200, 800);
        page.show();
        session.connectToCluster();
        QTRY_COMPARE_WITH_TIMEOUT(session.state(), session::SessionState::Connected, kWaitMs);
        page.open({QStringLiteral("here"), QStringLiteral("deadletters"), QStringLiteral("orders.DLT"), {}});

        const auto views = page.findChildren<ui::widgets::TableView*>();
        const auto view = [&views](const char* name) {
            return *std::find_if(views.begin(), views.end(),
                                 [name](const auto* one) { return one->accessibleName() == QLatin1String(name); });
        };
        auto* groups = view("What went wrong");
        auto* letters = view("Failed messages");
        QTRY_COMPARE_WITH_TIMEOUT(groups->model()->rowCount(), 2, kWaitMs);
        const auto cell = [](const ui::widgets::TableView* table, int row, int column) {
            return table->source()->index(row, column).data().toString();
        };
        QCOMPARE(cell(groups, 0, 0),
                 QStringLiteral("IllegalStateException")); // the cause, not what the container wraps around it
        QCOMPARE(cell(groups, 0, 1), QStringLiteral("orders"));
        QCOMPARE(cell(groups, 0, 2), QStringLiteral("billing"));
        QCOMPARE(cell(groups, 0, 3), QStringLiteral("3"));
        QCOMPARE(cell(groups, 1, 2), QStringLiteral("orders-sink"));
        QTRY_COMPARE(letters->model()->rowCount(), 3);
        QCOMPARE(cell(letters, 1, LetterTable::FromOffsetColumn), u"41"_s);
        const QStringList exported =
            letters->textOf(ui::widgets::TableView::Format::Csv, false).section(u'\n', 2, 2).split(u',');
        QCOMPARE(exported.first(2), (QStringList{u"0"_s, u"1"_s}));
        QVERIFY2(QDateTime::fromString(exported[2], Qt::ISODateWithMs).isValid(), qPrintable(exported[2]));
        const auto text = [&page](const QString& name) {
            const auto all = page.findChildren<QPlainTextEdit*>();
            return *std::ranges::find(all, name, &QWidget::accessibleName);
        };
        auto* trace = text(u"Stack trace"_s);
        const auto* payload = page.findChild<QTreeWidget*>();
        const auto amount = [payload] {
            const auto found = payload->findItems(u"amount"_s, Qt::MatchRecursive);
            return found.isEmpty() ? QString() : found.first()->text(1);
        };
        // No letter is selected, so none is shown or edited.
        QVERIFY(!payload->isVisible() && trace->toPlainText().isEmpty());
        for (const auto& id : {u"deadletters.edit"_s, u"deadletters.open"_s, u"deadletters.copy"_s})
            QVERIFY(!context.registry.find(id)->isEnabled());
        auto* send = context.registry.find(u"deadletters.send"_s);
        QCOMPARE(send->text(), u"Send 3 again…"_s);
        // Send back takes only what the filter leaves.
        const auto fields = page.findChildren<QLineEdit*>();
        auto* filter = *std::ranges::find_if(fields, &QWidget::isVisible);
        filter->setText(cell(letters, 1, LetterTable::KeyColumn));
        QTRY_COMPARE(send->text(), u"Send 1 again…"_s);
        filter->setText(u"o-9"_s); // It failed in another way than the selected group.
        QTRY_COMPARE(cell(letters, 0, LetterTable::KeyColumn), u"o-9"_s);
        filter->setText(u"amount\":-1"_s);
        QTRY_COMPARE(letters->model()->rowCount(), 3);
        filter->clear();
        QTRY_COMPARE(letters->model()->rowCount(), 3);
        letters->selectKey(u"0:1"_s);
        QTRY_VERIFY_WITH_TIMEOUT(payload->isVisible() && amount() == u"-1", kWaitMs);
        QCOMPARE(page.location().view.value(u"selected"_s), u"0:1"_s);
        QTRY_VERIFY2_WITH_TIMEOUT(trace->toPlainText().contains(QStringLiteral("Billing.java:41")),
                                  qPrintable(trace->toPlainText()), kWaitMs);
        context.registry.find(QStringLiteral("deadletters.copy"))->trigger();
        QVERIFY(
            context.copied.startsWith(QLatin1String("java.lang.IllegalStateException\namount must not be negative\n")));

        QTRY_COMPARE(send->text(), u"Send 1 again…"_s);
        send->trigger();
        QCOMPARE(context.wentInNewTab.kind, QStringLiteral("copy"));
        const auto selection = shelf.find(context.wentInNewTab.view.value(QStringLiteral("selection")));
        QVERIFY(selection && selection->deadLetters);
        QCOMPARE(selection->ranges, (QList<replay::Range>{{0, 1, 2}}));
        context.registry.find(QStringLiteral("deadletters.edit"))->trigger();
        QCOMPARE(context.wentInNewTab.name, QStringLiteral("orders"));
        QCOMPARE(context.wentInNewTab.view.value(QStringLiteral("from")), QStringLiteral("orders.DLT"));

        // What went back by itself is known from then on, whoever asks.
        replay::ReplayStore store(database);
        const auto noted = replay::noteSentBack(store, settings.client, QStringLiteral("orders.DLT"), 0, 1);
        QVERIFY2(noted.has_value(), noted ? "" : qPrintable(noted.error().toString()));
        page.open({QStringLiteral("here"), QStringLiteral("deadletters"), QStringLiteral("orders.DLT"), {}});
        QTRY_COMPARE_WITH_TIMEOUT(cell(groups, 0, 4), QStringLiteral("1"), kWaitMs);
        QTRY_VERIFY(!cell(letters, 1, LetterTable::SentColumn).isEmpty());
        QVERIFY(cell(letters, 0, LetterTable::SentColumn).isEmpty());

        // What another tab sent back is marked on returning, and is not offered again.
        page.hide();
        QVERIFY(replay::noteSentBack(store, settings.client, u"orders.DLT"_s, 0, 2).has_value());
        page.show();
        QTRY_COMPARE_WITH_TIMEOUT(cell(groups, 0, 4), u"2"_s, kWaitMs);
        QVERIFY(cell(letters, 0, LetterTable::SentColumn).isEmpty() &&
                !cell(letters, 1, LetterTable::SentColumn).isEmpty() &&
                !cell(letters, 2, LetterTable::SentColumn).isEmpty());
        letters->clearSelection();
        QTRY_COMPARE(send->text(), u"Send 1 again…"_s);
        send->trigger();
        QCOMPARE(shelf.find(context.wentInNewTab.view.value(u"selection"_s))->ranges,
                 (QList<replay::Range>{{0, 0, 1}}));

        // A topic lists the letters of its dead-letter topic, and they go back from there.
        QVERIFY(failed.topic("orders", 50));
        for (int i = 0; i < 21; ++i)
            QVERIFY(failed.send("orders", "one-key", "{}", i == 0 ? Failed::connect("old", 0, 1) : Failed::Headers()));
        page.open({u"here"_s, u"deadletters"_s, u"orders"_s, {}});
        QTRY_COMPARE_WITH_TIMEOUT(send->text(), u"Send 1 again…"_s, kWaitMs);
        QCOMPARE(page.location().name, u"orders"_s);
        send->trigger();
        QCOMPARE(shelf.find(context.wentInNewTab.view.value(u"selection"_s))->topic, u"orders.DLT"_s);

        // A link names the topic of its letter, because both topics have this offset.
        letters->selectKey(u"0:0"_s);
        QCOMPARE(page.location().view.value(u"in"_s), u"orders.DLT"_s);

        // With several of those, it is only sampled, and points to them.
        QVERIFY(failed.topic("orders-dlq", 1));
        const auto says = [&page](const QString& words) {
            return std::ranges::any_of(page.findChildren<ui::widgets::PlainLabel*>(), [&words](const auto* label) {
                return label->isVisible() && label->text().contains(words);
            });
        };
        QTRY_VERIFY_WITH_TIMEOUT(says(u"None of its newest 20 messages"_s) && says(u"orders-dlq"_s), kWaitMs);
        QVERIFY(!send->isEnabled() && payload->topLevelItemCount() == 0);
        context.registry.find(u"deadletters.related"_s)->trigger();
        auto* menu = page.findChild<QMenu*>();
        menu->actions().first()->trigger();
        QCOMPARE(context.went.name, menu->actions().first()->text());
        menu->close();
        context.registry.find(u"deadletters.readAll"_s)->trigger();
        QTRY_COMPARE_WITH_TIMEOUT(letters->model()->rowCount(), 1, kWaitMs);

        // A restored tab selects its letter, in whichever group that is.
        page.open({u"here"_s, u"deadletters"_s, u"orders.DLT"_s, {{u"selected"_s, u"0:3"_s}}});
        QTRY_VERIFY_WITH_TIMEOUT(trace->toPlainText().contains(u"no schema"), kWaitMs);
        QCOMPARE(letters->selectedKeys(), QStringList{u"0:3"_s});

        // The inspector follows the masks of the letter's original topic, whatever the two are called.
        QVERIFY(failed.send("orders-dlq", "o-1", "{\"amount\":4711}", Failed::connect("old", 0, 2)));
        const ui::shell::Location letter{u"here"_s, u"deadletters"_s, u"orders-dlq"_s, {{u"selected"_s, u"0:0"_s}}};
        page.open(letter);
        QTRY_COMPARE_WITH_TIMEOUT(amount(), u"4711"_s, kWaitMs);
        *hidesAmount = true;
        masks.reload();
        QTRY_COMPARE_WITH_TIMEOUT(payload->topLevelItemCount(), 0, kWaitMs);
        page.open(letter);
        QTRY_VERIFY_WITH_TIMEOUT(!amount().isEmpty(), kWaitMs);
        QVERIFY(amount() != u"4711");
        QTRY_COMPARE_WITH_TIMEOUT(cell(letters, 0, LetterTable::MaskColumn), u"value.amount"_s, kWaitMs);
        QVERIFY(letters->textOf(ui::widgets::TableView::Format::Csv, false).contains(u"maskedFields"));
        filter->setText(u"4711"_s);
        QTRY_COMPARE(letters->model()->rowCount(), 0);
    }
};

SAMSA_TEST(DeadLettersPageTest)
#include "dead_letters_page_test.moc"
