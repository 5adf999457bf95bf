#pragma once
// One change of the audit log: each value before and after, what came of it, the equivalent command.

#include "models/audit/audit_log.h"

#include <QWidget>

class QVBoxLayout;

namespace ui::audit {

class EntryView : public QWidget {
    Q_OBJECT
public:
    explicit EntryView(QWidget* parent = nullptr);
    void show(const models::audit::AuditEntry& entry);

signals:
    void linkChosen(const QString& link); ///< A `samsa:` link of the entry.

private:
    QVBoxLayout* m_column;
    QWidget* m_content = nullptr;
    std::optional<models::audit::AuditEntry> m_shown;
};

} // namespace ui::audit
