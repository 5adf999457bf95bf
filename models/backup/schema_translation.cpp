#include "models/backup/restore.h"
#include "models/backup/saved_schemas.h"
#include "models/registry/subject_client.h"
#include "models/serdes/id_evidence.h"

#include <QUuid>

namespace models::backup {

using namespace Qt::StringLiterals;
using serdes::SchemaId;

namespace {

/// The IDs that messages carry, and all versions of the topic's own subjects.
QList<replay::UsedSchema> usedSchemas(const SavedTopic& topic, const QList<registry::SchemaVersion>& schemas) {
    QList<replay::UsedSchema> used;
    for (const auto& schema : schemas)
        for (const bool ofKey : {true, false}) {
            const auto tie = serdes::tieOf(schema.subject, topic.name, ofKey);
            const replay::UsedSchema byNumber{{SchemaId::Kind::Number, schema.id}, ofKey};
            if (schema.id > 0 && (tie == serdes::SubjectTie::Own || topic.schemaIds.contains(byNumber.storedText())))
                used.append(byNumber);
            replay::UsedSchema byGuid{{SchemaId::Kind::Guid}, ofKey};
            std::ranges::copy(QUuid(schema.guid).toRfc4122(), byGuid.id.guid.begin());
            if (topic.schemaIds.contains(byGuid.storedText()))
                used.append(byGuid);
        }
    return used;
}

bool hasSameId(registry::SubjectClient& target, const registry::SchemaVersion& schema) {
    const auto found = target.schemaWithId(QString::number(schema.id), false, schema.subject);
    return found && found->schema.text == schema.schema.text && found->schema.references == schema.schema.references;
}

bool isReferredTo(const SavedTopic& topic, const QString& subject, int version) {
    return std::ranges::any_of(topic.schemas, [&](const registry::SchemaVersion& schema) {
        return std::ranges::any_of(schema.schema.references, [&](const registry::SchemaReference& each) {
            return each.subject == subject && each.version == version;
        });
    });
}

/// Whether the original registry had deleted this version, and only messages need it.
bool isWithdrawn(const SavedTopic& topic, const QString& subject, int version) {
    return topic.deletedSchemas.contains(std::pair(subject, version)) && !isReferredTo(topic, subject, version);
}

} // namespace

Result<std::unique_ptr<SchemaTranslation>>
SchemaTranslation::open(operations::Context& context, const TopicRestore& topic, const client::ApprovedPlan* approved) {
    const SavedTopic& saved = topic.chosen.topic;
    auto* target = TRY(context.backend<registry::SubjectClient>());
    auto schemas = saved.schemas;
    schemas.removeIf([&](const registry::SchemaVersion& each) { // A registry still serves a deleted version by its ID.
        return isWithdrawn(saved, each.subject, each.version) && hasSameId(*target, each);
    });
    const auto used = usedSchemas(saved, schemas);
    replay::Order order;
    order.target = context.cluster().config;
    order.sourceTopic = saved.name;
    order.targetTopic = topic.target;
    auto made = std::make_unique<SchemaTranslation>();
    for (const auto& each : used) {
        made->m_ids.insert(each.storedText());
        made->m_changesIds = made->m_changesIds || each.id.kind == SchemaId::Kind::Guid;
    }
    made->m_copier = std::make_unique<replay::SchemaCopier>(order, approved, schemas);
    made->m_plan = TRY(made->m_copier->copy(used, true));
    for (const auto& step : std::as_const(made->m_plan.steps)) {
        made->m_changesIds = made->m_changesIds || step.sourceId != step.targetId;
        const QString level = saved.levels.value(step.sourceSubject);
        if (approved != nullptr && !level.isEmpty() && made->m_plan.newSubjects.contains(step.targetSubject))
            TRY(target->setLevel(*approved, step.targetSubject, level));
        // It was registered only to get an ID, and must not become the subject's latest version.
        if (approved != nullptr && step.isNew && isWithdrawn(saved, step.sourceSubject, step.sourceVersion))
            TRY(target->remove(*approved, step.targetSubject, step.targetVersion, false));
        const auto schema = std::ranges::find(std::as_const(schemas), step.sourceId, &registry::SchemaVersion::id);
        if (step.sourceId != step.targetId && schema != schemas.cend() &&
            saved.schemaIds.contains(replay::UsedSchema{{SchemaId::Kind::Number, step.sourceId}, true}.storedText()))
            made->m_changesKeys = made->m_changesKeys || step.targetId > 0 || !hasSameId(*target, *schema);
    }
    return made;
}

Result<void> SchemaTranslation::rewrite(client::Record& record) {
    // The copier does not get to see a part that only looks as if it had a schema.
    std::optional<QByteArray> key, value;
    if (!m_ids.contains(schemaIdIn(record, false)))
        value.swap(record.value);
    if (!m_ids.contains(schemaIdIn(record, true)))
        key.swap(record.key);
    const std::scoped_lock lock(m_mutex);
    TRY(m_copier->rewrite(record));
    if (key)
        record.key = key;
    if (value)
        record.value = value;
    return {};
}

} // namespace models::backup
