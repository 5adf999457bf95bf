// Support work on a pasted list, in the real window and on the command line. kcat checks what was sent.
#include "tests/app/workspace_rig.h"
#include "tests/support/test_registry.h"

#include <QClipboard>

using namespace Qt::StringLiterals;

class TraceListTest : public QObject {
    Q_OBJECT
    using Rig = tests::WorkspaceRig;
    static constexpr int kOrders = 30, kClicksMax = 6;

    static QByteArray linesFor(const QList<int>& numbers) {
        QByteArray lines;
        for (const int number : numbers)
            lines += u"ORD-%1\t{\"orderId\":\"ORD-%1\",\"email\":\"buyer%1@example.org\"}\n"_s.arg(number).toUtf8();
        return lines;
    }

    /// Orders 3 and 4 have failed, and 7 is unpaid without a dead letter.
    static QString plantShop(Rig& rig) {
        const QString key = rig.startCluster(u"shop"_s);
        rig.openWindow();
        QList<int> all(kOrders);
        std::iota(all.begin(), all.end(), 0);
        QList<int> paid = all;
        paid.removeIf([](int number) { return number == 3 || number == 4 || number == 7; });
        rig.createTopic(key, u"orders"_s, 1, linesFor(all));
        rig.createTopic(key, u"mails"_s, 1, linesFor(all));
        rig.createTopic(key, u"orders.DLT"_s, 1);
        for (const int number : {3, 4})
            rig.kcat(key,
                     u"-P -K\t -t orders.DLT -H __connect.errors.topic=orders -H __connect.errors.partition=0 "
                     "-H __connect.errors.offset=%1 -H __connect.errors.connector.name=billing"_s.arg(number)
                         .split(u' '),
                     linesFor({number}));
        rig.createTopic(key, u"payments"_s, 1, linesFor(paid));
        UNTIL(rig.services().masks(key)->isLoaded());
        rig.main().go({key, u"overview"_s, {}, {}});
        return key;
    }

    /// As a spreadsheet copies it, in another case, and with an ID that does not exist.
    static QString pastedColumn() {
        QString column;
        for (int number = 0; number < kOrders; ++number)
            column += u"ord-%1\r\n"_s.arg(number);
        return column + u"ord-999\r\n"_s;
    }

    static void pasteAndTrace(Rig& rig, tests::CountingUser& user) {
        user.open(u"Trace"_s);
        QGuiApplication::clipboard()->setText(pastedColumn());
        auto* field = rig.find<QLineEdit>(u"IDs"_s);
        QTest::keySequence(field, QKeySequence::Paste);
        QTest::keyClick(field, Qt::Key_Return);
        ++user.steps;
        user.read(uR"(^3 of 31 IDs have no message in payments\. 1 was not found\.$)"_s);
    }

    static QByteArray resentKeys(Rig& rig, const QString& key) {
        return rig.kcat(key, u"-C -e -q -t orders -o %1 -f %k,"_s.arg(kOrders).split(u' '));
    }

private slots:
    void fromAColumnToTheResentOrdersTakesSixClicks() {
        Rig::attempt([](Rig& rig) {
            const QString key = plantShop(rig);
            tests::CountingUser user(rig.desk());
            pasteAndTrace(rig, user);
            QVERIFY(user.row("Traced IDs", u"ord-999"_s).contains(u"not found"_s));
            user.press(u"Send 3 again…"_s);
            user.read(u"^2 messages will be sent to orders again"_s);
            user.read(uR"(This is step 1 of 2\. A plan for 1 message of orders follows\.)"_s);
            user.confirm();
            user.read(u"^1 message will be sent to orders again.* This is step 2 of 2"_s);
            user.read(uR"(This plan is for ord-7\.)"_s);
            user.confirm();
            UNTIL(resentKeys(rig, key) == "ORD-3,ORD-4,ORD-7,");
            qInfo("%d clicks", user.steps);
            QVERIFY(user.steps <= kClicksMax);

            user.read(uR"(^3 of 31 IDs have no message in payments\. 3 were sent again\.)"_s);
            QVERIFY(!rig.action(u"trace.send"_s)->isEnabled());
            rig.kcat(key, u"-P -K\t -t payments"_s.split(u' '), linesFor({3, 4, 7}));
            user.read(uR"(^30 of 31 IDs have a message in payments\. 3 were sent again\.)"_s);
            user.press(u"Sent again, complete"_s);
            QCOMPARE(user.rows("Traced IDs").size(), 3);
        });
    }

