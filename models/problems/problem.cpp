#include "models/problems/problem.h"

#include <QCoreApplication>
#include <algorithm>

namespace models::problems {
namespace {

struct ProblemText {
    Q_DECLARE_TR_FUNCTIONS(Problem)
};

/// The amount as the count that chooses a plural form.
int countOf(const Problem& problem) {
    return static_cast<int>(std::clamp(problem.amount, 0.0, 2e9));
}

QString presentSentence(const Problem& problem) {
    const QString& name = problem.subject;
    const int count = countOf(problem);
    switch (problem.kind) {
    case Problem::Kind::Stalled:
        return ProblemText::tr("Group %1 is stalled.").arg(name);
    case Problem::Kind::Stopped:
        return ProblemText::tr("Group %1 has stopped reading.").arg(name);
    case Problem::Kind::Behind:
        return ProblemText::tr("Group %1 has fallen behind.").arg(name);
    case Problem::Kind::Rebalancing:
        return ProblemText::tr("Group %1 keeps rebalancing.").arg(name);
    case Problem::Kind::Expired:
        return ProblemText::tr("Samsa saw %Ln message(s) expire before group %1 read them.", nullptr, count).arg(name);
    case Problem::Kind::Silent:
        return ProblemText::tr("Topic %1 has gone silent.").arg(name);
    case Problem::Kind::Unreachable:
        return ProblemText::tr("The cluster does not respond.");
    case Problem::Kind::BrokerDown:
        return ProblemText::tr("Broker %1 is down.").arg(name);
    case Problem::Kind::NoQuorum:
        return ProblemText::tr("The controllers have no quorum.");
    case Problem::Kind::Offline:
        return ProblemText::tr("Partitions are offline.");
    case Problem::Kind::UnderMinIsr:
        return ProblemText::tr("Partitions are under min ISR.");
    case Problem::Kind::UnderReplicated:
        return ProblemText::tr("Partitions are under-replicated.");
    case Problem::Kind::ConnectorFailed:
        return ProblemText::tr("Connector %1 has failed.").arg(name);
    case Problem::Kind::DeadLetters:
        return ProblemText::tr("Dead letters are waiting in %1.").arg(name);
    case Problem::Kind::Backup:
        return ProblemText::tr("The backup in %1 needs attention.").arg(name);
    }
    return {};
}

QString pastSentence(const Problem& problem) {
    const QString& name = problem.subject;
    const int count = countOf(problem);
    switch (problem.kind) {
    case Problem::Kind::Stalled:
        return ProblemText::tr("Group %1 was stalled.").arg(name);
    case Problem::Kind::Stopped:
        return ProblemText::tr("Group %1 was not reading.").arg(name);
    case Problem::Kind::Behind:
        return ProblemText::tr("Group %1 fell behind.").arg(name);
    case Problem::Kind::Rebalancing:
        return ProblemText::tr("Group %1 kept rebalancing.").arg(name);
    case Problem::Kind::Expired:
        return presentSentence(problem);
    case Problem::Kind::Silent:
        return ProblemText::tr("Topic %1 was silent.").arg(name);
    case Problem::Kind::Unreachable:
        return ProblemText::tr("The cluster did not respond.");
    case Problem::Kind::BrokerDown:
        return ProblemText::tr("Broker %1 was down.").arg(name);
    case Problem::Kind::NoQuorum:
        return ProblemText::tr("The controllers had no quorum.");
    case Problem::Kind::Offline:
        return ProblemText::tr("%Ln partition(s) were offline.", nullptr, count);
    case Problem::Kind::UnderMinIsr:
        return ProblemText::tr("%Ln partition(s) were under min ISR.", nullptr, count);
    case Problem::Kind::UnderReplicated:
        return ProblemText::tr("%Ln partition(s) were under-replicated.", nullptr, count);
    case Problem::Kind::ConnectorFailed:
        return ProblemText::tr("Connector %1 failed.").arg(name);
    case Problem::Kind::DeadLetters:
        return ProblemText::tr("%Ln dead letter(s) waited in %1.", nullptr, count).arg(name);
    case Problem::Kind::Backup:
        return ProblemText::tr("The backup in %1 needed attention.").arg(name);
    }
    return {};
}

} // namespace

QString nameOf(Problem::Kind kind) {
    switch (kind) {
    case Problem::Kind::Stalled:
        return QStringLiteral("stalled");
    case Problem::Kind::Stopped:
        return QStringLiteral("stopped");
    case Problem::Kind::Behind:
        return QStringLiteral("behind");
    case Problem::Kind::Rebalancing:
        return QStringLiteral("rebalancing");
    case Problem::Kind::Expired:
        return QStringLiteral("expired");
    case Problem::Kind::Silent:
        return QStringLiteral("silent");
    case Problem::Kind::Unreachable:
        return QStringLiteral("unreachable");
    case Problem::Kind::BrokerDown:
        return QStringLiteral("broker-down");
    case Problem::Kind::NoQuorum:
        return QStringLiteral("no-quorum");
    case Problem::Kind::Offline:
        return QStringLiteral("offline");
    case Problem::Kind::UnderMinIsr:
        return QStringLiteral("under-min-isr");
    case Problem::Kind::UnderReplicated:
        return QStringLiteral("under-replicated");
    case Problem::Kind::ConnectorFailed:
        return QStringLiteral("connector-failed");
    case Problem::Kind::DeadLetters:
        return QStringLiteral("dead-letters");
    case Problem::Kind::Backup:
        return QStringLiteral("backup");
    }
    return {};
}

std::optional<Problem::Kind> problemKindOf(const QString& name) {
    for (int number = 0; number <= static_cast<int>(Problem::Kind::Backup); ++number) {
        if (const auto kind = static_cast<Problem::Kind>(number); nameOf(kind) == name)
            return kind;
    }
    return std::nullopt;
}

QString labelOf(const Problem& problem) {
    switch (problem.kind) {
    case Problem::Kind::Stalled:
        return ProblemText::tr("Stalled");
    case Problem::Kind::Stopped:
        return ProblemText::tr("Stopped");
    case Problem::Kind::Behind:
        return ProblemText::tr("Falling behind");
    case Problem::Kind::Rebalancing:
        return ProblemText::tr("Rebalancing");
    case Problem::Kind::Expired:
        return ProblemText::tr("Expired unread");
    case Problem::Kind::Silent:
        return ProblemText::tr("Silent");
    case Problem::Kind::Unreachable:
        return ProblemText::tr("No response");
    case Problem::Kind::BrokerDown:
        return ProblemText::tr("Broker down");
    case Problem::Kind::NoQuorum:
        return ProblemText::tr("No quorum");
    case Problem::Kind::Offline:
        return ProblemText::tr("Offline");
    case Problem::Kind::UnderMinIsr:
        return ProblemText::tr("Under min ISR");
    case Problem::Kind::UnderReplicated:
        return ProblemText::tr("Under-replicated");
    case Problem::Kind::ConnectorFailed:
        return ProblemText::tr("Connector failed");
    case Problem::Kind::DeadLetters:
        return ProblemText::tr("Dead letters");
    case Problem::Kind::Backup:
        return ProblemText::tr("Backup");
    }
    return {};
}

QString sentenceOf(const Problem& problem) {
    return problem.isOpen() ? presentSentence(problem) : pastSentence(problem);
}

} // namespace models::problems
