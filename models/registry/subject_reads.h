#pragma once
// The questions that the window's catalog and the `schema` commands both ask of a registry. The calls block.

#include "models/registry/subject_catalog.h"
#include "models/registry/subject_client.h"

namespace models::registry {

/// The names of all subjects, including deleted ones, and the global compatibility level.
Result<SubjectList> readSubjects(SubjectClient& client);
/// The subject's versions and its own level. A failure is reported in SubjectDetail::error.
SubjectDetail readSubjectDetail(SubjectClient& client, const QString& subject);
/// The newest version. For a deleted subject, it is the newest deleted one.
Result<SchemaVersion> readNewestVersion(SubjectClient& client, const QString& subject);

} // namespace models::registry
