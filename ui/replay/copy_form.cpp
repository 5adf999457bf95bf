#include "ui/replay/copy_form.h"

namespace ui::replay {

using namespace Qt::StringLiterals;
using models::replay::SchemaIds;

CopyForm CopyForm::fromLocation(const shell::Location& place) {
    const auto& view = place.view;
    const bool isHandOver = !view.contains(u"source"_s);
    const auto all = query::Query::fromView(isHandOver ? place.name : view.value(u"topic"_s), view);
    CopyForm form;
    form.source = view.value(u"source"_s, place.cluster);
    form.query = {.topics = all.topics,
                  .kind = all.text.isEmpty() ? models::search::PatternKind::Condition : all.kind,
                  .text = all.text,
                  .since = all.since,
                  .until = all.until,
                  .partitions = all.partitions,
                  .unreadPartitions = all.unreadPartitions};
    form.query.topics.removeAll(QString());
    form.lostFilter = view.contains(u"filtered"_s) && all.text.isEmpty();
    form.selection = view.value(u"selection"_s);
    form.distinct = view.value(u"distinct"_s);
    form.sendsBack = view.value(u"back"_s) != u"0";
    form.targetTopic = isHandOver ? QString() : place.name;
    form.createTopic = view.value(u"create"_s) == u"1";
    form.keepTimestamps = view.value(u"timestamps"_s) != u"0";
    form.keepHeaders = view.value(u"headers"_s) != u"0";
    const QString schemas = view.value(u"schemas"_s);
    form.schemaIds = schemas == u"copy" ? SchemaIds::Copy : schemas == u"keep" ? SchemaIds::Keep : SchemaIds::Check;
    form.partitioner = view.value(u"partitioner"_s);
    form.masks = view.value(u"mask"_s).split(u'\n', Qt::SkipEmptyParts);
    form.messagesPerSecond = view.value(u"speed"_s).toInt();
    return form;
}

shell::Location CopyForm::toLocation(const QString& target) const {
    shell::Location place{target, u"copy"_s, targetTopic, query.toView()};
    const auto set = [&place](const QString& key, const QString& value) {
        if (!value.isEmpty())
            place.view.insert(key, value);
    };
    const auto mark = [&set](const QString& key, bool when, const QString& value) {
        set(key, when ? value : QString());
    };
    set(u"source"_s, source);
    set(u"topic"_s, query.topic());
    mark(u"filtered"_s, lostFilter || !query.text.isEmpty(), u"1"_s);
    set(u"selection"_s, selection);
    set(u"distinct"_s, distinct);
    mark(u"back"_s, !sendsBack, u"0"_s);
    mark(u"create"_s, createTopic, u"1"_s);
    mark(u"timestamps"_s, !keepTimestamps, u"0"_s);
    mark(u"headers"_s, !keepHeaders, u"0"_s);
    mark(u"schemas"_s, schemaIds != SchemaIds::Check, schemaIds == SchemaIds::Copy ? u"copy"_s : u"keep"_s);
    set(u"partitioner"_s, partitioner);
    set(u"mask"_s, masks.join(u'\n'));
    mark(u"speed"_s, messagesPerSecond > 0, QString::number(messagesPerSecond));
    return place;
}

CopyForm CopyForm::forTarget(const QString& target) const {
    CopyForm form = *this;
    const bool isAcross = target != source;
    form.createTopic = false;
    form.sendsBack = sendsBack && !isAcross;
    form.schemaIds = isAcross ? SchemaIds::Copy : SchemaIds::Check;
    if (targetTopic.isEmpty() || targetTopic == query.topic())
        form.targetTopic = isAcross ? query.topic() : QString();
    return form;
}

} // namespace ui::replay
