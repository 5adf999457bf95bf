#include "ui/theme/keyboard_use.h"

#include <QApplication>
#include <QKeyEvent>
#include <QPointer>
#include <QWidget>

namespace ui::theme {

namespace {

/// These keys are also held for a click.
bool isModifier(int key) {
    return key == Qt::Key_Shift || key == Qt::Key_Control || key == Qt::Key_Alt || key == Qt::Key_AltGr ||
           key == Qt::Key_Meta;
}

class KeyboardWatch : public QObject {
public:
    using QObject::QObject;
    [[nodiscard]] bool isInUse() const { return m_isInUse; }

protected:
    bool eventFilter(QObject*, QEvent* event) override {
        const QEvent::Type type = event->type();
        if (type == QEvent::MouseButtonPress)
            setInUse(false);
        else if (type == QEvent::KeyPress || type == QEvent::ShortcutOverride)
            setInUse(m_isInUse || !isModifier(static_cast<QKeyEvent*>(event)->key()));
        return false;
    }

private:
    void setInUse(bool isInUse) {
        QWidget* focus = QApplication::focusWidget();
        if (std::exchange(m_isInUse, isInUse) == isInUse || focus == nullptr)
            return;
        // The ring may be painted by the widget, by its viewport or by one of its parents.
        for (auto* child : focus->findChildren<QWidget*>())
            child->update();
        for (QWidget* widget = focus; widget != nullptr; widget = widget->parentWidget())
            widget->update();
    }
    bool m_isInUse = false;
};

QPointer<KeyboardWatch>& keyboardWatch() {
    static QPointer<KeyboardWatch> watch;
    return watch;
}

} // namespace

void watchKeyboardUse() {
    if (keyboardWatch())
        return;
    keyboardWatch() = new KeyboardWatch(qApp);
    qApp->installEventFilter(keyboardWatch());
}

bool isKeyboardInUse() {
    return keyboardWatch() && keyboardWatch()->isInUse();
}

bool showsFocus(const QWidget* widget) {
    return widget->hasFocus() && isKeyboardInUse();
}

} // namespace ui::theme
