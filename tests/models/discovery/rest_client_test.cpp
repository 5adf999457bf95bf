#include "models/providers/rest_client.h"
#include "models/tokens/aws_signature.h"
#include "tests/models/discovery/checks.h"
#include "tests/support/permit.h"

#include <QElapsedTimer>
#include <future>

using namespace models;
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;
using providers::Provider;
using providers::RestClient;
using tests::FakeProvider;
using tests::FakeReply;
using tests::FakeRequest;

class RestClientTest : public QObject {
    Q_OBJECT

    static std::shared_ptr<RestClient> clientOf(const client::ClientConfig& config) {
        return RestClient::open(config, {.firstRetry = 1ms}).value();
    }
    /// Adds the route /things, which takes every method.
    static std::shared_ptr<RestClient> clientOf(FakeProvider& fake) {
        for (const char* method : {"GET", "POST", "PUT", "DELETE"})
            fake.route(method, "/things", [](const FakeRequest& request) { return FakeReply{200, request.json}; });
        return clientOf(fake.config());
    }
    static providers::Call get() { return {.path = u"/things"_s}; }
    static providers::Call post() {
        return {{tests::permit(), "POST"}, u"/things"_s, QJsonObject{{u"name"_s, u"bücher"_s}}};
    }

private slots:
    void logsIn_data() { tests::addProviderRows(); }
    void logsIn() {
        FakeProvider fake(tests::providerOfRow());
        const auto rest = clientOf(fake);
        const auto answer = rest->call({.path = u"/things?b="_s + providers::encoded(u"x/y z+"_s) + u"&a=1"_s});
        VERIFY_OK(answer);
        fake.expireLogin();
        VERIFY_FAILS(rest->call(get()), AuthenticationFailed, "expired");
        QCOMPARE(fake.requests(u"/things"_s).size(), 2);
    }

    void refusalsSayWhatToDoAndHoldNoSecret_data() { tests::addProviderRows(); }
    void refusalsSayWhatToDoAndHoldNoSecret() {
        FakeProvider fake(tests::providerOfRow());
        const auto rest = clientOf(fake);
        const QString secrets = fake.signIn().secrets.values().join(u' ');
        fake.failNext({u"/things"_s}, fake.refusal(403, u"no access for "_s + secrets));
        const auto refused = rest->call(get());
        VERIFY_FAILS(refused, NotAuthorized, "no access for ...");
        QVERIFY(!refused.error().why.contains(u"fake-"));
        QVERIFY(!refused.error().why.endsWith(u")."));
        VERIFY_FAILS(rest->call({.path = u"/nothing"_s}), NotFound, "HTTP 404");
    }

    void signsWithOvhcloudsTime() {
        FakeProvider fake(Provider::Ovh);
        fake.failNext(u"/auth/time"_s, {200, 1000}); // As if our clock had been set after this response.
        const auto rest = clientOf(fake);
        QCOMPARE(rest->call(post()).value(), post().body);
        QVERIFY(rest->call(get()));
        QCOMPARE(fake.requests(u"/auth/time"_s).size(), 2);
        QVERIFY(!fake.requests(u"/auth/time"_s).first().headers.contains("x-ovh-consumer"));
    }

    void renewsAnOAuthTokenOnce() {
        FakeProvider fake(Provider::Ovh);
        auto config = fake.config();
        config.secrets.clear();
        config.set(providers::setting::kClientId, FakeProvider::kKey);
        config.set(providers::setting::kClientSecret, FakeProvider::kSecret);
        const auto rest = clientOf(config);
        const providers::Call projects{.path = u"/cloud/project"_s};
        QVERIFY(rest->call(projects) && rest->call(projects));
        QCOMPARE(fake.requests(u"oauth2"_s).size(), 1);
        fake.failNext(projects.path, {401});
        QVERIFY(rest->call(projects));
        QCOMPARE(fake.requests(u"oauth2"_s).size(), 2);
        fake.failNext(projects.path, {401}, 2);
        VERIFY_FAILS(rest->call(projects), AuthenticationFailed, "sign in again");
        fake.expireLogin();
        VERIFY_FAILS(rest->call(projects), AuthenticationFailed, "invalid_client");
    }

