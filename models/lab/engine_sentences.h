#pragma once
// Translates the sentences that the engine words in English. The result is only for showing: never compare or store it.

#include "models/base/error.h"

#include <QString>
#include <optional>

namespace models::lab {

/// What a text of the engine, or an argument in it, is.
enum class Phrase : quint8 {
    // Arguments that have no templates.
    Name,    ///< Any text. It is never changed.
    Typed,   ///< Like Name, but it may be empty.
    Word,    ///< A name without spaces.
    Code,    ///< Such as `acks=all`, `Writer.Balancer = x` or `idempotent: true`.
    Number,  ///< It gets the separators of the locale.
    Ordinal, ///< "3rd", which becomes "3".
    Reason,  ///< Any error, also that of a cluster's start. An unknown one stays as it is.
    // Whole texts.
    Fault,      ///< A fault's title.
    Conditions, ///< A fault's detail.
    Step,       ///< Of a script.
    Help,       ///< Of a verb or an option.
    Event,      ///< An entry of the timeline.
    Finding,    ///< Its title or its detail.
    Evidence,
    Advice,
    Api,       ///< Of an exchange. Kafka's names stay as they are.
    Summary,   ///< Of an exchange, or why a request or a response has no fields.
    Outcome,   ///< An exchange's result.
    Remark,    ///< An exchange's note.
    FieldName, ///< Kafka's names stay as they are.
    FieldNote,
    ControlType, ///< Of a control batch.
    RecordType,  ///< In the metadata log.
    RecordText,  ///< Of a control record or an unreadable record in the metadata log.
    LogGaps,     ///< Why a list of segments, batches or records is partial.
    Refusal,     ///< The error of a call.
    RestartedClient,
    RestartReason,
    // Their parts.
    Action,
    BrokerState,
    Brokers,
    Choice,
    Choices,
    Client,
    Clients,
    Codecs,
    Condition,
    Count,
    Damage,
    DeadLetterCause,
    Truncation,
    Disturbance,
    Duration,
    Feature,
    Ids,
    LogGap,
    Needed,
    Notice,
    Offer,
    Partition,
    PartitionCause,
    PartitionChange,
    Partitions,
    Party,
    Peers,
    Rate,
    Reasons,
    RebalanceCause,
    SummaryPart,
    SummaryParts,
    TimeAmount,
};

/// Returns the text in the language of tr(). An unknown text stays English.
QString translated(Phrase kind, const QString& english);

/// Returns the error of a call with its reason in the language of tr().
Error translatedError(Error error);

/// Fills the translation of the template that matches the text, even in English. Returns nothing if none matches.
std::optional<QString> reworded(Phrase kind, const QString& english);

} // namespace models::lab
