#pragma once
// What a plan says about a message that was made by editing a stored one.

#include "models/messages/message_export.h"
#include "models/operations/change.h"

namespace models::replay {

/// A stored message that the user has edited.
struct EditedOriginal {
    QString topic;
    int partition = 0;
    client::Record record; ///< As it would be sent without an edit.
    messages::Decoders decoders;
    QString failedIn = {};       ///< If it is a dead letter that goes back: the topic in which it failed.
    bool isOriginalGone = false; ///< `record` then has the letter's own content.
};

/// The link that opens a message in the window; see ui/shell/location.h.
QString messageLink(const operations::ClusterInfo& cluster, const QString& topic, int partition, qint64 offset);

/// Adds a link to the original, and the fields in which `message` differs from it. The audit log gets the names of
/// these fields. Their values are only shown. For a dead letter, it blocks to look for a newer value of its key.
void describeOriginal(const EditedOriginal& original, const client::Record& message,
                      const operations::ClusterInfo& cluster, operations::Plan& plan);

} // namespace models::replay
