// Deleting with a copy, and undoing that.
#include "tests/models/backup/backup_home.h"
#include "tests/support/test_registry.h"

class KeepCopyTest : public QObject {
    Q_OBJECT
    std::unique_ptr<tests::BackupHome> m_home;

private slots:
    void initTestCase() {
        m_home = std::make_unique<tests::BackupHome>(
            QStringLiteral("--brokers 1 --set log.retention.check.interval.ms=1800000"));
    }
    void cleanupTestCase() { m_home.reset(); }

    void aDeletedTopicComesBack() {
        VERIFY_SCRIPT("put gone 1 9; dev topic set gone segment.ms=2h; dev topic purge gone --offset 0:2\n"
                      "dev group reset reader --topic gone --to-offset 5; before=$(samsa state export -c dev)\n"
                      "says 'You can undo this' dev topic delete gone; says gone samsa backup copies\n"
                      "dev undo\n"
                      "same $(get gone) $(seq -s, 3 9); same $(at reader gone) 6; same \"$(samsa state export -c "
                      "dev)\" \"$before\"\n");
    }

    void aCopyOfConnectsPasswordsIsOnlyOffered() {
        VERIFY_SCRIPT("mkdir -p copies; copies=$(ls copies); put connect-configs 1 3\n"
                      "says 'If you keep a copy' dev topic delete connect-configs; same \"$(ls copies)\" \"$copies\"\n"
                      "put connect-configs 1 3; dev topic delete connect-configs --keep-copy; dev undo\n"
                      "same $(get connect-configs) 1,2,3\n");
    }

    void aCopyIsKeptOnlyWhereItIsWantedAndNeeded() {
        VERIFY_SCRIPT("dev mask add other value.mail; dev mask remove other value.mail\n"
                      "mkdir -p copies; copies=$(ls copies); put declined 1 3; dev topic create bare --partitions 1\n"
                      "says 'topic delete --no-copy declined' dev topic delete declined --no-copy --json\n"
                      "fails 'Cannot be undone' dev undo; dev topic delete bare\n"
                      "put secret 1 3; dev mask add other value.mail\n"
                      "says 'keep a copy of the messages first (--keep-copy)' dev topic purge secret --offset 0:1\n"
                      "same \"$(ls copies)\" \"$copies\"\n"
                      "dev topic delete secret --keep-copy; dev undo; same $(get secret) 2,3; dev mask remove other "
                      "value.mail\n");
    }

    void protectingAClusterErasesItsUnaskedCopies() {
        VERIFY_SCRIPT("put asked 1 1; dev topic delete asked --keep-copy; asked=$(ls -d copies/* | tail -n 1)\n"
                      "keep() { put $1 1 1; dev topic delete $1; copy=$(ls -d copies/* | tail -n 1); }\n"
                      "keep unasked; samsa connection add far --servers localhost:1 --production --yes >out 2>&1\n"
                      "same $(grep -c 'no longer be undone' out) 0; [ -d $copy ]\n"
                      "says 'no longer be undone' dev mask add other value.mail; [ ! -e $copy ]\n"
                      "dev mask remove other value.mail; keep again\n"
                      "says 'no longer be undone' samsa connection add near --servers $BOOTSTRAP_SERVERS --production "
                      "--yes; [ ! -e $copy ]\n"
                      "for name in far near; do samsa connection remove $name --confirm $name --yes; done\n"
                      "[ -d $asked ]\n");
    }

    void aLargeTopicIsCopiedOnlyOnRequest() {
        VERIFY_SCRIPT(
            "dev topic create large --partitions 1\n"
            "head -c 101000000 /dev/zero | tr '\\0' x | fold -w 500000 | kcat -P -b $BOOTSTRAP_SERVERS -t large\n"
            "says 'You can undo this' dev topic purge large --offset 0:10 --plan\n"
            "says 'no more than 100 MB' dev topic delete large; grep -q 'Cannot be undone' out\n");
    }

    void severalTopicsShareOneCopy() {
        VERIFY_SCRIPT("put many1 1 2; put many2 3 4; dev topic create many3 --partitions 2\n"
                      "dev topic delete many1 many2 many3; dev undo\n"
                      "same \"$(get many1) $(get many2)\" '1,2 3,4'; samsa topic describe many3 -c dev\n");
    }

    void aTopicThatIsBeingWrittenIsDeletedWithWhatItHad() {
        VERIFY_SCRIPT("put written 1 3\n"
                      "(while [ ! -e enough ]; do echo 4 | kcat -P -b $BOOTSTRAP_SERVERS -t written -p 0 "
                      "-X allow.auto.create.topics=false -X message.timeout.ms=1000 || :; sleep 0.1; done) &\n"
                      "trap 'touch enough' EXIT\n"
                      "says 'in the last moment' dev topic delete written; touch enough; wait\n"
                      "dev undo; get written | grep -q 1,2,3\n");
    }

