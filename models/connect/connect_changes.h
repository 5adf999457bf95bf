#pragma once
// The changes to Kafka Connect. In each, `cluster` names the Connect cluster, and may be empty if there is only one.
// Their JSON and their commands have masks in place of secrets. Several can be combined with changes::makeBatch().

#include "models/connect/connect_types.h"
#include "models/operations/change.h"

#include <QSet>

namespace models::connect {

/// The plan validates the settings, and fails with Invalid if the worker finds an error.
struct CreateConnector {
    QString cluster;
    QString name;
    Config config = {};
    State initialState = State::Running; ///< Running, Paused or Stopped
    QSet<QString> passwords = {};        ///< The plan fills this in: the settings whose type is PASSWORD.
    SAMSA_CHANGE(CreateConnector);
};

/// Changes some settings and keeps the others. A mask in `set` keeps the secret that is there.
struct EditConnector {
    QString cluster;
    QString name;
    Config set = {};
    QStringList remove = {};
    bool removeOthers = false;    ///< `set` is the whole configuration.
    QSet<QString> passwords = {}; ///< The plan fills this in.
    QStringList unrestored = {};  ///< In an undo: the secrets that stay as the change has set them.
    SAMSA_CHANGE(EditConnector);
};
/// The edit that turns `before` into `after`. It leaves alone what others have changed since `before` was read.
EditConnector editBetween(const QString& cluster, const QString& name, const Config& before, const Config& after);

/// Pauses, resumes or stops a connector.
struct SetConnectorState {
    QString cluster;
    QString name;
    State target = State::Running; ///< Running, Paused or Stopped
    SAMSA_CHANGE(SetConnectorState);
    [[nodiscard]] QString auditKind() const;
};

struct RestartConnector {
    QString cluster;
    QString name;
    bool onlyFailed = true; ///< If this is false, the connector and all of its tasks restart.
    int task = -1;          ///< Restarts only this task. Confluent Cloud cannot do that.
    SAMSA_CHANGE(RestartConnector);
};

struct DeleteConnector {
    QString cluster;
    QString name;
    SAMSA_CHANGE(DeleteConnector);
};

/// A connector that is not stopped is stopped for the change, and then returned to its state.
struct AlterOffsets {
    QString cluster;
    QString name;
    QList<Offset> offsets = {}; ///< The partitions to change.
    bool resetAll = false;      ///< Removes all offsets instead.
    SAMSA_CHANGE(AlterOffsets);
};

/// Stops a sink, moves its offset past one message, and resumes it.
struct SkipMessage {
    QString cluster;
    QString name;
    QString topic = {};
    int partition = -1;
    qint64 offset = -1;
    /// Messages between the committed offset and this one would be skipped with it. Unless this is set, the plan then
    /// fails with Refused. If it is set, the plan lists them as a loss.
    bool withEarlier = false;
    QString doubt = {}; ///< A warning for the plan, if it is not certain that this message is the cause.
    SAMSA_CHANGE(SkipMessage);
};

/// Sets a logger's level on all workers, until they restart.
struct SetLogLevel {
    QString cluster;
    QString logger;
    QString level = {};
    SAMSA_CHANGE(SetLogLevel);
};

} // namespace models::connect
