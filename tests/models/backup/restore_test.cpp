// Restoring backups, and opening them as clusters.
#include "tests/models/backup/backup_home.h"
#include "tests/support/test_registry.h"

class RestoreTest : public QObject {
    Q_OBJECT
    std::unique_ptr<tests::BackupHome> m_home;

private slots:
    void initTestCase() { m_home = std::make_unique<tests::BackupHome>(QStringLiteral("--brokers 3")); }
    void cleanupTestCase() { m_home.reset(); }

    // A missing file stops the restore halfway. Its journal is then set back to where a kill may leave it.
    void aJournalThatLagsBehindDoublesNothing() {
        VERIFY_SCRIPT(
            "put long 1 200000; dev backup create l -t long; first=$(ls l/data); put long 200001 200009\n"
            "dev group reset reader --topic long --to-offset 1234; dev backup create l -t long\n"
            "second=$(ls l/data | grep -v $first); mv l/data/$second aside\n"
            "fails $second dev backup restore l --rename long=found; same $(get found -c 1) 1\n"
            "sed -Ei 's/\"(next|sequence|messages|targetNext)\":[0-9]+/\"\\1\":0/g; "
            "s/\"marks\":[][0-9,]*]/\"marks\":[]/' backups/restore-*\n"
            "mv aside l/data/$second; put long 7 7; dev backup create l -t long\n"
            "fails 'another restore to it is unfinished' dev backup restore l --rename long=found --until now\n"
            "says 'partly restored' dev backup restore l --rename long=found\n"
            "same \"$(fetch found | cksum)\" \"$(seq 200009 | cksum)\"; same $(at reader found) 1235\n");
    }

    void aResumedRestoreTellsItsMessagesFromOthers() {
        VERIFY_SCRIPT(
            "put busy 1 200000; dev backup create b2 -t busy; first=$(ls b2/data); put busy 200001 200009\n"
            "dev backup create b2 -t busy; second=$(ls b2/data | grep -v $first); mv b2/data/$second aside\n"
            "rm -f backups/restore-*; put mixed 0 0; fails $second dev backup restore b2 --rename busy=mixed --append\n"
            "sed -Ei 's/\"(next|sequence|messages)\":[0-9]+/\"\\1\":0/g; s/(targetNext.:)[0-9]+/\\11/' "
            "backups/restore-*\n"
            "put mixed -1 -1 -X enable.idempotence=true; mv aside b2/data/$second\n"
            "dev backup restore b2 --rename busy=mixed --append\n"
            "same \"$(fetch mixed | grep -vx -- -1 | cksum)\" \"$(seq 0 200009 | cksum)\"\n");
    }

    void aTopicWithMessagesIsNotMixedInto() {
        VERIFY_SCRIPT(
            "put taken 1 3; dev backup create t -t taken; put other 7 7\n"
            "fails 'already has messages' dev backup restore t --rename taken=other; same $(get other) 7\n"
            "says 'Nothing to change' dev backup restore t --append; same $(get taken) 1,2,3\n"
            "says 'come after them' dev backup restore t --rename taken=other --append; same $(get other) 7,1,2,3\n");
    }

    void aLaterRestoreAddsOnlyWhatIsLacking() {
        VERIFY_SCRIPT("put feed 1 3; dev backup create r -t feed; dev backup restore r --rename feed=fed\n"
                      "put feed 4 5; dev backup create r -t feed\n"
                      "dev backup restore r --rename feed=fed --append; same $(get fed) 1,2,3,4,5\n"
                      "says 'Nothing to change' dev backup restore r --rename feed=fed --append --until now\n");
    }