    void knowsTheRegionsAndAddresses() {
        const auto urlOf = [](const char* provider, const char* region, const QString& path = u"/a"_s) {
            const client::ClientConfig config{
                {}, {{u"provider.name"_s, provider}, {u"provider.region"_s, region}}, {{u"provider.token"_s, u"t"_s}}};
            const auto rest = RestClient::open(config);
            return rest ? (*rest)->urlOf(path) : rest.error().what;
        };
        QCOMPARE(urlOf("ovh", ""), u"https://eu.api.ovh.com/1.0/a"_s);
        QCOMPARE(urlOf("ovh", "ovh-ca"), u"https://ca.api.ovh.com/1.0/a"_s);
        QCOMPARE(urlOf("ovh", "ovh-us"), u"https://api.us.ovhcloud.com/1.0/a"_s);
        QCOMPARE(urlOf("ovh", "GRA"), u"provider.region"_s);
        QCOMPARE(urlOf("msk", "cn-north-1"), u"https://kafka.cn-north-1.amazonaws.com.cn/a"_s);
        QCOMPARE(urlOf("msk", "example.org/eu-west-1"), u"provider.region"_s);
        QCOMPARE(urlOf("heroku", "", u"/data/a"_s), u"https://api.data.heroku.com/data/a"_s);
    }

    void refusesSettingsThatWouldLeakTheLogin() {
        const FakeProvider fake(Provider::Aiven);
        auto config = fake.config();
        config.set(providers::setting::kUrl, u"http://api.example.org"_s);
        VERIFY_FAILS(RestClient::open(config), Invalid, "https://");
        config = fake.config();
        config.set(providers::setting::kToken, u"a\r\nHost: b"_s);
        VERIFY_FAILS(RestClient::open(config), Invalid, "copy it again");
        config.secrets.clear();
        VERIFY_FAILS(RestClient::open(config), AuthenticationFailed, "provider sign-in");
    }

    void aNameCannotClimbToItsParent() {
        FakeProvider fake(Provider::Aiven);
        const auto rest = clientOf(fake);
        for (const auto& name : {u".."_s, u"."_s, QString()})
            VERIFY_FAILS(
                rest->call({{tests::permit(), "DELETE"}, rest->clusterPath() + u"/user/"_s + providers::encoded(name)}),
                Invalid, "empty");
        QCOMPARE(fake.requests().size(), 0);
    }

    void followsNoRedirectAndNoLinkToAnotherHost() {
        FakeProvider fake(Provider::Confluent);
        const FakeProvider other(Provider::Confluent);
        const auto rest = clientOf(fake);
        fake.failNext(u"/things"_s, {307, QJsonValue::Undefined, {"Location: " + other.url().toUtf8() + "/things"}});
        VERIFY_FAILS(rest->call(get()), Refused, "redirected");
        const QJsonObject link{{u"next"_s, QString(other.url() + u"/org/v2/environments?page_token=p%2B%3D1"_s)}};
        fake.failNext(u"environments"_s, {200, QJsonObject{{u"data"_s, QJsonArray{1}}, {u"metadata"_s, link}}});
        QCOMPARE(rest->list({.path = u"/org/v2/environments"_s}, u"data"_s).value().size(), 2);
        QCOMPARE(fake.requests().last().query.value(u"page_token"_s), u"p+=1"_s);
        QCOMPARE(other.requests().size(), 0);
    }

