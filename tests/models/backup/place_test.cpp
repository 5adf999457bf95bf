// Places that lose files to a bucket's rules, or that several computers use at once. No cluster takes part.
#include "models/backup/archive.h"
#include "tests/models/backup/fake_bucket.h"
#include "tests/support/cluster_home.h"
#include "tests/support/command.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace Qt::StringLiterals;

class PlaceTest : public QObject {
    Q_OBJECT
    using Archive = models::backup::Archive;
    using Point = models::backup::Point;
    using Bucket = tests::FakeBucket;
    using Answer = std::optional<std::string>;

    static inline const QString kPassphrase = u"correct horse"_s;
    static inline const QString kHeader = u"samsa-backup.json"_s;

    /// Writes the point's only data file, too.
    static Point pointWith(const Archive& archive, const QString& file, const QString& cluster = u"one"_s) {
        archive.place().write(file, "batches").value();
        Point point{cluster};
        point.topics[u"orders"_s].name = u"orders"_s;
        point.topics[u"orders"_s].partitions = {{0, 1, {{file, QByteArray(64, '0'), 7, 7, 0, 1, 1}}}};
        return point;
    }
    static Archive claimed(const QString& place, const QString& passphrase = {}) {
        Archive archive = Archive::open({place, passphrase}, true).value();
        archive.initialize().value();
        return archive;
    }
    /// What a new reader finds: the cluster of each point, or why it cannot be read.
    static QStringList clustersIn(const QString& place, const QString& passphrase = {}) {
        const auto archive = Archive::open({place, passphrase});
        if (!archive)
            return {archive.error().why};
        QStringList found;
        for (const auto manifests = archive->manifests().value(); const auto& manifest : manifests) {
            const auto point = archive->read(manifest);
            found.append(point ? point->clusterId : point.error().why);
        }
        return found;
    }
    static tests::Outcome prune(const Bucket& bucket, const QString& how = u"--yes"_s) {
        return tests::samsa({u"backup"_s, u"prune"_s, bucket.place(), u"--keep"_s, u"1"_s, how});
    }
    /// Adds two points, of which only the older one needs data/1.zst, and returns that one.
    static Point addTwoPoints(const Archive& archive) {
        Point older = pointWith(archive, u"data/1.zst"_s);
        archive.addPoint(older, 1000).value();
        archive.addPoint(pointWith(archive, u"data/2.zst"_s), 2000).value();
        return older;
    }

private slots:
    void twoFirstBackupsShareOneKey_data() {
        QTest::addColumn<bool>("isBucket");
        QTest::newRow("folder") << false;
        QTest::newRow("bucket") << true;
    }
    void twoFirstBackupsShareOneKey() {
        QFETCH(bool, isBucket);
        const QTemporaryDir folder;
        const Bucket bucket;
        const QString place = isBucket ? bucket.place() : folder.path();
        Archive first = Archive::open({place, kPassphrase}, true).value();
        Archive second = Archive::open({place, kPassphrase}, true).value();
        Archive plain = Archive::open({place}, true).value();
        QVERIFY(first.initialize() && second.initialize());
        QVERIFY(first.addPoint(pointWith(first, u"data/1.zst"_s), 1000));
        QVERIFY(second.addPoint(pointWith(second, u"data/2.zst"_s), 2000));
        QVERIFY(plain.manifests().value().isEmpty());
        QVERIFY(plain.initialize().error().why.contains(u"it is encrypted"));
        QCOMPARE(clustersIn(place, kPassphrase), (QStringList{u"one"_s, u"one"_s}));
    }

    void withoutConditionalWritesTheSecondKeyIsRefused_data() {
        QTest::addColumn<bool>("refuses");
        QTest::newRow("ignored") << false;
        QTest::newRow("refused") << true;
    }
    void withoutConditionalWritesTheSecondKeyIsRefused() {
        QFETCH(bool, refuses);
        Bucket bucket;
        bucket.with([refuses](Bucket::State& state) {
            state.ignoresConditions = true;
            state.intercept = [refuses](const Bucket::Request& request, Bucket::State&) {
                return refuses && request.isConditional ? Answer(Bucket::refusal(501, "NotImplemented")) : Answer();
            };
        });
        Archive first = Archive::open({bucket.place(), kPassphrase}, true).value();
        Archive second = Archive::open({bucket.place(), kPassphrase}, true).value();
        QVERIFY(first.initialize() && second.initialize());
        QVERIFY(first.addPoint(pointWith(first, u"data/1.zst"_s), 1000));
        QVERIFY(second.addPoint(pointWith(second, u"data/2.zst"_s), 2000).error().why.contains(u"another backup"));
        QCOMPARE(clustersIn(bucket.place(), kPassphrase), QStringList{u"one"_s});
    }

    void aConcurrentPointOfAnotherClusterOrWithTheSameTimeIsTakenBack() {
        const QTemporaryDir folder;
        const Archive first = claimed(folder.path()), second = claimed(folder.path());
        QVERIFY(first.addPoint(pointWith(first, u"data/1.zst"_s), 1000));
        QVERIFY(second.addPoint(pointWith(second, u"data/2.zst"_s), 1000).error().why.contains(u"same time"));
        const Point foreign = pointWith(second, u"data/3.zst"_s, u"two"_s);
        QVERIFY(second.write(foreign, 1500, Archive::Folder::Unfinished));
        QVERIFY(second.addPoint(foreign, 2000).error().why.contains(u"another cluster"));
        QCOMPARE(clustersIn(folder.path()), QStringList{u"one"_s});
        QVERIFY(first.manifests(Archive::Folder::Unfinished).value().isEmpty());
    }

