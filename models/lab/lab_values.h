#pragma once
// The lab's answers as typed values. embedded-broker/control/README.md describes the fields. A missing or mistyped
// field gets its default, and -1 means that a number is not known.

#include <QJsonArray>
#include <QJsonObject>
#include <QStringList>

namespace models::lab {

struct Verb {
    QString name, usage, help;
    QStringList examples;
    QStringList options; ///< Without their dashes.
    static Verb fromJson(const QJsonObject& json);
};

/// An option that some verbs take.
struct FaultOption {
    QString name, help;
    bool takesValue = false;
};
QList<FaultOption> faultOptions();
/// The errors that Kafka can return to a request such as "Produce".
QStringList errorCodesOf(const QString& api);

struct Fault {
    int id = 0;
    QString verb, title, detail;
    QStringList words;
    bool destroys = false;
    bool ended = false; ///< It is used up, and is listed until it is healed.
    qint64 hits = 0, sinceMs = 0, untilMs = -1;
    QList<int> brokers, peers;
    QString client; ///< A glob.
    static Fault fromJson(const QJsonObject& json);
    /// The word after `--name`, or nothing.
    [[nodiscard]] QString option(const QString& name) const;
};

struct TimelineEntry {
    qint64 id = 0, atMs = 0;
    QString kind, text, englishText, title, phase, group, tag;
    int fault = 0;
    bool rewound = false;
    static TimelineEntry fromJson(const QJsonObject& json);
};

struct Client {
    struct Connection {
        int broker = -1;
        QString address;
        qint64 sinceMs = 0, requests = 0;
    };
    QString key, name, software, version, program, user;
    qint64 pid = -1;
    QStringList groups, transactionalIds;
    double writesPerSecond = -1, readsPerSecond = -1;
    QList<Connection> connections;
    static Client fromJson(const QJsonObject& json);
};

/// Where messages are in a topic.
struct MessagePlace {
    QString topic;
    int partition = -1;
    QList<qint64> offsets;
    static MessagePlace fromJson(const QJsonObject& json);
    bool operator==(const MessagePlace&) const = default;
};

struct Finding {
    enum class Level { Error, Warning, Unknown, Info, Passed }; ///< In the order in which findings are listed.
    struct Evidence {
        QString text, englishText;
        qint64 atMs = -1;
        MessagePlace place;
    };
    QString key; ///< Identifies the finding from one answer to the next.
    QString rule, title, englishTitle, detail, fix, client, clientName;
    Level level = Level::Unknown;
    QList<Evidence> evidence;
    static Finding fromJson(const QJsonObject& json);
};

struct Checkup {
    qint64 sinceMs = 0, dropped = 0;
    QList<Finding> findings; ///< The worst first.
    QList<int> unheard;
    static Checkup fromJson(const QJsonObject& json);
};

struct SavedSnapshot {
    QString tag;
    qint64 atMs = 0, bytes = -1;
    bool damaged = false;
    static SavedSnapshot fromJson(const QJsonObject& json);
};

/// Its texts are English, because there are many exchanges and few are looked at.
struct Exchange {
    qint64 id = 0, atMs = 0, correlationId = -1, bytes = -1, first = -1;
    int broker = -1, version = -1, fault = 0;
    double latencyMs = -1;
    QString client, clientName, api, summary, result, note;
    bool isError = false;
    MessagePlace place; ///< Of both copies, if its batch was stored twice.
    static Exchange fromJson(const QJsonObject& json);
    bool operator==(const Exchange&) const = default;
};

struct WireField {
    QString name, note; ///< In English.
    QJsonValue value;
    qint64 position = 0, length = 0;
    QList<WireField> fields;
    static WireField fromJson(const QJsonObject& json);
    [[nodiscard]] QString valueText() const;
    [[nodiscard]] QString translatedNote() const;
};

/// A request or a response.
struct WireMessage {
    QList<WireField> fields;
    QByteArray bytes;
    QString note; ///< Says what is missing.
    static WireMessage fromJson(const QJsonObject& json);
    /// Indented JSON with the fields in the order of the wire. Fields named like `topics[0]` become an array.
    [[nodiscard]] QString toJsonText() const;
};

template <class T>
QList<T> listFromJson(const QJsonValue& json) {
    QList<T> all;
    for (const auto& each : json.toArray())
        all.append(T::fromJson(each.toObject()));
    return all;
}
QList<int> brokersFromJson(const QJsonValue& json);

/// As the lab matches client IDs: only `*` and `?` are special, and an empty glob matches everything.
bool matchesClientGlob(const QString& glob, const QString& name);
/// Whether this is the client ID of the window, a command or the registry, which faults never touch.
bool isExemptClient(const QString& name);

} // namespace models::lab
