#pragma once
// Why a connector has failed, and on which message. A trace seldom names the offset, and the committed offset may lie
// before the bad message, so Samsa reads on from the committed offsets and tests each message as the converter would.

#include "models/connect/connect_changes.h"

namespace models::connect {

enum class Confidence {
    Certain,  ///< The trace names the message, or it is the only one that the sink has not committed.
    Likely,   ///< It is the first uncommitted message of its partition that has the fault that the trace describes.
    Possible, ///< It is merely the next message of its partition.
};
/// "certain": stable and untranslated.
QString idOf(Confidence confidence);
QString titleOf(Confidence confidence);

struct Suspect {
    QString topic;
    int partition = -1;
    qint64 offset = -1;
    Confidence confidence = Confidence::Possible;
    QString reason = {};     ///< A translated sentence: "Its value is not JSON."
    qint64 resumesAt = -1;   ///< The committed offset, or the first offset if nothing is committed.
    qint64 earlierCount = 0; ///< The uncommitted messages before it, which a skip would skip too.
    bool operator==(const Suspect&) const = default;
};

struct Diagnosis {
    Connector connector;
    bool hasFailed = false;
    int task = -1;                ///< The first failed task; -1 if the connector itself has failed.
    QString cause = {};           ///< The root cause in one line.
    QString summary = {};         ///< Translated sentences: what happened, and how sure that is.
    QStringList advice = {};      ///< Translated sentences: what can be done.
    QList<Suspect> suspects = {}; ///< The surest first. Empty for a source, or if no message is to blame.
    QString deadLetterTopic = {};
    qint64 deadLetterCount = -1; ///< At most this many messages are in it; -1 if that is unknown.
    QStringList notes = {};      ///< What could not be examined, for example because Kafka does not answer.
};

/// Blocks. It reads from Kafka if it can, and says so in `notes` if it cannot.
Result<Diagnosis> diagnose(operations::Context& context, const QString& cluster, const QString& name);

/// The change that skips a suspect. Its plan warns unless the suspect is certain.
SkipMessage skipOf(const Connector& connector, const Suspect& suspect, bool withEarlier = false);
/// The edit that makes a sink take one message at a time. The sink then delivers the good messages before the bad one
/// and fails exactly on it, so that a skip loses nothing else. Undo the edit afterwards, because it slows the sink.
EditConnector oneAtATime(const Connector& connector);

} // namespace models::connect
