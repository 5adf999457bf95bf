#pragma once

#include <QChar>

namespace models::changes {

/// If what a change's apply() returns begins with this mark, the rest is a secret. The pipeline hands it to the user as
/// the outcome, and keeps it out of the audit log.
inline constexpr QChar kShownOnce{u'\x1f'};

} // namespace models::changes
