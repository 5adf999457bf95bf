#pragma once
// A story in words. Any thread.

#include "models/trace/story.h"

namespace models::trace {

/// "Failed in billing, sent back at 14:31, not yet read by invoices." It says so if the search was incomplete.
QString headline(const Story& story, qint64 nowMs);
/// The sentences below the headline, such as "4 messages in 3 topics hold this ID."
QString summary(const Story& story, qint64 nowMs);
/// The index of the step that the headline ends with, or -1 if there are no steps.
qsizetype decisiveStep(const Story& story);

/// One row of the story: a step, or a group that has not read one yet.
struct Line {
    qsizetype step = 0;
    QString waitingGroup = {}; ///< It is empty in the row of the step itself.
    QString time = {};         ///< "14:28:05.825", "after 14:28:05" or "now"
    QString day = {};          ///< It is set where the day changes, and for a first step that is not from today.
    QString delay = {};        ///< "30 s later"
    QString title = {};        ///< "Failed in billing"
    QString place = {};        ///< "orders.DLT, partition 0, offset 2"
    QString detail = {};
    bool detailIsData = false; ///< The detail quotes the message's value.
    QString readers = {};      ///< "Read by billing and warehouse"
    QString foundIn = {};      ///< "ID in key, value.orderId"
};
/// It may wait for a schema.
QList<Line> linesOf(const Story& story, const QString& id, qint64 nowMs);
/// The same lines as one text, which is safe for a terminal.
QString toText(const Story& story, const QString& id, qint64 nowMs);

} // namespace models::trace
