#pragma once
// Rows that stand for all internal topics, or all producers, of one application. Pure.

#include "models/applications/application.h"
#include "models/maintenance/transaction_report.h"

namespace models::applications {

struct Folds {
    QHash<QString, QString> applicationOfFold; ///< By the key of the row that stands for the others.
    QHash<QString, QString> applicationOfRow;  ///< By the key of each row that is folded.

    /// Whether a list that is not filtered shows the row, given the applications that the user has unfolded.
    [[nodiscard]] bool shows(const QString& key, const QSet<QString>& unfolded) const {
        const auto application = applicationOfRow.constFind(key);
        return application == applicationOfRow.cend() || unfolded.contains(*application);
    }
    bool operator==(const Folds&) const = default;
};

/// Adds a row to `rows` for each application with several internal topics, and keeps them sorted. Its name, such as
/// "shop (3 internal topics)", cannot be a topic's and sorts right before the topics that it stands for. Topics
/// in doubt are not folded.
Folds foldTopics(const session::TopicsSnapshot& topics, const session::GroupsSnapshot& groups,
                 QList<session::Topic>& rows);
/// Whether a row of that list stands for several topics.
inline bool isTopicFold(const QString& name) {
    return name.contains(u' ');
}

/// Adds a row to the report's producerTable() for each application with several producers.
Folds foldProducers(const maintenance::TransactionReport& report, const session::GroupsSnapshot& groups,
                    PlainTable& producers);

} // namespace models::applications
