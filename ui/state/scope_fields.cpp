#include "ui/state/scope_fields.h"

#include "ui/widgets/flow_layout.h"

#include <QCheckBox>
#include <QLineEdit>
#include <QRegularExpression>

namespace ui::state {

ScopeFields::ScopeFields(QWidget* parent)
    : QWidget(parent) {
    auto* row = new widgets::FlowLayout(14);
    row->setContentsMargins({});
    setLayout(row);
    for (const auto kind : models::state::allKinds()) {
        auto* box = new QCheckBox(titleOf(kind), this);
        box->setChecked(true);
        connect(box, &QCheckBox::clicked, this, [this] {
            protectLastKind();
            emit changed();
        });
        m_kinds.insert(kind, box);
        row->addWidget(box);
    }
    m_prefixes = new QLineEdit(this);
    m_prefixes->setAccessibleName(tr("Prefixes"));
    m_prefixes->setPlaceholderText(tr("Only names that start with\u2026"));
    m_prefixes->setToolTip(tr("Separate several prefixes with commas."));
    m_prefixes->setMinimumWidth(fontMetrics().horizontalAdvance(m_prefixes->placeholderText()) + 32);
    connect(m_prefixes, &QLineEdit::textEdited, this, &ScopeFields::changed);
    row->addWidget(m_prefixes);
    for (auto* box : std::as_const(m_kinds))
        box->setMinimumHeight(m_prefixes->sizeHint().height());
}

models::state::Scope ScopeFields::scope() const {
    static const QRegularExpression separators(QStringLiteral("[,\\s]+"));
    models::state::Scope scope{{}, m_prefixes->text().split(separators, Qt::SkipEmptyParts)};
    for (const auto& [kind, box] : m_kinds.asKeyValueRange())
        if (box->isChecked())
            scope.kinds.append(kind);
    if (scope.kinds.size() == m_kinds.size())
        scope.kinds.clear();
    return scope;
}

void ScopeFields::setScope(const models::state::Scope& scope) {
    for (const auto& [kind, box] : m_kinds.asKeyValueRange())
        box->setChecked(scope.includes(kind));
    if (scope.prefixes != this->scope().prefixes)
        m_prefixes->setText(scope.prefixes.join(u", "));
    protectLastKind();
}

/// A scope without kinds means all of them, so the last one cannot be unchecked.
void ScopeFields::protectLastKind() {
    const auto kinds = scope().kinds;
    for (const auto& [kind, box] : m_kinds.asKeyValueRange())
        box->setEnabled(kinds != QList{kind});
}

} // namespace ui::state
