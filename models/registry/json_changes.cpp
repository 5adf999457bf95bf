// Compares two JSON Schemas by the values that each allows. A reader is a consumer that validates with its version.
#include "models/registry/schema_comparer.h"

#include <cmath>
#include <limits>

namespace models::registry {
namespace {

using namespace Qt::StringLiterals;

class JsonSchemaComparer : public UnionComparer {
public:
    JsonSchemaComparer(TypeRef before, TypeRef after) { compareSchemas(before, after, {}); }

private:
    static bool allowsNothing(TypeRef schema) { return schema->branches.isEmpty() && schema->opaqueKeywords.isEmpty(); }

    [[nodiscard]] int suitability(TypeRef reader, TypeRef writer) const final {
        return reader->name == writer->name || (reader->name == u"number" && writer->name == u"integer") ? 1 : 0;
    }

    void compareSchemas(TypeRef before, TypeRef after, ComparedPlace place) {
        QStringList opaque = before->opaqueKeywords + after->opaqueKeywords;
        if (!opaque.isEmpty()) {
            if (before->fingerprint == after->fingerprint)
                return;
            opaque.removeDuplicates();
            place.isUncertain = true;
            add(place, {.what = Text::tr("Something changed within or beside %1").arg(shortList(opaque))});
            if (hasSimilarAlternatives(before) || hasSimilarAlternatives(after))
                return; // There is no telling which of them belong together.
        }
        compareAlternatives(before, after, place);
    }
    static bool hasSimilarAlternatives(TypeRef schema) {
        QStringList names;
        for (const TypeRef each : schema.alternatives())
            names.append(each->name);
        return names.removeDuplicates() > 0;
    }

    /// The worst that happens to one side's readers where these two schemas meet.
    Outcome outcomeFor(Readers readers, TypeRef before, TypeRef after, const ComparedPlace& place) {
        const bool isOld = readers == Readers::Old;
        const TypeRef reader = isOld ? before : after, writer = isOld ? after : before;
        // A finding that add() drops would still mark the types within it as settled.
        const bool isConcerned = isOld ? place.concernsOld : place.concernsNew;
        if (!isConcerned || allowsNothing(writer) || allowsAnything(reader))
            return Outcome::Reads;
        if (allowsNothing(reader))
            return Outcome::Fails;
        Outcome outcome = Outcome::Reads;
        for (const auto& change : setAside([&] { compareSchemas(before, after, {{}, isOld, !isOld}); }))
            outcome = std::max(outcome, (isOld ? change.oldReaders : change.newReaders).outcome);
        return outcome;
    }
    /// It recognizes `true` and `{}`, whose members have one and the same schema.
    static bool allowsAnything(TypeRef schema) {
        const auto isFree = [](TypeRef each) {
            const bool hasFreeMembers = each->items < 0 || isPlainAny(each.at(each->items));
            return each->limits.isEmpty() && each->checks.isEmpty() && each->fields.isEmpty() && hasFreeMembers;
        };
        return schema->isUntyped && schema->opaqueKeywords.isEmpty() &&
               std::ranges::all_of(schema.alternatives(), isFree);
    }
    static bool isPlainAny(TypeRef schema) {
        return schema->isUntyped && schema->opaqueKeywords.isEmpty() &&
               std::ranges::all_of(schema.alternatives(), [schema](TypeRef each) {
                   return each->limits.isEmpty() && each->checks.isEmpty() && each->fields.isEmpty() &&
                          (each->items < 0 || each->items == schema.index);
               });
    }
    static Effect worded(Outcome outcome, const Effect& ifReads, const QString& ifFails) {
        if (outcome == Outcome::Reads)
            return ifReads;
        return outcome == Outcome::Fails ? Effect{outcome, ifFails} : cannotTell();
    }

    void compareInside(TypeRef before, TypeRef after, const ComparedPlace& place) final {
        compareValues(before, after, place);
        compareLimits(before, after, place);
        compareChecks(before, after, place);
        if (after->kind == TypeKind::Array)
            compareSchemas(before.at(before->items), after.at(after->items), place.items());
        else if (after->kind == TypeKind::Record)
            compareObjects(before, after, place);
    }

