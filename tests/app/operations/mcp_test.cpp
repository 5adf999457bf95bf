// The edges of `samsa mcp` that a well-behaved client never reaches.
#include "app/mcp/bounded_answer.h"
#include "tests/support/cluster_home.h"
#include "tests/support/command.h"
#include "tests/support/test_registry.h"

#include <QJsonArray>
#include <QTcpServer>
#include <QTest>

using namespace Qt::StringLiterals;

class McpTest : public QObject {
    Q_OBJECT

    /// The lines have backticks in place of double quotes.
    static QList<QJsonObject> responsesTo(QByteArray lines, const QStringList& options = {}) {
        const tests::ClusterHome home;
        const auto outcome =
            tests::run(QStringLiteral(SAMSA_TEST_PROGRAM), QStringList{u"mcp"_s} + options, lines.replace('`', '"'));
        QList<QJsonObject> responses;
        for (const auto& line : outcome.out.split('\n'))
            if (outcome.code == 0 && !line.isEmpty())
                responses.append(QJsonDocument::fromJson(line).object());
        return responses;
    }
    static QByteArray request(const QByteArray& method, const QByteArray& parameters = "{}") {
        return "{`jsonrpc`:`2.0`,`id`:7,`method`:`" + method + "`,`params`:" + parameters + "}\r\n";
    }

private slots:
    void aBadRequestGetsAnErrorAndTheServerGoesOn_data() {
        QTest::addColumn<QByteArray>("line");
        QTest::addColumn<int>("code");
        QTest::newRow("not JSON") << "{\n"_ba << -32700;
        QTest::newRow("a batch") << "[]\n"_ba << -32600;
        QTest::newRow("too long") << QByteArray(9 << 20, '[') + '\n' << -32600;
        QTest::newRow("an unknown method") << request("resources/list") << -32601;
        QTest::newRow("a change on a read-only server") << request("tools/call", "{`name`:`apply_plan`}") << -32602;
        QTest::newRow("no capabilities")
            << request("tools/list", "{`_meta`:{`io.modelcontextprotocol/protocolVersion`:`2026-07-28`}}") << -32602;
        QTest::newRow("an unknown version")
            << request("tools/list", "{`_meta`:{`io.modelcontextprotocol/protocolVersion`:`2031-01-01`}}") << -32022;
    }
    void aBadRequestGetsAnErrorAndTheServerGoesOn() {
        QFETCH(QByteArray, line);
        QFETCH(int, code);
        const auto responses = responsesTo(line + request("ping"));
        QCOMPARE(responses.size(), 2);
        QCOMPARE(responses[0][u"error"][u"code"].toInt(), code);
        QVERIFY(!responses[0][u"id"].isNull());
        QVERIFY(responses[1][u"result"].isObject());
    }

    /// The revision 2025-03-26 demands batches, which the one before it does not.
    void aClientGetsARevisionThatItKnows() {
        const auto responses = responsesTo(request("initialize", "{`protocolVersion`:`2025-03-26`}"));
        QCOMPARE(responses.value(0)[u"result"][u"protocolVersion"].toString(), u"2024-11-05"_s);
    }

    void noToolTakesASecretOrUnlocks() {
        const auto responses = responsesTo(request("tools/list"), {u"--allow-changes"_s});
        QCOMPARE(responses.size(), 1);
        QCOMPARE(responses[0][u"result"][u"tools"].toArray().size(), 12);
        const QByteArray tools = QJsonDocument(responses[0]).toJson();
        QVERIFY(tools.contains("topic delete"));
        for (const char* word : {"user set", "connection add", "connection remove", "connection set", "unlock",
                                 "mask add", "mask remove", "show-originals"})
            QVERIFY2(!tools.contains(word), word);
    }

    void aCancelledCallGetsNoAnswer() {
        QTcpServer silent;
        QVERIFY(silent.listen(QHostAddress::LocalHost));
        const QByteArray cancel = "{`jsonrpc`:`2.0`,`method`:`notifications/cancelled`,`params`:{`requestId`:7}}";
        const auto responses =
            responsesTo(request("tools/call", "{`name`:`list_topics`}") + cancel + '\n' + request("ping"),
                        {u"-b"_s, u"127.0.0.1:%1"_s.arg(silent.serverPort())});
        QCOMPARE(responses.size(), 1);
        QCOMPARE(responses[0][u"result"], QJsonValue(QJsonObject()));
    }

    void answersAreBoundedAndMasked() {
        QJsonArray rows;
        for (int i = 0; i < 1000; ++i)
            rows.append(QJsonObject{{u"n"_s, i}, {u"text"_s, u"the password is open-sesame"_s}});
        const auto page = app::mcp::boundedAnswer({{u"rows"_s, rows}}, 300, {u"open-sesame"_s});
        QCOMPARE(page[u"rows"].toArray().size(), app::mcp::kAnswerRowsMax);
        QCOMPARE(page[u"rows"][0][u"n"].toInt(), 300);
        QCOMPARE(page[u"rows"][0][u"text"].toString(), u"the password is [secret]"_s);
        QVERIFY(page[u"omitted"][0].toString().contains(u"skipRows 500"));

        const auto cut = app::mcp::boundedAnswer({{u"schema"_s, QString(1'000'000, u'é')}}, 0, {});
        QVERIFY(QJsonDocument(cut).toJson(QJsonDocument::Compact).size() <= app::mcp::kAnswerBytesMax);
        QVERIFY(cut[u"omitted"][0].toString().contains(u"are cut"));
    }
};

SAMSA_TEST(McpTest)
#include "mcp_test.moc"
