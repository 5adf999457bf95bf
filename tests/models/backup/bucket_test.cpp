// Requests to a bucket: where they go, when they are repeated, and the listing by which `backup prune` decides.
#include "models/backup/bucket_settings.h"
#include "models/backup/place.h"
#include "models/backup/work.h"
#include "tests/models/backup/fake_bucket.h"
#include "tests/support/test_registry.h"

#include <QTemporaryDir>
#include <QTest>

class BucketTest : public QObject {
    Q_OBJECT

    /// The server sends the pages in their order, whatever it is asked.
    static auto listingOf(const std::vector<std::string>& pages) {
        std::size_t next = 0;
        const tests::HttpServer server([&](const std::string&) {
            return tests::HttpServer::reply(200, "<ListBucketResult>" + pages.at(next++) + "</ListBucketResult>");
        });
        return models::backup::openBucket(QString("s3://shop?endpoint=http://127.0.0.1:%1").arg(server.port()))
            ->list("data/");
    }
    static std::string file(const std::string& time = "<LastModified>1970-01-01T00:00:02.000Z</LastModified>") {
        return "<Contents><Key>data/1.zst</Key><Size>7</Size>" + time + "</Contents>";
    }
    static std::string more(const std::string& token) {
        return "<IsTruncated>true</IsTruncated><NextContinuationToken>" + token + "</NextContinuationToken>";
    }

private slots:
    void initTestCase() {
        qputenv("AWS_ACCESS_KEY_ID", "test");
        qputenv("AWS_SECRET_ACCESS_KEY", "test");
    }

    void allPagesAreRead() {
        const auto files = listingOf({more("a") + file(), more("b"), "<IsTruncated>false</IsTruncated>" + file()});
        QVERIFY(files);
        QCOMPARE(files->size(), 2);
        QCOMPARE(files->last().name, "data/1.zst");
        QCOMPARE(files->last().bytes, 7);
        QCOMPARE(files->last().modifiedMs, 2000);
    }

    /// A service that knows only the first version of ListObjects answers like this.
    void aTruncatedListingWithoutATokenIsRefused() {
        QVERIFY(!listingOf({"<IsTruncated>true</IsTruncated><NextMarker>data/1.zst</NextMarker>" + file()}));
    }

    void tokensThatGoInACircleAreRefused() { QVERIFY(!listingOf({more("a"), more("b"), more("a"), file()})); }

    void aFileOfUnknownAgeCountsAsNew() {
        const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
        const auto files = listingOf({file() + file("") + file("<LastModified>Thursday</LastModified>")});
        QVERIFY(files);
        QVERIFY(files->at(1).modifiedMs >= nowMs);
        QVERIFY(files->at(2).modifiedMs >= nowMs);
    }

    void onlyAFailureThatMayPassIsRepeated_data() {
        QTest::addColumn<int>("status");
        QTest::addColumn<QString>("code");
        QTest::addColumn<bool>("passes");
        QTest::newRow("S3's timeout") << 400 << "RequestTimeout" << true;
        QTest::newRow("HTTP's timeout") << 408 << "" << true;
        QTest::newRow("conflict") << 409 << "ConditionalRequestConflict" << true;
        QTest::newRow("throttled") << 503 << "SlowDown" << true;
        QTest::newRow("denied") << 403 << "AccessDenied" << false;
        QTest::newRow("invalid") << 400 << "InvalidArgument" << false;
    }
    void onlyAFailureThatMayPassIsRepeated() {
        QFETCH(int, status);
        QFETCH(QString, code);
        QFETCH(bool, passes);
        tests::FakeBucket bucket;
        std::optional<std::string> once = tests::FakeBucket::refusal(status, code.toStdString());
        bucket.with([&once](auto& state) {
            state.intercept = [&once](const auto&, auto&) { return std::exchange(once, std::nullopt); };
        });
        QCOMPARE(models::backup::openBucket(bucket.place())->write("data/1.zst", "batches").has_value(), passes);
    }