    static Effect effectOfValues(TypeRef reader, TypeRef writer) {
        const QStringList unknown = symbolsOnlyIn(writer, reader);
        if (reader->symbols.isEmpty() || (!writer->symbols.isEmpty() && unknown.isEmpty()))
            return unaffected();
        return {Outcome::Fails,
                unknown.isEmpty() ? Text::tr("fail on other values") : Text::tr("fail on %1").arg(shortList(unknown))};
    }

    void compareValues(TypeRef before, TypeRef after, const ComparedPlace& place) {
        const QStringList added = symbolsOnlyIn(after, before), removed = symbolsOnlyIn(before, after);
        if (added.isEmpty() && removed.isEmpty())
            return;
        QString what = symbolsChange(added, removed);
        if (before->symbols.isEmpty())
            what = Text::tr("Now only %1").arg(shortList(added));
        else if (after->symbols.isEmpty())
            what = Text::tr("No longer limited to %1").arg(shortList(removed));
        addChanged(place, what, before, after, effectOfValues);
    }

    /// The lowest value that a type allows, and whether that value itself is excluded. An upper bound is negated, so
    /// that greater always means stricter.
    static std::pair<double, bool> boundOf(TypeRef type, const QString& keyword, bool ofIntegers) {
        const double sign = keyword.startsWith(u"min") ? 1 : -1;
        const bool isCount = keyword != u"minimum" && keyword != u"maximum";
        std::pair bound(isCount && sign > 0 ? 0 : -std::numeric_limits<double>::infinity(), false);
        if (type->limits.contains(keyword))
            bound.first = sign * type->limits.value(keyword);
        if (type->limits.contains(exclusiveOf(keyword)))
            bound = std::max(bound, std::pair(sign * type->limits.value(exclusiveOf(keyword)), true));
        if (ofIntegers)
            return {bound.second ? std::floor(bound.first) + 1 : std::ceil(bound.first), false};
        return bound;
    }
    static QString exclusiveOf(const QString& keyword) { return u"exclusiveM"_s + keyword.mid(1); }
    static QString limitText(TypeRef type, const QString& keyword) {
        QStringList parts;
        for (const auto& name : {keyword, exclusiveOf(keyword)})
            if (type->limits.contains(name))
                parts.append(name + u' ' + QString::number(type->limits.value(name), 'g', 16));
        return parts.join(u", ");
    }
    static QString ruleChange(const QString& before, const QString& after) {
        if (before.isEmpty())
            return Text::tr("Now has %1").arg(after);
        return after.isEmpty() ? Text::tr("No longer has %1").arg(before)
                               : Text::tr("Had %1, now has %2").arg(before, after);
    }

    void compareLimits(TypeRef before, TypeRef after, const ComparedPlace& place) {
        static const QStringList keywords =
            u"minimum maximum minLength maxLength minItems maxItems minProperties maxProperties"_s.split(u' ');
        for (const auto& keyword : keywords) {
            const QString old = limitText(before, keyword), now = limitText(after, keyword);
            if (old == now)
                continue;
            addChanged(place, ruleChange(old, now), before, after, [&keyword](TypeRef reader, TypeRef writer) {
                const bool ofIntegers = writer->name == u"integer";
                if (boundOf(reader, keyword, ofIntegers) <= boundOf(writer, keyword, ofIntegers))
                    return unaffected();
                // The writer's other rules may keep its values within the limit.
                if (!writer->symbols.isEmpty() || !writer->checks.isEmpty())
                    return cannotTell();
                return Effect{Outcome::Fails,
                              Text::tr("fail on values that violate %1").arg(limitText(reader, keyword))};
            });
        }
    }

    void compareChecks(TypeRef before, TypeRef after, const ComparedPlace& place) {
        QStringList keywords = before->checks.keys() + after->checks.keys();
        keywords.removeDuplicates();
        for (const auto& keyword : std::as_const(keywords)) {
            const auto textOf = [&keyword](TypeRef type) {
                return type->checks.contains(keyword) ? QString(keyword + u' ' + type->checks.value(keyword))
                                                      : QString();
            };
            const QString old = textOf(before), now = textOf(after);
            if (old != now)
                addChanged(place, ruleChange(old, now), old, now, [](const QString& reader, const QString&) {
                    return reader.isEmpty() ? unaffected() : cannotTell();
                });
        }
    }

