#pragma once
// Collects what an export leaves out or asks of its user. Each sentence goes into the file and to the user.

#include "models/operations/context.h"
#include "models/state/cluster_state.h"
#include "models/state/export_format.h"

#include <QCoreApplication>
#include <functional>

namespace models::state {

class ExportNotes {
    Q_DECLARE_TR_FUNCTIONS(StateExport)
public:
    void add(const QString& sentence);
    /// The sentence appears once, followed by all names that it was given with.
    void add(const QString& sentence, const QString& name);
    /// For a format without broker settings.
    void leaveOutBrokerSettings(const ClusterState& state);

    /// Puts comments before `body`: the title, the state's own gaps and notes, and these notes with every name.
    [[nodiscard]] Exported finish(const QString& title, const ClusterState& state, const QString& body) const;

private:
    QList<std::pair<QString, QStringList>> m_notes;
};

/// Returns the text in English, so that the file is the same for every user, and the notes in the user's language.
Exported withEnglishText(const std::function<Exported()>& write);
/// The cluster's SCRAM users, or none if the state has neither ACLs nor quotas. It blocks.
Result<QList<client::ScramUser>> scramUsersFor(const ClusterState& state, operations::Context& context);
/// "user shop with default client-id"
QString quotaEntityName(const client::QuotaEntity& entity);

} // namespace models::state
