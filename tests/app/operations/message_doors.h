#pragma once
// Every way in which Samsa sends or reads messages, each behind the same call. hazards_test.cpp tries all of them.

#include "models/client/kafka_types.h"
#include "models/client/partitioner.h"
#include "models/operations/harm.h"
#include "tests/app/operations/judge.h"
#include "tests/support/command.h"

#include <functional>

namespace tests {

/// One message that a door is asked to send.
struct Sending {
    const Judge& judge;
    QString topic;
    models::client::Record message;
    /// The key as a person writes it, if the topic's keys have a schema. Doors that do not encode ignore it.
    QByteArray keyAsJson = {};
    QString cluster = QStringLiteral("dev"); ///< The connection `prod` is unlocked.
    bool isOnTerminal = false;               ///< A person sees the command, and answers its question with no.
    std::optional<models::client::Partitioner> partitioner = {};
    QList<models::operations::HarmKind> allowed = {};
};

struct SendingDoor {
    QString name;
    QString command;             ///< The command or operation of the registry. It is empty for the window.
    bool encodes = false;        ///< It takes JSON and applies the topic's schemas.
    bool isCopy = false;         ///< It reads a topic of the same cluster, and so gets the originals.
    bool sendsTombstones = true; ///< A dead letter without a value may only have lost it.
    std::function<Outcome(const Sending&)> send;
};
const QList<SendingDoor>& sendingDoors();

/// What a door is asked to find in a topic of the cluster `dev`.
struct Reading {
    QString topic;
    QString id;
    QString part = QStringLiteral("value"); ///< The ID is looked for in this part of a message, "value" or "headers",
    QString name = QStringLiteral("id");    ///< and there under this name.
};

struct ReadingDoor {
    QString name;
    QString command;
    bool takesConditions = true; ///< If not, it looks for the ID anywhere in a message.
    /// `out` has the messages that it shows, and `err` what it says about them, unless it prints both together.
    std::function<Outcome(const Reading&)> read;
};
const QList<ReadingDoor>& readingDoors();

/// Whether a door of the tables covers this command or operation.
bool isSendingDoor(const QString& command);
bool isReadingDoor(const QString& command);

} // namespace tests
