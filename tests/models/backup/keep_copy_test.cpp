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
                      "says 'keep a copy of the messages first (--keep-copy)' dev topic delete gone --plan; grep -q "
                      "'Free space' out\n"
                      "dev topic delete gone --keep-copy; says gone samsa backup copies\n"
                      "dev undo\n"
                      "same $(get gone) $(seq -s, 3 9); same $(at reader gone) 6; same \"$(samsa state export -c "
                      "dev)\" \"$before\"\n");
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
            "put again 9 9; says 'read all restored messages' dev undo $id\n"
            "same $(get again) 9,1,2,3; same $(at late again) 9\n"
            "samsa state export -c dev | grep -qE 'segment.ms.*(3 ?h|10800000)'\n");
    }

    void purgedMessagesComeAfterNewerOnes() {
        VERIFY_SCRIPT("put purged 1 6; dev group reset behind --topic purged --to-offset 1; dev group reset ahead "
                      "--topic purged --to-latest\n"
                      "dev topic purge purged --offset 0:4 --keep-copy; dev backup create nightly -t purged\n"
                      "says 'come after them' dev undo; grep -q 'behind has other messages to read' out\n"
                      "same $(get purged) 5,6,1,2,3,4; put purged 7 7; same $(at ahead purged) 7\n");
    }

    void shorterRetentionIsUndoneWithWhatItDeleted() {
        VERIFY_SCRIPT(
            "put short 1 4; dev topic set short retention.ms=1 --keep-copy\n"
            "says 'No message has been deleted yet' dev undo --plan\n"
            "id=$(samsa audit list --json | grep -om1 '\"id\": *[0-9]*' | head -n 1 | tr -dc 0-9)\n"
            "samsa cluster clock dev advance 1h; until [ -z \"$(get short)\" ]; do sleep 0.1; [ $SECONDS -lt 60 ]; "
            "done\n"
            "dev undo $id; same $(get short) 1,2,3,4; same \"$(samsa state export -c dev | grep 'retention.ms')\" "
            "''\n");
    }

    void anUndoIsNotSpentOnExpiredMessages() {
        VERIFY_SCRIPT(
            "for verb in delete purge; do\n"
            "put old-$verb 1 3; dev topic set old-$verb retention.ms=1; dev topic $verb old-$verb --keep-copy\n"
            "says 'with --set retention.ms=-1' dev undo --plan; fails 'works only once' dev undo\n"
            "says 'gets these settings' dev undo --set retention.ms=-1; same $(get old-$verb) 1,2,3\n"
            "says 'from no limit' dev topic set old-$verb retention.ms=1h --plan\n"
            "done\n"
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
            "dev undo $id; same $(get young) 1,2,3\n"
            "says 'No copy is kept' dev topic set young retention.ms=30d --keep-copy\n");
    }

    void anUndoContinuesIfTheRetentionIsAlreadyBack() {
        VERIFY_SCRIPT("put back 1 3; dev topic set back retention.ms=10min --keep-copy\n"
                      "id=$(samsa audit list --json | grep -om1 '\"id\": *[0-9]*' | head -n 1 | tr -dc 0-9)\n"
                      "dev topic purge back; dev topic set back retention.ms=20min; fails 'is now' dev undo $id\n"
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
                      "dev state apply state.yaml --prefix p. --prune --keep-copy; dev undo\n"
                      "same $(get p.old) 1,2,3; fails p.new samsa topic describe p.new -c dev\n");
    }

    void nothingIsDeletedWithoutItsCopy() {
        VERIFY_SCRIPT("put big 1 1; head -c 3000000 /dev/urandom | base64 | kcat -P -b $BOOTSTRAP_SERVERS -t big -p 0; "
                      "copies=$(ls copies)\n"
                      "small() { (trap '' XFSZ; ulimit -f 2000; \"$@\"); }\n"
                      "fails 'no copy could be kept' small dev topic delete big --keep-copy\n"
                      "same $(get big -c 1) 1; same \"$(ls copies)\" \"$copies\"\n");
    }

    void aCopyExpires() {
        VERIFY_SCRIPT("put brief 1 1; dev topic delete brief --keep-copy; mv $(ls -d copies/* | tail -n 1) "
                      "copies/20200101T000000.000Z-0000\n"
                      "fails 'has expired' dev undo; samsa backup copies; [ ! -e copies/20200101T000000.000Z-0000 ]\n");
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
};

SAMSA_TEST(KeepCopyTest)
#include "keep_copy_test.moc"
