// The listing of a bucket, from which `backup prune` decides which files nobody needs.
#include "models/backup/place.h"
#include "tests/support/http_server.h"
#include "tests/support/test_registry.h"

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
};

SAMSA_TEST(BucketTest)
#include "bucket_test.moc"