    void aRunningGroupIsPlacedOnceItHasStopped() {
        VERIFY_SCRIPT(
            "put live 1 5; dev group reset app --topic live --to-offset 3; dev backup create v -t live; put elsewhere "
            "1 1\n"
            "timeout 120 kcat -q -b $BOOTSTRAP_SERVERS -G app elsewhere >/dev/null 2>&1 & trap 'kill $! 2>/dev/null || "
            ":' EXIT\n"
            "until says 'are running' dev backup restore v --rename live=alive --plan 2>/dev/null; do [ $SECONDS -lt "
            "60 ]; done\n"
            "says 'was not restored' dev backup restore v --rename live=alive; kill $!; wait\n"
            "dev backup restore v --rename live=alive; same $(get alive) 1,2,3,4,5; same $(at app alive) 4\n");
    }

    void aRestoreIsRepeatedAfterAnotherDeletion() {
        VERIFY_SCRIPT("put twice 1 6; dev backup create w -t twice\n"
                      "dev topic purge twice --offset 0:3; dev backup restore w --append\n"
                      "dev topic purge twice --offset 0:6; dev backup restore w --append\n"
                      "same $(get twice) 1,2,3,4,5,6\n");
    }

    void aTimeWarnsOfWhatHappenedBetweenItsPoints() {
        VERIFY_SCRIPT(
            "put z.undone 1 3; put z.redo 1 1; dev backup create z -t 'z.*'\n"
            "dev topic delete z.redo; put z.redo 2 2; time=$(date +%s%3N)\n"
            "dev topic purge z.undone --keep-copy; dev undo; dev backup create z -t 'z.*'\n"
            "says 'some may come twice' dev backup restore z --until $time --rename z.undone=z1 --rename z.redo=z2 "
            "--plan\n"
            "later=$(sed -n 's/.*choose the point \\(.*\\) (--point)\\.$/\\1/p' out)\n"
            "dev backup restore z -t z.redo --point $later --until $time --rename z.redo=z2; same $(get z2) 2\n");
    }

    void aTimeLeadsBackToBeforeAMistake() {
        VERIFY_SCRIPT(
            "put shop 1 3; dev backup create u -t 'shop*'; put shop 4 5; sleep 0.1; time=$(date +%s%3N); sleep 0.1\n"
            "put shop 666 666; put shop2 1 1; dev backup create u -t 'shop*'; dev topic delete shop; dev backup create "
            "u -t 'shop*'\n"
            "dev backup restore u -t shop --until $time; same $(get shop) 1,2,3,4,5\n"
            "dev backup restore u -t shop --rename shop=last; same $(get last) 1,2,3,4,5,666\n");
    }

    void retentionThatWouldDeleteTheRestoreIsNamed() {
        VERIFY_SCRIPT("dev topic create brief --partitions 1 --set retention.ms=1h; put brief 1 3; dev topic set brief "
                      "retention.ms=1\n"
                      "dev backup create b -t brief\n"
                      "says 'Retention will delete restored messages' dev backup restore b --rename brief=kept --plan\n"
                      "dev backup restore b --rename brief=kept --set retention.ms=-1 >said; same \"$(grep Retention "
                      "said)\" ''\n");
    }

    void aBackupBecomesAClusterWithTheSameOffsets() {
        VERIFY_SCRIPT(
            "put gaps 1 5; put gaps 6 9 -X transactional.id=gaps; put gaps 10 12 -X enable.idempotence=true\n"
            "dev topic purge gaps --offset 0:2; dev group reset night --topic gaps --to-offset 10; dev backup create c "
            "-t gaps\n"
            "saved=$(get gaps -f '%o %T %s\\n'); samsa cluster up last --from-backup c --brokers 3\n"
            "fails 'has this name already' samsa cluster up last --from-backup c\n"
            "eval \"$(samsa cluster env last)\"; same \"$(get gaps -f '%o %T %s\\n')\" \"$saved\"; same $(at night "
            "gaps) 10\n"
            "samsa cluster kill last 1; echo 13 | kcat -P -b $BOOTSTRAP_SERVERS -t gaps -X enable.idempotence=true\n"
            "samsa cluster down last; samsa cluster up last; same $(get gaps) $(seq -s, 3 13)\n");
    }
};

SAMSA_TEST(RestoreTest)
#include "restore_test.moc"