    void stoppingEndsASilentRequestButAllowsALastOne() {
        models::backup::Stopper stopper;
        tests::FakeBucket bucket;
        bucket.with([&stopper](auto& state) {
            state.intercept = [&stopper](const auto& request, auto&) -> std::optional<std::string> {
                stopper.stop();
                return request.key == u"data/1.zst" ? std::optional(std::string()) : std::nullopt;
            };
        });
        const auto place = models::backup::openBucket(bucket.place(), stopper.descriptor());
        QVERIFY(place->write("data/1.zst", "batches").error().code == models::ErrorCode::Cancelled);
        QVERIFY(place->write("unfinished/1.json", "{}"));
    }

    void aProfileSaysWhereTheBucketIs_data() {
        QTest::addColumn<QString>("options");
        QTest::addColumn<QString>("variable");
        QTest::addColumn<QString>("expected");
        QTest::newRow("default") << "" << "" << "https://shop.s3.eu-west-3.amazonaws.com eu-west-3";
        QTest::newRow("variable's region") << "" << "AWS_REGION=cn-north-1"
                                           << "https://shop.s3.cn-north-1.amazonaws.com.cn cn-north-1";
        QTest::newRow("endpoint") << "?profile=own" << "" << "https://own.example/shop fr-par";
        QTest::newRow("variable's profile") << "" << "AWS_PROFILE=own" << "https://own.example/shop fr-par";
        QTest::newRow("variable's endpoint") << "?profile=own" << "AWS_ENDPOINT_URL=http://other.example:9"
                                             << "http://other.example:9/shop fr-par";
        QTest::newRow("options") << "?profile=own&region=eu&endpoint=https://a.example&addressing_style=virtual"
                                 << "AWS_ENDPOINT_URL_S3=http://other.example" << "https://shop.a.example eu";
        QTest::newRow("ignored") << "?profile=own" << "AWS_IGNORE_CONFIGURED_ENDPOINT_URLS=true"
                                 << "https://shop.s3.fr-par.amazonaws.com fr-par";
        QTest::newRow("services") << "?profile=nested" << "" << "https://shop.s3.example us-east-1";
        QTest::newRow("no scheme") << "?profile=bare" << "" << "the endpoint in the AWS profile";
        QTest::newRow("no region") << "?region=a.example/" << "" << "a.example/ is not the name of a region";
        QTest::newRow("no bundle") << "?profile=trusting" << "" << "the CA bundle /missing.pem cannot be read";
    }
    void aProfileSaysWhereTheBucketIs() {
        QFETCH(QString, options);
        QFETCH(QString, variable);
        QFETCH(QString, expected);
        const QTemporaryDir home;
        QVERIFY(models::backup::openPlace(home.path())
                    ->write(".aws/config", "[default]\nregion = eu-west-3\n"
                                           "[profile own]\nregion = fr-par\nendpoint_url = https://own.example/\n"
                                           "[profile nested]\nservices = mine\ns3 =\n\taddressing_style = virtual\n"
                                           "endpoint_url = https://all.example\n"
                                           "[services mine]\nsqs =\n  endpoint_url = https://sqs.example\n"
                                           "s3 =\n  endpoint_url = https://s3.example\n"
                                           "[profile bare]\nendpoint_url = own.example\n"
                                           "[profile trusting]\nca_bundle = /missing.pem\n"));
        const auto settings = models::backup::bucketSettings(
            "s3://shop/nightly" + options, {{{variable.section(u'=', 0, 0), variable.section(u'=', 1)}}, home.path()});
        const QString found = settings ? QString(settings->url() + u' ' + settings->region) : settings.error().why;
        QVERIFY2(found.startsWith(expected), qPrintable(found));
    }
};

SAMSA_TEST(BucketTest)
#include "bucket_test.moc"
