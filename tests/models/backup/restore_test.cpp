// Restoring backups, and opening them as clusters.
#include "tests/models/backup/backup_home.h"
#include "tests/support/test_registry.h"

#include <librdkafka/rdkafka.h>

class RestoreTest : public QObject {
    Q_OBJECT
    std::unique_ptr<tests::BackupHome> m_home;

    /// Unlike `samsa group reset`, a consumer can commit an offset beyond the end.
    static bool commit(const char* group, const char* topic, qint64 offset) {
        auto* config = rd_kafka_conf_new();
        const QByteArray servers = tests::BackupHome::shell("echo -n $BOOTSTRAP_SERVERS").out;
        rd_kafka_conf_set(config, "bootstrap.servers", servers.constData(), nullptr, 0);
        rd_kafka_conf_set(config, "group.id", group, nullptr, 0);
        auto* consumer = rd_kafka_new(RD_KAFKA_CONSUMER, config, nullptr, 0);
        auto* offsets = rd_kafka_topic_partition_list_new(1);
        rd_kafka_topic_partition_list_add(offsets, topic, 0)->offset = offset;
        const auto error = rd_kafka_commit(consumer, offsets, 0);
        rd_kafka_topic_partition_list_destroy(offsets);
        rd_kafka_destroy(consumer);
        return error == RD_KAFKA_RESP_ERR_NO_ERROR;
    }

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
            "partly 'was not restored' dev backup restore v --rename live=alive; kill $!; wait\n"
            "dev backup restore v --rename live=alive; same $(get alive) 1,2,3,4,5; same $(at app alive) 4\n");
    }

    // A consumer that closes commits its old offset to the topic that was created again.
    void aStaleOffsetSkipsNothing() {
        VERIFY_SCRIPT("put stale 1 30; dev topic purge stale --offset 0:10; dev group reset closing --topic stale "
                      "--to-offset 12\n"
                      "dev backup create s -t stale; dev topic delete stale; dev topic create stale --partitions 1\n");
        QVERIFY(commit("closing", "stale", 12));
        QVERIFY(commit("unsaved", "stale", 15));
        VERIFY_SCRIPT("says '\"kind\": \"skips\"' dev backup restore s --skip groups --plan --json\n"
                      "fails '--allow skipping' dev backup restore s --skip groups\n"
                      "says 'same message as when they were saved: closing.' dev backup restore s\n"
                      "same $(at closing stale) 13; same $(at unsaved stale) 11\n");
    }

    // Transaction markers make the saved offsets differ from the restored ones.
    void groupsFollowALaterRestore() {
        VERIFY_SCRIPT("put book 1 3 -X transactional.id=book; put book 4 6 -X transactional.id=book; dev backup create "
                      "k -t book\n"
                      "again() { dev backup restore k --rename book=standby --append \"$@\"; }; again\n"
                      "put book 7 9; dev group reset early --topic book --to-offset 5; dev group reset late --topic "
                      "book --to-offset 9\n"
                      "dev backup create k -t book; says 'when they were saved: early, late' again\n"
                      "same $(get standby) $(seq -s, 9); same $(at early standby) 5; same $(at late standby) 8\n"
                      "dev group reset early --topic book --to-offset 8; dev backup create k -t book; again; same $(at "
                      "early standby) 7\n");
    }

    void aGroupThatWillRepeatMessagesIsNamed() {
        VERIFY_SCRIPT("put read 1 4; dev backup create n -t read; dev group reset newer --topic read --to-latest\n"
                      "dev topic purge read --offset 0:2; says 'some messages of read again: newer' dev backup restore "
                      "n --append --plan\n"
                      "says '\"group\": \"newer\"' dev backup restore n --append --plan --json\n"
                      "fails '--allow duplicates' dev backup restore n --append; same $(get read) 3,4\n");
    }

    void aTimeSaysWhatItCannotRebuild() {
        VERIFY_SCRIPT("dev topic create keys --partitions 1 --set cleanup.policy=compact; keyed() { kcat -P -b "
                      "$BOOTSTRAP_SERVERS -t keys -K: \"$@\"; }\n"
                      "echo a:1 | keyed; dev backup create y -t keys; echo a:2 | keyed; time=$(date +%s%3N)\n"
                      "echo a:666 | keyed -X transactional.id=keys; samsa cluster "
                      "compact dev keys\n"
                      "dev backup create y -t keys; says '\"kind\": \"compacted\"' dev backup restore y --rename "
                      "keys=k1 --until $time --plan --json\n"
                      "grep -q '\"kind\": \"transaction\"' out\n"
                      "says 'Compaction had' samsa backup open y --name never --until $time --plan\n"
                      "dev backup restore y --rename keys=k1 --plan --json >out; same \"$(grep -E "
                      "'\"(compacted|transaction)\"' out)\" ''\n");
    }

    void aTopicAcceptsWhatItOnceAccepted() {
        VERIFY_SCRIPT("dev topic create strict --partitions 1; put strict 1 1; head -c 30000 /dev/urandom | base64 -w0 "
                      "| kcat -P -b $BOOTSTRAP_SERVERS -t strict\n"
                      "dev topic set strict max.message.bytes=10000 cleanup.policy=compact min.compaction.lag.ms=1d "
                      "--allow data-loss; "
                      "sum=$(fetch strict | cksum)\n"
                      "before=$(samsa state export -c dev); dev topic delete strict --keep-copy\n"
                      "says 'accepts its old messages: cleanup.policy=delete, max.message.bytes=' dev undo\n"
                      "same \"$(fetch strict | cksum)\" \"$sum\"; same \"$(samsa state export -c dev)\" \"$before\"\n");
    }

    void aKilledRestoreLeavesNoSettingUnnoticed() {
        VERIFY_SCRIPT("put stamped 1 3; dev backup create m -t stamped; dev topic create clock --partitions 1 --set "
                      "message.timestamp.type=LogAppendTime\n"
                      "before=$(samsa state export -c dev); \"$0\" backup restore m --rename stamped=clock -c dev "
                      "--yes >/dev/null &\n"
                      "until grep -qs 'putBack\":\\[\\[' backups/restore-*; do kill -0 $!; done; kill -9 $!; wait\n"
                      "says 'has yet to put back message.timestamp.type=LogAppendTime' samsa backup status -c dev\n"
                      "says 'puts them back' dev backup restore m --rename stamped=clock\n"
                      "same $(get clock) 1,2,3; same \"$(samsa state export -c dev)\" \"$before\"\n");
    }

    void aRestoreStopsAtAnotherWriter() {
        VERIFY_SCRIPT(
            "put sole 1 3; dev backup create o -t sole; first=$(ls o/data); put sole 4 6; dev backup create o -t sole\n"
            "second=$(ls o/data | grep -v $first); mv o/data/$second aside; fails $second dev backup restore o "
            "--rename sole=shared\n"
            "mv aside o/data/$second; put shared 0 0\n"
            "for run in 1 2; do fails 'another producer or restore' dev backup restore o --rename sole=shared; done\n"
            "says 'Other producers wrote' dev backup restore o --rename sole=shared --append; same $(get shared) "
            "1,0,2,3,4,5,6\n");
    }

    void aKeyThatGetsAnotherSchemaIdIsNamed() {
        VERIFY_SCRIPT(
            "samsa cluster up there --brokers 1 --registry; eval \"$(samsa cluster env there)\"; there() { samsa "
            "\"$@\" -c there --yes; }\n"
            "there topic create typed --partitions 2; there schema add typed-key --text '\"string\"'\n"
            "printf '\\0\\0\\0\\0\\1\\2a:v' | kcat -P -b $BOOTSTRAP_SERVERS -t typed -K:; there backup create e -t "
            "typed\n"
            "there backup restore e --rename typed=home --plan --json >out; same \"$(grep key-schema out)\" ''\n"
            "there schema delete typed-key --permanent\n"
            "says '\"kind\": \"key-schema\"' there backup restore e --rename typed=away --plan --json\n"
            "grep -q wrong-partition out; samsa cluster down there --delete\n");
    }

    void aDeletedSchemaDoesNotBecomeTheLatest() {
        VERIFY_SCRIPT(
            "samsa cluster up kept --brokers 1 --registry; eval \"$(samsa cluster env kept)\"; kept() { samsa \"$@\" "
            "-c kept --yes; }\n"
            "for doc in live withdrawn; do kept schema add typed-value --text "
            "'{\"type\":\"record\",\"name\":\"T\",\"doc\":\"'$doc'\",\"fields\":[]}'; done\n"
            "kept topic create typed --partitions 1; printf '\\0\\0\\0\\0\\2' >value; kcat -P -b $BOOTSTRAP_SERVERS -t "
            "typed value\n"
            "kept schema delete typed-value 2; kept backup create j -t typed\n"
            "latest() { samsa schema describe $1-value -c $2 | grep -oE 'live|withdrawn' | sort -u; }\n"
            "kept backup restore j --rename typed=home; same $(latest home kept) live\n"
            "samsa cluster up seen --from-backup j; same $(latest typed seen) live; samsa cluster down seen --delete\n"
            "kept schema delete typed-value 2 --permanent; kept backup restore j --rename typed=away; same $(latest "
            "away kept) live\n"
            "same $(fetch away | od -An -tu1 -j4 -N1) 3; samsa cluster down kept --delete\n");
    }

    void aRewoundTopicIsNotTakenForTheSavedOne() {
        VERIFY_SCRIPT(
            "samsa cluster up lab --brokers 1; eval \"$(samsa cluster env lab)\"; lab() { samsa \"$@\" -c lab --yes; "
            "}\n"
            "add() { seq $1 $2 | kcat -P -b $BOOTSTRAP_SERVERS -t log; }; lab topic create log --partitions 1\n"
            "add 1 1; samsa cluster snapshot lab one; add 2 2; lab backup create g -t log; samsa cluster rewind lab "
            "one\n"
            "add 3 4; fails 'was rewound or truncated' lab backup restore g --append; samsa cluster down lab "
            "--delete\n");
    }

    void aRewoundPartitionDoesNotDoubleTheOthers() {
        VERIFY_SCRIPT(
            "samsa cluster up lab --brokers 1; eval \"$(samsa cluster env lab)\"\n"
            "lab() { samsa \"$@\" -c lab --yes; }; lab topic create two --partitions 2\n"
            "add() { echo $2 | kcat -P -b $BOOTSTRAP_SERVERS -t two -p $1; }\n"
            "add 0 a; add 1 b; samsa cluster snapshot lab one; add 1 lost\n"
            "lab backup create two -t two; dev backup restore two\n"
            "samsa cluster rewind lab one; add 1 c; lab backup create two -t two\n"
            "samsa cluster down lab --delete; eval \"$(samsa cluster env dev)\"\n"
            "says 'older messages twice' dev backup restore two --append --allow duplicates; same $(get two -p 0) a\n");
    }

    void aCompressedMessageFitsATopicThatNowUnpacksIt() {
        VERIFY_SCRIPT("dev topic create packed --partitions 1 --set max.message.bytes=20000\n"
                      "printf %090000d 1 | kcat -P -b $BOOTSTRAP_SERVERS -t packed -z zstd\n"
                      "dev topic set packed compression.type=uncompressed; dev backup create packed -t packed\n"
                      "dev backup restore packed --rename packed=unpacked; same $(get unpacked | wc -c) 90001\n");
    }

    void aKilledOpeningDoesNotPassForACluster() {
        VERIFY_SCRIPT("put half 1 3; dev backup create h -t half; \"$0\" backup open h --name half --yes >/dev/null &\n"
                      "until [ -e clusters/half/cluster.json ]; do kill -0 $!; done; kill -9 $!; wait\n"
                      "fails 'only a part of its backup' samsa cluster up half\n"
                      "samsa cluster up half --from-backup h; samsa cluster down half; samsa cluster up half\n"
                      "eval \"$(samsa cluster env half)\"; same $(get half) 1,2,3; samsa cluster down half --delete\n");
    }

    void fewerReplicasAreNamed() {
        VERIFY_SCRIPT("dev topic create wide --partitions 1 --replicas 3 --set min.insync.replicas=2; put wide 1 1; "
                      "dev backup create f -t wide\n"
                      "samsa cluster up small --brokers 1\n"
                      "says 'instead of 3, because no more brokers are up' samsa backup restore f -c small --plan; "
                      "samsa cluster down small --delete\n");
    }

    void aRestoreIsRepeatedAfterAnotherDeletion() {
        VERIFY_SCRIPT("put twice 1 6; dev backup create w -t twice\n"
                      "dev topic purge twice --offset 0:3; dev backup restore w --append\n"
                      "dev topic purge twice --offset 0:6; dev backup restore w --append\n"
                      "same $(get twice) 1,2,3,4,5,6\n");
    }

    void aPartOfARestoreIsDeletedAgain() {
        VERIFY_SCRIPT("put part 1 5; dev backup create x -t part; dev backup restore x --rename part=spare\n"
                      "dev topic purge part; dev backup restore x --append; dev topic purge part --offset 0:7\n"
                      "dev backup restore x --append; same $(get part) 3,4,5,1,2; says 'Nothing to change' dev backup "
                      "restore x --append\n"
                      "dev topic purge spare --offset 0:2; says 'are not restored again' dev backup restore x --rename "
                      "part=spare --append\n"
                      "same $(get spare) 3,4,5\n");
    }

    void aTimeWarnsOfWhatHappenedBetweenItsPoints() {
        VERIFY_SCRIPT(
            "put z.undone 1 3; put z.redo 1 1; dev backup create z -t 'z.*'\n"
            "dev topic delete z.redo; put z.redo 2 2; time=$(date +%s%3N)\n"
            "dev topic purge z.undone --keep-copy; dev undo; dev backup create z -t 'z.*'\n"
            "says 'some may come twice' dev backup restore z --until $time --rename z.undone=z1 --rename z.redo=z2 "
            "--plan\n"
            "grep -q 'allow duplicates' out\n"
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

    void retentionDoesNotDeleteARestore() {
        VERIFY_SCRIPT("put brief 1 3; dev topic set brief retention.ms=1; dev backup create b -t brief\n"
                      "says 'kept gets retention.ms=-1' dev backup restore b --rename brief=kept\n"
                      "says 'from no limit' dev topic set kept retention.ms=1h --plan; same $(get kept) 1,2,3\n"
                      "dev topic create hasty --partitions 1 --set retention.ms=1\n"
                      "fails '--allow expiry' dev backup restore b --rename brief=hasty; same \"$(get hasty)\" ''\n"
                      "dev backup restore b --rename brief=hasty --allow expiry\n"
                      "says 'Retention will delete' dev backup restore b --rename brief=chosen --set retention.ms=1\n");
    }

    void onlyOlderValuesOverwriteInACompactedTopic() {
        VERIFY_SCRIPT(
            "dev topic create prices --partitions 1 --set cleanup.policy=compact\n"
            "price() { echo $2 | kcat -P -b $BOOTSTRAP_SERVERS -t $1 -K:; }\n"
            "follow() { dev backup create pr -t prices; dev backup restore pr --rename prices=twin --append; }\n"
            "price prices tea:1; follow; price prices tea:2; follow; same $(get twin) 1,2\n"
            "price prices tea:3; price twin tea:4; fails '--allow overwriting' follow; same $(get twin) 1,2,4\n");
    }

    void keysDoNotMissTheirPartitionUnasked() {
        VERIFY_SCRIPT("dev topic create narrow --partitions 1; echo a:1 | kcat -P -b $BOOTSTRAP_SERVERS -t narrow -K:\n"
                      "dev backup create nw -t narrow; dev topic create broad --partitions 3\n"
                      "fails '--allow wrong-partition' dev backup restore nw --rename narrow=broad\n");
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

    // The backup comes from a cluster that honors subnets, and goes to one that does not.
    void anAclThatCannotWorkOnTheTargetIsLeftOut() {
        m_home.reset();
        m_home = std::make_unique<tests::BackupHome>(QStringLiteral("--brokers 1 --secure"));
        VERIFY_SCRIPT(
            "samsa cluster upgrade dev --feature metadata.version=32; dev topic create pay --partitions 1\n"
            "dev acl add ana --topic pay --operation Read\n"
            "dev acl add ana --topic pay --operation Read --deny --host 10.0.0.0/8\n"
            "dev topic send pay one; dev backup create p -t pay; samsa cluster up older --brokers 1 --secure\n"
            "fails '--allow leak' samsa backup restore p -c older --yes\n"
            "partly 10.0.0.0/8 samsa backup restore p -c older --yes --allow leak\n"
            "says ALLOW samsa acl export -c older; same $(grep -c User: out) 1\n");
    }
};

SAMSA_TEST(RestoreTest)
#include "restore_test.moc"
