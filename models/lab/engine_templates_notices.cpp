// The wording of what brokers report about their data, which the timeline lists.
#include "models/lab/engine_templates.h"

namespace models::lab {

std::span<const EngineTemplate> noticeTemplates() {
    using enum Phrase;
    static constexpr EngineTemplate kAll[] = {
        {Event, {QT_TRANSLATE_NOOP("Engine", "Broker %1: %2")}, {Number, Notice}},

        {Notice,
         {QT_TRANSLATE_NOOP("Engine", "the metadata has been restored: this controller can vote again; %1")},
         {Notice}},
        {Notice, {QT_TRANSLATE_NOOP("Engine", "the metadata has been restored: this controller can vote again")}},
        {Notice,
         {QT_TRANSLATE_NOOP("Engine", "the records of %1 and %2 more are lost: the only replica was on this broker")},
         {Word, Number}},
        {Notice,
         {QT_TRANSLATE_NOOP("Engine", "%1 is out of service, because this version of Samsa cannot read its record at "
                                      "offset %2. Run the broker that wrote the record on this data. The reason: %3")},
         {Word, Number, Name}},
        {Notice,
         {QT_TRANSLATE_NOOP("Engine", "the records of %1 are lost: the only replica was on this broker")},
         {Word}},
        {Notice,
         {QT_TRANSLATE_NOOP("Engine", "the latest records of partitions such as %1 may be lost: the last in-sync "
                                      "replica was on this broker")},
         {Word}},
        {Notice,
         {QT_TRANSLATE_NOOP(
             "Engine",
             "a log directory was replaced, and its partitions will be restored from any other replicas: %1")},
         {Name}},
        {Notice,
         {QT_TRANSLATE_NOOP(
             "Engine",
             "the disk of node %1 was replaced: the node will follow the other controllers and vote once it has their "
             "metadata. Its partitions are restored from other replicas; those without one start empty.")},
         {Number}},
        {Notice,
         {QT_TRANSLATE_NOOP("Engine", "the record of this node's last vote is damaged and will be rebuilt: %1")},
         {Reason}},
        {Notice, {QT_TRANSLATE_NOOP("Engine", "%1: rebuilding its damaged index")}, {Name}},
        {Notice, {QT_TRANSLATE_NOOP("Engine", "%1 cannot be moved to %2: %3")}, {Name, Name, Reason}},
        {Notice, {QT_TRANSLATE_NOOP("Engine", "treating %1 as empty: %2")}, {Name, Reason}},
        {Notice,
         {QT_TRANSLATE_NOOP("Engine",
                            "%1: corrected a flipped bit in the leader epoch of the record batch at offset %2")},
         {Name, Number}},
        {Notice,
         {QT_TRANSLATE_NOOP("Engine", "corrected a flipped bit while reading the journal entry at byte %1")},
         {Number}},
        {Notice,
         {QT_TRANSLATE_NOOP(
             "Engine",
             "a critical write failed: %1; this node is exiting and will recover from its disk when restarted")},
         {Reason}},
        {Notice,
         {QT_TRANSLATE_NOOP("Engine", "writes to %1 are paused until another program closes a file: %2")},
         {Word, Reason}},
        {Notice,
         {QT_TRANSLATE_NOOP("Engine", "too many files are open; writes are paused until some are closed: %1")},
         {Reason}},
        {Notice,
         {QT_TRANSLATE_NOOP(
             "Engine", "the disk is full or over quota; nothing will be acknowledged until space is available: %1")},
         {Reason}},
        {Notice,
         {QT_TRANSLATE_NOOP(
             "Engine",
             "%1: the record batch at offset %2 has a leader epoch that does not match leader-epoch-checkpoint")},
         {Name, Number}},
        {Notice,
         {QT_TRANSLATE_NOOP("Engine",
                            "%1 is damaged: the record batch at offset %2, byte %3, is not what was written: %4")},
         {Name, Number, Number, Reason}},
        {Notice,
         {QT_TRANSLATE_NOOP(
             "Engine",
             "%1 is damaged: it ended at %2, and the records from %3 on will be fetched again from the quorum")},
         {Name, Number, Number}},
        {Notice,
         {QT_TRANSLATE_NOOP(
             "Engine",
             "%1. Missing records are restored from other replicas; a partition with a single replica loses them.")},
         {Notice}},
        {Notice,
         {QT_TRANSLATE_NOOP("Engine", "%1 held [%2, %3) at the start, though records up to %4 were committed")},
         {Name, Number, Number, Number}},
        {Notice,
         {QT_TRANSLATE_NOOP(
             "Engine", "%1 is missing, though records up to %2 were committed in it: restoring it from its leader")},
         {Name, Number}},
        {Notice,
         {QT_TRANSLATE_NOOP(
             "Engine",
             "partitions such as %1 have no leader: this broker's log may be incomplete, and broker %2, which is "
             "down, may have records that it lacks. Start broker %3, or give those records up with an unclean "
             "election.")},
         {Word, Number, Number}},
        {Notice, {QT_TRANSLATE_NOOP("Engine", "no partition is waiting for another broker any more")}},
        {Notice,
         {QT_TRANSLATE_NOOP(
             "Engine",
             "%1 is damaged from offset %2 on, and no other replica is in sync: it cannot be repaired until one is")},
         {Word, Number}},
        {Notice,
         {QT_TRANSLATE_NOOP("Engine", "%1 was damaged, and its records from offset %2 to %3 are lost: no other replica "
                                      "had them, and they were not known to be committed")},
         {Word, Number, Number}},
        {Notice,
         {QT_TRANSLATE_NOOP("Engine", "%1 was damaged: refetching records from offset %2 to %3 from leader %4")},
         {Word, Number, Number, Number}},
        {Notice,
         {QT_TRANSLATE_NOOP("Engine",
                            "%1: the committed records from offset %2 to %3 were replaced by what leader %4 has")},
         {Word, Number, Number, Number}},
        {Notice,
         {QT_TRANSLATE_NOOP(
             "Engine",
             "%1: leader %2 lacks the committed records from offset %3 to %4. This broker keeps them and no longer "
             "follows. To resume, stop it, move the partition's directory elsewhere and start it again.")},
         {Word, Number, Number, Number}},
        {Notice, {"%1"}, {Reason}},

        {DeadLetterCause, {QT_TRANSLATE_NOOP("Engine", "the group no longer has a dead-letter topic")}},
        {DeadLetterCause, {QT_TRANSLATE_NOOP("Engine", "%1 is the name of an internal topic")}, {Name}},
        {DeadLetterCause,
         {QT_TRANSLATE_NOOP("Engine",
                            "%1 does not start with errors.deadletterqueue.topic.name.prefix, which is '%2'")},
         {Name, Typed}},
        {DeadLetterCause, {QT_TRANSLATE_NOOP("Engine", "the topic %1 does not exist")}, {Name}},
        {DeadLetterCause, {QT_TRANSLATE_NOOP("Engine", "the topic %1 does not have %2=true")}, {Name, Word}},
        {DeadLetterCause, {QT_TRANSLATE_NOOP("Engine", "the original records could not be read")}},
        {DeadLetterCause, {QT_TRANSLATE_NOOP("Engine", "writing to %1 failed with %2")}, {Name, Word}},
        {DeadLetterCause, {QT_TRANSLATE_NOOP("Engine", "the dead-letter topic could not be created: %1")}, {Reason}},
        {DeadLetterCause, {QT_TRANSLATE_NOOP("Engine", "the dead-letter topic could not be created")}},
        {DeadLetterCause, {"%1"}, {Name}},
    };
    return kAll;
}

} // namespace models::lab
