#include "ui/widgets/accessible.h"

#include <QAccessibleWidget>
#include <QLabel>
#include <QVariant>

namespace ui::widgets {

namespace {

constexpr char kRoleProperty[] = "samsaRole";

/// Qt reports only the name of a label that has one, so its text would never be read out.
class NamedLabel : public QAccessibleWidget {
public:
    explicit NamedLabel(QLabel* label)
        : QAccessibleWidget(label, QAccessible::StaticText) {}
    [[nodiscard]] QString text(QAccessible::Text kind) const override {
        return kind == QAccessible::Value ? static_cast<QLabel*>(widget())->text() : QAccessibleWidget::text(kind);
    }
};

QAccessibleInterface* make(const QString&, QObject* object) {
    if (auto* label = qobject_cast<QLabel*>(object); label != nullptr && !label->accessibleName().isEmpty())
        return new NamedLabel(label);
    auto* widget = qobject_cast<QWidget*>(object);
    const QVariant role = widget ? widget->property(kRoleProperty) : QVariant();
    return role.isValid() ? new QAccessibleWidget(widget, static_cast<QAccessible::Role>(role.toInt())) : nullptr;
}

} // namespace

void setAccessibleRole(QWidget* widget, QAccessible::Role role) {
    static const bool installed = [] {
        QAccessible::installFactory(make);
        return true;
    }();
    Q_UNUSED(installed)
    widget->setProperty(kRoleProperty, static_cast<int>(role));
    // Naming a widget makes Qt cache an interface for it, which has the default role.
    if (auto* cached = QAccessible::queryAccessibleInterface(widget); cached != nullptr && cached->role() != role)
        QAccessible::deleteAccessibleInterface(QAccessible::uniqueId(cached));
}

} // namespace ui::widgets
