#pragma once
// Works out what the page shows about one subject. It is pure, and runs on a worker.

#include "models/registry/parsed_schema.h"
#include "models/registry/schema_changes.h"
#include "models/registry/schema_fields.h"

namespace ui::schemas {

struct ReportRequest {
    QList<int> versions = {}; ///< All of the subject's, in ascending order.
    QMap<int, models::registry::ParsedSchemaPointer> loaded = {};
    int earlier = 0, shown = 0; ///< `earlier` is 0 if nothing is compared.
    QSet<QString> toggledFields = {};
    bool wantsExample = false;
    bool operator==(const ReportRequest&) const = default;
};

struct SubjectReport {
    QList<models::registry::FieldRow> fields = {};
    QMap<int, QString> summaries = {}; ///< What each version changed, where it and the one before are loaded.
    std::optional<models::registry::SchemaChanges> changes = {};
    QString source = {};
    QString example = {}; ///< Empty if none was wanted, or none could be made.
};

SubjectReport makeReport(const ReportRequest& request);

} // namespace ui::schemas
