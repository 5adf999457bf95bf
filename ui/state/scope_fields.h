#pragma once
// The kinds and prefixes that limit an export or a comparison, with what was found of each kind.

#include "models/state/cluster_state.h"
#include "ui/widgets/card.h"

class QCheckBox;
class QLineEdit;

namespace ui::state {

class ScopeFields : public widgets::Card {
    Q_OBJECT
public:
    explicit ScopeFields(QWidget* parent);
    [[nodiscard]] models::state::Scope scope() const;
    /// Does not emit changed().
    void setScope(const models::state::Scope& scope);
    /// "orders, payments and 3 more". Kinds without a note show none.
    void setNotes(const QMap<models::state::Kind, QString>& notes);

signals:
    void changed();

private:
    void protectLastKind();

    QMap<models::state::Kind, QCheckBox*> m_kinds;
    QMap<models::state::Kind, widgets::PlainLabel*> m_notes;
    QLineEdit* m_prefixes;
};

} // namespace ui::state
