#pragma once
// A stand-in for a ksqlDB server, built from its documented REST API. It knows a few statements, keeps streams and
// queries, and streams the rows that a test gives it. It starts with the stream ORDERS and the table TOTALS, which a
// query fills.

#include <QJsonObject>
#include <QStringList>
#include <memory>

namespace tests {

class FakeKsql {
public:
    FakeKsql();
    ~FakeKsql();

    [[nodiscard]] QString url() const;
    /// The bodies of all requests to /ksql and /query but those of SHOW, oldest first.
    [[nodiscard]] QList<QJsonObject> requests() const;
    [[nodiscard]] QStringList sourceNames() const;
    /// How many push queries have a client that is still connected.
    [[nodiscard]] int openQueries() const;

    /// Adds objects to the result of every SELECT, including the push queries that are open. The result begins with
    /// two rows of the columns ID, TOTAL and LINES.
    void push(const QByteArray& object, int times = 1);
    void setQueryState(const QString& id, const QString& state);
    /// Answers every request with this status from now on. 0 ends that.
    void failWith(int status);
    /// Reports each command as QUEUED until its status has been asked for.
    void queueCommands();

private:
    struct Private;
    std::unique_ptr<Private> m_private;
};

} // namespace tests
