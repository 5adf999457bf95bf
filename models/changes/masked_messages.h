#pragma once
// The one rule for masked messages: sending them to a protected cluster is a harm. Under its real key, a masked message
// can replace the real one, and consumers cannot tell substitutes from real values.
//
// Every plan that writes messages calls admitMessages(): a restore does so itself, and all others through
// models/sending. The test that walks all operations fails for one that does not. The calls block.

#include "models/operations/change.h"

namespace models::store {
class Database;
}

namespace models::changes {

struct ArrivingMessages {
    QStringList topics;           ///< Where they are written.
    bool areMasked = false;       ///< They are masked on their way, or come from a masked file or backup.
    QString sourceTopicId = {};   ///< The topic that they come from. It may hold a masked copy.
    bool isWithinCluster = false; ///< That topic is on this cluster, which has taken its messages already.
    bool mayBeRepair = false;     ///< They come from a pipe, a file or a form, where the user may have edited them.
    QStringList fields = {};      ///< Those in which substitutes were recognized.
};

/// Notes in the plan whether the messages are masked. If they are, and the cluster is protected, it adds that harm and
/// returns true.
Result<bool> admitMessages(operations::Context& context, operations::Plan& plan, const ArrivingMessages& messages);
/// Whether admitMessages() has seen the plan.
bool hasAdmittedMessages(const operations::Plan& plan);

/// Remembers the topics that the plan has sent masked messages to. The pipeline calls it.
void rememberMaskedTopics(operations::Context& context, const operations::Plan& plan);
/// The same for topics that are known by their IDs. An ID stays the same in a fork, and changes when the topic is
/// created again.
Result<void> rememberMaskedTopics(store::Database& database, const QStringList& topicIds);
/// Whether masked messages were sent to this topic from this profile.
Result<bool> holdsMaskedMessages(operations::Context& context, const QString& topicId);

} // namespace models::changes
