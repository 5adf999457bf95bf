// The wording of captured requests, and of the batches and records in logs.
#include "models/lab/engine_templates.h"

namespace models::lab {

std::span<const EngineTemplate> inspectorTemplates() {
    using enum Phrase;
    static constexpr EngineTemplate kAll[] = {
        {Count, {QT_TRANSLATE_N_NOOP("Engine", "%Ln topic(s)")}},
        {Count, {QT_TRANSLATE_N_NOOP("Engine", "%Ln byte(s)")}},

        {Api, QT_TRANSLATE_NOOP3("Engine", "Disconnected", "a closed connection, in the column of requests")},

        // A summary is a list. Only its start can name a group, because a client's reason may begin with "group" too.
        {Summary, {QT_TRANSLATE_NOOP("Engine", "The request was not captured: %1")}, {Reason}},
        {Summary, {QT_TRANSLATE_NOOP("Engine", "The response was not captured: %1")}, {Reason}},
        {Summary, {QT_TRANSLATE_NOOP("Engine", "Only the first %1 fields are shown")}, {Number}},
        {Summary, {QT_TRANSLATE_NOOP("Engine", "Closed by the broker, reopened after %1 ms")}, {Number}},
        {Summary, {QT_TRANSLATE_NOOP("Engine", "Closed by the client, reopened after %1 ms")}, {Number}},
        {Summary, {QT_TRANSLATE_NOOP("Engine", "Closed by the broker")}},
        {Summary, {QT_TRANSLATE_NOOP("Engine", "Closed by the client")}},
        {Summary, {QT_TRANSLATE_NOOP("Engine", "All topics")}},
        {Summary, {QT_TRANSLATE_NOOP("Engine", "Brokers only")}},
        {Summary, {QT_TRANSLATE_NOOP("Engine", "No records")}},
        {Summary, {QT_TRANSLATE_NOOP("Engine", "transactional ID %1, commit")}, {Name}},
        {Summary, {QT_TRANSLATE_NOOP("Engine", "transactional ID %1, abort")}, {Name}},
        {Summary, {QT_TRANSLATE_NOOP("Engine", "group %1, %2")}, {Name, SummaryParts}},
        {Summary, {QT_TRANSLATE_NOOP("Engine", "group %1")}, {Name}},
        {Summary, {"%1"}, {SummaryParts}},

        {SummaryParts,
         QT_TRANSLATE_NOOP3("Engine", "%1, %2", "parts of a request's summary"),
         {SummaryPart, SummaryParts}},
        {SummaryParts, {"%1"}, {SummaryPart}},

        {SummaryPart, {QT_TRANSLATE_NOOP("Engine", "transactional ID %1")}, {Name}},
        {SummaryPart, {QT_TRANSLATE_NOOP("Engine", "generation %1")}, {Number}},
        {SummaryPart, {QT_TRANSLATE_NOOP("Engine", "epoch %1")}, {Number}},
        {SummaryPart, {QT_TRANSLATE_NOOP("Engine", "offset %1")}, {Number}},
        {SummaryPart, QT_TRANSLATE_NOOP3("Engine", "and %1 more", "groups, keys or resources in a request"), {Number}},
        {SummaryPart, {QT_TRANSLATE_NOOP("Engine", "no records")}},
        {SummaryPart, {"%1"}, {Partition}},
        {SummaryPart, {"%1"}, {Count}},
        {SummaryPart, {"%1"}, {Name}},

        {Outcome, {QT_TRANSLATE_NOOP("Engine", "%1, stored twice")}, {Outcome}},
        {Outcome, QT_TRANSLATE_NOOP3("Engine", "Waiting", "a request")},
        {Outcome, {QT_TRANSLATE_NOOP("Engine", "No response")}},
        {Outcome, {QT_TRANSLATE_NOOP("Engine", "No response needed")}},
        {Outcome, {QT_TRANSLATE_NOOP("Engine", "Response lost")}},
        {Outcome, {QT_TRANSLATE_NOOP("Engine", "Not captured")}},
        {Outcome,
         QT_TRANSLATE_NOOP3("Engine", "%1 and %2 more", "an error code, and a number of other errors"),
         {Word, Number}},
        {Outcome, {"%1"}, {Word}},

        {Remark,
         {QT_TRANSLATE_NOOP("Engine", "The broker handled this request, but the client never received the response.")}},
        {Remark,
         {QT_TRANSLATE_NOOP("Engine", "This batch was stored twice, at offsets %1 and %2. The first write succeeded, "
                                      "but its response was lost. %3.")},
         {Number, Number, Advice}},
        {Remark,
         {QT_TRANSLATE_NOOP("Engine", "This batch was stored twice, at offsets %1 and %2. The first write succeeded, "
                                      "but the client was not told so. %3.")},
         {Number, Number, Advice}},

        {FieldName, {QT_TRANSLATE_NOOP("Engine", "keys and values")}},
        {FieldName, {QT_TRANSLATE_NOOP("Engine", "header %1")}, {Name}},

        {FieldNote, {QT_TRANSLATE_NOOP("Engine", "all in-sync replicas")}},
        {FieldNote, {QT_TRANSLATE_NOOP("Engine", "no response")}},
        {FieldNote, {QT_TRANSLATE_NOOP("Engine", "the leader only")}},
        {FieldNote, {QT_TRANSLATE_NOOP("Engine", "never captured")}},
        {FieldNote, {QT_TRANSLATE_NOOP("Engine", "not captured")}},
        {FieldNote, {QT_TRANSLATE_NOOP("Engine", "empty")}},
        {FieldNote, {QT_TRANSLATE_NOOP("Engine", "not idempotent")}},
        {FieldNote, {QT_TRANSLATE_NOOP("Engine", "control batch")}},
        {FieldNote, {QT_TRANSLATE_NOOP("Engine", "transactional")}},
        {FieldNote, {QT_TRANSLATE_NOOP("Engine", "correlation ID %1, client ID %2")}, {Word, Name}},
        {FieldNote, {QT_TRANSLATE_NOOP("Engine", "correlation ID %1")}, {Word}},
        {FieldNote, {QT_TRANSLATE_NOOP("Engine", "partition %1")}, {Number}},
        {FieldNote, {QT_TRANSLATE_NOOP("Engine", "%1, %2, %3, and part of another batch")}, {Count, Count, Codecs}},
        {FieldNote,
         QT_TRANSLATE_NOOP3("Engine", "%1, %2, %3", "batches, records and their compression"),
         {Count, Count, Codecs}},
        {FieldNote, {"%1"}, {Count}},
        {FieldNote, {"%1"}, {Damage}},

        {Codecs, {QT_TRANSLATE_NOOP("Engine", "%1 and %2")}, {Codecs, Codecs}},
        {Codecs, {QT_TRANSLATE_NOOP("Engine", "not compressed")}},
        {Codecs, {"%1"}, {Word}},

        {ControlType, QT_TRANSLATE_NOOP3("Engine", "abort", "the marker that ends a transaction")},
        {ControlType, QT_TRANSLATE_NOOP3("Engine", "commit", "the marker that ends a transaction")},
        {ControlType, {QT_TRANSLATE_NOOP("Engine", "leader change")}},
        {ControlType, {QT_TRANSLATE_NOOP("Engine", "snapshot header")}},
        {ControlType, {QT_TRANSLATE_NOOP("Engine", "snapshot footer")}},
        {ControlType, QT_TRANSLATE_NOOP3("Engine", "voters", "of the quorum")},
        {ControlType, {QT_TRANSLATE_NOOP("Engine", "unknown")}},
        {ControlType, {"%1"}, {Word}},

        {RecordType, QT_TRANSLATE_NOOP3("Engine", "Control", "a type of record")},
        {RecordType, QT_TRANSLATE_NOOP3("Engine", "Unknown", "a type of record")},

        {RecordText, {QT_TRANSLATE_NOOP("Engine", "control: %1, coordinator epoch %2")}, {ControlType, Number}},
        {RecordText, {QT_TRANSLATE_NOOP("Engine", "control: %1")}, {ControlType}},
        {RecordText, {"%1"}, {Damage}},

        {LogGaps, {"%1 %2"}, {LogGap, LogGaps}},
        {LogGaps, {"%1"}, {LogGap}},

        {LogGap,
         {QT_TRANSLATE_NOOP(
             "Engine",
             "The newest batches may be missing, because broker %1 has not written its journal to the segments.")},
         {Number}},
        {LogGap, {QT_TRANSLATE_NOOP("Engine", "%1 was removed while the log was read.")}, {Word}},
        {LogGap, {QT_TRANSLATE_NOOP("Engine", "%1 cannot be read from byte %2 on (%3).")}, {Word, Number, Reason}},
        {LogGap, {QT_TRANSLATE_NOOP("Engine", "A snapshot has replaced the records before offset %1.")}, {Number}},
        {LogGap, {QT_TRANSLATE_NOOP("Engine", "The batch at offset %1 is damaged.")}, {Number}},

        {Damage, QT_TRANSLATE_NOOP3("Engine", "it is too large", "a request or a response")},
        {Damage, {QT_TRANSLATE_NOOP("Engine", "there was too much traffic")}},
        {Damage, {QT_TRANSLATE_NOOP("Engine", "API %1 has no version %2")}, {Number, Number}},
        {Damage, {QT_TRANSLATE_NOOP("Engine", "no batch")}},
        {Damage,
         {QT_TRANSLATE_NOOP("Engine", "the last batch declares %1 bytes, but the file is too short.")},
         {Number}},
        {Damage,
         {QT_TRANSLATE_NOOP(
             "Engine",
             "Messages of format %1 (from before Kafka 0.11) are not supported; only record batches of format 2 are.")},
         {Number}},
        {Damage, {QT_TRANSLATE_NOOP("Engine", "A record batch has unknown format %1.")}, {Number}},
        {Damage, {QT_TRANSLATE_NOOP("Engine", "A record batch has an invalid length of %1.")}, {Number}},
        {Damage, {QT_TRANSLATE_NOOP("Engine", "The data ends in the middle of a record batch.")}},
        {Damage, {QT_TRANSLATE_NOOP("Engine", "A record batch has a negative record count or last offset delta.")}},
        {Damage, {QT_TRANSLATE_NOOP("Engine", "A record batch ends beyond the last possible offset.")}},
        {Damage, {QT_TRANSLATE_NOOP("Engine", "A record batch has bytes after its last record.")}},
        {Damage, {QT_TRANSLATE_NOOP("Engine", "Record %1 of the batch at offset %2 is damaged.")}, {Number, Number}},
        {Damage, {QT_TRANSLATE_NOOP("Engine", "A metadata record has unknown type %1.")}, {Number}},
        {Damage, {QT_TRANSLATE_NOOP("Engine", "%1 is damaged from byte %2 to %3")}, {Name, Number, Number}},
        {Damage,
         {QT_TRANSLATE_NOOP("Engine", "%1 is damaged or an older copy: its latest entries are missing")},
         {Name}},
        {Damage, {QT_TRANSLATE_NOOP("Engine", "%1 is missing")}, {Word}},
    };
    return kAll;
}

} // namespace models::lab