    void anUndoOutlivesATopicThatCameBackInAnotherShape() {
        VERIFY_SCRIPT("dev topic create shaped --partitions 2; put shaped 1 2\n"
                      "id=$(dev topic delete shaped --json | grep -o '\"auditId\": *[0-9]*' | tr -dc 0-9)\n"
                      "dev topic create shaped --partitions 1; fails 'add partitions' dev undo $id\n"
                      "dev topic delete shaped; dev undo $id; same $(get shaped) 1,2\n");
    }

    void aResetKeepsATopicThatOnlyLooksLikeItsOwn() {
        VERIFY_SCRIPT("put input 1 3; put shop-prices-changelog 7 9; dev group reset shop --topic input --to-latest\n"
                      "put shop-KSTREAM-AGGREGATE-STATE-STORE-0000000003-changelog 1 1; dev topic send input 4\n"
                      "fails 'owns shop-prices-changelog' dev application reset shop --no-copy\n"
                      "dev application reset shop --no-copy --include shop-prices-changelog --plan >out\n"
                      "same $(grep -c HARM out) 0\n"
                      "says 'You can undo this' dev application reset shop; fails shop samsa topic describe "
                      "shop-prices-changelog -c dev\n"
                      "dev undo; same $(get shop-prices-changelog) 7,8,9; same $(at shop input) 4\n");
    }

    void anUndoOverwritesNewerValuesOnlyIfThatIsAllowed() {
        VERIFY_SCRIPT("dev topic create table --partitions 1 --set cleanup.policy=compact\n"
                      "row() { echo $1 | kcat -P -b $BOOTSTRAP_SERVERS -t table -K:; }\n"
                      "row a:old; dev topic purge table; dev undo; same $(get table) old\n"
                      "dev topic purge table; row a:new; fails '--allow overwriting' dev undo; same $(get table) new\n"
                      "dev undo --allow overwriting; same $(get table) new,old\n");
    }

    void aCopyComesBackOnlyOnce() {
        VERIFY_SCRIPT("put once 1 4; dev topic purge once --keep-copy; copy=$(ls -d copies/* | tail -n 1); dev undo\n"
                      "says 'Nothing to change' dev backup restore $copy --append; same $(get once) 1,2,3,4\n"
                      "says 'once: 4 messages' samsa backup delete-copy newest --yes; [ ! -e $copy ]\n");
    }

    void aTopicThatAProducerCreatedAgainGetsItsSettingsAndGroups() {
        VERIFY_SCRIPT(
            "put again 1 3; dev topic set again segment.ms=3h; dev group reset late --topic again --to-offset 2\n"
            "dev topic delete again --keep-copy\n"
            "id=$(samsa audit list --json | grep -om1 '\"id\": *[0-9]*' | head -n 1 | tr -dc 0-9)\n"
            "put again 9 9; fails '--allow duplicates' dev undo $id\n"
            "says 'read all restored messages' dev undo $id --allow duplicates\n"
            "same $(get again) 9,1,2,3; same $(at late again) 9\n"
            "samsa state export -c dev | grep -qE 'segment.ms.*(3 ?h|10800000)'\n");
    }

    void anUndoSparesTheMessagesOfATopicThatWasCreatedAgain() {
        VERIFY_SCRIPT(
            "renew() { put $1 1 2; dev topic set $1 retention.ms=1h\n"
            "id=$(dev topic delete $1 --json | grep -o '\"auditId\": *[0-9]*' | tr -dc 0-9)\n"
            "dev topic create $1 --partitions 1; dev topic set $1 $2; put $1 9 9 -k new; }\n"
            "renew eternal retention.ms=-1; says 'keeps its retention.ms=-1' dev undo $id; same $(get eternal) 9,1,2\n"
            "says 'from no limit' dev topic set eternal retention.ms=1h --plan\n"
            "renew latest cleanup.policy=compact; fails '--allow data-loss' dev undo $id; same $(get latest) 9\n"
            "grep -q 'set cleanup.policy=compact' out; dev undo $id --set retention.ms=-1; same $(get latest) 9,1,2\n"
            "dev topic delete eternal latest --no-copy\n");
    }

