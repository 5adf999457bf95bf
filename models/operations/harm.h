#pragma once
// A harm is a loss, a duplicate, a leak or a wrong message that the user did not ask for. A change avoids it where it
// can. Otherwise its plan lists it, and the pipeline refuses that plan until the user has allowed the harm by its name.
//
//     plan.harms.append({HarmKind::Expiry, Text::tr("Retention will delete these messages at once.")});

#include "models/operations/change.h"

namespace models::operations {

/// Each kind has a name and a check box in harm.cpp, and a row in docs/command-line.md.
enum class HarmKind : int {
    Expiry,         ///< Retention deletes the messages soon after they were written.
    DataLoss,       ///< Messages, offsets or secrets are lost that the change is not about.
    Skipping,       ///< A consumer never gets messages that it would have got.
    Duplicates,     ///< A message arrives, or is processed, a second time.
    Overwriting,    ///< An old message replaces a newer value, or brings back a deleted key.
    Masked,         ///< Substitutes arrive where they are taken for real values.
    Leak,           ///< Secret or personal data is stored without the protection that it should have.
    Unreadable,     ///< Consumers cannot decode messages, or decode them wrongly.
    WrongPartition, ///< A message misses the partition of its key.
    Lockout,        ///< The user's own login, or a client that the user did not name, loses its access.
    FullDisk,       ///< A broker runs out of disk space, which takes its log directory offline.
};

QList<HarmKind> allHarmKinds();
/// The word after --allow, such as "expiry". It never changes.
QString nameOf(HarmKind kind);
std::optional<HarmKind> harmNamed(const QString& name);
/// The translated text of the check box that allows the harm.
QString consentText(HarmKind kind);

/// The kinds of these harms, each one once.
QList<HarmKind> kindsOf(const QList<Harm>& harms);
QStringList textsOf(const QList<Harm>& harms);
/// Returns the plan with all of its harms allowed. Only a caller that has asked the user about each may use it.
Plan withHarmsAllowed(Plan plan);
/// Refused if one of the harms is not allowed. The error says what would happen, and names the option.
Result<void> checkAllowed(const QList<Harm>& harms, const QList<HarmKind>& allowed);

} // namespace models::operations
