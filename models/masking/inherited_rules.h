#pragma once
// The rules that a topic needs before it gets the originals of a masked one. Pure; any thread.

#include "models/masking/masks.h"

namespace models::masking {

/// The rules to add to `target`, so that it shows no more of a field than either `ofSource` or `ofTarget` does. Both
/// lists are as Masks::rulesFor() returns them. The result is empty if the target's rules suffice.
QList<Rule> inheritedRules(const QList<Rule>& ofSource, const QList<Rule>& ofTarget, const QString& target);
/// The fields of these rules for a plan, such as "value.email, value.iban=last4".
QString rulesText(const QList<Rule>& rules);

/// False if a rule decides about the whole key, or if none masks a field that the key could repeat.
bool mayHaveKeysToMask(const QList<Rule>& rules);
/// `rules`, and a pseudonym for each of these fields of the key that none of them decides about.
QList<Rule> withKeyRules(QList<Rule> rules, const QStringList& keyFields, const QString& topic);

} // namespace models::masking
