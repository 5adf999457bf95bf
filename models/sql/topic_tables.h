#pragma once
// Topics as SQLite's virtual tables. The first pass over a table streams from the cluster, narrowed by the query's
// conditions. Lookups and further passes use a spool. SQLite checks every condition again, so both may deliver too
// much.

#include "models/sql/connection.h"
#include "models/sql/topic_source.h"
#include "models/sql/typing.h"

namespace models::sql {

/// It is in front of SQLite's name for a topic that is named like one of SQLite's own tables.
inline constexpr QLatin1String kTopicTablePrefix("topic:");

class TopicTables {
public:
    struct Table;

    /// It must outlive the connection.
    explicit TopicTables(Reads& reads);
    ~TopicTables();
    TopicTables(const TopicTables&) = delete;
    TopicTables& operator=(const TopicTables&) = delete;

    Result<void> addTopic(const Connection& connection, const QString& topic);
    /// Adds latest('topic'). SQLite gives a function the same columns for any argument, so it gets those of all topics.
    Result<void> addLatest(const Connection& connection, const QStringList& topics);
    /// For a name that one of the two has added. Of latest(), the types are those of `topic`, if that is given.
    Result<TypedTable> describe(const QString& name, const QString& topic);
    /// A sentence if the samples may lack fields because messages could not be decoded, or nothing.
    [[nodiscard]] QString sampleProblem() const;
    /// The columns that fields have become, in all tables.
    [[nodiscard]] QStringList fieldColumns() const;
    /// The fields of the masking rules that reach a column which the prepared query uses.
    [[nodiscard]] QStringList maskedFields() const;
    /// Why a table has ended the query, which SQLite would pass on only as a text.
    [[nodiscard]] const std::optional<Error>& failure() const { return m_failure; }

private:
    Result<void> add(const Connection& connection, const QString& name, const QStringList& topics, bool isLatest);
    Result<TopicSource*> sourceOf(const QString& topic);

    Reads& m_reads;
    std::map<QString, std::unique_ptr<TopicSource>> m_sources;
    std::vector<std::unique_ptr<Table>> m_tables;
    std::optional<Error> m_failure;
};

} // namespace models::sql
