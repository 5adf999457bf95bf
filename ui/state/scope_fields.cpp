#include "ui/state/scope_fields.h"

#include "ui/widgets/label.h"

#include <QCheckBox>
#include <QLineEdit>
#include <QRegularExpression>
#include <QScrollArea>
#include <QStyle>

namespace ui::state {

ScopeFields::ScopeFields(QWidget* parent)
    : Card(tr("Included"), {}, parent) {
    auto* scroll = widgets::pageScroll(this);
    scroll->viewport()->setAutoFillBackground(false);
    scroll->widget()->setAutoFillBackground(false);
    auto* list = new QVBoxLayout(scroll->widget());
    list->setContentsMargins({});
    list->setSpacing(0);
    const int indent =
        style()->pixelMetric(QStyle::PM_IndicatorWidth) + style()->pixelMetric(QStyle::PM_CheckBoxLabelSpacing);
    for (const auto kind : models::state::allKinds()) {
        auto* box = new QCheckBox(titleOf(kind), this);
        box->setChecked(true);
        connect(box, &QCheckBox::clicked, this, [this] {
            protectLastKind();
            emit changed();
        });
        m_kinds.insert(kind, box);
        auto* note = new widgets::PlainLabel({}, this, theme::Face::Small, theme::Ink::Secondary);
        note->setWordWrap(true);
        m_notes.insert(kind, note);
        auto* indented = new QHBoxLayout;
        indented->addSpacing(indent);
        indented->addWidget(note, 1);
        list->addWidget(box);
        list->addLayout(indented);
        list->addSpacing(theme::kGap);
    }
    list->addStretch(1);
    body()->addWidget(scroll, 1);
    m_prefixes = new QLineEdit(this);
    m_prefixes->setAccessibleName(tr("Prefixes"));
    m_prefixes->setPlaceholderText(tr("Only names that start with\u2026"));
    m_prefixes->setToolTip(tr("Separate several prefixes with commas."));
    m_prefixes->setMinimumWidth(fontMetrics().horizontalAdvance(m_prefixes->placeholderText()) + 32);
    connect(m_prefixes, &QLineEdit::textEdited, this, &ScopeFields::changed);
    body()->addWidget(m_prefixes);
    const QMargins margins = body()->contentsMargins();
    setFixedWidth(std::max(theme::scaled(this, 250), m_prefixes->minimumWidth() + margins.left() + margins.right()));
}

void ScopeFields::setNotes(const QMap<models::state::Kind, QString>& notes) {
    for (const auto& [kind, label] : m_notes.asKeyValueRange())
        label->setText(notes.value(kind));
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