    /// Validators ignore defaults, but some deserializers fill them in first.
    static Effect effectOfMissing(const TreeField& reader) {
        if (!reader.isRequired)
            return unaffected();
        if (reader.defaultValue)
            return {Outcome::Unknown, Text::tr("fail without it, unless they fill in defaults")};
        return {Outcome::Fails, Text::tr("fail if it is missing")};
    }

    void compareObjects(TypeRef before, TypeRef after, const ComparedPlace& place) {
        const auto named = [](TypeRef object, const QString& name) {
            const auto found = std::ranges::find(object->fields, name, &TreeField::name);
            return found == object->fields.end() ? nullptr : &*found;
        };
        const TypeRef othersBefore = before.at(before->items), othersAfter = after.at(after->items);
        for (const auto& now : after->fields) {
            const ComparedPlace here = place.field(now.name);
            const TreeField* old = named(before, now.name);
            if (old == nullptr) {
                addProperty(Kind::Added, now, othersBefore, after.at(now.type), here);
                continue;
            }
            compareSchemas(before.at(old->type), after.at(now.type), here);
            if (old->isRequired != now.isRequired)
                addChanged(here, now.isRequired ? Text::tr("Now required") : Text::tr("No longer required"), *old, now,
                           [](const TreeField& reader, const TreeField&) { return effectOfMissing(reader); });
            compareAnnotations(*old, now, here);
        }
        for (const auto& old : before->fields)
            if (named(after, old.name) == nullptr)
                addProperty(Kind::Removed, old, before.at(old.type), othersAfter, place.field(old.name));

        if (allowsNothing(othersBefore) == allowsNothing(othersAfter))
            return compareSchemas(othersBefore, othersAfter, place.field(u"*"_s));
        addChanged(place,
                   allowsNothing(othersAfter) ? Text::tr("No longer allows other properties")
                                              : Text::tr("Now allows other properties"),
                   othersBefore, othersAfter, [](TypeRef reader, TypeRef) {
                       return allowsNothing(reader) ? Effect{Outcome::Fails, Text::tr("fail on other properties")}
                                                    : unaffected();
                   });
    }

    /// One version declares the property. In the other, it falls under additionalProperties.
    void addProperty(Kind kind, const TreeField& field, TypeRef before, TypeRef after, const ComparedPlace& place) {
        const bool isAdded = kind == Kind::Added;
        const Effect lacking = worded(outcomeFor(isAdded ? Readers::Old : Readers::New, before, after, place),
                                      ignored(), Text::tr("fail, because additionalProperties forbids it"));
        const Effect clash = worded(outcomeFor(isAdded ? Readers::New : Readers::Old, before, after, place),
                                    unaffected(), Text::tr("fail if a message uses this name for something else"));
        const Effect declaring = worse(effectOfMissing(field), clash);
        if (!isAdded)
            return add(place, {kind, {}, Text::tr("Was %1").arg(typeName(before)), declaring, lacking});
        QStringList advice;
        if (field.isRequired)
            advice.append(Text::tr("Leave %1 out of “required”, because older messages lack it.").arg(field.name));
        if (clash.outcome != Outcome::Reads)
            advice.append(Text::tr("The earlier version allows other properties, so its messages may hold anything "
                                   "under a new name. A registry accepts the new property if the compatibility "
                                   "is Forward or None, or if its compatibilityPolicy is LENIENT."));
        add(place, {kind, {}, fieldSummary(field, after), lacking, declaring, advice.join(u' ')});
    }
};

} // namespace

SchemaChanges compareJsonSchema(const serdes::SchemaTree& before, const serdes::SchemaTree& after) {
    return JsonSchemaComparer({&before, before.root}, {&after, after.root}).result();
}

} // namespace models::registry
