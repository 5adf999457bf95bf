// The five jobs on the sample. Each begins on the overview, takes at most five clicks, and is verified with kcat.
#include "tests/app/workspace_rig.h"
#include "tests/support/test_registry.h"

#include <QClipboard>

using namespace Qt::StringLiterals;

class FiveJobsTest : public QObject {
    Q_OBJECT
    static constexpr int kClicksMax = 5;
    const QString m_key = u"local:demo"_s;
    std::unique_ptr<tests::WorkspaceRig> m_rig;

    /// Reads without a login. It waits only briefly for more messages, because the shop never stops writing.
    QString read(const QString& options) {
        const QString servers = m_rig->services().local.cluster(u"demo"_s)->bootstrapServers;
        return QString::fromUtf8(
            tests::run(u"kcat"_s, u"-C -e -q -X fetch.wait.max.ms=10 -b %1 %2"_s.arg(servers, options).split(u' '))
                .out);
    }
    QStringList keysOf(const QString& topic) { return read(u"-f %k, -t "_s + topic).split(u',', Qt::SkipEmptyParts); }
    /// The value of the message that the window shows.
    QString shownMessage() {
        UNTIL(m_rig->main().place().kind == u"messages" && m_rig->main().page()->link().view.contains(u"offset"_s));
        const auto link = m_rig->main().page()->link();
        return read(u"-c 1 -t %1 -p %2 -o %3"_s.arg(link.name, link.view[u"partition"_s], link.view[u"offset"_s]));
    }
    void picture(const QString& step) {
        if (const QString folder = qEnvironmentVariable("SAMSA_TEST_PICTURES"); !folder.isEmpty())
            m_rig->main().grab().save(u"%1/%2-%3.png"_s.arg(folder, QLatin1String(QTest::currentTestFunction()), step));
    }