    void anOrderThatWasPaidMeanwhileIsNotSentAgain() {
        Rig::attempt([](Rig& rig) {
            const QString key = plantShop(rig);
            tests::CountingUser user(rig.desk());
            pasteAndTrace(rig, user);
            // A stream processor keeps the timestamp of its input, so only the offset shows that this payment is new.
            REQUIRE(tests::samsa({u"send"_s, u"-t"_s, u"payments"_s, u"--key"_s, u"ORD-7"_s, u"{}"_s, u"--yes"_s,
                                  u"--timestamp"_s, u"1 h ago"_s, u"-c"_s, u"shop"_s})
                        .code == 0);
            user.press(u"Send 3 again…"_s);
            user.read(u"^2 messages will be sent to orders again"_s);
            user.confirm();
            user.read(uR"(^2 of 31 IDs have no message in payments\. 2 were sent again\.)"_s);
            QVERIFY(rig.desk().dialog() == nullptr);
            QCOMPARE(resentKeys(rig, key), "ORD-3,ORD-4,");
        });
    }

    void readingARowDoesNotChangeWhatIsSent() {
        Rig::attempt([](Rig& rig) {
            plantShop(rig);
            tests::CountingUser user(rig.desk());
            pasteAndTrace(rig, user);
            user.select("Traced IDs", uR"(ord-12\|)"_s);
            user.read(u"^Last seen in payments"_s);
            QCOMPARE(rig.action(u"trace.send"_s)->text(), u"Send 3 again…"_s);
            user.press(u"Failed, no payments"_s);
            user.read(u"^Failed in billing"_s);
            QCOMPARE(rig.action(u"trace.send"_s)->text(), u"Send 2 again…"_s);
            rig.trigger(u"trace.copyIds"_s);
            QCOMPARE(QGuiApplication::clipboard()->text(), u"ord-3\nord-4"_s);
        });
    }

    void caseAndTimesNarrowATrace() {
        Rig::attempt([](Rig& rig) {
            const QString key = plantShop(rig);
            tests::CountingUser user(rig.desk());
            const auto trace = [&](QMap<QString, QString> view) {
                view.insert({{u"text"_s, pastedColumn()}, {u"do"_s, u"run"_s}});
                rig.main().go({key, u"trace"_s, {}, view});
            };
            trace({{u"case"_s, u"exact"_s}});
            user.read(u"^None of the 31 IDs was found"_s);
            trace({{u"since"_s, u"yesterday afternoon"_s}});
            user.read(u"^3 of 31 IDs"_s);
            QCOMPARE(rig.find<QLineEdit>(u"Since"_s)->text(), u"yesterday 12:00"_s);
            trace({{u"until"_s, u"yesterday afternoon"_s}});
            user.read(u"^None of the 31 IDs was found in this period"_s);
            QCOMPARE(rig.find<QLineEdit>(u"Until"_s)->text(), u"yesterday 18:00"_s);
        });
    }

    void aCustomerLeadsToAllOfTheirOrders() {
        Rig::attempt([](Rig& rig) {
            const QString key = plantShop(rig);
            rig.createTopic(key, u"carts"_s, 1,
                            "a\t{\"orderId\":\"ORD-3\",\"by\":\"ada@example.org\"}\n"
                            "b\t{\"orderId\":\"ORD-5\",\"by\":\"Ada@Example.org\"}\n");
            rig.main().go({key, u"trace"_s, {}, {{u"text"_s, u"ada@example.org"_s}, {u"do"_s, u"run"_s}}});
            tests::CountingUser user(rig.desk());
            user.press(u"all 2 of orderId"_s);
            user.read(u"^1 of 2 IDs has no message in payments"_s);
        });
    }

    void theCommandPrintsOneLineForEachId() {
        Rig::attempt([](Rig& rig) {
            plantShop(rig);
            QFile file(rig.path(u"ids.txt"_s));
            QVERIFY(file.open(QIODevice::WriteOnly));
            file.write(pastedColumn().toUtf8());
            file.close();
            const auto traced =
                tests::samsa({u"trace"_s, u"--ids"_s, file.fileName(), u"--json"_s, u"-c"_s, u"shop"_s});
            QCOMPARE(traced.code, 0);
            const auto lines = traced.out.trimmed().split('\n');
            QCOMPARE(lines.size(), kOrders + 1);
            QCOMPARE(lines[0], R"({"id":"ord-0","topics":{"orders":1,"mails":1,"payments":1}})");
            QCOMPARE(lines[3], R"({"id":"ord-3","topics":{"orders":1,"mails":1,"orders.DLT":1},"failed":true})");
            QCOMPARE(lines.last(), R"({"id":"ord-999","topics":{}})");
            QVERIFY2(traced.err.contains("3 of 31 IDs have no message in payments."), traced.err);
        });
    }
};

SAMSA_TEST(TraceListTest)
#include "trace_list_test.moc"
