#pragma once
// The words for a change to a cluster. They are translated, and contain names from the cluster, so they must be shown
// as plain text. Pure.

#include "models/timeline/cluster_change.h"

#include <QStringList>

namespace models::inventory {

/// The word for programs, such as "acl-removed".
QString nameOf(timeline::ClusterChange::Kind kind);
/// One word for a row: "Created", "Deleted" or "Changed".
QString labelOf(const timeline::ClusterChange& change);
/// A few words for a lane: "ACL removed".
QString captionOf(const timeline::ClusterChange& change);
/// "retention.ms of orders went from 7 days to 1 hour."
QString sentenceOf(const timeline::ClusterChange& change);
/// It can follow "after": "an ACL was removed".
QString clauseOf(const timeline::ClusterChange& change);
/// The topics and principals that the sentence names.
QStringList namesOf(const timeline::ClusterChange& change);
/// "by Samsa" or "by another client"
QString authorOf(const timeline::ClusterChange& change);
/// "at 09:58:12", or "between 09:58:10 and 09:58:35". A time on another day than `nowMs` has its date.
QString whenOf(const timeline::ClusterChange& change, qint64 nowMs);
/// "The change was made by Samsa at 09:58:12."
QString originOf(const timeline::ClusterChange& change, qint64 nowMs);
/// The words after "samsa" that undo it, without the cluster. They are empty if it cannot be undone.
QStringList undoCommandOf(const timeline::ClusterChange& change);

/// What one item is about: "retention.ms of orders".
QString whatOf(timeline::ClusterChange::Kind kind, const timeline::ClusterChange::Item& item);
/// The item's value before or after the change: "7 days". It is empty for a topic or an ACL that does not exist.
QString valueText(timeline::ClusterChange::Kind kind, const timeline::ClusterChange::Item& item,
                  const std::optional<QString>& value);

} // namespace models::inventory
