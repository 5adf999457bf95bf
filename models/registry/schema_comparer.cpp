#include "models/registry/schema_comparer.h"

#include "models/serdes/connect_types.h"

#include <QSet>

namespace models::registry {

using namespace Qt::StringLiterals;

namespace {

/// Avro's name for a logical type, so that types whose numbers mean the same compare equal.
QString avroNameOf(const QString& logicalType) {
    using Shape = serdes::ConnectType::Shape;
    const auto* known = serdes::findConnectType(logicalType.toStdString());
    if (known == nullptr)
        return logicalType;
    const QString unit = known->digits == 3 ? u"millis"_s : known->digits == 6 ? u"micros"_s : u"nanos"_s;
    switch (known->shape) {
    case Shape::Date:
        return u"date"_s;
    case Shape::TimeOfDay:
        return u"time-%1"_s.arg(unit);
    case Shape::Instant:
    case Shape::Local: // Debezium writes the same number for both.
        return u"timestamp-%1"_s.arg(unit);
    case Shape::Decimal:
        return u"decimal"_s;
    case Shape::VariableDecimal:
        break;
    }
    return logicalType;
}

} // namespace

ComparedPlace ComparedPlace::field(const QString& name) const {
    return {path.isEmpty() ? name : QString(path + u'.' + name), concernsOld, concernsNew, isUncertain};
}

ComparedPlace ComparedPlace::items() const {
    return {path + u"[]"_s, concernsOld, concernsNew, isUncertain};
}

ComparedPlace ComparedPlace::onlyFor(bool oldReaders, bool newReaders) const {
    return {path, concernsOld && oldReaders, concernsNew && newReaders, isUncertain};
}

QStringList SchemaComparer::symbolsOnlyIn(TypeRef type, TypeRef other) {
    QSet<QString> known;
    for (const auto& symbol : other->symbols)
        known.insert(symbol.name);
    QStringList names;
    for (const auto& symbol : type->symbols)
        if (!known.contains(symbol.name))
            names.append(symbol.name);
    return names;
}

QString SchemaComparer::symbolsChange(const QStringList& added, const QStringList& removed) {
    if (removed.isEmpty())
        return Text::tr("Now also %1").arg(shortList(added));
    if (added.isEmpty())
        return Text::tr("No longer %1").arg(shortList(removed));
    return Text::tr("Now also %1, and no longer %2").arg(shortList(added), shortList(removed));
}

void SchemaComparer::visit(TypeRef before, TypeRef after, const ComparedPlace& place) {
    constexpr int kDepthMax = 100, kStepsMax = 200'000, kChangesMax = 500;
    const std::tuple key(before.index, after.index, place.concernsOld, place.concernsNew);
    const auto known = m_visits.find(key);
    const bool isSettled = known != m_visits.end() && known->second != Visit::Changed;
    if (isSettled || (!place.concernsOld && !place.concernsNew))
        return;
    const qsizetype found = m_result.changes.size();
    // A type that many paths lead to is reported once for each, until there are too many changes.
    const bool repeatsTooOften = known != m_visits.end() && found >= kChangesMax;
    if (m_depth >= kDepthMax || ++m_steps > kStepsMax || repeatsTooOften) {
        m_result.isIncomplete = true;
        return;
    }
    m_visits[key] = Visit::UnderWay;
    ++m_depth;
    compareInside(before, after, place);
    --m_depth;
    m_visits[key] = m_result.changes.size() > found ? Visit::Changed : Visit::Unchanged;
}

void SchemaComparer::add(const ComparedPlace& place, FieldChange change) {
    change.path = place.path;
    if (place.isUncertain) {
        change.oldReaders = change.newReaders = cannotTell();
        change.advice.clear();
    }
    if (!place.concernsOld)
        change.oldReaders = {Outcome::Reads, Text::tr("do not read it")};
    if (!place.concernsNew)
        change.newReaders = {Outcome::Reads, Text::tr("do not read it")};
    m_result.changes.append(std::move(change));
}

void SchemaComparer::compareAnnotations(const TreeField& before, const TreeField& after, const ComparedPlace& place) {
    const auto note = [&](const QString& what) {
        add(place, {.what = what, .oldReaders = unaffected(), .newReaders = unaffected()});
    };
    if (before.defaultValue != after.defaultValue)
        note(after.defaultValue ? Text::tr("The default is now %1").arg(*after.defaultValue)
                                : Text::tr("No longer has a default"));
    if (before.description != after.description)
        note(Text::tr("Another description"));
}

QList<FieldChange> SchemaComparer::setAside(const std::function<void()>& compare) {
    const qsizetype found = m_result.changes.size();
    compare();
    QList<FieldChange> aside = m_result.changes.mid(found);
    m_result.changes.resize(found);
    return aside;
}

Effect UnionComparer::effectOfReading(TypeRef reader, TypeRef writer) const {
    // Readers resolve the underlying types, and then apply their own logical type.
    if (reader->logicalType.isEmpty() && !writer->logicalType.isEmpty())
        return {Outcome::Loses, Text::tr("get a plain %1").arg(reader->name)};
    if (!reader->logicalType.isEmpty() && writer->logicalType.isEmpty())
        return {Outcome::Unknown, Text::tr("take any value for %1").arg(typeName(reader))};
    if (avroNameOf(reader->logicalType) != avroNameOf(writer->logicalType) || reader->scale != writer->scale)
        return {Outcome::Misreads, Text::tr("mistake it for %1").arg(typeName(reader))};
    return {Outcome::Reads, Text::tr("read it")};
}

serdes::TypeRef UnionComparer::pick(TypeRef reader, TypeRef written) const {
    TypeRef best;
    int bestSuitability = 0;
    for (const TypeRef each : reader.alternatives())
        if (const int found = suitability(each, written); found > bestSuitability) {
            best = each;
            bestSuitability = found;
        }
    return best;
}

Effect UnionComparer::effectOfAlternatives(TypeRef reader, TypeRef writer) const {
    Effect effect{Outcome::Reads, Text::tr("read it")};
    QStringList unreadable;
    const auto written = writer.alternatives();
    for (const TypeRef each : written) {
        if (const TypeRef picked = pick(reader, each); picked.index >= 0)
            effect = worse(effect, effectOfReading(picked, each));
        else
            unreadable.append(typeName(each));
    }
    if (unreadable.isEmpty())
        return effect;
    return {Outcome::Fails, Text::tr("fail on %1").arg(shortList(unreadable))};
}

void UnionComparer::compareAlternatives(TypeRef before, TypeRef after, const ComparedPlace& place) {
    const auto identities = [](TypeRef type) {
        QSet<QString> all;
        for (const TypeRef each : type.alternatives())
            all.insert(u"%1 %2 %3 %4 %5"_s.arg(each->name, each->logicalType)
                           .arg(each->precision)
                           .arg(each->scale)
                           .arg(each->size) +
                       QString::number(static_cast<int>(each->kind)));
        return all;
    };
    if (identities(before) != identities(after))
        addChanged(place, Text::tr("Was %1, is now %2").arg(typeName(before), typeName(after)), before, after,
                   [this](TypeRef reader, TypeRef writer) { return effectOfAlternatives(reader, writer); });

    const auto records =
        std::ranges::count(after.alternatives(), TypeKind::Record, [](TypeRef each) { return each->kind; });
    const auto placeOf = [&](TypeRef type) {
        return records > 1 && type->kind == TypeKind::Record ? place.field(type->shortName()) : place;
    };
    for (const TypeRef old : before.alternatives())
        if (const TypeRef picked = pick(after, old); picked.index >= 0)
            visit(old, picked, placeOf(picked).onlyFor(pick(before, picked) == old, true));
    for (const TypeRef now : after.alternatives())
        if (const TypeRef picked = pick(before, now); picked.index >= 0 && pick(after, picked) != now)
            visit(picked, now, placeOf(now).onlyFor(true, false));
}

} // namespace models::registry
