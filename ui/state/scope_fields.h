#pragma once
// The kinds and prefixes that limit an export or a comparison.

#include "models/state/cluster_state.h"

#include <QWidget>

class QCheckBox;
class QLineEdit;

namespace ui::state {

class ScopeFields : public QWidget {
    Q_OBJECT
public:
    explicit ScopeFields(QWidget* parent);
    [[nodiscard]] models::state::Scope scope() const;
    /// Does not emit changed().
    void setScope(const models::state::Scope& scope);

signals:
    void changed();

private:
    void protectLastKind();

    QMap<models::state::Kind, QCheckBox*> m_kinds;
    QLineEdit* m_prefixes;
};

} // namespace ui::state
