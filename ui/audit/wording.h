#pragma once
// How the History page words an entry of the audit log, and a list of them. Pure.

#include "models/audit/entry_text.h"
#include "models/base/summary.h"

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
    /// Whether it worked, and why not.
    static QString resultOf(const AuditEntry& entry);
    /// The values before and after, with settings as people read them: "7 days (default)", "no limit".
    static QList<models::audit::ValueLine> valuesOf(const AuditEntry& entry);
    /// `entries` are the newest first, and there is at least one.
    static models::Summary summaryOf(const QList<AuditEntry>& entries, qint64 nowMs);
};

} // namespace ui::audit
