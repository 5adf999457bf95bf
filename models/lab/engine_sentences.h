#pragma once
// Translates the sentences that the engine words in English. The result is only for showing: never compare or store it.

#include <QString>
#include <optional>

namespace models::lab {

/// What a text of the engine, or an argument in it, is.
enum class Phrase : quint8 {
    // Arguments that have no templates.
    Name,    ///< Any text. It is never changed.
    Word,    ///< A name without spaces.
    Code,    ///< Such as `acks=all`, `Writer.Balancer = x` or `idempotent: true`.
    Number,  ///< It gets the separators of the locale.
    Ordinal, ///< "3rd", which becomes "3".
    // Whole texts.
    Fault,      ///< A fault's title.
    Conditions, ///< A fault's detail.
    Step,       ///< Of a script.
    Help,       ///< Of a verb or an option.
    Event,      ///< An entry of the timeline.
    Finding,    ///< Its title or its detail.
    Evidence,
    Advice,
    // Their parts.
    Action,
    Brokers,
    Client,
    Clients,
    Condition,
    Count,
    Disturbance,
    Duration,
    Ids,
    Partition,
    PartitionCause,
    PartitionChange,
    Partitions,
    Party,
    Peers,
    Rate,
    RebalanceCause,
    TimeAmount,
};

/// Returns the text in the language of tr(). An unknown text stays English.
QString translated(Phrase kind, const QString& english);

/// Fills the translation of the template that matches the text, even in English. Returns nothing if none matches.
std::optional<QString> reworded(Phrase kind, const QString& english);

} // namespace models::lab
