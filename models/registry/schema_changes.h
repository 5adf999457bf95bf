#pragma once
// What changed between two versions of a schema, and what each change does to the readers of either version. It follows
// Avro's schema resolution, Protobuf's wire format and JSON Schema's validation. Whether a registry accepts a version
// is another question, which only that registry answers. Pure.

#include "models/serdes/schema_tree.h"

namespace models::registry {

/// What happens to a reader, from the best to the worst.
enum class Outcome {
    Reads,
    Loses,    ///< It reads the message, but some values may be cut, dropped or unknown to it.
    Unknown,  ///< Samsa cannot tell.
    Misreads, ///< It reports no error, and gets wrong values.
    Fails,
};
inline bool isBreaking(Outcome outcome) {
    return outcome >= Outcome::Misreads;
}

struct Effect {
    Outcome outcome = Outcome::Reads;
    QString text = {}; ///< It continues "Readers …": "fail on APP".
};

struct FieldChange {
    enum class Kind { Added, Removed, Renamed, Changed };

    Kind kind = Kind::Changed;
    QString path = {};      ///< "items[].sku"; empty for the schema as a whole.
    QString what = {};      ///< "New symbol APP"
    Effect oldReaders = {}; ///< When readers of the earlier version meet messages of the later one.
    Effect newReaders = {}; ///< The other way around.
    QString advice = {};    ///< Sentences about how to make the change safely.
    QStringList newSymbols = {};
    /// A new Avro field without a default, in the later version's tree.
    std::optional<serdes::TreeField> lacksDefault = {};
};

struct SchemaChanges {
    QList<FieldChange> changes = {};
    bool isIncomplete = false; ///< The comparison stopped at its limit.
};

SchemaChanges compareVersions(const serdes::SchemaTree& before, const serdes::SchemaTree& after);

/// The conclusion for one direction, in translated sentences.
struct ReaderVerdict {
    Outcome outcome = Outcome::Reads;
    QString headline = {}; ///< "Version 4 cannot read some messages written with version 5."
    QString detail = {};   ///< The fields that cause it.
};
enum class Readers { Old, New };
ReaderVerdict verdictFor(Readers readers, const SchemaChanges& changes, int earlier, int later);

/// "added", "removed", "renamed" or "changed", translated.
QString changeKindText(FieldChange::Kind kind);
/// The path, or a word for the whole schema.
QString changedFieldText(const FieldChange& change);
/// "Added “shipTo”" or "3 changes".
QString changesSummary(const SchemaChanges& changes);

} // namespace models::registry
