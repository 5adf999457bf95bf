#include "models/registry/schema_changes.h"

#include "models/base/format.h"
#include "models/registry/schema_comparer.h"

namespace models::registry {
namespace {

QString verdictHeadline(Outcome outcome) {
    switch (outcome) {
    case Outcome::Reads:
        return Text::tr("Version %1 can read every message written with version %2.");
    case Outcome::Loses:
        return Text::tr("Version %1 may lose values of messages written with version %2.");
    case Outcome::Unknown:
        return Text::tr("Samsa cannot tell whether version %1 can read every message written with version %2.");
    case Outcome::Misreads:
        return Text::tr("Version %1 gets wrong values from messages written with version %2.");
    case Outcome::Fails:
        break;
    }
    return Text::tr("Version %1 cannot read some messages written with version %2.");
}

/// Quotation marks keep a field such as "note" from being read as a word of the sentence.
QString quotedField(const FieldChange& change) {
    return change.path.isEmpty() ? changedFieldText(change) : Text::tr("“%1”").arg(change.path);
}

} // namespace

SchemaChanges compareVersions(const serdes::SchemaTree& before, const serdes::SchemaTree& after) {
    if (before.kind != after.kind) {
        const Effect fails{Outcome::Fails, Text::tr("fail on every message")};
        return {{{.what = Text::tr("Another schema language"), .oldReaders = fails, .newReaders = fails}}};
    }
    if (after.kind == serdes::SchemaKind::Avro)
        return compareAvro(before, after);
    return after.kind == serdes::SchemaKind::Json ? compareJsonSchema(before, after) : compareProtobuf(before, after);
}

ReaderVerdict verdictFor(Readers readers, const SchemaChanges& changes, int earlier, int later) {
    const bool isOld = readers == Readers::Old;
    ReaderVerdict verdict{changes.isIncomplete ? Outcome::Unknown : Outcome::Reads};
    QStringList causes;
    for (const auto& change : changes.changes) {
        const Outcome outcome = (isOld ? change.oldReaders : change.newReaders).outcome;
        verdict.outcome = std::max(verdict.outcome, outcome);
        if (outcome != Outcome::Reads)
            causes.append(quotedField(change));
    }
    causes.removeDuplicates();
    verdict.headline = verdictHeadline(verdict.outcome).arg(isOld ? earlier : later).arg(isOld ? later : earlier);
    if (changes.isIncomplete)
        verdict.detail = Text::tr("The schemas differ too much to be compared in full.");
    else if (!causes.isEmpty())
        verdict.detail = Text::tr("This concerns %1.").arg(shortList(causes));
    return verdict;
}

QString changeKindText(FieldChange::Kind kind) {
    switch (kind) {
    case FieldChange::Kind::Added:
        return Text::tr("added");
    case FieldChange::Kind::Removed:
        return Text::tr("removed");
    case FieldChange::Kind::Renamed:
        return Text::tr("renamed");
    case FieldChange::Kind::Changed:
        break;
    }
    return Text::tr("changed");
}

QString changedFieldText(const FieldChange& change) {
    return change.path.isEmpty() ? Text::tr("the whole message") : change.path;
}

QString changesSummary(const SchemaChanges& changes) {
    if (changes.isIncomplete)
        return Text::tr("Too many changes to count");
    if (changes.changes.isEmpty())
        return Text::tr("No field changed");
    if (changes.changes.size() > 1)
        return Text::tr("%1 changes").arg(format::count(changes.changes.size()));
    const FieldChange& only = changes.changes.first();
    if (only.kind == FieldChange::Kind::Added)
        return Text::tr("Added %1").arg(quotedField(only));
    if (only.kind == FieldChange::Kind::Removed)
        return Text::tr("Removed %1").arg(quotedField(only));
    return Text::tr("Changed %1").arg(quotedField(only));
}

} // namespace models::registry
