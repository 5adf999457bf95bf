#pragma once
// Decides where a run of dead letters records what it has sent (deadletters/resend_storage.h). It blocks.

#include "models/client/kafka_types.h"
#include "models/operations/context.h"
#include "models/replay/replay_store.h"
#include "models/sending/finding.h"

namespace models::replay {

struct Prepared;

struct ResendPlan {
    QString topic; ///< The dead-letter topic.
    QString topicId;
    bool isShared = true;                            ///< The record is the cluster's topic. Otherwise it is samsa.db.
    bool createsRecord = false;                      ///< That topic does not exist yet.
    std::optional<client::Record> editedLetter = {}; ///< The letter that a draft stands for, as its topic has it.
    bool isEditChanged = false;
};

/// All runs that send letters of this topic use the same transactional ID, so each fences the one before it.
QString transactionalIdOfLetters(const QString& topic);

/// Sets Prepared::resend for letters of `topic`, and turns transactions off if the login may not use their ID. It
/// returns what the plan says about that.
QList<sending::Finding> planResend(Prepared& prepared, const client::TopicState& topic, ReplayStore& store);

/// Does the same for a draft that stands for a dead letter, and adds the findings to `prepared`. It gives `store`
/// the database, which other drafts do without.
Result<void> planEditedLetter(Prepared& prepared, ReplayStore& store, const operations::Context& context);

/// The sentence that says why samsa.db keeps the record.
QString localRecordText(const Error& why);

} // namespace models::replay
