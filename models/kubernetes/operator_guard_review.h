#pragma once
// What the guard's rules for topics, users and connectors share while they look at one plan.

#include "models/kubernetes/operator_guard.h"
#include "models/kubernetes/strimzi_resources.h"

#include <QCoreApplication>

namespace models::kubernetes::guard {

/// A resource as the server has it, and as it must be for the steps so far to last.
struct Draft {
    QJsonObject found = {};  ///< Empty if there is none.
    QJsonObject wanted = {}; ///< Empty if there must be none.
    /// Only the changed fields are shown, because the others are many or hold secrets.
    bool asPatch = false;
};

/// The resources of one kind that belong to one cluster.
struct Declared {
    strimzi::Place place = {};
    QMap<QString, Draft> drafts = {}; ///< By the name of their topic, user or connector.
    bool isOperated = false;          ///< An operator reconciles them, or may do so.
    bool isCertain = true;            ///< The Kafka resource confirms that it does.
};

class Review {
    Q_DECLARE_TR_FUNCTIONS(OperatorGuard)
public:
    Review(StrimziCluster cluster, ResourceReader reader, operations::Context& context);

    [[nodiscard]] const StrimziCluster& cluster() const { return m_cluster; }
    [[nodiscard]] operations::Context& context() const { return m_context; }

    // Each of these reads once. If it fails, it adds a warning and returns null.
    Draft* kafka();
    Declared* topics();
    Declared* users();
    Declared* connectors(const strimzi::Place& place);
    /// The KafkaConnect resources of a namespace.
    const QList<QJsonObject>* connectClusters(const QString& nameSpace);

    /// `sentence` has %1 for a list of names, so that a batch says it once.
    void warn(const QString& sentence, const QString& name);
    void note(const QString& sentence, const QString& name);
    /// Like warn(), and also says what qualifies it: a paused resource, or an operator that may not be running.
    void warnOfRevert(const QString& sentence, const QString& name, const Declared& declared);
    void couldNotCheck(const Error& error);
    /// The current step of the plan is part of the kubectl command.
    void markOffered() { m_isStepOffered = true; }

    void review(const operations::Change& change);
    Result<changes::OperatorAdvice> advice();

private:
    using Sentences = QList<std::pair<QString, QStringList>>;
    Declared* readDeclared(const QString& resource, const strimzi::Place& place, const QString& entityOperator);
    Declared* entities(const QString& resource, const QString& entityOperator);
    [[nodiscard]] QString command();

    StrimziCluster m_cluster;
    ResourceReader m_reader;
    operations::Context& m_context;
    std::optional<Draft> m_kafka;
    std::map<QString, std::optional<Declared>> m_declared;
    std::map<QString, std::optional<QList<QJsonObject>>> m_connectClusters;
    Sentences m_warnings;
    Sentences m_qualifiers;
    Sentences m_notes;
    QStringList m_failures;
    std::optional<Error> m_cancelled;
    bool m_isStepOffered = false;
    bool m_hasOtherSteps = false;
};

bool isPaused(const QJsonObject& resource);

// Each ignores the changes that are not of its kinds.
void reviewTopics(const operations::Change& step, Review& review);
void reviewUsers(const operations::Change& step, Review& review);
void reviewConnectors(const operations::Change& step, Review& review);

} // namespace models::kubernetes::guard