    void doJob(const std::function<void(tests::CountingUser&)>& job) {
        while (auto* dialog = m_rig->desk().dialog())
            dialog->dismiss();
        m_rig->main().go({m_key, u"overview"_s, {}, {}});
        tests::CountingUser user(m_rig->desk());
        try {
            job(user);
        } catch (const tests::Stuck& stuck) {
            picture(u"stuck"_s);
            QFAIL(qPrintable(stuck.what + u"\nThe window says: "_s + user.text().simplified()));
        }
        picture(u"end"_s);
        qInfo("%d clicks", user.steps);
        QVERIFY(user.steps <= kClicksMax);
    }

private slots:
    void initTestCase() {
        m_rig = std::make_unique<tests::WorkspaceRig>();
        m_rig->openWindow();
        tests::Desk::button(m_rig->main().page(), u"Start the sample"_s)->click();
        QTRY_VERIFY_WITH_TIMEOUT(!m_rig->services().demo.progress().order.isEmpty(), 120'000);
        QCOMPARE(m_rig->main().place().kind, u"overview"_s);
    }
    void cleanupTestCase() { m_rig.reset(); }

    void findAnOrder() {
        doJob([this](tests::CountingUser& user) {
            const QString order = m_rig->services().demo.progress().order;
            user.press(u"Find anything"_s);
            user.enter("Find anything", order);
            user.activate("Timeline", uR"(\|orders\|)"_s);
            QVERIFY(shownMessage().contains(order));
        });
    }

    void giveReadAccess() {
        doJob([this](tests::CountingUser& user) {
            user.open(u"Access"_s);
            user.press(u"Give access…"_s);
            user.write("User", u"reporting"_s);
            user.write("Topic", u"orders"_s);
            user.read(u"Then the client can do the whole job"_s);
            picture(u"preview"_s);
            user.press(u"Create login and give access"_s);
            user.showTab("Client library", 1);
            user.press(u"Copy"_s);

            QFile settings(m_rig->path(u"reporting.conf"_s));
            QVERIFY(settings.open(QIODevice::WriteOnly));
            settings.write(QGuiApplication::clipboard()->text().toUtf8());
            settings.close();
            const auto consume = [&settings](const QString& arguments) {
                return tests::run(u"kcat"_s, QStringList{u"-F"_s, settings.fileName()} + arguments.split(u' '));
            };
            const auto allowed = consume(u"-c 1 -G reporting orders"_s);
            QVERIFY2(allowed.out.contains("orderId"), allowed.err);
            const auto refused = consume(u"-c 1 -C -t payments"_s);
            QVERIFY2(refused.out.isEmpty() && refused.err.contains("authorization failed"), refused.err);
        });
    }

    void turnOnCompaction() {
        doJob([this](tests::CountingUser& user) {
            QCOMPARE(keysOf(u"customers"_s).size(), 3'000);
            user.open(u"customers"_s, u"Settings"_s);
            user.tick(u"Keep the latest for each key"_s);
            user.read(u"3,?000 messages become 300"_s);
            picture(u"preview"_s);
            user.press(u"Review 2 changes…"_s);
            user.confirm(u"customers"_s);
            QTRY_COMPARE_WITH_TIMEOUT(keysOf(u"customers"_s).size(), 300, 120'000);
        });
    }

    void sendAFailedMessageAgain() {
        doJob([this](tests::CountingUser& user) {
            const QString order = QRegularExpression(uR"(O-\d+)"_s).match(read(u"-c 1 -t orders.DLT"_s)).captured();
            QVERIFY(!order.isEmpty());
            QVERIFY(!keysOf(u"payments"_s).contains(order));
            user.press(u"Open dead letters"_s);
            user.write("Filter by key, value or login", order);
            user.press(u"Send 1 again…"_s);
            user.read(u"^warehouse$"_s);
            user.read(u"It will get the message a second time"_s);
            picture(u"plan"_s);
            user.press(u"Send 1 to orders"_s);
            user.read(u"^1 message was read by billing"_s);
            picture(u"result"_s);
            user.press(u"Show the message"_s);
            QVERIFY(shownMessage().contains(order));
            QCOMPARE(read(u"-t orders"_s).count(order), 2);
            QTRY_COMPARE_WITH_TIMEOUT(keysOf(u"payments"_s).count(order), 1, 60'000);
        });
    }

    /// It comes last, because a group counts as stalled only after it has been watched for a while.
    void reachTheGroupThatIsBehind() {
        doJob([this](tests::CountingUser& user) {
            QTRY_VERIFY_WITH_TIMEOUT(user.text().contains(u"Stalled"), 180'000);
            picture(u"overview"_s);
            user.press(u"See why"_s);
            QCOMPARE(m_rig->main().place().name, u"accounting"_s);
            const QString committed = user.row("Lag by partition", u"refunds.*stalled"_s).value(3).remove(u',');
            const QString next = read(u"-c 1 -t refunds -p 0 -o "_s + committed);
            QVERIFY2(next.endsWith(u";damaged\n"), qPrintable(next));
            QTRY_VERIFY_WITH_TIMEOUT(user.text().contains(u"Its value is plain text."), 30'000);
        });
    }

    void theSampleCountsTheJobsAsItsStories() {
        const auto* stories = m_rig->desk().window->sample().footActions(m_key).first();
        QTRY_COMPARE_WITH_TIMEOUT(stories->data().toString(), u"5 of 5"_s, 30'000);
    }

    void skipTheMessageOfTheStalledGroup() {
        doJob([this](tests::CountingUser& user) {
            user.press(u"See why"_s);
            user.press(u"Skip it…"_s);
            user.press(u"Pause sample data"_s);
            user.read(u"Keep the group's consumers stopped"_s);
            picture(u"paused"_s);
            user.press(u"Show the plan"_s);
            user.confirm(u"accounting"_s);
            UNTIL(read(u"-t refunds.DLT"_s).contains(u";damaged"));
        });
    }
};

SAMSA_TEST(FiveJobsTest)
#include "five_jobs_test.moc"
