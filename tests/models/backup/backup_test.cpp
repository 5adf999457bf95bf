// Making, verifying and pruning backups.
#include "tests/models/backup/backup_home.h"
#include "tests/support/test_registry.h"
#include "tests/ui/maintenance/raw_clients.h"

#include <QDateTime>

#include <thread>

using namespace Qt::StringLiterals;

class BackupTest : public QObject {
    Q_OBJECT
    std::unique_ptr<tests::BackupHome> m_home;

    static QString outputOf(const char* script) {
        return QString::fromUtf8(tests::BackupHome::shell(script).out).trimmed();
    }
    static models::client::ClientConfig config() { return {outputOf("echo $BOOTSTRAP_SERVERS"), {}, {}}; }

    /// Leaves a transaction open, with one message in the topic.
    static void beginTransaction(const QString& id, const QString& topic) {
        tests::RawClients raw(config());
        const auto eventually = [](auto call) { return QTest::qWaitFor(call, 60'000); };
        QVERIFY(eventually([&] { return raw.initTransactions(id); }));
        QVERIFY(eventually([&] { return raw.addToTransaction(topic); }));
        QVERIFY(eventually([&] { return raw.produce(topic, QDateTime::currentMSecsSinceEpoch(), 1, true); }));
    }

private slots:
    void initTestCase() { m_home = std::make_unique<tests::BackupHome>(u"--brokers 1 --registry"_s); }
    void cleanupTestCase() { m_home.reset(); }

    void aSecondBackupAddsOnlyWhatIsNew() {
        VERIFY_SCRIPT("put grows 1 5; dev backup create g -t grows; put grows 6 8\n"
                      "says 'with 3 messages' dev backup create g -t grows\n"
                      "same \"$(ls g/data | wc -l) $(ls g/points | wc -l)\" '2 2'\n"
                      "dev backup restore g --rename grows=grown; same $(get grown) $(seq -s, 8)\n"
                      "says succeeded samsa backup status -c dev\n"
                      "says '\"ok\"' samsa watch -c dev --once --only backup\n"
                      "mv g moved; says missing samsa backup status -c dev\n"
                      "fails 'is missing' samsa watch -c dev --once --only backup\n"
                      "dev backup forget g; says 'No backup of this cluster' samsa backup status -c dev\n");
    }

    void aPatternSavesTheRecordOfResends() {
        VERIFY_SCRIPT("put __samsa_resends 1 3; put __vendor_sends 1 3; put sends 1 2\n"
                      "says 'Back up 2 topics' dev backup create re -t '*sends'\n"
                      "dev topic delete sends --no-copy; dev backup restore re; same $(get sends) 1,2\n"
                      "dev topic delete sends __samsa_resends --no-copy\n"
                      "dev backup restore re; same $(get __samsa_resends) 1,2,3\n"
                      "dev topic delete sends __samsa_resends --no-copy; put __samsa_resends 9 9\n"
                      "says 'its own record of resends' dev backup restore re; same $(get __samsa_resends) 9\n");
    }

    void expiredMessagesAndANewTopicAreNoticed() {
        VERIFY_SCRIPT("put moves 1 5; dev backup create m -t moves; put moves 6 9; dev topic purge moves --offset 0:7\n"
                      "partly 'deleted up to 2 messages before' dev backup create m -t moves\n"
                      "says 'has gaps' samsa backup status -c dev\n"
                      "dev topic delete moves; put moves 20 40\n"
                      "says 'deleted and created again' dev backup create m -t moves\n"
                      "dev backup restore m --rename moves=new; same $(get new) $(seq -s, 20 40)\n"
                      "partly 'deleted up to 2' dev backup restore m --rename moves=old --point $(ls m/points | sed -n "
                      "'2s/-.*//p'); same $(get "
                      "old) 8,9\n"
                      "dev topic delete moves; put moves 1 5; dev topic purge moves --offset 0:3\n"
                      "partly 'deleted up to 3 messages before' dev backup create m -t moves\n");
    }

    void aMissingNewestPointIsNoticed() {
        VERIFY_SCRIPT("put last 1 2; dev backup create la -t last; put last 3 4; dev backup create la -t last\n"
                      "rm $(ls la/points/* | tail -n 1)\n"
                      "fails 'the newest manifest' samsa backup verify la; fails 'is missing' samsa backup list la\n"
                      "says 'is missing' samsa backup status -c dev\n"
                      "says 'is missing from the place' dev backup create la -t last; samsa backup verify la\n");
    }

    // The settings are as they were at each backup, so only the log shows what has happened.
    void anErasedKeyDoesNotReturn() {
        VERIFY_SCRIPT(
            "keys() { tr ' ' '\\n' <<<\"$1\" | kcat -P -b $BOOTSTRAP_SERVERS -t keyed -K: -Z; }\n"
            "erase() {\n"
            "dev topic set keyed cleanup.policy=compact delete.retention.ms=0\n"
            "while [[ $(get keyed -f '%k\\n') = *$1* ]]; do samsa cluster compact dev keyed; [ $SECONDS -lt 60 ]; "
            "done\n"
            "dev topic unset keyed cleanup.policy delete.retention.ms\n"
            "}\n"
            "restored() { dev backup restore k --rename keyed=$1 >/dev/null; get $1 -f '%k\\n'; }\n"
            "dev topic create keyed --partitions 1; keys 'a:1 b:1 c:1'; dev backup create k -t keyed\n"
            "keys 'a: d:1'; erase a; says 'was compacted' dev backup create k -t keyed; same $(restored k1) b,c,d\n"
            "keys 'b: e:1'; says 'with 2 messages' dev backup create k -t keyed\n"
            "erase b; says 'was compacted' dev backup create k -t keyed; same $(restored k2) c,d,e\n"
            "says 'with 0 messages' dev backup create k -t keyed\n");
    }

    void aRewoundLogIsSavedAgain() {
        VERIFY_SCRIPT(
            "put wound 1 1; put purged 1 2; samsa cluster snapshot dev early; put wound 8 8; put wound 3 3\n"
            "dev topic purge purged --offset 0:1; dev backup create r -t wound -t purged\n"
            "samsa cluster rewind dev early; put wound 2 3\n"
            "says 'wound was rewound' dev backup create r -t wound -t purged\n"
            "grep -q '\"rewinds\":1' $(ls r/points/* | tail -n 1)\n"
            "dev backup restore r --rename wound=w1 --rename purged=p1; same \"$(get w1) $(get p1)\" '1,2,3 1,2'\n");
    }

    void anOpenTransactionIsAGapIfItHoldsMessagesBack() {
        VERIFY_SCRIPT("put credit 1 2; put debit 1 2");
        beginTransaction(u"slow"_s, u"credit"_s);
        VERIFY_SCRIPT("kinds() { samsa backup $1 o --json | { grep -o '\"kind\": *\"[a-z-]*' || true; } | sed "
                      "'s/.*\"//' | paste -sd,; }\n"
                      "says 'with 4 messages' dev backup create o -t credit -t debit; same \"$(kinds list)\" ''\n"
                      "put credit 3 3 -X transactional.id=quick\n"
                      "partly 'only a part of a transaction' dev backup create o -t credit -t debit\n"
                      "same $(kinds list) open-transaction,split-transaction; same $(kinds verify) $(kinds list)\n"
                      "says 'has an open transaction' samsa backup status -c dev; ls backups/stuck-*\n"
                      "dev transaction abort slow\n"
                      "says 'with 1 message' dev backup create o -t credit -t debit; same \"$(grep -cE 'its "
                      "start|transaction' out)\" 0\n"
                      "same \"$(ls backups | grep stuck)\" ''\n"
                      "dev backup restore o -t credit --rename credit=credited; same $(get credited) 1,2,3\n");
    }

    void whatAnOpenTransactionHoldsBackIsNeverTakenForSaved() {
        VERIFY_SCRIPT("put held 0 0");
        beginTransaction(u"holding"_s, u"held"_s);
        VERIFY_SCRIPT(
            "put held 1 100; partly 'Run the backup again' dev backup create he -t held\n"
            "partly 'open transaction' samsa backup verify he\n"
            "partly 'open transaction' dev backup restore he --rename held=held-part\n"
            "code=0; samsa cluster up short --from-backup he >out 2>&1 || code=$?; same $code 3\n"
            "grep -q 'open transaction' out; says held samsa topic list -c short\n"
            "samsa cluster down short --delete; dev transaction abort holding\n"
            "dev backup create he -t held; samsa backup verify he\n"
            "dev backup restore he --rename held=held-part --append; same $(get held-part) $(seq -s, 0 100)\n");
    }

    void aDeletionIsRefusedIfAnOpenTransactionKeepsMessagesOutOfItsCopy() {
        VERIFY_SCRIPT("put stuck 1 2");
        beginTransaction(u"stuck"_s, u"stuck"_s);
        VERIFY_SCRIPT(
            "says 'A transaction is open in stuck' dev topic delete stuck --plan; same $(grep -c data-loss out) 0\n"
            "put stuck 3 3 -X transactional.id=brisk; fails '--allow data-loss' dev topic delete stuck\n"
            "put stuck 4 4; fails '--allow data-loss' dev topic purge stuck; dev topic purge stuck --offset 0:1\n"
            "dev topic delete stuck --allow data-loss >out 2>&1; same $(grep -c 'You can undo' out) 0\n"
            "partly 'open transaction' dev undo; same $(get stuck) 2; dev transaction abort stuck\n");
    }

    void shortTransactionsHoldUpNeitherAQueryNorADeletion() {
        VERIFY_SCRIPT(
            "put lively 1 1; rm -f calm; trap 'touch calm' EXIT\n"
            "write() { until [ -e calm ]; do { seq 9999; sleep 0.4; } | kcat -P -b $BOOTSTRAP_SERVERS -t lively -X "
            "transactional.id=$1 -X linger.ms=1 || true; done >/dev/null 2>&1; }\n"
            "write left & sleep 0.2; write right & sleep 1\n"
            "for run in 1 2 3; do samsa sql 'select count(*) from lively' -c dev; done\n"
            "dev topic purge lively --offset 0:5000; dev topic purge lively; touch calm; wait\n");
    }

    void aNamedTopicThatDoesNotExistIsLeftOut() {
        VERIFY_SCRIPT("put named 1 1; partly 'does not show them: nmaed' dev backup create na -t named -t nmaed\n"
                      "says 'No topic matches' dev backup create na -t named -t 'none*'\n");
    }

    void anOpenTransactionWhoseMessagesWerePurgedIsAGapToo() {
        VERIFY_SCRIPT("put ledger 1 2");
        beginTransaction(u"purged"_s, u"ledger"_s);
        VERIFY_SCRIPT(
            "put ledger 3 3; dev topic purge ledger --offset 0:3 --no-copy; put ledger 4 4 -X transactional.id=later\n"
            "partly 'has an open transaction' dev backup create l -t ledger\n"
            "dev transaction abort purged\n"
            "says 'with 2 messages' dev backup create l -t ledger\n");
    }

    void purgesDuringTheBackupDoNotHideAnOpenTransaction() {
        constexpr int kMessages = 50'000;
        VERIFY_SCRIPT("put journal 1 2");
        beginTransaction(u"forgotten"_s, u"journal"_s);
        VERIFY_SCRIPT("put journal 3 3 -X transactional.id=early; dev topic purge journal --offset 0:5 --no-copy\n"
                      "put journal 1 50000; put journal 4 4 -X transactional.id=late");
        const std::jthread purges([config = config()](const std::stop_token& stop) {
            tests::RawClients raw(config);
            for (int offset = 6; offset < kMessages && !stop.stop_requested(); ++offset)
                raw.purge(u"journal"_s, offset);
        });
        VERIFY_SCRIPT(
            "partly 'has an open transaction' dev backup create jo -t journal; same $(grep -c truncated out) 0\n"
            "dev transaction abort forgotten\n");
    }

    void committedMessagesAreHeldBackEvenIfTheirProducerHasBegunAgain() {
        VERIFY_SCRIPT("put queue 1 2");
        beginTransaction(u"blocking"_s, u"queue"_s);
        VERIFY_SCRIPT("put queue 3 5 -X transactional.id=steady");
        beginTransaction(u"steady"_s, u"queue"_s);
        VERIFY_SCRIPT("partly 'has an open transaction' dev backup create q -t queue\n"
                      "dev transaction abort blocking; dev transaction abort steady\n"
                      "says 'with 3 messages' dev backup create q -t queue\n");
    }

    void aShareGroupIsSavedAfterWhatItHasAccepted() {
        VERIFY_SCRIPT(
            "put jobs 1 20; dev group set workers share.auto.offset.reset=earliest; dev backup create j -t jobs");
        const QString topicId = outputOf("grep -oh '[^\"]*\",\"inherited' j/points/* | cut -d'\"' -f1");
        tests::RawClients raw(config());
        QVERIFY(QTest::qWaitFor([&] { return raw.joinShareGroup(u"workers"_s, u"jobs"_s); }, 60'000));
        QVERIFY(QTest::qWaitFor([&] { return raw.acceptShared(u"workers"_s, topicId); }, 60'000));
        VERIFY_SCRIPT(
            "dev backup create j -t jobs; newest=$(ls j/points/* | tail -n 1)\n"
            "grep -q '\"mayRepeat\":false,\"name\":\"workers\",\"offsets\":\\[{\"metadata\":\"\",\"offset\":20,' "
            "$newest\n");
    }

    void aDoubtfulSchemaIdIsAGapUntilItIsProven() {
        VERIFY_SCRIPT(
            "echo '{\"type\":\"record\",\"name\":\"Note\",\"fields\":[{\"name\":\"text\",\"type\":\"string\"}]}' "
            ">note.avsc\n"
            "dev schema add Note note.avsc; dev topic create notes --partitions 1\n"
            "send() { printf \"\\0\\0\\0\\0\\1$1\" >value; kcat -P -b $BOOTSTRAP_SERVERS -t notes $(yes value | head "
            "-n 10); }\n"
            "send '\\4ab'; partly 'seem to name a schema' dev backup create s -t notes\n"
            "partly 'seem to name a schema' dev backup create s -t notes\n"
            "send '\\10abcd'; dev backup create s -t notes; dev backup create s2 -t notes\n"
            "for place in s s2; do\n"
            "newest=$(ls $place/points/* | tail -n 1); grep -q '\"subject\":\"Note\"' $newest; grep -q "
            "'\"unread\":\\[\\]' $newest\n"
            "done\n");
    }

    void aDeletedSchemaStaysOnlyWhileMessagesNeedIt() {
        VERIFY_SCRIPT(
            "saved() { dev backup create d -t typed >out || [ $? = 3 ]; grep -oE '\"(deleted\":true|version\":[0-9])' "
            "$(ls "
            "d/points/* | tail -n 1) | sed 's/.*://' | paste -sd,; }\n"
            "dev topic create typed --partitions 1\n"
            "for doc in a b c; do\n"
            "echo '{\"type\":\"record\",\"name\":\"T\",\"doc\":\"'$doc'\",\"fields\":[]}' >t.avsc; dev schema add "
            "typed-value t.avsc\n"
            "done\n"
            "same $(saved) 1,2,3; id=$(grep -ohE '\"id\":[0-9]+' d/points/* | sed -n '2s/.*://p')\n"
            "printf \"\\0\\0\\0\\0\\\\$(printf %o $id)\" >value; kcat -P -b $BOOTSTRAP_SERVERS -t typed value\n"
            "dev schema delete typed-value 2 3; same $(saved) true,2,1\n"
            "dev schema delete typed-value 2 --permanent; same $(saved) 1; grep -q 'seem to name a schema' out\n"
            "dev topic purge typed; same $(saved) 1; same \"$(grep -c 'seem to name' out)\" 0\n");
    }

    void anOlderManifestIsReadButNotBuiltOn() {
        VERIFY_SCRIPT("put elder 1 3; dev backup create el -t elder; file=$(ls el/points/*)\n"
                      "sed -E 's/\"last\":[{][^}]*[}],//' $file >older; rm $file; mv older ${file%-*}-$(sha256sum "
                      "older | cut -c-16).json\n"
                      "samsa backup verify el; says 'too few details' dev backup create el -t elder; grep -q 'with 3 "
                      "messages' out\n");
    }

    void damageIsNamedAndNeverRestored() {
        VERIFY_SCRIPT("put hurt 1 500; dev backup create h -t hurt; file=$(cd h; ls data/*); cp h/$file whole\n"
                      "printf x | dd of=h/$file bs=1 seek=40 conv=notrunc\n"
                      "fails \"$file\" samsa backup verify h; grep -q 'hurt-0, offsets 0 to 499' out\n"
                      "says '1 damaged file' samsa backup status -c dev\n"
                      "says 'A file of hurt is damaged' samsa backup list h; says 'found damage' dev backup restore h "
                      "--rename hurt=healed --plan\n"
                      "partly \"$file\" dev backup restore h --rename hurt=healed; same \"$(get healed)\" ''\n"
                      "fails \"$file\" samsa cluster up half --from-backup h; [ ! -e clusters/half ]\n"
                      "cp whole h/$file; dev backup restore h --rename hurt=healed; same $(get healed) $(seq -s, 500)\n"
                      "rm h/$file; fails missing samsa backup verify h\n"
                      "says 'damaged or archived' dev backup create h -t hurt\n"
                      "sed -i 's/\"end\":500/\"end\":400/' $(ls h/points/* | tail -n 1); fails 'another point' dev "
                      "backup restore h\n");
    }

    void aForeignOrNewerPlaceIsLeftAlone() {
        VERIFY_SCRIPT("put any 1 1; mkdir photos; touch photos/cat.jpg\n"
                      "fails 'holds other files' dev backup create photos -t any; same $(ls photos) cat.jpg\n"
                      "fails 'no backup here' samsa backup verify photos\n"
                      "dev backup create n -t any; sed -i 's/\"format\": 1/\"format\": 9/' n/samsa-backup.json\n"
                      "fails 'newer version' dev backup create n -t any\n"
                      "fails 'no topic matches' dev backup create e -t none; fails 'give a folder' dev backup create "
                      "gs://a/b -t any\n");
    }

    void aFullDiskLeavesEarlierPointsWhole() {
        VERIFY_SCRIPT(
            "put full 1 3; dev backup create f -t full\n"
            "head -c 3000000 /dev/urandom | base64 | kcat -P -b $BOOTSTRAP_SERVERS -t full -p 0\n"
            "small() { (trap '' XFSZ; ulimit -f 2000; \"$@\"); }\n"
            "fails 'File too large' small dev backup create f -t full; says failed samsa backup status -c dev\n"
            "samsa backup verify f; same $(ls f/points | wc -l) 1\n"
            "dev backup create f -t full; dev backup restore f --rename full=refilled\n"
            "same \"$(get full | cksum)\" \"$(get refilled | cksum)\"\n");
    }

    void anEncryptedBackupNeedsItsPassphrase() {
        VERIFY_SCRIPT(
            "put hidden 123456 123460; echo 'correct horse' >right; echo 'wrong horse' >wrong; : >empty\n"
            "fails 'empty' dev backup create x -t hidden --passphrase-file empty\n"
            "dev backup create x -t hidden --passphrase-file right; same \"$(grep -rlE 'hidden|123456' x)\" ''\n"
            "fails 'give its passphrase' dev backup create x -t hidden\n"
            "fails 'passphrase is wrong' samsa backup verify x --passphrase-file wrong\n"
            "dev backup restore x --rename hidden=shown --passphrase-file right; same $(get shown) $(seq -s, 123456 "
            "123460)\n"
            "same \"$(grep -rl horse samsa.db* backups)\" ''\n");
    }

    void originalsOfMaskedTopicsAreAuditedOrLeftOut() {
        VERIFY_SCRIPT(
            "dev topic create people --partitions 1; dev mask add people value.mail\n"
            "printf '%s\\n' '{\"mail\":\"anna@example.org\"}' 'anna, no JSON' | kcat -P -b $BOOTSTRAP_SERVERS -t "
            "people\n"
            "fails 'masking rules apply to people' dev backup create p -t people; [ ! -e p ]\n"
            "partly 'lacks 1 message that could not be masked' dev backup create p -t people --masked\n"
            "partly 'is masked' dev backup restore p --rename people=masked; get masked | grep -v anna | grep -q mail\n"
            "fails 'not masked as this one' dev backup create p -t people --show-originals\n"
            "dev backup create q -t people --show-originals; says ShowOriginals samsa audit list --json\n"
            "dev mask add bare value.mail=show; says 'bare inherits' dev backup restore q --rename people=bare\n"
            "get bare | grep -q anna; samsa search -c dev -t bare --text example | grep -v anna | grep -q mail\n"
            "samsa cluster up copy --from-backup q; samsa search -c copy -t people --text example | grep -v anna | "
            "grep -q mail\n");
    }

    void pruningKeepsTheLastWholePoint() {
        VERIFY_SCRIPT("put frail 1 3; dev backup create w -t frail; first=$(ls w/data)\n"
                      "put frail 4 6; dev backup create w -t frail; second=$(ls w/data | grep -v $first)\n"
                      "printf x | dd of=w/data/$second bs=1 seek=40 conv=notrunc; fails $second samsa backup verify w\n"
                      "fails 'make a new backup first' samsa backup prune w --keep 1 --yes\n"
                      "dev backup create w -t frail; samsa backup prune w --keep 1 --yes; samsa backup verify w\n"
                      "mv w/points aside; touch -d '3 days ago' w/data/*\n"
                      "fails 'no backup has been completed' samsa backup prune w --keep 1 --yes; ls w/data/*\n");
    }

    void pruningKeepsWhatOtherPointsNeed() {
        VERIFY_SCRIPT("put aged 1 3; dev backup create a -t aged; dev topic purge aged\n"
                      "put aged 4 6; dev backup create a -t aged; put aged 7 9; dev backup create a -t aged\n"
                      "says 'Nothing to change' samsa backup prune a --before '1 h ago' --yes\n"
                      "says 'Older messages of aged' samsa backup prune a --keep 1 --yes\n"
                      "same \"$(ls a/data | wc -l) $(ls a/points | wc -l)\" '2 1'\n"
                      "dev backup restore a --rename aged=young; same $(get young) $(seq -s, 4 9)\n");
    }
};

SAMSA_TEST(BackupTest)
#include "backup_test.moc"