    void aListIsWholeOrAnError() {
        FakeProvider fake(Provider::Heroku);
        const auto rest = clientOf(fake);
        const providers::Call addOns{.path = u"/addons"_s};
        QCOMPARE(rest->list(addOns).value().size(), 3);
        fake.failNext(addOns.path, {206, QJsonArray{1}});
        VERIFY_FAILS(rest->list(addOns), Corrupt, "pages");
        fake.failNext(addOns.path, {206, QJsonArray{1}, {"Next-Range: id ]0.."}}, 2);
        VERIFY_FAILS(rest->list(addOns), Corrupt, "pages");
        VERIFY_FAILS(rest->list(get()), Corrupt, "does not contain");
    }

    void repeatsOnlyWhatIsHarmless_data() {
        QTest::addColumn<int>("status");
        for (const int status : {500, 503, int(FakeReply::kClose)})
            QTest::addRow("%d", status) << status;
    }
    void repeatsOnlyWhatIsHarmless() {
        QFETCH(int, status);
        FakeProvider fake(Provider::Aiven);
        const auto rest = clientOf(fake);
        fake.failNext(u"GET"_s, {status}, 2);
        QVERIFY(rest->call(get())); // It leaves an open connection, on which libcurl would repeat the POST.
        fake.failNext(u"POST"_s, {status});
        VERIFY_FAILS(rest->call(post()), TimedOut, "may have taken effect");
        QCOMPARE(fake.requests(u"POST"_s).size(), 1);
        fake.failNext(u"PUT"_s, {status});
        QVERIFY(rest->call({.method = {tests::permit(), "PUT"}, .path = u"/things"_s, .repeatable = true}));
        fake.failNext(u"GET"_s, {status}, 100);
        VERIFY_FAILS(rest->call(get()), Unreachable, "Aiven");
    }

    void aRefusedConnectionIsNoUnknownOutcome() {
        auto config = FakeProvider(Provider::Aiven).config();
        VERIFY_FAILS(clientOf(config)->call(post()), Unreachable, "could not be reached");
    }

    void waitsAsLongAsARateLimitAsks() {
        FakeProvider fake(Provider::Heroku);
        const auto rest = clientOf(fake);
        fake.failNext(u"POST"_s, {429, QJsonValue::Undefined, {"Retry-After: 1"}});
        QElapsedTimer timer;
        timer.start();
        QVERIFY(rest->call(post()));
        QVERIFY(timer.elapsed() >= 1000);
        fake.failNext(u"POST"_s, {429, QJsonValue::Undefined, {"Retry-After: 3600"}});
        VERIFY_FAILS(rest->call(post()), Busy, "3600 second");
        QCOMPARE(fake.requests().size(), 3);
    }

    void cancelEndsARequestAndAWait() {
        for (const auto& reply :
             {FakeReply{FakeReply::kHang}, FakeReply{429, QJsonValue::Undefined, {"Retry-After: 50"}}}) {
            FakeProvider fake(Provider::Aiven);
            const auto rest = clientOf(fake);
            fake.failNext({}, reply);
            auto pending = std::async(std::launch::async, [&rest] { return rest->call(get()); });
            QTRY_COMPARE_WITH_TIMEOUT(fake.requests().size(), 1, 20'000);
            rest->cancel();
            VERIFY_FAILS(pending.get(), Cancelled, "");
            VERIFY_FAILS(rest->call(post()), Cancelled, "");
            QCOMPARE(fake.requests().size(), 1);
        }
    }

    void signsLikeAwssTestSuite() { // The case get-vanilla-query-order-key-case.
        const auto lines = tokens::awsSignedHeaders(
            {u"AKIDEXAMPLE"_s, u"wJalrXUtnFEMI/K7MDENG+bPxRfiCYEXAMPLEKEY"_s, {}, {}}, u"us-east-1"_s, "service",
            u"https://example.amazonaws.com/?Param2=value2&Param1=value1"_s,
            QDateTime::fromString(u"2015-08-30T12:36:00Z"_s, Qt::ISODate));
        QVERIFY(lines.last().endsWith("b97d918cfa904a5beff61c982a1b6f458b799221646efd99d3219ec94cdf2500"));
    }
};

SAMSA_TEST(RestClientTest)
#include "rest_client_test.moc"