    void purgedMessagesComeAfterNewerOnes() {
        VERIFY_SCRIPT(
            "put purged 1 6; dev group reset behind --topic purged --to-offset 1; dev group reset ahead "
            "--topic purged --to-latest\n"
            "dev topic purge purged --offset 0:4 --keep-copy; dev backup create nightly -t purged\n"
            "says 'come after them' dev undo --allow duplicates; grep -q 'behind has other messages to read' out\n"
            "same $(get purged) 5,6,1,2,3,4; put purged 7 7; same $(at ahead purged) 7\n");
    }

    void shorterRetentionIsUndoneWithWhatItDeleted() {
        VERIFY_SCRIPT(
            "put short 1 4; dev topic set short retention.ms=1\n"
            "says 'No message has been deleted yet' dev undo --plan\n"
            "id=$(samsa audit list --json | grep -om1 '\"id\": *[0-9]*' | head -n 1 | tr -dc 0-9)\n"
            "samsa cluster clock dev advance 1h; until [ -z \"$(get short)\" ]; do sleep 0.1; [ $SECONDS -lt 60 ]; "
            "done\n"
            "dev undo $id; same $(get short) 1,2,3,4; same \"$(samsa state export -c dev | grep 'retention.ms')\" "
            "''\n");
    }

    void anUndoIsNotSpentOnExpiredMessages() {
        VERIFY_SCRIPT(
            "put old-delete 1 3; dev topic set old-delete retention.ms=1; dev topic delete old-delete\n"
            "says 'gets retention.ms=-1' dev undo; same $(get old-delete) 1,2,3\n"
            "put old-purge 1 3; dev topic set old-purge retention.ms=1; dev topic purge old-purge\n"
            "says 'add --set retention.ms=-1' dev undo --plan; fails '--allow expiry' dev undo\n"
            "says 'gets these settings' dev undo --set retention.ms=-1; same $(get old-purge) 1,2,3\n"
            "for verb in delete purge; do says 'from no limit' dev topic set old-$verb retention.ms=1h --plan; done\n"
            "dev topic set old-purge segment.ms=2h; fails 'no messages to bring back' dev undo --set "
            "retention.ms=-1\n");
    }

    void aRetentionThatDeletesNothingYetKeepsACopy() {
        VERIFY_SCRIPT(
            "put young 1 3; says 'undo cannot bring those back' dev topic set young retention.ms=10min --keep-copy\n"
            "id=$(samsa audit list --json | grep -om1 '\"id\": *[0-9]*' | head -n 1 | tr -dc 0-9); put young 4 5\n"
            "samsa cluster clock dev advance 1h; until [ -z \"$(get young)\" ]; do sleep 0.1; [ $SECONDS -lt 60 ]; "
            "done\n"
            "says 'up to 2 messages that arrived after the copy' dev undo $id --plan --json; grep -q '\"missed\"' out\n"
            "partly 'arrived after the copy' dev undo $id; same $(get young) 1,2,3\n"
            "says 'No copy is kept' dev topic set young retention.ms=30d --keep-copy\n");
    }

    void anUndoContinuesIfTheRetentionIsAlreadyBack() {
        VERIFY_SCRIPT(
            "put back 1 3; dev topic set back retention.ms=10min --keep-copy\n"
            "id=$(samsa audit list --json | grep -om1 '\"id\": *[0-9]*' | head -n 1 | tr -dc 0-9)\n"
            "dev topic purge back --no-copy; dev topic set back retention.ms=20min; fails 'is now' dev undo $id\n"
            "dev topic unset back retention.ms; dev undo $id; same $(get back) 1,2,3\n");
    }

    void aCleanupPolicyIsJudgedByWhatItWillRemove() {
        VERIFY_SCRIPT(
            "dev topic create policy --partitions 1\n"
            "fails 'cannot undo compaction' dev topic set policy cleanup.policy=compact --keep-copy\n"
            "dev topic set policy cleanup.policy=compact\n"
            "dev topic set policy cleanup.policy=compact,delete --keep-copy; says policy samsa backup copies\n");
    }

    void aTopicIsNotDeletedWhileMessagesArrive() {
        VERIFY_SCRIPT("put busy 1 1; copies=$(samsa backup copies)\n"
                      "(while [ ! -e stop ]; do echo 2 | kcat -P -b $BOOTSTRAP_SERVERS -t busy -p 0; done) &\n"
                      "trap 'touch stop' EXIT\n"
                      "fails 'messages keep arriving in busy' dev topic delete busy --keep-copy; touch stop; wait\n"
                      "same \"$(samsa backup copies)\" \"$copies\"; all=$(get busy)\n"
                      "dev topic delete busy --keep-copy; dev undo; same $(get busy) $all\n");
    }

    void pruningByAStateFileIsUndone() {
        VERIFY_SCRIPT("put p.old 1 3; echo 'topics: {p.new: {partitions: 1}}' >state.yaml\n"
                      "dev state apply state.yaml --prefix p. --prune; dev undo\n"
                      "same $(get p.old) 1,2,3; fails p.new samsa topic describe p.new -c dev\n");
    }

