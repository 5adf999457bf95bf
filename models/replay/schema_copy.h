#pragma once
// Registers the schemas of a replay's messages in the target's registry, and replaces each message's IDs by the ones
// that they have there. Registering a schema twice changes nothing, so a resumed copy simply asks again.
// The calls block. One worker uses an object.

#include "models/client/approved_plan.h"
#include "models/client/kafka_types.h"
#include "models/registry/schema_types.h"
#include "models/replay/order.h"
#include "models/serdes/framing.h"

namespace models::replay {

/// One version of a subject on its way to the target.
struct SchemaStep {
    QString sourceSubject = {}; ///< Empty if the source's registry does not say.
    int sourceVersion = 0;
    int sourceId = 0;
    QString targetSubject = {};
    int targetVersion = 0;
    int targetId = 0; ///< It is 0 until the schema is registered.
    bool isNew = false;
};

struct UsedSchema {
    serdes::SchemaId id;
    bool ofKey = false;
    /// As CopyDecisions::schemaIds stores it.
    [[nodiscard]] QString storedText() const { return QLatin1String(ofKey ? "key:" : "value:") + id.text(); }
};

struct SchemaCopyPlan {
    QList<UsedSchema> used = {};
    bool withEarlierVersions = true;
    QList<SchemaStep> steps = {}; ///< In the order of registration.
    QStringList newSubjects = {};
    QStringList warnings = {};
};

class SchemaCopier {
public:
    /// Without `approved`, it only finds out what it would register.
    /// `saved`, if there are any, stand in for the source's registry.
    SchemaCopier(const Order& order, const client::ApprovedPlan* approved,
                 const QList<registry::SchemaVersion>& saved = {});
    ~SchemaCopier();
    SchemaCopier(const SchemaCopier&) = delete;
    SchemaCopier& operator=(const SchemaCopier&) = delete;

    /// Remembers the schemas of a sampled message.
    Result<void> note(const client::Record& record);
    [[nodiscard]] QList<UsedSchema> noted() const;
    /// After copy(): the look-alikes of IDs among the samples, such as "!key:7", for CopyDecisions::schemaIds.
    [[nodiscard]] QStringList rejected() const;
    /// Copies these schemas and their references, oldest version first. With `withEarlierVersions`, the versions before
    /// them come too, so that one that turns up later cannot become the target's latest.
    Result<SchemaCopyPlan> copy(const QList<UsedSchema>& used, bool withEarlierVersions);
    /// Replaces the IDs in the prefixes and headers. It copies a schema that it meets for the first time.
    Result<void> rewrite(client::Record& record);
    /// Sentences about what was unusual so far.
    [[nodiscard]] QStringList warnings() const;

private:
    class Private;
    std::unique_ptr<Private> m_private;
};

} // namespace models::replay
