#include "models/registry/subject_reads.h"

namespace models::registry {

Result<SubjectList> readSubjects(SubjectClient& client) {
    const auto alive = TRY(client.subjects(false));
    const auto all = client.subjects(true);
    const QSet<QString> living(alive.names.begin(), alive.names.end());
    SubjectList list;
    for (const auto& name : all ? all->names : alive.names)
        list.subjects.append({.name = name, .deleted = !living.contains(name), .type = {}});
    list.level = client.level({}).value_or(QString());
    list.mayBeIncomplete = alive.mayBeIncomplete || (all && all->mayBeIncomplete);
    return list;
}

SubjectDetail readSubjectDetail(SubjectClient& client, const QString& subject) {
    SubjectDetail detail;
    detail.name = subject;
    const auto all = client.versions(subject, true);
    if (!all) {
        detail.error = all.error();
        return detail;
    }
    const auto listed = client.versions(subject, false);
    if (!listed && listed.error().code != ErrorCode::NotFound) { // A failure does not mean that they are deleted.
        detail.error = listed.error();
        return detail;
    }
    detail.versions = *all;
    const auto alive = listed.value_or(QList<int>());
    for (const int version : *all)
        if (!alive.contains(version))
            detail.deleted.append(version);
    const auto level = client.level(subject);
    detail.level = level.value_or(QString());
    detail.isLevelKnown = level.has_value();
    return detail;
}

Result<SchemaVersion> readNewestVersion(SubjectClient& client, const QString& subject) {
    auto version = client.version(subject, -1, false);
    if (version || version.error().code != ErrorCode::NotFound)
        return version;
    const auto numbers = client.versions(subject, true);
    return numbers && !numbers->isEmpty() ? client.version(subject, numbers->last(), true) : version;
}

} // namespace models::registry
