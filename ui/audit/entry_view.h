#pragma once
// The inspector of an entry: what happened, the values before and after, the equivalent commands and the stored record.

#include "models/audit/audit_log.h"
#include "ui/theme/theme.h"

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
    void addText(const QString& text, theme::Face face = theme::Face::Text, theme::Ink ink = theme::Ink::Primary);
    void addHeading(const QString& title);
    void addValues(const models::audit::AuditEntry& entry);
    void addCommand(const QString& title, const QString& command);
    /// The record stays folded until its button is pressed.
    void addRecord(const models::audit::AuditEntry& entry);

    QVBoxLayout* m_column;
    QWidget* m_content = nullptr;
    std::optional<models::audit::AuditEntry> m_shown;
};

} // namespace ui::audit
