#pragma once
// Two messages side by side: what differs, or every field; and the chosen line's two texts in full with the stretch in which they differ.

#include "models/messages/comparison.h"

#include <QString>

class QWidget;

namespace ui::messages {

/// Compares elsewhere, then opens over the window of `near`.
void showComparison(const models::messages::PinnedMessage& left, const models::messages::PinnedMessage& right,
                    QWidget* near);

/// The row before and after a change event of Debezium. Does nothing for other values.
void showChange(const std::shared_ptr<const models::serdes::Reading>& value, QWidget* near);

/// Closes the comparisons in the window of `near`, including those that are about to open. Returns whether there was
/// one.
bool closeComparisons(QWidget* near);

/// "orders, partition 2, offset 48,812,087", with its cluster where that is another one.
QString nameOf(const models::messages::PinnedMessage& message, const models::messages::PinnedMessage& other);

} // namespace ui::messages
