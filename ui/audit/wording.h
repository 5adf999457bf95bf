#pragma once
// How the History page words an entry of the audit log. Pure.

#include "models/audit/entry_text.h"

#include <QCoreApplication>

namespace ui::audit {

struct Wording {
    Q_DECLARE_TR_FUNCTIONS(ui::audit::Wording)
public:
    using AuditEntry = models::audit::AuditEntry;

    /// "Deleted topic orders". Only a change that was applied is in the past tense. Any other, and a kind without a
    /// sentence, has its title: "Delete topic: orders".
    static QString sentenceOf(const AuditEntry& entry);
    /// Who made the change, where and when.
    static QString originOf(const AuditEntry& entry);
    /// What went wrong, or has not ended. It is empty for a change that simply succeeded.
    static QString resultOf(const AuditEntry& entry);
    /// The values before and after, with settings as people read them: "7 days (default)", "no limit".
    static QList<models::audit::ValueLine> valuesOf(const AuditEntry& entry);
};

} // namespace ui::audit
