#pragma once
// Inside models/registry: what the comparisons of the three schema languages share.

#include "models/registry/schema_changes.h"
#include "models/registry/schema_fields.h"
#include "models/registry/text.h"

#include <functional>
#include <map>

namespace models::registry {

/// Where in a message two types meet, and for which readers. An alias, for example, pairs two fields only for the
/// readers whose version declares it.
struct ComparedPlace {
    QString path = {};
    bool concernsOld = true, concernsNew = true;
    bool isUncertain = false; ///< It lies within something that Samsa does not understand.

    [[nodiscard]] ComparedPlace field(const QString& name) const;
    [[nodiscard]] ComparedPlace items() const;
    [[nodiscard]] ComparedPlace onlyFor(bool oldReaders, bool newReaders) const;
};

class SchemaComparer {
public:
    virtual ~SchemaComparer() = default;
    [[nodiscard]] const SchemaChanges& result() const { return m_result; }

protected:
    using TypeRef = serdes::TypeRef;
    using TreeField = serdes::TreeField;
    using TypeKind = serdes::TreeType::Kind;
    using Kind = FieldChange::Kind;

    static Effect unaffected() { return {Outcome::Reads, Text::tr("are not affected")}; }
    static Effect ignored() { return {Outcome::Reads, Text::tr("ignore it")}; }
    static Effect cannotTell() { return {Outcome::Unknown, Text::tr("may fail; Samsa cannot tell")}; }
    static Effect needsUtf8() { return {Outcome::Unknown, Text::tr("fail unless the bytes are UTF-8")}; }
    static Effect worse(const Effect& a, const Effect& b) { return b.outcome > a.outcome ? b : a; }
    /// The symbols of `type` whose names `other` lacks.
    static QStringList symbolsOnlyIn(TypeRef type, TypeRef other);
    /// "New symbol APP; no longer FAX"
    static QString symbolsChange(const QStringList& added, const QStringList& removed);

    /// Compares what is inside two types that a reader pairs.
    virtual void compareInside(TypeRef before, TypeRef after, const ComparedPlace& place) = 0;
    /// Calls compareInside(), unless that would repeat itself or exceed the limits.
    void visit(TypeRef before, TypeRef after, const ComparedPlace& place);
    /// Whether visit() has met these two types, for both sides' readers.
    [[nodiscard]] bool hasVisited(TypeRef before, TypeRef after) const {
        return m_visits.contains({before.index, after.index, true, true});
    }
    void add(const ComparedPlace& place, FieldChange change);
    /// Adds a change whose effect is `effectOn(reader, writer)` in both directions.
    template <class T, class EffectOn>
    void addChanged(const ComparedPlace& place, const QString& what, const T& before, const T& after,
                    EffectOn effectOn) {
        add(place, {.what = what, .oldReaders = effectOn(before, after), .newReaders = effectOn(after, before)});
    }
    /// Adds the changes of the description and the default, which by themselves affect no reader.
    void compareAnnotations(const TreeField& before, const TreeField& after, const ComparedPlace& place);
    /// Returns the changes that `compare` finds, and leaves them out of the result.
    QList<FieldChange> setAside(const std::function<void()>& compare);

private:
    enum class Visit { UnderWay, Unchanged, Changed };
    SchemaChanges m_result;
    std::map<std::tuple<int, int, bool, bool>, Visit> m_visits;
    int m_depth = 0, m_steps = 0;
};

/// For Avro and JSON Schema, where a reader picks one of its alternatives for each of the writer's.
class UnionComparer : public SchemaComparer {
protected:
    /// How well `reader` suits `writer`: 0 if it cannot read it, and otherwise higher is better.
    [[nodiscard]] virtual int suitability(TypeRef reader, TypeRef writer) const = 0;
    /// The effect of reading one type as another that suits it. This version compares their logical types.
    [[nodiscard]] virtual Effect effectOfReading(TypeRef reader, TypeRef writer) const;
    void compareAlternatives(TypeRef before, TypeRef after, const ComparedPlace& place);

private:
    /// Its index is -1 if none suits.
    [[nodiscard]] TypeRef pick(TypeRef reader, TypeRef written) const;
    [[nodiscard]] Effect effectOfAlternatives(TypeRef reader, TypeRef writer) const;
};

SchemaChanges compareAvro(const serdes::SchemaTree& before, const serdes::SchemaTree& after);
SchemaChanges compareProtobuf(const serdes::SchemaTree& before, const serdes::SchemaTree& after);
SchemaChanges compareJsonSchema(const serdes::SchemaTree& before, const serdes::SchemaTree& after);

} // namespace models::registry
