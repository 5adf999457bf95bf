// What is posted to a webhook, and what happens when that fails.
#include "models/alerts/webhook_sender.h"
#include "tests/support/test_registry.h"
#include "tests/support/webhook_server.h"

#include <QElapsedTimer>
#include <QJsonArray>
#include <QSignalSpy>
#include <QTest>

using namespace models::alerts;
using namespace Qt::StringLiterals;
using tests::HttpServer;

class WebhookTest : public QObject {
    Q_OBJECT
    static QJsonDocument payload(const QString& text, PayloadFormat format) {
        const Rule rule = defaultRule(models::problems::Problem::Kind::Lag, text);
        return QJsonDocument::fromJson(payloadOf(makeEvent(text, rule, Status::Firing, text, 0), format));
    }

private slots:
    void namesStayTextInSlack() {
        const auto json = payload(u"<!channel>\n*a* &"_s, PayloadFormat::Slack);
        QVERIFY(!json.toJson().contains('<'));
        QCOMPARE(json[u"mrkdwn"], QJsonValue(false));
        QCOMPARE(json[u"blocks"][1][u"text"][u"type"].toString(), u"plain_text");
        QCOMPARE(json[u"blocks"][1][u"text"][u"text"].toString(), u"&lt;!channel&gt; *a* &amp;");
        const auto huge = payload(QString(40'000, u'&'), PayloadFormat::Slack);
        for (const int block : {0, 1})
            QVERIFY(huge[u"blocks"][block][u"text"][u"text"].toString().size() <= 3000);
    }

    void namesStayTextInTeams() {
        const auto json = payload(u"[a](b) {{{DATE(0)}}"_s, PayloadFormat::Teams);
        const auto run = json[u"attachments"][0][u"content"][u"body"][1][u"inlines"][0];
        QCOMPARE(run[u"type"].toString(), u"TextRun");
        QCOMPARE(run[u"text"].toString(), u"[a](b) { { {DATE(0)}}");
        QVERIFY(!json.toJson().contains("\"TextBlock\""));
    }

    void urlsMustBeEncryptedOrLocal() {
        QVERIFY(checkWebhookUrl(u"https://example.org/a"_s));
        for (const auto& url : {u"http://example.org/a"_s, u"file:///a"_s, u""_s})
            QVERIFY(!checkWebhookUrl(url));
    }

    void headersAreCheckedWithoutRepeatingThem() {
        QCOMPARE(parseWebhookHeaders(u"\nAuthorization:Bearer a:b \r\nX-Team: 1\n"_s).value(),
                 (QStringList{u"Authorization: Bearer a:b"_s, u"X-Team: 1"_s}));
        for (const auto& text : {u"s3cret"_s, u"s3cret:"_s, u"A b: s3cret"_s, u"A: s3cret\rB: c"_s, u"A: s3cret•"_s,
                                 u"content-length: s3cret"_s, u"A: s3cret"_s.repeated(2000)}) {
            const auto headers = parseWebhookHeaders(text);
            QVERIFY2(!headers && !headers.error().toString().contains(u"s3cret"), qPrintable(text.left(30)));
        }
    }

    void retriesInOrderAndGivesUp() {
        const tests::WebhookServer elsewhere;
        const tests::WebhookServer server({HttpServer::reply(500, "no /token/s3cret here"), HttpServer::reply(503, {}),
                                           HttpServer::reply(502, {}), HttpServer::reply(404, "no_service"),
                                           "HTTP/1.1 307 X\r\nLocation: " + elsewhere.url().toStdString() + "\r\n\r\n",
                                           "HTTP/1.1 429 X\r\nRetry-After: 1\r\n\r\n"});
        WebhookSender sender;
        sender.setRetryDelaysMs({1});
        sender.setWebhook(Webhook{PayloadFormat::Json, server.url()});
        QList<std::pair<Delivery, QString>> attempts;
        connect(&sender, &WebhookSender::attempted, this,
                [&](const QString&, Delivery delivery, const QString& error) { attempts.append({delivery, error}); });
        QElapsedTimer elapsed;
        elapsed.start();
        for (const QChar name : u"abcd"_s) {
            Event event = testEvent(name);
            event.timeMs -= name == u'a' ? WebhookSender::kUndeliveredMaxMs : 0;
            sender.send(event);
        }
        QTRY_COMPARE_WITH_TIMEOUT(sender.queuedCount(), 0, 60'000);
        const decltype(attempts) expected{{Delivery::Failed, u"HTTP 500"_s},
                                          {Delivery::Retrying, u"HTTP 503"_s},
                                          {Delivery::Retrying, u"HTTP 502"_s},
                                          {Delivery::Failed, u"HTTP 404 (no_service)"_s},
                                          {Delivery::Failed, u"HTTP 307"_s},
                                          {Delivery::Retrying, u"HTTP 429"_s},
                                          {Delivery::Sent, {}}};
        QCOMPARE(attempts, expected);
        QString order;
        for (const auto& post : server.posts())
            order += post[u"cluster"].toString();
        QCOMPARE(order, u"abbbcdd");
        QVERIFY(elapsed.elapsed() >= 1000);
        QVERIFY(elsewhere.posts().isEmpty());
    }

    void aHangingServerCannotGrowTheQueue() {
        const tests::WebhookServer server({std::string()});
        WebhookSender sender;
        const QSignalSpy dropped(&sender, &WebhookSender::attempted);
        sender.setWebhook(Webhook{PayloadFormat::Json, server.url()});
        for (int i = 0; i < WebhookSender::kQueuedMax + 3; ++i)
            sender.send(testEvent({}));
        QCOMPARE(sender.queuedCount(), WebhookSender::kQueuedMax);
        QCOMPARE(dropped.size(), 3);
        QTRY_VERIFY_WITH_TIMEOUT(!server.posts().isEmpty(), 60'000);
    }
};

SAMSA_TEST(WebhookTest)
#include "webhook_test.moc"
