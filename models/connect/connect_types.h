#pragma once
// What Kafka Connect reports, as plain values. Secrets in them are already masked (secret_masking.h).
// Inside a QObject, `connect` names a function, but `connect::Connector` still finds this namespace.

#include "models/base/plain_table.h"

#include <QJsonObject>
#include <QMap>
#include <QStringList>
#include <optional>

namespace models::connect {

using Config = QMap<QString, QString>;

enum class ConnectorType { Source, Sink, Unknown };

/// In the order of the list: trouble first.
enum class State {
    Failed,     ///< The connector itself has failed, or all of its tasks have.
    Degraded,   ///< Some tasks have failed.
    Unassigned, ///< No worker runs the connector or one of its tasks, as during a rebalance.
    NoTasks,    ///< The connector runs but has no task, so it moves no data.
    Unknown,    ///< The worker reports a state that Samsa does not know.
    Restarting,
    Starting, ///< It has no status yet, is being provisioned, or its tasks have not all resumed.
    Paused,
    Stopped,
    Running,
};

/// "failed", "no-tasks": stable and untranslated.
QString idOf(State state);
QString idOf(ConnectorType type);
/// "Failed", "Source": translated.
QString titleOf(State state);
QString titleOf(ConnectorType type);
CellState cellStateOf(State state);
/// Failed, Degraded, Unassigned or NoTasks.
bool isTrouble(State state);

struct Task {
    int id = 0;
    State state = State::Unknown;
    QString worker = {};
    QString trace = {};
    bool operator==(const Task&) const = default;
};

struct Connector {
    QString cluster; ///< The name of its Connect cluster.
    QString name = {};
    ConnectorType type = ConnectorType::Unknown;
    QString connectorClass = {};
    QString version = {};            ///< Empty if the worker does not say.
    State state = State::Unknown;    ///< Derived from `ownState` and the tasks. This is the one to show.
    State ownState = State::Unknown; ///< What Connect reports: it says RUNNING while every task has failed.
    QString worker = {};
    QString trace = {}; ///< Of the connector itself.
    QList<Task> tasks = {};
    /// In a list, settings are masked only by their names and values, so take those that you show from describe().
    Config config = {};
    QString cloudId = {}; ///< Confluent Cloud's "lcc-…".
    /// If this is not 0, its Connect cluster does not answer, and this is how the connector was at that time.
    qint64 staleSinceMs = 0;

    [[nodiscard]] int countTasks(State wanted) const;
    /// The trace of the connector or of its first failed task.
    [[nodiscard]] QString firstTrace() const;
    /// The consumer group of a sink. Empty for a source.
    [[nodiscard]] QString group() const;
    /// A sink's `topics`, or the topic that a source's settings name.
    [[nodiscard]] QStringList configuredTopics() const;
    [[nodiscard]] QString topicsRegex() const;
    [[nodiscard]] QString deadLetterTopic() const;
    bool operator==(const Connector&) const = default;
};

State deriveState(State ownState, const QList<Task>& tasks);
/// The root cause of a Java stack trace in one line: "JsonParseException: Unrecognized token 'x'".
QString causeOf(const QString& trace);
/// "FileStreamSinkConnector" for "org.apache.kafka.connect.file.FileStreamSinkConnector".
QString shortClassName(const QString& className);
/// A translated sentence that says why a connector cannot have this name, or an empty text.
QString problemOfName(const QString& name);

struct WorkerInfo {
    QString version;        ///< Empty on Confluent Cloud.
    QString kafkaClusterId; ///< On Confluent Cloud, the "lkc-…" of the URL.
};

struct Plugin {
    QString className;
    QString type; ///< "source", "sink", "transformation", "predicate", "converter" or "header_converter"
    QString version = {};
    [[nodiscard]] bool isConnector() const { return type == u"source" || type == u"sink"; }
    bool operator==(const Plugin&) const = default;
};

/// A setting's definition, and what validation says about its value. The value that the worker sends back is dropped,
/// because references such as ${file:…} are resolved in it.
struct Setting {
    QString name;
    QString type = {}; ///< "STRING", "INT", "LONG", "SHORT", "DOUBLE", "BOOLEAN", "LIST", "CLASS" or "PASSWORD"
    bool required = false;
    QString defaultValue = {};
    QString importance = {}; ///< "HIGH", "MEDIUM" or "LOW"
    QString documentation = {};
    QString group = {}; ///< "Common", "Transforms: NAME"; may be empty.
    int order = -1;     ///< Within the group.
    QString displayName = {};
    QStringList dependents = {}; ///< Settings whose choices or visibility depend on this one.
    QStringList recommended = {};
    QStringList errors = {};
    bool visible = true;
    bool secret = false; ///< By its type or its name.
    bool operator==(const Setting&) const = default;
};

struct Validation {
    QStringList groups;      ///< In the worker's order.
    QList<Setting> settings; ///< In the worker's order; each name once.
    /// Settings that were given but that nothing defines. The worker ignores them, so they may be typing mistakes.
    /// The value is the defined name that is closest, or empty.
    QMap<QString, QString> unknown;
    [[nodiscard]] int errorCount() const;
};

/// The position of a connector in one partition. A source's partitions and offsets have whatever form it chooses.
struct Offset {
    QJsonObject partition;
    std::optional<QJsonObject> offset = {}; ///< In a change, none resets this partition.

    static Offset ofSink(const QString& topic, int partition, std::optional<qint64> offset);
    /// For a source, these three return an empty text and -1.
    [[nodiscard]] QString topic() const;
    [[nodiscard]] int kafkaPartition() const;
    [[nodiscard]] qint64 kafkaOffset() const;
    /// "orders-3" and "17" for a sink, and compact JSON for a source.
    [[nodiscard]] QString partitionText() const;
    [[nodiscard]] QString offsetText() const;
    bool operator==(const Offset&) const = default;
};

struct Logger {
    QString name;
    QString level;
    qint64 modifiedMs = 0; ///< 0 if it was not changed since the worker started.
    bool operator==(const Logger&) const = default;
};
/// TRACE, DEBUG, INFO, WARN, ERROR, FATAL and OFF.
QStringList logLevels();

} // namespace models::connect