    void nothingIsDeletedWithoutItsCopy() {
        VERIFY_SCRIPT("put big 1 1; head -c 3000000 /dev/urandom | base64 | kcat -P -b $BOOTSTRAP_SERVERS -t big -p 0; "
                      "copies=$(ls copies)\n"
                      "small() { (trap '' XFSZ; ulimit -f 2000; \"$@\"); }\n"
                      "fails 'no copy could be kept' small dev topic delete big --keep-copy\n"
                      "fails '(--no-copy)' small dev topic delete big\n"
                      "same $(get big -c 1) 1; same \"$(ls copies)\" \"$copies\"\n");
    }

    void aCopyExpires() {
        VERIFY_SCRIPT("put brief 1 1; dev topic delete brief --keep-copy; mv $(ls -d copies/* | tail -n 1) "
                      "copies/20200101T000000.000Z-0000\n"
                      "fails 'has expired' dev undo; samsa backup copies; [ ! -e copies/20200101T000000.000Z-0000 ]\n");
    }

    void aRetentionIsPutBackAfterItsCopyHasExpired() {
        VERIFY_SCRIPT("put lasting 1 1; dev topic set lasting retention.ms=2d; rm -r $(ls -d copies/* | tail -n 1)\n"
                      "partly 'no message comes back' dev undo\n"
                      "says 'from 7 d' dev topic set lasting retention.ms=2d --plan\n");
    }

    void aShorterRetentionOfBrokersIsUndone() {
        m_home.reset();
        m_home = std::make_unique<tests::BackupHome>(
            QStringLiteral("--brokers 1 --set log.retention.check.interval.ms=1800000"));
        VERIFY_SCRIPT("put heir 1 4; put own 1 2; dev topic set own retention.ms=30d\n"
                      "says 'A copy of the messages is kept' dev broker set all log.retention.ms=10min\n"
                      "id=$(samsa audit list --json | grep -om1 '\"id\": *[0-9]*' | head -n 1 | tr -dc 0-9)\n"
                      "samsa cluster clock dev advance 1h\n"
                      "until [ -z \"$(get heir)\" ]; do sleep 0.1; [ $SECONDS -lt 60 ]; done\n"
                      "dev undo $id; same $(get heir) 1,2,3,4; same $(get own) 1,2\n");
    }

    void aTopicIsNotDeletedWhileACoordinatorIsDown() {
        m_home.reset();
        m_home =
            std::make_unique<tests::BackupHome>(QStringLiteral("--brokers 3 --set offsets.topic.replication.factor=1"));
        VERIFY_SCRIPT("put read 1 3; dev group reset reader --topic read --to-offset 1\n"
                      "leader=$(kcat -L -b $BOOTSTRAP_SERVERS -t __consumer_offsets | grep -o 'leader [0-9]*')\n"
                      "samsa cluster kill dev ${leader#leader }\n"
                      "fails 'may lack the offsets of groups' dev topic delete read --keep-copy\n"
                      "says read samsa topic list -c dev\n");
    }

    void aPlanPromisesOnlyWhatItsLoginCanCopy() {
        m_home.reset();
        m_home = std::make_unique<tests::BackupHome>(QStringLiteral("--brokers 1 --secure"));
        VERIFY_SCRIPT(
            "echo weak-password >password; dev user set weak --password-file password\n"
            "{ cat $LIBRDKAFKA_CONFIG; printf '%s\\n' '' sasl.username=weak sasl.password=weak-password; } >weak\n"
            "weak() { samsa \"$@\" -b $BOOTSTRAP_SERVERS -F weak --yes; }\n"
            "for topic in blind seeing; do dev topic create $topic --partitions 1; dev topic send $topic one; done\n"
            "dev acl add weak --topic blind,seeing --operation Delete; dev acl add weak --topic seeing --operation "
            "Read\n"
            "says 'No copy of the messages is kept, because blind cannot be read' weak topic delete blind\n"
            "grep -q 'Cannot be undone' out\n"
            "partly '(--skip)' weak backup create nightly -t seeing\n"
            "dev acl add weak --topic seeing --operation DescribeConfigs\n"
            "weak backup create nightly -t seeing --skip groups --skip acls; samsa backup verify nightly\n"
            "says 'may not write to seeing' weak topic delete seeing; grep -q 'may lack the offsets of groups' out\n"
            "says seeing samsa backup copies\n");
    }
};

SAMSA_TEST(KeepCopyTest)
#include "keep_copy_test.moc"
