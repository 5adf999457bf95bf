#pragma once
// The sentences and buttons of kinds.cpp that depend on a problem's cause, figures and details. A sentence is empty if
// the problem lacks what it needs, and the table's plain sentence is used instead.

#include "models/problems/kinds.h"

namespace models::problems::details {

/// The cause of a stop that Samsa did not watch, and that lasted longer than its topic keeps messages.
inline constexpr QStringView kBeyondRetention = u"beyond-retention";
/// The cause of a stall whose group may also commit rarely, because Samsa has not seen how often it does.
inline constexpr QStringView kNoCommits = u"no-commits";

/// The count as the number that chooses a plural form.
int pluralOf(qint64 count);

QString ofUnreachable(const Problem& problem);  ///< It reads the detail "why".
QString ofQuorum(const Problem& problem);       ///< "reason", and "brokersToStart" on a local cluster
QString ofBroker(const Problem& problem);       ///< "isLed" if every partition has a leader without it
QString ofLostMessages(const Problem& problem); ///< "report"
QString ofRegistry(const Problem& problem);     ///< "logFile"
QString ofOffline(const Problem& problem);      ///< "topics", like the next two
QString ofUnderMinIsr(const Problem& problem);
QString ofUnderReplicated(const Problem& problem);
QString ofDisk(const Problem& problem); ///< "directory" and "freeBytes"
QString ofStalled(const Problem& problem);
QString ofStopped(const Problem& problem);
QString ofExpired(const Problem& problem);
QString ofLag(const Problem& problem);         ///< "isInTime" if a limit in seconds is exceeded
QString ofConnector(const Problem& problem);   ///< "running" and "tasks", if only some tasks have failed
QString ofDeadLetters(const Problem& problem); ///< "origin" and "consumer", if all letters agree on them
QString ofCertificate(const Problem& problem); ///< "day", and "broker" unless it is the client's certificate
QString ofBackup(const Problem& problem);

void reviveBroker(Button& button, const Problem& problem); ///< It reads the detail "command".
void showBrokerLog(Button& button, const Problem& problem);
void showAffectedTopics(Button& button, const Problem& problem);
void showConnector(Button& button, const Problem& problem);   ///< "connect", the name of its Connect cluster
void showDeadLetters(Button& button, const Problem& problem); ///< "listedAt"

} // namespace models::problems::details
