#pragma once
// The kept copies of a cluster, each with the change that made it. The card is hidden while there is none.

#include "models/audit/audit_log.h"
#include "models/base/plain_table.h"
#include "ui/changes/change_flow.h"
#include "ui/widgets/card.h"

namespace ui::widgets {
class PlainTableView;
}

namespace ui::backups {

class CopiesCard : public widgets::Card {
    Q_OBJECT
public:
    /// `audit` may be null.
    CopiesCard(shell::PageContext& context, changes::ChangeFlow* flow, models::audit::AuditLog* audit, QWidget* parent);

    /// Takes the table of `backup copies`.
    void setCopies(const models::PlainTable& copies);
    /// "Kept copy (Delete topic: orders)". It is empty unless the place is a kept copy.
    [[nodiscard]] QString titleOf(const QString& place) const;
    void updateActions();

signals:
    void browseRequested(const QString& place);

private:
    void readEntries();
    void showRows();
    void restore();
    [[nodiscard]] QString changeOf(const QString& place) const;

    changes::ChangeFlow* m_flow;
    models::audit::AuditLog* m_audit;
    widgets::PlainTableView* m_table;
    shell::Action *m_restore, *m_browse, *m_open, *m_delete;
    models::PlainTable m_copies;
    QHash<QString, models::audit::AuditEntry> m_entries; ///< By the place of their copy.
};

/// The cell of a row in the column with this ID.
models::PlainCell cellIn(const models::PlainTable& table, const models::PlainRow& row, QStringView column);

} // namespace ui::backups
