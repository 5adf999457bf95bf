#include "ui/widgets/plan_consent.h"

#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"
#include "ui/widgets/plan_body.h"

#include <QCheckBox>
#include <QLineEdit>
#include <QVBoxLayout>
#include <algorithm>

namespace ui::widgets {

PlanConsent::PlanConsent(QWidget* parent)
    : QWidget(parent) {
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->setSpacing(12);
}

void PlanConsent::setPlan(const PlanText& plan) {
    QStringList harms, consents;
    for (const auto& harm : plan.harms) {
        harms.append(harm.text);
        consents.append(harm.consent);
    }
    if (harms == m_harms && plan.typeToConfirm == m_typeToConfirm)
        return;
    m_harms = harms;
    m_typeToConfirm = plan.typeToConfirm;
    m_boxes.clear();
    m_name = nullptr;
    for (auto* old : findChildren<QWidget*>(Qt::FindDirectChildrenOnly)) {
        old->hide();
        old->deleteLater(); // Enter in the name's field may have led here.
    }
    consents.removeDuplicates();
    for (const auto& text : std::as_const(consents)) {
        m_boxes.append(new QCheckBox(text, this));
        connect(m_boxes.last(), &QCheckBox::toggled, this, &PlanConsent::changed);
        layout()->addWidget(m_boxes.last());
    }
    if (!m_typeToConfirm.isEmpty())
        addNameField();
    emit changed();
}

void PlanConsent::addNameField() {
    auto* line = new QWidget(this);
    auto* prompt = new PlainLabel(tr("Type \u201c%1\u201d to confirm.").arg(m_typeToConfirm), line);
    prompt->setWordWrap(true);
    m_name = new QLineEdit(line);
    m_name->setAccessibleName(prompt->text());
    setMono(m_name);
    connect(m_name, &QLineEdit::textChanged, this, [this] {
        setFieldState(m_name, isNameTyped() ? FieldState::Valid : FieldState::Neutral);
        emit changed();
    });
    connect(m_name, &QLineEdit::returnPressed, this, &PlanConsent::submitted);
    auto* row = new QHBoxLayout(line);
    row->setContentsMargins({});
    row->setSpacing(theme::kGap);
    row->addWidget(prompt, 1);
    row->addWidget(m_name, 1);
    layout()->addWidget(line);
}

bool PlanConsent::isNameTyped() const {
    return m_name == nullptr || m_name->text() == m_typeToConfirm;
}

bool PlanConsent::isGiven() const {
    return isNameTyped() && std::ranges::all_of(m_boxes, &QCheckBox::isChecked);
}

void PlanConsent::setBoxesEnabled(bool enabled) {
    for (auto* box : std::as_const(m_boxes))
        box->setEnabled(enabled);
}

} // namespace ui::widgets
