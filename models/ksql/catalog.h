#pragma once
// What a ksqlDB server has: its streams, tables and queries.

#include "models/operations/operation.h"

namespace models::ksql {

struct Source {
    QString name;
    QString topic;
    QString keyFormat;
    QString valueFormat;
    bool isTable = false;
};

struct RunningQuery {
    QString id;
    QString state; ///< RUNNING, PAUSED, ERROR or UNRESPONSIVE: the worst of all servers. Empty if none reports one.
    bool isPersistent = true;
    QString statement;
    QStringList sources; ///< The names of streams and tables.
    QStringList sinks;
    QString group; ///< Its consumer group. Empty if the server does not say.
    QString error; ///< The first line of its latest error.
};

struct Catalog {
    QString version;
    QString kafkaClusterId;
    QList<Source> sources;
    QList<RunningQuery> queries;
    /// Returns null if there is no such stream or table.
    [[nodiscard]] const Source* find(const QString& name) const;
};

/// Whether the connection names a ksqlDB server.
bool isConfigured(const client::ClientConfig& config);
/// Blocks. It costs every server of the ksqlDB cluster a request, so call it at most every ten seconds.
Result<Catalog> readCatalog(operations::Context& context);
/// `ksql list`. The answer's detail is the Catalog.
Result<operations::Answer> listCatalog(const operations::Arguments& arguments, operations::Context& context);
/// The sections "streams", "tables" and "queries".
QList<operations::Section> sectionsOf(const Catalog& catalog);

} // namespace models::ksql
