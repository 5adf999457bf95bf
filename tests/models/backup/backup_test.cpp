// Making, verifying and pruning backups.
#include "tests/models/backup/backup_home.h"
#include "tests/support/test_registry.h"

class BackupTest : public QObject {
    Q_OBJECT
    std::unique_ptr<tests::BackupHome> m_home;

private slots:
    void initTestCase() { m_home = std::make_unique<tests::BackupHome>(); }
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

    void expiredMessagesAndANewTopicAreNoticed() {
        VERIFY_SCRIPT("put moves 1 5; dev backup create m -t moves; put moves 6 9; dev topic purge moves --offset 0:7\n"
                      "says 'deleted up to 2 messages before' dev backup create m -t moves\n"
                      "says 'has gaps' samsa backup status -c dev\n"
                      "dev topic delete moves; put moves 20 40\n"
                      "says 'deleted and created again' dev backup create m -t moves\n"
                      "dev backup restore m --rename moves=new; same $(get new) $(seq -s, 20 40)\n"
                      "dev backup restore m --rename moves=old --point $(ls m/points | sed -n '2s/-.*//p'); same $(get "
                      "old) 8,9\n");
    }

    void aCompactedTopicIsSavedAgainIfItsTombstonesMayBeGone() {
        VERIFY_SCRIPT("dev topic create keyed --partitions 1 --set cleanup.policy=compact --set delete.retention.ms=1\n"
                      "put keyed 1 3 -k k; dev backup create k -t keyed\n"
                      "says 'tombstones may have been removed' dev backup create k -t keyed\n");
    }

    void anOpenTransactionIsLeftForTheNextBackup() {
        VERIFY_SCRIPT("put open 1 2; mkfifo pipe; kcat -P -b $BOOTSTRAP_SERVERS -t open -p 0 -X transactional.id=t "
                      "<pipe & exec 3>pipe\n"
                      "seq 3 3000 >&3; until [ \"$(get open -o 2 -c 1)\" = 3 ]; do sleep 0.05; done\n"
                      "says 'with 2 messages' dev backup create o -t open 3>&-\n"
                      "exec 3>&-; wait; until says 'with 2,998 messages' dev backup create o -t open; do sleep 0.1; [ "
                      "$SECONDS -lt 30 ]; done\n");
    }

    void damageIsNamedAndNeverRestored() {
        VERIFY_SCRIPT("put hurt 1 500; dev backup create h -t hurt; file=$(cd h; ls data/*); cp h/$file whole\n"
                      "printf x | dd of=h/$file bs=1 seek=40 conv=notrunc\n"
                      "fails \"$file\" samsa backup verify h; grep -q 'hurt-0, offsets 0 to 499' out\n"
                      "says '1 damaged file' samsa backup status -c dev\n"
                      "says 'A file of hurt is damaged' samsa backup list h; says 'found damage' dev backup restore h "
                      "--rename hurt=healed --plan\n"
                      "fails \"$file\" dev backup restore h --rename hurt=healed; same \"$(get healed)\" ''\n"
                      "fails \"$file\" samsa cluster up half --from-backup h; [ ! -e clusters/half ]\n"
                      "cp whole h/$file; dev backup restore h --rename hurt=healed; same $(get healed) $(seq -s, 500)\n"
                      "rm h/$file; fails missing samsa backup verify h\n"
                      "says 'is missing or damaged' dev backup create h -t hurt\n"
                      "sed -i 's/\"end\":500/\"end\":400/' $(ls h/points/* | tail -n 1); fails 'another point' dev "
                      "backup restore h\n");
    }

    void aForeignOrNewerPlaceIsLeftAlone() {
        VERIFY_SCRIPT("put any 1 1; mkdir photos; touch photos/cat.jpg\n"
                      "fails 'holds other files' dev backup create photos -t any; same $(ls photos) cat.jpg\n"
                      "fails 'no backup here' samsa backup verify photos\n"
                      "dev backup create n -t any; sed -i 's/\"format\": 1/\"format\": 9/' n/samsa-backup.json\n"
                      "fails 'newer version' dev backup create n -t any\n"
                      "fails 'no topic matches' dev backup create e -t ''; fails 'give a folder' dev backup create "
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
            "says 'lacks 1 message that could not be masked' dev backup create p -t people --masked\n"
            "says 'is masked' dev backup restore p --rename people=masked; get masked | grep -v anna | grep -q mail\n"
            "fails 'not masked as this one' dev backup create p -t people --show-originals\n"
            "dev backup create q -t people --show-originals; says ShowOriginals samsa audit list --json\n"
            "dev mask add bare value.mail=show; fails 'do not cover bare'  dev backup restore q --rename people=bare\n"
            "dev backup restore q --rename people=bare --show-originals; says 'a restore to bare' samsa audit list "
            "--json\n"
            "dev backup restore q --rename people=masked --append --show-originals; get masked | grep -q anna\n"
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