    void aPointNeedsNoOlderFile() {
        Bucket bucket;
        const Archive archive = claimed(bucket.place(), kPassphrase);
        QVERIFY(archive.addPoint(pointWith(archive, u"data/1.zst"_s), 1000));
        const QByteArray header = bucket.with([](Bucket::State& state) { return state.files.take(kHeader); });
        QCOMPARE(clustersIn(bucket.place(), kPassphrase), QStringList{u"one"_s});
        QCOMPARE(claimed(bucket.place(), kPassphrase).id(), archive.id());
        QCOMPARE(bucket.with([](Bucket::State& state) { return state.files.value(kHeader); }), header);

        bucket.with([](Bucket::State& state) { state.files[kHeader].replace("\"salt\": \"", "\"salt\": \"0"); });
        QCOMPARE(clustersIn(bucket.place(), kPassphrase), QStringList{u"one"_s});
        bucket.with([](Bucket::State& state) { state.archived.insert(kHeader); });
        QCOMPARE(clustersIn(bucket.place(), kPassphrase), QStringList{u"one"_s});
    }

    void aPassphraseOpensInEitherUnicodeForm() {
        const QTemporaryDir folder;
        const QString id = claimed(folder.path(), u"na\u0308chtliche Kopie"_s).id();
        QCOMPARE(claimed(folder.path(), u"n\u00E4chtliche Kopie"_s).id(), id);
    }

    void aBackupThatLosesAFileToAPruneAddsNoPoint() {
        Bucket bucket;
        const Archive archive = claimed(bucket.place());
        const Point older = addTwoPoints(archive);
        bucket.with([](Bucket::State& state) {
            state.intercept = [](const Bucket::Request& request, Bucket::State& now) {
                if (request.method == "PUT")
                    now.files.remove(u"data/1.zst"_s);
                return Answer();
            };
        });
        QVERIFY(archive.addPoint(older, 3000).error().why.contains(u"data/1.zst was removed"));
        QCOMPARE(archive.manifests().value().size(), 2);
    }

    void aPruneLooksForThePointsOfOtherBackups_data() {
        QTest::addColumn<QString>("moment");
        QTest::addColumn<bool>("isInTime");
        QTest::newRow("before it removes data") << "points/" << true;
        QTest::newRow("while it removes data") << "data/" << false;
    }
    void aPruneLooksForThePointsOfOtherBackups() {
        QFETCH(QString, moment);
        QFETCH(bool, isInTime);
        const tests::ClusterHome home;
        Bucket bucket;
        const Archive archive = claimed(bucket.place());
        const auto late = archive.write(addTwoPoints(archive), 3000, Archive::Folder::Points).value();
        bucket.with([&](Bucket::State& state) {
            state.intercept = [&, bytes = state.files.take(late.file)](const Bucket::Request& request,
                                                                       Bucket::State& now) {
                if (request.method == "DELETE" && request.key.startsWith(moment))
                    now.files.insert(late.file, bytes);
                return Answer();
            };
        });
        const auto pruned = prune(bucket);
        QCOMPARE(archive.readableFiles().value().contains(u"data/1.zst"_s), isInTime);
        QCOMPARE(pruned.code, isInTime ? 0 : 1);
        QCOMPARE(pruned.err.contains(late.id.toLatin1()), !isInTime);
    }

    void aPruneFreesNothingInABucketWithVersions() {
        const tests::ClusterHome home;
        Bucket bucket;
        addTwoPoints(claimed(bucket.place()));
        QVERIFY(prune(bucket, u"--plan"_s).out.contains("Frees"));
        bucket.with([](Bucket::State& state) { state.moreHeaders = "x-amz-version-id: 7\r\n"; });
        const QByteArray plan = prune(bucket, u"--plan"_s).out;
        QVERIFY2(plan.contains("has versioning") && !plan.contains("Frees"), plan.constData());
        const auto pruned = prune(bucket);
        QVERIFY2(pruned.code == 0 && !pruned.out.contains("freed"), pruned.out.constData());
    }

    void archivedFilesAreNoBasisForANewPoint() {
        const tests::ClusterHome home;
        Bucket bucket;
        const Archive archive = claimed(bucket.place());
        const Point older = addTwoPoints(archive);
        const QString manifest = archive.manifests().value().first().file;
        bucket.with([&](Bucket::State& state) { state.archived = {u"data/1.zst"_s, manifest}; });
        QCOMPARE(archive.readableFiles().value().keys(), QStringList{u"data/2.zst"_s});
        const auto error = archive.place().read(u"data/1.zst"_s, 7).error();
        QVERIFY(models::backup::isArchived(error) && error.why.contains(u"retrieve"));
        QCOMPARE(prune(bucket).code, 0);
        QVERIFY(archive.addPoint(older, 3000).value().warnings.value(0).contains(u"has archived"));
    }

    void aPointSaysWhenTheBucketWillDeleteIt() {
        Bucket bucket;
        const Archive archive = claimed(bucket.place());
        QVERIFY(archive.addPoint(pointWith(archive, u"data/1.zst"_s), 1000).value().warnings.isEmpty());
        const QDate today = QDateTime::currentDateTimeUtc().date();
        const QByteArray date = QLocale::c().toString(today.addDays(31), u"ddd, dd MMM yyyy").toLatin1();
        bucket.with([&](Bucket::State& state) {
            state.moreHeaders = "x-amz-expiration: expiry-date=\"" + date + " 00:00:00 GMT\", rule-id=\"old\"\r\n";
        });
        const QString warning = archive.addPoint(pointWith(archive, u"data/2.zst"_s), 2000).value().warnings.value(0);
        QVERIFY2(warning.contains(u"after 30 day") || QDateTime::currentDateTimeUtc().date() != today,
                 qPrintable(warning));
    }
};

SAMSA_TEST(PlaceTest)
#include "place_test.moc"
