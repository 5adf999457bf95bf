#pragma once
// Asks a registry about its subjects and changes them. Blocking; any thread, but one question goes out at a time. What
// changes something takes the plan that was approved, as everywhere.

#include "models/client/approved_plan.h"
#include "models/client/client_config.h"
#include "models/registry/schema_types.h"

#include <chrono>
#include <memory>
#include <optional>

namespace models::registry {

struct SubjectNames {
    QStringList names;            ///< sorted
    bool mayBeIncomplete = false; ///< the registry limits the list and offers no way to get the rest
};

class SubjectClient {
public:
    explicit SubjectClient(const client::ClientConfig& connection,
                           std::chrono::milliseconds patience = std::chrono::seconds(15),
                           std::chrono::milliseconds firstRetry = std::chrono::seconds(1));
    ~SubjectClient();
    SubjectClient(const SubjectClient&) = delete;
    SubjectClient& operator=(const SubjectClient&) = delete;
    /// Does the connection name a registry?
    [[nodiscard]] bool isNamed() const;
    [[nodiscard]] QString url() const; ///< without a login

    // NotFound: no such subject or version. NotAuthorized: the login may not do this. AuthenticationFailed, Busy,
    // Unreachable, TlsFailed, TimedOut and Unsupported concern the registry as a whole.
    Result<SubjectNames> subjects(bool deletedToo);
    /// The newest of each subject, so many from `offset` on. Unsupported: not every registry knows this.
    Result<QList<SchemaVersion>> latest(int offset, int limit);
    Result<QList<int>> versions(const QString& subject, bool deletedToo);
    Result<SchemaVersion> version(const QString& subject, int version, bool deletedToo); ///< -1: the newest
    /// Of a subject, or of all where it is empty. Empty: the subject has none of its own.
    Result<QString> level(const QString& subject);
    /// Why the registry would not take it, in its words; empty: it would.
    Result<QStringList> problems(const QString& subject, const SchemaDraft& schema);
    /// The version that says the same; 0 = none.
    Result<int> find(const QString& subject, const SchemaDraft& schema);
    /// The same with its ID, or nothing.
    Result<std::optional<SchemaVersion>> lookUp(const QString& subject, const SchemaDraft& schema);
    /// The schema with this ID or GUID, even if it was deleted. `subjectHint` selects the schema context.
    Result<SchemaVersion> schemaWithId(const QString& id, bool isGuid, const QString& subjectHint);
    /// The subjects and versions under which an ID is registered, without their schemas.
    Result<QList<SchemaVersion>> versionsWithId(int id, const QString& subjectHint);

    Result<int> add(const client::ApprovedPlan& plan, const QString& subject, const SchemaDraft& schema); ///< its id
    /// `permanent`: of one that is deleted already.
    Result<void> remove(const client::ApprovedPlan& plan, const QString& subject, int version, bool permanent);
    Result<void> setLevel(const client::ApprovedPlan& plan, const QString& subject,
                          const QString& level); ///< empty: none of its own

    /// Ends what waits, and every later call; any thread.
    void cancel();

private:
    struct Private;
    const std::unique_ptr<Private> m_private;
};

} // namespace models::registry
