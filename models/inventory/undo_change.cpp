#include "models/inventory/undo_change.h"

#include "models/access/access_reads.h"
#include "models/access/alter_acls.h"
#include "models/changes/batch_change.h"
#include "models/changes/cluster_reads.h"
#include "models/inventory/change_finder.h"
#include "models/inventory/change_store.h"
#include "models/inventory/change_words.h"
#include "models/inventory/group_changes.h"
#include "models/inventory/inventory_store.h"
#include "models/inventory/text.h"
#include "models/maintenance/alter_quota.h"
#include "models/operations/harm.h"
#include "models/operations/operation.h"
#include "models/series/history.h"
#include "models/topics/alter_config.h"
#include "models/topics/create_topic.h"
#include "models/topics/delete_topic.h"
#include "models/wire/admin_client.h"
#include "models/wire/maintenance_client.h"

namespace models::inventory {

using namespace Qt::StringLiterals;

namespace {

using operations::Change;
using operations::Context;
using Kind = ClusterChange::Kind;
using Item = ClusterChange::Item;

client::ConfigResource resourceOf(Kind kind, const Item& item) {
    return {kind == Kind::TopicSetting ? client::ResourceKind::Topic : client::ResourceKind::Broker, item.subject};
}

/// The part of the inventory that holds the item, as it is now.
Result<Values> presentValues(Context& context, Kind kind, const Item& item) {
    Values values;
    if (kind == Kind::TopicSetting || kind == Kind::BrokerSetting) {
        const auto entries = changes::settingsOf(context, resourceOf(kind, item));
        if (!entries && entries.error().code == ErrorCode::NotFound)
            return Values{{item.name, kHiddenValue}}; // Its topic or broker is gone, so no value matches.
        values = valuesOf(resourceOf(kind, item), TRY(entries));
    } else if (kind == Kind::Quota) {
        auto* admin = TRY(context.backend<wire::AdminClient>());
        values = valuesOf(TRY(admin->maintenance().quotas()));
    } else if (kind == Kind::AclAdded || kind == Kind::AclRemoved) {
        const auto rules = TRY(access::readAcls(context));
        for (const auto& rule : rules)
            values.insert(keyOf(rule), {});
    } else {
        const auto metadata = TRY(changes::metadataOf(context));
        for (const auto& topic : metadata.topics)
            values.insert(topic.name, textOf(topic));
    }
    return values;
}

/// A record, and what tells whether its items still stand.
struct RecordToUndo {
    ClusterChange change;
    LaterChanges later = {};
    Values topicIds = {};
};

Result<Values> presentTopicIds(Context& context) {
    const auto metadata = TRY(changes::metadataOf(context));
    Values ids;
    for (const auto& topic : metadata.topics)
        ids.insert(topic.name, topic.topicId);
    return ids;
}

Result<bool> isAsItWasLeft(Context& context, const RecordToUndo& record, const Item& item) {
    const Kind kind = record.change.kind;
    if (record.later.supersede(kind, item))
        return false;
    if (const auto topicId = valueIn(record.topicIds, item.subject)) {
        const Values ids = TRY(context.once(u"inventory-topic-ids"_s, [&] { return presentTopicIds(context); }));
        if (ids.value(item.subject) != *topicId)
            return false;
    }
    const Place place = placeOf(kind, item);
    const Values values =
        TRY(context.once(u"inventory/"_s + place.first, [&] { return presentValues(context, kind, item); }));
    return !changeOf({place, item.after, valueIn(values, place.second)});
}

Change topicBroughtBack(const Item& item) {
    const TopicShape shape = shapeIn(item.before.value_or(QString()));
    client::NewTopic topic{item.subject, shape.partitions, shape.replicas, {}};
    for (const auto& [name, value] : item.settings.asKeyValueRange())
        if (value != kHiddenValue)
            topic.configs.insert(name, value);
    return topics::CreateTopic{topic};
}

Change inverseOf(Kind kind, const Item& item) {
    using Op = client::ConfigChange::Op;
    switch (kind) {
    case Kind::TopicCreated:
        return topics::DeleteTopic{item.subject};
    case Kind::TopicDeleted:
        return topicBroughtBack(item);
    case Kind::Quota:
        return maintenance::AlterQuota{
            entityIn(item.subject), {{item.name, item.before ? std::optional(item.before->toDouble()) : std::nullopt}}};
    default:
        return topics::AlterConfig{resourceOf(kind, item),
                                   {{item.before ? Op::Set : Op::Reset, item.name, item.before.value_or(QString())}}};
    }
}

Change inverseOf(Kind kind, const QList<Item>& items) {
    if (kind == Kind::AclAdded || kind == Kind::AclRemoved) {
        access::AlterAcls acls;
        acls.restores = true;
        for (const auto& item : items)
            (kind == Kind::AclAdded ? acls.remove : acls.add).append(aclIn(item.subject));
        return acls;
    }
    QList<Change> steps;
    for (const auto& item : items)
        steps.append(inverseOf(kind, item));
    return changes::makeBatch(steps);
}

/// Why no undo of the change can be planned, whatever the state of the cluster. It is empty if one can.
QString whyPermanent(const ClusterChange& change) {
    if (change.isOwn())
        return Text::tr("Samsa made this change, so undo entry %1 of the audit log instead").arg(change.auditId);
    if (change.kind == Kind::PartitionsAdded)
        return Text::tr("Kafka cannot remove partitions");
    if (change.kind == Kind::TopicRecreated)
        return Text::tr("the messages of the old topic are gone");
    const bool lacksValues = std::ranges::count(change.items, kHiddenValue, &Item::before) == change.items.size();
    return lacksValues ? Text::tr("the old value is a secret, which Samsa does not keep") : QString();
}

Result<RecordToUndo> recordToUndo(Context& context, qint64 id, const QString& attempt) {
    const auto records = TRY(recordedChanges(context));
    const auto found = std::ranges::find(records, id, &ClusterChange::id);
    if (found == records.end())
        return fail(ErrorCode::NotFound, attempt, Text::tr("this cluster has no such change"));
    if (const QString reason = whyPermanent(*found); !reason.isEmpty())
        return fail(ErrorCode::Refused, attempt, reason);
    auto* history = TRY(context.backend<series::History>());
    const auto readOrigin = [key = context.cluster().key](store::Connection& connection) {
        return InventoryStore(connection, key).origin();
    };
    const Origin origin = TRY(history->database()->run<Origin>(readOrigin).result());
    if (origin.clusterId != TRY(changes::metadataOf(context)).clusterId)
        return fail(ErrorCode::ChangedMeanwhile, attempt, Text::tr("another cluster now answers at this address"));
    const auto readTopicIds = [key = context.cluster().key, id](store::Connection& connection) {
        return ChangeStore(connection, key).topicIdsOf(id);
    };
    RecordToUndo record{*found};
    record.topicIds = TRY(history->database()->run<Values>(readTopicIds).result());
    for (auto newer = records.begin(); newer != found; ++newer)
        record.later.add(*newer);
    return record;
}

/// Whether it has shortened a retention, or has turned on deletion or compaction.
bool mayHaveRemovedMessages(Kind kind, const Item& item) {
    const auto compacts = [&item](const std::optional<QString>& policy) {
        return policy.value_or(item.defaultValue).contains(u"compact");
    };
    return (item.name.endsWith(u"cleanup.policy") && compacts(item.after) && !compacts(item.before)) ||
           affecting({.topics = {item.subject}}, {.kind = kind, .items = {item}}, {Effect::ExpiresSooner});
}

/// `items` are those that the plan takes back.
void addWordsOfUndo(Kind kind, const QList<Item>& items, const QStringList& skipped, operations::Plan& plan) {
    plan.title = Text::tr("Undo: %1").arg(plan.title);
    if (kind == Kind::TopicDeleted)
        plan.warnings.prepend(Text::tr("The deleted messages and committed offsets will not return."));
    if (std::ranges::any_of(items, [kind](const Item& item) { return mayHaveRemovedMessages(kind, item); }))
        plan.warnings.append(Text::tr("Messages that have been deleted in the meantime will not return."));
    if (!skipped.isEmpty())
        plan.warnings.prepend(Text::tr("These stay as they are, because they have been changed again or their old "
                                       "value is a secret: %1.")
                                  .arg(changes::someOf(skipped)));
}

} // namespace

operations::ChangeType UndoChange::type() {
    return {{{u"UndoChange"_s, Text::tr("Undo another client's change")}}, {.kafka = true}};
}

QJsonObject UndoChange::toJson() const {
    return {{u"kind"_s, u"UndoChange"_s}, {u"id"_s, id}};
}

Result<UndoChange> UndoChange::fromJson(const QJsonObject& json) {
    return UndoChange{json[u"id"].toInteger()};
}

QList<QStringList> UndoChange::commands() const {
    return {{u"state"_s, u"undo"_s, QString::number(id)}};
}

Result<operations::Plan> UndoChange::plan(Context& context) const {
    const QString attempt = Text::tr("undo change %1").arg(id);
    const RecordToUndo record = TRY(recordToUndo(context, id, attempt));
    const ClusterChange& change = record.change;
    QList<Item> items;
    QStringList skipped;
    for (const auto& item : change.items) {
        if (const bool stands = TRY(isAsItWasLeft(context, record, item)); stands && item.before != kHiddenValue)
            items.append(item);
        else
            skipped.append(whatOf(change.kind, item));
    }
    if (items.isEmpty())
        return fail(ErrorCode::ChangedMeanwhile, attempt,
                    Text::tr("this has been changed again since: %1").arg(changes::someOf(skipped)));
    const Change inverse = inverseOf(change.kind, items);
    operations::Plan plan = TRY(inverse->plan(context));
    if (!plan.change)
        plan.change = inverse;
    if (change.kind == Kind::TopicCreated && !plan.losses.isEmpty())
        plan.harms.append({operations::HarmKind::DataLoss,
                           Text::tr("Undoing the creation of a topic also deletes the messages written to it since.")});
    addWordsOfUndo(change.kind, items, skipped, plan);
    return plan;
}

// The plan replaces this change with its steps, so the pipeline never calls these two.
Result<QString> UndoChange::apply(const client::ApprovedPlan&, Context&) const {
    return fail(ErrorCode::Internal, {}, Text::tr("the undo has not been planned"));
}

Result<operations::Verified> UndoChange::verify(const operations::Plan&, Context&) const {
    return fail(ErrorCode::Internal, {}, Text::tr("the undo has not been planned"));
}

void declareUndoChange(operations::Registry& registry) {
    registry.addChange<UndoChange>();
    registry.add({.id = u"state undo"_s,
                  .title = Text::tr("Take back a change that another client has made"),
                  .description = Text::tr("What has been changed again since stays as it is. Deleted messages do not "
                                          "return."),
                  .parameters = {{.name = u"id"_s,
                                  .type = operations::Parameter::Type::Integer,
                                  .help = Text::tr("The change's ID, from samsa state changes."),
                                  .positional = true,
                                  .required = true}},
                  .examples = {{u"42"_s}},
                  .change = [](const operations::Arguments& arguments, Context&) -> Result<Change> {
                      return Change(UndoChange{arguments.integer(u"id"_s)});
                  }});
}

} // namespace models::inventory
